package alpha

import (
	"fmt"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/txn"
)

// Tablets count, add and group more graph nodes than one processor reads at a time, also in parts. The query gets only their results, so it
// needs less memory than the values would.
func TestSummaries(t *testing.T) {
	const nodes = 36_000
	n := testConfig{}.start(t)
	n.alter(t, "whole: int .\nparts: int .\nwhole_to: [uid] @reverse .\nparts_to: [uid] @reverse .")
	n.leaseUIDs(t, nodes)
	n.split(t, "parts", 17_000)
	n.split(t, "parts_to", 3000)
	var quads, uids strings.Builder
	for u := 1; u <= nodes; u++ {
		fmt.Fprintf(&uids, ",%d", u)
		if u%6 != 0 { // 12,000 nodes have the value 1, as many 2, and 6,000 have 0
			fmt.Fprintf(&quads, "<%d> <whole> \"%d\" .\n<%[1]d> <parts> \"%[2]d\" .\n", u, u%3)
		}
		if u <= 4000 {
			fmt.Fprintf(&quads, "<%d> <whole_to> <%d> .\n<%[1]d> <parts_to> <%[2]d> .\n", u, 1+min(u%4, 1))
		}
	}
	n.set(t, quads.String())
	const totals = `{ var(func: has(P)) { v as P } q() { sum(val(v)) avg(val(v)) min(val(v)) max(val(v)) } }`
	cases := map[string]string{
		totals: `[{"sum(val(v))":36000},{"avg(val(v))":1.2},{"min(val(v))":0},{"max(val(v))":2}]`,
		`{ var(func: uid(6)) { v as P } q() { avg(val(v)) } }`:                                       `[{"avg(val(v))":null}]`,
		`{ q(func: has(P)) { count(uid) } }`:                                                         `[{"count":30000}]`,
		`{ q(func: has(~P_to)) { count(uid) } }`:                                                     `[{"count":2}]`,
		`{ var(func: has(P)) { c as count(uid) } q() { n: val(c) } }`:                                `[{"n":30000}]`,
		`{ q(func: has(P)) @groupby(k: P) { count(uid) } }`:                                          `[{"@groupby":[{"k":0,"count":6000},{"k":1,"count":12000},{"k":2,"count":12000}]}]`,
		`{ var(func: has(P_to)) @groupby(P_to) { c as count(uid) } q(func: uid(c)) { uid val(c) } }`: `[{"uid":"0x1","val(c)":1000},{"uid":"0x2","val(c)":3000}]`,
	}
	// With two processors, this has a third piece, which reuses the memory of the first.
	cases[strings.Replace(totals, "has(P)", "uid("+uids.String()[1:]+")", 1)] = cases[totals]
	var limits txn.QueryLimits
	limits.MemoryBytes = 1700 << 10 // enough for the uids, but not for the values too
	for _, p := range []string{"whole", "parts"} {
		for query, want := range cases {
			request := &api.Request{Query: strings.ReplaceAll(query, "P", p)}
			r, err := n.txns.Execute(t.Context(), access.System(0), request, txn.Options{Limits: limits})
			if got := string(r.GetJson()); err != nil || got != `{"q":`+want+`}` {
				t.Errorf("%.200s: %s, %v, want %s", request.Query, got, err, want)
			}
		}
	}
	upsert := &api.Request{Query: strings.ReplaceAll(totals, "P", "whole"), Mutations: []*api.Mutation{{DelNquads: []byte("uid(v) <parts> * .")}}}
	r, err := n.txns.Execute(t.Context(), access.System(0), upsert, txn.Options{})
	if err != nil {
		t.Fatal(err)
	}
	r, err = n.txns.Execute(t.Context(), access.System(0), &api.Request{StartTs: r.Txn.StartTs, Hash: r.Txn.Hash, Query: `{ q(func: has(parts)) { count(uid) } }`}, txn.Options{})
	if got := string(r.GetJson()); err != nil || got != `{"q":[{"count":0}]}` {
		t.Errorf("after an upsert with an aggregated variable: %s, %v", got, err)
	}
}
