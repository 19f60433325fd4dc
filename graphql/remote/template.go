package remote

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strings"

	"github.com/vektah/gqlparser/v2/ast"
	"github.com/vektah/gqlparser/v2/parser"

	"dragg/graphql/model"
)

var placeholder = regexp.MustCompile(`\$\w+`)

// body returns the value of the body for a call; nil for none. In the mode BATCH, it is an element of the list.
func body(h *model.HTTP, call *Call) any {
	switch {
	case h.GraphQL != "" && !h.Batch:
		return query(h.GraphQL, call)
	case h.Body == "":
		return nil
	}
	template, err := parseValue(h.Body)
	if err != nil {
		return nil
	}
	v, _ := evaluate(template, call.Values)
	return v
}

// parseValue parses a template such as {id: $id}, which has the syntax of GraphQL values.
func parseValue(text string) (*ast.Value, error) {
	doc, err := parser.ParseQuery(&ast.Source{Input: "{ body(is: " + text + ") }"})
	if err != nil {
		return nil, err
	}
	return doc.Operations[0].SelectionSet[0].(*ast.Field).Arguments[0].Value, nil
}

// evaluate returns a template with values in place of its variables. ok is false for a variable without a value.
func evaluate(t *ast.Value, values map[string]any) (v any, ok bool) {
	switch t.Kind {
	case ast.Variable:
		v, ok = values[t.Raw]
		return v, ok
	case ast.ObjectValue:
		out := map[string]any{}
		for _, c := range t.Children {
			if v, ok := evaluate(c.Value, values); ok {
				out[c.Name] = v
			}
		}
		return out, true
	case ast.ListValue:
		out := []any{}
		for _, c := range t.Children {
			if v, ok := evaluate(c.Value, values); ok {
				out = append(out, v)
			}
		}
		return out, true
	case ast.IntValue, ast.FloatValue:
		return json.Number(t.Raw), true
	case ast.BooleanValue:
		return t.Raw == "true", true
	case ast.NullValue:
		return nil, true
	}
	return t.Raw, true
}

// graphQLRequest is the body of a request to a GraphQL endpoint.
type graphQLRequest struct {
	Query     string         `json:"query"`
	Variables map[string]any `json:"variables"`
}

// query returns the request for the GraphQL operation of a @custom field, with the client's selection set and the values of its variables.
func query(operation string, call *Call) graphQLRequest {
	end := strings.LastIndexByte(operation, '}')
	text := strings.TrimRight(operation[:max(end, 0)], " \n\t")
	if call.Selection != "" {
		text += " " + call.Selection
	}
	r := graphQLRequest{Query: text + "}", Variables: map[string]any{}}
	for _, name := range placeholder.FindAllString(operation, -1) {
		if v, ok := call.Values[name[1:]]; ok {
			r.Variables[name[1:]] = v
		}
	}
	return r
}

// fieldName returns the alias or name of the field in an operation such as query($x: Int) { field(x: $x) }.
func fieldName(operation string) string {
	doc, err := parser.ParseQuery(&ast.Source{Input: operation})
	if err != nil || len(doc.Operations) != 1 || len(doc.Operations[0].SelectionSet) != 1 {
		return ""
	}
	f, ok := doc.Operations[0].SelectionSet[0].(*ast.Field)
	if !ok {
		return ""
	}
	return f.Alias
}

// urlText returns a value as a part of a URL: a text as it is, nothing for null, and any other value as JSON.
func urlText(v any) string {
	switch v := v.(type) {
	case nil:
		return ""
	case string:
		return v
	}
	b, err := json.Marshal(v)
	if err != nil {
		return fmt.Sprint(v)
	}
	return string(b)
}

// CheckBody returns an error if the body of a custom field cannot be parsed.
func CheckBody(text string) error {
	if text == "" {
		return nil
	}
	if _, err := parseValue(text); err != nil {
		return fmt.Errorf("the body %q must be a value such as {id: $id}", text)
	}
	return nil
}
