package txn

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"dragg/alpha/internal/readset"
	"dragg/cluster"
	"dragg/graph"
	"dragg/graph/mark"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/schema"
)

// trackedReads are the reads of a request that Zero validates; see pb.ReadSet.
type trackedReads struct {
	isolation pb.Isolation
	isStated  bool              // Zero has received the isolation level of this request
	all       *readset.Recorder // nil unless the transaction may be serializable
	seals     readset.Recorder
}

var errLateIsolation = fault.New(fault.Invalid, "the transaction is not serializable, because its first request was read-only or did not "+
	"ask for it: begin a new one with isolation=serializable, or send isolation=snapshot with each request")

// chooseIsolation decides whether the request records its reads. It needs r.start and r.earlier.
func (r *request) chooseIsolation() error {
	wanted := cmp.Or(r.opts.Isolation, r.exec.limits.Isolation)
	switch {
	case r.req.StartTs == 0 && !r.allocatesStartTs(): // a GraphQL operation, whose snapshot collects the reads before its first write
		if r.reads.all = r.opts.Program.Start.reads; r.reads.all != nil {
			r.reads.isolation = pb.Isolation_BEGINS_SERIALIZABLE
		}
		return nil
	case r.req.ReadOnly || r.opts.AsOf != 0 || r.req.StartTs == 0 && wanted != Serializable:
		return nil
	case r.req.StartTs == 0:
		r.reads.isolation = pb.Isolation_BEGINS_SERIALIZABLE
	case r.earlier.isolation == SnapshotIsolation && r.opts.Isolation == Serializable:
		return errLateIsolation
	case r.earlier.isolation == SnapshotIsolation:
		return nil
	case r.earlier.isolation == Serializable || wanted == Serializable:
		r.reads.isolation = pb.Isolation_SERIALIZABLE
	case r.start.Ts >= r.exec.trackedBelow(): // without a token, only Zero knows the level
		return nil
	}
	r.reads.all = &readset.Recorder{}
	return nil
}

// recording returns a runner that records the reads of runner, if the request needs them.
func (r *request) recording(runner task.Runner) task.Runner {
	if r.reads.all == nil {
		return runner
	}
	return &readset.Runner{Runner: runner, Recorder: r.reads.all, Schema: func() schema.Snapshot { return r.exec.shard.State().Schema() }}
}

// recordMissing records the reads of predicates that do not exist, for which a query has no tasks. Predicates that are only hidden from the
// user do not count.
func (r *request) recordMissing(all, visible schema.Snapshot, names []string) {
	if r.reads.all == nil {
		return
	}
	for _, name := range names {
		if p := visible.Resolve(strings.TrimPrefix(name, "~")); !all.Has(p) {
			r.reads.all.Add(mark.Of(p))
		}
	}
}

// readSet returns the message with the reads of the request, or nil if Zero needs none.
func (r *request) readSet() (*pb.ReadSet, error) {
	var reads mark.Set
	if r.reads.all != nil {
		reads = r.reads.all.Marks()
	}
	seals := r.reads.seals.Marks()
	isKnown := r.reads.isolation == pb.Isolation_UNSTATED || r.earlier.isolation == Serializable || r.reads.isStated
	if isKnown && len(reads)+len(seals) == 0 {
		return nil, nil
	}
	if r.exec.trackedBelow() == 0 {
		return nil, fault.New(fault.Disabled, "this transaction needs the validation of its reads, which the leading Zero lacks: "+
			"upgrade all nodes")
	}
	return &pb.ReadSet{StartTs: uint64(r.start.Ts), Isolation: r.reads.isolation, Reads: reads, Seals: seals}, nil
}

// keepReads sends the reads of the request so far to Zero, which keeps them for the commit of its transaction.
func (r *request) keepReads(ctx context.Context) error {
	reads, err := r.readSet()
	if reads == nil {
		return err
	}
	if err := r.exec.zero.(cluster.ReadKeeper).KeepReads(ctx, reads); err != nil {
		return fmt.Errorf("sending the reads of the transaction to Zero: %w", err)
	}
	if r.reads.all != nil {
		r.reads.all.Reset()
	}
	r.reads.seals.Reset()
	r.reads.isStated = true
	return nil
}

// keepLastReads calls keepReads at the end of a request, if its transaction can continue. failure is the error of the request, whose reads
// count nevertheless, because an error can reveal data.
func (r *request) keepLastReads(ctx context.Context, failure error) error {
	hasEnded := r.req.CommitNow && (r.req.StartTs == 0 || len(r.quads) > 0)
	if failure != nil {
		hasEnded = r.req.StartTs == 0 || fault.ClassOf(failure) == fault.Aborted
	}
	if r.req.ReadOnly || hasEnded {
		return failure
	}
	err := r.keepReads(ctx)
	if err != nil && failure == nil && len(r.quads) > 0 {
		r.abort() // its changes are pending
	}
	return cmp.Or(failure, err)
}

// trackedBelow returns Zero's tracking bound as of the last allocated timestamp, or 0 if Zero cannot validate reads.
func (r *replica) trackedBelow() graph.Timestamp {
	if k, ok := r.zero.(cluster.ReadKeeper); ok {
		return k.TrackedBelow()
	}
	return 0
}

// SealIncoming implements mutation.Sealer.
func (t *trackedReads) SealIncoming(ns graph.Namespace, nodes []graph.UID) {
	t.seals.AddNodes(mark.NewEdges(ns), mark.Mark.Reverse, nodes)
}

// SealOutgoing implements mutation.Sealer.
func (t *trackedReads) SealOutgoing(p graph.Predicate, nodes []graph.UID) {
	t.seals.AddNodes(mark.Of(p), mark.Mark.Node, nodes)
}
