package analytics

import (
	"container/heap"
	"context"
	"math"
)

// Distances returns the length of the shortest path from one of the sources to each node, or infinity if there is none. The length is the
// sum of the weights, or the number of edges in an unweighted graph.
func (g *Graph) Distances(ctx context.Context, sources []Node) ([]float64, error) {
	n := len(g.UIDs)
	if err := g.budget.Reserve(16 * n); err != nil {
		return nil, err
	}
	q := &nodeQueue{distances: filled(n, math.Inf(1)), nodes: make([]Node, 0, n), places: make([]uint32, n)}
	pop, lower := q.popNearest, q.lower // Dijkstra's algorithm
	if g.out.weights == nil {           // a breadth-first search finds the nodes in the order of their distances
		pop = func() (v Node) {
			v, q.nodes = q.nodes[0], q.nodes[1:]
			return v
		}
		lower = func(v Node, distance float64) { q.distances[v], q.nodes = distance, append(q.nodes, v) }
	}
	for _, v := range sources {
		if q.distances[v] > 0 {
			lower(v, 0)
		}
	}
	for steps := 0; len(q.nodes) > 0 && !isCanceled(ctx, steps); steps++ {
		v := pop()
		for e := g.out.offsets[v]; e < g.out.offsets[v+1]; e++ {
			if u, distance := g.out.targets[e], q.distances[v]+g.out.weight(e); distance < q.distances[u] {
				lower(u, distance)
			}
		}
	}
	return q.distances, context.Cause(ctx)
}

// nodeQueue is a heap of nodes with the least distance on top. It implements heap.Interface, but passes no elements through it, because
// that would allocate.
type nodeQueue struct {
	distances []float64
	nodes     []Node
	places    []uint32 // index of each node in nodes
}

// lower reduces the distance of a node, and adds the node if it had none.
func (q *nodeQueue) lower(v Node, distance float64) {
	if math.IsInf(q.distances[v], 1) {
		q.places[v], q.nodes = uint32(len(q.nodes)), append(q.nodes, v)
	}
	q.distances[v] = distance
	heap.Fix(q, int(q.places[v]))
}

func (q *nodeQueue) popNearest() Node {
	v := q.nodes[0]
	heap.Pop(q)
	return v
}

func (q *nodeQueue) Len() int           { return len(q.nodes) }
func (q *nodeQueue) Less(i, j int) bool { return q.distances[q.nodes[i]] < q.distances[q.nodes[j]] }
func (q *nodeQueue) Push(any)           { panic("analytics: nodes are added by lower") }

func (q *nodeQueue) Swap(i, j int) {
	q.nodes[i], q.nodes[j] = q.nodes[j], q.nodes[i]
	q.places[q.nodes[i]], q.places[q.nodes[j]] = uint32(i), uint32(j)
}

func (q *nodeQueue) Pop() any {
	q.nodes = q.nodes[:len(q.nodes)-1]
	return nil
}
