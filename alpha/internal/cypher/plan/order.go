package plan

import (
	"cmp"
	"math"
	"slices"

	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/syntax"
)

// move binds a further part of a pattern: a node by a start, or an edge. It is the last element of a list of moves.
type move struct {
	previous *move
	start    *start
	edge     *edge
	// isBackwards reports that the edge is followed from its right node, and isInto that the other node is already bound.
	isBackwards, isInto bool

	bound parts
	// rows and filteredRows are the estimated numbers of rows before and after the conditions that the move makes possible.
	rows, filteredRows float64
	// cost is that of all moves so far. Its unit is the read of one posting list.
	cost float64
}

func (m *move) ends() (from, to *node) {
	if m.isBackwards {
		return m.edge.right, m.edge.left
	}
	return m.edge.left, m.edge.right
}

// relationships returns the i-th relationship that the move follows.
func (m *move) relationships(i int) store.Relationships {
	if !m.isBackwards {
		return m.edge.relationships[i]
	}
	r := m.edge.relationships[len(m.edge.relationships)-1-i]
	r.Direction = r.Direction.Reversed()
	return r
}

// Costs in units of the read of one posting list.
const (
	rowCost         = 0.2
	localRoundCost  = 2
	remoteRoundCost = 100
)

// The search keeps the cheapest ways to bind each number of nodes. exactWidth is the number of the subsets of four among eight nodes, so
// the search is exhaustive up to exactNodes. Beyond, it is nearly greedy.
const (
	exactNodes  = 8
	exactWidth  = 70
	greedyWidth = 3
)

// order returns the cheapest moves that bind all parts of a pattern, for a number of input rows. It returns false if there are
// none, or if the statement has ended.
func (t *pattern) order(rows float64) (moves []*move, ok bool) {
	open := slices.DeleteFunc(slices.Clone(t.nodes), func(n *node) bool { return t.bound.has(n.bit) })
	width := exactWidth
	if len(open) > exactNodes {
		width = greedyWidth
	}
	s := search{pattern: t, degrees: map[direction]estimate{}}
	level := []*move{s.closeEdges(&move{bound: t.bound, filteredRows: max(rows, 1)})}
	for range open {
		var next []*move
		for _, m := range level {
			if t.estimator.Context().Err() != nil {
				return nil, false
			}
			next = s.appendSuccessors(next, m)
		}
		if !t.applies(PatternOrder) {
			next = next[:min(1, len(next))]
		}
		slices.SortStableFunc(next, func(a, b *move) int { return cmp.Compare(a.rank(), b.rank()) })
		level = level[:0]
		for _, m := range next {
			if len(level) < width && !slices.ContainsFunc(level, func(other *move) bool { return other.bound == m.bound }) {
				level = append(level, m)
			}
		}
	}
	for _, last := range level {
		if slices.ContainsFunc(t.edges, func(e *edge) bool { return !last.bound.has(e.bit) }) {
			continue
		}
		for m := last; m.previous != nil; m = m.previous {
			moves = append(moves, m)
		}
		slices.Reverse(moves)
		return moves, true
	}
	return nil, false
}

// rank orders partial plans. Each row will cost at least something more.
func (m *move) rank() float64 { return m.cost + rowCost*m.filteredRows }

// search is the state of the search for the order of a pattern.
type search struct {
	*pattern
	degrees map[direction]estimate
}

type direction struct {
	edge        *edge
	isBackwards bool
}

// estimate describes the following of an edge from one node.
type estimate struct {
	rows, cost float64
	// setup is paid once for all rows.
	setup float64
}

// appendSuccessors appends each way to bind one further node, first by the edges and then by the starts, in the order of the text.
func (s *search) appendSuccessors(list []*move, m *move) []*move {
	for _, e := range s.edges {
		isEnumerated := e.selection != nil && !e.selection.isSearched // it needs both of its nodes
		if m.bound.has(e.left.bit) == m.bound.has(e.right.bit) || !m.bound.contains(e.needs) || isEnumerated {
			continue
		}
		next := &move{previous: m, edge: e, isBackwards: m.bound.has(e.right.bit), bound: m.bound.with(e.bit).with(e.left.bit).with(e.right.bit)}
		each := s.estimate(next)
		next.rows, next.cost = m.filteredRows*each.rows, m.filteredRows*each.cost+each.setup
		list = append(list, s.closeEdges(s.finish(next)))
	}
	for _, n := range s.nodes {
		if m.bound.has(n.bit) {
			continue
		}
		var best *move
		for _, start := range n.starts {
			needs := s.needsOf(start.exprs...)
			if !m.bound.contains(needs) {
				continue
			}
			next := &move{previous: m, start: start, bound: m.bound.with(n.bit), rows: m.filteredRows * max(start.nodes, 1)}
			next.cost = start.cost + m.filteredRows*start.rowCost
			s.finish(next)
			if best == nil || next.rank() < best.rank() {
				best = next
			}
		}
		list = append(list, s.closeEdges(best))
	}
	return list
}

// closeEdges adds a move for each edge between two bound nodes.
func (s *search) closeEdges(m *move) *move {
	for i := 0; i < len(s.edges); i++ {
		e := s.edges[i]
		if m.bound.has(e.bit) || !m.bound.contains(e.needs.with(e.left.bit).with(e.right.bit)) {
			continue
		}
		next := &move{previous: m, edge: e, isInto: true, bound: m.bound.with(e.bit)}
		each, backwards := s.estimate(next), s.estimate(&move{edge: e, isBackwards: true})
		if s.applies(PatternOrder) && m.filteredRows*backwards.cost+backwards.setup < m.filteredRows*each.cost+each.setup {
			next.isBackwards, each = true, backwards
		}
		_, to := next.ends()
		share := min(1, each.rows/s.population(to.slot))
		switch {
		case e.selection != nil: // both searches have about half the depth
			share, each.cost = 1, 2*math.Sqrt(each.cost)
		case e.group == nil: // the tablet omits the other relationships
			each.cost = 1 + each.rows*rowCost/10
		}
		next.rows, next.cost = m.filteredRows*share, m.filteredRows*each.cost+each.setup
		m, i = s.finish(next), -1
	}
	return m
}

// finish adds the costs of the rows, the round and the conditions of a move, and those of the moves before it.
func (s *search) finish(m *move) *move {
	round := float64(localRoundCost)
	if s.estimator.IsDistributed {
		round = remoteRoundCost
	}
	m.cost, m.filteredRows = m.cost+m.previous.cost+round+m.rows*rowCost, m.rows
	for _, c := range s.conditions {
		if m.bound.contains(c.needs) && !m.previous.bound.contains(c.needs) && (m.start == nil || c != m.start.covers) {
			m.cost, m.filteredRows = m.cost+m.filteredRows*c.cost, m.filteredRows*c.selectivity
		}
	}
	const fewestRows, mostRows = 0.5, 1e30 // an estimate of 0 would make all further moves look free
	m.filteredRows = min(max(m.filteredRows, fewestRows), mostRows)
	return m
}

// assumedRepetitions is the number of repetitions beyond the lower bound with which a group is estimated, unless its upper bound is less.
const assumedRepetitions = 4

// estimate returns the result of following the edge of a move from one node.
func (s *search) estimate(m *move) estimate {
	key := direction{m.edge, m.isBackwards}
	if known, ok := s.degrees[key]; ok {
		return known
	}
	from, _ := m.ends()
	e := estimate{rows: 1}
	later := 1.0 // the rows of a later repetition, for which the label of the first node says nothing
	for i := range m.edge.relationships {
		r, label := m.relationships(i), ""
		if i == 0 {
			label = s.labels[from.slot]
		}
		degree, scanned := s.estimator.Degree(label, &r)
		e.cost += e.rows
		e.rows, e.setup = e.rows*max(degree, 0.01), e.setup+2*scanned
		if m.edge.group != nil {
			degree, _ = s.estimator.Degree("", &r)
			later *= degree
		}
	}
	if g := m.edge.group; g != nil {
		e = e.repeated(g, later)
	} else if m.edge.selection != nil {
		e.cost = store.ManyNodes
	}
	s.degrees[key] = e
	return e
}

// repeated returns the estimate for a group from that of its first repetition. later is the factor of each further one.
func (e estimate) repeated(g *group, later float64) estimate {
	all, paths := estimate{cost: e.cost, setup: e.setup}, e.rows
	if g.Min == 0 {
		all.rows = 1
	}
	const longest = 16
	for n := 1; n <= min(g.max, g.Min+assumedRepetitions, longest); n++ {
		if n >= min(g.Min, longest) {
			all.rows += paths
		}
		if n < g.max {
			all.cost += paths
		}
		paths = min(paths*later, 1e15)
	}
	if g.max == syntax.Unbounded {
		all.cost *= 2
	}
	return all
}
