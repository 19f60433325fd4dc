// Package rpc has moved to internal/rpc.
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

// NewHealthServer has moved.
func NewHealthServer(version string) *HealthServer {
	return rpc.NewHealthServer(version)
}

// CheckHealth has moved.
func CheckHealth(ctx context.Context, conn grpc.ClientConnInterface) (Health, error) {
	return rpc.CheckHealth(ctx, conn)
}

// HostOf has moved.
func HostOf(address string) string {
	return rpc.HostOf(address)
}

// NewPool has moved.
func NewPool(cfg Config) *Pool {
	return rpc.NewPool(cfg)
}
