package admission

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"dragg/alpha/access"
	"dragg/internal/fault"
	"dragg/query"
)

// RunningQueries contains the running queries of this node. It is safe for concurrent use.
type RunningQueries struct {
	mu      sync.Mutex
	lastID  uint64            // guarded by mu
	queries map[uint64]*Query // guarded by mu
}

// Query is a running query.
type Query struct {
	Sender access.Identity
	Start  time.Time
	Text   fmt.Stringer
	Memory *query.Budget
	Cancel context.CancelFunc

	id       uint64
	canceled atomic.Bool
}

// IsCanceled reports whether an operator has canceled the query.
func (q *Query) IsCanceled() bool { return q.canceled.Load() }

// Add adds a query. The caller must call Remove before it changes or reuses the query.
func (q *RunningQueries) Add(r *Query) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.queries == nil {
		q.queries = map[uint64]*Query{}
	}
	q.lastID++
	r.id, q.queries[q.lastID] = q.lastID, r
}

// Remove removes a query that has ended.
func (q *RunningQueries) Remove(r *Query) {
	q.mu.Lock()
	defer q.mu.Unlock()
	delete(q.queries, r.id)
}

// List returns the running queries, the oldest first.
func (q *RunningQueries) List() []RunningQuery {
	q.mu.Lock()
	defer q.mu.Unlock()
	all := make([]RunningQuery, 0, len(q.queries))
	for id, r := range q.queries {
		all = append(all, RunningQuery{id, r.Sender, r.Start, r.Text.String(), r.Memory.Used()})
	}
	slices.SortFunc(all, func(a, b RunningQuery) int { return cmp.Compare(a.ID, b.ID) })
	return all
}

// Cancel cancels a running query. It does not wait for its end.
func (q *RunningQueries) Cancel(id uint64) error {
	q.mu.Lock()
	defer q.mu.Unlock()
	r := q.queries[id]
	if r == nil {
		return fault.New(fault.NotFound, "id: query %d is not running on this node", id)
	}
	r.canceled.Store(true)
	r.Cancel()
	return nil
}

// RunningQuery describes a query that this node executes.
type RunningQuery struct {
	ID          uint64 // unique until the node restarts
	Sender      access.Identity
	Start       time.Time
	Text        string // beginning of the query
	MemoryBytes int64
}

// ErrCanceled is the error of a query that an operator has canceled. It has no class, so that clients receive the gRPC code
// Canceled and do not repeat the query.
var ErrCanceled = fmt.Errorf("an operator canceled the query: %w", context.Canceled)
