package alpha

import (
	"fmt"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	alteration "dragg/alpha/alter"
	"dragg/alpha/txn"
	"dragg/internal/fault"
	"dragg/internal/seed"
)

// session is a transaction of a stock client, which asks for an isolation level in its first request only.
type session struct {
	t       *testing.T
	n       *inProcess
	level   txn.Isolation
	context *api.TxnContext
}

func (p *inProcess) begin(t *testing.T, level txn.Isolation) *session {
	return &session{t: t, n: p, level: level}
}

func (s *session) do(r *api.Request) (*api.Response, error) {
	r.StartTs, r.Hash = s.context.GetStartTs(), s.context.GetHash()
	resp, err := s.n.txns.Execute(s.t.Context(), access.System(0), r, txn.Options{Isolation: s.level})
	if err == nil {
		s.context, s.level = resp.Txn, txn.DefaultIsolation
	}
	return resp, err
}

func (s *session) query(text string) string {
	s.t.Helper()
	resp, err := s.do(&api.Request{Query: text})
	if err != nil {
		s.t.Fatalf("%s: %v", text, err)
	}
	return string(resp.Json)
}

// mutate executes a mutation without a commit. An N-Quad after a minus is deleted.
func (s *session) mutate(quad string) {
	s.t.Helper()
	if _, err := s.do(&api.Request{Mutations: mutationOf(quad)}); err != nil {
		s.t.Fatalf("%s: %v", quad, err)
	}
}

func (s *session) commit() error {
	_, err := s.n.txns.CommitOrAbort(s.t.Context(), access.System(0), s.context)
	return err
}

func (s *session) commitNow(quad string) error {
	_, err := s.do(&api.Request{Mutations: mutationOf(quad), CommitNow: true})
	return err
}

func mutationOf(quad string) []*api.Mutation {
	if deleted, ok := strings.CutPrefix(quad, "-"); ok {
		return []*api.Mutation{{DelNquads: []byte(deleted)}}
	}
	return []*api.Mutation{{SetNquads: []byte(quad)}}
}

const readSchema = `
	name: string @index(exact) @lang .
	text: string @index(term, fulltext, search, trigram) .
	age: int @index(int) .
	free: int @index(int) @noconflict .
	rate: float @index(float) .
	born: datetime @index(year) .
	tags: [string] @index(hash) @count .
	likes: int @index(int) @crdt(counter) .
	friend: [uid] @reverse @count .
	boss: uid @reverse .
	plain: [uid] .
	vector: float32vector @index(hnsw) .
	own: int .
	type Person {
		name
		age
		friend
	}`

// Whenever a commit changes the result of a query, a concurrent serializable transaction that has made this query is aborted. The test
// draws writes, and repeats every kind of query after each, in place of a model of what the query reads.
func TestChangedResultsAbort(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	n, rng := testConfig{}.start(t), seed.Rand(t)
	n.alter(t, readSchema)
	n.leaseUIDs(t, 200)
	var queries []string
	for _, root := range []string{
		`eq(name, "v1")`, `eq(name, ["v0", "v2"])`, `eq(name@de, "v1")`, `ge(name, "v1")`, `regexp(text, /v1 wo/)`, `eq(text, "v1 word")`,
		`anyofterms(text, "v2")`, `alloftext(text, "v0 word")`, `search(text, 2, "v1")`, `eq(age, 1)`, `between(age, 1, 2)`, `eq(free, 1)`,
		`eq(rate, 1.5)`, `eq(born, "2020-02-01")`, `eq(tags, "v1")`, `eq(count(tags), 1)`, `eq(likes, 1)`, `gt(count(~friend), 1)`, `has(boss)`,
		`has(~boss)`, `has(later)`, `type(Person)`, `similar_to(vector, 1, "[1,1]")`, `has(age), orderdesc: age, first: 1`,
	} {
		queries = append(queries, fmt.Sprintf("{ q(func: %s) { uid } }", root))
	}
	for _, rest := range []string{
		`{ name@. }`, `{ tags }`, `{ likes }`, `{ later }`, `{ count(tags) }`, `{ count(~friend) }`, `{ ~boss { uid } }`, `{ expand(_all_) { uid } }`,
		`{ friend @facets { age } }`, `{ ~friend @facets(w) { uid } }`, `{ friend (orderasc: age, first: 1) { uid } }`, `@recurse { uid plain }`,
		`@filter(eq(age, 1)) { uid }`, `@filter(NOT has(boss)) { uid }`, `@filter(uid_in(plain, 0x2)) { uid }`, `@filter(type(Person)) { uid }`,
		`@filter(anyofterms(text, "v1")) { uid }`, `@filter(eq(count(friend), 1)) { uid }`, `@groupby(age) { count(uid) }`, `@cascade { uid rate }`,
	} {
		queries = append(queries, fmt.Sprintf("{ q(func: uid(0x1, 0x2)) %s }", rest))
	}
	queries = append(queries, `{ p as shortest(from: 0x1, to: 0x3) { plain } q(func: uid(p)) { uid } }`,
		`{ var(func: uid(1, 2, 3)) { a as age } q() { sum(val(a)) } }`)
	objects := [][2]string{
		{"name", `"v%d"`},
		{"name", `"v%d"@de`},
		{"text", `"v%d word"`},
		{"age", `"%d"`},
		{"free", `"%d"`},
		{"rate", `"%d.5"`},
		{"born", `"2020-02-0%[2]d"`},
		{"born", `"202%d-02-01"`},
		{"tags", `"v%d"`},
		{"likes", `"%d"`},
		{"friend", "<0x%[2]d> (w=%[3]d)"},
		{"boss", "<0x%[2]d>"},
		{"plain", "<0x%[2]d>"},
		{"vector", `"[%d,1]"`},
		{"dgraph.type", `"Person"%.0[4]s`},
		{"later", `"v%d"`},
	}
	changed, spared := make([]int, len(queries)), 0
	for round := range seed.Rounds(150, 1500) {
		o, k := objects[round%len(objects)], rng.IntN(3)
		object, _, _ := strings.Cut(fmt.Sprintf(o[1], k, k+1, rng.IntN(2), ""), "%!")
		subject := rng.IntN(3) + 1
		write := fmt.Sprintf("<0x%d> <%s> %s .", subject, o[0], object)
		switch rng.IntN(12) {
		case 0:
			write = "-" + write
		case 1:
			write = fmt.Sprintf("-<0x%d> <%s> * .", subject, o[0])
		}
		readers, results := make([]*session, len(queries)), make([]string, len(queries))
		for i, q := range queries {
			readers[i] = n.begin(t, txn.Serializable)
			results[i] = readers[i].query(q)
		}
		if err := n.begin(t, txn.SnapshotIsolation).commitNow(write); err != nil {
			t.Fatalf("%s: %v", write, err)
		}
		for i, q := range queries {
			isChanged := n.query(t, q) != results[i]
			if !isChanged && rng.IntN(16) > 0 { // saves the time of a commit
				continue
			}
			switch err := readers[i].commitNow(fmt.Sprintf(`<%#x> <own> "1" .`, 100+i)); {
			case isChanged && fault.ClassOf(err) != fault.Aborted:
				t.Fatalf("after %s changed the result of %s, the commit returned %v", write, q, err)
			case isChanged:
				changed[i]++
			case err == nil:
				spared++
			}
		}
	}
	if all := len(queries); spared < 3*all || strings.Count(fmt.Sprint(" ", changed), " 0") > all/4 {
		t.Errorf("%d transactions have committed, and the results have changed so often: %v", spared, changed)
	}
}

// A serializable transaction is aborted for the changes that docs/clients.md lists, and not for others. The error names the predicate.
func TestReadConflicts(t *testing.T) {
	n := testConfig{}.start(t)
	n.alter(t, readSchema)
	n.leaseUIDs(t, 10_000)
	var large strings.Builder
	for u := range 5000 {
		fmt.Fprintf(&large, "<%#x> <rate> \"1\" .\n", 1000+u)
	}
	for _, c := range []struct{ query, write, predicate string }{
		{`uid(1)) { age }`, `<0x1> <age> "1" .`, "age"},
		{`uid(1)) { age }`, `<0x2> <age> "1" .`, ""},
		{`uid(1)) { age }`, `<0x1> <rate> "1" .`, ""},
		{`uid(1)) @filter(ge(age, 1)) { uid }`, `<0x3> <age> "7" .`, ""},
		{`eq(age, 5)) { uid }`, `<0x4> <age> "5" .`, "age"},
		{`eq(age, 5)) { uid }`, `<0x5> <age> "6" .`, ""},
		{`type(Person)) { uid }`, `<0x1> <dgraph.type> "Person" .`, "dgraph.type"},
		{`type(Person)) { uid }`, `<0x2> <dgraph.type> "Pet" .`, ""},
		{`uid(1)) { count(~friend) }`, `<0x2> <friend> <0x1> .`, "friend"},
		{`uid(1)) { count(~friend) }`, `<0x1> <friend> <0x2> .`, ""},
		{`ge(age, 100)) { uid }`, `<0x6> <age> "1" .`, "age"},
		{`uid(1)) { likes }`, `<0x1> <likes> "1" .`, "likes"},
		{`uid(1)) { rate }`, large.String(), "rate"},
		{`uid(1)) { age }`, large.String(), ""},
		{`has(rate)) { age }`, `<0x7> <age> "1" .`, "age"}, // reads too many graph nodes
	} {
		t.Run(fmt.Sprintf("%s, then %.30s", c.query, c.write), func(t *testing.T) {
			reader, idle := n.begin(t, txn.Serializable), n.begin(t, txn.Serializable)
			reader.query("{ q(func: " + c.query + " }")
			idle.query("{ q(func: " + c.query + " }")
			reader.mutate(`<0x64> <own> "1" .`)
			n.set(t, c.write)
			want := "conflict: Transaction has been aborted. Please retry (another transaction has changed data that this one has read in predicate " +
				c.predicate + ")"
			switch err := reader.commit(); {
			case c.predicate == "":
				if err != nil {
					t.Errorf("got %v, want a commit", err)
				}
			case fmt.Sprint(err) != want:
				t.Errorf("got %v, want %s", err, want)
			case fault.ClassOf(err) != fault.Aborted:
				t.Errorf("got the class %v, want %v", fault.ClassOf(err), fault.Aborted)
			}
			_, err := idle.do(&api.Request{Query: "{ u as var(func: uid(1)) }", CommitNow: true, Mutations: []*api.Mutation{
				{Cond: "@if(eq(len(u), 0))", SetNquads: []byte(`<0x64> <own> "1" .`)},
			}})
			if err != nil {
				t.Errorf("the same read without a write: got %v, want a commit", err)
			}
		})
	}
}

// Deleting all values reads them, and changes of the schema invalidate reads.
func TestImplicitReads(t *testing.T) {
	n := testConfig{}.start(t)
	n.leaseUIDs(t, 200)
	alter := func(op *api.Operation) func() {
		return func() {
			if err := n.txns.Alter(t.Context(), access.System(0), op); err != nil {
				t.Fatal(err)
			}
		}
	}
	inOtherNamespace := func(op *api.Operation) func() {
		return func() {
			if err := n.txns.Alterer().Alter(t.Context(), alteration.Target{Namespace: 7}, op); err != nil {
				t.Fatal(err)
			}
		}
	}
	set := func(quad string) func() { return func() { n.set(t, quad) } }
	for _, c := range []struct {
		name, query, write string
		concurrent         func()
		commits            bool
	}{
		{"all values", "", `-<0x1> <tags> * .`, set(`<0x1> <tags> "new" .`), false},
		{"one value", "", `-<0x1> <tags> "old" .`, set(`<0x1> <tags> "new" .`), true},
		{"all fields", "", `-<0x2> * * .`, set(`<0x2> <dgraph.type> "Person" .`), false},
		{"drop", "age", "", alter(&api.Operation{DropAttr: "age"}), false},
		{"drop of another", "age", "", alter(&api.Operation{DropAttr: "rate"}), true},
		{"type change", "age", "", alter(&api.Operation{Schema: "age: string ."}), false},
		{"other fields", "expand(_all_)", "", alter(&api.Operation{Schema: "type Person {\nage\ntags\n}"}), false},
		{"new type", "age expand(Pet)", "", alter(&api.Operation{Schema: "type Pet {\ntags\n}"}), false},
		{"empty type", "age", "", alter(&api.Operation{Schema: "type Empty {\n}"}), true},
		{"drop of the data", "age", "", alter(&api.Operation{DropOp: api.Operation_DATA}), false},
		{"type of another namespace", "age", "", inOtherNamespace(&api.Operation{Schema: "p: int .\ntype T {\np\n}"}), true},
		{"data of another namespace", "age", "", inOtherNamespace(&api.Operation{DropOp: api.Operation_DATA}), true},
		{"own new predicate", "fresh", `<0x1> <fresh> "1" .`, func() {}, true},
		{"field that returns", "expand(_all_)", "", set(`<0x1> <name> "n" .`), false},
	} {
		alter(&api.Operation{DropAll: true})()
		n.alter(t, readSchema)
		n.set(t, "<0x1> <age> \"1\" .\n<0x1> <tags> \"old\" .\n<0x1> <dgraph.type> \"Person\" .")
		alter(&api.Operation{DropAttr: "name"})()
		s := n.begin(t, txn.Serializable)
		s.query("{ q(func: uid(1)) { uid " + c.query + " } }")
		if s.mutate(`<0x64> <own> "1" .`); c.write != "" {
			s.mutate(c.write)
		}
		c.concurrent()
		if err := s.commit(); (err == nil) != c.commits || err != nil && fault.ClassOf(err) != fault.Aborted {
			t.Errorf("%s: %v", c.name, err)
		}
	}
}
