package reply

import (
	"encoding/json"
	"fmt"
	"math"
	"strconv"

	"github.com/vektah/gqlparser/v2/ast"

	"dragg/graph/types"
	"dragg/graphql/request"
)

// Object is a value with fields that is not stored as a graph node, for example a type in the response to an introspection query.
type Object interface {
	// TypeName returns the name of the type, or "" if it is the declared type of the field.
	TypeName() string
	// Value returns the value of a field: nil, a string, bool, number, list, or Object.
	Value(name string, args map[string]any) any
}

// Map is an Object with values by name.
type Map map[string]any

// TypeName implements Object.
func (m Map) TypeName() string {
	name, _ := m["__typename"].(string)
	return name
}

// Value implements Object. If the value is a function, it is called with the arguments.
func (m Map) Value(name string, args map[string]any) any {
	if fn, ok := m[name].(func(map[string]any) any); ok {
		return fn(args)
	}
	return m[name]
}

// Tree writes a root field with a value that is not stored.
func (w *Writer) Tree(s request.Selected, value any) bool {
	return w.field(s.Key, s.Field(), func() bool { return w.value(s, s.Field().Definition.Type, value) })
}

// Fetched writes a custom root field with its value, its error, or both.
func (w *Writer) Fetched(s request.Selected, value any, err error) bool {
	return w.field(s.Key, s.Field(), func() bool { return w.fetched(s, value, err) })
}

func (w *Writer) fetched(s request.Selected, value any, err error) bool {
	if err != nil {
		w.Fail(s.Field(), err)
	}
	w.isFetching = true
	defer func() { w.isFetching = false }()
	return w.value(s, s.Field().Definition.Type, value)
}

// value appends a value of type t. It returns false for null.
func (w *Writer) value(s request.Selected, t *ast.Type, v any) bool {
	if v == nil || !w.checkSize() {
		return false
	}
	if t.Elem != nil {
		return w.list(s, t, v)
	}
	def := w.Operation.Schema.Types[t.NamedType]
	if def.IsCompositeType() {
		return w.object(s, def, v)
	}
	converted, ok := convertScalar(def, v)
	if !ok {
		w.Fail(s.Field(), fmt.Errorf("%s cannot represent %.100v", def.Name, v))
		return false
	}
	return w.scalar(converted)
}

func (w *Writer) list(s request.Selected, t *ast.Type, v any) bool {
	items, ok := v.([]any)
	if !ok {
		w.Fail(s.Field(), fmt.Errorf("%s needs a list", s.Field().Name))
		return false
	}
	w.buf = append(w.buf, '[')
	for i, x := range items {
		w.separate()
		start := len(w.buf)
		w.pushIndex(i)
		ok := w.value(s, t.Elem, x)
		if !ok && t.Elem.NonNull && x == nil {
			w.Fail(s.Field(), fmt.Errorf("%s contains null, which is not allowed", s.Field().Name))
		}
		w.pop()
		if ok {
			continue
		}
		if t.Elem.NonNull {
			return false
		}
		w.buf = w.buf[:start]
		w.null()
	}
	w.buf = append(w.buf, ']')
	return true
}

func (w *Writer) object(s request.Selected, def *ast.Definition, v any) bool {
	if m, ok := v.(map[string]any); ok {
		v = Map(m)
	}
	o, ok := v.(Object)
	if !ok {
		w.Fail(s.Field(), fmt.Errorf("%s needs an object", s.Field().Name))
		return false
	}
	name := w.typeOf(s, def, o)
	if name == "" {
		w.Fail(s.Field(), fmt.Errorf("the value of %s needs a field __typename with one of its types", s.Field().Name))
		return false
	}
	w.buf = append(w.buf, '{')
	for _, f := range w.selectFields(s, name) {
		source := f.Field()
		if source.Name == "__typename" {
			w.key(f.Key)
			w.buf = types.AppendQuoted(w.buf, name)
			continue
		}
		if !w.field(f.Key, source, func() bool { return w.value(f, source.Definition.Type, w.member(o, source)) }) {
			return false
		}
	}
	w.buf = append(w.buf, '}')
	return true
}

// member returns the value of a field of an object. A list that the value of a custom field omits is empty, like that of a stored node.
func (w *Writer) member(o Object, f *ast.Field) any {
	name := RemoteName(f.Definition)
	if m, ok := o.(Map); ok && w.isFetching {
		if v, ok := m[RemoteAlias(f)]; ok {
			return v
		}
		if _, ok := m[name]; !ok && f.Definition.Type.Elem != nil {
			return []any{}
		}
	}
	return o.Value(name, w.Operation.Arguments(f))
}

// RemoteAlias returns the key of a field in a request to a GraphQL endpoint that needs aliases.
func RemoteAlias(f *ast.Field) string {
	if f.Alias == f.Name {
		return RemoteName(f.Definition)
	}
	return "dragg_" + f.Alias // the client's alias can be the name of a field that is sent without one
}

// typeOf returns the type of an object. An object without __typename has the declared type, if the selected fields are the same for all
// its types. Otherwise, typeOf returns "".
func (w *Writer) typeOf(s request.Selected, def *ast.Definition, o Object) string {
	if !def.IsAbstractType() {
		return def.Name
	}
	if name := o.TypeName(); w.Operation.Schema.Types[name] != nil {
		return name
	}
	fields := w.selectFields(s, def.Name)
	for _, f := range fields {
		if f.Field().Name == "__typename" {
			return ""
		}
	}
	for _, t := range w.Operation.Schema.PossibleTypes[def.Name] {
		if len(w.selectFields(s, t.Name)) != len(fields) {
			return ""
		}
	}
	return def.Name
}

// RemoteName returns the name that a field has in the response of an endpoint or query. @remoteResponse can specify it.
func RemoteName(f *ast.FieldDefinition) string {
	if d := f.Directives.ForName("remoteResponse"); d != nil {
		if name := d.Arguments.ForName("name"); name != nil {
			return name.Value.Raw
		}
	}
	return f.Name
}

// selectFields returns the fields of an object. All objects of a list have the same.
func (w *Writer) selectFields(s request.Selected, typeName string) []request.Selected {
	k := selection{s.Field(), len(s.Fields), typeName}
	if fields, ok := w.selected[k]; ok {
		return fields
	}
	fields, err := w.Operation.Select(typeName, s.Sets(), &w.visited)
	if err != nil {
		w.Failure = err
		return nil
	}
	if w.selected == nil {
		w.selected = map[selection][]request.Selected{}
	}
	w.selected[k] = fields
	return fields
}

// convertScalar converts a value of a remote endpoint to a scalar or enum. ok is false if the type cannot represent it.
func convertScalar(def *ast.Definition, v any) (_ any, ok bool) {
	text, isText := v.(string)
	number, isNumber := v.(json.Number)
	switch v.(type) {
	case map[string]any, []any:
		return nil, false
	}
	if def.Kind == ast.Enum {
		return v, isText && def.EnumValues.ForName(text) != nil
	}
	switch def.Name {
	case "Int", "Int64", "Float":
		if isText {
			number = json.Number(text)
		}
		if isText || isNumber {
			return convertNumber(def.Name, number)
		}
	case "Boolean":
		_, ok := v.(bool)
		return v, ok
	case "ID", "String":
		switch v := v.(type) {
		case json.Number:
			return string(v), true
		case bool:
			return strconv.FormatBool(v), true
		}
	}
	return v, true
}

func convertNumber(typeName string, n json.Number) (_ any, ok bool) {
	if typeName == "Float" {
		_, err := n.Float64()
		return n, err == nil && json.Valid([]byte(n))
	}
	bits := 64
	if typeName == "Int" {
		bits = 32
	}
	if i, err := strconv.ParseInt(string(n), 10, bits); err == nil {
		return i, true
	}
	f, err := n.Float64() // such as 2E+01, the value of a DQL variable
	if err != nil || f != math.Trunc(f) {
		return nil, false
	}
	i, err := strconv.ParseInt(strconv.FormatFloat(f, 'f', 0, 64), 10, bits)
	return i, err == nil
}

func (w *Writer) scalar(v any) bool {
	switch v := v.(type) {
	case string:
		w.buf = types.AppendQuoted(w.buf, v)
	case bool:
		w.buf = strconv.AppendBool(w.buf, v)
	case json.Number:
		w.raw(string(v))
	default:
		b, err := json.Marshal(v)
		if err != nil {
			return false
		}
		w.buf = append(w.buf, b...)
	}
	return true
}
