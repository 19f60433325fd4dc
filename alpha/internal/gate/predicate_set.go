package gate

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"

	"dragg/graph"
	"dragg/query/task"
)

// PredicateSet collects the predicates that a request reads and writes. A nil PredicateSet collects nothing.
type PredicateSet struct {
	mu    sync.Mutex
	names map[string]bool // guarded by mu
}

func (s *PredicateSet) add(name string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.names[name] = true
}

// AddEdges adds the predicates of edges.
func (s *PredicateSet) AddEdges(steps [][]graph.Edge) {
	if s == nil {
		return
	}
	for _, step := range steps {
		for i := range step {
			s.add(step[i].Predicate.Name)
		}
	}
}

// String returns the names, separated by spaces.
func (s *PredicateSet) String() string {
	if s == nil {
		return ""
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return strings.Join(slices.Sorted(maps.Keys(s.names)), " ")
}

// Watch returns a runner that adds the predicates of the tasks, and passes the tasks to r.
func (s *PredicateSet) Watch(r task.Runner) task.Runner {
	if s == nil {
		return r
	}
	return &auditedReads{r, s}
}

// auditedReads is a task.Runner that collects the predicates of the tasks.
type auditedReads struct {
	task.Runner
	predicates *PredicateSet
}

// Run implements task.Runner.
func (a *auditedReads) Run(ctx context.Context, readTs graph.Timestamp, batch []task.Task) ([]task.Result, error) {
	for i := range batch {
		a.predicates.add(batch[i].Predicate.Name)
	}
	return a.Runner.Run(ctx, readTs, batch)
}
