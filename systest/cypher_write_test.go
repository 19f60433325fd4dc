package systest

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/neo4j/neo4j-go-driver/v5/neo4j"
	"golang.org/x/sync/errgroup"
	"google.golang.org/grpc/metadata"

	"dragg/internal/await"
	"dragg/systest/embedded"
)

func expectRows(t *testing.T, d neo4j.DriverWithContext, text, want string) {
	t.Helper()
	if got, err := runOnce(t.Context(), d, text); err != nil || got != want {
		t.Errorf("%s: got %s, %v; want %s", text, got, err, want)
	}
}

// beginWith begins a transaction, and runs statements in it.
func beginWith(t *testing.T, d neo4j.DriverWithContext, isolation string, statements ...string) neo4j.ExplicitTransaction {
	t.Helper()
	tx, err := d.NewSession(t.Context(), neo4j.SessionConfig{}).BeginTransaction(t.Context(),
		neo4j.WithTxMetadata(map[string]any{"isolation": isolation}))
	for i := 0; i < len(statements) && err == nil; i++ {
		_, err = tx.Run(t.Context(), statements[i], nil)
	}
	if err != nil {
		t.Fatal(err)
	}
	return tx
}

func TestBoltTransactionWritesAllOrNothing(t *testing.T) {
	t.Parallel()
	db, ctx := embedded.ForTest(t), t.Context()
	d := boltDriver(t, "bolt://"+serveBolt(t, db), neo4j.NoAuth())
	tx := beginWith(t, d, "", "CREATE (:Person {name: 'Ann'})", "MATCH (p:Person) CREATE (p)-[:KNOWS]->(:Person {name: p.name + 'a'})")
	result, err := tx.Run(ctx, personNames, nil)
	if got, err := rowsOf(ctx, result, err); err != nil || got != "[Ann][Anna]" {
		t.Errorf("the transaction reads %s, %v", got, err)
	}
	expectRows(t, d, personNames, "")
	if err := errors.Join(tx.Commit(ctx), beginWith(t, d, "", "MATCH (p:Person) DETACH DELETE p").Rollback(ctx)); err != nil {
		t.Fatal(err)
	}
	for text, code := range map[string]string{
		"UNWIND [1, 0] AS i MERGE (:Person {name: toString(1 / i)})": "ArithmeticError",
		"CALL () { CREATE (:Person) } IN TRANSACTIONS":               "TransactionStartFailed",
		"MATCH (p:Person) DELETE p":                                  "ConstraintValidationFailed",
	} {
		tx := beginWith(t, d, "", "CREATE (:Person {name: 'Lost'})")
		result, err := tx.Run(ctx, text, nil)
		if _, err := rowsOf(ctx, result, err); !hasCode(err, code) || tx.Commit(ctx) == nil {
			t.Errorf("%s: got %v, want %s and no commit", text, err, code)
		}
	}
	if _, err := neo4j.ExecuteQuery(ctx, d, "CREATE ()", nil, neo4j.EagerResultTransformer,
		neo4j.ExecuteQueryWithReadersRouting()); !hasCode(err, "AccessMode") {
		t.Errorf("a write in a transaction for reading: %v", err)
	}
	expectRows(t, d, personNames, "[Ann][Anna]")

	session := d.NewSession(ctx, neo4j.SessionConfig{FetchSize: 1})
	result, err = session.Run(ctx, "CREATE (n:Many) WITH n UNWIND range(1, 150000) AS i RETURN i", nil)
	if err != nil {
		t.Fatal(err)
	}
	if summary, err := result.Consume(ctx); err != nil || summary.Counters().NodesCreated() != 1 {
		t.Errorf("a write whose rows are discarded: %v", err)
	}
	expectRows(t, d, "MATCH (n:Many) RETURN count(n)", "[1]")
	await.Until(t, "no statement holds a slot or memory", func() bool {
		return db.Executor().InFlight() == 0 && db.Executor().RequestMemory().Used() == 0 && db.Executor().QueryMemory() == 0
	})
}

// Two open transactions run a statement each. Whichever commits first, the second one must conflict in some cases, and must not in others.
func TestCypherConflicts(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	d := boltDriver(t, "bolt://"+serveBolt(t, embedded.ForTest(t)), neo4j.NoAuth())
	const (
		nodes     = "MATCH (a:A), (b:B), (c:C) "
		conflicts = true
	)
	for _, c := range []struct {
		first, second, isolation string
		conflicts                bool
	}{
		{"MERGE (:X:Y {i: 1, j: 'a'})", "MERGE (:Y:X {j: 'a', i: 1.0})", "", conflicts},
		{"MERGE (:X {i: 1})", "MERGE (:X {i: 2})", "", !conflicts},
		{"MERGE (a)-[:R {i: 5}]->(b)", "MERGE (b)<-[:R {i: 5}]-(a)", "", conflicts},
		{"MERGE (a)-[:S]-(c)", "MERGE (c)-[:S]-(a)", "", conflicts},
		{"CREATE (a)-[:R]->(c)", "CREATE (a)-[:R]->(c)", "", conflicts},
		{"CREATE (a)-[:R]->(b)", "CREATE (a)-[:R]->(b)", "", !conflicts},
		{"CREATE (a)-[:R]->(), (a)<-[:R]-()", "CREATE (a)-[:R]->(), (a)<-[:R]-()", "", !conflicts},
		{"CREATE (a)-[:R]->(b)", "MATCH (a)-[r]->(b) DELETE r", "", conflicts},
		{"MATCH (a)-[r]->(b) SET r.i = 1", "MATCH (a)-[r]->(b) DELETE r", "", conflicts},
		{"DELETE c", "CREATE (a)-[:New]->(c)", "", conflicts},
		{"DELETE c", "CREATE (a)<-[:R]-(c)", "", conflicts},
		{"DETACH DELETE b", "CREATE (a)-[:R]->(b)", "", conflicts},
		{"DELETE c", "SET c.new = 1", "", conflicts},
		{"SET a.i = 1", "SET a.i = 2", "", conflicts},
		{"SET a.i = b.i", "SET b.i = a.i", "", !conflicts},
		{"SET a.i = b.i", "SET b.i = a.i", "serializable", conflicts},
	} {
		for _, order := range [][2]int{{0, 1}, {1, 0}} {
			expectRows(t, d, "MATCH (n) DETACH DELETE n", "")
			expectRows(t, d, "CREATE (:A {i: 0})-[:R]->(:B {i: 0}), (:C)", "")
			both := []neo4j.ExplicitTransaction{beginWith(t, d, c.isolation, nodes+c.first), beginWith(t, d, c.isolation, nodes+c.second)}
			firstErr, err := both[order[0]].Commit(ctx), both[order[1]].Commit(ctx)
			if firstErr != nil || hasCode(err, "Outdated") != c.conflicts || err != nil && !c.conflicts {
				t.Errorf("%v in the order %v: got %v and %v", c, order, firstErr, err)
			}
		}
	}
}

func TestServerRepeatsCypherAfterConflicts(t *testing.T) {
	t.Parallel()
	d := boltDriver(t, "bolt://"+serveBolt(t, embedded.ForTest(t)), neo4j.NoAuth())
	var group errgroup.Group
	counts := make([]string, 24)
	for i := range counts {
		group.Go(func() (err error) {
			counts[i], err = runOnce(t.Context(), d, "MERGE (c:Counter) SET c.n = coalesce(c.n, 0) + 1 RETURN c.n")
			return err
		})
	}
	if err := group.Wait(); err != nil {
		t.Fatal(err)
	}
	for n := range counts {
		if strings.Count(strings.Join(counts, ""), fmt.Sprintf("[%d]", n+1)) != 1 {
			t.Fatalf("the statements have returned %v", counts)
		}
	}
	expectRows(t, d, "MATCH (c:Counter) RETURN c.n", "[24]")
}

func TestCypherAndDQLShareTransactions(t *testing.T) {
	t.Parallel()
	db, ctx := embedded.ForTest(t), t.Context()
	d := boltDriver(t, "bolt://"+serveBolt(t, db), neo4j.NoAuth())
	client, url, closeServers, err := db.Serve()
	if err != nil {
		t.Fatal(err)
	}
	defer closeServers()
	inCypher, tx := metadata.AppendToOutgoingContext(ctx, "language", "cypher"), client.NewTxn()
	const rename = "MATCH (p:Person {name: 'Ann'}) SET p.name = 'Anna'"
	if _, err := client.NewTxn().Query(inCypher, rename); err == nil || !strings.Contains(err.Error(), "set CommitNow") {
		t.Errorf("a write that the client would not commit: %v", err)
	}
	_, mutateErr := tx.Mutate(ctx, &api.Mutation{SetJson: []byte(`{"name": "Ann", "dgraph.type": "Person"}`)})
	_, cypherErr := tx.Do(inCypher, &api.Request{Query: rename, Mutations: []*api.Mutation{{}}})
	resp, err := tx.Query(ctx, "{ q(func: type(Person)) { name } }")
	expectRows(t, d, personNames, "")
	if err := errors.Join(mutateErr, cypherErr, err, tx.Commit(ctx)); err != nil || !strings.Contains(string(resp.GetJson()), "Anna") {
		t.Fatalf("DQL reads %s, %v", resp.GetJson(), err)
	}

	post := func(path, mediaType, body, want string) (startTs uint64) {
		t.Helper()
		req, _ := http.NewRequestWithContext(ctx, http.MethodPost, url+path, strings.NewReader(body))
		req.Header.Set("Content-Type", mediaType)
		resp, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		text, err := io.ReadAll(resp.Body)
		var parsed struct {
			Extensions struct {
				Txn struct {
					StartTs uint64 `json:"start_ts"`
				}
			}
		}
		if err := errors.Join(err, resp.Body.Close(), json.Unmarshal(text, &parsed)); err != nil || !strings.Contains(string(text), want) {
			t.Fatalf("%s: got %s, %v; want %s", path, text, err, want)
		}
		return parsed.Extensions.Txn.StartTs
	}
	post("/cypher", "text/plain", "CREATE (:Person {name: 'Bob'})", `"counters":{"labels-added":1,"nodes-created":1,"properties-set":1}`)
	post("/cypher?ro=true", "text/plain", "CREATE (:Person {name: 'Refused'})", "AccessMode")
	post("/cypher?response-size=100", "text/plain", "CREATE (:Person {name: 'Large'}) RETURN range(1, 100)", "larger than the limit")
	startTs := post("/cypher?commitNow=false", "text/plain", "CREATE (:Person {name: 'Cy'})", "nodes-created")
	post(fmt.Sprint("/mutate?startTs=", startTs), "application/json", `{"set": {"name": "Di", "dgraph.type": "Person"}}`, "Success")
	expectRows(t, d, personNames, "[Anna][Bob]")
	post(fmt.Sprint("/cypher?commitNow=true&startTs=", startTs), "text/plain", "MATCH (p:Person) RETURN count(p)", "[[4]]")
	expectRows(t, d, personNames, "[Anna][Bob][Cy][Di]")
	post("/query", "application/dql", "{ q(func: type(Person)) { expand(_all_) } }", `{"name":"Cy"}`)
}
