package commit

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync/atomic"
	"time"

	"dragg/alpha/access"
	"dragg/alpha/peers"
	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/sleep"
	"dragg/internal/turn"
	"dragg/protos/pb"
)

// Turn is the right of one request to write to a transaction that other requests can use too, or to commit it; see package turn.
type Turn struct {
	reply   *pb.TurnReply
	startTs graph.Timestamp
	id      uint64      // 0 if Zero has granted no turn
	renewal *time.Timer // begins to renew the turn; nil if id is 0
	isOver  atomic.Bool // the turn has ended, or was given up
}

var errAbandoned = fault.New(fault.Aborted, "%w (an Alpha or a group that has served it has failed or was removed)", ErrAborted)

// ErrFailover reports a transaction that cannot continue under a new leader of the Zeros.
var ErrFailover = fault.New(fault.Aborted, "stale-startts: %w (the leader of the Zeros has changed)", ErrAborted)

// turnKeeper returns the leading Zero, or nil if it runs a version without turns.
func (c *Committer) turnKeeper() cluster.TurnKeeper {
	if k, ok := c.replica.Zero.(cluster.TurnKeeper); ok && k.KeepsTurns() {
		return k
	}
	return nil
}

// TakeTurn waits for the turn of a transaction, or for its decision. The caller must end the turn or give it up. digest is that of
// pb.TurnRequest.
func (c *Committer) TakeTurn(ctx context.Context, startTs graph.Timestamp, digest uint64) (*Turn, error) {
	zero := c.turnKeeper()
	if zero == nil {
		return &Turn{startTs: startTs, reply: &pb.TurnReply{HasOlderAlphas: true, Groups: c.replica.Peers.AllGroups()}}, nil
	}
	r := &pb.TurnRequest{StartTs: uint64(startTs), Id: rand.Uint64() | 1, Digest: digest}
	for {
		reply, err := zero.TakeTurn(ctx, r)
		if err != nil {
			if ctx.Err() != nil { // Zero may have granted the turn
				_ = c.sendEnd(r)
			}
			return nil, fmt.Errorf("requesting the turn of the transaction: %w", err)
		}
		t := &Turn{startTs: startTs, reply: reply}
		switch reply.State {
		case pb.TurnState_BUSY:
		case pb.TurnState_GRANTED:
			t.id, t.renewal = r.Id, time.AfterFunc(turn.RenewInterval, func() { c.renew(zero, t, r) })
			return t, nil
		case pb.TurnState_DECIDED:
			return t, nil
		default:
			// The abandoned request may have been a commit, which Zero decides before this abort.
			decision, err := c.requestAbort(ctx, startTs)
			if err != nil {
				return nil, err
			}
			if decision.CommitTs == 0 {
				return nil, errAbandoned
			}
		}
	}
}

// renew renews a turn until it is over.
func (c *Committer) renew(zero cluster.TurnKeeper, t *Turn, r *pb.TurnRequest) {
	for !t.isOver.Load() {
		isHeld, err := zero.RenewTurn(c.runCtx, r)
		if err == nil && !isHeld || sleep.For(c.runCtx, turn.RenewInterval) != nil {
			return
		}
	}
}

// GiveUp stops renewing the turn without ending it, so that no other request can continue the transaction. It reports whether the turn
// was still held. t may be nil.
func (t *Turn) GiveUp() bool {
	if t == nil || t.id == 0 || t.isOver.Swap(true) {
		return false
	}
	t.renewal.Stop()
	return true
}

// Groups returns all groups that may have pending changes of earlier requests.
func (t *Turn) Groups() []uint32 { return t.reply.Groups }

// MaxCommitTs returns a timestamp up to which the replica must have applied all changes to know the predicates that earlier requests have
// created. t may be nil.
func (t *Turn) MaxCommitTs() graph.Timestamp {
	if t == nil {
		return 0
	}
	return graph.Timestamp(t.reply.MaxCommitTs)
}

// IsInherited reports whether the transaction began under an earlier leader of the Zeros. A request with a turn of that leader may still
// be writing. t may be nil.
func (t *Turn) IsInherited() bool { return t != nil && t.reply.IsInherited }

// CheckWritable returns an error if the transaction accepts no more writes.
func (t *Turn) CheckWritable() error {
	switch {
	case t.reply.MayRepeat && t.reply.CommitTs != 0:
		return fault.New(fault.Unknown, "the transaction was committed at %d, possibly by an earlier copy of this request. "+
			"This request was not executed; do not repeat the whole transaction", t.reply.CommitTs)
	case t.reply.MayRepeat && t.reply.IsClosed:
		return fault.New(fault.Unknown, "an earlier copy of this request may have committed the transaction: send a commit to learn the outcome")
	case t.reply.CommitTs != 0:
		return fault.New(fault.Aborted, "the transaction has ended already: it was committed at %d, without this mutation. "+
			"Please retry the mutation with a new one", t.reply.CommitTs)
	case t.reply.IsClosed || t.reply.State == pb.TurnState_DECIDED:
		return fault.New(fault.Aborted, "the transaction has ended already. Please retry with a new one")
	}
	return nil
}

// checkComplete returns an error if a request of the transaction may have failed without an abort. w is the write set of the whole
// transaction. Rules for graph nodes can refuse changes that are already pending, which the shares do not show.
func (t *Turn) checkComplete(w *peers.WriteSet, user *access.User) error {
	if t.IsInherited() && (!w.Shares.AreComplete() || user.HasNodeRules() && len(w.Epochs) > 0) {
		return ErrFailover
	}
	return nil
}

// EndTurn ends a turn in which a request has written to groups, unless the turn is over. t may be nil. After an error, the caller must not
// acknowledge the writes.
func (c *Committer) EndTurn(t *Turn, groups []uint32) error {
	if !t.GiveUp() {
		return nil
	}
	return c.sendEnd(&pb.TurnRequest{StartTs: uint64(t.startTs), Id: t.id, Groups: groups})
}

// RecordFirstWrite tells Zero the groups to which the request that began a transaction has written.
func (c *Committer) RecordFirstWrite(startTs graph.Timestamp, groups []uint32) error {
	if len(groups) == 0 || c.turnKeeper() == nil {
		return nil
	}
	return c.sendEnd(&pb.TurnRequest{StartTs: uint64(startTs), Groups: groups})
}

// sendEnd ends a turn at Zero, even if the client has disconnected.
func (c *Committer) sendEnd(r *pb.TurnRequest) error {
	ctx, cancel := context.WithTimeout(c.runCtx, abortTimeout)
	defer cancel()
	wasHeld, err := c.replica.Zero.(cluster.TurnKeeper).EndTurn(ctx, r)
	switch {
	case err != nil:
		return fault.New(fault.Aborted, "%w (Zero has not recorded this mutation: %s)", ErrAborted, err.Error())
	case !wasHeld:
		return fault.New(fault.Aborted, "%w (it was discarded, or the leader of the Zeros has changed)", ErrAborted)
	}
	return nil
}
