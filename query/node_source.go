package query

import (
	"math"
	"slices"

	"dragg/dql"
	"dragg/graph"
	"dragg/posting/uidset"
	"dragg/query/plan"
	"dragg/query/task"
)

// nodeSource is a set of graph nodes that can be read in pieces: the union of uids and of the results of tasks. Each task is a Match with
// Root, or reads Edges.
type nodeSource struct {
	uids  []graph.UID
	tasks []task.Task
	// isCondition reports that the source only stands for an operand of a filter. It must then cost less than the tests that it may save.
	isCondition bool
}

// piece contains all graph nodes of a source in a range of uids, in ascending order.
type piece struct {
	uids    []graph.UID
	through graph.UID // inclusive end of the range
}

// lastUID is the end of the range of a source's last piece.
const lastUID = graph.UID(math.MaxUint64)

func (p piece) isLast() bool { return p.through == lastUID }

// isBetterThan reports whether p covers more uids than q, or the same ones with fewer graph nodes.
func (p piece) isBetterThan(q piece) bool {
	return p.through > q.through || p.through == q.through && len(p.uids) < len(q.uids)
}

// isRange reports whether a function is an inequality.
func isRange(name task.FuncName) bool {
	return name == task.Le || name == task.Lt || name == task.Ge || name == task.Gt || name == task.Between
}

// searchesWords reports whether a function finds any or all of some words.
func searchesWords(name task.FuncName) bool {
	return name == task.AnyOfTerms || name == task.AllOfTerms || name == task.AnyOfText || name == task.AllOfText
}

// appendTasks appends the tasks for the n graph nodes after the given one, or for all of them if n is 0.
func (s *nodeSource) appendTasks(dst []task.Task, after graph.UID, n int) []task.Task {
	for _, t := range s.tasks {
		t.Page = dql.Page{After: after, First: n}
		switch few := max(n/piecesGrow, 1); {
		case !s.isCondition:
		case t.Func.Name == task.Has: // it reads a key for each graph node
			t.Page.First = few
		case isRange(t.Func.Name): // its index is not in the order of uids, so only a complete result is useful
			t.Page, t.TopN = dql.Page{}, task.TopN{N: few, ByUID: true}
		}
		dst = append(dst, t)
	}
	return dst
}

// pieceOf returns the piece that the tasks of appendTasks have read.
func (s *nodeSource) pieceOf(tasks []task.Task, results []task.Result, after graph.UID, n int) piece {
	p := piece{through: lastUID}
	var lists [][]graph.UID
	add := func(uids []graph.UID, limit int) {
		if limit > 0 && len(uids) >= limit {
			uids = uids[:limit]
			p.through = min(p.through, uids[limit-1])
		}
		if len(uids) > 0 {
			lists = append(lists, uids)
		}
	}
	add(above(s.uids, after), n)
	for i := range tasks {
		switch t, res := &tasks[i], &results[i]; {
		case t.TopN.N > 0 && res.Set.Len() >= t.TopN.N, t.Kind == task.Edges && res.Offsets == nil:
			return piece{through: after}
		case t.Kind == task.Edges:
			for row := range t.Frontier {
				add(res.Targets[res.Offsets[row]:res.Offsets[row+1]], t.Page.First)
			}
		default:
			add(above(res.Set.Slice(), after), t.Page.First)
		}
	}
	if len(lists) == 1 {
		p.uids = lists[0]
	} else {
		p.uids = uidset.MergeK(nil, lists...)
	}
	p.uids = p.uids[:len(p.uids)-len(above(p.uids, p.through))]
	return p
}

// above returns the uids after the given one, or all if that is 0. They must be in ascending order.
func above(uids []graph.UID, after graph.UID) []graph.UID {
	i, found := slices.BinarySearch(uids, after)
	if found && after > 0 {
		i++
	}
	return uids[i:]
}

// readBest reads a piece of n graph nodes from each source, in one round. It passes the best piece to continuation, with the index of its
// source. Without sources, the piece covers no uids.
func (l *level) readBest(r *execution, sources []nodeSource, after graph.UID, n int, continuation func(best piece, index int) error) error {
	var tasks []task.Task
	for i := range sources {
		tasks = sources[i].appendTasks(tasks, after, n)
	}
	return r.rounds.enqueue(l, tasks, func(_ *level, res []task.Result) error {
		r.discard(res...)
		best, index, from := piece{through: after}, -1, 0
		for i := range sources {
			to := from + len(sources[i].tasks)
			if p := sources[i].pieceOf(tasks[from:to], res[from:to], after, n); index < 0 || p.isBetterThan(best) {
				best, index = p, i
			}
			from = to
		}
		return continuation(best, index)
	})
}

// keepMembers calls continuation with the candidates that belong to s, which has either uids, one function, or the edges of one graph node.
func (l *level) keepMembers(r *execution, s *nodeSource, cands []graph.UID, continuation func([]graph.UID) error) error {
	if len(s.tasks) == 0 || len(cands) == 0 {
		return continuation(uidset.Intersect(nil, cands, s.uids))
	}
	t := s.tasks[0]
	if t.Kind == task.Edges {
		t.Func = task.Func{Name: task.UIDIn, UIDs: cands}
	} else {
		t.Root, t.Frontier = false, cands
	}
	return r.rounds.enqueue(l, []task.Task{t}, func(_ *level, res []task.Result) error {
		r.discard(res...)
		return continuation(uidset.Intersect(nil, cands, merge(res[0].Targets, res[0].Set.Slice())))
	})
}

// keepMembersOf is like keepMembers for a set, which may be long.
func (l *level) keepMembersOf(r *execution, s *nodeSource, cands uidset.Set, continuation func([]graph.UID) error) error {
	if len(s.tasks) == 0 || s.tasks[0].Kind != task.Edges || cands.IsEmpty() {
		return l.keepMembers(r, s, cands.Slice(), continuation)
	}
	t := s.tasks[0]
	t.Within = cands
	return r.rounds.enqueue(l, []task.Task{t}, func(_ *level, res []task.Result) error {
		r.discard(res...)
		return continuation(within(res[0].Targets, cands))
	})
}

// within returns the uids that are in set.
func within(uids []graph.UID, set uidset.Set) []graph.UID {
	return slices.DeleteFunc(slices.Clone(uids), func(u graph.UID) bool { return !set.Contains(u) })
}

// maxSourceArgs is the maximum number of arguments of a function that serves as a source, because each piece reads a list for each of them.
const maxSourceArgs = 128

// conditionSources returns sources each of which contains all graph nodes that satisfy a filter.
func (r *execution) conditionSources(f *plan.Filter) (all []nodeSource) {
	switch {
	case f == nil:
	case f.Op == dql.FilterFunc:
		if s, ok := r.functionSource(f); ok {
			s.isCondition = true
			return []nodeSource{s}
		}
	case f.Op == dql.FilterAnd:
		for _, c := range f.Children {
			all = append(all, r.conditionSources(c)...)
		}
	case f.Op == dql.FilterOr:
		union := nodeSource{isCondition: true}
		for _, c := range f.Children {
			some := r.conditionSources(c)
			if len(some) == 0 || len(union.tasks) > maxSourceArgs {
				return nil
			}
			union.uids, union.tasks = merge(union.uids, some[0].uids), append(union.tasks, some[0].tasks...)
		}
		return []nodeSource{union}
	}
	return all
}

// functionSource returns the graph nodes that satisfy a filter with a single function. ok is false if no index finds them.
func (r *execution) functionSource(f *plan.Filter) (s nodeSource, ok bool) {
	switch fn := f.Fn; {
	case fn.Kind == plan.EvaluatesUIDs:
		s.uids, ok = r.superset(f)
	case fn.Kind == plan.FollowsEdges:
		if found := r.targets[fn]; found.isFew {
			return r.sourceOfEdgesTo(fn, found.uids)
		}
	case fn.Kind != plan.EvaluatedByTablet:
	case fn.Name == string(task.UIDIn):
		return r.sourceOfEdgesTo(fn, r.targetsOf(fn))
	case fn.HasSelectiveIndex(r.plan.Schema):
		var t task.Task
		if t, ok = r.searchTask(fn); ok {
			s.tasks = []task.Task{t}
		}
	}
	return s, ok
}

// searchTask returns the task that finds the graph nodes for which a function of a filter holds. If ok is false, the filter itself reports
// any error.
func (r *execution) searchTask(fn *plan.Function) (t task.Task, ok bool) {
	texts, ok, err := r.functionTexts(fn)
	t = task.Task{Kind: task.Match, Root: true, Predicate: fn.Pred, Reverse: fn.Reverse, Langs: fn.Langs, Func: fn.TaskFunc(texts, nil)}
	t.Optional = !fn.Reverse // incomplete reverse edges must not look like an empty set
	return t, ok && err == nil && len(texts) <= maxSourceArgs
}

// sourceOfEdgesTo returns the graph nodes with an edge of fn's predicate to one of the targets.
func (r *execution) sourceOfEdgesTo(fn *plan.Function, targets []graph.UID) (nodeSource, bool) {
	if len(targets) == 0 {
		return nodeSource{}, true
	}
	if _, ok := r.plan.Schema.Attr(fn.Pred.Name, !fn.Reverse); !ok || len(targets) > maxSourceArgs || !fn.HasReverseEdges(r.plan.Schema) {
		return nodeSource{}, false
	}
	t := task.Task{Kind: task.Edges, Predicate: fn.Pred, Reverse: !fn.Reverse, Frontier: targets, Optional: true}
	return nodeSource{tasks: []task.Task{t}}, true
}
