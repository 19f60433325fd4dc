package output

import (
	"slices"
	"strconv"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
)

// member is one key of a flat object with its encoded value.
type member struct {
	key   string
	value []byte
}

// flat is an object of @normalize that is being built.
type flat []member

// normalized appends the flat objects of one row of an edge (docs/dql-facts.md, fact 44). They contain only aliased fields,
// uids and requested facets, with sorted keys. If there are several edges below, there is one object for each combination of
// their targets.
func (e *encoder) normalized(n *Field, row int) {
	budget := e.opts.NormalizeNodes
	for _, f := range e.flatRow(n, row, &budget) {
		if len(f) == 0 {
			continue
		}
		e.sep()
		e.flatObject(f)
		if e.checkLimits(); e.err != nil {
			return
		}
	}
}

// flatObject appends one flat object. Values with the same key become an array.
func (e *encoder) flatObject(f flat) {
	f = slices.Clone(f)
	slices.SortStableFunc(f, func(a, b member) int { return strings.Compare(a.key, b.key) })
	e.byte('{')
	for i := 0; i < len(f); {
		j := i + 1
		for j < len(f) && f[j].key == f[i].key {
			j++
		}
		e.key(f[i].key)
		if j-i > 1 {
			e.byte('[')
		}
		for k := i; k < j; k++ {
			e.sepIf(k > i)
			e.buf = append(e.buf, f[k].value...)
		}
		if j-i > 1 {
			e.byte(']')
		}
		i = j
	}
	e.byte('}')
}

func (e *encoder) sepIf(due bool) {
	if due {
		e.byte(',')
	}
}

// flatRow returns the flat objects of all targets of a row.
func (e *encoder) flatRow(n *Field, row int, budget *int) []flat {
	var list []flat
	for i := range e.shown(n, row) {
		e.checkLimits()
		u := n.Targets[i]
		if e.reflex {
			e.ancestors = append(e.ancestors, u)
		}
		subs := e.flatten(n.Children, int(n.Index[i]), u, budget)
		if e.reflex {
			e.ancestors = e.ancestors[:len(e.ancestors)-1]
		}
		if n.Facets == nil {
			list = append(list, subs...)
			continue
		}
		facets := n.flatFacets(nil, n.Key, n.Facets[i])
		for _, s := range subs {
			if len(s) > 0 { // facets alone do not create an object
				s = slices.Concat(facets, s)
			}
			list = append(list, s)
		}
	}
	return list
}

// flatFacets adds the facets of one element of a field with the given key. It omits facets that come from expand.
func (n *Field) flatFacets(object flat, key string, facets []graph.Facet) flat {
	if n.FacetKeys == nil || n.FacetKeys.Implied {
		return object
	}
	n.FacetKeys.each(facets, func(f graph.Facet, alias string) {
		if v, shown := types.AppendJSON(nil, f.Value); shown {
			object = append(object, member{key: facetColumn{f.Key, alias}.name(key), value: v})
		}
	})
	return object
}

// flatCounts returns the objects of count(uid) below an edge. Like other fields, they need an alias. These objects come last, as
// without @normalize (docs/dql-facts.md, facts 18 and 44).
func (n *Field) flatCounts(count int) []flat {
	if count == 0 {
		return nil
	}
	var list []flat
	for i := range n.Children {
		c := &n.Children[i]
		if c.Kind == CountUID && c.Aliased {
			list = append(list, flat{{key: c.Key, value: strconv.AppendInt(nil, int64(count), 10)}})
		}
	}
	return list
}

// flatGroups returns an object for each group of a row, with its keys and aggregates that have an alias.
func (n *Field) flatGroups(row int) (list []flat) {
	if row >= len(n.Groups) {
		return nil
	}
	for _, g := range n.Groups[row] {
		var object flat
		for _, m := range g.Members {
			if v, shown := types.AppendJSON(nil, finiteOrText(m.Value)); shown && m.Aliased {
				object = append(object, member{key: m.Key, value: v})
			}
		}
		list = append(list, object)
	}
	return list
}

// flatten returns the flat objects of one graph node. If @normalize shows none of its fields, this is one empty object.
func (e *encoder) flatten(children []Field, row int, u graph.UID, budget *int) []flat {
	own := flat{}
	var branches [][]flat
	for i := range children {
		c := &children[i]
		switch {
		case c.Kind == UID:
			own = append(own, member{key: c.Key, value: append(u.AppendText([]byte{'"'}), '"')})
		case c.Kind == Edge || c.Kind == Groups:
			var subs []flat
			for _, s := range slices.Concat(e.flatRow(c, row, budget), c.flatCounts(e.countShown(c, row)), c.flatGroups(row)) {
				if len(s) > 0 {
					subs = append(subs, s)
				}
			}
			if len(subs) > 0 {
				branches = append(branches, subs)
			}
		case c.Kind == Count && c.Aliased:
			own = append(own, member{key: c.Key, value: strconv.AppendInt(nil, c.Counts[row], 10)})
		case c.Kind == Scalar:
			own = c.flatScalar(own, row)
		}
	}
	return e.multiply(own, branches, budget)
}

// multiply returns one flat object for each combination of elements, one from each branch. Every object also contains the
// members of the given object.
func (e *encoder) multiply(object flat, branches [][]flat, budget *int) []flat {
	list := []flat{object}
	for _, b := range branches {
		*budget -= len(list) * len(b)
		if *budget < 0 {
			e.err = fault.Limit(e.opts.NormalizeNodes, "@normalize makes too many results: more than %d objects")
			return nil
		}
		next := make([]flat, 0, len(list)*len(b))
		for _, l := range list {
			for _, s := range b {
				next = append(next, slices.Concat(l, s))
			}
		}
		list = next
	}
	if len(branches) == 0 {
		*budget--
		if *budget < 0 {
			e.err = fault.Limit(e.opts.NormalizeNodes, "@normalize makes too many results: more than %d objects")
			return nil
		}
	}
	return list
}

// flatScalar adds a value field if it has an alias, and its facets in any case.
func (c *Field) flatScalar(object flat, row int) flat {
	from, to := c.row(row)
	switch {
	case from == to:
		return object
	case c.List:
		return c.flatList(object, from, to)
	}
	for i := from; i < to; i++ { // more than one only if the field shows all languages
		key := c.Key
		if c.Langs != nil && c.Langs[i] != "" {
			key += "@" + c.Langs[i]
		}
		if v, shown := types.AppendJSON(nil, c.Values[i]); shown && c.Aliased {
			object = append(object, member{key: key, value: v})
		}
		if c.Facets != nil {
			object = c.flatFacets(object, key, c.Facets[i])
		}
	}
	return object
}

// flatList adds a list of values if it has an alias, and its facets in any case.
func (c *Field) flatList(object flat, from, to int) flat {
	if sub := (&encoder{}); c.Aliased && sub.values(c, from, to) {
		object = append(object, member{key: c.Key, value: sub.buf})
	}
	if c.Facets == nil || c.FacetKeys == nil || c.FacetKeys.Implied {
		return object
	}
	for _, f := range c.facetColumns(from, to) {
		sub := &encoder{}
		sub.listFacet(c, f, from, to)
		object = append(object, member{key: f.name(c.Key), value: sub.buf})
	}
	return object
}
