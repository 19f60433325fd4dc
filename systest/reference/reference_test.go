package reference

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/internal/seed"
	"dragg/systest/embedded"
)

var (
	graphs   = flag.Int("graphs", seed.Rounds(25, 200), "number of random graphs")
	queries  = flag.Int("queries", 50, "number of queries per graph")
	writeDir = flag.String("write", "", "directory for the golden cases of TestWriteCases; empty disables it")
)

// Size and seed of the cases that TestWriteCases writes.
const (
	writtenFiles = 30
	writtenCases = 60
	writtenSeed  = 1_000_000
)

// maxFailures is the number of graphs with differences after which a test stops.
const maxFailures = 5

// The engine and the evaluator return the same responses to random queries on random graphs. Use -graphs 2000 for a long run.
func TestEngineAgreesWithReference(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	inLayouts(t, alpha.Config{}, *graphs, engineAgreesWithReference)
}

func engineAgreesWithReference(t *testing.T, s *server, graphs uint64) {
	start, total, failures := time.Now(), 0, 0
	for i := range graphs {
		rnd := rand.New(rand.NewPCG(seed.Of(t)+i, 0))
		g := randomGraph(rnd)
		s.loadSeed = rnd.Uint64N(2) * (seed.Of(t) + i)
		s.load(g)
		for j := range *queries {
			q := randomQuery(rnd, g)
			total++
			if s.agrees(g, q) {
				continue
			}
			s.tryPlainly(g, func() bool { return !s.agrees(g, q) })
			q = shrink(q, func(q *query) bool { return !s.agrees(g, q) })
			g = shrinkGraph(g, func(g *triples) bool { s.load(g); return !s.agrees(g, q) })
			s.load(g)
			text, vars := q.request()
			t.Errorf("seed %d, query %d, way %d, on\n%s%s\n%v\nwant %s\ngot  %s", seed.Of(t)+i, j, s.loadSeed, g.quads(), text, vars, evaluate(g, q), s.ask(q))
			if failures++; failures == maxFailures {
				return
			}
			break
		}
	}
	t.Logf("%d queries in %v", total, time.Since(start))
}

// The engine returns the best paths for random shortest-path blocks on random graphs. An exhaustive search determines the
// expected paths.
func TestPathsAgreeWithReference(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	s := prepare(t, embedded.ForTest(t), alpha.Config{})
	start, total, found, failures := time.Now(), 0, 0, 0
	for i := range uint64(*graphs) {
		rnd := rand.New(rand.NewPCG(seed.Of(t)+i, 1))
		g := randomGraph(rnd)
		s.loadSeed = rnd.Uint64N(2) * (seed.Of(t) + i)
		s.load(g)
		for j := range *queries {
			r := (&generator{rnd: rnd, g: g}).route()
			want, ok := r.expectedPaths(g)
			if !ok {
				continue
			}
			total, found = total+1, found+len(want)
			if s.checkPaths(g, r) == nil {
				continue
			}
			s.tryPlainly(g, func() bool { return s.checkPaths(g, r) != nil })
			r = r.shrink(func(r *route) bool { return s.checkPaths(g, r) != nil })
			g = shrinkGraph(g, func(g *triples) bool { s.load(g); return s.checkPaths(g, r) != nil })
			s.load(g)
			t.Errorf("seed %d, query %d, way %d, on\n%s%s\n%v\ngot  %s", seed.Of(t)+i, j, s.loadSeed, g.quads(), r.text(), s.checkPaths(g, r), s.answer(r.text(), nil))
			if failures++; failures == maxFailures {
				return
			}
			break
		}
	}
	t.Logf("%d queries, %d paths in %v", total, found, time.Since(start))
}

// server is the engine under test.
type server struct {
	t        *testing.T
	d        *embedded.Database
	sender   access.Identity // of queries and upserts
	loadSeed uint64          // seed for the way in which graphs are loaded; see load
	// startTs identifies the open transaction that contains the graph, or is 0 if the graph is committed.
	startTs uint64
}

// ask runs a query and returns the response.
func (s *server) ask(q *query) string { return s.answer(q.request()) }

func (s *server) answer(text string, vars map[string]string) string {
	req := &api.Request{Query: text, Vars: vars, ReadOnly: true, BestEffort: true}
	if s.startTs > 0 {
		req = &api.Request{Query: text, Vars: vars, StartTs: s.startTs}
	}
	resp, err := s.d.Executor().Execute(context.Background(), s.sender, req, txn.Options{})
	if err != nil {
		return "error: " + err.Error()
	}
	return string(resp.Json)
}

// tryPlainly reloads the graph in the simplest way. It continues to load graphs in this way if the failure persists.
func (s *server) tryPlainly(g *triples, fails func() bool) {
	s.t.Helper()
	way := s.loadSeed
	if s.loadSeed = 0; way == 0 {
		return
	}
	if s.load(g); !fails() {
		s.loadSeed = way
		s.load(g)
	}
}

func (s *server) agrees(g *triples, q *query) bool {
	got := s.ask(q)
	if tooMany(g, q) {
		return strings.HasPrefix(got, "error: @normalize makes too many results")
	}
	return got == evaluate(g, q)
}

// checkPaths returns an error if the engine returns wrong paths.
func (s *server) checkPaths(g *triples, r *route) error {
	want, ok := r.expectedPaths(g)
	if !ok {
		return nil
	}
	return r.checkResponse(g, want, s.answer(r.text(), nil))
}

// TestWriteCases is a tool that writes random queries with the evaluator's responses as golden cases. Use -write DIR. These
// cases also run with an engine on disk and with three groups.
func TestWriteCases(t *testing.T) {
	if *writeDir == "" {
		return
	}
	for file := range uint64(writtenFiles) {
		rnd := rand.New(rand.NewPCG(writtenSeed+file, 0))
		g := randomGraph(rnd)
		for len(g.lines()) > 150 {
			g = randomGraph(rnd)
		}
		var b strings.Builder
		fmt.Fprintf(&b, "# Random queries on a random graph. The expected responses come from the evaluator of systest/reference.\n\nschema\n%s----\nok\n\nset\n%s----\nok\n",
			schema(), g.quads())
		for kept := 0; kept < writtenCases; {
			q := randomQuery(rnd, g)
			want := evaluate(g, q)
			if len(want) > 1500 || !strings.ContainsAny(strings.NewReplacer("[]", "", "{}", "").Replace(want), "[{") || strings.Count(want, "{") < 3 {
				continue
			}
			kept++
			fmt.Fprintf(&b, "\nquery\n%s\n----\n%s\n", q.text(), want)
		}
		if err := os.WriteFile(filepath.Join(*writeDir, fmt.Sprintf("graph%02d.txt", file+1)), []byte(b.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}
