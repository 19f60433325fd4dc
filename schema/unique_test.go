package schema

import (
	"strings"
	"testing"
)

// @owns and @unique of a type remain in the text, in the stored form and in the result of a schema query.
func TestIntegrityDirectivesRoundTrip(t *testing.T) {
	const text = "<a:b>: uid @reverse @owns .\nc: int .\ntype T @unique(<a:b>, c) @unique(c) {\n\t<a:b>\n\tc\n}\n"
	u, err := Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	s := Snapshot{}.With(u)
	if roundTrip(t, s); s.Text() != text {
		t.Errorf("got %q", s.Text())
	}
	j, err := ParseJSON([]byte(`{"schema": [{"predicate": "a:b", "type": "uid", "reverse": true, "owns": true}, {"predicate": "c", "type": "int"}],
		"types": [{"name": "T", "fields": [{"name": "a:b"}, {"name": "c"}], "unique": [["a:b", "c"], ["c"]]}]}`))
	if got := strings.ReplaceAll(j.Text(), "  ", "\t"); err != nil || got != text {
		t.Errorf("got %q, %v", got, err)
	}
	limited, _ := s.In(&View{Allows: func(name string) bool { return name == "c" }}).Type("T")
	if got := string(limited.AppendText(nil)); got != "type T @unique(c) {\n\tc\n}" {
		t.Errorf("a view shows %q", got)
	}
}

func TestIntegrityDirectiveErrors(t *testing.T) {
	for text, want := range map[string]string{
		"a: int @owns .":                             "@owns needs the type uid",
		"type T @unique { a }":                       "needs fields",
		"type T @unique() { a }":                     "expected a field",
		"type T @unique(a b) { a }":                  "expected ',' or ')'",
		"type T @unique(a, a) { a }":                 "lists a twice",
		"type T @unique(<~a>) { <~a> }":              "reverse edge or reserved",
		"type T @unique(a, b) @unique(b, a) {a\nb}":  "twice",
		"type T @unique(b) { a }":                    "not a field",
		"type T @unique(a) @drop { a }":              "no directives except @unique",
		"type T @unique(dgraph.type) { dgraph.type}": "reverse edge or reserved",
	} {
		if _, err := Parse(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", text, err, want)
		}
	}
}
