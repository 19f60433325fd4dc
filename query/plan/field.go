package plan

import (
	"fmt"
	"slices"

	"dragg/dql"
	"dragg/graph/types"
	"dragg/query/output"
	"dragg/query/task"
	"dragg/schema"
)

// planField initializes n with the plan of a field and of the fields below it.
func (b *Builder) planField(n *Node, f *dql.Field, inherited *cascade) error {
	n.Kind, n.Field, n.Attr = f.Kind, f, &f.Attr
	n.Key, n.Aliased, n.VarName = f.Key(), f.Alias != "", f.Var
	n.Cascade, n.Normalize, n.Shown = cascadeOf(f.Cascade, inherited), f.Normalize, true
	if err := b.checkCursorField(f.Fields, f.Order); err != nil {
		return err
	}
	switch f.Kind {
	case dql.PredicateField, dql.CountField, dql.CheckPwdField:
		return b.planPredicate(n, f)
	case dql.HighlightField:
		return b.planHighlight(n, f)
	case dql.AggregateField:
		if f.ValVar != "" {
			return nil
		}
		def, err := b.lookUpPredicate(f.Attr)
		n.Pred, n.Def = b.Schema.Resolve(f.Attr.Name), def
		return err
	case dql.ExpandField:
		var err error
		n.expandTypes, err = b.Filter(f.Filter)
		return err
	}
	return nil
}

// planPredicate plans a field that reads a tablet.
func (b *Builder) planPredicate(n *Node, f *dql.Field) error {
	def, err := b.lookUpPredicate(f.Attr)
	if err != nil {
		return err
	}
	n.Pred, n.Def = b.Schema.Resolve(f.Attr.Name), def
	if def == nil {
		if f.Var != "" && b.Schema.Forbids(f.Attr.Name) {
			b.forbiddenVars = append(b.forbiddenVars, f.Var)
		}
		b.recordUnknownBelow(f)
		return nil
	}
	if f.Kind == dql.PredicateField && n.HasAllLanguages() && !n.Aliased {
		n.Key = f.Attr.Key() // each language adds its own tag
	}
	n.Edges = def.IsUID()
	n.List = def.List || f.Attr.Reverse
	if f.Kind == dql.CheckPwdField {
		if def.Type != types.Password {
			return fmt.Errorf("checkpwd fn can only be used on attr: [%s] with schema type password. Got type: %s",
				f.Attr.Name, def.Type)
		}
		return nil
	}
	if err := b.planLevel(n, f.Filter, f.Order, f.Page, f.GroupBy); err != nil {
		return err
	}
	if err := b.planFacets(n, f); err != nil {
		return err
	}
	if f.Kind == dql.CountField {
		return nil
	}
	n.Shown = !n.Edges && def.Type != types.Password || n.Edges && (f.Braces || b.Recurse)
	if !n.Edges {
		return nil
	}
	if n.Children, err = b.fields(f.Fields, n.Cascade, len(n.GroupBy) > 0); err != nil {
		return err
	}
	return n.checkGroupVars()
}

// planHighlight plans highlight(predicate), which marks the words of all searches in the texts of the predicate.
func (b *Builder) planHighlight(n *Node, f *dql.Field) error {
	for _, fn := range b.Searches {
		if fn.Attr.Name == f.Attr.Name && !slices.Contains(n.Searches, fn.Args[1].Text) {
			n.Searches = append(n.Searches, fn.Args[1].Text)
		}
	}
	if n.Searches == nil {
		return fmt.Errorf("highlight(%s) needs a block with func: search(%s, ...) in the same query", f.Attr.Name, f.Attr.Name)
	}
	if n.HasAllLanguages() {
		return fmt.Errorf("highlight(%s@*) is not possible: name one language", f.Attr.Name)
	}
	def, err := b.lookUpPredicate(f.Attr)
	n.Pred, n.Def, n.List = b.Schema.Resolve(f.Attr.Name), def, true
	return err
}

// recordUnknownBelow records the unknown predicates below a field that is not planned, because its own predicate is unknown.
func (b *Builder) recordUnknownBelow(f *dql.Field) {
	for _, c := range f.Fields {
		if c.Attr.Name != "" {
			b.findPredicate(c.Attr.Name, c.Attr.Reverse)
			b.recordUnknownBelow(c)
		}
	}
}

// HasAllLanguages reports whether the field is name@*, which shows each language with its own key.
func (n *Node) HasAllLanguages() bool { return len(n.Attr.Langs) == 1 && n.Attr.Langs[0] == "*" }

// planFacets plans the selection, filter, order and variables of the facets of a field.
func (b *Builder) planFacets(n *Node, f *dql.Field) error {
	if f.Facets == nil && f.FacetFilter == nil {
		return nil
	}
	n.Facets = &task.Facets{Filter: facetFilter(f.FacetFilter)}
	if f.Facets == nil {
		return nil
	}
	n.Facets.All = f.Facets.All
	n.FacetOrder = f.Facets.Order
	n.FacetKeys = &output.FacetKeys{All: f.Facets.All}
	for _, k := range f.Facets.Keys {
		n.Facets.Keys = append(n.Facets.Keys, k.Key)
		shown := output.FacetKey{Key: k.Key, Alias: k.Alias}
		if !slices.Contains(n.FacetKeys.Keys, shown) { // a facet with and without a variable appears only once
			n.FacetKeys.Keys = append(n.FacetKeys.Keys, shown)
		}
		if k.Var == "" {
			continue
		}
		if !n.Edges {
			return fmt.Errorf("facet variable %s: only facets of edges can be assigned to variables, but %s has values",
				k.Var, f.Attr.Name)
		}
		n.FacetVars = append(n.FacetVars, k)
	}
	return nil
}

func facetFilter(f *dql.FacetFilter) *task.FacetFilter {
	if f == nil {
		return nil
	}
	out := &task.FacetFilter{Key: f.Key, Arg: f.Arg, Func: task.FuncName(f.Func)}
	switch f.Op {
	case dql.FilterAnd:
		out.Op = task.And
	case dql.FilterOr:
		out.Op = task.Or
	case dql.FilterNot:
		out.Op = task.Not
	}
	for _, c := range f.Children {
		out.Children = append(out.Children, facetFilter(c))
	}
	return out
}

// planOrder plans sort keys (docs/dql-facts.md, facts 38, 43, 47, 96).
func (b *Builder) planOrder(src []dql.Order, p dql.Page) ([]OrderKey, error) {
	var keys []OrderKey
	for _, o := range src {
		if o.Var != "" {
			name, err := b.resolveVar(o.Var)
			return []OrderKey{{VarName: name, Desc: o.Desc}}, err
		}
		if p.First < 0 {
			return nil, fmt.Errorf("we do not yet support negative or infinite count with sorting: %s %d. "+
				"Try flipping order and return first few elements instead", o.Attr.Name, p.First)
		}
		if b.Schema.IsLimited() && b.findPredicate(o.Attr.Name, false) == nil {
			continue
		}
		if err := b.sortable(o.Attr); err != nil {
			return nil, err
		}
		valueType := b.findPredicate(o.Attr.Name, false).Type
		keys = append(keys, OrderKey{Pred: b.Schema.Resolve(o.Attr.Name), Langs: o.Attr.Langs, Desc: o.Desc, valueType: valueType})
	}
	return keys, nil
}

func (b *Builder) sortable(a dql.Attr) error {
	def, err := b.lookUpPredicate(a)
	if err != nil {
		return err
	}
	switch {
	case def == nil:
		return fmt.Errorf("Cannot sort by unknown attribute %s", a.Name)
	case def.IsUID() || def.List:
		kind := "scalar"
		if def.IsUID() {
			kind = "uid"
		}
		return fmt.Errorf("Sorting not supported on attr: %s of type: [%s]", a.Name, kind)
	case !types.Comparable(def.Type):
		return fmt.Errorf("cannot order by %s: Value of type: %s isn't sortable", a.Name, def.Type)
	}
	return nil
}

// Expanded plans the field that an expand creates for a predicate. ok is false if the field does not appear in the response.
func (b *Builder) Expanded(expand *Node, name string) (n *Node, ok bool, err error) {
	attr := &dql.Attr{Name: name}
	if len(name) > 1 && name[0] == '~' {
		attr = &dql.Attr{Name: name[1:], Reverse: true}
	}
	def, err := b.lookUpPredicate(*attr)
	if err != nil || def == nil || def.Type == types.Password {
		return nil, false, err
	}
	n = &Node{
		Kind: dql.PredicateField, Key: attr.Key(), Attr: attr, Pred: b.Schema.Resolve(attr.Name), Def: def,
		Edges: def.IsUID(), List: def.List || attr.Reverse, Shown: true, Cascade: expand.Cascade,
		Facets: &task.Facets{All: true}, FacetKeys: &output.FacetKeys{All: true, Implied: true},
	}
	if !n.Edges {
		if def.Lang {
			n.Attr.Langs = []string{"*"}
		}
		return n, expand.expandTypes == nil, nil // an expand with a filter by type omits values
	}
	src := expand.Field
	if err := b.planLevel(n, nil, src.Order, src.Page, src.GroupBy); err != nil {
		return nil, false, err
	}
	n.Filter, n.Normalize = expand.expandTypes, src.Normalize
	if src.Facets != nil || src.FacetFilter != nil {
		if err := b.planFacets(n, src); err != nil {
			return nil, false, err
		}
	}
	n.Shown = src.Braces || b.Recurse
	if n.Children, err = b.fields(src.Fields, n.Cascade, len(n.GroupBy) > 0); err != nil {
		return nil, false, err
	}
	n.protectVariables(fillsVariable(src), false)
	return n, n.Shown || len(n.FacetVars) > 0 || n.Cascade != nil, n.checkGroupVars()
}

// TypeFields returns the distinct fields of the named types, in the order of the names.
func TypeFields(s schema.Snapshot, names []string) []string {
	var fields []string
	seen := map[string]bool{}
	for _, name := range names {
		t, ok := s.Type(name)
		if !ok {
			continue
		}
		for _, f := range t.Fields {
			if !seen[f] {
				seen[f] = true
				fields = append(fields, f)
			}
		}
	}
	return fields
}
