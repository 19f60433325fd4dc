package reference

import (
	stdjson "encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/internal/await"
	"dragg/protos/pb"
	"dragg/query/plan"
	"dragg/systest/embedded"
)

const peopleSchema = `
login: string @index(exact) .
kind: int .
city: int @index(int) .
rank: int @index(int) .
level: int @index(int) .
vip: bool .
tier: uid @reverse .
tier.name: string .
member: [uid] .`

// Numbers of people before and after the graph grows. Both are above the pieces that the pages need.
const fewPeople, manyPeople = 2600, 7800

// addPeople adds the people with the uids from first to last. Graph nodes 1 and 2 are tiers, and 3 and 4 have all people as members.
func (s *server) addPeople(first, last int) {
	var b strings.Builder
	b.WriteString("<1> <tier.name> \"free\" .\n<2> <tier.name> \"paid\" .\n")
	for u := first; u <= last; u++ {
		fmt.Fprintf(&b, "<%[1]d> <dgraph.type> \"Person\" .\n<%[1]d> <login> \"u%[1]d\" .\n<%[1]d> <kind> \"%[2]d\" .\n"+
			"<%[1]d> <city> \"%[3]d\" .\n<%[1]d> <rank> \"%[4]d\" .\n<3> <member> <%[1]d> (w=%[2]d) .\n<4> <member> <%[1]d> .\n",
			u, u%3, u%97, u*7919%100_003)
		fmt.Fprintf(&b, "<%d> <level> \"%d\" .\n", u, u%2)
		if u%2 == 0 {
			fmt.Fprintf(&b, "<%d> <tier> <%d> .\n", u, 1+u/2%2)
		}
		if u%500 == 0 && u < fewPeople {
			fmt.Fprintf(&b, "<%[1]d> <vip> \"true\" .\n", u)
		}
	}
	s.change(true, &api.Mutation{SetNquads: []byte(b.String())})
}

// pageQueries returns queries in which PAGE stands for the arguments first and offset of the list x.
func pageQueries() []string {
	const paid = `login tier @filter(eq(tier.name, "paid")) { tier.name }`
	return []string{
		`{ x(func: type(Person), PAGE) @filter(eq(kind, 1)) { login } }`,
		`{ x(func: has(login), PAGE, after: 0x400) @filter(not eq(kind, 1)) { login } }`,
		`{ x(func: ge(rank, 10), PAGE) @filter(eq(kind, 1)) { login } }`,
		`{ x(func: ge(city, 1), PAGE) @filter(eq(kind, 1) and not has(tier) and not lt(rank, 85000)) { login } }`,
		`{ x(func: has(login), PAGE) @filter(eq(city, 5)) { login } }`,
		`{ x(func: type(Person), PAGE) @filter(eq(login, "u2000") or eq(login, "u2100") or uid(0x900)) { login } }`,
		`{ x(func: type(Person), PAGE) @filter(has(vip)) { login } }`,
		`{ x(func: type(Person), PAGE) @filter(between(rank, 0, 50) and lt(kind, 3)) { login } }`,
		`{ x(func: has(login), PAGE) @filter(uid_in(tier, 0x5)) { login } }`,
		`{ x(func: has(login), PAGE) @cascade { ` + paid + ` } }`,
		`{ v as x(func: type(Person), PAGE) @cascade(tier) { login tier { uid } } y(func: uid(v), first: 1) { uid } }`,
		`{ x(func: type(Person), orderdesc: rank, PAGE) { login } }`,
		`{ x(func: type(Person), orderasc: rank, PAGE) @filter(eq(kind, 1) and gt(rank, 50000)) { login } }`,
		`{ x(func: has(rank), orderasc: rank, orderdesc: kind, PAGE) @cascade { ` + paid + ` } }`,
		`{ x(func: type(Person), orderasc: rank, PAGE) @filter(eq(login, ["u2000", "u2100", "u2200"])) { login } }`,
		`{ x(func: has(rank), orderasc: rank, orderasc: login, PAGE) @filter(gt(rank, 50000) or eq(rank, 50000) and gt(login, "u")) { login } }`,
		`{ q(func: uid(3)) { x: member(PAGE) @filter(eq(kind, 1)) @facets(w) { login } } }`,
		`{ q(func: uid(3, 4)) { x: member(PAGE) @filter(eq(city, 5)) { login } } }`,
		`{ q(func: uid(3)) { x: member(PAGE) @cascade { ` + paid + ` } } }`,
		`{ q(func: uid(3, 4)) { x: member(orderdesc: rank, PAGE) @filter(eq(kind, 1)) { login } } }`,
	}
}

// listsOfPage returns the lists x of a response, and the number of posting lists and of rows that the query has read.
func (s *server) listsOfPage(sender access.Identity, text string, limits txn.QueryLimits) (lists [][]stdjson.RawMessage, cost int) {
	s.t.Helper()
	resp, err := s.d.Executor().Execute(s.t.Context(), sender, &api.Request{Query: text, ReadOnly: true}, txn.Options{Profile: true, Limits: limits})
	if err != nil {
		s.t.Fatalf("%s: %v", text, err)
	}
	type list struct{ X []stdjson.RawMessage }
	var data struct {
		list
		Q []list
	}
	var steps []*plan.Step
	if stdjson.Unmarshal(resp.Json, &data) != nil || stdjson.Unmarshal(txn.PlanHeader(resp, txn.ProfileWord), &steps) != nil {
		s.t.Fatalf("%s: cannot decode %v", text, resp)
	}
	for ; len(steps) > 0; steps = append(steps[1:], steps[0].Steps...) {
		if c := steps[0].Cost; c != nil {
			cost += c.Lists + c.Rows
		}
	}
	for _, l := range append(data.Q, data.list) {
		lists = append(lists, l.X)
	}
	return lists, cost
}

// costsOfPages returns the cost of each of pageQueries. With checks, it compares the pages with the lists of queries that need everything.
func (s *server) costsOfPages(sender access.Identity, limits txn.QueryLimits, checks bool) (costs []int) {
	s.t.Helper()
	for _, text := range pageQueries() {
		got, cost := s.listsOfPage(sender, strings.Replace(text, "PAGE", "first: 5, offset: 1", 1), limits)
		if costs = append(costs, cost); !checks {
			continue
		}
		all, _ := s.listsOfPage(sender, strings.Replace(text, "PAGE", "first: 100000000", 1), txn.QueryLimits{})
		for i, list := range all {
			if want := list[min(1, len(list)):min(6, len(list))]; len(got) != len(all) || fmt.Sprintf("%s", got[i]) != fmt.Sprintf("%s", want) {
				s.t.Errorf("%s\ngot  %s\nwant %s", text, got, want)
			}
		}
	}
	return costs
}

func startPeople(t *testing.T, d *embedded.Database) *server {
	if _, err := d.Lease(t.Context(), 1000); err != nil {
		t.Fatal(err)
	}
	if err := d.Executor().Alter(t.Context(), access.System(0), &api.Operation{Schema: peopleSchema}); err != nil {
		t.Fatal(err)
	}
	return &server{t: t, d: d, sender: access.System(0)}
}

// A first page costs about the same after the graph has tripled, in several groups and with split predicates.
func TestCostFollowsPage(t *testing.T) {
	g := embedded.GroupsForTest(t, alpha.Config{}, 2, nil)
	s := startPeople(t, g.Database)
	g.Place(t, func(predicate string) uint32 {
		return map[string]uint32{"kind": 2, "tier": 2, "rank": 1, "login": 1, "member": 1}[predicate]
	})
	for _, name := range []string{"rank", "login"} {
		await.Until(t, "the predicate is split", func() bool {
			_, _ = g.Zero().Move(t.Context(), &pb.MoveStep{Predicate: name, Kind: pb.MoveKind_MOVE_BEGIN, To: 2, SplitAt: 1100}) // refused later
			state, err := g.Zero().State(t.Context())
			return err == nil && slices.ContainsFunc(state.Tablets, func(x *pb.Tablet) bool { return strings.HasPrefix(x.Predicate, name+"@") })
		})
	}
	s.addPeople(10, fewPeople)
	before := s.costsOfPages(s.sender, txn.QueryLimits{}, true)
	s.addPeople(fewPeople+1, manyPeople)
	for i, cost := range s.costsOfPages(s.sender, txn.QueryLimits{}, false) {
		if cost > before[i]*5/4+10 {
			t.Errorf("%s reads %d lists and rows of %d people, but %d of %d", pageQueries()[i], before[i], fewPeople, cost, manyPeople)
		}
	}
	s.checkCostOfCursors()
	if _, cost := s.listsOfPage(s.sender, `{ x(func: has(login)) @filter(eq(login, "u7000")) { login } }`, txn.QueryLimits{}); cost > manyPeople/2 {
		t.Errorf("a selective filter without a page reads %d lists and rows", cost)
	}
}

// checkCostOfCursors checks that the thousandth page of an order costs about as much as the second.
func (s *server) checkCostOfCursors() {
	for _, text := range []string{
		`{ x(func: has(rank), orderasc: rank, PAGE) { cursor() } }`,
		`{ x(func: type(Person), orderdesc: rank, orderasc: login, PAGE) @filter(has(kind)) { cursor() } }`,
		`{ x(func: lt(rank, 99000), orderasc: rank, PAGE) { cursor() } }`,
		`{ x(func: type(Person), orderasc: city, PAGE) { cursor() } }`,
		`{ x(func: type(Person), orderasc: level, PAGE) { cursor() } }`,
		`{ q(func: uid(3)) { x: member(orderdesc: rank, PAGE) { cursor() } } }`,
	} {
		costAfter := func(offset int) int {
			last, _ := s.listsOfPage(s.sender, strings.Replace(text, "PAGE", fmt.Sprint("first: 1, offset: ", offset), 1), txn.QueryLimits{})
			var node struct{ Cursor string }
			if err := stdjson.Unmarshal(last[0][0], &node); err != nil {
				s.t.Fatal(err)
			}
			_, cost := s.listsOfPage(s.sender, strings.Replace(text, "PAGE", fmt.Sprintf("first: 5, after: %q", node.Cursor), 1), txn.QueryLimits{})
			return cost
		}
		if second, late := costAfter(4), costAfter(4999); late > second*3/2 {
			s.t.Errorf("%s reads %d lists and rows for the second page, but %d for the thousandth", text, second, late)
		}
	}
}

// Rules for graph nodes do not make a page read whole lists. The statistics omit their work, so the test sets a limit of edges.
func TestPagesUnderRules(t *testing.T) {
	s := startPeople(t, embedded.ForTestWith(t, withAccess(t)))
	s.addPeople(10, fewPeople)
	reader := s.addReader()
	rule := &pb.NodeRule{Group: "readers", Type: "Person", Filter: "ge(city, 4) and lt(city, 70)"}
	if err := s.d.ChangeAccess(t.Context(), &pb.AccessChange{SetNodeRule: rule}); err != nil {
		t.Fatal(err)
	}
	s.costsOfPages(reader, txn.QueryLimits{}, true)
	for _, filter := range []string{"", "@filter(eq(kind, 1))"} {
		s.listsOfPage(reader, `{ q(func: uid(3)) { x: member(first: 5) `+filter+` { login } } }`, txn.QueryLimits{Edges: 500})
	}
}
