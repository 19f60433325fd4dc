package reference

import (
	"maps"
	"math"
	"slices"
	"strings"
)

// set returns the uids of a variable in ascending order. For a value variable these are the graph nodes that have a value
// (docs/dql-facts.md, fact 60).
func (e *evaluator) set(name string) []uid {
	if list, ok := e.sets[name]; ok {
		return list
	}
	n := e.defs[name]
	var list []uid
	switch {
	case n.kind == edge && e.blocks[n].recurse != nil:
		list = e.recursion(e.blocks[n]).reached[n]
	case n.kind == block || n.kind == edge:
		list = e.remaining(n) // @cascade applies to uid variables
	case n.kind == uidOf:
		list = e.remaining(e.parent[n])
	default:
		list = slices.Collect(maps.Keys(e.variable(name)))
	}
	e.sets[name] = distinct(list)
	return e.sets[name]
}

// constant is the key of a value that applies to all graph nodes (docs/dql-facts.md, fact 58).
const constant uid = 1<<64 - 1

// variable returns the values of a variable by graph node. It has only the graph nodes that the response shows.
func (e *evaluator) variable(name string) map[uid]value {
	if m, ok := e.vars[name]; ok {
		return m
	}
	n := e.defs[name]
	m := map[uid]value{}
	e.vars[name] = m
	at := e.parent[n]
	if at == nil || n.kind == edge || n.kind == uidOf {
		return m // a uid variable has no values
	}
	if at.groups != nil {
		e.groupVariable(n, m)
		return m
	}
	if at.kind == block && at.fn == nil {
		if v, ok := e.singleValue(n); ok {
			m[constant] = v
		}
		return m
	}
	if n.kind == facetVar {
		e.facetVariable(n, m)
		return m
	}
	if n.kind == countUID {
		m[constant] = int64(len(e.remaining(at)))
		return m
	}
	nodes := e.remaining(at)
	if at.recurse != nil {
		nodes = e.recursion(at).printed
	}
	for _, u := range nodes {
		if v, ok := e.valueAt(n, u); ok {
			m[u] = v
		}
	}
	return m
}

// valueAt returns the value of a field at a graph node.
func (e *evaluator) valueAt(n *node, u uid) (value, bool) {
	at := e.parent[n]
	switch n.kind {
	case scalar:
		if list := e.shownValues(n, u); len(list) > 0 {
			return list[0].v, true
		}
	case countOf:
		var list []uid
		for _, to := range e.g.edges[n.pred][u] {
			if to > n.page.after && (n.filter == nil || e.holds(n.filter, to)) && n.facets.keeps(e.g.onEdge(n.pred, u, to)) {
				list = append(list, to)
			}
		}
		if n.filter != nil { // without a filter, first and offset have no effect
			list = paged(list, n.page)
		}
		return int64(len(e.shownValues(n, u)) + len(list)), true
	case valOf:
		v, ok := lookup(e.variableAt(n.arg, at), u)
		return v, ok
	case mathOf:
		r := e.formula(n.expr, at, u)
		return finite(r.v), r.ok
	case aggregate:
		var list []value
		values := e.variable(n.arg)
		def := e.defs[n.arg]
		for _, to := range e.shownRows(e.parent[def], u) {
			v, ok := values[to]
			if def.kind == facetVar { // only the edge from u counts
				v, ok = facetOf(e.g.onEdge(e.parent[def].pred, u, to), def.pred)
			}
			if ok {
				list = append(list, v)
			}
		}
		return fold(n.op, list)
	}
	return nil, false
}

// finite replaces infinite results by the largest finite number, and NaN by 0 (docs/dql-facts.md, fact 12).
func finite(v value) value {
	f, ok := v.(float64)
	switch {
	case ok && math.IsInf(f, 0):
		return math.Copysign(math.MaxFloat64, f)
	case ok && math.IsNaN(f):
		return 0.0
	}
	return v
}

// shownValue is a value of a field with its attribute, which includes the language.
type shownValue struct {
	v    value
	attr string
}

// shownValues returns the values of a field at a graph node that pass the facet filter.
func (e *evaluator) shownValues(n *node, u uid) (list []shownValue) {
	attrs := []string{e.g.chosen(n.pred, u)}
	if pred, all := strings.CutSuffix(n.pred, "@*"); all {
		attrs = e.g.inLanguages(pred, u)
	}
	for _, attr := range attrs {
		for _, v := range e.g.values[attr][u] {
			if n.facets.keeps(e.g.onValue(attr, u, v)) {
				list = append(list, shownValue{v, attr})
			}
		}
	}
	return list
}

func lookup(m map[uid]value, u uid) (value, bool) {
	if v, ok := m[constant]; ok {
		return v, true
	}
	v, ok := m[u]
	return v, ok
}

// variableAt returns the values of a variable at a level. Below its definition each value is the sum over all paths
// (docs/dql-facts.md, fact 56). Elsewhere the values are unchanged (docs/dql-facts.md, fact 57).
func (e *evaluator) variableAt(name string, level *node) map[uid]value {
	from := e.parent[e.defs[name]]
	var path []*node // blocks and edges above level, up to the edge just below the definition; level is the first
	for n := level; n != from; n = e.parent[n] {
		if n == nil {
			return e.variable(name)
		}
		path = append(path, n)
	}
	m := e.variable(name)
	for _, n := range slices.Backward(path) {
		below := map[uid]value{}
		for _, u := range e.remaining(e.parent[n]) {
			v, ok := m[u]
			if !ok || !numeric(v) {
				continue // only numbers propagate
			}
			for _, to := range e.shownRows(n, u) {
				if old, ok := below[to]; ok {
					below[to], _ = fold("sum", []value{old, v})
				} else {
					below[to] = v
				}
			}
		}
		m = below
	}
	return m
}

func numeric(v value) bool {
	switch v.(type) {
	case int64, float64:
		return true
	}
	return false
}

// fold computes an aggregate function.
func fold(op string, list []value) (value, bool) {
	if len(list) == 0 {
		return nil, false
	}
	out := list[0]
	total, whole := 0.0, true
	for i, v := range list {
		if c := 0; op == "min" || op == "max" {
			c = compare(v, out)
			if op == "min" && c < 0 || op == "max" && c > 0 {
				out = v
			}
			continue
		}
		_, isInt := v.(int64)
		whole = whole && isInt
		if i == 0 {
			total = number(v) // the sum 0 + -0 would lose the sign
		} else {
			total += number(v)
		}
	}
	switch {
	case op == "avg":
		return total / float64(len(list)), true // always a float (docs/dql-facts.md, fact 62)
	case op == "sum" && whole:
		return int64(total), true
	case op == "sum":
		return total, true
	}
	return out, true
}

// singleValue returns the value of an aggregate or expression in a block without a root function.
func (e *evaluator) singleValue(n *node) (value, bool) {
	if n.kind == mathOf {
		r := e.formula(n.expr, e.parent[n], constant)
		return finite(r.v), r.ok
	}
	m := e.variable(n.arg)
	var list []value
	for _, u := range slices.Sorted(maps.Keys(m)) {
		list = append(list, m[u])
	}
	return fold(n.op, list)
}
