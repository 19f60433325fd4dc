package reference

import (
	stdjson "encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/await"
	"dragg/internal/seed"
	"dragg/protos/pb"
	"dragg/systest/embedded"
)

const clubSchema = `
born: datetime @index(year) .
age: int @index(int) .
score: float @index(float) .
serial: int @index(int) .
city: int @index(int) .
kind: int .
motto: string @index(term) .
club: [uid] @reverse .
staff: [uid] .
likes: [uid] @reverse @count .
tags: [int] @count .`

// The graph nodes up to clubs have long lists of people. They are more than those that get a selection of their own.
const clubs, firstPerson, lastPerson = 19, 100, 2600

// clubPeople returns random N-Quads of the people with the given uids. Each lacks some values.
func clubPeople(rnd *rand.Rand, first, last, step int) *api.Mutation {
	var b strings.Builder
	for u := first; u <= last; u += step {
		add := func(percent int, format string, args ...any) {
			if rnd.IntN(100) < percent {
				fmt.Fprintf(&b, "<%d> "+format+" .\n", append([]any{u}, args...)...)
			}
		}
		add(100, `<dgraph.type> "Person"`)
		add(95, `<born> "%d-0%d-01"`, 1950+rnd.IntN(12), 1+rnd.IntN(9))
		add(95, `<age> "%d"`, rnd.IntN(12))
		add(60, `<score> "%d.%d"`, rnd.IntN(30), rnd.IntN(9))
		add(95, `<serial> "%d"`, rnd.IntN(1<<20))
		add(100, `<city> "%d"`, rnd.IntN(97))
		add(95, `<kind> "%d"`, rnd.IntN(3))
		add(90, `<motto> "carpe %s"`, []string{"diem", "diem", "noctem"}[rnd.IntN(3)])
		for club := 1; club <= clubs; club++ {
			add(45, `<club> <%d> (w=%d)`, club, rnd.IntN(4))
		}
		for range 4 {
			add(30, `<likes> <%d>`, firstPerson+rnd.IntN(1+rnd.IntN(lastPerson-firstPerson)))
			add(30, `<tags> "%d"`, rnd.IntN(9))
		}
		if rnd.IntN(4) > 0 {
			fmt.Fprintf(&b, "<1> <staff> <%d> .\n", u)
		}
	}
	return &api.Mutation{SetNquads: []byte(b.String())}
}

func startClubs(t *testing.T, d *embedded.Database) *server {
	if _, err := d.Lease(t.Context(), 10_000); err != nil {
		t.Fatal(err)
	}
	if err := d.Executor().Alter(t.Context(), access.System(0), &api.Operation{Schema: clubSchema}); err != nil {
		t.Fatal(err)
	}
	return &server{t: t, d: d, sender: access.System(0)}
}

const allClubs = "uid(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20)"

func oneOf(rnd *rand.Rand, choices ...string) string { return choices[rnd.IntN(len(choices))] }

// randomOrder returns a query in which PAGE stands for the page of the ordered list x.
func randomOrder(rnd *rand.Rand) string {
	direction := oneOf(rnd, "orderasc: ", "orderdesc: ")
	filter := oneOf(rnd, "", "", "", "@filter(eq(kind, 1))", "@filter(eq(city, 5))", `@filter(ge(born, "1955-04-01"))`,
		`@filter(between(score, 3.3, 20.4) and not eq(kind, 0))`, "@filter(not has(age))")
	root := oneOf(rnd, "type(Person)", "type(Person)", "has(kind)", "has(likes)", `allofterms(motto, "diem carpe")`, "ge(age, 2)")
	if rnd.IntN(3) == 0 {
		field := oneOf(rnd, "count(~likes)", "count(~likes)", "count(likes)", "count(tags)", "born", "age", "score", "serial")
		root = oneOf(rnd, root, root, "uid(staff)", "ge(count(likes), 1)")
		return fmt.Sprintf(`{ var(func: uid(1)) { staff as staff } unused(func: uid(staff), first: 1) { uid }
			var(func: %s) %s { n as %s k as kind } x(func: uid(n), %sval(n), PAGE) { uid val(n) val(k) } }`,
			root, filter, field, oneOf(rnd, direction, "orderdesc: "))
	}
	order := direction + oneOf(rnd, "born", "born", "age", "score", "serial") + oneOf(rnd, "", "", ", orderdesc: kind")
	body := filter + oneOf(rnd, "", "", "", " @cascade(score)") + " { uid score cursor() }"
	if rnd.IntN(4) == 0 {
		return fmt.Sprintf(`{ x(func: %s, %s, PAGE) %s }`, root, order, body)
	}
	parents := oneOf(rnd, "uid(1)", "uid(1, 2, 20)", allClubs)
	edge := oneOf(rnd, "~club(%s, PAGE)", "~club(%s, PAGE)", "~club(%s, PAGE) @facets(ge(w, 1)) @facets(w)", "staff(%s, PAGE)")
	return fmt.Sprintf(`{ q(func: %s) { uid x: %s %s } }`, parents, fmt.Sprintf(edge, order), body)
}

// listsOf returns the lists x of a response.
func (s *server) listsOf(text, page string) (lists [][]stdjson.RawMessage) {
	s.t.Helper()
	type list struct{ X []stdjson.RawMessage }
	var data struct {
		list
		Q []list
	}
	req := &api.Request{Query: strings.Replace(text, "PAGE", page, 1), StartTs: s.startTs, ReadOnly: s.startTs == 0}
	resp, err := s.d.Executor().Execute(s.t.Context(), s.sender, req, txn.Options{})
	if err == nil {
		err = stdjson.Unmarshal(resp.Json, &data)
	}
	if err != nil {
		s.t.Fatalf("%s: %v", req.Query, err)
	}
	for _, l := range append(data.Q, data.list) {
		lists = append(lists, l.X)
	}
	return lists
}

// checkOrders compares random pages with the complete lists, for which no index is used.
func (s *server) checkOrders(rnd *rand.Rand, n int) {
	s.t.Helper()
	for range seed.Rounds(n, 30*n) {
		text, after := randomOrder(rnd), ""
		if first := s.listsOf(text, fmt.Sprint("first: 1, offset: ", rnd.IntN(1+rnd.IntN(1200))))[0]; len(first) > 0 && rnd.IntN(3) == 0 {
			var node struct{ Cursor string }
			if stdjson.Unmarshal(first[0], &node) == nil && node.Cursor != "" {
				after = fmt.Sprintf(", after: %q", node.Cursor)
			}
		}
		size, offset := 1+rnd.IntN(1+rnd.IntN(100)), rnd.IntN(2)*rnd.IntN(20)
		page := fmt.Sprintf("first: %d, offset: %d%s", size, offset, after)
		got := s.listsOf(text, page)
		for i, all := range s.listsOf(text, "first: 100000000"+after) {
			if want := all[min(offset, len(all)):min(offset+size, len(all))]; fmt.Sprintf("%s", got[i]) != fmt.Sprintf("%s", want) {
				s.t.Fatalf("%s\nwith %s, list %d\ngot  %s\nwant %s", text, page, i, got[i], want)
			}
		}
	}
}

// Pages and rankings that come from an index equal the beginnings of the complete lists: in several groups, with pending changes, and with
// split predicates.
func TestOrdersAgreeWithCompleteLists(t *testing.T) {
	rnd, g := seed.Rand(t), embedded.GroupsForTest(t, alpha.Config{}, 2, nil)
	s := startClubs(t, g.Database)
	g.Place(t, func(predicate string) uint32 {
		return map[string]uint32{"born": 2, "likes": 2, "staff": 2, "club": 1, "score": 1, "tags": 1}[predicate]
	})
	s.change(true, clubPeople(rnd, firstPerson, lastPerson, 1))
	s.checkCostOfOrders()
	s.checkOrders(rnd, 40)
	s.change(false, clubPeople(rnd, firstPerson, lastPerson, 25))
	s.checkOrders(rnd, 15)
	s.forget()
	for name, to := range map[string]uint32{"born": 1, "likes": 1} {
		await.Until(t, "the predicate is split", func() bool {
			_, _ = g.Zero().Move(t.Context(), &pb.MoveStep{Predicate: name, Kind: pb.MoveKind_MOVE_BEGIN, To: to, SplitAt: 500}) // refused later
			state, err := g.Zero().State(t.Context())
			return err == nil && slices.ContainsFunc(state.Tablets, func(x *pb.Tablet) bool { return strings.HasPrefix(x.Predicate, name+"@") })
		})
	}
	s.checkOrders(rnd, 15)
}

// checkCostOfOrders checks that pages and rankings read the values or edges of less than a fifth of the people.
func (s *server) checkCostOfOrders() {
	for _, text := range []string{
		`{ q(func: uid(1)) { x: ~club(orderasc: born, first: 5) { uid } } }`,
		`{ q(func: uid(1)) { x: ~club(orderdesc: born, first: 5) @filter(eq(kind, 1)) { uid } } }`,
		`{ q(func: ` + allClubs + `) { x: ~club(orderasc: born, first: 5) { uid } } }`,
		`{ q(func: ` + allClubs + `) { x: ~club(orderdesc: serial, first: 5) { uid } } }`,
		`{ var(func: type(Person)) { n as count(~likes) } x(func: uid(n), orderdesc: val(n), first: 5) { uid } }`,
		`{ var(func: type(Person)) { n as count(tags) } x(func: uid(n), orderdesc: val(n), first: 5) { val(n) } }`,
		`{ var(func: type(Person)) { n as serial } x(func: uid(n), orderasc: val(n), first: 5) { val(n) } }`,
	} {
		resp, err := s.d.Executor().Execute(s.t.Context(), s.sender, &api.Request{Query: text, ReadOnly: true}, txn.Options{})
		if err != nil {
			s.t.Fatal(err)
		}
		if read := int(resp.Metrics.NumUids["_total"]); read > (lastPerson-firstPerson)/5 {
			s.t.Errorf("%s reads the lists of %d graph nodes", text, read)
		}
	}
}

// Under rules for graph nodes, runners return no prefixes of indexes. The pages are the same.
func TestOrdersUnderRules(t *testing.T) {
	rnd, s := seed.Rand(t), startClubs(t, embedded.ForTestWith(t, withAccess(t)))
	s.change(true, clubPeople(rnd, firstPerson, lastPerson, 1))
	s.sender = s.addReader()
	rule := &pb.NodeRule{Group: "readers", Type: "Person", Filter: "ge(city, 3)"}
	if err := s.d.ChangeAccess(t.Context(), &pb.AccessChange{SetNodeRule: rule}); err != nil {
		t.Fatal(err)
	}
	s.checkOrders(rnd, 15)
}

// A text of another site or of a backup may be too long for the index. A ranking by its variable must still contain it.
func TestRankingContainsUnindexedText(t *testing.T) {
	s := startClubs(t, embedded.ForTest(t))
	if err := s.d.Executor().Alter(t.Context(), access.System(0), &api.Operation{Schema: "name: string @index(exact) ."}); err != nil {
		t.Fatal(err)
	}
	edges := []graph.Edge{{Subject: 1, Predicate: graph.Pred("name"), Value: types.OfString(strings.Repeat("a", 70_000)), Accepted: true}}
	for u := graph.UID(firstPerson); u <= lastPerson; u++ {
		edges = append(edges, graph.Edge{Subject: u, Predicate: graph.Pred("name"), Value: types.OfString(fmt.Sprint("b", u))})
	}
	if err := s.d.Executor().CommitEdges(t.Context(), [][]graph.Edge{edges}); err != nil {
		t.Fatal(err)
	}
	got := s.listsOf(`{ var(func: has(name)) { n as name } x(func: uid(n), orderasc: val(n), PAGE) { uid } }`, "first: 1")
	if text := fmt.Sprintf("%s", got); text != `[[{"uid":"0x1"}]]` {
		t.Errorf("got %s, want node 0x1", text)
	}
}
