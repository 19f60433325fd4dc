package rpc

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kfake"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/health"
	"google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/status"
	"google.golang.org/grpc/test/bufconn"

	"dragg/internal/await"
	"dragg/internal/certs"
	"dragg/internal/kafkanet"
	"dragg/internal/simtime"
)

// Callers of one address share a connection. Calls fail immediately if the peer is unavailable. A closed pool returns no
// connections.
func TestPool(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		wire := bufconn.Listen(1 << 16)
		dials := map[string]int{}
		p := NewPool(Config{Dial: func(ctx context.Context, address string) (net.Conn, error) {
			if address != "there" {
				return nil, errors.New("unknown address")
			}
			dials[address]++
			return wire.DialContext(ctx)
		}})
		s := grpc.NewServer()
		grpc_health_v1.RegisterHealthServer(s, health.NewServer())
		go func() { _ = s.Serve(wire) }() // this goroutine ends when the server is stopped
		defer s.Stop()
		ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
		defer cancel()
		for range 3 {
			c, err := p.Conn("there")
			if err != nil {
				t.Fatal(err)
			}
			if _, err := grpc_health_v1.NewHealthClient(c).Check(ctx, &grpc_health_v1.HealthCheckRequest{}); err != nil {
				t.Error(err)
			}
		}
		if dials["there"] != 1 {
			t.Errorf("dialed %v", dials)
		}
		c, err := p.Conn("away")
		if err != nil {
			t.Fatal(err)
		}
		if _, err := grpc_health_v1.NewHealthClient(c).Check(ctx, &grpc_health_v1.HealthCheckRequest{}); status.Code(err) != codes.Unavailable {
			t.Errorf("unavailable peer: error %v", err)
		}
		if err := p.Close(); err != nil {
			t.Error(err)
		}
		if _, err := p.Conn("there"); err == nil {
			t.Error("closed pool returned a connection")
		}
		if err := p.Close(); err != nil {
			t.Error(err)
		}
	})
}

// A peer can be reached through Kafka, with the certificates of nodes.
func TestPoolThroughKafka(t *testing.T) {
	broker, err := kfake.NewCluster(kfake.NumBrokers(1))
	if err != nil {
		t.Fatal(err)
	}
	defer broker.Close()
	dir, lg := t.TempDir(), slog.New(slog.DiscardHandler)
	if err := errors.Join(certs.CreateCA(dir), certs.CreateNode(dir, []string{"localhost"}, time.Hour)); err != nil {
		t.Fatal(err)
	}
	store, err := certs.Open(dir, lg)
	if err != nil {
		t.Fatal(err)
	}
	address := kafkanet.Scheme + broker.ListenAddrs()[0] + "/site?tls=false"
	on, err := kafkanet.Listen(t.Context(), address, lg)
	if err != nil {
		t.Fatal(err)
	}
	s := grpc.NewServer(grpc.Creds(credentials.NewTLS(store.ForNodes())))
	grpc_health_v1.RegisterHealthServer(s, health.NewServer())
	var serving sync.WaitGroup
	serving.Go(func() { _ = s.Serve(on) })
	defer serving.Wait()
	defer s.Stop()

	p := NewPool(Config{TLS: store.DialNodes()})
	defer p.Close()
	conn, err := p.Conn(address)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), await.Limit)
	defer cancel()
	if _, err := grpc_health_v1.NewHealthClient(conn).Check(ctx, &grpc_health_v1.HealthCheckRequest{}, grpc.WaitForReady(true)); err != nil {
		t.Error(err)
	}
}
