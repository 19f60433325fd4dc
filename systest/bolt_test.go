package systest

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250"
	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/neo4j/neo4j-go-driver/v5/neo4j"
	"github.com/neo4j/neo4j-go-driver/v5/neo4j/config"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/graph"
	"dragg/internal/await"
	"dragg/protos/pb"
	"dragg/systest/embedded"
)

// serveBolt serves Bolt on a free port, and returns its address.
func serveBolt(t testing.TB, d *embedded.Database) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	done := make(chan error, 1)
	go func() { done <- d.ServeBolt(t.Context(), l, alpha.BoltOptions{}) }()
	t.Cleanup(func() {
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
	return l.Addr().String()
}

func boltDriver(t testing.TB, uri string, auth neo4j.AuthToken, options ...func(*config.Config)) neo4j.DriverWithContext {
	t.Helper()
	d, err := neo4j.NewDriverWithContext(uri, auth, options...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = d.Close(context.WithoutCancel(t.Context())) })
	return d
}

// rowsOf returns the rows of a result as a text.
func rowsOf(ctx context.Context, result neo4j.ResultWithContext, err error) (string, error) {
	records, err := neo4j.CollectWithContext(ctx, result, err)
	var rows []string
	for _, r := range records {
		rows = append(rows, fmt.Sprint(r.Values))
	}
	return strings.Join(rows, ""), err
}

// runOnce runs a statement outside of a transaction, so that the driver does not repeat it.
func runOnce(ctx context.Context, d neo4j.DriverWithContext, text string, options ...func(*neo4j.TransactionConfig)) (string, error) {
	s := d.NewSession(ctx, neo4j.SessionConfig{})
	result, err := s.Run(ctx, text, nil, options...)
	rows, err := rowsOf(ctx, result, err)
	return rows, errors.Join(err, s.Close(ctx))
}

// hasCode reports whether the code of a driver's error ends with name.
func hasCode(err error, name string) bool {
	e, ok := errors.AsType[*neo4j.Neo4jError](err)
	return ok && strings.HasSuffix(e.Code, "."+name)
}

// setNQuads writes as the node itself, and returns the commit timestamp.
func setNQuads(t testing.TB, d *embedded.Database, ns graph.Namespace, nquads string) uint64 {
	t.Helper()
	request := &api.Request{CommitNow: true, Mutations: []*api.Mutation{{SetNquads: []byte(nquads)}}}
	r, err := d.Executor().Execute(t.Context(), access.System(ns), request, txn.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return r.Txn.CommitTs
}

func addPerson(t testing.TB, d *embedded.Database, ns graph.Namespace, name string) uint64 {
	t.Helper()
	return setNQuads(t, d, ns, fmt.Sprintf("_:p <name> %q .\n_:p <dgraph.type> \"Person\" .", name))
}

const personNames = "MATCH (p:Person) RETURN p.name ORDER BY p.name"

// The statements of a transaction read one snapshot, also if an earlier one is still running.
func TestBoltTransactionReadsOneSnapshot(t *testing.T) {
	t.Parallel()
	db, ctx := embedded.ForTest(t), t.Context()
	d := boltDriver(t, "neo4j://"+serveBolt(t, db), neo4j.BasicAuth("neo4j", "ignored", ""))
	first := addPerson(t, db, 0, "Ann")
	for _, metadata := range []map[string]any{nil, {"isolation": "serializable"}, {"best-effort": true}, {"as-of": fmt.Sprint(first)}} {
		want, err := runOnce(ctx, d, personNames) // afterwards, the replica has applied all commits
		if metadata["as-of"] != nil {
			want = "[Ann]"
		}
		s := d.NewSession(ctx, neo4j.SessionConfig{FetchSize: 1})
		tx, beginErr := s.BeginTransaction(ctx, neo4j.WithTxMetadata(metadata))
		if err := errors.Join(err, beginErr); err != nil {
			t.Fatal(err)
		}
		open, err := tx.Run(ctx, "UNWIND range(1, 1000) AS a UNWIND range(1, 1000) AS b RETURN a, b", nil)
		if err != nil || !open.Next(ctx) {
			t.Fatal(err, open.Err())
		}
		began := map[string]bool{}
		for range 2 {
			clock, err := tx.Run(ctx, "RETURN toString(datetime.transaction())", nil)
			text, err := rowsOf(ctx, clock, err)
			began[text] = true
			if err != nil || len(began) > 1 {
				t.Errorf("%v: the transaction has the times %v, %v", metadata, began, err)
			}
			addPerson(t, db, 0, "Bob")
			result, err := tx.Run(ctx, personNames, nil)
			if got, err := rowsOf(ctx, result, err); err != nil || got != want {
				t.Errorf("%v: the transaction reads %s, %v; want %s", metadata, got, err, want)
			}
		}
		if !open.Next(ctx) || fmt.Sprint(open.Record().Values) != "[1 2]" {
			t.Errorf("%v: the first result continues with %v, %v", metadata, open.Record(), open.Err())
		}
		if err := errors.Join(tx.Commit(ctx), s.Close(ctx)); err != nil {
			t.Error(err)
		}
	}
	await.Until(t, "no statement holds a slot or memory", func() bool {
		return db.Executor().InFlight() == 0 && db.Executor().RequestMemory().Used() == 0 && db.Executor().QueryMemory() == 0
	})
}

// Limits, timeouts and the draining mode apply as on the other ports, with codes from which a driver knows whether to repeat.
func TestBoltErrors(t *testing.T) {
	t.Parallel()
	db, ctx := embedded.ForTest(t), t.Context()
	d := boltDriver(t, "bolt://"+serveBolt(t, db), neo4j.NoAuth())
	const long = "UNWIND range(1, 100000) AS a UNWIND range(1, 100000) AS b RETURN sum(a % b)"
	if _, err := runOnce(ctx, d, "RETURN\n  1 +"); !hasCode(err, "SyntaxError") || !strings.Contains(err.Error(), "line 2") {
		t.Errorf("a syntax error: %v", err)
	}
	if _, err := runOnce(ctx, d, long, neo4j.WithTxTimeout(10*time.Millisecond)); !hasCode(err, "TransactionTimedOut") {
		t.Errorf("a timeout: %v", err)
	}
	if _, err := runOnce(ctx, d, long, neo4j.WithTxMetadata(map[string]any{"query-text": 10})); !hasCode(err, "LimitExceeded") {
		t.Errorf("a limit: %v", err)
	}

	leaving, leave := context.WithTimeout(ctx, time.Hour) // the driver watches only a context with a deadline
	left := make(chan error)
	go func() { _, err := runOnce(leaving, d, long); left <- err }()
	await.Until(t, "the statement runs", func() bool { return db.Executor().InFlight() == 1 })
	leave()
	<-left
	await.Until(t, "the statement ends with its connection", func() bool { return db.Executor().InFlight() == 0 })

	db.Executor().Draining.Store(true)
	if _, err := runOnce(ctx, d, "RETURN 1"); !hasCode(err, "DatabaseUnavailable") || !neo4j.IsRetryable(err) {
		t.Errorf("in draining mode: %v", err)
	}
}

// The realm selects the namespace, a login needs the administrative token, and a connection outlives its access token.
func TestBoltLogin(t *testing.T) {
	t.Parallel()
	const lifetime = 2 * time.Second
	db, ctx := startDatabase(t, alpha.Config{AdminToken: "secret", AccessTokenLifetime: lifetime}), t.Context()
	uri := "bolt://" + serveBolt(t, db)
	ns, err := db.Executor().CreateNamespace(ctx, access.System(0), "password")
	if err != nil {
		t.Fatal(err)
	}
	addPerson(t, db, 0, "Ann")
	addPerson(t, db, ns, "Bob")
	login := func(password string, ns graph.Namespace) neo4j.DriverWithContext {
		return boltDriver(t, uri, neo4j.CustomAuth("basic", "groot", password, fmt.Sprint(uint64(ns)), map[string]any{"auth-token": "secret"}))
	}
	for _, d := range []neo4j.DriverWithContext{login("wrong", 0), login("password", ns+1), boltDriver(t, uri, neo4j.BasicAuth("groot", "password", ""))} {
		if _, err := runOnce(ctx, d, personNames); !hasCode(err, "Unauthorized") {
			t.Errorf("a login that must fail: %v", err)
		}
	}
	drivers := map[string]neo4j.DriverWithContext{"[Ann]": login("password", 0), "[Bob]": login("password", ns)}
	for round := range 2 {
		if round > 0 {
			<-time.After(lifetime)
		}
		for want, d := range drivers {
			result, err := neo4j.ExecuteQuery(ctx, d, personNames, nil, neo4j.EagerResultTransformer)
			if err != nil || len(result.Records) != 1 || fmt.Sprint(result.Records[0].Values) != want {
				t.Errorf("round %d: the result is %v, %v; want %s", round, result, err, want)
			}
		}
	}
}

// A revocation ends an open transaction. The driver then logs in again.
func TestBoltRevocation(t *testing.T) {
	t.Parallel()
	db, ctx := startDatabase(t, alpha.Config{}), t.Context()
	d := boltDriver(t, "bolt://"+serveBolt(t, db), neo4j.BasicAuth("groot", "password", ""))
	s := d.NewSession(ctx, neo4j.SessionConfig{})
	defer s.Close(ctx)
	tx, err := s.BeginTransaction(ctx)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := tx.Run(ctx, "RETURN 1", nil); err != nil {
		t.Fatal(err)
	}
	if err := db.ChangeAccess(ctx, &pb.AccessChange{Revoke: &pb.Revocation{User: "groot"}}); err != nil {
		t.Fatal(err)
	}
	if _, err := tx.Run(ctx, "RETURN 1", nil); !hasCode(err, "AuthorizationExpired") {
		t.Errorf("after the revocation: %v", err)
	}
	if _, err := runOnce(ctx, d, "RETURN 1"); err != nil {
		t.Errorf("with a new login: %v", err)
	}
}

// BenchmarkBoltAndGRPC finds a node by an index, with Cypher over Bolt and with DQL over gRPC, in turns. The times include the drivers.
func BenchmarkBoltAndGRPC(b *testing.B) {
	db, ctx := embedded.ForTest(b), b.Context()
	client, err := dgo.Open("dgraph://" + serveTCP(b, db) + "?sslmode=disable")
	if err != nil {
		b.Fatal(err)
	}
	defer client.Close()
	if err := client.SetSchema(ctx, "name: string @index(exact) ."); err != nil {
		b.Fatal(err)
	}
	setNQuads(b, db, 0, "_:p <name> \"Ann\" .\n_:p <age> \"31\"^^<xs:int> .")
	s := boltDriver(b, "bolt://"+serveBolt(b, db), neo4j.NoAuth()).NewSession(ctx, neo4j.SessionConfig{})
	defer s.Close(ctx)
	const queries = 50
	var overBolt, overGRPC time.Duration
	for b.Loop() {
		start := time.Now()
		for range queries {
			result, err := s.Run(ctx, "MATCH (p {name: $name}) RETURN p.age", map[string]any{"name": "Ann"})
			if _, err := neo4j.SingleWithContext(ctx, result, err); err != nil {
				b.Fatal(err)
			}
		}
		middle := time.Now()
		for range queries {
			const query = "query q($name: string) { q(func: eq(name, $name)) { age } }"
			if _, err := client.NewReadOnlyTxn().QueryWithVars(ctx, query, map[string]string{"$name": "Ann"}); err != nil {
				b.Fatal(err)
			}
		}
		overBolt, overGRPC = overBolt+middle.Sub(start), overGRPC+time.Since(middle)
	}
	b.ReportMetric(float64(overBolt.Microseconds())/float64(b.N*queries), "µs/Bolt")
	b.ReportMetric(float64(overGRPC.Microseconds())/float64(b.N*queries), "µs/gRPC")
	b.ReportMetric(float64(overBolt)/float64(overGRPC), "Bolt/gRPC")
}
