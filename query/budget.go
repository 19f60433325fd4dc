package query

import (
	"math"
	"sync/atomic"

	"dragg/internal/fault"
)

// Budget limits the memory of concurrent queries. It may be used concurrently.
type Budget struct {
	limit int64
	whole *Budget // contains the memory of this budget, too; nil if this is not a part
	used  atomic.Int64
}

// NewBudget returns a budget of the given size.
func NewBudget(bytes int64) *Budget { return &Budget{limit: bytes} }

// Part returns a budget that counts the memory of one query. This memory also counts for b, which has the only limit.
func (b *Budget) Part() *Budget { return &Budget{limit: math.MaxInt64, whole: b} }

// Used returns the number of bytes in use.
func (b *Budget) Used() int64 { return b.used.Load() }

// Reserve reserves n bytes, or returns the error of a limit if the budget is exhausted. A nil budget is unlimited.
func (b *Budget) Reserve(n int) error {
	if !b.reserve(n) {
		return b.exhaustedError()
	}
	return nil
}

// Release releases n reserved bytes.
func (b *Budget) Release(n int) { b.release(n) }

// reserve reserves n bytes, or returns false if the budget is exhausted. A nil budget is unlimited.
func (b *Budget) reserve(n int) bool {
	if b == nil {
		return true
	}
	if !b.whole.reserve(n) {
		return false
	}
	if b.used.Add(int64(n)) > b.limit {
		b.used.Add(int64(-n))
		return false
	}
	return true
}

func (b *Budget) release(n int) {
	for ; b != nil; b = b.whole {
		b.used.Add(int64(-n))
	}
}

// exhaustedError returns the error for a failed reservation.
func (b *Budget) exhaustedError() error {
	if b.whole != nil {
		return b.whole.exhaustedError()
	}
	return fault.Limit(int(b.limit), "the query exceeds the limit of %d bytes of memory for all queries together")
}
