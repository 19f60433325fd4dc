package changes

import (
	"testing"

	"dragg/protos/pb"
	"dragg/schema"
)

// The stream omits the states of sites and of CRDTs, even if the filter names them.
func TestInternalPredicatesAreOmitted(t *testing.T) {
	names := []string{schema.SiteState, schema.SiteConflicts, schema.SiteUnreachable, "dgraph.crdt.likes", schema.TypePredicate, "likes"}
	for _, f := range []Filter{{}, {Predicates: names}} {
		txn := &pb.Transaction{}
		for _, name := range names {
			txn.Changes = append(txn.Changes, &pb.Change{Predicate: name})
		}
		if got := f.apply(txn).Changes; len(got) != 2 || got[0].Predicate != schema.TypePredicate || got[1].Predicate != "likes" {
			t.Errorf("filter %v: got %v", f, got)
		}
	}
}

// A filter selects each predicate in which Cypher stores one of its names.
func TestFilterFindsStoredNames(t *testing.T) {
	f := Filter{Predicates: []string{"first name", "T"}}
	for name, want := range map[string]bool{"first%20name": true, "T%value": true, "dgraph.from.T%edge": true, "U%value": false} {
		if f.matches(0, name) != want {
			t.Errorf("%s: want %t", name, want)
		}
	}
}
