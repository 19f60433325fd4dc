package function

import (
	"os"
	"path"
	"strings"
	"testing"
	"time"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// TestTemporalAndSpatialValues evaluates each expression of a file, and compares the text of its result or the code of its error.
func TestTemporalAndSpatialValues(t *testing.T) {
	data, err := os.ReadFile("testdata/temporal.txt")
	if err != nil {
		t.Fatal(err)
	}
	now := time.Date(2024, 6, 30, 20, 0, 0, 0, time.FixedZone("elsewhere", -3*3600))
	c := &Context{StatementTime: now, TransactionTime: now.Add(-time.Hour)}
	for line := range strings.Lines(string(data)) {
		text, want, isCase := strings.Cut(strings.TrimSpace(line), " => ")
		if !isCase {
			continue
		}
		statement, err := syntax.Parse("RETURN "+text, syntax.Limits{})
		if err != nil {
			t.Fatalf("%s: %v", text, err)
		}
		v, err := evaluateConstant(t, c, statement.Query.Parts[0][0].(*syntax.Projection).Items[0].Expr)
		got := v.Text()
		if err != nil {
			got = path.Ext(string(status.Of(err).Code))[1:]
		}
		if got != want {
			t.Errorf("%s is %s (%v), want %s", text, got, err, want)
		}
	}
}

// evaluateConstant also checks that each function returns one of the kinds that it declares.
func evaluateConstant(t *testing.T, c *Context, e *syntax.Expr) (v value.Value, err error) {
	args := make([]value.Value, len(e.Args))
	for i, arg := range e.Args {
		if args[i], err = evaluateConstant(t, c, arg); err != nil {
			return v, err
		}
	}
	switch e.Op {
	case syntax.Literal:
		return e.Value, nil
	case syntax.List:
		return value.OfList(args), nil
	case syntax.Map:
		return value.OfMap(e.Keys, args), nil
	case syntax.Property:
		return Field(args[0], e.Name)
	case syntax.Index:
		return Index(args[0], args[1])
	case syntax.Negate:
		return Negate(args[0])
	case syntax.Function:
		f := Lookup(e.Name)
		if v, err = f.Apply(c, args); !v.IsNull() && !f.Result.Has(v.Kind()) {
			t.Errorf("%s returns %s, but declares %s", e, v.Kind(), f.Result)
		}
		return v, err
	}
	return Binary(c, e.Op, args[0], args[1])
}
