package mutation

import (
	"slices"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/query/task"
)

// overlay applies the edges of a request to stored data, because the reads of a request do not see these edges.
type overlay struct {
	edges  []graph.Edge
	byNode map[nodeField][]int // indexes in edges
}

// nodeField identifies the values or edges of a graph node in one predicate.
type nodeField struct {
	predicate graph.Predicate
	uid       graph.UID
}

// newOverlay returns the overlay of the edges whose predicates are selected.
func newOverlay(edges []graph.Edge, selects func(graph.Predicate) bool) overlay {
	o := overlay{edges: edges, byNode: map[nodeField][]int{}}
	for i := range edges {
		if e := &edges[i]; selects(e.Predicate) {
			f := nodeField{e.Predicate, e.Subject}
			o.byNode[f] = append(o.byNode[f], i)
		}
	}
	return o
}

// apply returns the values without a language that a field has after the edges. It does not modify stored.
func (o overlay) apply(f nodeField, isList bool, stored []types.Value) []types.Value {
	changes := o.byNode[f]
	if len(changes) == 0 {
		return stored
	}
	now := slices.Clone(stored)
	for _, i := range changes {
		e := &o.edges[i]
		v := e.Value
		if e.Object != 0 {
			v = types.OfUID(uint64(e.Object))
		}
		switch {
		case e.Lang != "":
		case e.Op == graph.DeleteAll:
			now = now[:0]
		case e.Op == graph.Delete:
			now = slices.DeleteFunc(now, func(x types.Value) bool { return types.Equal(x, v) })
		case isList:
			now = append(now, v)
		default:
			now = append(now[:0], v)
		}
	}
	return now
}

// rowOf returns row i of the result of a Values or Edges task. The target of an edge is a value of type uid.
func rowOf(r *task.Result, i int) []types.Value {
	if r.Offsets == nil {
		return nil
	}
	from, to := r.Offsets[i], r.Offsets[i+1]
	if len(r.Targets) == 0 {
		return r.Values[from:to]
	}
	row := make([]types.Value, 0, to-from)
	for _, u := range r.Targets[from:to] {
		row = append(row, types.OfUID(uint64(u)))
	}
	return row
}
