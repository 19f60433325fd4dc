package serve

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"golang.org/x/sync/errgroup"
	"google.golang.org/grpc"

	"dragg/cmd/internal/cli"
	"dragg/internal/rpc"
	"dragg/zero"
)

// Zero returns the command that runs a Zero.
func Zero() *cobra.Command {
	f, z := &Flags{}, &zeroFlags{}
	cmd := &cobra.Command{
		Use: "zero", Short: "Run a Zero, which coordinates membership, timestamps, commits and placement", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := errors.Join(f.Check(), z.check()); err != nil {
				return err
			}
			return cli.UntilStopped(cmd.Context(), runZero(cmd.Context(), f, z, cmd.ErrOrStderr()))
		},
	}
	f.Add(cmd.Flags(), "zero-data")
	f.Parent.Add(cmd.Flags())
	cmd.Flags().StringVar(&f.ownAddress, "my", "", "host:port of this node for other nodes; default its entry in --zeros")
	z.add(cmd.Flags())
	return cli.Configurable(cmd)
}

// zeroFlags are the flags of a Zero. Most of them set a field of cfg, and have its default.
type zeroFlags struct {
	cfg   zero.Config
	zeros []string
}

func (f *zeroFlags) add(flags *pflag.FlagSet) {
	f.cfg = zero.DefaultConfig()
	flags.Uint64Var(&f.cfg.ID, "idx", f.cfg.ID, "id of this Zero: its position in --zeros, starting at 1")
	flags.StringSliceVar(&f.zeros, "zeros", nil,
		"gRPC host:port of every initial Zero of a new cluster, in the same order on each; default only this one")
	flags.StringSliceVar(&f.cfg.JoinAddresses, "peer", nil,
		"gRPC host:port of Zeros of a running cluster to join, with an --idx that was never used there")
	flags.IntVar(&f.cfg.Replicas, "replicas", 0, "number of voters per group; 0 keeps the cluster's value, initially 1")
	flags.DurationVar(&f.cfg.RebalanceInterval, "rebalance-interval", f.cfg.RebalanceInterval,
		"time between two moves that balance the same two groups; 0 disables them; a policy set with the API takes precedence")
}

// config returns the configuration of a Zero that runs in a process of its own.
func (f *zeroFlags) config(s *Flags, pool *rpc.Pool, lg *slog.Logger) (zero.Config, error) {
	cfg := s.Zero(f.cfg, s.Data, lg)
	cfg.Pool, cfg.RebalanceInterval = pool, cmp.Or(cfg.RebalanceInterval, -1) // 0 would select the default
	if len(f.cfg.JoinAddresses) > 0 && len(f.zeros) > 0 {
		return cfg, errors.New("--peer joins a running cluster and --zeros starts a new one: specify only one of them")
	}
	if len(f.zeros) == 0 {
		return cfg, nil
	}
	if f.cfg.ID < 1 || f.cfg.ID > uint64(len(f.zeros)) {
		return cfg, fmt.Errorf("--idx %d: --zeros has only %d entries", f.cfg.ID, len(f.zeros))
	}
	cfg.Zeros = map[uint64]string{}
	for i, address := range f.zeros {
		cfg.Zeros[uint64(i+1)] = address
	}
	return cfg, nil
}

func runZero(ctx context.Context, f *Flags, zf *zeroFlags, stderr io.Writer) error {
	lg, err := f.Log.Logger(stderr)
	if err != nil {
		return err
	}
	if f.ownAddress == "" && zf.cfg.ID <= uint64(len(zf.zeros)) {
		f.ownAddress = zf.zeros[zf.cfg.ID-1] // the address in --zeros, at which the other Zeros call this one
	}
	nodeLog := lg.With("node", "zero", "id", zf.cfg.ID)
	if err := f.checkOwnAddress(ctx, cli.ZeroNodePort, nodeLog); err != nil {
		return err
	}
	if err := checkNodeDir(f.Data, "zero"); err != nil {
		return err
	}
	held, err := f.acquireResources(ctx, nodeLog, []string{f.Data}, cli.ZeroNodePort, cli.ZeroHTTPPort)
	if err != nil {
		return err
	}
	LimitMemory(ctx, f.Memory)
	pool := f.newPool()
	cfg, err := zf.config(f, pool, lg)
	if err == nil {
		err = serveZero(ctx, f, cfg)
	}
	return errors.Join(err, pool.Close(), held.release())
}

func serveZero(ctx context.Context, f *Flags, cfg zero.Config) error {
	stopTelemetry, err := f.startTelemetry(ctx, "zero", cfg.Logger, cfg.Metrics)
	if err != nil {
		return err
	}
	defer stopTelemetry()
	if err := errors.Join(f.Security.register(cfg.Metrics), f.audit.register(cfg.Metrics)); err != nil {
		return err
	}
	z, err := zero.Open(ctx, cfg)
	if err != nil {
		return err
	}
	l := &listeners{lg: z.Logger()}
	if err := listenZero(l, f, z); err != nil {
		return errors.Join(err, l.close())
	}
	eg, ctx := errgroup.WithContext(ctx)
	eg.Go(func() error { return z.Run(ctx) })
	eg.Go(func() error { return l.run(ctx) })
	eg.Go(func() error {
		if PollUntil(ctx, z.Healthy) == nil {
			f.Parent.report(ReportReady)
		}
		return nil
	})
	return eg.Wait()
}

func listenZero(l *listeners, f *Flags, z *zero.Server) error {
	s := grpc.NewServer(f.grpcOptions(z.Logger(), nodeMessageBytes, f.Security.nodeTLS())...)
	z.Register(s)
	if err := l.listen("zero gRPC", f.Port(cli.ZeroNodePort), grpcOn(s, z.Healthy)); err != nil {
		return err
	}
	return l.listen("zero HTTP", f.Port(cli.ZeroHTTPPort), f.httpOn(z.Handler()))
}
