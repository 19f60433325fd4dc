package serve

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"runtime/pprof"

	"dragg/internal/audit"
)

// resources contains what a running server must release when it stops: directory locks, the audit log and a CPU profile.
type resources struct {
	dirLocks  []DirLock
	audit     *audit.Log
	profile   func() error
	cancelLog func() bool // prevents the log line "stopping" if the server ends without a signal
}

// acquireResources waits for free disk space, checks that the ports are free, and locks the data directories. The caller must
// do this before a node calls the cluster.
func (f *Flags) acquireResources(ctx context.Context, lg *slog.Logger, dirs []string, ports ...int) (o resources, err error) {
	o.cancelLog = context.AfterFunc(ctx, func() { lg.Info("stopping", "reason", context.Cause(ctx)) })
	o.profile = func() error { return nil }
	defer func() {
		if err != nil {
			err = errors.Join(err, o.release())
		}
	}()
	if err := f.Security.open(lg); err != nil {
		return o, err
	}
	if err := f.waitForSpace(ctx, lg); err != nil {
		return o, err
	}
	var addresses []string
	for _, p := range ports {
		addresses = append(addresses, f.Port(p))
	}
	if err := CheckPortsFree(addresses...); err != nil {
		return o, err
	}
	for _, dir := range dirs {
		home, err := LockDir("--data", dir)
		if err != nil {
			return o, err
		}
		o.dirLocks = append(o.dirLocks, home)
	}
	if f.audit.dir != "" {
		home, err := LockDir("--audit", f.audit.dir)
		if err != nil {
			return o, err
		}
		o.dirLocks = append(o.dirLocks, home)
	}
	if err := f.audit.open(f.Data, f.address(ports[0]), lg); err != nil {
		return o, err
	}
	o.audit = f.audit.log
	o.profile, err = ProfileCPU(f.Profile)
	return o, err
}

// release releases all resources.
func (o resources) release() error {
	o.cancelLog()
	err := errors.Join(o.profile(), o.audit.Close())
	for _, home := range o.dirLocks {
		err = errors.Join(err, home.Release())
	}
	return err
}

// ProfileCPU writes a CPU profile to the file path until stop is called. If path is "", it does nothing.
func ProfileCPU(path string) (stop func() error, err error) {
	nothing := func() error { return nil }
	if path == "" {
		return nothing, nil
	}
	f, err := os.Create(path)
	if err != nil {
		return nothing, fmt.Errorf("--cpu-profile: %w", err)
	}
	if err := pprof.StartCPUProfile(f); err != nil {
		return nothing, errors.Join(fmt.Errorf("--cpu-profile: %w", err), f.Close())
	}
	return func() error {
		pprof.StopCPUProfile()
		if err := f.Close(); err != nil {
			return fmt.Errorf("--cpu-profile: %w", err)
		}
		return nil
	}, nil
}
