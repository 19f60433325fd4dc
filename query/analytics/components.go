package analytics

import "context"

// Components returns, for each node, the smallest node that is connected to it by edges in any direction.
func (g *Graph) Components(ctx context.Context) ([]Node, error) {
	if err := g.budget.Reserve(4 * len(g.UIDs)); err != nil {
		return nil, err
	}
	parents := identity(len(g.UIDs)) // a forest in which no parent is greater than its child
	root := func(v Node) Node {
		for parents[v] != v {
			parents[v] = parents[parents[v]]
			v = parents[v]
		}
		return v
	}
	for v := range Node(len(parents)) {
		if isCanceled(ctx, v) {
			break
		}
		for _, u := range g.out.row(v) {
			a, b := root(v), root(u)
			parents[max(a, b)] = min(a, b)
		}
	}
	for v, parent := range parents {
		parents[v] = parents[parent]
	}
	return parents, context.Cause(ctx)
}
