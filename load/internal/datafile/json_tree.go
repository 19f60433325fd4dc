package datafile

import (
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"strings"
)

// jsonTree contains the values of a JSON text in the order in which they begin. It keeps repeated keys, accepts the NaN of Python, and
// does not check scalars.
type jsonTree struct {
	text   string
	values []jsonValue
	at     int
}

// jsonValue is the place of a value in the text. keyStart is keyEnd if it is no member of an object.
type jsonValue struct {
	keyStart, keyEnd int32 // with the quotes
	start, end       int32
	next             int32 // index of the first value that is not within this one
}

const (
	// maxJSONDepth is the maximum nesting of JSON, and maxJSONValues the maximum number of the values in a record.
	maxJSONDepth  = 1000
	maxJSONValues = 1_000_000
)

var (
	errInvalidJSON = errors.New("invalid JSON")
	errJSONValues  = fmt.Errorf("the record has more values than the limit of %d: divide it", maxJSONValues)
)

// parseJSON returns the tree of a text. The index of its root is 0.
func parseJSON(text string) (*jsonTree, error) {
	t := &jsonTree{text: text, values: make([]jsonValue, 0, min(len(text)/8+1, 1024))}
	return t, t.parse(0, 0, 0)
}

// peek skips white space, and returns the next byte, or 0 at the end.
func (t *jsonTree) peek() byte {
	for ; t.at < len(t.text); t.at++ {
		if c := t.text[t.at]; c > ' ' {
			return c
		}
	}
	return 0
}

func (t *jsonTree) parse(keyStart, keyEnd, depth int) error {
	c, index := t.peek(), len(t.values)
	if index == maxJSONValues {
		return errJSONValues
	}
	start := t.at
	t.values = append(t.values, jsonValue{keyStart: int32(keyStart), keyEnd: int32(keyEnd), start: int32(start)})
	switch {
	case depth > maxJSONDepth:
		return errInvalidJSON
	case c == '{' || c == '[':
		if err := t.parseChildren(c, depth); err != nil {
			return err
		}
	case c == '"':
		t.skipString()
	default:
		for t.at < len(t.text) && t.text[t.at] > ' ' && t.text[t.at] != ',' && t.text[t.at] != '}' && t.text[t.at] != ']' {
			t.at++
		}
	}
	if t.at == start || t.at > len(t.text) {
		return errInvalidJSON
	}
	t.values[index].end, t.values[index].next = int32(t.at), int32(len(t.values))
	return nil
}

func (t *jsonTree) parseChildren(open byte, depth int) error {
	closing := open + 2 // ] or }
	t.at++
	if t.peek() == closing {
		t.at++
		return nil
	}
	for {
		keyStart, keyEnd := 0, 0
		if open == '{' {
			if t.peek() != '"' {
				return errInvalidJSON
			}
			keyStart = t.at
			t.skipString()
			keyEnd = t.at
			if t.peek() != ':' {
				return errInvalidJSON
			}
			t.at++
		}
		if err := t.parse(keyStart, keyEnd, depth+1); err != nil {
			return err
		}
		c := t.peek()
		t.at++
		if c == closing {
			return nil
		} else if c != ',' {
			return errInvalidJSON
		}
	}
}

// skipString moves behind a string, or beyond the end of the text if the string is not closed.
func (t *jsonTree) skipString() {
	for t.at++; t.at < len(t.text) && t.text[t.at] != '"'; t.at++ {
		if t.text[t.at] == '\\' {
			t.at++
		}
	}
	t.at++
}

// children returns the indexes of the members or elements of a value.
func (t *jsonTree) children(of int) iter.Seq[int] {
	return func(yield func(int) bool) {
		for i := of + 1; i < int(t.values[of].next) && yield(i); {
			i = int(t.values[i].next)
		}
	}
}

// member returns the index of the first member with a key, or -1.
func (t *jsonTree) member(of int, key string) int {
	for i := range t.children(of) {
		if t.key(i) == key {
			return i
		}
	}
	return -1
}

// repeatedKey returns a key that one of the objects has twice.
func (t *jsonTree) repeatedKey() (key string, ok bool) {
	for at := range t.values {
		if t.kind(at) != '{' {
			continue
		}
		seen := map[string]bool{}
		for i := range t.children(at) {
			if key = t.key(i); seen[key] {
				return key, true
			}
			seen[key] = true
		}
	}
	return "", false
}

// raw returns the text of a value, or "" for the index -1.
func (t *jsonTree) raw(i int) string {
	if i < 0 {
		return ""
	}
	return t.text[t.values[i].start:t.values[i].end]
}

// kind returns the first byte of a value, or 0 for the index -1.
func (t *jsonTree) kind(i int) byte {
	if i < 0 {
		return 0
	}
	return t.text[t.values[i].start]
}

func (t *jsonTree) key(i int) string { return unquote(t.text[t.values[i].keyStart:t.values[i].keyEnd]) }

// unquote returns the text of a JSON string. It returns other values unchanged.
func unquote(raw string) string {
	if len(raw) < 2 || raw[0] != '"' {
		return raw
	}
	if !strings.Contains(raw, `\`) {
		return raw[1 : len(raw)-1]
	}
	text := raw
	_ = json.Unmarshal([]byte(raw), &text) // an invalid string stays as it is
	return text
}

func quote(text string) string {
	raw, _ := json.Marshal(text) // each string can be encoded
	return string(raw)
}

// isNoNumber reports whether a value is one of the words that Python writes for floats, although JSON lacks them.
func isNoNumber(raw string) bool { return raw == "NaN" || raw == "Infinity" || raw == "-Infinity" }
