package types

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"math"
	"strconv"
	"strings"
	"unicode/utf8"
)

// fitsList reports whether a list can have elements of the type id.
func (id ID) fitsList() bool {
	return id >= String && id <= Geo || id == Binary || id > List && id.Valid()
}

// NewList returns a value of type List. Its elements cannot be lists, vectors, bigfloats, passwords or uids.
func NewList(elements []Value) (Value, error) {
	var b, element []byte
	for _, e := range elements {
		if e.typ == Default {
			e.typ = String
		}
		if e.typ == Float && math.IsNaN(e.Float()) { // lists are compared by their bytes, and the text NaN has only one form
			e = OfFloat(math.NaN())
		}
		if !e.typ.fitsList() {
			return Value{}, fmt.Errorf("a list cannot contain a value of type %s", e.typ)
		}
		if e.typ == String && !utf8.ValidString(e.Str()) {
			return Value{}, fmt.Errorf("a list cannot contain the text %q, which is not UTF-8", clip(e.Str()))
		}
		element = AppendBinary(element[:0], e)
		b = append(binary.AppendUvarint(append(b, byte(e.typ)), uint64(len(element))), element...)
	}
	return ofText(List, string(b)), nil
}

// Elements visits the elements of a List, or the components of a Vector as floats. Other values have none.
func (v Value) Elements() iter.Seq[Value] {
	return func(yield func(Value) bool) {
		if v.typ == List {
			_ = walkList(v.encoded(), yield) // checked when v was made
		}
		for _, f := range v.Vector() {
			if !yield(OfFloat(float64(f))) {
				return
			}
		}
	}
}

func walkList(b []byte, yield func(Value) bool) error {
	for len(b) > 0 {
		id := ID(b[0])
		size, n := binary.Uvarint(b[1:])
		if !id.fitsList() || n <= 0 || size > uint64(len(b)-1-n) {
			return errors.New("invalid element")
		}
		b = b[1+n:]
		e, err := decode(id, b[:size])
		if err != nil || !yield(e) {
			return err
		}
		b = b[size:]
	}
	return nil
}

func appendList(dst []byte, v Value, appendElement func([]byte, Value) []byte) []byte {
	dst = append(dst, '[')
	start := len(dst)
	for e := range v.Elements() {
		if len(dst) > start {
			dst = append(dst, ',')
		}
		dst = appendElement(dst, e)
	}
	return append(dst, ']')
}

func appendJSONOrNull(dst []byte, v Value) []byte {
	dst, shown := AppendJSON(dst, v)
	if !shown {
		return append(dst, "null"...)
	}
	return dst
}

// AppendTypedJSON appends v as JSON that shows its type, so that ParseTypedJSON returns the same value. Strings, ints, bools and finite
// floats are plain, the last with a point or an exponent. Other values are objects such as {"@type":"date","@value":"2024-02-29"}.
func AppendTypedJSON(dst []byte, v Value) []byte {
	switch {
	case v.typ == Float && !math.IsNaN(v.Float()) && !math.IsInf(v.Float(), 0):
		start := len(dst)
		if dst = strconv.AppendFloat(dst, v.Float(), 'g', -1, 64); !bytes.ContainsAny(dst[start:], ".e") {
			dst = append(dst, ".0"...)
		}
		return dst
	case v.typ.IsString() || v.typ == Int || v.typ == Bool:
		return appendJSONOrNull(dst, v)
	}
	dst = append(append(append(dst, `{"@type":"`...), v.typ.String()...), `","@value":`...)
	if v.typ == List {
		return append(AppendText(dst, v), '}')
	}
	return append(AppendQuoted(dst, v.Text()), '}')
}

// ParseTypedJSON returns the value for a result of AppendTypedJSON.
func ParseTypedJSON(b []byte) (Value, error) { return parseTypedJSON(bytes.TrimSpace(b), true) }

func parseTypedJSON(b []byte, mayBeList bool) (Value, error) {
	switch text := string(b); {
	case text == "true" || text == "false":
		return OfBool(text == "true"), nil
	case strings.HasPrefix(text, `"`):
		err := json.Unmarshal(b, &text)
		return OfString(text), err
	case text == "" || text == "null" || text[0] == '[':
		return Value{}, fmt.Errorf("expected a string, number, bool, or object with @type and @value, but got %q", clip(text))
	case text[0] != '{' && strings.ContainsAny(text, ".eE"):
		return Parse(text, Float)
	case text[0] != '{':
		return Parse(text, Int)
	}
	var typed map[string]json.RawMessage
	var name, text string
	if json.Unmarshal(b, &typed) != nil || len(typed) != 2 || json.Unmarshal(typed["@type"], &name) != nil {
		return Value{}, fmt.Errorf("expected an object with only @type and @value, but got %s", clip(string(b)))
	}
	if mayBeList && name == List.String() {
		return parseList(string(typed["@value"]))
	}
	if json.Unmarshal(typed["@value"], &text) != nil || name == List.String() {
		return Value{}, fmt.Errorf("@value must be a string, and lists cannot be nested: %s", clip(string(b)))
	}
	return ParseNamed(text, name)
}

func parseList(text string) (Value, error) {
	var parts []json.RawMessage
	if err := json.Unmarshal([]byte(text), &parts); err != nil || parts == nil {
		return Value{}, fmt.Errorf("%q is not a list: write an array of JSON", clip(text))
	}
	elements := make([]Value, len(parts))
	for i, part := range parts {
		var err error
		if elements[i], err = parseTypedJSON(part, false); err != nil {
			return Value{}, fmt.Errorf("element %d of the list: %w", i, err)
		}
	}
	return NewList(elements)
}

// listToVector converts a list of numbers.
func listToVector(v Value) (Value, error) {
	var vector []float32
	for e := range v.Elements() {
		f, err := Convert(e, Float)
		if err != nil || e.typ != Int && e.typ != Float {
			return Value{}, fmt.Errorf("cannot convert a list with a value of type %s to a vector", e.typ)
		}
		vector = append(vector, float32(f.Float()))
	}
	if len(vector) == 0 {
		return Value{}, errors.New("cannot convert the empty list [] to a vector")
	}
	if len(vector) > MaxVector || !finite(vector) {
		return Value{}, fmt.Errorf("a vector has at most %d components, which are finite in 32 bits", MaxVector)
	}
	return OfVector(vector), nil
}

// VectorIn returns the components of a vector, or of a list that can be converted to one. It returns nil for other values.
func VectorIn(v Value) []float32 {
	if v.typ == List {
		v, _ = listToVector(v) // the zero Value has no components
	}
	if len(v.Vector()) == 0 {
		return nil
	}
	return v.Vector()
}
