package types

import (
	"encoding/base64"
	"encoding/json"
	"math"
	"strconv"
	"unicode/utf8"
)

// AppendText appends v as text. Parse accepts the text of stored values, except for passwords. Floats have the format %G
// (docs/dql-facts.md, fact 95). The text of a password is its hash and must not be sent to clients.
func AppendText(dst []byte, v Value) []byte {
	switch v.typ {
	case Int:
		return strconv.AppendInt(dst, v.Int(), 10)
	case Float:
		return strconv.AppendFloat(dst, v.Float(), 'G', -1, 64)
	case Bool:
		return strconv.AppendBool(dst, v.Bool())
	case UID:
		return strconv.AppendUint(append(dst, '0', 'x'), v.num, 16)
	case DateTime:
		return appendTime(dst, v.Time())
	case Geo:
		return appendGeoJSON(dst, v.Geom())
	case BigFloat:
		return appendBigFloat(dst, v.BigFloat())
	case Vector:
		return appendVector(dst, v.Vector(), 'g')
	case Binary:
		return base64.StdEncoding.AppendEncode(dst, []byte(v.Str()))
	default:
		if v.typ.NeedsAny() {
			return appendEncodedText(dst, v)
		}
		return append(dst, v.Str()...)
	}
}

// String returns the type and text of v for logs. It omits the text of passwords.
func (v Value) String() string {
	if v.typ == Password {
		return v.typ.String()
	}
	return v.typ.String() + ":" + v.Text()
}

// Text returns the result of AppendText as a string.
func (v Value) Text() string {
	if v.typ.Textual() && v.typ != Binary {
		return v.Str()
	}
	var buf [64]byte
	return string(AppendText(buf[:0], v))
}

// AppendJSON appends v as JSON. It appends nothing and returns false for values that responses omit: passwords, and numbers and
// vectors that are not finite (docs/dql-facts.md, facts 10 to 15).
func AppendJSON(dst []byte, v Value) (out []byte, shown bool) {
	switch v.typ {
	case Float:
		f := v.Float()
		if math.IsNaN(f) || math.IsInf(f, 0) {
			return dst, false
		}
		return strconv.AppendFloat(dst, f, 'g', -1, 64), true
	case Password:
		return dst, false
	case BigFloat:
		if f := v.BigFloat(); f != nil && checkBigFloat(f) != nil {
			return dst, false
		}
		return appendBigFloat(dst, v.BigFloat()), true
	case Vector:
		if !finite(v.Vector()) {
			return dst, false
		}
		return appendVector(dst, v.Vector(), 'E'), true
	case Int, Bool, Geo:
		return AppendText(dst, v), true
	case List:
		return appendList(dst, v, appendJSONOrNull), true
	case Date, LocalTime, Time, LocalDateTime, ZonedDateTime, Duration, Point:
		return AppendQuoted(dst, v.Text()), true
	case UID, DateTime, Binary:
		dst = append(dst, '"')
		return append(AppendText(dst, v), '"'), true
	default:
		return AppendQuoted(dst, v.Str()), true
	}
}

// AppendQuoted appends s as a JSON string with the HTML escapes of Go: <, >, &, U+2028, U+2029 and control characters are
// escaped, and invalid UTF-8 is replaced (docs/dql-facts.md, fact 10).
func AppendQuoted(dst []byte, s string) []byte {
	dst = append(dst, '"')
	start := 0
	for i := 0; i < len(s); {
		c := s[i]
		if c >= utf8.RuneSelf {
			r, size := utf8.DecodeRuneInString(s[i:])
			if r == utf8.RuneError && size == 1 || r == '\u2028' || r == '\u2029' {
				dst = append(dst, s[start:i]...)
				dst = appendEscapedRune(dst, r)
				start = i + size
			}
			i += size
			continue
		}
		if esc := asciiEscapes[c]; esc != 0 {
			dst = append(dst, s[start:i]...)
			if esc == 'u' {
				dst = append(dst, `\u00`...)
				dst = append(dst, hexDigits[c>>4], hexDigits[c&15])
			} else {
				dst = append(dst, '\\', esc)
			}
			start = i + 1
		}
		i++
	}
	dst = append(dst, s[start:]...)
	return append(dst, '"')
}

const hexDigits = "0123456789abcdef"

// asciiEscapes contains the results of asciiEscape for all ASCII characters. A table is faster than a call for each character of a
// response.
var asciiEscapes = func() (table [utf8.RuneSelf]byte) {
	for c := range table {
		table[c] = asciiEscape(byte(c))
	}
	return table
}()

// asciiEscape returns 0 if c needs no escape, 'u' if it needs \u00xx, and otherwise the letter after the backslash.
func asciiEscape(c byte) byte {
	switch {
	case c == '"' || c == '\\':
		return c
	case c == '<' || c == '>' || c == '&':
		return 'u'
	case c >= ' ':
		return 0
	}
	switch c {
	case '\b':
		return 'b'
	case '\f':
		return 'f'
	case '\n':
		return 'n'
	case '\r':
		return 'r'
	case '\t':
		return 't'
	}
	return 'u'
}

func appendEscapedRune(dst []byte, r rune) []byte {
	switch r {
	case '\u2028':
		return append(dst, `\u2028`...)
	case '\u2029':
		return append(dst, `\u2029`...)
	}
	return append(dst, `\ufffd`...)
}

// MarshalJSON encodes values for logs and debug output. Values that AppendJSON omits become null.
func (v Value) MarshalJSON() ([]byte, error) {
	if b, shown := AppendJSON(nil, v); shown {
		return b, nil
	}
	return []byte("null"), nil
}

var _ json.Marshaler = Value{}
