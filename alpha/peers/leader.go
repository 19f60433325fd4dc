package peers

import (
	"context"
	"time"

	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/retry"
	"dragg/protos/pb"
)

// A write searches for the group's leader for up to leaderTimeout. An election takes one to two seconds.
const (
	leaderTimeout  = 8 * time.Second
	leaderInterval = 20 * time.Millisecond
)

// WaitReadIndex waits until this replica has applied everything that its group has acknowledged. A transaction that wrote
// through the leader can then read its own writes here.
func (p *Peers) WaitReadIndex(ctx context.Context) error {
	if p.pool == nil || p.IsLeader() && p.IsSoleMember() {
		return nil
	}
	_, err := p.raft.ReadIndex(ctx)
	return err
}

// prewrite replicates changes through the leader of the local group.
func (p *Peers) prewrite(ctx context.Context, w shard.PrewriteRequest) (shard.WriteSet, error) {
	var r *pb.WriteRequest // encoded when first needed
	return onLeader(ctx, p, func(ctx context.Context) (shard.WriteSet, error) {
		return p.shard.Prewrite(ctx, w)
	}, func(ctx context.Context, c pb.PeerClient) (shard.WriteSet, error) {
		if r == nil {
			r = encodePrewrite(p.group, &w)
			r.Forwarded = true
		}
		reply, err := c.Prewrite(ctx, r)
		return decodeWriteSet(reply), err
	})
}

// closedTxn is the write set of a transaction in one group. pending is false if the group has no pending changes of the
// transaction.
type closedTxn struct {
	shard.WriteSet
	pending bool
}

// CloseTxn ends the writes of a transaction in the local group, after every commit up to minTs is applied. It returns the write
// set of the pending changes, or false if there are none.
func (p *Peers) CloseTxn(ctx context.Context, startTs, minTs graph.Timestamp) (shard.WriteSet, bool, error) {
	closed, err := onLeader(ctx, p, func(ctx context.Context) (closedTxn, error) {
		w, ok, err := p.shard.CloseTxn(ctx, startTs, minTs)
		return closedTxn{w, ok}, err
	}, func(ctx context.Context, c pb.PeerClient) (closedTxn, error) {
		reply, err := c.Close(ctx, &pb.CloseTxnRequest{Group: uint32(p.group), StartTs: uint64(startTs), MinTs: uint64(minTs), Forwarded: true})
		return closedTxn{decodeWriteSet(reply), !reply.GetEmpty()}, err
	})
	return closed.WriteSet, closed.pending && err == nil, err
}

// onLeader calls local if this member leads the group, otherwise remote with a connection to the leader. If there is no leader,
// or the call was not executed, it tries again for at most leaderTimeout.
func onLeader[T any](
	ctx context.Context, p *Peers, local func(ctx context.Context) (T, error),
	remote func(ctx context.Context, c pb.PeerClient) (T, error),
) (reply T, err error) {
	policy := retry.Policy{Delay: leaderInterval, Timeout: leaderTimeout, If: func(err error) bool {
		return p.pool != nil && fault.ClassOf(err) == fault.Unavailable
	}}
	err = policy.Do(ctx, func(*retry.Attempt) (err error) {
		if p.pool == nil || p.IsLeader() {
			reply, err = local(ctx)
		} else if address, ok := p.leaderAddress(); ok {
			reply, err = callPeer(ctx, p, address, remote)
		} else {
			err = fault.New(fault.Unavailable, "Unhealthy connection: the group has no leader. Please retry")
		}
		return err
	})
	return reply, err
}

// leaderAddress returns the address of the group's leader, and false if the leader is unknown or is this member.
func (p *Peers) leaderAddress() (string, bool) {
	leader := p.raft.Status().Leader
	address, ok := p.Address(leader)
	return address, ok && leader != p.id.Node
}
