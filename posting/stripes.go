package posting

import (
	"sync/atomic"

	"dragg/graph"
	"dragg/posting/cache"
	"dragg/posting/keys"
)

// Column names the lists of all graph nodes in a tablet copy.
type Column struct {
	Incarnation graph.Incarnation
	// Reverse selects the edges that lead to the graph nodes, instead of their own edges or values.
	Reverse bool
	// OnlyUIDs permits lists without payloads, which take much less memory if edges have facets.
	OnlyUIDs bool
	// OnlyLengths permits lists of which only Len and IsEmpty may be called. Each takes five bytes, however long it is.
	OnlyLengths bool
}

// appendKey appends the key of a graph node's list.
func (c Column) appendKey(dst []byte, uid graph.UID) []byte {
	if c.Reverse {
		return keys.AppendReverse(dst, c.Incarnation, uid)
	}
	return keys.AppendData(dst, c.Incarnation, uid)
}

// end returns the key after all keys of the column.
func (c Column) end() []byte {
	if c.Reverse {
		return keys.PrefixEnd(keys.ReversePrefix(c.Incarnation))
	}
	return keys.PrefixEnd(keys.DataPrefix(c.Incarnation))
}

// forms is the number of forms in which a column may have stripes.
const forms = 4

// Bits of a form.
const (
	formOnlyUIDs = 1 << iota
	formOnlyLengths
)

func (c Column) form() (form int) {
	if c.OnlyUIDs {
		form |= formOnlyUIDs
	}
	if c.OnlyLengths {
		form |= formOnlyLengths
	}
	return form
}

// whole returns the column with complete lists.
func (c Column) whole() Column { return Column{Incarnation: c.Incarnation, Reverse: c.Reverse} }

// columnOfKey returns the column of a key. ok is false if the key does not belong to a graph node.
func columnOfKey(key []byte) (c Column, ok bool) {
	kind := keys.KindOf(key)
	return Column{Incarnation: keys.IncarnationOf(key), Reverse: kind == keys.KindReverse}, kind == keys.KindData || kind == keys.KindReverse
}

// stripeID names the part of a column that belongs to the cache.StripeRows uids from first on.
type stripeID struct {
	Column
	first graph.UID
}

// stripeStart returns the first uid of the stripe that contains uid.
func stripeStart(uid graph.UID) graph.UID { return uid - uid%cache.StripeRows }

// stripe holds the lists of consecutive graph nodes. Commits do not update it, but mark the rows that they change. Readers get these rows,
// and those that are too large, from the cache of lists.
type stripe struct {
	used     atomic.Bool     // it was read since eviction has last passed it
	isLoaded bool            // guarded by stripeCache.mu
	from     graph.Timestamp // readers from this timestamp on may use the rows that have not changed; final when isLoaded is set

	// These fields are final when isLoaded is set.
	lists      cache.Stripe
	large      cache.RowSet // rows that are too large for lists
	hasSkipped bool         // rows are marked as changed because they were too new for the reader that loaded the stripe

	id      stripeID
	changed [cache.StripeRows / 64]atomic.Uint64 // rows that commits have changed since the stripe was registered
	log     stripeLog                            // guarded by stripeCache.mu, or by its read lock together with logMu
	index   int                                  // position in stripeCache.loaded; guarded by stripeCache.mu
}

// maxChangedRows is the number of changed rows above which renewing a stripe is cheaper than reading these rows one by one.
const maxChangedRows = cache.StripeRows / 16

// stripeOverhead is the approximate size of a stripe and its entry in the map, without its lists.
const stripeOverhead = 480

func (s *stripe) bytes() int64 { return stripeOverhead + int64(s.lists.Bytes()) }

func (s *stripe) markChanged(row int) { s.changed[row/64].Or(1 << (row % 64)) }

func (s *stripe) changedRows() (rows cache.RowSet) {
	for i := range rows {
		rows[i] = s.changed[i].Load()
	}
	return rows
}

// hasRow reports whether readers may take the list of a row from s.lists.
func (s *stripe) hasRow(row int) bool {
	return s.changed[row/64].Load()&(1<<(row%64)) == 0 && !s.large.Has(row)
}

// isStale reports whether so many rows have changed that the stripe should be renewed.
func (s *stripe) isStale() bool {
	changed := s.changedRows()
	return changed.Len() > maxChangedRows
}

// use protects the stripe from the next eviction.
func (s *stripe) use() {
	if !s.used.Load() {
		s.used.Store(true)
	}
}
