package sampling

import (
	"context"
	"slices"
	"sync"

	"dragg/cluster/placement"
	"dragg/graph"
	"dragg/query/task"
)

// Sample collects the predicates of one request. A nil Sample does nothing.
type Sample struct {
	sampler *Sampler
	weight  float64 // number of requests that it represents

	mu        sync.Mutex
	namespace graph.Namespace // guarded by mu
	names     []string        // at most one more than placement.MaxSetSize; guarded by mu
}

// Watch returns a runner that adds the predicates of the tasks, and passes them to r.
func (s *Sample) Watch(r task.Runner) task.Runner {
	if s == nil {
		return r
	}
	return watchedRunner{r, s}
}

type watchedRunner struct {
	task.Runner
	sample *Sample
}

// Run implements task.Runner.
func (w watchedRunner) Run(ctx context.Context, readTs graph.Timestamp, batch []task.Task) ([]task.Result, error) {
	w.sample.mu.Lock()
	for i := range batch {
		w.sample.add(batch[i].Predicate)
	}
	w.sample.mu.Unlock()
	return w.Runner.Run(ctx, readTs, batch)
}

// AddEdges adds the predicates of a mutation.
func (s *Sample) AddEdges(steps [][]graph.Edge) {
	if s == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, edges := range steps {
		for i := range edges {
			s.add(edges[i].Predicate)
		}
	}
}

// add adds a predicate. The caller holds mu.
func (s *Sample) add(p graph.Predicate) {
	if len(s.names) <= placement.MaxSetSize && !slices.Contains(s.names, p.Name) {
		s.namespace, s.names = p.Namespace, append(s.names, p.Name)
	}
}

// End counts the request.
func (s *Sample) End() {
	if s == nil {
		return
	}
	s.mu.Lock()
	namespace, names := s.namespace, s.names
	s.names = nil
	s.mu.Unlock()
	if len(names) > placement.MaxSetSize {
		names = nil
	}
	s.sampler.add(namespace, names, s.weight)
}
