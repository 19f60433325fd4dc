package plan

import (
	"slices"

	"dragg/dql"
	"dragg/graph/types"
)

// Top reports that a block only computes variables for one page of another block, which is ordered by one of them:
//
//	var(func: type(Person)) { n as count(~knows) }
//	q(func: uid(n), orderdesc: val(n), first: 10) { name val(n) }
//
// The variables then need only the graph nodes up to the end of Page, in the order of Key. An index has this order.
type Top struct {
	Key  OrderKey
	Page dql.Page
}

// markTops sets Block.Top.
func (p *Plan) markTops() {
	for _, reader := range p.Blocks {
		if !reader.isPageByVariable() {
			continue
		}
		for _, i := range reader.Needs {
			b := p.Blocks[i]
			if key, ok := p.keyFor(b, reader); ok && b.hasOnlyPlainFields() && p.isOnlyReader(reader, b) {
				b.Top = &Top{Key: key, Page: reader.Root.Page}
			}
		}
	}
}

// isPageByVariable reports whether the block returns the first graph nodes of one variable, in the order of a variable.
func (b *Block) isPageByVariable() bool {
	n, fn := b.Root, b.Fn
	return len(n.Order) == 1 && n.Order[0].VarName != "" && n.Cursor() == nil && n.Page.First > 0 && n.Page.After == 0 &&
		n.Filter == nil && b.isPlain() && fn.Kind == EvaluatesUIDs && len(fn.Vars) == 1 && len(fn.UIDs) == 0
}

// isPlain reports whether the block has a root function, and no directive that changes its graph nodes.
func (b *Block) isPlain() bool {
	return b.Fn != nil && b.Root.Cascade == nil && len(b.Root.GroupBy) == 0 && b.Document.Recurse == nil && !b.Document.IgnoreReflex
}

// keyFor returns the sort key that is equivalent to the order of reader, if b defines its variable and its graph nodes, and an index has
// this order. The count index has no graph nodes without edges, with which an ascending order begins. The index of a text lacks
// the values of other sites that are too long for it.
func (p *Plan) keyFor(b, reader *Block) (key OrderKey, ok bool) {
	order, nodes := reader.Root.Order[0], reader.Fn.Vars[0]
	i := slices.IndexFunc(b.Root.Children, func(n *Node) bool { return n.VarName == order.VarName })
	if i < 0 || nodes != order.VarName && nodes != b.Document.Var {
		return OrderKey{}, false
	}
	n := b.Root.Children[i]
	if n.Def == nil || n.Attr == nil || n.Def.Lang || n.Filter != nil || n.Facets != nil || n.Page != (dql.Page{}) {
		return OrderKey{}, false
	}
	key = OrderKey{Pred: n.Pred, Desc: order.Desc, IsCount: n.Kind == dql.CountField, Reverse: n.Attr.Reverse}
	if key.IsCount {
		return key, key.Desc && n.Def.Count && (n.Def.List || n.Edges)
	}
	isText := n.Def.Type == types.String || n.Def.Type == types.Default
	return key, key.HasIndex(p.Schema) && !isText
}

// hasOnlyPlainFields reports whether the block has no output and no page, and its fields for a graph node do not depend on other ones.
func (b *Block) hasOnlyPlainFields() bool {
	return b.Document.Kind == dql.VarBlock && b.isPlain() && len(b.Root.Order) == 0 && b.Root.Page == (dql.Page{}) &&
		!slices.ContainsFunc(b.Root.Children, func(n *Node) bool {
			return n.Kind != dql.CountField && !n.hasPlainValue() || len(n.FacetVars) > 0
		})
}

// isOnlyReader reports whether the variables of b are used only for the root function, the order and the fields val(x) of reader's root.
func (p *Plan) isOnlyReader(reader, b *Block) bool {
	others := map[string]int{}
	for _, each := range p.Blocks {
		each.visitVars(func(name string, _ bool) { others[name]++ })
		each.Defines(func(name string) { others[name]++ })
	}
	others[reader.Fn.Vars[0]]--
	others[reader.Root.Order[0].VarName]--
	for _, n := range reader.Root.Children {
		if n.Kind == dql.ValField {
			others[n.Field.ValVar]--
		}
	}
	ok := true
	b.Defines(func(name string) { ok = ok && others[name] == 1 }) // the definition
	return ok
}
