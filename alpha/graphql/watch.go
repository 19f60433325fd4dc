package graphql

import (
	"context"
	"log/slog"
	"slices"
	"sync"

	"dragg/alpha/changes"
	"dragg/graph"
	"dragg/protos/pb"
)

// watchers inform subscriptions of the commits that change their predicates. While a namespace has subscriptions, one goroutine follows
// its changes.
type watchers struct {
	source *changes.Source
	ctx    context.Context // ends when the node stops
	lg     *slog.Logger

	mu   sync.Mutex
	live map[graph.Namespace]*follower // guarded by mu
}

// follower follows the changes of a namespace.
type follower struct {
	stop    context.CancelFunc
	waiting map[*watcher]bool // guarded by watchers.mu
}

// watcher waits for changes of its predicates.
type watcher struct {
	predicates []string      // in ascending order; nil for all
	changed    chan struct{} // capacity 1
}

// watch returns a channel that receives a value after each change of the predicates. The caller must call stop.
func (w *watchers) watch(ns graph.Namespace, predicates []string) (changed <-chan struct{}, stop func()) {
	own := &watcher{predicates: predicates, changed: make(chan struct{}, 1)}
	w.mu.Lock()
	defer w.mu.Unlock()
	f := w.live[ns]
	if f == nil {
		ctx, cancel := context.WithCancel(w.ctx)
		f = &follower{stop: cancel, waiting: map[*watcher]bool{}}
		w.live[ns] = f
		after := max(w.source.Shard.Watermark(), 1) // the goroutine may begin after the caller's next commit
		go w.follow(ctx, ns, f, after)              // ends with the last watcher, or when the node stops
	}
	f.waiting[own] = true
	return own.changed, func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		delete(f.waiting, own)
		if len(f.waiting) == 0 {
			f.stop()
			if w.live[ns] == f {
				delete(w.live, ns)
			}
		}
	}
}

// follow informs the watchers of a namespace of the commits above after, until ctx ends. If that fails, it closes their channels.
func (w *watchers) follow(ctx context.Context, ns graph.Namespace, f *follower, after graph.Timestamp) {
	err := w.source.Follow(ctx, changes.Interval{After: after}, changes.Filter{Namespace: ns}, func(t *pb.Transaction) error {
		w.mu.Lock()
		defer w.mu.Unlock()
		for own := range f.waiting {
			if own.isChanged(t) {
				select {
				case own.changed <- struct{}{}:
				default: // the watcher has not received the last value yet
				}
			}
		}
		return nil
	})
	if ctx.Err() != nil {
		return
	}
	w.lg.Warn("following changes for subscriptions failed", "namespace", ns, "err", err)
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.live, ns)
	for own := range f.waiting {
		close(own.changed)
		delete(f.waiting, own)
	}
}

func (w *watcher) isChanged(t *pb.Transaction) bool {
	return len(t.Schema) > 0 || slices.ContainsFunc(t.Changes, func(c *pb.Change) bool {
		if w.predicates == nil {
			return true
		}
		_, ok := slices.BinarySearch(w.predicates, c.Predicate)
		return ok
	})
}
