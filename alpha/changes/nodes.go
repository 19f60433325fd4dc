package changes

import (
	"context"
	"slices"

	"dragg/alpha/lookup"
	"dragg/graph"
	"dragg/query/task"
)

// maxCounts limits the pairs of a predicate and a graph node that NodesWith reads at once.
const maxCounts = 1 << 16

// NodesWith returns those of the ascending uids that have a value or an edge of one of the predicates at ts.
func (s *Source) NodesWith(ctx context.Context, ts graph.Timestamp, predicates []graph.Predicate, uids []graph.UID) ([]graph.UID, error) {
	if err := s.Enter(); err != nil {
		return nil, err
	}
	defer s.Leave()
	hasData := make([]bool, len(uids))
	for some := range slices.Chunk(predicates, max(1, maxCounts/max(1, len(uids)))) {
		batch := make([]task.Task, len(some))
		for i, p := range some {
			batch[i] = task.Task{Kind: task.Counts, Predicate: p, Frontier: uids}
		}
		reader := s.Peers.NewReader(ts, false, new(lookup.Scratch))
		results, err := reader.Run(ctx, ts, batch)
		if err != nil {
			return nil, err
		}
		for _, r := range results {
			for i, n := range r.Counts {
				hasData[i] = hasData[i] || n > 0
			}
		}
	}
	var found []graph.UID
	for i, uid := range uids {
		if hasData[i] {
			found = append(found, uid)
		}
	}
	return found, nil
}
