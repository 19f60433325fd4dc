package systest

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/metadata"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/protos/pb"
	"dragg/systest/golden"
)

// A user who loses the right to see a document does not see it in older snapshots either, even after it was deleted.
func TestRulesHoldForThePast(t *testing.T) {
	d, to, uids := startWithDocuments(t)
	changeAccess(t, d, &pb.AccessChange{SetNodeRule: &pb.NodeRule{
		Group: "staff", Type: "Document", Variables: "var(func: eq(email, $user)) { own as department }", Filter: "eq(department, val(own))",
	}})
	root, rita, omar := loginAs(t, to, access.Root, "password"), loginAs(t, to, "rita", "password"), loginAs(t, to, "omar", "password")
	const titles = `{ q(func: type(Document)) { title } }`
	first, err := to.dgraph.NewReadOnlyTxn().Query(rita, titles)
	if err != nil {
		t.Fatal(err)
	}
	expect := func(who context.Context, want string) {
		t.Helper()
		then := first.Txn.StartTs
		for ctx, req := range map[context.Context]*api.Request{
			metadata.AppendToOutgoingContext(who, txn.AsOfWord, fmt.Sprint(then)): {Query: titles, ReadOnly: true},
			who: {Query: titles, ReadOnly: true, StartTs: then},
		} {
			if r, err := to.dgraph.GetAPIClients()[0].Query(ctx, req); err != nil || string(r.Json) != `{"q":[`+want+`]}` {
				t.Errorf("start timestamp %d: got %s, %v, want %s", req.StartTs, r.GetJson(), err, want)
			}
		}
	}
	change := func(set, del string) {
		t.Helper()
		m := &api.Mutation{CommitNow: true, SetNquads: []byte(set), DelNquads: []byte(del)}
		if _, err := to.dgraph.NewTxn().Mutate(root, m); err != nil {
			t.Fatal(err)
		}
	}
	change(fmt.Sprintf(`<%s> <department> "board" .`, uids["offer"]), fmt.Sprintf(`<%s> * * .`, uids["claim"]))
	expect(rita, "")
	expect(omar, `{"title":"claim"}`)
	change(fmt.Sprintf(`<%s> <department> "sales" .`, uids["omar"]), "")
	expect(omar, "")
}

// A user with a permission writes the first value of a predicate. Variables without a value widen neither an upsert nor a change of users.
func TestFirstValuesAndOmittedVariables(t *testing.T) {
	_, to, _ := startWithDocuments(t)
	root, rita := loginAs(t, to, access.Root, "password"), loginAs(t, to, "rita", "password")
	upsert := func(query string, m *api.Mutation) error {
		_, err := to.dgraph.NewTxn().Do(rita, &api.Request{Query: query, Mutations: []*api.Mutation{m}, CommitNow: true})
		return err
	}
	err := upsert(`{ v as var(func: has(title)) @filter(NOT has(yield)) }`, &api.Mutation{SetNquads: []byte(`uid(v) <yield> "40" .`)})
	if err != nil {
		t.Fatal(err)
	}
	if err := to.dgraph.Alter(root, &api.Operation{Schema: "title: string @index(exact, term, fulltext, trigram) ."}); err != nil {
		t.Fatal(err)
	}
	for blocks, isRefused := range map[string]bool{
		`v as var(func: eq(title, $s))`:                                                   false,
		`v as var(func: allofterms(title, $empty))`:                                       false,
		`v as var(func: has(title)) @filter(alloftext(title, $empty))`:                    false,
		`v as var(func: has(title)) @filter(allofterms(title, $empty))`:                   false,
		`none as var(func: eq(title, "x")) v as var(func: has(title)) @filter(uid(none))`: false,
		`v as var(func: has(title)) @filter(uid($empty))`:                                 false,
		`v as var(func: regexp(title, $empty))`:                                           true,
		`v as var(func: has(title), first: $empty)`:                                       true,
		`v as var(func: ge(title, $s))`:                                                   true,
		`v as var(func: has(title)) @filter(NOT eq(title, $s))`:                           true,
		`k as var(func: eq(title, $s)) v as var(func: has(title)) @filter(NOT uid(k))`:    true,
	} {
		err := upsert(`query q($s: string, $empty: string = "") { `+blocks+` }`, &api.Mutation{DelNquads: []byte(`uid(v) <yield> * .`)})
		if (err != nil) != isRefused {
			t.Errorf("%s: %v", blocks, err)
		}
	}
	r, err := to.dgraph.NewReadOnlyTxn().Query(rita, `{ q(func: has(yield)) { count(uid) } }`)
	if err != nil || string(r.Json) != `{"q":[{"count":3}]}` {
		t.Errorf("%s, %v", r.GetJson(), err)
	}
	c, header := &golden.GraphQL{URL: to.http}, graphQLLogin(t, to.http, access.Root, "password", 0)
	for _, mutation := range []string{
		`($n: String) { deleteUser(filter: {name: {eq: $n}}) { numUids } }`,
		`($n: String) { updateUser(input: {filter: {name: {eq: $n}}, set: {password: "changed"}}) { user { name } } }`,
		`{ deleteGroup(filter: {name: {}}) { numUids } }`,
		`{ updateGroup(input: {filter: {or: []}, remove: {rules: ["dgraph.all"]}}) { group { name } } }`,
	} {
		if got := runGraphQL(t, c, "admin", header+"mutation "+mutation); !strings.Contains(got, "would select too much") {
			t.Errorf("%s: %s", mutation, got)
		}
	}
}
