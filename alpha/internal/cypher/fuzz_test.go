package cypher_test

import (
	"strings"
	"testing"
	"time"

	"dragg/alpha/access"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/transaction"
	"dragg/systest/embedded"
)

// No text makes the parser, the planner or the executor panic, or keep memory. A syntax error has a position.
func FuzzStatement(f *testing.F) {
	for line := range strings.Lines(townCases + furtherStatements) {
		text, _, _ := strings.Cut(line, " =>")
		f.Add(text)
	}
	for _, part := range []string{"(", "[", "{a:", "NOT ", "-", "1+", "CASE ", "EXISTS{RETURN ", "[x IN ", "n.a", "1<f(", "x:!"} {
		f.Add("RETURN " + strings.Repeat(part, 5000))
	}
	f.Add("MATCH " + strings.Repeat("(", 5000))
	f.Add("MATCH ()" + strings.Repeat("--()", 99) + " RETURN 1")
	f.Add("MATCH ()" + strings.Repeat("--()", 5000) + " RETURN 1")
	f.Add("RETURN 1 IS :: " + strings.Repeat("LIST<", 5000))
	d := embedded.ForTest(f)
	fill(f, d, townSchema, townData)
	s := serviceOf(d)
	f.Fuzz(func(t *testing.T, text string) {
		req := readOnly(text)
		req.Options.Limits = transaction.QueryLimits{MemoryBytes: 4 << 20, Edges: 10_000, Timeout: time.Second}
		req.Profile = true
		if _, err := s.Run(t.Context(), access.System(0), req, &textRows{}); err != nil {
			if e := status.Of(err); e.Code == status.Syntax && e.Line == 0 && strings.ToValidUTF8(text, "") == text {
				t.Errorf("%v has no position", err)
			}
		}
		if used := d.Executor().QueryMemory(); used != 0 {
			t.Errorf("%d bytes are still reserved", used)
		}
	})
}
