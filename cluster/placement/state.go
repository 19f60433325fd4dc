package placement

import (
	"cmp"
	"fmt"
	"slices"

	"dragg/graph"
	"dragg/protos/pb"
	"dragg/schema"
)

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

// TabletsOf returns the tablets with their size and load, in the order of st.Tablets. Tablets that are already moving or have
// an index build are pinned.
func TabletsOf(st *pb.ZeroState) []Tablet {
	loads, out := loadsOf(st), make([]Tablet, len(st.Tablets))
	for i, t := range st.Tablets {
		l := loads.loadOf(t)
		out[i] = Tablet{
			Predicate: nameOf(t), Group: graph.GroupID(t.Group), Bytes: l.GetBytes(), Load: l.GetRate(), Pinned: t.Move != nil || building(t),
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
	return Policy{MinGain: int(p.GetMinGain()), MinBytes: p.GetMinBytes()}
}

// BlockingReasons returns the reasons why the groups cannot be balanced now: unresponsive nodes that leave fewer than two groups, a
// move in progress, or tablets of unknown size and load.
func BlockingReasons(st *pb.ZeroState) (out []string) {
	if len(BalancedGroups(st).Active) < 2 {
		for _, m := range st.Unresponsive {
			out = append(out, fmt.Sprintf("node %d of group %d does not respond", m.Id, m.Group))
		}
	}
	loads, unresponsive := loadsOf(st), unresponsiveGroups(st)
	var unknown []graph.Predicate
	for _, t := range st.Tablets {
		if t.Move != nil {
			out = append(out, fmt.Sprintf("predicate %s is moving to group %d", nameOf(t), t.Move.To))
		}
		if loads.loadOf(t).GetReports() == 0 && !unresponsive[graph.GroupID(t.Group)] {
			unknown = append(unknown, nameOf(t))
		}
	}
	if len(unknown) > 0 {
		out = append(out, fmt.Sprintf("the size and load of %d tablets are not known yet, including %s", len(unknown), unknown[0]))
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
