package peers

import (
	"context"
	"errors"

	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// groupPickers contains a NodePicker for each group, which remembers the member that responded last.
type groupPickers [1 + graph.MaxGroups]cluster.NodePicker

// callGroup calls the members of another group in turn until one responds, for at most leaderTimeout. If atMostOnce is set, it
// does not repeat a call that may have been executed.
func callGroup[T any](
	ctx context.Context, n *Peers, group graph.GroupID, atMostOnce bool, call func(ctx context.Context, c pb.PeerClient) (T, error),
) (T, error) {
	return callMembers(ctx, n, group, atMostOnce, func(ctx context.Context, address string) (T, error) {
		return callPeer(ctx, n, address, call)
	})
}

// CallSitePeer calls the members of a group until one responds. The call may be executed more than once.
func CallSitePeer[T any](
	ctx context.Context, n *Peers, group graph.GroupID, call func(ctx context.Context, c pb.SitePeerClient) (T, error),
) (none T, _ error) {
	if n.pool == nil {
		return none, ErrNotReady
	}
	return callMembers(ctx, n, group, false, func(ctx context.Context, address string) (T, error) {
		conn, err := n.pool.Conn(address)
		if err != nil {
			return none, fault.Wrap(fault.Unavailable, err)
		}
		reply, err := call(ctx, pb.NewSitePeerClient(conn))
		return reply, fault.FromPeer(err)
	})
}

// callMembers is like callGroup, but passes the address of a member to call.
func callMembers[T any](
	ctx context.Context, n *Peers, group graph.GroupID, atMostOnce bool, call func(ctx context.Context, address string) (T, error),
) (T, error) {
	if group > graph.MaxGroups {
		var none T
		return none, fault.New(fault.Unavailable, "No connection exists: no member of group %d is known", group)
	}
	policy := cluster.CallPolicy{Timeout: leaderTimeout, InitialBackoff: leaderInterval, MaxBackoff: leaderInterval, AtMostOnce: atMostOnce}
	members := func() (addresses []string) {
		for _, m := range n.MembersOf(group) {
			addresses = append(addresses, m.Address)
		}
		return addresses
	}
	reply, err := cluster.CallAny(ctx, &n.peerPickers[group], policy, members, call)
	if u, ok := errors.AsType[*cluster.NoResponseError](err); ok {
		if ctx.Err() != nil {
			return reply, u.Err
		}
		err = fault.New(fault.Unavailable, "No connection exists: no member of group %d responds: %w", group, u.Err)
	}
	return reply, err
}

func callPeer[T any](ctx context.Context, n *Peers, address string, call func(ctx context.Context, c pb.PeerClient) (T, error)) (T, error) {
	conn, err := n.pool.Conn(address)
	if err != nil {
		var none T
		return none, fault.Wrap(fault.Unavailable, err)
	}
	reply, err := call(ctx, pb.NewPeerClient(conn))
	return reply, fault.FromPeer(err)
}
