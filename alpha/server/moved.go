package server

import (
	"context"

	"dragg/protos/pb"
)

// Deprecated: Package alpha runs the schedules of backups.
func (s *Server) ScheduledBackup(ctx context.Context, r *pb.BackupRequest, send func(*pb.BackupPart) error) error {
	return s.cfg.Backups.ReadScheduled(ctx, r, send)
}

// Deprecated: Backups and exports make this check themselves.
func CheckSpace(s *Server, dir string, bytes int64) error {
	return s.cfg.Backups.CheckSpace(dir, bytes)
}

// Deprecated: Package alpha removes the followers of interrupted exports.
func ReleaseExports(ctx context.Context, s *Server) error { return s.cfg.Backups.ReleaseExports(ctx) }
