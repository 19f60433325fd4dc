package query

import (
	"slices"

	"dragg/graph"
	"dragg/query/plan"
)

// stageCandidates is the minimum number of candidates for which the cheap and the expensive operands of an "and" are evaluated in
// separate rounds. For fewer candidates, the additional round costs more than it saves.
const stageCandidates = 128

// filterStages filters candidates. It evaluates the cheap operands first, so that the expensive ones have fewer candidates.
func (l *level) filterStages(r *execution, f *plan.Filter, cands []graph.UID, continuation func(passed []graph.UID) error) error {
	cheap, dear := f.SplitByCost()
	if len(cands) < stageCandidates || cheap == nil || dear == nil {
		return l.filterUIDs(r, f, cands, continuation)
	}
	return l.filterUIDs(r, cheap, cands, func(passed []graph.UID) error {
		if len(passed) == 0 {
			return continuation(nil)
		}
		return l.filterUIDs(r, dear, passed, continuation)
	})
}

// Numbers of candidates that are filtered together if a page does not need all candidates.
const (
	firstPiece  = 128 // minimum size of the first piece
	piecesGrow  = 8   // ratio of a piece to the previous one
	pieceMargin = 8   // minimum ratio of the first piece to the end of the page
)

// filterPieces filters the candidates of a single list in pieces until the page of the level is full. Candidates after the page
// are not tested (docs/dql-facts.md, fact 42).
func (l *level) filterPieces(r *execution, piece int, passed, rest []graph.UID, continuation func(passed []graph.UID) error) error {
	need := l.Page.Offset + l.Page.First
	if len(passed) >= need || len(rest) == 0 {
		return continuation(passed)
	}
	n := min(piece, len(rest))
	return l.filterStages(r, l.Filter, rest[:n], func(more []graph.UID) error {
		return l.filterPieces(r, piece*piecesGrow, append(passed, more...), rest[n:], continuation)
	})
}

// filtersInPieces reports whether the level is a single list of which the page needs only the first elements that satisfy the
// filter.
func (l *level) filtersInPieces() bool {
	return l.Page.First > 0 && len(l.Order) == 0 && len(l.FacetOrder) == 0 && l.Cascade == nil &&
		l.rows.len() == 1 && l.block.recursion == nil && len(l.rows.targets) == len(l.rows.uids) && slices.IsSorted(l.rows.targets)
}
