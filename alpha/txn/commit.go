package txn

import (
	"cmp"
	"context"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"go.opentelemetry.io/otel/attribute"
	"golang.org/x/time/rate"

	"dragg/alpha/access"
	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/telemetry"
	"dragg/protos/pb"
)

// committer ends transactions. Zero makes each decision.
type committer struct {
	*replica
	sites         siteRules
	conflicts     conflicts
	runCtx        context.Context //nolint:containedctx // ends when the node stops
	abortWarnings rate.Sometimes  // limits the number of warnings about failed aborts
}

// checkStartTs returns an error if a start timestamp was never allocated. For most timestamps it need not call Zero: this node
// allocated them, or they are below the watermark.
func (c *committer) checkStartTs(ctx context.Context, startTs graph.Timestamp) error {
	if startTs <= c.timestamps.Newest() || startTs <= c.shard.State().Watermark() {
		return nil
	}
	newest, err := c.now(ctx)
	if err != nil {
		return err
	}
	if startTs > newest.Ts {
		return fault.New(fault.Invalid, "start timestamp %d was never allocated: the newest is %d", startTs, newest.Ts)
	}
	return nil
}

// endedEpoch is sent to Zero in place of a tablet's epoch if a group has no pending changes, although the transaction wrote to
// it. This means that the transaction has already ended. Zero then returns the outcome of the transaction, or refuses the commit
// if it no longer knows the outcome.
const endedEpoch = 0

// commit commits a transaction in all groups that it has written to. The client need not know them.
func (c *committer) commit(ctx context.Context, user *access.User, t *api.TxnContext) (uint64, error) {
	// The client sends conflict keys, which are only checked for their form. Zero receives the keys that the groups have stored.
	// Keys that a client invents would replace those of other transactions in Zero's limited memory.
	if _, err := keysFromWire(t.Keys); err != nil {
		return 0, err
	}
	named, err := groupsFromWire(t.Preds)
	if err != nil {
		return 0, err
	}
	if unknown := peers.Subtract(named, c.peers.AllGroups()); len(unknown) > 0 {
		return 0, fault.New(fault.Invalid, "the transaction refers to group %d, which does not exist", unknown[0])
	}
	startTs := graph.Timestamp(t.StartTs)
	turn, err := c.takeTurn(ctx, startTs)
	if err != nil {
		return 0, err
	}
	defer func() { _ = c.endTurn(turn, nil) }()
	if turn.CommitTs != 0 && !turn.HasOlderAlphas { // otherwise, the transaction may have written after its commit
		return turn.CommitTs, nil
	}
	w, err := c.peers.CloseTxnIn(ctx, mergeGroups(named, turn.Groups), startTs, 0)
	if err != nil {
		return 0, err
	}
	if err := checkPending(c.shard.State(), user, startTs, w); err != nil {
		c.abortTxn(startTs)
		return 0, err
	}
	leaseEnd, refusal := c.sites.checkPending(ctx, w)
	refusal = cmp.Or(refusal, turn.checkComplete(&w))
	if refusal != nil {
		w.Epochs = append(w.Epochs, endedEpoch) // Zero refuses the commit, unless an earlier request has made it
	}
	r := w.CommitRequest(startTs)
	r.LeaseEnd, r.Turn = uint64(leaseEnd), turn.id
	ended := len(peers.Subtract(named, w.Groups)) > 0 // a group that the transaction wrote to has no pending changes
	if ended {
		r.Groups, r.Epochs = append(r.Groups, peers.Subtract(named, r.Groups)...), append(r.Epochs, endedEpoch)
	}
	reply, err := c.requestDecision(ctx, r)
	if err != nil {
		return 0, err
	}
	turn.giveUp() // the decision has ended it
	switch {
	case reply.CommitTs != 0 && reply.Repeated:
		return reply.CommitTs, c.checkRepeated(ctx, r, graph.Timestamp(reply.CommitTs))
	case reply.CommitTs != 0:
		return reply.CommitTs, nil
	case refusal != nil && !ended:
		return 0, refusal
	case (ended || len(w.Groups) == 0) && reply.Reason == pb.AbortReason_TOO_OLD:
		return 0, fault.New(fault.Unknown, "transaction %d ended so long ago that its outcome is no longer known", startTs)
	}
	return 0, c.conflicts.explain(user, reply)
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
func (c *committer) checkRepeated(ctx context.Context, r *pb.CommitRequest, commitTs graph.Timestamp) error {
	startTs := graph.Timestamp(r.StartTs)
	later, err := c.peers.CloseTxnIn(ctx, r.Groups, startTs, commitTs)
	if err != nil { // its class may mean that nothing was executed
		return fault.New(fault.Unknown, "transaction %d was committed at %d, but it is unknown whether this includes its last mutation: %w",
			startTs, commitTs, err)
	}
	if len(later.Groups) == 0 {
		return nil
	}
	if err := c.abort(ctx, startTs); err != nil {
		return err
	}
	return fault.New(fault.Aborted, "transaction %d was committed at %d, before its last mutation. Please retry with a new one",
		startTs, commitTs)
}

// decision returns the decision on a transaction. It requests the decision from Zero, unless the prewrite has already done so.
func (c *committer) decision(ctx context.Context, terms commitTerms, w *peers.WriteSet) (*pb.CommitReply, error) {
	if v := w.Decision; v != nil {
		return c.resolveOutcome(ctx, terms.startTs, v.Reply, v.Err)
	}
	return c.requestDecision(ctx, terms.request(w))
}

// commitTerms are the parts of a commit request that the groups do not know.
type commitTerms struct {
	startTs, leaseEnd graph.Timestamp
	turn              uint64
	reads             *pb.ReadSet // reads of the request that commits; may be nil
}

func (t commitTerms) request(w *peers.WriteSet) *pb.CommitRequest {
	r := w.CommitRequest(t.startTs)
	r.LeaseEnd, r.Turn = uint64(t.leaseEnd), t.turn
	if t.reads != nil && len(r.Epochs) > 0 {
		r.Reads, t.reads.Epochs, r.Epochs = t.reads, r.Epochs, []uint64{endedEpoch}
	}
	return r
}

// asyncCommit returns a function that requests the decision on a transaction, and does not wait for it. The transaction must
// have written to this group only. asyncCommit returns nil if Zero runs in another process.
func (c *committer) asyncCommit(terms commitTerms) shard.CommitAsync {
	zero, ok := c.zero.(cluster.AsyncCommitter)
	if !ok {
		return nil
	}
	return func(all shard.WriteSet, callback func(*pb.CommitReply, error)) bool {
		w := peers.NewWriteSet(all, c.group)
		return zero.CommitAsync(terms.request(&w), callback)
	}
}

// requestDecision requests a decision from Zero.
func (c *committer) requestDecision(ctx context.Context, r *pb.CommitRequest) (*pb.CommitReply, error) {
	ctx, end := telemetry.Span(ctx, "commit", attribute.Int("groups", len(r.Groups)))
	reply, err := c.zero.Commit(ctx, r)
	reply, err = c.resolveOutcome(ctx, graph.Timestamp(r.StartTs), reply, err)
	end(err)
	return reply, err
}

// resolveOutcome returns Zero's decision, given the reply or error of the commit request. If the response was lost, it requests
// the outcome from Zero. It returns an error of class fault.Unknown only if Zero does not return the outcome.
func (c *committer) resolveOutcome(
	ctx context.Context, startTs graph.Timestamp, reply *pb.CommitReply, err error,
) (*pb.CommitReply, error) {
	if err == nil || fault.ClassOf(err) != fault.Unknown {
		return reply, err
	}
	commitTs, known, outcomeErr := c.zero.Outcome(ctx, startTs)
	if outcomeErr != nil || !known {
		return nil, err
	}
	if commitTs == 0 {
		return &pb.CommitReply{Reason: pb.AbortReason_DISCARDED}, nil
	}
	return &pb.CommitReply{CommitTs: uint64(commitTs)}, nil
}

// abortTimeout limits the attempt to abort a transaction after a failed request. If the attempt fails, the group's leader
// aborts the transaction after it has been idle.
const abortTimeout = 5 * time.Second

// abortTxn aborts a transaction that may have pending changes.
func (c *committer) abortTxn(startTs graph.Timestamp) {
	ctx, cancel := context.WithTimeout(c.runCtx, abortTimeout)
	defer cancel()
	if err := c.abort(ctx, startTs); err != nil && c.runCtx.Err() == nil {
		// One failure can affect many transactions, so the number of warnings is limited.
		c.abortWarnings.Do(func() {
			c.lg.Warn("could not abort a failed transaction; it will be aborted when it has been idle", "start", startTs, "err", err)
		})
	}
}

// abort aborts a transaction, unless it has ended. Zero makes the decision, and every group deletes the pending changes when it
// applies it.
func (c *committer) abort(ctx context.Context, startTs graph.Timestamp) error {
	_, err := c.requestAbort(ctx, startTs)
	return err
}

func (c *committer) requestAbort(ctx context.Context, startTs graph.Timestamp) (*pb.CommitReply, error) {
	return c.requestDecision(ctx, &pb.CommitRequest{StartTs: uint64(startTs), Abort: true, Groups: c.peers.AllGroups()})
}
