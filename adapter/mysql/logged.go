package mysql

import (
	"compress/flate"
	"encoding/json"
	"fmt"
	"io"
	"net/netip"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	protocol "github.com/go-mysql-org/go-mysql/mysql"
	"github.com/google/uuid"

	"dragg/adapter"
)

// logTypes has the types that the binary log uses for a type of column, apart from those of strings.
var logTypes = map[string][]byte{
	"tinyint": {protocol.MYSQL_TYPE_TINY}, "smallint": {protocol.MYSQL_TYPE_SHORT}, "mediumint": {protocol.MYSQL_TYPE_INT24},
	"int": {protocol.MYSQL_TYPE_LONG}, "bigint": {protocol.MYSQL_TYPE_LONGLONG}, "year": {protocol.MYSQL_TYPE_YEAR},
	"bit": {protocol.MYSQL_TYPE_BIT}, "float": {protocol.MYSQL_TYPE_FLOAT}, "double": {protocol.MYSQL_TYPE_DOUBLE},
	"decimal": {protocol.MYSQL_TYPE_NEWDECIMAL}, "date": {protocol.MYSQL_TYPE_DATE}, "json": {protocol.MYSQL_TYPE_JSON},
	"time":      {protocol.MYSQL_TYPE_TIME2, protocol.MYSQL_TYPE_TIME},
	"datetime":  {protocol.MYSQL_TYPE_DATETIME2, protocol.MYSQL_TYPE_DATETIME},
	"timestamp": {protocol.MYSQL_TYPE_TIMESTAMP2, protocol.MYSQL_TYPE_TIMESTAMP},
}

var stringTypes = []byte{
	protocol.MYSQL_TYPE_VARCHAR, protocol.MYSQL_TYPE_STRING, protocol.MYSQL_TYPE_BLOB, protocol.MYSQL_TYPE_GEOMETRY,
	protocol.MYSQL_TYPE_VECTOR, protocol.MYSQL_TYPE_VAR_STRING,
}

// fits reports whether the column can have a type of the binary log.
func (c *column) fits(typ byte) bool {
	if types, ok := logTypes[c.typ]; ok {
		return slices.Contains(types, typ)
	}
	return slices.Contains(stringTypes, typ)
}

// logged returns a value of the binary log with the same text as queried. It returns false if the log does not determine the text.
func (c *column) logged(v any) (_ adapter.Value, ok bool) {
	var text string
	switch v := v.(type) {
	case nil:
		return adapter.Value{Null: true}, true
	case []byte:
		text, ok = c.loggedString(string(v))
	case string:
		text, ok = c.loggedString(strings.Clone(v)) // v keeps the whole event in memory
	case float32, float64:
		text, ok = fmt.Sprint(v), true
	case int, int8, int16, int32, int64:
		text, ok = c.loggedNumber(reflect.ValueOf(v).Int())
	} // a partial update of a document has another type
	return adapter.Value{Text: text}, ok
}

func (c *column) loggedNumber(n int64) (string, bool) {
	switch {
	case c.kind == choice:
		return c.loggedWords(n)
	case c.maxValue > 0: // the log does not contain that the column is unsigned
		return c.text(strconv.FormatUint(uint64(n)&c.maxValue, 10)), true
	}
	return c.text(strconv.FormatInt(n, 10)), c.kind == integer
}

// loggedWords returns the text of an enum with the number n, or of a set with the bits n.
func (c *column) loggedWords(n int64) (string, bool) {
	text, ok := "", n <= int64(len(c.words))
	if c.typ == "set" {
		ok = uint64(n)>>len(c.words) == 0
		for i, word := range c.words {
			if n>>i&1 == 1 && text != "" {
				text += "," + word
			} else if n>>i&1 == 1 {
				text = word
			}
		}
	} else if ok && n > 0 {
		text = c.words[n-1]
	}
	// information_schema shows ? for characters above U+FFFF, and does not show bytes as they are.
	return text, ok && c.charset.name != "binary" && (c.charset.maxRune < utf8.MaxRune || !strings.Contains(text, "?"))
}

func (c *column) loggedString(s string) (_ string, ok bool) {
	if c.isCompressed {
		if s, ok = uncompress(s); !ok {
			return "", false
		}
	}
	if c.kind == octets || c.kind == identifier {
		s += strings.Repeat("\x00", max(c.size-len(s), 0)) // the log omits zeros at the end
	}
	switch {
	case c.kind == document:
		return documentText(s)
	case c.typ == "uuid":
		id, err := uuid.FromBytes([]byte(s))
		return id.String(), err == nil
	case c.kind == identifier:
		ip, ok := netip.AddrFromSlice([]byte(s))
		return ip.String(), ok
	}
	return c.text(s), c.kind != choice
}

// uncompress returns the value of a compressed column of MariaDB. Its first byte is 0 if the rest is not compressed. Otherwise, the bits
// 0 to 2 are the size of the length that follows, and bit 3 is set if the data has no header of zlib.
func uncompress(s string) (string, bool) {
	if s == "" || s[0] == 0 {
		return s[min(len(s), 1):], true
	}
	start := 1 + int(s[0]&7)
	if s[0]&8 == 0 {
		start += 2
	}
	out, err := io.ReadAll(flate.NewReader(strings.NewReader(s[min(start, len(s)):])))
	return string(out), err == nil
}

// documentText returns compact JSON with the spaces and escapes of MySQL.
func documentText(s string) (string, bool) {
	if s == "" || strings.Contains(s, `"base64:type`) { // the server breaks the lines of such a binary value
		return "", false
	}
	out := make([]byte, 0, len(s)+len(s)/4)
	for inString := false; len(s) > 0; {
		size := 1
		switch b := s[0]; {
		case b == '\\':
			if size = min(2, len(s)); strings.HasPrefix(s, `\u`) {
				size = min(6, len(s))
			}
			out = appendEscape(out, s[:size])
		case !inString && (b == ',' || b == ':'):
			out = append(out, b, ' ')
		default:
			inString = inString != (b == '"')
			out = append(out, b)
		}
		s = s[size:]
	}
	return string(out), true
}

// appendEscape appends an escape of JSON, or its character if MySQL does not escape it.
func appendEscape(out []byte, escape string) []byte {
	var text string
	if json.Unmarshal([]byte(`"`+escape+`"`), &text) != nil || strings.ContainsAny(text, `"\`) || text < " " {
		return append(out, escape...)
	}
	return append(out, text...)
}
