package generate

import (
	"slices"
	"strings"

	"github.com/vektah/gqlparser/v2/ast"

	"dragg/graphql/model"
)

// addFilter adds the inputs TFilter and THasFilter for a type T.
func (g *generator) addFilter(t *model.Type) {
	filter := &ast.Definition{Kind: ast.InputObject, Name: t.Name + "Filter"}
	has := &ast.Definition{Kind: ast.Enum, Name: t.Name + "HasFilter"}
	if t.ID != nil {
		filter.Fields = append(filter.Fields, field(t.ID.Name, listOf(required("ID"))))
	}
	for _, f := range t.Fields {
		if !f.IsPreference() {
			has.EnumValues = append(has.EnumValues, &ast.EnumValueDefinition{Name: f.Name})
		}
		switch {
		case f.IsExternalID() && !g.options.TextIDs && f.Definition.Directives.ForName("search") == nil:
			filter.Fields = append(filter.Fields, field(f.Name, listOf(required("ID"))))
		case len(f.Search) > 0:
			filter.Fields = append(filter.Fields, field(f.Name, named(g.filterOf(f))))
		case HasNestedFilter(f) && !g.options.HideAdditions:
			filter.Fields = append(filter.Fields, field(f.Name, named(f.Target.Name+"Filter")))
		}
	}
	if t.HasDistance() {
		has.EnumValues = append(has.EnumValues, &ast.EnumValueDefinition{Name: model.DistanceField})
	}
	if len(has.EnumValues) > 0 {
		g.add(has)
		filter.Fields = append(filter.Fields, field("has", listOf(named(has.Name))))
	}
	g.addOperators(filter)
}

// HasNestedFilter reports whether filters can test the nodes at the end of a field.
func HasNestedFilter(f *model.Field) bool {
	return f.Target != nil && !slices.Contains([]string{"has", "and", "or", "not"}, f.Name)
}

// addFacetInputs adds the inputs TFacetFilter and TFacetOrder for a type T that shows facets of edges.
func (g *generator) addFacetInputs(t *model.Type) {
	if !g.hasFacetInputs(t) {
		return
	}
	filter := &ast.Definition{Kind: ast.InputObject, Name: t.Name + "FacetFilter"}
	var names []string
	for _, f := range t.EdgeFacets() {
		filter.Fields, names = append(filter.Fields, field(f.Name, named(g.filterOf(f.Field)))), append(names, f.Name)
	}
	g.addOperators(filter)
	g.addOrderBy(t.Name+"Facet", names)
}

func (g *generator) hasFacetInputs(t *model.Type) bool {
	return !g.options.AllQueries && len(t.EdgeFacets()) > 0
}

// addOperators adds a filter, with the fields "and", "or" and "not".
func (g *generator) addOperators(filter *ast.Definition) {
	for _, name := range []string{"and", "or"} {
		filter.Fields = append(filter.Fields, field(name, listOf(named(filter.Name))))
	}
	filter.Fields = append(filter.Fields, field("not", named(filter.Name)))
	g.add(filter)
}

// filterOf returns the name of the filter for a field. It adds the filter if it depends on the field.
func (g *generator) filterOf(f *model.Field) string {
	switch {
	case f.Type == "Boolean":
		return "Boolean"
	case f.Type == "Point":
		return "PointGeoFilter"
	case f.IsGeo():
		return "PolygonGeoFilter"
	case f.Enum == nil && f.Type != "String":
		return f.Type + "Filter"
	}
	var names []string
	for _, search := range f.Search {
		names = append(names, g.textFilter(f, search))
	}
	slices.Sort(names)
	name := strings.Join(slices.Compact(names), "_")
	if len(names) > 1 {
		joined := &ast.Definition{Kind: ast.InputObject, Name: name}
		for _, part := range names {
			joined.Fields = append(joined.Fields, g.doc.Definitions.ForName(part).Fields...)
		}
		g.addOnce(joined)
	}
	return name
}

func (g *generator) textFilter(f *model.Field, search string) string {
	if f.Enum != nil && (search == "hash" || search == "exact") {
		name, value := f.Type+"_"+search, named(f.Type)
		def := &ast.Definition{Kind: ast.InputObject, Name: name, Fields: ast.FieldList{field("eq", value), field("in", listOf(value))}}
		if search == "exact" {
			for _, function := range []string{"le", "lt", "ge", "gt", "between"} {
				def.Fields = append(def.Fields, field(function, value))
			}
		}
		g.addOnce(def)
		return name
	}
	return map[string]string{
		"term": "StringTermFilter", "hash": "StringHashFilter", "exact": "StringExactFilter", "fulltext": "StringFullTextFilter",
		"regexp": "StringRegExpFilter", "trigram": "StringRegExpFilter", "ngram": "StringNgramFilter",
	}[search]
}

// addOrder adds the inputs TOrder and TOrderable for a type T if its nodes can be sorted.
func (g *generator) addOrder(t *model.Type) {
	if names := orderable(t); len(names) > 0 {
		g.addOrderBy(t.Name, names)
	}
}

// addOrderBy adds the inputs for an order by the given fields. Their names begin with prefix.
func (g *generator) addOrderBy(prefix string, names []string) {
	by := &ast.Definition{Kind: ast.Enum, Name: prefix + "Orderable"}
	for _, name := range names {
		by.EnumValues = append(by.EnumValues, &ast.EnumValueDefinition{Name: name})
	}
	g.add(by)
	g.add(&ast.Definition{Kind: ast.InputObject, Name: prefix + "Order", Fields: ast.FieldList{
		field("asc", named(by.Name)), field("desc", named(by.Name)), field("then", named(prefix+"Order")),
	}})
}

// addInputs adds the inputs AddTInput, TPatch and TRef for a type T.
func (g *generator) addInputs(t *model.Type) {
	add := &ast.Definition{Kind: ast.InputObject, Name: "Add" + t.Name + "Input"}
	patch := &ast.Definition{Kind: ast.InputObject, Name: t.Name + "Patch"}
	ref := &ast.Definition{Kind: ast.InputObject, Name: t.Name + "Ref"}
	if t.ID != nil {
		ref.Fields = append(ref.Fields, field(t.ID.Name, named("ID")))
	}
	for _, f := range append(slices.Clip(t.Fields), t.Secret) {
		if f == nil || !f.IsWritable() {
			continue
		}
		in := inputType(f)
		whole := field(f.Name, in)
		whole.Description = f.Definition.Description
		if f.DefaultAdd != nil {
			whole = field(f.Name, optional(in))
		}
		add.Fields = append(add.Fields, whole)
		patch.Fields = append(patch.Fields, field(f.Name, optional(in)))
		ref.Fields = append(ref.Fields, field(f.Name, optional(in)))
	}
	if t.IsInterface() && t.HasID() {
		id := identifier(t)
		others := slices.DeleteFunc(ref.Fields, func(f *ast.FieldDefinition) bool { return f.Name == id.Name || g.options.HideAdditions })
		ref.Fields = append(ast.FieldList{field(id.Name, required(id.Type))}, others...)
	}
	for _, f := range t.Facets {
		in := field(f.Name, named(f.Type))
		ref.Fields = append(ref.Fields, in)
		if f.Of != nil {
			add.Fields, patch.Fields = append(add.Fields, in), append(patch.Fields, in)
		}
	}
	if t.IsInterface() {
		add.Fields = nil
	}
	if !t.HasRef() {
		ref.Fields = nil
	}
	for _, def := range []*ast.Definition{add, patch, ref} {
		if len(def.Fields) > 0 {
			g.add(def)
		}
	}
}

// inputType returns the type of a field in inputs.
func inputType(f *model.Field) *ast.Type {
	name := f.Definition.Type.Name()
	if f.Target != nil || f.IsGeo() {
		name += "Ref"
	}
	t := f.Definition.Type
	if t.Elem == nil {
		return &ast.Type{NamedType: name, NonNull: t.NonNull}
	}
	return &ast.Type{Elem: &ast.Type{NamedType: name, NonNull: t.Elem.NonNull}, NonNull: t.NonNull}
}

func optional(t *ast.Type) *ast.Type {
	clone := *t
	clone.NonNull = false
	return &clone
}
