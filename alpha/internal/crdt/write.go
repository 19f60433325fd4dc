package crdt

import (
	"context"
	"slices"

	"dragg/alpha/alter"
	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/query/task"
	"dragg/schema"
)

// writer adds edges of merge predicates to the edges of a transaction.
type writer struct {
	startTs graph.Timestamp
	reader  task.Runner
	site    graph.SiteID
	schema  schema.Snapshot
	nodes   map[node]*state
	owned   []graph.UID
	mayRead func(predicate string) bool
}

// node identifies the counter or set of a graph node.
type node struct {
	predicate graph.Predicate
	subject   graph.UID
}

// Write is a write of a client.
type Write struct {
	StartTs graph.Timestamp
	Steps   [][]graph.Edge
	// Owned contains the graph nodes that the steps delete because of @owns.
	Owned []graph.UID
	// MayRead reports whether an error may show a value of a predicate.
	MayRead func(predicate string) bool
}

// Expand returns the steps of a write with the edges of merge predicates. It returns an error if a step decreases a growing counter.
func Expand(ctx context.Context, st *shard.State, a *alter.Alterer, r task.Runner, write Write) ([][]graph.Edge, error) {
	w := writer{
		startTs: write.StartTs, reader: r, site: graph.SiteID(st.Site().GetId()), schema: st.Schema(), nodes: map[node]*state{},
		owned: write.Owned, mayRead: write.MayRead,
	}
	touched, err := w.load(ctx, write.Steps)
	if err != nil || len(touched) == 0 {
		return write.Steps, err
	}
	if err := createMergePredicates(ctx, st, a, touched); err != nil {
		return nil, err
	}
	out := make([][]graph.Edge, len(write.Steps))
	for i, edges := range write.Steps {
		if out[i], err = w.step(edges); err != nil {
			return nil, err
		}
	}
	return out, nil
}

// createMergePredicates creates the merge predicates that are missing.
func createMergePredicates(ctx context.Context, st *shard.State, a *alter.Alterer, defs []*schema.Predicate) error {
	var missing []*schema.Predicate
	for _, p := range defs {
		if m := p.MergePredicate(); !st.Schema().Has(m.Name) {
			missing = append(missing, m)
		}
	}
	if len(missing) == 0 {
		return nil
	}
	return a.CreatePredicates(ctx, missing)
}

// load reads the merge predicates of all graph nodes that the steps change. It returns the predicates of the steps that have a
// CRDT.
func (w *writer) load(ctx context.Context, steps [][]graph.Edge) (touched []*schema.Predicate, err error) {
	subjects := map[graph.Predicate][]graph.UID{}
	for _, edges := range steps {
		for i := range edges {
			name := edges[i].Predicate
			if subjects[name] != nil {
				subjects[name] = append(subjects[name], edges[i].Subject)
			} else if p, ok := w.schema.Predicate(name); ok && p.CRDT != schema.LastWriterWins {
				touched = append(touched, p)
				subjects[name] = []graph.UID{edges[i].Subject}
			}
		}
	}
	for _, p := range touched {
		uids := subjects[p.Name]
		slices.Sort(uids)
		states, err := readStates(ctx, w.schema, w.reader, w.startTs, p, slices.Compact(uids))
		if err != nil {
			return nil, err
		}
		for uid, s := range states {
			w.nodes[node{p.Name, uid}] = s
		}
	}
	return touched, nil
}

// step returns the edges of a step, followed by those that it causes in merge predicates.
func (w *writer) step(edges []graph.Edge) ([]graph.Edge, error) {
	out := slices.Clone(edges)
	deleted := map[graph.UID]bool{} // graph nodes that lose all their types, as by S * *, or their owner
	for _, u := range w.owned {
		deleted[u] = true
	}
	for i := range edges {
		if e := &edges[i]; e.Op == graph.DeleteAll && e.Predicate.Name == schema.TypePredicate {
			deleted[e.Subject] = true
		}
	}
	for _, deletions := range []bool{true, false} { // within a step, deletions come first
		for i := range edges {
			e := &edges[i]
			s := w.nodes[node{e.Predicate, e.Subject}]
			if s == nil || (e.Op != graph.Set) != deletions {
				continue
			}
			p, _ := w.schema.Predicate(e.Predicate)
			if p.CRDT == schema.ObservedSet {
				out = s.writeSet(out, p, e)
				continue
			}
			if e.Op == graph.Set || !deleted[e.Subject] {
				if err := s.checkGrows(p, e, w.mayRead); err != nil {
					return nil, err
				}
			}
			out = s.writeCounter(out, p, e, w.site)
			if e.Op == graph.Set {
				out[i].Value, _ = s.total(p) // a sum of floats may differ from the value that the client has set
			}
		}
	}
	return out, nil
}
