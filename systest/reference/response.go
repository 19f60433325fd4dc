package reference

import (
	"math"
	"slices"
	"strconv"
	"strings"
)

// member is one key of a JSON object with its value. objs contains the objects in the value; @normalize needs them.
type member struct {
	key, json string
	alias     bool // whether @normalize keeps it
	ofEdge    bool // whether it is an aliased facet of the edge to the object, which @normalize also keeps
	objs      []object
}

// object is a JSON object with its keys in the order of the query (docs/dql-facts.md, fact 4).
type object []member

func (o object) json() string {
	parts := make([]string, len(o))
	for i, m := range o {
		parts[i] = strconv.Quote(m.key) + ":" + m.json
	}
	return "{" + strings.Join(parts, ",") + "}"
}

func array(list []object) string {
	parts := make([]string, len(list))
	for i, o := range list {
		parts[i] = o.json()
	}
	return "[" + strings.Join(parts, ",") + "]"
}

// json returns a value as JSON.
func json(v value) string {
	switch v := v.(type) {
	case uid:
		return strconv.Quote(v.String())
	case shape:
		return string(v)
	case float64:
		if math.IsInf(v, 0) {
			// infinite numbers become the largest finite numbers (docs/dql-facts.md, fact 12)
			return plain(math.Copysign(math.MaxFloat64, v))
		}
	}
	return literal(v)
}

// evaluate returns the response to a query.
func evaluate(g *triples, q *query) string {
	e := newEvaluator(g, q)
	var parts []string
	for _, b := range q.blocks {
		if b.alias == "var" {
			continue
		}
		list := e.block(b)
		if b.groups != nil && len(list) == 0 {
			continue // without groups the block is omitted, unlike all other visible blocks (docs/dql-facts.md, fact 68)
		}
		parts = append(parts, strconv.Quote(b.alias)+":"+array(list))
	}
	return "{" + strings.Join(parts, ",") + "}"
}

func (e *evaluator) block(b *node) (list []object) {
	switch {
	case b.fn == nil:
		for _, k := range b.kids {
			v, ok := e.singleValue(k)
			text := "null"
			if ok {
				text = json(v)
			} else if k.kind != aggregate {
				continue
			}
			list = append(list, object{{key: name(k), json: text}}) // one object for each aggregate (docs/dql-facts.md, fact 19)
		}
		return list
	case b.groups != nil:
		return e.groupObjects(b, e.rows(b, 0))
	case b.recurse != nil:
		r := e.recursion(b)
		for _, u := range e.rows(b, 0) {
			if o := r.show(r.top, u); len(o) > 0 {
				list = append(list, o)
			}
		}
		return list
	}
	list = e.objects(b, e.rows(b, 0), nil)
	for _, k := range e.fieldsOf(b) {
		if k.kind == countUID {
			list = append([]object{{{key: count(k), json: strconv.Itoa(len(e.rows(b, 0)))}}}, list...) // its own object (docs/dql-facts.md, fact 18)
		}
	}
	return list
}

// objects converts graph nodes to objects. It omits graph nodes without any field (docs/dql-facts.md, fact 6).
func (e *evaluator) objects(n *node, nodes, path []uid) (list []object) {
	for _, u := range nodes {
		var o object
		for _, k := range e.fieldsOf(n) {
			o = append(o, e.field(k, u, append(slices.Clone(path), u))...)
		}
		if len(o) > 0 && n.kind == edge {
			for _, m := range n.facets.show(name(n), e.g.onEdge(n.pred, path[len(path)-1], u)) {
				m.alias, m.ofEdge = false, m.alias
				o = append(o, m)
			}
		}
		switch {
		case n.normalize:
			for _, row := range flatten(o) {
				list = append(list, merged(row))
			}
		case len(o) > 0:
			list = append(list, o)
		}
	}
	return list
}

func (e *evaluator) reflexive(n *node) bool { return e.blocks[n].ignoreReflex }

// name returns the key of a field in the response.
func name(k *node) string {
	if k.alias != "" {
		return k.alias
	}
	if k.kind == mathOf {
		return "val(" + k.v + ")"
	}
	return k.key()
}

func count(k *node) string {
	if k.alias != "" {
		return k.alias
	}
	return "count"
}

// field returns the members that a field contributes to the object of a graph node.
func (e *evaluator) field(k *node, u uid, path []uid) object {
	switch k.kind {
	case uidOf:
		return object{{key: name(k), json: json(u), alias: k.alias != ""}}
	case countUID:
		return nil
	case edge:
		rows := e.rowsAt(k, path)
		if k.groups != nil {
			return edgeField(k, e.groupObjects(k, rows))
		}
		list := e.objects(k, rows, path)
		for _, c := range k.kids {
			if c.kind == countUID && len(rows) > 0 {
				list = append(list, object{{key: count(c), json: strconv.Itoa(len(rows))}}) // its own object (docs/dql-facts.md, fact 18)
			}
		}
		return edgeField(k, list)
	case scalar:
		return e.valueField(k, u)
	}
	if v, ok := e.valueAt(k, u); ok {
		return object{{key: name(k), json: json(v), alias: k.alias != ""}}
	}
	return nil
}

func (e *evaluator) valueField(k *node, u uid) object {
	values := e.shownValues(k, u)
	if len(values) == 0 {
		return nil
	}
	if isList(k.pred) {
		var parts []string
		var each [][]facet
		for _, s := range values {
			parts = append(parts, json(s.v))
			each = append(each, e.g.onValue(s.attr, u, s.v))
		}
		o := object{{key: name(k), json: "[" + strings.Join(parts, ",") + "]", alias: k.alias != ""}}
		return append(o, k.facets.showList(name(k), each)...)
	}
	var o object
	for _, s := range values { // has several elements only if all languages are requested
		key := name(k)
		if strings.HasSuffix(k.pred, "@*") {
			key = s.attr
		}
		o = append(o, member{key: key, json: json(s.v), alias: k.alias != ""})
		o = append(o, k.facets.show(key, e.g.onValue(s.attr, u, s.v))...)
	}
	return o
}

func edgeField(k *node, list []object) object {
	if len(list) == 0 {
		return nil
	}
	text := array(list)
	if isObject(k.pred) && !k.normalize && k.groups == nil {
		text = list[0].json()
	}
	return object{{key: name(k), json: text, objs: list}}
}

// flatten implements @normalize. It keeps only aliased fields and facets, returns all combinations of the branches, and sorts
// the keys (docs/dql-facts.md, fact 44). Members with equal keys are ordered from the top level down.
func flatten(o object) []object {
	var own, ofEdge object
	for _, m := range o {
		switch {
		case m.alias && m.objs == nil:
			own = append(own, m)
		case m.ofEdge:
			ofEdge = append(ofEdge, m)
		}
	}
	rows := []object{own}
	for _, m := range o {
		if m.objs == nil {
			continue
		}
		var below, next []object
		for _, child := range m.objs {
			below = append(below, flatten(child)...)
		}
		if len(below) == 0 {
			continue
		}
		for _, r := range rows {
			for _, b := range below {
				next = append(next, append(slices.Clone(r), b...))
			}
		}
		rows = next
	}
	rows = slices.DeleteFunc(rows, func(r object) bool { return len(r) == 0 })
	for i, r := range rows {
		rows[i] = slices.Concat(ofEdge, r)
		slices.SortStableFunc(rows[i], func(a, b member) int { return strings.Compare(a.key, b.key) })
	}
	return rows
}

// merged combines members with the same key into an array. Such members occur if two branches use the same alias.
func merged(o object) (out object) {
	for i := 0; i < len(o); {
		m := o[i]
		var parts []string
		for ; i < len(o) && o[i].key == m.key; i++ {
			parts = append(parts, o[i].json)
		}
		if len(parts) > 1 {
			m.json = "[" + strings.Join(parts, ",") + "]"
		}
		out = append(out, m)
	}
	return out
}

// groupObjects returns one object that contains all groups, or nil if there are none (docs/dql-facts.md, fact 68).
func (e *evaluator) groupObjects(n *node, nodes []uid) []object {
	var list []object
	for _, g := range e.grouped(n, nodes) {
		var o object
		for i, k := range n.groups {
			key := base(k.pred)
			if k.alias != "" {
				key = k.alias
			}
			o = append(o, member{key: key, json: json(g.keys[i])})
		}
		for _, k := range n.kids {
			if v, ok := e.inGroup(k, g); ok {
				key := name(k)
				if k.kind == countUID {
					key = count(k)
				}
				o = append(o, member{key: key, json: json(v)})
			}
		}
		list = append(list, o)
	}
	if len(list) == 0 {
		return nil
	}
	return []object{{{key: "@groupby", json: array(list)}}}
}
