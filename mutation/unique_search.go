package mutation

import (
	"context"
	"slices"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
	"dragg/schema/tok"
)

// fewCandidates is the number of graph nodes up to which reading their values is cheaper than reading further indexes.
const fewCandidates = 32

// search returns every graph node that has one of the wanted combinations of values. It may also return others.
//
// It first reads only the beginning of each list of an index. One rare value, such as an address, thus saves the long list of a frequent
// one, such as a tenant. Without a complete index, it returns all graph nodes of the type.
func (r boundRule) search(ctx context.Context, from Reader, wanted [][]types.Value) (uidset.Set, error) {
	isExact := func(t tok.Tokenizer) bool { return !t.Lossy() }
	if p := r.defs[0]; len(r.defs) == 1 && len(wanted) > 0 && hasIndex(p, isExact) { // one task suffices, because nothing is intersected
		t := eqTask(p.Name, wanted[0][0].Text())
		for _, values := range wanted[1:] {
			t.Func.Args = append(t.Func.Args, values[0].Text())
		}
		return readSet(ctx, from, t)
	}
	found, rest, err := r.intersectLists(ctx, from, wanted, isExact, fewCandidates+1)
	if err != nil || len(rest) == 0 {
		return found, err
	}
	more, rest, err := r.intersectLists(ctx, from, rest, schema.FindsValues, 0)
	if err != nil || len(rest) == 0 {
		return uidset.Or(found, more), err
	}
	return readSet(ctx, from, r.members())
}

func readSet(ctx context.Context, from Reader, t task.Task) (uidset.Set, error) {
	res, err := from.Read(ctx, []task.Task{t})
	if err != nil {
		return uidset.Set{}, err
	}
	return res[0].Set, nil
}

// hasIndex reports whether a predicate has a complete index with an accepted tokenizer.
func hasIndex(p *schema.Predicate, accepts func(tok.Tokenizer) bool) bool {
	return slices.ContainsFunc(p.Index, func(t tok.Tokenizer) bool { return accepts(t) && p.IsBuilt(t) })
}

// intersectLists reads the first graph nodes with each value from the accepted indexes and from reverse edges; first is 0 for all. found
// contains the graph nodes in all complete lists of a combination, and rest the combinations without a complete list.
func (r boundRule) intersectLists(
	ctx context.Context, from Reader, wanted [][]types.Value, accepts func(tok.Tokenizer) bool, first int,
) (found uidset.Set, rest [][]types.Value, err error) {
	type list struct {
		field int
		text  string
	}
	var batch []task.Task
	indexes := map[list]int{} // in batch
	for k, p := range r.defs {
		if !p.Reverse && !hasIndex(p, accepts) {
			continue
		}
		for _, values := range wanted {
			l := list{k, values[k].Text()}
			if _, ok := indexes[l]; !ok {
				indexes[l], batch = len(batch), append(batch, holdersTask(p, values[k], first))
			}
		}
	}
	res, err := read(ctx, from, batch)
	if err != nil {
		return uidset.Set{}, nil, err
	}
	var all []uidset.Set
	for _, values := range wanted {
		var complete []uidset.Set
		for k, v := range values {
			i, ok := indexes[list{k, v.Text()}]
			if !ok || batch[i].Reverse && res[i].Offsets == nil {
				continue
			}
			set := res[i].Set
			if batch[i].Reverse {
				set = uidset.FromSorted(res[i].Targets)
			}
			if first == 0 || set.Len() < first {
				complete = append(complete, set)
			}
		}
		if len(complete) == 0 {
			rest = append(rest, values)
			continue
		}
		common := complete[0]
		for _, set := range complete[1:] {
			common = uidset.And(common, set)
		}
		all = append(all, common)
	}
	return uidset.Or(all...), rest, nil
}

// holdersTask returns the task that finds the first graph nodes with a value or an edge.
func holdersTask(p *schema.Predicate, v types.Value, first int) task.Task {
	t := task.Task{Kind: task.Edges, Reverse: true, Optional: true, Predicate: p.Name}
	if p.IsUID() {
		t.Frontier = []graph.UID{graph.UID(v.UID())}
	} else {
		t = eqTask(p.Name, v.Text())
	}
	t.Page = graph.Page{First: first}
	return t
}
