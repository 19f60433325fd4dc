package rpc

import "sync/atomic"

// maxIdleWorkers is the maximum number of goroutines that wait for a further function.
const maxIdleWorkers = 128

// workers runs functions in goroutines that it reuses. Their stacks already have the size that calls need; to grow a new one takes longer
// than a small call.
type workers struct {
	start func(func()) // starts a goroutine
	done  <-chan struct{}

	next chan func()
	idle atomic.Int32
}

// newWorkers returns workers whose goroutines end when done is closed and their functions have returned.
func newWorkers(done <-chan struct{}, start func(func())) *workers {
	return &workers{start: start, done: done, next: make(chan func())}
}

// run calls fn in another goroutine.
func (w *workers) run(fn func()) {
	select {
	case w.next <- fn:
	default:
		w.start(func() { w.work(fn) })
	}
}

func (w *workers) work(fn func()) {
	for fn != nil {
		fn()
		fn = nil
		if w.idle.Add(1) <= maxIdleWorkers {
			select {
			case fn = <-w.next:
			case <-w.done:
			}
		}
		w.idle.Add(-1)
	}
}
