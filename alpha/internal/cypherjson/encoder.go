package cypherjson

import (
	"context"
	"encoding/base64"
	"math"
	"strconv"
	"unicode/utf8"

	"dragg/alpha/internal/cypher/value"
	"dragg/internal/fault"
)

// Encoder writes the result of a statement as {"columns": […], "rows": [[…], …]}. It implements cypher.Output.
type Encoder struct {
	// MaxBytes is the maximum length of the text.
	MaxBytes int
	// Reserve receives the total memory that the text may need, before a large text grows.
	Reserve func(bytes int) error

	buf     []byte
	allowed int // length up to which buf may grow without a further check
	rows    int
	err     error
}

// firstCheck is the length of a text that is too short to be counted.
const firstCheck = 32 << 10

// Columns implements cypher.Output.
func (e *Encoder) Columns(names []string) error {
	e.buf, e.rows, e.allowed = e.buf[:0], 0, max(e.allowed, min(firstCheck, e.MaxBytes))
	e.raw(`{"columns":`)
	e.strings(names)
	e.raw(`,"rows":[`)
	return e.err
}

// Hold implements cypher.Output. The text is passed on only by Finish.
func (e *Encoder) Hold() error {
	e.buf, e.err = e.buf[:0], nil
	return nil
}

// Row implements cypher.Output.
func (e *Encoder) Row(_ context.Context, values []value.Value) error {
	e.comma(e.rows)
	e.rows++
	e.list(values, 0, 1)
	return e.err
}

// Finish returns the text. It fails only if an earlier call has failed, because the statement may have committed.
func (e *Encoder) Finish() ([]byte, error) {
	if len(e.buf) == 0 && e.err == nil {
		e.buf = append(e.buf, `{"columns":[],"rows":[`...)
	}
	return append(e.buf, "]}"...), e.err
}

// fits reports whether the text may grow by so many bytes. If not, it sets e.err.
func (e *Encoder) fits(bytes int) bool {
	switch size := len(e.buf) + bytes; {
	case e.err != nil || size <= e.allowed:
	case size > e.MaxBytes:
		e.err = fault.Limit(e.MaxBytes, "the response is larger than the limit of %d bytes: return fewer rows with LIMIT, or fewer values")
	default:
		e.allowed = min(size+size/4, e.MaxBytes)
		e.err = e.Reserve(2 * e.allowed) // the text is copied when it grows, and when it is sent
	}
	return e.err == nil
}

func (e *Encoder) raw(text string) {
	if e.fits(len(text)) {
		e.buf = append(e.buf, text...)
	}
}

// comma writes the comma before the i-th element.
func (e *Encoder) comma(i int) {
	if i > 0 {
		e.raw(",")
	}
}

func (e *Encoder) value(v value.Value) {
	switch kind := v.Kind(); kind {
	case value.Null, value.Trail:
		e.raw("null")
	case value.Bool:
		e.raw(strconv.FormatBool(v.IsTrue()))
	case value.Int:
		var digits [20]byte
		e.raw(string(strconv.AppendInt(digits[:0], v.Int(), 10)))
	case value.Float:
		e.float(v.Float())
	case value.String:
		e.string(v.Str())
	case value.List:
		e.list(v.List(), 0, 1)
	case value.Map:
		if _, isAmbiguous := v.Get(typeKey); !isAmbiguous {
			e.entries(v)
			return
		}
		e.raw(`{"$type":"map","value":`)
		e.entries(v)
		e.raw("}")
	case value.Node, value.Relationship:
		e.entity(v)
	case value.Path:
		e.raw(`{"$type":"path","nodes":`)
		e.list(v.List(), 0, 2)
		e.raw(`,"relationships":`)
		e.list(v.List(), 1, 2)
		e.raw("}")
	case value.Point:
		e.point(v.Coordinates())
	case value.Bytes:
		if e.fits(base64.StdEncoding.EncodedLen(len(v.Str()))) {
			e.typed("bytes", base64.StdEncoding.EncodeToString([]byte(v.Str())))
		}
	default:
		e.typed(temporalTypes[kind-value.Date], v.Text())
	}
}

func (e *Encoder) typed(name, text string) {
	e.raw(`{"$type":"` + name + `","value":`)
	e.string(text)
	e.raw("}")
}

func (e *Encoder) float(f float64) {
	size := math.Abs(f)
	if math.IsNaN(f) || math.IsInf(f, 0) {
		e.typed("float", value.OfFloat(f).Text())
		return
	}
	format := byte('f')
	if size != 0 && (size < 1e-6 || size >= 1e15) {
		format = 'e'
	}
	var digits [32]byte
	e.raw(string(strconv.AppendFloat(digits[:0], f, format, -1, 64)))
	if format == 'f' && f == math.Trunc(f) {
		e.raw(".0")
	}
}

// list writes every step-th value, beginning with the one at first. It stops at an error, because a list that contains the same list
// several times at each level can be huge.
func (e *Encoder) list(values []value.Value, first, step int) {
	e.raw("[")
	for i := first; i < len(values) && e.err == nil; i += step {
		e.comma(i - first)
		e.value(values[i])
	}
	e.raw("]")
}

func (e *Encoder) entries(m value.Value) {
	keys, values := m.Entries()
	e.raw("{")
	for i := 0; i < len(keys) && e.err == nil; i++ {
		e.comma(i)
		e.string(keys[i])
		e.raw(":")
		e.value(values[i])
	}
	e.raw("}")
}

func (e *Encoder) entity(v value.Value) {
	if v.Kind() == value.Node {
		e.raw(`{"$type":"node","id":"` + v.ElementID() + `","labels":`)
		e.strings(v.Labels())
	} else {
		start, end := v.Ends()
		e.raw(`{"$type":"relationship","id":`)
		e.string(v.ElementID())
		e.raw(`,"type":`)
		e.string(v.Type())
		e.raw(`,"start":"` + start.String() + `","end":"` + end.String() + `"`)
	}
	e.raw(`,"properties":`)
	e.entries(v.Properties())
	e.raw("}")
}

func (e *Encoder) point(c value.Coordinates) {
	e.raw(`{"$type":"point","srid":` + strconv.Itoa(c.SRID) + `,"x":`)
	e.float(c.X)
	e.raw(`,"y":`)
	e.float(c.Y)
	if c.Is3D() {
		e.raw(`,"z":`)
		e.float(c.Z)
	}
	e.raw("}")
}

func (e *Encoder) strings(texts []string) {
	e.raw("[")
	for i, s := range texts {
		e.comma(i)
		e.string(s)
	}
	e.raw("]")
}

// string writes a string. It escapes all control characters, also those that JSON permits, because terminals execute them.
func (e *Encoder) string(s string) {
	const hex = "0123456789abcdef"
	e.raw(`"`)
	written := 0
	for i, r := range s {
		escape, size := "", 1
		switch {
		case r == '"':
			escape = `\"`
		case r == '\\':
			escape = `\\`
		case r == '\n':
			escape = `\n`
		case r < ' ' || r >= 0x7f && r < 0xa0:
			escape, size = `\u00`+hex[r>>4:][:1]+hex[r&15:][:1], utf8.RuneLen(r)
		case r == utf8.RuneError:
			_, size = utf8.DecodeRuneInString(s[i:])
			escape = `\ufffd`
		default:
			continue
		}
		e.raw(s[written:i])
		e.raw(escape)
		written = i + size
	}
	e.raw(s[written:])
	e.raw(`"`)
}
