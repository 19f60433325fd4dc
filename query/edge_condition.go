package query

import (
	"slices"

	"dragg/dql"
	"dragg/graph"
	"dragg/posting/uidset"
	"dragg/query/plan"
	"dragg/query/task"
)

const (
	// maxTestedNodes is the maximum number of graph nodes whose edges a condition reads at a time. It limits the memory.
	maxTestedNodes = 8192
	// minIndexedNodes is the number of candidates from which dql.LeadsTo tries to find its targets with an index.
	minIndexedNodes = 32
)

// targetSet contains all graph nodes that satisfy the filter of a dql.LeadsTo, if an index shows that they are few.
type targetSet struct {
	uids  []graph.UID
	isFew bool
}

// filterByEdges is filterUIDs for a filter with dql.LeadsTo. Each such function needs rounds of its own, so it tests only the candidates
// that the other operands have not decided.
func (l *level) filterByEdges(r *execution, f *plan.Filter, cands []graph.UID, continuation func([]graph.UID) error) error {
	switch {
	case len(cands) == 0:
		return continuation(nil)
	case f.Op == dql.FilterFunc:
		return l.keepLeadingTo(r, f.Fn, cands, continuation)
	case f.Op == dql.FilterNot:
		return l.filterUIDs(r, f.Children[0], cands, func(passed []graph.UID) error {
			return continuation(uidset.Difference(nil, cands, passed))
		})
	}
	first, rest := f.SplitAtEdges()
	return l.filterUIDs(r, first, cands, func(passed []graph.UID) error {
		switch {
		case rest == nil:
			return continuation(passed)
		case f.Op == dql.FilterAnd:
			return l.filterByEdges(r, rest, passed, continuation)
		}
		return l.filterByEdges(r, rest, uidset.Difference(nil, cands, passed), func(more []graph.UID) error {
			return continuation(merge(passed, more))
		})
	})
}

// keepLeadingTo calls continuation with the candidates that satisfy a dql.LeadsTo. It starts from the candidates, unless they are many and
// the targets are few.
func (l *level) keepLeadingTo(r *execution, fn *plan.Function, cands []graph.UID, continuation func([]graph.UID) error) error {
	targets, isKnown := r.targets[fn]
	switch {
	case !isKnown && len(cands) >= minIndexedNodes:
		return l.findTargets(r, fn.Edge.Filter, func(found targetSet) error {
			if r.targets == nil {
				r.targets = map[*plan.Function]targetSet{}
			}
			r.targets[fn] = found
			return l.keepLeadingTo(r, fn, cands, continuation)
		})
	case !targets.isFew:
		return l.keepWithEdges(r, fn.Edge, cands, nil, continuation)
	case len(targets.uids) == 0:
		return continuation(nil)
	}
	t := task.Task{
		Kind: task.Match, Predicate: fn.Pred, Reverse: fn.Reverse, Frontier: cands, Func: task.Func{Name: task.UIDIn, UIDs: targets.uids},
	}
	return r.rounds.enqueue(l, []task.Task{t}, func(_ *level, res []task.Result) error { return continuation(res[0].Set.Slice()) })
}

// findTargets finds the graph nodes that satisfy a filter, if they are few.
func (l *level) findTargets(r *execution, f *plan.Filter, continuation func(targetSet) error) error {
	return l.readBest(r, r.conditionSources(f), 0, firstPiece, func(p piece, _ int) error {
		if !p.isLast() {
			return continuation(targetSet{})
		}
		return l.filterUIDs(r, f, p.uids, func(passed []graph.UID) error { return continuation(targetSet{passed, true}) })
	})
}

// keepWithEdges appends the candidates for which the field n would show an edge to kept, and calls continuation with the result. It reads
// the edges of each graph node only until this is certain.
func (l *level) keepWithEdges(r *execution, n *plan.Node, cands, kept []graph.UID, continuation func([]graph.UID) error) error {
	if len(cands) == 0 {
		return continuation(kept)
	}
	c := &level{Node: n, block: l.block, parent: l, depth: l.depth + 1}
	s := &edgeSelection{goal: goal{need: 1, cascades: c.prunes()}, run: r, level: c}
	if n.Page.First >= 0 { // otherwise the offset has no effect
		s.need += min(max(n.Page.Offset, 0), maxOffset)
	}
	s.edges = task.Task{Kind: task.Edges, Predicate: n.Pred, Reverse: n.Attr.Reverse}
	if n.Facets != nil && n.Facets.Filter != nil {
		s.edges.Facets = &task.Facets{Filter: n.Facets.Filter}
	}
	now := cands[:min(len(cands), maxTestedNodes)]
	s.done = func() error {
		slices.Sort(s.full)
		return l.keepWithEdges(r, n, cands[len(now):], append(kept, s.full...), continuation)
	}
	if n.Filter == nil && !s.cascades {
		return s.read(now, s.need)
	}
	return s.read(now, firstTested*s.need)
}

const (
	firstTested = 16      // edges of a graph node that a condition tests first
	maxOffset   = 1 << 32 // no row is that long
)

// prunes reports whether @cascade removes graph nodes of the level. It does not prune groups and counts.
func (l *level) prunes() bool {
	return l.Cascade != nil && len(l.GroupBy) == 0 && l.Kind != dql.CountField
}

// keepComplete calls continuation with the candidates that @cascade will keep at the level; see level.complete. It reads only the fields
// that decide this. plan.Block.CanPruneEarly must be true.
func (l *level) keepComplete(r *execution, cands []graph.UID, continuation func([]graph.UID) error) error {
	if len(cands) == 0 {
		return continuation(nil)
	}
	var tasks []task.Task
	var edges []*plan.Node
	for _, n := range l.Node.Children {
		switch {
		case !l.Requires(n):
		case n.Def == nil || !n.Edges && !n.Shown: // never fetched
			return continuation(nil)
		case n.Edges:
			edges = append(edges, n)
		default:
			t := valuesTask(n)
			t.Frontier = cands
			tasks = append(tasks, t)
		}
	}
	return r.rounds.enqueue(l, tasks, func(_ *level, res []task.Result) error {
		var kept []graph.UID
		for i, u := range cands {
			if !slices.ContainsFunc(res, func(v task.Result) bool { return v.Offsets[i] == v.Offsets[i+1] }) {
				kept = append(kept, u)
			}
		}
		return l.keepWithAllEdges(r, edges, kept, continuation)
	})
}

func (l *level) keepWithAllEdges(r *execution, fields []*plan.Node, cands []graph.UID, continuation func([]graph.UID) error) error {
	if len(fields) == 0 {
		return continuation(cands)
	}
	return l.keepWithEdges(r, fields[0], cands, nil, func(kept []graph.UID) error {
		return l.keepWithAllEdges(r, fields[1:], kept, continuation)
	})
}

// pruneEarly applies @cascade to a single long row before its fields are fetched. It tests pieces in the order of the row until the page
// is full, and removes the rest.
func (l *level) pruneEarly(r *execution, continuation func() error) error {
	g := goal{need: endOf(l.Page)}
	if !l.prunes() || l.rows.len() != 1 || g.need == needsAll || len(l.rows.targets) <= g.firstSize() || !l.block.CanPruneEarly(l.Node) {
		return continuation()
	}
	var step func(rest, kept []graph.UID, size int) error
	step = func(rest, kept []graph.UID, size int) error {
		if len(rest) == 0 || len(kept) >= g.need {
			l.rows.keepUIDs(kept)
			return continuation()
		}
		n := min(size, len(rest))
		return l.keepComplete(r, sortedSet(slices.Clone(rest[:n])), func(more []graph.UID) error {
			return step(rest[n:], merge(kept, more), size*piecesGrow)
		})
	}
	return step(l.rows.targets, nil, g.firstSize())
}
