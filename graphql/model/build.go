package model

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/vektah/gqlparser/v2/ast"

	"dragg/graph/types"
	"dragg/schema"
)

var scalars = [...]string{"ID", "String", "Int", "Int64", "Float", "Boolean", "DateTime"}

// build converts the definitions, which are valid by the GraphQL specification.
func (b *builder) build(defs ast.DefinitionList) {
	for _, def := range defs {
		b.addType(def)
	}
	b.checkQueryArguments()
	for _, t := range b.Types {
		b.connect(t)
	}
	if len(b.errs) > 0 {
		return
	}
	// Interfaces come first, because the types that implement them share their fields.
	for _, t := range b.Types {
		if t.IsInterface() {
			b.addFields(t)
		}
	}
	for _, t := range b.Types {
		if !t.IsAbstract() {
			b.addFields(t)
		}
	}
	if len(b.errs) > 0 {
		return
	}
	b.addInverses()
	for _, t := range b.Types {
		if t.IsInterface() {
			t.usePredicates()
		}
	}
	b.addFacets()
	for _, def := range defs {
		b.checkOwns(def)
		b.addUnique(def)
	}
	b.markInputs()
	b.checkReverse()
	b.checkShared()
	b.checkSharedOwns()
	b.addEntities()
}

func (b *builder) addType(def *ast.Definition) {
	remote := def.Directives.ForName("remote") != nil
	switch {
	case def.Name == "Query" || def.Name == "Mutation":
		for _, f := range def.Fields {
			c := b.custom(def, f)
			if c == nil {
				b.fail(f.Position, "%s.%s needs @custom or @lambda: all other operations are generated", def.Name, f.Name)
				continue
			}
			if def.Name == "Query" {
				b.Queries = append(b.Queries, c)
			} else {
				b.Mutations = append(b.Mutations, c)
			}
		}
	case def.Kind == ast.InputObject || def.Kind == ast.Enum || remote:
		b.Others = append(b.Others, def)
		if def.Kind == ast.Enum {
			b.enums[def.Name] = def
			b.checkEnum(def)
		}
	default:
		t := &Type{Name: def.Name, Definition: def}
		b.Types = append(b.Types, t)
		b.byName[def.Name] = t
	}
}

func (b *builder) checkEnum(def *ast.Definition) {
	seen := map[string]bool{}
	for _, v := range def.EnumValues {
		switch {
		case v.Name == "true" || v.Name == "false" || v.Name == "null":
			b.fail(v.Position, "enum %s cannot contain %s", def.Name, v.Name)
		case seen[v.Name]:
			b.fail(v.Position, "enum %s contains %s twice", def.Name, v.Name)
		}
		seen[v.Name] = true
	}
}

// connect sets everything of a type except its fields.
func (b *builder) connect(t *Type) {
	def := t.Definition
	for _, operation := range []string{"add", "update", "delete"} {
		if on := argument(def.Directives.ForName("lambdaOnMutate"), operation); on != nil && !isFalse(on) {
			t.Webhooks = append(t.Webhooks, operation)
		}
	}
	t.StoredName = t.Name
	if name := argument(def.Directives.ForName("dgraph"), "type"); name != nil {
		t.StoredName = withoutBrackets(name.Raw)
		if err := cmp.Or(checkUnreserved(t.StoredName), schema.CheckName(t.StoredName)); err != nil {
			b.refuse(name.Position, "type %s has an invalid @dgraph(type:): %v", t.Name, err)
		}
	}
	if pred := argument(def.Directives.ForName("dgraph"), "pred"); pred != nil {
		b.refuse(pred.Position, "type %s has @dgraph(pred:), which is for fields: use @dgraph(type:)", t.Name)
	}
	for _, name := range []string{"secret", "key"} {
		if list := def.Directives.ForNames(name); len(list) > 1 {
			b.refuse(list[1].Position, "type %s has @%s twice: keep one", t.Name, name)
		}
	}
	switch def.Kind {
	case ast.Union:
		t.StoredName = ""
		for _, name := range def.Types {
			if m := b.byName[name]; m != nil {
				t.Objects = append(t.Objects, m)
			} else {
				b.fail(def.Position, "union %s contains the type %s, which is not stored", t.Name, name)
			}
		}
	case ast.Object:
		t.Objects = []*Type{t}
		for _, name := range def.Interfaces {
			if parent := b.byName[name]; parent != nil {
				t.Interfaces = append(t.Interfaces, parent)
				parent.Objects = append(parent.Objects, t)
			}
		}
	}
	t.Generate = b.generate(t)
	t.Rules = rulesOf(def.Directives.ForNames("auth"))
}

// generate reads @generate and @withSubscription.
func (b *builder) generate(t *Type) Generate {
	d := t.Definition.Directives.ForName("generate")
	query, mutation, subscription := argument(d, "query"), argument(d, "mutation"), argument(d, "subscription")
	on := func(v *ast.Value, name string) bool { return !isFalse(member(v, name)) }
	return Generate{
		Get: on(query, "get"), Query: on(query, "query"), Password: on(query, "password"), Aggregate: on(query, "aggregate"),
		Add: on(mutation, "add"), Update: on(mutation, "update"), Delete: on(mutation, "delete"),
		Subscription: t.Definition.Directives.ForName("withSubscription") != nil || subscription != nil && !isFalse(subscription),
	}
}

// addFields converts the fields of a type. Fields of an interface are shared by its types.
func (b *builder) addFields(t *Type) {
	for _, def := range t.Definition.Fields {
		if def.Directives.ForName("facet") != nil {
			continue // see addFacets
		}
		if c := b.custom(t.Definition, def); c != nil {
			t.Customs = append(t.Customs, c)
			continue
		}
		if f := inherited(t, def.Name); f != nil {
			if f.Type == "ID" {
				t.ID = f
			} else {
				t.Fields = append(t.Fields, f)
			}
			continue
		}
		f := b.field(t, def)
		if f.Type != "ID" {
			t.Fields = append(t.Fields, f)
			continue
		}
		if t.ID != nil {
			b.fail(def.Position, "type %s has two fields of type ID, %s and %s: keep one", t.Name, t.ID.Name, f.Name)
		}
		t.ID = f
	}
	b.addSecret(t)
	if len(t.Fields) == 0 && t.Secret == nil && !t.IsInterface() {
		b.fail(t.Definition.Position, "type %s needs a field that is stored", t.Name)
	}
}

// inherited returns the field that t inherits from an interface, or nil. If several interfaces have the field, it is that of the
// first one.
func inherited(t *Type, name string) *Field {
	if t.IsInterface() {
		return nil
	}
	for _, parent := range t.Interfaces {
		if f := parent.Field(name); f != nil && f != parent.Secret {
			return f
		}
	}
	return nil
}

// usePredicates lets the fields of an interface use the predicates of its types. These differ from its own if all types inherit the field
// from another interface.
func (t *Type) usePredicates() {
	for _, f := range t.Fields {
		stored := map[string]*Field{}
		for _, o := range t.Objects {
			if own := o.Field(f.Name); own != nil {
				stored[own.Predicate] = own
			}
		}
		if len(stored) > 1 || f.Named || f.Inverse != nil {
			continue // see WithCommonPredicates
		}
		for _, own := range stored {
			f.Predicate, f.Named, f.Reverse, f.Langs = own.Predicate, own.Named, own.Reverse, own.Langs
		}
	}
}

// namePattern matches the names of the GraphQL specification.
var namePattern = regexp.MustCompile(`^[_A-Za-z][_0-9A-Za-z]*$`)

func (b *builder) addSecret(t *Type) {
	for _, parent := range t.Interfaces {
		if parent.Secret != nil {
			t.Secret = parent.Secret
		}
	}
	d := t.Definition.Directives.ForName("secret")
	if d == nil {
		return
	}
	name := textOf(argument(d, "field"))
	if name == "" || t.Definition.Fields.ForName(name) != nil {
		b.fail(d.Position, "type %s: @secret needs the name of a field that the type does not have yet", t.Name)
		return
	}
	if !namePattern.MatchString(name) || isReservedWord(name) || strings.HasSuffix(name, "Aggregate") {
		b.refuse(d.Position, "type %s: @secret has the invalid or reserved field %q: choose another name", t.Name, name)
	}
	t.Secret = &Field{
		Name: name, Owner: t, Type: "String", Stored: types.Password, Required: true, Predicate: t.StoredName + "." + name,
		Definition: &ast.FieldDefinition{Name: name, Type: ast.NonNullNamedType("String", d.Position), Position: d.Position},
	}
	if pred := argument(d, "pred"); pred != nil {
		t.Secret.Predicate, t.Secret.Named = withoutBrackets(pred.Raw), true
		if err := cmp.Or(checkUnreserved(t.Secret.Predicate), schema.CheckPredicateName(t.Secret.Predicate)); err != nil {
			b.refuse(pred.Position, "type %s has an invalid @secret(pred:): %v", t.Name, err)
		}
	}
}

// custom reads @custom and @lambda. It returns nil for a stored field.
func (b *builder) custom(parent *ast.Definition, f *ast.FieldDefinition) *Custom {
	d := f.Directives.ForName("custom")
	if !isCustom(f) {
		return nil
	}
	c := &Custom{
		Name: f.Name, Definition: f, Parent: parent, DQL: textOf(argument(d, "dql")),
		Subscription: f.Directives.ForName("withSubscription") != nil, IsLambda: f.Directives.ForName("lambda") != nil,
	}
	b.customs[parent.Name+"."+f.Name] = c
	remote := argument(d, "http")
	switch {
	case c.IsLambda:
		if d != nil {
			b.fail(d.Position, "%s.%s has @custom and @lambda: keep one", parent.Name, f.Name)
		}
	case (remote == nil) == (argument(d, "dql") == nil):
		b.fail(d.Position, "%s.%s: @custom needs either http or dql", parent.Name, f.Name)
	case remote == nil:
		if parent.Name != "Query" {
			b.fail(d.Position, "%s.%s: @custom(dql:) is only for fields of Query", parent.Name, f.Name)
		}
		if strings.TrimSpace(c.DQL) == "" {
			c.Refusal = fmt.Errorf("%s.%s: @custom(dql:) is empty: write a query", parent.Name, f.Name)
			b.refuse(d.Position, "%v", c.Refusal)
		}
	default:
		c.HTTP = &HTTP{
			URL: textOf(member(remote, "url")), Method: textOf(member(remote, "method")), Body: textOf(member(remote, "body")),
			GraphQL: textOf(member(remote, "graphql")), Batch: textOf(member(remote, "mode")) == "BATCH",
			ForwardHeaders: textsOf(member(remote, "forwardHeaders")), SecretHeaders: textsOf(member(remote, "secretHeaders")),
		}
		b.checkHTTP(c, textOf(member(remote, "mode")))
	}
	return c
}

func isCustom(f *ast.FieldDefinition) bool {
	return f.Directives.ForName("custom") != nil || f.Directives.ForName("lambda") != nil
}

// checkQueryArguments checks the arguments of fields with @custom(dql:), which become variables of the query.
func (b *builder) checkQueryArguments() {
	for _, c := range b.Queries {
		for _, a := range c.Definition.Arguments {
			name := baseOf(a.Type)
			if c.DQL != "" && (a.Type.Elem != nil || b.enums[name] == nil && !slices.Contains(scalars[:], name)) {
				b.refuse(a.Position, "Query.%s: the argument %s has the type %s, but @custom(dql:) needs single values: use a scalar or an enum",
					c.Name, a.Name, a.Type)
			}
		}
	}
}

// checkReverse checks the fields that contain the reverse edges of a predicate.
func (b *builder) checkReverse() {
	for _, t := range b.Types {
		for _, f := range t.Fields {
			if !f.Reverse || f.Owner != t {
				continue
			}
			if !f.List {
				b.fail(f.Definition.Position, "%s.%s must be a list, because it contains reverse edges", t.Name, f.Name)
			}
			isForward := func(o *Field) bool { return o.Predicate == f.Predicate && !o.Reverse && o.Target != nil }
			switch {
			case f.Target == nil || !slices.ContainsFunc(f.Target.Fields, isForward):
				b.fail(f.Definition.Position, "%s.%s: type %s has no field with the predicate %s", t.Name, f.Name, f.Type, f.Predicate)
			case !slices.ContainsFunc(f.Target.Fields, func(o *Field) bool { return isForward(o) && o.Target.overlaps(t) }):
				b.refuse(f.Definition.Position, "%s.%s: the edges %s of %s do not lead to %s: move the field to the type at their end",
					t.Name, f.Name, f.Predicate, f.Type, t.Name)
			}
		}
	}
}

// overlaps reports whether a node can have both types.
func (t *Type) overlaps(other *Type) bool {
	return t == other || slices.ContainsFunc(t.Objects, func(o *Type) bool { return slices.Contains(other.Objects, o) })
}

// markInputs sets Type.lacksRef. A type can lose its last writable field because the type at the end of this field lacks a reference.
func (b *builder) markInputs() {
	for isChanged := true; isChanged; {
		isChanged = false
		for _, t := range b.Types {
			hasRef := t.HasID() || t.Secret != nil || slices.ContainsFunc(t.Fields, (*Field).IsWritable)
			switch {
			case t.IsUnion():
				hasRef = slices.ContainsFunc(t.Objects, (*Type).HasRef)
			case t.IsInterface():
				hasRef = t.HasID()
			}
			if !hasRef && !t.lacksRef {
				t.lacksRef, isChanged = true, true
			}
		}
	}
}

// checkShared checks that the fields of one predicate have the same type.
func (b *builder) checkShared() {
	first := map[string]*Field{}
	for _, t := range b.Types {
		for _, f := range t.Fields {
			if f.Reverse || f.Owner != t {
				continue
			}
			other := first[f.Predicate]
			if other == nil {
				first[f.Predicate] = f
				continue
			}
			if other.Type != f.Type || other.List != f.List {
				b.fail(f.Definition.Position, "%s.%s and %s.%s share the predicate %s, so they must have the same type",
					t.Name, f.Name, other.Owner.Name, other.Name, f.Predicate)
			}
		}
	}
}

// baseOf returns the type without lists and exclamation marks.
func baseOf(t *ast.Type) string { return t.Name() }

// splitPredicate splits the argument of @dgraph(pred:), such as ~knows, name@de:en or <höhe>.
func splitPredicate(text string) (name string, reverse bool, langs []string) {
	name, reverse = strings.CutPrefix(withoutBrackets(text), "~")
	name, tags, ok := strings.Cut(name, "@")
	if ok {
		langs = strings.Split(tags, ":")
	}
	return withoutBrackets(name), reverse, langs
}

// withoutBrackets removes the angle brackets in which the query language permits a name.
func withoutBrackets(name string) string {
	if strings.HasPrefix(name, "<") && strings.HasSuffix(name, ">") {
		return name[1 : len(name)-1]
	}
	return name
}
