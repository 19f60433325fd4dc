package query

import (
	"cmp"
	"math"
	"slices"
	"strconv"

	"dragg/dql"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/uidset"
	"dragg/query/plan"
	"dragg/query/task"
)

// vectorTask returns the task for similar_to or nearest. ok is false if there is nothing to search for.
func (r *execution) vectorTask(fn *plan.Function) (t task.Task, ok bool, err error) {
	if fn.Kind == plan.MatchesNone {
		return t, false, nil
	}
	s := &task.VectorSearch{K: fn.Src.MaxResults(), MaxDistance: math.Inf(1)}
	if text := fn.Src.MaxDistance(); text != "" {
		if s.MaxDistance, err = strconv.ParseFloat(text, 64); err != nil {
			return t, false, err
		}
	}
	text := fn.Args[1].Text
	if fn.Args[1].Kind == dql.ValVarArg {
		v := r.variable(text)
		found := v.Values
		if v.IsConstant {
			found = append([]types.Value{v.Constant}, found...)
		}
		switch len(found) {
		case 0:
			return t, false, nil
		case 1:
			text = found[0].Text()
		default:
			texts := []string{fn.Args[0].Text}
			for _, x := range found {
				texts = append(texts, x.Text())
			}
			return t, false, dql.VectorArityError(fn.Name, texts)
		}
	}
	if s.Vector, s.Node, err = dql.ParseVectorQuery(text); err != nil {
		return t, false, err
	}
	return task.Task{Kind: task.Nearest, Predicate: fn.Pred, Search: s}, true, nil
}

// startSearch finds the root graph nodes of a block with similar_to, nearest or search. For nearest and search, the filter of the
// block applies before the search.
func (r *execution) startSearch(l *level) (err error) {
	fn := l.block.Fn
	var t task.Task
	var ok bool
	if fn.Name == dql.Search {
		t, ok = textTask(fn)
	} else {
		t, ok, err = r.vectorTask(fn)
	}
	if err != nil {
		return err
	}
	if !ok {
		return r.rootFound(l, nil, true, false)
	}
	if fn.Name == dql.SimilarTo {
		t.Root = true
		return r.rounds.enqueue(l, []task.Task{t}, func(l *level, res []task.Result) error {
			l.block.rankValues = rankValuesOf(&res[0])
			return r.rootFound(l, l.block.rankValues.UIDs, true, false)
		})
	}
	search := func() error {
		return r.rounds.enqueue(l, []task.Task{t}, func(l *level, res []task.Result) error { return r.rankingFound(l, &res[0]) })
	}
	if l.Filter == nil {
		t.Root = true
		return search()
	}
	candidates := r.vectorCandidates
	if fn.Name == dql.Search {
		candidates = r.textCandidates
	}
	return candidates(l, func(candidates []graph.UID) error {
		return l.filterStages(r, l.Filter, candidates, func(passed []graph.UID) error {
			t.Frontier = passed
			return search()
		})
	})
}

// vectorCandidates calls continuation with a superset of the graph nodes that satisfy the filter and have the predicate.
func (r *execution) vectorCandidates(l *level, continuation func([]graph.UID) error) error {
	if uids, ok := r.superset(l.Filter); ok {
		return continuation(uids)
	}
	return r.indexCandidates(l, continuation, func() error {
		t := task.Task{Kind: task.Match, Root: true, Predicate: l.block.Fn.Pred, Func: task.Func{Name: task.Has}}
		return r.rounds.enqueue(l, []task.Task{t}, func(_ *level, res []task.Result) error { return continuation(res[0].Set.Slice()) })
	})
}

// superset returns a superset of the graph nodes that satisfy a filter. ok is false unless the filter limits them by uid(...).
func (r *execution) superset(f *plan.Filter) (uids []graph.UID, ok bool) {
	switch f.Op {
	case dql.FilterFunc:
		if f.Fn.Kind != plan.EvaluatesUIDs {
			return nil, false
		}
		uids = f.Fn.UIDs
		for _, v := range f.Fn.Vars {
			uids = merge(uids, r.variable(v).nodes())
		}
		return uids, true
	case dql.FilterAnd:
		for _, c := range f.Children {
			if found, limited := r.superset(c); limited && (!ok || len(found) < len(uids)) {
				uids, ok = found, true
			}
		}
		return uids, ok
	}
	return nil, false
}

// rankingFound sets the root graph nodes of a block that ranks them, the best first.
func (r *execution) rankingFound(l *level, res *task.Result) error {
	l.block.rankValues = rankValuesOf(res)
	l.rows, l.fetched = oneRow(res.Targets, false), true
	return l.order(r, func() error { return r.cutAndDescend(l, false, (*execution).descend) })
}

// rankValuesOf returns the distances or scores in a result as a variable.
func rankValuesOf(res *task.Result) *Var {
	order := make([]int, len(res.Targets))
	for i := range order {
		order[i] = i
	}
	slices.SortFunc(order, func(i, j int) int { return cmp.Compare(res.Targets[i], res.Targets[j]) })
	v := &Var{UIDs: make([]graph.UID, len(order)), Values: make([]types.Value, len(order))}
	for i, at := range order {
		v.UIDs[i], v.Values[i] = res.Targets[at], res.Values[at]
	}
	return v
}

// neighborSet is the result of similar_to in a filter. It does not depend on the candidates, so it is computed once.
type neighborSet struct {
	uids  []graph.UID
	known bool
}

// prepareVectorSearch adds the task for similar_to in a filter, unless the result is known.
func (r *execution) prepareVectorSearch(e *evaluation, tasks *[]task.Task) error {
	if len(e.cands) == 0 {
		return nil
	}
	set := r.neighbors[e.Fn]
	if set == nil {
		if r.neighbors == nil {
			r.neighbors = map[*plan.Function]*neighborSet{}
		}
		set = &neighborSet{}
		r.neighbors[e.Fn] = set
	}
	e.neighbors = set
	if set.known {
		return nil
	}
	t, ok, err := r.vectorTask(e.Fn)
	if err != nil {
		return err
	}
	if !ok {
		set.known = true
		return nil
	}
	t.Root, e.task = true, len(*tasks)
	*tasks = append(*tasks, t)
	return nil
}

// evalVectorSearch returns the candidates among the neighbors.
func (e *evaluation) evalVectorSearch(res []task.Result) []graph.UID {
	if !e.neighbors.known {
		e.neighbors.uids, e.neighbors.known = rankValuesOf(&res[e.task]).UIDs, true
	}
	return uidset.Intersect(nil, e.neighbors.uids, e.cands)
}
