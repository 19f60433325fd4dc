package posting

import (
	"log/slog"
	"sync"
	"sync/atomic"

	"dragg/graph"
	"dragg/posting/cache"
	"dragg/posting/keys"
	"dragg/posting/mvcc"
	"dragg/storage"
)

// Config configures a Store. The zero Config is valid.
type Config struct {
	// CacheBytes is the maximum memory of cached lists; default 64 MiB. If it is negative, lists are not cached.
	// Stripes take up to half as much again, and can borrow three quarters of it.
	CacheBytes int64
	// VectorBytes is the maximum memory of the vector indexes; default half of CacheBytes.
	VectorBytes int64
	// SplitBytes is the stored size above which a rollup splits a list into parts; default 512 KiB.
	SplitBytes int
	// OldestReader returns the timestamp below which no readers are expected. Lists are merged and rolled up to this timestamp. A
	// reader below it still gets correct results, but is slower, because it reads from disk.
	//
	// The timestamp must not exceed the watermark, or the timestamp of an unfinished index build. If OldestReader is nil, there
	// are no rollups, and cached lists keep old versions for longer.
	OldestReader func() graph.Timestamp
	// RollupsPerSecond limits the background rollups; default 2000.
	RollupsPerSecond int
	// Logger receives the messages of background work; default: they are discarded.
	Logger *slog.Logger
}

func (c Config) withDefaults() Config {
	if c.CacheBytes == 0 {
		c.CacheBytes = 64 << 20
	}
	if c.VectorBytes <= 0 {
		c.VectorBytes = c.CacheBytes / 2
	}
	if c.SplitBytes <= 0 {
		c.SplitBytes = 512 << 10
	}
	if c.RollupsPerSecond <= 0 {
		c.RollupsPerSecond = 2000
	}
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
	return c
}

// Store holds the posting lists of one replica in an engine, with a cache that commits update in place. All methods may be
// called concurrently.
type Store struct {
	engine storage.Engine
	cfg    Config
	cache  *cache.Cache
	queue  *workQueue[string] // keys that need a rollup

	keySets *keySets
	gaps    *gaps
	vectors *vectorIndexes
	stripes *stripeCache

	plainLists plainLists

	discardTs atomic.Uint64 // timestamp of SetDiscardTs

	mu struct { // guards the fields below; held during a rollup
		sync.Mutex
		retired map[graph.Incarnation]bool
		builds  map[graph.Timestamp]int // number of running index builds by their timestamp
	}
}

// NewStore returns a store that uses engine. The caller must close the engine after the last use of the store.
func NewStore(engine storage.Engine, cfg Config) *Store {
	s := &Store{engine: engine, cfg: cfg.withDefaults(), keySets: newKeySets(), gaps: newGaps()}
	s.cache = cache.New(s.cfg.CacheBytes, cacheSource{s})
	s.vectors = newVectorIndexes(s.cfg.VectorBytes)
	s.stripes = newStripeCache(max(s.cfg.CacheBytes/2, 0), s.cache)
	s.queue = newWorkQueue[string]()
	s.mu.retired = make(map[graph.Incarnation]bool)
	s.mu.builds = make(map[graph.Timestamp]int)
	return s
}

// SetDiscardTs allows the engine to discard obsolete versions below ts, and rollups to delete empty lists. From now on, there
// must be no reader below ts, including replays of commits: ts must not exceed the last durable commit. It must never decrease.
func (s *Store) SetDiscardTs(ts graph.Timestamp) {
	s.discardTs.Store(uint64(ts))
	s.engine.SetDiscardTs(ts)
	s.queue.notify() // gaps may be due
}

// RetireCopy removes the lists of a tablet copy from the cache and stops rollups of its keys, so that the caller may delete
// them. There must be no later commits to the copy.
func (s *Store) RetireCopy(inc graph.Incarnation) {
	s.mu.Lock()
	s.mu.retired[inc] = true
	s.mu.Unlock()
	s.EvictCopy(inc)
}

// EvictCopy removes the lists of a tablet copy from the cache. It must be called after its keys were written directly to the
// engine.
func (s *Store) EvictCopy(inc graph.Incarnation) {
	s.cache.EvictCopy(inc)
	s.keySets.dropIncarnation(inc)
	s.gaps.drop(inc)
	s.vectors.drop(inc)
	s.stripes.drop(inc)
}

// CacheStats returns the number and the size of the cached lists, and the numbers of cache hits and misses. The hits include the lists
// that [View.RowBatch] has found in stripes.
func (s *Store) CacheStats() (lists int, bytes, hits, misses int64) {
	lists, bytes, hits, misses = s.cache.Stats()
	return lists, bytes, hits + s.stripes.hits.Load(), misses
}

// StripeBytes returns the size of the stripes in memory.
func (s *Store) StripeBytes() int64 { return s.stripes.size() }

// oldest returns the timestamp below which no reader is open, or 0 if it is unknown.
func (s *Store) oldest() graph.Timestamp {
	if s.cfg.OldestReader == nil {
		return 0
	}
	return s.cfg.OldestReader()
}

// DiskBytes returns the approximate size of a tablet copy on disk.
func (s *Store) DiskBytes(inc graph.Incarnation) int64 { return s.engine.Size(keys.Prefix(inc)) }

// cacheSource reads lists for the cache.
type cacheSource struct{ s *Store }

func (c cacheSource) ReadState(key []byte, ts graph.Timestamp) (*mvcc.State, mvcc.DeltaChain, error) {
	return c.s.readState(key, ts)
}

func (c cacheSource) Oldest() graph.Timestamp { return c.s.oldest() }
func (c cacheSource) RollupDue(key string)    { c.s.queue.add(key) }
