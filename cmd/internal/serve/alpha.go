package serve

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/sync/errgroup"
	"google.golang.org/grpc"

	"dragg/alpha"
	"dragg/cluster"
	"dragg/cmd/internal/cli"
	"dragg/console"
	"dragg/internal/kafkanet"
)

// Alpha returns the command that runs an Alpha.
func Alpha() *cobra.Command {
	f, a := &Flags{}, &AlphaFlags{}
	var zeros []string
	cmd := &cobra.Command{
		Use: "alpha", Short: "Run an Alpha, which stores data and serves clients", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if len(zeros) == 0 {
				return errors.New("--zero: specify at least one Zero")
			}
			if err := errors.Join(f.Check(), a.Check(&f.Security), checkAddresses("zero", zeros...)); err != nil {
				return err
			}
			ctx, shutDown := context.WithCancel(cmd.Context())
			defer shutDown()
			a.cfg.ShutDown = shutDown
			return cli.UntilStopped(ctx, runAlpha(ctx, f, a, zeros, cmd.ErrOrStderr()))
		},
	}
	f.Add(cmd.Flags(), "alpha-data")
	f.Parent.Add(cmd.Flags())
	a.Add(cmd.Flags())
	cmd.Flags().StringVar(&f.ownAddress, "my", "", "host:port of this node for other nodes")
	cmd.Flags().Uint32Var(&a.cfg.Group, "group", 0, "group of a new Alpha; 0 lets Zero choose")
	cmd.Flags().BoolVar(&a.cfg.Learner, "learner", false, "make a new Alpha a learner, which serves reads and has no vote")
	cmd.Flags().StringSliceVarP(&zeros, "zero", "z", []string{"localhost:5080"}, "gRPC host:port of one or more Zeros")
	return cli.Configurable(cmd)
}

func runAlpha(ctx context.Context, f *Flags, a *AlphaFlags, zeros []string, stderr io.Writer) error {
	lg, err := f.Log.Logger(stderr)
	if err != nil {
		return err
	}
	nodeLog := lg.With("node", "alpha") // this logger has no id and group, because they are unknown until the node joins
	if err := f.checkOwnAddress(ctx, cli.AlphaNodePort, nodeLog); err != nil {
		return err
	}
	if err := checkNodeDir(f.Data, "alpha"); err != nil {
		return err
	}
	if err := a.Bolt.checkPortFree(f, 0); err != nil {
		return err
	}
	held, err := f.acquireResources(ctx, nodeLog, []string{f.Data}, cli.AlphaGRPCPort, cli.AlphaHTTPPort, cli.AlphaNodePort)
	if err != nil {
		return err
	}
	memory := LimitMemory(ctx, f.Memory)
	pool, sitePool := f.newPool(), f.newSitePool()
	z := cluster.NewClient(cluster.ClientConfig{Addresses: zeros, Pool: pool, Logger: nodeLog})
	cfg := a.Config(f, f.Data, memory, lg)
	cfg.Pool, cfg.SitePool = pool, sitePool
	cfg.ZeroName = "zero at " + strings.Join(zeros, ", ")
	stopTelemetry, err := f.startTelemetry(ctx, "alpha", nodeLog, cfg.Metrics)
	if err != nil {
		return errors.Join(err, pool.Close(), sitePool.Close(), held.release())
	}
	defer stopTelemetry()
	err = serveAlpha(ctx, f, a, cfg, z, func(ctx context.Context, n *alpha.Node) error {
		if PollUntil(ctx, n.Ready) == nil {
			f.Parent.report(ReportReady)
		}
		return nil
	})
	return errors.Join(err, pool.Close(), sitePool.Close(), held.release())
}

// serveAlpha waits for Zero, opens an Alpha and serves clients. It calls started when the ports are open.
func serveAlpha(
	ctx context.Context, f *Flags, a *AlphaFlags, cfg alpha.Config, z cluster.Zero,
	started func(ctx context.Context, n *alpha.Node) error,
) error {
	if err := errors.Join(f.Security.register(cfg.Metrics), f.audit.register(cfg.Metrics)); err != nil {
		return err
	}
	n, err := alpha.Open(ctx, cfg, z)
	if err != nil {
		return err
	}
	f.Parent.report(fmt.Sprintf("%s %d", ReportJoined, n.Group()))
	l := &listeners{lg: n.Logger()}
	eg, ctx := errgroup.WithContext(ctx)
	eg.Go(func() error { return n.Run(ctx) })
	eg.Go(func() error {
		if err := listenAlpha(ctx, l, f, a, n, cfg); err != nil {
			return errors.Join(err, l.close())
		}
		eg.Go(func() error { return started(ctx, n) })
		return l.run(ctx)
	})
	return eg.Wait()
}

func listenAlpha(ctx context.Context, l *listeners, f *Flags, a *AlphaFlags, n *alpha.Node, cfg alpha.Config) error {
	s := grpc.NewServer(append(f.grpcOptions(n.Logger(), cfg.Limits.RequestBytes, f.Security.clientTLS()), n.Server().ServerOptions()...)...)
	n.Server().Register(s)
	admitsClients := func() bool { return n.Ready() && !n.Executor().Draining.Load() }
	if err := l.listen("alpha gRPC", f.Port(cli.AlphaGRPCPort), grpcOn(s, admitsClients)); err != nil {
		return err
	}
	h := n.Server().Handler()
	if a.console {
		var err error
		if h, err = console.New(h); err != nil {
			return err
		}
	}
	if err := l.listen("alpha HTTP", f.Port(cli.AlphaHTTPPort), f.httpOn(h)); err != nil {
		return err
	}
	if err := a.Bolt.listen(l, f, n); err != nil {
		return err
	}
	nodes := grpc.NewServer(f.grpcOptions(n.Logger(), nodeMessageBytes, f.Security.nodeTLS())...)
	n.RegisterPeer(nodes)
	if err := l.listen("alpha gRPC for nodes", f.Port(cli.AlphaNodePort), grpcOn(nodes, n.Ready)); err != nil || a.siteAddress == "" {
		return err
	}
	sites := grpc.NewServer(f.grpcOptions(n.Logger(), nodeMessageBytes, f.Security.nodeTLS())...)
	n.RegisterSite(sites)
	on, err := kafkanet.Listen(ctx, a.siteAddress, n.Logger())
	if err != nil {
		return err
	}
	l.add("alpha gRPC for sites", on, grpcOn(sites, n.Ready))
	return nil
}
