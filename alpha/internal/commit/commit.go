package commit

import (
	"cmp"
	"context"
	"slices"

	"dragg/alpha/access"
	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/cluster"
	"dragg/graph"
	"dragg/graph/mark"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// Request is a request to commit a transaction.
type Request struct {
	StartTs graph.Timestamp
	User    *access.User
	// Turn is the turn of the client's request. It is nil if that request has also begun the transaction.
	Turn *Turn
	// Closed is the write set in the groups that a final prewrite has closed.
	Closed peers.WriteSet
	// Open contains the groups that the client's request has written to without closing them.
	Open []uint32
	// Listed contains the groups in the client's token. The transaction may have written to more groups, but Zero may have forgotten one of
	// these, or may run a version without turns.
	Listed []uint32
	// Named contains the groups in which the client expects pending changes.
	Named []uint32
	// LeaseEnd is the result of CheckHomes. It counts only without a Turn.
	LeaseEnd graph.Timestamp
	// Reads are the reads of the client's request. It may be nil.
	Reads *pb.ReadSet
}

// Result is the result of a commit, also of one that has failed.
type Result struct {
	CommitTs graph.Timestamp
	// MayBeDecided is false if the transaction is certainly still open.
	MayBeDecided bool
	// IsRepeatable reports an abort that the client has not caused, such as by the move of a tablet.
	IsRepeatable bool
}

// endedEpoch is the epoch of no tablet. Zero refuses a commit with it, unless an earlier request has committed the transaction. So unlike
// an abort, it never hides that commit from a client that repeats its request.
const endedEpoch = 0

// Commit commits a transaction in all groups that it has written to.
func (c *Committer) Commit(ctx context.Context, r *Request) (Result, error) {
	if t := r.Turn; t != nil && t.reply.CommitTs != 0 && !t.reply.HasOlderAlphas { // an older Alpha may have written after the commit
		return Result{CommitTs: graph.Timestamp(t.reply.CommitTs), MayBeDecided: true}, nil
	}
	if r.Turn != nil && r.Turn.reply.CommitTs == 0 && len(r.Listed) > 0 &&
		len(peers.Subtract(r.Listed, slices.Concat(r.Turn.Groups(), c.replica.Peers.AllGroups()))) > 0 {
		return c.abortInstead(r, errAbandoned) // a group was removed with its pending changes
	}
	w, err := c.closeGroups(ctx, r)
	if err != nil {
		return Result{}, err
	}
	var refusal error
	if r.Turn != nil { // earlier requests were authorized at an earlier time
		if err := checkPending(c.replica.Shard.State(), r.User, r.StartTs, w); err != nil {
			return c.abortInstead(r, err)
		}
		r.LeaseEnd, refusal = c.sites.checkPending(ctx, w)
		refusal = cmp.Or(refusal, r.Turn.checkComplete(&w, r.User))
	}
	missing := peers.Subtract(r.Named, w.Groups) // the transaction has ended there, or the client is wrong
	hasEnded := len(missing) > 0 || r.Turn != nil && len(w.Groups) == 0
	if refusal != nil || len(missing) > 0 {
		w.Groups, w.Epochs = append(w.Groups, missing...), append(w.Epochs, endedEpoch)
	}
	message := r.message(&w)
	reply, err := c.decide(ctx, message, w.Decision)
	if err != nil {
		return Result{MayBeDecided: fault.ClassOf(err) != fault.Disabled}, err // Disabled: Zero cannot validate the transaction
	}
	r.Turn.GiveUp() // the decision has ended it
	result := Result{CommitTs: graph.Timestamp(reply.CommitTs), MayBeDecided: true}
	switch {
	case reply.CommitTs != 0 && reply.Repeated: // also if the first request was executed, but its response was lost
		return result, c.checkRepeated(ctx, message.Groups, r.StartTs, result.CommitTs)
	case reply.CommitTs != 0:
		return result, nil
	case refusal != nil && len(missing) == 0:
		return result, refusal
	case hasEnded && reply.Reason == pb.AbortReason_TOO_OLD:
		return result, fault.New(fault.Unknown, "transaction %d ended so long ago that its outcome is no longer known", r.StartTs)
	}
	// Clients do not expect that a merge of another site's changes aborts a transaction of a single request.
	result.IsRepeatable = reply.Reason == pb.AbortReason_STALE_TABLET || reply.Reason == pb.AbortReason_UNTRACKED ||
		reply.Reason == pb.AbortReason_CONFLICT && c.replica.Shard.State().Site() != nil
	return result, c.conflicts.explain(r.User, reply)
}

// abortInstead aborts a transaction that must not commit, and returns the reason.
func (c *Committer) abortInstead(r *Request, reason error) (Result, error) {
	r.Turn.GiveUp()
	c.AbortAfterFailure(r.StartTs)
	return Result{MayBeDecided: true}, reason
}

// closeGroups ends the writes of a transaction in all its groups, and returns its write set.
func (c *Committer) closeGroups(ctx context.Context, r *Request) (peers.WriteSet, error) {
	w, open := r.Closed, r.Open
	if r.Turn != nil {
		open = slices.Concat(open, r.Listed, r.Named, w.KnownGroups, r.Turn.Groups())
	}
	if len(open) == 0 {
		return w, nil
	}
	more, err := c.replica.Peers.CloseTxnIn(ctx, peers.Subtract(slices.Compact(slices.Sorted(slices.Values(open))), w.Groups), r.StartTs, 0)
	w.Add(more)
	return w, err
}

// decide returns the decision on a transaction. It requests the decision from Zero, unless the prewrite has already done so.
func (c *Committer) decide(ctx context.Context, m *pb.CommitRequest, ofPrewrite *shard.Decision) (*pb.CommitReply, error) {
	if ofPrewrite != nil {
		return c.resolveOutcome(ctx, graph.Timestamp(m.StartTs), ofPrewrite.Reply, ofPrewrite.Err)
	}
	return c.requestDecision(ctx, m)
}

// message returns the message for Zero.
func (r *Request) message(w *peers.WriteSet) *pb.CommitRequest {
	m := w.CommitRequest(r.StartTs)
	m.LeaseEnd = uint64(r.LeaseEnd)
	if r.Turn != nil {
		m.Turn = r.Turn.id
	}
	if r.Reads != nil && len(m.Epochs) > 0 {
		m.Reads, r.Reads.Epochs, m.Epochs = r.Reads, m.Epochs, []uint64{endedEpoch}
	}
	return m
}

// Async returns a function that requests the decision on a transaction, and does not wait for it. The transaction must consist of one
// prewrite in this group. Async returns nil if Zero runs in another process.
func (c *Committer) Async(startTs, leaseEnd graph.Timestamp, reads *pb.ReadSet) shard.CommitAsync {
	zero, ok := c.replica.Zero.(cluster.AsyncCommitter)
	if !ok {
		return nil
	}
	return func(all shard.WriteSet, callback func(*pb.CommitReply, error)) bool {
		r, w := Request{StartTs: startTs, LeaseEnd: leaseEnd, Reads: reads}, peers.NewWriteSet(all, c.replica.Group)
		return zero.CommitAsync(r.message(&w), callback)
	}
}

// CommitMerge commits writes that were committed before, at another site or in a backup. It returns the commit timestamp. No
// concurrent transaction can write the data of seals.
func (c *Committer) CommitMerge(
	ctx context.Context, startTs graph.Timestamp, written peers.WriteSet, seals mark.Set,
) (graph.Timestamp, error) {
	request := Request{StartTs: startTs}
	if len(seals) > 0 {
		request.Reads = &pb.ReadSet{StartTs: uint64(startTs), Seals: seals}
	}
	r := request.message(&written)
	r.IgnoresSeals = true // frequent deletions could otherwise abort a large merge forever
	reply, err := c.requestDecision(ctx, r)
	if err != nil {
		return 0, err
	}
	if reply.CommitTs == 0 {
		return 0, abortError(reply.Reason)
	}
	return graph.Timestamp(reply.CommitTs), nil
}

// checkPending returns an error if the user may no longer make the pending changes of a transaction. Each mutation has checked its own
// changes, so checkPending only checks them again if users or permissions have changed since the transaction began. w must be
// complete: the transaction accepts no further writes.
func checkPending(state *shard.State, user *access.User, startTs graph.Timestamp, w peers.WriteSet) error {
	if graph.Timestamp(state.Access().GetChangedTs()) <= startTs || len(w.Epochs) == 0 {
		return nil
	}
	predicates, ok := state.PredicatesAt(w.Epochs)
	if !ok {
		return abortError(pb.AbortReason_STALE_TABLET)
	}
	isCertain, err := user.CheckPending(state.Schema(), predicates)
	if err == nil && !isCertain {
		return fault.New(fault.Aborted, "permission-change: %w", ErrAborted)
	}
	return err
}

// checkRepeated returns an error if a transaction has written after its first commit. The later changes are not committed, so
// checkRepeated aborts them.
func (c *Committer) checkRepeated(ctx context.Context, groups []uint32, startTs, commitTs graph.Timestamp) error {
	later, err := c.replica.Peers.CloseTxnIn(ctx, groups, startTs, commitTs)
	if err != nil { // its class may mean that nothing was executed
		return fault.New(fault.Unknown, "transaction %d was committed at %d, but it is unknown whether this includes its last mutation: %w",
			startTs, commitTs, err)
	}
	if len(later.Groups) == 0 {
		return nil
	}
	if err := c.Abort(ctx, startTs); err != nil {
		return err
	}
	return fault.New(fault.Aborted, "transaction %d was committed at %d, before its last mutation. Please retry with a new one",
		startTs, commitTs)
}
