package serve

import (
	"context"
	"errors"
	"io"
	"path/filepath"

	"golang.org/x/sync/errgroup"

	"dragg/cmd/internal/cli"
	"dragg/zero"
)

// RunUp runs a database in one process until ctx ends, and shows the example, if there is one.
func RunUp(ctx context.Context, f *Flags, a *AlphaFlags, example string, stdout, stderr io.Writer) (err error) {
	ctx, a.cfg.ShutDown = context.WithCancel(ctx)
	defer a.cfg.ShutDown()
	defer func() { err = cli.UntilStopped(ctx, err) }()
	lg, err := f.Log.Logger(stderr)
	if err != nil {
		return err
	}
	if err := a.Bolt.checkPortFree(f, 0); err != nil {
		return err
	}
	held, err := f.acquireResources(ctx, lg, []string{filepath.Join(f.Data, "zero"), filepath.Join(f.Data, "alpha")},
		cli.ZeroNodePort, cli.ZeroHTTPPort, cli.AlphaGRPCPort, cli.AlphaHTTPPort, cli.AlphaNodePort)
	if err != nil {
		return err
	}
	t := &tour{flags: f, bolt: &a.Bolt, console: a.console, example: example, out: stdout, lg: lg}
	return errors.Join(serveUp(ctx, f, a, t), held.release())
}

// serveUp runs a Zero and an Alpha in this process.
func serveUp(ctx context.Context, f *Flags, a *AlphaFlags, tour *tour) (err error) {
	lg, memory := tour.lg, LimitMemory(ctx, f.Memory)
	cfg := f.Zero(zero.DefaultConfig(), filepath.Join(f.Data, "zero"), lg)
	pool, sitePool := f.newPool(), f.newSitePool()
	defer func() { err = errors.Join(err, pool.Close(), sitePool.Close()) }()
	cfg.AlphaPool = pool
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
	alphaCfg := a.Config(f, filepath.Join(f.Data, "alpha"), memory, lg)
	alphaCfg.ZeroName = "zero in this process"
	stopTelemetry, err := f.startTelemetry(ctx, "up", lg, cfg.Metrics, alphaCfg.Metrics)
	if err != nil {
		stopZero()
		return errors.Join(err, <-zeroDone)
	}
	defer stopTelemetry()
	alphaCfg.Pool, alphaCfg.SitePool = pool, sitePool // further Alphas can join
	err = serveAlpha(alphaCtx, f, a, alphaCfg, z, tour.run)
	stopZero()
	if alphaCtx.Err() != nil && errors.Is(err, context.Canceled) {
		err = nil
	}
	return errors.Join(err, <-zeroDone)
}
