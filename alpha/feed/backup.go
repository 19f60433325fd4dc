package feed

import (
	"context"

	"dragg/alpha/internal/backups"
	"dragg/cluster"
	"dragg/graph"
	"dragg/protos/pb"
)

// makeBackups runs a schedule of backups. It returns the first error.
func (r *Runner) makeBackups(ctx context.Context, f *task) error {
	return backups.RunSchedule(ctx, f.follower, source{r, f}, r.cfg.Zero.State, r.cfg.CheckSpace, r.cfg.Logger)
}

// source implements backup.Source for a scheduled backup. It reads the data of this cluster.
type source struct {
	runner *Runner
	task   *task
}

// Backup implements backup.Source.
func (s source) Backup(ctx context.Context, r *pb.BackupRequest, onPart func(*pb.BackupPart) error) error {
	return s.runner.cfg.Backup(ctx, r, onPart)
}

// Confirm implements backup.Source. It waits until Zero has the position, because the next backup would otherwise be a full one.
func (s source) Confirm(ctx context.Context, _ string, upto graph.Timestamp) error {
	s.task.setError("")
	s.task.advance(upto, 0)
	zero := cluster.Retrier{Peer: "Zero", Logger: s.runner.cfg.Logger}
	return zero.Do(ctx, func(ctx context.Context) error { return s.runner.report(ctx, s.task) })
}
