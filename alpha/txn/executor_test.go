package txn

import (
	"context"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"dragg/alpha/access"
	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/fault"
)

// A transaction token contains the groups of its transaction, and is invalid for any other transaction or cluster. Without access
// control, a malformed token is ignored.
func TestTxnToken(t *testing.T) {
	e := &txnTokens{secret: []byte("01234567890123456789012345678901")}
	other := &txnTokens{secret: []byte("of another cluster, of 32 bytes.")}
	for _, user := range []*access.User{nil, {Name: "ann"}} {
		for _, groups := range [][]uint32{nil, {1}, {1, 2, 1024}, {1, 2, 3, 4, 5, 6, 7}} {
			token := e.token(user, 77, groups, false)
			w, err := e.verify(user, 77, token)
			got, known := w.groups, w.isKnown
			if err != nil || !known || !slices.Equal(got, groups) || len(token) != 64 {
				t.Errorf("groups %v in token %q were decoded as %v %v %v", groups, token, got, known, err)
			}
			for what, c := range map[string]struct {
				token     string
				malformed bool
			}{
				"of another transaction": {e.token(user, 78, groups, false), false},
				"of another cluster":     {other.token(user, 77, groups, false), false},
				"changed":                {"ff" + token[2:], false},
				"cut off":                {token[:62], true},
				"no number":              {strings.Repeat("x", 64), true},
			} {
				w, err := e.verify(user, 77, c.token)
				got, known := w.groups, w.isKnown
				isRefused := fault.ClassOf(err) == fault.Invalid && strings.Contains(err.Error(), "hash mismatch")
				if len(got) > 0 || known || isRefused != (user != nil || !c.malformed) || err != nil && !isRefused {
					t.Errorf("user %v, token %s: %v %v %v", user, what, got, known, err)
				}
			}
		}
	}
	if w, err := e.verify(nil, 77, e.token(nil, 77, []uint32{1, 2, 3, 4, 5, 6, 7, 8}, false)); w.isKnown || err != nil {
		t.Errorf("token of eight groups: %v %v", w, err)
	}
}

// Without a limit, best-effort reads succeed at any age.
func TestBestEffortWithoutALimit(t *testing.T) {
	f := staleness{limit: -1, base: time.Now().Add(-time.Hour)}
	if err := f.CheckStaleness(); err != nil || f.Staleness() < time.Hour {
		t.Errorf("error %v at an age of %v", err, f.Staleness())
	}
	f.limit = 2 * time.Hour
	if err := f.CheckStaleness(); err != nil {
		t.Error(err)
	}
	f.limit = time.Minute
	if err := f.CheckStaleness(); err == nil {
		t.Error("data of an hour ago passed a limit of one minute")
	}
	f.markCurrent(time.Now())
	f.markCurrent(time.Now().Add(-time.Hour)) // a probe that began earlier and finishes later has no effect
	if err := f.CheckStaleness(); err != nil {
		t.Error(err)
	}
}

// Concurrent allocations return every uid once.
func TestUIDPool(t *testing.T) {
	least := graph.UID(0)
	pool := uidPool{allocator: &leaser{next: 1}, minUID: func() graph.UID { return least }}
	var mu sync.Mutex
	var all []graph.UID
	var wg sync.WaitGroup
	for p := range 4 {
		wg.Go(func() {
			for i := range 50 {
				k := 1 + (p*50+i)%700
				first, err := pool.allocate(context.Background(), k)
				if err != nil {
					t.Error(err)
					return
				}
				mu.Lock()
				for j := range k {
					all = append(all, first+graph.UID(j))
				}
				mu.Unlock()
			}
		})
	}
	wg.Wait()
	total := len(all)
	slices.Sort(all)
	if len(slices.Compact(all)) != total || all[0] == 0 {
		t.Errorf("%d uids were allocated, of which %d are different", total, len(slices.Compact(all)))
	}
	if first, err := pool.allocate(context.Background(), 3*leaseUIDs); err != nil || first <= all[len(all)-1] {
		t.Errorf("allocation larger than a lease: %d %v", first, err)
	}
	next := pool.allocator.(*leaser).next
	if _, err := pool.allocate(t.Context(), 1); err != nil {
		t.Fatal(err)
	}
	least = next + leaseUIDs // simulates a restore of data with lower uids
	pool.allocator.(*leaser).next = least
	if first, err := pool.allocate(t.Context(), 1); err != nil || first != least {
		t.Errorf("uid %d was allocated from an old lease, error %v; the lowest one is now %d", first, err, least)
	}
}

// leaser is a fake Zero that only leases uids.
type leaser struct {
	cluster.Allocator
	next graph.UID // needs no lock, because the pool makes one call at a time
}

func (l *leaser) LeaseUIDs(_ context.Context, n uint64) (graph.UID, error) {
	first := l.next
	l.next += graph.UID(n)
	return first, nil
}

// BenchmarkObserve measures how long it takes to count a request in the metrics.
func BenchmarkObserve(b *testing.B) {
	m := newInstruments()
	for b.Loop() {
		m.observe(kindQuery, time.Now(), nil)
	}
}
