package fsck

import (
	"slices"
	"testing"

	"dragg/graph"
	"dragg/schema"
)

// Each edge of a companion needs its counterpart, which names the same two graph nodes.
func TestCompanionsAgree(t *testing.T) {
	r := newReplica(t)
	from, to := schema.Companions(graph.Pred("paid"))
	r.define(from, 100)
	r.define(to, 101)
	r.commit("1 dgraph.from.paid 7 dgraph.end=2; 2 dgraph.to.paid 7 dgraph.start=1")
	if _, lines := r.check(Config{}); lines != nil {
		t.Fatalf("findings in undamaged data: %q", lines)
	}
	r.commit("1 dgraph.from.paid 8 dgraph.end=3; 2 dgraph.to.paid 9")
	want := []string{
		"missing: predicate dgraph.from.paid: data of 0x1: uid 0x8: node 0x3 lacks this relationship in dgraph.to.paid, so Cypher finds it in " +
			"only one direction",
		"missing: predicate dgraph.to.paid: data of 0x2: uid 0x9: the relationship lacks the facet dgraph.start",
	}
	if _, lines := r.check(Config{}); !slices.Equal(lines, want) {
		t.Errorf("got %q\nwant %q", lines, want)
	}
}
