package sitesim

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// definition is the definition of a predicate, without its indexes.
type definition struct {
	typ        string
	list, lang bool
	crdt       string
}

// firstDefinitions contains the predicates of TestLife, as they are defined before their first write.
var firstDefinitions = map[string]definition{
	"a": {typ: "string"}, "b": {typ: "int", list: true}, "c": {typ: "string", lang: true}, "d": {typ: "float"},
	"flag": {typ: "bool"}, "time": {typ: "datetime", list: true}, "place": {typ: "geo"}, "vector": {typ: "float32vector"},
	"boss": {typ: "uid"}, "knows": {typ: "uid", list: true},
	"likes": {typ: "int", crdt: "counter"}, "views": {typ: "int", crdt: "gcounter"}, "pool": {typ: "string", list: true, crdt: "orset"},
}

// tokenizers contains an index for each type that has one.
var tokenizers = map[string]string{
	"string": "exact", "int": "int", "float": "float", "bool": "bool", "datetime": "year", "geo": "geo", "any": "value",
	"float32vector": `hnsw(metric: "euclidean")`,
}

// text returns the definition in the language of the schema. For edges, any tokenizer stands for the reverse edges and counts.
func (d definition) text(predicate string, tokenizers ...string) string {
	text := d.typ
	if d.list {
		text = "[" + text + "]"
	}
	switch {
	case len(tokenizers) == 0:
	case d.typ == "uid":
		text += " @reverse @count"
	default:
		text += " @index(" + strings.Join(tokenizers, ", ") + ")"
	}
	if d.lang {
		text += " @lang"
	}
	if d.crdt != "" {
		text += " @crdt(" + d.crdt + ")"
	}
	return predicate + ": " + text + " ."
}

// plainTypes are the types of numbers and texts, which can change into one another.
var plainTypes = []string{"string", "int", "float"}

func (d definition) isPlain() bool { return slices.Contains(plainTypes, d.typ) }

var languages = []string{"", "de", "fr"}

// longText is too long for an exact index.
var longText = strings.Repeat("long ", 14_000)

// value returns the text of the k-th value of a type. Responses have the same text after textOf.
func (d definition) value(k int) string {
	switch {
	case d.typ == "bool":
		return strconv.FormatBool(k%2 == 0)
	case d.typ == "datetime":
		return fmt.Sprintf("20%02d-02-03T04:05:06Z", k)
	case d.typ == "geo":
		return fmt.Sprintf(`{"coordinates":[%d.5,1.25],"type":"Point"}`, k)
	case d.typ == "float32vector":
		return fmt.Sprintf("[%d,1%s]", k, strings.Repeat(",2", k%2))
	case k == 6 && d.typ != "int":
		return "2.5"
	case k > 6 && d.typ == "string":
		return []string{"word", "a \"quoted\" \\ Übung\non two lines", longText}[(k-7)%3]
	}
	return strconv.Itoa(k % 4)
}

// fact is a value or an edge.
type fact struct{ uid, predicate, lang, value string }

func (f fact) String() string {
	return fmt.Sprintf("<%s> <%s> %.40q%s", f.uid, f.predicate, f.value, strings.TrimSuffix("@"+f.lang, "@"))
}

// facts contains the facet of each value and edge, or "" if it has none.
type facts map[fact]string

// of returns the facts of a predicate.
func (fs facts) of(predicate string) facts {
	out := maps.Clone(fs)
	maps.DeleteFunc(out, func(f fact, _ string) bool { return f.predicate != predicate })
	return out
}

// remove deletes the facts of a graph node and a predicate. "" matches all.
func (fs facts) remove(uid, predicate string) {
	maps.DeleteFunc(fs, func(f fact, _ string) bool {
		return (uid == "" || f.uid == uid) && (predicate == "" || f.predicate == predicate)
	})
}

func (fs facts) has(f fact) bool {
	_, ok := fs[f]
	return ok
}

// sortedOf returns the facts of a graph node, in the order of their languages and values.
func (fs facts) sortedOf(uid string) []fact {
	all := slices.SortedFunc(maps.Keys(fs), func(a, b fact) int { return strings.Compare(a.lang+a.value, b.lang+b.value) })
	return slices.DeleteFunc(all, func(f fact) bool { return f.uid != uid })
}

// unset deletes a fact of a list, or else any value in its place.
func (fs facts) unset(f fact, d definition) {
	maps.DeleteFunc(fs, func(o fact, _ string) bool {
		return o == f || !d.list && o.uid == f.uid && o.predicate == f.predicate && o.lang == f.lang
	})
}

// differ returns an error that lists the differences between fs and the expected facts, or nil if there are none.
func (fs facts) differ(want facts) error {
	var lines []string
	for f, facet := range want {
		if got, ok := fs[f]; !ok {
			lines = append(lines, fmt.Sprint("missing: ", f))
		} else if got != facet {
			lines = append(lines, fmt.Sprintf("%v has the facet %q, want %q", f, got, facet))
		}
	}
	for f := range fs {
		if _, ok := want[f]; !ok {
			lines = append(lines, fmt.Sprint("unexpected: ", f))
		}
	}
	if len(lines) == 0 {
		return nil
	}
	slices.Sort(lines)
	return fmt.Errorf("%s", strings.Join(lines[:min(len(lines), 8)], "; "))
}

// model is the data that a site must have.
type model struct {
	definitions map[string]definition
	facts       facts
}

func (m *model) clone() *model { return &model{maps.Clone(m.definitions), maps.Clone(m.facts)} }

// set adds a fact. It replaces the old value, unless the predicate is a list.
func (m *model) set(f fact, facet string) {
	m.facts.unset(f, m.definitions[f.predicate])
	m.facts[f] = facet
}

// labelPredicate gives each graph node the name by which the steps of a script refer to it.
const labelPredicate = "label"

// find returns the uid of the graph node with a label, or "" if there is none.
func (m *model) find(label string) string {
	for f := range m.facts {
		if f.predicate == labelPredicate && f.value == label {
			return f.uid
		}
	}
	return ""
}

// uids returns all uids that occur in the data.
func (m *model) uids() map[string]bool {
	out := map[string]bool{}
	for f := range m.facts {
		out[f.uid] = true
		if m.definitions[f.predicate].typ == "uid" {
			out[f.value] = true
		}
	}
	return out
}

// permissions is what a site with access control has besides the shared data.
type permissions struct {
	hasUser bool              // the user rita exists, and may read all predicates
	visible string            // the label of the only graph node that a rule lets rita see; "" without a rule
	tenants map[uint64]string // the only value in each further namespace
}

func (p permissions) clone() permissions {
	p.tenants = maps.Clone(p.tenants)
	return p
}
