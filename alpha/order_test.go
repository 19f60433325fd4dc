package alpha

import (
	"fmt"
	"strings"
	"testing"

	"dragg/internal/seed"
)

// A page of a sorted result must equal the same part of the complete result. The test covers indexes with few keys, indexes
// whose tokens are inexact, and key sets that are not cached. Some graph nodes have equal values or none.
func TestPaginatedOrder(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	n := testConfig{}.start(t)
	n.alter(t, "few: int @index(int) .\nrough: float @index(float) .\nname: string @index(exact) .\nserial: int .")
	rnd := seed.Rand(t)
	const nodes = 6000
	n.leaseUIDs(t, nodes)
	var quads strings.Builder
	for u := 1; u <= nodes; u++ {
		fmt.Fprintf(&quads, "<%d> <serial> \"%d\" .\n", u, u)
		values := []string{fmt.Sprint(rnd.IntN(30)), fmt.Sprint(float64(rnd.IntN(1000)) / 100), fmt.Sprintf("%08x", rnd.Uint32())}
		for i, pred := range []string{"few", "rough", "name"} {
			if rnd.IntN(10) > 0 {
				fmt.Fprintf(&quads, "<%d> <%s> %q .\n", u, pred, values[i])
			}
		}
	}
	n.set(t, quads.String())
	for _, from := range []string{"has(serial)", "ge(few, 12)", "has(name)"} {
		for _, order := range []string{"few", "rough", "name", "few, orderdesc: name", "rough, orderasc: few, orderasc: name"} {
			for _, way := range []string{"orderasc", "orderdesc"} {
				list := func(more string) []string {
					text := n.query(t, fmt.Sprintf("{ q(func: %s, %s: %s%s) { uid } }", from, way, order, more))
					return strings.Split(strings.TrimSuffix(strings.TrimPrefix(text, `{"q":[`), `]}`), ",")
				}
				whole := list("")
				for range 6 {
					first, offset := 1+rnd.IntN(40), rnd.IntN(60)
					got := list(fmt.Sprintf(", first: %d, offset: %d", first, offset))
					if want := whole[offset : offset+first]; strings.Join(got, " ") != strings.Join(want, " ") {
						t.Errorf("%s %s %s: first %d after %d:\n%s\nwant\n%s", from, way, order, first, offset, got, want)
					}
				}
			}
		}
	}
}
