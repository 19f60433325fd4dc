package model

import (
	"fmt"
	"slices"
	"strings"

	"github.com/vektah/gqlparser/v2/ast"
	"github.com/vektah/gqlparser/v2/lexer"

	"dragg/graph"
	"dragg/schema"
)

// Only the stored definitions enforce @unique and @owns. A schema change in the query language can remove them there.

// Unenforced returns the names of the directives @unique and @owns that definitions in stored lack. stored has no namespaces.
func (m *Model) Unenforced(stored schema.Snapshot) (names []string) {
	for _, t := range m.Types {
		for i := range t.Unique {
			if t.lacksUnique(stored, i) {
				names = append(names, t.uniqueName(i))
			}
		}
		for _, f := range t.Fields {
			if p, ok := stored.Predicate(graph.Pred(f.Predicate)); ok && f.Owner == t && f.Owns() && !p.Owns {
				names = append(names, fmt.Sprintf("@owns of %s.%s", t.Name, f.Name))
			}
		}
	}
	return names
}

// WithoutUnenforcedUnique returns the text of the schema without the directives @unique that types in stored lack, and their names.
func (m *Model) WithoutUnenforcedUnique(stored schema.Snapshot) (text string, names []string) {
	var starts []int
	for _, t := range m.Types {
		for i := range t.Unique {
			if t.lacksUnique(stored, i) {
				starts, names = append(starts, t.Definition.Directives.ForNames("unique")[i].Position.Start), append(names, t.uniqueName(i))
			}
		}
	}
	return withoutDirectives(m.Text, starts), names
}

// lacksUnique reports whether stored defines t without its directive number i.
func (t *Type) lacksUnique(stored schema.Snapshot, i int) bool {
	var predicates []string
	for _, f := range t.Unique[i] {
		predicates = append(predicates, f.Predicate)
	}
	def, ok := stored.Type(t.StoredName)
	return ok && !def.HasUnique(predicates)
}

func (t *Type) uniqueName(i int) string {
	var fields []string
	for _, f := range t.Unique[i] {
		fields = append(fields, f.Name)
	}
	return fmt.Sprintf("@unique(%s) of type %s", strings.Join(fields, ", "), t.Name)
}

// withoutDirectives removes directives with arguments from a valid text. starts contains the positions of their names, in characters.
func withoutDirectives(text string, starts []int) string {
	runes, tokens := []rune(text), lexer.New(&ast.Source{Input: text})
	var out []rune
	from, at, isRemoving := 0, 0, false
	for {
		token, err := tokens.ReadToken()
		switch {
		case err != nil || token.Kind == lexer.EOF:
			return string(append(out, runes[from:]...))
		case token.Kind == lexer.At:
			at = token.Pos.Start
		case token.Kind == lexer.Name && slices.Contains(starts, token.Pos.Start):
			out, isRemoving = append(out, runes[from:at]...), true
		case token.Kind == lexer.ParenR && isRemoving:
			from, isRemoving = token.Pos.End, false
		}
	}
}
