package generate

import (
	_ "embed" // needed for inputsText
	"errors"
	"slices"
	"strings"

	"github.com/vektah/gqlparser/v2/ast"
	"github.com/vektah/gqlparser/v2/gqlerror"
	"github.com/vektah/gqlparser/v2/parser"
	"github.com/vektah/gqlparser/v2/validator"

	"dragg/graphql/model"
)

//go:embed inputs.graphql
var inputsText string

// Schema returns the API of a model. It returns an error if a type of the model has the name of a generated one, or if no operation
// is left.
func Schema(m *model.Model) (*ast.Schema, error) { return Options{}.Schema(m) }

// Options selects a variant of an API.
type Options struct {
	// AllQueries adds a query for each type, whatever @generate specifies. It omits facets, which rules cannot test.
	AllQueries bool
	// HideAdditions omits the inputs and arguments that Dgraph does not generate for the same schema.
	HideAdditions bool
	// TextIDs gives external IDs the filter of a text, as in version 0.1, instead of a list.
	TextIDs bool
}

// Schema is like the function Schema, for a variant.
func (o Options) Schema(m *model.Model) (*ast.Schema, error) {
	doc, err := builtins()
	if err != nil {
		return nil, err
	}
	g := &generator{m: m, doc: doc, names: map[string]bool{}, options: o, hasCursors: !o.HideAdditions && !declaresCursor(m)}
	doc.Directives = append(doc.Directives, m.Directives...)
	for _, def := range doc.Definitions {
		g.names[def.Name] = true
	}
	g.query = &ast.Definition{Kind: ast.Object, Name: "Query"}
	g.mutation = &ast.Definition{Kind: ast.Object, Name: "Mutation"}
	g.subscription = &ast.Definition{Kind: ast.Object, Name: "Subscription"}
	for _, def := range m.Others {
		clone := *def
		clone.Fields = slices.Clone(def.Fields)
		g.add(&clone)
	}
	for _, t := range m.Types {
		g.addType(t)
	}
	g.addCustoms()
	g.addEntities()
	if g.err != nil {
		return nil, g.err
	}
	if len(g.query.Fields)+len(g.mutation.Fields) == 0 {
		return nil, errors.New("the schema permits no operation: remove an argument of @generate")
	}
	if len(g.query.Fields) == 0 { // GraphQL demands a field
		g.query.Fields = ast.FieldList{field("_empty", named("Boolean"))}
	}
	for _, root := range []*ast.Definition{g.query, g.mutation, g.subscription} {
		if len(root.Fields) > 0 {
			doc.Definitions = append(doc.Definitions, root)
		}
	}
	return validator.ValidateSchemaDocument(doc)
}

// shownDirectives are the standard directives of GraphQL that the API shows.
var shownDirectives = [...]string{"include", "skip", "deprecated"}

// builtins returns the definitions that every API contains.
func builtins() (*ast.SchemaDocument, error) {
	all := validator.PreludeDocument()
	all.Directives = slices.DeleteFunc(all.Directives, func(d *ast.DirectiveDefinition) bool {
		return !slices.Contains(shownDirectives[:], d.Name)
	})
	all.Directives.ForName("deprecated").Locations = []ast.DirectiveLocation{ast.LocationFieldDefinition, ast.LocationEnumValue}
	own, err := model.Builtins()
	if err != nil {
		return nil, err
	}
	own.Directives = slices.DeleteFunc(own.Directives, func(d *ast.DirectiveDefinition) bool {
		return slices.Contains(federationDirectives[:], d.Name) || model.IsAddition(d.Name)
	})
	for _, def := range own.Definitions {
		def.Directives = slices.DeleteFunc(def.Directives, func(d *ast.Directive) bool { return d.Name == "specifiedBy" })
	}
	inputs, err := parser.ParseSchema(&ast.Source{Name: "inputs.graphql", Input: inputsText})
	if err != nil {
		return nil, err
	}
	all.Merge(own)
	all.Merge(inputs)
	return all, nil
}

// generator collects the definitions of an API.
type generator struct {
	// hasCursors reports that lists have the argument after, and nodes the field for it.
	hasCursors                    bool
	m                             *model.Model
	doc                           *ast.SchemaDocument
	names                         map[string]bool
	options                       Options
	query, mutation, subscription *ast.Definition
	err                           error
}

func (g *generator) add(def *ast.Definition) {
	if g.names[def.Name] {
		if g.err == nil {
			g.err = gqlerror.Errorf("the name %s is used for a generated type: choose another one", def.Name)
		}
		return
	}
	g.names[def.Name] = true
	g.doc.Definitions = append(g.doc.Definitions, def)
}

// addOnce adds a definition that several types may need.
func (g *generator) addOnce(def *ast.Definition) {
	if !g.names[def.Name] {
		g.add(def)
	}
}

// addCustoms adds the custom operations.
func (g *generator) addCustoms() {
	for _, c := range g.m.Queries {
		g.query.Fields = append(g.query.Fields, shown(c.Definition))
		if c.Subscription {
			g.subscription.Fields = append(g.subscription.Fields, shown(c.Definition))
		}
	}
	for _, c := range g.m.Mutations {
		g.mutation.Fields = append(g.mutation.Fields, shown(c.Definition))
	}
}

// shown returns the field without the directives that describe its storage.
func shown(f *ast.FieldDefinition) *ast.FieldDefinition {
	out := *f
	out.Directives = visible(f.Directives)
	return &out
}

func visible(list ast.DirectiveList) ast.DirectiveList {
	var out ast.DirectiveList
	for _, d := range list {
		if d.Name == "deprecated" {
			out = append(out, &ast.Directive{Name: d.Name, Arguments: d.Arguments, Position: d.Position})
		}
	}
	return out
}

// addType adds a type with its operations.
func (g *generator) addType(t *model.Type) {
	def := *t.Definition
	def.Directives = nil
	def.Interfaces = slices.Clone(t.Definition.Interfaces)
	if t.IsUnion() {
		g.add(&def)
		g.addUnion(t)
		return
	}
	def.Fields = nil
	for _, f := range t.Definition.Fields {
		def.Fields = append(def.Fields, g.outputFields(t, f)...)
	}
	if t.HasDistance() {
		def.Fields = append(def.Fields, field(model.DistanceField, named("Float")))
	}
	if g.hasCursors {
		def.Fields = append(def.Fields, field(model.CursorField, named("String")))
	}
	g.add(&def)
	g.addFilter(t)
	g.addOrder(t)
	g.addFacetInputs(t)
	g.addInputs(t)
	g.addAggregate(t)
	g.addQueries(t)
	g.addMutations(t)
}

// outputFields returns a field with its generated arguments, and the field with the aggregates.
func (g *generator) outputFields(t *model.Type, def *ast.FieldDefinition) ast.FieldList {
	out := shown(def)
	f := t.Field(def.Name)
	if g.options.AllQueries && t.Facet(def.Name) != nil {
		return nil
	}
	if f == nil || f.Target == nil {
		return ast.FieldList{out}
	}
	out.Arguments = ast.ArgumentDefinitionList{arg("filter", named(f.Target.Name+"Filter"))}
	if !f.List {
		return ast.FieldList{out}
	}
	out.Arguments = g.listArguments(f.Target)
	if f.Target.IsUnion() {
		return ast.FieldList{out}
	}
	aggregate := field(def.Name+"Aggregate", named(f.Target.Name+"AggregateResult"))
	aggregate.Arguments = ast.ArgumentDefinitionList{arg("filter", named(f.Target.Name+"Filter"))}
	if g.hasFacetInputs(f.Target) {
		facets := arg("facets", named(f.Target.Name+"FacetFilter"))
		out.Arguments = append(out.Arguments, facets, arg("facetOrder", named(f.Target.Name+"FacetOrder")))
		aggregate.Arguments = append(aggregate.Arguments, facets)
	}
	return ast.FieldList{out, aggregate}
}

// listArguments returns the arguments of a list of nodes.
func (g *generator) listArguments(t *model.Type) ast.ArgumentDefinitionList {
	list := ast.ArgumentDefinitionList{arg("filter", named(t.Name+"Filter"))}
	if len(orderable(t)) > 0 {
		list = append(list, arg("order", named(t.Name+"Order")))
	}
	list = append(list, arg("first", named("Int")), arg("offset", named("Int")))
	if g.hasCursors {
		list = append(list, arg("after", named("String")))
	}
	return list
}

// declaresCursor reports whether the schema of the user gives the name of the generated field another meaning.
func declaresCursor(m *model.Model) bool {
	return slices.ContainsFunc(m.Types, func(t *model.Type) bool { return t.Definition.Fields.ForName(model.CursorField) != nil })
}

func orderable(t *model.Type) (names []string) {
	for _, f := range t.Fields {
		if f.IsOrderable() {
			names = append(names, f.Name)
		}
	}
	return names
}

func (g *generator) addUnion(t *model.Type) {
	members := &ast.Definition{Kind: ast.Enum, Name: t.Name + "Type"}
	filter := &ast.Definition{Kind: ast.InputObject, Name: t.Name + "Filter"}
	ref := &ast.Definition{Kind: ast.InputObject, Name: t.Name + "Ref"}
	filter.Fields = append(filter.Fields, field("memberTypes", listOf(required(t.Name+"Type"))))
	for _, o := range t.Objects {
		members.EnumValues = append(members.EnumValues, &ast.EnumValueDefinition{Name: o.Name})
		filter.Fields = append(filter.Fields, field(LowerFirst(o.Name)+"Filter", named(o.Name+"Filter")))
		if o.HasRef() {
			ref.Fields = append(ref.Fields, field(LowerFirst(o.Name)+"Ref", named(o.Name+"Ref")))
		}
	}
	g.add(members)
	g.add(filter)
	if t.HasRef() {
		g.add(ref)
	}
}

func (g *generator) addAggregate(t *model.Type) {
	def := &ast.Definition{Kind: ast.Object, Name: t.Name + "AggregateResult", Fields: ast.FieldList{field("count", named("Int"))}}
	for _, f := range t.Fields {
		if !f.IsOrderable() {
			continue
		}
		def.Fields = append(def.Fields, field(f.Name+"Min", named(f.Type)), field(f.Name+"Max", named(f.Type)))
		if f.IsNumeric() {
			def.Fields = append(def.Fields, field(f.Name+"Sum", named(f.Type)), field(f.Name+"Avg", named("Float")))
		}
	}
	g.add(def)
}

// addQueries adds the queries and subscriptions of a type.
func (g *generator) addQueries(t *model.Type) {
	var list ast.FieldList
	add := func(on bool, f *ast.FieldDefinition) {
		if on {
			list = append(list, f)
		}
	}
	get := field("get"+t.Name, named(t.Name))
	get.Arguments = identifiers(t)
	add(t.Generate.Get && t.HasID(), get)
	query := field("query"+t.Name, listOf(named(t.Name)))
	query.Arguments = g.listArguments(t)
	add(t.Generate.Query || g.options.AllQueries, query)
	aggregate := field("aggregate"+t.Name, named(t.Name+"AggregateResult"))
	aggregate.Arguments = ast.ArgumentDefinitionList{arg("filter", named(t.Name+"Filter"))}
	add(t.Generate.Aggregate, aggregate)
	if vectors := t.Embeddings(); len(vectors) > 0 && t.Generate.Query {
		list = append(list, g.similarQueries(t, vectors)...)
	}
	g.query.Fields = append(g.query.Fields, list...)
	if t.Generate.Subscription {
		g.subscription.Fields = append(g.subscription.Fields, list...)
	}
	if t.Secret != nil && t.Generate.Password && t.HasID() {
		check := field("check"+t.Name+"Password", named(t.Name))
		id := identifier(t)
		check.Arguments = ast.ArgumentDefinitionList{arg(id.Name, required(id.Type)), arg(t.Secret.Name, required("String"))}
		g.query.Fields = append(g.query.Fields, check)
	}
}

// The name of a query for similar vectors is SimilarPrefix, the name of the type, and one of the suffixes.
const (
	SimilarPrefix     = "querySimilar"
	ByEmbeddingSuffix = "ByEmbedding"
	ByIDSuffix        = "ById"
)

// similarQueries returns the queries for nodes with similar vectors. It adds the enum of the fields with vectors.
func (g *generator) similarQueries(t *model.Type, vectors []*model.Field) ast.FieldList {
	by := &ast.Definition{Kind: ast.Enum, Name: t.Name + "Embedding"}
	for _, f := range vectors {
		by.EnumValues = append(by.EnumValues, &ast.EnumValueDefinition{Name: f.Name})
	}
	g.add(by)
	query := func(suffix string, first, last ast.ArgumentDefinitionList) *ast.FieldDefinition {
		f := field(SimilarPrefix+t.Name+suffix, listOf(named(t.Name)))
		f.Arguments = slices.Concat(
			first, ast.ArgumentDefinitionList{arg("by", required(by.Name)), arg("topK", required("Int"))}, last,
			ast.ArgumentDefinitionList{arg("ef", named("Int")), arg("distance_threshold", named("Float")), arg("filter", named(t.Name+"Filter"))})
		return f
	}
	list := ast.FieldList{query(ByEmbeddingSuffix, nil, ast.ArgumentDefinitionList{arg("vector", nonNull(listOf(required("Float"))))})}
	if t.HasID() {
		list = append(list, query(ByIDSuffix, identifiers(t), nil))
	}
	return list
}

// identifier returns the field that identifies a node in a reference.
func identifier(t *model.Type) *model.Field {
	if t.ID != nil {
		return t.ID
	}
	return t.XIDs()[0]
}

// identifiers returns the arguments of the query getT for a type T. If there are several, all are optional.
func identifiers(t *model.Type) ast.ArgumentDefinitionList {
	fields := t.XIDs()
	if t.ID != nil {
		fields = append([]*model.Field{t.ID}, fields...)
	}
	var list ast.ArgumentDefinitionList
	for _, f := range fields {
		typ := named(f.Definition.Type.Name())
		typ.NonNull = len(fields) == 1
		list = append(list, arg(f.Name, typ))
	}
	return list
}

func (g *generator) addMutations(t *model.Type) {
	payload := func(operation string) {
		def := &ast.Definition{Kind: ast.Object, Name: operation + t.Name + "Payload"}
		nodes := field(LowerFirst(t.Name), listOf(named(t.Name)))
		nodes.Arguments = g.listArguments(t)
		def.Fields = ast.FieldList{nodes}
		if operation == "Delete" {
			def.Fields = append(def.Fields, field("msg", named("String")))
		}
		def.Fields = append(def.Fields, field("numUids", named("Int")))
		g.add(def)
	}
	operation := func(name string, args ...*ast.ArgumentDefinition) {
		f := field(name+t.Name, named(strings.ToUpper(name[:1])+name[1:]+t.Name+"Payload"))
		f.Arguments = args
		switch {
		case g.options.HideAdditions:
		case name == "delete":
			f.Arguments = append(f.Arguments, arg("detach", named("Boolean")))
		default:
			f.Arguments = append(f.Arguments, arg("updateNested", named("Boolean")))
		}
		g.mutation.Fields = append(g.mutation.Fields, f)
	}
	if t.Generate.Add && !t.IsInterface() && g.names["Add"+t.Name+"Input"] {
		payload("Add")
		args := ast.ArgumentDefinitionList{arg("input", nonNull(listOf(required("Add"+t.Name+"Input"))))}
		if len(t.XIDs()) > 0 {
			args = append(args, arg("upsert", named("Boolean")))
		}
		operation("add", args...)
	}
	if t.Generate.Update && g.names[t.Name+"Patch"] {
		payload("Update")
		g.add(&ast.Definition{Kind: ast.InputObject, Name: "Update" + t.Name + "Input", Fields: ast.FieldList{
			field("filter", required(t.Name+"Filter")), field("set", named(t.Name+"Patch")), field("remove", named(t.Name+"Patch")),
		}})
		operation("update", arg("input", required("Update"+t.Name+"Input")))
	}
	if t.Generate.Delete {
		payload("Delete")
		operation("delete", arg("filter", required(t.Name+"Filter")))
	}
}

// LowerFirst returns a name with a small first letter.
func LowerFirst(name string) string { return strings.ToLower(name[:1]) + name[1:] }

func field(name string, t *ast.Type) *ast.FieldDefinition {
	return &ast.FieldDefinition{Name: name, Type: t}
}

func arg(name string, t *ast.Type) *ast.ArgumentDefinition {
	return &ast.ArgumentDefinition{Name: name, Type: t}
}

func named(name string) *ast.Type { return ast.NamedType(name, nil) }

func required(name string) *ast.Type { return ast.NonNullNamedType(name, nil) }

func listOf(t *ast.Type) *ast.Type { return ast.ListType(t, nil) }

func nonNull(t *ast.Type) *ast.Type {
	t.NonNull = true
	return t
}
