package nquad

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"dragg/graph/types"
)

// maxDepth is the maximum nesting of JSON objects and arrays.
const maxDepth = 1000

// jsonObject is a JSON object with its keys in the order of the text. For a repeated key, it contains the last value.
type jsonObject struct {
	offset int // byte offset of the object
	keys   []string
	keysAt []int          // byte offsets of the keys
	values map[string]any // nil, bool, string, json.Number, types.Value, *jsonObject or []any
	// escaped contains the keys whose value is a string that begins with an escape.
	escaped map[string]bool
	facets  map[string][]int // positions of the keys of the form key|name, by key
}

func (o *jsonObject) put(key string, offset int, v any) {
	if _, ok := o.values[key]; !ok {
		if of, _, isFacet := strings.Cut(key, "|"); isFacet {
			if o.facets == nil {
				o.facets = map[string][]int{}
			}
			o.facets[of] = append(o.facets[of], len(o.keys))
		}
		o.keys, o.keysAt = append(o.keys, key), append(o.keysAt, offset)
	}
	o.values[key] = v
}

func (o *jsonObject) markEscaped(key string) {
	if o.escaped == nil {
		o.escaped = map[string]bool{}
	}
	o.escaped[key] = true
}

// readTree decodes one JSON text to nil, bool, string, json.Number, *jsonObject or []any. An object with only @type and @value
// becomes a types.Value.
func readTree(text []byte) (any, error) {
	if !utf8.Valid(text) {
		return nil, errors.New("the JSON is not valid UTF-8")
	}
	if !json.Valid(text) {
		return nil, findError(text)
	}
	r := treeReader{text: text}
	return r.value(0)
}

var errDepth = fmt.Errorf("invalid JSON: nested deeper than %d", maxDepth)

// findError returns the first error of an invalid text, with the offset of its token.
func findError(text []byte) error {
	d, r := json.NewDecoder(bytes.NewReader(text)), treeReader{text: text}
	d.UseNumber()
	for depth, isComplete := 0, false; ; isComplete = depth == 0 {
		r.at = int(d.InputOffset())
		start := r.skip()
		t, err := d.Token()
		switch r.at = int(d.InputOffset()); {
		case isComplete:
			return &offsetError{offset: start, err: errors.New("invalid JSON: unexpected text after the first value")}
		case err != nil:
			if errors.Is(err, io.EOF) {
				err = io.ErrUnexpectedEOF
			}
			return &offsetError{offset: r.skip(), err: fmt.Errorf("invalid JSON: %w", err)}
		case t == json.Delim('{') || t == json.Delim('['):
			if depth++; depth > maxDepth {
				return &offsetError{offset: r.skip(), err: errDepth}
			}
		case t == json.Delim('}') || t == json.Delim(']'):
			depth--
		}
	}
}

// treeReader decodes a valid JSON text. It is several times faster than the tokens of a json.Decoder.
type treeReader struct {
	text []byte
	at   int
}

// skip moves to the next token, and returns its offset.
func (r *treeReader) skip() int {
	for r.at < len(r.text) && strings.IndexByte(" \t\r\n,:", r.text[r.at]) >= 0 {
		r.at++
	}
	return r.at
}

func (r *treeReader) value(depth int) (any, error) {
	start := r.skip()
	switch c := r.text[start]; c {
	case '"':
		return r.quoted()
	case '[', '{':
		if r.at++; depth >= maxDepth {
			return nil, &offsetError{offset: r.skip(), err: errDepth}
		}
		if c == '[' {
			return r.array(depth + 1)
		}
		return r.object(start, depth+1)
	}
	for r.at < len(r.text) && strings.IndexByte(" \t\r\n,]}", r.text[r.at]) < 0 {
		r.at++
	}
	switch c := r.text[start]; c {
	case 'n':
		return nil, nil // the value null
	case 't', 'f':
		return c == 't', nil
	}
	return json.Number(r.text[start:r.at]), nil
}

func (r *treeReader) quoted() (string, error) {
	start, hasEscapes := r.at, false
	for r.at++; r.text[r.at] != '"'; r.at++ {
		if r.text[r.at] == '\\' {
			r.at, hasEscapes = r.at+1, true
		}
	}
	if r.at++; !hasEscapes {
		return string(r.text[start+1 : r.at-1]), nil
	}
	unescaped := ""
	err := json.Unmarshal(r.text[start:r.at], &unescaped)
	return unescaped, err
}

func (r *treeReader) array(depth int) (any, error) {
	list := []any{}
	for r.text[r.skip()] != ']' {
		v, err := r.value(depth)
		if err != nil {
			return nil, err
		}
		list = append(list, v)
	}
	r.at++
	return list, nil
}

func (r *treeReader) object(offset, depth int) (any, error) {
	o := &jsonObject{offset: offset, values: map[string]any{}}
	for r.text[r.skip()] != '}' {
		keyAt := r.at
		key, err := r.quoted()
		if err != nil {
			return nil, err
		}
		if bytes.HasPrefix(r.text[r.skip():], []byte(`"\u`)) {
			o.markEscaped(key)
		}
		v, err := r.value(depth)
		if err != nil {
			return nil, err
		}
		o.put(key, keyAt, v)
	}
	r.at++
	if len(o.keys) == 2 && o.values["@type"] != nil && o.values["@value"] != nil {
		v, err := types.ParseTypedJSON(r.text[offset:r.at])
		return v, withOffset(offset, err)
	}
	return o, nil
}
