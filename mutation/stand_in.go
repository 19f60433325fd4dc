package mutation

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"dragg/graph"
	"dragg/mutation/nquad"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
)

// A stand-in is an edge that is no relationship (decision 29). Loads write stand-ins, and so do clients that write back what they
// have read. Neither may lose data by that.

func setsStandIn(x *graph.Edge) bool {
	return x.Op == graph.Set && x.Object != 0 && schema.IsStandIn(x.Facets) && !schema.IsCompanion(x.Predicate.Name)
}

// missingCompanions returns the names of the companions that must be defined if q sets a stand-in. Cypher looks for stand-ins only in a
// predicate with companions.
func (b *Builder) missingCompanions(q *nquad.Quad) []string {
	if !schema.IsStandIn(q.Facets) || q.HasValue() || schema.IsReserved(q.Predicate) || !b.Schema.ExpectsFurther() {
		return nil
	}
	names := []string{schema.FromName(q.Predicate), schema.ToName(q.Predicate)}
	return slices.DeleteFunc(names, func(name string) bool { return b.Schema.Has(b.Schema.Resolve(name)) })
}

// checkStandIns keeps the stand-ins of the present step from replacing relationships: if the pair has an edge, the step writes that edge
// again. It refuses a stand-in with other facets, because neither Cypher nor other sites would see these.
func (e *expansion) checkStandIns(ctx context.Context) error {
	if !e.tracksFurther {
		return nil
	}
	starts, ends := map[graph.Predicate][]graph.UID{}, []graph.UID(nil)
	for i := e.stepStart; i < len(e.edges); i++ {
		x := &e.edges[i]
		if !setsStandIn(x) {
			continue
		}
		if len(x.Facets) > 1 {
			return fmt.Errorf("the edge of predicate %s from %s to %s only stands for parallel relationships, and cannot have other facets: "+
				"change these relationships in Cypher, or omit the facet %s to add a relationship",
				x.Predicate, x.Subject, x.Object, schema.StandInFacet)
		}
		switch def, _ := e.schema.Predicate(x.Predicate); {
		case !def.List: // the stand-in would replace an edge to another node
			return fmt.Errorf("the edge of predicate %s from %s to %s stands for parallel relationships, which need the type [uid]: "+
				"change the type of the predicate", x.Predicate, x.Subject, x.Object)
		case def.NoConflict: // the edge that is written again must not undo a concurrent change
			e.b.sealer().SealOutgoing(x.Predicate, []graph.UID{x.Subject})
		}
		starts[x.Predicate], ends = append(starts[x.Predicate], x.Subject), append(ends, x.Object)
	}
	if len(ends) == 0 {
		return nil
	}
	edges, err := e.readFacets(ctx, starts, uidset.FromUnsorted(ends))
	if err != nil {
		return err
	}
	return e.placeStandIns(edges)
}

// pairEdge identifies an edge by its predicate, its start and its end.
type pairEdge struct {
	nodeField
	end graph.UID
}

// placeStandIns applies the edges of the request to the stored edges, and gives each new stand-in the facets of the edge in its place.
func (e *expansion) placeStandIns(edges map[nodeField]facetsByEnd) error {
	isDeleted, getsFurther := map[pairEdge]bool{}, map[pairEdge]bool{}
	for _, x := range e.edges[e.stepStart:] {
		if name, ok := schema.Accompanied(x.Predicate.Name); ok && x.Op == graph.Set {
			getsFurther[pairEdge{nodeField{e.schema.Resolve(name), x.Subject}, schema.UIDInFacets(x.Facets, schema.EndFacet)}] = true
		}
	}
	for i := range e.edges {
		x := &e.edges[i]
		at, isNew := pairEdge{nodeField{x.Predicate, x.Subject}, x.Object}, i >= e.stepStart && setsStandIn(x)
		facetsOf := edges[at.nodeField]
		switch facets, exists := facetsOf[x.Object]; {
		case facetsOf == nil:
		case x.Op == graph.DeleteAll:
			for end := range facetsOf {
				isDeleted[pairEdge{at.nodeField, end}] = true
			}
			clear(facetsOf)
		case x.Op == graph.Delete:
			isDeleted[at] = true
			delete(facetsOf, x.Object)
		case isNew && exists:
			x.Facets = facets
		case isNew && isDeleted[at] && !getsFurther[at]:
			return fmt.Errorf("the edge of predicate %s from %s to %s only stands for parallel relationships, which the request deletes: "+
				"delete only the edges that you do not set again", x.Predicate, x.Subject, x.Object)
		default:
			facetsOf[x.Object] = x.Facets
		}
	}
	return nil
}

// facetsByEnd contains the facets of the edges of one graph node in one predicate.
type facetsByEnd map[graph.UID][]graph.Facet

// readFacets returns the stored edges from some starts to some ends. Each start has an entry.
func (e *expansion) readFacets(
	ctx context.Context, starts map[graph.Predicate][]graph.UID, ends uidset.Set,
) (map[nodeField]facetsByEnd, error) {
	all := map[nodeField]facetsByEnd{}
	var batch []task.Task
	for _, p := range slices.SortedFunc(maps.Keys(starts), graph.Predicate.Compare) {
		nodes := distinct(starts[p])
		for _, u := range nodes {
			all[nodeField{p, u}] = facetsByEnd{}
		}
		if e.b.Schema.Has(p) {
			batch = append(batch, task.Task{Kind: task.Edges, Predicate: p, Frontier: nodes, Within: ends, Facets: &task.Facets{All: true}})
		}
	}
	results, err := read(ctx, e.b.Resolver, batch)
	for i, res := range results {
		if res.Facets == nil {
			res.Facets = make([][]graph.Facet, len(res.Targets))
		}
		for k := 0; k < len(batch[i].Frontier) && len(res.Targets) > 0; k++ {
			for j := res.Offsets[k]; j < res.Offsets[k+1]; j++ {
				all[nodeField{batch[i].Predicate, batch[i].Frontier[k]}][res.Targets[j]] = res.Facets[j]
			}
		}
	}
	return all, err
}
