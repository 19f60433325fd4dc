package access

import (
	"slices"

	"dragg/graph"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
)

// A further relationship (decision 29) has a uid without a type, so no rule applies to it. It is hidden if one of its graph nodes is.

// withOtherEnd returns a selection of facets that includes the other graph node of the edges of a companion.
func withOtherEnd(t *task.Task) *task.Facets {
	var facets task.Facets
	if t.Facets != nil {
		facets = *t.Facets
	}
	if key := schema.OtherEndFacet(t.Predicate.Name); !facets.All && !slices.Contains(facets.Keys, key) {
		facets.Keys = append(slices.Clip(facets.Keys), key)
	}
	return &facets
}

// otherEnds returns the other graph node of each edge in the result of a prepared task, or nil unless it reads a companion.
func otherEnds(t *task.Task, found *task.Result) (uids []graph.UID) {
	if !schema.IsCompanion(t.Predicate.Name) {
		return nil
	}
	key := schema.OtherEndFacet(t.Predicate.Name)
	for _, facets := range found.Facets {
		uids = append(uids, schema.UIDInFacets(facets, key))
	}
	return uids
}

// hideFurther hides the further relationships in the result of a prepared task whose other graph node is hidden. It then removes the facet
// that t has not requested.
func (n *Nodes) hideFurther(t *task.Task, found *task.Result) {
	ends := otherEnds(t, found)
	if ends == nil {
		return
	}
	var hidden []graph.UID
	for i, u := range ends {
		if _, isHidden := slices.BinarySearch(n.hidden, u); isHidden {
			hidden = append(hidden, found.Targets[i])
		}
	}
	n.hiddenFurther = uidset.Union(nil, n.hiddenFurther, distinct(hidden, false))
	switch key := schema.OtherEndFacet(t.Predicate.Name); {
	case t.Facets == nil || !t.Facets.All && len(t.Facets.Keys) == 0:
		found.Facets = nil
	case !t.Facets.All && !slices.Contains(t.Facets.Keys, key):
		found.Facets = slices.Clone(found.Facets)
		for i, facets := range found.Facets {
			found.Facets[i] = slices.DeleteFunc(slices.Clone(facets), func(f graph.Facet) bool { return f.Key == key })
		}
	}
}

// hiddenTargets returns the uids to which the edges of a task must not lead.
func (n *Nodes) hiddenTargets(t *task.Task) []graph.UID {
	if schema.IsCompanion(t.Predicate.Name) {
		return uidset.Union(nil, n.hidden, n.hiddenFurther)
	}
	return n.hidden
}
