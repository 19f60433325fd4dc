package sim

import (
	"slices"
	"time"

	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// request is one request of an open transaction at an Alpha. Its steps follow those of a real Alpha (decision 26).
type request struct {
	txn
	turn *pb.TurnRequest
}

// endedEpoch is an epoch that no tablet has. It makes Zero refuse a commit, unless an earlier request has made it.
const endedEpoch = 0

func (r *request) isAlive() bool { return r.n.up && r.n.startCount == r.startCount }

// callZero calls the leader of the Zeros, unless the Alpha has crashed.
func (r *request) callZero(fn func(t *fiber, z *node) error) error {
	if !r.isAlive() {
		return errUnreachable
	}
	return r.c.zeroCall(r.t, r.n, false, fn)
}

// callGroup calls the leader of a group, unless the Alpha has crashed.
func (r *request) callGroup(group uint32, fn func(t *fiber, leader *node) error) error {
	leader := r.c.groups[group-1].leader
	if leader == nil || !r.isAlive() {
		return errUnreachable
	}
	return r.c.w.call(r.t, r.n, leader, false, func(t *fiber) error { return fn(t, leader) })
}

// takeTurn waits for the turn of the transaction, or for its decision.
func (r *request) takeTurn() (reply *pb.TurnReply, err error) {
	r.c.turns++
	r.turn = &pb.TurnRequest{StartTs: uint64(r.startTs), Id: r.c.turns}
	for {
		err := r.callZero(func(_ *fiber, z *node) (err error) {
			reply, err = r.c.takeTurn(z, r.turn)
			return err
		})
		switch {
		case err != nil:
			return nil, err
		case reply.State == pb.TurnState_ABANDONED:
			r.c.counts["abandoned turns"]++
			r.abort()
			return nil, errUnreachable
		case reply.State != pb.TurnState_BUSY:
			return reply, nil
		}
		r.c.counts["waits for a turn"]++
		r.t.sleep(2 * longDelay)
	}
}

func (r *request) endTurn(groups []uint32) error {
	return r.callZero(func(t *fiber, z *node) error { return r.c.endTurn(t, z, r.turn, groups) })
}

// abort requests an abort. If that fails, the turn of the request stays taken.
func (r *request) abort() {
	_ = r.callZero(func(_ *fiber, z *node) error {
		_, err := r.c.commit(z, &pb.CommitRequest{StartTs: uint64(r.startTs), Abort: true, Groups: r.c.groupIDs()})
		return err
	})
}

// write prewrites edges, and returns their groups.
func (r *request) write(edges []graph.Edge) (groups []uint32, err error) {
	if !r.t.wait(time.Second, func() bool { return !r.isAlive() || r.n.alpha.State().Watermark() >= r.maxCommitTs }) {
		return nil, errUnreachable
	}
	turn, err := r.takeTurn()
	if err != nil {
		return nil, err
	}
	if turn.IsClosed || turn.State == pb.TurnState_DECIDED {
		_ = r.endTurn(nil)
		return nil, fault.New(fault.Aborted, "the transaction has ended already")
	}
	if groups, err = r.prewriteAll(edges); err == nil {
		err = r.endTurn(groups)
	}
	if err != nil {
		r.abort()
	}
	return groups, err
}

func (r *request) prewriteAll(edges []graph.Edge) (groups []uint32, err error) {
	parts, known, err := r.divide(edges)
	if err != nil {
		return nil, err
	}
	for g, part := range parts {
		if len(part) > 0 {
			groups = append(groups, uint32(g+1))
		}
	}
	for i, share := range shard.NewShares(len(groups)) {
		p := shard.PrewriteRequest{Steps: [][]graph.Edge{parts[groups[i]-1]}, TabletTs: known, Share: share}
		if len(groups) > 1 {
			p.Groups = groups
		}
		err := r.callGroup(groups[i], func(t *fiber, leader *node) error {
			_, err := r.prewrite(t, leader, p)
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	return groups, nil
}

// commit closes the transaction in its groups, and requests the decision. named are the groups that the client has passed.
func (r *request) commit(named []uint32) (graph.Timestamp, error) {
	turn, err := r.takeTurn()
	switch {
	case err != nil:
		return 0, notCommitted(err)
	case turn.CommitTs != 0:
		return graph.Timestamp(turn.CommitTs), nil
	}
	defer func() { _ = r.endTurn(nil) }()
	groups := slices.Concat(named, turn.Groups)
	if r.c.planted(bugTrustedToken) && len(named) > 0 {
		groups = named
	}
	terms, shares, err := r.closeIn(groups)
	if err != nil {
		return 0, notCommitted(err)
	}
	if len(terms.Groups) == 0 {
		r.abort()
		return 0, errNothingPending
	}
	isIncomplete := turn.IsInherited && !shares.AreComplete() && !r.c.planted(bugIgnoredShares)
	if isIncomplete || slices.ContainsFunc(named, func(g uint32) bool { return !slices.Contains(terms.Groups, g) }) {
		terms.Epochs = append(terms.Epochs, endedEpoch)
	}
	var reply *pb.CommitReply
	err = r.callZero(func(_ *fiber, z *node) (err error) {
		reply, err = r.c.commit(z, terms)
		return err
	})
	switch {
	case err != nil:
		return 0, err
	case reply.CommitTs == 0:
		return 0, fault.New(fault.Aborted, "%v", reply.Reason)
	case turn.IsInherited:
		r.c.counts["inherited commits"]++
	}
	return graph.Timestamp(reply.CommitTs), nil
}

// closeIn closes the transaction in some groups, and in all others that these know of. It returns the commit request.
func (r *request) closeIn(groups []uint32) (terms *pb.CommitRequest, shares shard.Shares, err error) {
	terms = &pb.CommitRequest{StartTs: uint64(r.startTs), Turn: r.turn.Id}
	for i := 0; i < len(groups); i++ {
		if slices.Contains(groups[:i], groups[i]) {
			continue
		}
		var w shard.WriteSet
		var isPending bool
		err := r.callGroup(groups[i], func(_ *fiber, leader *node) (err error) {
			w, isPending, err = leader.alpha.CloseTxn(r.c.ctx, r.startTs, 0)
			return err
		})
		if err != nil {
			return nil, shares, err
		}
		if isPending {
			terms.Keys, terms.Epochs = append(terms.Keys, w.Keys...), append(terms.Epochs, w.Epochs...)
			terms.Groups, groups = append(terms.Groups, groups[i]), append(groups, w.KnownGroups...)
			shares.Add(w.Shares)
		}
	}
	return terms, shares, nil
}
