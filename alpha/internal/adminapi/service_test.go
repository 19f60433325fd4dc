package adminapi

import (
	"strings"
	"testing"

	"github.com/vektah/gqlparser/v2/ast"

	"dragg/graphql/request"
)

// FuzzOperation checks that parsing any request returns a result or an error. Requests are parsed before the sender is
// authenticated.
func FuzzOperation(f *testing.F) {
	for _, text := range []string{
		`{ queryUser(order: {asc: name}) { name groups { ...g } } } fragment g on Group { name }`,
		`mutation { addUser(input: [{name: "x", password: "whiterabbit"}]) { user { name } } }`,
		`query q($n: String!) { getUser(name: $n) { name @skip(if: true) } }`,
		`{`, `{ a }`, strings.Repeat("{ queryUser ", 3000),
	} {
		f.Add(text, "zoe")
	}
	s := New(Config{})
	f.Fuzz(func(t *testing.T, text, name string) {
		op, errs := s.parser.Parse(request.Request{Query: text, Variables: map[string]any{"n": name}})
		if (op == nil) != (len(errs) > 0) {
			t.Errorf("%q: operation %v, errors %v", text, op, errs)
		}
		if op != nil {
			visited := 0
			if _, err := op.Select("Query", []ast.SelectionSet{op.SelectionSet}, &visited); err != nil {
				t.Errorf("%q: %v", text, err)
			}
		}
	})
}
