package backups

import (
	"cmp"
	"context"
	"time"

	"dragg/alpha/changes"
	"dragg/graph"
	"dragg/internal/audit"
	"dragg/internal/fault"
	"dragg/internal/sleep"
	"dragg/load/backup"
	"dragg/protos/pb"
)

// NewBackup returns the job that writes a backup. Like the backups of dragg, it is incremental if the destination has earlier ones, unless
// isFull is set. event names the sender for the audit log.
func (s *Service) NewBackup(to Location, isFull bool, event audit.Event) (Job, error) {
	if a := s.Shard.State().Access(); a != nil && !a.Enabled {
		return nil, fault.New(fault.Denied, "a backup contains the passwords of users, so it needs access control, which is disabled: "+
			"enable it with dragg access enable")
	}
	store, err := to.Open()
	if err != nil {
		return nil, err
	}
	cfg := backup.Config{
		Store: backup.WithSpaceCheck(store, s.CheckSpace), Source: backupSource{s, event}, KeyFile: s.KeyFile, Full: isFull, Logger: s.Logger,
		Blocks: true,
	}
	return func(ctx context.Context) error {
		_, err := backup.Run(ctx, cfg)
		return err
	}, nil
}

// Read sends a backup, and records event in the audit log.
func (s *Service) Read(ctx context.Context, r *pb.BackupRequest, event audit.Event, send func(*pb.BackupPart) error) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(s.Context, cancel)() // ends the request when the node stops
	if err := s.checkPrevious(ctx, r); err != nil {
		return err
	}
	if r.Upto == 0 {
		if err := s.advanceWatermark(ctx); err != nil {
			return err
		}
	}
	first, err := s.beginBackup(ctx, r, event)
	if err == nil && first != nil {
		err = send(first)
	}
	if err == nil {
		interval := changes.BackupRange{After: graph.Timestamp(r.After), Upto: graph.Timestamp(r.Upto), Resume: r.Resume, Blocks: r.Blocks}
		if !r.Fast {
			send = withPauses(ctx, send)
		}
		err = s.Changes.Backup(ctx, interval, send)
	}
	if s.Context.Err() != nil {
		return fault.New(fault.Unavailable, "this Alpha is stopping; continue the backup at another one")
	}
	return err
}

// advanceWatermark moves the watermark to the present, because a backup ends there. In a cluster without writes, it would stay at the
// last commit, and the backup would not show that nothing has happened since.
func (s *Service) advanceWatermark(ctx context.Context) error {
	_, err := s.Zero.ChangeSchema(ctx, &pb.AlterRequest{}) // changes nothing, but has a commit timestamp
	if fault.ClassOf(err) == fault.Unknown {
		return fault.New(fault.Unavailable, "choosing the end of the backup: %v", err)
	}
	if err != nil {
		return err
	}
	return s.Txns.CatchUp(ctx)
}

// ReadScheduled sends a backup for a schedule of the cluster. It registers no follower, because the schedule may have been removed.
func (s *Service) ReadScheduled(ctx context.Context, r *pb.BackupRequest, send func(*pb.BackupPart) error) error {
	event := audit.Event{By: "schedule", On: r.Follower, What: "read a backup"}
	if err := s.checkPrevious(ctx, r); err != nil {
		return err
	}
	name := r.Follower
	r.Follower = ""
	return s.Read(ctx, r, event, func(p *pb.BackupPart) error {
		if p.Begin != nil && p.Begin.After == 0 && name != "" { // checkPrevious needs this position after an interruption
			f := &pb.Follower{Name: name, Position: p.Begin.Upto, Error: "the full backup is not complete"}
			if _, err := s.Zero.SetFollower(ctx, &pb.FollowerChange{Follower: f, MustExist: true, SetError: true}); err != nil {
				return err
			}
		}
		return send(p)
	})
}

// checkPrevious returns an error of class fault.Aborted unless the cluster has the history of the backup that r continues: the previous
// one, or an interrupted full one. It may lack it after a restore of older copies of all data directories.
//
// The proof is that the follower is exactly at the end of that backup. A later position proves nothing, because timestamps follow the
// clock: a follower that is added or moved after such a restore is beyond all abandoned commits.
func (s *Service) checkPrevious(ctx context.Context, r *pb.BackupRequest) error {
	end := r.After
	if end == 0 && len(r.Resume) > 0 {
		end = r.Upto
	}
	if end == 0 || r.Follower == "" {
		return nil
	}
	// A change without a position returns the current one. Unlike State, it never returns that of a replica which lags.
	known, err := s.Zero.SetFollower(ctx, &pb.FollowerChange{MustExist: true, Follower: &pb.Follower{Name: r.Follower}})
	if err != nil && fault.ClassOf(err) != fault.NotFound || known.GetPosition() == end {
		return err
	}
	return fault.New(fault.Aborted, "the cluster has no record of the previous backup, which ended at %s: make a full backup",
		graph.Timestamp(end).Time().UTC().Format(time.RFC3339))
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
func (s *Service) beginBackup(ctx context.Context, r *pb.BackupRequest, event audit.Event) (first *pb.BackupPart, err error) {
	err = s.Auditor.Do(event, func() ([]any, error) {
		if r.Upto != 0 {
			return nil, nil
		}
		first = s.Changes.BeginBackup(s.ID.Cluster, graph.Timestamp(r.After))
		r.Upto = first.Begin.Upto
		first.Begin.EncryptsData = s.IsEncrypted
		st, err := s.Zero.State(ctx)
		if err != nil {
			return nil, err
		}
		first.Begin.UidBounds = st.UidBounds
		backup.SetJobs(first.Begin, st.Followers)
		if r.Follower == "" {
			return nil, nil
		}
		_, err = s.Zero.SetFollower(ctx, &pb.FollowerChange{
			Follower: &pb.Follower{Name: r.Follower, Position: cmp.Or(r.After, r.Upto)},
		})
		return nil, err
	})
	return first, err
}

// backupSource implements backup.Source for a backup that a request has started.
type backupSource struct {
	service *Service
	event   audit.Event
}

// Backup implements backup.Source.
func (b backupSource) Backup(ctx context.Context, r *pb.BackupRequest, onPart func(*pb.BackupPart) error) error {
	b.event.What, b.event.On = "read a backup", r.Follower
	return b.service.Read(ctx, r, b.event, onPart)
}

// Confirm implements backup.Source.
func (b backupSource) Confirm(ctx context.Context, follower string, position graph.Timestamp) error {
	_, err := b.service.Zero.SetFollower(ctx, &pb.FollowerChange{Follower: &pb.Follower{Name: follower, Position: uint64(position)}})
	return err
}
