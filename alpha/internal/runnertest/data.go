package runnertest

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
)

// Schema defines the predicates of Data.
const Schema = `
	age: int @index(int) .
	score: int .
	unused: int @index(int) .
	name: string @lang .
	tags: [string] @index(exact) .
	text: string @index(search) .
	place: float32vector @index(hnsw(metric: "euclidean")) .
	friend: [uid] @reverse @count .
	link: [uid] .
	type Secret {
		age
	}`

// Nodes is the highest uid of Data. The uids from 1 on must be leased.
const Nodes = 120

// Predicates returns the names of the predicates of Schema.
func Predicates() []string {
	return []string{"age", "score", "unused", "name", "tags", "text", "place", "friend", "link"}
}

// Data is the content of a snapshot.
type Data map[list][]element

// list names the values or edges of a graph node for one predicate.
type list struct {
	predicate string
	node      graph.UID
}

// element is a value or an edge.
type element struct {
	target graph.UID // 0 for a value
	value  string
	lang   string
	weight int // the facet "weight"; 0 if there is none
}

func (e element) number() int64 {
	n, _ := strconv.ParseInt(e.value, 10, 64) // only numbers are compared
	return n
}

// isSecret reports whether a graph node has the type Secret.
func isSecret(u graph.UID) bool { return u%5 == 0 }

// NewData returns random data. Many graph nodes have equal values or none, because pages and orders go wrong there.
func NewData(rng *rand.Rand) Data {
	d := Data{}
	for u := graph.UID(1); u <= Nodes; u++ {
		add := func(predicate string, percent int, e element) {
			l := list{predicate, u}
			isKnown := slices.ContainsFunc(d[l], func(old element) bool { return old.target == e.target && old.value == e.value })
			if rng.IntN(100) < percent && !isKnown {
				d[l] = append(d[l], e)
			}
		}
		add("age", 80, element{value: strconv.Itoa(rng.IntN(maxNumber))})
		add("score", 60, element{value: strconv.Itoa(rng.IntN(maxNumber) - 5)})
		add("text", 50, element{value: strings.Repeat("pump ", rng.IntN(4)) + strings.Repeat("valve ", rng.IntN(4)) + "part"})
		add("place", 30, element{value: fmt.Sprintf("[%d, 1]", u)})
		for _, lang := range []string{"", "de", "fr"} {
			add("name", 50, element{value: fmt.Sprint("name", lang, rng.IntN(5)), lang: lang})
		}
		for range rng.IntN(5) {
			add("tags", 80, element{value: fmt.Sprint("tag", rng.IntN(6)), weight: rng.IntN(4)})
			add("link", 50, element{target: 1 + graph.UID(rng.IntN(Nodes))})
		}
		for range rng.IntN(4) * rng.IntN(6) {
			add("friend", 100, element{target: 1 + graph.UID(rng.IntN(1+rng.IntN(Nodes))), weight: rng.IntN(4)})
		}
	}
	for _, row := range d {
		slices.SortFunc(row, func(a, b element) int {
			return cmp.Or(cmp.Compare(a.target, b.target), cmp.Compare(a.lang, b.lang),
				cmp.Compare(types.Fingerprint(types.OfString(a.value)), types.Fingerprint(types.OfString(b.value))))
		})
	}
	return d
}

// maxNumber bounds the values of age and score.
const maxNumber = 20

// Changed returns a copy of d in which a third of the lists are new.
func (d Data) Changed(rng *rand.Rand) Data {
	changed, other := maps.Clone(d), NewData(rng)
	for _, l := range allLists() {
		if rng.IntN(3) == 0 {
			changed[l] = other[l]
		}
	}
	return changed
}

func allLists() (all []list) {
	for _, predicate := range Predicates() {
		for u := graph.UID(1); u <= Nodes; u++ {
			all = append(all, list{predicate, u})
		}
	}
	return all
}

// WithoutSecrets returns a copy of d without the graph nodes of the type Secret, and without the edges to them.
func (d Data) WithoutSecrets() Data {
	rest := Data{}
	for l, row := range d {
		if !isSecret(l.node) {
			rest[l] = slices.DeleteFunc(slices.Clone(row), func(e element) bool { return e.target != 0 && isSecret(e.target) })
		}
	}
	return rest
}

// NQuads returns the statements that turn the data before into d. The deletions must be executed first. before is nil for a new database.
func (d Data) NQuads(before Data) (deletions, additions []byte) {
	for u := graph.UID(1); u <= Nodes && before == nil; u++ {
		if isSecret(u) {
			additions = fmt.Appendf(additions, "<%s> <dgraph.type> \"Secret\" .\n", u)
		}
	}
	for _, l := range allLists() {
		if slices.Equal(d[l], before[l]) {
			continue
		}
		if len(before[l]) > 0 {
			deletions = fmt.Appendf(deletions, "<%s> <%s> * .\n", l.node, l.predicate)
		}
		for _, e := range d[l] {
			object := strconv.Quote(e.value)
			if e.target != 0 {
				object = fmt.Sprintf("<%s>", e.target)
			}
			if e.lang != "" {
				object += "@" + e.lang
			}
			if e.weight != 0 {
				object += fmt.Sprintf(" (weight=%d)", e.weight)
			}
			additions = fmt.Appendf(additions, "<%s> <%s> %s .\n", l.node, l.predicate, object)
		}
	}
	return deletions, additions
}
