package graph

import (
	"cmp"
	"slices"
)

// UIDBounds describes the uids that are in use, with one exclusive end for the range of each site that has any. The ends are in ascending
// order. Range 0 belongs to clusters that are no site.
type UIDBounds []uint64

// find returns the position of the end for the range of u, and whether there is one.
func (b UIDBounds) find(u UID) (int, bool) {
	return slices.BinarySearchFunc(b, u.Site(), func(end uint64, s SiteID) int { return cmp.Compare(UID(end-1).Site(), s) })
}

// End returns the end of the used uids in the range of a site, or 0 if there are none.
func (b UIDBounds) End(s SiteID) uint64 {
	if i, ok := b.find(s.FirstUID()); ok {
		return b[i]
	}
	return 0
}

// Contains reports whether u is in use.
func (b UIDBounds) Contains(u UID) bool {
	return u != u.Site().FirstUID() && uint64(u) < b.End(u.Site())
}

// Add adds u and the lower uids of its range. It ignores values that are never the uid of a client's graph node.
func (b *UIDBounds) Add(u UID) {
	if u == u.Site().FirstUID() || u > MaxUID {
		return
	}
	if i, ok := b.find(u); ok {
		(*b)[i] = max((*b)[i], uint64(u)+1)
	} else {
		*b = slices.Insert(*b, i, uint64(u)+1)
	}
}

// AddEnds adds the uids below each end, within its range. The ends may have any order.
func (b *UIDBounds) AddEnds(ends ...uint64) {
	for _, end := range ends {
		b.Add(UID(end - 1))
	}
}
