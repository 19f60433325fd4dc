package analytics

import (
	"cmp"
	"context"
	"math"
	"slices"

	"dragg/graph"
)

// Betweenness returns, for each node, the number of pairs of other nodes whose shortest paths pass through it (Brandes 2001). The shortest
// paths of a pair have equal shares of it. Weights do not matter. In an undirected graph, a pair counts once for both directions.
//
// If samples is above 0 and below the number of nodes, it estimates the result from the paths that begin at so many nodes (Brandes and Pich
// 2007). A hash of their uids selects them.
func (g *Graph) Betweenness(ctx context.Context, samples int) ([]float64, error) {
	n := len(g.UIDs)
	if err := g.budget.Reserve(12 * n); err != nil {
		return nil, err
	}
	sums, sources, factor := make([]float64, n), identity(n), 1.0
	if samples > 0 && samples < n {
		slices.SortFunc(sources, func(a, b Node) int { return cmp.Compare(scramble(g.UIDs[a]), scramble(g.UIDs[b])) })
		sources, factor = sources[:samples], float64(n)/float64(samples)
	}
	if g.isUndirected {
		factor /= 2
	}
	sources = slices.DeleteFunc(sources, func(v Node) bool { return len(g.out.row(v)) == 0 })
	workers, err := g.reserveWorkers(min(len(sources), blocksOf(len(g.out.targets))), pathNodeBytes*n)
	if err != nil {
		return nil, err
	}
	searches := make([]pathSearch, workers)
	for i := range searches {
		searches[i] = pathSearch{edges: &g.out, nodes: make([]pathNode, n), reached: make([]Node, 0, n)}
	}
	for wave := range slices.Chunk(sources, workers) {
		inParallel(len(wave), func(i int) { searches[i].run(ctx, wave[i]) })
		if err := context.Cause(ctx); err != nil {
			return nil, err
		}
		for i := range wave { // in the order of the sources
			searches[i].addTo(sums)
		}
	}
	for v := range sums {
		sums[v] *= factor
	}
	return sums, nil
}

// scramble maps different uids to different numbers that look random. It is the last step of the generator SplitMix64.
func scramble(u graph.UID) uint64 {
	x := uint64(u)
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}

// pathSearch finds the shortest paths from one source.
type pathSearch struct {
	edges   *adjacency
	nodes   []pathNode // zero for the nodes that are not in reached
	reached []Node     // in the order of their distances
}

// pathNode is the state of a node in a pathSearch.
type pathNode struct {
	// The number of shortest paths is paths·2^exponent. A float alone overflows in a grid of 520 by 520 nodes.
	paths      float64
	exponent   int32
	level      uint32  // distance plus 1
	dependency float64 // sum of the shares of the paths that pass through the node
}

// pathNodeBytes is the memory of a pathSearch for each node.
const pathNodeBytes = 28

// exponentStep is the number of bits that move from pathNode.paths to its exponent together.
const exponentStep = 256

// run computes the dependencies of the source on all nodes. If the context ends, they are invalid.
func (s *pathSearch) run(ctx context.Context, source Node) {
	reached := append(s.reached[:0], source)
	s.nodes[source] = pathNode{paths: 1, level: 1}
	for i := 0; i < len(reached) && !isCanceled(ctx, i); i++ {
		at := &s.nodes[reached[i]]
		if at.paths > 1<<exponentStep {
			at.paths, at.exponent = at.paths/(1<<exponentStep), at.exponent+exponentStep
		}
		for _, u := range s.edges.row(reached[i]) {
			next := &s.nodes[u]
			if next.level == 0 {
				next.level, reached = at.level+1, append(reached, u)
			}
			if next.level == at.level+1 {
				exponent := max(at.exponent, next.exponent)
				next.paths, next.exponent = next.pathsIn(exponent)+at.pathsIn(exponent), exponent
			}
		}
	}
	for i := len(reached) - 1; i > 0 && !isCanceled(ctx, i); i-- {
		at := &s.nodes[reached[i]]
		for _, u := range s.edges.row(reached[i]) {
			if next := &s.nodes[u]; next.level == at.level+1 {
				at.dependency += float64(at.pathsIn(next.exponent) / next.paths * (1 + next.dependency))
			}
		}
	}
	s.reached = reached
}

// pathsIn returns the number of paths in units of 2^exponent.
func (p *pathNode) pathsIn(exponent int32) float64 {
	if exponent == p.exponent {
		return p.paths
	}
	return math.Ldexp(p.paths, int(p.exponent-exponent))
}

// addTo adds the dependencies to sums, and clears the search.
func (s *pathSearch) addTo(sums []float64) {
	for _, v := range s.reached {
		sums[v] += s.nodes[v].dependency
		s.nodes[v] = pathNode{}
	}
}
