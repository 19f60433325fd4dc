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
	"dragg/protos/pb"
)

// Rules for graph nodes have the same effect for a user as a smaller database. For random graphs and rules, the test runs
// random queries as the user. Then it deletes the hidden graph nodes and runs the queries again. Now a superuser must receive
// the same responses and errors, and the user must also receive the same metrics. The evaluator determines the hidden graph nodes.
func TestRulesHideNodes(t *testing.T) {
	inLayouts(t, withAccess(t), max(*graphs/4, 1), rulesHideNodes)
}

func rulesHideNodes(t *testing.T, s *server, graphs uint64) {
	total, shown, hidden := 0, 0, 0
	for i := range graphs {
		rnd := rand.New(rand.NewPCG(seed.Of(t)+i, 8))
		m := &generator{rnd: rnd, g: randomGraph(rnd)}
		s.load(m.g)
		reader := s.addReader()
		rules := m.nodeRules()
		s.setNodeRules(rules)
		ruleText := ""
		for _, r := range rules {
			ruleText += r.String() + "\n"
		}
		var requests []*api.Request
		var want []response
		for j := range *queries {
			r := &api.Request{ReadOnly: true}
			if r.Query, r.Vars = randomQuery(rnd, m.g).request(); j%8 == 0 {
				r.Query, r.Vars = m.route().text(), nil
			}
			requests, want = append(requests, r), append(want, s.responseTo(reader, r))
		}
		rest := visibleTo(m.g, rules)
		total, shown, hidden = total+len(requests), shown+len(rest.nodes), hidden+len(m.g.nodes)-len(rest.nodes)
		s.load(rest)
		again := s.addReader()
		for j := range rules {
			rules[j].filter = &cond{op: "uid", uids: m.g.nodes}
		}
		s.setNodeRules(rules)
		for j, r := range requests {
			all, own := s.responseTo(access.System(0), r), s.responseTo(again, r)
			if all.json != want[j].json || own != want[j] {
				t.Fatalf("seed %d, query %d, with the rules\n%son\n%s%s%v\nvisible are %v\nuser       %s\nsuperuser  %s\nuser again %s",
					seed.Of(t)+i, j, ruleText, m.g.quads(), r.Query, r.Vars, rest.nodes, want[j], all, own)
			}
		}
	}
	t.Logf("%d queries on graphs with %d visible and %d hidden nodes", total, shown, hidden)
}

// typeRule is a rule for the graph nodes of a type.
type typeRule struct {
	group, typ string
	filter     *cond
}

func (r typeRule) String() string { return r.group + " " + r.typ + ": " + r.filter.text() }

// nodeRules generates rules. Some belong to a group without the user.
func (m *generator) nodeRules() (rules []typeRule) {
	for _, t := range nodeTypes() {
		for _, group := range []string{"readers", "others", "strangers"} {
			if m.chance(45) {
				rules = append(rules, typeRule{group, t.name, m.condition(2)})
			}
		}
	}
	return rules
}

// setNodeRules replaces all rules for graph nodes.
func (s *server) setNodeRules(rules []typeRule) {
	s.t.Helper()
	change := func(c *pb.AccessChange) {
		if err := s.d.ChangeAccess(s.t.Context(), c); err != nil {
			s.t.Fatal(err)
		}
	}
	for _, t := range nodeTypes() {
		for _, group := range []string{"readers", "others", "strangers"} {
			change(&pb.AccessChange{RemoveNodeRule: &pb.NodeRule{Group: group, Type: t.name}})
		}
	}
	for _, r := range rules {
		change(&pb.AccessChange{SetNodeRule: &pb.NodeRule{Group: r.group, Type: r.typ, Filter: r.filter.text()}})
	}
}

// visibleTo returns the part of a graph that the members of the groups readers and others see.
func visibleTo(g *triples, rules []typeRule) *triples {
	e := newEvaluator(g, &query{})
	hidden := map[string]bool{}
	for _, u := range g.nodes {
		for _, typ := range g.values[typeOf][u] {
			closed, seen := false, false
			for _, r := range rules {
				if r.typ == typ {
					closed, seen = true, seen || r.group != "strangers" && e.holds(r.filter, u)
				}
			}
			if closed && !seen {
				hidden["<"+u.String()+">"] = true
			}
		}
	}
	rest := newTriples(slices.DeleteFunc(slices.Clone(g.nodes), func(u uid) bool { return hidden["<"+u.String()+">"] }))
	g.each(func(line string, add func(*triples)) {
		if f := strings.Fields(line); !hidden[f[0]] && !hidden[f[2]] {
			add(rest)
		}
	})
	return rest
}

// addReader creates a user who may read all predicates, and returns its login.
func (s *server) addReader() access.Identity {
	s.t.Helper()
	s.change(true, &api.Mutation{SetNquads: []byte(`_:u <dgraph.xid> "reader" .
		_:u <dgraph.password> "password" .
		_:u <dgraph.user.group> _:g .
		_:g <dgraph.xid> "readers" .
		_:g <dgraph.acl.rule> _:r .
		_:r <dgraph.rule.predicate> "dgraph.all" .
		_:r <dgraph.rule.permission> "4" .
		_:u <dgraph.user.group> _:h .
		_:h <dgraph.xid> "others" .`)})
	return s.login("reader")
}

// response is everything that a user learns from a request.
type response struct{ json, metrics string }

func (s *server) responseTo(identity access.Identity, r *api.Request) response {
	resp, err := s.d.Executor().Execute(context.Background(), identity, r, txn.Options{})
	if err != nil {
		return response{json: "error: " + err.Error()}
	}
	return response{string(resp.Json), fmt.Sprint(resp.Metrics.GetNumUids(), resp.Hdrs)}
}
