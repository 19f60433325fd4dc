package datafile

import (
	"fmt"
	"strings"
	"testing"

	"dragg/load/internal/record"
	"dragg/mutation/nquad"
)

// triples returns the statements of a file a.ttl in short. Blank nodes are numbered in their order.
func triples(t *testing.T, text string) (string, error) {
	t.Helper()
	s, reader, err := open(t, "a.ttl", text)
	if err != nil {
		return "", err
	}
	blanks := map[string]int{}
	name := func(n nquad.Node) string {
		if n.Kind != nquad.Blank {
			return strings.TrimPrefix(n.Name, rdfNamespace)
		}
		if blanks[n.Name] == 0 {
			blanks[n.Name] = len(blanks) + 1
		}
		return fmt.Sprint("_", blanks[n.Name])
	}
	var all []string
	err = reader.Each(t.Context(), s.Data[0], func(r *record.Record) error {
		for _, st := range r.Statements {
			subject, object := name(st.Subject), name(st.Object)
			if st.HasValue() {
				object = fmt.Sprintf("%s%q%s", st.Value.Type(), st.Value.Text(), st.Lang)
			}
			all = append(all, subject+" "+strings.TrimPrefix(st.Predicate, rdfNamespace)+" "+object)
		}
		return r.Err
	})
	return strings.Join(all, "; "), err
}

const turtlePrefix = "@prefix : <e:> .\n"

// Each form of the grammar gives its triples.
func TestTurtle(t *testing.T) {
	for text, want := range map[string]string{
		"[] <e:p> <e:o> .":                                                          "_1 e:p e:o",
		"[ <e:p> [] ] .":                                                            "_1 e:p _2",
		"BASE<http://h/a/b>\n<c> <../p> <#o> .":                                     "http://h/a/c http://h/p http://h/a/b#o",
		"@prefix:<e:>.:s<e:p>:o.":                                                   "e:s e:p e:o",
		"prefix a: <e:>\na:s a a:T;; a:p a:, a:0; .":                                "e:s type e:T; e:s e:p e:; e:s e:p e:0",
		turtlePrefix + `:a.b :c\-\%d%20 :\-é:x.`:                                    "e:a.b e:c-%d%20 e:-é:x",
		turtlePrefix + "_:a :p _:b.c, _:a.":                                         "_1 e:p _2; _1 e:p _1",
		turtlePrefix + ":s :p (1 ()) .":                                             `_1 first int"1"; _1 rest _2; _2 first nil; _2 rest nil; e:s e:p _1`,
		turtlePrefix + ":s :p -1, .5, 1.E1, true.":                                  `e:s e:p int"-1"; e:s e:p bigfloat"0.5"; e:s e:p float"10"; e:s e:p bool"true"`,
		turtlePrefix + ":s :p 'a' @en-GB, '1' # c\n ^^ <" + xsdNamespace + "int> .": `e:s e:p default"a"en-GB; e:s e:p int"1"`,
		turtlePrefix + `:s :p """a"" #` + "\r\n" + `\r\u00e9\"""", '' .`:            `e:s e:p default"a\"\" #\n\ré\""; e:s e:p default""`,
	} {
		if got, err := triples(t, text); got != want || err != nil {
			t.Errorf("%s\ngot  %s, %v\nwant %s", text, got, err, want)
		}
	}
}

// Invalid Turtle is refused with its line.
func TestInvalidTurtle(t *testing.T) {
	for _, object := range []string{
		`<e:\u0020>`, `<e:\u003C>`, `<e:{a}>`, `<e:\n>`, `:-o`, `:o%2`, `:%2o`, `_:`, `_:-a`, `t:%`, `x:o`, `"a`, `"\z"`, `"a"@1`, `"a"@en^^:t`,
		`1e`, `(1`, `[ :p ]`, `:o :o`, `a`, `"""a""""`,
	} {
		if got, err := triples(t, turtlePrefix+":s :p "+object+" ."); err == nil || !strings.HasPrefix(err.Error(), "a.ttl:2: ") {
			t.Errorf("%s: got %s, %v", object, got, err)
		}
	}
}

// The examples are those of RFC 3986, section 5.4.
func TestResolveIRI(t *testing.T) {
	for reference, want := range map[string]string{
		"g:h": "g:h", "./g": "http://a/b/c/g", "/g": "http://a/g", "//g": "http://g", "?y": "http://a/b/c/d;p?y", "#s": "http://a/b/c/d;p?q#s",
		"": "http://a/b/c/d;p?q", ".": "http://a/b/c/", "../..": "http://a/", "../../../g": "http://a/g", "/./g": "http://a/g",
		"..g": "http://a/b/c/..g", "./g/.": "http://a/b/c/g/", "g;x=1/../y": "http://a/b/c/y", "g?y/../x": "http://a/b/c/g?y/../x",
	} {
		if got := resolveIRI("http://a/b/c/d;p?q", reference); got != want {
			t.Errorf("%q: got %s, want %s", reference, got, want)
		}
	}
}
