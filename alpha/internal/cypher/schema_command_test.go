package cypher_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/internal/cypher"
	"dragg/alpha/internal/cypher/value"
	"dragg/alpha/internal/transaction"
	"dragg/alpha/txn"
	"dragg/systest/embedded"
)

func committing(text string) *cypher.Request {
	return &cypher.Request{Text: text, Options: transaction.Options{Commits: true}}
}

// Each file in testdata/scripts runs on a new database. A line has a statement, or a change of the schema in DQL, and after => its rows and
// counters, or the beginning of its error.
func TestScripts(t *testing.T) {
	t.Parallel()
	paths, _ := filepath.Glob(filepath.Join("testdata", "scripts", "*.txt"))
	if len(paths) == 0 {
		t.Fatal("there are no scripts")
	}
	for _, path := range paths {
		t.Run(filepath.Base(path), func(t *testing.T) {
			t.Parallel()
			script, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			d := embedded.ForTest(t)
			s := serviceOf(d)
			for line := range strings.Lines(string(script)) {
				text, want, _ := strings.Cut(strings.TrimSpace(line), " =>")
				if schema, ok := strings.CutPrefix(text, "DQL "); ok {
					if err := d.Executor().Alter(t.Context(), access.System(0), &api.Operation{Schema: schema}); err != nil {
						t.Errorf("%s: %v", text, err)
					}
					continue
				}
				if text == "" || text[0] == '#' {
					continue
				}
				req := committing(text)
				req.Parameters = value.OfMap([]string{"name", "three"}, []value.Value{value.OfString("from parameter"), value.OfInt(3)})
				got, summary := answerOf(t, s, access.System(0), req)
				for name, n := range summary.Counters.All() {
					got += fmt.Sprintf(" %s=%d", name, n)
				}
				got, want = strings.TrimSpace(got), strings.TrimSpace(want)
				if beginning, isCut := strings.CutSuffix(want, "…"); got != want && (!isCut || !strings.HasPrefix(got, beginning)) {
					t.Errorf("%s\n got %s\nwant %s", text, got, want)
				}
			}
		})
	}
}

// A request that is read-only, or lacks the administrative token, changes neither indexes nor types. Nor does EXPLAIN.
func TestSchemaCommandsAreGuarded(t *testing.T) {
	t.Parallel()
	d := embedded.ForTest(t)
	const command = "CREATE INDEX i FOR (n:A) ON (n.a)"
	withoutToken := func(text string) *cypher.Request {
		req := committing(text)
		req.AlterRefusal = errors.New("no token")
		return req
	}
	for _, c := range []struct {
		req  *cypher.Request
		want string
	}{
		{readOnly(command), "AccessMode"},
		{withoutToken(command), "Forbidden"},
		{withoutToken("CREATE (:A {a: 1})"), ""},
		{committing("EXPLAIN " + command), ""},
	} {
		got, _ := answerOf(t, serviceOf(d), access.System(0), c.req)
		if code, _, _ := strings.Cut(got, ":"); code != c.want {
			t.Errorf("%s: %s", c.req.Text, got)
		}
	}
	resp, err := d.Executor().Execute(t.Context(), access.System(0), &api.Request{Query: "schema(type: A) {}"}, txn.Options{})
	if err != nil || strings.Contains(string(resp.Json), `"A"`) {
		t.Errorf("the type: %v, %v", resp, err)
	}
}

// Of concurrent commands for one label, none is lost, and only one of two equal ones has an effect.
func TestConcurrentSchemaCommands(t *testing.T) {
	t.Parallel()
	s := serviceOf(embedded.ForTest(t))
	var all sync.WaitGroup
	var added [8]int64
	for i := range added {
		all.Go(func() {
			got, summary := answerOf(t, s, access.System(0), committing(fmt.Sprintf("CREATE CONSTRAINT IF NOT EXISTS FOR (n:A) REQUIRE n.k%d IS UNIQUE", i/2)))
			if added[i] = summary.Counters.ConstraintsAdded; got != "" {
				t.Error(got)
			}
		})
	}
	all.Wait()
	for i := 0; i < len(added); i += 2 {
		if added[i]+added[i+1] != 1 {
			t.Errorf("the counters are %v", added)
		}
	}
	if got, _ := answerOf(t, s, access.System(0), readOnly("SHOW CONSTRAINTS YIELD properties")); got != "['k0']; ['k1']; ['k2']; ['k3']" {
		t.Error(got)
	}
}

// Concurrent transactions that merge the same node or relationship create it once, whether they use MERGE or APOC.
func TestAPOCMergesLikeMERGE(t *testing.T) {
	t.Parallel()
	s := serviceOf(embedded.ForTest(t))
	answerOf(t, s, access.System(0), committing("CREATE (:S {id: 0})-[:R {k: 0}]->(e:E)"))
	for _, forms := range [][2]string{
		{"MERGE (:B:A {id: 1})", "CALL apoc.merge.node(['A', 'B'], {id: 1.0})"},
		{"MATCH (s:S), (e:E) MERGE (e)<-[:R {k: 1}]-(s)", "MATCH (s:S), (e:E) CALL apoc.merge.relationship(s, 'R', {k: 1}, {}, e) YIELD rel RETURN 1"},
	} {
		var open []cypher.Summary
		for _, text := range []string{forms[1], forms[1], forms[0]} {
			_, summary := answerOf(t, s, access.System(0), &cypher.Request{Text: text})
			open = append(open, summary)
		}
		for i, summary := range open {
			_, err := s.End(t.Context(), access.System(0), transaction.Ending{StartTs: summary.StartTs, Token: summary.Token})
			if !summary.Writes || (err == nil) != (i == 0) {
				t.Errorf("%s, transaction %d: %v", forms[0], i, err)
			}
		}
	}
}
