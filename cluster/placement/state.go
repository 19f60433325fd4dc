package placement

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/dustin/go-humanize/english"

	"dragg/graph"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
	"dragg/schema"
)

// ClusterOf returns the input of a plan. Its tablets are in the order of st.Tablets. A moving tablet counts for its destination.
func ClusterOf(st *pb.ZeroState) Cluster {
	c := Cluster{
		Groups: BalancedGroups(st), Tablets: TabletsOf(st), Policy: PolicyOf(st.Policy), UsedTogether: st.UsedTogether,
		Busy: map[graph.GroupID]float64{},
	}
	draining, unresponsive := GroupsOf(st).Draining, unresponsiveGroups(st)
	for _, m := range st.Members {
		g := graph.GroupID(m.Group)
		if g != 0 && !m.Learner && !unresponsive[0] && !unresponsive[g] && !slices.Contains(draining, g) && !slices.Contains(c.Reachable, g) {
			c.Reachable, c.Busy[g] = append(c.Reachable, g), st.Busy[m.Group]
		}
	}
	wantsJoin := map[graph.Predicate]bool{}
	for _, t := range st.Tablets {
		if t.WantsJoin {
			wantsJoin[nameOf(t)] = true
		}
	}
	for i, source := range st.Tablets {
		t := &c.Tablets[i]
		t.Group, t.WantsJoin = cmp.Or(graph.GroupID(source.Move.GetTo()), t.Group), wantsJoin[wholeOf(t.Predicate)]
		if pin := graph.GroupID(source.Pin); !slices.Contains(draining, pin) {
			t.Pin = pin
		}
		if st.LogFormat < fsm.SplitFormat { // a node runs a version that does not support split predicates
			t.Middle = 0
		}
	}
	return c
}

// HasRequiredMoves reports whether a plan may contain moves that an operator has asked for.
func HasRequiredMoves(st *pb.ZeroState) bool {
	draining := GroupsOf(st).Draining
	return slices.ContainsFunc(st.Tablets, func(t *pb.Tablet) bool {
		return t.WantsJoin || t.Pin != 0 && t.Pin != t.Group || slices.Contains(draining, graph.GroupID(t.Group))
	})
}

// GroupsOf returns the groups that can receive tablets, and those whose voters are all draining. A group with fewer replicas
// than others keeps its tablets but receives none, because fewer nodes would store the data.
func GroupsOf(st *pb.ZeroState) (g Groups) {
	voters, draining := map[graph.GroupID]int{}, map[graph.GroupID]int{}
	for _, m := range st.Members {
		if m.Group == 0 || m.Learner {
			continue
		}
		voters[graph.GroupID(m.Group)]++
		if m.Draining {
			draining[graph.GroupID(m.Group)]++
		}
	}
	replicas := func(group graph.GroupID) int { return min(voters[group], max(int(st.Replicas), 1)) }
	most := 0
	for group := range voters {
		if draining[group] == voters[group] {
			g.Draining = append(g.Draining, group)
			continue
		}
		if n := replicas(group); n > most {
			g.Active, most = nil, n
		}
		if replicas(group) == most {
			g.Active = append(g.Active, group)
		}
	}
	slices.Sort(g.Draining)
	slices.Sort(g.Active)
	return g
}

// BalancedGroups is like GroupsOf, but returns only groups whose nodes all respond. The others take part in no move. If a Zero does not
// respond, there are no moves at all.
func BalancedGroups(st *pb.ZeroState) Groups {
	g, unresponsive := GroupsOf(st), unresponsiveGroups(st)
	if unresponsive[0] {
		return Groups{}
	}
	isUnresponsive := func(group graph.GroupID) bool { return unresponsive[group] }
	g.Active, g.Draining = slices.DeleteFunc(g.Active, isUnresponsive), slices.DeleteFunc(g.Draining, isUnresponsive)
	return g
}

func unresponsiveGroups(st *pb.ZeroState) map[graph.GroupID]bool {
	out := map[graph.GroupID]bool{}
	for _, m := range st.Unresponsive {
		out[graph.GroupID(m.Group)] = true
	}
	return out
}

// TabletsOf returns the tablets with their size and load, in the order of st.Tablets. Tablets that are already moving, or have
// an index build or a schema change, are Pinned.
func TabletsOf(st *pb.ZeroState) []Tablet {
	loads, out := loadsOf(st), make([]Tablet, len(st.Tablets))
	for i, t := range st.Tablets {
		l := loads.loadOf(t)
		out[i] = Tablet{
			Predicate: nameOf(t), Group: graph.GroupID(t.Group), Bytes: l.GetBytes(), Load: l.GetRate(),
			Pinned: t.Move != nil || t.Fence != 0 || building(t),
		}
		if st.Policy.GetSplit() {
			out[i].Middle = graph.UID(l.GetMiddle())
		}
	}
	return out
}

// building reports whether a tablet has an incomplete index or an invalid schema. Zero refuses to move such a tablet.
func building(t *pb.Tablet) bool {
	def, err := schema.DecodePredicate(t.Schema)
	return err != nil || len(def.Building) > 0
}

// PolicyOf returns the thresholds in p.
func PolicyOf(p *pb.RebalancePolicy) Policy {
	return Policy{MinGain: int(p.GetMinGain()), MinBytes: p.GetMinBytes(), Apart: p.GetApart()}
}

// Obstacles returns the reasons why no groups can be balanced now: unresponsive nodes that leave fewer than two groups, or tablets of
// unknown size and load.
func Obstacles(st *pb.ZeroState) []string { return obstacles(st, false) }

// BlockingReasons is like Obstacles, but also names the moves in progress.
func BlockingReasons(st *pb.ZeroState) []string { return obstacles(st, true) }

func obstacles(st *pb.ZeroState, withMoves bool) (out []string) {
	if len(BalancedGroups(st).Active) < 2 {
		for _, m := range st.Unresponsive {
			out = append(out, fmt.Sprintf("node %d of group %d does not respond", m.Id, m.Group))
		}
	}
	loads, unresponsive := loadsOf(st), unresponsiveGroups(st)
	var unknown []graph.Predicate
	for _, t := range st.Tablets {
		switch {
		case !withMoves || !HasOwnMove(t):
		case t.Move.JoinAt != 0:
			out = append(out, fmt.Sprintf("predicate %s is being joined with its next part", nameOf(t)))
		default:
			out = append(out, fmt.Sprintf("predicate %s is moving to group %d", nameOf(t), t.Move.To))
		}
		if loads.loadOf(t).GetReports() == 0 && !unresponsive[graph.GroupID(t.Group)] {
			unknown = append(unknown, nameOf(t))
		}
	}
	if len(unknown) > 0 {
		out = append(out, fmt.Sprintf("the size and load of %s are not known yet, including %s",
			english.Plural(len(unknown), "tablet", ""), unknown[0]))
	}
	return out
}

// loads maps the incarnation of a tablet's copy to its reported load.
type loads map[uint64]*pb.TabletLoad

func loadsOf(st *pb.ZeroState) loads {
	out := make(loads, len(st.Loads))
	for _, l := range st.Loads {
		out[l.Incarnation] = l
	}
	return out
}

// loadOf returns the load of a tablet, or nil if it is unknown. As long as there are no reports about a moved tablet, it returns
// the load of the previous copy. Otherwise the tablet would have no weight for some time, and too many others would be moved to
// the same group.
func (l loads) loadOf(t *pb.Tablet) *pb.TabletLoad {
	if report := l[t.Incarnation]; report.GetReports() > 0 || len(t.PreviousCopies) == 0 {
		return report
	}
	return cmp.Or(l[t.PreviousCopies[len(t.PreviousCopies)-1].Incarnation], l[t.Incarnation])
}

func nameOf(t *pb.Tablet) graph.Predicate {
	return graph.Predicate{Namespace: graph.Namespace(t.Namespace), Name: t.Predicate}
}
