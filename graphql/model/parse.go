package model

import (
	_ "embed" // needed for directivesText
	"errors"
	"slices"
	"strings"

	"github.com/vektah/gqlparser/v2/ast"
	"github.com/vektah/gqlparser/v2/gqlerror"
	"github.com/vektah/gqlparser/v2/parser"
	"github.com/vektah/gqlparser/v2/validator"
)

//go:embed directives.graphql
var directivesText string

// maxTokens is the maximum number of tokens in a schema.
const maxTokens = 200_000

// anyText is a scalar that accepts texts and words, so that a schema may contain @search(by: [hash]) and @search(by: ["hash"]).
const anyText = "_Text"

// Builtins parses the types and directives that every schema can use.
func Builtins() (*ast.SchemaDocument, error) {
	return parser.ParseSchema(&ast.Source{Name: "directives.graphql", Input: directivesText})
}

// Parse returns the model of a new schema, or the errors in its text.
func Parse(text string) (*Model, gqlerror.List) { return parse(text, false) }

// ParseStored is like Parse, but accepts the schemas that older versions accepted.
func ParseStored(text string) (*Model, gqlerror.List) { return parse(text, true) }

func parse(text string, isStored bool) (*Model, gqlerror.List) {
	if strings.TrimSpace(text) == "" {
		return nil, gqlerror.List{gqlerror.Errorf("the schema is empty: define at least one type")}
	}
	doc, err := parser.ParseSchemaWithLimit(&ast.Source{Name: "schema", Input: text}, maxTokens)
	if err != nil {
		return nil, listOf(err)
	}
	b := &builder{
		Model: &Model{
			Text: text, IsStored: isStored, byName: map[string]*Type{}, enums: map[string]*ast.Definition{}, customs: map[string]*Custom{},
		},
	}
	if b.Settings, err = readSettings(text); err != nil {
		b.fail(nil, "%v", err)
	}
	b.readDocument(doc)
	if len(b.errs) > 0 {
		return nil, b.errs
	}
	if err := validate(doc); err != nil {
		return nil, listOf(err)
	}
	b.removeOwnDirectives(doc)
	b.build(doc.Definitions)
	b.checkIgnoredRules(doc.Definitions)
	if len(b.errs) > 0 {
		return nil, b.errs
	}
	return b.Model, nil
}

func listOf(err error) gqlerror.List {
	if e, ok := errors.AsType[*gqlerror.Error](err); ok {
		return gqlerror.List{e}
	}
	return gqlerror.List{gqlerror.Wrap(err)}
}

// builder builds a model and collects its errors.
type builder struct {
	*Model
	errs gqlerror.List
}

func (b *builder) fail(pos *ast.Position, format string, args ...any) {
	e := gqlerror.Errorf(format, args...)
	if pos != nil {
		e.Locations = []gqlerror.Location{{Line: pos.Line, Column: pos.Column}}
	}
	b.errs = append(b.errs, e)
}

// refuse is like fail, for errors that older versions accepted.
func (b *builder) refuse(pos *ast.Position, format string, args ...any) {
	if !b.IsStored {
		b.fail(pos, format, args...)
	}
}

// readDocument merges extensions into the definitions and adds the fields of interfaces to their types.
func (b *builder) readDocument(doc *ast.SchemaDocument) {
	for _, s := range slices.Concat(doc.Schema, doc.SchemaExtension) {
		b.fail(s.Position, "a schema definition is not allowed: the operations are generated")
	}
	for _, d := range doc.DirectiveExtensions {
		b.fail(d.Position, "directive @%s cannot be extended", d.Name)
	}
	for _, ext := range doc.Extensions {
		def := doc.Definitions.ForName(ext.Name)
		if def == nil && ext.Directives.ForName("key") != nil { // another service of an Apollo Federation defines the type
			ext.Directives = append(ext.Directives, &ast.Directive{Name: "extends", Position: ext.Position})
			doc.Definitions = append(doc.Definitions, ext)
			continue
		}
		if def == nil || def.Kind != ext.Kind {
			b.fail(ext.Position, "cannot extend %s: the schema defines no such type", ext.Name)
			continue
		}
		def.Directives = append(def.Directives, ext.Directives...)
		def.Interfaces = append(def.Interfaces, ext.Interfaces...)
		def.Fields = append(def.Fields, ext.Fields...)
		def.Types = append(def.Types, ext.Types...)
		def.EnumValues = append(def.EnumValues, ext.EnumValues...)
	}
	doc.Extensions = nil
	for _, def := range doc.Definitions {
		if def.Kind == ast.Scalar {
			b.fail(def.Position, "scalar %s cannot be defined: use String, Int, Int64, Float, Boolean, DateTime or ID", def.Name)
		}
		b.checkName(def)
		b.inherit(doc, def)
	}
}

// inherit adds the fields of the interfaces to a type that does not repeat them.
func (b *builder) inherit(doc *ast.SchemaDocument, def *ast.Definition) {
	for _, name := range def.Interfaces {
		parent := doc.Definitions.ForName(name)
		if parent == nil || parent.Kind != ast.Interface {
			continue // the validation reports it
		}
		var missing ast.FieldList
		for _, f := range parent.Fields {
			own := def.Fields.ForName(f.Name)
			switch {
			case own == nil:
				missing = append(missing, f)
			case own.Type.String() != f.Type.String():
				b.fail(own.Position, "%s.%s must have type %s, as in interface %s", def.Name, f.Name, f.Type, parent.Name)
			case !isCustom(own) && own.Directives.ForName("facet") == nil:
				own.Directives = slices.Concat(own.Directives, f.Directives.ForNames("lambda"), f.Directives.ForNames("facet"))
			}
		}
		def.Fields = append(missing, def.Fields...)
	}
}

var reservedNames = [...]string{
	"Subscription", "Point", "PointList", "Polygon", "MultiPolygon", "Int", "Int64", "Float", "String", "Boolean", "ID", "DateTime",
	"HTTPMethod", "Mode", "AuthRule", "CustomHTTP", "DgraphDefault", "GenerateQueryParams", "GenerateMutationParams",
	"_Entity", "_Any", "_Service",
}

// isReservedWord reports whether neither a type nor a field can have the name in any letter case, as in Dgraph. The query language uses it.
func isReservedWord(name string) bool {
	return strings.EqualFold(name, "uid") || strings.EqualFold(name, "as")
}

func (b *builder) checkName(def *ast.Definition) {
	switch {
	case isReservedWord(def.Name) || strings.HasSuffix(def.Name, "Aggregate"):
		b.refuse(def.Position, "the name %s is reserved: choose another name for the type", def.Name)
	case slices.Contains(reservedNames[:], def.Name):
		b.fail(def.Position, "the name %s is reserved: choose another name for the type", def.Name)
	case (def.Name == "Query" || def.Name == "Mutation") && def.Kind != ast.Object:
		b.fail(def.Position, "%s must be an object type", def.Name)
	}
}

// validate applies the rules of the GraphQL specification for type systems.
func validate(doc *ast.SchemaDocument) error {
	builtins, err := Builtins()
	if err != nil {
		return err
	}
	acceptAnyText(builtins)
	all := validator.PreludeDocument()
	all.Merge(builtins)
	all.Directives = slices.DeleteFunc(all.Directives, func(d *ast.DirectiveDefinition) bool {
		return IsAddition(d.Name) && doc.Directives.ForName(d.Name) != nil
	})
	for _, d := range doc.Directives {
		if all.Directives.ForName(d.Name) != nil {
			return gqlerror.ErrorPosf(d.Position, "directive @%s exists already: remove this definition", d.Name)
		}
		all.Directives = append(all.Directives, d)
	}
	for _, def := range doc.Definitions {
		clone := *def // the validation appends to the fields of Query
		clone.Fields = slices.Clone(def.Fields)
		all.Definitions = append(all.Definitions, &clone)
	}
	_, err = validator.ValidateSchemaDocument(all)
	return err
}

// removeOwnDirectives removes the uses of the directives that the schema defines for other tools, such as generators of code.
func (b *builder) removeOwnDirectives(doc *ast.SchemaDocument) {
	remove := func(list *ast.DirectiveList) {
		*list = slices.DeleteFunc(*list, func(d *ast.Directive) bool { return doc.Directives.ForName(d.Name) != nil })
	}
	for _, def := range doc.Definitions {
		remove(&def.Directives)
		for _, v := range def.EnumValues {
			remove(&v.Directives)
		}
		for _, f := range def.Fields {
			remove(&f.Directives)
			for _, a := range f.Arguments {
				remove(&a.Directives)
			}
		}
	}
	inRequests := []ast.DirectiveLocation{
		ast.LocationQuery, ast.LocationMutation, ast.LocationSubscription, ast.LocationField, ast.LocationFragmentDefinition,
		ast.LocationFragmentSpread, ast.LocationInlineFragment, ast.LocationVariableDefinition,
	}
	for _, d := range doc.Directives {
		for _, a := range d.Arguments {
			remove(&a.Directives)
		}
		if slices.ContainsFunc(d.Locations, func(l ast.DirectiveLocation) bool { return slices.Contains(inRequests, l) }) {
			b.Directives = append(b.Directives, d)
		}
	}
}

// acceptAnyText replaces the type String by anyText in the arguments of directives.
func acceptAnyText(doc *ast.SchemaDocument) {
	replace := func(t *ast.Type) {
		for t.Elem != nil {
			t = t.Elem
		}
		if t.NamedType == "String" {
			t.NamedType = anyText
		}
	}
	doc.Definitions = append(doc.Definitions, &ast.Definition{Kind: ast.Scalar, Name: anyText, BuiltIn: true})
	for _, d := range doc.Directives {
		for _, a := range d.Arguments {
			replace(a.Type)
		}
	}
	for _, def := range doc.Definitions {
		if def.Kind == ast.InputObject {
			for _, f := range def.Fields {
				replace(f.Type)
			}
		}
	}
}

// argument returns an argument of a directive, or nil.
func argument(d *ast.Directive, name string) *ast.Value {
	if d == nil {
		return nil
	}
	if a := d.Arguments.ForName(name); a != nil && a.Value.Kind != ast.NullValue {
		return a.Value
	}
	return nil
}

func member(v *ast.Value, name string) *ast.Value {
	if v == nil {
		return nil
	}
	if m := v.Children.ForName(name); m != nil && m.Kind != ast.NullValue {
		return m
	}
	return nil
}

func textOf(v *ast.Value) string {
	if v == nil {
		return ""
	}
	return v.Raw
}

func textsOf(v *ast.Value) (list []string) {
	switch {
	case v == nil:
		return nil
	case v.Kind != ast.ListValue:
		return []string{v.Raw}
	}
	for _, c := range v.Children {
		list = append(list, c.Value.Raw)
	}
	return list
}

// isFalse reports whether a value is given and false.
func isFalse(v *ast.Value) bool { return v != nil && v.Raw == "false" }
