package alpha

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"dragg/alpha/access"
	"dragg/alpha/internal/cypher"
	"dragg/alpha/internal/cypherjson"
	"dragg/alpha/internal/transaction"
	"dragg/alpha/txn"
	"dragg/graph"
	"dragg/internal/audit"
	"dragg/internal/fault"
	"dragg/mutation"
	"dragg/mutation/nquad"
	"dragg/protos/pb"
	"dragg/query/task"
)

// The tests in this file use a transaction as the front end of another language would: with tasks and steps, and without DQL.

// nodesWith returns the graph nodes that have a predicate.
func nodesWith(ctx context.Context, tx *transaction.Txn, predicate string) ([]graph.UID, error) {
	r, err := tx.Reader(ctx)
	if err != nil {
		return nil, err
	}
	has := task.Task{Kind: task.Match, Root: true, Predicate: r.Schema.Resolve(predicate), Func: task.Func{Name: task.Has}}
	res, err := r.Runner.Run(ctx, tx.StartTs(), []task.Task{has})
	if err != nil {
		return nil, err
	}
	return res[0].Set.AppendTo(nil), nil
}

func writeQuads(ctx context.Context, tx *transaction.Txn, text string, isLast bool) error {
	set, err := nquad.ReadRDF([]byte(text))
	if err == nil {
		_, err = tx.Write(ctx, transaction.Mutations{Steps: []mutation.Step{{Set: set}}, IsLast: isLast})
	}
	return err
}

func (p *inProcess) do(t *testing.T, sender access.Identity, level transaction.Isolation, body transaction.Func) error {
	_, err := p.txns.Runner().Do(t.Context(), sender, transaction.Options{Writes: true, Commits: true, Isolation: level}, body)
	return err
}

// One request can read and write in turns. It sees its writes, constraints cover all of them, and a failure leaves none.
func TestRequestReadsAndWritesInTurns(t *testing.T) {
	n := testConfig{}.start(t)
	n.alter(t, "email: string @index(exact) @unique .")
	n.leaseUIDs(t, 10)
	errStatement := errors.New("the statement has failed")
	for _, c := range []struct {
		name, second string
		isLast       bool
		failure      error
		want         string
	}{
		{name: "duplicate", second: `<2> <email> "a" .`, want: `{"q":[]}`},
		{name: "failure after the writes", second: `<2> <email> "b" .`, isLast: true, failure: errStatement, want: `{"q":[]}`},
		{name: "success", second: `<2> <email> "b" .`, want: `{"q":[{"email":"a"},{"email":"b"}]}`},
		{name: "success with a last write", second: `<2> <email> "c" .`, isLast: true, want: `{"q":[{"email":"a"},{"email":"c"}]}`},
	} {
		err := n.do(t, access.System(0), transaction.DefaultIsolation, func(ctx context.Context, tx *transaction.Txn) error {
			if err := writeQuads(ctx, tx, `<1> <email> "a" .`, false); err != nil {
				return err
			}
			if got, err := nodesWith(ctx, tx, "email"); err != nil || !slices.Contains(got, 1) {
				t.Errorf("%s: got %v, %v after the first write, want node 1", c.name, got, err)
			}
			return errors.Join(writeQuads(ctx, tx, c.second, c.isLast), c.failure)
		})
		if (err == nil) != strings.HasPrefix(c.name, "success") {
			t.Errorf("%s: got the error %v", c.name, err)
		}
		if got := n.query(t, "{ q(func: has(email)) { email } }"); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

// startWithRule starts a database in which the program with the token "token" may read title and write note. Of the graph nodes with a
// title, it sees 0x901, but not 0x902.
func startWithRule(t *testing.T, c *testConfig) *inProcess {
	c.cfg.Access, c.cfg.RootPasswordFile = true, filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(c.cfg.RootPasswordFile, []byte("password"), 0o600); err != nil {
		t.Fatal(err)
	}
	n := c.start(t)
	n.alter(t, "title: string .\nnote: string .\nsalary: int .\ntype Doc {\ntitle\n}")
	n.leaseUIDs(t, 0x1000)
	n.set(t, `<0x901> <title> "open" .
		<0x902> <title> "secret" .
		<0x902> <dgraph.type> "Doc" .
		_:g <dgraph.xid> "staff" .
		_:g <dgraph.acl.rule> _:t .
		_:t <dgraph.rule.predicate> "title" .
		_:t <dgraph.rule.permission> "4" .
		_:g <dgraph.acl.rule> _:n .
		_:n <dgraph.rule.predicate> "note" .
		_:n <dgraph.rule.permission> "2" .`)
	hash := sha256.Sum256([]byte("token"))
	for _, change := range []*pb.AccessChange{
		{AddProgram: &pb.ProgramToken{Name: "app", Hash: hash[:], Groups: []string{"staff"}, EndMs: time.Now().Add(time.Hour).UnixMilli()}},
		{SetNodeRule: &pb.NodeRule{Group: "staff", Type: "Doc", Filter: `eq(title, "open")`}},
	} {
		if err := n.alterer.ChangeAccess(t.Context(), change); err != nil {
			t.Fatal(err)
		}
	}
	return n
}

// A front end gets permissions, rules, the audit log and the read set without doing anything for them.
func TestReaderPassesAllGuards(t *testing.T) {
	dir := t.TempDir()
	log, err := audit.Open(dir, audit.Options{Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	n := startWithRule(t, &testConfig{cfg: Config{Audit: log, AuditRequests: true}})
	err = n.do(t, access.Program("token"), transaction.Serializable, func(ctx context.Context, tx *transaction.Txn) error {
		if got, err := nodesWith(ctx, tx, "title"); err != nil || !slices.Equal(got, []graph.UID{0x901}) {
			t.Errorf("rules: got %v, %v, want only node 0x901", got, err)
		}
		if got, err := nodesWith(ctx, tx, "salary"); err == nil {
			t.Errorf("permissions: got %v for a forbidden predicate", got)
		}
		n.set(t, `<0x903> <title> "new" .`)
		return writeQuads(ctx, tx, `<0x901> <note> "seen" .`, true)
	})
	if fault.ClassOf(err) != fault.Aborted {
		t.Errorf("read set: got %v after a concurrent change, want an abort", err)
	}
	inParts := &cypher.Request{Text: "CALL () { MATCH (n) WHERE n.title IS NOT NULL RETURN n.title AS title } IN TRANSACTIONS FINISH", CommitsWrites: true}
	statements := cypher.New(cypher.Config{Runner: n.txns.Runner()})
	if _, err := statements.Run(t.Context(), access.Program("token"), inParts, &cypherjson.Encoder{MaxBytes: 1 << 20}); err != nil {
		t.Fatal(err)
	}
	n.kill()
	if err := log.Close(); err != nil {
		t.Fatal(err)
	}
	text, err := os.ReadFile(filepath.Join(dir, "audit-000000000001.jsonl"))
	if err != nil || !strings.Contains(string(text), `"note salary title"`) {
		t.Errorf("audit log: got %s, %v, want the predicates of the request", text, err)
	}
	if !strings.Contains(string(text), `"on":"title"`) {
		t.Errorf("audit log: got %s, want the predicates inside of IN TRANSACTIONS", text)
	}
}

// A duplicate in GraphQL names no other graph node, because @auth may hide it.
func TestGraphQLDuplicateNamesNoNode(t *testing.T) {
	n := testConfig{}.start(t)
	w := &httpClient{n: n, h: n.server.Handler()}
	read(t, w.send("POST", "/admin/schema", `type Stay @unique(fields: ["room", "night"]) { id: ID! room: String night: Int }`))
	var got string
	for range 2 {
		got = w.send("POST", "/graphql", `mutation { addStay(input: [{room: "B7", night: 1}]) { numUids } }`,
			"Content-Type: application/graphql").Body.String()
	}
	if !strings.Contains(got, "as another node") || strings.Contains(got, "0x") {
		t.Errorf("got %s, want a duplicate without a uid", got)
	}
}

// A client that may not add a node cannot use the error of a duplicate to guess the values of the others.
func TestForbiddenAddRevealsNoDuplicate(t *testing.T) {
	n := testConfig{}.start(t)
	w := &httpClient{n: n, h: n.server.Handler()}
	read(t, w.send("POST", "/admin/schema", `
		type Bid @unique(fields: ["firm", "price"]) @auth(add: {rule: "query { queryBid(filter: {firm: {eq: \"own\"}}) { id } }"}) {
			id: ID!
			firm: String @search(by: [hash])
			price: Int
		}`))
	n.set(t, "_:b <dgraph.type> \"Bid\" .\n_:b <Bid.firm> \"other\" .\n_:b <Bid.price> \"731\" .")
	add := func(firm, price string) string {
		text := `mutation { addBid(input: [{firm: "` + firm + `", price: ` + price + `}]) { numUids } }`
		if errs := read(t, w.send("POST", "/graphql", text, "Content-Type: application/graphql")).Errors; len(errs) > 0 {
			return fmt.Sprint(errs)
		}
		return ""
	}
	if right, wrong := add("other", "731"), add("other", "730"); right != wrong || right == "" {
		t.Errorf("the right guess gives %q, and a wrong one %q", right, wrong)
	}
	if first, second := add("own", "1"), add("own", "1"); first != "" || !strings.Contains(second, "duplicate") {
		t.Errorf("two equal permitted nodes give %q and %q, want a duplicate for the second", first, second)
	}
	if got := n.query(t, "{ q(func: type(Bid)) { count(uid) } }"); got != `{"q":[{"count":2}]}` {
		t.Errorf("got %s, want two bids", got)
	}
}

// A new leader of the Zeros cannot know whether a rule has refused pending changes, so it commits none of a user with rules.
func TestRestartAbortsTransactionsWithRules(t *testing.T) {
	c := &testConfig{dir: t.TempDir(), onDisk: true}
	n := startWithRule(t, c)
	resp, err := n.txns.Execute(t.Context(), access.Program("token"), setting(0, `<0x901> <note> "x" .`, false), txn.Options{})
	if err != nil {
		t.Fatal(err)
	}
	n.kill()
	if _, err := c.start(t).txns.CommitOrAbort(t.Context(), access.Program("token"), resp.Txn); fault.ClassOf(err) != fault.Aborted {
		t.Errorf("got %v, want an abort", err)
	}
}
