package model

import (
	"slices"

	"github.com/vektah/gqlparser/v2/ast"

	"dragg/graph/types"
	"dragg/schema"
	"dragg/schema/tok"
)

// IsAddition reports whether Dgraph lacks a directive of Builtins. The API does not show it, and a schema may define its own.
func IsAddition(directive string) bool {
	return directive == "facet" || directive == "owns" || directive == "unique"
}

// Owns reports whether the field has @owns: the deletion of a node also deletes its targets.
func (f *Field) Owns() bool {
	return f.Definition != nil && f.Definition.Directives.ForName("owns") != nil
}

// checkOwns checks the fields with @owns. It needs the inverses.
func (b *builder) checkOwns(def *ast.Definition) {
	for _, fd := range def.Fields {
		if fd.Directives.ForName("owns") == nil {
			continue
		}
		var f *Field
		if t := b.byName[def.Name]; t != nil {
			f = t.Field(fd.Name)
		}
		switch {
		case f == nil || f.Target == nil || f.Reverse:
			b.fail(fd.Position, "%s.%s has @owns, which is only for stored edges, and not for reverse ones", def.Name, fd.Name)
		case !f.Owns():
			b.fail(fd.Position, "%s.%s has @owns, but interface %s defines the field: put the directive there", def.Name, fd.Name, f.Owner.Name)
		}
	}
}

// checkSharedOwns sets Type.NotOwning. The database knows @owns only for a whole predicate, so all types must agree on it.
func (b *builder) checkSharedOwns() {
	owning := map[string]*Field{} // by predicate
	for _, t := range b.Types {
		for _, f := range t.Fields {
			if f.Owns() {
				owning[f.Predicate] = f
			}
		}
	}
	for _, t := range b.Types {
		for _, f := range t.Fields {
			other := owning[f.Predicate]
			if other == nil || f.Reverse || t.IsAbstract() || t.owns(f.Predicate) {
				continue
			}
			t.NotOwning = append(t.NotOwning, f)
			b.refuse(f.Definition.Position, "%s.%s shares the predicate %s with %s.%s, which has @owns: use another predicate, "+
				"or give the directive to both fields or to none", t.Name, f.Name, f.Predicate, other.Owner.Name, other.Name)
		}
	}
}

// owns reports whether t or one of its interfaces has a field with @owns in a predicate.
func (t *Type) owns(predicate string) bool {
	return slices.ContainsFunc(t.Fields, func(f *Field) bool { return f.Predicate == predicate && f.Owns() }) ||
		!t.IsAbstract() && slices.ContainsFunc(t.Interfaces, func(parent *Type) bool { return parent.owns(predicate) })
}

// addUnique reads the directives @unique of a definition. It needs the stored fields.
func (b *builder) addUnique(def *ast.Definition) {
	t := b.byName[def.Name]
	for _, d := range def.Directives.ForNames("unique") {
		names := textsOf(argument(d, "fields"))
		if t == nil || len(names) == 0 {
			b.fail(d.Position, "type %s has @unique, which needs a stored type and at least one field", def.Name)
			continue
		}
		var fields []*Field
		for _, name := range names {
			switch f := t.Field(name); {
			case f == nil || f == t.ID || f == t.Secret:
				b.fail(d.Position, "@unique of type %s lists %s, which is not one of its stored fields", t.Name, name)
			case f.List || f.Reverse || f.Langs != nil || f.IsGeo():
				b.fail(d.Position, "@unique of type %s lists %s: it cannot contain lists, reverse edges, languages or shapes", t.Name, name)
			case slices.ContainsFunc(fields, func(o *Field) bool { return o.Predicate == f.Predicate }):
				b.fail(d.Position, "@unique of type %s lists the predicate of %s twice", t.Name, name)
			default:
				fields = append(fields, f)
			}
		}
		t.Unique = append(t.Unique, fields)
	}
}

// defineUnique adds the directives @unique of t to its stored type, and an index to each of their predicates that lacks one.
func defineUnique(t *Type, stored *schema.Type, predicates map[string]*schema.Predicate) {
	for _, fields := range t.Unique {
		var names []string
		for _, f := range fields {
			names = append(names, f.Predicate)
			addEqIndex(predicates[f.Predicate])
		}
		if !stored.HasUnique(names) {
			stored.Unique = append(stored.Unique, names)
		}
	}
}

// addEqIndex makes it cheap to find the graph nodes with a given value or edge.
func addEqIndex(def *schema.Predicate) {
	name := def.Type.String()
	isExact := func(t tok.Tokenizer) bool { return t.Name() == tok.Exact || t.Name() == tok.Hash }
	switch {
	case def.IsUID():
		def.Reverse = true
		return
	case def.Type == types.String && !slices.ContainsFunc(def.Index, isExact):
		name = tok.Hash
	case def.Indexed():
		return
	case def.Type == types.DateTime:
		name = tok.Hour
	}
	if t, ok := tok.Lookup(name); ok {
		def.Index = append(def.Index, t)
	}
}

// keepAddedUnique gives t the directives @unique that the query language has added to those in caused, unless it has lost one of their
// fields. Both snapshots resolve names in the namespace of t.
func keepAddedUnique(t *schema.Type, current, caused schema.Snapshot) {
	old, ok := current.Type(t.Name)
	if !ok {
		return
	}
	before, _ := caused.Type(t.Name)
	for _, fields := range old.Unique {
		isLost := slices.ContainsFunc(fields, func(f string) bool { return !slices.Contains(t.Fields, f) })
		if !isLost && !t.HasUnique(fields) && (before == nil || !before.HasUnique(fields)) {
			t.Unique = append(t.Unique, fields)
		}
	}
}

// withoutOwns returns the predicates whose field with @owns was removed from the schema, without the directive. They keep their data.
// If they kept @owns too, a later field with the same predicate would delete its targets. used contains the predicates of the new schema.
func withoutOwns(used map[string]*schema.Predicate, current, caused schema.Snapshot) (defs []*schema.Predicate) {
	for _, before := range caused.Predicates() {
		if old, ok := current.Predicate(before.Name); ok && old.Owns && before.Owns && used[before.Name.Name] == nil {
			def := *old
			def.Owns = false
			defs = append(defs, &def)
		}
	}
	return defs
}
