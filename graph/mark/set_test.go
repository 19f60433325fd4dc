package mark

import (
	"fmt"
	"slices"
	"testing"

	"dragg/graph"
	"dragg/internal/seed"
)

// A set stays small, and includes every mark that was added. Only the predicates with the most marks become coarse.
func TestSetIsCoarserButComplete(t *testing.T) {
	rng := seed.Rand(t)
	for _, c := range []struct{ predicates, marks int }{{1, 10}, {3, MaxSet}, {3, 5 * MaxSet}, {500, 3 * MaxSet}, {4 * MaxSet, 3 * MaxSet}} {
		rare := Of(graph.Predicate{Name: "rare"})
		added := []Mark{rare.Node(1)}
		for range c.marks - 1 {
			p := Of(graph.Predicate{Name: fmt.Sprint(rng.IntN(c.predicates))})
			added = append(added, []Mark{p.Node(graph.UID(rng.Uint64())), p.Reverse(7), p.Token(fmt.Sprint(rng.Int()))}[rng.IntN(3)])
		}
		var s Set
		for _, m := range added {
			if s.Add(m); len(s) > 4*MaxSet {
				t.Fatalf("%v: the set has %d marks", c, len(s))
			}
		}
		s.Compact()
		has := func(m Mark) bool { _, ok := slices.BinarySearch(s, uint64(m)); return ok }
		for _, m := range added {
			if !has(m) && (c.marks <= MaxSet || !has(m.Predicate()) && !has(Everything)) {
				t.Fatalf("%v: the set lacks %x", c, m)
			}
		}
		if len(s) > MaxSet || c.predicates < MaxSet && !has(rare.Node(1)) {
			t.Errorf("%v: the set has %d marks, and that of the rare predicate: %t", c, len(s), has(rare.Node(1)))
		}
	}
}

// Nodes of different versions compare marks, so they must not change.
func TestMarksAreFixed(t *testing.T) {
	p := Of(graph.Predicate{Namespace: 2, Name: "name"})
	const want = "[a8ce6ea100000000 a8ce6ea153845411 a8ce6ea153845412 a8ce6ea1834da1ff ef46db3700000000]"
	if got := fmt.Sprintf("%x", []Mark{p, p.Node(7), p.Reverse(7), p.Token("Ada"), NewEdges(0)}); got != want {
		t.Errorf("the marks are %s", got)
	}
}

// The marks of AnyField do not make those of the data coarser.
func TestAnyFieldHasItsOwnLimit(t *testing.T) {
	data, anyField := Of(graph.Pred("name")), Of(AnyField(3))
	var s Set
	for u := range graph.UID(MaxSet - 1) {
		s.Add(data.Node(u))
		s.Add(anyField.Node(u))
	}
	s.Compact()
	if slices.Contains(s, uint64(data)) || slices.Contains(s, uint64(anyField)) {
		t.Errorf("a set of %d marks has a whole predicate", len(s))
	}
}
