package posting

import (
	"sync"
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

// stripeID names the part of a column that belongs to the cache.StripeRows uids from first on.
type stripeID struct {
	Column
	first graph.UID
}

// stripeStart returns the first uid of the stripe that contains uid.
func stripeStart(uid graph.UID) graph.UID { return uid - uid%cache.StripeRows }

// stripe holds the lists of consecutive graph nodes for scans. Commits do not update it, but mark the rows that they change. Readers get
// these rows, and those that are too large, from the cache of lists.
type stripe struct {
	id      stripeID
	changed [cache.StripeRows / 64]atomic.Uint64 // rows that commits have changed since the stripe was registered
	used    atomic.Bool                          // it was read since eviction has last passed it

	// These fields are final when isLoaded is set.
	lists    cache.Stripe
	large    cache.RowSet    // rows that are too large for lists
	from     graph.Timestamp // readers from this timestamp on may use the rows that have not changed
	isLoaded bool            // guarded by stripeCache.mu
}

// maxChangedRows is the number of changed rows above which reading a stripe again is cheaper than reading these rows one by one.
const maxChangedRows = cache.StripeRows / 16

// stripeOverhead is the approximate size of a stripe and its entry in the map, without its lists.
const stripeOverhead = 400

func (s *stripe) bytes() int64 { return stripeOverhead + int64(s.lists.Bytes()) }

func (s *stripe) markChanged(row int) { s.changed[row/64].Or(1 << (row % 64)) }

func (s *stripe) changedRows() (rows cache.RowSet) {
	for i := range rows {
		rows[i] = s.changed[i].Load()
	}
	return rows
}

// stripeCache holds stripes in memory of their own, so that scans do not evict the lists that other queries need.
//
// A stripe is registered before its lists are read from the engine, and a commit marks its rows after it has written to the engine. So a
// stripe either contains a commit, or has its mark before a reader of the commit may start.
type stripeCache struct {
	active   atomic.Bool // set once the first stripe is registered; until then, commits skip the lookup
	maxBytes int64

	mu    sync.RWMutex
	byID  map[stripeID]*stripe // guarded by mu
	bytes int64                // size of the loaded stripes; guarded by mu
}

func newStripeCache(maxBytes int64) *stripeCache {
	return &stripeCache{maxBytes: maxBytes, byID: map[stripeID]*stripe{}}
}

// find returns a stripe that is useful to a reader at ts, or nil.
func (c *stripeCache) find(id stripeID, ts graph.Timestamp) *stripe {
	c.mu.RLock()
	defer c.mu.RUnlock()
	s := c.findExactly(id, ts)
	if s == nil && id.OnlyLengths {
		id.OnlyLengths = false
		return c.findExactly(id, ts)
	}
	return s
}

// findExactly is like find, but returns no stripe that has more than id needs. The caller holds mu.
func (c *stripeCache) findExactly(id stripeID, ts graph.Timestamp) *stripe {
	s := c.byID[id]
	if s == nil || !s.isLoaded || ts < s.from {
		return nil
	}
	if changed := s.changedRows(); changed.Len() > maxChangedRows {
		return nil
	}
	s.used.Store(true)
	return s
}

// register returns an empty stripe, which replaces any other with its id. The caller must load it, and call finish.
func (c *stripeCache) register(id stripeID) *stripe {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.active.Store(true)
	c.remove(id)
	s := &stripe{id: id}
	c.byID[id] = s
	return s
}

// finish makes a stripe available to other readers, or removes it if its load has failed.
func (c *stripeCache) finish(s *stripe, ok bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case c.byID[s.id] != s: // it has missed the marks of commits since it was removed
	case !ok:
		c.remove(s.id)
	default:
		s.isLoaded = true
		c.bytes += s.bytes()
		c.shrink()
	}
}

// shrink evicts stripes in random order, first those that were not used recently. If it evicted the oldest ones, a repeated scan that is
// slightly larger than the cache would find nothing in it. The caller holds mu.
func (c *stripeCache) shrink() {
	for isSecondPass := false; c.bytes > c.maxBytes; isSecondPass = true {
		for id, s := range c.byID {
			if s.isLoaded && (!s.used.Swap(false) || isSecondPass) {
				if c.remove(id); c.bytes <= c.maxBytes {
					return
				}
			}
		}
	}
}

// remove removes a stripe. The caller holds mu.
func (c *stripeCache) remove(id stripeID) {
	if s := c.byID[id]; s != nil && s.isLoaded {
		c.bytes -= s.bytes()
	}
	delete(c.byID, id)
}

// markChanged records that a key was written to the engine.
func (c *stripeCache) markChanged(key []byte) {
	kind := keys.KindOf(key)
	if !c.active.Load() || kind != keys.KindData && kind != keys.KindReverse {
		return
	}
	uid := keys.UID(key)
	id := stripeID{Column{Incarnation: keys.IncarnationOf(key), Reverse: kind == keys.KindReverse}, stripeStart(uid)}
	c.mu.RLock()
	defer c.mu.RUnlock()
	for form := range 4 {
		id.OnlyUIDs, id.OnlyLengths = form&1 != 0, form&2 != 0
		if s := c.byID[id]; s != nil {
			s.markChanged(int(uid - id.first))
		}
	}
}

// drop removes the stripes of a tablet copy.
func (c *stripeCache) drop(inc graph.Incarnation) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for id := range c.byID {
		if id.Incarnation == inc {
			c.remove(id)
		}
	}
}

func (c *stripeCache) dropAll() {
	c.mu.Lock()
	defer c.mu.Unlock()
	clear(c.byID)
	c.bytes = 0
}

func (c *stripeCache) size() int64 {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return c.bytes
}
