package cypher_test

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/internal/cypher"
	"dragg/alpha/internal/cypher/procedure"
	"dragg/alpha/internal/cypher/value"
	"dragg/alpha/internal/transaction"
	"dragg/alpha/txn"
	"dragg/protos/pb"
	"dragg/systest/embedded"
)

// expectWrites runs the statement of each line as a transaction of its own. Its answer must begin with the text after the arrow.
func expectWrites(t *testing.T, s *cypher.Service, sender access.Identity, lines string) {
	t.Helper()
	for line := range strings.Lines(strings.TrimSpace(strings.ReplaceAll(lines, "´", "`"))) {
		text, want, _ := strings.Cut(strings.TrimSpace(line), " =>")
		got, _ := answerOf(t, s, sender, &cypher.Request{Text: text, Options: transaction.Options{Commits: true}})
		if want = strings.TrimSpace(want); !strings.HasPrefix(got, want) || want == "" && got != "" {
			t.Errorf("%s\n got %s\nwant %s", text, got, want)
		}
	}
}

func TestWritesToPredicatesWithTypes(t *testing.T) {
	t.Parallel()
	db := embedded.ForTest(t)
	fill(t, db, strings.ReplaceAll(`age: int . height: float . tags: [string] . motto: string @lang . secret: password . taste: float32vector .
		boss: uid . parts: [uid] @owns . old: [uid] . visits: int @crdt(counter) .`, " . ", " .\n"),
		`_:a <dgraph.type> "A" .`+"\n"+`_:a <secret> "password" .`+"\n"+`_:a <motto> "eins"@de .`+"\n"+`_:b <dgraph.type> "Two Words" .`)
	expectWrites(t, serviceOf(db), access.System(0), `
		MATCH (a:A) SET a.age = 1.5 => TypeError: the property age cannot have the FLOAT 1.5, because its predicate has the type int
		MATCH (a:A) SET a.age = '1' => TypeError
		MATCH (a:A) SET a.tags = 'x' => TypeError
		MERGE (:M {tags: ['b', 'a']}) => TypeError: MERGE cannot compare the property tags
		MERGE (:M {tags: ['a', 'a']}) => TypeError: MERGE cannot compare
		CALL apoc.merge.node(['M'], {tags: ['b', 'a']}) YIELD node RETURN node => TypeError: MERGE cannot compare
		MERGE (:M {tags: []}) => TypeError: MERGE cannot compare
		MERGE (:M {taste: [0.1, 0.2]}) => TypeError: MERGE cannot compare
		MERGE (:M {height: 9007199254740993}) => TypeError: MERGE cannot compare
		MERGE (m:M {tags: ['a', 'b'], height: 2, taste: [1, 0.5]}) MERGE (n:M {tags: ['a', 'b'], height: 2, taste: [1, 0.5]}) DELETE m RETURN m = n => true
		MATCH (a:A) SET a.secret = 'plain' => TypeError: Cypher cannot write to the predicate secret
		MATCH (a:A) SET a.height = 2, a.tags = ['b', 'a', 'b'], a.taste = [1, 0.5] RETURN a.height, a.tags, a.taste => 2.0 ['a', 'b'] [1.0, 0.5]
		MATCH (a:A) SET a.tags = ['c'], a.motto = 'one', a.´motto@fr´ = 'un' REMOVE a.motto, a.height, a.taste RETURN a => (:A {´motto@de´: 'eins', ´motto@fr´: 'un', tags: ['c']})
		MATCH (a:A) REMOVE a.´motto@de´ SET a.visits = 5 SET a.visits = a.visits + 2 RETURN keys(a), a.visits => ['motto@fr', 'tags', 'visits'] 7
		MATCH (a:A), (b:´Two Words´) CREATE (a)-[:boss]->(b), (a)-[:old]->(b) REMOVE b:´Two Words´ RETURN labels(b) => []
		MATCH (a:A) CREATE (a)-[:boss]->(:New) => ConstraintValidationFailed: a node can have only one relationship of the type boss
		MATCH (a:A)-[r:boss]->() DELETE r CREATE (a)-[:boss]->(:New) WITH a MATCH (a)-[:boss]->(b) RETURN b => (:New)
		MATCH ()-[:old]->(b) DELETE b => ConstraintValidationFailed
		MATCH (a:A) CREATE (a)-[:parts]->(:Part)-[:parts]->(:Part) =>
		MATCH (a:A) DETACH DELETE a =>
		MATCH (n) RETURN n => (); (:New)`)
}

// The load estimates that the label Order has no nodes. With that estimate, the next plan would start at the orders, and divide by 0.
func TestPlanAfterLoad(t *testing.T) {
	t.Parallel()
	expectWrites(t, serviceOf(embedded.ForTest(t)), access.System(0), `
		UNWIND range(1, 20) AS i CREATE (:Product {id: i})<-[:ORDERS]-(:Draft) =>
		UNWIND range(0, 999) AS i MERGE (:Order {id: i}) =>
		MATCH (p:Product)-[:ORDERS]->(o:Order) WHERE 1 / o.id > 0 RETURN p =>`)
}

// A later transaction of IN TRANSACTIONS must not bring back what an earlier one has deleted.
func TestTransactionsKnowDeletions(t *testing.T) {
	t.Parallel()
	expectWrites(t, serviceOf(embedded.ForTest(t)), access.System(0), `
		CREATE (:A)-[:R]->(:B) =>
		MATCH (a)-[r]->(b) DELETE r CREATE (a)-[:R]->(b) SET r.x = 1 => EntityNotFound
		MATCH ()-[r]->() UNWIND [1, 2] AS i CALL (r) { SET r.x = 1 DELETE r } IN TRANSACTIONS OF 1 ROW => EntityNotFound
		MATCH (a:A), (b:B) UNWIND [1, 2] AS i CALL (a, b) { CREATE (b)-[:R]->(a) DETACH DELETE a } IN TRANSACTIONS OF 1 ROW => EntityNotFound
		MATCH (n) RETURN n, COUNT { (n)--() } => (:B) 0`)
}

// A new first relationship has the id of a deleted one. IN TRANSACTIONS must not mistake it for the one that it has found.
func TestTransactionsSpareReplacements(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	s := serviceOf(d)
	replace := &procedure.Procedure{Name: "test.replace", Call: func(*procedure.Context, []value.Value, procedure.Emit) error {
		expectWrites(t, s, access.System(0), "MATCH (a:B), (b:End) OPTIONAL MATCH (a)-[r]->(b) DELETE r CREATE (a)-[:R {n: 3}]->(b) =>")
		return nil
	}}
	interrupted := cypher.New(cypher.Config{Runner: d.Executor().Runner(), Procedures: []*procedure.Procedure{replace}})
	const other = " CALL test.replace() WITH r "
	for _, clauses := range []string{
		other + "CALL (r) { DELETE r } IN TRANSACTIONS", other + "CALL (r) { SET r.n = 0 } IN TRANSACTIONS",
		other + "CALL () { CREATE () } IN TRANSACTIONS DELETE r",
		other + "CALL () { CREATE () } IN TRANSACTIONS CALL (r) { SET r = {} } IN TRANSACTIONS",
		"WITH endNode(r) AS e CALL (e) { MATCH (b:B) DETACH DELETE b CREATE (:B)-[r:R]->(e) RETURN r } IN TRANSACTIONS" + other +
			"CALL (r) { DELETE r } IN TRANSACTIONS",
		"CALL (r) { DELETE r } IN TRANSACTIONS" + other + "CALL (r) { DELETE r } IN TRANSACTIONS",
	} {
		expectWrites(t, interrupted, access.System(0), `
			MATCH (n) DETACH DELETE n =>
			CREATE (:B)-[:R {n: 2}]->(:End) =>
			MATCH ()-[r:R]->() `+clauses+` => ExecutionFailed: another transaction has changed or replaced
			MATCH (:B)-[r]->() RETURN r.n => 3`)
	}
	expectWrites(t, s, access.System(0), `
		MATCH (:B)-[r]-() UNWIND [1, 2] AS i CALL (r) { SET r.n = r.n + 1 } IN TRANSACTIONS OF 1 ROW SET r.m = [r.n, 0.5] RETURN r.n => 5; 5
		MATCH (b:B)-[r]->() CALL (b) { MATCH (b)-[q]->() SET q.n = 6 } IN TRANSACTIONS CALL (r) { SET r.n = r.n + 1 } IN TRANSACTIONS =>
		MATCH (b:B)-[r]->(e) CALL (*) { DELETE r CREATE (b)-[q:R {n: 8}]->(e) RETURN q } IN TRANSACTIONS SET q.n = 9 RETURN q.n => 9`)
}

func TestLimitOfChanges(t *testing.T) {
	t.Parallel()
	db := embedded.ForTestWith(t, alpha.Config{Limits: transaction.Limits{MutationEdges: 100}})
	expectWrites(t, serviceOf(db), access.System(0), `
		UNWIND range(1, 51) AS i MERGE (:A {i: i})-[:R]->(:B)-[:R]->(:C) => LimitExceeded: the statement changes more than the limit of 100
		UNWIND range(1, 51) AS i CALL (i) { CREATE (:A {i: i}) } IN TRANSACTIONS OF 50 ROWS =>
		MATCH (n) RETURN count(n) => 51`)
}

func TestLoadWarnsOfMissingColumns(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	s := serviceOf(embedded.ForTestWith(t, alpha.Config{Limits: transaction.Limits{ImportDir: dir}}))
	for file, want := range map[string]string{
		"id,name\n1,Ann\n":          "",
		"id,Name \n1,Ann\n":         `row.name is always null, because the first line of the file has no such column: its columns are ["Name " "id"]`,
		"People,\nid,name\n1,Ann\n": "row.id is always null",
	} {
		if err := os.WriteFile(filepath.Join(dir, "a.csv"), []byte(file), 0o600); err != nil {
			t.Fatal(err)
		}
		text := "LOAD CSV WITH HEADERS FROM 'file:///a.csv' AS row CALL (row) { CREATE (:P {id: row.id, name: row.name}) } IN TRANSACTIONS"
		failure, summary := answerOf(t, s, access.System(0), &cypher.Request{Text: text, Options: transaction.Options{Commits: true}})
		if got := fmt.Sprint(summary.Notifications); failure != "" || !strings.Contains(got, want) || want == "" && got != "[]" {
			t.Errorf("%q: got %s %s, want %s", file, failure, got, want)
		}
		failure, _ = answerOf(t, s, access.System(0), &cypher.Request{Text: text, Options: transaction.Options{Commits: true, Strict: true}})
		if !strings.Contains(failure, want) || strings.Contains(failure, "transactions committed") {
			t.Errorf("%q with strict: got %q, want %q before any commit", file, failure, want)
		}
	}
}

func TestWritesNeedPermissions(t *testing.T) {
	t.Parallel()
	password := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(password, []byte("password"), 0o600); err != nil {
		t.Fatal(err)
	}
	db := embedded.ForTestWith(t, alpha.Config{Access: true, RootPasswordFile: password, Limits: transaction.Limits{ImportDir: t.TempDir()}})
	data := `_:g <dgraph.xid> "staff" .` + "\n"
	for name, permission := range map[string]int{
		"name": 6, "KNOWS": 6, "dgraph.type": 6, "fresh": 6, "age": 4, "blind": 2, "~LIKES": 4,
		"UNLISTED": 6, "boss": 6, "parts": 6,
	} {
		data += fmt.Sprintf("_:g <dgraph.acl.rule> _:%x .\n_:%[1]x <dgraph.rule.predicate> %[1]q .\n_:%[1]x <dgraph.rule.permission> \"%d\" .\n",
			name, permission)
	}
	fill(t, db, "name: string @index(exact) .\nage: int .\nblind: int .\nboss: uid .\nparts: [uid] @owns .\ntype Person {\nname\n}", data)
	hash := sha256.Sum256([]byte("token"))
	for _, change := range []*pb.AccessChange{
		{AddProgram: &pb.ProgramToken{Name: "app", Hash: hash[:], Groups: []string{"staff"}, EndMs: time.Now().Add(time.Hour).UnixMilli()}},
		{SetNodeRule: &pb.NodeRule{Group: "staff", Type: "Person", Filter: `not eq(name, "Cy")`}},
		{SetNodeRule: &pb.NodeRule{Group: "staff", Type: "Doc", Filter: "not has(secret)"}},
	} {
		if err := db.ChangeAccess(t.Context(), change); err != nil {
			t.Fatal(err)
		}
	}
	s := serviceOf(db)
	expectWrites(t, s, access.System(0), "CREATE (:Person {name: 'Cy'}), (:Person {name: 'Old', age: 9, hidden: 1}) =>")
	expectWrites(t, s, access.System(0), `
		CREATE (:Doc {name: 'a', hidden: 1})-[:HIDDEN]->(:Doc {name: 'b'}) =>
		MATCH (cy {name: 'Cy'}) CREATE (:Doc {name: 'c'})-[:KNOWS]->(cy), (:Doc {name: 'd'})-[:LIKES]->(:Doc {name: 'e'}) =>
		CREATE (:Doc {name: 'f'})-[:secret]->(:Doc {name: 'g'}) =>
		CREATE (:Doc {name: 'h', secret: true}) =>`)
	reverse := &api.Request{Query: `{ q(func: eq(name, "e")) { ~LIKES { name } } }`, ReadOnly: true}
	if r, err := db.Executor().Execute(t.Context(), access.Program("token"), reverse, txn.Options{}); !bytes.Contains(r.GetJson(), []byte(`"d"`)) {
		t.Errorf("with a permission for only the reverse edges: %v, %v", r, err)
	}
	expectWrites(t, s, access.Program("token"), `
		MATCH (n:Doc {name: 'a'}) DETACH DELETE n => Forbidden: a node cannot be deleted, because it has properties or relationships
		MATCH (n:Doc {name: 'b'}) DELETE n => Forbidden: a node cannot be deleted
		MATCH (n:Doc {name: 'c'}) DETACH DELETE n => Forbidden: a node cannot be deleted
		MATCH (n:Doc) WHERE n.name >= 'f' RETURN collect(n.name) => ['g']`)
	expectWrites(t, s, access.Program("token"), "MATCH (f:Doc {name: 'd'}), (e:Doc {name: 'e'}) CREATE (e)-[:UNLISTED]->(f) =>")
	expectWrites(t, s, access.System(0), `
		CREATE (x:Doc)-[:CITES {n: 1}]->(:Doc {name: 'k'}), (x)-[:CITES]->(l:Doc {name: 'l'}), (x)-[:CITES {n: 2}]->(l), (x)-[:CITES]->(:Doc {name: 'm'}) =>`)
	for _, c := range []struct {
		sender           access.Identity
		name, more, want string
	}{
		{access.Program("token"), "a", "", "it has data that you may not read or change"},
		{access.System(0), "e", "", "it would keep its data in UNLISTED"},
		{access.System(0), "e", "uid(v) <UNLISTED> * .", "<nil>"},
		{access.System(0), "k", "", "an edge of CITES with facets would still point to it"},
		{access.System(0), "k", "* * uid(v) .", "<nil>"},
		{access.System(0), "l", "", "an edge of CITES with facets would still point to it"},
		{access.System(0), "l", "* * uid(v) .", "<nil>"},
		{access.System(0), "m", "", "<nil>"},
	} {
		resp, err := db.Executor().Execute(t.Context(), c.sender, &api.Request{
			Query: `{ v as var(func: eq(name, "` + c.name + `")) }`, Mutations: []*api.Mutation{{DelNquads: []byte("uid(v) * * .\n" + c.more)}},
		}, txn.Options{})
		if !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("S * * of %s: got %v, %v; want %s", c.name, resp, err, c.want)
		}
	}
	alter(t, db, &api.Operation{Schema: "ONE: uid @reverse ."})
	expectWrites(t, s, access.System(0), "MATCH (x)-->(l {name: 'l'}) WITH DISTINCT x, l CREATE (l)-[:UNLISTED]->(x)-[:ONE {n: 3}]->(l) =>")
	if _, err := db.Executor().Execute(t.Context(), access.System(0), &api.Request{ // as an adapter deletes a row
		Query: `{ v as var(func: eq(name, "l")) }`, Mutations: []*api.Mutation{{DelNquads: []byte("uid(v) * * .")}}, CommitNow: true,
	}, txn.Options{DeletesExposed: true}); err != nil {
		t.Fatal(err)
	}
	expectWrites(t, s, access.System(0), "MATCH ({name: 'k'})<--()-[r]-(n) WHERE n.name IS NULL RETURN type(r), keys(r) => 'ONE' []")
	expectWrites(t, s, access.System(0), "MATCH (cy {name: 'Cy'}) CREATE (:Doc {name: 'i'})-[:parts]->(:Doc {name: 'j'})-[:boss]->(cy) =>")
	expectWrites(t, s, access.Program("token"), `
		MATCH (n:Doc {name: 'j'}) CREATE (n)-[:boss]->(n) => ConstraintValidationFailed
		MATCH (n:Doc {name: 'i'}) DETACH DELETE n => Forbidden: a node cannot be deleted`)
	expectWrites(t, s, access.System(0), "MATCH (n:Doc) DETACH DELETE n RETURN count(*) => 13")
	expectWrites(t, s, access.Program("token"), `
		CREATE (a:Person {name: 'Ann', fresh: 1})-[:KNOWS]->(b:Person {name: 'Bob'}), (a)-[:KNOWS]->(b) =>
		MATCH (n:Person)-[r]->() RETURN n.name, count(r) => 'Ann' 2
		CREATE (:Person {name: 'Di', age: 1}) => Forbidden
		CREATE (:Person {name: 'Di', other: 1}) => Forbidden
		CREATE (:Person {name: 'Di', blind: 1}) => Forbidden
		MATCH (n:Person) WHERE n.hidden IS NULL SET n.name = 'Wrong' => Forbidden: unauthorized to read following predicates: hidden
		MATCH (n:Person) WHERE NOT (n)-[:HIDDEN]->() DETACH DELETE n => Forbidden
		MATCH (n:Person) WHERE n['hid' + 'den'] IS NULL SET n.name = 'Wrong' => Forbidden: unauthorized to read
		MATCH (n:Person) WHERE apoc.any.property(n, 'hidden') IS NULL SET n.name = 'Wrong' => Forbidden: unauthorized to read
		MATCH (n:Person) WHERE n.hidden IS NULL CALL (n) { SET n.name = 'Wrong' } IN TRANSACTIONS RETURN count(*) => Forbidden
		MATCH (n:Person) WHERE n.hidden = 1 CALL (n) { SET n.name = 'Wrong' } IN TRANSACTIONS RETURN count(*) => Forbidden
		MATCH (n:Person) CALL (n) { WITH n WHERE NOT (n)-[:HIDDEN]->() SET n.name = 'Wrong' } IN TRANSACTIONS ON ERROR CONTINUE => Forbidden
		MATCH (n:Person {name: 'Old'}) DETACH DELETE n => Forbidden
		MATCH (n:Person {name: 'Ann'}) SET n.name = 'Cy' => Forbidden
		LOAD CSV FROM 'file:///a.csv' AS row RETURN row => Forbidden
		MATCH (n:Person) WHERE n.age IS NULL DETACH DELETE n =>`)
	expectWrites(t, s, access.System(0), `
		MATCH (n) RETURN n.name => 'Cy'; 'Old'
		MATCH (n) DETACH DELETE n =>`)
	expectWrites(t, s, access.Program("token"), "CREATE (n {name: 'still permitted'}) RETURN n.name => 'still permitted'")

	t.Log("the user may write labels, but not read them")
	if _, err := db.Executor().Execute(t.Context(), access.System(0), &api.Request{
		Query: `{ v as var(func: eq(dgraph.rule.predicate, "dgraph.type")) }`, CommitNow: true,
		Mutations: []*api.Mutation{{SetNquads: []byte(`uid(v) <dgraph.rule.permission> "2" .`)}},
	}, txn.Options{}); err != nil {
		t.Fatal(err)
	}
	expectWrites(t, s, access.Program("token"), `
		CREATE (:Bare) =>
		MATCH (n:Bare) WHERE labels(n) = [] DELETE n => Forbidden
		MATCH (n:Bare) CALL (n) { DELETE n } IN TRANSACTIONS =>
		MATCH (n:Bare) RETURN count(n) => 0`)
}

// cancelingRows is an Output that ends the request when it has received its last row.
type cancelingRows struct {
	textRows
	cancel func()
}

func (o *cancelingRows) Row(context.Context, []value.Value) error {
	o.cancel()
	return nil
}

// A statement that is interrupted around its commit has either an error that is true, or one that drivers do not repeat.
func TestInterruptedCommitIsNotRepeated(t *testing.T) {
	t.Parallel()
	s := serviceOf(embedded.ForTest(t))
	ctx, cancel := context.WithCancel(t.Context())
	_, err := s.Run(ctx, access.System(0), &cypher.Request{Text: "CREATE (:A) RETURN 1", CommitsWrites: true}, &cancelingRows{cancel: cancel})
	if count, _ := answerOf(t, s, access.System(0), readOnly("MATCH (n:A) RETURN count(n)")); err == nil && count != "1" {
		t.Errorf("the statement has succeeded with %s nodes", count)
	}
	if err != nil && !strings.Contains(err.Error(), "it is unknown whether the transaction has committed") {
		t.Errorf("got %v", err)
	}
}

// A label gets the fields of its nodes, also if it is added later or the statement does not name it, so that DQL can delete them.
func TestLabelsGetFields(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	expectWrites(t, serviceOf(d), access.System(0), `
		CREATE (:Person {ssn: 1})-[:KNOWS]->(:Other {name: 'x'}) =>
		MATCH (n:Person) SET n:Customer REMOVE n:Person =>
		CREATE (n {code: 3}) WITH n SET n:New =>
		CREATE (:Unnamed {id: 1}), (:First:Second {id: 2}) =>
		MATCH (n {id: 1}) SET n.late = 1 CREATE (n)-[:HAS]->() =>
		CREATE (a:Fresh) WITH collect(a) AS all UNWIND all AS n SET n.late = 1 =>
		MATCH (n:First) SET n.late = 1 =>
		MATCH (n:First) REMOVE n:First =>`)
	var keys []string
	for i := range 150 {
		keys = append(keys, fmt.Sprintf("k%d: 1", i))
	}
	expectWrites(t, serviceOf(d), access.System(0), "CREATE (:Wide {"+strings.Join(keys, ", ")+"}) =>")
	if got := d.Schema().FieldsOf("Wide"); len(got) != len(keys) {
		t.Errorf("a label with %d keys has %d fields", len(keys), len(got))
	}
	for label, want := range map[string]string{
		"Customer": "[KNOWS ssn]", "New": "[code]", "Unnamed": "[id HAS late]", "Fresh": "[late]", "Second": "[id late]",
	} {
		if got := fmt.Sprint(d.Schema().FieldsOf(label)); got != want {
			t.Errorf("%s has the fields %s, want %s", label, got, want)
		}
	}
}

// S * * of DQL deletes the properties that no label lists. They would otherwise outlive the labels by which rules protect them.
func TestStarDeletesAllProperties(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	s, deletion := serviceOf(d), &api.Mutation{DelNquads: []byte("<0x1> * * .\n<0x2> * * .")}
	fill(t, d, "secret: any .\nlate: any .\nplain: int .", `<0x1> <dgraph.type> "Doc" .
		<0x1> <secret> "a" .
		<0x1> <plain> "1" .
		<0x2> <secret> "without a type" .`)
	open := mutate(t, d, false, deletion)
	commit(t, d, `<0x1> <late> "b" .`)
	if _, err := d.Executor().CommitOrAbort(t.Context(), access.System(0), open); err == nil {
		t.Error("the deletion has committed, although its node has got a property")
	}
	mutate(t, d, true, deletion)
	expectWrites(t, s, access.System(0), "MATCH (n) RETURN n => ({plain: 1}); ({secret: 'without a type'})")
}

// Writes of Cypher conflict also in predicates whose own conflict keys would let both commit.
func TestConflictsWithoutKeysOfPredicates(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	fill(t, d, "tags: [string] .\nR: [uid] @noconflict .", `_:a <dgraph.type> "A" .`+"\n_:a <R> _:b .")
	s := serviceOf(d)
	for _, pair := range [][2]string{
		{"MATCH (a:A) SET a = {x: 1}", "MATCH (a:A) SET a = {y: 1}"},
		{"MATCH (a:A) SET a.tags = ['x']", "MATCH (a:A) SET a.tags = ['y']"},
		{"MATCH ()-[r:R]->() DELETE r", "MATCH ()-[r:R]->() SET r.x = 1"},
		{"MERGE (:P {p: point({x: 0.0, y: 1})})", "MERGE (:P {p: point({x: -0.0, y: 1})})"},
	} {
		var open []transaction.Ending
		for _, text := range pair {
			_, summary := answerOf(t, s, access.System(0), &cypher.Request{Text: text})
			open = append(open, transaction.Ending{StartTs: summary.StartTs, Token: summary.Token})
		}
		_, earlier := s.End(t.Context(), access.System(0), open[0])
		_, later := s.End(t.Context(), access.System(0), open[1])
		if earlier != nil || later == nil || !strings.Contains(later.Error(), "aborted") {
			t.Errorf("%q: got %v and %v, want a commit and an abort", pair, earlier, later)
		}
	}
}

// A deletion includes the edges of a predicate that one with a suffix hides from Cypher.
func TestDeletionIncludesShadowedEdges(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	fill(t, d, "own: [uid] @reverse .\n<own%edge>: [uid] @reverse .", `<0x1> <dgraph.type> "A" .`+"\n<0x1> <own> <0x2> .\n<0x3> <own> <0x1> .")
	expectWrites(t, serviceOf(d), access.System(0), "MATCH (a:A) DETACH DELETE a =>")
	r, err := d.Executor().Execute(t.Context(), access.System(0), &api.Request{Query: "{ q(func: has(own)) { uid } }"}, txn.Options{})
	if string(r.GetJson()) != `{"q":[]}` {
		t.Errorf("got %v, %v", r, err)
	}
}
