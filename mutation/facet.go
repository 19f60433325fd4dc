package mutation

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/mutation/nquad"
)

// facetVar is a facet with the value val(v).
type facetVar struct {
	nquad.FacetVar
	// isOfObject reports whether the value is that of the object of an edge, and not of its subject.
	isOfObject bool
}

// bindFacets returns the facets of a statement that have the values of variables. A variable without a value for any subject is read
// for the objects, because the variable of a facet assigns its values to them.
func (b *Builder) bindFacets(q *nquad.Quad, subjects []graph.UID) (list []facetVar, _ error) {
	for _, f := range q.FacetVars {
		if _, ok := b.uidsOf(f.Var); !ok {
			return nil, fmt.Errorf("variables [%s] not defined", f.Var)
		}
		hasValue := func(u graph.UID) bool {
			_, ok := b.Vars.Value(f.Var, u)
			return ok
		}
		list = append(list, facetVar{f, q.Object.Kind != nquad.Absent && !slices.ContainsFunc(subjects, hasValue)})
	}
	return list, nil
}

// addFacets gives an edge the values of variables as facets. It returns false if one has no value.
func (b *Builder) addFacets(edge *graph.Edge, vars []facetVar) (bool, error) {
	facets := append(make([]graph.Facet, 0, len(edge.Facets)+len(vars)), edge.Facets...)
	for _, f := range vars {
		node := edge.Subject
		if f.isOfObject {
			node = edge.Object
		}
		v, ok := b.Vars.Value(f.Var, node)
		if !ok {
			return false, nil
		}
		switch t := v.Type(); {
		case t == types.Default || t == types.String:
			v = types.OfString(v.Str())
		case t == types.Float && !math.IsNaN(v.Float()) && !math.IsInf(v.Float(), 0), t.NeedsAny():
		case t != types.Int && t != types.Bool && t != types.DateTime:
			return false, fmt.Errorf("the facet %s cannot have the %s in val(%s) of node %s: use a string, int, finite float, bool or datetime",
				f.Key, t, f.Var, node)
		}
		facets = append(facets, graph.Facet{Key: f.Key, Value: v})
	}
	slices.SortFunc(facets, func(a, b graph.Facet) int { return strings.Compare(a.Key, b.Key) })
	edge.Facets = facets
	return true, nil
}
