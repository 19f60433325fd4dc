package reference

import (
	"errors"
	"math/rand/v2"
	"testing"

	"dragg/alpha"
	"dragg/alpha/internal/cypher"
	"dragg/alpha/internal/cypher/plan"
	"dragg/internal/seed"
	"dragg/systest/embedded"
)

// TestRandomStatements compares the executor with the interpreter. Each statement runs with and without indexes and reverse edges, in
// batches of several sizes, with all rewrites, with none, and without each one.
func TestRandomStatements(t *testing.T) {
	db := newDatabase(t)
	for _, number := range seed.Series(t, seed.Rounds(4, 120)) {
		db.compareRandomCase(t, number)
	}
}

// TestRandomStatementsInGroups is like TestRandomStatements for three groups, in which the executor reads more in each round.
func TestRandomStatementsInGroups(t *testing.T) {
	db := useDatabase(t, embedded.GroupsForTest(t, alpha.Config{}, 3, nil).Database)
	for _, number := range seed.Series(t, seed.Rounds(1, 20)) {
		db.compareRandomCase(t, ^number)
	}
}

func (db *database) compareRandomCase(t *testing.T, number uint64) {
	t.Helper()
	g := db.newGraph()
	c := newRandomCase(t, number, g)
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
			c.statements = append(c.statements, expectation{text, want, comparison{ignoresRowOrder: !isOrdered}, !d.aggregatesInExpression})
		}
	}
	return c
}

// judge describes how an outcome differs from the expected one, or returns "".
func (e expectation) judge(got Result, err error) string {
	if err != nil {
		return err.Error()
	}
	return e.comparison.difference(got, e.want)
}
