package transaction

import (
	"context"
	"time"

	"dragg/alpha/access"
	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// MaxForwardedResponse is the maximum size in bytes of the result of a forwarded query. No memory budget covers its message.
const MaxForwardedResponse = 16 << 20

// DoForwarded executes a request that another Alpha has admitted and forwarded; see forward.go. The request must make at most one call of
// Write, with IsLast set. Unless the reply is declined or has a failure, the caller adds the response.
func (r *Runner) DoForwarded(ctx context.Context, m *pb.ForwardedRequest, opts Options, req Request) *pb.ForwardedReply {
	sender := access.DecodeIdentity(m.Sender)
	opts.Memory = r.memory.NewReservation(sender.Host())
	defer opts.Memory.Release()
	t := r.newTxn(&call{opts: opts, startTime: time.Now()})
	reply := &pb.ForwardedReply{}
	t.origin, t.reply, t.sample = m, reply, r.sampler.Begin()
	err := r.gate.WithSlot(func() error { return t.runForOrigin(ctx, sender, req) })
	t.sample.End()
	switch {
	case err != nil && t.writes.mustAbort:
		return &pb.ForwardedReply{Failure: fault.Truncate(err.Error()), FailureClass: uint32(fault.ClassOf(err)), Retryable: t.isRetryable}
	case err != nil:
		return &pb.ForwardedReply{Declined: true}
	}
	w := &t.writes.closed
	reply.Epochs, reply.Keys, reply.KnownGroups, reply.Marks, reply.HasMarks = w.Epochs, w.Keys, w.KnownGroups, w.Marks, true
	reply.Groups, reply.LeaseEnd = mergeGroups(w.Groups, t.writes.open), uint64(t.writes.leaseEnd)
	t.release()
	return reply
}

// runForOrigin is like attempt, with the timestamps and the limits of the client's Alpha, and without the end of the request.
func (t *Txn) runForOrigin(ctx context.Context, sender access.Identity, req Request) error {
	m, l, q := t.origin, &t.limits, &t.limits.Query
	t.start = cluster.StartTimestamp{Ts: graph.Timestamp(m.StartTs), MaxCommitTs: graph.Timestamp(m.MaxCommitTs)}
	t.newest = cluster.StartTimestamp{Ts: graph.Timestamp(m.NewestTs), MaxCommitTs: graph.Timestamp(m.NewestMaxCommitTs)}
	q.Timeout, q.Edges, q.MemoryBytes, q.RecurseDepth = time.Duration(m.TimeoutNs), int(m.Edges), int(m.MemoryBytes), int(m.RecurseDepth)
	q.ResponseBytes, l.SlowQuery = access.Lowest(int(m.ResponseBytes), MaxForwardedResponse), time.Duration(m.SlowQueryNs)
	l.MutationEdges, l.MutationBytes = min(l.MutationEdges, int(m.MutationEdges)), min(l.MutationBytes, int(m.MutationBytes))
	if err := t.beginForOrigin(ctx, sender, req); err != nil {
		return err
	}
	err := req.Run(ctx, t)
	if err != nil && t.writes.mustAbort { // an older Alpha relies on this abort
		return t.abort(ctx, err)
	}
	return err
}

// beginForOrigin finds the user of a forwarded request, and prepares the request.
func (t *Txn) beginForOrigin(ctx context.Context, sender access.Identity, req Request) (err error) {
	ctx, cancel := t.withOriginTimeout(ctx)
	defer cancel()
	if err := t.runner.replica.Shard.WaitTimestamp(ctx, t.newest.MaxCommitTs); err != nil { // for the state of access control
		return err
	}
	if t.session, err = t.runner.gate.Access.Begin(ctx, sender); err != nil {
		return err
	}
	if t.user, err = t.runner.gate.Access.User(ctx, t.session, t.newest); err != nil {
		return err
	}
	if err := req.Prepare(t); err != nil {
		return err
	}
	return t.awaitEarlierWrites(ctx)
}

// queryForOrigin executes the query of a forwarded request. The client's Alpha lists it, and logs it if it was slow.
func (t *Txn) queryForOrigin(ctx context.Context, q Query) error {
	ctx, cancel := t.withOriginTimeout(ctx)
	defer cancel()
	t.running.Memory = t.runner.queryMemory
	if err := t.execute(ctx, q); err != nil {
		return err
	}
	if limit := t.limits.SlowQuery; limit > 0 && time.Since(t.startTime) >= limit {
		t.reply.Plan = Shorten(q.Plan(), maxLoggedPlan)
	}
	return nil
}

// withOriginTimeout limits the reads of a forwarded request that writes. If it does not write, the call itself has the timeout.
func (t *Txn) withOriginTimeout(ctx context.Context) (context.Context, context.CancelFunc) {
	if limit := t.limits.Query.Timeout; limit > 0 && t.opts.Writes {
		return context.WithTimeout(ctx, limit)
	}
	return ctx, func() {}
}
