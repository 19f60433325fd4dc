package rpc

import (
	"context"
	"net"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/health"
	"google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/test/bufconn"
)

// A health check returns the version and uptime of a node, if the node reports them. Version 0.1 used the standard service.
func TestCheckHealth(t *testing.T) {
	node := NewHealthServer("v9")
	node.started = time.Now().Add(-time.Hour)
	draining := NewHealthServer("v9")
	draining.SetServingStatus("", grpc_health_v1.HealthCheckResponse_NOT_SERVING)
	for name, c := range map[string]struct {
		service grpc_health_v1.HealthServer
		want    Health
	}{
		"ready":       {node, Health{Ready: true, Version: "v9", Uptime: 3600}},
		"not ready":   {draining, Health{Version: "v9"}},
		"version 0.1": {health.NewServer(), Health{Ready: true}},
	} {
		wire := bufconn.Listen(1 << 16)
		s := grpc.NewServer()
		grpc_health_v1.RegisterHealthServer(s, c.service)
		go func() { _ = s.Serve(wire) }() // this goroutine ends when the server is stopped
		defer s.Stop()
		conn, err := grpc.NewClient("passthrough:node", grpc.WithContextDialer(func(ctx context.Context, _ string) (net.Conn, error) {
			return wire.DialContext(ctx)
		}), grpc.WithTransportCredentials(insecure.NewCredentials()))
		if err != nil {
			t.Fatal(err)
		}
		got, err := CheckHealth(t.Context(), conn)
		got.Uptime -= got.Uptime % 60 // the test may take some seconds
		if err != nil || got != c.want {
			t.Errorf("%s: %+v %v, want %+v", name, got, err, c.want)
		}
		if err := conn.Close(); err != nil {
			t.Error(err)
		}
	}
}
