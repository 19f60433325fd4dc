package posting

import "sync"

// maxDue is the maximum number of queued items. Further ones are ignored; the next reader or commit will report them again.
const maxDue = 1 << 14

// workQueue holds the items that need background work, without duplicates.
type workQueue[T comparable] struct {
	mu struct { // guards the fields below
		sync.Mutex
		items  []T
		queued map[T]bool
	}
	wake chan struct{} // has capacity 1 and receives a value when an item is added
}

func newWorkQueue[T comparable]() *workQueue[T] {
	q := &workQueue[T]{wake: make(chan struct{}, 1)}
	q.mu.queued = make(map[T]bool)
	return q
}

func (q *workQueue[T]) add(item T) {
	q.mu.Lock()
	if len(q.mu.items) >= maxDue || q.mu.queued[item] {
		q.mu.Unlock()
		return
	}
	q.mu.queued[item] = true
	q.mu.items = append(q.mu.items, item)
	q.mu.Unlock()
	q.notify()
}

// notify wakes the goroutine that waits for items.
func (q *workQueue[T]) notify() {
	select {
	case q.wake <- struct{}{}:
	default:
	}
}

// take removes and returns up to n items.
func (q *workQueue[T]) take(n int) []T {
	q.mu.Lock()
	defer q.mu.Unlock()
	n = min(n, len(q.mu.items))
	out := q.mu.items[:n:n]
	q.mu.items = q.mu.items[n:]
	for _, item := range out {
		delete(q.mu.queued, item)
	}
	return out
}
