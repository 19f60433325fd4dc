package parquetfile

import (
	"encoding/json"
	"errors"
	"io"

	"github.com/parquet-go/parquet-go"
	"github.com/parquet-go/parquet-go/format"

	"dragg/internal/textfile"
)

// node is a field of the schema.
type node struct {
	name       string
	isRepeated bool
	// definition and repetition are the levels of a value in which the field exists, and of one that begins another of its elements.
	definition, repetition int
	first, last            int // indexes of its leaves
	shape                  shape
	children               []*node
	scalar                 *scalar // nil for a group
}

// shape is the way in which a group is written.
type shape uint8

const (
	asStruct  shape = iota
	asWrapper       // as its only child: the groups of a list or a map
)

func newNode(c *parquet.Column) *node {
	n := &node{name: c.Name(), isRepeated: c.Repeated(), definition: c.MaxDefinitionLevel(), repetition: c.MaxRepetitionLevel()}
	if c.Leaf() {
		n.first, n.last, n.scalar = c.Index(), c.Index(), newScalar(c.Type())
		return n
	}
	for _, child := range c.Columns() {
		n.children = append(n.children, newNode(child))
	}
	only := n.children[0]
	n.first, n.last = only.first, n.children[len(n.children)-1].last
	logical := c.Type().LogicalType()
	if logical == nil || len(n.children) > 1 || !only.isRepeated {
		return n
	}
	// Old programs have no group around the element of a list, and call a struct with one field array or name_tuple.
	_, isList := logical.Value.(*format.ListType)
	n.shape = asWrapper
	if isList && len(only.children) == 1 && only.name != "array" && only.name != n.name+"_tuple" {
		only.shape = asWrapper
	}
	return n
}

// element returns the leaf of a list of scalars, or nil.
func (n *node) element() *node {
	for ; n.shape == asWrapper; n = n.children[0] {
	}
	if n.scalar == nil || n.repetition != 1 {
		return nil
	}
	return n
}

// leaf reads the values of a column chunk.
type leaf struct {
	pages  parquet.Pages
	page   parquet.Page // nil before the first one
	reader parquet.ValueReader
	buffer []parquet.Value
	rest   []parquet.Value
}

// rowReader writes the values of a row group as text. After an error, all values are null.
type rowReader struct {
	leaves                       []leaf
	text                         []byte
	ends                         []int // of the cells in text
	hasNull, hasBinary, hasEmpty bool  // of the current cell
	err                          error
}

// peek returns the next value of a leaf, which is valid until the next call. ok is false at the end.
func (r *rowReader) peek(index int) (v parquet.Value, ok bool) {
	l := &r.leaves[index]
	for len(l.rest) == 0 && r.err == nil {
		if l.page == nil {
			page, err := l.pages.ReadPage()
			if errors.Is(err, io.EOF) {
				return v, false
			} else if r.err = err; err != nil {
				break
			}
			l.page, l.reader = page, page.Values()
			if l.buffer == nil {
				l.buffer = make([]parquet.Value, 64)
			}
		}
		n, err := l.reader.ReadValues(l.buffer)
		l.rest = l.buffer[:n]
		if err != nil && !errors.Is(err, io.EOF) {
			r.err = err
		} else if n == 0 {
			parquet.Release(l.page)
			l.page = nil
		}
	}
	if r.err != nil {
		return v, false
	}
	return l.rest[0], true
}

// next is like peek, but moves on. Each row has a value in each leaf.
func (r *rowReader) next(index int) (v parquet.Value, ok bool) {
	if v, ok = r.peek(index); ok {
		r.leaves[index].rest = r.leaves[index].rest[1:]
	} else if r.err == nil {
		r.err = io.ErrUnexpectedEOF
	}
	return v, ok
}

// scalar writes the next value of a leaf, as JSON or as plain text.
func (r *rowReader) scalar(n *node, isJSON bool) {
	v, ok := r.next(n.first)
	if !ok || v.IsNull() {
		if isJSON {
			r.text = append(r.text, "null"...)
		}
		return
	}
	start := len(r.text)
	r.text = n.scalar.append(r.text, v, &r.hasBinary)
	r.hasEmpty = !isJSON && len(r.text) == start
	if len(r.text) > textfile.MaxRecordBytes {
		r.err = textfile.ErrTooLong
	}
	if last := len(r.text) - 1; isJSON && (n.scalar.isQuoted || r.text[last] == 'N' || r.text[last] == 'f') { // NaN and Inf
		quoted, _ := json.Marshal(string(r.text[start:])) // each string can be encoded
		r.text = append(r.text[:start], quoted...)
	}
}

// field writes the next value of a field as JSON.
func (r *rowReader) field(n *node) {
	if len(r.text) > textfile.MaxRecordBytes {
		r.err = textfile.ErrTooLong
	}
	v, ok := r.peek(n.first)
	switch exists := ok && v.DefinitionLevel() >= n.definition; {
	case !exists:
		for i := n.first; i <= n.last; i++ {
			r.next(i)
		}
		if n.isRepeated {
			r.text = append(r.text, "[]"...)
		} else {
			r.text, r.hasNull = append(r.text, "null"...), true
		}
	case n.isRepeated:
		for separator := byte('['); exists; separator = ',' {
			r.text = append(r.text, separator)
			r.value(n)
			v, ok = r.peek(n.first)
			exists = ok && v.RepetitionLevel() == n.repetition
		}
		r.text = append(r.text, ']')
	default:
		r.value(n)
	}
}

// value writes a field that exists, or one of its elements.
func (r *rowReader) value(n *node) {
	switch {
	case n.scalar != nil:
		r.scalar(n, true)
	case n.shape == asWrapper:
		r.field(n.children[0])
	default:
		for i, child := range n.children {
			name, _ := json.Marshal(child.name) // each string can be encoded
			r.text = append(append(append(r.text, "{,"[min(i, 1)]), name...), ':')
			r.field(child)
		}
		r.text = append(r.text, '}')
	}
}

func (r *rowReader) close() (err error) {
	for _, l := range r.leaves {
		if l.page != nil {
			parquet.Release(l.page)
		}
		err = errors.Join(err, l.pages.Close())
	}
	return err
}
