package reference

import (
	"cmp"
	"slices"
)

// evaluator evaluates one query. It caches only the computed levels and variables.
type evaluator struct {
	g      *triples
	parent map[*node]*node
	blocks map[*node]*node          // the block that contains each query node
	defs   map[string]*node         // the query node that defines each variable
	levels map[*node][]uid          // results of level
	vars   map[string]map[uid]value // results of variable
	sets   map[string][]uid         // results of set

	expanded map[*node][]*node // fields of the query nodes that contain an expand
}

func newEvaluator(g *triples, q *query) *evaluator {
	e := &evaluator{
		g: g, parent: map[*node]*node{}, blocks: map[*node]*node{}, defs: map[string]*node{},
		levels: map[*node][]uid{}, vars: map[string]map[uid]value{}, sets: map[string][]uid{}, expanded: map[*node][]*node{},
	}
	for _, b := range q.blocks {
		e.enter(b, b)
	}
	return e
}

func (e *evaluator) enter(n, b *node) {
	e.blocks[n] = b
	if n.v != "" {
		e.defs[n.v] = n
	}
	if n.facets != nil {
		for _, k := range n.facets.keys {
			if k.v != nil {
				e.parent[k.v] = n
				e.enter(k.v, b)
			}
		}
	}
	for _, k := range n.kids {
		e.parent[k] = n
		e.enter(k, b)
	}
}

// distinct returns a sorted copy of a list without duplicates.
func distinct(list []uid) []uid {
	list = slices.Clone(list)
	slices.Sort(list)
	return slices.Compact(list)
}

// root returns the graph nodes that a root function finds, in ascending order.
func (e *evaluator) root(c *cond) []uid {
	if c.op == "uid" {
		list := slices.Clone(c.uids) // uid() does not check whether graph nodes exist (docs/dql-facts.md, fact 6)
		for _, v := range c.vars {
			list = append(list, e.set(v)...)
		}
		for i, u := range list {
			if u == constant {
				list[i] = 0 // for a variable with one value for all graph nodes, uid() returns 0x0
			}
		}
		return distinct(list)
	}
	nodes := e.g.nodes
	if c.val != "" {
		nodes = e.set(c.val) // some of them may have no data
	}
	var list []uid
	for _, u := range nodes {
		if c.count && len(e.g.edges[c.pred][u]) == 0 {
			continue // counts of zero are not indexed (docs/dql-facts.md, fact 82)
		}
		if c.op == "match" && !slices.ContainsFunc(e.subjects(c, u), func(v value) bool { return shareTrigram(v.(string), c.args[0].(string)) }) {
			continue // at the root, match finds only texts with a common trigram (docs/dql-facts.md, fact 88)
		}
		if e.holds(c, u) {
			list = append(list, u)
		}
	}
	return list
}

// holds reports whether a graph node satisfies a condition.
func (e *evaluator) holds(c *cond, u uid) bool {
	switch c.op {
	case "and":
		return !slices.ContainsFunc(c.kids, func(k *cond) bool { return !e.holds(k, u) })
	case "or":
		return slices.ContainsFunc(c.kids, func(k *cond) bool { return e.holds(k, u) })
	case "not":
		return !e.holds(c.kids[0], u)
	case "uid":
		return slices.Contains(e.root(c), u)
	case "uid_in":
		wanted := slices.Clone(c.uids)
		for _, v := range c.vars {
			wanted = append(wanted, e.set(v)...)
		}
		return slices.ContainsFunc(e.g.edges[c.pred][u], func(to uid) bool { return slices.Contains(wanted, to) })
	case "has":
		return e.has(c.pred, u)
	case "type":
		return slices.Contains(e.g.values[typeOf][u], c.args[0])
	}
	return slices.ContainsFunc(e.subjects(c, u), func(v value) bool { return test(c.op, v, e.arguments(c)) })
}

func (e *evaluator) has(pred string, u uid) bool {
	return len(e.g.seenBy(pred, u)) > 0 || len(e.g.edges[pred][u]) > 0
}

// subjects returns the values of a graph node that a function tests.
func (e *evaluator) subjects(c *cond, u uid) []value {
	switch {
	case c.count:
		return []value{int64(len(e.g.edges[c.pred][u]))}
	case c.val != "":
		if v, ok := e.variable(c.val)[u]; ok {
			return []value{v}
		}
		return nil
	}
	return e.g.seenBy(c.pred, u)
}

// arguments returns the values to compare with: the literals, or all values of a variable (docs/dql-facts.md, fact 65).
func (e *evaluator) arguments(c *cond) []value {
	if c.from == "" {
		return c.args
	}
	var list []value
	for _, v := range e.variable(c.from) {
		list = append(list, v)
	}
	return list
}

// sorted sorts graph nodes by the given orders, and equal graph nodes by uid. Missing values come last in both directions. If the
// first key is a variable with values, graph nodes without a value are omitted (docs/dql-facts.md, fact 45).
func (e *evaluator) sorted(list []uid, orders []order) []uid {
	if len(orders) == 0 {
		return list
	}
	keys := make([]func(u uid) (value, bool), len(orders))
	for i, o := range orders {
		keys[i] = func(u uid) (value, bool) {
			if o.val != "" {
				v, ok := e.variable(o.val)[u]
				return v, ok
			}
			return first(e.g.valuesOf(o.key, u))
		}
	}
	if orders[0].val != "" && len(e.variable(orders[0].val)) > 0 {
		list = slices.DeleteFunc(slices.Clone(list), func(u uid) bool { _, ok := keys[0](u); return !ok })
	}
	list = slices.Clone(list)
	slices.SortFunc(list, func(a, b uid) int {
		for i, o := range orders {
			x, hasX := keys[i](a)
			y, hasY := keys[i](b)
			if c := compareSome(x, y, hasX, hasY, o.desc); c != 0 {
				return c
			}
		}
		return cmp.Compare(a, b)
	})
	return list
}

// compareSome compares two values that may be missing. Missing values come last in both directions.
func compareSome(x, y value, hasX, hasY, desc bool) int {
	switch {
	case hasX != hasY:
		return map[bool]int{true: -1, false: 1}[hasX]
	case !hasX:
		return 0
	case desc:
		return -compare(x, y)
	}
	return compare(x, y)
}

// first returns the first value of a list, if it has one.
func first(list []value) (value, bool) {
	if len(list) == 0 {
		return nil, false
	}
	return list[0], true
}

// paged applies paging to a list (docs/dql-facts.md, fact 41).
func paged(list []uid, p page) []uid {
	if p.first < 0 {
		return list[max(0, len(list)+p.first):]
	}
	list = list[min(p.offset, len(list)):]
	if p.first > 0 {
		list = list[:min(p.first, len(list))]
	}
	return list
}

// cascade returns the predicates of the @cascade that applies to a query node: its own predicates, or those of the nearest
// ancestor (docs/dql-facts.md, fact 52).
func (e *evaluator) cascade(n *node) []string {
	for ; n != nil; n = e.parent[n] {
		if n.cascade != nil {
			return n.cascade
		}
	}
	return nil
}

// candidates returns the results of a block (u is 0), or the targets of an edge of u, before @cascade. If a @cascade applies, the
// method rows does the paging later.
func (e *evaluator) candidates(n *node, u uid) []uid {
	var list []uid
	if n.kind == block {
		list = e.root(n.fn)
	} else {
		list = e.g.edges[n.pred][u]
	}
	onEdge := func(to uid) []facet { return e.g.onEdge(n.pred, u, to) }
	list = slices.DeleteFunc(slices.Clone(list), func(to uid) bool {
		return n.page.after > 0 && to <= n.page.after || n.filter != nil && !e.holds(n.filter, to) || !n.facets.keeps(onEdge(to))
	})
	list = e.sorted(list, n.orders)
	n.facets.sort(list, onEdge)
	if e.cascade(n) == nil {
		list = paged(list, n.page)
	}
	return list
}

// rows returns the candidates that remain after @cascade and paging.
func (e *evaluator) rows(n *node, u uid) []uid {
	list := e.candidates(n, u)
	if e.cascade(n) == nil {
		return list
	}
	list = slices.DeleteFunc(list, func(to uid) bool { return !e.survives(n, to) })
	return paged(list, n.page) // paging follows @cascade (docs/dql-facts.md, fact 53)
}

// survives reports whether a graph node has all fields that @cascade requires (docs/dql-facts.md, fact 51).
func (e *evaluator) survives(n *node, u uid) bool {
	list := e.cascade(n)
	for _, k := range e.fieldsOf(n) {
		if list[0] != "" && !slices.Contains(list, k.pred) {
			continue
		}
		if k.kind == scalar && len(e.shownValues(k, u)) == 0 || k.kind == edge && k.groups == nil && len(e.rows(k, u)) == 0 {
			return false
		}
	}
	return true
}

// level returns all graph nodes that a block or edge reaches before @cascade, in ascending order.
func (e *evaluator) level(n *node) []uid {
	if list, ok := e.levels[n]; ok {
		return list
	}
	var list []uid
	if n.kind == block {
		list = e.candidates(n, 0)
	} else {
		for _, u := range e.level(e.parent[n]) {
			list = append(list, e.candidates(n, u)...)
		}
	}
	e.levels[n] = distinct(list)
	return e.levels[n]
}

// remaining returns all graph nodes that the response shows for a block or edge, in ascending order.
func (e *evaluator) remaining(n *node) []uid {
	if n.kind == block {
		return distinct(e.rows(n, 0))
	}
	var list []uid
	for _, u := range e.remaining(e.parent[n]) {
		list = append(list, e.shownRows(n, u)...)
	}
	return distinct(list)
}

// rowsAt returns the targets that an edge shows for the last graph node of a path from the root. @ignorereflex removes the graph nodes of
// the path before the page is cut (docs/dql-facts.md, fact 55).
func (e *evaluator) rowsAt(n *node, path []uid) []uid {
	u := path[len(path)-1]
	if !e.reflexive(n) || n.groups != nil {
		return e.rows(n, u)
	}
	return paged(slices.DeleteFunc(e.unpagedRows(n, u), func(to uid) bool { return slices.Contains(path, to) }), n.page)
}

// unpagedRows is like rows, but ignores first and offset.
func (e *evaluator) unpagedRows(n *node, u uid) []uid {
	p := n.page
	defer func() { n.page = p }()
	n.page.first, n.page.offset = 0, 0
	return e.rows(n, u)
}

// shownRows returns the targets that an edge shows for u on any path from the root.
func (e *evaluator) shownRows(n *node, u uid) []uid {
	if !e.reflexive(n) {
		return e.rows(n, u)
	}
	var shown []uid
	for _, path := range e.paths(e.parent[n]) {
		if path[len(path)-1] == u {
			shown = append(shown, e.rowsAt(n, path)...)
		}
	}
	return slices.DeleteFunc(e.unpagedRows(n, u), func(to uid) bool { return !slices.Contains(shown, to) })
}

// paths returns the paths from the root to the objects of a block or edge.
func (e *evaluator) paths(n *node) (all [][]uid) {
	if n.kind == block {
		for _, u := range e.rows(n, 0) {
			all = append(all, []uid{u})
		}
		return all
	}
	for _, path := range e.paths(e.parent[n]) {
		for _, to := range e.rowsAt(n, path) {
			all = append(all, append(slices.Clone(path), to))
		}
	}
	return all
}
