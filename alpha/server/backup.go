package server

import (
	"cmp"
	"context"
	"time"

	"google.golang.org/grpc"

	"dragg/alpha/changes"
	"dragg/alpha/txn"
	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/audit"
	"dragg/internal/fault"
	"dragg/internal/sleep"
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
	write := func() ([]any, error) { return nil, txn.Restore(ctx, s.txns, part) }
	if part.Begin == nil {
		_, err = write()
	} else {
		err = s.auditor.Do(s.backupEvent(ctx, "restore a backup"), write)
	}
	return &pb.RestoreReply{}, fault.ToGRPC(err)
}

func (s *Server) backupEvent(ctx context.Context, what string) audit.Event {
	event := s.cfg.Access.Event(senderOf(ctx))
	event.What = what
	return event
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
	return s.readBackup(ctx, r, s.backupEvent(ctx, "read a backup"), send)
}

// ScheduledBackup sends a backup for a schedule of the cluster. It registers no follower, because the schedule already has one.
func (s *Server) ScheduledBackup(ctx context.Context, r *pb.BackupRequest, send func(*pb.BackupPart) error) error {
	event := audit.Event{By: "schedule", On: r.Follower, What: "read a backup"}
	if err := checkPrevious(ctx, s.cfg.Zero, r); err != nil {
		return err
	}
	r.Follower = ""
	return s.readBackup(ctx, r, event, send)
}

func (s *Server) readBackup(ctx context.Context, r *pb.BackupRequest, event audit.Event, send func(*pb.BackupPart) error) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(s.runCtx, cancel)() // ends the request when the node stops
	if err := checkPrevious(ctx, s.cfg.Zero, r); err != nil {
		return err
	}
	if r.Upto == 0 {
		if err := s.txns.CatchUp(ctx); err != nil {
			return err
		}
	}
	first, err := s.beginBackup(ctx, r, event)
	if err == nil && first != nil {
		err = send(first)
	}
	if err == nil {
		interval := changes.BackupRange{After: graph.Timestamp(r.After), Upto: graph.Timestamp(r.Upto), Resume: r.Resume}
		if !r.Fast {
			send = withPauses(ctx, send)
		}
		err = s.cfg.Changes.Backup(ctx, interval, send)
	}
	if s.runCtx.Err() != nil {
		return fault.New(fault.Unavailable, "this Alpha is stopping; continue the backup at another one")
	}
	return err
}

// checkPrevious returns an error of class fault.Aborted if the follower of the request has not reached the end of the previous backup.
// This is the case after a restore of older copies of all data directories, so the cluster may lack commits of that backup.
func checkPrevious(ctx context.Context, zero cluster.Zero, r *pb.BackupRequest) error {
	if r.After == 0 || r.Follower == "" {
		return nil
	}
	// A change without a position returns the current one. Unlike State, it never returns that of a replica which lags.
	known, err := zero.SetFollower(ctx, &pb.FollowerChange{MustExist: true, Follower: &pb.Follower{Name: r.Follower}})
	if err != nil && fault.ClassOf(err) != fault.NotFound || known.GetPosition() >= r.After {
		return err
	}
	return fault.New(fault.Aborted, "the cluster has no record of the previous backup, which ended at %s: make a full backup",
		graph.Timestamp(r.After).Time().UTC().Format(time.RFC3339))
}

// withPauses returns a function that calls send, and then waits three times as long as it took to read the part. This limits
// the load of a backup.
func withPauses(ctx context.Context, send func(*pb.BackupPart) error) func(*pb.BackupPart) error {
	start := time.Now()
	return func(p *pb.BackupPart) error {
		elapsed := time.Since(start)
		err := send(p)
		if err == nil {
			err = sleep.For(ctx, 3*elapsed)
		}
		start = time.Now()
		return err
	}
}

// beginBackup records the request in the audit log. If the request begins a new backup, beginBackup sets the end of the backup,
// returns the first part, and registers the follower of the request. The cluster then keeps the history for the next backup.
func (s *Server) beginBackup(ctx context.Context, r *pb.BackupRequest, event audit.Event) (first *pb.BackupPart, err error) {
	err = s.auditor.Do(event, func() ([]any, error) {
		if r.Upto != 0 {
			return nil, nil
		}
		first = s.cfg.Changes.BeginBackup(s.id.Cluster, graph.Timestamp(r.After))
		r.Upto = first.Begin.Upto
		st, err := s.cfg.Zero.State(ctx)
		if err != nil {
			return nil, err
		}
		first.Begin.UidBounds = st.UidBounds
		if r.Follower == "" {
			return nil, nil
		}
		_, err = s.cfg.Zero.SetFollower(ctx, &pb.FollowerChange{
			Follower: &pb.Follower{Name: r.Follower, Position: cmp.Or(r.After, r.Upto)},
		})
		return nil, err
	})
	return first, err
}
