package reference

import (
	"slices"
	"strings"
)

// fieldsOf returns the fields of a query node. It replaces each expand by fields, which depend on the types of all graph nodes
// at this level.
func (e *evaluator) fieldsOf(n *node) []*node {
	if !slices.ContainsFunc(n.kids, func(k *node) bool { return k.kind == expandOf }) {
		return n.kids
	}
	if list, ok := e.expanded[n]; ok {
		return list
	}
	var list []*node
	for _, k := range n.kids {
		if k.kind != expandOf {
			list = append(list, k)
			continue
		}
		for _, pred := range e.expand(e.level(n), k) {
			f := expandedField(k, pred)
			if f == nil || f.kind == edge && k.kids == nil && e.cascade(n) == nil { // @cascade also requires edges that are not shown
				continue
			}
			e.parent[f] = n
			e.enter(f, e.blocks[n])
			list = append(list, f)
		}
	}
	e.expanded[n] = list
	return list
}

// expand returns the predicates that an expand represents: the fields of the given types, the fields of all types of the graph
// nodes, or the values of a variable. Their order is undefined (docs/dql-facts.md, fact 92); the evaluator follows the engine.
func (e *evaluator) expand(nodes []uid, k *node) (preds []string) {
	if k.arg != "" {
		for _, v := range e.variable(k.arg) {
			preds = append(preds, v.(string))
		}
		slices.Sort(preds)
		return slices.Compact(preds)
	}
	names := k.types
	if names == nil {
		for _, t := range nodeTypes() {
			if slices.ContainsFunc(nodes, func(u uid) bool { return slices.Contains(e.g.values[typeOf][u], value(t.name)) }) {
				names = append(names, t.name)
			}
		}
	}
	for _, name := range names {
		for _, t := range nodeTypes() {
			for _, f := range t.fields {
				if t.name == name && !slices.Contains(preds, f) {
					preds = append(preds, f)
				}
			}
		}
	}
	return preds
}

// expandedField returns the field that an expand creates for a predicate. It has all facets and languages. An edge gets the
// body, filter, order and paging of the expand. The result is nil if the predicate does not exist, or if it has values and the
// expand has a filter.
func expandedField(k *node, pred string) *node {
	known := slices.ContainsFunc(predicates(), func(p predicate) bool { return p.name == strings.TrimPrefix(pred, "~") })
	if !known {
		return nil
	}
	f := &node{kind: scalar, pred: pred, facets: &facets{all: true, implied: true}}
	for _, p := range predicates() {
		switch {
		case p.name != strings.TrimPrefix(pred, "~"):
		case p.kind != "uid" && k.filter != nil:
			return nil
		case p.kind == "uid":
			f.kind, f.filter, f.page, f.orders = edge, k.filter, k.page, k.orders
			if k.facets != nil {
				f.facets = k.facets
			}
			for _, kid := range k.kids {
				f.kids = append(f.kids, kid.clone())
			}
		case p.lang:
			f.pred += "@*"
		}
	}
	return f
}

// inTypes reports whether a predicate is a field of any type.
func inTypes(pred string) bool {
	return slices.ContainsFunc(nodeTypes(), func(t nodeType) bool { return slices.Contains(t.fields, pred) })
}
