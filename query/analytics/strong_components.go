package analytics

import (
	"context"
	"slices"
)

// StrongComponents returns, for each node, the smallest node that it reaches and that reaches it.
//
// It uses Tarjan's algorithm (1972) without recursion, because a path may have millions of nodes.
func (g *Graph) StrongComponents(ctx context.Context) ([]Node, error) {
	n := len(g.UIDs)
	if err := g.budget.Reserve(24 * n); err != nil {
		return nil, err
	}
	s := strongSearch{
		edges: &g.out, components: filled(n, none), order: make([]uint32, n), open: make([]Node, 0, n), path: make([]visit, 0, n),
	}
	steps := 0
	for start := range Node(n) {
		if s.order[start] == 0 {
			s.enter(start)
		}
		for ; len(s.path) > 0; steps++ {
			if isCanceled(ctx, steps) {
				return nil, context.Cause(ctx)
			}
			s.step()
		}
	}
	return s.components, nil
}

// strongSearch is a depth-first search for strong components.
type strongSearch struct {
	edges      *adjacency
	components []Node   // none until the component of the node is complete
	order      []uint32 // position of each node in the search, from 1; 0 until it is entered
	entered    uint32
	open       []Node // entered nodes without a component
	path       []visit
}

// visit is a node on the path of the search.
type visit struct {
	node Node
	edge uint32 // next edge to follow
	low  uint32 // least order of an open node that this one is known to reach
}

func (s *strongSearch) enter(v Node) {
	s.entered++
	s.order[v] = s.entered
	s.open, s.path = append(s.open, v), append(s.path, visit{v, s.edges.offsets[v], s.entered})
}

// step follows the next edge of the last node of the path, or leaves this node.
func (s *strongSearch) step() {
	at := &s.path[len(s.path)-1]
	if at.edge < s.edges.offsets[at.node+1] {
		u := s.edges.targets[at.edge]
		at.edge++
		if s.order[u] == 0 {
			s.enter(u)
		} else if s.components[u] == none {
			at.low = min(at.low, s.order[u])
		}
		return
	}
	s.path = s.path[:len(s.path)-1]
	if at.low < s.order[at.node] {
		parent := &s.path[len(s.path)-1]
		parent.low = min(parent.low, at.low)
		return
	}
	first := len(s.open) - 1
	for s.open[first] != at.node {
		first--
	}
	smallest := slices.Min(s.open[first:])
	for _, v := range s.open[first:] {
		s.components[v] = smallest
	}
	s.open = s.open[:first]
}
