package zero

import (
	"context"
	"slices"
	"sync"
	"time"

	"dragg/cluster/admin"
	"dragg/internal/fault"
	"dragg/internal/sleep"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
	"dragg/schema"
	"dragg/zero/state"
)

// checkRemovable returns an error if a removal would make a group unusable. A responsive voter can be removed only if the remaining
// responsive voters are a quorum. An unresponsive voter of a group with tablets can be removed only if a quorum responds. Otherwise the
// group could never apply the removal, and the cluster would reject the removed node that it needs. The last voter stays while a follower
// needs the history of tablets that have moved away or were dropped, unless that is older than oldestSnapshot and thus already discarded. A
// member that is still receiving the data counts as no voter.
func checkRemovable(st *pb.ZeroState, r *pb.RemoveNodeRequest, oldestSnapshot uint64) error {
	remaining, responsive, isVoter, targetResponds := 0, 0, false, false
	var joining *pb.Member
	for _, m := range st.Members {
		if m.Group != r.Group || m.Learner {
			continue
		}
		if admin.IsJoining(st, m) {
			joining = m
			continue
		}
		responds := !slices.ContainsFunc(st.Unresponsive, func(o *pb.Member) bool { return o.Id == m.Id && o.Group == m.Group })
		switch {
		case m.Id == r.Id:
			isVoter, targetResponds = true, responds
		case responds:
			remaining, responsive = remaining+1, responsive+1
		default:
			remaining++
		}
	}
	hasTablets := slices.ContainsFunc(st.Tablets, func(t *pb.Tablet) bool { return t.Group == r.Group })
	switch {
	case !isVoter:
		return nil
	case joining != nil && (remaining == 0 || targetResponds && 2*responsive <= remaining):
		return fault.New(fault.Conflict, "cannot remove node %d yet: node %d is still receiving the data of group %d; wait until "+
			"dragg cluster nodes shows it as a follower", r.Id, joining.Id, r.Group)
	case remaining == 0:
		return state.CheckFollowers(st, r.Group, oldestSnapshot)
	case targetResponds && 2*responsive <= remaining:
		return fault.New(fault.Conflict, "cannot remove the responsive node %d: of the %d remaining voters of group %d, only %d respond, "+
			"which is no quorum; start the others or remove them first", r.Id, remaining, r.Group, responsive)
	case hasTablets && !targetResponds && 2*responsive <= remaining+1:
		return fault.New(fault.Conflict,
			"group %d has no leader, so no node can be removed from it; start a majority of its nodes", r.Group)
	}
	return nil
}

// countVoters returns the number of the voters of a group.
func countVoters(members []*pb.Member, group uint32) (n int) {
	for _, m := range members {
		if m.Group == group && !m.Learner {
			n++
		}
	}
	return n
}

// isLastVoter reports whether a removal dissolves a group of Alphas.
func isLastVoter(st *pb.ZeroState, r *pb.RemoveNodeRequest) bool {
	return r.Group != 0 && countVoters(st.Members, r.Group) == 1 &&
		slices.ContainsFunc(st.Members, func(m *pb.Member) bool { return m.Group == r.Group && m.Id == r.Id && !m.Learner })
}

// RemoveMember implements cluster.Catalog.
func (s *Server) RemoveMember(ctx context.Context, r *pb.RemoveNodeRequest) (*pb.RemoveReply, error) {
	if !s.IsLeader() {
		return nil, errNoLeader
	}
	// Two removals that are each harmless may together remove every voter.
	if err := s.removals.Acquire(ctx, 1); err != nil {
		return nil, err
	}
	defer s.removals.Release(1)
	silent, err := s.silentMembers(ctx, r.Group)
	if err != nil {
		return nil, err
	}
	oldestSnapshot := s.reports.oldestSnapshot()
	st := s.overview.describe()
	st.Unresponsive = append(st.Unresponsive, silent...)
	if err := checkRemovable(st, r, oldestSnapshot); err != nil {
		return nil, err
	}
	entry := &pb.ZeroEntry{Remove: &pb.RemoveNodeRequest{Id: r.Id, Group: r.Group}}
	switch {
	case s.group.LogFormat() >= fsm.RecheckFormat:
		entry.Format, entry.Remove.OldestSnapshot = fsm.RecheckFormat, oldestSnapshot
	case isLastVoter(st, r): // an entry of an older format would be applied even if the group has received a tablet meanwhile
		return nil, fault.New(fault.Conflict, "cannot remove the last node of group %d while a Zero does not respond or has an older "+
			"version; start, upgrade or remove that Zero first (see dragg cluster nodes)", r.Group)
	}
	res, err := s.propose(ctx, entry)
	if err != nil {
		return nil, err
	}
	s.lg.Info("removed a node from the cluster", "removed", r.Id, "removed_from", r.Group)
	return res.(*pb.RemoveReply), nil
}

// probeTimeout is the time in which an Alpha must respond before a removal.
const probeTimeout = 2 * time.Second

// silentMembers calls the Alphas of a group, and returns those that do not respond. The last report of the group cannot show this: it stays
// valid for some seconds after its nodes have crashed.
func (s *Server) silentMembers(ctx context.Context, group uint32) ([]*pb.Member, error) {
	if group == 0 || s.cfg.Pool == nil {
		return nil, nil
	}
	members := slices.DeleteFunc(s.machine.Members(), func(m *pb.Member) bool { return m.Group != group })
	silent := slices.Clone(members)
	var calls sync.WaitGroup
	for i, m := range members {
		calls.Go(func() {
			if s.responds(ctx, m) {
				silent[i] = nil
			}
		})
	}
	calls.Wait()
	silent = slices.DeleteFunc(silent, func(m *pb.Member) bool { return m == nil })
	if len(silent) < len(members) || len(members) < 2 {
		return silent, nil
	}
	// A firewall may block all calls from Zero. The reports count if they still arrive.
	since := time.Now().Add(probeTimeout / 2)
	if err := sleep.For(ctx, probeTimeout); err != nil || s.reports.hasReportSince(group, since) {
		return nil, err
	}
	return silent, nil
}

func (s *Server) responds(ctx context.Context, m *pb.Member) bool {
	conn, err := s.cfg.Pool.Conn(m.Address)
	if err != nil {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	_, err = pb.NewPeerClient(conn).Inspect(ctx, &pb.InspectRequest{Group: m.Group, Predicate: schema.TypePredicate})
	return err == nil
}
