package alpha

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/test/bufconn"

	"dragg/alpha/access"
	"dragg/alpha/lookup"
	"dragg/alpha/txn"
	"dragg/cluster"
	"dragg/dql"
	"dragg/internal/await"
	"dragg/internal/seed"
	"dragg/internal/simtime"
	"dragg/query"
	"dragg/query/plan"
)

// expensive contains queries that keep the server busy in different ways.
var expensive = map[string]string{
	"sort":       `{ q(func: has(name), orderasc: text, orderdesc: part, first: 20000) { uid } }`,
	"collation":  `{ q(func: has(name), orderasc: title@de, first: 20000) { uid } }`,
	"regexp":     `{ q(func: has(name)) @filter(regexp(text, /(a|b|c)*lorem.*(x|y|z)+[0-9]*q/)) { uid } }`,
	"groups":     `{ q(func: has(name)) @groupby(knows, part) { count(uid) max(name) } }`,
	"few groups": `{ q(func: has(name)) { knows @groupby(num, part) { count(uid) } } }`,
	"cascade":    `{ q(func: has(name)) @cascade { name knows { text knows { num knows { part } } } } }`,
	"recursion":  `{ q(func: has(name), first: 1500) @recurse(depth: 7, loop: true) { uid knows } }`,
	"edges once": `{ q(func: uid(1)) @recurse { uid knows ~knows } }`,
	"path":       `{ shortest(from: 1, to: 39999) { hub @facets(w) knows @facets(w) } }`,
	"many paths": `{ shortest(from: 1, to: 77, numpaths: 1000) { hub @facets(w) knows @facets(w) } }`,
	"facets":     `{ q(func: uid(1)) { hub @facets(orderasc: w, orderdesc: note) { a: uid } } var(func: has(name)) { knows @facets(f as w) } r(func: uid(f), orderdesc: val(f)) { val(f) } }`,
	"variables":  `{ var(func: has(name)) { a as num p as part knows { knows { s as math(a * p + ln(p) / 3 - sqrt(a + p)) } } } q(func: uid(s), orderdesc: val(s)) { val(s) } }`,
	"answer":     `{ q(func: has(name)) { uid name text knows @facets { uid name text knows { name } } } }`,
	"flat":       `{ q(func: has(name), first: 1500) @normalize { a: name knows { b: text c: name } } }`,
}

func startWithDeepGraph(t testing.TB, nodes int) *inProcess {
	t.Helper()
	n := testConfig{cfg: Config{MemoryBytes: 4 << 30}}.start(t)
	n.alter(t, "name: string .\ntext: string .\nnum: int .\npart: float .\ntitle: string @lang .\nknows: [uid] @reverse .\nhub: [uid] .")
	n.leaseUIDs(t, 2*uint64(nodes))
	rnd := rand.New(rand.NewPCG(1, 2))
	var b strings.Builder
	for u := 1; u <= nodes; u++ {
		fmt.Fprintf(&b, "<%d> <name> \"name %d\" .\n<%d> <text> \"%s%x\" .\n", u, u, u, strings.Repeat("lorem ipsum <&> ", 4), rnd.Uint32())
		fmt.Fprintf(&b, "<%d> <num> \"%d\" .\n<%d> <part> \"%d.5\" .\n", u, rnd.IntN(1000), u, rnd.IntN(100_000))
		fmt.Fprintf(&b, "<%d> <title> \"title %x\"@de .\n<1> <hub> <%d> (w=%d, note=\"%x\") .\n", u, rnd.Uint32(), u, rnd.IntN(100), rnd.Uint32())
		for range 5 {
			fmt.Fprintf(&b, "<%d> <knows> <%d> (w=%d) .\n", u, 1+rnd.IntN(nodes), rnd.IntN(100))
		}
	}
	n.set(t, b.String())
	return n
}

// transports returns for each transport a function that sends a query. The function returns early if ctx ends.
func (n *inProcess) transports(t *testing.T) map[string]func(ctx context.Context, query string) {
	t.Helper()
	server, wire, webWire := grpc.NewServer(), bufconn.Listen(1<<20), bufconn.Listen(1<<20)
	n.server.Register(server)
	served := make(chan error, 1)
	go func() { served <- server.Serve(wire) }()
	conn, err := grpc.NewClient("passthrough:///n", grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithContextDialer(func(ctx context.Context, _ string) (net.Conn, error) { return wire.DialContext(ctx) }),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(1<<30)))
	if err != nil {
		t.Fatal(err)
	}
	web := &httptest.Server{Listener: webWire, Config: &http.Server{Handler: n.server.Handler()}}
	web.Start()
	browser := &http.Client{Transport: &http.Transport{
		DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) { return webWire.DialContext(ctx) },
	}}
	t.Cleanup(func() {
		if err := conn.Close(); err != nil {
			t.Error(err)
		}
		server.Stop()
		<-served
		web.Close()
	})
	client := api.NewDgraphClient(conn)
	return map[string]func(ctx context.Context, query string){
		"gRPC": func(ctx context.Context, query string) {
			_, err := client.Query(ctx, &api.Request{Query: query, ReadOnly: true})
			if ctx.Err() == nil && err != nil {
				t.Logf("the query failed without a cancellation: %v", err)
			}
		},
		"HTTP": func(ctx context.Context, query string) {
			r, err := http.NewRequestWithContext(ctx, "POST", web.URL+"/query", strings.NewReader(query))
			if err != nil {
				t.Error(err)
				return
			}
			r.Header.Set("Content-Type", "application/dql")
			resp, err := browser.Do(r)
			if err == nil {
				err = resp.Body.Close()
			}
			if ctx.Err() == nil && err != nil {
				t.Error(err)
			}
		},
	}
}

// A query ends as soon as its client disconnects. In the test, the query waits for a decision that the group does not receive.
func TestCancelQueryOverEveryAPI(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		gate := newGate()
		n := testConfig{wrapZero: func(z cluster.Zero) cluster.Zero { return pausedEvents{z, gate} }}.start(t)
		n.alter(t, "name: string .")
		n.leaseUIDs(t, 10)
		gate.Lock()
		n.set(t, `<1> <name> "x" .`)
		for name, send := range n.transports(t) {
			ctx, cancel := context.WithCancel(t.Context())
			go send(ctx, `{ q(func: uid(1)) { name } }`)
			await.Until(t, "the query to arrive", func() bool { return n.txns.InFlight() == 1 })
			cancel()
			synctest.Wait()
			if n.txns.InFlight() != 0 || n.txns.QueryMemory() != 0 {
				t.Fatalf("%s: %d requests with %d bytes remain after the disconnect", name, n.txns.InFlight(), n.txns.QueryMemory())
			}
		}
	})
}

// countingContext counts the checks for a cancellation, and is canceled by the check with the number cancelAt.
type countingContext struct {
	context.Context
	cancel   context.CancelFunc
	cancelAt int64
	checks   atomic.Int64
}

func (c *countingContext) Err() error {
	if c.checks.Add(1) == c.cancelAt {
		c.cancel()
	}
	return c.Context.Err()
}

// countChecks executes a query, cancels it at a check, and returns the number of its checks. With cancelAt 0, it is not canceled.
func (n *inProcess) countChecks(t *testing.T, text string, cancelAt int64) (int64, error) {
	t.Helper()
	doc, err := dql.Parse(text, nil)
	if err != nil {
		t.Fatal(err)
	}
	p, err := plan.Build(doc, n.Schema())
	if err != nil {
		t.Fatal(err)
	}
	ts, maxCommitTs, err := n.zero.Timestamps(t.Context(), 1)
	if err != nil {
		t.Fatal(err)
	}
	ctx := &countingContext{cancelAt: cancelAt}
	ctx.Context, ctx.cancel = context.WithCancel(t.Context())
	defer ctx.cancel()
	result, err := query.Execute(ctx, p, n.shard.Reader(maxCommitTs, false, new(lookup.Scratch)), ts, query.Options{MaxSortedRows: 20_000})
	if err == nil {
		result.Release()
	}
	return ctx.checks.Load(), err
}

// minChecks is the number of checks for a cancellation that each expensive query needs at least, on a graph of 2,000 nodes. The
// numbers are a tenth below the actual ones, so that a long loop cannot lose its check.
var minChecks = map[string]int64{
	"sort": 44, "collation": 38, "regexp": 18, "groups": 193, "few groups": 1861, "cascade": 65, "recursion": 48, "edges once": 18,
	"path": 80, "many paths": 105, "facets": 115, "variables": 97, "answer": 94, "flat": 32,
}

// Expensive queries check often whether they are canceled, and end at any of these checks. The test counts the checks, and then
// cancels at a random one. BenchmarkCancelDelay measures the time that this takes.
func TestExpensiveQueriesCheckForCancellation(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds, with one request at a time")
	}
	n := startWithDeepGraph(t, 2_000)
	for _, name := range slices.Sorted(maps.Keys(expensive)) {
		t.Run(name, func(t *testing.T) {
			all, err := n.countChecks(t, expensive[name], 0)
			if all < minChecks[name] {
				t.Fatalf("%d checks, want at least %d; error %v", all, minChecks[name], err)
			}
			at := 1 + seed.Rand(t).Int64N(all)
			checks, err := n.countChecks(t, expensive[name], at)
			if checks >= at && (!errors.Is(err, context.Canceled) || checks > at+10) {
				t.Errorf("canceled at check %d of %d: ended after check %d with error %v", at, all, checks, err)
			}
		})
	}
}

// BenchmarkCancelDelay reports the longest time for which a query continues after its cancellation at a random point.
func BenchmarkCancelDelay(b *testing.B) {
	n, rng := startWithDeepGraph(b, 20_000), seed.Rand(b)
	for name, text := range expensive {
		b.Run(name, func(b *testing.B) {
			run := func(timeout time.Duration) time.Duration {
				start := time.Now()
				ctx, cancel := context.WithTimeout(b.Context(), timeout)
				defer cancel()
				_, _ = n.txns.Execute(ctx, access.System(0), &api.Request{Query: text, ReadOnly: true}, txn.Options{}) // some exceed a limit
				return time.Since(start)
			}
			whole, longest := run(time.Hour), time.Duration(0)
			for b.Loop() {
				timeout := time.Duration(rng.Int64N(int64(whole)))
				longest = max(longest, run(timeout)-timeout)
			}
			b.ReportMetric(longest.Seconds()*1000, "max-delay-ms")
		})
	}
}
