package reference

import (
	"errors"
	"math/rand/v2"
	"testing"
)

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
