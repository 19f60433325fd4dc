package nquad

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
)

// facetList contains the facets of one statement.
type facetList struct {
	values []graph.Facet
	vars   []FacetVar
}

// readFacets gives a statement the facets of key in o, which have keys of the form key|name.
func (r *jsonReader) readFacets(q *Quad, o *jsonObject, key string) error {
	var facets facetList
	for _, at := range o.facets[key] {
		k := o.keys[at]
		name, ok := strings.CutPrefix(k, key+"|")
		if ok && o.values[k] != nil && !r.addFacet(&facets, name, o, k) {
			return fmt.Errorf("facet: %s: facet value can only be string/number/bool", k)
		}
	}
	if len(facets.values)+len(facets.vars) > MaxFacets {
		return fmt.Errorf("more than %d facets of %s", MaxFacets, key)
	}
	sortFacets(facets.values)
	q.Facets, q.FacetVars = facets.values, facets.vars
	return nil
}

// listFacets returns the facets of each element of a list. The value of key|name maps indexes to facet values. Indexes beyond
// the list are ignored. A list of numbers may be a vector, whose facets have no indexes; each number gets them.
func (r *jsonReader) listFacets(o *jsonObject, key string, list []any) ([]facetList, error) {
	n := len(list)
	out := make([]facetList, n)
	for _, at := range o.facets[key] {
		k := o.keys[at]
		name, ok := strings.CutPrefix(k, key+"|")
		if !ok || o.values[k] == nil {
			continue
		}
		byIndex, ok := o.values[k].(*jsonObject)
		if !ok && n > 0 && !slices.ContainsFunc(list, isNoNumber) && r.addToAll(out, name, o, k) {
			continue
		}
		if !ok {
			return nil, fmt.Errorf("facets format should be of type map for scalarlist predicates, found: %v for facet: %s",
				o.values[k], k)
		}
		for _, index := range byIndex.keys {
			i, err := strconv.Atoi(index)
			if err != nil {
				return nil, fmt.Errorf("facet: %s: %q is not an index of the list", k, index)
			}
			facets := &facetList{}
			if i >= 0 && i < n {
				facets = &out[i]
			}
			if !r.addFacet(facets, name, byIndex, index) {
				return nil, fmt.Errorf("facet: %s: facet value can only be string/number/bool", k)
			}
		}
	}
	for _, f := range out {
		if len(f.values)+len(f.vars) > MaxFacets {
			return nil, fmt.Errorf("more than %d facets of an element of %s", MaxFacets, key)
		}
		sortFacets(f.values)
	}
	return out, nil
}

func isNoNumber(v any) bool {
	_, ok := v.(json.Number)
	return !ok
}

// addToAll is like addFacet, for each element of a list.
func (r *jsonReader) addToAll(all []facetList, name string, o *jsonObject, key string) bool {
	for i := range all {
		if !r.addFacet(&all[i], name, o, key) {
			return false
		}
	}
	return true
}

// addFacet adds the value of key in o as the facet called name. It returns false if a facet cannot have this value.
func (r *jsonReader) addFacet(facets *facetList, name string, o *jsonObject, key string) bool {
	if text, ok := o.values[key].(string); ok && !r.textOnly && !o.escaped[key] {
		if variable, ok := variableIn(text, "val"); ok {
			facets.vars = append(facets.vars, FacetVar{name, variable})
			return true
		}
	}
	v, ok := facetValue(o, key)
	facets.values = append(facets.values, graph.Facet{Key: name, Value: v})
	return ok
}

// facetValue converts a JSON facet. A string that can be parsed as a datetime becomes one, unless it is only a year, which
// may as well be a postal code (docs/dql-facts.md, fact 106), or unless it begins with an escape, with which exports mark a text.
func facetValue(o *jsonObject, key string) (types.Value, bool) {
	switch v := o.values[key].(type) {
	case string:
		if t, err := types.Parse(v, types.DateTime); err == nil && !isInteger(v) && !o.escaped[key] {
			return t, true
		}
		return types.OfString(v), true
	case types.Value:
		return v, true
	case bool:
		return types.OfBool(v), true
	case json.Number:
		return number(v.String())
	}
	return types.Value{}, false
}
