package live_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"dragg/load/live"
	"dragg/systest/embedded"
)

func withTable(t live.Table) live.Config { return live.Config{Reading: live.Reading{Table: t}} }

// edgesOf returns a query for the edges of a predicate between nodes with ids.
func edgesOf(name string) string {
	return fmt.Sprintf("q(func: has(%s), orderasc: id) { id %[1]s (orderasc: id) @facets { id } }", name)
}

// Each guess about a table keeps its cells or has a note, and the flag that the note names decides it.
func TestGuessesAboutTables(t *testing.T) {
	const titles = "q(func: has(name), orderasc: id) { name }"
	const stray = "id,name,year\n1,\"A,2011\n2,B,2012\n3,12\",2013\n"
	tabs := strings.ReplaceAll(stray, ",", "\t")
	runCases(t, map[string]fileCase{
		"stray quotes":        {loads: one("t.tsv", tabs), query: titles, want: `"q":[{"name":"\"A"},{"name":"B"},{"name":"12\""}]`, says: "--quotes"},
		"stray quotes in CSV": {loads: one("t.csv", stray), says: "guess: t.csv:2: quotes join the lines up to 4"},
		"no quotes": {
			loads: one("t.csv", stray), cfg: withTable(live.Table{Quotes: "none"}), query: titles, want: `"q":[{"name":"\"A"},{"name":"B"},{"name":"12\""}]`,
		},
		"lines in a cell with tabs": {loads: one("t.tsv", "id\tname\tn\n1\t\"a\nb\"\t2\n"), query: titles, want: `"q":[{"name":"a\nb"}]`},
		"CR LF in a cell":           {loads: one("t.csv", "id,name\r\n1,\"a\r\n\r\nb\nc\"\r\n"), query: titles, want: `"q":[{"name":"a\r\n\r\nb\nc"}]`},
		"name in its column":        {loads: one("t.csv", "Ann,Oslo\nBob,Oslo\n"), says: `"Oslo" is also in line 2; if it is data`},
		"only texts":                {loads: one("t.csv", "Ann,Oslo\nBob,Rome\n"), says: "guess: t.csv:1: this line is read as the header"},
		"one number":                {loads: one("t.csv", "Ann,SW1A\nBob,LS1\nCat,10115\n"), says: "guess: t.csv:1: this line is read as the header"},
		"rows like comments":        {loads: one("t.csv", "#,name\n#1,Ann\n#2,Bob\nx,Cat\n"), says: "not kept: t.csv:1: this line has the cells of a row"},
		"total":                     {loads: one("t.csv", "name,n\nAnn,1\nTotal,1\n"), says: "guess: t.csv:3: the last row"},
		"infinity":                  {loads: one("t.csv", "id,n\n1,inf\n"), says: "cannot show it"},
		"value far to the right":    {loads: one("t.csv", "id,n\n1,2\n2,3\n3,4"+strings.Repeat(",", 30_000)+"x\n"), says: "t.csv", fails: true},
		"versions": {
			loads: one("t.csv", "id,name\n1,1.1\n2,1.2\n3,1.10\n"), query: titles, want: `"q":[{"name":"1.1"},{"name":"1.2"},{"name":"1.10"}]`,
			says: "would become one number",
		},
		"prices":                {loads: one("t.csv", "id,name\n1,1.10\n2,2\n3,1.10\n"), query: titles, want: `"q":[{"name":1.1},{"name":2},{"name":1.1}]`},
		"versions for a float":  {schema: "v: float .", loads: one("t.csv", "id,v\n1,1.10\n2,1.1\n"), says: "not kept: t.csv:2: column v"},
		"versions as ends":      {loads: one("e.csv", "source,target\n1.1,1.10\n"), query: edgesOf("e"), want: `"q":[{"id":"1.1","e":[{"id":"1.10"}]}]`},
		"code":                  {loads: one("t.csv", "id,a,b\n1,1E2,\"101,102,103\"\n"), says: "--text a keeps the text; likewise b"},
		"code as text":          {loads: one("t.csv", "id,name\n1,1E2\n"), cfg: withTable(live.Table{Text: []string{"name"}}), query: titles, want: `"q":[{"name":"1E2"}]`},
		"misspelt text column":  {loads: one("t.csv", "id,a\n1,2\n"), cfg: withTable(live.Table{Text: []string{"b"}}), says: "no table has a column b", fails: true},
		"escape code in a note": {loads: one("t.csv", "id,a\x1b[31m\n1,1\n2,x\n"), says: `column a\x1b[31m is read as text`},
		"escape code in errors": {loads: one("t.csv", "id,a\x1b[31m\n1,1\n"), cfg: withTable(live.Table{Key: "k"}), says: `id, a\x1b[31m`, fails: true},
		"options of Neo4j": {
			loads: one("t.csv", "id:ID{label:P},at:datetime{timezone:+02:00},p:point,g:point{crs:WGS-84}\n1,2018-05-10T10:30,\"{x:1, y:2}\",\"{x:1, y:2}\"\n"),
			query: "q(func: type(P)) { at p g }",
			want:  `"q":[{"at":"2018-05-10T10:30:00+02:00","p":"{x:1, y:2}","g":{"type":"Point","coordinates":[1,2]}}]`,
		},
		"unknown option of Neo4j": {loads: one("t.csv", "id:ID,n:int{unit:m}\n1,2\n"), says: `not kept: t.csv: column n: the option "unit:m"`},
	})
}

// The usual files of edges give edges, or a note says why not.
func TestFilesOfEdges(t *testing.T) {
	const ab = `"q":[{"id":"a","r":[{"id":"b"}]}]`
	const graphML = `<graphml><key id="l" for="edge" attr.name="label"/><graph><node id="a"/><node id="b"/>` +
		`<edge source="a" target="b"><data key="l">r</data></edge></graph></graphml>`
	const user = `{"type":"node","id":"%d","labels":["U"],"properties":{"id":"%s"}}`
	const relationship = `{"type":"relationship","id":"0","label":"r","start":{"id":"0"},"end":{"id":"1"}}`
	byLabel := withTable(live.Table{EdgeColumn: "label"})
	cases := map[string]fileCase{
		"NetworkX": {
			loads: one("r.edgelist", "a b {'w': 1.5, 'n': \"it's, a: b\", 'l': [1, 2], 'x': None}\n"), query: edgesOf("r"),
			want: `"q":[{"id":"a","r":[{"id":"b","r|l":"[1, 2]","r|n":"it's, a: b","r|w":1.5}]}]`,
		},
		"NetworkX with tabs": {
			loads: one("r.edgelist", "a b\tc\t{'w': 1}\n"), query: edgesOf("r"), want: `"q":[{"id":"a b","r":[{"id":"c","r|w":1}]}]`,
		},
		"NetworkX with spaces": {loads: one("r.edgelist", "New York Boston {'w': 1}\n"), says: "with tabs between them", fails: true},
		"Gremlin": {
			loads: []texts{{"v.csv": "~id,~label,t:String(set)[]\na,P,x\\;y;z\nb,P,", "e.csv": "~id,~from,~to,~label,d:int\ne1,a,b,r,7"}},
			query: "q(func: has(r)) { id count(t) r @facets { id } }", want: `"q":[{"id":"a","count(t)":2,"r":[{"id":"b","r|d":7,"r|id":"e1"}]}]`,
		},
		"numbered rows":         {loads: one("r.csv", "id,source,target\n1,a,b\n"), query: edgesOf("r"), want: `"q":[{"id":"a","r":[{"id":"b","r|id":1}]}]`},
		"hashtag":               {loads: one("r.csv", "source,target\n#a,b\n# end\n"), query: edgesOf("r"), want: `"q":[{"id":"#a","r":[{"id":"b"}]}]`},
		"other ends":            {loads: one("r.csv", "n,from_user,to_user\n1,a,b\n"), says: "no edge; --from-column from_user --to-column to_user"},
		"ends in JSON":          {loads: one("r.json", `[{"source":"a","target":"b"}]`), says: "they give no edge"},
		"label as facet":        {loads: one("e.csv", "source,target,label\na,b,r\n"), says: "--edge-column label"},
		"parallel edges":        {loads: one("e.csv", "source,target,w\na,b,1\na,b,2\n"), says: "not kept: e: at least 1 edges"},
		"adjacency":             {loads: one("g.json", `{"nodes":[{"id":0}],"adjacency":[[{"id":0}]]}`), says: "its nodes are not connected"},
		"links of a service":    {loads: one("g.json", `{"nodes":[{"n":1}],"links":[{"meta":{"from":"a"}}]}`), says: "g.json: JSON"},
		"two lists":             {loads: []texts{{"a.txt": "1 2\n", "b.txt": "1 3\n"}}, says: "with --type NAME, they share their nodes"},
		"padded end":            {loads: one("r.csv", "source,target\na,\" a\"\n"), says: `not kept: r.csv:2: column target: as a key, " a"`},
		"empty key of a link":   {loads: one("g.json", `{"nodes":[{"id":1}],"links":[{"source":1,"target":1,"":"x"}]}`), says: "edge: [uid]"},
		"id of an edge":         {loads: one("g.graphml", `<graphml><edge id="LH400" source="a" target="b"/></graphml>`), says: `edges, such as "LH400"`},
		"id twice in GraphML":   {loads: one("g.graphml", `<graphml><node id="1"/><node id="1"/></graphml>`), says: `several nodes have the id "1"`},
		"no edges":              {loads: one("g.graphml", `<graphml><graph><node id="a"/></graph></graphml>`), says: "has no edges"},
		"graph in each line":    {loads: one("g.json", strings.Repeat(`{"nodes":[{"id":1}],"edges":[{"source":1,"target":1}]}`+"\n", 2)), says: "2 records read"},
		"graph in one line":     {loads: one("g.jsonl", `{"nodes":[{"id":1}],"edges":[{"source":1,"target":1}]}`), says: "g.jsonl: JSON"},
		"repeated id":           {loads: one("g.json", `{"nodes":[{"id":1},{"id":1}],"links":[{"source":1,"target":1}]}`), says: "several nodes have the id 1"},
		"repeated name":         {loads: one("g.json", `{"nodes":[{"name":"a"},{"name":"a"}],"links":[{"source":"a","target":"a"}]}`), says: `have the name "a"`},
		"id as number and text": {loads: one("g.json", `{"nodes":[{"id":1},{"id":"1"}],"links":[{"source":1,"target":"1"}]}`), says: `the ids 1 and "1"`},
		"null in a list":        {loads: one("g.json", `{"directed":true,"nodes":[{"l":[1,null,2]}],"links":[]}`), says: "not kept: g.json: null"},
		"similar labels":        {loads: one("g.graphml", `<graphml><node id="a" labels=":a b"/><node id="b" labels=":a_b"/></graphml>`), says: `"a b" and "a_b"`},
		"positions of D3": {
			loads: one("g.json", `{"links":[{"source":0,"target":1,"value":2}],"nodes":[{"name":"Ann"},{"name":"Bob","x":NaN}],"title":"t"}`),
			query: "q(func: has(edge)) { name edge @facets { name } }", want: `"q":[{"name":"Ann","edge":[{"name":"Bob","edge|value":2}]}]`,
			says: "not kept: g.json: title describes the graph itself",
		},
	}
	for name, c := range map[string]fileCase{
		"triples":                 {loads: []texts{{"train.txt": "a\tr\tb\na\ts\tc\nb\ts\ta\nb\tr\tb\n"}}},
		"triples with a last tab": {loads: one("t.tsv", "a\tr\tb\t\nb\tr\tb\t\n")},
		"triples with a header":   {loads: one("t.tsv", "head\trelation\ttail\na\tr\tb\n")},
		"named by a column":       {loads: one("e.csv", "source,target,label\na,b,r\n"), cfg: byLabel},
		"named in a mapping":      {loads: []texts{{"e.csv": "x,y,z\na,b,r\n", "mapping.yaml": "e.csv: {from: {column: x}, to: {column: y}, edge_column: z}"}}},
		"ends by flags":           {loads: one("r.csv", "x,y\na,b\n"), cfg: withTable(live.Table{From: &live.Endpoint{Column: "x"}, To: &live.Endpoint{Column: "y"}})},
		"long comment":            {loads: one("g.xml", `<?xml version="1.0"?><!--`+strings.Repeat("x", 100<<10)+"-->"+graphML), cfg: byLabel},
		"node-link":               {loads: one("g.json", `{"directed":true,"nodes":[{"id":"a"}],"edges":[{"label":"r","source":"a","target":"b"}]}`), cfg: byLabel},
		"APOC with arrays":        {loads: one("g.json", fmt.Sprintf(`{"nodes":[`+user+","+user+`],"rels":[%s]}`, 0, "a", 1, "b", relationship))},
		"APOC with ids as keys":   {loads: one("g.json", fmt.Sprintf(`{"nodes":{"0":`+user+`,"1":`+user+`},"rels":{"0":%s}}`, 0, "a", 1, "b", relationship))},
	} {
		c.query, c.want = `q(func: has(r), orderasc: id, first: 1) { id r @facets { id } }`, ab
		cases[name] = c
	}
	runCases(t, cases)
}

// The JSON of other programs keeps its values, and selects no stored node.
func TestForeignJSON(t *testing.T) {
	old, numbered := texts{"a.rdf": `<0x3e8> <name> "Old" .`}, texts{"b.json": `{"uid":1000,"name":"Ann"}`}
	const withUIDs = "q(func: has(name), orderasc: name) { name uid_ }"
	runCases(t, map[string]fileCase{
		"number in uid": {loads: []texts{old, numbered}, query: withUIDs, want: `"q":[{"name":"Ann","uid_":1000},{"name":"Old"}]`, says: "--uid-field node"},
		"uid of a node": {loads: []texts{old, numbered}, cfg: live.Config{Reading: live.Reading{UIDField: "node"}}, query: withUIDs, want: `"q":[{"name":"Ann"}]`},
		"text in uid":   {loads: one("a.json", `{"uid":"jdoe","name":"Ann"}`), says: "not kept: a.json: a text in the field uid"},
		"uid as a value": {
			loads: one("a.json", `{"uid":"jdoe","name":"Ann"}`), cfg: live.Config{Reading: live.Reading{UIDField: "value"}},
			query: withUIDs, want: `"q":[{"name":"Ann","uid_":"jdoe"}]`,
		},
		"keys": {
			loads: one("a.jsonl", `{"@t":1,"a b":2,"k":3,"k":4}`+"\n"+`{"a_b":5,"a b":6,"_t":7}`), query: "q(func: has(a_b_2), orderasc: a_b_2) { _t _t_2 a_b a_b_2 k k_2 }",
			want: `"q":[{"_t_2":1,"a_b_2":2,"k":3,"k_2":4},{"_t":7,"a_b":5,"a_b_2":6}]`,
		},
		"values": {
			loads: one("a.json", `{"grid":[[1, 2],[3]],"n":NaN,"_id":{"$oid":"5f"},"l":{"$numberLong":"7"}}`), query: "q(func: has(grid)) { grid n _id l }",
			want: `"q":[{"grid":"[[1,2],[3]]","_id":"5f","l":7}]`, says: "not kept: a.json: NaN",
		},
		"GeoJSON": {
			loads: one("a.geojson", `{"a":{"type":"Point","bbox":[2,1,2,1],"coordinates":[2,1]},"b":{"type":"Point","title":"x","coordinates":[2,1]},`+
				`"c":{"type":"Point","crs":"EPSG:3857","coordinates":[900,1]}}`),
			query: "q(func: has(a)) { a b { title coordinates } c }",
			want: `"q":[{"a":{"type":"Point","coordinates":[2,1]},"b":{"title":"x","coordinates":{"type":"Point","coordinates":[2,1]}},` +
				`"c":"{\"type\":\"Point\",\"crs\":\"EPSG:3857\",\"coordinates\":[900,1]}"}]`,
		},
		"dates of MongoDB": {
			loads: one("a.json", `{"a":{"$date":{"$numberLong":"1700000000123"}},"b":{"$date":-1000}}`), query: "q(func: has(a)) { a b }",
			want: `"q":[{"a":"2023-11-14T22:13:20.123Z","b":"1969-12-31T23:59:59Z"}]`,
		},
		"number with a language": {loads: one("a.json", `{"price@usd":5}`), query: "q(func: has(price@usd)) { price@usd }", want: `"q":[{"price@usd":"5"}]`, says: "as text"},
		"key iri": {
			loads: []texts{{"a.jsonld": `{"@id":"e:a","iri":"e:b","e:p":"first"}`}, {"b.nt": `<e:b> <e:p> "second" .`}},
			query: "q(func: has(iri), orderasc: iri) { iri iri_ <e:p> }", says: "--iri-predicate",
			want: `"q":[{"iri":"e:a","iri_":"e:b","e:p":"first"},{"iri":"e:b","e:p":"second"}]`,
		},
		"repeated key of JSON-LD": {loads: one("a.jsonld", `{"@id":"e:a","e:n":1,"e:n":2}`), says: `the key "e:n" twice`, fails: true},
		"null in a context":       {loads: one("a.jsonld", `{"@context":{"z":null},"e:n":1,"z":2}`), says: "not kept: a.jsonld: keys that the context"},
		"line end in a key":       {loads: one("a.json", `{"a\nnote: b":[[1]]}`), says: `a\nnote: b has an array`},
	})
}

// A large object is read as several records, which give the same graph as one record would.
func TestLargeObjects(t *testing.T) {
	items := strings.Repeat(`{"text":"`+strings.Repeat("x", 20<<10)+`"},`+"\n", 60) + `{"name":"last"}`
	const query = "q(func: has(page)) { page end result { total count(items) } }"
	const want = `"q":[{"page":1,"end":true,"result":{"total":61,"count(items)":61}}]`
	wrapped := `{"page":1,"result":{"items":[` + items + `],"total":61},"end":true}`
	runCases(t, map[string]fileCase{
		"wrapped":     {loads: one("a.json", wrapped), query: query, want: want, says: "64 records read"},
		"in an array": {loads: one("a.json", "["+wrapped+"]"), query: query, want: want},
		"mutation":    {loads: one("a.json", `{"set":[`+items+`]}`), query: "q(func: has(set)) { uid }", want: `"q":[]`, says: "61 records read"},
		"late uid":    {loads: one("a.json", `{"items":[`+items+`],"uid":"0x7"}`), query: "q(func: uid(7)) { count(items) }", want: `"q":[{"count(items)":61}]`},
		"incomplete":  {loads: one("a.json", `{"items":[`+items), says: "a.json:61: invalid JSON: the file ends", fails: true},
		"many values": {loads: one("a.json", `{"n":[`+strings.Repeat("1,", 1_000_000)+`1]}`), says: "limit of 1000000", fails: true},
	})
}

// The size of an object does not change its meaning.
func TestSmallAndLargeObjects(t *testing.T) {
	const named, nested = "q(func: uid(77)) { name count(items) }", "q(func: has(boss)) { boss @facets { count(items) } }"
	const ann, boss = `"q":[{"name":"Ann","count(items)":3}]`, `"q":[{"boss":{"count(items)":3,"boss|since":2020}}]`
	cases := map[string]fileCase{}
	for size, n := range map[string]int{"small": 1, "large": 400 << 10} {
		item := `{"text":"` + strings.Repeat("x", n) + `"}`
		file := func(text string) []texts {
			return one("a.json", strings.NewReplacer("ITEMS", item+","+item+","+item, "SPACE", strings.Repeat(" ", 3*n)).Replace(text))
		}
		for name, c := range map[string]fileCase{
			"uid in a mutation":        {loads: file(`{"set":[{"uid":77,"name":"Ann","items":[ITEMS]}]}`), query: named, want: ann},
			"one object in a mutation": {loads: file(`{"set":{"a":{"items":[ITEMS],"name":"Ann","uid":77}}}`), query: named, want: ann},
			"uid by the flag": {
				loads: file(`[{"uid":77,"name":"Ann","items":[ITEMS]}]`), cfg: live.Config{Reading: live.Reading{UIDField: "node"}}, query: named, want: ann,
			},
			"late uid":          {loads: file(`[{"a":[ITEMS]},{"b":[{"items":[ITEMS],"name":"Ann","uid":"0x4d"}]}]`), query: named, want: ann},
			"foreign uid":       {loads: file(`{"items":[ITEMS],"uid":77}`), query: "q(func: has(items)) { uid_ }", want: `"q":[{"uid_":77}]`, says: "--uid-field node"},
			"facet within":      {loads: file(`{"boss":{"items":[ITEMS],"boss|since":2020}}`), query: nested, want: boss},
			"facet beside":      {loads: file(`{"boss":{"items":[ITEMS]},"boss|since":2020}`), query: nested, want: boss},
			"repeated key":      {loads: file(`{"k":[ITEMS],"k":1}`), query: "q(func: has(k)) { count(k) k_2 }", want: `"q":[{"count(k)":3,"k_2":1}]`},
			"array in an array": {loads: file(`{"k":[ITEMS,[1]]}`), query: "q(func: has(text)) { uid }", want: `"q":[]`},
			"no list":           {schema: "items: uid .", loads: file(`{"items":[ITEMS]}`), says: "is no list", fails: true},
			"geometry": {
				loads: file(`{"loc":{"bbox":[2,1,2,1],"type":"Point","coordinates":[2,SPACE1]}}`), query: "q(func: has(loc)) { loc }",
				want: `"q":[{"loc":{"type":"Point","coordinates":[2,1]}}]`,
			},
		} {
			cases[size+" "+name] = c
		}
	}
	runCases(t, cases)
}

// A dry run refuses the records that a server would refuse.
func TestDryRunRefusals(t *testing.T) {
	cases := map[string]fileCase{
		"facets":    {loads: one("e.csv", "source,target"+strings.Repeat(",f", 257)+"\na,b"+strings.Repeat(",1", 257)), says: "257 facets"},
		"token":     {schema: "t: string @index(exact) .", loads: one("t.csv", "id,t\n1,"+strings.Repeat("x", 70_000)), says: "too large for the index"},
		"uid":       {loads: one("a.rdf", `<0> <name> "Ann" .`), says: "greater than 0"},
		"duplicate": {schema: "m: string @index(exact) @unique .", loads: one("t.csv", "id,m\n1,a\n2,b\n3,a"), says: "@unique"},
		"request":   {loads: one("t.csv", "id,t\n1,"+strings.Repeat("x", 2000)), cfg: live.Config{RequestBytes: 1000}, says: "the limit is 1000"},
	}
	for name, c := range cases {
		c.cfg.DryRun, c.fails = true, true
		cases[name] = c
	}
	runCases(t, cases)
}

// The notes about losses come first, and name every column however many there are.
func TestLossesAreNeverCut(t *testing.T) {
	files, paths := fstest.MapFS{}, []string{}
	for i := range 50 {
		name := fmt.Sprintf("t%d.csv", i)
		files[name], paths = &fstest.MapFile{Data: []byte("id,ok,n\n1,yes,NA\n2,no, 3\n")}, append(paths, name)
	}
	var out strings.Builder
	cfg := live.Config{Files: files, Paths: paths, DryRun: true}
	cfg.OnPlan = func(p *live.Plan) error { return p.Print(&out, false) }
	if _, err := live.Run(t.Context(), cfg, embedded.ForTest(t).Server().Loader()); err != nil {
		t.Fatal(err)
	}
	text := out.String()
	if strings.Count(text, "note: not kept: ") != 50 || strings.Count(text, "note: guess: ") != 50 ||
		strings.LastIndex(text, "not kept: ") > strings.Index(text, "guess: ") || !strings.HasSuffix(text, "and 10 more, which --dry-run shows\n") {
		t.Error(text)
	}
}
