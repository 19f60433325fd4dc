package client

import (
	"errors"
	"io/fs"
	"strings"
	"testing"

	"dragg/dql"
)

// The caret is below the character at which the parser reports an error. The column of an error counts bytes.
func TestExcerpt(t *testing.T) {
	for name, c := range map[string]struct{ text, want string }{
		"plain": {
			"{ q(func: uid(1)) { a } ; }", `
  { q(func: uid(1)) { a } ; }
                          ^`,
		},
		"tabs": {
			"{\n\tq(func: uid(1)) {\n\t\tname;\n", `
` + "  \t\tname;" + `
` + "  \t\t    ^",
		},
		"wide": {
			`{ q(func: eq(name, "東京")) { ; } }`, `
  { q(func: eq(name, "東京")) { ; } }
                                ^`,
		},
		"accents, whole and combining": {
			"{ q(func: eq(name, \"\u00e9e\u0301\")) { ; } }", `
` + "  { q(func: eq(name, \"\u00e9e\u0301\")) { ; } }" + `
                              ^`,
		},
		"a letter of several bytes": {
			"{ größe() }", `
  { größe() }
      ^`,
		},
		"end of the text": {
			"{ q(func: uid(1)) { a }", `
  { q(func: uid(1)) { a }
                        ^`,
		},
		"windows": {
			"{ q(func: uid(1)) {\r\n a ; \r\n} }", `
   a ; 
     ^`,
		},
		"control characters": {
			"{ q(func: eq(n, \"\x1b[2J\x07\")) { ; } }", `
  { q(func: eq(n, "?[2J?")) { ; } }
                              ^`,
		},
		"a long line": {
			"{ q(func: uid(1)) { " + strings.Repeat("é ", 500) + "; " + strings.Repeat("ab ", 500), `
  { q(func: uid(1)) { é é é é é é é é é é é é é …
                      ^`,
		},
		"far into a long line": {
			"{ q(func: uid(1)) { " + strings.Repeat("n:a ", 500) + "; " + strings.Repeat("a ", 500), `
  …` + strings.Repeat("n:a ", 15) + "; " + strings.Repeat("a ", 19) + `…
  ` + strings.Repeat(" ", 61) + "^",
		},
	} {
		_, err := dql.Parse(c.text, nil)
		got := withExcerpt(err, c.text)
		var place *excerptError
		if !errors.As(got, &place) {
			t.Errorf("%s: %v has no excerpt", name, err)
			continue
		}
		if want := strings.TrimPrefix(c.want, "\n"); place.excerpt != want {
			t.Errorf("%s: %v\ngot\n%s\nwant\n%s", name, err, place.excerpt, want)
		}
		if !errors.Is(got, err) || !strings.HasPrefix(got.Error(), err.Error()+"\n") {
			t.Errorf("%s: %v does not wrap the error", name, got)
		}
	}
	if err := withExcerpt(fs.ErrNotExist, "text"); err != fs.ErrNotExist {
		t.Errorf("error without a position: got %v", err)
	}
	if withExcerpt(nil, "text") != nil {
		t.Error("withExcerpt(nil) returned an error")
	}
}
