package posting

import (
	"cmp"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/google/btree"

	"dragg/graph"
	"dragg/posting/keys"
	"dragg/posting/record"
	"dragg/storage"
)

// Limits of gaps.
const (
	// minGapKeys is the number of consecutive empty lists that cost more than a seek.
	minGapKeys = 8
	// maxGaps is the maximum number of gaps of a store. Beyond it, the smaller half is removed.
	maxGaps = 1 << 15
	// maxRecentGaps is the maximum number of adjacent gaps that stay separate for the sake of older readers.
	maxRecentGaps = 256
)

// gap is a range of keys whose lists are all empty for every reader at or above since. Such keys belong to former values and deleted graph
// nodes. They stay on disk while older snapshots are readable, and there can be many more of them than of the others, as in a queue.
type gap struct {
	from, to string // to is exclusive
	since    graph.Timestamp
	// keys is the approximate number of stored keys. They are all between first and last, which are empty if there is none.
	keys        int
	first, last string
	// sweepAt is the horizon at which the keys should be deleted, or 0 if that was done.
	sweepAt graph.Timestamp
}

// join returns the union of g and the gap that begins at its end.
func (g gap) join(next gap) gap {
	g.to, g.since, g.keys = next.to, max(g.since, next.since), g.keys+next.keys
	if g.first == "" {
		g.first = next.first
	}
	g.last = max(g.last, next.last)
	if g.sweepAt == 0 || next.sweepAt != 0 && next.sweepAt < g.sweepAt {
		g.sweepAt = next.sweepAt
	}
	return g
}

// gaps holds the gaps that readers have found, so that later readers skip them. Commits split the gaps that contain their keys.
type gaps struct {
	active  atomic.Bool  // set by the first check; until then, readers and commits skip the lookup
	minKeys atomic.Int64 // number of empty lists from which a new gap is worth its memory

	mu     sync.RWMutex
	tree   *btree.BTreeG[gap] // disjoint gaps by their beginning; guarded by mu
	checks []*gapCheck        // guarded by mu
}

// gapCheck is a range whose keys are being read to find gaps. Its fields are guarded by gaps.mu.
type gapCheck struct {
	from, to  string
	written   []string // keys that commits have written in the meantime
	isInvalid bool
}

func newGaps() *gaps {
	gs := &gaps{tree: btree.NewG(16, func(a, b gap) bool { return a.from < b.from })}
	gs.minKeys.Store(minGapKeys)
	return gs
}

// before returns the last gap that begins before bound, or with orAt at it. The caller holds mu.
func (gs *gaps) before(bound string, orAt bool) (found gap, ok bool) {
	gs.tree.DescendLessOrEqual(gap{from: bound}, func(g gap) bool {
		if g.from < bound || orAt {
			found, ok = g, true
		}
		return !ok
	})
	return found, ok
}

// follow moves a bound between two keys up or down over the adjacent gaps that a reader at ts may skip. It returns the new bound, the
// number of skipped keys, and the bound at which the next gap begins in this direction, or "" if there is none.
func (gs *gaps) follow(bound string, ts graph.Timestamp, down bool) (end string, skipped int, next string) {
	gs.mu.RLock()
	defer gs.mu.RUnlock()
	for {
		g, ok := gs.before(bound, !down)
		touches := ok && (g.to > bound || down && g.to == bound)
		switch {
		case touches && g.since <= ts && down:
			bound, skipped = g.from, skipped+g.keys
		case touches && g.since <= ts:
			bound, skipped = g.to, skipped+g.keys
		case touches && down:
			return bound, skipped, g.from
		case down:
			return bound, skipped, g.to
		default:
			gs.tree.AscendGreaterOrEqual(gap{from: bound + "\x00"}, func(g gap) bool {
				next = g.from
				return false
			})
			return bound, skipped, next
		}
	}
}

// recordWrites removes the keys that may have got an element from their gaps. The engine and the cache must already have the changes.
func (gs *gaps) recordWrites(ops []storage.Op) {
	if !gs.active.Load() {
		return
	}
	gs.mu.Lock()
	defer gs.mu.Unlock()
	for i := range ops {
		if op := &ops[i]; record.AddsElement(op.Value) || record.IsPart(op.Value) {
			key := string(op.Key)
			for _, c := range gs.checks {
				if c.from <= key && key < c.to {
					c.written = append(c.written, key)
				}
			}
			gs.split(key)
		}
	}
	gs.shrink()
}

// split removes a key from the gap that contains it. The caller holds mu.
func (gs *gaps) split(key string) {
	g, ok := gs.before(key, true)
	if !ok || g.to <= key {
		return
	}
	gs.tree.Delete(g)
	low, high := g, g
	low.to, low.last, high.from, high.first = key, min(g.last, key), key+"\x00", max(g.first, key)
	hasLow, hasHigh := g.first != "" && g.first < key, g.last > key
	if hasLow && hasHigh {
		low.keys, high.keys = g.keys-g.keys/2, g.keys/2
	}
	if hasLow && low.from < low.to {
		gs.tree.ReplaceOrInsert(low)
	}
	if hasHigh && high.from < high.to {
		gs.tree.ReplaceOrInsert(high)
	}
}

// shrink enforces maxGaps. The caller holds mu.
func (gs *gaps) shrink() {
	if gs.tree.Len() <= maxGaps {
		return
	}
	last, _ := gs.tree.Max()
	all := gs.within("", last.to)
	slices.SortFunc(all, func(a, b gap) int { return a.keys - b.keys })
	for _, g := range all[:len(all)/2] {
		gs.tree.Delete(g)
	}
	gs.minKeys.Store(int64(max(minGapKeys, all[len(all)/2].keys+1))) // or readers would find the same gaps again and again
}

// within returns the gaps that overlap or touch a range, in ascending order. The caller holds mu.
func (gs *gaps) within(from, to string) (list []gap) {
	if g, ok := gs.before(from, false); ok && g.to >= from {
		list = append(list, g)
	}
	gs.tree.AscendRange(gap{from: from}, gap{from: to + "\x00"}, func(g gap) bool {
		list = append(list, g)
		return true
	})
	return list
}

// startCheck begins to watch the commits in a range. It returns the parts of the range that belong to no gap. c is nil if another
// goroutine is checking some of the keys.
func (gs *gaps) startCheck(from, to string) (c *gapCheck, unknown []gap) {
	gs.mu.Lock()
	defer gs.mu.Unlock()
	if slices.ContainsFunc(gs.checks, func(c *gapCheck) bool { return c.from < to && from < c.to }) {
		return nil, nil
	}
	gs.active.Store(true) // earlier commits are in the engine
	c = &gapCheck{from: from, to: to}
	gs.checks = append(gs.checks, c)
	for _, g := range append(gs.within(from, to), gap{from: to}) {
		if from < g.from {
			unknown = append(unknown, gap{from: from, to: g.from})
		}
		from = max(from, g.to)
	}
	return c, unknown
}

// finishCheck adds the gaps that a check has found. It joins adjacent gaps that every reader at or above oldest may skip.
func (gs *gaps) finishCheck(c *gapCheck, found []gap, oldest graph.Timestamp) {
	gs.mu.Lock()
	defer gs.mu.Unlock()
	gs.checks = slices.DeleteFunc(gs.checks, func(o *gapCheck) bool { return o == c })
	if c.isInvalid {
		return
	}
	for _, g := range found {
		gs.tree.ReplaceOrInsert(g)
	}
	for _, key := range c.written {
		gs.split(key)
	}
	list := gs.within(c.from, c.to)
	if len(list) > maxRecentGaps {
		byAge := slices.SortedFunc(slices.Values(list), func(a, b gap) int { return cmp.Compare(b.since, a.since) })
		oldest = max(oldest, byAge[maxRecentGaps/2].since)
	}
	for i := 1; i < len(list); i++ {
		if a, b := list[i-1], list[i]; a.to == b.from && (max(a.since, b.since) <= oldest || a.keys == 0 && a.since <= b.since) {
			gs.tree.Delete(b)
			list[i] = a.join(b)
			gs.tree.ReplaceOrInsert(list[i])
		}
	}
	gs.shrink()
}

// takeDue returns the gaps whose keys should be deleted at a horizon. If some of their keys are newer, they will be due again.
func (gs *gaps) takeDue(horizon graph.Timestamp) (due []gap) {
	gs.mu.Lock()
	defer gs.mu.Unlock()
	gs.tree.Ascend(func(g gap) bool {
		if g.sweepAt != 0 && g.sweepAt <= horizon {
			due = append(due, g)
		}
		return true
	})
	for _, g := range due {
		if g.sweepAt = g.since; g.since <= horizon {
			g.sweepAt = 0
		}
		gs.tree.ReplaceOrInsert(g)
	}
	return due
}

// drop removes the gaps of a tablet copy.
func (gs *gaps) drop(inc graph.Incarnation) {
	from, to := string(keys.Prefix(inc)), string(keys.PrefixEnd(keys.Prefix(inc)))
	gs.mu.Lock()
	defer gs.mu.Unlock()
	for _, g := range gs.within(from, to) {
		gs.tree.Delete(g)
	}
	for _, c := range gs.checks {
		c.isInvalid = c.isInvalid || c.from < to && from < c.to
	}
}

func (gs *gaps) dropAll() {
	gs.mu.Lock()
	defer gs.mu.Unlock()
	gs.tree.Clear(false)
	gs.minKeys.Store(minGapKeys)
	for _, c := range gs.checks {
		c.isInvalid = true
	}
}
