package uidset

import (
	"slices"
	"testing"

	"dragg/graph"
	"dragg/internal/seed"
)

// A Reader returns all members in order, for sets of each form and for ranges of any size.
func TestReader(t *testing.T) {
	rng := seed.Rand(t)
	for _, span := range []uint64{1 << 12, 1 << 17, 1 << 60} {
		for _, n := range []int{0, 1, 200, 3000} {
			list := make([]graph.UID, n)
			for i := range list {
				list[i] = graph.UID(rng.Uint64N(span))
			}
			set := FromUnsorted(list)
			r, last := set.Reader(), graph.UID(0)
			var got []graph.UID
			for {
				u, ok := r.Peek()
				if !ok {
					break
				}
				last = max(last, u) + graph.UID(rng.Uint64N(span/8))
				r.Through(last, func(part []graph.UID) { got = append(got, part...) })
				if len(got) > 0 && got[len(got)-1] > last {
					t.Fatalf("%d is above %d", got[len(got)-1], last)
				}
			}
			if !slices.Equal(got, set.Slice()) {
				t.Errorf("%d of %d: got %d members, want %d", n, span, len(got), set.Len())
			}
		}
	}
}
