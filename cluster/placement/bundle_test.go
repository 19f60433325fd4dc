package placement

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"dragg/graph"
	"dragg/internal/seed"
	"dragg/protos/pb"
)

// threeGroups returns a cluster with the default policy.
func threeGroups(tablets ...Tablet) Cluster {
	all := []graph.GroupID{1, 2, 3}
	return Cluster{Groups: Groups{Active: all}, Reachable: all, Tablets: tablets, Policy: DefaultPolicy}
}

// using returns c with further requests, which use the predicates in names.
func (c Cluster) using(requests float64, names string) Cluster {
	c.UsedTogether = append(slices.Clip(c.UsedTogether), &pb.PredicateSet{Predicates: strings.Fields(names), Requests: requests})
	return c
}

func (c Cluster) with(change func(*Cluster)) Cluster {
	c.Tablets = slices.Clone(c.Tablets)
	change(&c)
	return c
}

// textOf returns moves as "a>2 +b>2", in which + marks WithPrevious.
func textOf(moves []Move) string {
	var words []string
	for _, m := range moves {
		words = append(words, fmt.Sprintf("%s%s>%d", map[bool]string{true: "+"}[m.WithPrevious], m.Predicate.Name, m.To))
	}
	return strings.Join(words, " ")
}

type planCase struct {
	name        string
	cluster     Cluster
	moves, note string
}

func checkPlans(t *testing.T, cases []planCase) {
	t.Helper()
	for _, c := range cases {
		moves, notes := c.cluster.Plan(MaxPlanMoves)
		if got := textOf(moves); got != c.moves || !strings.Contains(strings.Join(notes, "\n"), c.note) || len(moves)+len(notes) == 0 {
			t.Errorf("%s: moves %q and notes %q, want %q and %q", c.name, got, notes, c.moves, c.note)
		}
	}
}

// Predicates that requests use together are gathered, unless they are too large, too busy, rarely used, or must stay.
func TestGather(t *testing.T) {
	apart := threeGroups(tablet("key", 1, 1, 100), tablet("name", 2, 1, 100), tablet("city", 2, 1, 100), tablet("knows", 3, 4, 100))
	used := apart.using(5000, "key name city").using(4000, "key knows")
	sized := func(mib int64, others ...Tablet) Cluster {
		return threeGroups(append(others, tablet("a", 1, mib, 0), tablet("b", 2, mib, 0), tablet("c", 3, mib, 0))...).using(1e6, "a b c")
	}
	busy := func(uses ...float64) Cluster {
		return used.with(func(c *Cluster) { c.Busy = map[graph.GroupID]float64{1: uses[0], 2: uses[1], 3: uses[2]} })
	}
	checkPlans(t, []planCase{
		{"a small graph", used, "key>3 name>3 +city>3", ""},
		{"no requests", apart, "", "the policy requires a difference of 64.0 MiB"},
		{"few requests", apart.using(900, "key name"), "", "key and name are used together, but stay apart: 900 recent requests"},
		{"the policy forbids it", used.with(func(c *Cluster) { c.Policy.Apart = true }), "", ""},
		{"most of a large cluster", sized(1000), "", "one group would have 3000.0 MiB of them, and the limit is 1100.0 MiB"},
		{"a small part of a large cluster", sized(100, tablet("x", 1, 9000, 0), tablet("y", 2, 9000, 0), tablet("z", 3, 9000, 0)), "b>1 c>1", ""},
		{"groups with spare time", busy(0.3, 0.3, 0.3), "key>3 name>3 +city>3", ""},
		{"busy groups", busy(0.6, 0.6, 0.6), "", "one group would be too busy"},
		{"a pin", used.with(func(c *Cluster) { c.Tablets[0].Pin = 1 }), "name>1 +city>1 knows>1", ""},
		{"two pins", used.with(func(c *Cluster) { c.Tablets[0].Pin, c.Tablets[1].Pin = 1, 2 }), "knows>2", "some are pinned"},
		{"a tablet that was just gathered", used.with(func(c *Cluster) { c.Tablets[1].IsSettled = true }), "key>2 knows>2", ""},
		{"a tablet that an operator has just moved", used.with(func(c *Cluster) { c.Tablets[1].HasMoved = true }), "key>3 name>3 +city>3", ""},
		{"a split predicate", used.with(func(c *Cluster) { c.Tablets = append(c.Tablets, tablet("knows@0x9", 1, 0, 0)) }), "key>2", ""},
		{"independent workloads", threeGroups(
			tablet("a1", 1, 1, 50), tablet("a2", 2, 1, 50), tablet("b1", 1, 1, 50), tablet("b2", 2, 1, 50),
		).using(5000, "a1 a2").using(5000, "b1 b2"), "a2>1 b1>2", ""},
	})
}

// Balancing and draining move a bundle as a whole. It dissolves when it outgrows a group, or keeps the group too busy.
func TestBundlesMoveTogether(t *testing.T) {
	all := func(mib int64) Cluster {
		return threeGroups(tablet("a", 1, mib, 100), tablet("b", 1, mib, 100), tablet("c", 1, mib, 100)).using(100, "a b c")
	}
	busy := func(c Cluster, use float64) Cluster {
		return c.with(func(c *Cluster) { c.Busy = map[graph.GroupID]float64{1: use} })
	}
	two := threeGroups(tablet("a", 1, 1, 9), tablet("b", 1, 1, 9), tablet("c", 1, 1, 9), tablet("d", 1, 1, 9)).using(100, "a c").using(100, "b d")
	checkPlans(t, []planCase{
		{"above the limit for gathering", all(40), "", "3 are used together"},
		{"too large", all(50), "a>2 b>3", ""},
		{"busy", busy(all(1), 0.8), "", "3 are used together"},
		{"too busy", busy(all(1), 0.95), "a>2", ""},
		{"two small bundles", two, "", "or a busy group"},
		{"two bundles in a busy group", busy(two, 0.8), "a>2 +c>2", ""},
		{"a drain", two.with(func(c *Cluster) { c.Groups = Groups{Active: []graph.GroupID{2, 3}, Draining: []graph.GroupID{1}} }), "a>2 +c>2 b>3 +d>3", ""},
	})
}

// Pins and joins cause moves whatever the sizes are, and the plan explains those that must wait.
func TestRequiredMoves(t *testing.T) {
	pinned := threeGroups(tablet("a", 1, 500, 0), tablet("b", 1, 500, 0)).with(func(c *Cluster) { c.Tablets[0].Pin, c.Tablets[1].Pin = 1, 1 })
	parts := func(groups ...graph.GroupID) Cluster {
		return threeGroups(tablet("p", groups[0], 9, 0), tablet("p@0x9", groups[1], 1, 0), tablet("p@0x10", groups[2], 1, 0)).with(func(c *Cluster) {
			for i := range c.Tablets {
				c.Tablets[i].WantsJoin = true
			}
		})
	}
	checkPlans(t, []planCase{
		{"pinned tablets stay", pinned, "", "of its 2 tablets, 2 are pinned"},
		{"a pin to another group", pinned.with(func(c *Cluster) { c.Tablets[1].Pin = 3 }), "b>3", ""},
		{"a pin to a group that is down", pinned.with(func(c *Cluster) { c.Tablets[1].Pin = 4 }), "", "b is pinned to group 4, which has a node"},
		{"parts in several groups", parts(2, 1, 3), "p@0x9>2 p@0x10>2", ""},
		{"parts in one group", parts(2, 2, 2), "p@0x9>2", ""},
		{"a part with an index build", parts(2, 2, 2).with(func(c *Cluster) { c.Tablets[2].Pinned = true }), "", "the join of p waits"},
		{"one group", pinned.with(func(c *Cluster) { c.Active = c.Active[:1] }), "", "fewer than two groups"},
		{"balanced groups", threeGroups(tablet("a", 1, 500, 0), tablet("b", 2, 500, 0), tablet("c", 3, 499, 0)), "", "the groups are balanced"},
		{"a tablet that is too heavy", threeGroups(tablet("a", 1, 5000, 0), tablet("b", 2, 500, 0), tablet("c", 2, 500, 0)), "b>3", ""},
	})
}

// With random tablets and requests, the moves that can start come to an end after few moves of each tablet, although no cooldown holds
// them. No two pairs of groups that move at the same time have a group in common.
func TestGatheringAndBalancingComeToRest(t *testing.T) {
	for _, seed := range seed.Series(t, 300) {
		rng := rand.New(rand.NewPCG(seed, 2))
		c := Cluster{Policy: DefaultPolicy}
		for g := range 2 + rng.IntN(6) {
			c.Active = append(c.Active, graph.GroupID(g+1))
		}
		n, maxMiB := 2+rng.IntN(40), 1+rng.Int64N(1+rng.Int64N(500))
		for i := range n {
			c.Tablets = append(c.Tablets, tablet(fmt.Sprint("p", i), c.Active[rng.IntN(len(c.Active))], rng.Int64N(maxMiB), float64(rng.IntN(100))))
		}
		for range rng.IntN(12) {
			var names string
			for _, i := range rng.Perm(n)[:min(n, 2+rng.IntN(3))] {
				names += fmt.Sprint(" p", i)
			}
			c = c.using(float64(rng.IntN(1+rng.IntN(200_000))), names)
		}
		slices.SortFunc(c.UsedTogether, func(a, b *pb.PredicateSet) int { return cmp.Compare(b.Requests, a.Requests) })
		counts := map[graph.Predicate]int{}
		for plan, _ := c.Plan(MaxPlanMoves); len(plan) > 0; plan, _ = c.Plan(MaxPlanMoves) {
			started, partner := Startable(&pb.ZeroState{}, plan, func(Move) bool { return true }), map[graph.GroupID]graph.GroupID{}
			if len(started) == 0 {
				t.Fatalf("seed %d: no move of %s can start", seed, textOf(plan))
			}
			for _, m := range started {
				moved := &c.Tablets[slices.IndexFunc(c.Tablets, func(t Tablet) bool { return t.Predicate == m.Predicate })]
				counts[m.Predicate]++
				if moved.Group != m.From || cmp.Or(partner[m.From], m.To) != m.To || cmp.Or(partner[m.To], m.From) != m.From || counts[m.Predicate] > 5 {
					t.Fatalf("seed %d: move %d of its tablet, among %s: %+v", seed, counts[m.Predicate], textOf(started), m)
				}
				moved.Group, partner[m.From], partner[m.To] = m.To, m.To, m.From
			}
		}
	}
}

// New predicates of one schema change or type begin in one group.
func TestNewPredicatesStayTogether(t *testing.T) {
	names := func(prefix string, n int) (out []graph.Predicate) {
		for i := range n {
			out = append(out, graph.Pred(fmt.Sprint(prefix, i)))
		}
		return out
	}
	a, b, old := names("a", 40), names("b", 40), names("old", 1)
	small := threeGroups(tablet("old0", 3, 1, 0), tablet("other", 1, 1, 0))
	for _, c := range []struct {
		name       string
		cluster    Cluster
		predicates []graph.Predicate
		types      [][]graph.Predicate
		want       map[graph.GroupID]int
	}{
		{"one change", small, a, nil, map[graph.GroupID]int{2: 40}},
		{"a type with an existing predicate", small, a[:2], [][]graph.Predicate{{a[0], old[0]}}, map[graph.GroupID]int{3: 2}},
		{"its group is large", threeGroups(tablet("old0", 3, 900, 0)), a[:2], [][]graph.Predicate{{a[0], old[0]}}, map[graph.GroupID]int{1: 2}},
		{"many predicates in types", threeGroups(), slices.Concat(a, b), [][]graph.Predicate{a, b}, map[graph.GroupID]int{1: 40, 2: 40}},
		{"many predicates without types", threeGroups(), names("c", 90), nil, map[graph.GroupID]int{1: 30, 2: 30, 3: 30}},
		{"the policy forbids it", threeGroups().with(func(c *Cluster) { c.Policy.Apart = true }), a[:3], nil, map[graph.GroupID]int{1: 1, 2: 1, 3: 1}},
	} {
		got := map[graph.GroupID]int{}
		for _, g := range c.cluster.GroupsForNew(c.predicates, c.types) {
			got[g]++
		}
		if fmt.Sprint(got) != fmt.Sprint(c.want) {
			t.Errorf("%s: predicates by group: %v, want %v", c.name, got, c.want)
		}
	}
}
