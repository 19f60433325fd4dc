package alpha

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"dragg/alpha/access"
	"dragg/alpha/server"
	"dragg/alpha/txn"
	"dragg/cluster"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/zero"
)

// Over HTTP, a transaction has no token, and its first request decides the level. The test reads a value in the second request, which
// another transaction then changes.
func TestIsolationOverHTTP(t *testing.T) {
	const aborted, late = "has read in predicate name)", "the transaction is not serializable"
	for server, cases := range map[txn.Isolation][]struct{ first, later, want string }{
		txn.SnapshotIsolation: {
			{"", "", ""},
			{"isolation=serializable", "", aborted},
			{"isolation=SERIALIZABLE", "isolation=serializable", aborted},
			{"isolation=serializable", "isolation=snapshot", aborted},
			{"", "", ""},
			{"", "isolation=serializable", late},
			{"isolation=serializable", "ro=true", ""},
		},
		txn.Serializable: {{"", "", aborted}, {"isolation=snapshot", "isolation=snapshot", ""}, {"ro=true", "", late}},
	} {
		w := newHTTPClient(t, Config{Limits: txn.Limits{Isolation: server}})
		for i, c := range cases {
			start := read(t, w.send("POST", "/query?"+c.first, "{ q(func: uid(1)) { uid } }", asDQL)).Extensions.Txn.StartTs
			in := fmt.Sprintf("?startTs=%d&%s", start, c.later)
			second := read(t, w.send("POST", "/query"+in, "{ q(func: uid(1)) { name } }", asDQL))
			w.n.set(t, fmt.Sprintf(`<0x1> <name> "%d" .`, i))
			third := read(t, w.send("POST", "/mutate"+in, `{ set { <0x2> <name> "x" . } }`, asRDF))
			end := read(t, w.send("POST", fmt.Sprintf("/commit?startTs=%d", start), "[]", asJSON))
			if got := fmt.Sprint(end.Errors); len(second.Errors)+len(third.Errors) > 0 || !strings.Contains(got, c.want) || (c.want == "") != (got == "[]") {
				t.Errorf("%v, %+v: the errors are %v, %v and %v", server, c, second.Errors, third.Errors, got)
			}
		}
		if got := w.send("POST", "/query?isolation=high", "{}", asDQL).Body.String(); !strings.Contains(got, "must be snapshot or serializable") {
			t.Errorf("an unknown level: %s", got)
		}
	}
}

// The metadata of gRPC chooses the level, and the token of the transaction keeps it.
func TestIsolationOverGRPC(t *testing.T) {
	n := testConfig{}.start(t)
	n.alter(t, "name: string .")
	n.leaseUIDs(t, 10)
	service := server.NewService(n.server)
	for i, c := range []struct {
		first, later string
		want         codes.Code
	}{{"serializable", "", codes.Aborted}, {"", "", codes.OK}, {"", "serializable", codeOfGRPC(fault.New(fault.Invalid, "late"))}} {
		with := func(level string) context.Context {
			return metadata.NewIncomingContext(t.Context(), metadata.Pairs(txn.IsolationWord, level))
		}
		r, err := service.Query(with(c.first), &api.Request{Query: "{ q(func: uid(1)) { name } }"})
		if err != nil {
			t.Fatal(err)
		}
		n.set(t, fmt.Sprintf(`<0x1> <name> "%d" .`, i))
		write := setting(r.Txn.StartTs, `<0x2> <name> "x" .`, true)
		write.Hash = r.Txn.Hash
		if _, err := service.Query(with(c.later), write); status.Code(err) != c.want {
			t.Errorf("%+v: %v", c, err)
		}
	}
}

// beforeCommit is a Zero that calls a function before the next commit.
type beforeCommit struct {
	*zero.Server
	do *func()
}

func (z beforeCommit) CommitAsync(*pb.CommitRequest, func(*pb.CommitReply, error)) bool { return false }

func (z beforeCommit) Commit(ctx context.Context, r *pb.CommitRequest) (*pb.CommitReply, error) {
	if do := *z.do; do != nil {
		*z.do = nil
		do()
	}
	return z.Server.Commit(ctx, r)
}

// A serializable GraphQL mutation is repeated if the result of its filter changes before its commit, with and without a payload.
func TestIsolationInGraphQL(t *testing.T) {
	var concurrent func()
	n := testConfig{wrapZero: func(z cluster.Zero) cluster.Zero { return beforeCommit{z.(*zero.Server), &concurrent} }}.start(t)
	w := &httpClient{n: n, h: n.server.Handler()}
	read(t, w.send("POST", "/admin/schema", "type Task { id: ID! state: Int @search note: String }"))
	state := 0
	for _, payload := range []string{"numUids", "numUids task { note }"} {
		for level, want := range map[string]string{"snapshot": `"numUids":1`, "serializable": `"numUids":2`} {
			state++
			add := func() { n.set(t, fmt.Sprintf("_:a <dgraph.type> \"Task\" .\n_:a <Task.state> \"%d\" .", state)) }
			add()
			concurrent = add
			text := fmt.Sprintf(`mutation { updateTask(input: {filter: {state: {eq: %d}}, set: {note: "x"}}) { %s } }`, state, payload)
			if got := w.send("POST", "/graphql?isolation="+level, text, "Content-Type: application/graphql").Body.String(); !strings.Contains(got, want) {
				t.Errorf("%s, %s: %s", level, payload, got)
			}
		}
	}
}

// With a Zero that cannot validate reads, a serializable transaction fails instead of committing unchecked.
func TestZeroWithoutValidation(t *testing.T) {
	n := testConfig{wrapZero: func(z cluster.Zero) cluster.Zero { return struct{ cluster.Zero }{z} }}.start(t)
	n.alter(t, "name: string .")
	n.leaseUIDs(t, 10)
	_, err := n.begin(t, txn.Serializable).do(&api.Request{Query: "{ q(func: uid(1)) { name } }"})
	for _, err := range []error{err, n.begin(t, txn.Serializable).commitNow(`<0x1> <name> "x" .`)} {
		if err == nil || !strings.Contains(err.Error(), "upgrade all nodes") {
			t.Errorf("the error is %v", err)
		}
	}
	if got := n.query(t, "{ q(func: has(name)) { uid } }"); got != `{"q":[]}` {
		t.Errorf("the database has %s", got)
	}
}

// The error and the metric name the predicate in which two writes conflict, and not others that both transactions have written.
func TestWriteConflictsAreNamed(t *testing.T) {
	n := testConfig{}.start(t)
	n.alter(t, "email: string @index(exact) @upsert .\nage: int @index(int) .\nfriend: [uid] @reverse .\n"+
		"row: int @index(int) .\nseat: int @index(int) .\ntype Ticket @unique(row, seat) {\nrow\nseat\n}")
	n.leaseUIDs(t, 10)
	const both = "\n_:a <dgraph.type> \"User\" .\n_:a <age> \"7\" .\n_:a <friend> <0x9> ."
	const ticket = "_:t <dgraph.type> \"Ticket\" .\n_:t <row> \"1\" .\n_:t <seat> \"2\" ."
	loser := n.begin(t, txn.SnapshotIsolation)
	loser.mutate(ticket + both)
	n.set(t, ticket+both)
	wantCode(t, "unique fields", loser.commit(), codes.Aborted, "the same data of predicate row or seat)")
	w := &httpClient{n: n, h: n.server.Handler()}
	for predicate, quads := range map[string][2]string{
		"email":  {`_:a <email> "e" .`, `_:a <email> "e" .`},
		"age":    {"<0x1> <age> \"1\" .\n<0x1> <friend> <0x2> .", "<0x1> <age> \"2\" .\n<0x1> <friend> <0x3> ."},
		"friend": {`<0x4> <friend> <0x5> .`, `<0x4> <friend> <0x5> .`},
	} {
		loser := n.begin(t, txn.SnapshotIsolation)
		loser.mutate(quads[0] + both)
		n.set(t, quads[1]+both)
		wantCode(t, predicate, loser.commit(), codes.Aborted, "(another transaction has written the same data of predicate "+predicate+")")
		line := fmt.Sprintf(`predicate="%s"} 1`, predicate)
		if got := w.send("GET", "/metrics", "").Body.String(); !strings.Contains(got, line) {
			t.Errorf("the metrics lack %s", line)
		}
	}
}

// With access control, the metrics name no predicate, and the error only one that the user may read.
func TestConflictsHidePredicates(t *testing.T) {
	password := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(password, []byte("password"), 0o600); err != nil {
		t.Fatal(err)
	}
	n := testConfig{cfg: Config{Access: true, RootPasswordFile: password}}.start(t)
	n.alter(t, "salary: int .\nvisits: int .")
	n.leaseUIDs(t, 1000)
	login := func(user string) access.Identity {
		tokens, err := n.txns.Login(t.Context(), access.Credentials{User: user, Password: "password"})
		if err != nil {
			t.Fatal(err)
		}
		return access.Client(tokens.Access)
	}
	w := &httpClient{n: n, h: n.server.Handler()}
	created := w.send("POST", "/admin", `mutation {
		addGroup(input: [{name: "staff", rules: [{predicate: "salary", permission: 2}, {predicate: "visits", permission: 6}]}]) { group { name } }
		addUser(input: [{name: "ann", password: "password", groups: [{name: "staff"}]}]) { user { name } } }`,
		"Content-Type: application/graphql", "X-Dgraph-AccessToken: "+login(access.Root).Token())
	if got := read(t, created); len(got.Errors) > 0 {
		t.Fatal(got.Errors)
	}
	ann := login("ann")
	for predicate, isNamed := range map[string]bool{"salary": false, "visits": true} {
		quad := fmt.Sprintf(`<0x300> <%s> "1" .`, predicate)
		r, err := n.txns.Execute(t.Context(), ann, setting(0, quad, false), txn.Options{})
		if err != nil {
			t.Fatal(err)
		}
		n.set(t, quad)
		if _, err := n.txns.CommitOrAbort(t.Context(), ann, r.Txn); err == nil || strings.Contains(err.Error(), predicate) != isNamed {
			t.Errorf("%s: %v", predicate, err)
		}
	}
	if got := w.send("GET", "/metrics", "").Body.String(); !strings.Contains(got, `predicate=""} 2`) || strings.Contains(got, "salary") {
		t.Error("the metrics name a predicate, or lack the conflicts")
	}
}
