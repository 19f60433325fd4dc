package live_test

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/seed"
	"dragg/load/live"
	"dragg/systest/embedded"
)

// fileCase loads files into an empty database, one load after the other.
type fileCase struct {
	schema string
	loads  []texts // a file mapping.yaml is the mapping
	cfg    live.Config
	query  string // without the outer braces
	want   string // the response without its outer braces
	says   string // a part of a note or of the error
	fails  bool
}

type texts map[string]string

const names = "q(func: has(name), orderasc: name) { name }"

func one(name, text string) []texts { return []texts{{name: text}} }

func (c fileCase) run(t *testing.T, d *embedded.Database) {
	t.Helper()
	client := d.Server().Loader()
	for _, op := range []*api.Operation{{DropAll: true}, {Schema: c.schema + "\nunused: int ."}} {
		if err := client.Alter(t.Context(), op); err != nil {
			t.Fatal(err)
		}
	}
	var said strings.Builder
	var err error
	for _, files := range c.loads {
		cfg, all := c.cfg, fstest.MapFS{}
		for _, name := range slices.Sorted(maps.Keys(files)) {
			if all[name] = (&fstest.MapFile{Data: []byte(files[name])}); name == "mapping.yaml" {
				cfg.Mapping = name
			} else if c.cfg.Paths == nil {
				cfg.Paths = append(cfg.Paths, name)
			}
		}
		cfg.Files, cfg.Progress, cfg.OnPlan = all, &said, func(p *live.Plan) error { return p.Print(&said, true) }
		cfg.OnSkip = func(b *live.BadLine) { fmt.Fprintln(&said, b) }
		var s live.Summary
		if s, err = live.Run(t.Context(), cfg, client); err == nil && s.Records != s.Loaded+s.Skipped {
			t.Errorf("the summary does not add up: %s", s)
		}
		fmt.Fprintln(&said, err)
	}
	if (err != nil) != c.fails || !strings.Contains(said.String(), c.says) {
		t.Errorf("want %q in\n%s", c.says, &said)
	}
	if c.query == "" {
		return
	}
	if got := ask(t.Context(), t, client, "{"+c.query+"}"); got != "{"+c.want+"}" {
		t.Errorf("got  %s\nwant {%s}\n%s", got, c.want, &said)
	}
}

func ask(ctx context.Context, t *testing.T, c live.Client, query string) string {
	t.Helper()
	r, err := c.Query(ctx, &api.Request{Query: query, ReadOnly: true})
	if err != nil {
		t.Error(err)
	}
	return string(r.GetJson())
}

func runCases(t *testing.T, cases map[string]fileCase) {
	t.Helper()
	d := embedded.ForTest(t)
	for name, c := range cases {
		t.Run(name, func(t *testing.T) { c.run(t, d) })
	}
}

// The same table is read from all of its usual forms.
func TestFormsOfTables(t *testing.T) {
	const plain = "id,name,price,born,ok\n1,Müller,1234.5,2024-01-31,true\n2,Bob,3,2023-02-01,false\n"
	wide := "\xff\xfe"
	for _, r := range plain {
		wide += string([]byte{byte(r), 0})
	}
	with := func(pairs ...string) string { return strings.NewReplacer(pairs...).Replace(plain) }
	cases := map[string]fileCase{}
	for name, text := range map[string]string{
		"plain": plain, "mark": "\ufeff" + plain, "UTF-16": wide, "Windows-1252": with("ü", "\xfc"), "CR": with("\n", "\r"),
		"CR LF": with("\n", "\r\n"), "tabs": with(",", "\t"), "bars": with(",", "|"), "spaces": with(",", " , "),
		"sep": "sep=;\n" + with(",", ";"), "title": "Report,,,,\n\n" + plain + ",,,,\n  \n", "comments": "# a, b\n" + plain + "# end\n",
		"decimal comma": with("1234.5", "1.234,50", ",", ";"), "thousands": with("1234.5", `"1,234.5"`), "exponent": with("1234.5", "1.2345E+3"),
		"day first": with("2024-01-31", "31/01/2024", "2023-02-01", "01/02/2023"), "yes": with("true", "Yes", "false", "NO"),
		"month first": with("2024-01-31", "1/31/2024 12:00 AM", "2023-02-01", "Feb 1 2023"), "zone": with("-31", "-31 00:00:00.000+0000"),
	} {
		cases[name] = fileCase{
			loads: one("t.csv", text), query: "q(func: type(t), orderasc: id) { id name price born ok }",
			want: `"q":[{"id":1,"name":"Müller","price":1234.5,"born":"2024-01-31T00:00:00Z","ok":true},` +
				`{"id":2,"name":"Bob","price":3,"born":"2023-02-01T00:00:00Z","ok":false}]`,
		}
	}
	runCases(t, cases)
}

// No row or cell is lost, and each guess is reported.
func TestTables(t *testing.T) {
	const annBob = `"q":[{"name":"Ann"},{"name":"Bob"}]`
	skip := live.Config{SkipErrors: true}
	dates := func(form string) live.Config {
		return live.Config{Reading: live.Reading{Table: live.Table{Dates: form}}}
	}
	runCases(t, map[string]fileCase{
		"repeated key":   {loads: one("t.csv", "land,name\nDE,Ann\nDE,Bob\n"), query: names, want: annBob, says: "t.csv:3: the first column"},
		"two years":      {loads: []texts{{"s.1.csv": "id,name\n1,Ann", "s.2.csv": "id,name\n1,Bob"}}, query: names, want: annBob},
		"ambiguous date": {loads: one("t.csv", "id,d\n1,01/02/2024\n"), says: `t.csv:2: column d: "01/02/2024" may begin with the day`},
		"ambiguous mark": {loads: one("t.csv", "id;n\n1;1.234\n"), says: "--decimal"},
		"quotes": {
			loads: one("t.csv", "name,n\r\n5\" pipe,4\n\"x \"\"y\"\",\nz\" ,5\n\"nut\"\t,\"\""), query: names,
			want: `"q":[{"name":"5\" pipe"},{"name":"nut"},{"name":"x \"y\",\nz"}]`,
		},
		"serial dates without a choice": {
			loads: one("t.csv", "id,orderDate\n1,45322\n"), query: "q(func: type(t)) { orderDate }", want: `"q":[{"orderDate":45322}]`,
			says: `t.csv:2: column orderDate: "45322" is read as a number, but may be the date 2024-01-31`,
		},
		"serial dates": {
			schema: "x: datetime .", loads: one("t.csv", "id;paid_at;x;candidate;date_id;born\n1;45322,41667;59;45322;45322;1990\n"),
			cfg: dates("excel"), query: "q(func: type(t)) { paid_at x candidate date_id born }",
			want: `"q":[{"paid_at":"2024-01-31T10:00:00Z","x":"1900-02-28T00:00:00Z","candidate":45322,"date_id":45322,"born":1990}]`,
		},
		"serial dates from 1904": {
			loads: one("t.csv", "id,date\n1,43860\n"), cfg: dates("excel1904"), query: "q(func: type(t)) { date }",
			want: `"q":[{"date":"2024-01-31T00:00:00Z"}]`,
		},
		"serial date for a datetime": {schema: "x: datetime .", loads: one("t.csv", "id,x\n1,45322\n"), says: "--dates excel", fails: true},
		"unit":                       {loads: one("t.csv", "id,n\n1,$5\n"), says: "has a unit"},
		"no header":                  {loads: one("t.csv", "1,Ann\n2,Bob\n"), says: "--names", fails: true},
		"open quote": {
			loads: one("t.csv", "id,name\n1,Ann\n2,\"Cid\n3,Bob\n4,Dan,Jr.\n"), cfg: skip, query: names, want: annBob,
			says: "4 records read = 2 loaded + 2 skipped",
		},
		"codes and gaps": {
			loads: one("t.csv", "id,zip,n,land\n1,01581,NA,NA\n2,12209,4,DE\n"), query: "q(func: type(t), orderasc: id) { zip n land }",
			want: `"q":[{"zip":"01581","land":"NA"},{"zip":"12209","n":4,"land":"DE"}]`,
		},
		"existing definitions": {
			schema: "id: string .\nname: string @index(term) .\nprice: float .", loads: one("t.csv", "id,name,price\n7,Ann,3\n"),
			query: `q(func: anyofterms(name, "ann")) { id }`, want: `"q":[{"id":"7"}]`, says: "existing predicate price: float",
		},
		"too narrow":    {schema: "n: int .", loads: one("t.csv", "id,n\n1,4.75\n"), says: "t.csv:2: column n", fails: true},
		"misnamed file": {loads: []texts{{"t.csv": "id,pay\n1,2", "mapping.yaml": "u.csv: {columns: {pay: {omit: true}}}"}}, says: "u.csv", fails: true},
		"edges and values": {
			loads: []texts{{
				"p.csv": "id|name\n1|Ann\n2|Bob\n3|Cid", "k.csv": "P|P|since\n1|2|2001\n1|3|2002", "m.csv": "P|mail\n1|a\n1|b",
				"mapping.yaml": "k.csv: {edge: knows, from: {column: P, file: p.csv}, to: {column: P_2, file: p.csv}}\nm.csv: {of: p.csv}",
			}},
			query: "q(func: has(knows)) { name count(mail) knows (orderasc: name) @facets { name } }",
			want:  `"q":[{"name":"Ann","count(mail)":2,"knows":[{"name":"Bob","knows|since":2001},{"name":"Cid","knows|since":2002}]}]`,
		},
		"neo4j-admin": {
			loads: []texts{{
				"n_header.csv": "k:ID(P),name,age:int,:LABEL", "n.csv": "a,Ann,3,A;B\nb,Bob,,A", "r.csv": ":START_ID(P),w:float,:END_ID(P),:TYPE\na,1.5,b,KNOWS",
			}},
			query: "q(func: type(B)) { age KNOWS @facets { name } }", want: `"q":[{"age":3,"KNOWS":[{"name":"Bob","KNOWS|w":1.5}]}]`,
		},
		"edge list": {
			loads: one("web.txt", "# Nodes: 3\n0 1\n0 2\n"), query: "q(func: has(web)) { id web (orderasc: id) { id } }",
			want: `"q":[{"id":0,"web":[{"id":1},{"id":2}]}]`,
		},
		"dry run": {loads: one("t.csv", "name\nAnn"), cfg: live.Config{DryRun: true}, query: "q(func: type(t)) { uid }", want: `"q":[]`, says: "name: string"},
	})
}

// Types come from all values, and each format keeps its content.
func TestFormats(t *testing.T) {
	const xsd, xml = "^^<http://www.w3.org/2001/XMLSchema#", `<?xml version="1.0"?>`
	const tenants = "<0x1> <name> \"Ann\" <0x0> .\n<0x2> <name> \"Bob\" <0x2> .\n<0x3> <dgraph.xid> \"groot\" <0x2> ."
	runCases(t, map[string]fileCase{
		"numbers in quotes": {
			loads: one("d.jsonl", `{"n":"97.0"}`+"\n"+`{"n":"263.5"}`), says: "n has only numbers in quotes",
			query: "q(func: has(n), orderasc: n) { n }", want: `"q":[{"n":"263.5"},{"n":"97.0"}]`,
		},
		"numbers in quotes with a type": {
			schema: "n: float .", loads: one("d.jsonl", `{"n":"97.0"}`+"\n"+`{"n":"263.5"}`),
			query: "q(func: has(n), orderasc: n) { n }", want: `"q":[{"n":97},{"n":263.5}]`,
		},
		"widening": {
			loads: one("d.json", `[{"n":5,"zip":12209,"tag":"x"},{"n":4.75,"zip":"01581","tag":["p","q"]}]`),
			query: "q(func: has(n), orderasc: n) { n zip count(tag) }",
			want:  `"q":[{"n":4.75,"zip":"01581","count(tag)":2},{"n":5,"zip":"12209","count(tag)":1}]`,
		},
		"fraction for an int": {schema: "n: int .", loads: one("d.json", `{"n":4.75}`), says: "does not fit the predicate n", fails: true},
		"array for one value": {schema: "n: int .", loads: one("d.json", `{"n":[1,2]}`), says: "no list", fails: true},
		"broken lines": {
			loads: one("d.jsonl", "{\"name\":\"Ann\"}\n{\"name\":\"C\n{\"a\":1\n{\"set\":[{\"name\":\"Bob\"}]}"), cfg: live.Config{SkipErrors: true},
			query: names, want: `"q":[{"name":"Ann"},{"name":"Bob"}]`, says: "d.jsonl:3: ",
		},
		"published RDF": {
			loads: []texts{
				{"a.nt": `<e:a> <l> "A"@en .` + "\n" + `<e:a> <n> "9"` + xsd + "long> .\n<e:a> <x> <e:b> .\n" + `<e:a> <x> "5"^^<e:usd> .`},
				{"b.nt": `<e:a> <d> "2024-01-31+01:00"` + xsd + "date> .\n<e:a> <m> \"1\"@en .\n<e:a> <m> \"2\"@en ."},
			},
			query: `q(func: eq(iri, "e:a")) { l@en n x { iri } x.value d count(m.en) }`,
			want:  `"q":[{"l@en":"A","n":9,"x":[{"iri":"e:b"}],"x.value":"5","d":"2024-01-31T00:00:00+01:00","count(m.en)":2}]`,
		},
		"Turtle": {
			loads: one("d.ttl", "@base <http://e/x/> .\nPREFIX : <e:>\n<../a> a :T ; :n 1, 2 ; :k [ :l '''x\ny'''@en ; :b true ] ; :c (1.5) ."),
			query: `q(func: eq(iri, "http://e/a")) { count(<e:n>) <e:k> { <e:l>@en <e:b> } count(<e:c>) }`,
			want:  `"q":[{"count(e:n)":2,"e:k":[{"e:l@en":"x\ny","e:b":true}],"count(e:c)":1}]`,
		},
		"GraphML": {
			loads: one("g.graphml", xml+`<graphml><key id="a" for="node" attr.name="name"><default>Bob</default></key>`+
				`<key id="w" for="edge" attr.name="w" attr.type="double"/><graph><node id="1"><data key="a">Ann</data></node><node id="2"/>`+
				`<edge source="1" target="2"><data key="w">0.5</data></edge></graph></graphml>`),
			query: "q(func: has(edge)) { name edge @facets { name } }", want: `"q":[{"name":"Ann","edge":[{"name":"Bob","edge|w":0.5}]}]`,
		},
		"lists of Neo4j": {
			loads: one("e.json", `{"type":"node","id":"0","labels":["A"],"properties":{"v":[0.5,0.25,0.5],"n":[3,3]}}`+"\n"+
				`{"type":"relationship","label":"R","properties":{"roles":["Neo"]},"start":{"id":"0"},"end":{"id":"0"}}`),
			query: "q(func: type(A)) { v n @facets R @facets { dgraph.type } }",
			want:  `"q":[{"v":[5E-01,2.5E-01,5E-01],"n":[3],"n|index":{"0":0},"n|repeats":{"0":"1"},"R":[{"dgraph.type":["A"],"R|roles":"[\"Neo\"]"}]}]`,
		},
		"GEXF":    {loads: one("d.gexf", xml+`<gexf version="1.3"/>`), says: "GEXF", fails: true},
		"Excel":   {loads: one("d.xlsx", "PK\x03\x04..."), says: "Excel", fails: true},
		"tenants": {loads: one("g01.rdf", tenants), says: "--namespaces", fails: true},
		"one tenant": {
			loads: one("g01.rdf", tenants), cfg: live.Config{Reading: live.Reading{Namespaces: "2"}}, query: names, want: `"q":[{"name":"Bob"}]`,
			says: "3 records read = 1 loaded + 2 skipped",
		},
		"export of Dgraph": {
			loads: []texts{{
				"g01.json":       `[{"uid":"0x1","namespace":"0x0","pw":"$2a$10$Hk4Fnm4OBQ6sGf3r6EgGOe8DGZajnUwNX/YU4WMaN7pBT7kgngw6a"}]`,
				"g01.schema":     "[0x0] <pw>:password . \n[0x0] <dgraph.xid>:string @index(exact) .\n[0x0] <B.n>:string @index(term) .",
				"g01.gql_schema": `[{"Namespace":0,"Schema":"type B { n: String }"}]`,
			}},
			cfg:   live.Config{Paths: []string{"."}},
			query: `q(func: uid(1)) { checkpwd(pw, "secret123") namespace } g(func: has(dgraph.graphql.schema)) { count(uid) } i(func: anyofterms(B.n, "x")) { uid }`,
			want:  `"q":[{"checkpwd(pw)":true}],"g":[{"count":1}],"i":[]`,
		},
	})
}

// A second load updates the graph nodes that have the same key.
func TestUpsertPredicate(t *testing.T) {
	by := func(name string) live.Config { return live.Config{Reading: live.Reading{UpsertPredicate: name}} }
	const want = `"q":[{"name":"Anna"},{"name":"Bob"}]`
	runCases(t, map[string]fileCase{
		"names": {
			loads: []texts{{"a.rdf": `_:a <name> "Ann" .`}, {"b.rdf": "_:a <name> \"Anna\" .\n_:b <name> \"Bob\" ."}}, cfg: by("xid"), query: names, want: want,
		},
		"no index": {
			schema: "mail: string .", loads: []texts{{"a.json": `{"mail":"<a>","name":"Ann"}`}, {"b.json": `{"mail":"<a>","name":"Anna"}{"mail":"b","name":"Bob"}`}},
			cfg: by("mail"), query: names, want: want, says: "1 existing nodes",
		},
		"another file name": {
			loads: []texts{{"a.csv": "id,name\n1,Ann"}, {"b.csv": "id,name\n1,Anna\n2,Bob"}}, cfg: by("id"), query: names, want: want,
		},
		"ids of two tables": {
			loads: []texts{{"a.csv": "id,name\n1,Ann", "b.csv": "id,name\n1,Bob"}, {"a.csv": "id,name\n1,Anna"}}, cfg: by("id"), query: names, want: want,
		},
	})
}

// The mapping that a load writes makes the same choices.
func TestWrittenMapping(t *testing.T) {
	files := fstest.MapFS{"nodes.csv": {Data: []byte("id;n;d\n1;1,5;31/01/2024")}, "e.csv": {Data: []byte("source,target,w\n1,1,2")}}
	client := embedded.ForTest(t).Server().Loader()
	cfg := live.Config{Files: files, Paths: []string{"nodes.csv", "e.csv"}, DryRun: true}
	var plans []string
	cfg.OnPlan = func(p *live.Plan) error {
		text, err := json.Marshal([]any{p.Files, p.New, p.Mapping})
		plans, files["m.yaml"] = append(plans, string(text)), &fstest.MapFile{Data: []byte(p.Mapping)}
		return err
	}
	for _, cfg.Mapping = range []string{"", "m.yaml"} {
		if _, err := live.Run(t.Context(), cfg, client); err != nil {
			t.Fatal(err)
		}
	}
	if plans[0] != plans[1] || !strings.Contains(plans[0], "edges e from nodes to nodes") {
		t.Errorf("%s\n%s", plans[0], plans[1])
	}
}

// A load finds a replaced statement at any distance from the first one, and reports none if there is none.
func TestReplacedStatements(t *testing.T) {
	client := embedded.ForTest(t).Server().Loader()
	if err := client.Alter(t.Context(), &api.Operation{Schema: "age: int ."}); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		line, last, want string
		notes            int
	}{
		{"_:%d <age> \"1\" .\n", `_:0 <age> "1" .`, "age: int", 0},
		{"_:%d <age> \"1\" .\n", `_:0 <age> "2" .`, "replace 1 earlier", 1},
		{"_:%d <new> \"1\" .\n", `_:0 <new> "2" .`, "new: [default]", 0},
		{"_:%d <knows> _:b (w=1) .\n", "_:0 <knows> _:b (w=2) .\n_:1 <knows> _:b .", "at least 2 edges connect the same nodes", 1},
	} {
		var text []byte
		for i := range seed.Rounds(70_000, 700_000) {
			text = fmt.Appendf(text, c.line, i)
		}
		var said strings.Builder
		cfg := live.Config{Files: fstest.MapFS{"a.rdf": {Data: append(text, c.last...)}}, Paths: []string{"a.rdf"}, DryRun: true}
		cfg.OnPlan = func(p *live.Plan) error { return p.Print(&said, true) }
		_, err := live.Run(t.Context(), cfg, client)
		if err != nil || !strings.Contains(said.String(), c.want) || strings.Count(said.String(), "note: ") != c.notes {
			t.Errorf("%s: %v\n%s", c.last, err, &said)
		}
	}
}
