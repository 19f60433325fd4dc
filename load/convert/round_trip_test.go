package convert_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/load/convert"
	"dragg/load/live"
	"dragg/systest/embedded"
)

// Values and names that responses or N-Quads cannot show plainly are the same after an export and a load, in both formats.
func TestUnusualData(t *testing.T) {
	const defs = "limit: float .\nlimits: [float] .\nrates: [bigfloat] .\nvectors: [float32vector] .\nparcel: [string] .\nkeeper: uid .\n" +
		"<a{b}^`c>: string .\n<d\\e>: string ."
	const data = `<0x1> <a\u007Bb\u007D\u005E\u0060c> "x" .
<0x1> <d\u005Ce> "x" .
<0x1> <keeper> <0x2> (<>=1, <a\u0020b=(c)>="spring", text="2020-01-02T00:00:00Z") .
<0x1> <limit> "+Inf" .
<0x1> <limits> "-Inf" .
<0x1> <parcel> "P" (batch="2031-07", date=2020-01-02T00:00:00Z, zip="8004") .
<0x1> <rates> "1.00000000000000000000000001" .
<0x1> <rates> "2.25" .
<0x1> <vectors> "[1,2]" .
<0x1> <vectors> "[3,4]" .
`
	first := load(t, defs, &api.Mutation{SetNquads: []byte(data + `<0x3> <dgraph.type> "dgraph.type.User" .`)})
	want, schemaText := read(t, first, false)
	for _, line := range strings.SplitAfter(data, "\n")[:6] {
		if !strings.Contains(want, line) {
			t.Errorf("the export lacks %s", line)
		}
	}
	if strings.Count(want, "\n") != strings.Count(data, "\n") {
		t.Errorf("the export is\n%s", want)
	}
	objects, _ := read(t, first, true)
	for name, m := range map[string]*api.Mutation{"rdf": {SetNquads: []byte(want)}, "json": {SetJson: []byte(objects)}} {
		if got, _ := read(t, load(t, schemaText, m), false); got != want {
			t.Errorf("%s: got\n%s\nwant\n%s", name, got, want)
		}
	}
}

// A database can contain values that its schema refuses in a mutation. Its export loads nevertheless, and names what the schema lacks. The
// test plants these values by reporting a stricter schema than the database has.
func TestValuesThatTheSchemaRefuses(t *testing.T) {
	long := strings.Repeat("x", 70_000)
	var many strings.Builder // more than one search has
	for i := range 6000 {
		fmt.Fprintf(&many, "_:n%d <p> \"é\\\"\\n%d\" .\n", i, i)
	}
	two := func(a, b string) string { return fmt.Sprintf("<0x1> <p> %s .\n<0x2> <p> %s .\n", a, b) }
	for name, c := range map[string]struct{ stored, reported, data, want string }{
		"long text":         {"string", `"tokenizer":["exact","trigram"],"upsert":true`, two(`"a"`, `"`+long+`"`), "string @index(trigram, hash) @upsert"},
		"text at the limit": {"string", `"tokenizer":["exact"]`, two(`"a"`, `"`+long[:64_950]+`"`), "string @index(hash)"},
		"line": {
			"geo", `"tokenizer":["geo"]`, `<0x1> <p> "{\"type\":\"LineString\",\"coordinates\":[[1,2],[3,4]]}" .`, "geo",
		},
		"vectors":         {"float32vector", `"tokenizer":["hnsw"]`, two(`"[1,2]"`, `"[1,2,3]"`), "float32vector"},
		"duplicates":      {"int @index(int)", `"unique":true`, two(`"7"`, `"7"`), "int @index(int) @upsert"},
		"long duplicates": {"string @index(hash)", `"unique":true`, two(`"`+long+`"`, `"`+long+`"`), "string @index(hash) @upsert"},
		"distant duplicates": {
			"string @index(hash)", `"unique":true`, many.String() + `<0x1> <p> "é\"\n5999" .`, "string @index(hash) @upsert",
		},
		"no duplicates": {
			"string @index(hash) @lang", `"unique":true`, many.String() + two(`"a"@de`, `"a"@en`), "string @index(hash) @lang @unique",
		},
	} {
		t.Run(name, func(t *testing.T) {
			stored := load(t, "p: "+c.stored+" .", &api.Mutation{SetNquads: []byte(c.data)})
			source := func(ctx context.Context, text string, maxBytes int) ([]byte, error) {
				raw, err := stored(ctx, text, maxBytes)
				return bytes.Replace(raw, []byte(`"predicate":"p",`), []byte(`"predicate":"p",`+c.reported+","), 1), err
			}
			data, defs := read(t, source, false)
			if _, forJSON := read(t, source, true); forJSON != defs {
				t.Errorf("the schema for JSON is\n%s", forJSON)
			}
			if !strings.HasSuffix(defs, "p: "+c.want+" .\n") || strings.HasPrefix(defs, "# left out") == strings.Contains(c.want, "@unique") {
				t.Fatalf("the schema is\n%s", defs)
			}
			if !strings.Contains(c.data, "_:") { // the new database has not allocated the other uids
				if got, _ := read(t, load(t, defs, &api.Mutation{SetNquads: []byte(data)}), false); got != data {
					t.Error("the loaded data differs")
				}
			}
		})
	}
}

// Tables keep predicates and facets whose names have a meaning in the headers of Neo4j, and a text with millions of lines.
func TestUnusualTables(t *testing.T) {
	d := embedded.ForTest(t)
	for name, data := range map[string]string{
		"id":    `<0x1> <personId:ID> "1" .` + "\n<0x1> <r> <0x2> .\n",
		"label": `<0x1> <:LABEL> "Admin" .` + "\n" + `<0x1> <x:IGNORE> "x" .` + "\n",
		"node":  `<0x1> <_id> "a" .` + "\n" + `<0x1> <_labels> "x" .` + "\n",
		"edge":  `<0x1> <r> <0x2> (_end="2", _start="1", _type="Q") .` + "\n",
		"type":  `<0x1> <r> <0x2> (<:TYPE>="Q") .` + "\n",
		"lines": `<0x1> <text> "a` + strings.Repeat(`\n`, 4<<20) + `z" .` + "\n",
	} {
		want, defs := read(t, load(t, "r: [uid] .", &api.Mutation{SetNquads: []byte(data)}), false)
		for _, format := range []string{"csv", "parquet"} {
			client, dir := d.Server().Loader(), t.TempDir()
			writeTables(t, want, convert.TablesConfig{Schema: defs, Dir: dir, Format: format})
			err := errors.Join(client.Alter(t.Context(), &api.Operation{DropAll: true}), client.Alter(t.Context(), &api.Operation{Schema: defs}))
			if err == nil {
				_, err = live.Run(t.Context(), live.Config{Paths: []string{dir}}, client)
			}
			if err != nil {
				t.Fatalf("%s in %s: %v", name, format, err)
			}
			got, _ := read(t, func(ctx context.Context, text string, _ int) ([]byte, error) {
				resp, err := client.Query(ctx, &api.Request{Query: text, ReadOnly: true})
				return resp.GetJson(), err
			}, false)
			if got != want {
				t.Errorf("%s in %s: got\n%.300s\nwant\n%.300s", name, format, got, want)
			}
		}
	}
}
