package posting

import (
	"math/rand/v2"
	"sync"
	"sync/atomic"

	"dragg/graph"
	"dragg/posting/cache"
	"dragg/posting/keys"
	"dragg/storage"
)

// stripeCache holds stripes in memory of their own, so that scans do not evict the lists that other queries need.
//
// A stripe is registered before its lists are read from the engine, and a commit marks its rows after it has written to the engine. So a
// stripe either contains a commit, or has its mark before a reader of the commit may start.
type stripeCache struct {
	active   atomic.Bool  // set once the first column is added; until then, commits and readers skip the lookup
	ownBytes int64        // memory that the stripes may always use
	lender   *cache.Cache // lends them more; see stripe_loan.go
	missed   missedStripes
	requests *workQueue[stripeRequest]

	mu      sync.RWMutex
	columns map[Column]*columnStripes // by Column.whole; guarded by mu
	loaded  []*stripe                 // in no order; guarded by mu
	bytes   int64                     // size of the loaded stripes; guarded by mu

	logMu    sync.Mutex   // guards the logs of the stripes while mu is only locked for reading; acquired after mu
	logBytes atomic.Int64 // size of these logs
	hits     atomic.Int64 // lists that findRows has found
}

// columnStripes has the registered stripes of a column.
type columnStripes struct {
	byStart [forms]map[graph.UID]*stripe // by Column.form; guarded by stripeCache.mu
	misses  atomic.Int64                 // lists that were read from disk; negative while no stripes of the column are to be warmed
}

// get returns the stripe that begins with first, if it is registered in the form, or else with more than the lengths of its lists.
func (c *columnStripes) get(form int, first graph.UID) *stripe {
	if s := c.byStart[form][first]; s != nil || form&formOnlyLengths == 0 {
		return s
	}
	return c.byStart[form&^formOnlyLengths][first]
}

func newStripeCache(ownBytes int64, lender *cache.Cache) *stripeCache {
	return &stripeCache{
		ownBytes: ownBytes, lender: lender, missed: make(missedStripes, 1+2*ownBytes/minGhostBytes),
		columns: map[Column]*columnStripes{}, requests: newWorkQueue[stripeRequest](),
	}
}

// find returns a stripe that is useful to a scan at ts, or nil.
func (c *stripeCache) find(id stripeID, ts graph.Timestamp) *stripe {
	c.mu.RLock()
	defer c.mu.RUnlock()
	column := c.columns[id.whole()]
	if column == nil {
		return nil
	}
	for _, form := range [...]int{id.form(), id.form() &^ formOnlyLengths} {
		if s := column.byStart[form][id.first]; s != nil && s.isLoaded && ts >= s.from && !s.isStale() {
			s.use()
			return s
		}
	}
	return nil
}

// findRows looks up the graph nodes of b with the indexes in [from, to), and returns the number of lists that it has found.
func (c *stripeCache) findRows(b *Batch, from, to int) (n int) {
	if !c.active.Load() {
		return 0
	}
	c.mu.RLock()
	defer c.mu.RUnlock()
	column, form := c.columns[b.column.whole()], b.column.form()
	if column == nil {
		return 0
	}
	var stripes [MaxBatchLists]*stripe
	var found [MaxBatchLists]*cache.Stripe
	for i := from; i < to; i++ { // a loop of its own, so that the processor overlaps the memory accesses of the next one
		stripes[i] = column.get(form, stripeStart(b.nodes[i]))
	}
	for i := from; i < to; i++ {
		s := stripes[i]
		if s == nil || !s.isLoaded || b.v.ts < s.from {
			continue
		}
		if row := int(b.nodes[i] % cache.StripeRows); s.hasRow(row) {
			s.use()
			b.inStripe.add(i)
			found[i] = &s.lists
			n++
		} else if s.isStale() {
			b.inStale.add(i)
		}
	}
	if n > 0 {
		cache.GetRows(found[from:to], b.nodes[from:to], b.lists[from:to])
		c.hits.Add(int64(n))
	}
	return n
}

// findMergeable returns the column of the stripe that serves readers of id, if it is stale and its log can renew it for a reader at ts.
func (c *stripeCache) findMergeable(id stripeID, ts graph.Timestamp) (_ Column, ok bool) {
	c.mu.RLock()
	defer c.mu.RUnlock()
	c.logMu.Lock()
	defer c.logMu.Unlock()
	if column := c.columns[id.whole()]; column != nil {
		if s := column.get(id.form(), id.first); s != nil && s.isMergeable(ts) && s.isStale() {
			return s.id.Column, true
		}
	}
	return Column{}, false
}

// column returns the stripes of a column, which it adds if necessary. The caller holds mu.
func (c *stripeCache) column(of Column) *columnStripes {
	column := c.columns[of.whole()]
	if column == nil {
		column = new(columnStripes)
		c.columns[of.whole()] = column
		c.active.Store(true)
	}
	return column
}

// register returns the load of an empty stripe for a reader at ts. The stripe replaces any other with its id. The caller must fill it, and
// call finish.
func (c *stripeCache) register(id stripeID, ts graph.Timestamp) stripeLoad {
	c.mu.Lock()
	defer c.mu.Unlock()
	byStart := &c.column(id.Column).byStart[id.form()]
	load := stripeLoad{stripe: &stripe{id: id, log: stripeLog{isLost: id.OnlyLengths}}}
	if old := (*byStart)[id.first]; old != nil {
		if old.isMergeable(ts) {
			load.base, load.changes = old, old.log
		}
		load.used.Store(old.used.Load())
		c.remove(old)
	}
	if *byStart == nil {
		*byStart = map[graph.UID]*stripe{}
	}
	(*byStart)[id.first] = load.stripe
	return load
}

// finish makes a stripe available to other readers, or removes it if its load has failed.
func (c *stripeCache) finish(s *stripe, ok bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case !c.isRegistered(s): // it has missed the marks of commits since it was removed
	case !ok:
		c.remove(s)
	default:
		s.isLoaded, s.index = true, len(c.loaded)
		c.loaded = append(c.loaded, s)
		c.bytes += s.bytes()
		c.shrink()
	}
}

// isRegistered reports whether commits mark the rows of s. The caller holds mu.
func (c *stripeCache) isRegistered(s *stripe) bool {
	column := c.columns[s.id.whole()]
	return column != nil && column.byStart[s.id.form()][s.id.first] == s
}

// shrink evicts stripes in random order, first those that were not used recently. If it evicted the oldest ones, a repeated scan that is
// slightly larger than the cache would find nothing in it. The caller holds mu.
func (c *stripeCache) shrink() {
	for c.usedBytes() > c.limit() && len(c.loaded) > 0 {
		if s := c.loaded[rand.IntN(len(c.loaded))]; !s.used.Swap(false) {
			c.remove(s)
		}
	}
}

// remove removes a registered stripe. The caller holds mu.
func (c *stripeCache) remove(s *stripe) {
	delete(c.columns[s.id.whole()].byStart[s.id.form()], s.id.first)
	c.loseLog(s)
	if !s.isLoaded {
		return
	}
	c.bytes -= s.bytes()
	last := len(c.loaded) - 1
	c.loaded[s.index], c.loaded[last].index = c.loaded[last], s.index
	c.loaded[last] = nil
	c.loaded = c.loaded[:last]
}

// recordCommit records that a commit has written op to the engine.
func (c *stripeCache) recordCommit(op *storage.Op) {
	c.markRow(op.Key, func(s *stripe, row int) { c.appendLog(s, row, op) })
}

// markChanged records that a key was written to the engine, but not by a commit.
func (c *stripeCache) markChanged(key []byte) {
	c.markRow(key, func(s *stripe, _ int) { c.loseLog(s) })
}

// markRow marks the row of a key in all stripes that have it, and calls updateLog for each of them.
func (c *stripeCache) markRow(key []byte, updateLog func(s *stripe, row int)) {
	of, ok := columnOfKey(key)
	if !ok || !c.active.Load() {
		return
	}
	c.mu.RLock()
	defer c.mu.RUnlock()
	column, uid := c.columns[of], keys.UID(key)
	if column == nil {
		return
	}
	for _, byStart := range column.byStart {
		if s := byStart[stripeStart(uid)]; s != nil {
			s.markChanged(int(uid % cache.StripeRows))
			c.logMu.Lock()
			updateLog(s, int(uid%cache.StripeRows))
			c.logMu.Unlock()
		}
	}
}

// drop removes the stripes of a tablet copy.
func (c *stripeCache) drop(inc graph.Incarnation) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.removeColumn(Column{Incarnation: inc})
	c.removeColumn(Column{Incarnation: inc, Reverse: true})
}

func (c *stripeCache) dropAll() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for of := range c.columns {
		c.removeColumn(of)
	}
}

// removeColumn removes a whole column. The caller holds mu.
func (c *stripeCache) removeColumn(of Column) {
	column := c.columns[of]
	if column == nil {
		return
	}
	for _, byStart := range column.byStart {
		for _, s := range byStart {
			c.remove(s)
		}
	}
	delete(c.columns, of)
}

// size returns the memory of the stripes and their logs.
func (c *stripeCache) size() int64 {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return c.usedBytes()
}

// usedBytes is like size. The caller holds mu.
func (c *stripeCache) usedBytes() int64 { return c.bytes + c.logBytes.Load() }
