package graphql

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/vektah/gqlparser/v2/ast"

	"dragg/graphql/compile"
	"dragg/graphql/reply"
	"dragg/graphql/request"
)

// selectionPrinter prints the selection set of a custom field for a GraphQL endpoint, without variables and named fragments.
type selectionPrinter struct {
	operation   *request.Operation
	withAliases bool

	visited      int // number of selected fields
	hasArguments bool
}

// selectionText returns the selection set of a custom field; "" for a scalar. It has aliases only if it has arguments, because only these
// can give one field several values.
func selectionText(op *request.Operation, s request.Selected) (string, error) {
	p, typeName := &selectionPrinter{operation: op}, s.Field().Definition.Type.Name()
	text, err := p.set(s, typeName)
	if err != nil || !p.hasArguments {
		return text, err
	}
	p = &selectionPrinter{operation: op, withAliases: true}
	return p.set(s, typeName)
}

// set returns the selection set of s for a type.
func (p *selectionPrinter) set(s request.Selected, typeName string) (string, error) {
	def := p.operation.Schema.Types[typeName]
	if !def.IsCompositeType() {
		return "", nil
	}
	var names []string
	if def.IsAbstractType() {
		names = append(names, "__typename")
		for _, t := range p.operation.Schema.PossibleTypes[typeName] {
			own, err := p.set(s, t.Name)
			if err != nil {
				return "", err
			}
			names = append(names, "... on "+t.Name+" "+own)
		}
		return "{\n" + strings.Join(names, "\n") + "\n}", nil
	}
	fields, err := p.operation.Select(typeName, s.Sets(), &p.visited)
	if err != nil {
		return "", err
	}
	for _, f := range fields {
		text, err := p.field(f)
		if err != nil {
			return "", err
		}
		if !slices.Contains(names, text) {
			names = append(names, text)
		}
	}
	if len(names) == 0 { // a fragment for another type
		names = append(names, "__typename")
	}
	return "{\n" + strings.Join(names, "\n") + "\n}", nil
}

// field returns a field with the arguments that the client has given. The endpoint has its own defaults for the others.
func (p *selectionPrinter) field(s request.Selected) (string, error) {
	f := s.Field()
	text := reply.RemoteName(f.Definition)
	if alias := reply.RemoteAlias(f); p.withAliases && alias != text {
		text = alias + ": " + text
	}
	var arguments []string
	values := p.operation.Arguments(f)
	for _, a := range f.Arguments {
		if v, ok := values[a.Name]; ok {
			arguments = append(arguments, a.Name+": "+p.literal(f.Definition.Arguments.ForName(a.Name).Type, v))
		}
	}
	if len(arguments) > 0 {
		text, p.hasArguments = text+"("+strings.Join(arguments, ", ")+")", true
	}
	below, err := p.set(s, f.Definition.Type.Name())
	return strings.TrimSpace(text + " " + below), err
}

// literal returns a value of the type t in the syntax of GraphQL.
func (p *selectionPrinter) literal(t *ast.Type, v any) string {
	def := p.operation.Schema.Types[t.Name()]
	var parts []string
	switch v := v.(type) {
	case nil:
		return "null"
	case []any:
		for _, x := range v {
			parts = append(parts, p.literal(t, x))
		}
		return "[" + strings.Join(parts, ", ") + "]"
	case map[string]any:
		for _, f := range def.Fields {
			if x, ok := v[f.Name]; ok {
				parts = append(parts, f.Name+": "+p.literal(f.Type, x))
			}
		}
		return "{" + strings.Join(parts, ", ") + "}"
	case string:
		if quoted, err := json.Marshal(v); err == nil && def.Kind != ast.Enum { // GraphQL has the escapes of JSON
			return string(quoted)
		}
	}
	return compile.TextOf(v)
}
