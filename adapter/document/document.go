// Package document converts documents to the rows of an adapter. Each scalar is a column, and the columns of nested documents
// have names with dots, unless the table has a nested document as one column. A list of scalars is a column with several values.
// Other lists and whole documents are text in extended JSON.
package document

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"
	"go.mongodb.org/mongo-driver/v2/bson"

	"dragg/adapter"
)

// Field is the value of a column, together with the type that it has in the graph.
type Field struct {
	adapter.Value
	Type   string // "" if it is unknown, because the value is null or an empty list
	IsList bool
	Kind   bson.Type // type of the value, or of the elements of a list

	list *bson.A  // the elements with their types, or nil
	in   *nesting // the nested document that has the field, or nil
}

// nesting is a nested document.
type nesting struct {
	name string
	doc  bson.D
	in   *nesting
}

// nestings returns the nested documents of a row, by their names.
func nestings(fields map[string]Field) (out map[string]*nesting) {
	for _, f := range fields {
		for n := f.in; n != nil && out[n.name] == nil; n = n.in {
			if out == nil {
				out = map[string]*nesting{}
			}
			out[n.name] = n
		}
	}
	return out
}

// IsWhole reports whether a column of a table contains a nested document as a whole, because none of its fields is a column.
func IsWhole(t *adapter.Table, c *adapter.Column) bool {
	return !c.List && !slices.ContainsFunc(t.Columns, func(other adapter.Column) bool { return isInside(other.Name, c.Name) })
}

func isInside(name, outer string) bool {
	return len(name) > len(outer) && name[len(outer)] == '.' && strings.HasPrefix(name, outer)
}

// Flatten returns the columns of a document. The key _id is always one column.
func Flatten(d bson.D) map[string]Field {
	out := map[string]Field{}
	flatten(out, "", d, nil)
	return out
}

func flatten(out map[string]Field, prefix string, d bson.D, in *nesting) {
	for _, e := range d {
		if nested, ok := e.Value.(bson.D); ok && len(nested) > 0 && prefix+e.Key != "_id" {
			flatten(out, prefix+e.Key+".", nested, &nesting{prefix + e.Key, nested, in})
			continue
		}
		f := FieldOf(e.Value)
		f.in = in
		out[prefix+e.Key] = f
	}
}

// FieldOf returns a value of a document as a column.
func FieldOf(v any) Field {
	list, ok := v.(bson.A)
	if !ok {
		return scalar(v)
	}
	out := Field{IsList: true, Value: adapter.Value{List: []string{}}, list: &list}
	for _, one := range list {
		f := scalar(one)
		if f.Null || f.Kind == bson.TypeEmbeddedDocument || f.Kind == bson.TypeArray {
			return Field{Value: adapter.Value{Text: jsonOf(v)}, Type: "string", Kind: bson.TypeArray}
		}
		out.List, out.Type, out.Kind = append(out.List, f.Text), join(out.Type, f.Type), f.Kind
	}
	return out
}

func scalar(v any) Field {
	text := func(typ string, kind bson.Type, s string) Field {
		return Field{Value: adapter.Value{Text: s}, Type: typ, Kind: kind}
	}
	switch v := v.(type) {
	case nil, bson.Null, bson.Undefined:
		return Field{Value: adapter.Value{Null: true}, Kind: bson.TypeNull}
	case int32:
		return text("int", bson.TypeInt32, strconv.FormatInt(int64(v), 10))
	case int64:
		return text("int", bson.TypeInt64, strconv.FormatInt(v, 10))
	case float64:
		return text("float", bson.TypeDouble, strconv.FormatFloat(v, 'g', -1, 64))
	case bson.Decimal128:
		return text("bigfloat", bson.TypeDecimal128, v.String())
	case bool:
		return text("bool", bson.TypeBoolean, strconv.FormatBool(v))
	case string:
		return text("string", bson.TypeString, v)
	case bson.DateTime:
		return text("datetime", bson.TypeDateTime, v.Time().UTC().Format(time.RFC3339Nano))
	case bson.ObjectID:
		return text("string", bson.TypeObjectID, v.Hex())
	case bson.Binary:
		if id, err := uuid.FromBytes(v.Data); err == nil && v.Subtype == bson.TypeBinaryUUID {
			return text("string", bson.TypeBinary, id.String())
		}
		return text("string", bson.TypeBinary, base64.StdEncoding.EncodeToString(v.Data))
	case bson.A:
		return text("string", bson.TypeArray, jsonOf(v))
	}
	return text("string", bson.TypeEmbeddedDocument, jsonOf(v))
}

// jsonOf returns a value as extended JSON.
func jsonOf(v any) string {
	out, err := bson.MarshalExtJSON(bson.D{{Key: "v", Value: v}}, false, false)
	if err != nil {
		return ""
	}
	return strings.TrimSuffix(strings.TrimPrefix(string(out), `{"v":`), "}")
}

// ParseJSON returns the value of a text in extended JSON.
func ParseJSON(text string) (any, error) {
	var out bson.D
	if err := bson.UnmarshalExtJSON([]byte(`{"v":`+text+"}"), false, &out); err != nil {
		return nil, err
	}
	if len(out) != 1 {
		return nil, errors.New("the text is not one value in JSON")
	}
	return out[0].Value, nil
}

// join returns a type that can represent the values of two types.
func join(a, b string) string {
	numbers := []string{"int", "float", "bigfloat"}
	switch i, j := slices.Index(numbers, a), slices.Index(numbers, b); {
	case a == "" || a == b:
		return b
	case b == "":
		return a
	case i >= 0 && j >= 0:
		return numbers[max(i, j)]
	}
	return "string"
}

// Columns collects the columns of some rows.
type Columns struct {
	list   []adapter.Column
	at     map[string]int
	nested map[string]*usage // by the name of the nested document
}

// usage counts the fields of a nested document in all rows.
type usage struct {
	rows, fields int
	names        map[string]bool
}

// isDictionary reports whether the names of the fields are data, such as ids or days: there are many, and a row has few of them.
func (u *usage) isDictionary() bool {
	const minNames, rarity = 50, 10
	return len(u.names) > minNames && rarity*u.fields < u.rows*len(u.names)
}

// Add adds the columns of a row. It appends new columns in the order of their names.
func (c *Columns) Add(fields map[string]Field) {
	if c.at == nil {
		c.at, c.nested = map[string]int{}, map[string]*usage{}
	}
	for name, n := range nestings(fields) {
		if c.nested[name] == nil {
			c.nested[name] = &usage{names: map[string]bool{}}
		}
		u := c.nested[name]
		u.rows, u.fields = u.rows+1, u.fields+len(n.doc)
		for _, e := range n.doc {
			u.names[e.Key] = true
		}
	}
	var added []string
	for name, f := range fields {
		i, known := c.at[name]
		if !known {
			added = append(added, name)
			continue
		}
		column := &c.list[i]
		column.Type, column.List = join(column.Type, f.Type), column.List || f.IsList
	}
	slices.Sort(added)
	for _, name := range added {
		c.at[name] = len(c.list)
		c.list = append(c.list, adapter.Column{Name: name, Type: fields[name].Type, List: fields[name].IsList})
	}
}

// List returns the columns. A column without values has the type string. It is omitted if other rows have a nested document of its name.
// A dictionary is one column, because later rows will have other fields.
func (c *Columns) List() []adapter.Column {
	all := slices.Clone(c.list)
	for _, name := range slices.Backward(slices.Sorted(maps.Keys(c.nested))) { // the inner ones first
		if c.nested[name].isDictionary() {
			all = slices.DeleteFunc(all, func(part adapter.Column) bool { return part.Name == name || isInside(part.Name, name) })
			all = append(all, adapter.Column{Name: name, Type: "string"})
		}
	}
	out := slices.DeleteFunc(slices.Clone(all), func(empty adapter.Column) bool {
		return empty.Type == "" && slices.ContainsFunc(all, func(other adapter.Column) bool { return isInside(other.Name, empty.Name) })
	})
	for i := range out {
		if out[i].Type == "" {
			out[i].Type = "string"
		}
	}
	return out
}

// Row returns the values of a row for the columns of a table. If a column is missing, its value is null.
func Row(t *adapter.Table, fields map[string]Field) map[string]adapter.Value {
	out, nested := make(map[string]adapter.Value, len(t.Columns)), nestings(fields)
	for _, c := range t.Columns {
		f, ok := fields[c.Name]
		switch {
		case !ok && nested[c.Name] != nil && IsWhole(t, &c):
			f.Text = jsonOf(nested[c.Name].doc)
		case !ok:
			f.Null = true
		case c.List && !f.IsList && !f.Null:
			f.Value = adapter.Value{List: []string{f.Text}}
		case !c.List && f.list != nil:
			f.Value = adapter.Value{Text: jsonOf(*f.list)}
		case !c.List && f.IsList:
			text, _ := json.Marshal(f.List) // strings always have a JSON form
			f.Value = adapter.Value{Text: string(text)}
		}
		out[c.Name] = f.Value
	}
	return out
}

// Merge compares a list of the database with its new elements in the graph, where a list has no order and no duplicates. It returns the
// old elements that remain, in their order, and the new ones. Elements that the graph cannot store remain.
func Merge[T any](c *adapter.Column, was []T, text func(T) string, is []string) (kept []T, added []string) {
	isWanted, isPresent := map[string]bool{}, map[string]bool{}
	for _, one := range is {
		isWanted[c.Normal(one)] = true
	}
	for _, one := range was {
		if normal := c.Normal(text(one)); isWanted[normal] || c.Check(text(one)) != nil {
			kept, isPresent[normal] = append(kept, one), true
		}
	}
	return kept, slices.DeleteFunc(slices.Clone(is), func(one string) bool { return isPresent[c.Normal(one)] })
}
