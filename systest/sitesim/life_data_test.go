package sitesim

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/cluster/topology"
	"dragg/internal/await"
)

// This file has the steps that change the data and the schema.

// apply changes the models after a write at a site.
func (l *life) apply(s *site, change func(*model)) {
	change(l.model)
	if l.cut != nil {
		change(l.modelOf(s))
	}
}

// claim reports whether a site may write a predicate of a graph node, and records the write. During a cut, the later of two writes
// or deletions of a value wins, which the model knows. The effect of a CRDT's write, or of a deletion of all values, depends on the
// earlier writes at its site. So claim permits no concurrent write for them. Drifts test concurrent deletions of all values.
func (l *life) claim(s *site, uid, predicate string, deletes bool) bool {
	if l.cut == nil {
		return true
	}
	own, other := l.cut.connected, l.cut.isolated
	if s == l.cut.site {
		own, other = other, own
	}
	key := [2]string{uid, predicate}
	if deleted, written := other[key]; written && (deletes || deleted || l.model.definitions[predicate].crdt != "") {
		return false
	}
	own[key] = own[key] || deletes
	return true
}

// isTaken reports whether any site has a graph node with a label.
func (l *life) isTaken(label string) bool {
	return l.model.find(label) != "" || l.cut != nil && (l.cut.own.find(label) != "" || l.cut.others.find(label) != "")
}

func (l *life) create(a arguments) error {
	s, label := l.site(a), a[1]
	if l.isTaken(label) {
		return nil
	}
	uids, ok, err := l.write(s, labelPredicate, fmt.Sprintf("_:n <label> %q .\n_:n <dgraph.type> \"Thing\" .", label), "")
	if !ok {
		return err
	}
	uid := uids["n"]
	if l.used[uid] {
		return fmt.Errorf("the uid %s was given twice", uid)
	}
	l.used[uid] = true
	l.apply(s, func(m *model) { m.set(fact{uid, labelPredicate, "", label}, "") })
	return nil
}

// statement returns a fact as an N-Quad, without the final dot.
func statement(f fact, d definition) string {
	object := quote(f.value)
	switch {
	case d.typ == "uid":
		object = "<" + f.value + ">"
	case f.lang != "":
		object += "@" + f.lang
	}
	return fmt.Sprintf("<%s> <%s> %s", f.uid, f.predicate, object)
}

// set writes a value or an edge. The arguments are the site, the graph node, the predicate, the value, and a number that selects the
// language or the facet.
func (l *life) set(a arguments) error {
	s, predicate, k := l.site(a), a[2], a.number(3)
	switch predicate {
	case anyPredicate:
		return l.assign(s, a[1], a.value(3))
	case parallelPredicate:
		return l.relate(arguments{a[0], a[1], fmt.Sprint("n", k%2), a[3], a[4]})
	}
	if err := l.define(predicate); err != nil {
		return err
	}
	m := l.modelOf(s)
	d := m.definitions[predicate]
	f, facet := fact{uid: m.find(a[1]), predicate: predicate, value: d.value(k)}, ""
	switch old := slices.Collect(maps.Keys(m.facts.of(predicate))); {
	case d.typ == "uid":
		f.value = m.find(fmt.Sprint("n", k%labels))
	case d.typ == "float32vector" && l.cut != nil:
		return nil // the sides could choose different lengths
	case d.typ == "float32vector" && len(old) > 0:
		f.value = d.value(k/2*2 + strings.Count(old[0].value, ",") - 1)
	case d.crdt == "gcounter":
		for _, o := range old {
			if n, _ := strconv.Atoi(o.value); o.uid == f.uid { // the value is an int
				k += n
			}
		}
		f.value = strconv.Itoa(k + 1)
	}
	switch variant := a.number(4); {
	case d.lang:
		f.lang = languages[variant%len(languages)]
	case variant > 5 && d.crdt == "":
		facet = strconv.Itoa(variant)
	}
	if f.uid == "" || f.value == "" || !l.claim(s, f.uid, predicate, false) {
		return nil
	}
	text := statement(f, d)
	if facet != "" {
		text += " (since=" + facet + ")"
	}
	_, ok, err := l.write(s, predicate, text+" .", "")
	if f.value == longText && isRefusal(err) { // the site has an index for which it is too long
		return nil
	}
	if ok {
		l.apply(s, func(m *model) { m.set(f, facet) })
	}
	if ok && d.crdt != "" && l.cut == nil {
		// If the value was there before, the sites look equal at once. The write would survive a deletion at a site that it has not reached.
		return l.awaitExchange()
	}
	return err
}

// deleteOne deletes one of the values or edges of a graph node by its value.
func (l *life) deleteOne(a arguments) error {
	s, predicate := l.site(a), a[2]
	switch predicate {
	case anyPredicate:
		return l.assign(s, a[1], "null")
	case parallelPredicate:
		return l.deletePair(a)
	}
	m := l.modelOf(s)
	uid, d := m.find(a[1]), m.definitions[predicate]
	all := m.facts.of(predicate).sortedOf(uid)
	if len(all) == 0 || d.crdt == "gcounter" || !l.claim(s, uid, predicate, false) {
		return nil
	}
	f := all[a.number(3)%len(all)]
	_, ok, err := l.write(s, predicate, "", statement(f, d)+" .")
	if ok {
		l.apply(s, func(m *model) { m.facts.unset(f, d) })
	}
	return err
}

// clear deletes all values or edges of a predicate of a graph node.
func (l *life) clear(a arguments) error {
	s, predicate := l.site(a), a[2]
	m := l.modelOf(s)
	uid := m.find(a[1])
	if d, ok := m.definitions[predicate]; !ok || uid == "" || d.crdt == "gcounter" || !l.claim(s, uid, predicate, true) {
		return nil
	}
	_, ok, err := l.write(s, predicate, "", fmt.Sprintf("<%s> <%s> * .", uid, predicate))
	if ok {
		l.apply(s, func(m *model) { m.facts.remove(uid, predicate) })
	}
	return err
}

func (l *life) deleteNode(a arguments) error {
	s := l.site(a)
	uid := l.modelOf(s).find(a[1])
	if !l.claimNode(s, uid) {
		return nil
	}
	_, err := l.mutate(s, "", fmt.Sprintf("<%s> * * .", uid))
	l.apply(s, func(m *model) { m.facts.remove(uid, "") })
	return err
}

// claimNode is like claim, for the deletion of a graph node.
func (l *life) claimNode(s *site, uid string) bool {
	for p := range l.model.definitions {
		if uid == "" || !l.mustAccept(s, p) || !l.claim(s, uid, p, true) {
			return false
		}
	}
	return true
}

// large writes more data than fits into a message, and deletes it with one small request. Backups before and after the deletion
// make later steps meet both.
func (l *life) large(a arguments) error {
	if err := l.heal(); err != nil {
		return err
	}
	s, text := l.writerOf("large", l.site(a)), strings.Repeat("x", 1<<20)
	for range 70 {
		if _, err := l.mutate(s, `_:n <large> "`+text+`" .`, ""); err != nil {
			return err
		}
	}
	if err := l.backUp(arguments{a[0], "1"}); err != nil {
		return err
	}
	_, err := l.commit(l.as(s, root), s, &api.Request{
		Query: "{ n as var(func: has(large)) }", Mutations: []*api.Mutation{{DelNquads: []byte("uid(n) <large> * .")}},
	})
	if err != nil {
		return err
	}
	return l.backUp(arguments{a[0], "1"})
}

// defineLabels defines what every script needs.
func (l *life) defineLabels() error {
	l.model.definitions[labelPredicate] = definition{typ: "string"}
	return l.alterAll("label: string @index(exact) .\nmarker: string @index(exact) .\n" + l.typeText())
}

// typeText returns the definition of the type of all graph nodes.
func (l *life) typeText() string {
	return "type Thing {\n" + strings.Join(slices.Sorted(maps.Keys(l.model.definitions)), "\n") + "\n}"
}

// alterAll changes the schema of every site.
func (l *life) alterAll(text string) error {
	for _, s := range l.sites {
		if err := l.alter(s, &api.Operation{Schema: text}); err != nil {
			return fmt.Errorf("%s at %s: %w", text, s.name(), err)
		}
	}
	return nil
}

// define creates a predicate if it does not exist. One site receives the definition and the new field of the type, and passes them on.
func (l *life) define(predicate string) error {
	if _, ok := l.model.definitions[predicate]; ok {
		return nil
	}
	if err := l.heal(); err != nil {
		return err
	}
	d := cmp.Or(firstDefinitions[predicate], cypherDefinitions[predicate])
	l.model.definitions[predicate], l.redefined[predicate] = d, l.step
	s := l.writerOf("marker", l.sites[l.step%len(l.sites)]) // awaitExchange waits for the sites that can write a marker
	if err := l.alter(s, &api.Operation{Schema: d.text(predicate) + "\n" + l.typeText()}); err != nil {
		return err
	}
	return l.awaitExchange()
}

// redefine changes a definition at every site. A site may refuse the change. If it does not, all values must remain as they are.
func (l *life) redefine(predicate string, change func(*definition)) error {
	old, ok := l.model.definitions[predicate]
	if !ok || isOfCypher(predicate) {
		return nil
	}
	d := old
	if change(&d); d == old || d.crdt != "" || d.lang && (d.list || d.typ != "string") || d.list && d.typ == "float32vector" {
		return nil
	}
	if err := l.heal(); err != nil {
		return err
	}
	text := d.text(predicate)
	if err := l.alter(l.sites[0], &api.Operation{Schema: text}); isRefusal(err) {
		return nil
	}
	l.model.definitions[predicate], l.redefined[predicate] = d, l.step
	return l.alterAll(text)
}

func (l *life) changeType(a arguments) error {
	return l.redefine(a[0], func(d *definition) {
		if d.isPlain() {
			d.typ = plainTypes[a.number(1)%len(plainTypes)]
		}
	})
}

func (l *life) toggleList(a arguments) error {
	return l.redefine(a[0], func(d *definition) { d.list = !d.list })
}

func (l *life) toggleLang(a arguments) error {
	return l.redefine(a[0], func(d *definition) { d.lang = !d.lang })
}

// reindex changes the indexes of a predicate at one site.
func (l *life) reindex(a arguments, change func(d definition, old []string) []string) error {
	s, predicate := l.site(a), a[1]
	d, ok := l.model.definitions[predicate]
	indexes, err := l.indexesOf(s)
	if !ok || err != nil {
		return err
	}
	err = l.alter(s, &api.Operation{Schema: d.text(predicate, change(d, indexes[predicate])...)})
	if isRefusal(err) && slices.ContainsFunc(slices.Collect(maps.Keys(l.modelOf(s).facts)), func(f fact) bool { return f.value == longText }) {
		return nil
	}
	return err
}

func (l *life) toggleIndex(a arguments) error {
	l.reindexed[a[1]] = l.step
	return l.reindex(a, func(d definition, old []string) []string {
		if len(old) > 0 {
			return nil
		}
		return []string{tokenizers[d.typ]}
	})
}

// addTermIndex adds a second index. The first one must remain usable, also for the past.
func (l *life) addTermIndex(a arguments) error {
	indexes, err := l.indexesOf(l.site(a))
	if err != nil || !slices.Equal(indexes[a[1]], []string{"exact"}) {
		return err
	}
	return l.reindex(a, func(definition, []string) []string { return []string{"exact", "term"} })
}

func (l *life) dropPredicate(a arguments) error {
	s, predicate := l.site(a), a[1]
	if _, ok := l.model.definitions[predicate]; !ok {
		return nil
	}
	if err := l.heal(); err != nil {
		return err
	}
	delete(l.model.definitions, predicate)
	l.model.facts.remove("", predicate)
	l.redefined[predicate] = l.step
	if len(l.sites) == 1 {
		return l.alter(s, &api.Operation{DropAttr: predicate})
	}
	l.changeTopology(s, func(d *topology.Document) error { d.Dropping = []string{predicate}; return nil })
	return await.Poll("the end of the drop", func() bool {
		return !slices.ContainsFunc(l.sites, func(s *site) bool { return len(s.state().Site.Topology.Dropping) > 0 })
	})
}

// dropData drops all data of a cluster without other sites and, for an odd number, its schema.
func (l *life) dropData(a arguments) error {
	if len(l.sites) > 1 || l.isSecure { // with access control, it also removes the users
		return nil
	}
	clear(l.model.facts)
	for p := range l.model.definitions {
		l.redefined[p] = l.step
	}
	if a.number(0)%2 == 0 {
		return l.alter(l.sites[0], &api.Operation{DropOp: api.Operation_DATA})
	}
	clear(l.model.definitions)
	if err := l.alter(l.sites[0], &api.Operation{DropAll: true}); err != nil {
		return err
	}
	return l.defineLabels()
}
