package output

import (
	"iter"
	"slices"

	"dragg/graph"
)

// WithoutAncestors returns the indexes of the targets that are not among the ancestors, cut to First and Offset of a page.
func WithoutAncestors(targets, ancestors []graph.UID, p graph.Page) []int {
	kept := make([]int, 0, len(targets))
	for i, u := range targets {
		if !slices.Contains(ancestors, u) {
			kept = append(kept, i)
		}
	}
	if p.First < 0 {
		return kept[max(0, len(kept)+p.First):]
	}
	kept = kept[min(max(p.Offset, 0), len(kept)):]
	if p.First > 0 {
		kept = kept[:min(p.First, len(kept))]
	}
	return kept
}

// shown returns the indexes of the targets that a row of an edge shows.
func (e *encoder) shown(n *Field, row int) iter.Seq[int] {
	return func(yield func(int) bool) {
		from, to := n.row(row)
		var kept []int
		if e.reflex {
			kept = WithoutAncestors(n.Targets[from:to], e.ancestors, n.Page)
			to = from + len(kept)
		}
		for i := from; i < to && e.err == nil; i++ {
			at := i
			if e.reflex {
				at = from + kept[i-from]
			}
			if !yield(at) {
				return
			}
		}
	}
}

// countShown returns the number of the targets that a row of an edge shows.
func (e *encoder) countShown(n *Field, row int) int {
	from, to := n.row(row)
	if e.reflex {
		return len(WithoutAncestors(n.Targets[from:to], e.ancestors, n.Page))
	}
	return to - from
}
