package graphql

import (
	"encoding/json"
	"fmt"
	"testing"

	"github.com/vektah/gqlparser/v2/ast"

	"dragg/graphql/authorize"
	"dragg/graphql/compile"
	"dragg/graphql/request"
)

// The filter of a mutation is refused exactly if a missing part widens it.
func TestLostConditions(t *testing.T) {
	a, errs := Load(`type T { id: ID!  s: String @search(by: [exact])  b: Boolean @search  at: Point @search  next: T  some: U } union U = T`)
	if errs != nil {
		t.Fatal(errs)
	}
	for _, c := range []struct {
		variable, filter, values string
		isValid                  bool
	}{
		{"", `{}`, `{}`, true},
		{"", `{id: []}`, `{}`, true},
		{"", `{id: ["x"]}`, `{}`, true},
		{"", `{s: {in: []}}`, `{}`, true},
		{"", `{s: {eq: null}}`, `{}`, true},
		{"", `{b: false, id: null, s: null, has: [], and: [], or: [], not: null}`, `{}`, true},
		{"", `{or: []}`, `{}`, false},
		{"", `{or: [{}]}`, `{}`, false},
		{"", `{and: []}`, `{}`, false},
		{"", `{has: [null]}`, `{}`, false},
		{"", `{not: {}}`, `{}`, false},
		{"", `{id: null}`, `{}`, false},
		{"", `{not: {id: ["x"]}}`, `{}`, false},
		{"", `{b: true, and: {or: []}}`, `{}`, false},
		{"", `{b: true, s: {between: null}}`, `{}`, false},
		{"String", `{s: {eq: $v}}`, `{"v": null}`, true},
		{"String", `{s: {eq: $v}}`, `{}`, false},
		{"String", `{s: {ge: $v}}`, `{"v": null}`, false},
		{"String", `{not: {s: {in: [$v]}}}`, `{}`, false},
		{"String", `{or: [{b: true}, {s: {eq: $v}}]}`, `{}`, true},
		{"String", `{or: [{b: true}, {b: false, s: {eq: $v}}]}`, `{}`, false},
		{"String", `{not: {or: [{b: true}, {s: {eq: $v}}]}}`, `{}`, false},
		{"Boolean", `{has: s, b: $v}`, `{}`, false},
		{"[ID!]", `{b: true, id: $v}`, `{}`, false},
		{"[ID!]", `{b: true, id: $v}`, `{"v": null}`, false},
		{"[ID!]", `{b: true, id: $v}`, `{"v": []}`, true},
		{"THasFilter", `{b: true, has: [$v]}`, `{}`, false},
		{"NearFilter", `{b: true, at: {near: $v}}`, `{}`, false},
		{"TFilter", `{b: true, not: $v}`, `{}`, false},
		{"TFilter", `{b: true, and: [$v]}`, `{"v": null}`, false},
		{"", `{next: {next: {b: true}}}`, `{}`, true},
		{"", `{b: true, next: {}}`, `{}`, false},
		{"", `{b: true, next: {b: true, next: {s: {}}}}`, `{}`, false},
		{"", `{not: {next: {id: ["x"]}}}`, `{}`, false},
		{"", `{some: {memberTypes: [T]}}`, `{}`, true},
		{"", `{b: true, some: {tFilter: {}}}`, `{}`, false},
		{"String", `{b: true, some: {tFilter: {s: {eq: $v}}}}`, `{}`, false},
		{"TFilter", `{b: true, next: $v}`, `{}`, false},
		{"TFilter!", `$v`, `{"v": {}}`, true},
		{"TFilter!", `$v`, `{"v": {"b": true, "s": {}}}`, false},
	} {
		for _, field := range []string{`deleteT(filter: %s)`, `updateT(input: {filter: %s, set: {b: true}})`} {
			r := request.Request{Query: "{ " + fmt.Sprintf(field, c.filter) + " { numUids } }"}
			if c.variable != "" {
				r.Query = "($v: " + c.variable + ") " + r.Query
			}
			r.Query = "mutation " + r.Query
			if err := json.Unmarshal([]byte(c.values), &r.Variables); err != nil {
				t.Fatal(err)
			}
			op, errs := a.parser.Parse(r)
			if errs != nil {
				t.Fatal(r.Query, errs)
			}
			if err := op.CheckFilter(op.SelectionSet[0].(*ast.Field)); (err == nil) != c.isValid {
				t.Errorf("%s with %s: %v", r.Query, c.values, err)
			}
		}
	}
}

// A rule that cannot work is refused in a new schema. In a stored one, it permits nobody, whether it is negated or not.
func TestRulesThatCannotWork(t *testing.T) {
	for _, text := range []string{
		`{ $KIND: { in: "guest" } }`, `{ $KIND: { in: [] } }`, `{ $KIND: { in: [null] } }`, `{ $KIND: { regexp: 7 } }`,
		`{ $KIND: { eq: null } }`, `{ $KIND: { eq: ["guest"] } }`,
		`query { queryT(filter: {or: []}) { s } }`, `query { queryT { next(filter: {s: {in: null}}) { s } } }`,
	} {
		for _, rule := range []string{`{rule: %q}`, `{not: {rule: %q}}`} {
			schema := `type T @auth(query: ` + fmt.Sprintf(rule, text) + `) { s: String @search(by: [hash])  next: T }`
			if _, errs := Load(schema); errs == nil {
				t.Errorf("accepted: %s", schema)
			}
			a, errs := LoadStored(schema)
			if errs != nil {
				t.Fatal(schema, errs)
			}
			c := &compile.Compiler{Model: a.Model, Guard: &authorize.Guard{Rules: a.rules, Claims: &authorize.Claims{}}}
			b, _, err := c.Selection(compile.Delete, a.Model.Type("T"), nil)
			if err != nil || b.Func.Name != "uid" || len(b.Func.Args) > 0 {
				t.Errorf("%s selects %+v: %v", schema, b.Func, err)
			}
		}
	}
}

// Rules cannot protect a type that is not stored. If a stored schema has such a rule, the fields that return the type fail.
func TestRuleOfRemoteType(t *testing.T) {
	const schema = `type T { s: String }
		type Offer @remote @auth(query: {rule: "{ $KIND: { eq: \"buyer\" } }"}) { price: Int }
		type Page @remote { offers: [Offer] }
		type Query { page: Page @custom(dql: "{ page(func: uid(1)) { uid } }")  other: T @custom(dql: "{ other(func: uid(1)) { uid } }") }`
	if _, errs := Load(schema); errs == nil {
		t.Error("the schema is accepted")
	}
	a, errs := LoadStored(schema)
	if errs != nil {
		t.Fatal(errs)
	}
	op, errs := a.parser.Parse(request.Request{Query: `{ page { offers { price } } other { s } }`})
	if errs != nil {
		t.Fatal(errs)
	}
	p, err := (&compile.Compiler{Operation: op, Model: a.Model}).Query()
	if err != nil || p.Roots[0].Err == nil || p.Roots[1].Err != nil {
		t.Errorf("%+v, %v", p, err)
	}
}
