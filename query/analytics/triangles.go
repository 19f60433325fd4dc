package analytics

import (
	"context"
	"sync/atomic"
)

// Triangles returns, for each node, the number of pairs of its neighbors that have an edge. Directions do not matter.
func (g *Graph) Triangles(ctx context.Context) ([]int64, error) {
	counts, _, err := g.countTriangles(ctx, false)
	return counts, err
}

// Clustering returns, for each node, the fraction of the pairs of its neighbors that have an edge (Watts and Strogatz 1998). It is 0 for
// fewer than two neighbors. With isDirected, a pair with an edge in only one direction counts half.
func (g *Graph) Clustering(ctx context.Context, isDirected bool) ([]float64, error) {
	counts, degrees, err := g.countTriangles(ctx, isDirected)
	if err != nil {
		return nil, err
	}
	if err := g.budget.Reserve(8 * len(counts)); err != nil {
		return nil, err
	}
	fractions := make([]float64, len(counts))
	for v, count := range counts {
		if !isDirected {
			count *= 2
		}
		if d := float64(degrees[v]); count > 0 {
			fractions[v] = float64(count) / (d * (d - 1))
		}
	}
	return fractions, nil
}

// countTriangles returns the number of edges between the neighbors of each node, and the number of these neighbors. Edges in both
// directions count as two if isDirected is set, otherwise as one.
//
// It finds each triangle once, from its node with the fewest neighbors. The time is O(m√m) for m edges (Schank and Wagner 2005).
func (g *Graph) countTriangles(ctx context.Context, isDirected bool) (counts []int64, degrees []uint32, err error) {
	n := len(g.UIDs)
	if err := g.budget.Reserve(12 * n); err != nil {
		return nil, nil, err
	}
	counts, degrees = make([]int64, n), make([]uint32, n)
	up, directions, err := g.orient(ctx, degrees)
	if err != nil {
		return nil, nil, err
	}
	count := func(e uint32) int64 {
		if isDirected {
			return int64(directions[e])
		}
		return 1
	}
	err = inBlocks(ctx, g.workers, n, func(_ int, from, to Node) {
		for u := from; u < to && ctx.Err() == nil; u++ {
			for uv := up.offsets[u]; uv < up.offsets[u+1]; uv++ {
				v := up.targets[uv]
				var ofU, ofV int64
				up.eachCommon(u, v, func(uw, vw uint32) {
					ofU, ofV = ofU+count(vw), ofV+count(uw)
					atomic.AddInt64(&counts[up.targets[uw]], count(uv))
				})
				if ofU > 0 {
					atomic.AddInt64(&counts[u], ofU)
					atomic.AddInt64(&counts[v], ofV)
				}
			}
		}
	})
	return counts, degrees, err
}

// orient sets the number of neighbors of each node. It returns one edge for each pair of neighbors, to the node with more neighbors, and
// the number of directions in which the graph has this edge.
func (g *Graph) orient(ctx context.Context, degrees []uint32) (up adjacency, directions []uint8, err error) {
	in, err := g.incoming(ctx)
	if err != nil {
		return up, nil, err
	}
	if err := inBlocks(ctx, g.workers, len(degrees), func(_ int, from, to Node) {
		for v := from; v < to; v++ {
			eachOfBoth(g.out.row(v), in.row(v), func(Node, uint8) { degrees[v]++ })
		}
	}); err != nil {
		return up, nil, err
	}
	ends := 0
	for _, d := range degrees {
		ends += int(d)
	}
	if err := g.budget.Reserve(ends / 2); err != nil {
		return up, nil, err
	}
	if up, err = newAdjacency(g.budget, len(degrees), ends/2, false); err != nil {
		return up, nil, err
	}
	up.targets, directions = up.targets[:0], make([]uint8, 0, ends/2)
	for v := range Node(len(degrees)) {
		if isCanceled(ctx, v) {
			break
		}
		eachOfBoth(g.out.row(v), in.row(v), func(u Node, lists uint8) {
			if degrees[v] < degrees[u] || degrees[v] == degrees[u] && v < u {
				up.targets, directions = append(up.targets, u), append(directions, lists)
			}
		})
		up.offsets[v+1] = uint32(len(up.targets))
	}
	return up, directions, context.Cause(ctx)
}

// eachOfBoth visits the nodes of two ascending lists in ascending order, each with the number of lists that have it.
func eachOfBoth(a, b []Node, visit func(v Node, lists uint8)) {
	for len(a) > 0 || len(b) > 0 {
		switch {
		case len(b) == 0 || len(a) > 0 && a[0] < b[0]:
			visit(a[0], 1)
			a = a[1:]
		case len(a) == 0 || b[0] < a[0]:
			visit(b[0], 1)
			b = b[1:]
		default:
			visit(a[0], 2)
			a, b = a[1:], b[1:]
		}
	}
}

// eachCommon visits each node to which both u and v have an edge, with the indexes of these edges.
func (a *adjacency) eachCommon(u, v Node, visit func(ofU, ofV uint32)) {
	for i, j, endU, endV := a.offsets[u], a.offsets[v], a.offsets[u+1], a.offsets[v+1]; i < endU && j < endV; {
		switch x, y := a.targets[i], a.targets[j]; {
		case x < y:
			i++
		case x > y:
			j++
		default:
			visit(i, j)
			i, j = i+1, j+1
		}
	}
}
