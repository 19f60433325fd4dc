package document

import (
	"fmt"
	"strings"
	"testing"

	"go.mongodb.org/mongo-driver/v2/bson"

	"dragg/adapter"
)

// The columns of documents have a type that fits all values. If a name has null in one document and a nested document in
// another, it is not a column.
func TestColumns(t *testing.T) {
	var c Columns
	for _, text := range []string{
		`{"_id":{"a":1},"n":1,"mixed":1,"address":null,"list":[],"none":null}`,
		`{"_id":2,"n":2.5,"mixed":"x","address":{"city":"Ulm","at":{"x":1}},"list":["a"],"documents":[{"a":1}]}`,
	} {
		var d bson.D
		if err := bson.UnmarshalExtJSON([]byte(text), false, &d); err != nil {
			t.Fatal(err)
		}
		c.Add(Flatten(d))
	}
	var got []string
	for _, one := range c.List() {
		got = append(got, fmt.Sprint(one.Name, ":", one.Type, map[bool]string{true: "[]"}[one.List]))
	}
	want := "_id:string list:string[] mixed:string n:float none:string address.at.x:int address.city:string documents:string"
	if s := strings.Join(got, " "); s != want {
		t.Errorf("got  %s\nwant %s", s, want)
	}
}

// A value has the form of its column, although documents differ.
func TestRow(t *testing.T) {
	table := &adapter.Table{Columns: []adapter.Column{{Name: "list", List: true}, {Name: "scalar"}, {Name: "missing"}}}
	row := Row(table, Flatten(bson.D{{Key: "list", Value: "a"}, {Key: "scalar", Value: bson.A{"b", "c"}}, {Key: "other", Value: 1}}))
	if got := fmt.Sprint(row); got != `map[list:{ false [a]} missing:{ true []} scalar:{["b","c"] false []}]` {
		t.Error(got)
	}
}

// A nested document is one column if the names of its fields are data, but not if all rows have the same many fields.
func TestDictionary(t *testing.T) {
	var c Columns
	var wide bson.D
	for i := range 60 {
		wide = append(wide, bson.E{Key: fmt.Sprint("f", i), Value: 1})
	}
	var last map[string]Field
	for i := range 60 {
		tiers := bson.D{{Key: fmt.Sprint("id", i), Value: bson.D{{Key: "tier", Value: "gold"}}}}
		last = Flatten(bson.D{{Key: "wide", Value: wide}, {Key: "a", Value: bson.D{{Key: "n", Value: 1}, {Key: "tiers", Value: tiers}}}})
		c.Add(last)
	}
	row := Row(&adapter.Table{Columns: c.List()}, last)
	if len(row) != len(wide)+2 || row["a.n"].Text != "1" || row["a.tiers"].Text != `{"id59":{"tier":"gold"}}` {
		t.Error(row)
	}
}
