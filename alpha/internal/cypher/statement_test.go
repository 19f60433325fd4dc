package cypher_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/internal/cypher"
	"dragg/alpha/internal/cypher/plan"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
	"dragg/alpha/internal/transaction"
	"dragg/alpha/txn"
	"dragg/systest/embedded"
)

// textRows is a cypher.Output that keeps each row as text.
type textRows struct{ rows []string }

func (*textRows) Columns([]string) error { return nil }

func (o *textRows) Hold() error {
	o.rows = nil
	return nil
}

func (o *textRows) Row(_ context.Context, values []value.Value) error {
	texts := make([]string, len(values))
	for i, v := range values {
		texts[i] = v.String()
	}
	o.rows = append(o.rows, strings.Join(texts, " "))
	return nil
}

// answerOf returns the rows of a request, separated by semicolons and sorted unless the statement has ORDER BY, or its error.
func answerOf(t testing.TB, s *cypher.Service, sender access.Identity, req *cypher.Request) (string, cypher.Summary) {
	var out textRows
	summary, err := s.Run(t.Context(), sender, req, &out)
	if err != nil {
		e := status.Of(err)
		return fmt.Sprintf("%s: %s", e.Code[strings.LastIndexByte(string(e.Code), '.')+1:], e.Message), summary
	}
	if !strings.Contains(req.Text, "ORDER BY") {
		slices.Sort(out.rows)
	}
	return strings.Join(out.rows, "; "), summary
}

func readOnly(text string) *cypher.Request {
	return &cypher.Request{Text: text, Options: transaction.Options{ReadOnly: true}}
}

// fill sets a schema, and commits N-Quads with uids up to 0x10000.
func fill(t testing.TB, d *embedded.Database, schema, quads string) {
	t.Helper()
	if _, err := d.Lease(t.Context(), 0x10000); err != nil {
		t.Fatal(err)
	}
	if err := d.Executor().Alter(t.Context(), access.System(0), &api.Operation{Schema: schema}); err != nil {
		t.Fatal(err)
	}
	commit(t, d, quads)
}

func commit(t testing.TB, d *embedded.Database, quads string) {
	t.Helper()
	req := &api.Request{CommitNow: true, Mutations: []*api.Mutation{{SetNquads: []byte(quads)}}}
	if _, err := d.Executor().Execute(t.Context(), access.System(0), req, txn.Options{}); err != nil {
		t.Fatal(err)
	}
}

const townSchema = `
name: string @index(exact) .
age: int @index(int) .
height: float @index(float) .
born: datetime @index(year) .
tags: [string] @index(exact) .
motto: string @lang @index(exact) .
secret: password .
home: geo .
taste: float32vector .
KNOWS: [uid] @reverse .
LIVES_IN: uid .
`

// Ann knows Bob and Cy, Bob knows Cy, Cy knows Ann and Di, and Di knows herself. Node 0x9 exists only as the end of an edge.
const townData = `
<0x1> <dgraph.type> "Person" .
<0x1> <dgraph.type> "Admin" .
<0x1> <name> "Ann" .
<0x1> <age> "30" .
<0x1> <height> "1.5" .
<0x1> <born> "1996-05-01T10:00:00+02:00" .
<0x1> <tags> "z" .
<0x1> <tags> "a" .
<0x1> <secret> "password" .
<0x2> <dgraph.type> "Person" .
<0x2> <name> "Bob" .
<0x2> <age> "40" .
<0x2> <height> "0" .
<0x2> <tags> "a" .
<0x3> <dgraph.type> "Person" .
<0x3> <name> "Cy" .
<0x3> <age> "30" .
<0x4> <dgraph.type> "Person" .
<0x4> <name> "Di" .
<0x4> <motto> "hello" .
<0x4> <motto> "hallo"@de .
<0x5> <dgraph.type> "City" .
<0x5> <name> "Oslo" .
<0x5> <home> "{\"type\": \"Point\", \"coordinates\": [10, 59, 30]}" .
<0x5> <taste> "[0.5, 1]" .
<0x6> <dgraph.type> "Empty" .
<0x7> <secret> "only a password" .
<0x1> <KNOWS> <0x2> (since=2001) .
<0x1> <KNOWS> <0x3> (since=2010) .
<0x2> <KNOWS> <0x3> (since=2002) .
<0x3> <KNOWS> <0x1> .
<0x3> <KNOWS> <0x4> (since=2003, how="work") .
<0x4> <KNOWS> <0x4> .
<0x1> <LIVES_IN> <0x5> .
<0x2> <LIVES_IN> <0x5> .
<0x3> <LIVES_IN> <0x9> .
`

// townCases has a statement on each line, and after => its answer, or the beginning of its error.
const townCases = `
MATCH (n) RETURN id(n) => 1; 2; 3; 4; 5; 6; 9
MATCH (n) WITH n LIMIT 100 RETURN count(n) => 7
MATCH (n) WHERE id(n) IN [1, 6, 7, 8, 9, 9] RETURN elementId(n) => '0x1'; '0x6'; '0x9'
MATCH (n) WHERE elementId(n) = '0x2' RETURN n => (:Person {age: 40, height: 0.0, name: 'Bob', tags: ['a']})
MATCH (n {name: 'Di'}) RETURN properties(n), n.'motto@de' => {motto: 'hello', 'motto@de': 'hallo', name: 'Di'} 'hallo'
MATCH (n {'motto@de': 'hallo'}) RETURN n.name => 'Di'
MATCH (n:Admin) RETURN labels(n), n.tags, n.secret, n.KNOWS => ['Admin', 'Person'] ['a', 'z'] null null
MATCH (n:City) RETURN n.taste, n.home => [0.5, 1.0] point({x: 10.0, y: 59.0, z: 30.0, crs: 'wgs-84-3d'})
MATCH (n {age: 30.0}) RETURN n.name => 'Ann'; 'Cy'
MATCH (n {age: '30'}) RETURN n.name =>
MATCH (n {age: 30.5}) RETURN n.name =>
MATCH (n {height: -0.0}) RETURN n.name => 'Bob'
MATCH (n) WHERE n.height >= 0 RETURN n.name => 'Ann'; 'Bob'
MATCH (n) WHERE n.age > 30.5 RETURN n.name => 'Bob'
MATCH (n) WHERE 29.5 < n.age < 40 RETURN n.name => 'Ann'; 'Cy'
MATCH (n) WHERE n.name STARTS WITH 'A' RETURN n.name => 'Ann'
MATCH (n) WHERE 'a' IN n.tags RETURN n.name => 'Ann'; 'Bob'
MATCH (n {tags: ['a']}) RETURN n.name => 'Bob'
MATCH (n {tags: 'a'}) RETURN n.name =>
MATCH (n) WHERE n.name = 'Ann' AND n.age = 1 OR n.name = 'Bob' RETURN n.name => 'Bob'
MATCH (a:Person), (b:Person) WHERE a.age = b.age AND a.name < b.name RETURN a.name, b.name => 'Ann' 'Cy'
UNWIND ['Cy', 'Eve', 'Ann'] AS x OPTIONAL MATCH (n {name: x}) RETURN collect([x, n.age]) => [['Cy', 30], ['Eve', null], ['Ann', 30]]
MATCH (n:City|Empty) RETURN id(n) => 5; 6
MATCH (n:!Person&%) RETURN id(n) => 5; 6
MATCH (n:$(['Person', 'Admin'])) RETURN id(n) => 1
MATCH (a)-[r:KNOWS {how: 'work'}]->(b) RETURN a.name, r, b.name => 'Cy' [:KNOWS {how: 'work', since: 2003}] 'Di'
MATCH (:City)<-[r]-(n) RETURN n.name, type(r) => 'Ann' 'LIVES_IN'; 'Bob' 'LIVES_IN'
MATCH ({name: 'Di'})--(n) RETURN n.name => 'Cy'; 'Di'
MATCH (a)-->(b)-->(c)-->(a) WHERE a.name = 'Ann' RETURN b.name, c.name => 'Bob' 'Cy'
MATCH (a {name: 'Ann'})-[:KNOWS]-()-[:KNOWS]-(a) RETURN count(*) => 2
MATCH ()-[r {since: 2001}]->() WITH r MATCH (a)-[r]-(b) RETURN a.name, b.name => 'Ann' 'Bob'; 'Bob' 'Ann'
MATCH (n:Person)-[:KNOWS]->(m) RETURN n.name, count(m) => 'Ann' 2; 'Bob' 1; 'Cy' 2; 'Di' 1
MATCH (n:Person) RETURN count(*) => 4
MATCH (n:Person) RETURN count(n), count(n.age), sum(n.age), avg(n.age), min(n.age), max(n.height) => 4 3 100 33.333333333333336 30 1.5
MATCH (n:City) RETURN count(n.age), sum(n.age), avg(n.height), max(n.age) => 0 0 null null
MATCH (n:Person) RETURN min(n.name), count(n.tags) => 'Ann' 2
MATCH (n:Person|City) RETURN n.age, count(*) => 30 2; 40 1; null 2
MATCH (n:Person) RETURN n.tags, count(n) => ['a', 'z'] 1; ['a'] 1; null 2
UNWIND [1, 2] AS i RETURN COLLECT { MATCH (n:Person) RETURN sum(n.age) + i } => [101]; [102]
MATCH (:Admin)-[r:KNOWS]->(b) WHERE r.since > 2001.5 AND 2010 >= r.since RETURN b.name => 'Cy'
MATCH ()-[r:KNOWS]->(b) WHERE r.since = '2001' RETURN b.name =>
MATCH (n:Nobody) RETURN count(*), sum(n.age), collect(n) => 0 0 []
MATCH (n:Person) RETURN n.name, COUNT { (n)--() }, EXISTS { (n)-[:LIVES_IN]->(:City) } => 'Ann' 4 true; 'Bob' 3 true; 'Cy' 5 false; 'Di' 2 false
MATCH (n:Person) WHERE NOT (n)-[:LIVES_IN]->() RETURN n.name => 'Di'
MATCH (n {name: 'Ann'}) RETURN [(n)-[k:KNOWS]->(m) WHERE k.since > 2005 | m {.name, k: k.since}] => [{k: 2010, name: 'Cy'}]
MATCH (n:Person) RETURN n.name AS name ORDER BY n.age DESC, name DESC SKIP 1 LIMIT 2 => 'Bob'; 'Cy'
MATCH (n:Person) RETURN DISTINCT n.age ORDER BY n.age => 30; 40; null
MATCH (n:Person) RETURN n.age, count(*) * 2 + n.age AS x ORDER BY count(*) DESC, x LIMIT 1 => 30 34
MATCH (n:Person) CALL (n) { MATCH (n)-[:KNOWS]->(m) RETURN m.name AS m ORDER BY m DESC LIMIT 1 } RETURN n.name, m ORDER BY n.name => 'Ann' 'Cy'; 'Bob' 'Cy'; 'Cy' 'Di'; 'Di' 'Di'
MATCH (n:Person) CALL { WITH n MATCH (n)-->(c:City) RETURN count(c) AS c } RETURN n.name, c => 'Ann' 1; 'Bob' 1; 'Cy' 0; 'Di' 0
MATCH (n:Admin) OPTIONAL CALL (n) { MATCH (n:City) RETURN n AS m } RETURN n.name, m => 'Ann' null
RETURN 1 AS x UNION RETURN 1.0 AS x UNION RETURN 2 AS x => 1; 2
MATCH ({name: 'Bob'})-[:KNOWS*2]->(n) RETURN n.name => 'Ann'; 'Di'
MATCH ({name: 'Bob'})-[:KNOWS*]->(n) RETURN DISTINCT n.name => 'Ann'; 'Bob'; 'Cy'; 'Di'
MATCH ({name: 'Bob'})-[:KNOWS*..2]-(n) RETURN DISTINCT n.name => 'Ann'; 'Cy'; 'Di'
MATCH ({name: 'Ann'})-[:KNOWS*..2]-(n) RETURN DISTINCT n.name => 'Ann'; 'Bob'; 'Cy'; 'Di'
MATCH p = (n)-[:KNOWS*2..3]->({name: 'Di'}) WHERE all(r IN relationships(p) WHERE r.since < 2005) RETURN [x IN nodes(p) | x.name] => ['Ann', 'Bob', 'Cy', 'Di']; ['Bob', 'Cy', 'Di']
MATCH ((x)-[r:KNOWS WHERE r.since < 2003]->(y)){2} RETURN [n IN x | n.name], [n IN y | n.name], [k IN r | k.since] => ['Ann', 'Bob'] ['Bob', 'Cy'] [2001, 2002]
MATCH p = shortestPath(({name: 'Bob'})-[*]->({name: 'Di'})) RETURN [x IN nodes(p) | x.name] => ['Bob', 'Cy', 'Di']
MATCH p = allShortestPaths(({name: 'Oslo'})-[*]-({name: 'Di'})) RETURN [x IN nodes(p) | x.name] => ['Oslo', 'Ann', 'Cy', 'Di']; ['Oslo', 'Ann', 'Cy', 'Di']; ['Oslo', 'Bob', 'Cy', 'Di']
MATCH p = shortestPath(({name: 'Ann'})-[*]->({name: 'Di'})) WHERE length(p) > 2 AND nodes(p)[1].age = 40 RETURN length(p) => 3
MATCH p = SHORTEST 1 ({name: 'Bob'})-[:KNOWS]->+(n) RETURN n.name, length(p) => 'Ann' 2; 'Bob' 3; 'Cy' 1; 'Di' 2
MATCH p = SHORTEST 2 GROUPS ({name: 'Ann'})-[:KNOWS]->+({name: 'Di'}) RETURN length(p) => 2; 3; 3
MATCH (a {name: 'Di'}), (b {name: 'Ann'}) RETURN shortestPath((a)-[*]->(b)), length(shortestPath((b)-[*]->(a))) => null 2
UNWIND [0, 2, null] AS x RETURN x <> 0 AND 4 / x = 2, CASE x WHEN 0 THEN 'zero' WHEN > 1 THEN 4 / x END => false 'zero'; null null; true 2
UNWIND [[1, 2], [], null] AS l RETURN reduce(s = 0, x IN l | s + x), any(x IN l WHERE x > 1), [x IN l | [y IN l | x * y]] => 0 false []; 3 true [[1, 2], [2, 4]]; null null null
UNWIND range(1, 9223372036854775807) AS x RETURN x LIMIT 2 => 1; 2
RETURN size(range(1, 9223372036854775807)) => LimitExceeded: the query exceeds
RETURN reduce(s = [], x IN range(1, 100) | [s, s]) => LimitExceeded: the query exceeds
RETURN reduce(s = [], x IN range(1, 1000) | [s]) => LimitExceeded: a value exceeds
RETURN reduce(s = 'x', x IN range(1, 100) | s + s) => LimitExceeded: the query exceeds
RETURN 1 / 0 => ArithmeticError: / by zero
RETURN $x => ParameterMissing: the request has no value for the parameter $x
MATCH (person) RETURN persn => SyntaxError: the variable persn is not defined: did you mean person?
MATCH (n) RETRUN n => SyntaxError: unexpected RETRUN: did you mean RETURN?
MATCH (n) SET n.a = 1 => AccessMode: the statement writes, but its transaction is read-only: send it in one that may write, without as-of and best-effort
`

// Statements have the expected answers, with all rewrites and with none, and with batches of one row.
func TestStatements(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	fill(t, d, townSchema, townData)
	for _, tuning := range []plan.Tuning{{}, {Disabled: plan.AllRewrites}, {BatchRows: 1}} {
		s := cypher.New(cypher.Config{Runner: d.Executor().Runner(), Schema: d.Executor().SchemaChanger(), Tuning: tuning})
		for line := range strings.Lines(strings.ReplaceAll(strings.TrimSpace(townCases), "'motto@de'", "`motto@de`")) {
			text, want, _ := strings.Cut(line, " =>")
			req := readOnly(text)
			req.Options.Limits.MemoryBytes = 4 << 20
			got, _ := answerOf(t, s, access.System(0), req)
			want = strings.TrimSpace(want)
			if got != want && (!strings.Contains(want, "Error: ") && !strings.Contains(want, "Exceeded: ") || !strings.HasPrefix(got, want)) {
				t.Errorf("%+v: %s\n got %s\nwant %s", tuning, text, got, want)
			}
		}
	}
}

// Notifications explain results that are empty because of a name, and reads that a change of the schema would avoid.
func TestNotifications(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	fill(t, d, townSchema, townData+`<0x1> <motto> "hi"@en .`)
	for text, want := range map[string]string{
		"MATCH (n:Person) RETURN n.motto":                       "",
		"MATCH (n:Admin) RETURN n.motto":                        "the values of motto have languages: name one, as in n.`motto@en`",
		"MATCH (n {motto: 'hi'}) RETURN n":                      "the values of motto have languages",
		"MATCH (n:Admin) RETURN n.Name":                         "no node has the property Name: did you mean name?",
		"MATCH (n:Admin)-[:knows]->(m) RETURN m":                "no relationship has the type knows: did you mean KNOWS?",
		"MATCH (c:City) WITH c MATCH (c)<--(m) RETURN count(m)": "reads all relationships of the type LIVES_IN",
	} {
		_, summary := answerOf(t, serviceOf(d), access.System(0), readOnly(text))
		if got := fmt.Sprint(summary.Notifications); !strings.Contains(got, want) || want == "" && got != "[]" {
			t.Errorf("%s: got %s, want %s", text, got, want)
		}
	}
}
