// Package rpc gives programs the connections between nodes, which are implemented in internal/rpc.
package rpc

import (
	"context"

	"google.golang.org/grpc"

	"dragg/internal/rpc"
)

// The types of the package.
type (
	HealthServer = rpc.HealthServer
	Health       = rpc.Health
	Config       = rpc.Config
	Pool         = rpc.Pool
)

// NewHealthServer is rpc.NewHealthServer of the internal package.
func NewHealthServer(version string) *HealthServer {
	return rpc.NewHealthServer(version)
}

// CheckHealth is rpc.CheckHealth of the internal package.
func CheckHealth(ctx context.Context, conn grpc.ClientConnInterface) (Health, error) {
	return rpc.CheckHealth(ctx, conn)
}

// HostOf is rpc.HostOf of the internal package.
func HostOf(address string) string {
	return rpc.HostOf(address)
}

// NewPool is rpc.NewPool of the internal package.
func NewPool(cfg Config) *Pool {
	return rpc.NewPool(cfg)
}
