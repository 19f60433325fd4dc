package mysql

import (
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"math"
	"math/big"
	"net/netip"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"
)

// quote returns a name for a statement.
func quote(name string) string { return "`" + strings.ReplaceAll(name, "`", "``") + "`" }

var textEscapes = strings.NewReplacer(`\`, `\\`, `'`, `''`, "\x00", `\0`)

// quoteText returns a text for a statement. The sessions do not have the mode NO_BACKSLASH_ESCAPES.
func quoteText(text string) string { return "'" + textEscapes.Replace(text) + "'" }

var (
	integerForm  = regexp.MustCompile(`^-?\d{1,20}$`)
	decimalForm  = regexp.MustCompile(`^[-+]?(\d+\.?\d*|\.\d+)([eE][-+]?\d{1,2})?$`)
	durationForm = regexp.MustCompile(`^-?([0-7]?\d?\d|8[0-2]\d|83[0-8]):[0-5]\d(:[0-5]\d(\.\d{1,9})?)?$`)
	// momentForm also matches days that do not exist, such as 0000-00-00.
	momentForm = regexp.MustCompile(`^(\d{4}-(?:0\d|1[0-2])-(?:[0-2]\d|3[01]))(?:[T ]((?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d(?:\.\d{1,6})?)Z?)?$`)
)

// literal returns the text of a value as a constant of the column's type. It rejects other texts, because the server would compare them
// with keys after a conversion, in which 'x' equals 0.
func (c *column) literal(text string) (string, error) {
	literal, ok := "", false
	switch c.kind {
	case characters, choice, document:
		if err := c.charset.check(text); err != nil {
			return "", fmt.Errorf("column %s: %w", c.Name, err)
		}
		return quoteText(text), nil
	case integer:
		if c.Type == "bool" && (text == "true" || text == "false") {
			return text, nil
		}
		literal, ok = text, integerForm.MatchString(text)
	case float:
		literal, ok = c.floatLiteral(text)
	case decimal:
		if ok = decimalForm.MatchString(text); ok {
			const maxScale = 38
			n, _ := new(big.Rat).SetString(text)
			literal = strings.TrimSuffix(strings.TrimRight(n.FloatString(maxScale), "0"), ".")
		}
	case moment:
		literal, ok = c.momentLiteral(text)
	case duration:
		literal, ok = "TIME"+quoteText(text), durationForm.MatchString(text)
	case octets:
		literal, ok = octetsLiteral(text)
	case vector:
		literal, ok = vectorLiteral(text)
	case identifier:
		literal, ok = c.identifierLiteral(text)
	}
	if !ok {
		return "", fmt.Errorf("column %s: %.40q is no value of the type %s", c.Name, text, c.typ)
	}
	return literal, nil
}

func (c *column) floatLiteral(text string) (string, bool) {
	bits := 64
	if c.typ == "float" {
		bits = 32
	}
	f, err := strconv.ParseFloat(text, bits)
	return strconv.FormatFloat(f, 'e', -1, 64), err == nil && !math.IsNaN(f) && !math.IsInf(f, 0)
}

// momentLiteral converts a time to UTC, but keeps the day of a date.
func (c *column) momentLiteral(text string) (string, bool) {
	if m := momentForm.FindStringSubmatch(text); m != nil {
		text = m[1] + "T00:00:00Z"
		if m[2] != "" {
			text = m[1] + "T" + m[2] + "Z"
		}
		if _, err := time.Parse(time.DateOnly, m[1]); err != nil {
			return quoteText(strings.TrimSpace(m[1] + " " + m[2])), c.typ != "timestamp" || m[1] == "0000-00-00"
		}
	}
	at, err := time.Parse(time.RFC3339Nano, text)
	if c.typ == "date" {
		return quoteText(at.Format(time.DateOnly)), err == nil
	}
	at = at.UTC()
	literal := quoteText(at.Format("2006-01-02 15:04:05.999999"))
	if c.typ == "timestamp" {
		return "CONVERT_TZ(" + literal + ", '+00:00', @@time_zone)", err == nil && at.Unix() >= 0 && at.Unix() <= math.MaxUint32
	}
	return literal, err == nil && at.Year() >= 0 && at.Year() <= 9999
}

func octetsLiteral(text string) (string, bool) {
	digits, isHex := strings.CutPrefix(text, hexPrefix)
	if !isHex {
		return "_binary" + quoteText(text), true
	}
	b, err := hex.DecodeString(digits)
	return "_binary" + quoteText(string(b)), err == nil
}

func vectorLiteral(text string) (string, bool) {
	var list []float32
	err := json.Unmarshal([]byte(text), &list)
	var b []byte
	for _, f := range list {
		b = binary.LittleEndian.AppendUint32(b, math.Float32bits(f))
	}
	return fmt.Sprintf("x'%x'", b), err == nil
}

func (c *column) identifierLiteral(text string) (string, bool) {
	if c.typ == "uuid" {
		id, err := uuid.Parse(text)
		return quoteText(id.String()), err == nil
	}
	ip, err := netip.ParseAddr(text)
	return quoteText(ip.String()), err == nil && ip.BitLen() == 8*c.size && ip.Zone() == ""
}

// keyLiterals returns the constants for the values of a key.
func (t *table) keyLiterals(key []string) ([]string, error) {
	if len(key) != len(t.key) {
		return nil, fmt.Errorf("the key has %d values instead of %d", len(key), len(t.key))
	}
	out := make([]string, len(key))
	for i, c := range t.key {
		var err error
		if out[i], err = c.literal(key[i]); err != nil {
			return nil, err
		}
	}
	return out, nil
}

// equal returns the condition that the first columns of the key have some constants.
func (t *table) equal(literals []string) string {
	terms := make([]string, len(literals))
	for i, literal := range literals {
		terms[i] = quote(t.key[i].Name) + " = " + literal
	}
	return strings.Join(terms, " AND ")
}

// selections returns the expressions with which a query reads some columns.
func selections(columns []*column) string {
	list := make([]string, len(columns))
	for i, c := range columns {
		list[i] = c.selection()
	}
	return strings.Join(list, ", ")
}
