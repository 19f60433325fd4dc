package mutation

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"dragg/graph"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
)

// mirrorFurther adds the edge in the second companion for each further relationship that the present step sets in the first. The step's own
// changes of the second companion are ignored, so that both always have the same relationships. An export lists them too, but a load may
// write them in another transaction.
func (e *expansion) mirrorFurther(ctx context.Context) error {
	if !e.tracksFurther {
		return nil
	}
	written := len(e.edges)
	for _, x := range e.edges[e.stepStart:] {
		name, ok := schema.Accompanied(x.Predicate.Name)
		if !ok || x.Op != graph.Set {
			continue
		}
		end := schema.UIDInFacets(x.Facets, schema.EndFacet)
		if end == 0 {
			return fmt.Errorf("the edge of predicate %s from %s to %s needs the facet %s, an int with the uid of the end of the relationship",
				x.Predicate, x.Subject, x.Object, schema.EndFacet)
		}
		facets := []graph.Facet{schema.UIDFacet(schema.StartFacet, x.Subject)}
		mirror := graph.Edge{Subject: end, Predicate: e.schema.Resolve(schema.ToName(name)), Op: graph.Set, Object: x.Object, Facets: facets}
		if err := e.add(mirror); err != nil {
			return err
		}
	}
	if len(e.edges) == written {
		return nil
	}
	return e.checkEnds(ctx)
}

// companionEdge identifies an edge of a companion.
type companionEdge struct {
	companion          graph.Predicate
	node, relationship graph.UID
}

// checkEnds returns an error if the request gives an existing further relationship another start or end. Its earlier edge in the other
// companion would stay.
func (e *expansion) checkEnds(ctx context.Context) error {
	others := map[companionEdge]graph.UID{}
	nodes, relationships := map[graph.Predicate][]graph.UID{}, []graph.UID(nil)
	for i := range e.edges {
		x := &e.edges[i]
		if x.Op != graph.Set || !schema.IsCompanion(x.Predicate.Name) {
			continue
		}
		key, other := companionEdge{x.Predicate, x.Subject, x.Object}, schema.UIDInFacets(x.Facets, schema.OtherEndFacet(x.Predicate.Name))
		if earlier, ok := others[key]; ok && earlier != other {
			return errOtherEnds(key)
		}
		others[key] = other
		if i >= e.stepStart && e.b.Schema.Has(x.Predicate) {
			nodes[x.Predicate], relationships = append(nodes[x.Predicate], x.Subject), append(relationships, x.Object)
		}
	}
	if len(nodes) == 0 {
		return nil
	}
	var batch []task.Task
	within := uidset.FromUnsorted(relationships)
	for _, p := range slices.SortedFunc(maps.Keys(nodes), graph.Predicate.Compare) {
		facets := &task.Facets{Keys: []string{schema.OtherEndFacet(p.Name)}}
		batch = append(batch, task.Task{Kind: task.Edges, Predicate: p, Frontier: distinct(nodes[p]), Within: within, Facets: facets})
	}
	results, err := read(ctx, e.b.Resolver, batch)
	for i, res := range results {
		for k := 0; k < len(batch[i].Frontier) && res.Facets != nil; k++ {
			for j := res.Offsets[k]; j < res.Offsets[k+1]; j++ {
				key := companionEdge{batch[i].Predicate, batch[i].Frontier[k], res.Targets[j]}
				if other, ok := others[key]; ok && other != schema.UIDInFacets(res.Facets[j], batch[i].Facets.Keys[0]) {
					return errOtherEnds(key)
				}
			}
		}
	}
	return err
}

func errOtherEnds(x companionEdge) error {
	return fmt.Errorf("the relationship %s of predicate %s already connects other nodes: give the new one a blank node",
		x.relationship, x.companion)
}
