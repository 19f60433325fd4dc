package sitesim

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/internal/fault"
)

// This file has the steps that write in Cypher.

// The predicates that Cypher creates in a life. Each relationship has a unique number in its property k, and a value in v. Its fact has
// this number in place of a language, and the value as its facet.
const (
	anyPredicate      = "note"
	parallelPredicate = "paid"
)

var cypherDefinitions = map[string]definition{anyPredicate: {typ: "any"}, parallelPredicate: {typ: "uid", list: true}}

func isOfCypher(predicate string) bool {
	_, ok := cypherDefinitions[predicate]
	return ok
}

// relationship returns the fact of the relationship with the number k.
func relationship(start, end string, k int) fact {
	return fact{start, parallelPredicate, strconv.Itoa(k), end}
}

// cypherValue is a value in the JSON of parameters and results, with its type and text in the change stream.
type cypherValue struct{ json, typ, text string }

var cypherValues = []cypherValue{
	{`1`, "int", "1"},
	{`1.0`, "float", "1"},
	{`"1"`, "string", "1"},
	{`[3,1,3]`, "list", `[3,1,3]`},
	{`[]`, "list", `[]`},
	{`{"$type":"date","value":"2024-02-29"}`, "date", "2024-02-29"},
	{`{"$type":"duration","value":"P1Y2M3DT4H0.5S"}`, "duration", "P1Y2M3DT4H0.5S"},
	{`{"$type":"point","srid":7203,"x":1.0,"y":2.5}`, "point", "SRID=7203;POINT(1 2.5)"},
	{`{"$type":"datetime","value":"2024-10-27T02:30:00+01:00[Europe/Berlin]"}`, "zoneddatetime", "2024-10-27T02:30:00+01:00[Europe/Berlin]"},
	{`["b","a \"quoted\", \\ Übung\n)",""]`, "list", `["b","a \"quoted\", \\ Übung\n)",""]`},
	{`true`, "bool", "true"},
	{`"2024-02-29T12:30:00Z"`, "string", "2024-02-29T12:30:00Z"},
	{`9007199254740993`, "int", "9007199254740993"},
	{`{"$type":"float","value":"NaN"}`, "float", "NaN"},
	{`[1.0,0.1,{"$type":"float","value":"-Infinity"}]`, "list", `[1.0,0.1,{"@type":"float","@value":"-Inf"}]`},
	{`[{"$type":"date","value":"2024-02-29"},{"$type":"date","value":"1961-04-25"}]`, "list", `[{"@type":"date","@value":"2024-02-29"},{"@type":"date","@value":"1961-04-25"}]`},
	{`{"$type":"localtime","value":"12:30:00.000000001"}`, "localtime", "12:30:00.000000001"},
	{`{"$type":"time","value":"12:30:00+05:45"}`, "time", "12:30:00+05:45"},
	{`{"$type":"localdatetime","value":"2024-02-29T12:30:00"}`, "localdatetime", "2024-02-29T12:30:00"},
	{`{"$type":"datetime","value":"2024-02-29T12:30:00+05:45"}`, "datetime", "2024-02-29T12:30:00+05:45"},
	{`{"$type":"point","srid":4326,"x":13.4,"y":52.5}`, "geo", `{"type":"Point","coordinates":[13.4,52.5]}`},
	{`{"$type":"point","srid":4979,"x":13.4,"y":52.5,"z":34.0}`, "geo", `{"type":"Point","coordinates":[13.4,52.5,34]}`},
	{`{"$type":"bytes","value":"AP8="}`, "binary", "AP8="},
	{`""`, "string", ""},
}

// value returns the JSON of the value that two arguments select, beginning with the i-th one.
func (a arguments) value(i int) string {
	return cypherValues[(a.number(i)+10*a.number(i+1))%len(cypherValues)].json
}

// cypherWrite is a statement that writes.
type cypherWrite struct {
	statement  string
	parameters map[string]string // in JSON
	change     func(*model)      // its effect
}

// writeCypher is like write, for a statement. The statement creates those of the predicates that do not exist.
func (l *life) writeCypher(s *site, w cypherWrite, predicates ...string) error {
	ctx := inCypher(l.as(s, root))
	_, ok, err := l.attempt(ctx, s, predicates[0], &api.Request{Query: w.statement, Vars: w.parameters})
	if err != nil && fault.ClassOf(fault.FromGRPC(err)) == fault.Disabled && l.cut != nil && l.cut.began.Sub(l.lastJoin) < time.Second {
		return nil // the first stored form of Cypher is refused until the new site has reported its version
	}
	if !ok {
		return err
	}
	l.apply(s, w.change)
	isNew := false
	for _, p := range predicates {
		if _, exists := l.model.definitions[p]; !exists {
			l.model.definitions[p], l.redefined[p], isNew = cypherDefinitions[p], l.step, true
		}
	}
	if isNew {
		return l.awaitExchange()
	}
	return nil
}

// prepareCypher reports whether a site may be sent a statement that writes some predicates. If one of them is new, it ends a cut.
func (l *life) prepareCypher(s *site, predicates ...string) (bool, error) {
	if l.lacksCypher {
		return false, nil
	}
	isNew := slices.ContainsFunc(predicates, func(p string) bool { return l.model.definitions[p] == definition{} })
	if !isNew && len(predicates) == 1 {
		return true, nil
	}
	if isNew {
		if err := l.heal(); err != nil {
			return false, err
		}
		predicates = append(predicates, "marker") // awaitExchange waits for the sites that can write a marker
	}
	return !slices.ContainsFunc(predicates, func(p string) bool { return !l.mustAccept(s, p) }), nil
}

// createByCypher creates a graph node with a value, and two relationships to another one. The arguments are the site, both graph nodes and
// the value.
func (l *life) createByCypher(a arguments) error {
	s, label, v := l.site(a), a[1], a.value(3)
	if l.isTaken(label) || l.modelOf(s).find(a[2]) == "" {
		return nil
	}
	if ok, err := l.prepareCypher(s, labelPredicate, anyPredicate, parallelPredicate); !ok {
		return err
	}
	end := l.modelOf(s).find(a[2])
	if end == "" {
		return nil
	}
	k := l.relationships
	l.relationships += 2
	err := l.writeCypher(s, cypherWrite{
		`MATCH (b:Thing {label: $b}) CREATE (a:Thing {label: $a, note: $v}), (a)-[:paid {k: $k, v: $v}]->(b), (a)-[:paid {k: $k + 1, v: $v}]->(b)`,
		map[string]string{"a": quote(label), "b": quote(a[2]), "v": v, "k": strconv.Itoa(k)},
		func(*model) {}, // the uid is not known yet
	}, labelPredicate, anyPredicate, parallelPredicate)
	if err != nil {
		return err
	}
	rows, err := l.askCypher(l.as(s, root), s, "MATCH (a:Thing {label: $a}) RETURN elementId(a)", map[string]string{"a": quote(label)})
	if err != nil || len(rows) != 1 || l.used[rows[0][0].text()] {
		return fmt.Errorf("got %s, want one new uid: %w", rows, err)
	}
	uid := rows[0][0].text()
	l.used[uid] = true
	l.apply(s, func(m *model) {
		m.facts[fact{uid, labelPredicate, "", label}], m.facts[fact{uid, anyPredicate, "", v}] = "", ""
		m.facts[relationship(uid, end, k)], m.facts[relationship(uid, end, k+1)] = v, v
	})
	return nil
}

// assign sets the property of a graph node to the JSON v. null removes it.
func (l *life) assign(s *site, label, v string) error {
	if _, exists := l.model.definitions[anyPredicate]; l.modelOf(s).find(label) == "" || !exists && v == "null" {
		return nil
	}
	if ok, err := l.prepareCypher(s, anyPredicate); !ok {
		return err
	}
	uid := l.modelOf(s).find(label)
	if uid == "" || v == "null" && len(l.modelOf(s).facts.of(anyPredicate).sortedOf(uid)) == 0 || !l.claim(s, uid, anyPredicate, v == "null") {
		return nil
	}
	return l.writeCypher(s, cypherWrite{
		"MATCH (n:Thing {label: $n}) SET n.note = $v",
		map[string]string{"n": quote(label), "v": v},
		func(m *model) {
			if m.facts.remove(uid, anyPredicate); v != "null" {
				m.facts[fact{uid, anyPredicate, "", v}] = ""
			}
		},
	}, anyPredicate)
}

// relate creates a relationship or, if the second number is above 6, three. The arguments are the site, the start, the end and the value.
func (l *life) relate(a arguments) error {
	s, v, n := l.site(a), a.value(3), 1+2*(a.number(4)/7)
	if m := l.modelOf(s); m.find(a[1]) == "" || m.find(a[2]) == "" {
		return nil
	}
	if ok, err := l.prepareCypher(s, parallelPredicate); !ok {
		return err
	}
	start, end := l.modelOf(s).find(a[1]), l.modelOf(s).find(a[2])
	if start == "" || end == "" || !l.claim(s, start, parallelPredicate, false) {
		return nil
	}
	first := l.relationships
	l.relationships += n
	return l.writeCypher(s, cypherWrite{
		"MATCH (a:Thing {label: $a}), (b:Thing {label: $b}) UNWIND range($k, $k + $n - 1) AS k CREATE (a)-[:paid {k: k, v: $v}]->(b)",
		map[string]string{"a": quote(a[1]), "b": quote(a[2]), "v": v, "k": strconv.Itoa(first), "n": strconv.Itoa(n)},
		func(m *model) {
			for k := first; k < first+n; k++ {
				m.facts[relationship(start, end, k)] = v
			}
		},
	}, parallelPredicate)
}

// relationshipsAt returns the relationships that a site has and that satisfy a condition, the oldest first.
func (l *life) relationshipsAt(s *site, condition func(fact) bool) []fact {
	all := slices.SortedFunc(maps.Keys(l.modelOf(s).facts.of(parallelPredicate)), func(a, b fact) int {
		return cmp.Or(cmp.Compare(len(a.lang), len(b.lang)), cmp.Compare(a.lang, b.lang))
	})
	return slices.DeleteFunc(all, func(f fact) bool { return !condition(f) })
}

// pickRelationship returns the relationship of a site that the second argument selects.
func (l *life) pickRelationship(a arguments) (fact, bool) {
	all := l.relationshipsAt(l.site(a), func(fact) bool { return true })
	if len(all) == 0 {
		return fact{}, false
	}
	return all[a.number(1)%len(all)], true
}

// claimRelationships is like claim, for changes or deletions of relationships. It permits all concurrent writes to their pairs, except
// those to a relationship that one side deletes. The step contend has these.
func (l *life) claimRelationships(s *site, list []fact, deletes bool) bool {
	for _, f := range list {
		if !l.claim(s, f.uid, parallelPredicate, false) || !l.claim(s, f.lang, parallelPredicate, deletes) {
			return false
		}
	}
	return true
}

// amend changes the value of a relationship. The arguments are the site, the relationship and the value.
func (l *life) amend(a arguments) error {
	f, ok := l.pickRelationship(a)
	if !ok || !l.claimRelationships(l.site(a), []fact{f}, false) {
		return nil
	}
	return l.writeCypher(l.site(a), amendment(f, a.value(2)), parallelPredicate)
}

func amendment(f fact, v string) cypherWrite {
	return cypherWrite{"MATCH ()-[r:paid {k: $k}]->() SET r.v = $v", map[string]string{"k": f.lang, "v": v}, func(m *model) { m.facts[f] = v }}
}

// unrelate deletes a relationship. The arguments are the site and the relationship.
func (l *life) unrelate(a arguments) error {
	f, ok := l.pickRelationship(a)
	if !ok || !l.claimRelationships(l.site(a), []fact{f}, true) {
		return nil
	}
	return l.writeCypher(l.site(a), deletion(f), parallelPredicate)
}

func deletion(f fact) cypherWrite {
	return cypherWrite{"MATCH ()-[r:paid {k: $k}]->() DELETE r", map[string]string{"k": f.lang}, without([]fact{f})}
}

// without returns a change that deletes facts.
func without(list []fact) func(*model) {
	return func(m *model) {
		for _, f := range list {
			delete(m.facts, f)
		}
	}
}

// deletePair deletes an edge with DQL, and so all relationships of its pair. The arguments are those of deleteOne.
func (l *life) deletePair(a arguments) error {
	s := l.site(a)
	start := l.modelOf(s).find(a[1])
	all := l.relationshipsAt(s, func(f fact) bool { return f.uid == start })
	if len(all) == 0 {
		return nil
	}
	end := all[a.number(3)%len(all)].value
	all = slices.DeleteFunc(all, func(f fact) bool { return f.value != end })
	if !l.claimRelationships(s, all, true) {
		return nil
	}
	_, ok, err := l.write(s, parallelPredicate, "", fmt.Sprintf("<%s> <paid> <%s> .", start, end))
	if ok {
		l.apply(s, without(all))
	}
	return err
}

// detach deletes a graph node with its edges and relationships in both directions.
func (l *life) detach(a arguments) error {
	s := l.site(a)
	m := l.modelOf(s)
	uid := m.find(a[1])
	if !l.claimNode(s, uid) || !l.claimRelationships(s, l.relationshipsAt(s, func(f fact) bool { return f.value == uid }), true) {
		return nil
	}
	var lost []fact
	for f := range m.facts {
		if f.uid == uid || f.value == uid && m.definitions[f.predicate].typ == "uid" {
			lost = append(lost, f)
		}
	}
	slices.SortFunc(lost, func(a, b fact) int { return cmp.Compare(a.String(), b.String()) }) // a refused claim keeps the earlier ones
	if slices.ContainsFunc(lost, func(f fact) bool { return !isOfCypher(f.predicate) && !l.claim(s, f.uid, f.predicate, true) }) {
		return nil
	}
	w := cypherWrite{"MATCH (n:Thing {label: $n}) DETACH DELETE n", map[string]string{"n": quote(a[1])}, without(lost)}
	return l.writeCypher(s, w, labelPredicate)
}

// contend cuts the second site off, and writes to one pair of graph nodes on both sides. The arguments are the start, the end, and one
// action for each side, in the order of their times:
//
//	0 to 3  creates a relationship
//	4, 5    deletes the oldest, or the newest relationship that the pair had before the cut
//	6, 7    changes the oldest, or the newest one
//	8, 9    deletes the edge with DQL
//
// Of two writes to one relationship, the later one wins. If both sides only create relationships, the next steps run during the cut.
func (l *life) contend(a arguments) error {
	if err := l.growTo(2); err != nil {
		return err
	}
	if len(l.homes) > 0 {
		clear(l.homes)
		l.applyHomes()
	}
	if err := l.define(parallelPredicate); err != nil {
		return err
	}
	start, end := l.model.find(a[0]), l.model.find(a[1])
	pair := l.relationshipsAt(l.sites[0], func(f fact) bool { return f.uid == start && f.value == end })
	if err := l.cutOff(arguments{"1"}); err != nil {
		return err
	}
	for side, s := range l.sites[:2] {
		time.Sleep(2 * time.Second) // after a restart, the timestamps of a site are ahead of its clock
		var err error
		switch k := a.number(2 + side); {
		case k < 4 || len(pair) == 0:
			err = l.relate(arguments{strconv.Itoa(side), a[0], a[1], a[2+side], a[3-side]})
		case k < 6:
			err = l.writeCypher(s, deletion(pair[k%2*(len(pair)-1)]), parallelPredicate)
		case k < 8:
			err = l.writeCypher(s, amendment(pair[k%2*(len(pair)-1)], cypherValues[(l.step+side)%len(cypherValues)].json), parallelPredicate)
		default:
			_, err = l.mutate(s, "", fmt.Sprintf("<%s> <paid> <%s> .", start, end))
			l.apply(s, without(pair))
		}
		if err != nil {
			return err
		}
	}
	if len(pair) == 0 || a.number(2) < 4 && a.number(3) < 4 {
		return nil
	}
	if err := l.check(); err != nil {
		return err
	}
	return l.heal()
}
