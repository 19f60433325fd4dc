package change

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/graphql/model"
	"dragg/mutation/nquad"
	"dragg/query/output"
)

// edgeKey identifies an edge.
type edgeKey struct {
	subject, object nquad.Node
	predicate       string
}

// facetHolder identifies an edge of a stored node, or its value if target is 0.
type facetHolder struct {
	field  *model.Field
	target graph.UID
}

// facetsOf returns the fields that may show facets of the value or edges of f. Both ends of an edge can show them.
func facetsOf(f *model.Field) (list []*model.Facet) {
	for _, end := range [...]*model.Type{f.Owner, f.Target} {
		if end == nil {
			continue
		}
		for _, t := range end.Objects {
			for _, facet := range t.Facets {
				if facet.Of == nil && f.Target != nil || facet.Of != nil && facet.Of.Name == f.Name && f.Target == nil {
					list = append(list, facet)
				}
			}
		}
	}
	return list
}

// readFacets keeps the facets of the elements [from, to) of the column of f.
func (s *stored) readFacets(f *model.Field, c *output.Field, from, to int) {
	for i := from; i < to && c.Facets != nil; i++ {
		holder := facetHolder{field: f}
		if f.Target != nil {
			holder.target = c.Targets[i]
		} else if i > from {
			return // the field shows the first value of a list
		}
		if s.facets == nil {
			s.facets = map[facetHolder][]graph.Facet{}
		}
		s.facets[holder] = slices.Clone(c.Facets[i])
	}
}

// separateFacets moves the facets of the edge to a node out of its fields.
func (n *node) separateFacets() {
	for _, f := range n.t.Facets {
		v, ok := n.in[f.Name]
		if !ok || f.Of != nil {
			continue
		}
		if n.facets == nil {
			n.in, n.facets = maps.Clone(n.in), map[string]any{}
		}
		n.facets[f.Name] = v
		delete(n.in, f.Name)
	}
}

// edgeFacets returns the facets of the edge f to child: those that it has, changed by the input. from is nil for a new node.
func (c *Change) edgeFacets(key edgeKey, from *stored, f *model.Field, child *node) ([]graph.Facet, error) {
	old, isSet := c.facets[key]
	if to := child.target(); !isSet && from != nil && to != nil {
		old = from.facets[facetHolder{f, to.uid}]
	}
	return mergeFacets(old, child.t.Facets, child.facets)
}

// hasFacetsOf reports whether an object sets a facet of the value of f, or removes one from the node s, which is nil if it is new.
func (n *node) hasFacetsOf(f *model.Field, s *stored) bool {
	return slices.ContainsFunc(n.t.Facets, func(facet *model.Facet) bool {
		v, ok := n.in[facet.Name]
		return facet.Of == f && (v != nil || ok && s != nil && len(s.values[f]) > 0)
	})
}

// writeWithFacets sets the single value of f with its facets. A value that does not change keeps its other facets. s is nil for a new node.
func (c *Change) writeWithFacets(subject nquad.Node, s *stored, n *node, f *model.Field) (err error) {
	var old []graph.Facet
	var value types.Value
	hasOld := s != nil && len(s.values[f]) > 0
	switch v := n.in[f.Name]; {
	case v != nil:
		value, err = valueOf(f, v)
	case hasOld:
		value = s.values[f][0]
	default:
		err = fmt.Errorf("%s.%s has no value, so it cannot have facets: set it too", n.t.Name, f.Name)
	}
	if err != nil {
		return err
	}
	if hasOld && s.values[f][0].Text() == value.Text() {
		old = s.facets[facetHolder{field: f}]
	}
	own := slices.DeleteFunc(slices.Clone(n.t.Facets), func(facet *model.Facet) bool { return facet.Of != f })
	facets, err := mergeFacets(old, own, n.in)
	c.clearList(s, f)
	c.set(subject, f, value, facets...)
	return err
}

// mergeFacets returns old with the values that an input has for the fields, in the order of their keys. Null removes a facet.
func mergeFacets(old []graph.Facet, fields []*model.Facet, in map[string]any) ([]graph.Facet, error) {
	facets := slices.Clone(old)
	for _, f := range fields {
		v, ok := in[f.Name]
		if !ok {
			continue
		}
		facets = slices.DeleteFunc(facets, func(o graph.Facet) bool { return o.Key == f.Predicate })
		if v == nil {
			continue
		}
		value, err := valueOf(f.Field, v)
		if err != nil {
			return nil, err
		}
		facets = append(facets, graph.Facet{Key: f.Predicate, Value: value})
	}
	slices.SortFunc(facets, func(a, b graph.Facet) int { return strings.Compare(a.Key, b.Key) })
	return facets, nil
}
