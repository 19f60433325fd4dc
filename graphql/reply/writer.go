package reply

import (
	"fmt"
	"strconv"

	"github.com/vektah/gqlparser/v2/ast"
	"github.com/vektah/gqlparser/v2/gqlerror"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/graphql/compile"
	"dragg/graphql/request"
	"dragg/internal/fault"
)

// Options limits a response.
type Options struct {
	// MaxBytes is the maximum length of the data.
	MaxBytes int
	// ReserveBytes is called whenever the data needs more memory; it may be nil.
	ReserveBytes func(bytes int) error
}

// Writer writes the data of one response.
type Writer struct {
	Operation *request.Operation
	Options   Options
	// Remote returns the value of a custom field of a node, its error, or both. It is nil if the operation has no such field.
	Remote func(f *compile.Field, uid graph.UID) (any, error)
	// Errors contains the errors of fields.
	Errors gqlerror.List
	// Failure is the reason why the response is incomplete; nil if it is complete.
	Failure error

	buf      []byte
	reserved int
	path     []pathElement
	selected map[selection][]request.Selected
	visited  int
	// isFetching is set while the value of a custom field is written.
	isFetching bool
}

// pathElement is a key or, if the key is empty, an index.
type pathElement struct {
	key   string
	index int
}

// selection identifies the selection sets of a field for a type.
type selection struct {
	field    *ast.Field
	joined   int
	typeName string
}

// Bytes returns the written data.
func (w *Writer) Bytes() []byte { return w.buf }

func (w *Writer) push(key string) { w.path = append(w.path, pathElement{key: key}) }

func (w *Writer) pushIndex(i int) { w.path = append(w.path, pathElement{index: i}) }

func (w *Writer) pop() { w.path = w.path[:len(w.path)-1] }

// Fail records an error of the current field.
func (w *Writer) Fail(f *ast.Field, err error) {
	if len(w.Errors) >= w.Operation.Limits.Errors {
		return
	}
	e := &gqlerror.Error{Message: fault.Truncate(err.Error())}
	for _, p := range w.path {
		if p.key == "" {
			e.Path = append(e.Path, ast.PathIndex(p.index))
		} else {
			e.Path = append(e.Path, ast.PathName(p.key))
		}
	}
	if f != nil && f.Position != nil {
		e.Locations = []gqlerror.Location{{Line: f.Position.Line, Column: f.Position.Column}}
	}
	w.Errors = append(w.Errors, e)
}

// separate appends a comma, except after an opening bracket.
func (w *Writer) separate() {
	if n := len(w.buf); n > 0 && w.buf[n-1] != '{' && w.buf[n-1] != '[' {
		w.buf = append(w.buf, ',')
	}
}

func (w *Writer) key(k string) {
	w.separate()
	w.buf = append(types.AppendQuoted(w.buf, k), ':')
}

func (w *Writer) raw(text string) { w.buf = append(w.buf, text...) }

func (w *Writer) null() { w.buf = append(w.buf, "null"...) }

func (w *Writer) uid(u uint64) {
	w.buf = append(w.buf, `"0x`...)
	w.buf = append(strconv.AppendUint(w.buf, u, 16), '"')
}

// checkSize sets Failure if the response is too large.
func (w *Writer) checkSize() bool {
	switch {
	case w.Failure != nil:
		return false
	case w.Options.MaxBytes > 0 && len(w.buf) > w.Options.MaxBytes:
		w.Failure = fault.Limit(w.Options.MaxBytes, "the response is larger than the limit of %d bytes")
	case w.Options.ReserveBytes != nil && cap(w.buf) != w.reserved:
		w.reserved = cap(w.buf)
		w.Failure = w.Options.ReserveBytes(w.reserved)
	}
	return w.Failure == nil
}

// field writes a field of an object. write appends the value, and returns false if it is null. If the field must not be null, field
// then returns false, and its object also becomes null.
func (w *Writer) field(key string, f *ast.Field, write func() bool) bool {
	start := len(w.buf)
	w.key(key)
	value := len(w.buf)
	w.push(key)
	defer w.pop()
	before := len(w.Errors)
	if write() {
		return true
	}
	if !f.Definition.Type.NonNull {
		w.buf = w.buf[:value]
		w.null()
		return true
	}
	w.buf = w.buf[:start]
	if len(w.Errors) == before {
		w.Fail(f, fmt.Errorf("%s has no value, but must not be null", f.Name))
	}
	return false
}

// Data writes the object at the root of the response. It returns false if data is null.
func (w *Writer) Data(write func() bool) bool {
	w.buf = append(w.buf, '{')
	if !write() {
		w.buf = append(w.buf[:0], "null"...)
		return false
	}
	w.buf = append(w.buf, '}')
	return true
}

// Failed writes a root field without a value.
func (w *Writer) Failed(key string, f *ast.Field, err error) bool {
	return w.field(key, f, func() bool {
		if err != nil {
			w.Fail(f, err)
		}
		return false
	})
}

// Object writes a root field that contains an object. write appends the fields of the object, and returns false if the object is
// null.
func (w *Writer) Object(s request.Selected, write func() bool) bool {
	return w.field(s.Key, s.Field(), func() bool {
		w.buf = append(w.buf, '{')
		if !write() {
			return false
		}
		w.buf = append(w.buf, '}')
		return true
	})
}

// Mark is a position in the response.
type Mark struct{ bytes, errors int }

// Mark returns the current position.
func (w *Writer) Mark() Mark { return Mark{len(w.buf), len(w.Errors)} }

// Reset removes everything that was written after a position.
func (w *Writer) Reset(m Mark) {
	w.buf, w.Errors, w.Failure = w.buf[:m.bytes], w.Errors[:m.errors], nil
}
