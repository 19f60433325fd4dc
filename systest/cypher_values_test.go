//go:build systest

package systest

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/neo4j/neo4j-go-driver/v5/neo4j"

	"dragg/internal/seed"
)

// cypherValues has an expression for each kind of value that a property can have, and for the edge cases of each.
var cypherValues = []string{
	"1", "1.0", "'1'", "true", "'true'", "0", "-0.0", "0.0", "0.0 / 0.0", "1.0 / 0.0", "-1.0 / 0.0", "'NaN'", "0.1 + 0.2", "1e21", "4.9e-324",
	"9223372036854775807", "-9223372036854775808", "9007199254740993", "''", "' '", `'a"b\\c\n\r\t\u0000\u2028é😀'`, "'val(x)'", "'uid(x)'",
	"'_STAR_ALL'", "'[1,2]'", "'2024-02-29'", "'2024-02-29T10:00:00Z'", `'{"@type":"date","@value":"2024-02-29"}'`, "$bytes", "$noBytes",
	"[]", "[3, 1, 2, 1]", "[1]", "[1.0]", "[0.1, -0.0, 0.0 / 0.0, 1.0 / 0.0]", `['b', '', 'a', 'b', '"]']`, "[true, false, true]",
	"[date('2024-02-29'), date('1999-01-01')]", "[datetime('2024-02-29T10:00Z'), datetime('2024-02-29T10:00[Asia/Tokyo]')]",
	"[duration('P1D')]", "[point({x: 1, y: 2}), point({x: 3, y: 4})]", "[point({longitude: 1, latitude: 2})]",
	"date('2024-02-29')", "date({year: -999999999})", "date({year: 999999999, month: 12, day: 31})", "date({year: 0})",
	"localtime('00:00')", "localtime('23:59:59.999999999')", "time('12:30+05:45')", "time('00:00-18:00')", "time('12:00Z')",
	"localdatetime('2024-03-31T02:30:00.000000001')", "localdatetime({year: -5000})", "localdatetime('2024-03-10T02:30')",
	"datetime('2024-02-29T10:00Z')", "datetime('2024-02-29T10:00:00.123456789-03:30')", "datetime({year: 12345})",
	"datetime('2024-10-27T02:30+02:00[Europe/Berlin]')", "datetime('2024-10-27T02:30+01:00[Europe/Berlin]')",
	"datetime('1800-01-01T00:00[Europe/Berlin]')", "datetime({year: 2024, timezone: 'UTC'})", "datetime({year: 2024, timezone: '+01:02:03'})",
	"duration('PT0S')", "duration('P1Y2M3DT4H5M6.000000007S')", "duration({months: -1, days: 1, seconds: -1, nanoseconds: 1})",
	"duration({nanoseconds: -1})", "duration({hours: 49})",
	"point({x: 1, y: -0.0})", "point({x: 0.1, y: 1e300, z: -3})", "point({longitude: 13.123456789012345, latitude: -0.0})",
	"point({longitude: -180, latitude: 90, height: 1e-9})",
}

// cypherNames are labels, keys and types that need escapes, or that mean something in DQL, RDF or JSON.
var cypherNames = []string{
	"first name", "uid", "dgraph.type", "dgraph.end", "a@en", "~a", "100%", "a%20b", `<"a">`, "ü😀", "a.b", "a/b#c", "{a}^", `a\b`, "a,b=(c)", "*",
	"namespace", "type", "0x1", "a`b", "@type", "$type",
}

// fillWithCypher stores all cypherValues and cypherNames, parallel relationships, indexes and constraints. Each node has its own id.
func fillWithCypher(t *testing.T, d neo4j.DriverWithContext) {
	t.Helper()
	var nodes []string
	for i, v := range cypherValues {
		nodes = append(nodes, fmt.Sprintf("CREATE (n%d:Value {id: %[1]d, v: %s})-[:FIRST {v: %[2]s}]->(hub), (hub)-[:FURTHER {v: %[2]s}]->(hub)", i, v))
	}
	statements := []string{
		"CREATE CONSTRAINT `one id` FOR (n:Value) REQUIRE n.id IS UNIQUE", "CREATE INDEX by_value FOR (n:Value) ON (n.v)",
		"CREATE CONSTRAINT codes FOR (n:Code) REQUIRE (n.code, n.`sub code`) IS UNIQUE", "CREATE INDEX of_edges FOR ()-[r:FIRST]-() ON (r.v)",
		"CREATE TEXT INDEX texts FOR (n:Value) ON (n.v)", "CREATE POINT INDEX places FOR (n:Value) ON (n.v)",
		"CREATE FULLTEXT INDEX words FOR (n:Value|Code) ON EACH [n.v, n.code] OPTIONS {indexConfig: {`fulltext.analyzer`: 'english'}}",
		"CREATE VECTOR INDEX near FOR (n:Value) ON (n.v) OPTIONS {indexConfig: {`vector.dimensions`: 4, `vector.similarity_function`: 'euclidean'}}",
		"CREATE INDEX unused FOR (n:Nothing) ON (n.never)",
		"CREATE (hub:Hub:Second {id: -1}) " + strings.Join(nodes, " "),
		"CREATE (), (), ({id: -2})-[:both {both: 1}]->({id: -3, both: 2})",
		"UNWIND [[1, 1], [2, '1'], [3, date('2024-02-29')], [4, '2024-02-29']] AS c CREATE (:Code {id: -10 - c[0], code: c[1], `sub code`: 1})",
		"CREATE (a {id: -4}), (b {id: -5}) WITH a, b UNWIND [1, 2, 2, 3] AS n CREATE (a)-[:PAID {n: n}]->(b), (b)-[:PAID]->(a)",
		"MATCH ()-[r:PAID {n: 1}]->() DELETE r", // leaves a stand-in
	}
	for i, name := range cypherNames {
		statements = append(statements, fmt.Sprintf("CREATE (n:%s {id: %d, %[1]s: [1]})-[:%[1]s {%[1]s: [2]}]->(n), (n)-[:%[1]s {%[1]s: 3}]->(n)",
			"`"+strings.ReplaceAll(name, "`", "``")+"`", 1000+i))
	}
	for _, text := range statements {
		queryCypher(t, d, text)
	}
}

func queryCypher(t *testing.T, d neo4j.DriverWithContext, text string) []*neo4j.Record {
	t.Helper()
	result, err := neo4j.ExecuteQuery(t.Context(), d, text, map[string]any{"bytes": []byte{0, 255, '"'}, "noBytes": []byte{}},
		neo4j.EagerResultTransformer)
	if err != nil {
		t.Fatalf("%.200s: %v", text, err)
	}
	return result.Records
}

// exactText returns a text that differs for all values that a driver can tell apart.
func exactText(v any) string {
	var parts []string
	switch v := v.(type) {
	case []any:
		for _, e := range v {
			parts = append(parts, exactText(e))
		}
	case map[string]any:
		for key, e := range v {
			parts = append(parts, fmt.Sprintf("%q: %s", key, exactText(e)))
		}
		slices.Sort(parts)
	case float64:
		return fmt.Sprint("float ", v, math.Signbit(v) && v == 0)
	case neo4j.Point2D:
		return exactText([]any{v.SpatialRefId, v.X, v.Y})
	case neo4j.Point3D:
		return exactText([]any{v.SpatialRefId, v.X, v.Y, v.Z})
	case time.Time:
		return fmt.Sprint(v, v.Location())
	case interface{ Time() time.Time }:
		return fmt.Sprintf("%T %s", v, v.Time())
	case neo4j.Duration:
		return fmt.Sprintf("%#v", v)
	default:
		return fmt.Sprintf("%T %q", v, fmt.Sprint(v))
	}
	return "[" + strings.Join(parts, ", ") + "]"
}

// cypherContent returns a sorted line for each node, relationship, index and constraint, and for searches in the indexes.
func cypherContent(t *testing.T, d neo4j.DriverWithContext) (lines []string) {
	t.Helper()
	const value = "CASE WHEN %s IS :: DATE | LOCAL TIME | ZONED TIME | LOCAL DATETIME | ZONED DATETIME THEN toString(%[1]s) END"
	for _, text := range []string{
		"MATCH (n) RETURN 'node', COLLECT { UNWIND labels(n) AS l RETURN l ORDER BY l }, properties(n), " + fmt.Sprintf(value, "n.v"),
		"MATCH (a)-[r]->(b) RETURN 'outgoing', a.id, type(r), b.id, properties(r), " + fmt.Sprintf(value, "r.v"),
		"MATCH (b) CALL (b) { MATCH (b)<-[r]-(a) RETURN r, a } RETURN 'incoming', a.id, type(r), b.id, properties(r)",
		"SHOW INDEXES YIELD name, type, entityType, labelsOrTypes, properties, owningConstraint WHERE type <> 'LOOKUP' " +
			"RETURN name, type, entityType, COLLECT { UNWIND labelsOrTypes AS l RETURN l ORDER BY l }, properties, owningConstraint",
		"SHOW CONSTRAINTS YIELD name, type, labelsOrTypes, properties",
		"MATCH (n:Value) WHERE n.v IN [1, [3, 1, 2, 1], date('2024-02-29')] RETURN 'found', n.id",
		"CALL db.index.vector.queryNodes('near', 1, [3, 1, 2, 2]) YIELD node RETURN 'nearest', node.id",
		"CALL db.index.fulltext.queryNodes('words', 'true') YIELD node RETURN 'word', node.id",
	} {
		records := queryCypher(t, d, text)
		if len(records) == 0 {
			t.Errorf("%s returns nothing", text)
		}
		for _, r := range records {
			lines = append(lines, exactText(r.Values))
		}
	}
	slices.Sort(lines)
	return lines
}

func expectCypherContent(t *testing.T, d neo4j.DriverWithContext, want []string) {
	t.Helper()
	counts := map[string]int{}
	for _, line := range cypherContent(t, d) {
		counts[line]++
	}
	for _, line := range want {
		counts[line]--
	}
	for line, n := range counts {
		if n != 0 {
			t.Errorf("%+d times: %.1000s", n, line)
		}
	}
}

func mustRunDragg(t *testing.T, args ...string) string {
	t.Helper()
	out, err := runDragg(t, args...)
	if err != nil {
		t.Fatalf("dragg %s: %v\n%s", strings.Join(args, " "), err, out)
	}
	return out
}

func driverOf(t *testing.T, d *Dragg) neo4j.DriverWithContext {
	t.Helper()
	return boltDriver(t, "bolt://"+d.Bolt(), neo4j.NoAuth())
}

// Everything that Cypher can store is the same after each way to copy a database, and fsck finds no damage in the copy.
func TestCypherValuesSurviveCopies(t *testing.T) {
	t.Parallel()
	source, dir := start(t), t.TempDir()
	fillWithCypher(t, driverOf(t, source))
	var widest []string
	for i := range 255 {
		widest = append(widest, fmt.Sprintf("p%d: %[1]d", i))
	}
	wide := "CREATE (n {id: -6})-[:WIDE]->(n), (n)-[:WIDE {" + strings.Join(widest, ", ")
	queryCypher(t, driverOf(t, source), wide+"}]->(n)")
	if _, err := runOnce(t.Context(), driverOf(t, source), wide+", more: 1}]->(n)"); !hasCode(err, "ArgumentError") {
		t.Errorf("more properties than a load accepts: %v", err)
	}
	// Loaders divide the objects of JSON above 1 MiB.
	queryCypher(t, driverOf(t, source), fmt.Sprintf("WITH [i IN range(1, %d) | date('2000-01-01') + duration({days: i})] AS days "+
		"CREATE (n {id: -7, days: days})-[:LARGE {days: days}]->(n)", seed.Rounds(3, 40_000)))
	want := cypherContent(t, driverOf(t, source))
	in := func(name string) string { return filepath.Join(dir, name) }
	for _, format := range []string{"rdf", "json", "csv", "parquet", "graphml"} {
		if out := mustRunDragg(t, "export", "--alpha", source.GRPC(), "--to", in(format), "--format", format); strings.Contains(out, "correct") {
			t.Error(out)
		}
	}
	old := exec.CommandContext(t.Context(), BinaryOf("08dd9995", builtProgram(t)), "export", "--alpha", source.GRPC(), "--to", in("old"))
	if out, err := old.CombinedOutput(); err == nil || !strings.Contains(string(out), "use the version of the server") {
		t.Errorf("the export of a release without Cypher: got %v: %s, want a refusal", err, out)
	}
	mustRunDragg(t, "backup", "--alpha", source.GRPC(), "--to", in("backup"))
	mustRunDragg(t, "backup", "--alpha", source.GRPC(), "--to", in("fast"), "--fast")
	if _, err := source.Stop(); err != nil {
		t.Fatal(err)
	}
	mustRunDragg(t, "fsck", "--data", source.Data)

	// The last argument of a command is the flag for its target.
	copies := [][]string{
		{"live", "-f", in("json"), "--alpha"},
		{"bulk", "-f", in("rdf"), "--data"},
		{"recover", "--tmp", dir, source.Data, "--alpha"},
		{"restore", "--from", in("backup"), "--data"},
		{"live", "-f", in("csv"), "--alpha"},
		{"live", "-f", in("rdf"), "--alpha"},
		{"bulk", "-f", in("json"), "--data"},
		{"live", "-f", in("parquet"), "--alpha"},
		{"restore", "--from", in("backup"), "--alpha"},
		{"restore", "--from", in("fast"), "--data"},
	}
	for _, args := range copies[:seed.Rounds(4, len(copies))] {
		t.Run(args[0]+" "+filepath.Base(args[len(args)-2]), func(t *testing.T) {
			var target *Dragg
			if args[len(args)-1] == "--alpha" {
				target = start(t)
				mustRunDragg(t, append(args, target.GRPC())...)
			} else {
				data := filepath.Join(t.TempDir(), "data")
				mustRunDragg(t, append(args, data)...)
				target = start(t, "--data", data)
				target.Data = data
			}
			d := driverOf(t, target)
			expectCypherContent(t, d, want)
			if _, err := runOnce(t.Context(), d, "CREATE (:Value {id: 1.0})"); !hasCode(err, "ConstraintValidationFailed") {
				t.Errorf("a duplicate: %v", err)
			}
			// New uids must differ from those of the further relationships.
			expectRows(t, d, "MATCH (h:Hub) CREATE (h)-[:FURTHER]->(h) WITH h MATCH (h)-[r:FURTHER]->() RETURN count(r)",
				fmt.Sprintf("[%d]", len(cypherValues)+1))
			if _, err := target.Stop(); err != nil {
				t.Fatal(err)
			}
			mustRunDragg(t, "fsck", "--data", target.Data)
		})
	}
}

// The values of Cypher have the meanings in DQL, GraphQL and the change stream that the manual describes.
func TestCypherValuesInOtherLanguages(t *testing.T) {
	t.Parallel()
	server := start(t)
	d := driverOf(t, server)
	run := func(args ...string) (string, error) { return runDragg(t, append(args, "--alpha", server.GRPC())...) }
	expect := func(want string, args ...string) {
		t.Helper()
		out, err := run(args...)
		if got := strings.Join(strings.Fields(fmt.Sprint(out, err)), ""); !strings.Contains(got, strings.ReplaceAll(want, " ", "")) {
			t.Errorf("%v: got %s, want %s", args, got, want)
		}
	}
	before := time.Now().Format(time.RFC3339Nano)
	fillWithCypher(t, d)
	expectLosslessChanges(t, server, before)

	queryCypher(t, d, "CREATE (:Doc {title: 'a', tags: ['x', 'y', 'x'], day: date('2024-02-29'), size: 1.0, at: point({x: 1, y: 2}), "+
		"odd: 0.0 / 0.0, raw: $bytes})-[:CITES {on: date('2024-03-01'), pages: [2, 1]}]->(:Doc {title: 'b'})")
	expect(`{"q":[{"tags":["x","y","x"],"day":"2024-02-29","size":1,"at":"SRID=7203;POINT(1 2)","raw":"AP8i",`+
		`"CITES":[{"title":"b","CITES|on":"2024-03-01","CITES|pages":[2,1]}]}]}`,
		"query", `{ q(func: type(Doc)) @filter(eq(day, "2024-02-29")) { tags day size at odd raw CITES @facets { title } } }`)
	const upsert = `{"query": "{ a as var(func: type(Doc)) @filter(eq(title, a)) { d as day val(d) } }", "set": {"uid": "uid(a)", %s}}`
	for _, c := range [][2]string{
		{`"size": ["b", "a", "b"]`, "['b', 'a', 'b']"},
		{`"size": [1]`, "[1]"},
		{`"size": 2.0`, "2.0"},
		{`"size": "2024-02-29"`, "'2024-02-29'"},
		{`"size": "val(d)"`, "date('2024-02-29')"},
		{`"size": {"@type": "list", "@value": []}`, "[]"},
		{`"size": [{"@type": "duration", "@value": "P1D"}]`, "[duration('P1D')]"},
	} {
		expect("commit_ts", "mutate", fmt.Sprintf(upsert, c[0]))
		got := queryCypher(t, d, "MATCH (n:Doc {title: 'a'}) RETURN n.size, "+c[1])[0].Values
		if exactText(got[0]) != exactText(got[1]) {
			t.Errorf("%s is stored as %s", c[0], exactText(got[0]))
		}
	}
	expect("is no list", "mutate", fmt.Sprintf(upsert, `"size": [1, null, 2]`))
	expect("not the type of a value", "mutate", fmt.Sprintf(upsert, `"size": {"@type": "password", "@value": "123456"}`))
	for text, want := range map[string]string{`[3, 1, 3]`: "1 loaded", `[1, null]`: "without null"} {
		file := filepath.Join(t.TempDir(), "list.json")
		if err := os.WriteFile(file, []byte(`{"dgraph.type": "Loaded", "size": `+text+"}"), 0o600); err != nil {
			t.Fatal(err)
		}
		expect(want, "live", "-f", file)
	}
	expectRows(t, d, "MATCH (n:Loaded) RETURN n.size", "[[3 1 3]]")
	expect("is one ordered list", "schema", "tags: [string] .")
	queryCypher(t, d, "CREATE (:Town {zip: '00501'})")
	expect("would become 501", "schema", "zip: int .")

	graphQL := func(path, body string) string {
		t.Helper()
		resp, err := http.Post(server.HTTP()+path, "application/graphql", strings.NewReader(body))
		if err != nil {
			t.Fatal(err)
		}
		text, err := io.ReadAll(resp.Body)
		if err := errors.Join(err, resp.Body.Close()); err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	const title = `title: String @dgraph(pred: "title") `
	if got := graphQL("/admin/schema", `type Doc { `+title+`tags: [String] @dgraph(pred: "tags") }`); !strings.Contains(got, "one ordered list") {
		t.Errorf("a field for an ordered list: %s", got)
	}
	uploaded := graphQL("/admin/schema", `type Doc { `+title+`tags: String @dgraph(pred: "tags") }`)
	if got := graphQL("/graphql", "{ queryDoc(first: 1, order: {asc: title}) { title tags } }"); !strings.Contains(got,
		`{"title":"a","tags":"[\"x\",\"y\",\"x\"]"}`) {
		t.Errorf("got %s after %s", got, uploaded)
	}
}

// expectLosslessChanges writes the values and facets of the change stream to other nodes with their types, and compares them in Cypher.
func expectLosslessChanges(t *testing.T, server *Dragg, after string) {
	t.Helper()
	var quads strings.Builder
	literal := func(raw json.RawMessage, typ string) string {
		text := string(raw)
		switch {
		case typ != "":
		case raw[0] == '"':
			typ = "string"
		case text == "true" || text == "false":
			typ = "bool"
		default:
			typ = "int"
		}
		if raw[0] != '"' {
			text = `"` + text + `"`
		}
		return text + "^^<dragg:" + typ + ">"
	}
	for line := range strings.Lines(mustRunDragg(t, "changes", "--alpha", server.GRPC(), "--after", after, "--predicates", "v,FIRST")) {
		var transaction struct {
			Changes []struct {
				UID   string
				After struct {
					Type       string
					Value      json.RawMessage
					Facets     map[string]json.RawMessage
					FacetTypes map[string]string `json:"facet_types"`
				}
			}
		}
		if err := json.Unmarshal([]byte(line), &transaction); err != nil {
			t.Fatal(err)
		}
		for _, c := range transaction.Changes {
			if o := c.After; o.Type == "uid" {
				fmt.Fprintf(&quads, "<%s> <facet> %s .\n", c.UID, literal(o.Facets["v"], o.FacetTypes["v"]))
			} else {
				fmt.Fprintf(&quads, "<%s> <value> %s .\n", c.UID, literal(o.Value, o.Type))
			}
		}
	}
	mustRunDragg(t, "schema", "--alpha", server.GRPC(), "facet: any .\nvalue: any .")
	mustRunDragg(t, "mutate", "--alpha", server.GRPC(), "{ set {\n"+quads.String()+"} }")
	for _, r := range queryCypher(t, driverOf(t, server), "MATCH (n:Value) RETURN n.v, n.value, n.facet") {
		if want := exactText(r.Values[0]); exactText(r.Values[1]) != want || exactText(r.Values[2]) != want {
			t.Errorf("the change stream has %s", exactText(r.Values))
		}
	}
}
