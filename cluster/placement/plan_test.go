package placement

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"dragg/graph"
	"dragg/internal/seed"
)

func tablet(name string, group graph.GroupID, mib int64, load float64) Tablet {
	return Tablet{Predicate: graph.Pred(name), Group: group, Bytes: mib << 20, Load: load}
}

func TestNextMove(t *testing.T) {
	two := Groups{Active: []graph.GroupID{1, 2}}
	fixed := tablet("big", 1, 600, 0)
	fixed.Pinned = true
	divisible := tablet("a", 1, 500, 0)
	divisible.Middle = 7
	for _, c := range []struct {
		name    string
		groups  Groups
		tablets []Tablet
		want    string
	}{
		{"nothing there", two, nil, ""},
		{"even", two, []Tablet{tablet("a", 1, 500, 0), tablet("b", 2, 500, 0)}, ""},
		{"the best one of three", two, []Tablet{tablet("a", 1, 100, 0), tablet("b", 1, 400, 0), tablet("c", 1, 500, 0)}, "c 1 2"},
		{"one that would only change sides", two, []Tablet{tablet("a", 1, 500, 0)}, ""},
		{"one that is too large for a group", two, []Tablet{divisible, tablet("b", 1, 10, 0)}, "a 1 2 split at 0x7"},
		{"too little to bother", two, []Tablet{tablet("a", 1, 30, 0), tablet("b", 1, 30, 0)}, ""},
		{"load counts as well", two, []Tablet{tablet("a", 1, 300, 10), tablet("b", 1, 300, 600), tablet("c", 2, 200, 10)}, "a 1 2"},
		{"what is fixed stays", two, []Tablet{fixed, tablet("s", 1, 300, 0)}, "s 1 2"},
		{"a group that is emptied", Groups{Active: []graph.GroupID{1}, Draining: []graph.GroupID{2}}, []Tablet{tablet("a", 2, 0, 0)}, "a 2 1"},
		{"nowhere to go", Groups{Draining: []graph.GroupID{1}}, []Tablet{tablet("a", 1, 10, 0)}, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			m, ok := NextMove(c.groups, c.tablets, DefaultPolicy)
			got := ""
			if ok {
				got = fmt.Sprintf("%s %d %d", m.Predicate.Name, m.From, m.To)
			}
			if m.SplitAt != 0 {
				got += " split at " + m.SplitAt.String()
			}
			if got != c.want {
				t.Errorf("%s: %q, want %q (%+v)", c.name, got, c.want, m)
			}
		})
	}
}

// For random tablets, a plan is finite, never moves a tablet back, and improves the balance.
func TestPlanNeverOscillates(t *testing.T) {
	for _, seed := range seed.Series(t, 300) {
		rng := rand.New(rand.NewPCG(seed, 1))
		var groups Groups
		for g := range 2 + rng.IntN(4) {
			groups.Active = append(groups.Active, graph.GroupID(g+1))
		}
		var tablets []Tablet
		for i := range rng.IntN(60) {
			tablets = append(tablets, tablet(fmt.Sprint("p", i), groups.Active[rng.IntN(len(groups.Active))], rng.Int64N(1+rng.Int64N(4000)), float64(rng.IntN(1000))))
		}
		moves := Plan(groups, tablets, DefaultPolicy, 1000)
		if len(moves) == 1000 {
			t.Fatalf("seed %d: the plan has no end", seed)
		}
		spread := func() float64 {
			s := newPlanner(Cluster{Groups: groups, Tablets: tablets}, 0).active
			squares := 0.0
			for _, x := range s {
				squares += x.weight * x.weight
			}
			return squares
		}
		for _, m := range moves {
			before := spread()
			for i := range tablets {
				if tablets[i].Predicate == m.Predicate {
					tablets[i].Group = m.To
				}
			}
			if after := spread(); after >= before {
				t.Fatalf("seed %d: move %+v does not reduce the imbalance: %v before, %v after", seed, m, before, after)
			}
		}
		if m, ok := NextMove(groups, tablets, DefaultPolicy); ok {
			t.Errorf("seed %d: a move remains after the plan: %+v", seed, m)
		}
	}
}

func TestGroupsForNew(t *testing.T) {
	two := Groups{Active: []graph.GroupID{1, 2}}
	for _, c := range []struct {
		name    string
		tablets []Tablet
		want    graph.GroupID
	}{
		{"no tablets", nil, 1},
		{"first group in use", []Tablet{tablet("a", 1, 0, 0)}, 2},
		{"smaller group", []Tablet{tablet("a", 1, 900, 0), tablet("b", 2, 100, 0), tablet("c", 2, 0, 0)}, 2},
		{"system predicates", []Tablet{tablet("dgraph.a", 1, 0, 0), tablet("dgraph.b", 1, 0, 0), tablet("a", 2, 0, 0)}, 1},
		{"fewer bytes", []Tablet{tablet("a", 1, 500, 0), tablet("b", 2, 480, 0), tablet("c", 2, 0, 0)}, 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := GroupsForNew(two, c.tablets, []graph.Predicate{graph.Pred("new")}); len(got) != 1 || got[0] != c.want {
				t.Errorf("%v: groups %d, want %d", c.tablets, got, c.want)
			}
		})
	}
	several := []graph.Predicate{graph.Pred("a"), graph.Pred("dgraph.a"), graph.Pred("b"), graph.Pred("c")}
	if got := GroupsForNew(two, nil, several); !slices.Equal(got, []graph.GroupID{1, 2, 2, 1}) {
		t.Errorf("groups of several new predicates: %v", got)
	}
	if got := GroupsForNew(Groups{}, nil, several); got != nil {
		t.Errorf("without active groups: %v", got)
	}
}

// A new group receives its share of many small tablets, whatever the number of groups, although the gain of each move is below the minimum
// of the policy.
func TestSmallTabletsFillANewGroup(t *testing.T) {
	for _, n := range []int{2, 3, 50} {
		var groups Groups
		var tablets []Tablet
		for g := range n {
			groups.Active = append(groups.Active, graph.GroupID(g+1))
			for i := range 100 {
				if g > 0 { // group 1 is new
					tablets = append(tablets, tablet(fmt.Sprintf("p%d.%d", g, i), graph.GroupID(g+1), 100, 0))
				}
			}
		}
		moves, average := Plan(groups, tablets, DefaultPolicy, 101), 100*(n-1)/n
		if len(moves) < average*9/10 || len(moves) > average {
			t.Errorf("%d groups: %d moves, want almost %d", n, len(moves), average)
		}
		for _, m := range moves {
			if m.To != 1 || m.Share <= 0 || m.Share > 0.5 {
				t.Fatalf("%d groups: %+v", n, m)
			}
		}
	}
}
