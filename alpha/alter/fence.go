package alter

import (
	"context"
	"errors"
	"time"

	"dragg/graph"
	"dragg/protos/pb"
)

// liftTimeout limits the attempt to lift a fence after a failed change. Zero lifts the fence later in any case.
const liftTimeout = 5 * time.Second

// fence blocks writes to the tablets until their next schema change, or until lift is called. All earlier commits to the
// tablets have timestamps up to fenceTs. epochs contains the epochs of the tablets at fenceTs.
func (a *Alterer) fence(
	ctx context.Context, tablets []*pb.Tablet,
) (fenceTs graph.Timestamp, epochs []uint64, lift func() error, err error) {
	fencing, lifting := &pb.AlterRequest{}, &pb.AlterRequest{}
	for _, t := range tablets {
		fencing.Predicates = append(fencing.Predicates, unchanged(t, true))
	}
	if err := a.requestChange(ctx, fencing); err != nil {
		return 0, nil, nil, err
	}
	st := a.shard.State()
	for _, t := range tablets {
		p := graph.Predicate{Namespace: graph.Namespace(t.Namespace), Name: t.Predicate}
		fenceTs = max(fenceTs, st.TabletChangedAt(p))
		if current, ok := st.TabletInZero(p); ok {
			epochs = append(epochs, current.Epoch)
			lifting.Predicates = append(lifting.Predicates, unchanged(current, false))
		}
	}
	return fenceTs, epochs, func() error {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), liftTimeout)
		defer cancel()
		if err := a.requestChange(ctx, lifting); !errors.Is(err, ErrStale) { // ErrStale: another change has already lifted the fence
			return err
		}
		return nil
	}, nil
}

// unchanged returns a change that only gives a tablet a new epoch, and sets or lifts its fence.
func unchanged(t *pb.Tablet, fence bool) *pb.PredicateChange {
	return &pb.PredicateChange{
		Namespace: t.Namespace, Predicate: t.Predicate, Schema: t.Schema, IfEpoch: t.Epoch, IfSchema: t.Schema, Fence: fence,
	}
}
