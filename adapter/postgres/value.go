package postgres

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/jackc/pgx/v5/pgtype"

	"dragg/adapter"
)

// valueOf returns a value of the server in the form that the graph reads. base is the name of its type.
func valueOf(c *adapter.Column, base, text string) adapter.Value {
	if !c.List {
		return adapter.Value{Text: scalar(c.Type, base, text)}
	}
	v := adapter.Value{Text: text, List: []string{}}
	for _, one := range elements(text) {
		v.List = append(v.List, scalar(c.Type, base, one))
	}
	return v
}

func scalar(typ, base, text string) string {
	switch {
	case base == "bpchar": // the spaces have no meaning, and a foreign key may have another number of them
		return strings.TrimRight(text, " ")
	case typ == "bool" && (text == "t" || text == "f"):
		return map[string]string{"t": "true", "f": "false"}[text]
	case typ == "datetime" && !strings.HasSuffix(text, "BC"):
		if day, clock, ok := strings.Cut(text, " "); ok {
			return day + "T" + strings.TrimSuffix(clock, "+00") + "Z"
		}
	}
	return text
}

// parseArray parses the text of an array. A text without the syntax of arrays is one element.
func parseArray(text string) (all pgtype.Array[pgtype.Text]) {
	if pgtype.NewMap().Scan(pgtype.TextArrayOID, pgtype.TextFormatCode, []byte(text), &all) != nil {
		return pgtype.Array[pgtype.Text]{Elements: []pgtype.Text{{String: text, Valid: true}}}
	}
	return all
}

// elements returns the elements of an array of any dimension, without those that are null.
func elements(text string) (out []string) {
	for _, one := range parseArray(text).Elements {
		if one.Valid {
			out = append(out, one.String)
		}
	}
	return out
}

// rowOfValues returns the insertion for the columns of a table, as a query returns them.
func (t *table) rowOfValues(values [][]byte) adapter.Row {
	r := adapter.Row{Table: t.Name, Op: adapter.Insert, Values: make(map[string]adapter.Value, len(values))}
	for i := range t.Columns {
		if values[i] != nil {
			r.Values[t.Columns[i].Name] = valueOf(&t.Columns[i], t.details[i].base, string(values[i]))
		}
	}
	r.Key = t.keyOf(r.Values)
	return r
}

func (t *table) keyOf(values map[string]adapter.Value) []string {
	key := make([]string, len(t.Key))
	for i, c := range t.Key {
		key[i] = values[c].Text
	}
	return key
}

// input returns a text of the graph as the server reads it. The server would ignore the offset of a time in a column without a time zone.
// A time without an offset is in UTC, whatever the zone of the connection is.
func (c *column) input(text string) string {
	if strings.HasPrefix(c.base, "timestamp") {
		for _, layout := range []string{time.RFC3339, "2006-01-02T15:04:05", time.DateTime, time.DateOnly} {
			if at, err := time.Parse(layout, text); err == nil {
				return at.UTC().Format(time.RFC3339Nano)
			}
		}
	}
	return text
}

// isSet reports whether a value of a column is a list of the graph, which has neither an order nor repetitions.
func isSet(c *adapter.Column, v adapter.Value) bool {
	return c.List && (v.Null || v.Text == "" || len(v.List) > 0)
}

// parameter returns the value of the column with index i as the server reads it, or nil for null.
func (t *table) parameter(i int, v adapter.Value) []byte {
	if v.Null {
		return nil
	}
	if isSet(&t.Columns[i], v) {
		text, _ := t.merged(i, "{}", v.List) // the empty array has one dimension
		return []byte(text)
	}
	return append([]byte{}, t.details[i].input(v.Text)...)
}

var (
	errDimensions = errors.New("the array has several dimensions, which a list cannot express; add the column to as_text in the mapping file")
	elementQuotes = strings.NewReplacer(`\`, `\\`, `"`, `\"`)
)

// merged returns an array of the column with index i that has the elements of a list. It keeps the order and the repetitions of the present
// array, and the elements that the graph cannot have, such as null. New elements come last.
func (t *table) merged(i int, present string, list []string) (string, error) {
	c, array := &t.Columns[i], parseArray(present)
	if len(array.Dims) > 1 {
		return "", fmt.Errorf("column %s: %w", c.Name, errDimensions)
	}
	isStored := map[string]bool{} // for each element of the list
	for _, text := range list {
		isStored[c.Normal(text)] = false
	}
	var out []string
	for _, one := range array.Elements {
		text := scalar(c.Type, t.details[i].base, one.String)
		_, isWanted := isStored[c.Normal(text)]
		switch {
		case !one.Valid:
			out = append(out, "NULL")
		case isWanted || c.Check(text) != nil:
			out, isStored[c.Normal(text)] = append(out, `"`+elementQuotes.Replace(one.String)+`"`), true
		}
	}
	for _, text := range list {
		if !isStored[c.Normal(text)] {
			out = append(out, `"`+elementQuotes.Replace(t.details[i].input(text))+`"`)
		}
	}
	bounds := ""
	if len(out) > 0 && len(array.Dims) == 1 && array.Dims[0].LowerBound != 1 {
		bounds = fmt.Sprintf("[%d:%d]=", array.Dims[0].LowerBound, int(array.Dims[0].LowerBound)+len(out)-1)
	}
	return bounds + "{" + strings.Join(out, ",") + "}", nil
}
