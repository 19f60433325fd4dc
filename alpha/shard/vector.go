package shard

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"dragg/alpha/lookup"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/query/task"
	"dragg/schema"
)

// checkVectorLengths returns an error if edges add a vector to an indexed predicate whose vectors have another length. It misses
// one case: two concurrent transactions can add the first vectors with different lengths, because writers of different graph nodes
// do not conflict. Vectors of another site or of a backup are not checked.
func checkVectorLengths(view *posting.View, t *tablet, edges []graph.Edge) error {
	if t.def.Vector == nil || t.def.Type == types.Any {
		return nil
	}
	length := 0
	for i := range edges {
		e := &edges[i]
		if e.Op != graph.Set || e.Value.Type() != types.Vector || e.Stamp != (graph.Stamp{}) || e.Accepted {
			continue
		}
		n := len(e.Value.Vector())
		if length == 0 {
			stored, err := vectorLength(view, t)
			if err != nil {
				return err
			}
			length = cmp.Or(stored, n)
		}
		if n != length {
			return errVectorLength(t.def, e, length)
		}
	}
	return nil
}

func errVectorLength(def *schema.Predicate, e *graph.Edge, length int) error {
	return fault.New(fault.Invalid, "%w: the vector of node %s for predicate %s has %d components, the others have %d",
		lookup.DifferentLengths(def.Vector.Metric()), e.Subject, def.Name, len(e.Value.Vector()), length)
}

// vectorLength returns the number of components of the first vector in a tablet, or 0 if there is none.
func vectorLength(view *posting.View, t *tablet) (n int, err error) {
	prefix := keys.DataPrefix(t.incarnation())
	it := view.Scan(prefix, keys.PrefixEnd(prefix))
	defer func() { err = errors.Join(err, it.Close()) }()
	for it.Next() {
		list, err := it.List()
		if err != nil {
			return 0, err
		}
		v, ok, err := list.Value("")
		if err != nil {
			return 0, err
		}
		if !ok {
			continue
		}
		if v, err = types.Convert(v, types.Vector); err == nil { // checkValue reports a value that is no vector
			return len(v.Vector()), nil
		}
	}
	return 0, nil
}

// checkVectorLength returns an error if a vector does not have the given length. def is a new definition with a vector index.
func checkVectorLength(def *schema.Predicate, node graph.UID, v types.Value, length int) error {
	converted, err := types.Convert(v, types.Vector)
	if err != nil {
		return err
	}
	if n := len(converted.Vector()); n != length {
		return fault.New(fault.Invalid, "predicate %s cannot have a vector index, because it has vectors of different lengths: "+
			"that of node %s has %d components, the first one has %d", def.Name, node, n, length)
	}
	return nil
}

// storedVectorLength is like vectorLength, for the current data.
func (s *Shard) storedVectorLength(t *tablet) (int, error) {
	view := s.store.View(s.Watermark(), nil)
	defer view.Close()
	n, err := vectorLength(view, t)
	if err != nil {
		return 0, fmt.Errorf("read the vectors of %s: %w", t.def.Name, err)
	}
	return n, nil
}

// CheckSplitVectors returns an error if steps add a vector to an indexed predicate that is split, and its vectors have another length.
// Prewrite compares the vector only with those in the same part. r reads the snapshot at ts.
func (st *State) CheckSplitVectors(ctx context.Context, ts graph.Timestamp, r task.Runner, steps [][]graph.Edge) error {
	if !st.HasParts() {
		return nil
	}
	lengths := map[graph.Predicate]int{} // 0 if the predicate is not split or has no vector index
	for _, edges := range steps {
		for i := range edges {
			e := &edges[i]
			if e.Op != graph.Set || e.Value.Type() != types.Vector {
				continue
			}
			def, _ := st.schema.Predicate(e.Predicate)
			length, isKnown := lengths[e.Predicate]
			if !isKnown && len(st.later[e.Predicate]) > 0 && def.Vector != nil && def.Type != types.Any {
				stored, err := firstVectors(ctx, ts, r, e.Predicate, []Part{{}})
				if err != nil {
					return err
				}
				length = len(e.Value.Vector())
				if len(stored) > 0 {
					length = len(stored[0].vector.Vector())
				}
			}
			lengths[e.Predicate] = length
			if length != 0 && len(e.Value.Vector()) != length {
				return errVectorLength(def, e, length)
			}
		}
	}
	return nil
}

// CheckPartVectors returns an error if the first vectors in the parts of a predicate have different lengths. def is a new definition with a
// vector index.
func (st *State) CheckPartVectors(ctx context.Context, ts graph.Timestamp, r task.Runner, def *schema.Predicate) error {
	if def.Type == types.Any {
		return nil
	}
	first, err := firstVectors(ctx, ts, r, def.Name, st.Parts(def.Name, ts))
	if err != nil {
		return err
	}
	for _, v := range first {
		if err := checkVectorLength(def, v.node, v.vector, len(first[0].vector.Vector())); err != nil {
			return err
		}
	}
	return nil
}

// nodeVector is the vector of a graph node.
type nodeVector struct {
	node   graph.UID
	vector types.Value
}

// firstVectors returns the first vector in each part of a predicate. Parts without vectors have none.
func firstVectors(ctx context.Context, ts graph.Timestamp, r task.Runner, p graph.Predicate, parts []Part) ([]nodeVector, error) {
	batch := make([]task.Task, len(parts))
	for i, part := range parts {
		// If the part is empty, this finds the first graph node of a later part.
		page := graph.Page{After: max(part.First, 1) - 1, First: 1}
		batch[i] = task.Task{Kind: task.Match, Root: true, Predicate: p, Func: task.Func{Name: task.Has}, Page: page}
	}
	found, err := r.Run(ctx, ts, batch)
	if err != nil {
		return nil, err
	}
	var nodes []graph.UID
	for i := range found {
		nodes = append(nodes, found[i].Set.Slice()...)
	}
	nodes = slices.Compact(nodes)
	if found, err = r.Run(ctx, ts, []task.Task{{Kind: task.Values, Predicate: p, Frontier: nodes}}); err != nil {
		return nil, err
	}
	var out []nodeVector
	for i, node := range nodes {
		for _, v := range found[0].Values[found[0].Offsets[i]:found[0].Offsets[i+1]] {
			if v, err = types.Convert(v, types.Vector); err != nil {
				return nil, err
			}
			out = append(out, nodeVector{node, v})
		}
	}
	return out, nil
}
