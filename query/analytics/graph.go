package analytics

import (
	"context"
	"slices"

	"dragg/graph"
)

// Budget limits the memory of a graph and its algorithms. Only the goroutine that calls this package uses it.
type Budget interface {
	Reserve(bytes int) error
	Release(bytes int)
}

// Node is the number of a graph node: its index in [Graph.UIDs].
type Node uint32

// none is a Node that no graph has.
const none = ^Node(0)

// Graph is a directed graph with at most one edge from a node to another. An undirected graph has each edge in both directions.
type Graph struct {
	// UIDs contains the graph nodes in ascending order.
	UIDs []graph.UID

	out          adjacency // each row is in ascending order
	isUndirected bool
	budget       Budget
	workers      int
}

// Find returns the number of a graph node, and whether the graph has it.
func (g *Graph) Find(u graph.UID) (Node, bool) {
	i, ok := slices.BinarySearch(g.UIDs, u)
	return Node(i), ok
}

// incoming returns the edges that lead to each node.
func (g *Graph) incoming(ctx context.Context) (adjacency, error) {
	if g.isUndirected {
		return g.out, nil
	}
	return g.out.transpose(ctx, g.budget)
}

// adjacency contains a row of edges for each node.
type adjacency struct {
	offsets []uint32 // row v is [offsets[v], offsets[v+1])
	targets []Node
	weights []float64 // parallel to targets; nil if each edge has the weight 1
}

// newAdjacency reserves and allocates the arrays for the given numbers of nodes and edges.
func newAdjacency(budget Budget, nodes, edges int, isWeighted bool) (adjacency, error) {
	bytes := 4*(nodes+2) + 4*edges
	if isWeighted {
		bytes += 8 * edges
	}
	if err := budget.Reserve(bytes); err != nil {
		return adjacency{}, err
	}
	a := adjacency{offsets: make([]uint32, nodes+1, nodes+2), targets: make([]Node, edges)}
	if isWeighted {
		a.weights = make([]float64, edges)
	}
	return a, nil
}

// bytes returns the memory that newAdjacency has reserved.
func (a *adjacency) bytes() int { return 4*cap(a.offsets) + 4*cap(a.targets) + 8*cap(a.weights) }

func (a *adjacency) nodes() int { return len(a.offsets) - 1 }

func (a *adjacency) row(v Node) []Node { return a.targets[a.offsets[v]:a.offsets[v+1]] }

// weight returns the weight of the edge with the index e in targets.
func (a *adjacency) weight(e uint32) float64 {
	if a.weights == nil {
		return 1
	}
	return a.weights[e]
}

// rowWeight returns the sum of the weights in a row.
func (a *adjacency) rowWeight(v Node) (sum float64) {
	if a.weights == nil {
		return float64(len(a.row(v)))
	}
	for _, w := range a.weights[a.offsets[v]:a.offsets[v+1]] {
		sum += w
	}
	return sum
}

// The next three methods fill a new adjacency by a counting sort: count for each edge, startRows, and then put for each edge. In between,
// offsets[v+1] is the next free index of row v. A row has its edges in the order of the calls of put.

func (a *adjacency) count(from Node) { a.offsets[:cap(a.offsets)][from+2]++ }

func (a *adjacency) startRows() {
	for v := 1; v < len(a.offsets); v++ {
		a.offsets[v] += a.offsets[v-1]
	}
}

func (a *adjacency) put(from, to Node, weight float64) {
	e := a.offsets[from+1]
	a.offsets[from+1]++
	a.targets[e] = to
	if a.weights != nil {
		a.weights[e] = weight
	}
}

// transpose returns the edges in the opposite direction. Its rows are in ascending order.
func (a *adjacency) transpose(ctx context.Context, budget Budget) (adjacency, error) {
	t, err := newAdjacency(budget, a.nodes(), len(a.targets), a.weights != nil)
	if err != nil {
		return t, err
	}
	for _, to := range a.targets {
		t.count(to)
	}
	t.startRows()
	for v := range Node(a.nodes()) {
		if isCanceled(ctx, v) {
			break
		}
		for e := a.offsets[v]; e < a.offsets[v+1]; e++ {
			t.put(a.targets[e], v, a.weight(e))
		}
	}
	return t, context.Cause(ctx)
}

// identity returns the nodes from 0 to n-1.
func identity(n int) []Node {
	nodes := make([]Node, n)
	for i := range nodes {
		nodes[i] = Node(i)
	}
	return nodes
}

// filled returns n copies of x.
func filled[T any](n int, x T) []T { return slices.Repeat([]T{x}, n) }
