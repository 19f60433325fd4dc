package alpha

import (
	"context"
	"maps"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/codes"

	"dragg/alpha/access"
	"dragg/alpha/server"
	"dragg/alpha/txn"
	"dragg/cluster"
	"dragg/internal/simtime"
	"dragg/protos/pb"
)

// Facts of docs/dql-facts.md that the golden tests cannot check, because they need a special server. These facts are listed in
// systest/testdata/facts/elsewhere.list.

// Fact 26: a response above the size limit is an error, in JSON and in RDF. The default limit is below 4 GiB for any amount of
// memory.
func TestFact026AnswersAreBounded(t *testing.T) {
	n := startWithManyNodes(t, Config{})
	for _, format := range []api.Request_RespFormat{api.Request_JSON, api.Request_RDF} {
		req := &api.Request{Query: `{ q(func: has(name)) { uid name } }`, ReadOnly: true, RespFormat: format}
		whole, err := n.txns.Execute(context.Background(), access.System(0), req, txn.Options{})
		if err != nil {
			t.Fatal(err)
		}
		length := len(whole.Json) + len(whole.Rdf)
		for _, bytes := range []int{length, length / 2} {
			resp, err := n.txns.Execute(context.Background(), access.System(0), req, txn.Options{Limits: txn.QueryLimits{ResponseBytes: bytes}})
			if bytes == length && (err != nil || len(resp.Json)+len(resp.Rdf) != length) {
				t.Errorf("%v response of exactly %d bytes: %v", format, length, err)
			}
			if bytes < length {
				wantCode(t, "half the size", err, codes.ResourceExhausted, "the response is larger than the limit of")
			}
		}
	}
	var l txn.QueryLimits
	if l.SetDefaults(1 << 50); l.ResponseBytes >= 4<<30 {
		t.Errorf("the default limit is %d bytes", l.ResponseBytes)
	}
}

// Facts 27 and 28: for each predicate, the metrics contain the number of graph nodes for which it was read, including reads in
// filters. The uids that a root function names are counted under an empty name. The header contains the total.
func TestFact027TouchedUIDs(t *testing.T) {
	w := newHTTPClient(t, Config{})
	w.n.set(t, `
		<0x1> <name> "ann" .
		<0x2> <name> "bob" .
		<0x3> <name> "cyd" .
		<0x1> <knows> <0x2> .
		<0x1> <knows> <0x3> .
		<0x2> <knows> <0x3> .`)
	for query, want := range map[string]map[string]uint64{
		`{ q(func: uid(0x1, 0x2)) { name } }`:                                     {"": 2, "name": 2, "_total": 4},
		`{ q(func: uid(0x1, 0x2)) { knows { name } } }`:                           {"": 2, "knows": 2, "name": 2, "_total": 6},
		`{ q(func: uid(0x1, 0x2, 0x3)) @filter(eq(name, "bob")) { name } }`:       {"": 3, "name": 4, "_total": 7},
		`{ q(func: eq(name, "ann")) { knows @filter(eq(name, "cyd")) { uid } } }`: {"knows": 1, "name": 2, "_total": 3},
	} {
		out := w.send("POST", "/query", query, asDQL)
		if got := read(t, out).Extensions.Metrics.NumUids; !maps.Equal(got, want) {
			t.Errorf("%s: %v, want %v", query, got, want)
		}
		if got := out.Header().Get("Dgraph-TouchedUids"); got != strconv.FormatUint(want["_total"], 10) {
			t.Errorf("%s: the header is %s", query, got)
		}
	}
}

// delayedAlters is a Zero that delays some schema changes until release is closed or the request is canceled.
type delayedAlters struct {
	cluster.Zero
	match   func(*pb.AlterRequest) bool
	delayed chan struct{} // receives a value when a change is delayed
	release chan struct{} // closed to release the changes
}

func (z delayedAlters) ChangeSchema(ctx context.Context, a *pb.AlterRequest) (*pb.AlterReply, error) {
	if z.match(a) {
		if err := z.wait(ctx); err != nil {
			return nil, err
		}
	}
	return z.Zero.ChangeSchema(ctx, a)
}

func (z delayedAlters) wait(ctx context.Context) error {
	select {
	case z.delayed <- struct{}{}:
	default:
	}
	select {
	case <-z.release:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Fact 122: while an index is being built, a different definition of the predicate fails with a request to retry. The same
// definition is accepted, and other predicates can be changed. The test delays the report that the index is complete.
func TestFact122AlterWhileAnIndexIsBuilt(t *testing.T) {
	built := func(a *pb.AlterRequest) bool {
		return slices.ContainsFunc(a.Predicates, func(p *pb.PredicateChange) bool { return p.KeepEpoch })
	}
	begun, free := make(chan struct{}, 1), make(chan struct{})
	n := testConfig{wrapZero: func(z cluster.Zero) cluster.Zero { return delayedAlters{z, built, begun, free} }}.start(t)
	n.alter(t, "name: string .\nother: string .")
	n.leaseUIDs(t, 10)
	n.set(t, `<1> <name> "x" .`)
	ctx := context.Background()
	in := func(text string) error {
		return n.txns.Alter(ctx, access.System(0), &api.Operation{Schema: text, RunInBackground: true})
	}
	if err := in("name: string @index(exact) ."); err != nil {
		t.Fatal(err)
	}
	<-begun
	wantCode(t, "another definition", in("name: string @index(term) ."), codes.Unavailable, "errIndexingInProgress")
	if err := in("name: string @index(exact) ."); err != nil {
		t.Errorf("the same definition: %v", err)
	}
	if err := in("other: string @index(exact) ."); err != nil {
		t.Errorf("another predicate: %v", err)
	}
	close(free)
	n.alter(t, "name: string @index(exact) .") // waits until the index is complete
	n.alter(t, "name: string @index(term) .")
	if got := n.query(t, `{q(func: anyofterms(name, "x")) {name}}`); got != `{"q":[{"name":"x"}]}` {
		t.Errorf("by the second index: %s", got)
	}
}

// Fact 133: clients log in again after an error that contains "Token is expired". This server has no access control. So it must
// ignore tokens, and a login must fail with another error.
func TestFact133NoTokenIsJudged(t *testing.T) {
	n := testConfig{}.start(t)
	s := server.NewService(n.server)
	for _, token := range []string{"", "nonsense", "eyJhbGciOiJIUzI1NiJ9.eyJleHAiOjF9.c2ln"} {
		_, err := s.Query(metadataOf("accessJwt", token), &api.Request{Query: `{ q(func: uid(1)) { uid } }`, ReadOnly: true})
		if err != nil {
			t.Errorf("with the token %q: %v", token, err)
		}
	}
	_, err := s.Login(context.Background(), &api.LoginRequest{Userid: "groot", Password: "password"})
	wantCode(t, "logging in", err, codes.Unimplemented, "not enabled")
	if strings.Contains(err.Error(), "Token is expired") {
		t.Errorf("clients would retry forever after: %v", err)
	}
}

// heldCommits is a Zero that delays commits.
type heldCommits struct{ delayedAlters }

func (z heldCommits) Commit(ctx context.Context, r *pb.CommitRequest) (*pb.CommitReply, error) {
	if err := z.wait(ctx); err != nil {
		return nil, err
	}
	return z.Zero.Commit(ctx, r)
}

// Fact 135: a mutation or schema change over HTTP is completed even if the client disconnects. A query is canceled by a
// disconnect and by the timeout parameter. In the test, the clients disconnect while Zero delays the change.
func TestFact135ClientsThatGoAway(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		begun, free := make(chan struct{}, 1), make(chan struct{})
		altering := func(a *pb.AlterRequest) bool {
			return slices.ContainsFunc(a.Predicates, func(p *pb.PredicateChange) bool { return p.Predicate == "late" })
		}
		gate := newGate()
		n := testConfig{wrapZero: func(z cluster.Zero) cluster.Zero {
			return heldCommits{delayedAlters{pausedEvents{z, gate}, altering, begun, free}}
		}}.start(t)
		n.alter(t, "name: string .")
		n.leaseUIDs(t, 10)
		send := func(ctx context.Context, url, body, header string) string {
			r := httptest.NewRequestWithContext(ctx, "POST", url, strings.NewReader(body))
			name, value, _ := strings.Cut(header, ": ")
			r.Header.Set(name, value)
			out := httptest.NewRecorder()
			n.server.Handler().ServeHTTP(out, r)
			return out.Body.String()
		}
		answers := make(chan string, 2)
		for _, c := range [][2]string{{"/mutate?commitNow=true", `{ set { <1> <name> "x" . } }`}, {"/alter", "late: int ."}} {
			ctx, leave := context.WithCancel(context.Background())
			go func() { answers <- send(ctx, c[0], c[1], asRDF) }()
			<-begun
			leave()
		}
		synctest.Wait() // until the node has noticed the disconnects
		close(free)
		for range 2 {
			if got := <-answers; !strings.Contains(got, "Success") {
				t.Errorf("response after a disconnect: %s", got)
			}
		}
		if got := n.query(t, `{q(func: uid(1)) {name}}`); got != `{"q":[{"name":"x"}]}` {
			t.Errorf("data after a disconnect: %s", got)
		}
		gone, leave := context.WithCancel(context.Background())
		leave()
		query := `{ q(func: uid(1)) { name } }`
		if got := send(gone, "/query", query, asDQL); !strings.Contains(got, "context canceled") {
			t.Errorf("query of a disconnected client: %s", got)
		}
		gate.Lock()
		n.set(t, `<1> <name> "y" .`) // the group does not receive the decision, so the query waits
		if got := send(context.Background(), "/query?timeout=1s", query, asDQL); !strings.Contains(got, "deadline exceeded") {
			t.Errorf("query with a timeout: %s", got)
		}
	})
}
