package backups

import (
	"context"
	"log/slog"
	"time"

	"dragg/internal/sleep"
	"dragg/load/backup"
	"dragg/protos/pb"
)

// RunSchedule makes backups at the interval of the schedule that a follower has. It returns the first error. state returns the
// state of Zero.
func RunSchedule(
	ctx context.Context, f *pb.Follower, source backup.Source, state func(context.Context) (*pb.ZeroState, error),
	checkSpace func(dir string, bytes int64) error, lg *slog.Logger,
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
	every := time.Duration(s.EveryMs) * time.Millisecond
	next := time.Now()
	// A new schedule has an error until its first backup. It must not wait, because the destination may belong to another cluster.
	if n := len(complete); n > 0 && f.Error == "" {
		next = complete[n-1].Upto.Time().Add(every)
	}
	cfg := backup.Config{
		Store: backup.WithSpaceCheck(store, checkSpace), Source: source, Follower: f.Name, KeyFile: s.KeyFile,
		Blocks: true, Logger: lg.With("schedule", f.Name),
	}
	for {
		if err := sleep.For(ctx, time.Until(next)); err != nil {
			return err
		}
		next = time.Now().Add(every)
		st, err := state(ctx)
		if err != nil {
			return err
		}
		if _, err := backup.RunAndPrune(ctx, cfg, retentionOf(s, st.Followers)); err != nil {
			return err
		}
	}
}

// retentionOf returns the longest time for which s or another schedule keeps the backups in the destination of s; 0 means forever.
func retentionOf(s *pb.BackupSchedule, followers []*pb.Follower) time.Duration {
	keepMs := s.KeepMs
	for _, f := range followers {
		if f.Backup == nil || !backup.IsSameLocation(f.Backup.To, s.To) {
			continue
		}
		if keepMs == 0 || f.Backup.KeepMs == 0 {
			return 0
		}
		keepMs = max(keepMs, f.Backup.KeepMs)
	}
	return time.Duration(keepMs) * time.Millisecond
}
