package server

import (
	"context"

	"google.golang.org/grpc"

	"dragg/internal/fault"
	"dragg/protos/pb"
)

// backupService implements backups of the whole cluster over gRPC.
type backupService struct {
	pb.UnimplementedBackupServer
	server *Server
}

// Read implements pb.BackupServer.
func (b *backupService) Read(r *pb.BackupRequest, out grpc.ServerStreamingServer[pb.BackupPart]) error {
	return fault.ToGRPC(b.server.sendBackup(out.Context(), r, out.Send))
}

// Write implements pb.BackupServer.
func (b *backupService) Write(ctx context.Context, part *pb.BackupPart) (*pb.RestoreReply, error) {
	s := b.server
	err := s.checkAdminMetadata(ctx)
	if err == nil {
		_, err = s.require(ctx, senderOf(ctx), superadmins)
	}
	if err != nil {
		return nil, fault.ToGRPC(err)
	}
	var reply *pb.RestoreReply
	write := func() (err error) {
		reply, err = s.cfg.Backups.Restore(ctx, part)
		return err
	}
	if part.Begin == nil {
		err = write()
	} else {
		err = s.audit(senderOf(ctx), "restore a backup", "", write)
	}
	return reply, fault.ToGRPC(err)
}

// sendBackup sends a backup to a client. The backup contains the password hashes of users, so the client needs the permission
// level secrets.
func (s *Server) sendBackup(ctx context.Context, r *pb.BackupRequest, send func(*pb.BackupPart) error) error {
	if err := s.checkAdminMetadata(ctx); err != nil {
		return err
	}
	if _, err := s.require(ctx, senderOf(ctx), secrets); err != nil {
		return err
	}
	event := s.cfg.Access.Event(senderOf(ctx))
	event.What = "read a backup"
	return s.cfg.Backups.Read(ctx, r, event, send)
}
