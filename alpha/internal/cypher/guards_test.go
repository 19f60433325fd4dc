package cypher_test

import (
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/internal/cypher"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
	"dragg/alpha/internal/transaction"
	"dragg/alpha/txn"
	"dragg/graph"
	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/systest/embedded"
)

func serviceOf(d *embedded.Database) *cypher.Service {
	return cypher.New(cypher.Config{Runner: d.Executor().Runner(), Schema: d.Executor().SchemaChanger()})
}

// furtherStatements read the graph in the ways that townCases do not.
const furtherStatements = `
MATCH (n) OPTIONAL MATCH (n)-[r]-(m) RETURN n, r, m
MATCH (n) WHERE id(n) = 3 OR elementId(n) = '0x9' RETURN id(n)
UNWIND range(1, 3000) AS i MATCH (n) WHERE id(n) = i RETURN i
MATCH (n:'dgraph.type.User') RETURN n
MATCH (n) RETURN n.'dgraph.xid', n.'dgraph.type', n.height
MATCH ()-[r:'dgraph.user.group']->() RETURN count(r)
MATCH ()-[r]->() RETURN count(r)
CALL db.labels()
CALL db.propertyKeys()
CALL db.relationshipTypes()
CALL algo.pageRank() YIELD node, score RETURN id(node), score
SHOW INDEXES
`

// A user with permissions and a rule gets the answers of a database without the forbidden predicate and the hidden node.
func TestHiddenDataChangesNoAnswer(t *testing.T) {
	t.Parallel()
	password := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(password, []byte("password"), 0o600); err != nil {
		t.Fatal(err)
	}
	guarded, plain := embedded.ForTestWith(t, alpha.Config{Access: true, RootPasswordFile: password}), embedded.ForTest(t)
	data := regexp.MustCompile(`<0x(\d)>`).ReplaceAllString(townData, "<0x90$1>") // the lowest uids are those of users and groups
	data += further(0x901, "KNOWS", 0x902, 0x9a1) + further(0x904, "KNOWS", 0x904, 0x9a2)
	toHidden := further(0x901, "KNOWS", 0x903, 0x9a3) + further(0x903, "KNOWS", 0x904, 0x9a4) + further(0x905, "KNOWS", 0x903, 0x9a5)
	permissions := `_:g <dgraph.xid> "staff" .` + "\n" + `_:n <dgraph.xid> "none" .` + "\n"
	for i, name := range strings.Fields("name age born tags motto secret home taste KNOWS LIVES_IN dgraph.type") {
		permissions += fmt.Sprintf("_:g <dgraph.acl.rule> _:r%d .\n_:r%[1]d <dgraph.rule.predicate> %q .\n_:r%[1]d <dgraph.rule.permission> \"4\" .\n", i, name)
	}
	fill(t, guarded, townSchema+"type Person {\nname\n}", data+toHidden+permissions)
	hash, other := sha256.Sum256([]byte("token")), sha256.Sum256([]byte("other"))
	for _, change := range []*pb.AccessChange{
		{AddProgram: &pb.ProgramToken{Name: "app", Hash: hash[:], Groups: []string{"staff"}, EndMs: time.Now().Add(time.Hour).UnixMilli()}},
		{AddProgram: &pb.ProgramToken{Name: "other", Hash: other[:], Groups: []string{"none"}, EndMs: time.Now().Add(time.Hour).UnixMilli()}},
		{SetNodeRule: &pb.NodeRule{Group: "staff", Type: "Person", Filter: `not eq(name, "Cy")`}},
	} {
		if err := guarded.ChangeAccess(t.Context(), change); err != nil {
			t.Fatal(err)
		}
	}
	hidden := regexp.MustCompile(`(?m)^.*(height|0x903).*$`)
	fill(t, plain, hidden.ReplaceAllString(townSchema, ""), hidden.ReplaceAllString(data, ""))
	limited, open := serviceOf(guarded), serviceOf(plain)
	for line := range strings.Lines(strings.TrimSpace(townCases + strings.ReplaceAll(furtherStatements[1:], "'dgraph.", "'@"))) {
		text, _, _ := strings.Cut(line, " =>")
		text = regexp.MustCompile(`'@([^']*)'`).ReplaceAllString(strings.ReplaceAll(text, "'motto@de'", "`motto@de`"), "`dgraph.$1`")
		req := readOnly(text)
		req.Options.Limits.MemoryBytes = 4 << 20
		got, summary := answerOf(t, limited, access.Program("token"), req)
		want, wantSummary := answerOf(t, open, access.System(0), req)
		if got != want || fmt.Sprint(summary.Notifications) != fmt.Sprint(wantSummary.Notifications) {
			t.Errorf("%s\n got %s %v\nwant %s %v", text, got, summary.Notifications, want, wantSummary.Notifications)
		}
	}
	raw := &api.Request{ReadOnly: true, Query: `{
		a(func: has(dgraph.from.KNOWS)) { uid count(dgraph.from.KNOWS) dgraph.from.KNOWS @facets(n) { uid } dgraph.to.KNOWS (first: 1) { uid } }
		b(func: has(dgraph.to.KNOWS)) { uid dgraph.to.KNOWS @facets { uid } }
		c(func: uid(0x901, 0x904, 0x905)) @filter(uid_in(dgraph.from.KNOWS, [0x9a2, 0x9a3, 0x9a5])) { uid } }`}
	got, err := guarded.Executor().Execute(t.Context(), access.Program("token"), raw, txn.Options{})
	want, _ := plain.Executor().Execute(t.Context(), access.System(0), raw, txn.Options{})
	if err != nil || string(got.GetJson()) != string(want.GetJson()) {
		t.Errorf("the companions in DQL: %v\n got %s\nwant %s", err, got.GetJson(), want.GetJson())
	}
	if got, _ := answerOf(t, limited, access.System(0), readOnly("MATCH (n) RETURN count(n)")); got != "7" {
		t.Errorf("the owner sees %s nodes, want 7 without users, groups and permissions", got)
	}
	if _, summary := answerOf(t, limited, access.Program("token"), readOnly("EXPLAIN MATCH (n:Person) RETURN n")); summary.Plan.EstimatedRows >= 0 {
		t.Errorf("a user with rules sees the estimate %v", summary.Plan.EstimatedRows)
	}
	for text, want := range map[string]string{ // without the permission for dgraph.type, a user can only test a given label
		"MATCH (n) RETURN count(n)": "0", "CALL db.labels()": "", "MATCH (n:City) RETURN n, labels(n)": "() []",
		"MATCH (n:City) WHERE id(n) = 0x905 RETURN count(n)": "1", "MATCH (n) WHERE id(n) = 0x905 RETURN count(n)": "0",
		"MATCH (n:City) RETURN n:%": "Forbidden: % and labels from data need the permission to read dgraph.type: name the labels",
	} {
		if got, _ := answerOf(t, limited, access.Program("other"), readOnly(text)); got != want {
			t.Errorf("%s: got %s, want %s", text, got, want)
		}
	}
	firstStep := func() string {
		_, summary := answerOf(t, serviceOf(guarded), access.Program("token"), readOnly("EXPLAIN MATCH (n:Layoff:Nothing) RETURN n"))
		return summary.Plan.Inputs[0].Inputs[0].Details
	}
	before := firstStep()
	commit(t, guarded, `<0x903> <dgraph.type> "Layoff" .`)
	if after := firstStep(); after != before {
		t.Errorf("the label of a hidden node changes the start of a plan from %s to %s", before, after)
	}
	if got, _ := answerOf(t, limited, access.Client(""), readOnly("RETURN 1")); !strings.HasPrefix(got, "Unauthorized") {
		t.Errorf("without a login: %s", got)
	}
}

// The parts of a split predicate are one type of relationships, and have no names of their own.
func TestSplitPredicate(t *testing.T) {
	t.Parallel()
	g := embedded.GroupsForTest(t, alpha.Config{}, 2, nil)
	fill(t, g.Database, townSchema, ring(40))
	await.Until(t, "KNOWS is split", func() bool {
		for to := range uint32(2) { // Zero refuses the present group, and a second split
			_, _ = g.Zero().Move(t.Context(), &pb.MoveStep{Predicate: "KNOWS", Kind: pb.MoveKind_MOVE_BEGIN, To: 1 + to, SplitAt: 0x14})
		}
		state, err := g.Zero().State(t.Context())
		return err == nil && slices.ContainsFunc(state.Tablets, func(x *pb.Tablet) bool { return x.Predicate == "KNOWS@0x14" })
	})
	for text, want := range map[string]string{
		"MATCH ()-[r]->() RETURN count(r), collect(DISTINCT type(r))": "120 ['KNOWS']", "MATCH ()-[r:`KNOWS@0x14`]->() RETURN count(r)": "0",
	} {
		if got, _ := answerOf(t, serviceOf(g.Database), access.System(0), readOnly(text)); got != want {
			t.Errorf("%s: got %s, want %s", text, got, want)
		}
	}
}

// A serializable transaction is aborted exactly if a concurrent commit may have changed the answer of its statement.
func TestSerializableReads(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	fill(t, d, townSchema+"note: string .", townData)
	s := serviceOf(d)
	for _, c := range []struct {
		text, change string
		isAborted    bool
	}{
		{"MATCH (n {name: 'Eve'}) RETURN n.age", `<0x20> <name> "Eve" .`, true},
		{"MATCH (n:Person {name: 'Ann'}) RETURN n.age", `<0x21> <name> "Fay" .` + "\n" + `<0x21> <dgraph.type> "Person" .`, false},
		{"MATCH (n:City) RETURN count(n)", `<0x22> <dgraph.type> "City" .`, true},
		{"MATCH ({name: 'Oslo'})<-[:LIVES_IN]-(n) RETURN count(n)", `<0x4> <LIVES_IN> <0x5> .`, true},
		{"MATCH ({name: 'Bob'})-[:KNOWS*]->(n) RETURN count(DISTINCT n)", `<0x4> <KNOWS> <0x20> .`, true},
		{"MATCH (n {name: 'Ann'}) RETURN n.unknown", `<0x1> <unknown> "x" .`, true},
		{"MATCH (n {name: 'Ann'}) RETURN keys(n)", `<0x1> <newProperty> "x" .`, true},
		{"MATCH ({name: 'Ann'})-->(n) RETURN count(n)", `<0x1> <NEW_TYPE> <0x2> .`, true},
	} {
		req := &cypher.Request{Text: c.text, Options: transaction.Options{Isolation: transaction.Serializable}}
		_, summary := answerOf(t, s, access.System(0), req)
		commit(t, d, c.change)
		write := &api.Request{
			StartTs: uint64(summary.StartTs), Hash: summary.Token, CommitNow: true, Mutations: []*api.Mutation{{SetNquads: []byte(`<0x30> <note> "x" .`)}},
		}
		_, err := d.Executor().Execute(t.Context(), access.System(0), write, txn.Options{})
		if c.isAborted && fault.ClassOf(err) != fault.Aborted || !c.isAborted && err != nil {
			t.Errorf("%s, and then %s: got %v", c.text, c.change, err)
		}
	}
}

// A statement sees the pending writes of its transaction, and can read the past.
func TestSnapshots(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	fill(t, d, townSchema, townData)
	s, count := serviceOf(d), "MATCH (n:Person) RETURN count(n)"
	_, before := answerOf(t, s, access.System(0), readOnly(count))
	commit(t, d, `<0x20> <dgraph.type> "Person" .`)
	open, err := d.Executor().Execute(t.Context(), access.System(0), &api.Request{
		Mutations: []*api.Mutation{{SetNquads: []byte(`<0x21> <dgraph.type> "Person" .`)}},
	}, txn.Options{})
	if err != nil {
		t.Fatal(err)
	}
	for want, options := range map[string]transaction.Options{
		"4": {ReadOnly: true, AsOf: before.StartTs}, "5": {ReadOnly: true}, "6": {StartTs: graph.Timestamp(open.Txn.StartTs), Token: open.Txn.Hash},
	} {
		if got, _ := answerOf(t, s, access.System(0), &cypher.Request{Text: count, Options: options}); got != want {
			t.Errorf("%+v: got %s, want %s", options, got, want)
		}
	}
}

// A statement finds the same rows in a snapshot that is older than an index or than the reverse edges.
func TestSnapshotOlderThanIndexes(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	fill(t, d, regexp.MustCompile(`@reverse|@index\(\w+\)`).ReplaceAllString(townSchema, ""), townData)
	_, before := answerOf(t, serviceOf(d), access.System(0), readOnly("RETURN 1"))
	fill(t, d, strings.Replace(townSchema, "uid .", "uid @reverse .", 1), `<0x20> <KNOWS> <0x1> .`)
	s := serviceOf(d)
	for line := range strings.Lines(strings.ReplaceAll(strings.TrimSpace(townCases), "'motto@de'", "`motto@de`")) {
		text, want, _ := strings.Cut(line, " =>")
		req := readOnly(text)
		req.Options.AsOf = before.StartTs
		if !strings.HasPrefix(text, "MATCH") || strings.Contains(want, "Error: ") {
			continue
		}
		if got, _ := answerOf(t, s, access.System(0), req); got != strings.TrimSpace(want) {
			t.Errorf("%s\n got %s\nwant %s", text, got, want)
		}
	}
}

// ring returns N-Quads for n people, each of whom knows the next three.
func ring(n int) string {
	var quads strings.Builder
	for i := 1; i <= n; i++ {
		fmt.Fprintf(&quads, "<%d> <dgraph.type> \"Person\" .\n<%[1]d> <name> \"p%[1]d\" .\n<%[1]d> <age> \"%d\" .\n", i, i%50)
		for step := range 3 {
			fmt.Fprintf(&quads, "<%d> <KNOWS> <%d> (since=%d) .\n", i, (i+step)%n+1, step)
		}
	}
	return quads.String()
}

// Ten times the rows add no call between groups.
func TestCallsDoNotGrowWithRows(t *testing.T) {
	t.Parallel()
	var calls atomic.Int64
	g := embedded.GroupsForTest(t, alpha.Config{}, 3, func(
		ctx context.Context, method string, request, reply any, conn *grpc.ClientConn, invoke grpc.UnaryInvoker, opts ...grpc.CallOption,
	) error {
		if strings.HasSuffix(method, "/Run") {
			calls.Add(1)
		}
		return invoke(ctx, method, request, reply, conn, opts...)
	})
	fill(t, g.Database, townSchema, ring(1000))
	g.Place(t, func(predicate string) uint32 { return map[string]uint32{"name": 2, "age": 2, "KNOWS": 3}[predicate] })
	s := serviceOf(g.Database)
	for _, rest := range []string{
		"MATCH (a)-[r:KNOWS]->(b:Person)-[:KNOWS]->(c) WHERE b.age < 40 RETURN a.name, r, c",
		"OPTIONAL MATCH (a)-[:KNOWS]->(b) WHERE b.age % 5 = 0 RETURN b.name",
		"MATCH p = (a)-[:KNOWS*1..3]-(b) RETURN count(p), max(b.age)",
		"MATCH (a)-[:KNOWS*1..3]->(b) RETURN count(DISTINCT b)",
		"CALL (a) { MATCH (a)-[:KNOWS]->(b) RETURN b ORDER BY b.age LIMIT 1 } RETURN b.name",
		"RETURN [x IN [(a)-[:KNOWS]->(b) | b] WHERE (x)-[:KNOWS]->(:Person) | reduce(s = '', y IN [x, a] | s + y.name)]",
		"MATCH (b {name: 'p' + (i + 9)}), p = shortestPath((a)-[:KNOWS*]->(b)) RETURN length(p)",
	} {
		var counts []int64
		for _, n := range []int64{10, 10, 100} { // the first run also reads the statistics
			req := readOnly("UNWIND range(1, $n) AS i MATCH (a {name: 'p' + (i * 7 % 900 + 1)}) WITH a, i * 7 % 900 + 1 AS i " + rest)
			req.Parameters, req.Profile = value.OfMap([]string{"n"}, []value.Value{value.OfInt(n)}), true
			calls.Store(0)
			got, summary := answerOf(t, s, access.System(0), req)
			if summary.Plan == nil || got == "" {
				t.Fatalf("%s: %s", rest, got)
			}
			if counts = append(counts, rounds(summary.Plan)); calls.Load() == 0 {
				t.Errorf("%s calls no other group", rest)
			}
		}
		if counts[2] != counts[1] {
			t.Errorf("%s needs %d rounds for 10 rows, and %d for 100", rest, counts[1], counts[2])
		}
	}
}

// rounds returns the rounds of all steps. Each round calls each other group at most once.
func rounds(s *cypher.Step) int64 {
	n := s.Rounds
	for _, input := range s.Inputs {
		n += rounds(input)
	}
	return n
}

// canceling is an Output that cancels its statement at the first row.
type canceling struct {
	textRows
	cancel func()
}

func (c *canceling) Row(context.Context, []value.Value) error {
	c.cancel()
	return nil
}

// each returns a list of n texts, each with its number.
func each(n int, format string) string {
	texts := make([]string, n)
	for i := range texts {
		texts[i] = fmt.Sprintf(format, i)
	}
	return strings.Join(texts, ", ")
}

// Limits end a statement, a stream of rows needs little memory, and all memory is released afterwards.
func TestLimits(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	fill(t, d, townSchema, ring(1000))
	s := serviceOf(d)
	type limits = transaction.QueryLimits
	for _, c := range []struct {
		text   string
		limits limits
		want   string
	}{
		{"MATCH ({name: 'p1'})-[*]-(b) RETURN count(*)", limits{Edges: 100_000}, "limit of 100000 edges"},
		{"MATCH ({name: 'p1'})-[*]->(b) RETURN count(DISTINCT b)", limits{RecurseDepth: 20}, "limit of 20 steps"},
		{"MATCH (a:Person), (b:Person) RETURN a.age + b.age AS x ORDER BY x", limits{MemoryBytes: 16 << 20}, "bytes of memory"},
		{"MATCH (a:Person), (b:Person) RETURN size(collect(b))", limits{MemoryBytes: 16 << 20}, "bytes of memory"},
		{"MATCH (a:Person), (b:Person) RETURN count(DISTINCT [a, b])", limits{MemoryBytes: 16 << 20}, "bytes of memory"},
		{"MATCH (a:Person), (b:Person) RETURN a.age + b.age AS x ORDER BY x DESC LIMIT 1", limits{MemoryBytes: 16 << 20}, "98"},
		{"MATCH (a:Person), (b:Person) RETURN sum(a.age * b.age)", limits{MemoryBytes: 16 << 20}, "600250000"},
		{"MATCH (a:Person)--(b) RETURN sum(size(range(1, 500 + b.age * 0)))", limits{MemoryBytes: 16 << 20}, "3000000"},
		{"UNWIND range(1, 1000) AS i UNWIND range(i, i + 3000)[0..1] AS j RETURN count(*)", limits{MemoryBytes: 16 << 20}, "1000"},
		{"UNWIND range(1, 9000000000000) AS i RETURN sum(i % 2)", limits{Timeout: time.Millisecond}, "TransactionTimedOut"},
		{"WITH range(1, 500000) AS l UNWIND range(1, 60000) AS i RETURN count(DISTINCT l)", limits{Timeout: 200 * time.Millisecond}, "TimedOut"},
		{"RETURN reduce(s = 'a', i IN range(1, 22) | s + s) =~ '(.*a){500}b'", limits{Timeout: 200 * time.Millisecond}, "TimedOut"},
		{"WITH reduce(s = 'a', i IN range(1, 21) | s + s) AS s RETURN btrim(s, replace(s, 'a', 'b') + 'a')", limits{}, "''"},
		{"RETURN normalize(reduce(s = 'ﷺ', i IN range(1, 19) | s + s), NFKD)", limits{MemoryBytes: 16 << 20}, "bytes of memory"},
		{"WITH " + each(900, "1 AS a%d") + strings.Repeat(" WITH *", 1900) + " RETURN a0", limits{}, "limit of 1000 columns in one clause, or"},
		{"RETURN [" + each(100_000, "%d") + "]", limits{MemoryBytes: 16 << 20}, "pass values as parameters"},
		{"MATCH (a:Person) WITH a LIMIT 9 MATCH (b:Person) RETURN size([" + each(200, "count(a.p%d)") + "])", limits{MemoryBytes: 16 << 20}, "200"},
		{"UNWIND [1, 2] AS i CALL () { UNWIND range(1, 9000000000000) AS j RETURN j LIMIT 1 } RETURN j", limits{}, "1; 1"},
		{"UNWIND ['p1', 'p500', 'x'] AS n RETURN EXISTS { ({name: n})-[*2..]-() }", limits{}, "false; true; true"},
		{"MATCH (a:Person) WITH rand() < 0.5 AS heads, count(*) AS n RETURN count(n)", limits{}, "2"},
		{"RETURN 'a' =~ reduce(s = '', i IN range(1, 1400) | s + 'a{1000}')", limits{}, "limit of 20000 steps"},
		{"RETURN 'a' =~ 'a{1000}b{1000}c{1000}'", limits{MemoryBytes: 1 << 20}, "bytes of memory"},
		{"RETURN [[[[1]]]]", limits{Depth: 3}, "3 levels of nesting"},
		{"RETURN 12345", limits{TextBytes: 10}, "limit of 10 bytes"},
	} {
		req := readOnly(c.text)
		req.Options.Limits = c.limits
		if got, _ := answerOf(t, s, access.System(0), req); !strings.Contains(got, c.want) {
			t.Errorf("%s: got %.200s, want %s", c.text, got, c.want)
		}
	}
	ctx, cancel := context.WithCancel(t.Context())
	_, err := s.Run(ctx, access.System(0), readOnly("UNWIND range(1, 9000000000000) AS i RETURN i"), &canceling{cancel: cancel})
	if err == nil || status.Of(err).Code != status.Terminated {
		t.Errorf("a canceled statement: %v", err)
	}
	if used := d.Executor().QueryMemory(); used != 0 {
		t.Errorf("%d bytes are still reserved", used)
	}
}
