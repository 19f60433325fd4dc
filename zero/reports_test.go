package zero

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"dragg/cluster/placement"
	"dragg/graph"
	"dragg/protos/pb"
)

// A node no longer counts as the leader if its group has sent no reports for some time, or if the node was removed.
func TestFormerLeaders(t *testing.T) {
	now := time.Now()
	p := newReports()
	st := &pb.ZeroState{Members: []*pb.Member{{Group: 1, Id: 1}, {Group: 2, Id: 2}, {Group: 3, Id: 3}}}
	p.add(&pb.GroupReport{Group: 1, Leader: 1}, now)
	p.add(&pb.GroupReport{Group: 2, Leader: 2}, now.Add(-reportTTL-time.Second))
	said := map[uint32]uint64{1: 1, 2: 2, 3: 3, 4: 4}
	maps.DeleteFunc(said, func(group uint32, id uint64) bool { return !p.leads(st, group, id, now) })
	if got := slices.Sorted(maps.Keys(said)); !slices.Equal(got, []uint32{1, 3}) {
		t.Errorf("groups %v count as led, want 1, which has reported, and 3, which is new", got)
	}
}

// A responsive voter cannot be removed if the remaining responsive voters are not a quorum.
func TestResponsiveVoterStays(t *testing.T) {
	st := &pb.ZeroState{Tablets: []*pb.Tablet{{Predicate: "p", Group: 1}}}
	for id := range uint64(5) {
		st.Members = append(st.Members, &pb.Member{Group: 1, Id: id + 1, Learner: id == 4})
	}
	for _, c := range []struct {
		silent []uint64
		remove uint64
		stays  bool
	}{
		{nil, 1, false},
		{[]uint64{2}, 1, false},
		{[]uint64{2}, 2, false},
		{[]uint64{2, 3}, 1, true},
		{[]uint64{2, 3}, 2, true}, // two of four cannot apply the removal
		{[]uint64{2, 3, 4}, 1, true},
		{[]uint64{2, 3, 4}, 5, false},    // node 5 is a learner
		{[]uint64{1, 2, 3, 4}, 1, true},  // no node responds, so the group has no leader
		{[]uint64{1, 2, 3, 4}, 9, false}, // the state machine rejects unknown nodes
	} {
		t.Run(fmt.Sprintf("remove %d without %v", c.remove, c.silent), func(t *testing.T) {
			st.Unresponsive = nil
			for _, id := range c.silent {
				st.Unresponsive = append(st.Unresponsive, &pb.Member{Group: 1, Id: id})
			}
			if err := checkRemovable(st, &pb.RemoveNodeRequest{Group: 1, Id: c.remove}, 1); (err != nil) != c.stays {
				t.Errorf("node %d of four voters, of which %v are silent: %v", c.remove, c.silent, err)
			}
		})
	}
	st.Tablets, st.Unresponsive = nil, slices.Clone(st.Members)
	if err := checkRemovable(st, &pb.RemoveNodeRequest{Group: 1, Id: 1}, 1); err != nil {
		t.Errorf("removal from a group without data: %v", err)
	}
}

// The last voter of a group stays while a follower needs history that only this group has.
func TestLastVoterStaysForFollowers(t *testing.T) {
	st := &pb.ZeroState{
		Members: []*pb.Member{{Group: 1, Id: 1}, {Group: 2, Id: 2}, {Group: 3, Id: 3}, {Group: 3, Id: 4}},
		Tablets: []*pb.Tablet{{Predicate: "p", Group: 1, PreviousCopies: []*pb.PreviousCopy{
			{Group: 2, CutoverTs: 200}, {Group: 3, CutoverTs: 300},
		}}},
		LastDrops: map[uint32]uint64{1: 250, 2: 100},
	}
	for _, c := range []struct {
		node             *pb.Member
		position, oldest uint64
		stays            bool
	}{
		{st.Members[1], 199, 1, true},
		{st.Members[1], 199, 199, true},
		{st.Members[1], 199, 200, false}, // the history was already discarded
		{st.Members[1], 200, 1, false},
		{st.Members[0], 249, 1, true}, // the follower needs the data of a dropped tablet
		{st.Members[0], 250, 1, false},
		{st.Members[2], 199, 1, false}, // node 4 has the history, too
	} {
		st.Followers = []*pb.Follower{{Name: "other", Position: 400}, {Name: "shop", Position: c.position}}
		err := checkRemovable(st, &pb.RemoveNodeRequest{Group: c.node.Group, Id: c.node.Id}, c.oldest)
		if (err != nil) != c.stays || err != nil && !strings.Contains(err.Error(), "shop") {
			t.Errorf("node %d, position %d, history from %d: %v", c.node.Id, c.position, c.oldest, err)
		}
	}
}

// A new predicate is placed in a group with a responsive voter, because it would be unusable in a group that is down or has not
// started.
func TestPredicatesArePlacedInResponsiveGroups(t *testing.T) {
	one, two, three := &pb.Member{Group: 1, Id: 1}, &pb.Member{Group: 2, Id: 2}, &pb.Member{Group: 2, Id: 3}
	learner := &pb.Member{Group: 1, Id: 4, Learner: true}
	groups := placement.Groups{Active: []graph.GroupID{1, 2}}
	for _, c := range []struct {
		name   string
		silent []*pb.Member
		want   []graph.GroupID
	}{
		{"all respond", nil, []graph.GroupID{1, 2}},
		{"one of two is unresponsive", []*pb.Member{two}, []graph.GroupID{1, 2}},
		{"group 2 is unresponsive", []*pb.Member{two, three}, []graph.GroupID{1}},
		{"group 1 is unresponsive", []*pb.Member{one}, []graph.GroupID{2}},
		{"all are unresponsive", []*pb.Member{one, two, three}, []graph.GroupID{1, 2}},
	} {
		t.Run(c.name, func(t *testing.T) {
			st := &pb.ZeroState{Members: []*pb.Member{one, two, three, learner}, Unresponsive: c.silent}
			if got := responsiveGroups(groups, st).Active; !slices.Equal(got, c.want) {
				t.Errorf("without %v: %v, want %v", c.silent, got, c.want)
			}
		})
	}
}

// The conflicts of a transaction are kept for longer than the Alphas allow it to be idle.
func TestConflictRetention(t *testing.T) {
	s := &Server{cfg: Config{ConflictRetention: 6 * time.Minute}, reports: newReports()}
	for _, c := range []struct{ idle, want time.Duration }{{time.Minute, 6 * time.Minute}, {30 * time.Minute, 31 * time.Minute}} {
		s.reports.add(&pb.GroupReport{Group: 1, TxnAbortAfterMs: c.idle.Milliseconds()}, time.Now())
		if got := s.reports.conflictRetention(s.cfg.ConflictRetention); got != c.want {
			t.Errorf("for transactions that are idle for %v, conflicts are kept for %v, want %v", c.idle, got, c.want)
		}
	}
}
