package reference

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/internal/await"
	"dragg/internal/seed"
	"dragg/protos/pb"
	"dragg/systest/embedded"
)

const networkSchema = `
	link: [uid] @reverse .
	other: [uid] .
	secret: bool .
	rank: float .
	part: int .`

// networkUIDs is the highest uid of the graphs for algorithms.
const networkUIDs = 3000

// algorithmCalls returns calls of all algorithms, with all ways to read a graph.
func algorithmCalls() []string {
	return []string{
		"pagerank(link)", "pagerank(~link, other, weight: w)", "pagerank(link, directed: false, nodes: type(Member))",
		"components(other)", "components(link, nodes: uid(1, 2, 3, 4, 5, 6, 7, 8, 9))", "strong_components(link, other)",
		"label_propagation(link, weight: w)", "louvain(link, other, weight: w)", "triangles(link, other)", "clustering(link, directed: true)",
		"distances(link, other, from: uid(1, 2, 3))", "distances(~link, from: uid(1, 2, 3), weight: w)", "distances(~other, from: uid(4, 5))",
		"distances(link, from: uid(1, 2, 3), depth: 2, directed: false)", "betweenness(link, other, samples: 20)",
	}
}

// startNetwork prepares a database for the graphs of algorithms.
func startNetwork(t *testing.T, d *embedded.Database) *server {
	t.Helper()
	if _, err := d.Lease(t.Context(), networkUIDs); err != nil {
		t.Fatal(err)
	}
	s := &server{t: t, d: d, sender: access.System(0)}
	if err := d.Executor().Alter(t.Context(), s.sender, &api.Operation{Schema: networkSchema}); err != nil {
		t.Fatal(err)
	}
	return s
}

// randomNetwork returns the N-Quads of a graph. A node is secret if its uid is divisible by 5.
func randomNetwork(rnd *rand.Rand, nodes int) (quads []string) {
	for u := 1; u <= nodes; u++ {
		if u%7 > 0 || u%5 == 0 {
			quads = append(quads, fmt.Sprintf(`<%d> <dgraph.type> "Member" .`, u), fmt.Sprintf(`<%d> <secret> "%t" .`, u, u%5 == 0))
		}
		for _, predicate := range []string{"link", "link", "other"} {
			if rnd.IntN(8) > 0 {
				quads = append(quads, fmt.Sprintf("<%d> <%s> <%d> (w=%.3f) .", u, predicate, 1+(u+rnd.IntN(40))%nodes, rnd.Float64()))
			}
		}
	}
	return quads
}

func setQuads(quads []string) *api.Mutation {
	return &api.Mutation{SetNquads: []byte(strings.Join(quads, "\n"))}
}

// scores returns the response to each of the calls.
func (s *server) scores(identity access.Identity, calls []string) (list []response) {
	for _, call := range calls {
		r := &api.Request{Query: "{ q(func: " + call + ") { uid score() } }", StartTs: s.startTs, ReadOnly: s.startTs == 0}
		list = append(list, s.responseTo(identity, r))
	}
	return list
}

// expectScores checks that the results of algorithmCalls are equal and not empty.
func expectScores(t *testing.T, situation string, got, want []response) {
	t.Helper()
	for i, call := range algorithmCalls() {
		if got[i].json != want[i].json || !strings.Contains(got[i].json, `"score"`) {
			t.Errorf("%s %s:\ngot  %.300s\nwant %.300s", call, situation, got[i].json, want[i].json)
		}
	}
}

// Algorithms have the same results, bit for bit, wherever the edges are: pending or committed, in one process, in other groups, or in the
// parts of a split predicate. The graph needs several chunks.
func TestAlgorithmsInLayouts(t *testing.T) {
	quads := setQuads(randomNetwork(seed.Rand(t), 1300))
	one := startNetwork(t, embedded.ForTest(t))
	one.change(true, quads)
	want := one.scores(one.sender, algorithmCalls())

	g := embedded.GroupsForTest(t, alpha.Config{}, 3, nil)
	s := startNetwork(t, g.Database)
	place := func(link, other uint32) {
		g.Place(t, func(p string) uint32 { return map[string]uint32{"link": link, "other": other}[p] })
	}
	place(2, 3)
	s.change(false, quads)
	expectScores(t, "before the commit", s.scores(s.sender, algorithmCalls()), want)
	s.change(true, &api.Mutation{SetNquads: []byte(`<1> <rank> "0" .`)})
	expectScores(t, "in several groups", s.scores(s.sender, algorithmCalls()), want)
	_, err := s.d.Executor().Execute(t.Context(), s.sender, &api.Request{Query: `{ q(func: pagerank(link, other)) { uid } }`},
		txn.Options{Limits: txn.QueryLimits{Edges: 100}})
	if !strings.Contains(fmt.Sprint(err), "raise --limit-query-edges") {
		t.Errorf("above the limit of edges: %v", err)
	}

	split := &pb.MoveStep{Predicate: "link", Kind: pb.MoveKind_MOVE_BEGIN, To: 3, SplitAt: 500}
	await.Until(t, "the predicate is split", func() bool {
		_, _ = g.Zero().Move(t.Context(), split) // refused while a move is in progress
		state, err := g.Zero().State(t.Context())
		return err == nil && slices.ContainsFunc(state.Tablets, func(x *pb.Tablet) bool {
			return x.Predicate != "link" && strings.HasPrefix(x.Predicate, "link") && x.Group == 3
		})
	})
	expectScores(t, "with a split predicate", s.scores(s.sender, algorithmCalls()), want)
}

// A user with rules for graph nodes gets the scores of a graph without the hidden ones, with the same metrics.
func TestAlgorithmsUnderRules(t *testing.T) {
	const nodes = 120
	s, quads := startNetwork(t, embedded.ForTestWith(t, withAccess(t))), randomNetwork(seed.Rand(t), nodes)
	s.change(true, setQuads(quads))
	reader := s.addReader()
	rule := &pb.NodeRule{Group: "readers", Type: "Member", Filter: "eq(secret, false)"}
	if err := s.d.ChangeAccess(t.Context(), &pb.AccessChange{SetNodeRule: rule}); err != nil {
		t.Fatal(err)
	}
	got := s.scores(reader, algorithmCalls())
	if all := s.scores(s.sender, algorithmCalls()); all[0].json == got[0].json {
		t.Fatal("the rule hides nothing")
	}
	hidden := slices.DeleteFunc(quads, func(quad string) bool {
		for u := 5; u <= nodes; u += 5 {
			if strings.Contains(quad, fmt.Sprintf("<%d>", u)) {
				return false
			}
		}
		return true
	})
	s.change(true, &api.Mutation{DelNquads: setQuads(hidden).SetNquads})
	expectScores(t, "under rules", got, s.scores(s.sender, algorithmCalls()))
	if again := s.scores(reader, algorithmCalls()); !slices.Equal(got, again) {
		t.Error("the metrics depend on hidden graph nodes")
	}
}

// The variables of a rule can use an algorithm, with the groups of the user in its option nodes.
func TestAlgorithmInRule(t *testing.T) {
	s := startNetwork(t, embedded.ForTestWith(t, withAccess(t)))
	if err := s.d.Executor().Alter(t.Context(), s.sender, &api.Operation{Schema: "team: string @index(exact) ."}); err != nil {
		t.Fatal(err)
	}
	s.change(true, setQuads([]string{
		`<1> <link> <2> .`, `<2> <link> <3> .`, `<1> <team> "readers" .`, `<2> <team> "others" .`, `<3> <team> "strangers" .`,
		`<2> <dgraph.type> "Member" .`, `<3> <dgraph.type> "Member" .`,
	}))
	reader := s.addReader()
	if err := s.d.ChangeAccess(t.Context(), &pb.AccessChange{SetNodeRule: &pb.NodeRule{
		Group: "readers", Type: "Member", Filter: "uid(v)", Variables: "v as var(func: distances(link, from: 1, nodes: eq(team, $groups)))",
	}}); err != nil {
		t.Fatal(err)
	}
	if got := s.responseTo(reader, &api.Request{Query: `{ q(func: type(Member)) { uid } }`}).json; got != `{"q":[{"uid":"0x2"}]}` {
		t.Errorf("got %s, want only 0x2", got)
	}
}

// A predicate that a user may not read has no edges, and a permission for reverse edges suffices for them.
func TestAlgorithmsUnderPermissions(t *testing.T) {
	s := startNetwork(t, embedded.ForTestWith(t, withAccess(t)))
	s.change(true, setQuads(randomNetwork(seed.Rand(t), 60)), &api.Mutation{SetNquads: []byte(`_:u <dgraph.xid> "reader" .
		_:u <dgraph.password> "password" .
		_:u <dgraph.user.group> _:g .
		_:g <dgraph.xid> "readers" .
		_:g <dgraph.acl.rule> _:r .
		_:r <dgraph.rule.predicate> "~link" .
		_:r <dgraph.rule.permission> "4" .`)})
	reader := s.login("reader")
	got := s.scores(reader, []string{"pagerank(~link, other, link)", "distances(~link, other, from: 9, directed: false, depth: 3)"})
	want := s.scores(s.sender, []string{"pagerank(~link)", "distances(link, from: 9, directed: false, depth: 3)"})
	for i := range want {
		if got[i].json != want[i].json {
			t.Errorf("got  %s\nwant %s", got[i].json, want[i].json)
		}
	}
	forbidden := []string{"pagerank(other)", "pagerank(missing)", "louvain(link, nodes: type(Member))", "pagerank(secret)"}
	for i, r := range s.scores(reader, forbidden) {
		if r.json != "{}" {
			t.Errorf("%s: got %s, want no block", forbidden[i], r.json)
		}
	}
}

// An upsert stores the scores.
func TestStoredScores(t *testing.T) {
	s := startNetwork(t, embedded.ForTest(t))
	s.change(true, setQuads(randomNetwork(seed.Rand(t), 60)))
	if _, err := s.d.Executor().Execute(t.Context(), s.sender, &api.Request{
		Query:     `{ var(func: pagerank(link)) { r as score() } var(func: louvain(link)) { p as score() } }`,
		Mutations: []*api.Mutation{setQuads([]string{"uid(r) <rank> val(r) .", "uid(p) <part> val(p) ."})}, CommitNow: true,
	}, txn.Options{}); err != nil {
		t.Fatal(err)
	}
	for stored, computed := range map[string]string{
		`{ q(func: has(rank), orderdesc: rank) { uid score: rank } }`: `{ q(func: pagerank(link)) { uid score() } }`,
		`{ q(func: has(part)) @groupby(score: part) { count(uid) } }`: `{ q(func: louvain(link)) @groupby(score()) { count(uid) } }`,
	} {
		got, want := s.responseTo(s.sender, &api.Request{Query: stored}), s.responseTo(s.sender, &api.Request{Query: computed})
		if got.json != want.json || !strings.Contains(got.json, `"score"`) {
			t.Errorf("stored   %s\ncomputed %s", got.json, want.json)
		}
	}
}
