package placement

import (
	"slices"
	"strings"
	"testing"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/protos/pb"
	"dragg/schema"
)

func known(name string, group uint32, incarnation uint64, building ...string) *pb.Tablet {
	p := &schema.Predicate{Name: graph.Pred(name), Type: types.String, Building: building}
	return &pb.Tablet{Predicate: name, Group: group, Incarnation: incarnation, Schema: p.AppendBinary(nil)}
}

// The weight of a tablet is based on the reports of its group. After a move, it is based on the reports about the previous copy
// until the new group has reported.
func TestTabletsOf(t *testing.T) {
	moved := known("moved", 2, 12)
	moved.PreviousCopies = []*pb.PreviousCopy{{Incarnation: 3}, {Incarnation: 11}}
	moving := known("moving", 1, 13)
	moving.Move = &pb.Move{To: 2}
	st := &pb.ZeroState{
		Tablets: []*pb.Tablet{known("a", 1, 10), known("b", 1, 14, "exact"), moved, moving, known("new", 1, 15)},
		Loads: []*pb.TabletLoad{
			{Incarnation: 10, Bytes: 1, Rate: 2, Reports: 1},
			{Incarnation: 11, Bytes: 3, Rate: 4, Reports: 10},
			{Incarnation: 12, Bytes: 9},
			{Incarnation: 13, Bytes: 5, Reports: 1},
			{Incarnation: 14, Bytes: 6, Reports: 1},
		},
	}
	want := []Tablet{
		{Predicate: graph.Pred("a"), Group: 1, Bytes: 1, Load: 2},
		{Predicate: graph.Pred("b"), Group: 1, Bytes: 6, Pinned: true},
		{Predicate: graph.Pred("moved"), Group: 2, Bytes: 3, Load: 4},
		{Predicate: graph.Pred("moving"), Group: 1, Bytes: 5, Pinned: true},
		{Predicate: graph.Pred("new"), Group: 1},
	}
	if got := TabletsOf(st); !slices.Equal(got, want) {
		t.Errorf("got tablets %+v\nwant %+v", got, want)
	}
	st.Unresponsive = []*pb.Member{{Id: 4, Group: 2}}
	if got := strings.Join(BlockingReasons(st), "; "); got != "node 4 of group 2 does not respond; predicate moving is moving to group 2; "+
		"the size and load of 1 tablet are not known yet, including new" {
		t.Error(got)
	}
	st.Loads[2].Reports = 1
	if got := TabletsOf(st)[2].Bytes; got != 9 {
		t.Errorf("size of a moved tablet is %d, want 9", got)
	}
}

// A few queries on an idle cluster cause no moves.
func TestLowLoadCausesNoMoves(t *testing.T) {
	two := Groups{Active: []graph.GroupID{1, 2}}
	even := func(load float64) []Tablet {
		return []Tablet{tablet("a", 1, 500, load), tablet("b", 1, 500, load), tablet("c", 2, 1000, 0)}
	}
	if m, ok := NextMove(two, even(minTotalLoad/4), Policy{MinGain: 30}); ok {
		t.Errorf("%+v", m)
	}
	if _, ok := NextMove(two, even(minTotalLoad), Policy{MinGain: 30}); !ok {
		t.Error("a high load causes no move")
	}
}

// A group with fewer replicas than others receives no tablets. If no group has all its replicas, the groups with the most
// replicas receive new tablets.
func TestGroupsWithFewReplicasReceiveNoTablets(t *testing.T) {
	members := func(groups ...uint32) (out []*pb.Member) {
		for i, g := range groups {
			out = append(out, &pb.Member{Id: uint64(i + 1), Group: g})
		}
		return out
	}
	for _, c := range []struct {
		name     string
		replicas uint32
		members  []*pb.Member
		want     []graph.GroupID
	}{
		{"one full group", 3, members(0, 1, 1, 1, 2), []graph.GroupID{1}},
		{"two full groups", 3, members(0, 1, 1, 1, 2, 2, 2), []graph.GroupID{1, 2}},
		{"no full group", 3, members(1, 1, 2, 2, 3), []graph.GroupID{1, 2}},
		{"fewer replicas now", 1, members(1, 1, 1, 2), []graph.GroupID{1, 2}}, // the number of replicas was reduced later
		{"unknown number", 0, members(1, 2), []graph.GroupID{1, 2}},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := GroupsOf(&pb.ZeroState{Replicas: c.replicas, Members: c.members}); !slices.Equal(got.Active, c.want) {
				t.Errorf("%d replicas, %v: %v, want %v", c.replicas, c.members, got.Active, c.want)
			}
		})
	}
}
