package lookup

import (
	"math/bits"
	"slices"

	"dragg/graph"
	"dragg/posting/uidset"
)

// uidUnion collects the distinct uids of many sets. It marks them in the bitmap words, whose first bit belongs to the uid in the
// field base. Uids outside of its range are in unmarked until there are enough to extend the bitmap.
type uidUnion struct {
	base      graph.UID
	words     []uint64
	unmarked  []graph.UID
	compactAt int // length of unmarked at which to call compact again
	added     int
}

const (
	// minBitmapUIDs is the minimum number of uids in unmarked for which to extend the bitmap.
	minBitmapUIDs = 1 << 12
	// maxUIDSpread limits the range of the bitmap to 256 uids, or 32 bytes, for each uid that was added.
	maxUIDSpread = 256
)

func (u *uidUnion) add(set uidset.Set) { u.addSlice(set.Slice()) }

func (u *uidUnion) addSlice(uids []graph.UID) {
	u.added += len(uids)
	for _, x := range uids {
		if bit := uint64(x - u.base); bit/64 < uint64(len(u.words)) {
			u.words[bit/64] |= 1 << (bit % 64)
		} else {
			u.unmarked = append(u.unmarked, x)
		}
	}
	if len(u.unmarked) >= max(u.compactAt, minBitmapUIDs) {
		u.compact()
	}
}

// compact removes duplicates from unmarked. It then moves these uids into the bitmap, unless its range would be too large for the
// number of uids.
func (u *uidUnion) compact() {
	u.compactUnmarked()
	u.compactAt = 2 * len(u.unmarked)
	lo, hi := u.unmarked[0], u.unmarked[len(u.unmarked)-1]
	if len(u.words) > 0 {
		lo, hi = min(lo, u.base), max(hi, u.base+graph.UID(64*len(u.words)-1))
	}
	lo -= lo % 64 // a multiple of 64, so that the old words can be copied
	if uint64(hi-lo)/maxUIDSpread > uint64(u.added) {
		return
	}
	words := make([]uint64, uint64(hi-lo)/64+1)
	if len(u.words) > 0 {
		copy(words[(u.base-lo)/64:], u.words)
	}
	u.base, u.words = lo, words
	for _, x := range u.unmarked {
		words[(x-lo)/64] |= 1 << ((x - lo) % 64)
	}
	u.unmarked, u.compactAt = u.unmarked[:0], 0
}

// bytes returns the memory size of u.
func (u *uidUnion) bytes() int { return 8 * (len(u.words) + len(u.unmarked)) }

// uids returns the uids in ascending order.
func (u *uidUnion) uids() []graph.UID {
	n := 0
	for _, w := range u.words {
		n += bits.OnesCount64(w)
	}
	marked := make([]graph.UID, 0, n)
	for i, w := range u.words {
		for base := u.base + graph.UID(i*64); w != 0; w &= w - 1 {
			marked = append(marked, base+graph.UID(bits.TrailingZeros64(w)))
		}
	}
	if len(u.unmarked) == 0 {
		return marked
	}
	u.compactUnmarked()
	return uidset.Union(nil, marked, u.unmarked)
}

func (u *uidUnion) compactUnmarked() {
	slices.Sort(u.unmarked)
	u.unmarked = slices.Compact(u.unmarked)
}
