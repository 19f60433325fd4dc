package posting

import (
	"math/bits"
	"sync/atomic"
)

// Stripes hold small lists in a fraction of the memory that the cache of lists needs, but they also hold lists that nobody reads. Which
// form is better depends on the readers, so each miss moves a little memory to the form that could have avoided it. The memory comes to
// rest where both forms have equally many misses. Neither can then save more than half of all misses with more memory.
const (
	// loanStepBytes is the memory that a miss moves.
	loanStepBytes = 1 << 10
	// minGhostBytes is the smallest average size of stripes for which missedStripes is large enough.
	minGhostBytes = 4 << 10
)

// missedStripes remembers the stripes in which readers have missed lists recently, as the ghost lists of ARC do (Megiddo and Modha 2003).
// Each slot has a hash of the last stripe that belongs to it.
type missedStripes []atomic.Uint32

// add adds a stripe, and reports whether it was among about the last n different ones.
func (m missedStripes) add(id stripeID, n int64) (isRepeated bool) {
	const odd = 0x9e3779b97f4a7c15 // 2^64 divided by the golden ratio
	h := uint64(id.Incarnation)*2*forms + uint64(id.form())*2
	if id.Reverse {
		h++
	}
	h = (h*odd ^ uint64(id.first)) * odd
	h = (h ^ h>>32) * odd
	slots := uint64(1) << (bits.Len64(uint64(max(1, min(n, int64(len(m)))))) - 1) // a power of two, which rarely changes
	return m[h>>32%slots].Swap(uint32(h)) == uint32(h)
}

// limit returns the maximum memory of the stripes and their logs, which includes what they have borrowed from the cache of lists.
func (c *stripeCache) limit() int64 { return c.ownBytes + c.lender.Lent() }

// isFull reports whether a further stripe would soon evict another. The caller holds mu.
func (c *stripeCache) isFull() bool { return c.usedBytes() >= c.limit()/8*7 }

// adjustLoan moves memory after a reader has missed a list with the given number of elements in a column. The stripes borrow only if
// the list's stripe is missed again and again. If readers miss far more stripes than could fit, single lists are the better form.
func (c *stripeCache) adjustLoan(column *columnStripes, id stripeID, elements int) {
	c.mu.RLock()
	isAbsent, isFull := column.get(id.form(), id.first) == nil && column.misses.Load() >= 0, c.isFull()
	averageBytes := max(1, c.bytes/int64(max(1, len(c.loaded))))
	c.mu.RUnlock()
	switch {
	case !isAbsent:
		c.repay(elements)
	case !isFull: // Warm will load the stripe
	case c.missed.add(id, 2*c.ownBytes/averageBytes):
		c.lender.Lend(loanStepBytes)
	default:
		c.repay(elements)
	}
}

// repay returns memory to the cache of lists, if that is full, after a reader has missed a list that only this cache can hold. A long list
// counts for more, because it takes longer to read.
func (c *stripeCache) repay(elements int) {
	if c.lender.Lent() == 0 || !c.lender.IsFull() {
		return
	}
	c.lender.Lend(-loanStepBytes - int64(elements))
	if c.size() > c.limit() {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.shrink()
	}
}
