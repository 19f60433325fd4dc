package reference

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"
)

// facet is a facet of an edge or value.
type facet struct {
	key string
	v   value
}

// facetKinds contains the kind of each facet by key.
var facetKinds = map[string]string{"close": "bool", "note": "string", "part": "float", "since": "time", "w": "int"}

// facetKeys returns the keys of all facets in order.
func facetKeys() []string { return []string{"close", "note", "part", "since", "w"} }

func randomFacets(rnd *rand.Rand) (list []facet) {
	for _, key := range facetKeys() {
		if rnd.IntN(2) == 0 {
			list = append(list, facet{key, randomValue(rnd, facetKinds[key])})
		}
	}
	return list
}

// facetsText formats facets as in an N-Quad. Their notation determines their types (docs/dql-facts.md, fact 106).
func facetsText(facets []facet) string {
	var parts []string
	for _, f := range facets {
		text := plain(f.v)
		switch v := f.v.(type) {
		case float64:
			text = strconv.FormatFloat(v, 'f', 2, 64)
		case string:
			text = strconv.Quote(v)
		case time.Time:
			text = v.Format(time.RFC3339)
		}
		parts = append(parts, f.key+"="+text)
	}
	if parts == nil {
		return ""
	}
	return " (" + strings.Join(parts, ", ") + ")"
}

// onEdge returns the facets of an edge. A reverse edge has the facets of its forward edge.
func (g *triples) onEdge(pred string, from, to uid) []facet {
	if forward, ok := strings.CutPrefix(pred, "~"); ok {
		return g.facets[element{forward, to, from.String()}]
	}
	return g.facets[element{pred, from, to.String()}]
}

// onValue returns the facets of a value.
func (g *triples) onValue(attr string, u uid, v value) []facet {
	return g.facets[element{attr, u, plain(v)}]
}

func facetOf(list []facet, key string) (value, bool) {
	i := slices.IndexFunc(list, func(f facet) bool { return f.key == key })
	if i < 0 {
		return nil, false
	}
	return list[i].v, true
}

// facets contains the @facets directives of a field: the requested facets, and the order and filter by facets.
type facets struct {
	all     bool
	implied bool // requested by an expand, not by the query itself
	keys    []facetKey
	filter  *cond // filter by facets; its pred fields contain the keys of facets
}

// facetKey is a requested facet. It can also define the order or a variable.
type facetKey struct {
	key, alias string
	v          *node // the variable, whose values belong to the targets of the edge
	order      string
}

func (f *facets) text() string {
	if f == nil {
		return ""
	}
	var b strings.Builder
	if f.all {
		b.WriteString(" @facets")
	}
	var parts []string
	for _, k := range f.keys {
		part := k.key
		switch {
		case k.v != nil:
			part = k.v.v + " as " + part
		case k.alias != "":
			part = k.alias + ": " + part
		case k.order != "":
			part = k.order + ": " + part
		}
		parts = append(parts, part)
	}
	if parts != nil {
		fmt.Fprintf(&b, " @facets(%s)", strings.Join(parts, ", "))
	}
	if f.filter != nil {
		b.WriteString(" @facets(" + f.filter.text() + ")")
	}
	return b.String()
}

// keeps reports whether an edge or value with these facets passes the filter. A function is false for a missing facet.
func (f *facets) keeps(list []facet) bool {
	return f == nil || f.filter == nil || meets(f.filter, list)
}

func meets(c *cond, list []facet) bool {
	switch c.op {
	case "and":
		return !slices.ContainsFunc(c.kids, func(k *cond) bool { return !meets(k, list) })
	case "or":
		return slices.ContainsFunc(c.kids, func(k *cond) bool { return meets(k, list) })
	case "not":
		return !meets(c.kids[0], list)
	}
	v, ok := facetOf(list, c.pred)
	return ok && test(c.op, v, c.args)
}

// sort sorts the targets of edges by the facets of the edges, and targets with equal facets by uid. Missing facets come last in
// both directions.
func (f *facets) sort(targets []uid, facetsOf func(to uid) []facet) {
	if f == nil || !slices.ContainsFunc(f.keys, func(k facetKey) bool { return k.order != "" }) {
		return
	}
	slices.SortFunc(targets, func(a, b uid) int {
		for _, k := range f.keys {
			if k.order == "" {
				continue
			}
			x, hasX := facetOf(facetsOf(a), k.key)
			y, hasY := facetOf(facetsOf(b), k.key)
			if c := compareSome(x, y, hasX, hasY, k.order == "orderdesc"); c != 0 {
				return c
			}
		}
		return cmp.Compare(a, b)
	})
}

// show returns the requested facets of an edge or value. Their keys start with the name of the field (docs/dql-facts.md, fact
// 24).
func (f *facets) show(name string, list []facet) (o object) {
	if f == nil {
		return nil
	}
	for _, x := range list {
		if i := slices.IndexFunc(f.keys, func(k facetKey) bool { return k.key == x.key }); i >= 0 || f.all {
			o = append(o, member{key: f.name(name, x.key), json: json(x.v), alias: !f.implied})
		}
	}
	return o
}

// name returns the key of a facet in the response. An alias replaces the whole key.
func (f *facets) name(field, key string) string {
	for _, k := range f.keys {
		if k.key == key && k.alias != "" {
			return k.alias
		}
	}
	return field + "|" + key
}

// showList returns the facets of a list of values. For each facet key, an object maps indexes of the list to values. The keys
// are in the order of their first occurrence.
func (f *facets) showList(name string, each [][]facet) (o object) {
	for i, list := range each {
		for _, m := range f.show(name, list) {
			at := slices.IndexFunc(o, func(have member) bool { return have.key == m.key })
			if at < 0 {
				at = len(o)
				o = append(o, member{key: m.key, alias: m.alias})
			}
			o[at].json += "," + strconv.Quote(strconv.Itoa(i)) + ":" + m.json
		}
	}
	for i := range o {
		o[i].json = "{" + o[i].json[1:] + "}"
	}
	return o
}

// facetVariable computes a facet variable. Its value at a graph node is the sum over the edges that lead to it
// (docs/dql-facts.md, fact 64).
func (e *evaluator) facetVariable(n *node, m map[uid]value) {
	at := e.parent[n]
	for _, u := range e.remaining(e.parent[at]) {
		for _, to := range e.shownRows(at, u) {
			v, ok := facetOf(e.g.onEdge(at.pred, u, to), n.pred)
			if old, summed := m[to]; ok && summed {
				m[to], _ = fold("sum", []value{old, v})
			} else if ok {
				m[to] = v
			}
		}
	}
}

func (f *facets) clone() *facets {
	if f == nil {
		return nil
	}
	out := &facets{all: f.all, implied: f.implied, filter: f.filter.clone()}
	for _, k := range f.keys {
		if k.v != nil {
			k.v = k.v.clone()
		}
		out.keys = append(out.keys, k)
	}
	return out
}
