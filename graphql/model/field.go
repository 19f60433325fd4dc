package model

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/vektah/gqlparser/v2/ast"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/schema"
)

var reservedArguments = [...]string{"first", "offset", "filter", "order"}

// field converts a stored field. It needs the types, but not their fields.
func (b *builder) field(t *Type, def *ast.FieldDefinition) *Field {
	f := &Field{
		Name: def.Name, Definition: def, Owner: t, Type: baseOf(def.Type), List: def.Type.Elem != nil, Required: def.Type.NonNull,
		Predicate: t.StoredName + "." + def.Name,
	}
	fail := func(format string, args ...any) {
		b.fail(def.Position, "%s.%s "+format, append([]any{t.Name, def.Name}, args...)...)
	}
	if pred := argument(def.Directives.ForName("dgraph"), "pred"); pred != nil {
		f.Predicate, f.Reverse, f.Langs = splitPredicate(pred.Raw)
		f.Named = true
		if err := cmp.Or(checkUnreserved(f.Predicate), schema.CheckPredicateName(f.Predicate), f.checkLanguages()); err != nil {
			b.refuse(def.Position, "%s.%s has an invalid @dgraph(pred:): %v", t.Name, def.Name, err)
		}
	}
	if !f.Named && argument(def.Directives.ForName("dgraph"), "type") != nil {
		b.refuse(def.Position, "%s.%s has @dgraph(type:), which is for types: use @dgraph(pred:)", t.Name, def.Name)
	}
	if isExternalKey(t.Definition, def) {
		f.XID = true
		if f.Type == "ID" { // the other service may use any text
			f.Type = "String"
		}
	}
	switch {
	case isReservedWord(def.Name):
		b.refuse(def.Position, "%s.%s has a reserved name: choose another one", t.Name, def.Name)
	case strings.HasSuffix(def.Name, "Aggregate"):
		fail("has a reserved name: names that end in Aggregate are for generated fields")
	case f.List && def.Type.Elem.Elem != nil:
		fail("is a list of lists, which cannot be stored")
	case f.List && (f.Type == "Boolean" || f.Type == "ID"):
		fail("is a list of %s, which cannot be stored", f.Type)
	}
	for _, a := range def.Arguments {
		if slices.Contains(reservedArguments[:], a.Name) {
			fail("must not have the argument %s, which is generated", a.Name)
		}
	}
	b.setStored(f, fail)
	b.setXID(f, fail)
	b.setSearch(f, fail)
	b.setDefaults(f, fail)
	return f
}

// checkUnreserved returns an error if the name of a predicate or type belongs to the system.
func checkUnreserved(name string) error {
	if schema.IsReserved(name) {
		return fmt.Errorf("%q: names that begin with %s are reserved", name, graph.Reserved)
	}
	return nil
}

// languages matches the languages after the @ in @dgraph(pred:). A dot at the end means any language.
var languages = regexp.MustCompile(`^([\w-]+:)*([\w-]+|\.)$`)

// checkLanguages returns an error if the field cannot contain texts in its languages.
func (f *Field) checkLanguages() error {
	switch {
	case f.Langs == nil:
		return nil
	case !languages.MatchString(strings.Join(f.Langs, ":")):
		return fmt.Errorf("%q: languages must have the form en or en:de:.", strings.Join(f.Langs, ":"))
	case f.Type != "String" || f.List:
		return fmt.Errorf("only the type String can have a language, not %s", f.Definition.Type)
	case f.IsPreference() && f.Definition.Directives.ForName("id") != nil:
		return errors.New("a field with @id can have only one language")
	}
	return nil
}

type failure func(format string, args ...any)

func (b *builder) setStored(f *Field, fail failure) {
	f.Enum, f.Target = b.enums[f.Type], b.byName[f.Type]
	switch f.Type {
	case "ID":
		if f.List {
			return
		}
		f.Stored = types.UID
	case "String":
		f.Stored = types.String
	case "Int", "Int64":
		f.Stored = types.Int
	case "Float":
		f.Stored = types.Float
	case "Boolean":
		f.Stored = types.Bool
	case "DateTime":
		f.Stored = types.DateTime
	case "Point", "Polygon", "MultiPolygon":
		f.Stored = types.Geo
	default:
		switch {
		case f.Enum != nil:
			f.Stored = types.String
		case f.Target != nil:
			f.Stored = types.UID
		default:
			fail("has the type %s, which is not stored: add @custom or @lambda", f.Type)
		}
	}
	if f.Definition.Directives.ForName("embedding") != nil {
		if f.Type != "Float" || !f.List {
			fail("has @embedding, so it must have the type [Float!]")
		}
		f.Stored, f.Vector = types.Vector, &Vector{}
	}
}

func (b *builder) setXID(f *Field, fail failure) {
	d := f.Definition.Directives.ForName("id")
	if d == nil {
		return
	}
	f.XID = true
	if across := argument(d, "interface"); across != nil && !isFalse(across) {
		f.InterfaceXID = true
		if !f.Owner.IsInterface() {
			fail("has @id(interface: true), which is only for fields of interfaces")
		}
	}
	if f.List || f.Type != "String" && f.Type != "Int" && f.Type != "Int64" {
		fail("has @id, so it must have the type String, Int or Int64, not %s", f.Definition.Type)
	}
}

// searches returns the arguments of @search that a field can have. The first one is the default.
func searches(f *Field) []string {
	switch {
	case f.Vector != nil:
		return nil
	case f.Enum != nil:
		return []string{"hash", "exact", "regexp", "trigram"}
	case f.IsGeo():
		return []string{strings.ToLower(f.Type[:1]) + f.Type[1:]}
	}
	switch f.Type {
	case "Int", "Int64", "Float":
		return []string{strings.ToLower(f.Type)}
	case "Boolean":
		return []string{"bool"}
	case "DateTime":
		return []string{"year", "month", "day", "hour"}
	case "String":
		return []string{"term", "hash", "exact", "fulltext", "regexp", "trigram", "ngram"}
	}
	return nil
}

func (b *builder) setSearch(f *Field, fail failure) {
	d := f.Definition.Directives.ForName("search")
	if d != nil {
		b.readSearch(f, d, fail)
	}
	if f.XID && len(f.Search) == 0 {
		f.Search = []string{"hash"}
		if f.Type != "String" {
			f.Search = []string{strings.ToLower(f.Type)}
		}
	}
	if f.XID && f.Type == "String" && !slices.Contains(f.Search, "hash") && !slices.Contains(f.Search, "exact") {
		f.Search = append([]string{"hash"}, f.Search...)
	}
}

func (b *builder) readSearch(f *Field, d *ast.Directive, fail failure) {
	by := textsOf(argument(d, "by"))
	if len(by) == 1 && strings.HasPrefix(by[0], "hnsw") {
		if f.Vector == nil {
			fail("has a vector index, so it needs @embedding")
			return
		}
		f.Vector.Index = by[0]
		if _, err := f.Vector.parseIndex(); err != nil {
			b.refuse(f.Definition.Position, "%s.%s has the invalid index %s: %v. Its options are metric (euclidean, cosine or dotproduct), "+
				"exponent, maxLevels, efConstruction and efSearch", f.Owner.Name, f.Name, by[0], err)
		}
		return
	}
	allowed := searches(f)
	if len(allowed) == 0 {
		fail("has @search, which is not for the type %s", f.Definition.Type)
		return
	}
	if f.IsPreference() {
		fail("has @search, which is not for several languages")
	}
	if len(by) == 0 {
		by = allowed[:1]
	}
	for i, name := range by {
		switch {
		case !slices.Contains(allowed, name):
			fail("has @search by %s: the type %s permits %s", name, f.Type, strings.Join(allowed, ", "))
		case slices.Contains(by[:i], name):
			fail("has @search by %s twice", name)
		}
	}
	has := func(a, b string) bool { return slices.Contains(by, a) && slices.Contains(by, b) }
	switch {
	case has("hash", "exact"):
		fail("has @search by hash and exact: exact is enough")
	case has("regexp", "trigram"):
		fail("has @search by regexp and trigram, which are the same")
	case f.Type == "DateTime" && len(by) > 1:
		fail("has several arguments of @search: the type DateTime permits one")
	}
	f.Search = by
}

func (b *builder) setDefaults(f *Field, fail failure) {
	d := f.Definition.Directives.ForName("default")
	if d == nil {
		return
	}
	if f.XID || f.List || f.Target != nil || f.Type == "ID" || f.IsGeo() {
		fail("cannot have @default: it is for single values without @id")
		return
	}
	read := func(name string) *string {
		v := member(argument(d, name), "value")
		if v == nil {
			return nil
		}
		if err := checkDefault(f, v.Raw); err != nil {
			fail("has the default %q, which is no %s", v.Raw, f.Type)
		} else if n, _ := strconv.ParseInt(v.Raw, 10, 64); f.Type == "Int" && n != int64(int32(n)) {
			b.refuse(f.Definition.Position, "%s.%s has the default %s, but Int has 32 bits: use Int64", f.Owner.Name, f.Name, v.Raw)
		}
		if v.Raw == Now && f.Type == "String" {
			b.refuse(f.Definition.Position, "%s.%s has the default %s, which is a time: use the type DateTime", f.Owner.Name, f.Name, Now)
		}
		return &v.Raw
	}
	f.DefaultAdd, f.DefaultUpdate = read("add"), read("update")
	if f.DefaultAdd == nil && f.DefaultUpdate == nil {
		fail("has @default without a value for add or update")
	}
}

// Now is the default of a DateTime that stands for the time of the request.
const Now = "$now"

func checkDefault(f *Field, text string) error {
	if f.Type == "DateTime" && text == Now {
		return nil
	}
	if f.Enum != nil {
		if f.Enum.EnumValues.ForName(text) == nil {
			return errNoValue
		}
		return nil
	}
	if f.Type == "Boolean" && text != "true" && text != "false" {
		return errNoValue
	}
	_, err := types.Parse(text, f.Stored)
	return err
}

// addInverses connects the fields with @hasInverse. Fields that a type inherits come last, so that their inverses differ from those of the
// interface only if the interface has none.
func (b *builder) addInverses() {
	var inherited []func()
	for _, t := range b.Types {
		for _, def := range t.Definition.Fields {
			f, d := t.Field(def.Name), def.Directives.ForName("hasInverse")
			if f == nil || d == nil {
				continue
			}
			name := textOf(argument(d, "field"))
			switch {
			case f.Owner == t && (f.Target == nil || !f.Target.inherits(name)):
				b.addInverse(t, f, name)
			case f.Owner == t || f.Definition.Directives.ForName("hasInverse") == nil:
				inherited = append(inherited, func() {
					if f := t.Field(def.Name); f.Inverse == nil || f.Inverse.Name != name { // otherwise, the interface has the same inverse
						b.addInverse(t, f, name)
					}
				})
			}
		}
	}
	for _, add := range inherited {
		add()
	}
}

// inherits reports whether an interface declares the field called name.
func (t *Type) inherits(name string) bool {
	f := t.Field(name)
	return f != nil && f.Owner != t
}

// addInverse connects the field f of t with the one called name.
func (b *builder) addInverse(t *Type, f *Field, name string) {
	fail := func(format string, args ...any) {
		b.fail(f.Definition.Position, "%s.%s "+format, append([]any{t.Name, f.Name}, args...)...)
	}
	if f.Target == nil || f.Target.IsUnion() {
		fail("has @hasInverse, which is only for edges to a type or interface")
		return
	}
	other := f.Target.Field(name)
	switch {
	case other == nil:
		fail("has the inverse %s.%s, which does not exist", f.Type, name)
		return
	case other.Target != t:
		fail("has the inverse %s.%s, which has the type %s instead of %s", f.Type, name, other.Type, t.Name)
		return
	case other.Inverse != nil && other.Inverse != f:
		fail("has the inverse %s.%s, which is already the inverse of %s.%s", f.Type, name, other.Inverse.Owner.Name, other.Inverse.Name)
		return
	case f.Inverse != nil && f.Inverse != other:
		fail("has two inverses, %s.%s and %s.%s", f.Type, name, f.Inverse.Owner.Name, f.Inverse.Name)
		return
	case f.Inverse != nil:
		return // @hasInverse is on both sides
	}
	own := t.ownField(f)
	if other == f {
		other = own
	} else {
		other = f.Target.ownField(other)
	}
	own.Inverse, other.Inverse = other, own
}

// ownField returns f, or a copy if t inherits it. The copy replaces f in t, and can have another inverse than in other types.
func (t *Type) ownField(f *Field) *Field {
	if f.Owner == t {
		return f
	}
	own := *f
	t.Fields[slices.Index(t.Fields, f)] = &own
	return &own
}
