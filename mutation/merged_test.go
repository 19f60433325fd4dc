package mutation

import (
	"testing"

	"dragg/graph"
)

// A graph node counts as deleted by a merge unless its site has used it afterwards.
func TestDeletionsInAMerge(t *testing.T) {
	for linkTs, want := range map[graph.Timestamp]bool{9: true, 10: true, 11: false} {
		d := deletionsIn([]graph.Edge{
			{Subject: 1, Predicate: graph.Pred("name"), Op: graph.DeleteAll, Stamp: graph.Stamp{Ts: 10, Site: 2}},
			{Subject: 2, Predicate: graph.Pred("knows"), Object: 1, Stamp: graph.Stamp{Ts: linkTs, Site: 2}},
		})
		if got := len(d[1]) > 0; got != want {
			t.Errorf("deleted at 10, linked at %d: got deleted %t, want %t", linkTs, got, want)
		}
	}
}
