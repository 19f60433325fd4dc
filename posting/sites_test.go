//go:build !race

package posting_test

import (
	"slices"
	"strings"
	"testing"

	"dragg/internal/seed"
)

// Sites that merge the writes of one another in any order end with the same data, and with indexes that match the data. During the test,
// further sites join, and some are lost. In some runs, sites discard history that others need; they may then refuse merges.
func TestSitesAgree(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	runs := seed.Rounds(60, 400)
	lost, joined, refused := 0, 0, 0
	for _, seed := range seed.Series(t, runs) {
		w := newSitesTest(t, seed)
		first := len(w.sites)
		w.run(120)
		w.compare()
		w.checkIndexes()
		lost, joined, refused = lost+len(w.lost), joined+len(w.sites)-first, refused+w.refused
		if w.refused > 0 && !w.away {
			w.problems = append(w.problems, "a merge was refused, although no site has discarded what others need")
		}
		if len(w.problems) > 0 || t.Failed() {
			t.Fatalf("seed %d: %s", seed, strings.Join(w.problems, "\n"))
		}
	}
	if lost < runs || joined < runs/4 || refused < runs {
		t.Errorf("test too weak: %d lost writes, %d sites that joined, and %d refused merges in %d runs", lost, joined, refused, runs)
	}
}

// TestPlantedMergeBugs checks that the comparison of the sites detects each planted bug.
func TestPlantedMergeBugs(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for bug := noBug + 1; bug < mergeBugs; bug++ {
		found := slices.ContainsFunc(seed.Series(t, 1000), func(seed uint64) bool {
			w := newSitesTest(t, seed)
			w.bug = bug
			w.run(120)
			w.compare()
			return len(w.problems) > 0
		})
		if !found {
			t.Errorf("planted bug %d was not found", bug)
		}
	}
}
