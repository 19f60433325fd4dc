package shapes

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// maxShapes is the number of shapes in a Table. Each has up to 2 KiB.
	maxShapes = 500
	// maxIdle is the time without a query after which a shape is replaced before others.
	maxIdle = time.Hour
	// minSlow is the duration from which a query has a separate quota, so that many fast queries do not hide it.
	minSlow = 10 * time.Millisecond

	// Each second, exactFast fast queries are counted exactly, and then one of fastWeight. The same holds for slow queries.
	exactFast, fastWeight = 20, 256
	exactSlow, slowWeight = 100, 32
)

// Table contains the sums of the most expensive shapes. Its zero value is empty.
type Table struct {
	fast, slow quota

	mu     sync.Mutex // guards shapes
	shapes map[string]*Sums
}

// Sums describes the queries with one shape.
type Sums struct {
	Shape           string
	Count, Failures int64
	Edges           int64 // traversed edges
	Total, Max      time.Duration
	Last            time.Time
	IsEstimated     bool // some of the queries were sampled
}

// Query is a query that has ended.
type Query struct {
	Shape    string
	Start    time.Time
	Duration time.Duration
	Edges    int64
	Failed   bool
}

// quota counts the queries of the newest second. Races at the start of a second only admit a few more.
type quota struct{ second, used atomic.Int64 }

func (q *quota) take(second, limit int64) bool {
	if old := q.second.Load(); (second > old || second < old-1) && q.second.CompareAndSwap(old, second) {
		q.used.Store(0)
	}
	return q.used.Load() < limit && q.used.Add(1) <= limit
}

// Weigh returns the number of queries for which a query stands. If that is not 0, the caller must pass it to Add.
func (t *Table) Weigh(end time.Time, duration time.Duration) int64 {
	q, exact, weight := &t.fast, int64(exactFast), int64(fastWeight)
	if duration >= minSlow {
		q, exact, weight = &t.slow, exactSlow, slowWeight
	}
	switch {
	case q.take(end.Unix(), exact):
		return 1
	case rand.Int64N(weight) == 0:
		return weight
	}
	return 0
}

// Add counts a query weight times.
func (t *Table) Add(q Query, weight int64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	s := t.shapes[q.Shape]
	if s == nil {
		if t.shapes == nil {
			t.shapes = map[string]*Sums{}
		}
		if len(t.shapes) >= maxShapes {
			delete(t.shapes, t.leastImportant(q.Start))
		}
		s = &Sums{Shape: q.Shape}
		t.shapes[q.Shape] = s
	}
	s.Count += weight
	s.Edges += weight * q.Edges
	s.Total += time.Duration(weight) * q.Duration
	s.Max, s.Last, s.IsEstimated = max(s.Max, q.Duration), q.Start, s.IsEstimated || weight > 1
	if q.Failed {
		s.Failures += weight
	}
}

// leastImportant returns an idle shape, or else the one with the least total time. The caller holds mu.
func (t *Table) leastImportant(now time.Time) string {
	var least *Sums
	for _, s := range t.shapes {
		if now.Sub(s.Last) > maxIdle {
			return s.Shape
		}
		if least == nil || s.Total < least.Total {
			least = s
		}
	}
	return least.Shape
}

// List returns all shapes, the one with the most total time first.
func (t *Table) List() []Sums {
	t.mu.Lock()
	all := make([]Sums, 0, len(t.shapes))
	for _, s := range t.shapes {
		all = append(all, *s)
	}
	t.mu.Unlock()
	slices.SortFunc(all, func(a, b Sums) int { return cmp.Or(cmp.Compare(b.Total, a.Total), cmp.Compare(a.Shape, b.Shape)) })
	return all
}
