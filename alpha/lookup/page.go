package lookup

import (
	"math"
	"slices"
	"sort"

	"dragg/graph"
	"dragg/posting"
	"dragg/posting/uidset"
)

// pageBounds returns the part [lo, hi) of a row that page pg selects. The row has n elements. The first `skipped` elements are not
// after pg.After (docs/dql-facts.md, fact 41).
func pageBounds(pg graph.Page, n, skipped int) (lo, hi int) {
	lo, hi = skipped, n
	switch {
	case pg.First < 0:
		// Negating First could overflow, so negate the length of the row.
		if pg.First > -(hi - lo) {
			lo = hi + pg.First
		}
	default:
		if pg.Offset > 0 {
			lo += min(pg.Offset, hi-lo)
		}
		if pg.First > 0 && pg.First < hi-lo {
			hi = lo + pg.First
		}
	}
	return lo, hi
}

// PageBounds returns the part [lo, hi) of uids in ascending order that a page selects.
func PageBounds(pg graph.Page, uids []graph.UID) (lo, hi int) {
	return pageBounds(pg, len(uids), countUpTo(uids, pg.After))
}

// appendPage appends the uids of set that are on the page.
func appendPage(dst []graph.UID, set uidset.Set, pg graph.Page) []graph.UID {
	if pg == (graph.Page{}) {
		return set.AppendTo(dst)
	}
	skipped := 0
	if pg.After > 0 {
		skipped = set.Rank(pg.After)
	}
	lo, hi := pageBounds(pg, set.Len(), skipped)
	if hi <= lo {
		return dst
	}
	if lo == 0 && hi == set.Len() {
		return set.AppendTo(dst)
	}
	return set.AppendAfter(dst, set.At(lo)-1, hi-lo)
}

// page returns the uids of set that are on the page.
func page(set uidset.Set, pg graph.Page) uidset.Set {
	if first := max(pg.First, 0); pg == (graph.Page{First: first}) && (first == 0 || first >= set.Len()) {
		return set
	}
	return uidset.OfSlice(appendPage(nil, set, pg))
}

// minPageRatio is the ratio of a list to the end of a page from which on it pays to take only the beginning of the list.
const minPageRatio = 16

// neededFor returns uids of l among which are all from pg.After to the end of the page.
func neededFor(pg graph.Page, l posting.List) uidset.Set {
	if need := pageEnd(pg); need != math.MaxInt && need < l.Len()/minPageRatio {
		return uidset.OfSlice(l.AppendAfter(nil, pg.After, need))
	}
	return l.UIDs()
}

// probeCost is the number of uids of whole lists that can be intersected in about the time that it takes to look up one uid.
const probeCost = 16

// firstInAll is like neededFor for the intersection of lists, of which the first is the shortest. It looks up growing pieces of that list
// in the others. ok is false if matches are so rare that intersecting the whole lists is cheaper.
func firstInAll(pg graph.Page, lists []posting.List) (set uidset.Set, ok bool) {
	need, budget := pageEnd(pg), lists[0].Len()/probeCost
	if need > budget/stepMargin {
		return uidset.Set{}, false
	}
	var found, piece []graph.UID
	for after, size := pg.After, stepMargin*need; size <= budget; budget, size = budget-size, 2*size {
		piece = lists[0].AppendAfter(piece[:0], after, size)
		for _, u := range piece {
			if slices.ContainsFunc(lists[1:], func(l posting.List) bool { return !l.Contains(u) }) {
				continue
			}
			if found = append(found, u); len(found) == need {
				return uidset.OfSlice(found), true
			}
		}
		if len(piece) < size {
			return uidset.OfSlice(found), true
		}
		after = piece[size-1]
	}
	return uidset.Set{}, false
}

// applyPage removes the elements of a row that are not on the page. The row has the positions from start to end, and applyPage returns its
// new end. copyElement copies one element to another position.
func applyPage(pg graph.Page, start, end, skipped int, copyElement func(to, from int)) int {
	lo, hi := pageBounds(pg, end-start, skipped)
	for i := lo; i < hi; i++ {
		copyElement(start+i-lo, start+i)
	}
	return start + max(hi-lo, 0)
}

// countUpTo returns the number of uids up to cursor. The uids are ascending.
func countUpTo(uids []graph.UID, cursor graph.UID) int {
	if cursor == 0 {
		return 0
	}
	return sort.Search(len(uids), func(i int) bool { return uids[i] > cursor })
}
