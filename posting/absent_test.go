package posting_test

import (
	"fmt"
	"testing"

	"dragg/graph"
	"dragg/internal/seed"
	"dragg/posting/keys"
)

// ListIfStored agrees with List at every timestamp, with pending changes, and in any order of the keys.
func TestAbsentKeysHideNoList(t *testing.T) {
	const jobs = 2000
	rng := seed.Rand(t)
	for round := range seed.Rounds(2, 20) {
		q := newQueue(t, int64(1<<20*(1-round%2*2)))
		_, inc := q.pred("due")
		change := func() string {
			return fmt.Sprintf([]string{`set %d "1"`, `set %d "2"`, "star %d"}[rng.IntN(3)], 1+50*rng.IntN(jobs/50))
		}
		for range 60 {
			q.mutate("due", change())
			ts := 1 + graph.Timestamp(rng.Uint64N(uint64(q.nowTs)))
			own := q.derive(ts, nil, "due", change()).Pending
			v, twin := q.store.View(ts, own), q.store.View(ts, own)
			q.store.EvictCopy(inc)
			for job, n := 1, 0; n < jobs; job, n = job%jobs+1, n+1 {
				if rng.IntN(500) == 0 {
					job = 1 + rng.IntN(jobs)
				}
				key := keys.Data(inc, graph.UID(job))
				got, err := v.ListIfStored(key)
				want, _ := twin.List(key)
				if err != nil || got.Len() != want.Len() {
					t.Fatalf("job %d at %d: got %d values, %v; want %d", job, ts, got.Len(), err, want.Len())
				}
			}
		}
	}
}

// New graph nodes and ascending values cost a few reads of the engine, however many there are.
func TestNewKeysAreNotSearched(t *testing.T) {
	q := newQueue(t, 1<<24)
	q.setAll(t, 5000, func(job int) int { return job })
	if _, _, _, got := q.store.CacheStats(); got > 100 {
		t.Errorf("5,000 new values have missed the cache %d times", got)
	}
}
