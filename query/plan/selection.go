package plan

import (
	"slices"

	"dragg/dql"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/schema"
	"dragg/schema/tok"
)

// CanPruneEarly reports whether the graph nodes that @cascade removes at n, and those after its page, can be removed before the fields
// below n are fetched. They must not affect anything else. The fields of expand(_all_) depend on them, and so does a
// variable within its own block.
func (b *Block) CanPruneEarly(n *Node) bool {
	ok := b.Document.Recurse == nil
	var defined []string
	b.Defines(func(name string) { defined = append(defined, name) })
	b.visitVars(func(name string, _ bool) { ok = ok && !slices.Contains(defined, name) })
	n.Walk(func(c *Node) {
		dropsByOrder := c != n && len(c.Order) > 0 && (c.Order[0].VarName != "" || c.Cursor() != nil)
		ok = ok && !dropsByOrder && c.Kind != dql.ExpandField
	})
	return ok
}

// Requires reports whether the @cascade of n removes graph nodes without the field c, which is not an expand.
func (n *Node) Requires(c *Node) bool {
	return c.Kind == dql.PredicateField && (!c.Edges || len(c.GroupBy) == 0) && n.Cascade.Selects(c)
}

// Selects reports whether a cascade names a field, or applies to all fields.
func (c *cascade) Selects(field *Node) bool {
	return c.Names == nil || field.Attr != nil && c.Names[field.Attr.Key()] || field.Aliased && slices.Contains(c.aliases, field.Key)
}

// hasIndex reports whether a predicate has a complete index that accept selects.
func hasIndex(def *schema.Predicate, accept func(tok.Tokenizer) bool) bool {
	return def != nil && slices.ContainsFunc(def.Index, func(k tok.Tokenizer) bool { return accept(k) && def.IsBuilt(k) })
}

// singleValued returns the definition of a predicate with one value for each graph node, or nil.
func singleValued(s schema.Snapshot, p graph.Predicate) *schema.Predicate {
	if def, _ := s.Predicate(p); def != nil && !def.List && !def.Lang {
		return def
	}
	return nil
}

// HasIndex reports whether an index can find the first graph nodes in the order of k.
func (k OrderKey) HasIndex(s schema.Snapshot) bool {
	// For the type any, an inequality cannot continue the order, because it finds only values that it can compare.
	return k.VarName == "" && hasIndex(singleValued(s, k.Pred), func(t tok.Tokenizer) bool { return t.Sortable() && t.Type() != types.Any })
}

// HasLossyIndex reports whether different values can have the same token in all indexes for the order of k.
func (k OrderKey) HasLossyIndex(s schema.Snapshot) bool {
	return !hasIndex(singleValued(s, k.Pred), func(t tok.Tokenizer) bool { return t.Sortable() && !t.Lossy() })
}

// IsBoundedBy reports whether fn is has(...) or an inequality on the predicate of k.
func (k OrderKey) IsBoundedBy(fn *Function) bool {
	return fn.Kind == EvaluatedByTablet && fn.Pred == k.Pred && !fn.Count && !k.IsCount && (fn.Name == "has" || fn.isRange())
}

// BoundIn returns a function for which IsBoundedBy is true and that the filter requires, or nil. It prefers an inequality at which the
// order begins.
func (k OrderKey) BoundIn(f *Filter) (bound *Function) {
	switch {
	case f == nil:
	case f.Op == dql.FilterFunc && k.IsBoundedBy(f.Fn):
		return f.Fn
	case f.Op == dql.FilterAnd:
		for _, c := range f.Children {
			if fn := k.BoundIn(c); fn != nil && (bound == nil || bound.Name == "has" || k.beginsAt(fn)) {
				bound = fn
			}
		}
	case f.Op == dql.FilterOr:
		return k.startOf(f)
	}
	return bound
}

// startOf returns an inequality at which the order begins and that the filter implies, or nil. It finds a >= x for the usual condition of
// the page after a row: a > x or a = x and b > y.
func (k OrderKey) startOf(f *Filter) (start *Function) {
	switch fn := f.Fn; f.Op {
	case dql.FilterFunc:
		if fn.Kind != EvaluatedByTablet || fn.Pred != k.Pred || fn.Count || len(fn.Args) != 1 || fn.Name != "eq" && !k.beginsAt(fn) ||
			fn.Args[0].Kind != dql.TextArg {
			return nil
		}
		inclusive := *fn
		inclusive.Name = "ge"
		if k.Desc {
			inclusive.Name = "le"
		}
		return &inclusive
	case dql.FilterAnd:
		for _, c := range f.Children {
			if start = k.startOf(c); start != nil {
				break
			}
		}
	case dql.FilterOr:
		for _, c := range f.Children {
			own := k.startOf(c)
			if own == nil || start != nil && own.Args[0].Text != start.Args[0].Text {
				return nil
			}
			start = own
		}
	}
	return start
}

func (k OrderKey) beginsAt(fn *Function) bool {
	if k.Desc {
		return fn.Name == "between" || fn.Name == "le" || fn.Name == "lt"
	}
	return fn.Name == "between" || fn.Name == "ge" || fn.Name == "gt"
}

func (fn *Function) isRange() bool {
	return slices.Contains([]string{"le", "lt", "ge", "gt", "between"}, fn.Name)
}

// HasSelectiveIndex reports whether a tablet can find a few graph nodes that satisfy the function without testing many others.
func (fn *Function) HasSelectiveIndex(s schema.Snapshot) bool {
	def, _ := s.Predicate(fn.Pred)
	switch {
	case fn.Count:
		return false
	case fn.Name == "has":
		return true
	case fn.Name == "eq":
		return hasIndex(def, func(k tok.Tokenizer) bool { return !k.Lossy() || k.Name() == tok.Term || isFine(k) })
	case fn.isRange():
		return hasIndex(singleValued(s, fn.Pred), func(k tok.Tokenizer) bool { return k.Sortable() && (!k.Lossy() || isFine(k)) })
	case fn.Name == "anyofterms" || fn.Name == "allofterms":
		return hasIndex(def, func(k tok.Tokenizer) bool { return k.Name() == tok.Term })
	case fn.Name == "anyoftext" || fn.Name == "alloftext":
		return hasIndex(def, func(k tok.Tokenizer) bool { return k.Name() == tok.FullText || k.Name() == tok.Search })
	}
	return false
}

// isFine reports whether few graph nodes usually share a token of a lossy index.
func isFine(k tok.Tokenizer) bool {
	return k.Name() == tok.Hour || k.Name() == tok.Day || tok.IsPrecise(k)
}

// HasReverseEdges reports whether the edges of the function's predicate can be followed in both directions.
func (fn *Function) HasReverseEdges(s schema.Snapshot) bool {
	def, _ := s.Predicate(fn.Pred)
	return def != nil && def.Reverse && def.IndexReady(schema.BuildingReverse)
}

// planLeadsTo plans dql.LeadsTo on a predicate that exists.
func (b *Builder) planLeadsTo(fn *Function, def *schema.Predicate) error {
	if !def.IsUID() {
		fn.Kind = MatchesNone
		return nil
	}
	where, err := b.Filter(fn.Src.Where)
	fn.Kind = FollowsEdges
	fn.Edge = &Node{Kind: dql.PredicateField, Edges: true, Key: fn.Src.Attr.Key(), Attr: &fn.Src.Attr, Pred: fn.Pred, Def: def, Filter: where}
	return err
}

// FollowsEdges reports whether the filter contains a dql.LeadsTo.
func (f *Filter) FollowsEdges() bool {
	return f != nil && (f.Fn != nil && f.Fn.Kind == FollowsEdges || slices.ContainsFunc(f.Children, (*Filter).FollowsEdges))
}

// SplitAtEdges splits an "and" or "or" that follows edges. first contains the operands that follow none, or else the first operand. rest is
// nil if it would be empty.
func (f *Filter) SplitAtEdges() (first, rest *Filter) {
	first, rest = &Filter{Op: f.Op}, &Filter{Op: f.Op}
	for _, c := range f.Children {
		if c.FollowsEdges() {
			rest.Children = append(rest.Children, c)
		} else {
			first.Children = append(first.Children, c)
		}
	}
	if len(first.Children) == 0 {
		first, rest.Children = rest.Children[0], rest.Children[1:]
	}
	if len(rest.Children) == 0 {
		return first, nil
	}
	return first, rest
}
