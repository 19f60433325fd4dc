package output

import (
	"bytes"
	"fmt"
	"math"
	"slices"
	"strconv"

	"dragg/graph"
	"dragg/graph/types"
)

// each calls fn for each selected facet and its alias, which may be empty.
func (k *FacetKeys) each(facets []graph.Facet, fn func(f graph.Facet, alias string)) {
	if k == nil {
		return
	}
	for _, f := range facets {
		named := false
		for _, sel := range k.Keys {
			if sel.Key == f.Key {
				fn(f, sel.Alias)
				named = true
			}
		}
		if k.All && !named {
			fn(f, "")
		}
	}
}

// facets appends the facets of one element of a field.
func (e *encoder) facets(n *Field, facets []graph.Facet) { e.facetsOf(n.Key, n.FacetKeys, facets) }

func (e *encoder) facetsOf(key string, keys *FacetKeys, facets []graph.Facet) {
	keys.each(facets, func(f graph.Facet, alias string) {
		at := len(e.buf)
		if alias != "" {
			e.key(alias)
		} else {
			e.suffixKey(key, '|', f.Key)
		}
		if !e.facetValue(f.Value) {
			e.buf = e.buf[:at]
		}
	})
}

// facetValue appends the value of a facet. It returns false for values that responses omit.
func (e *encoder) facetValue(v types.Value) (shown bool) {
	if e.opts.FloatFacets && (v.Type() > types.DateTime || isInfinite(v) || isNaN(v)) {
		e.buf = types.AppendTypedJSON(e.buf, v)
		return true
	}
	at := len(e.buf)
	e.buf, shown = types.AppendJSON(e.buf, v)
	if shown && e.opts.FloatFacets && v.Type() == types.Float && !bytes.ContainsAny(e.buf[at:], ".e") {
		e.buf = append(e.buf, ".0"...)
	}
	if shown && e.opts.FloatFacets && v.Type().Textual() && isDateTime(v.Str()) && e.buf[at+1] != '\\' {
		e.buf = slices.Replace(e.buf, at+1, at+2, fmt.Appendf(nil, `\u%04x`, e.buf[at+1])...)
	}
	return shown
}

// isDateTime reports whether a text begins with an ASCII character and can be parsed as a datetime.
func isDateTime(text string) bool {
	if text == "" || text[0] > '9' {
		return false
	}
	_, err := types.Parse(text, types.DateTime)
	return err == nil
}

// storedValue appends the value of a predicate. It returns false for values that responses omit.
func (e *encoder) storedValue(n *Field, v types.Value) (shown bool) {
	if e.opts.FloatFacets && (n.IsAny || isNaN(v)) {
		e.buf = types.AppendTypedJSON(e.buf, v)
		return true
	}
	if e.opts.FloatFacets {
		v = finiteOrText(v)
	}
	e.buf, shown = types.AppendJSON(e.buf, v)
	return shown
}

// finiteOrText replaces an infinite float, for which JSON has no number, by its text.
func finiteOrText(v types.Value) types.Value {
	if isInfinite(v) {
		return types.OfString(v.Text())
	}
	return v
}

func isInfinite(v types.Value) bool { return v.Type() == types.Float && math.IsInf(v.Float(), 0) }

func isNaN(v types.Value) bool { return v.Type() == types.Float && math.IsNaN(v.Float()) }

// facetColumn is one facet of a list of values, with its alias.
type facetColumn struct{ key, alias string }

// name returns the name of the facet in the response.
func (c facetColumn) name(field string) string {
	if c.alias != "" {
		return c.alias
	}
	return field + "|" + c.key
}

// facetColumns returns the distinct facets of the values [from, to) of a list.
func (n *Field) facetColumns(from, to int) []facetColumn {
	var columns []facetColumn
	seen := map[facetColumn]bool{}
	for i := from; i < to; i++ {
		n.FacetKeys.each(n.Facets[i], func(f graph.Facet, alias string) {
			if c := (facetColumn{f.Key, alias}); !seen[c] {
				seen[c] = true
				columns = append(columns, c)
			}
		})
	}
	return columns
}

// listFacets appends the facets of a list of values. Each facet is an object that maps indexes of the list to values
// (docs/dql-facts.md, fact 24).
func (e *encoder) listFacets(n *Field, from, to int) {
	for _, c := range n.facetColumns(from, to) {
		e.key(c.name(n.Key))
		e.listFacet(n, c, from, to)
	}
}

// listFacet appends the object of one facet of a list of values.
func (e *encoder) listFacet(n *Field, c facetColumn, from, to int) {
	e.byte('{')
	omitted := 0
	for i := from; i < to; i++ {
		if isInfinite(n.Values[i]) && !e.opts.FloatFacets { // the array lacks it
			omitted++
			continue
		}
		for _, f := range n.Facets[i] {
			if f.Key != c.key {
				continue
			}
			at := len(e.buf)
			e.key(strconv.Itoa(i - from - omitted))
			if !e.facetValue(f.Value) {
				e.buf = e.buf[:at]
			}
		}
	}
	e.byte('}')
}
