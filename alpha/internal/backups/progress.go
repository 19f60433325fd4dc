package backups

import (
	"context"
	"fmt"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// record is the progress of an incomplete restore. Zero stores it as a follower, so the cluster keeps the history since the beginning of
// the current stage. This history shows whether clients have written during an interruption.
type record struct {
	moment, digest uint64 // identify the restore
	run, stage     uint64
	since          uint64 // newest commit when the stage began
}

// The name and the state of a record's follower. The number 1 is the format.
const (
	recordName  = "restore-%d-%x"
	recordState = "incomplete restore (format 1, run %x, stage %d)"
)

func recordOf(step *pb.RestoreStep, since uint64) record {
	return record{moment: step.Moment, digest: step.Digest, run: step.Run, stage: step.Stage, since: since}
}

func (r record) follower() *pb.Follower {
	return &pb.Follower{Name: fmt.Sprintf(recordName, r.moment, r.digest), Error: fmt.Sprintf(recordState, r.run, r.stage), Position: r.since}
}

// recordsOf returns the incomplete restores of a cluster.
func recordsOf(st *pb.ZeroState) (all []record) {
	for _, f := range st.Followers {
		r := record{since: f.Position}
		_, nameErr := fmt.Sscanf(f.Name, recordName, &r.moment, &r.digest)
		_, stateErr := fmt.Sscanf(f.Error, recordState, &r.run, &r.stage)
		if nameErr == nil && stateErr == nil && f.Namespace == 0 {
			all = append(all, r)
		}
	}
	return all
}

// beginRestore begins a restore if the cluster has none of its predicates. Otherwise it continues an interrupted restore of the same data.
func (s *Service) beginRestore(ctx context.Context, b *pb.BackupBegin, step *pb.RestoreStep) (*pb.RestoreReply, error) {
	if b == nil {
		return nil, fault.New(fault.Invalid, "the first step of a restore lacks the beginning of the backup")
	}
	continued := proto.CloneOf(b)
	continued.After = 1
	if err := s.CheckRestore(continued); err != nil {
		return nil, err
	}
	st, err := s.Zero.State(ctx)
	if err != nil {
		return nil, err
	}
	records := recordsOf(st)
	notEmpty := s.CheckRestore(b)
	if notEmpty == nil {
		return s.beginNewRestore(ctx, b, step, records)
	}
	i := slices.IndexFunc(records, func(r record) bool { return r.moment == step.Moment && r.digest == step.Digest })
	if i < 0 && len(records) > 0 {
		last := graph.Timestamp(records[len(records)-1].moment)
		return nil, fmt.Errorf("%w. Its interrupted restore is of another backup, moment or selection: to continue that one, repeat its "+
			"command with --at %s", notEmpty, last.Time().UTC().Format(time.RFC3339Nano))
	}
	if i < 0 {
		return nil, notEmpty
	}
	r := records[i]
	r.run = step.Run
	_, err = s.Zero.SetFollower(ctx, &pb.FollowerChange{Follower: r.follower(), SetError: true, MustExist: true})
	return &pb.RestoreReply{IsRecorded: true, Stage: r.stage, Since: r.since}, err
}

// beginNewRestore reserves the uids of a backup, and records the restore. earlier contains the records that the cluster has.
func (s *Service) beginNewRestore(
	ctx context.Context, b *pb.BackupBegin, step *pb.RestoreStep, earlier []record,
) (*pb.RestoreReply, error) {
	if b.Partial {
		earlier = nil // they may be of other predicates; in an empty cluster, however, nothing of them is left
	}
	for _, r := range earlier {
		if err := s.removeRecord(ctx, r); err != nil {
			return nil, err
		}
	}
	if err := s.reserveRestored(ctx, b); err != nil {
		return nil, err
	}
	if err := s.Txns.CatchUp(ctx); err != nil {
		return nil, err
	}
	_, err := s.Zero.SetFollower(ctx, &pb.FollowerChange{Follower: recordOf(step, uint64(s.Shard.Watermark())).follower(), SetError: true})
	if fault.ClassOf(err) == fault.Exhausted {
		s.Logger.Warn("the restore cannot continue after an interruption", "err", err)
		return &pb.RestoreReply{}, nil
	}
	return &pb.RestoreReply{IsRecorded: true}, err
}

// beginStage records the stage of step. The replica must have all acknowledged commits.
func (s *Service) beginStage(ctx context.Context, step *pb.RestoreStep) error {
	if _, err := s.recordFor(ctx, step); err != nil {
		return err
	}
	f := recordOf(step, uint64(s.Shard.Watermark())).follower()
	_, err := s.Zero.SetFollower(ctx, &pb.FollowerChange{Follower: f, SetError: true, MustExist: true})
	return err
}

// endRestore writes the last part, and removes the record. It can be repeated if the part is empty.
func (s *Service) endRestore(ctx context.Context, part *pb.BackupPart) error {
	r, err := s.recordFor(ctx, part.Step)
	if fault.ClassOf(err) == fault.Conflict && part.Access == nil {
		return nil
	}
	if err == nil {
		err = s.writePart(ctx, part)
	}
	if err != nil {
		return err
	}
	// With access control, the sender cannot repeat the request. So the removal does not depend on its connection.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), removalTimeout)
	defer cancel()
	return s.removeRecord(ctx, r)
}

const removalTimeout = 10 * time.Second

func (s *Service) removeRecord(ctx context.Context, r record) error {
	_, err := s.Zero.SetFollower(ctx, &pb.FollowerChange{Follower: r.follower(), Remove: true})
	if fault.ClassOf(err) == fault.NotFound {
		return nil
	}
	return err
}

// checkRun returns the error of recordFor, or nil if the restore has no record.
func (s *Service) checkRun(ctx context.Context, step *pb.RestoreStep) error {
	if step == nil {
		return nil
	}
	_, err := s.recordFor(ctx, step)
	return err
}

// recordFor returns the record of a restore. It returns an error of class fault.Conflict if the run of step is not the current one.
func (s *Service) recordFor(ctx context.Context, step *pb.RestoreStep) (record, error) {
	// A change without a position returns the current state. Unlike State, it never returns that of a replica which lags.
	f, err := s.Zero.SetFollower(ctx, &pb.FollowerChange{Follower: recordOf(step, 0).follower(), MustExist: true})
	if err != nil && fault.ClassOf(err) != fault.NotFound {
		return record{}, err
	}
	if err == nil {
		if found := recordsOf(&pb.ZeroState{Followers: []*pb.Follower{f}}); len(found) == 1 && found[0].run == step.Run {
			return found[0], nil
		}
	}
	return record{}, fault.New(fault.Conflict, "another restore has taken the place of this one, or its follower was removed: let the other "+
		"one finish")
}
