package query

import (
	"fmt"
	"slices"

	"dragg/dql"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/query/output"
	"dragg/query/plan"
)

// pathSearch is the execution of a shortest block (docs/dql-facts.md, facts 74 to 79). A breadthSearch or a weightSearch finds
// the paths.
type pathSearch struct {
	spec       *dql.Path
	level      *level
	from, to   graph.UID
	edges      []*plan.Node // predicates to follow
	enumerates bool         // a single shortest path does not suffice, so paths are enumerated by weight
	capacity   int          // maximum number of open paths; 0 for Options.PathFrontier
	paths      []output.Path
}

// startPath starts the search of a shortest block.
func (r *execution) startPath(b *blockExecution) error {
	spec := b.Document.Path
	s := &pathSearch{
		spec: spec, level: b.root,
		enumerates: spec.NumPaths > 1 || spec.MinWeight != nil, capacity: spec.MaxFrontier,
	}
	b.search = s
	if spec.NumPaths > r.opts.MaxPaths {
		return fault.Limit(r.opts.MaxPaths, "the query exceeds the limit of %d paths")
	}
	for _, n := range b.root.Node.Children {
		if n.Kind != dql.PredicateField || !n.Edges {
			continue
		}
		if n.FacetKeys != nil && len(n.FacetKeys.Keys) > 1 {
			return fmt.Errorf("expected only 1 but got %d facets for the weight of %s", len(n.FacetKeys.Keys), n.Key)
		}
		s.edges = append(s.edges, n)
	}
	var err error
	if s.from, err = r.pathEnd(spec.From); err != nil {
		return err
	}
	if s.to, err = r.pathEnd(spec.To); err != nil {
		return err
	}
	if s.from == 0 || s.to == 0 || spec.Depth == 0 && s.from != s.to {
		return nil
	}
	if s.countsHops() {
		return s.startBreadth(r)
	}
	return s.startWeight(r)
}

// countsHops reports whether the result is a single path with the fewest edges.
func (s *pathSearch) countsHops() bool { return !s.enumerates && !s.hasWeights() }

// hasWeights reports whether a facet contains the weights of some edges.
func (s *pathSearch) hasWeights() bool {
	return slices.ContainsFunc(s.edges, func(n *plan.Node) bool {
		_, weighed := weightFacet(n)
		return weighed
	})
}

// pathEnd returns the uid in the argument "from" or "to" of a shortest block, or 0 for an empty variable.
func (r *execution) pathEnd(a dql.Arg) (graph.UID, error) {
	if a.Kind == dql.UIDArg {
		return a.UID, nil
	}
	switch v := r.variable(a.Text); len(v.UIDs) {
	case 0:
		return 0, nil
	case 1:
		return v.UIDs[0], nil
	default:
		return 0, fmt.Errorf("from and to of a shortest path take a variable of one uid. Got: %s with %d uids",
			a.Text, len(v.UIDs))
	}
}

// weightFacet returns the facet that contains the weight of an edge. If ok is false, each edge has weight 1.
func weightFacet(n *plan.Node) (k output.FacetKey, ok bool) {
	if n.FacetKeys == nil || len(n.FacetKeys.Keys) != 1 {
		return k, false
	}
	return n.FacetKeys.Keys[0], true
}

// variable returns the variable of the block, which contains the graph nodes of the shortest path.
func (s *pathSearch) variable() *Var {
	if len(s.paths) == 0 {
		return &Var{}
	}
	v := &Var{path: s.paths[0].Nodes, UIDs: slices.Clone(s.paths[0].Nodes)}
	slices.Sort(v.UIDs)
	v.UIDs = slices.Compact(v.UIDs)
	return v
}
