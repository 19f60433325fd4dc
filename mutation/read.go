package mutation

import (
	"context"
	"iter"
	"slices"

	"dragg/graph"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
)

// Reader executes tasks on one snapshot. Resolver implements it.
type Reader interface {
	Read(ctx context.Context, batch []task.Task) ([]task.Result, error)
}

// Snapshot is the Reader of the committed data at a timestamp.
type Snapshot struct {
	Runner task.Runner
	Ts     graph.Timestamp
}

// Read implements Reader.
func (s Snapshot) Read(ctx context.Context, batch []task.Task) ([]task.Result, error) {
	return s.Runner.Run(ctx, s.Ts, batch)
}

// read is like r.Read, but makes no call for an empty batch.
func read(ctx context.Context, r Reader, batch []task.Task) ([]task.Result, error) {
	if len(batch) == 0 {
		return nil, nil
	}
	return r.Read(ctx, batch)
}

// fieldTask returns the task that reads the edges of graph nodes, or their values without a language.
func fieldTask(p *schema.Predicate, nodes []graph.UID) task.Task {
	if p.IsUID() {
		return task.Task{Kind: task.Edges, Predicate: p.Name, Frontier: nodes}
	}
	return task.Task{Kind: task.Values, Predicate: p.Name, Frontier: nodes}
}

// pieces returns the uids of a set in new slices of at most n elements.
func pieces(s uidset.Set, n int) iter.Seq[[]graph.UID] {
	return func(yield func([]graph.UID) bool) {
		var piece []graph.UID
		for u := range s.All() {
			if piece = append(piece, u); len(piece) == n {
				if !yield(piece) {
					return
				}
				piece = nil
			}
		}
		if len(piece) > 0 {
			yield(piece)
		}
	}
}

// distinct sorts uids and removes duplicates.
func distinct(uids []graph.UID) []graph.UID {
	slices.Sort(uids)
	return slices.Compact(uids)
}

// contains reports whether u is among uids in ascending order.
func contains(sorted []graph.UID, u graph.UID) bool {
	_, found := slices.BinarySearch(sorted, u)
	return found
}
