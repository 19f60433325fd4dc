package alpha

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"

	"dragg/alpha/access"
	"dragg/alpha/server"
	"dragg/alpha/txn"
	"dragg/cluster/admin"
	"dragg/internal/await"
)

// These tests run expensive queries on a small graph, in which every graph node has an edge to every graph node.

const people = 60

func startWithManyNodes(t *testing.T, cfg Config) *inProcess {
	t.Helper()
	n := testConfig{cfg: cfg}.start(t)
	n.alter(t, "name: string @index(exact) .\nknows: [uid] @reverse .")
	n.leaseUIDs(t, 2*people)
	var b strings.Builder
	for u := 1; u <= people; u++ {
		fmt.Fprintf(&b, "<%d> <name> \"n%d\" .\n", u, u)
		for to := 1; to <= people; to++ {
			fmt.Fprintf(&b, "<%d> <knows> <%d> (weight=%d) .\n", u, to, 1+(u*to)%7)
		}
	}
	n.set(t, b.String())
	return n
}

func metadataOf(pairs ...string) context.Context {
	return metadata.NewIncomingContext(context.Background(), metadata.Pairs(pairs...))
}

func TestQueryLimits(t *testing.T) {
	n := startWithManyNodes(t, Config{Limits: txn.Limits{Query: txn.QueryLimits{Edges: 5_000}}})
	s := server.NewService(n.server)
	hops := `{ q(func: has(name)) { knows { knows { uid } } } }`
	for _, c := range []struct {
		name, query string
		meta        []string
		code        codes.Code
		text        string
	}{
		{"the server's edges", hops, nil, codes.ResourceExhausted, "limit of 5000 edges"},
		{"more than the server's", hops, []string{"query-edges", "1000000"}, codes.ResourceExhausted, "limit of 5000 edges"},
		{"fewer edges", `{ q(func: has(name)) { knows { uid } } }`, []string{"query-edges", "3599"}, codes.ResourceExhausted, "limit of 3599 edges"},
		{"enough edges", `{ q(func: has(name)) { knows { uid } } }`, []string{"query-edges", "3600"}, codes.OK, ""},
		{"memory", `{ q(func: has(name)) { knows { uid } } }`, []string{"query-memory", "40000"}, codes.ResourceExhausted, "limit of 40000 bytes of memory"},
		{"the answer", `{ q(func: has(name)) { name } }`, []string{"response-size", "200"}, codes.ResourceExhausted, "limit of 200 bytes"},
		{"recursion", `{ q(func: uid(1)) @recurse(depth: 5) { knows } }`, []string{"query-recurse-depth", "1"}, codes.ResourceExhausted, "levels of @recurse"},
		{"nesting", `{ q(func: uid(1)) { knows { knows { uid } } } }`, []string{"query-depth", "2"}, codes.ResourceExhausted, "2 levels of nesting"},
		{"text", `{ q(func: uid(1)) { uid } }`, []string{"query-text", "20"}, codes.ResourceExhausted, "more than 20 bytes"},
		{"no time", hops, []string{"query-timeout", "1ns"}, codes.DeadlineExceeded, "limit of 1ns"},
		{"no number", hops, []string{"query-edges", "many"}, codes.InvalidArgument, `query-edges="many" must be a number above zero`},
		{"below zero", hops, []string{"query-memory", "-1"}, codes.InvalidArgument, "must be a number above zero"},
		{"no duration", hops, []string{"query-timeout", "1"}, codes.InvalidArgument, "must be a duration"},
	} {
		req := &api.Request{Query: c.query, ReadOnly: true}
		_, err := s.Query(metadataOf(c.meta...), req)
		if c.code == codes.OK {
			if err != nil {
				t.Errorf("%s: %v", c.name, err)
			}
			continue
		}
		wantCode(t, c.name, err, c.code, c.text)
	}
}

func TestHTTPQueryLimits(t *testing.T) {
	w := &httpClient{n: startWithManyNodes(t, Config{})}
	w.h = w.n.server.Handler()
	for url, want := range map[string]string{
		"/query?query-edges=100":       "the query exceeds the limit of 100 edges",
		"/query?query-memory=2000":     "the query exceeds the limit of 2000 bytes of memory",
		"/query?response-size=100":     "the response is larger than the limit of 100 bytes",
		"/query?query-depth=1":         "more than 1 levels of nesting",
		"/query?query-timeout=1ns":     "the query exceeds the limit of 1ns",
		"/query?query-recurse-depth=x": `query-recurse-depth=\"x\" must be a number above zero`,
	} {
		out := w.send("POST", url, `{ q(func: has(name)) { name knows { uid } } }`, asDQL)
		if body := out.Body.String(); !strings.Contains(body, want) || strings.Contains(body, `"data":{`) {
			t.Errorf("%s: %s", url, body)
		}
	}
}

// Expensive queries on a small server fail with an error that names the limit. The next query succeeds.
func TestExpensiveQueriesOnASmallServer(t *testing.T) {
	n := startWithManyNodes(t, Config{MemoryBytes: 16 << 20})
	for name, text := range map[string]string{
		"recurse":  `{ q(func: has(name)) @recurse(depth: 100, loop: true) { uid knows } }`,
		"shortest": `{ shortest(from: 1, to: 2, numpaths: 1000, minweight: 1000000) { knows @facets(weight) } }`,
		"groupby":  `{ q(func: has(name)) { knows @groupby(knows, a: ~knows, b: knows) { count(uid) } } }`,
		"levels":   `{ q(func: has(name)) { ` + strings.Repeat("knows { ", 20) + "uid" + strings.Repeat(" }", 20) + ` } }`,
	} {
		_, err := n.txns.Execute(context.Background(), access.System(0), &api.Request{Query: text, ReadOnly: true}, txn.Options{})
		wantCode(t, name, err, codes.ResourceExhausted, "the limit of ")
		if strings.HasPrefix(fmt.Sprint(err), ":") {
			t.Errorf("%s: the position is missing: %v", name, err)
		}
		if used := n.txns.QueryMemory(); used != 0 {
			t.Errorf("%s: %d bytes were not released", name, used)
		}
		if got := n.query(t, `{q(func: uid(1)) {name}}`); got != `{"q":[{"name":"n1"}]}` {
			t.Errorf("after %s: %s", name, got)
		}
	}
}

// A query ends when its client disconnects.
func TestCancelledQueryEnds(t *testing.T) {
	n := startWithManyNodes(t, Config{})
	for name, text := range map[string]string{
		"shortest": `{ shortest(from: 1, to: 2, numpaths: 1000, minweight: 1000000) { knows @facets(weight) } }`,
		"groupby":  `{ q(func: has(name)) { knows @groupby(knows, a: ~knows, b: knows) { count(uid) } } }`,
	} {
		ctx, cancel := context.WithCancel(context.Background())
		ended := make(chan error, 1)
		go func() {
			_, err := n.txns.Execute(ctx, access.System(0), &api.Request{Query: text, ReadOnly: true}, txn.Options{})
			ended <- err
		}()
		await.Until(t, "the query to run", func() bool { return n.txns.QueryMemory() > 0 || len(ended) > 0 })
		cancel()
		if err := <-ended; !errors.Is(err, context.Canceled) {
			t.Errorf("%s: error %v, want Canceled", name, err)
		}
		if used := n.txns.QueryMemory(); used != 0 {
			t.Errorf("%s: %d bytes were not released", name, used)
		}
	}
}

// An operator sees the running queries of a node, and can cancel one.
func TestCancelRunningQuery(t *testing.T) {
	n := startWithManyNodes(t, Config{})
	h := n.server.Handler()
	send := func(method, path string, want int, result any) {
		t.Helper()
		r, out := httptest.NewRequest(method, path, nil), httptest.NewRecorder()
		r.RemoteAddr = "127.0.0.1:4000"
		if h.ServeHTTP(out, r); out.Code != want || json.Unmarshal(out.Body.Bytes(), result) != nil {
			t.Fatalf("%s %s: %d %s", method, path, out.Code, out.Body)
		}
	}
	text := `{ shortest(from: 1, to: 2, numpaths: 1000, minweight: 1000000) { knows @facets(weight) } } # ` + strings.Repeat("é", 1000)
	ann := access.Client("").On(&tls.ConnectionState{PeerCertificates: []*x509.Certificate{{Subject: pkix.Name{CommonName: "ann"}}}})
	ended := make(chan error, 1)
	go func() {
		_, err := n.txns.Execute(context.Background(), ann, &api.Request{Query: text, ReadOnly: true}, txn.Options{})
		ended <- err
	}()
	var running admin.RunningQueries
	await.Until(t, "the query to be in the list", func() bool {
		send("GET", "/v1/queries", http.StatusOK, &running)
		return len(running.Queries) > 0 && running.Queries[0].MemoryBytes > 0
	})
	q := running.Queries[0]
	if len(running.Queries) != 1 || q.User != "ann" || int64(q.AgeMs) > await.Limit.Milliseconds() || !strings.HasPrefix(text, q.Text) || len(q.Text) < 1000 || len(q.Text) > 1024 {
		t.Errorf("got %+v", running)
	}
	var refused admin.Error
	if send("DELETE", fmt.Sprintf("/v1/queries/%d", q.ID+1), http.StatusNotFound, &refused); refused.Code != "not_found" {
		t.Errorf("cancellation of an unknown query: %+v", refused)
	}
	var canceled admin.CanceledQuery
	if send("DELETE", fmt.Sprintf("/v1/queries/%d", q.ID), http.StatusOK, &canceled); canceled.ID != q.ID {
		t.Errorf("canceled query %d instead of %d", canceled.ID, q.ID)
	}
	select {
	case err := <-ended:
		wantCode(t, "the canceled query", err, codes.Canceled, "an operator canceled the query")
	case <-time.After(await.Limit):
		t.Fatal("the query continues")
	}
	if send("GET", "/v1/queries", http.StatusOK, &running); len(running.Queries) != 0 || n.txns.QueryMemory() != 0 {
		t.Errorf("after the cancellation: %+v, %d bytes in use", running, n.txns.QueryMemory())
	}
}

// The limit for the length of a query permits a polygon with 28,000 positions, and a list of 100,000 uids. Both are longer than
// 1 MiB.
func TestLongQueries(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds, with one request at a time")
	}
	n := testConfig{}.start(t)
	n.alter(t, "place: geo @index(geo) .")
	n.set(t, `<0x1> <place> "{'type':'Point','coordinates':[7.45,46.948]}"^^<geo:geojson> .`)
	coast := []byte("{ q(func: within(place, [[")
	for i := range 28_001 {
		angle := 2 * math.Pi * float64(i%28_000) / 28_000
		coast = fmt.Appendf(coast, "[%.16f, %.16f],", 7+math.Cos(angle), 47+math.Sin(angle))
	}
	coast = append(coast[:len(coast)-1], "]])) { uid } }"...)
	uids := []byte("{ q(func: uid(0x1")
	for i := range 100_000 {
		uids = fmt.Appendf(uids, ", 0x%09x", i+2)
	}
	uids = append(uids, ")) @filter(has(place)) { uid } }"...)
	for _, text := range [][]byte{coast, uids} {
		if len(text) < 1<<20 {
			t.Errorf("the query has only %d bytes", len(text))
		}
		if got := n.query(t, string(text)); got != `{"q":[{"uid":"0x1"}]}` {
			t.Errorf("%.40s…: %.200s", text, got)
		}
	}
}

// A short upsert may write many edges, because each variable stands for many graph nodes. Their memory is reserved, so the upsert fails
// while other requests use all of the budget, or those of the same client use half of it.
func TestExpandedEdgesReserveMemory(t *testing.T) {
	n := testConfig{}.start(t) // the budget is 256 MiB
	n.alter(t, "from: int .\nto: int .\nknows: [uid] .")
	var nodes strings.Builder
	for i := range 100 {
		fmt.Fprintf(&nodes, "_:a%d <from> \"1\" .\n_:b%d <to> \"1\" .\n", i, i)
	}
	n.set(t, nodes.String())
	upsert := func(host string, memory *txn.Reservation) error {
		_, err := n.txns.Execute(t.Context(), access.System(0).WithHost(host), &api.Request{
			Query:     `{ a as var(func: has(from)) b as var(func: has(to)) }`,
			Mutations: []*api.Mutation{{SetNquads: []byte(`uid(a) <knows> uid(b) .`)}}, CommitNow: true,
		}, txn.Options{Memory: memory})
		return err
	}
	others := n.txns.RequestMemory().NewReservation("other")
	if err := others.Grow(130 << 20); err != nil {
		t.Fatal(err)
	}
	if err := upsert("", nil); err != nil {
		t.Errorf("another client uses half of the memory: %v", err)
	}
	if err := upsert("other", nil); !errors.Is(err, txn.ErrRequestMemory) {
		t.Errorf("the same client uses half of the memory: %v", err)
	}
	if err := upsert("other", others); err != nil {
		t.Errorf("the body of the same request uses half of the memory: %v", err)
	}
	if err := others.Grow(1 << 50); err != nil {
		t.Fatal(err)
	}
	if err := upsert("", nil); !errors.Is(err, txn.ErrRequestMemory) {
		t.Errorf("without free memory: %v", err)
	}
	others.Release()
	if err := upsert("", nil); err != nil || n.txns.RequestMemory().Used() != 0 {
		t.Errorf("%v, %d bytes are still reserved", err, n.txns.RequestMemory().Used())
	}
}

// usageRecorder is a response that records the largest reservation of memory while it is written.
type usageRecorder struct {
	*httptest.ResponseRecorder
	memory *txn.RequestMemory
	used   int64
}

func (r *usageRecorder) Write(p []byte) (int, error) {
	r.used = max(r.used, r.memory.Used())
	return r.ResponseRecorder.Write(p)
}

// A stream of old changes reserves the memory of those that wait for the client. Without free memory it continues, with fewer at a time.
func TestChangeStreamReservesMemory(t *testing.T) {
	n := testConfig{}.start(t)
	n.alter(t, "bio: string .")
	const count, size = 8, 100_000
	for i := range count {
		n.set(t, fmt.Sprintf("<0x1> <bio> \"%d%s\" .", i, strings.Repeat("b", size)))
	}
	memory := n.txns.StreamMemory
	follow := func() int64 {
		t.Helper()
		out := &usageRecorder{ResponseRecorder: httptest.NewRecorder(), memory: memory}
		n.server.Handler().ServeHTTP(out, httptest.NewRequest(http.MethodGet, "/changes?after=1h&once=true&predicates=bio", nil))
		if got := strings.Count(out.Body.String(), `"after":`); got != count {
			t.Errorf("%d of %d changes: %.300s", got, count, out.Body)
		}
		return out.used
	}
	if used := follow(); used == 0 || memory.Used() != 0 {
		t.Errorf("the stream reserved %d bytes, and then %d", used, memory.Used())
	}
	others := memory.NewReservation("other")
	defer others.Release()
	if err := others.Grow(256 << 20); err != nil {
		t.Fatal(err)
	}
	if used := follow(); used != others.Bytes() {
		t.Errorf("%d bytes are reserved, the other client has %d", used, others.Bytes())
	}
}
