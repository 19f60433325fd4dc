package backups

import (
	"context"
	"log/slog"
	"time"

	"dragg/internal/sleep"
	"dragg/load/backup"
	"dragg/protos/pb"
)

// RunSchedule makes backups at the interval of the schedule that a follower has. It returns the first error.
func RunSchedule(
	ctx context.Context, f *pb.Follower, source backup.Source, checkSpace func(dir string, bytes int64) error, lg *slog.Logger,
) error {
	s := f.Backup
	store, err := backup.OpenStore(s.To)
	if err != nil {
		return err
	}
	complete, _, err := backup.Manifests(ctx, store)
	if err != nil {
		return err
	}
	every, keep := time.Duration(s.EveryMs)*time.Millisecond, time.Duration(s.KeepMs)*time.Millisecond
	next := time.Now()
	if n := len(complete); n > 0 {
		next = complete[n-1].Upto.Time().Add(every)
	}
	cfg := backup.Config{
		Store: backup.WithSpaceCheck(store, checkSpace), Source: source, Follower: f.Name, KeyFile: s.KeyFile,
		Logger: lg.With("schedule", f.Name),
	}
	for {
		if err := sleep.For(ctx, time.Until(next)); err != nil {
			return err
		}
		next = time.Now().Add(every)
		if _, err := backup.RunAndPrune(ctx, cfg, keep); err != nil {
			return err
		}
	}
}
