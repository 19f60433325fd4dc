package query

import (
	"math"
	"slices"

	"dragg/graph"
	"dragg/posting/uidset"
	"dragg/query/output"
	"dragg/query/task"
)

// breadthSearch finds a path with the fewest edges. It searches level by level from the start and, if every edge can also be
// followed backwards, from the goal. It always extends the side with the smaller frontier, until the sides meet.
//
// Paths with equally many edges are compared edge by edge from the start: first by the order of the predicates in the block,
// then by uid. The result is the first path in this order.
type breadthSearch struct {
	*pathSearch
	limit      int // maximum number of edges; negative for no limit
	start, end searchSide
	bothEnds   bool
}

// searchSide contains the levels of graph nodes that a breadthSearch has reached from one end of the path.
type searchSide struct {
	levels []pathLevel
	seen   visited
}

// frontier returns the graph nodes of the last level.
func (s *searchSide) frontier() []graph.UID { return s.levels[len(s.levels)-1].uids }

// advance adds a level with the given graph nodes.
func (s *searchSide) advance(uids []graph.UID) {
	s.levels = append(s.levels, pathLevel{uids: uids})
	s.seen.add(uids)
}

// pathLevel contains the graph nodes at the same distance from one end of the path.
type pathLevel struct {
	uids []graph.UID // graph nodes in ascending order
	// links contains the edges to the next level, one element per predicate; nil before they are read.
	links []adjacency
}

// adjacency contains the edges of one predicate between two levels.
type adjacency struct {
	// src contains the graph nodes whose edges were read, and rows these edges.
	src  []graph.UID
	rows rows
	// passed contains the graph nodes of the next level that satisfy the filter. It is used only on the side of the start. On the
	// other side, the filter was already applied to src.
	passed []graph.UID
}

// row returns the targets of src[i] in ascending order.
func (l *adjacency) row(i int) []graph.UID {
	from, to := l.rows.row(i)
	return l.rows.targets[from:to]
}

// startBreadth starts the search for a path with the fewest edges.
func (s *pathSearch) startBreadth(r *execution) error {
	b := &breadthSearch{pathSearch: s, limit: s.spec.Depth, bothEnds: true}
	if most := s.spec.MaxWeight; most != nil && (b.limit < 0 || *most < float64(b.limit)) {
		if *most < 0 {
			return nil
		}
		b.limit = int(min(*most, math.MaxInt32))
	}
	for _, n := range s.edges {
		b.bothEnds = b.bothEnds && (n.Attr.Reverse || n.Def.Reverse)
	}
	b.start.advance([]graph.UID{s.from})
	b.end.advance([]graph.UID{s.to})
	return b.meet(r)
}

// widen adds a level on the side with the smaller frontier.
func (b *breadthSearch) widen(r *execution) error {
	start, end := b.start.frontier(), b.end.frontier()
	hops := len(b.start.levels) + len(b.end.levels) - 2
	if len(start) == 0 || len(end) == 0 || b.limit >= 0 && hops >= b.limit {
		return nil
	}
	if b.bothEnds && len(end) < len(start) {
		return b.widenEnd(r, 0, nil)
	}
	return b.fetch(r, slices.Repeat([][]graph.UID{start}, len(b.edges)), false, b.widenStart)
}

// fetch reads, for each predicate i, the edges of the graph nodes src[i]. If reverse is set, it follows the edges backwards.
func (b *breadthSearch) fetch(
	r *execution, src [][]graph.UID, reverse bool, continuation func(r *execution, found []adjacency) error,
) error {
	tasks := make([]task.Task, len(b.edges))
	for i, n := range b.edges {
		tasks[i] = task.Task{Kind: task.Edges, Predicate: n.Pred, Reverse: n.Attr.Reverse != reverse, Frontier: src[i], Optional: reverse}
		if n.Facets != nil && n.Facets.Filter != nil {
			tasks[i].Facets = &task.Facets{Filter: n.Facets.Filter}
		}
	}
	return r.rounds.enqueue(b.level, tasks, func(_ *level, res []task.Result) error {
		found := make([]adjacency, len(res))
		for i := range res {
			if reverse && res[i].Offsets == nil { // the reverse edges are incomplete
				b.bothEnds = false
				return b.widen(r)
			}
			found[i] = adjacency{src: src[i], rows: rows{offsets: res[i].Offsets, targets: res[i].Targets, shared: true}}
			found[i].rows.distinct()
		}
		return continuation(r, found)
	})
}

// widenStart adds the next level on the side of the start.
func (b *breadthSearch) widenStart(r *execution, found []adjacency) error {
	return b.filterTargets(r, found, 0)
}

// filterTargets applies the filters of predicate i and of each later predicate. It ignores graph nodes that were reached before.
func (b *breadthSearch) filterTargets(r *execution, found []adjacency, i int) error {
	if i < len(found) {
		keep := func(kept []graph.UID) error {
			found[i].passed = kept
			return b.filterTargets(r, found, i+1)
		}
		fresh := b.start.seen.unseen(found[i].rows.uids)
		if b.edges[i].Filter == nil {
			return keep(fresh)
		}
		return b.level.filterUIDs(r, b.edges[i].Filter, fresh, keep)
	}
	var next []graph.UID
	for i := range found {
		next = merge(next, found[i].passed)
	}
	b.start.levels[len(b.start.levels)-1].links = found
	b.start.advance(next)
	return b.meet(r)
}

// widenEnd adds the next level on the side of the goal. The filter of a predicate applies to the graph node that an edge leads
// to. Therefore widenEnd first filters the frontier for predicate i and all later predicates, and then reads the edges.
func (b *breadthSearch) widenEnd(r *execution, i int, src [][]graph.UID) error {
	if i < len(b.edges) {
		keep := func(kept []graph.UID) error { return b.widenEnd(r, i+1, append(src, kept)) }
		if b.edges[i].Filter == nil {
			return keep(b.end.frontier())
		}
		return b.level.filterUIDs(r, b.edges[i].Filter, b.end.frontier(), keep)
	}
	return b.fetch(r, src, true, func(r *execution, found []adjacency) error {
		var next []graph.UID
		for i := range found {
			next = merge(next, b.end.seen.unseen(found[i].rows.uids))
		}
		b.end.levels[len(b.end.levels)-1].links = found
		b.end.advance(next)
		return b.meet(r)
	})
}

// meet ends the search if both frontiers have a graph node in common. Otherwise it continues the search.
func (b *breadthSearch) meet(r *execution) error {
	common := uidset.Intersect(nil, b.start.frontier(), b.end.frontier())
	if len(common) == 0 {
		return b.widen(r)
	}
	p, err := b.path(r, common)
	if err == nil {
		p.Weight = float64(len(p.Hops))
		b.paths = append(b.paths, p)
	}
	return err
}

// path returns the first path through one of the graph nodes in common, at which the two sides have met.
func (b *breadthSearch) path(r *execution, common []graph.UID) (p output.Path, err error) {
	// Keep only the graph nodes on the side of the start from which the common ones can be reached.
	last := len(b.start.levels) - 1
	leading := make([][]graph.UID, last+1)
	leading[last] = common
	for i := last - 1; i > 0; i-- {
		level := &b.start.levels[i]
		for at, u := range level.uids {
			if r.isCanceled() {
				return p, r.canceledError()
			}
			if _, _, ok := level.next(at, leading[i+1]); ok {
				leading[i] = append(leading[i], u)
			}
		}
	}
	at := b.from
	p.Nodes = append(p.Nodes, at)
	step := func(pred int, to graph.UID) {
		p.Hops, p.Nodes, at = append(p.Hops, output.Hop{Key: b.edges[pred].Key}), append(p.Nodes, to), to
	}
	for i := range last {
		place, _ := slices.BinarySearch(b.start.levels[i].uids, at)
		by, to, _ := b.start.levels[i].next(place, leading[i+1])
		step(by, to)
	}
	for i := len(b.end.levels) - 2; i >= 0; i-- {
		by, to := b.end.levels[i].source(at)
		step(by, to)
	}
	return p, nil
}

// next returns the first edge from graph node i of the level to one of the targets, which must be in ascending order.
func (l *pathLevel) next(i int, targets []graph.UID) (pred int, to graph.UID, ok bool) {
	for pred := range l.links {
		k := &l.links[pred]
		short, long := k.row(i), targets
		if len(short) > len(long) {
			short, long = long, short
		}
		for _, u := range short {
			if _, ok := slices.BinarySearch(long, u); !ok {
				continue
			}
			if _, ok := slices.BinarySearch(k.passed, u); ok {
				return pred, u, true
			}
		}
	}
	return 0, 0, false
}

// source returns the first edge from u to a graph node of this level on the side of the goal. There must be such an edge.
func (l *pathLevel) source(u graph.UID) (pred int, to graph.UID) {
	for pred := range l.links {
		k := &l.links[pred]
		for i, to := range k.src {
			if _, ok := slices.BinarySearch(k.row(i), u); ok {
				return pred, to
			}
		}
	}
	return 0, 0
}
