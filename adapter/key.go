package adapter

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
)

// rowID identifies a row. key is the text of its key.
type rowID struct{ table, key string }

// MarshalJSON returns the table and the key as a list.
func (id rowID) MarshalJSON() ([]byte, error) { return json.Marshal([2]string{id.table, id.key}) }

// UnmarshalJSON reads the result of MarshalJSON.
func (id *rowID) UnmarshalJSON(text []byte) error {
	var both [2]string
	err := json.Unmarshal(text, &both)
	id.table, id.key = both[0], both[1]
	return err
}

func compareIDs(a, b rowID) int {
	return cmp.Or(cmp.Compare(a.table, b.table), cmp.Compare(a.key, b.key))
}

var keyEscapes = strings.NewReplacer(`\`, `\\`, ",", `\,`)

// keyText returns the values of a key as one text.
func keyText(values []string) string {
	if len(values) == 1 {
		return values[0]
	}
	var b strings.Builder
	for i, v := range values {
		if i > 0 {
			b.WriteByte(',')
		}
		b.WriteString(keyEscapes.Replace(v))
	}
	return b.String()
}

// keyValues returns the values of a key with n columns from its text. A client may have written a text with another number of values.
func keyValues(text string, n int) []string {
	if n == 1 {
		return []string{text}
	}
	var out []string
	var last []byte
	for i := 0; i < len(text); i++ {
		switch {
		case text[i] == '\\' && i+1 < len(text):
			i++
			last = append(last, text[i])
		case text[i] == ',':
			out, last = append(out, string(last)), last[:0]
		default:
			last = append(last, text[i])
		}
	}
	return append(out, string(last))
}

// endpoints returns the rows at the ends of an edge with the given key.
func (t *TableMapping) endpoints(key string) (ends [2]rowID) {
	values := keyValues(key, len(t.table.Key))
	for n, e := range []*Endpoint{t.From, t.To} {
		var list []string
		for _, name := range e.Columns {
			if i := slices.Index(t.table.Key, name); i >= 0 && i < len(values) {
				list = append(list, values[i])
			}
		}
		ends[n] = rowID{e.Table, keyText(list)}
	}
	return ends
}

// joinRow returns the row of a join table for the edge between the rows with the given keys.
func (t *TableMapping) joinRow(from, to string) Row {
	r := Row{Table: t.table.Name, Key: make([]string, len(t.table.Key)), Values: map[string]Value{}}
	for n, e := range []*Endpoint{t.From, t.To} {
		refer(r.Values, e.Columns, [2]string{from, to}[n])
	}
	for i, column := range t.table.Key {
		r.Key[i] = r.Values[column].Text
	}
	return r
}

// refer sets the columns of a foreign key.
func refer(values map[string]Value, columns []string, key string) {
	texts := keyValues(key, len(columns))
	for i := range min(len(columns), len(texts)) {
		values[columns[i]] = Value{Text: texts[i]}
	}
}

// references calls visit for each row to which the foreign keys refer, as far as their values are known.
func (t *TableMapping) references(values map[string]Value, visit func(to rowID, columns []string)) {
	to := func(table string, columns []string) {
		if key, ok := keyIn(values, columns); ok {
			visit(rowID{table, key}, columns)
		}
	}
	if t.Edge != "" {
		to(t.From.Table, t.From.Columns)
		to(t.To.Table, t.To.Columns)
	}
	for _, e := range t.Edges {
		to(e.Table, e.Columns)
	}
}
