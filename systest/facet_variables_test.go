package systest

import (
	"testing"

	"dragg/systest/golden"
)

// A facet can have the value of a variable, in N-Quads and in JSON.
func TestFacetVariables(t *testing.T) {
	c := graphQLClient(t, `type Unused { name: String }`)
	const (
		done  = `{"data": "*"}`
		query = `{ p as var(func: has(name)) { a as age  n as name  s as spot } ann as var(func: eq(name, "Ann")) { k as knows @facets(w as w) }
			var(func: uid(k)) { more as math(w + 1) } var() { top as max(val(a)) } var(func: uid(p, a, n, s, ann, k, more, top)) { uid } }`
		refused = `{"errors": [{"message": "*"}], "data": null}`
	)
	upsert := func(quads string) string { return "upsert { query " + query + " mutation { set { " + quads + " } } }" }
	for _, step := range []golden.Case{
		{Command: "alter", Body: "name: string @index(exact) .\nspot: geo .\nage: int .\ntags: [string] .", Want: done},
		{Command: "mutate", Want: done, Body: `{ set { _:a <name> "Ann" .
			_:a <age> "30" .
			_:a <spot> "{\"type\": \"Point\", \"coordinates\": [1, 2]}" .
			_:b <name> "Bob" .
			_:b <age> "40" .
			_:c <name> "Cy" .
			_:a <knows> _:b (w=1) .
			_:a <knows> _:c (w=5) . } }`},
		// age has a value for the subject, more only for the objects, and top for all. Cy has no age.
		{Command: "mutate", Want: done, Body: upsert(`uid(ann) <knows> uid(k) (w=val(more), age=val(a), z="val(a)", top=val(top)) .
			uid(p) <nick> val(n) (age=val(a)) .`)},
		{Command: "http POST /mutate?commitNow=true", Want: "status 200\n*", Body: "\n" + `{"query": "{ p as var(func: eq(name, \"Bob\")) { n as name } }",
			"set": {"uid": "uid(p)", "tags": ["x"], "tags|by": {"0": "val(n)"}, "note": "y", "note|by": "val(n)", "note|as": "\u0076al(n)",
			"likes": {"uid": "uid(p)", "likes|by": "val(n)"}}}`},
		{Command: "mutate", Body: upsert(`uid(ann) <nick> "x" (at=val(s)) .`), Want: refused},
		{Command: "mutate", Body: upsert(`uid(ann) <nick> "x" (at=val(a), at=1) .`), Want: refused},
		{Command: "mutate", Body: upsert(`uid(ann) <nick> "x" (at=val(unknown)) .`), Want: refused},
		{
			Command: "dql", Body: `{ q(func: has(name), orderasc: name) { nick @facets knows(orderasc: name) @facets { name }
				tags @facets note @facets likes @facets { name } } }`,
			Want: `{"data": {"q": [{"nick": "Ann", "nick|age": 30, "knows": [
				{"name": "Bob", "knows|w": 2, "knows|age": 30, "knows|z": "val(a)", "knows|top": 40},
				{"name": "Cy", "knows|w": 6, "knows|age": 30, "knows|z": "val(a)", "knows|top": 40}]},
				{"nick": "Bob", "nick|age": 40, "tags": ["x"], "tags|by": {"0": "Bob"}, "note": "y", "note|by": "Bob", "note|as": "val(n)",
				"likes": {"name": "Bob", "likes|by": "Bob"}}]}}`,
		},
	} {
		expect(t, c, step)
	}
}
