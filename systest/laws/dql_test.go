package laws

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math/big"
	"slices"
	"strings"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"
)

func TestDQL(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	w := newWorld(t)
	w.law("page of a root", 60, func(w *world) { w.pageOfRoot(w.function(), w.filter()) })
	w.law("page of a search", 20, func(w *world) { w.pageOfRoot(fmt.Sprintf(w.search(), ""), "@filter(eq(rare, true))") })
	w.law("page of an edge", 15, (*world).pageOfEdge)
	w.law("cursor of a root", 40, (*world).cursorOfRoot)
	w.law("cursor of an edge", 10, (*world).cursorOfEdge)
	w.law("negation", 40, (*world).negation)
	for _, c := range columns() {
		w.law("index of "+c.name, 8, func(w *world) { w.index(c) })
		w.law("groups of "+c.name, 2, func(w *world) { w.groups(c) })
		w.law("split "+c.name, 3, func(w *world) { w.split(c) })
	}
	w.law("aggregate of values", 15, func(w *world) { w.aggregate("", "v as n", "n") })
	w.law("aggregate of facets", 15, func(w *world) { w.aggregate("@facets(v as w)", "", "link|w") })
	w.law("normalized groups", 3, (*world).normalizedGroups)
	w.law("variable", 30, (*world).variable)
	w.law("variable of paths", 10, (*world).variableOfPaths)
	w.law("upsert of a page", 10, func(w *world) {
		w.upsert(w.function(), w.order()+w.page().String(), w.filter()+pick(w, "", " @cascade"))
	})
	w.law("upsert of an ordered list", 2, func(w *world) { w.upsert("type(Thing)", "orderasc: n, offset: 3", "") })
	w.law("deletion of owners", 10, (*world).deletionOfOwners)
	for _, fields := range []string{"n big name text title@de at ok tags place", "x", "vector", "weights @facets", "link @facets { uid }"} {
		w.law("writing back "+strings.Fields(fields)[0], 1, func(w *world) { w.writeBack(fields) })
	}
}

// A page is a slice of the whole result, and a count is its length.
func (w *world) pageOfRoot(function, filter string) {
	order, p, cascade := w.order(), w.page(), pick(w, "", "", "@cascade")
	const text = `{ q(func: %s, %s%s) %s %s { count(uid) uid ok } }`
	all := w.query(text, function, order, whole, filter, cascade)
	w.same("the count", field(all, "count"), []int{len(uids(all))})
	some := w.query(text, function, order, p, filter, cascade)
	w.same("the page", uids(some), p.of(uids(all)))
	w.same("the count of the page", field(some, "count"), []int{len(uids(some))})
}

func (w *world) pageOfEdge() {
	root, directive, order, filter := w.page(), pick(w, "", "@ignorereflex", "@ignorereflex"), w.order(), w.filter()
	p := page{pick(w, 1, 2), pick(w, 0, 1)}
	const text = `{ q(func: has(link), %s) %s { link { uid ~link (%s%s) %s { uid count(uid) } } } }`
	lists := func(roots []object) (all [][]object) {
		for _, r := range roots {
			for _, parent := range objects(r["link"]) {
				all = append(all, objects(parent["~link"]))
			}
		}
		return all
	}
	all, some := lists(w.query(text, root, directive, order, whole, filter)), lists(w.query(text, root, directive, order, p, filter))
	w.same("the number of lists", len(some), len(all))
	for i, list := range some {
		w.same("the page", uids(list), p.of(uids(all[i])))
		if len(list) > 0 {
			w.same("the count of the page", field(list, "count"), []int{len(uids(list))})
		}
	}
}

// The page after the cursor of a node is the slice of the whole result that follows the node.
func (w *world) cursorOfRoot() {
	order := cmp.Or(w.order(), pick(w, "orderasc: title@de, ", "orderdesc: val(v), "))
	function, filter := pick(w, w.function(), "has(n)", "between(n, 3, 90)", "lt(n, 50)"), w.filter()+pick(w, "", "", " @cascade")
	if w.IntN(3) == 0 {
		order = pick(w, "orderasc: n, ", "orderdesc: n, ", "orderdesc: n, orderasc: name, ")
	}
	const text = `{ var(func: has(x)) { v as x } q(func: %s, %s%s) %s { uid ok val(v) cursor() } }`
	all := w.query(text, function, order, whole, filter)
	for range min(len(all), 3) {
		i, p := pick(w, w.IntN(len(all)), max(len(all)-12, 0)), w.page()
		some := w.query(text, function, order, fmt.Sprintf("%s, after: %q", p, all[i]["cursor"]), filter)
		w.same("the page", field(some, "cursor"), p.of(field(all[i+1:], "cursor")))
	}
}

func (w *world) cursorOfEdge() {
	order, filter := cmp.Or(w.order(), "orderasc: n, "), w.filter()
	const text = `{ q(func: uid(%s)) { ~link (%s%s) %s { uid cursor() } } }`
	roots := w.query(`{ q(func: has(~link), %s) { uid } }`, page{1, w.IntN(3)})
	children := func(page string) (list []object) {
		for _, root := range w.query(text, roots[0]["uid"], order, page, filter) {
			list = objects(root["~link"])
		}
		return list
	}
	if all := children(whole); len(all) > 0 {
		i, p := w.IntN(len(all)), w.page()
		w.same("the page", uids(children(fmt.Sprintf("%s, after: %q", p, all[i]["cursor"]))), p.of(uids(all[i+1:])))
		const required = `{ q(func: has(~link), %s) @cascade { uid ~link (%safter: %q, first: 9) { uid } } }`
		w.same("the page of a cascade", uids(w.query(required, p, order, all[i]["cursor"])),
			p.of(uids(w.query(required, whole, order, all[i]["cursor"]))))
	}
}

// A filter and its negation divide the nodes.
func (w *world) negation() {
	function, condition := w.function(), w.condition(2)
	both := append(uids(w.query(`{ q(func: %s) @filter(%s) { uid } }`, function, condition)),
		uids(w.query(`{ q(func: %s) @filter(not (%s)) { uid } }`, function, condition))...)
	slices.Sort(both)
	w.same("both parts", both, sorted(uids(w.query(`{ q(func: %s) { uid } }`, function))))
}

// An index changes no result, at the root or in a filter.
func (w *world) index(c column) {
	f := w.comparison(c)
	want := uids(w.query(`{ q(func: type(Thing)) @filter(%s) { uid } }`, fmt.Sprintf(f, ".plain")))
	w.same("the filter", uids(w.query(`{ q(func: type(Thing)) @filter(%s) { uid } }`, fmt.Sprintf(f, ""))), want)
	w.same("the root", uids(w.query(`{ q(func: %s) { uid } }`, fmt.Sprintf(f, ""))), want)
}

// Splitting a predicate changes no result.
func (w *world) split(c column) {
	f, filter := w.comparison(c), w.filter()
	texts := []string{
		`{ q(func: ` + f + `) ` + filter + ` { uid v: ` + c.name + `%[1]s` + c.lang + ` } }`,
		`{ q(func: type(Thing)) @filter(` + w.search() + `) { uid } }`,
		`{ q(func: type(Thing)) ` + filter + ` @groupby(v: ` + c.name + `%s` + c.lang + `) { count(uid) } }`,
	}
	if c.kind == "int" {
		texts = append(texts, `{ var(func: type(Thing)) `+filter+` { v as `+c.name+`%s } q() { sum(val(v)) min(val(v)) avg(val(v)) } }`)
	}
	for _, text := range texts {
		w.same("the split predicate", w.query(text, ".split"), w.query(text, ""))
	}
}

// A group has the nodes that eq finds for its key, and each value has a group.
func (w *world) groups(c column) {
	if c.name == "n" {
		return // it has too many groups, and big has the same type
	}
	function, name := w.function(), c.name+c.lang
	var groups []object
	for _, o := range w.query(`{ q(func: %s) @groupby(key: %s) { count(uid) %s } }`, function, name, pick(w, "", "max(n)")) {
		groups = objects(o["@groupby"])
	}
	others := "has(" + name + ")"
	for _, g := range groups {
		is := fmt.Sprintf("eq(%s.plain%s, %q)", c.name, c.lang, fmt.Sprint(g["key"]))
		w.same("the size of a group", g["count"], len(w.query(`{ q(func: %s) @filter(%s) { uid } }`, function, is)))
		others += " and not " + is
	}
	w.same("the nodes without a group", w.query(`{ q(func: %s) @filter(%s) { uid } }`, function, others), []object{})
}

// An aggregate covers the children that its object shows.
func (w *world) aggregate(facets, fields, key string) {
	parents := w.query(`{ q(func: has(link), %s) %s { uid link (%s%s) %s %s { uid ok %s } sum: sum(val(v)) max: max(val(v)) } }`,
		w.page(), pick(w, "", "@cascade", "@ignorereflex"), w.order(), page{pick(w, 1, 2, 9), pick(w, 0, 1)}, w.filter(), facets, fields)
	for _, parent := range parents {
		var numbers []*big.Int
		sum := new(big.Int)
		for _, text := range field(objects(parent["link"]), key) {
			n, _ := new(big.Int).SetString(text, 10)
			numbers = append(numbers, n)
			sum.Add(sum, n)
		}
		want := []any{nil, nil}
		if len(numbers) > 0 {
			want = []any{sum, slices.MaxFunc(numbers, (*big.Int).Cmp)}
		}
		w.same(fmt.Sprint("the sum and maximum in ", parent), []any{parent["sum"], parent["max"]}, want)
	}
}

// @normalize shows the same groups.
func (w *world) normalizedGroups() {
	const text = `{ q(func: has(link), %s) %s { link @groupby(key: ok) { size: count(uid) } } }`
	p := w.page()
	var want []object
	for _, parent := range w.query(text, p, "") {
		want = append(want, objects(objects(parent["link"])[0]["@groupby"])...)
	}
	w.same("the groups", w.query(text, p, "@normalize"), want)
}

// A variable has the nodes and values that its block shows.
func (w *world) variable() {
	text := fmt.Sprintf(`{ shown(func: %s, %s%s) %s { ok link (first: %d) %s { all as uid ok v as n } }
		q(func: uid(all)) { uid } valued(func: uid(v)) { uid } }`,
		w.function(), w.order(), w.page(), pick(w, "", "@cascade", "@ignorereflex"), pick(w, 1, 9), w.filter())
	w.Log(text)
	result := w.do(&api.Request{Query: text})
	var shown []object
	for _, parent := range objects(result["shown"]) {
		shown = append(shown, objects(parent["link"])...)
	}
	w.same("the uid variable", sorted(uids(objects(result["q"]))), sorted(uids(shown)))
	shown = slices.DeleteFunc(shown, func(o object) bool { return o["n"] == nil })
	w.same("the value variable", sorted(uids(objects(result["valued"]))), sorted(uids(shown)))
}

// With @ignorereflex, a variable has the nodes that any path shows.
func (w *world) variableOfPaths() {
	edge := func() string { return pick(w, "link", "link", "~link") }
	edges := []string{edge(), edge(), edge(), edge()}
	text := fmt.Sprintf(`{ shown(func: uid(%d)) @ignorereflex { %s { %s { %s { v as %s { uid } } } } } q(func: uid(v)) { uid } }`,
		1+w.IntN(nodes), edges[0], edges[1], edges[2], edges[3])
	w.Log(text)
	result := w.do(&api.Request{Query: text})
	shown := objects(result["shown"])
	for _, edge := range edges {
		var below []object
		for _, o := range shown {
			below = append(below, objects(o[edge])...)
		}
		shown = below
	}
	w.same("the variable", sorted(uids(objects(result["q"]))), sorted(uids(shown)))
}

// An upsert changes the nodes that its query returns.
func (w *world) upsert(function, arguments, directives string) {
	all := arguments
	if !strings.Contains(all, "first") {
		all += ", " + whole
	}
	shown := w.query(`{ q(func: %s, %s) %s { uid ok n } }`, function, all, directives)
	want := sorted(uids(slices.DeleteFunc(shown, func(o object) bool { return o["n"] == nil })))
	if len(want) == 0 {
		return // an empty variable stands for a new node
	}
	w.inTxn(func() {
		w.do(&api.Request{
			Query:     fmt.Sprintf(`{ var(func: %s, %s) %s { ok v as n } }`, function, arguments, directives),
			Mutations: []*api.Mutation{{SetNquads: []byte(`uid(v) <mark> val(v) .`)}},
		})
		w.same("the changed nodes", sorted(uids(w.query(`{ q(func: has(mark)) { uid } }`))), want)
	})
}

// A deletion removes its nodes and what they own, except for what the same request gives to another owner.
func (w *world) deletionOfOwners() {
	const first, n = nodes + 1, 12
	deleted, moved := w.IntN(n), 1+w.IntN(n-1)
	var quads string
	var want []string
	isGone := make([]bool, n)
	for i := range n {
		quads += fmt.Sprintf("<%d> <dgraph.type> \"Thing\" .\n<%[1]d> <n> \"999\" .\n", first+i)
		isGone[i] = i == deleted
		if i > 0 {
			owner := w.IntN(i)
			quads += fmt.Sprintf("<%d> <part> <%d> .\n", first+owner, first+i)
			isGone[i] = isGone[i] || isGone[owner] && i != moved
		}
		if !isGone[i] {
			want = append(want, fmt.Sprintf("%#x", first+i))
		}
	}
	w.inTxn(func() {
		w.do(&api.Request{Mutations: []*api.Mutation{{SetNquads: []byte(quads)}}})
		remove, adopt := fmt.Appendf(nil, "<%d> * * .", first+deleted), fmt.Appendf(nil, "<1> <part> <%d> .", first+moved)
		// An owner that the request gives to the node and then deletes does not save it.
		doomed := &api.Mutation{SetNquads: fmt.Appendf(nil, "<%d> <part> <%d> .", first+deleted, first+deleted)}
		w.do(&api.Request{Mutations: pick(w,
			[]*api.Mutation{{DelNquads: remove, SetNquads: adopt}},
			[]*api.Mutation{{DelNquads: remove}, {SetNquads: adopt}},
			[]*api.Mutation{doomed, {SetNquads: adopt}, {DelNquads: remove}},
		)})
		w.same("the remaining nodes", uids(w.query(`{ q(func: eq(n, 999)) { uid } }`)), want)
	})
}

// What a query returns can be written back without a change.
func (w *world) writeBack(fields string) {
	text := `{ q(func: type(Thing), first: 40) { uid ` + fields + ` } }`
	before := w.query("%s", text)
	encoded, err := json.Marshal(asJavaScript(before))
	if err != nil {
		w.Fatal(err)
	}
	w.inTxn(func() {
		w.do(&api.Request{Mutations: []*api.Mutation{{SetJson: encoded}}})
		w.same("the nodes", w.query("%s", text), before)
	})
	for _, o := range before {
		weights, _ := o["weights"].([]any)
		for i, weight := range weights {
			_, got, _ := strings.Cut(fmt.Sprint(o["weights|of"].(object)[fmt.Sprint(i)]), " ")
			w.same("the facet that names its value", got, weight)
		}
	}
}

// asJavaScript returns the objects with x as a float64, which package json writes like JavaScript: 2.5e20 has no exponent.
func asJavaScript(all []object) (out []object) {
	for _, o := range all {
		if x, ok := o["x"].(json.Number); ok && strings.ContainsAny(x.String(), "eE") {
			f, _ := x.Float64()
			o = object{"uid": o["uid"], "x": f}
		}
		out = append(out, o)
	}
	return out
}
