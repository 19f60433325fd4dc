package alpha

import (
	"fmt"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/txn"
)

// A request that cuts a list or a number gets a warning. If the request or the server is strict, it fails and changes nothing.
func TestWarnings(t *testing.T) {
	for _, mode := range []string{"lenient", "strict request", "strict server"} {
		var cfg testConfig
		cfg.cfg.Limits.Strict = mode == "strict server"
		n := cfg.start(t)
		n.alter(t, "n: int @index(int) .\nw: int .\nowner: uid .")
		var quads strings.Builder
		for i := range 1001 {
			fmt.Fprintf(&quads, "_:n%d <n> \"%[1]d\" .\n", i)
		}
		set := func(quads string) []*api.Mutation { return []*api.Mutation{{SetNquads: []byte(quads)}} }
		for _, c := range []struct {
			req     *api.Request
			warning string
		}{
			{&api.Request{Mutations: set(quads.String())}, ""},
			{&api.Request{Query: `{ q(func: has(n), orderasc: n) { uid } }`}, "the list q is cut after 1000 nodes"},
			{&api.Request{Query: `{ q(func: has(n), orderasc: n, offset: 1) { uid } }`}, ""},
			{&api.Request{Query: `{ v as var(func: has(n), orderasc: n) q(func: uid(v)) { count(uid) } }`}, ""},
			{&api.Request{Mutations: []*api.Mutation{{SetJson: []byte(`{"n": 2.0}`)}}}, ""},
			{&api.Request{Mutations: []*api.Mutation{{SetJson: []byte(`{"w": 2.7}`)}}}, "predicate w has the type int"},
			{&api.Request{Mutations: []*api.Mutation{{SetJson: []byte(`{"w": 9007199254740993.0}`)}}}, "predicate w has the type int"},
			{&api.Request{Mutations: []*api.Mutation{{SetJson: []byte(`{"w": [1, 2]}`)}}}, "predicate w is no list"},
			{&api.Request{Mutations: []*api.Mutation{{SetJson: []byte(`{"n": [1]}`)}}}, ""},
			{&api.Request{Query: `{ v as var(func: lt(n, 2)) }`, Mutations: set("_:a <owner> uid(v) .")}, "predicate owner is no list"},
			{&api.Request{Query: `{ v as var(func: lt(n, 2)) { x as n } }`, Mutations: set("_:a <owner> uid(v) (w=val(x)) .")}, "owner is no list"},
			{&api.Request{Query: `{ var(func: eq(n, 3)) { a as n b as math(a * 0.5) } }`, Mutations: set("uid(b) <w> val(b) .")}, "predicate w has"},
		} {
			c.req.CommitNow = len(c.req.Mutations) > 0
			resp, err := n.txns.Execute(t.Context(), access.System(0), c.req, txn.Options{Strict: mode == "strict request"})
			got := strings.Join(resp.GetHdrs()[txn.WarningsKey].GetValue(), "; ")
			if (err != nil) != (c.warning != "" && mode != "lenient") {
				t.Fatalf("%s, %.100v: error %v", mode, c.req, err)
			} else if err != nil {
				got = err.Error()
			}
			if !strings.Contains(got, c.warning) || c.warning == "" && got != "" {
				t.Errorf("%s, %.100v: got %q, want %q", mode, c.req, got, c.warning)
			}
		}
		resp, err := n.txns.Execute(t.Context(), access.System(0), &api.Request{Query: `{ q(func: has(w)) { w } }`}, txn.Options{})
		if err != nil || (string(resp.Json) == `{"q":[]}`) == (mode == "lenient") {
			t.Errorf("%s: got %s, %v", mode, resp.GetJson(), err)
		}
	}
}
