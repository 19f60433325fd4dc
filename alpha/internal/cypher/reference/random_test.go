package reference

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"dragg/alpha"
	"dragg/alpha/internal/cypher"
	"dragg/alpha/internal/cypher/plan"
	"dragg/alpha/internal/cypher/status"
	"dragg/internal/seed"
	"dragg/systest/embedded"
)

// TestRandomStatements compares the executor with the interpreter. Each statement runs with and without indexes and reverse edges, in
// batches of several sizes, with all rewrites, with none, and without each one.
func TestRandomStatements(t *testing.T) {
	db := newDatabase(t)
	for _, number := range seed.Series(t, seed.Rounds(4, 120)) {
		g := db.newGraph()
		db.compare(t, g, newRandomCase(t, number, g))
	}
}

// TestRandomStatementsInGroups is like TestRandomStatements for three groups, in which the executor reads more in each round.
func TestRandomStatementsInGroups(t *testing.T) {
	db := useDatabase(t, embedded.GroupsForTest(t, alpha.Config{}, 3, nil).Database)
	for _, number := range seed.Series(t, seed.Rounds(1, 20)) {
		g := db.newGraph()
		db.compare(t, g, newRandomCase(t, ^number, g))
	}
}

// compare runs the statements of a case on its graph g.
func (db *database) compare(t *testing.T, g *Graph, c randomCase) {
	t.Helper()
	hasFailed := map[int]bool{}
	for l, layout := range c.layouts {
		must(t, db.load(t.Context(), g, layout))
		for i, s := range c.statements {
			for _, tuning := range tunings(i+l, len(c.layouts)) {
				service := db.service(cypher.Config{Tuning: tuning})
				if problem := s.judge(execute(t.Context(), service, s.text, randomParameters)); problem != "" && !hasFailed[i] {
					hasFailed[i] = true
					t.Errorf("%s\n\n%s\nwith %+v and %+v: %s", c.create, s.text, tuning, layout, problem)
				}
			}
		}
	}
}

// tunings returns the settings for the n-th run. So many consecutive runs contain all settings.
func tunings(n, runs int) []plan.Tuning {
	list := []plan.Tuning{{}, {BatchRows: 1 + n%2}, {BatchRows: n % 3, Disabled: plan.AllRewrites}}
	for bit := n % runs; 1<<bit <= plan.AllRewrites; bit += runs {
		list = append(list, plan.Tuning{BatchRows: (n + bit) % 3, Disabled: 1 << bit})
	}
	return list
}

// randomCase is a random graph with random statements.
type randomCase struct {
	create     string
	statements []expectation
	layouts    []layout
}

// expectation is a statement with the result of the interpreter.
type expectation struct {
	text       string
	want       Result
	comparison comparison
	wantCode   string // the end of the code if the statement must fail, such as SyntaxError
	// isForNeo4j is false if Neo4j is known to be wrong for such statements.
	isForNeo4j bool
}

// newRandomCase adds the graph to g. It omits the statements that are too expensive for the interpreter, and most of those without rows.
func newRandomCase(t *testing.T, number uint64, g *Graph) randomCase {
	t.Helper()
	const statements, maxSteps = 30, 5000
	r := rand.New(rand.NewPCG(number, 0))
	c := randomCase{create: randomGraph(r), layouts: randomLayouts(r)}
	_, err := g.Run(c.create, Options{})
	must(t, err)
	for len(c.statements) < statements {
		d := &draft{Rand: r}
		text, isOrdered := d.statement()
		want, err := g.Run(text, Options{Parameters: randomParameters, MaxSteps: maxSteps})
		switch {
		case errors.Is(err, ErrTooManySteps):
		case err != nil:
			t.Fatalf("%s\n\n%s\nfails in the interpreter: %v", c.create, text, err)
		case len(want.Rows) > 0 || r.IntN(6) == 0:
			c.statements = append(c.statements, expectation{
				text: text, want: want, comparison: comparison{ignoresRowOrder: !isOrdered}, isForNeo4j: !d.aggregatesInExpression,
			})
		}
	}
	return c
}

// judge describes how an outcome differs from the expected one, or returns "".
func (e expectation) judge(got Result, err error) string {
	switch {
	case err != nil && e.wantCode != "" && strings.HasSuffix(string(status.Of(err).Code), "."+e.wantCode):
		return ""
	case err != nil:
		return fmt.Sprintf("%s: %v", status.Of(err).Code, err)
	case e.wantCode != "":
		return fmt.Sprintf("got the rows %v, want %s", got.Rows, e.wantCode)
	}
	return e.comparison.difference(got, e.want)
}
