package uidset

import (
	"iter"
	"slices"
	"unsafe"

	"github.com/RoaringBitmap/roaring/v2/roaring64"

	"dragg/graph"
)

// maxSlice is the maximum number of members of a dense set that is stored as a slice.
const maxSlice = 256

// minPerContainer is the average number of members per Roaring container from which on a bitmap is smaller than a slice.
const minPerContainer = 16

// Set is an immutable set of uids. The zero Set is empty. It may be read concurrently.
type Set struct {
	// At most one of slice and bitmap is set.
	slice  []graph.UID
	bitmap *roaring64.Bitmap
	n      int
}

// FromSorted returns the set of the given uids, which must be in ascending order without duplicates. It takes ownership of the
// slice.
func FromSorted(sorted []graph.UID) Set {
	if len(sorted) <= maxSlice || sparse(sorted) {
		return Set{slice: sorted, n: len(sorted)}
	}
	b := roaring64.New()
	b.AddMany(raw(sorted))
	return Set{bitmap: b, n: len(sorted)}
}

// OfSlice is like FromSorted, but never builds a bitmap. It is faster for a set that is used only once.
func OfSlice(sorted []graph.UID) Set { return Set{slice: sorted, n: len(sorted)} }

// FromUnsorted returns the set of the given uids, which may be in any order and contain duplicates. It takes ownership of the
// slice and sorts it.
func FromUnsorted(uids []graph.UID) Set {
	if !slices.IsSorted(uids) {
		slices.Sort(uids)
	}
	return FromSorted(slices.Compact(uids))
}

// ofBitmap returns the set of the members of b. It takes ownership of b.
func ofBitmap(b *roaring64.Bitmap) Set {
	n := int(b.GetCardinality())
	if n > maxSlice {
		return Set{bitmap: b, n: n}
	}
	return Set{slice: uids(b.ToArray()), n: n}
}

// sparse reports whether a bitmap of the sorted uids would have fewer than minPerContainer members per container.
func sparse(sorted []graph.UID) bool {
	containers, budget := 0, len(sorted)/minPerContainer
	last := ^graph.UID(0)
	for _, u := range sorted {
		if u>>16 == last {
			continue
		}
		last = u >> 16
		if containers++; containers > budget {
			return true
		}
	}
	return false
}

// raw converts uids to plain numbers without a copy.
func raw(s []graph.UID) []uint64 {
	return unsafe.Slice((*uint64)(unsafe.SliceData(s)), len(s))
}

// uids is the inverse of raw.
func uids(s []uint64) []graph.UID {
	return unsafe.Slice((*graph.UID)(unsafe.SliceData(s)), len(s))
}

// Len returns the number of members in constant time.
func (s Set) Len() int { return s.n }

// IsEmpty reports whether s has no members.
func (s Set) IsEmpty() bool { return s.n == 0 }

// Bytes returns the approximate memory of s.
func (s Set) Bytes() int {
	if s.bitmap != nil {
		return int(s.bitmap.GetSizeInBytes()) + 64
	}
	return 8 * cap(s.slice)
}

// Contains reports whether u is a member.
func (s Set) Contains(u graph.UID) bool {
	if s.bitmap != nil {
		return s.bitmap.Contains(uint64(u))
	}
	_, ok := slices.BinarySearch(s.slice, u)
	return ok
}

// Min returns the smallest member, or 0 if the set is empty.
func (s Set) Min() graph.UID {
	switch {
	case s.n == 0:
		return 0
	case s.bitmap != nil:
		return graph.UID(s.bitmap.Minimum())
	}
	return s.slice[0]
}

// Max returns the largest member, or 0 if the set is empty.
func (s Set) Max() graph.UID {
	switch {
	case s.n == 0:
		return 0
	case s.bitmap != nil:
		return graph.UID(s.bitmap.Maximum())
	}
	return s.slice[s.n-1]
}

// At returns member i in ascending order, or 0 if i is out of range.
func (s Set) At(i int) graph.UID {
	if i < 0 || i >= s.n {
		return 0
	}
	if s.bitmap == nil {
		return s.slice[i]
	}
	u, err := s.bitmap.Select(uint64(i))
	if err != nil { // cannot happen, as i is in range
		return 0
	}
	return graph.UID(u)
}

// Rank returns the number of members at or below u.
func (s Set) Rank(u graph.UID) int {
	if s.bitmap != nil {
		return int(s.bitmap.Rank(uint64(u)))
	}
	i, found := slices.BinarySearch(s.slice, u)
	if found {
		i++
	}
	return i
}

// AppendTo appends the members to dst in ascending order.
func (s Set) AppendTo(dst []graph.UID) []graph.UID {
	if s.bitmap == nil {
		return append(dst, s.slice...)
	}
	dst = slices.Grow(dst, s.n)
	it := s.bitmap.ManyIterator()
	for {
		n := it.NextMany(raw(dst[len(dst):cap(dst)]))
		if n == 0 {
			return dst
		}
		dst = dst[:len(dst)+n]
	}
}

// Slice returns the members in ascending order. The caller must not modify the slice, because it may belong to the set.
func (s Set) Slice() []graph.UID {
	if s.bitmap == nil {
		return s.slice
	}
	return s.AppendTo(nil)
}

// All visits the members in ascending order.
func (s Set) All() iter.Seq[graph.UID] {
	if s.bitmap == nil {
		return slices.Values(s.slice)
	}
	return func(yield func(graph.UID) bool) { visit(s.bitmap.Iterator(), yield) }
}

// After visits the members above u in ascending order.
func (s Set) After(u graph.UID) iter.Seq[graph.UID] {
	if s.bitmap == nil {
		return slices.Values(s.slice[s.Rank(u):])
	}
	return func(yield func(graph.UID) bool) {
		if u == ^graph.UID(0) {
			return
		}
		it := s.bitmap.Iterator()
		it.AdvanceIfNeeded(uint64(u) + 1)
		visit(it, yield)
	}
}

// AppendAfter appends the first n members above u to dst, or all of them if there are fewer.
func (s Set) AppendAfter(dst []graph.UID, u graph.UID, n int) []graph.UID {
	if s.bitmap == nil {
		rest := s.slice[s.Rank(u):]
		return append(dst, rest[:min(n, len(rest))]...)
	}
	n = min(n, s.n)
	dst = slices.Grow(dst, n)
	if u < s.Min() { // this iterator is faster, but cannot skip
		return dst[:len(dst)+s.bitmap.ManyIterator().NextMany(raw(dst[len(dst):len(dst)+n]))]
	}
	for member := range s.After(u) {
		if n--; n < 0 {
			break
		}
		dst = append(dst, member)
	}
	return dst
}

func visit(it roaring64.IntPeekable64, yield func(graph.UID) bool) {
	for it.HasNext() {
		if !yield(graph.UID(it.Next())) {
			return
		}
	}
}

// Equal reports whether a and b have the same members.
func Equal(a, b Set) bool {
	switch {
	case a.n != b.n:
		return false
	case a.bitmap != nil && b.bitmap != nil:
		return a.bitmap.Equals(b.bitmap)
	}
	return slices.Equal(a.Slice(), b.Slice())
}
