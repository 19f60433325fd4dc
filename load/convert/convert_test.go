package convert

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"dragg/mutation/nquad"
	"dragg/schema"
)

// check compares the N-Quads and the schema, and parses both.
func check(t *testing.T, o *Output, quads *bytes.Buffer, want, wantSchema string) {
	t.Helper()
	if err := o.Finish(); err != nil {
		t.Fatal(err)
	}
	text := o.Schema()
	if quads.String() != want {
		t.Errorf("got\n%s\nwant\n%s", quads, want)
	}
	if text != wantSchema {
		t.Errorf("got the schema\n%s\nwant\n%s", text, wantSchema)
	}
	if _, err := schema.Parse(text); err != nil {
		t.Error(err)
	}
	if _, err := nquad.ReadRDF(quads.Bytes()); err != nil {
		t.Error(err)
	}
}

const neo4jExport = `{"type":"node","id":"0","labels":["User"],"properties":{"born":"2015-07-04T19:32:24","name":"Adam","place":{"crs":"wgs-84","latitude":33.46,"longitude":13.1,"height":null},"age":42,"male":true,"kids":["Sam","Anna"]}}
{"type":"node","id":"1","labels":["User"],"properties":{"name":"Jim \"J\"","age":42.5}}
{"id":"0","type":"relationship","label":"KNOWS","properties":{"since":1993,"bff now":"P5M"},"start":{"id":"0","labels":["User"]},"end":{"id":"1","labels":["User"]}}
`

func TestNeo4j(t *testing.T) {
	for name, text := range map[string]string{
		"lines": neo4jExport, "array": "[" + strings.Join(strings.Split(strings.TrimSpace(neo4jExport), "\n"), ",\n") + "]",
	} {
		t.Run(name, func(t *testing.T) {
			var quads bytes.Buffer
			o := NewOutput(&quads)
			if err := Neo4j(strings.NewReader(text), o); err != nil {
				t.Fatal(err)
			}
			check(t, o, &quads, `<node/0> <dgraph.type> "User" .
<node/0> <age> "42" .
<node/0> <born> "2015-07-04T19:32:24Z" .
<node/0> <kids> "Sam" (index=0) .
<node/0> <kids> "Anna" (index=1) .
<node/0> <male> "true" .
<node/0> <name> "Adam" .
<node/0> <place> "{\"type\":\"Point\",\"coordinates\":[13.1,33.46]}" .
<node/1> <dgraph.type> "User" .
<node/1> <age> "42.5" .
<node/1> <name> "Jim \"J\"" .
<node/0> <KNOWS> <node/1> (bff_now="P5M", since=1993) .
`, `<KNOWS>: [uid] @reverse .
<age>: float .
<born>: datetime .
<kids>: [string] .
<male>: bool .
<name>: string .
<place>: geo .
type <User> {
  <KNOWS>
  <age>
  <born>
  <kids>
  <male>
  <name>
  <place>
}
`)
		})
	}
}

func TestCSV(t *testing.T) {
	dir := t.TempDir()
	write := func(name, text string) string {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	people := write("people.csv", "\ufeffid;name;zip;employer;tags;note\n1;Ann;01234;ACME Inc;a|b;x\n2;\"Ben\nB\";5;;;\n")
	companies := write("companies.csv", "name,founded\nACME Inc,1999-01-02\n")
	m, err := ReadMapping(write("mapping.yaml", `
people.csv:
  type: Person
  separator: ";"
  columns:
    name: {index: exact}
    employer: {predicate: works_at, to: companies.csv}
    tags: {list: "|"}
    note: {omit: true}
`))
	if err != nil {
		t.Fatal(err)
	}
	var quads bytes.Buffer
	o := NewOutput(&quads)
	if err := Files(t.Context(), FileConfig{Paths: []string{people, companies}, Mapping: filepath.Join(dir, "mapping.yaml")}, o); err != nil {
		t.Fatal(err)
	}
	check(t, o, &quads, `<people/1> <dgraph.type> "Person" .
<people/1> <id> "1" .
<people/1> <name> "Ann" .
<people/1> <zip> "01234" .
<people/1> <works_at> <companies/ACME%20Inc> .
<people/1> <tags> "a" .
<people/1> <tags> "b" .
<people/2> <dgraph.type> "Person" .
<people/2> <id> "2" .
<people/2> <name> "Ben\nB" .
<people/2> <zip> "5" .
<companies/ACME%20Inc> <dgraph.type> "companies" .
<companies/ACME%20Inc> <name> "ACME Inc" .
<companies/ACME%20Inc> <founded> "1999-01-02T00:00:00Z" .
`, `<founded>: datetime .
<id>: int .
<name>: string @index(exact) .
<tags>: [string] .
<works_at>: uid @reverse .
<zip>: string .
type <Person> {
  <id>
  <name>
  <tags>
  <works_at>
  <zip>
}
type <companies> {
  <founded>
  <name>
}
`)
	m["people.csv"].Columns["nothing"] = Column{}
	if err := CSV(people, m, o); err == nil || !strings.Contains(err.Error(), "there is no column nothing; the columns are id, name") {
		t.Errorf("unknown column: %v", err)
	}
}

func FuzzNeo4j(f *testing.F) {
	f.Add([]byte(neo4jExport))
	f.Fuzz(func(t *testing.T, text []byte) {
		var quads bytes.Buffer
		o := NewOutput(&quads)
		if Neo4j(bytes.NewReader(text), o) != nil {
			return
		}
		if err := o.Finish(); err != nil {
			t.Fatal(err)
		}
		s := o.Schema()
		if _, err := schema.Parse(s); err != nil {
			t.Errorf("schema %s: %v", s, err)
		}
		if _, err := nquad.ReadRDF(quads.Bytes()); err != nil {
			t.Errorf("N-Quads %s: %v", quads.Bytes(), err)
		}
	})
}
