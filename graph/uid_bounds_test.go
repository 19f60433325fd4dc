package graph

import (
	"slices"
	"testing"
)

// Each range has its own end, and the uids that stand for sites are never in use.
func TestUIDBounds(t *testing.T) {
	two := SiteID(2).FirstUID()
	var b UIDBounds
	for _, u := range []UID{two + 5, 7, 3, two + 9, 0, SiteID(1).FirstUID(), MaxUID + 1} {
		b.Add(u)
	}
	b.AddEnds(0, 1, 5, uint64(SiteID(4).FirstUID()))
	if want := (UIDBounds{8, uint64(two) + 10, uint64(SiteID(4).FirstUID())}); !slices.Equal(b, want) {
		t.Errorf("got %#x, want %#x", b, want)
	}
	for u, want := range map[UID]bool{0: false, 7: true, 8: false, two - 1: false, two: false, two + 9: true, two + 10: false} {
		if b.Contains(u) != want {
			t.Errorf("Contains(%s) is not %t", u, want)
		}
	}
}
