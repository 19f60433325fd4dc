package transaction

import (
	"context"
	"slices"
	"sync"
	"testing"

	"dragg/cluster"
	"dragg/graph"
)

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
