package txn

import (
	"context"
	"fmt"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"go.opentelemetry.io/otel/attribute"

	"dragg/alpha/access"
	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/telemetry"
	"dragg/protos/pb"
)

// ErrAborted reports an aborted transaction. Clients recognize it by this text.
var ErrAborted = fault.New(fault.Aborted, "Transaction has been aborted. Please retry")

// abortError returns ErrAborted with a prefix for the reason, which clients read.
func abortError(reason pb.AbortReason) error {
	category := ""
	switch reason {
	case pb.AbortReason_CONFLICT:
		category = "conflict"
	case pb.AbortReason_STALE_TABLET:
		category = "predicate-move"
	case pb.AbortReason_TOO_OLD:
		category = "stale-startts"
	default:
		return ErrAborted
	}
	return fault.New(fault.Aborted, "%s: %w", category, ErrAborted)
}

// CommitOrAbort commits a transaction, or aborts it if t.Aborted is set (docs/dql-facts.md, facts 126 to 128).
func (e *Executor) CommitOrAbort(ctx context.Context, identity access.Identity, t *api.TxnContext) (*api.TxnContext, error) {
	startTime := time.Now()
	out, err := e.commitOrAbort(ctx, identity, t)
	e.instruments.observe(kindCommit, startTime, err)
	e.audit.recordRequest(identity, kindCommit.String(), nil, err)
	return out, err
}

func (e *Executor) commitOrAbort(ctx context.Context, identity access.Identity, t *api.TxnContext) (*api.TxnContext, error) {
	if err := e.AcquireSlot(); err != nil {
		return nil, err
	}
	defer e.ReleaseSlot()
	user, err := e.authenticate(ctx, identity)
	if err != nil {
		return nil, err
	}
	if t.StartTs == 0 {
		return nil, fault.New(fault.Invalid, "StartTs cannot be zero while committing a transaction")
	}
	startTs := graph.Timestamp(t.StartTs)
	if err := e.checkStartTs(ctx, startTs); err != nil {
		return nil, err
	}
	earlierGroups, known, err := e.writtenGroups(user, startTs, t.Hash)
	if err != nil {
		return nil, err
	}
	defer e.usage.endTxn(user, startTs)
	if t.Aborted {
		return &api.TxnContext{StartTs: t.StartTs, Aborted: true}, e.abort(ctx, startTs)
	}
	if !known && len(t.Preds) == 0 {
		earlierGroups = e.peers.AllGroups()
	}
	commit, err := e.commit(ctx, user, t, earlierGroups)
	if err != nil {
		return nil, err
	}
	return &api.TxnContext{StartTs: t.StartTs, CommitTs: commit}, nil
}

// checkStartTs returns an error if a start timestamp was never allocated. For most timestamps it need not call Zero: this node
// allocated them, or they are below the watermark.
func (e *Executor) checkStartTs(ctx context.Context, startTs graph.Timestamp) error {
	if startTs <= e.timestamps.Newest() || startTs <= e.shard.State().Watermark() {
		return nil
	}
	newest, err := e.timestamps.Next(ctx)
	if err != nil {
		return fmt.Errorf("allocating a timestamp: %w", err)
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

// commit commits a transaction. It may have written to the groups in earlierGroups, and to the groups that serve the predicates
// in t.Preds.
func (e *Executor) commit(ctx context.Context, user *access.User, t *api.TxnContext, earlierGroups []uint32) (uint64, error) {
	// The client sends conflict keys, which are only checked for their form. Zero receives the keys that the groups have stored.
	// Keys that a client invents would replace those of other transactions in Zero's limited memory.
	if _, err := keysFromWire(t.Keys); err != nil {
		return 0, err
	}
	named, err := groupsFromWire(t.Preds)
	if err != nil {
		return 0, err
	}
	if unknown := peers.Subtract(named, e.peers.AllGroups()); len(unknown) > 0 {
		return 0, fault.New(fault.Invalid, "the transaction refers to group %d, which does not exist", unknown[0])
	}
	startTs := graph.Timestamp(t.StartTs)
	ownGroup := []uint32{uint32(e.group)} // always includes this group, so that it accepts no write after the commit
	w, err := e.peers.CloseTxnIn(ctx, mergeGroups(ownGroup, mergeGroups(named, earlierGroups)), startTs, 0)
	if err != nil {
		return 0, err
	}
	if err := checkPending(e.shard.State(), user, startTs, w); err != nil {
		e.abortTxn(startTs)
		return 0, err
	}
	leaseEnd, refusal := e.sites.checkPending(ctx, w)
	if refusal != nil {
		w.Epochs = append(w.Epochs, endedEpoch) // Zero refuses the commit, unless an earlier request has made it
	}
	r := w.CommitRequest(startTs)
	r.LeaseEnd = uint64(leaseEnd)
	ended := len(w.Groups) < len(named) // a group that the transaction wrote to has no pending changes
	if ended {
		r.Groups, r.Epochs = append(r.Groups, peers.Subtract(named, r.Groups)...), append(r.Epochs, endedEpoch)
	}
	reply, err := e.requestDecision(ctx, r)
	switch {
	case err != nil:
		return 0, err
	case reply.CommitTs != 0 && reply.Repeated:
		return reply.CommitTs, e.checkRepeated(ctx, r, graph.Timestamp(reply.CommitTs))
	case reply.CommitTs != 0:
		return reply.CommitTs, nil
	case refusal != nil && !ended:
		return 0, refusal
	case ended && reply.Reason == pb.AbortReason_TOO_OLD:
		return 0, fault.New(fault.Unknown, "transaction %d ended so long ago that its outcome is no longer known", startTs)
	}
	return 0, abortError(reply.Reason)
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
func (e *Executor) checkRepeated(ctx context.Context, r *pb.CommitRequest, commitTs graph.Timestamp) error {
	startTs := graph.Timestamp(r.StartTs)
	later, err := e.peers.CloseTxnIn(ctx, r.Groups, startTs, commitTs)
	if err != nil { // its class may mean that nothing was executed
		return fault.New(fault.Unknown, "transaction %d was committed at %d, but it is unknown whether this includes its last mutation: %w",
			startTs, commitTs, err)
	}
	if len(later.Groups) == 0 {
		return nil
	}
	if err := e.abort(ctx, startTs); err != nil {
		return err
	}
	return fault.New(fault.Aborted, "transaction %d was committed at %d, before its last mutation. Please retry with a new one",
		startTs, commitTs)
}

// commitNow commits the transaction as the last step of this request. w is the write set of this request. If the transaction
// began with an earlier request, commitNow adds its write sets in other groups.
func (r *request) commitNow(ctx context.Context, w peers.WriteSet) error {
	var refusal error
	if r.req.StartTs != 0 {
		others := mergeGroups(r.earlierGroups, w.KnownGroups)
		if !r.earlierGroupsKnown {
			others = r.exec.peers.AllGroups()
		}
		more, err := r.exec.peers.CloseTxnIn(ctx, peers.Subtract(others, w.Groups), r.start.Ts, 0)
		if err != nil {
			return err
		}
		w.Add(more)
		if err := checkPending(r.exec.shard.State(), r.user, r.start.Ts, w); err != nil {
			r.abort()
			return err
		}
		if r.leaseEnd, refusal = r.exec.sites.checkPending(ctx, w); refusal != nil {
			w.Epochs = append(w.Epochs, endedEpoch) // see Executor.commit
		}
	}
	reply, err := r.decision(ctx, w)
	if err != nil {
		return err
	}
	if reply.CommitTs == 0 && refusal != nil {
		return refusal
	}
	if reply.CommitTs == 0 {
		// Clients do not expect that a merge of another site's changes aborts a transaction of a single request, so the request is
		// repeated.
		isRepeatable := reply.Reason == pb.AbortReason_STALE_TABLET ||
			reply.Reason == pb.AbortReason_CONFLICT && r.exec.shard.State().Site() != nil
		r.retryable = r.allocatesStartTs() && isRepeatable
		return abortError(reply.Reason)
	}
	if reply.Repeated { // Repeated is also set if the first request was executed, but its response was lost
		if err := r.exec.checkRepeated(ctx, w.CommitRequest(r.start.Ts), graph.Timestamp(reply.CommitTs)); err != nil {
			return err
		}
	}
	r.resp.Txn.CommitTs = reply.CommitTs
	return nil
}

// decision returns the decision on the transaction. It requests the decision from Zero, unless the prewrite has already done
// so.
func (r *request) decision(ctx context.Context, w peers.WriteSet) (*pb.CommitReply, error) {
	if v := w.Decision; v != nil {
		return r.exec.resolveOutcome(ctx, r.start.Ts, v.Reply, v.Err)
	}
	commit := w.CommitRequest(r.start.Ts)
	commit.LeaseEnd = uint64(r.leaseEnd)
	return r.exec.requestDecision(ctx, commit)
}

// asyncCommit returns a function that requests the decision on a transaction, and does not wait for it. The transaction must
// have written to this group only. asyncCommit returns nil if Zero runs in another process.
func (e *Executor) asyncCommit(startTs, leaseEnd graph.Timestamp) shard.CommitAsync {
	zero, ok := e.zero.(cluster.AsyncCommitter)
	if !ok {
		return nil
	}
	return func(all shard.WriteSet, callback func(*pb.CommitReply, error)) bool {
		commit := peers.NewWriteSet(all, e.group).CommitRequest(startTs)
		commit.LeaseEnd = uint64(leaseEnd)
		return zero.CommitAsync(commit, callback)
	}
}

// requestDecision requests a decision from Zero.
func (e *Executor) requestDecision(ctx context.Context, r *pb.CommitRequest) (*pb.CommitReply, error) {
	ctx, end := telemetry.Span(ctx, "commit", attribute.Int("groups", len(r.Groups)))
	reply, err := e.zero.Commit(ctx, r)
	reply, err = e.resolveOutcome(ctx, graph.Timestamp(r.StartTs), reply, err)
	end(err)
	return reply, err
}

// resolveOutcome returns Zero's decision, given the reply or error of the commit request. If the response was lost, it requests
// the outcome from Zero. It returns an error of class fault.Unknown only if Zero does not return the outcome.
func (e *Executor) resolveOutcome(ctx context.Context, startTs graph.Timestamp, reply *pb.CommitReply, err error) (*pb.CommitReply, error) {
	if err == nil || fault.ClassOf(err) != fault.Unknown {
		return reply, err
	}
	commitTs, known, outcomeErr := e.zero.Outcome(ctx, startTs)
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
func (e *Executor) abortTxn(startTs graph.Timestamp) {
	ctx, cancel := context.WithTimeout(e.runCtx, abortTimeout)
	defer cancel()
	if err := e.abort(ctx, startTs); err != nil && e.runCtx.Err() == nil {
		// One failure can affect many transactions, so the number of warnings is limited.
		e.abortWarnings.Do(func() {
			e.lg.Warn("could not abort a failed transaction; it will be aborted when it has been idle", "start", startTs, "err", err)
		})
	}
}

// abort aborts a transaction, unless it has ended. Zero makes the decision, and every group deletes the pending changes when it
// applies it.
func (e *Executor) abort(ctx context.Context, startTs graph.Timestamp) error {
	_, err := e.requestDecision(ctx, &pb.CommitRequest{StartTs: uint64(startTs), Abort: true, Groups: e.peers.AllGroups()})
	return err
}
