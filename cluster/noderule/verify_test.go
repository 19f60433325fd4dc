package noderule_test

import (
	"fmt"
	"strings"
	"testing"

	"dragg/alpha/lookup"
	"dragg/cluster/noderule"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/protos/pb"
	"dragg/schema"
	"dragg/schema/tok"
)

func parse(t *testing.T, text string) schema.Update {
	t.Helper()
	u, err := schema.Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	return u
}

func someSchema(t *testing.T) schema.Snapshot {
	return schema.Snapshot{}.With(schema.Reserved()).With(parse(t, `email: string @index(exact) .
		department: string .
		title: string @index(term, search) @lang .
		level: int @index(int) .
		rank: int .
		since: datetime .
		open: bool .
		pin: password .
		at: geo @index(geo) .
		meaning: float32vector @index(hnsw) .
		owner: [uid] @reverse .
		boss: uid .
		type Person { email
			boss }`))
}

// Verify finds a mistake wherever it is in a rule, and accepts every kind of function and field that fits the schema.
func TestVerify(t *testing.T) {
	const me = "var(func: eq(email, $user))"
	for _, c := range []struct{ filter, variables, want string }{
		{"", "", "{[] false}"},
		{"eq(department, val(own))", me + " { own as department }", "{[] false}"},
		{`eq(department, $groups) or not has(boss) and type(Person) and regexp(department, /a/)`, "", "{[] false}"},
		{`anyofterms(title@de, "a") and near(at, [1, 2], 5) and gt(count(~owner), 1) and eq(open, true)`, "", "{[] false}"},
		{"uid_in(owner, uid(me))", "me as " + me, "{[] false}"},
		{"le(rank, val(l)) and ge(since, val(s)) and eq(open, val(o))", me + " { l as level s as since o as open }", "{[] false}"},
		{"le(rank, val(m))", me + " { a as level b as rank m as math(100 / (a - b)) }", "{[] false}"},
		{"uid(v)", me + " @recurse { v as boss }", "{[] false}"},
		{"uid(v)", me + " @cascade { v as ~owner (orderasc: rank, first: 3) @facets(eq(a, 1)) @facets(b) { title@* count(owner) } }", "{[] false}"},
		{"uid(v)", "v as " + me + ` { expand(Person) @filter(type(Person)) { uid } checkpwd(pin, "secret") }`, "{[] false}"},
		{"uid(v, w)", `v as var(func: similar_to(meaning, 3, "[1, 2]")) w as var(func: search(title, 3, $user))`, "{[] false}"},
		{"uid(v)", `v as var(func: pagerank(owner))`, "{[] false}"},
		{"eq(rank, $user)", "", "{[] true}"},
		{"eq(departmnet, val(own))", "var(func: eq(mail, $user)) { own as dep }", "{[dep departmnet mail] false}"},

		{"uid(v)", "v as var(func: eq(department, $user))", "Predicate department is not indexed"},
		{"uid(v)", "v as var(func: gt(count(owner), 1))", "Need @count"},
		{`has(email) or anyofterms(department, "a")`, "", "department is not indexed with type term"},
		{`not has(email) and anyofterms(department, "a")`, "", "department is not indexed with type term"},
		{`has(missing) and eq(rank, "high")`, "", "eq(rank)"},
		{"eq(rank, $groups)", "", "eq(rank)"},
		{"eq(rank, val(o))", me + " { o as open }", "eq(rank)"},
		{"uid(v)", me + ` @filter(not has(email)) { boss { v as owner @filter(uid(0x9) and alloftext(department, "a")) } }`, "not indexed"},
		{"has(~boss)", "", "reverse edge"},
		{`eq(email@de, "a")`, "", "@lang"},
		{`eq(boss, "a")`, "", "not valid scalar type"},
		{`eq(pin, "secret")`, "", "cannot be compared"},
	} {
		rule := &pb.NodeRule{Group: "staff", Type: "T", Filter: c.filter, Variables: c.variables}
		found, err := noderule.Verify(t.Context(), rule, someSchema(t), lookup.Checker{})
		got := fmt.Sprint(found)
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, c.want) || strings.HasPrefix(got, ":") {
			t.Errorf("%s with %s: got %s, want %s", c.filter, c.variables, got, c.want)
		}
	}
}

// Only changes that break a working rule of their own namespace are refused.
func TestCheckUpdate(t *testing.T) {
	rules := []*pb.NodeRule{
		{Group: "a", Type: "T", Filter: `eq(department, val(own)) and not has(boss)`, Variables: "var(func: eq(email, $user)) { own as department }"},
		{Group: "broken", Type: "T", Filter: `anyofterms(rank, "a")`},
		{Group: "early", Type: "T", Filter: `uid(v)`, Variables: "v as var(func: eq(login, $user))"},
		{Namespace: 1, Group: "other", Type: "T", Filter: `anyofterms(title, "a")`},
	}
	drop := func(name string) schema.Update {
		return schema.Update{DropPredicates: []graph.Predicate{graph.Pred(name)}}
	}
	for i, c := range []struct {
		update schema.Update
		want   string
	}{
		{parse(t, "email: string @index(hash) .\ntitle: string .\nrank: float .\nlogin: string @index(exact) ."), "<nil>"},
		{drop("title"), "<nil>"},
		{drop("login"), "<nil>"},
		{parse(t, "email: string ."), "rule of group a for graph nodes of type T: Predicate email is not indexed"},
		{parse(t, "boss: int @index(int) .\nemail: geo @index(geo) ."), "rule of group a"},
		{parse(t, "login: string ."), "rule of group early"},
		{drop("boss"), "predicate boss cannot be dropped"},
		{drop("email"), "predicate email cannot be dropped"},
	} {
		if err := noderule.CheckUpdate(t.Context(), rules, someSchema(t), c.update, lookup.Checker{}); !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("change %d: got %v, want %s", i, err, c.want)
		}
	}
}

// Only the name of a user that is an int in its usual form can equal a number in a predicate of the type any.
func TestBindMakesNamesExact(t *testing.T) {
	s := schema.Snapshot{}.With(parse(t, "owner: any .\nrank: int ."))
	for user, want := range map[string]string{"7": "7", "007": tok.Argument(types.OfString("007")), "true": tok.Argument(types.OfString("true"))} {
		shared, err := noderule.Parse(&pb.NodeRule{Filter: `eq(owner, $user, true) or eq(rank, $user)`}, user, nil)
		if err != nil {
			t.Fatal(err)
		}
		r, err := shared.Bind(s)
		if err != nil {
			t.Fatal(err)
		}
		owner, rank := r.Filter.Children[0].Func.Args, r.Filter.Children[1].Func.Args
		if owner[0].Text != want || owner[1].Text != "true" || rank[0].Text != user || shared.Filter.Children[0].Func.Args[0].Text != user {
			t.Errorf("%s: got %v and %v", user, owner, rank)
		}
	}
}
