package mysql

import (
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"math"
	"net/netip"
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	protocol "github.com/go-mysql-org/go-mysql/mysql"

	"dragg/adapter"
)

// kind is a group of column types whose values have the same forms.
type kind int

const (
	characters kind = iota
	integer
	float
	decimal
	moment   // date, datetime and timestamp
	duration // time
	choice   // enum and set
	document // json of MySQL
	octets   // binary strings and geometries
	vector
	identifier // uuid, inet4 and inet6 of MariaDB
)

// column is a column with the details that convert its values.
type column struct {
	adapter.Column
	kind      kind
	typ, full string   // name of the type, without and with its details
	size      int      // bytes of a binary or an identifier, or digits of the fraction of a second
	maxValue  uint64   // of an unsigned integer; otherwise 0
	words     []string // values of an enum, or elements of a set
	charset   *charset
	fallback  string // expression that computes the default, or ""

	isSequence   bool // has AUTO_INCREMENT
	isDescending bool // in the primary key
	isCompressed bool
	isRowEnd     bool // is the end of the time in which a version of the row is valid
	refers       bool // is a part of one of the References
}

var firstNumber = regexp.MustCompile(`^\w+\((\d+)`)

// newColumn returns a column from its description in information_schema.
func newColumn(name, typ, full, extra string) *column {
	c := &column{Column: adapter.Column{Name: name, Type: "string"}, typ: typ, full: full}
	c.isSequence = strings.Contains(extra, "auto_increment")
	c.Generated = strings.Contains(extra, "VIRTUAL GENERATED") || strings.Contains(extra, "STORED GENERATED")
	length := 0
	if m := firstNumber.FindStringSubmatch(full); m != nil {
		length = number(m[1])
	}
	switch typ {
	case "tinyint", "smallint", "mediumint", "int", "bigint", "year", "bit":
		c.kind, c.Type = integer, "int"
		if length == 1 && (typ == "tinyint" || typ == "bit") {
			c.Type = "bool"
		}
		if strings.Contains(full, "unsigned") || typ == "bit" {
			c.maxValue = math.MaxUint64 >> map[string]int{"tinyint": 56, "smallint": 48, "mediumint": 40, "int": 32}[typ]
		}
		c.PreferText = typ == "bigint" && c.maxValue > 0 && !c.isSequence || full == "bit(64)"
	case "float", "double":
		c.kind, c.Type = float, "float"
	case "decimal":
		const bigFloatDigits = 59
		c.kind, c.Type, c.PreferText = decimal, "bigfloat", length > bigFloatDigits
	case "datetime", "timestamp", "date":
		c.kind, c.Type, c.size = moment, "datetime", length
	case "time":
		c.kind, c.size = duration, length
	case "enum", "set":
		c.kind, c.words = choice, wordsOf(full)
	case "json":
		c.kind = document
	case "binary":
		c.kind, c.size = octets, length
	case "varbinary", "tinyblob", "blob", "mediumblob", "longblob", "geometry", "point", "linestring", "polygon", "multipoint",
		"multilinestring", "multipolygon", "geometrycollection", "geomcollection":
		c.kind = octets
	case "vector":
		c.kind = vector
	case "uuid", "inet6":
		c.kind, c.size = identifier, 16
	case "inet4":
		c.kind, c.size = identifier, 4
	}
	c.isCompressed = c.kind != choice && strings.Contains(full, "COMPRESSED")
	return c
}

// number returns a number that the server has sent.
func number(text string) int {
	n, _ := strconv.Atoi(text)
	return n
}

var (
	quotedWord  = regexp.MustCompile(`(?s)'((?:[^'\\]|''|\\.)*)'`)
	wordEscapes = strings.NewReplacer(`''`, `'`, `\\`, `\`, `\n`, "\n", `\r`, "\r", `\0`, "\x00", `\Z`, "\x1a", `\'`, `'`)
)

// wordsOf returns the words in the type of an enum or a set.
func wordsOf(full string) (words []string) {
	for _, m := range quotedWord.FindAllStringSubmatch(full, -1) {
		words = append(words, wordEscapes.Replace(m[1]))
	}
	return words
}

// setDefault keeps the default of the column if it is an expression.
func (c *column) setDefault(text, extra string, isMariaDB bool) {
	switch {
	case isMariaDB && strings.Contains(text, "(") && !strings.HasPrefix(text, "'"):
		c.fallback = text
	case strings.Contains(extra, "DEFAULT_GENERATED"):
		c.fallback = strings.NewReplacer(`\\`, `\`, `\'`, `'`).Replace(text)
	}
}

// selection returns the expression with which a query reads the column.
func (c *column) selection() string {
	if c.kind == float {
		return quote(c.Name) + " * 1e0" // otherwise, the server rounds a float to six digits
	}
	return quote(c.Name)
}

// queried returns the text of a value in the result of a query.
func (c *column) queried(v *protocol.FieldValue) string {
	switch v.Type {
	case protocol.FieldValueTypeSigned:
		return c.text(strconv.FormatInt(v.AsInt64(), 10))
	case protocol.FieldValueTypeUnsigned:
		return c.text(strconv.FormatUint(v.AsUint64(), 10))
	case protocol.FieldValueTypeFloat:
		if c.typ == "float" {
			return fmt.Sprint(float32(v.AsFloat64()))
		}
		return fmt.Sprint(v.AsFloat64())
	}
	if c.typ == "bit" {
		return c.text(strconv.FormatUint(protocol.BFixedLengthInt(v.AsString()), 10))
	}
	return c.text(string(v.AsString()))
}

// text returns the one text of a value, given in a form of the server.
func (c *column) text(s string) string {
	switch c.kind {
	case characters, choice:
		return c.charset.decode(s)
	case integer:
		if c.Type == "bool" && (s == "0" || s == "1") {
			return strconv.FormatBool(s == "1")
		}
	case decimal:
		for len(s) > 1 && s[0] == '0' && s[1] != '.' { // ZEROFILL
			s = s[1:]
		}
	case moment:
		if day, clock, ok := strings.Cut(s, " "); ok {
			if strings.Contains(clock, ".") {
				clock = strings.TrimSuffix(strings.TrimRight(clock, "0"), ".")
			}
			return day + "T" + clock + "Z"
		}
	case duration:
		if c.size > 0 && !strings.Contains(s, ".") {
			return s + "." + strings.Repeat("0", c.size)
		}
	case octets:
		return octetsText(s)
	case vector:
		var list []string
		for b := []byte(s); len(b) >= 4; b = b[4:] {
			list = append(list, fmt.Sprint(math.Float32frombits(binary.LittleEndian.Uint32(b))))
		}
		return "[" + strings.Join(list, ",") + "]"
	case identifier:
		if ip, err := netip.ParseAddr(s); err == nil {
			return ip.String()
		}
	case float, document:
	}
	return s
}

// hexPrefix begins the text of bytes in hexadecimal.
const hexPrefix = `\x`

// octetsText returns bytes as they are if they are readable text, and otherwise in hexadecimal.
func octetsText(s string) string {
	isUnreadable := func(r rune) bool { return unicode.IsControl(r) && r != '\t' && r != '\n' && r != '\r' }
	if utf8.ValidString(s) && !strings.HasPrefix(s, hexPrefix) && !strings.ContainsFunc(s, isUnreadable) {
		return s
	}
	return hexPrefix + hex.EncodeToString([]byte(s))
}
