package cluster

import (
	"context"
	"sync/atomic"

	"google.golang.org/grpc"

	"dragg/internal/fault"
	"dragg/protos/pb"
)

// TurnKeeper is implemented by a CommitOracle that lets the requests of a transaction write one after the other, and knows the groups that
// they have written to (decision 26).
type TurnKeeper interface {
	// KeepsTurns reports whether the Zero that has allocated the newest timestamp knows the other methods.
	KeepsTurns() bool
	// TakeTurn requests the turn of a transaction. It waits about a second for another request, and then returns the state BUSY.
	TakeTurn(ctx context.Context, r *pb.TurnRequest) (*pb.TurnReply, error)
	// RenewTurn shows that the holder of a turn is alive.
	RenewTurn(ctx context.Context, r *pb.TurnRequest) (isHeld bool, err error)
	// EndTurn ends a turn, and records the groups that the request has written to. Unless wasHeld is true, the caller must abort the
	// transaction.
	EndTurn(ctx context.Context, r *pb.TurnRequest) (wasHeld bool, err error)
}

var _ TurnKeeper = (*Client)(nil)

// turnSupport knows whether the leading Zero keeps turns. Only a response with timestamps shows this: during an upgrade, a Zero that does
// not know the calls may be a follower of a Zero that expects them.
type turnSupport struct {
	// The last timestamps that were received from a leader that keeps turns, and from one that does not.
	withTs, withoutTs atomic.Uint64
}

func (s *turnSupport) record(r *pb.TimestampsReply) {
	if r.GetKeepsTurns() {
		raise(&s.withTs, r.GetFirst())
	} else {
		raise(&s.withoutTs, r.GetFirst())
	}
}

// raise sets n to value, unless n is higher.
func raise(n *atomic.Uint64, value uint64) {
	for old := n.Load(); old < value && !n.CompareAndSwap(old, value); {
		old = n.Load()
	}
}

// KeepsTurns implements TurnKeeper.
func (c *Client) KeepsTurns() bool { return c.turns.withTs.Load() >= c.turns.withoutTs.Load() }

// TakeTurn implements TurnKeeper.
func (c *Client) TakeTurn(ctx context.Context, r *pb.TurnRequest) (*pb.TurnReply, error) {
	return c.callTurns(ctx, r, pb.ZeroTurnsClient.Take)
}

// RenewTurn implements TurnKeeper.
func (c *Client) RenewTurn(ctx context.Context, r *pb.TurnRequest) (isHeld bool, err error) {
	reply, err := c.callTurns(ctx, r, pb.ZeroTurnsClient.Renew)
	return reply.GetState() == pb.TurnState_GRANTED, err
}

// EndTurn implements TurnKeeper.
func (c *Client) EndTurn(ctx context.Context, r *pb.TurnRequest) (wasHeld bool, err error) {
	reply, err := c.callTurns(ctx, r, pb.ZeroTurnsClient.End)
	return reply.GetState() == pb.TurnState_GRANTED, err
}

type turnMethod func(pb.ZeroTurnsClient, context.Context, *pb.TurnRequest, ...grpc.CallOption) (*pb.TurnReply, error)

func (c *Client) callTurns(ctx context.Context, r *pb.TurnRequest, method turnMethod) (*pb.TurnReply, error) {
	return callLeaderAt(ctx, c, c.defaultCall(), func(ctx context.Context, address string) (*pb.TurnReply, error) {
		conn, err := c.cfg.Pool.Conn(address)
		if err != nil {
			return nil, fault.Wrap(fault.Unavailable, err)
		}
		reply, err := method(pb.NewZeroTurnsClient(conn), ctx, r)
		err = fault.FromPeer(err)
		if fault.ClassOf(err) == fault.Disabled { // the next Zero may be the leader
			return nil, fault.New(fault.Unavailable, "the Zero at %s runs an older version", address)
		}
		return reply, err
	})
}
