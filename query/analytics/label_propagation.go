package analytics

import (
	"context"
	"slices"
)

// LabelPropagation returns the label of each node after the given number of iterations (Raghavan, Albert and Kumara 2007).
//
// The first label of a node is the node itself. In an iteration, all nodes together take the label with the most weight among their
// incoming and outgoing edges, and the smallest one of equals. A node without edges keeps its label.
func (g *Graph) LabelPropagation(ctx context.Context, iterations int) ([]Node, error) {
	n := len(g.UIDs)
	in, err := g.incoming(ctx)
	if err != nil {
		return nil, err
	}
	if err := g.budget.Reserve(8 * n); err != nil {
		return nil, err
	}
	workers, err := g.reserveWorkers(blocksOf(n), tallyBytes*n)
	if err != nil {
		return nil, err
	}
	labels, next, tallies := identity(n), make([]Node, n), make([]*tally, workers)
	for i := range tallies {
		tallies[i] = newTally(n)
	}
	for range iterations {
		if err := inBlocks(ctx, workers, n, func(worker int, from, to Node) {
			t := *tallies[worker] // a copy, so that workers do not write to the same cache line
			for v := from; v < to; v++ {
				t.addRow(&g.out, v, labels)
				t.addRow(&in, v, labels)
				next[v] = t.heaviest(labels[v])
				t.clear()
			}
		}); err != nil {
			return nil, err
		}
		if slices.Equal(labels, next) {
			break
		}
		labels, next = next, labels
	}
	return labels, nil
}

// heaviest returns the node with the greatest sum, and the smallest one of equals. It returns fallback if the tally is empty.
func (t *tally) heaviest(fallback Node) Node {
	best := fallback
	for _, v := range t.nodes {
		if t.sums[v] > t.sums[best] || t.sums[v] == t.sums[best] && v < best {
			best = v
		}
	}
	return best
}
