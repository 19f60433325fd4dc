package slab

import (
	"testing"

	"dragg/internal/seed"
)

// Allocated elements are zero and do not overlap, and appending to a slice does not change the next one.
func TestAlloc(t *testing.T) {
	var s Slab[int]
	rng := seed.Rand(t)
	for round := range 200 {
		var parts [][]int
		for i := range rng.IntN(20) {
			part := s.Alloc(rng.IntN(1 << rng.IntN(10)))
			for j, v := range part {
				if v != 0 {
					t.Fatalf("round %d: element %d of piece %d is %d", round, j, i, v)
				}
				part[j] = i + 1
			}
			if cap(part) != len(part) {
				t.Fatalf("a slice of %d elements has capacity %d", len(part), cap(part))
			}
			parts = append(parts, part)
		}
		for i, part := range parts {
			for _, v := range part {
				if v != i+1 {
					t.Fatalf("round %d: piece %d holds %d", round, i, v)
				}
			}
		}
		s.Reset()
	}
}

// After some rounds, Alloc and Reset allocate no memory. Very large chunks are not reused.
func TestReset(t *testing.T) {
	var s Slab[int]
	if n := testing.AllocsPerRun(100, func() { s.Alloc(5); s.Alloc(7); s.Reset() }); n != 0 {
		t.Errorf("%v allocations per round", n)
	}
	s.Alloc(10 * maxChunk)
	s.Reset()
	if len(s.chunk) > maxChunk {
		t.Errorf("%d elements remain allocated", len(s.chunk))
	}
}
