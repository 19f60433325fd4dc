package transaction

import (
	"cmp"
	"context"
	"fmt"

	"dragg/alpha/internal/commit"
	"dragg/alpha/internal/readset"
	"dragg/cluster"
	"dragg/graph"
	"dragg/graph/mark"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// trackedReads are the reads of a request that Zero validates; see pb.ReadSet.
type trackedReads struct {
	isolation pb.Isolation
	isStated  bool              // Zero has received the isolation level of this request
	all       *readset.Recorder // nil unless the transaction may be serializable
	seals     readset.Recorder
}

// chooseIsolation decides whether the request records its reads. It needs t.start and t.earlier.
func (t *Txn) chooseIsolation() error {
	o := &t.opts
	wanted := cmp.Or(o.Isolation, t.limits.Isolation)
	switch {
	case o.StartTs == 0 && !t.allocatesStartTs(): // the snapshot collects the reads before the first write
		t.reads.all = o.Snapshot.reads
		if t.reads.all != nil {
			t.reads.isolation = pb.Isolation_BEGINS_SERIALIZABLE
		}
		return nil
	case o.ReadOnly || o.AsOf != 0 || o.StartTs == 0 && wanted != Serializable:
		return nil
	case o.StartTs == 0:
		t.reads.isolation = pb.Isolation_BEGINS_SERIALIZABLE
	case t.earlier.isolation == SnapshotIsolation && o.Isolation == Serializable:
		return commit.ErrLateIsolation
	case t.earlier.isolation == SnapshotIsolation:
		return nil
	case t.earlier.isolation == Serializable || wanted == Serializable:
		t.reads.isolation = pb.Isolation_SERIALIZABLE
	case t.start.Ts >= t.runner.trackedBelow(): // without a token, only Zero knows the level
		return nil
	}
	t.reads.all = &readset.Recorder{}
	return nil
}

// readSet returns the message with the reads of the request, or nil if Zero needs none.
func (t *Txn) readSet() (*pb.ReadSet, error) {
	var reads mark.Set
	if t.reads.all != nil {
		reads = t.reads.all.Marks()
	}
	seals := t.reads.seals.Marks()
	isKnown := t.reads.isolation == pb.Isolation_UNSTATED || t.earlier.isolation == Serializable || t.reads.isStated
	if isKnown && len(reads)+len(seals) == 0 {
		return nil, nil
	}
	if t.runner.trackedBelow() == 0 {
		return nil, fault.New(fault.Disabled, "this transaction needs the validation of its reads, which the leading Zero lacks: "+
			"upgrade all nodes")
	}
	return &pb.ReadSet{StartTs: uint64(t.start.Ts), Isolation: t.reads.isolation, Reads: reads, Seals: seals}, nil
}

// keepReads sends the reads of the request so far to Zero, which keeps them for the commit of its transaction.
func (t *Txn) keepReads(ctx context.Context) error {
	reads, err := t.readSet()
	if reads == nil {
		return err
	}
	if err := t.runner.replica.Zero.(cluster.ReadKeeper).KeepReads(ctx, reads); err != nil {
		return fmt.Errorf("sending the reads of the transaction to Zero: %w", err)
	}
	if t.reads.all != nil {
		t.reads.all.Reset()
	}
	t.reads.seals.Reset()
	t.reads.isStated = true
	return nil
}

// keepLastReads calls keepReads at the end of a request that has not committed, if its transaction can continue. It returns failure, which
// is the error of the request, or else its own error. The reads of a failed request count too, because an error can reveal data.
func (t *Txn) keepLastReads(ctx context.Context, failure error) error {
	hasEnded := t.opts.Commits && t.opts.StartTs == 0
	if failure != nil {
		hasEnded = t.opts.StartTs == 0 || t.writes.mustAbort || fault.ClassOf(failure) == fault.Aborted
	}
	if t.opts.ReadOnly || hasEnded {
		return failure
	}
	return cmp.Or(failure, t.keepReads(ctx))
}

// trackedBelow returns Zero's tracking bound as of the last allocated timestamp, or 0 if Zero cannot validate reads.
func (r *Runner) trackedBelow() graph.Timestamp {
	if k, ok := r.replica.Zero.(cluster.ReadKeeper); ok {
		return k.TrackedBelow()
	}
	return 0
}

// addMisses records that the request depends on predicates that do not exist.
func (t *trackedReads) addMisses(predicates []graph.Predicate) {
	if t.all == nil {
		return
	}
	for _, p := range predicates {
		t.all.AddMiss(p)
	}
}

// SealIncoming implements mutation.Sealer.
func (t *trackedReads) SealIncoming(ns graph.Namespace, nodes []graph.UID) {
	t.seals.AddNodes(mark.NewEdges(ns), mark.Mark.Reverse, nodes)
}

// SealOutgoing implements mutation.Sealer.
func (t *trackedReads) SealOutgoing(p graph.Predicate, nodes []graph.UID) {
	t.seals.AddNodes(mark.Of(p), mark.Mark.Node, nodes)
}
