package cassandra

import (
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"math/big"
	"slices"
	"strconv"
	"strings"
	"time"

	"dragg/adapter"
	"dragg/adapter/document"
)

// column is a column with its type in CQL.
type column struct {
	adapter.Column
	kind     string // partition_key, clustering or regular
	position int    // in its part of the key
	cql      string
	scalar   string // type of the value, or of the elements of a list; "" if the graph has the value in JSON
}

// graphType returns the type in the graph for a type of CQL, or "" if it is no scalar.
func graphType(cql string) string {
	switch cql {
	case "tinyint", "smallint", "int", "bigint":
		return "int"
	case "float", "double":
		return "float"
	case "decimal", "varint":
		return "bigfloat"
	case "boolean":
		return "bool"
	case "timestamp", "date":
		return "datetime"
	case "text", "varchar", "ascii", "blob", "uuid", "timeuuid", "inet", "time", "duration":
		return "string"
	}
	return ""
}

// hasUserType reports whether a type of CQL contains a user-defined one.
func hasUserType(cql string) bool {
	return slices.ContainsFunc(strings.FieldsFunc(cql, func(r rune) bool { return strings.ContainsRune("<>, ", r) }), func(word string) bool {
		return graphType(word) == "" && !slices.Contains([]string{"frozen", "list", "set", "map", "tuple"}, word)
	})
}

func (c *column) setType() {
	c.scalar = c.cql
	outer, inner, _ := strings.Cut(strings.TrimPrefix(c.cql, "frozen<"), "<")
	if inner = strings.TrimRight(inner, ">"); (outer == "list" || outer == "set") && graphType(inner) != "" && c.kind == "regular" {
		c.scalar, c.List = inner, true
	}
	if c.Type = graphType(c.scalar); c.Type == "" {
		c.Type, c.scalar = "string", ""
	}
}

func quoted(name string) string { return `"` + strings.ReplaceAll(name, `"`, `""`) + `"` }

// selector returns the expression that reads the column.
func (c *column) selector() string {
	if c.Type == "float" && !c.List { // toJson turns NaN into null
		return "toJson(CAST(" + quoted(c.Name) + " AS text))"
	}
	return "toJson(" + quoted(c.Name) + ")"
}

// hasTTL reports whether Cassandra returns a single TTL for the column.
func (c *column) hasTTL() bool {
	return c.kind == "regular" && (c.scalar == c.cql || strings.HasPrefix(c.cql, "frozen<"))
}

// decode returns the value for the result of selector.
func (c *column) decode(text string) adapter.Value {
	if text == "null" {
		return adapter.Value{Null: true}
	}
	if !c.List {
		return adapter.Value{Text: c.textOf(json.RawMessage(text))}
	}
	v := adapter.Value{Text: text, List: []string{}}
	for _, one := range elements(text) {
		v.List = append(v.List, c.textOf(one))
	}
	return v
}

func elements(list string) (out []json.RawMessage) {
	_ = json.Unmarshal([]byte(list), &out) // the server has written it, or it is missing
	return out
}

// textOf returns the text of a scalar in JSON.
func (c *column) textOf(raw json.RawMessage) string {
	text := string(raw)
	if text == "null" { // in a list of floats; it may also be infinite
		return "NaN"
	}
	if c.scalar != "" {
		_ = json.Unmarshal(raw, &text) // a number stays as it is
	}
	if c.scalar == "timestamp" {
		if at, err := time.Parse("2006-01-02 15:04:05.999Z07:00", text); err == nil {
			return at.UTC().Format(time.RFC3339Nano)
		}
	}
	return text
}

// encode returns the argument of fromJson for a value. was is the present value in JSON, or "".
func (c *column) encode(v adapter.Value, was string) (string, error) {
	switch {
	case v.Null:
		return "null", nil
	case !c.List:
		return c.jsonOf(v.Text)
	case v.List == nil && v.Text != "": // the mapping has the column as text
		return v.Text, nil
	}
	kept, added := document.Merge(&c.Column, elements(was), c.textOf, v.List)
	var list []string
	for _, raw := range kept {
		if string(raw) == "null" {
			return "", fmt.Errorf("the list in column %s contains NaN or an infinite number, which would be lost", c.Name)
		}
		list = append(list, string(raw))
	}
	for _, text := range added {
		one, err := c.jsonOf(text)
		if err != nil {
			return "", err
		}
		list = append(list, one)
	}
	return "[" + strings.Join(list, ",") + "]", nil
}

// jsonOf returns a scalar in JSON. Cassandra reads each type from a string.
func (c *column) jsonOf(text string) (string, error) {
	switch at, err := time.Parse(time.RFC3339Nano, text); {
	case c.scalar == "":
		if !json.Valid([]byte(text)) {
			return "", fmt.Errorf("column %s needs a value in JSON, not %.40q", c.Name, text)
		}
		return text, nil
	case text == "" && c.scalar != "text" && c.scalar != "varchar" && c.scalar != "ascii":
		return "", fmt.Errorf("column %s cannot be an empty text", c.Name)
	case c.scalar == "timestamp" && err == nil:
		text = strconv.FormatInt(at.UnixMilli(), 10) // as a number, it would be refused if it fits 32 bits
	case c.scalar == "date" && err == nil:
		text = at.UTC().Format(time.DateOnly)
	case c.scalar == "inet" && strings.Trim(text, "0123456789.") != "" && !strings.Contains(text, ":"): // the server would look the name up
		return "", fmt.Errorf("column %s needs an IP address, not %.40q", c.Name, text)
	case c.scalar == "varint" && strings.ContainsAny(text, "eE."):
		if f, _, err := big.ParseFloat(text, 10, 1024, big.ToNearestEven); err == nil && f.IsInt() && f.MantExp(nil) <= 1024 {
			text = f.Text('f', 0)
		}
	}
	out, err := json.Marshal(text)
	return string(out), err
}

// fromMessage returns the text of a key column for its value in a message of the connector. It returns false if the message may not have
// the exact value.
func (c *column) fromMessage(text string) (string, bool) {
	n, err := strconv.ParseInt(text, 10, 64)
	switch c.cql {
	case "text", "varchar", "ascii", "uuid", "timeuuid", "boolean", "tinyint", "smallint", "int", "bigint":
		return text, true
	case "timestamp":
		return time.UnixMilli(n).UTC().Format(time.RFC3339Nano), err == nil
	case "date":
		if n < -1<<30 || n > 1<<30 { // Cassandra counts days without a sign, from 2^31
			n = int64(int32(n) ^ -1<<31)
		}
		return time.Unix(n*24*60*60, 0).UTC().Format(time.DateOnly), err == nil
	case "time":
		return time.Unix(0, n).UTC().Format("15:04:05.000000000"), err == nil
	case "blob":
		data, err := base64.StdEncoding.DecodeString(text)
		return "0x" + hex.EncodeToString(data), err == nil
	}
	return "", false
}
