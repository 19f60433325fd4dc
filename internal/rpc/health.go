package rpc

import (
	"context"
	"strconv"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/health"
	"google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/metadata"
)

// Response headers of HealthServer.
const (
	versionHeader = "dragg-version"
	uptimeHeader  = "dragg-uptime" // seconds
)

// HealthServer is the standard gRPC service for health checks. Its responses also contain the version and uptime of the node.
type HealthServer struct {
	*health.Server
	version string
	started time.Time
}

// NewHealthServer returns a HealthServer of a node that starts now.
func NewHealthServer(version string) *HealthServer {
	return &HealthServer{health.NewServer(), version, time.Now()}
}

// Check implements grpc_health_v1.HealthServer.
func (s *HealthServer) Check(ctx context.Context, r *grpc_health_v1.HealthCheckRequest) (*grpc_health_v1.HealthCheckResponse, error) {
	uptime := strconv.FormatInt(int64(time.Since(s.started).Seconds()), 10)
	if err := grpc.SetHeader(ctx, metadata.Pairs(versionHeader, s.version, uptimeHeader, uptime)); err != nil {
		return nil, err
	}
	return s.Server.Check(ctx, r)
}

// Health is the state of a node.
type Health struct {
	Ready   bool
	Version string // empty if the node runs version 0.1
	Uptime  int64  // seconds; 0 if the node runs version 0.1
}

// CheckHealth requests the state of a node.
func CheckHealth(ctx context.Context, conn grpc.ClientConnInterface) (Health, error) {
	var header metadata.MD
	r, err := grpc_health_v1.NewHealthClient(conn).Check(ctx, &grpc_health_v1.HealthCheckRequest{}, grpc.Header(&header))
	if err != nil {
		return Health{}, err
	}
	h := Health{Ready: r.Status == grpc_health_v1.HealthCheckResponse_SERVING}
	if v := header.Get(versionHeader); len(v) > 0 {
		h.Version = v[0]
	}
	if v := header.Get(uptimeHeader); len(v) > 0 {
		h.Uptime, err = strconv.ParseInt(v[0], 10, 64)
	}
	return h, err
}
