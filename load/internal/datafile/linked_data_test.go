package datafile

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"dragg/load/internal/record"
	"dragg/mutation/nquad"
)

// statementsOf returns the sorted statements of a file in short. All blank nodes are written as _.
func statementsOf(t *testing.T, name, text string) (string, error) {
	t.Helper()
	s, reader, err := open(t, name, text)
	if err != nil {
		return "", err
	}
	var lines []string
	short := func(n nquad.Node) string {
		if n.Kind == nquad.Blank {
			return "_"
		}
		return n.Name
	}
	err = reader.Each(t.Context(), s.Data[0], func(r *record.Record) error {
		for _, st := range r.Statements {
			object := short(st.Object)
			if st.HasValue() {
				object = st.Value.Type().String() + ":" + st.Value.Text() + st.Lang
			}
			lines = append(lines, strings.ReplaceAll(short(st.Subject)+" "+st.Predicate+" "+object, rdfNamespace, "rdf:"))
		}
		return r.Err
	})
	slices.Sort(lines)
	return strings.Join(lines, "\n"), err
}

const rdfRoot = `<r:RDF xmlns:r="` + rdfNamespace + `" xmlns="e:" xmlns:e="e:">`

// The forms of RDF/XML and JSON-LD give the same statements as their Turtle.
func TestLinkedDataEqualsTurtle(t *testing.T) {
	xml := func(text string) string { return rdfRoot + text + "</r:RDF>" }
	const vocabulary = `"@context":{"@version":1.1,"@vocab":"e:"`
	for _, c := range [][2]string{
		{xml(`<T r:about="e:a" e:n="x" xml:lang="en"><m xml:lang="">y</m><k><T r:nodeID="b"/></k></T>`), `:a a :T; :n "x"@en; :m "y"; :k [a :T] .`},
		{xml(`<r:Description xml:base="http://e/x" r:ID="a"><k r:resource="b"/><m/></r:Description>`), `<http://e/x#a> :k <http://e/b>; :m "" .`},
		{xml(`<r:Description><k r:parseType="Resource"><n>1</n></k><k e:m="2"/></r:Description>`), `[] :k [:n "1"], [:m "2"] .`},
		{xml(`<T><l r:parseType="Collection"><T r:about="e:b"/></l><r:li>x</r:li></T>`), `[] a :T; :l (:b); rdf:_1 "x" . :b a :T .`},
		{xml(`<T><n r:parseType="Literal">a <b>c</b></n><m>z</m></T>`), `[] a :T; :n "a <b>c</b>"^^rdf:XMLLiteral; :m "z" .`},
		{
			xml(`<r:Description r:about="e:a"><k r:ID="s" r:resource="e:b"/></r:Description>`),
			`:a :k :b . <f#s> a rdf:Statement; rdf:subject :a; rdf:predicate :k; rdf:object :b .`,
		},
		{`<!DOCTYPE r:RDF [<!ENTITY e "e:"><!ENTITY f '&e;f&amp;'>]>` + xml(`<T r:about="&f;a"/>`), `<e:f&a> a :T .`},
		{`<e:T xmlns:e="e:" xmlns:r="` + rdfNamespace + `" r:about="e:a"/>`, `:a a :T .`},
		{`{"n":[1,2.5,true],"@id":"e:a",` + vocabulary + `}}`, `:a :n 1, 2.5e0, true .`},
		{`{"@graph":[{"@id":"e:a","l":{"@list":["x"]}},{"@type":"T"}],` + vocabulary + `}}`, `:a :l ("x") . [] a :T .`},
		{`{` + vocabulary + `,"p":{"@reverse":"e:k"},"n":{"@container":"@language"}},"@id":"e:a","p":{"n":{"en":"x"}}}`, `[] :k :a; :n "x"@en .`},
		{`[{"@context":"https://schema.org","@type":"T","name":"x"}]`, `[] a <http://schema.org/T>; <http://schema.org/name> "x" .`},
	} {
		got, err := statementsOf(t, "f", c[0])
		want, wantErr := statementsOf(t, "f", "@prefix : <e:> . @prefix rdf: <"+rdfNamespace+"> . "+c[1])
		if got != want || err != nil || wantErr != nil {
			t.Errorf("%s: %v, %v\ngot\n%s\nwant\n%s", c[0], err, wantErr, got, want)
		}
	}
	if got, err := statementsOf(t, "f", `{"@id":"e:a","undefined":"x"}`); got != "e:a undefined default:x" {
		t.Errorf("a key without a definition gives %q, %v", got, err)
	}
}

// A document that refers to a server or another file is refused, and the server receives no request.
func TestNothingIsFetched(t *testing.T) {
	var requests atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { requests.Add(1) }))
	defer server.Close()
	file := filepath.Join(t.TempDir(), "context")
	if err := os.WriteFile(file, []byte(`{"@context":{}}`), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, address := range []string{server.URL, "file://" + filepath.ToSlash(file)} {
		for _, text := range []string{
			`{"@context":"ADDRESS","a":1}`, `{"@context":{"@version":1.1,"@import":"ADDRESS"},"a":1}`, `{"@graph":[{"a":1}],"@context":["ADDRESS"]}`,
			`{"@id":"e:a","e:k":{"@context":"ADDRESS","a":1}}`, `<!DOCTYPE r:RDF [<!ENTITY x SYSTEM "ADDRESS">]>` + rdfRoot + `<T><n>&x;</n></T></r:RDF>`,
		} {
			if _, err := statementsOf(t, "f", strings.ReplaceAll(text, "ADDRESS", address)); err == nil || !strings.Contains(err.Error(), "never fetches") {
				t.Errorf("%s: %v", text, err)
			}
		}
	}
	if _, err := statementsOf(t, "f", `<!DOCTYPE r:RDF SYSTEM "`+server.URL+`">`+rdfRoot+`</r:RDF>`); err != nil || requests.Load() > 0 {
		t.Errorf("%d requests, %v", requests.Load(), err)
	}
}

// Entities that grow with each definition are refused.
func TestGrowingEntities(t *testing.T) {
	text := `<!DOCTYPE r:RDF [<!ENTITY a "xxxxxxxx">`
	for c := 'b'; c <= 'z'; c++ {
		text += "<!ENTITY " + string(c) + ` "` + strings.Repeat("&"+string(c-1)+";", 8) + `">`
	}
	if _, err := statementsOf(t, "f", text+"]>"+rdfRoot+"<T><n>&z;</n></T></r:RDF>"); err == nil || !strings.Contains(err.Error(), "limit") {
		t.Error(err)
	}
}
