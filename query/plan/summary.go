package plan

import (
	"slices"

	"dragg/dql"
	"dragg/graph/types"
	"dragg/query/task"
)

// TotalsOf returns the summary that suffices for all blocks that read a variable, or 0 if they need its values.
func (p *Plan) TotalsOf(variable string) task.Summary { return p.totals[variable] }

// markTotals finds the variables of which the document needs only aggregates over all graph nodes.
func (p *Plan) markTotals() {
	var wanted map[string]task.Summary
	var aggregates map[string]int
	for _, b := range p.Blocks {
		for _, n := range b.Root.Children {
			if isEmpty(b.Document) && n.Kind == dql.AggregateField && n.Field.ValVar != "" {
				if wanted == nil {
					wanted, aggregates = map[string]task.Summary{}, map[string]int{}
				}
				wanted[n.Field.ValVar] |= task.SummaryFor(n.Field.Agg)
				aggregates[n.Field.ValVar]++
			}
		}
	}
	if wanted == nil {
		return
	}
	uses := map[string]int{}
	for _, b := range p.Blocks {
		b.visitVars(func(name string, _ bool) { uses[name]++ })
		b.Defines(func(name string) { uses[name]++ })
	}
	p.totals = map[string]task.Summary{}
	for _, b := range p.Blocks {
		if !b.needsValuesOnlyForVars() {
			continue
		}
		b.Root.Walk(func(n *Node) {
			if n.hasPlainValue() && uses[n.VarName] == 1+aggregates[n.VarName] { // one definition, and no other reader
				p.totals[n.VarName] = wanted[n.VarName]
			}
		})
	}
}

// needsValuesOnlyForVars reports whether the block fetches each field once, and only to define variables.
func (b *Block) needsValuesOnlyForVars() bool {
	ok := b.Document.Kind == dql.VarBlock && b.Document.Recurse == nil && b.Document.Path == nil && !b.Document.IgnoreReflex
	b.Root.Walk(func(n *Node) { ok = ok && n.Cascade == nil })
	return ok
}

// hasPlainValue reports whether the field has at most one value for a graph node, which can be added and compared in any order.
func (n *Node) hasPlainValue() bool {
	return n.Kind == dql.PredicateField && n.Def != nil && !n.Edges && !n.List && !n.HasAllLanguages() && n.Def.Type != types.Vector
}

// CountsOnly reports whether the block needs only the number of graph nodes that its root function finds.
func (b *Block) CountsOnly() bool {
	root := b.Root
	return root.hasOnlyCounts() && b.Document.Var == "" && b.Document.Recurse == nil && root.Filter == nil && len(root.Order) == 0 &&
		root.Page == (dql.Page{}) && root.Cascade == nil && len(root.GroupBy) == 0
}

// CountsGroups reports whether n has a @groupby with one predicate, and needs only the sizes of the groups.
func (n *Node) CountsGroups() bool {
	return len(n.GroupBy) == 1 && !n.GroupBy[0].IsComputed() && !n.GroupBy[0].IsList() && n.hasOnlyCounts()
}

func (n *Node) hasOnlyCounts() bool {
	return len(n.Children) > 0 && !slices.ContainsFunc(n.Children, func(c *Node) bool { return c.Kind != dql.CountUIDField })
}
