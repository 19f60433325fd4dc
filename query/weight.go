package query

import (
	"cmp"
	"container/heap"
	"fmt"
	"math"
	"slices"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/query/output"
	"dragg/query/plan"
	"dragg/query/task"
)

// weightSearch finds the paths with the least weight, and among these paths the ones with the fewest edges.
//
// For a single path, it uses Dijkstra's algorithm. For several paths, or with a minimum weight, it enumerates paths without
// cycles by best-first search, guided by a lower bound for the remaining distance (Hart, Nilsson and Raphael 1968). The graph
// is read on demand: if the edges of the next waypoint are unknown, the edges of all waypoints that may follow are read in one
// round.
type weightSearch struct {
	*pathSearch
	waypoints  []waypoint
	waypointOf map[graph.UID]int32 // index of the waypoint of each uid
	goal       int32
	unread     []int32 // waypoints found since the last read
	open       pathHeap
	free       []partialPath // memory for new partial paths

	arcs  int  // total number of arcs
	steps int  // number of arcs read or followed since the last computeRemaining
	stale bool // whether arcs were read since the last computeRemaining

	lookAheads int // number of rounds of lookAhead
}

// waypoint is a graph node that the search has found.
type waypoint struct {
	uid        graph.UID
	edgesKnown bool // whether its edges were read
	arcs       []arc
	path       *partialPath // the best path, if the search needs no others
	hops       int          // fewest edges of an expanded path to it, plus 1; 0 if there is none
	remaining  distance     // lower bound for the distance to the goal; infinite if the goal cannot be reached
}

// Approximate sizes in memory, in bytes.
const (
	arcBytes         = 72
	partialPathBytes = 128 // a partial path with its position in the heap
)

// rounding is the maximum relative error of a bound. Rounding errors occur because a bound adds the weights in another order than
// the path.
const rounding = 1e-9

// partialPathBlock is the number of partial paths that are allocated together.
const partialPathBlock = 128

// startWeight starts the search for the paths with the least weight.
func (s *pathSearch) startWeight(r *execution) error {
	w := &weightSearch{pathSearch: s, waypointOf: map[graph.UID]int32{}}
	w.goal = w.numberOf(s.to)
	w.waypoints[w.goal].remaining = distance{}
	w.add(partialPath{waypoint: w.numberOf(s.from)})
	return w.advance(r)
}

// numberOf returns the index of a graph node's waypoint, which it adds if necessary.
func (s *weightSearch) numberOf(u graph.UID) int32 {
	n, ok := s.waypointOf[u]
	if !ok {
		n = int32(len(s.waypoints))
		s.waypoints, s.waypointOf[u] = append(s.waypoints, waypoint{uid: u, remaining: distance{hops: 1}}), n
		s.unread = append(s.unread, n)
	}
	return n
}

// advance expands partial paths until all paths are found, no path is open, or edges must be read.
func (s *weightSearch) advance(r *execution) error {
	for s.open.Len() > 0 && len(s.paths) < s.spec.NumPaths {
		if r.isCanceled() {
			return r.canceledError()
		}
		if s.enumerates && s.stale && 2*s.steps >= s.arcs {
			if err := s.computeRemaining(r); err != nil {
				return err
			}
			continue
		}
		l := s.open[0]
		if s.spec.MaxWeight != nil && l.bound.weight > *s.spec.MaxWeight*(1+rounding) {
			break
		}
		at := &s.waypoints[l.waypoint]
		switch {
		case l.waypoint == s.goal:
			heap.Pop(&s.open)
			s.recordPath(l)
		case s.spec.Depth >= 0 && l.hops >= s.spec.Depth, s.isSettled(l):
			heap.Pop(&s.open)
		case !at.edgesKnown:
			return s.read(r)
		default:
			heap.Pop(&s.open)
			at.hops = l.hops + 1
			if err := s.expand(r, l, at.arcs); err != nil {
				return err
			}
		}
	}
	return s.lookAhead(r)
}

// Limits of lookAhead: its rounds, and the arcs of the whole search.
const (
	maxLookAheads    = 3
	maxLookAheadArcs = 1000
)

// lookAhead reads some more edges after the search has ended, so that addArcs notices negative weights: with one, a path that the search
// has given up may be the lightest. Only reading all edges could exclude that, which would cost much more than most searches do.
func (s *weightSearch) lookAhead(r *execution) error {
	if s.lookAheads++; s.lookAheads > maxLookAheads || s.arcs > maxLookAheadArcs || !s.hasWeights() {
		return nil
	}
	var unknown []int32
	for i := range s.waypoints {
		if n := int32(i); !s.waypoints[i].edgesKnown && n != s.goal {
			unknown = append(unknown, n)
		}
	}
	if len(unknown) == 0 {
		return nil
	}
	return s.readEdges(r, unknown)
}

// recordPath records a path to the goal if its weight is within the limits.
func (s *weightSearch) recordPath(l *partialPath) {
	low, high := s.spec.MinWeight, s.spec.MaxWeight
	if low != nil && l.weight < *low || high != nil && l.weight > *high {
		return
	}
	s.paths = append(s.paths, l.path(s.waypoints))
	// Sort again, because rounding errors of the bounds may have changed the order.
	slices.SortStableFunc(s.paths, func(a, b output.Path) int { return cmp.Compare(a.Weight, b.Weight) })
}

// isSettled reports whether a partial path is redundant, because its waypoint was already expanded with at most the same weight and,
// if the depth is limited, with at most the same number of edges.
func (s *weightSearch) isSettled(l *partialPath) bool {
	hops := s.waypoints[l.waypoint].hops
	return !s.enumerates && hops > 0 && (s.spec.Depth < 0 || hops <= l.hops+1)
}

// expand extends the path that ends at l by each of the given edges, and adds the new paths to the search.
func (s *weightSearch) expand(r *execution, l *partialPath, arcs []arc) error {
	s.steps += len(arcs)
	opened := 0
	for i := range arcs {
		if r.isCanceled() {
			return r.canceledError()
		}
		a := &arcs[i]
		if s.enumerates && l.visits(a.to) {
			continue
		}
		next := partialPath{waypoint: a.to, rank: int32(i), distance: l.add(distance{a.weight, 1}), parent: l, arc: a}
		if s.add(next) {
			opened++
		}
	}
	if err := r.reserveMemory(partialPathBytes * opened); err != nil { // partial paths are not released, because longer ones refer to them
		return err
	}
	switch {
	case s.capacity > 0 && s.open.Len()/2 > s.capacity: // truncate only at twice the capacity, to sort less often
		s.open.truncate(s.capacity, s.goal)
	case s.open.Len() > r.opts.PathFrontier:
		return fault.Limit(r.opts.PathFrontier, "the query exceeds the limit of %d open paths")
	}
	return nil
}

// add adds a partial path, or replaces a worse one to the same waypoint. It reports whether the number of partial paths has increased.
func (s *weightSearch) add(l partialPath) bool {
	at := &s.waypoints[l.waypoint]
	l.bound = l.distance.add(at.remaining)
	if math.IsInf(l.bound.weight, 1) || s.isSettled(&l) {
		return false
	}
	if old := at.path; old != nil && old.heapIndex > 0 {
		if l.before(old) {
			s.open.replace(old, l)
		}
		return false
	}
	if len(s.free) == 0 {
		s.free = make([]partialPath, partialPathBlock)
	}
	p := &s.free[0]
	*p, s.free = l, s.free[1:]
	if !s.enumerates && s.spec.Depth < 0 {
		at.path = p
	}
	heap.Push(&s.open, p)
	return true
}

// read reads the edges of all waypoints that may follow, and continues the search. For a single path, these are the waypoints
// of the open paths. Otherwise, they are all waypoints found since the last read, because the lower bounds depend on them.
func (s *weightSearch) read(r *execution) error {
	next := s.unread
	if s.unread = nil; !s.enumerates {
		next = next[:0]
		for _, l := range s.open {
			next = append(next, l.waypoint)
		}
	}
	return s.readEdges(r, next)
}

// readEdges reads the edges of waypoints, unless they are known, and continues the search.
func (s *weightSearch) readEdges(r *execution, next []int32) error {
	var src []graph.UID
	for _, n := range next {
		if p := &s.waypoints[n]; !p.edgesKnown && n != s.goal {
			p.edgesKnown = true
			src = append(src, p.uid)
		}
	}
	slices.Sort(src)
	tasks := make([]task.Task, len(s.edges))
	for i, n := range s.edges {
		tasks[i] = task.Task{Kind: task.Edges, Predicate: n.Pred, Reverse: n.Attr.Reverse, Frontier: src, Facets: n.Facets}
	}
	return r.rounds.enqueue(s.level, tasks, func(_ *level, res []task.Result) error { return s.filter(r, src, res, 0) })
}

// filter applies the filters of predicate i and all later predicates, adds the edges that satisfy them, and continues the search.
func (s *weightSearch) filter(r *execution, src []graph.UID, res []task.Result, i int) error {
	if i == len(s.edges) {
		return s.advance(r)
	}
	n := s.edges[i]
	x := rows{offsets: res[i].Offsets, targets: res[i].Targets, facets: res[i].Facets, shared: true}
	x.distinct()
	take := func(passed []graph.UID) error {
		x.keepUIDs(passed)
		if err := s.addArcs(r, n, src, &x); err != nil {
			return err
		}
		return s.filter(r, src, res, i+1)
	}
	if n.Filter == nil {
		return take(x.uids)
	}
	return s.level.filterUIDs(r, n.Filter, x.uids, take)
}

// addArcs adds the edges with a valid weight.
func (s *weightSearch) addArcs(r *execution, n *plan.Node, src []graph.UID, x *rows) error {
	if err := r.reserveMemory(arcBytes * len(x.targets)); err != nil {
		return err
	}
	numbers := make([]int32, len(x.uids))
	for i, u := range x.uids {
		numbers[i] = s.numberOf(u)
	}
	k, weighed := weightFacet(n)
	arcs := make([]arc, 0, len(x.targets))
	for row, u := range src {
		from, to := x.row(row)
		first := len(arcs)
		for i := from; i < to; i++ {
			if r.isCanceled() {
				return r.canceledError()
			}
			a := arc{to: numbers[x.index[i]], weight: 1, by: n}
			if weighed {
				w, ok := facetOf(x.facets, i, k.Key)
				if !ok {
					continue
				}
				if a.weight, ok = toWeight(w); !ok {
					continue
				}
				if a.weight < 0 {
					return fmt.Errorf("an edge of node %s has the negative weight %v: shortest needs weights from 0, or a filter "+
						"that excludes the others, such as @facets(ge(weight, 0))", u, a.weight)
				}
				a.facet = w
			}
			arcs = append(arcs, a)
		}
		at := &s.waypoints[s.waypointOf[u]]
		if own := arcs[first:len(arcs):len(arcs)]; at.arcs == nil {
			at.arcs = own
		} else {
			at.arcs = append(at.arcs, own...)
		}
	}
	s.arcs, s.steps, s.stale = s.arcs+len(arcs), s.steps+len(arcs), true
	return nil
}

// toWeight converts a facet to a weight. ok is false for values that are not numbers.
func toWeight(v types.Value) (float64, bool) {
	switch v.Type() {
	case types.Int:
		return float64(v.Int()), true
	case types.Float:
		return v.Float(), true
	}
	return 0, false
}
