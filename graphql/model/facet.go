package model

import (
	"cmp"
	"slices"

	"github.com/vektah/gqlparser/v2/ast"

	"dragg/graph/types"
)

// Facet is a field that shows a facet of the edge to its node, or of a value of the node. Its Predicate is the key of the facet.
type Facet struct {
	*Field
	// Of is the field whose value has the facet; nil for the facet of an edge.
	Of *Field
}

// Facet returns the field with @facet called name, or nil.
func (t *Type) Facet(name string) *Facet {
	for _, f := range t.Facets {
		if f.Name == name {
			return f
		}
	}
	return nil
}

// EdgeFacets returns the fields that show facets of the edge to a node.
func (t *Type) EdgeFacets() []*Facet {
	return slices.DeleteFunc(slices.Clone(t.Facets), func(f *Facet) bool { return f.Of != nil })
}

// addFacets reads @facet. It needs the stored fields.
func (b *builder) addFacets() {
	for _, t := range b.Types {
		for _, def := range t.Definition.Fields {
			if d := def.Directives.ForName("facet"); d != nil {
				t.Facets = append(t.Facets, b.facet(t, def, d))
			}
		}
	}
	for _, def := range b.Others {
		for _, f := range def.Fields {
			if f.Directives.ForName("facet") != nil {
				b.fail(f.Position, "%s.%s has @facet, which is only for types that are stored", def.Name, f.Name)
			}
		}
	}
}

func (b *builder) facet(t *Type, def *ast.FieldDefinition, d *ast.Directive) *Facet {
	fail := func(format string, args ...any) {
		b.fail(def.Position, "%s.%s "+format, append([]any{t.Name, def.Name}, args...)...)
	}
	f := &Facet{Field: &Field{
		Name: def.Name, Definition: def, Owner: t, Type: baseOf(def.Type), Predicate: cmp.Or(textOf(argument(d, "name")), def.Name),
		Search: []string{"exact"},
	}}
	b.setStored(f.Field, fail)
	if f.Enum != nil {
		f.Search = []string{"hash"}
	}
	if def.Type.Elem != nil || def.Type.NonNull || f.Stored == types.UID || f.IsGeo() {
		fail("has @facet, so it must be a single text, number, time, Boolean or enum that may be null, not %s", def.Type)
	}
	if slices.Contains([]string{"and", "or", "not"}, f.Name) {
		fail("has a name that filters of facets use: choose another one, and name the facet with @facet(name:)")
	}
	for _, other := range def.Directives {
		if other != d && other.Name != "deprecated" {
			fail("has @facet, so it cannot have @%s", other.Name)
		}
	}
	if of := argument(d, "of"); of != nil {
		f.Of = t.Field(of.Raw)
		if !slices.Contains(t.Fields, f.Of) || f.Of.List || f.Of.Target != nil || f.Of.IsPreference() {
			fail("has @facet(of:), which needs a field with a single value, not %q: declare the facet of an edge in the type at its end", of.Raw)
		}
	}
	if slices.ContainsFunc(t.Facets, func(o *Facet) bool { return o.Of == f.Of && o.Predicate == f.Predicate }) {
		fail("shows the same facet as another field: keep one")
	}
	return f
}
