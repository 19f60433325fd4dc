package plan

import (
	"errors"
	"fmt"
	"slices"

	"dragg/dql"
)

var (
	// errDistance reports that distance() has no result, because the graph nodes were not found by their vectors.
	errDistance = errors.New("distance() is only possible in a block with func: similar_to(...) or func: nearest(...), " +
		"and not below its edges")
	// errScore reports that score() has no result, because the graph nodes were not found by a search that computes scores.
	errScore = errors.New("score() is only possible in a block with func: search(...) or func: fuse(...), and not below its edges; " +
		"graph algorithms such as pagerank(...) also have scores")
)

// checkRankValues returns an error if a field uses distance() or score() outside of the blocks that compute them.
func (b *Block) checkRankValues() error {
	hasDistances := b.Fn != nil && (b.Fn.Src.SearchesVectors() || b.Fn.Name == dql.Distances)
	hasScores := b.Fn != nil && (b.Fn.Name == dql.Search || b.Fn.Name == dql.Fuse || b.Fn.Kind == RunsAlgorithm)
	var err error
	b.Root.Walk(func(n *Node) {
		if slices.ContainsFunc(n.GroupBy, func(k groupKey) bool { return k.IsScore }) && (!hasScores || n != b.Root) {
			err = errGroupScore
		}
		if n.Field == nil || n.Field.Math == nil {
			return
		}
		isOfRoot := slices.Contains(b.Root.Children, n)
		if usesOperator(n.Field.Math, dql.Distance) && !(hasDistances && isOfRoot) {
			err = errDistance
		}
		if usesOperator(n.Field.Math, dql.Score) && !(hasScores && isOfRoot) {
			err = errScore
		}
	})
	return err
}

func usesOperator(m *dql.Math, op string) bool {
	return m.Op == op || slices.ContainsFunc(m.Args, func(a *dql.Math) bool { return usesOperator(a, op) })
}

// markRankings marks each block with a variable that fuse reads. It returns an error if the graph nodes of such a variable have no
// order.
func (p *Plan) markRankings() error {
	var defines map[string]*Block
	for _, b := range p.Blocks {
		if b.Fn == nil || b.Fn.Kind != FusesRankings {
			continue
		}
		if defines == nil {
			defines = map[string]*Block{}
			for _, c := range p.Blocks {
				defines[c.Document.Var] = c
			}
		}
		for _, name := range b.Fn.Vars {
			c := defines[name]
			if c == nil || !c.isOrdered() {
				return fmt.Errorf("fuse: the graph nodes of %s have no order. Define it as %s as var(func: ...), with nearest, search, "+
					"similar_to or fuse, or with orderasc or orderdesc", name, name)
			}
			c.IsFused = true
		}
	}
	return nil
}

// isOrdered reports whether the root graph nodes of the block have an order other than that of their uids.
func (b *Block) isOrdered() bool {
	return b.Fn != nil && (len(b.Document.Order) > 0 || b.Fn.Src.IsRanking() || b.Fn.Name == dql.SimilarTo)
}
