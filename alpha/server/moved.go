package server

import (
	"context"

	"dragg/alpha/internal/backups"
	"dragg/cluster/admin"
	"dragg/protos/pb"
)

// complete returns c with the fields that programs for earlier versions do not set.
func (c Config) complete() Config {
	c.Guard = c.Guard.Or(c.StoreMu)
	if c.Backups == nil {
		c.Backups = &backups.Service{
			ID: c.ID, Zero: c.Zero, Shard: c.Shard, Peers: c.Peers, Changes: c.Changes, Txns: c.Executor, Context: c.Context,
			Auditor: admin.Auditor{Log: c.Audit, Logger: c.Logger}, Logger: c.Logger,
			LogDir: c.LogDir, ExportDir: c.ExportDir, KeyFile: c.EncryptionKey, IsEncrypted: c.Keys != nil,
		}
	}
	return c
}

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
