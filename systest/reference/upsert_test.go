package reference

import (
	"context"
	"math/rand/v2"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/dql"
	"dragg/internal/seed"
)

// Random upserts change a graph exactly as the evaluator does. After each upsert the test compares the whole graph and some
// random queries.
func TestUpsertsAgreeWithReference(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	inLayouts(t, alpha.Config{}, *graphs, upsertsAgreeWithReference)
}

func upsertsAgreeWithReference(t *testing.T, s *server, graphs uint64) {
	for i := range graphs {
		rnd := rand.New(rand.NewPCG(seed.Of(t)+i, 4))
		g := randomGraph(rnd)
		if len(g.nodes) > 40 {
			continue // an upsert can link every pair of graph nodes, which is slow for large graphs
		}
		s.loadSeed = rnd.Uint64N(2) * (seed.Of(t) + i)
		s.load(g)
		for j := range 8 {
			u := (&generator{rnd: rnd, g: g}).upsert()
			after := u.apply(g)
			s.upsert(u, rnd.IntN(2) == 0)
			for k := range 4 {
				q := everythingOf(after)
				if k > 0 {
					q = randomQuery(rnd, after)
				}
				if !s.agrees(after, q) {
					text, vars := q.request()
					t.Fatalf("seed %d, upsert %d, way %d, on\n%s%s\n%s\n%v\nwant %s\ngot  %s",
						seed.Of(t)+i, j, s.loadSeed, g.quads(), u.text(), text, vars, evaluate(after, q), s.ask(q))
				}
			}
			g = after
		}
	}
}

// upsert runs an upsert, in the open transaction of the graph if the graph has one. If inJSON is true, it converts the statements
// to JSON.
func (s *server) upsert(u *upsert, inJSON bool) {
	s.t.Helper()
	doc, err := dql.ParseMutationDoc(u.text())
	if err != nil {
		s.t.Fatal(err, u.text())
	}
	req := &api.Request{Query: doc.Query, StartTs: s.startTs, CommitNow: s.startTs == 0}
	for i, m := range doc.Mutations {
		change := &api.Mutation{Cond: m.Cond, SetNquads: m.Set, DelNquads: m.Del}
		if inJSON {
			change = &api.Mutation{Cond: m.Cond, SetJson: marshal(stated(u.steps[i].set)), DeleteJson: marshal(stated(u.steps[i].del))}
		}
		req.Mutations = append(req.Mutations, change)
	}
	if _, err := s.d.Executor().Execute(context.Background(), s.sender, req, txn.Options{}); err != nil {
		s.t.Fatal(err, u.text())
	}
	if s.startTs == 0 { // a strong read waits until the commit is applied
		if _, err := s.d.Executor().Execute(context.Background(), access.System(0), &api.Request{Query: "{ q(func: uid(1)) { uid } }", ReadOnly: true}, txn.Options{}); err != nil {
			s.t.Fatal(err)
		}
	}
}

// stated converts statements to JSON objects.
func stated(list []statement) []map[string]any {
	out := []map[string]any{}
	for _, s := range list {
		o := map[string]any{"uid": "uid(" + s.subject + ")"}
		target := map[string]any{}
		var facets []facet // facets of a value
		switch v := s.fixed.(type) {
		case everything:
			o[s.pred] = nil
		case uid:
			target["uid"] = v.String()
		case nil:
			if target["uid"] = "uid(" + s.to + ")"; s.from != "" {
				delete(target, "uid")
				o[s.pred] = "val(" + s.from + ")"
			}
		default:
			o[s.pred], facets = asJSON(v), s.facets
		}
		for _, f := range facets {
			if o[s.pred+"|"+f.key] = asJSON(f.v); isList(s.pred) {
				o[s.pred+"|"+f.key] = map[string]any{"0": asJSON(f.v)}
			}
		}
		if facets != nil && isList(s.pred) {
			o[s.pred] = []any{o[s.pred]}
		}
		if len(target) > 0 {
			for _, f := range s.facets {
				target[s.pred+"|"+f.key] = asJSON(f.v)
			}
			o[s.pred] = target
		}
		out = append(out, o)
	}
	return out
}

// everythingOf returns a query for all data of a graph, with edges in both directions.
func everythingOf(g *triples) *query {
	b := &node{kind: block, alias: "all", fn: &cond{op: "uid", uids: g.nodes}, kids: []*node{{kind: uidOf}}}
	for _, p := range predicates() {
		k := &node{kind: scalar, pred: p.name}
		if p.facets {
			k.facets = &facets{all: true}
		}
		if p.lang {
			k.pred += "@*"
		}
		if p.kind == "uid" {
			k.kind, k.kids = edge, []*node{{kind: uidOf}}
			b.kids = append(b.kids, &node{kind: edge, pred: "~" + p.name, kids: []*node{{kind: uidOf}}})
		}
		b.kids = append(b.kids, k)
	}
	return &query{blocks: []*node{b}}
}
