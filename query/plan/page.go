package plan

import (
	"math"

	"dragg/dql"
)

// protectVariables sets OrderKey.KeepsAll for the lists from n down that fill variables. fills reports that n does. In a @recurse, each
// edge fills the variables of the whole block.
func (n *Node) protectVariables(fills, recurses bool) {
	if len(n.Order) > 0 {
		n.Order[0].KeepsAll = fills
	}
	for _, c := range n.Children {
		if fills && c.Edges {
			c.protectVariables(recurses || fillsVariable(c.Field), recurses)
		}
	}
}

// fillsVariable reports whether a field, or one below it, defines a variable.
func fillsVariable(f *dql.Field) (found bool) {
	definesOfField(f, func(string) { found = true })
	return found
}

// WidenPages prepares the edges from n down for @ignorereflex, which removes the ancestors of an object before the page is cut. They
// differ for each path to a graph node. So Page gets room for them, and the response cuts the page of the query.
// ancestors is their number at n.
func (n *Node) WidenPages(ancestors int) {
	if n.Kind != dql.PredicateField || !n.Edges || len(n.GroupBy) > 0 {
		return
	}
	p := n.Page
	n.Page.Offset = 0
	switch {
	case p.First > 0:
		n.Page.First = min(p.First, math.MaxInt32) + min(p.Offset, math.MaxInt32) + ancestors
	case p.First < 0:
		n.Page.First = max(p.First, math.MinInt32) - ancestors
	}
	for _, c := range n.Children {
		c.WidenPages(ancestors + 1)
	}
}
