package analytics

import "context"

// minRowWeight is the least sum of weights by which a rank can be divided without an overflow.
const minRowWeight = 0x1p-1000

// PageRank returns the rank of each node after the given number of iterations (Brin and Page 1998). The ranks add up to 1.
//
// In an iteration, a node passes the part damping of its rank along its edges, in proportion to their weights. The rest goes to all nodes
// in equal parts, as does the whole rank of a node without edges.
func (g *Graph) PageRank(ctx context.Context, iterations int, damping float64) ([]float64, error) {
	return g.pageRank(ctx, nil, iterations, damping)
}

// PageRankFrom is like PageRank, but the rank begins at the sources, and what is not passed along edges returns only to them (Haveliwala
// 2002). The sources must be distinct. Without any, all ranks are 0.
func (g *Graph) PageRankFrom(ctx context.Context, sources []Node, iterations int, damping float64) ([]float64, error) {
	if len(sources) == 0 {
		return make([]float64, len(g.UIDs)), g.budget.Reserve(8 * len(g.UIDs))
	}
	return g.pageRank(ctx, sources, iterations, damping)
}

// pageRank computes the ranks. If sources is nil, all nodes are sources.
func (g *Graph) pageRank(ctx context.Context, sources []Node, iterations int, damping float64) ([]float64, error) {
	n := len(g.UIDs)
	in, err := g.incoming(ctx)
	if err != nil || n == 0 {
		return nil, err
	}
	if err := g.budget.Reserve(8 * (3*n + blocksOf(n))); err != nil {
		return nil, err
	}
	ranks, rowWeights := filled(n, 1/float64(n)), make([]float64, n)
	shares := make([]float64, n)             // rank for each unit of weight
	dangling := make([]float64, blocksOf(n)) // sum of the ranks of the nodes without edges
	if sources != nil {
		clear(ranks)
	}
	for _, v := range sources {
		ranks[v] = 1 / float64(len(sources))
	}
	for v := range rowWeights {
		rowWeights[v] = g.out.rowWeight(Node(v))
	}
	divide := func(_ int, from, to Node) {
		sum := 0.0
		for v := from; v < to; v++ {
			if rowWeights[v] < minRowWeight {
				sum += ranks[v]
			} else {
				shares[v] = ranks[v] / rowWeights[v]
			}
		}
		dangling[from/blockNodes] = sum
	}
	for range iterations {
		if err := inBlocks(ctx, g.workers, n, divide); err != nil {
			return nil, err
		}
		sum := 0.0
		for _, x := range dangling {
			sum += x
		}
		rest := 1 - damping + float64(damping*sum)
		base := rest / float64(n)
		if sources != nil {
			base = 0
		}
		if err := inBlocks(ctx, g.workers, n, func(_ int, from, to Node) {
			for v := from; v < to; v++ {
				ranks[v] = base + float64(damping*in.weightedSum(v, shares))
			}
		}); err != nil {
			return nil, err
		}
		for _, v := range sources {
			ranks[v] += rest / float64(len(sources))
		}
	}
	return ranks, nil
}

// weightedSum returns the sum of the values of the nodes in a row, each times the weight of its edge.
func (a *adjacency) weightedSum(v Node, values []float64) (sum float64) {
	if a.weights == nil {
		for _, u := range a.row(v) {
			sum += values[u]
		}
		return sum
	}
	for e := a.offsets[v]; e < a.offsets[v+1]; e++ {
		sum += float64(a.weights[e] * values[a.targets[e]])
	}
	return sum
}
