package validate

import (
	"dragg/graph"
	"dragg/graph/mark"
)

// timestamps maps keys to the last timestamps that were set for them. It may return a later timestamp, but never an earlier one.
type timestamps interface {
	get(key mark.Mark) graph.Timestamp
	set(key mark.Mark, ts graph.Timestamp)
}

// history remembers when the data of marks was last changed.
type history[T timestamps] struct {
	times      T
	newest     graph.Timestamp // last change of anything
	everything graph.Timestamp // last change of mark.Everything
}

// anyPart returns the key for the last change of any part of the predicate of m. It is no mark of data.
func anyPart(m mark.Mark) mark.Mark { return m.Predicate() | 1<<31 }

// add records a change. ts must not be below that of an earlier call.
func (h *history[T]) add(marks mark.Set, ts graph.Timestamp) {
	last := mark.Everything
	for _, n := range marks {
		h.newest = ts
		m := mark.Mark(n)
		if m == mark.Everything {
			h.everything = ts
			continue
		}
		if h.times.set(m, ts); m.Predicate() != last {
			last = m.Predicate()
			h.times.set(anyPart(m), ts)
		}
	}
}

// isChanged reports whether data that overlaps m was changed after ts.
func (h *history[T]) isChanged(m mark.Mark, ts graph.Timestamp) bool {
	switch {
	case h.newest <= ts:
		return false
	case m == mark.Everything || h.everything > ts:
		return true
	case m.Kind() == mark.Whole:
		return h.times.get(anyPart(m)) > ts
	}
	return h.times.get(m) > ts || h.times.get(m.Predicate()) > ts
}

// firstChanged returns the first of the marks whose data was changed after ts, or mark.Everything if all data was.
func (h *history[T]) firstChanged(marks mark.Set, ts graph.Timestamp) (mark.Mark, bool) {
	if h.newest <= ts || len(marks) == 0 {
		return 0, false
	}
	if h.everything > ts {
		return mark.Everything, true
	}
	for _, m := range marks {
		if h.isChanged(mark.Mark(m), ts) {
			return mark.Mark(m), true
		}
	}
	return 0, false
}

// exactTable implements timestamps without a limit.
type exactTable map[mark.Mark]graph.Timestamp

func (t exactTable) get(key mark.Mark) graph.Timestamp     { return t[key] }
func (t exactTable) set(key mark.Mark, ts graph.Timestamp) { t[key] = ts }

// table implements timestamps in a fixed amount of memory, which it allocates at the first change.
type table struct {
	bits    int // logarithm of the number of buckets
	buckets []bucket
}

// bucket contains the last keys of one hash value. All other keys count as set when the newest of the replaced ones was.
type bucket struct {
	keys     [4]mark.Mark
	times    [4]graph.Timestamp
	replaced graph.Timestamp
}

func (t *table) bucketOf(key mark.Mark) *bucket {
	return &t.buckets[uint64(key^key>>29)*0xBF58476D1CE4E5B9>>(64-t.bits)]
}

func (t *table) get(key mark.Mark) graph.Timestamp {
	if t.buckets == nil {
		return 0
	}
	b := t.bucketOf(key)
	for i, k := range &b.keys {
		if k == key {
			return b.times[i]
		}
	}
	return b.replaced
}

func (t *table) set(key mark.Mark, ts graph.Timestamp) {
	if t.buckets == nil {
		t.buckets = make([]bucket, 1<<t.bits)
	}
	b, oldest := t.bucketOf(key), 0
	for i, k := range &b.keys {
		if k == key {
			b.times[i] = max(b.times[i], ts)
			return
		}
		if b.times[i] < b.times[oldest] {
			oldest = i
		}
	}
	b.replaced = max(b.replaced, b.times[oldest])
	b.keys[oldest], b.times[oldest] = key, ts
}
