package serve

import (
	"context"
	"crypto/tls"
	"log/slog"
	"os"

	"github.com/prometheus/client_golang/prometheus"
	"google.golang.org/grpc"

	"dragg/cmd/internal/cli"
	"dragg/internal/metrics"
	"dragg/internal/rpc"
	"dragg/internal/telemetry"
)

// isTraced reports whether the node sends traces.
func (f *Flags) isTraced() bool {
	s, err := telemetry.ReadSettings(f.collector, os.Getenv)
	return err == nil && s.IsTraced() // Check reports the error
}

// startTelemetry begins to send traces and metrics if there is a collector. The returned function ends this.
func (f *Flags) startTelemetry(ctx context.Context, node string, lg *slog.Logger, all ...*metrics.Registry) (stop func(), err error) {
	settings, err := telemetry.ReadSettings(f.collector, os.Getenv)
	if err != nil {
		return nil, err
	}
	port := cli.AlphaNodePort
	if node == "zero" {
		port = cli.ZeroNodePort
	}
	var gatherers []prometheus.Gatherer
	for _, r := range all {
		gatherers = append(gatherers, r.Gatherer())
	}
	end, err := telemetry.Start(ctx, telemetry.Config{
		Settings: settings, Node: node, Address: f.address(port), Version: cli.Version(), Metrics: gatherers, Logger: lg,
	})
	if err != nil {
		return nil, err
	}
	return func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), stopTimeout)
		defer cancel()
		if err := end(ctx); err != nil {
			lg.Warn("the last traces were not sent", "err", err)
		}
	}, nil
}

// grpcOptions returns the options of a gRPC server.
func (f *Flags) grpcOptions(lg *slog.Logger, requestBytes int, secure *tls.Config) []grpc.ServerOption {
	options := grpcOptions(lg, requestBytes, secure)
	if f.isTraced() {
		options = append(options, telemetry.ServerOptions()...)
	}
	return options
}

// newPool returns a pool of connections to other nodes.
func (f *Flags) newPool() *rpc.Pool { return f.poolWith(rpc.Config{}) }

// newSitePool returns a pool of connections to other sites.
func (f *Flags) newSitePool() *rpc.Pool { return f.poolWith(rpc.Config{IsDistant: true}) }

func (f *Flags) poolWith(cfg rpc.Config) *rpc.Pool {
	cfg.MaxMessageBytes, cfg.TLS = nodeMessageBytes, f.Security.dialTLS()
	if f.isTraced() {
		cfg.Options = append(cfg.Options, telemetry.DialOption())
	}
	return rpc.NewPool(cfg)
}
