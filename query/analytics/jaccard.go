package analytics

import "context"

// Jaccard returns how similar each node is to the most similar source: the number of the neighbors that both have, divided by the number of
// those that either has (Jaccard 1912). The neighbors of a node are the targets of its edges. A source is not compared with itself.
func (g *Graph) Jaccard(ctx context.Context, sources []Node) ([]float64, error) {
	n := len(g.UIDs)
	in, err := g.incoming(ctx)
	if err != nil {
		return nil, err
	}
	if err := g.budget.Reserve((8 + 4 + 4) * n); err != nil {
		return nil, err
	}
	scores, common, found := make([]float64, n), make([]uint32, n), make([]Node, 0, n)
	for _, s := range sources {
		for _, neighbor := range g.out.row(s) {
			if ctx.Err() != nil {
				return nil, context.Cause(ctx)
			}
			for _, v := range in.row(neighbor) {
				if common[v]++; common[v] == 1 {
					found = append(found, v)
				}
			}
		}
		for _, v := range found {
			if either := len(g.out.row(s)) + len(g.out.row(v)) - int(common[v]); v != s {
				scores[v] = max(scores[v], float64(common[v])/float64(either))
			}
			common[v] = 0
		}
		found = found[:0]
	}
	return scores, nil
}
