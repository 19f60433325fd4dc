package laws

import (
	"fmt"
	"maps"
	"slices"
	"testing"
)

func TestGraphQL(t *testing.T) {
	l := newLibrary(t)
	l.law("page of a root", 60, (*library).pageOfQuery)
	l.law("page of an edge", 30, (*library).pageOfField)
	l.law("cursor", 30, (*library).cursor)
	l.law("cascade", 10, (*library).cascade)
	l.law("negation", 100, (*library).partition)
	l.law("related nodes", 40, (*library).related)
	l.law("writing back", 6, (*library).writeBackReader)
	l.law("update", len(readerFields()), (*library).update)
	l.law("deletion", 6, (*library).deletion)
}

func keys(list any) []string { return field(objects(list), "key") }

// matching returns the keys of the readers that match a filter.
func (l *library) matching(filter string) []string {
	l.Helper()
	return sorted(keys(l.send(nil, `{ queryReader(filter: %s) { key } }`, filter)["queryReader"]))
}

// A page is a slice of the whole result, and a count is its length.
func (l *library) pageOfQuery() {
	p, cascade := l.page(), pick(l.world, "", "", "@cascade", `@cascade(fields: ["club"])`)
	r := l.send(nil, `{ all: queryReader(filter: %[1]s %[2]s) %[4]s { ...F } some: queryReader(filter: %[1]s %[2]s %[3]s) %[4]s { ...F }
		aggregateReader(filter: %[1]s) { count } } fragment F on Reader { key ok club { key } }`, l.readerFilter(2), l.readerOrder(), p, cascade)
	l.same("the page", keys(r["some"]), p.of(keys(r["all"])))
	if cascade == "" {
		l.same("the count", r["aggregateReader"], object{"count": len(keys(r["all"]))})
	}
}

// The page after the cursor of a node is the slice of the whole result that follows the node.
func (l *library) cursor() {
	const text = `{ queryReader(filter: %s %s %s) { key _cursor } }`
	filter, order := l.readerFilter(2), l.readerOrder()
	if all := objects(l.send(nil, text, filter, order, "")["queryReader"]); len(all) > 0 {
		i, p := l.IntN(len(all)), l.page()
		some := l.send(nil, text, filter, order, fmt.Sprintf("%s, after: %q", p, all[i]["_cursor"]))
		l.same("the page", keys(some["queryReader"]), p.of(field(all[i+1:], "key")))
	}
}

func (l *library) pageOfField() {
	p := page{pick(l.world, 1, 2, 10), pick(l.world, 0, 1, 5)}
	r := l.send(nil, `{ queryClub { all: readers(filter: %[1]s %[2]s) { key } some: readers(filter: %[1]s %[2]s %[3]s) { key }
		readersAggregate(filter: %[1]s) { count } } }`, l.readerFilter(2), l.readerOrder(), p)
	for _, club := range objects(r["queryClub"]) {
		l.same("the page", keys(club["some"]), p.of(keys(club["all"])))
		l.same("the count", club["readersAggregate"], object{"count": len(keys(club["all"]))})
	}
}

// @cascade removes the nodes that lack a required field, and changes no aggregate.
func (l *library) cascade() {
	r := l.send(nil, `{ all: queryReader { ...F } kept: queryReader @cascade { ...F } named: queryReader @cascade(fields: ["name"]) { key name german } }
		fragment F on Reader { key name friends(filter: %s) { key } friendsAggregate(filter: %s) { count nameMin } }`,
		l.readerFilter(1), l.readerFilter(1))
	named := slices.DeleteFunc(objects(r["all"]), func(o object) bool { return o["name"] == nil })
	l.same("the nodes with a name", keys(r["named"]), field(named, "key"))
	l.same("the nodes", objects(r["kept"]), slices.DeleteFunc(named, func(o object) bool { return len(keys(o["friends"])) == 0 }))
}

// A filter and its negation divide the nodes. A negation also starts from other nodes than the filter.
func (l *library) partition() {
	r := l.send(nil, `{ all: queryReader { key } yes: queryReader(filter: %[1]s) { key } no: queryReader(filter: {not: %[1]s}) { key } }`,
		l.readerFilter(3))
	l.same("both parts", slices.Sorted(slices.Values(append(keys(r["yes"]), keys(r["no"])...))), sorted(keys(r["all"])))
}

// A filter on related nodes selects the nodes whose field shows one of them.
func (l *library) related() {
	name, filter, types, fields := "friends", l.readerFilter(1), "", "key"
	switch l.IntN(3) {
	case 0:
		name, filter = "club", l.clubFilter()
	case 1:
		name, filter, types, fields = "payments", fmt.Sprintf(`{cardFilter: {key: {eq: "p%d"}}}`, l.IntN(3)), "memberTypes: [Card] ", "__typename"
	}
	all := objects(l.send(nil, `{ queryReader { key shown: %s(filter: {%s%s) { %s } } }`, name, types, filter[1:], fields)["queryReader"])
	showing := slices.DeleteFunc(all, func(o object) bool { return o["shown"] == nil || fmt.Sprint(o["shown"]) == "[]" })
	l.same("the nodes", l.matching("{"+name+": "+filter+"}"), sorted(field(showing, "key")))
}

const allReaderFields = `key n big x name german text at ok rank tags scores place { longitude latitude } vector mark
	club { key } friends { key } notes { key }`

// state returns all readers by their keys.
func (l *library) state() map[string]object {
	l.Helper()
	all := map[string]object{}
	for _, o := range objects(l.send(nil, `{ queryReader { %s } }`, allReaderFields)["queryReader"]) {
		all[o["key"].(string)] = o
	}
	return all
}

func (l *library) expectState(want map[string]object) {
	l.Helper()
	got := l.state()
	l.same("the keys", slices.Sorted(maps.Keys(got)), slices.Sorted(maps.Keys(want)))
	for key := range want {
		l.same("the node", got[key], want[key])
	}
}

// What a query returns can be written back, also in place of itself.
func (l *library) writeBackReader() {
	before := l.state()
	key := fmt.Sprint("r", l.IntN(readers))
	o := before[key]
	l.send(object{"set": o, "remove": pick(l.world, nil, o), "key": key}, `mutation ($key: String, $set: ReaderPatch, $remove: ReaderPatch) {
		updateReader(input: {filter: {key: {eq: $key}}, set: $set, remove: $remove}) { numUids } }`)
	l.expectState(before)
	l.send(object{"all": []object{o}},
		`mutation ($all: [AddReaderInput!]!) { addReader(input: $all, upsert: true) { numUids } }`)
	l.expectState(before)
}

// An update changes exactly the nodes that its filter returns, and only the fields that it names.
func (l *library) update() {
	filter, mark, removed := l.readerFilter(2), l.Int32(), pick(l.world, "name", pick(l.world, readerFields()...).name)
	want, selected := l.state(), l.matching(filter)
	r := l.send(nil, `mutation { updateReader(input: {filter: %s, set: {mark: %d}, remove: {%s: null}}) { reader { key } } }`, filter, mark, removed)
	l.same("the payload", sorted(keys(r["updateReader"].(object)["reader"])), selected)
	for _, key := range selected {
		var empty any
		if _, isList := want[key][removed].([]any); isList {
			empty = []any{}
		}
		want[key]["mark"], want[key][removed] = mark, empty
	}
	l.expectState(want)
}

// A deletion removes exactly the nodes that its filter returns, and what they own.
func (l *library) deletion() {
	filter := fmt.Sprintf("{and: [%s {club: %s}]}", l.readerFilter(2), l.clubFilter())
	const others = `{ aggregateClub { count } aggregateCard { count } aggregateVoucher { count } }`
	want, selected, counts := l.state(), l.matching(filter), l.send(nil, others)
	r := l.send(nil, `mutation { deleteReader(filter: %s, detach: %t) { numUids } }`, filter, l.IntN(2) == 0)
	l.same("the number", r["deleteReader"], object{"numUids": len(selected)})
	maps.DeleteFunc(want, func(key string, _ object) bool { return slices.Contains(selected, key) })
	var notes []string
	for _, o := range want {
		o["friends"] = slices.DeleteFunc(objects(o["friends"]), func(f object) bool { return want[f["key"].(string)] == nil })
		notes = append(notes, keys(o["notes"])...)
	}
	l.expectState(want)
	l.same("the owned nodes", sorted(keys(l.send(nil, `{ queryNote { key } }`)["queryNote"])), sorted(notes))
	l.same("the other nodes", l.send(nil, others), counts)
}
