package cache

import (
	"hash/maphash"
	"runtime"
	"sync"
	"sync/atomic"

	"dragg/graph"
	"dragg/posting/keys"
	"dragg/posting/mvcc"
	"dragg/posting/record"
)

// The cache has several shards per processor. It has at most maxShards, so that a batch finds several of its lists in each
// shard. The number of shards is a power of two.
const (
	maxShards        = 256
	shardsAProcessor = 8
)

// maxQueued is the maximum number of commits that are queued for one list while it is loaded. If there are more, the list is
// not cached.
const maxQueued = 4096

// Cache maps keys to the newest state of their lists. Commits update the states in place. Small lists without recent changes are
// stored in packed form, the others as entries.
//
// If the cache exceeds its limit, it evicts entries by the clock algorithm (Corbató 1968), for which a reader needs only a read
// lock and one write to memory. Packed lists are evicted by segment, except those that were used recently.
type Cache struct {
	seed     maphash.Seed
	maxBytes int64        // negative if the cache holds no lists
	lent     atomic.Int64 // part of maxBytes that the cache must not use
	bytes    atomic.Int64
	source   Source
	shards   []cacheShard
	next     atomic.Uint32 // next shard to evict from
}

type cacheShard struct {
	mu            sync.RWMutex
	packed        arena             // guarded by mu
	entries       map[string]*entry // guarded by mu
	ring          []*entry          // guarded by mu
	clockHand     int               // guarded by mu
	entryBytes    int64             // bytes of the entries in ring; guarded by mu
	reportedBytes int64             // size of the shard when Cache.bytes was last updated; guarded by mu
	// uncachedCommits counts the commits to keys that are not cached, by hash. The counters reveal lists that change often but
	// are not read, so that such lists are rolled up, too.
	uncachedCommits [256]uint16 // guarded by mu

	hits, misses atomic.Int64
}

// New returns a cache of at most maxBytes bytes that reads missing lists from src. If maxBytes is negative, it holds no lists.
func New(maxBytes int64, src Source) *Cache {
	n := 1
	for n < maxShards && n < shardsAProcessor*runtime.GOMAXPROCS(0) {
		n *= 2
	}
	c := &Cache{seed: maphash.MakeSeed(), maxBytes: maxBytes, source: src, shards: make([]cacheShard, n)}
	for i := range c.shards {
		c.shards[i].entries = make(map[string]*entry)
	}
	return c
}

func (c *Cache) hash(key []byte) uint64 { return maphash.Bytes(c.seed, key) }

// shardOf returns the shard of keys with hash h.
func (c *Cache) shardOf(h uint64) *cacheShard { return &c.shards[c.shardAt(h)] }

func (c *Cache) shardAt(h uint64) int { return int(h & uint64(len(c.shards)-1)) }

// find returns the list of key, either packed or as an entry. Both are nil if the cache does not hold it.
func (c *Cache) find(key []byte) (packed, *entry) {
	h := c.hash(key)
	sh := c.shardOf(h)
	sh.mu.RLock()
	p, e := sh.find(h, key)
	if p != nil {
		p.mark()
	}
	sh.mu.RUnlock()
	switch {
	case p != nil:
		sh.hits.Add(1)
	case e != nil:
		sh.hits.Add(1)
		e.use()
	default:
		sh.misses.Add(1)
	}
	return p, e
}

// find is like Cache.find within the shard. The caller holds mu.
func (sh *cacheShard) find(h uint64, key []byte) (packed, *entry) {
	if p := sh.packed.find(h, key); p != nil {
		return p, nil
	}
	return nil, sh.entries[string(key)]
}

// claim is like find, but adds a new entry if the cache does not hold the list. If claimed is true, the caller must load the
// entry.
func (c *Cache) claim(key []byte) (p packed, e *entry, claimed bool) {
	h := c.hash(key)
	sh := c.shardOf(h)
	sh.mu.Lock()
	defer sh.mu.Unlock()
	if p, e := sh.find(h, key); p != nil || e != nil {
		return p, e, false
	}
	e = &entry{key: string(key), ringIndex: -1}
	loaded := make(chan struct{})
	e.loaded.Store(&loaded)
	e.mu.loading = true
	sh.entries[e.key] = e
	return nil, e, true
}

// finishLoad ends the load of an entry for a reader at ts. st is the state found on disk, or nil after an error. It returns the
// current state of the list and reports whether the list stays in the cache. A small list that has not changed since ts is packed.
// Readers at timestamps before its last change then read it from disk, which is rare.
func (c *Cache) finishLoad(e *entry, st *mvcc.State, ch mvcc.DeltaChain, oldest, ts graph.Timestamp) (*mvcc.State, bool) {
	h := c.hash([]byte(e.key))
	sh := c.shardOf(h)
	sh.mu.Lock()
	e.mu.Lock()
	e.mu.loading = false
	ok := st != nil && !e.mu.invalid
	for _, q := range e.mu.queued {
		if !ok {
			break
		}
		switch {
		case q.ts > st.Last:
			r, err := record.Decode(q.rec)
			if ok = err == nil; ok {
				st, ch = st.Push(&r, q.ts, oldest), ch.Add(&r)
			}
		case q.ts < st.Last:
			ok = false // replay of an older commit: the state on disk is newer
		}
	}
	e.mu.queued = nil
	e.mu.deltas = ch
	e.mu.invalid = !ok
	if ok {
		e.state.Store(st)
	}
	switch {
	case !ok:
		sh.remove(e)
	case sh.entries[e.key] == e && !sh.pack(h, e, max(oldest, ts)):
		sh.addToRing(e, entrySize(e, st))
	}
	e.mu.Unlock()
	c.updateSize(sh)
	sh.mu.Unlock()
	close(*e.loaded.Swap(nil)) // wakes the readers that wait in entry.await
	c.shrink()
	return st, ok
}

// pack replaces an entry by a packed list if the list is small and has not changed since ts. The caller holds the mutexes of the
// shard and of the entry.
func (sh *cacheShard) pack(h uint64, e *entry, ts graph.Timestamp) bool {
	st := packable(e.state.Load(), e.key, ts)
	if st == nil {
		return false
	}
	sh.remove(e)
	e.mu.invalid = true
	if p := sh.packed.put(h, e.key, st, e.mu.deltas); e.used.Load() {
		p.mark()
	}
	return true
}

// addToRing adds an entry to the ring of entries over which the clock hand moves.
func (sh *cacheShard) addToRing(e *entry, bytes int64) {
	e.ringIndex = len(sh.ring)
	sh.ring = append(sh.ring, e)
	e.bytes = bytes
	sh.entryBytes += bytes
}

// updateSize closes large gaps between packed lists and updates Cache.bytes. The caller holds the shard's mu.
func (c *Cache) updateSize(sh *cacheShard) {
	sh.packed.compact(c.hash)
	now := sh.entryBytes + sh.packed.bytes()
	c.bytes.Add(now - sh.reportedBytes)
	sh.reportedBytes = now
}

// Apply adds a committed record to the list of key if the cache holds it. oldest is the timestamp below which no reader is
// open.
func (c *Cache) Apply(key []byte, ts graph.Timestamp, rec []byte, oldest graph.Timestamp) error {
	needsRollup, err := c.update(key, ts, rec, oldest)
	if needsRollup {
		c.source.RollupDue(string(key))
	}
	return err
}

// update is like Apply, but does not request a rollup. needsRollup reports that the list needs one.
func (c *Cache) update(key []byte, ts graph.Timestamp, rec []byte, oldest graph.Timestamp) (needsRollup bool, err error) {
	h := c.hash(key)
	sh := c.shardOf(h)
	for {
		sh.mu.RLock()
		p, e := sh.find(h, key)
		sh.mu.RUnlock()
		if p != nil {
			e = c.unpack(h, key)
		}
		if e == nil {
			return !record.IsComplete(rec) && sh.countUncached(h), nil
		}
		needsRollup, retired, err := c.push(h, e, ts, rec, oldest)
		if !retired {
			return needsRollup, err
		}
	}
}

// unpack replaces the packed list of key by an entry and returns the entry. It returns nil if the cache no longer holds the
// list.
func (c *Cache) unpack(h uint64, key []byte) *entry {
	sh := c.shardOf(h)
	sh.mu.Lock()
	defer sh.mu.Unlock()
	p, e := sh.find(h, key)
	if p == nil {
		return e
	}
	st := p.unpack()
	e = &entry{key: string(key)}
	e.state.Store(st)
	e.used.Store(p.unmark())
	e.mu.deltas = p.chain()
	sh.packed.remove(h, key)
	sh.entries[e.key] = e
	sh.addToRing(e, entrySize(e, st))
	c.updateSize(sh)
	return e
}

// push adds a committed record to an entry. needsRollup reports that the list needs a rollup. retired reports that the entry has left the
// cache, so that the caller must look up the key again.
func (c *Cache) push(h uint64, e *entry, ts graph.Timestamp, rec []byte, oldest graph.Timestamp) (needsRollup, retired bool, err error) {
	sh := c.shardOf(h)
	e.mu.Lock()
	if e.mu.loading {
		if e.mu.queued = append(e.mu.queued, commit{ts, rec}); len(e.mu.queued) > maxQueued {
			e.mu.invalid, e.mu.queued = true, nil
		}
		e.mu.Unlock()
		return false, false, nil
	}
	st := e.state.Load()
	switch {
	case e.mu.invalid:
		e.mu.Unlock()
		return false, true, nil
	case ts == st.Last:
		e.mu.Unlock()
		return false, false, nil
	case ts < st.Last: // replay of an older commit: the next reader loads the list from disk
		e.mu.Unlock()
		c.Evict([]byte(e.key))
		return false, false, nil
	}
	r, err := record.Decode(rec)
	if err != nil {
		e.mu.Unlock()
		return false, false, err
	}
	st = st.Push(&r, ts, oldest)
	e.state.Store(st)
	e.mu.changed = true
	e.mu.deltas = e.mu.deltas.Add(&r)
	needsRollup = e.mu.deltas.NeedsRollup(st.Elements)
	e.mu.Unlock()
	sh.mu.Lock()
	if e.ringIndex >= 0 {
		bytes := entrySize(e, st)
		sh.entryBytes += bytes - e.bytes
		e.bytes = bytes
	}
	for range sweepSteps {
		c.sweep(sh)
	}
	c.updateSize(sh)
	sh.mu.Unlock()
	c.shrink()
	return needsRollup, false, nil
}

// sweepSteps is the number of entries that each change of a list tries to pack. A change unpacks at most one list, and a small entry is
// packed at the second try, so such entries do not accumulate.
const sweepSteps = 3

// sweep packs the entry under the clock hand if it has not changed since the hand last passed. It does not try again to pack an
// unchanged entry that was too large, because each attempt merges the list. The caller holds the shard's mu.
func (c *Cache) sweep(sh *cacheShard) {
	if len(sh.ring) == 0 {
		return
	}
	if sh.clockHand >= len(sh.ring) {
		sh.clockHand = 0
	}
	e := sh.ring[sh.clockHand]
	e.mu.Lock()
	if e.mu.changed || e.mu.tooLarge || !sh.pack(c.hash([]byte(e.key)), e, graph.MaxTimestamp) {
		e.mu.tooLarge = !e.mu.changed
		e.mu.changed = false
		sh.clockHand++
	}
	e.mu.Unlock()
}

// RolledUp records that a rollup has merged some changes of a key, so that they no longer count as unmerged.
func (c *Cache) RolledUp(key []byte, rolled mvcc.DeltaChain) {
	h := c.hash(key)
	sh := c.shardOf(h)
	sh.mu.Lock()
	defer sh.mu.Unlock()
	p, e := sh.find(h, key)
	if p != nil {
		p.rolledUp(rolled)
	}
	if e != nil {
		e.mu.Lock()
		e.mu.deltas = e.mu.deltas.Without(rolled)
		e.mu.Unlock()
	}
}

// Evict removes the list of a key, so that the next reader loads it from disk. A list that is being loaded will not be cached.
func (c *Cache) Evict(key []byte) {
	h := c.hash(key)
	sh := c.shardOf(h)
	sh.mu.Lock()
	defer sh.mu.Unlock()
	p, e := sh.find(h, key)
	if p != nil {
		sh.packed.remove(h, key)
	}
	if e != nil {
		sh.invalidate(e)
	}
	c.updateSize(sh)
}

// EvictCopy removes all lists of a tablet copy.
func (c *Cache) EvictCopy(inc graph.Incarnation) {
	c.removeWhere(func(key []byte) bool { return keys.IncarnationOf(key) == inc })
}

// Clear removes all lists.
func (c *Cache) Clear() { c.removeWhere(func([]byte) bool { return true }) }

func (c *Cache) removeWhere(match func(key []byte) bool) {
	for i := range c.shards {
		sh := &c.shards[i]
		sh.mu.Lock()
		for key, e := range sh.entries {
			if match([]byte(key)) {
				sh.invalidate(e)
			}
		}
		sh.packed.removeWhere(match)
		c.updateSize(sh)
		sh.mu.Unlock()
	}
}

// Stats returns the number of cached lists, the bytes of the cache, and the numbers of hits and misses.
func (c *Cache) Stats() (lists int, bytes, hits, misses int64) {
	for i := range c.shards {
		sh := &c.shards[i]
		sh.mu.RLock()
		lists += len(sh.entries) + sh.packed.len()
		sh.mu.RUnlock()
		hits, misses = hits+sh.hits.Load(), misses+sh.misses.Load()
	}
	return lists, c.bytes.Load(), hits, misses
}

// invalidate removes an entry and marks it as unusable, even while it is being loaded. The caller holds the shard's mu.
func (sh *cacheShard) invalidate(e *entry) {
	e.mu.Lock()
	e.mu.invalid = true
	e.mu.Unlock()
	sh.remove(e)
}

// remove removes e from the map and the ring. The caller holds the shard's mu.
func (sh *cacheShard) remove(e *entry) {
	if sh.entries[e.key] == e {
		delete(sh.entries, e.key)
	}
	if e.ringIndex < 0 {
		return
	}
	last := len(sh.ring) - 1
	sh.ring[e.ringIndex] = sh.ring[last]
	sh.ring[e.ringIndex].ringIndex = e.ringIndex
	sh.ring[last] = nil
	sh.ring = sh.ring[:last]
	sh.entryBytes -= e.bytes
	e.ringIndex = -1
}

// shrink evicts lists, shard by shard, until the cache is within its limit. Lists that were not used recently go first.
func (c *Cache) shrink() {
	for tries := 0; c.bytes.Load() > c.limit() && tries < 2*len(c.shards); tries++ {
		sh := c.shardOf(uint64(c.next.Add(1)))
		sh.mu.Lock()
		before := sh.reportedBytes
		if sh.entryBytes > sh.packed.bytes() {
			sh.evictEntry()
		} else {
			sh.packed.evict(c.hash)
		}
		if c.updateSize(sh); sh.reportedBytes < before {
			tries = 0
		}
		sh.mu.Unlock()
	}
}

// evictEntry removes the next entry that is not marked as used, and clears the marks of the entries before it. The caller holds the
// shard's mu.
func (sh *cacheShard) evictEntry() {
	for steps := 2 * len(sh.ring); steps > 0 && len(sh.ring) > 0; steps-- {
		if sh.clockHand >= len(sh.ring) {
			sh.clockHand = 0
		}
		e := sh.ring[sh.clockHand]
		if e.used.Swap(false) {
			sh.clockHand++
			continue
		}
		sh.invalidate(e)
		return
	}
}

// countUncached counts a commit to a key that is not cached. It returns true for about every 256th commit. The number of unmerged
// changes of such a key is unknown, so the caller then requests a rollup.
func (sh *cacheShard) countUncached(h uint64) bool {
	const often = 256
	sh.mu.Lock()
	defer sh.mu.Unlock()
	n := &sh.uncachedCommits[h>>56]
	if *n++; *n < often {
		return false
	}
	*n = 0
	return true
}
