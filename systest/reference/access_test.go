package reference

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/internal/seed"
	"dragg/systest/embedded"
)

// The responses to a user do not depend on data that the user may not read. For random graphs and permissions, the test runs
// random queries, replaces or drops everything that is hidden, and runs the queries again. Results, errors and metrics are equal.
func TestHiddenDataHasNoEffect(t *testing.T) {
	cfg := withAccess(t)
	s := prepare(t, embedded.ForTestWith(t, cfg), cfg)
	total := 0
	for i := range uint64(max(*graphs/4, 1)) {
		rnd := rand.New(rand.NewPCG(seed.Of(t)+i, 7))
		g, other := randomGraph(rnd), randomGraph(rnd)
		s.load(g)
		var hidden []string
		rules := ""
		for _, p := range append(predicates(), predicate{name: typeOf}) {
			if rnd.IntN(3) == 0 {
				hidden = append(hidden, p.name)
				continue
			}
			rules += fmt.Sprintf("_:%s <dgraph.rule.predicate> %q .\n_:%s <dgraph.rule.permission> \"4\" .\n_:g <dgraph.acl.rule> _:%s .\n",
				strings.ReplaceAll(p.name, ".", "_"), p.name, strings.ReplaceAll(p.name, ".", "_"), strings.ReplaceAll(p.name, ".", "_"))
		}
		s.change(true, &api.Mutation{SetNquads: []byte(`_:u <dgraph.xid> "reader" .
			_:u <dgraph.password> "password" .
			_:u <dgraph.user.group> _:g .
			_:g <dgraph.xid> "readers" .
			` + rules)})
		reader := s.login("reader")
		var list []*query
		var want []string
		for range *queries {
			q := randomQuery(rnd, g)
			list, want = append(list, q), append(want, s.answerTo(reader, q))
		}
		check := func(change string) {
			t.Helper()
			for j, q := range list {
				if got := s.answerTo(reader, q); got != want[j] {
					text, vars := q.request()
					t.Fatalf("seed %d, query %d: the response changed when data in %v were %s\n%s%v\nbefore %s\nafter  %s",
						seed.Of(t)+i, j, hidden, change, text, vars, want[j], got)
				}
			}
		}
		s.change(true, &api.Mutation{DelNquads: []byte(deletionOf(g, hidden)), SetNquads: []byte(linesOf(other, hidden))})
		check("replaced")
		for _, p := range hidden {
			if p == typeOf {
				continue
			}
			if err := s.d.Executor().Alter(t.Context(), access.System(0), &api.Operation{DropOp: api.Operation_ATTR, DropValue: p}); err != nil {
				t.Fatal(err)
			}
		}
		check("dropped")
		if err := s.d.Executor().Alter(t.Context(), access.System(0), &api.Operation{Schema: schema()}); err != nil {
			t.Fatal(err)
		}
		total += len(list)
	}
	t.Logf("%d queries", total)
}

func (s *server) login(user string) access.Identity {
	s.t.Helper()
	tokens, err := s.d.Executor().Login(context.Background(), access.Credentials{User: user, Password: "password"})
	if err != nil {
		s.t.Fatal(err)
	}
	return access.Client(tokens.Access)
}

// answerTo returns everything that a user learns from a query.
func (s *server) answerTo(identity access.Identity, q *query) string {
	text, vars := q.request()
	resp, err := s.d.Executor().Execute(context.Background(), identity, &api.Request{Query: text, Vars: vars, ReadOnly: true}, txn.Options{})
	if err != nil {
		return "error: " + err.Error()
	}
	return fmt.Sprintf("%s %v %v", resp.Json, resp.Metrics.GetNumUids(), resp.Hdrs)
}

// linesOf returns the N-Quads of some predicates. It omits types, because every user can find them with type functions.
func linesOf(g *triples, names []string) string {
	return strings.Join(slices.DeleteFunc(g.lines(), func(line string) bool {
		name, _, _ := strings.Cut(strings.SplitN(line, "<", 3)[2], ">")
		return name == typeOf || !slices.Contains(names, name)
	}), "\n")
}

// deletionOf returns N-Quads that delete some predicates of all graph nodes.
func deletionOf(g *triples, names []string) string {
	var b strings.Builder
	for _, u := range g.nodes {
		for _, name := range names {
			if name != typeOf {
				fmt.Fprintf(&b, "<%s> <%s> * .\n", u, name)
			}
		}
	}
	return b.String()
}
