package zero

import (
	"context"
	"slices"
	"time"

	"dragg/internal/fault"
	"dragg/internal/rpc"
	"dragg/protos/pb"
)

// requestTimeout is the timeout of a request to one member to transfer the leadership.
const requestTimeout = 5 * time.Second

// TransferLeader implements cluster.Catalog. The leading Zero sends the request to the members of the group, beginning with the
// presumed leader, because only the leader can transfer leadership.
func (s *Server) TransferLeader(ctx context.Context, r *pb.TransferLeaderRequest) error {
	if !s.IsLeader() {
		return errNoLeader
	}
	members := slices.DeleteFunc(s.machine.Members(), func(m *pb.Member) bool { return m.Group != r.Group })
	i := slices.IndexFunc(members, func(m *pb.Member) bool { return m.Id == r.Id })
	switch {
	case len(members) == 0:
		return fault.New(fault.NotFound, "there is no group %d", r.Group)
	case i < 0:
		return fault.New(fault.NotFound, "node %d is not a member of group %d", r.Id, r.Group)
	case members[i].Learner:
		return fault.New(fault.Invalid, "node %d is a learner and cannot become the leader", r.Id)
	case r.Group == 0:
		return s.group.TransferLeadership(ctx, r.Id)
	}
	if err := transferGroupLeader(ctx, s.cfg.Pool, r, leaderFirst(s.reports.leader(r.Group), members)); err != nil {
		return err
	}
	s.reports.setLeader(r.Group, r.Id)
	return nil
}

// leaderFirst moves the leader to the front of members.
func leaderFirst(leader uint64, members []*pb.Member) []*pb.Member {
	slices.SortStableFunc(members, func(a, b *pb.Member) int {
		switch leader {
		case a.Id:
			return -1
		case b.Id:
			return 1
		}
		return 0
	})
	return members
}

func transferGroupLeader(ctx context.Context, pool *rpc.Pool, r *pb.TransferLeaderRequest, members []*pb.Member) error {
	if pool == nil {
		return fault.New(fault.Disabled, "this Zero has no connections to other nodes")
	}
	var lastErr error
	for _, m := range members {
		if m.Learner {
			continue
		}
		err := requestTransfer(ctx, pool, r, m.Address)
		// If the outcome is unknown, another member can be tried too, because a repeated transfer to the current leader has no
		// effect.
		if c := fault.ClassOf(err); err == nil || ctx.Err() != nil || c != fault.Unavailable && c != fault.Unknown {
			return err
		}
		lastErr = err
	}
	return fault.New(fault.Unavailable,
		"no member of group %d could transfer leadership; try again when the group has a leader: %w", r.Group, lastErr)
}

func requestTransfer(ctx context.Context, pool *rpc.Pool, r *pb.TransferLeaderRequest, address string) error {
	conn, err := pool.Conn(address)
	if err != nil {
		return fault.Wrap(fault.Unavailable, err)
	}
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	_, err = pb.NewPeerClient(conn).Promote(ctx, r)
	return fault.FromPeer(err)
}
