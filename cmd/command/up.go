package command

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"

	"github.com/spf13/cobra"
	"golang.org/x/sync/errgroup"

	"dragg/zero"
)

// Up returns the command that runs a Zero and an Alpha in one process, or a local cluster.
func Up() *cobra.Command {
	f, a, l := &serverFlags{}, &alphaFlags{}, &localFlags{}
	var example string
	var small bool
	single := func() string { // a flag that applies to one process only
		switch {
		case small:
			return "--small"
		case example != "":
			return "--example"
		case f.profile != "":
			return "--cpu-profile"
		}
		return ""
	}
	cmd := &cobra.Command{
		Use: "up", Short: "Run a database in one process, or a cluster on this machine", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if small {
				if err := setSmallDefaults(cmd.Flags()); err != nil {
					return err
				}
			}
			if err := errors.Join(f.check(), a.check(&f.security), l.check()); err != nil {
				return err
			}
			switch {
			case (l.isCluster() || l.sites > 0) && single() != "":
				return fmt.Errorf("%s needs a database in one process: omit --zeros, --groups, --replicas and --sites", single())
			case l.sites > 0:
				l.alphaFlags = changedAlphaFlags(cmd.Flags(), a)
				return runSites(cmd.Context(), f, l, cmd.InOrStdin(), cmd.OutOrStdout(), cmd.ErrOrStderr())
			case l.isCluster():
				l.alphaFlags = changedAlphaFlags(cmd.Flags(), a)
				return runLocal(cmd.Context(), f, l, cmd.OutOrStdout(), cmd.ErrOrStderr())
			}
			ctx, shutDown := context.WithCancel(cmd.Context())
			defer shutDown()
			a.shutDown = shutDown
			return untilStopped(ctx, runUp(ctx, f, a, example, cmd.OutOrStdout(), cmd.ErrOrStderr()))
		},
	}
	f.add(cmd.Flags(), "data")
	f.parent.add(cmd.Flags())
	a.add(cmd.Flags())
	l.add(cmd.Flags())
	cmd.Flags().StringVar(&example, "example", "",
		"film, or a directory with a schema, data and queries; loaded into new data, then queried")
	cmd.Flags().BoolVar(&small, "small", false,
		"use little memory, and keep history for other sites for 30 days, for a device that is often offline; other flags take precedence")
	return configurable(cmd)
}

func runUp(ctx context.Context, f *serverFlags, a *alphaFlags, example string, stdout io.Writer, stderr io.Writer) error {
	lg, err := f.log.logger(stderr)
	if err != nil {
		return err
	}
	if err := checkSingleNodeDir(f.data); err != nil {
		return err
	}
	held, err := f.acquireResources(ctx, lg, []string{filepath.Join(f.data, "zero"), filepath.Join(f.data, "alpha")},
		zeroNodePort, zeroHTTPPort, alphaGRPCPort, alphaHTTPPort, alphaNodePort)
	if err != nil {
		return err
	}
	return errors.Join(serveUp(ctx, f, a, &tour{flags: f, console: a.console, example: example, out: stdout, lg: lg}), held.release())
}

// serveUp runs a Zero and an Alpha in this process.
func serveUp(ctx context.Context, f *serverFlags, a *alphaFlags, tour *tour) error {
	lg, memory := tour.lg, limitMemory(ctx, f.memory)
	cfg := f.zero(filepath.Join(f.data, "zero"), lg)
	z, err := zero.Open(ctx, cfg)
	if err != nil {
		return err
	}
	l := &listeners{lg: z.Logger()}
	if err := listenZero(l, f, z); err != nil {
		return errors.Join(err, l.close())
	}
	// The Zero has its own context, because the Alpha needs the Zero until the Alpha has stopped.
	zeroCtx, stopZero := context.WithCancel(context.WithoutCancel(ctx))
	zeroDone := make(chan error, 1)
	alphaCtx, stopAlpha := context.WithCancel(ctx)
	go func() { // the code below waits for this goroutine
		eg, ctx := errgroup.WithContext(zeroCtx)
		eg.Go(func() error { return z.Run(ctx) })
		eg.Go(func() error { return l.run(ctx) })
		zeroDone <- eg.Wait()
		stopAlpha()
	}()
	select {
	case <-z.Ready():
	case <-alphaCtx.Done():
	}
	alphaCfg := a.config(f, filepath.Join(f.data, "alpha"), memory, lg)
	alphaCfg.ZeroName = "zero in this process"
	stopTelemetry, err := f.startTelemetry(ctx, "up", lg, cfg.Metrics, alphaCfg.Metrics)
	if err != nil {
		stopZero()
		return errors.Join(err, <-zeroDone)
	}
	defer stopTelemetry()
	pool := f.newPool()
	alphaCfg.Pool, alphaCfg.SitePool = pool, pool // further Alphas can join
	err = errors.Join(serveAlpha(alphaCtx, f, a, alphaCfg, z, tour.run), pool.Close())
	stopZero()
	if alphaCtx.Err() != nil && errors.Is(err, context.Canceled) {
		err = nil
	}
	return errors.Join(err, <-zeroDone)
}
