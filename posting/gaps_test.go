package posting_test

import (
	"fmt"
	"slices"
	"sync/atomic"
	"testing"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/await"
	"dragg/internal/seed"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/storage/memkv"
)

// queue is a store with the predicate due, whose values change all the time.
type queue struct {
	*testStore
	engine   *memkv.Engine
	from, to []byte // range of the index
	oldest   atomic.Uint64
}

func newQueue(t *testing.T, cacheBytes int64) *queue {
	q := &queue{testStore: newTestStore(t, "due: int @index(int) ."), engine: memkv.New(memkv.Config{})}
	q.store = posting.NewStore(q.engine, posting.Config{
		CacheBytes: cacheBytes, RollupsPerSecond: 1e6, OldestReader: func() graph.Timestamp { return graph.Timestamp(q.oldest.Load()) },
	})
	p, inc := q.pred("due")
	q.from = keys.IndexLangPrefix(inc, p.Index[0].ID(), "")
	q.to = keys.PrefixEnd(q.from)
	return q
}

// setAll gives the jobs from 1 to n new values in one commit.
func (q *queue) setAll(t *testing.T, n int, due func(job int) int) {
	p, _ := q.pred("due")
	var edges []graph.Edge
	for job := 1; job <= n; job++ {
		edges = append(edges, graph.Edge{Subject: graph.UID(job), Predicate: p.Name, Value: types.OfInt(int64(due(job)))})
	}
	q.commitEdges(t, "due", edges)
}

// listsOf returns at most n lists of EachList, with their keys.
func listsOf(t *testing.T, v *posting.View, from, to []byte, down bool, n int) (out []string) {
	err := v.EachList(t.Context(), from, to, down, func(key []byte, l posting.List) bool {
		out = append(out, fmt.Sprintf("%x %v", key, l.UIDs().Slice()))
		return len(out) < n
	})
	if err != nil {
		t.Error(err)
	}
	return out
}

// checkLists compares EachList with a scan, which skips nothing.
func checkLists(t *testing.T, v *posting.View, from, to []byte, down bool, n int) {
	var want []string
	it := v.Scan(from, to)
	for it.Next() {
		l, _ := it.List()
		want = append(want, fmt.Sprintf("%x %v", it.Key(), l.UIDs().Slice()))
	}
	if err := it.Close(); err != nil {
		t.Error(err)
	}
	if down {
		slices.Reverse(want)
	}
	if got := listsOf(t, v, from, to, down, n); !slices.Equal(got, want[:min(n, len(want))]) {
		t.Errorf("at %d, down %v:\ngot  %v\nwant %v", v.ReadTs(), down, got, want)
	}
}

// TestGapsHideNoList reads random ranges at random timestamps, also with pending changes, while values move into and out of the gaps.
func TestGapsHideNoList(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	rng := seed.Rand(t)
	for round := range seed.Rounds(4, 30) {
		q := newQueue(t, int64(1<<20*(1-round%2*2)))
		change := func() string { return fmt.Sprintf(`set %d "%d"`, 1+rng.IntN(4), rng.IntN(250)) }
		for i := 0; i < 400 && !t.Failed(); i++ {
			q.mutate("due", change())
			ts, own := q.nowTs, (*posting.Pending)(nil)
			switch rng.IntN(6) {
			case 0:
				ts = 1 + graph.Timestamp(rng.Uint64N(uint64(ts)))
			case 1:
				own = q.derive(ts, nil, "due", change()).Pending
			case 2:
				q.oldest.Store(uint64(ts))
			}
			from, to := q.from, q.to
			if rng.IntN(2) == 0 {
				from = append(slices.Clip(q.from), 0x80, 0, 0, 0, 0, 0, 0, byte(rng.IntN(128)))
				to = append(slices.Clip(q.from), 0x80, 0, 0, 0, 0, 0, 0, byte(128+rng.IntN(128)))
			}
			checkLists(t, q.store.View(ts, own), from, to, rng.IntN(2) == 0, 1+rng.IntN(5))
		}
	}
}

// TestGapsDuringCommits finds gaps while commits write into them.
func TestGapsDuringCommits(t *testing.T) {
	q, rng := newQueue(t, -1), seed.Rand(t)
	var flushed atomic.Uint64
	done := make(chan struct{})
	go func() {
		defer close(done)
		for range seed.Rounds(2000, 20_000) {
			q.mutate("due", fmt.Sprintf(`set %d "%d"`, 1+rng.IntN(3), rng.IntN(100)))
			flushed.Store(uint64(q.nowTs))
		}
	}()
	for i, running := 0, true; running && !t.Failed(); i++ {
		select {
		case <-done:
			running = false
		default:
		}
		checkLists(t, q.store.View(graph.Timestamp(flushed.Load()), nil), q.from, q.to, i%2 == 0, 3)
	}
	<-done
}

// TestFormerValuesCostNothing postpones all jobs again and again while the whole history is kept. A reader pays only for the changes since
// the one before it, whether the keys are in memory or, after 4,096 of them, on disk.
func TestFormerValuesCostNothing(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	const jobs = 100
	for name, c := range map[string]struct {
		down bool
		due  func(round, job int) int
	}{
		"earliest":            {false, func(round, job int) int { return round*jobs + job }},
		"latest":              {true, func(round, job int) int { return -round*jobs - job }},
		"between former ones": {false, func(round, job int) int { return job*1000 + round }},
		"backwards between":   {true, func(round, job int) int { return job*1000 + round }},
	} {
		q := newQueue(t, 0)
		for round := range 46 {
			q.setAll(t, jobs, func(job int) int { return c.due(round, job) })
			for _, most := range []int{12 * jobs, 9 * jobs} {
				v := q.store.View(q.nowTs, nil)
				if got := listsOf(t, v, q.from, q.to, c.down, 2*jobs); len(got) != jobs || v.Lists() > most {
					t.Fatalf("%s, round %d: read %d lists for %d jobs, want at most %d", name, round, v.Lists(), len(got), most)
				}
			}
		}
	}
}

// TestFormerValuesAreDeleted checks that the keys in gaps leave the disk when the horizon passes them, although no reader visits them.
func TestFormerValuesAreDeleted(t *testing.T) {
	const jobs = 100
	q := newQueue(t, 0)
	for round := range 30 {
		q.setAll(t, jobs, func(job int) int { return round*jobs + job })
	}
	listsOf(t, q.store.View(q.nowTs, nil), q.from, q.to, false, 1)
	ended := make(chan error)
	go func() { ended <- q.store.RunRollups(t.Context()) }()
	t.Cleanup(func() {
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
	q.oldest.Store(uint64(q.nowTs))
	q.store.SetDiscardTs(q.nowTs)
	await.Until(t, "only present values have keys", func() bool {
		r, n := q.engine.ReaderAt(graph.MaxTimestamp), 0
		defer r.Close()
		it := r.Scan(q.from, q.to)
		for it.Next() {
			n++
		}
		return it.Close() == nil && n == jobs
	})
	checkLists(t, q.store.View(q.nowTs, nil), q.from, q.to, false, jobs)
}
