package compile

import (
	"slices"

	"dragg/dql"
	"dragg/graphql/model"
)

// facet requests a facet. It returns the column of its value, or -1 for the facet of an edge.
func (l *level) facet(f *model.Facet) int {
	if f.Of == nil {
		l.facets = append(l.facets, f.Predicate)
		return -1
	}
	column := l.value(attr(f.Of))
	selectFacets(l.fields[column], f.Predicate)
	return column
}

// selectFacets adds facets to the result of a field.
func selectFacets(d *dql.Field, keys ...string) {
	for _, key := range keys {
		if d.Facets == nil {
			d.Facets = &dql.Facets{}
		}
		if k := (dql.FacetKey{Key: key}); !slices.Contains(d.Facets.Keys, k) {
			d.Facets.Keys = append(d.Facets.Keys, k)
		}
	}
}

// facetArguments compiles the arguments facets and facetOrder of edges to the type t.
func (c *Compiler) facetArguments(d *dql.Field, t *model.Type, args map[string]any) error {
	for name, desc := range sortKeys(args["facetOrder"]) {
		if len(d.Order) > 0 || d.Page.First < 0 {
			return failField("facetOrder excludes order and a negative first: remove one of them")
		}
		if d.Page.After != 0 {
			return failField("facetOrder excludes after: use offset")
		}
		key := t.Facet(name).Predicate
		selectFacets(d, key)
		d.Facets.Order = append(d.Facets.Order, dql.FacetOrder{Key: key, Desc: desc})
	}
	given, _ := args["facets"].(map[string]any)
	where, err := FilterTree(t.Name, given, func(given map[string]any) (all []*dql.Filter, _ error) {
		for _, f := range t.EdgeFacets() {
			if given[f.Name] == nil {
				continue
			}
			part, err := c.fieldFilter(f.Field, given[f.Name])
			if err != nil {
				return nil, err
			}
			if part != nil && part.Op == dql.FilterNot {
				return nil, failField("the facet %s.%s cannot be compared with null: use a value", t.Name, f.Name)
			}
			all = append(all, part)
		}
		return all, nil
	})
	if where != nil {
		d.FacetFilter = facetFilter(where)
	}
	return err
}

// facetFilter converts a filter whose predicates are the keys of facets.
func facetFilter(f *dql.Filter) *dql.FacetFilter {
	out := &dql.FacetFilter{Op: f.Op}
	for _, child := range f.Children {
		out.Children = append(out.Children, facetFilter(child))
	}
	if f.Op != dql.FilterFunc {
		return out
	}
	test := func(name string, arg dql.Arg) *dql.FacetFilter {
		return &dql.FacetFilter{Op: dql.FilterFunc, Func: name, Key: f.Func.Attr.Name, Arg: arg.Text}
	}
	switch args := f.Func.Args; {
	case len(args) == 0: // "in" without values
		some := test("eq", dql.Arg{})
		out.Op, out.Children = dql.FilterAnd, []*dql.FacetFilter{some, {Op: dql.FilterNot, Children: []*dql.FacetFilter{some}}}
	case f.Func.Name == "between":
		out.Op, out.Children = dql.FilterAnd, []*dql.FacetFilter{test("ge", args[0]), test("le", args[1])}
	default:
		out.Op = dql.FilterOr
		for _, arg := range args {
			out.Children = append(out.Children, test(f.Func.Name, arg))
		}
	}
	return out
}
