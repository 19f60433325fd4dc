//go:build systest

package systest

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"github.com/neo4j/neo4j-go-driver/v5/neo4j"
	"google.golang.org/grpc/metadata"

	"dragg/internal/ports"
	neo4jcopy "dragg/load/neo4j"
	"dragg/systest/embedded"
	"dragg/systest/servers"
)

// importNeo4j runs the command in a zone whose clocks skip one of cypherValues.
func importNeo4j(t *testing.T, target *Dragg, env string, args ...string) (string, error) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), target.Bin, append([]string{"import", "neo4j", "--alpha", target.GRPC()}, args...)...)
	cmd.Env = append(os.Environ(), "TZ=Europe/Berlin", env)
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func expectImport(t *testing.T, target *Dragg, succeeds bool, want string, args ...string) string {
	t.Helper()
	out, err := importNeo4j(t, target, "", args...)
	if (err == nil) != succeeds || !strings.Contains(out, want) || strings.Contains(out, "secret") {
		t.Fatalf("%v: got %v, want %q in:\n%s", args, err, want, out)
	}
	return out
}

const importIsEqual = "the copy equals the source"

// A real Neo4j and its copy return the same through a driver. The command names everything that it leaves out.
func TestImportRunningNeo4j(t *testing.T) {
	t.Parallel()
	url, target := "bolt://"+servers.StartNeo4j(t), start(t)
	source := boltDriver(t, url, neo4j.NoAuth())
	fillWithCypher(t, source)
	queryCypher(t, source, "UNWIND range(1, 20000) AS i CREATE (:Many {id: -100 - i})")
	queryCypher(t, source, "MATCH (h:Hub), (n:Many) CREATE (h)-[:HAS {n: n.id}]->(n), (h)-[:HAS]->(n), (n)-[:IN]->(h)")
	queryCypher(t, source, "CALL db.awaitIndexes()")
	out := expectImport(t, target, true, importIsEqual+"\n", url)
	t.Log(out)
	expectCypherContent(t, driverOf(t, target), cypherContent(t, source))

	expectImport(t, target, false, "check --from-database", url, "--from-database", "missing")
	queryCypher(t, source, "MATCH (n:Many) DETACH DELETE n")
	queryCypher(t, source, "CREATE FULLTEXT INDEX nordic FOR (n:Text) ON EACH [n.t] OPTIONS {indexConfig: {`fulltext.analyzer`: 'swedish'}}")
	queryCypher(t, source, "CREATE CONSTRAINT once FOR ()-[r:SENT]-() REQUIRE r.id IS UNIQUE")
	var wide []string
	for i := range 256 {
		wide = append(wide, fmt.Sprintf("p%03d: 1", i))
	}
	queryCypher(t, source, "CREATE ()-[:WIDE {"+strings.Join(wide, ", ")+"}]->()")
	expectImport(t, start(t), false, "--on-error skip", url)
	out = expectImport(t, start(t), true, "left out: 3", url, "--on-error", "skip")
	for _, want := range []string{"left out the index nordic", "left out the constraint once", "left out property p255 of relationship"} {
		if !strings.Contains(out, want) {
			t.Errorf("no %q in:\n%s", want, out)
		}
	}
}

// The source only needs to speak Bolt, so another Dragg shows the copy, the login and the refusals without Java.
func TestImportOverBolt(t *testing.T) {
	t.Parallel()
	source, target, dir := start(t), start(t), t.TempDir()
	url := "bolt://" + source.Bolt()
	fillWithCypher(t, driverOf(t, source))
	want := cypherContent(t, driverOf(t, source))
	expectImport(t, source, false, "the target already has nodes", url)
	expectImport(t, target, false, "check the address", "bolt://"+ports.Address(t))
	expectImport(t, target, false, "--from-password", "bolt://ann:secret@"+source.Bolt())
	expectImport(t, target, false, "begin the address with bolt://", source.HTTP())
	expectImport(t, target, false, "--dry-run is only for files", url, "--dry-run")

	mustRunDragg(t, "access", "enable", "--zero", source.ZeroHTTP(), "--save-password", filepath.Join(dir, "password"))
	password, err := os.ReadFile(filepath.Join(dir, "password"))
	if err != nil {
		t.Fatal(err)
	}
	expectImport(t, target, false, "give a login", url, "--from-password", "secret")
	out, err := importNeo4j(t, target, "DRAGG_FROM_PASSWORD="+strings.TrimSpace(string(password)), url, "--from-user", "groot")
	if err != nil || !strings.Contains(out, importIsEqual+"\n") {
		t.Fatalf("%v\n%s", err, out)
	}
	expectCypherContent(t, driverOf(t, target), want)

	const payment = `{"type":"relationship","id":"%d","label":"SENT","properties":{"n":%[1]d},"start":{"id":"1"},"end":{"id":"2"}}` + "\n"
	file := filepath.Join(dir, "export.json")
	if err := os.WriteFile(file, fmt.Appendf(fmt.Appendf(nil, payment, 1), payment, 2), 0o600); err != nil {
		t.Fatal(err)
	}
	expectImport(t, target, true, "", file, "--parallel-edges")
	expectRows(t, driverOf(t, target), "MATCH ()-[r:SENT]->() RETURN r.n ORDER BY r.n", "[1][2]")
}

// The source changes after its data is copied. The comparison names each label and type that differs.
func TestImportFindsDifferences(t *testing.T) {
	t.Parallel()
	url := "bolt://" + serveBolt(t, embedded.ForTest(t))
	source, target := boltDriver(t, url, neo4j.NoAuth()), api.NewDgraphClient(embedded.ForTest(t).Connect(t))
	queryCypher(t, source, "CREATE INDEX last FOR (n:A) ON (n.v)")
	queryCypher(t, source, "CREATE (a:A {v: 1})-[:R]->(b:Same), (a)-[:S]->(b), (a)-[:Same]->(b)")
	err := neo4jcopy.Copy(t.Context(), neo4jcopy.Config{
		URL: url, Progress: io.Discard, Notices: io.Discard,
		Target: func(ctx context.Context, statement string, parameters map[string]string) ([]byte, error) {
			if strings.Contains(statement, "INDEX") {
				queryCypher(t, source, "MATCH (a:A)-[s:S]->(b) SET a.v = 1.0 DELETE s CREATE (a)-[:R]->(b), (b)-[:S]->(a)")
			}
			resp, err := target.Query(metadata.AppendToOutgoingContext(ctx, "language", "cypher"),
				&api.Request{Query: statement, Vars: parameters, CommitNow: true})
			return resp.GetJson(), err
		},
	})
	const want = "source:\n  nodes (:`A`): some of the 1 are different\n  relationships (:`R`): the source has 2, and the copy 1\n" +
		"  relationships (:`S`): some of the 1 are different\nstop"
	if !strings.Contains(fmt.Sprint(err), want) {
		t.Errorf("got %v", err)
	}
}
