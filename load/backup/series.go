package backup

import (
	"context"

	"google.golang.org/protobuf/proto"

	"dragg/protos/pb"
)

// runNewSeries makes a full backup in a store that has earlier ones. A full backup contains only the state at its end. So an incremental
// backup with the same end comes first, for the moments since the last one.
func runNewSeries(ctx context.Context, cfg Config, complete, incomplete []*Manifest) (*Manifest, error) {
	first, err := firstPart(ctx, cfg.Source)
	if err != nil {
		return nil, err
	}
	incremental := cfg
	incremental.Full, incremental.Source = false, fixedEnd{Source: cfg.Source, first: first}
	for range 2 { // the first one may complete an interrupted backup, which ends earlier
		m, err := run(ctx, incremental, complete, incomplete)
		if err != nil || m.IsFull() && m != complete[len(complete)-1] {
			return m, err
		}
		if complete, incomplete, err = Manifests(ctx, cfg.Store); err != nil {
			return nil, err
		}
		if uint64(m.Upto) >= first.Begin.Upto {
			break
		}
	}
	cfg.Source = fixedEnd{Source: cfg.Source, first: first, isFull: true}
	return run(ctx, cfg, complete, nil)
}

// fixedEnd is a Source whose new backups of one kind end where the full backup with the part first does.
type fixedEnd struct {
	Source
	first  *pb.BackupPart
	isFull bool
}

// Backup implements Source.
func (s fixedEnd) Backup(ctx context.Context, r *pb.BackupRequest, onPart func(*pb.BackupPart) error) error {
	if r.Upto == 0 && s.isFull == (r.After == 0) {
		part := proto.CloneOf(s.first)
		if !s.isFull {
			part.Begin.After, part.Transactions = r.After, nil
		}
		if err := onPart(part); err != nil {
			return err
		}
		r.Upto = s.first.Begin.Upto
	}
	return s.Source.Backup(ctx, r, onPart)
}
