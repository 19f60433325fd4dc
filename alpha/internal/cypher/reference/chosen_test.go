package reference

import (
	"strings"
	"testing"
)

// TestChosenStatements is like TestRandomStatements, for forms that the generator does not write, and for statements that must fail.
func TestChosenStatements(t *testing.T) {
	db := newDatabase(t)
	g := db.newGraph()
	db.compare(t, g, readChosenCase(t, g))
}

// readChosenCase adds the graph to g. The file has its CREATE, an empty line, and then a statement on each line. "=> code" follows a
// statement that must fail. The order of rows counts if the last clause has ORDER BY.
func readChosenCase(t *testing.T, g *Graph) (c randomCase) {
	t.Helper()
	create, rest, _ := strings.Cut(string(readFile(t, "testdata/statements.txt")), "\n\n")
	c.create, c.layouts = create, []layout{{}, indexedLayout}
	_, err := g.Run(create, Options{})
	must(t, err)
	for line := range strings.Lines(rest) {
		s := expectation{isForNeo4j: true}
		s.text, s.wantCode, _ = strings.Cut(strings.TrimSpace(line), " => ")
		if s.wantCode == "" {
			if s.want, err = g.Run(s.text, Options{Parameters: randomParameters}); err != nil {
				t.Errorf("%s\nfails in the interpreter: %v", s.text, err)
			}
		}
		s.comparison = comparison{ignoresRowOrder: strings.LastIndex(s.text, "ORDER BY") <= strings.LastIndex(s.text, "RETURN"), roundsFloats: true}
		c.statements = append(c.statements, s)
	}
	return c
}
