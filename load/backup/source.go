package backup

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"google.golang.org/protobuf/proto"

	"dragg/internal/retry"
	"dragg/protos/pb"
)

// checkSource returns an error if s is not the cluster of m. It names no follower, because the wrong cluster would move or add it.
func checkSource(ctx context.Context, s Source, m *Manifest) error {
	if m.Cluster == "" {
		return nil
	}
	first, err := firstPart(ctx, s)
	if err != nil {
		return err
	}
	return m.checkCluster(first.Begin.Cluster)
}

// firstPart returns the first part of a full backup as of now. It repeats the request while the source is unavailable.
func firstPart(ctx context.Context, s Source) (first *pb.BackupPart, err error) {
	err = sourcePolicy().Do(ctx, func(*retry.Attempt) (err error) {
		first, err = readFirstPart(ctx, s)
		return err
	})
	return first, err
}

// readFirstPart is one attempt of firstPart.
func readFirstPart(ctx context.Context, s Source) (*pb.BackupPart, error) {
	first, err := findPart(ctx, s, &pb.BackupRequest{Fast: true}, func(p *pb.BackupPart) bool { return p.Begin != nil })
	if first == nil {
		return nil, cmp.Or(err, errors.New("the cluster has not begun the backup"))
	}
	return first, nil
}

var errHasPart = errors.New("the part has arrived")

// findPart returns the first part of a response that matches, or nil if there is none.
func findPart(ctx context.Context, s Source, r *pb.BackupRequest, matches func(*pb.BackupPart) bool) (found *pb.BackupPart, err error) {
	err = s.Backup(ctx, r, func(p *pb.BackupPart) error {
		if !matches(p) {
			return nil
		}
		found = p
		return errHasPart
	})
	if found != nil {
		return found, nil
	}
	return nil, err
}

// discardOtherHistory makes an interrupted incremental backup begin again, unless the source has what its files contain. The directories
// of the cluster may have been replaced by older copies since. Such a copy lacks a suffix of the commits, so the last one decides.
func (w *writer) discardOtherHistory(ctx context.Context) error {
	if len(w.m.Files) == 0 {
		return nil
	}
	isSame, err := w.hasSameAccess(ctx)
	if isSame {
		isSame, err = w.hasLastCommit(ctx)
	}
	if err == nil && !isSame {
		w.cfg.Logger.Warn("the interrupted backup does not match the cluster; beginning it again", "directory", w.m.directory())
		w.m.Files, w.m.Resume = nil, nil
	}
	return err
}

// hasSameAccess reports whether the source has the state of access control with which the files begin.
func (w *writer) hasSameAccess(ctx context.Context) (isSame bool, err error) {
	now, err := readFirstPart(ctx, w.cfg.Source)
	if err != nil {
		return false, err
	}
	parts, err := read(ctx, w.cfg.Store, w.codec, &w.m.Files[0])
	if err != nil {
		return false, err
	}
	err = parts.each(func(p *pb.BackupPart) error {
		isSame = isSame || p.Begin != nil && proto.Equal(p.Access, now.Access)
		return nil
	})
	return isSame && err == nil, err
}

// hasLastCommit reports whether the last file contains commits, and the source has the last of them.
func (w *writer) hasLastCommit(ctx context.Context) (bool, error) {
	parts, err := read(ctx, w.cfg.Store, w.codec, &w.m.Files[len(w.m.Files)-1])
	if err != nil {
		return false, err
	}
	var last uint64
	err = parts.each(func(p *pb.BackupPart) error {
		last = max(last, lastCommitOf(p))
		return nil
	})
	if err != nil || last == 0 {
		return false, err
	}
	r := &pb.BackupRequest{After: last - 1, Upto: last, Fast: true}
	found, err := findPart(ctx, w.cfg.Source, r, func(p *pb.BackupPart) bool { return lastCommitOf(p) == last })
	return found != nil, err
}

// lastCommitOf returns the timestamp of the last transaction in p that changes anything, or 0 if there is none.
func lastCommitOf(p *pb.BackupPart) uint64 {
	for _, t := range slices.Backward(p.Transactions) {
		if len(t.Changes)+len(t.Schema) > 0 {
			return t.CommitTs
		}
	}
	return 0
}
