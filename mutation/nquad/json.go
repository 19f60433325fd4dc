package nquad

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"dragg/graph/types"
)

// JSONError is an error in a JSON mutation, with its position.
type JSONError struct {
	Line, Column int   // starting at 1; Column counts bytes
	Err          error // the error without the position
}

// Error returns the message with the position.
func (e *JSONError) Error() string {
	return fmt.Sprintf("line %d column %d: %v", e.Line, e.Column, e.Err)
}

// Position returns the line and column of the error.
func (e *JSONError) Position() (line, column int) { return e.Line, e.Column }

// Unwrap returns the error without the position.
func (e *JSONError) Unwrap() error { return e.Err }

// offsetError is an error at a byte offset of the text.
type offsetError struct {
	offset int
	err    error
}

// Error returns the message without the offset.
func (e *offsetError) Error() string { return e.err.Error() }

// Unwrap returns the error without the offset.
func (e *offsetError) Unwrap() error { return e.err }

// withOffset adds an offset to err, unless it already has one.
func withOffset(offset int, err error) error {
	if placed := (*offsetError)(nil); err == nil || errors.As(err, &placed) {
		return err
	}
	return &offsetError{offset: offset, err: err}
}

// withPosition converts the offset of an error to a line and column.
func withPosition(text []byte, err error) error {
	e := (*offsetError)(nil)
	if !errors.As(err, &e) {
		return err
	}
	before := text[:min(e.offset, len(text))]
	return &JSONError{
		Line: bytes.Count(before, []byte{'\n'}) + 1, Column: len(before) - bytes.LastIndexByte(before, '\n'), Err: e.err,
	}
}

// ReadJSON parses a JSON mutation that sets data: an object or an array of objects. It calls newBlank for the name of a new
// blank node for every object without a uid. An error with a position is a *JSONError.
func ReadJSON(text []byte, newBlank func() string) ([]Quad, error) {
	return readJSON(text, &jsonReader{newBlank: newBlank})
}

// ReadJSONFile is like ReadJSON for data that is loaded without a query. It reads values such as "val(v)" and "uid(v)" as text, not as
// variables.
func ReadJSONFile(text []byte, newBlank func() string) ([]Quad, error) {
	return readJSON(text, &jsonReader{newBlank: newBlank, textOnly: true})
}

// ReadJSONDelete parses a JSON mutation that deletes data (docs/dql-facts.md, facts 100 and 104).
func ReadJSONDelete(text []byte) ([]Quad, error) {
	return readJSON(text, &jsonReader{deletes: true})
}

var errRoot = errors.New("only array of map allowed at root")

func readJSON(text []byte, r *jsonReader) ([]Quad, error) {
	tree, err := readTree(text)
	if err != nil {
		return nil, withPosition(text, err)
	}
	list, ok := tree.([]any)
	if !ok {
		list = []any{tree}
	}
	for _, v := range list {
		o, ok := v.(*jsonObject)
		if !ok {
			return nil, errRoot
		}
		if _, err := r.node(o, ""); err != nil {
			return nil, withPosition(text, err)
		}
	}
	return r.quads, nil
}

// jsonReader converts objects to statements. In a deletion, a missing uid is an error and an empty value is a wildcard.
type jsonReader struct {
	deletes  bool
	textOnly bool // reads strings as text, even if they have the form of a variable
	newBlank func() string
	quads    []Quad
}

// node converts an object to statements, and returns the Node that identifies it. predicate is the predicate of the edge to the
// object, or "" at the root.
func (r *jsonReader) node(o *jsonObject, predicate string) (Node, error) {
	subject, err := r.identity(o)
	if err != nil {
		return Node{}, withOffset(o.offset, err)
	}
	bare := true
	for i, key := range o.keys {
		bare = bare && key == "uid"
		if name, _, isFacet := strings.Cut(key, "|"); isFacet || key == "uid" {
			if _, hasValue := o.values[name]; r.textOnly && !hasValue && name != predicate && o.values[key] != nil {
				return Node{}, withOffset(o.keysAt[i], fmt.Errorf("%q is a facet of %q, which the object lacks: rename the key", key, name))
			}
			continue
		}
		if err := r.field(subject, o, key); err != nil {
			return Node{}, withOffset(o.keysAt[i], err)
		}
	}
	if r.deletes && bare && predicate == "" {
		r.quads = append(r.quads, Quad{
			Subject: subject, Predicate: "*", StarPredicate: true, Object: Node{Kind: Star}, Origin: FromObject,
		})
	}
	return subject, nil
}

var errNoUID = errors.New("UID must be present and non-zero while deleting edges")

// identity returns the Node for the uid of an object. If the uid is missing, null, "" or zero, it returns a new blank node, or an
// error in a deletion.
func (r *jsonReader) identity(o *jsonObject) (Node, error) {
	n := Node{}
	switch v := o.values["uid"].(type) {
	case nil:
	case string:
		if n = nodeOfText(v); v == "*" && r.deletes {
			n = Node{Kind: Star}
		}
	case json.Number:
		n = Node{Named, v.String()}
	default:
		return Node{}, fmt.Errorf("uid must be a string or a number, found %s", kindOf(v))
	}
	if n.Kind == Named {
		if u, err := strconv.ParseUint(n.Name, 0, 64); err == nil && u == 0 || n.Name == "" {
			n = Node{}
		}
	}
	switch {
	case n.Kind != Absent:
		return n, nil
	case r.deletes:
		return Node{}, errNoUID
	}
	return Node{Blank, r.newBlank()}, nil
}

// nodeOfText parses "0x1", "_:name" or "uid(v)".
func nodeOfText(text string) Node {
	if name, ok := strings.CutPrefix(text, "_:"); ok {
		return Node{Blank, name}
	}
	if name, ok := variableIn(text, "uid"); ok {
		return Node{Variable, name}
	}
	return Node{Named, text}
}

// variableIn returns v for the text "uid(v)" or "val(v)", which may contain blanks.
func variableIn(text, function string) (string, bool) {
	inner, ok := strings.CutPrefix(strings.TrimSpace(text), function)
	inner = strings.TrimSpace(inner)
	if !ok || !strings.HasPrefix(inner, "(") || !strings.HasSuffix(inner, ")") {
		return "", false
	}
	name := strings.TrimSpace(inner[1 : len(inner)-1])
	return name, name != "" && !strings.ContainsAny(name, " \t()")
}

// field converts one key of an object, with its facets.
func (r *jsonReader) field(subject Node, o *jsonObject, key string) error {
	q := Quad{Subject: subject, Predicate: key, StarPredicate: key == "*" && subject.Kind == Star, Origin: FromObject}
	if name, lang, tagged := strings.Cut(key, "@"); tagged {
		if !isLang(lang) {
			return fmt.Errorf("key error: %q is not a predicate with a language tag", key)
		}
		q.Predicate, q.Lang = name, lang
	}
	v := o.values[key]
	if r.textOnly {
		moveFacets(o, key)
	}
	switch v := v.(type) {
	case []any:
		return r.list(q, o, key, v)
	case *jsonObject:
		if len(v.keys) == 0 {
			return nil // clients write an empty object for an unset value, such as a location without coordinates
		}
	}
	if !isNode(v) { // the facets of an edge are in the nested object
		if err := r.readFacets(&q, o, key); err != nil {
			return err
		}
	}
	return r.value(q, key, v)
}

// moveFacets moves the facets of a single edge or element to the place where mutations have them. Files also have them next to the key.
func moveFacets(o *jsonObject, key string) {
	one := o.values[key]
	list, isList := one.([]any)
	if isList && len(list) == 1 {
		one = list[0]
	} else if !isNode(one) {
		return
	}
	for _, i := range o.facets[key] {
		k := o.keys[i]
		v := o.values[k]
		if _, isMap := v.(*jsonObject); isMap || v == nil {
			continue
		}
		to, name := &jsonObject{values: map[string]any{}}, "0"
		if o.values[k] = to; isNode(one) {
			to, name, o.values[k] = one.(*jsonObject), k, nil
		}
		if to.put(name, o.keysAt[i], v); o.escaped[k] {
			to.markEscaped(name)
		}
	}
}

// isNode reports whether v is a nested graph node.
func isNode(v any) bool {
	o, ok := v.(*jsonObject)
	if !ok {
		return false
	}
	_, isShape := geoText(o)
	return !isShape
}

// list converts the elements of an array, each with the facets at its index.
func (r *jsonReader) list(q Quad, o *jsonObject, key string, list []any) error {
	facets, err := r.listFacets(o, key, list)
	if err != nil {
		return err
	}
	q.Origin, q.ArrayLength = FromArray, int32(len(list))
	for i, v := range list {
		if _, nested := v.([]any); nested {
			return fmt.Errorf("got unsupported type for list: %s", key)
		}
		if v == nil && r.deletes {
			return fmt.Errorf("null is no element of the list %s: remove it, or write null instead of the array to delete all values", key)
		}
		q.Facets, q.FacetVars, q.ArrayIndex = facets[i].values, facets[i].vars, int32(i)
		if err := r.value(q, key, v); err != nil {
			return err
		}
	}
	return nil
}

// value converts one value of a key: a scalar, a nested object or a shape.
func (r *jsonReader) value(q Quad, key string, v any) error {
	if o, ok := v.(*jsonObject); ok {
		if geo, ok := geoText(o); ok {
			g, err := types.Parse(geo, types.Geo)
			if err != nil {
				return fmt.Errorf("%s: %w", key, err)
			}
			q.Value = g
			r.quads = append(r.quads, q)
			return nil
		}
		return r.edge(q, key, o)
	}
	if r.deletes && q.Origin != FromArray && isEmpty(v) {
		q.Object = Node{Kind: Star}
		q.Facets, q.FacetVars = nil, nil
		r.quads = append(r.quads, q)
		return nil
	}
	if v == nil {
		return nil
	}
	if text, ok := v.(string); ok && r.textOnly {
		q.Value = types.OfString(text)
	} else if err := scalar(&q, v); err != nil {
		return fmt.Errorf("unexpected type for val for attr: %s while converting to nquad: %w", key, err)
	}
	n, _ := v.(json.Number)
	if r.textOnly && q.Value.Type() == types.Float && (strings.HasSuffix(n.String(), "0") || strings.ContainsAny(n.String(), "eE")) {
		q.Digits = n.String() // a predicate for texts must tell the version 1.10 from 1.1
	}
	r.quads = append(r.quads, q)
	return nil
}

// edge converts a nested object and the edge to it.
func (r *jsonReader) edge(q Quad, key string, o *jsonObject) error {
	at := len(r.quads)
	r.quads = append(r.quads, Quad{})
	target, err := r.node(o, key)
	if err != nil {
		return err
	}
	q.Object = target
	if err := r.readFacets(&q, o, key); err != nil {
		return err
	}
	r.quads[at] = q
	return nil
}

// isEmpty reports whether v means that all values are deleted (docs/dql-facts.md, fact 104).
func isEmpty(v any) bool {
	switch v := v.(type) {
	case nil:
		return true
	case string:
		return v == ""
	case bool:
		return !v
	case json.Number:
		f, err := v.Float64()
		return err == nil && f == 0 && isFloat(v.String())
	}
	return false
}

// maxShortNumber is the length up to which a float keeps all digits of a number.
const maxShortNumber = 15

// isFloat reports whether a number of JSON needs a float. No int is -0.
func isFloat(number string) bool { return strings.ContainsAny(number, ".eE") || number == "-0" }

// scalar sets the value of a statement (docs/dql-facts.md, fact 103). Strings remain strings; the schema determines their
// conversion.
func scalar(q *Quad, v any) error {
	switch v := v.(type) {
	case string:
		if name, ok := variableIn(v, "val"); ok {
			q.ValueOf = name
			return nil
		}
		if name, ok := variableIn(v, "uid"); ok {
			q.Object = Node{Variable, name}
			return nil
		}
		q.Value = types.OfString(v)
	case types.Value:
		q.Value = v
	case bool:
		q.Value = types.OfBool(v)
	case json.Number:
		n, ok := number(v.String())
		if !ok && !isFloat(v.String()) { // JavaScript writes floats below 1e21 without a point or an exponent
			n, ok = number(v.String() + ".0")
			ok = ok && types.IsLossless(types.OfString(v.String()), n)
		}
		if !ok {
			return fmt.Errorf("%s is out of the range of 64-bit numbers; larger ones can be given as text", v)
		}
		if q.Value = n; n.Type() == types.Float && len(v) > maxShortNumber {
			q.Digits = v.String()
		}
	default:
		return fmt.Errorf("%s is not a value", kindOf(v))
	}
	return nil
}

func number(text string) (types.Value, bool) {
	if isFloat(text) {
		f, err := strconv.ParseFloat(text, 64)
		return types.OfFloat(f), err == nil
	}
	i, err := strconv.ParseInt(text, 10, 64)
	return types.OfInt(i), err == nil
}

// geoText returns the GeoJSON of an object whose only keys are type and coordinates (docs/dql-facts.md, fact 105).
func geoText(o *jsonObject) (string, bool) {
	if len(o.keys) != 2 {
		return "", false
	}
	kind, ok := o.values["type"].(string)
	list, ok2 := o.values["coordinates"].([]any)
	if !ok || !ok2 {
		return "", false
	}
	b, err := json.Marshal(map[string]any{"type": kind, "coordinates": list})
	if err != nil {
		return "", false
	}
	return string(b), true
}

func kindOf(v any) string {
	switch v.(type) {
	case nil:
		return "null"
	case bool:
		return "a boolean"
	case string:
		return "a string"
	case json.Number:
		return "a number"
	case types.Value:
		return "a value with @type"
	case []any:
		return "an array"
	}
	return "an object"
}
