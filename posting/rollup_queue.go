package posting

import "sync"

// maxDue is the maximum number of queued keys. Further keys are ignored; their next reader or commit will report them again.
const maxDue = 1 << 14

// rollupQueue holds the keys that need a rollup, without duplicates.
type rollupQueue struct {
	mu struct { // guards the fields below
		sync.Mutex
		keys   []string
		queued map[string]bool
	}
	wake chan struct{} // has capacity 1 and receives a value when a key is added
}

func newRollupQueue() *rollupQueue {
	q := &rollupQueue{wake: make(chan struct{}, 1)}
	q.mu.queued = make(map[string]bool)
	return q
}

func (q *rollupQueue) add(key string) {
	q.mu.Lock()
	if q.mu.queued[key] || len(q.mu.keys) >= maxDue {
		q.mu.Unlock()
		return
	}
	q.mu.queued[key] = true
	q.mu.keys = append(q.mu.keys, key)
	q.mu.Unlock()
	q.notify()
}

// notify wakes the goroutine that waits for keys.
func (q *rollupQueue) notify() {
	select {
	case q.wake <- struct{}{}:
	default:
	}
}

// take removes and returns up to n keys.
func (q *rollupQueue) take(n int) []string {
	q.mu.Lock()
	defer q.mu.Unlock()
	n = min(n, len(q.mu.keys))
	out := q.mu.keys[:n:n]
	q.mu.keys = q.mu.keys[n:]
	for _, k := range out {
		delete(q.mu.queued, k)
	}
	return out
}
