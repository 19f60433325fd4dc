package mark

import (
	"cmp"
	"slices"
)

// MaxSet is the maximum number of marks in a compact Set, besides as many of AnyField.
const MaxSet = 4096

// Set contains marks in any order, in the form of the messages between nodes. It stays small by becoming coarser: it then names more data
// than was added, never less.
type Set []uint64

// Add adds a mark.
func (s *Set) Add(m Mark) {
	if *s = append(*s, uint64(m)); len(*s) >= 4*MaxSet {
		s.Compact()
	}
}

// AddAll adds the marks of another set.
func (s *Set) AddAll(other Set) {
	if *s = append(*s, other...); len(*s) >= 4*MaxSet {
		s.Compact()
	}
}

// Compact sorts the set, and removes the marks that others include. If more than MaxSet remain, it replaces the marks of the predicates
// that have most by the marks of the whole predicates.
func (s *Set) Compact() {
	slices.Sort(*s)
	*s = slices.Compact(*s)
	s.removeIncluded()
	if len(*s) <= MaxSet {
		return
	}
	// Each written graph node has a mark in AnyField too. These marks have their own limit, so that they do not make the others coarser.
	n, _ := slices.BinarySearch(*s, uint64(firstAnyField))
	data, anyField := (*s)[:n:n], (*s)[n:]
	data.coarsen()
	anyField.coarsen()
	*s = append(data, anyField...)
	slices.Sort(*s)
	s.removeIncluded()
}

// coarsen reduces a sorted set without included marks to at most MaxSet marks.
func (s *Set) coarsen() {
	if len(*s) <= MaxSet {
		return
	}
	runs := s.byPredicate()
	if len(runs) > MaxSet {
		*s = Set{uint64(Everything)}
		return
	}
	slices.SortStableFunc(runs, func(a, b Set) int { return cmp.Compare(len(b), len(a)) })
	for excess := len(*s) - MaxSet; excess > 0; runs = runs[1:] {
		runs[0][0] = uint64(Mark(runs[0][0]).Predicate())
		excess -= len(runs[0]) - 1
	}
	s.removeIncluded()
}

// removeIncluded removes the marks that a coarser one includes. The set must be sorted, so that the coarser mark comes first.
func (s *Set) removeIncluded() {
	kept := (*s)[:0]
	for _, m := range *s {
		if len(kept) == 0 || !Mark(kept[len(kept)-1]).Overlaps(Mark(m)) {
			kept = append(kept, m)
		}
	}
	*s = kept
}

// byPredicate divides a sorted set. The parts share its memory.
func (s *Set) byPredicate() (runs []Set) {
	for rest := *s; len(rest) > 0; {
		n := 1
		for n < len(rest) && Mark(rest[n]).Predicate() == Mark(rest[0]).Predicate() {
			n++
		}
		runs, rest = append(runs, rest[:n]), rest[n:]
	}
	return runs
}
