package rpc

import (
	"context"
	"sync"
)

// maxIdleWorkers is the maximum number of goroutines that wait for a further function.
const maxIdleWorkers = 128

// workers runs functions in goroutines that it reuses. Their stacks already have the size that calls need; to grow a new one takes longer
// than a small call.
type workers struct {
	start func(func()) // starts a goroutine

	mu     sync.Mutex
	idle   []chan func() // the last one has run most recently, so its stack is still cached; guarded by mu
	closed bool          // guarded by mu
}

// newWorkers returns workers whose goroutines end when ctx has ended and their functions have returned.
func newWorkers(ctx context.Context, start func(func())) *workers {
	w := &workers{start: start}
	context.AfterFunc(ctx, func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		for _, next := range w.idle {
			close(next)
		}
		w.idle, w.closed = nil, true
	})
	return w
}

// run calls fn in another goroutine.
func (w *workers) run(fn func()) {
	w.mu.Lock()
	last := len(w.idle) - 1
	if last < 0 {
		w.mu.Unlock()
		w.start(func() { w.work(fn) })
		return
	}
	next := w.idle[last]
	w.idle = w.idle[:last]
	w.mu.Unlock()
	next <- fn
}

func (w *workers) work(fn func()) {
	for next := make(chan func(), 1); fn != nil; fn = <-next {
		if fn(); !w.park(next) {
			return
		}
	}
}

// park adds an idle goroutine, or returns false if it must end.
func (w *workers) park(next chan func()) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.closed || len(w.idle) >= maxIdleWorkers {
		return false
	}
	w.idle = append(w.idle, next)
	return true
}
