package merge

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"dragg/graph"
	"dragg/graph/mark"
	"dragg/posting"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
)

// standIns derives the stand-ins of one predicate that follow from a merge. Sites do not exchange them (decision 29).
type standIns struct {
	predicate graph.Predicate
	companion graph.Predicate // the one with the edges from the starts
	// hasFurther contains the pairs that the merge may change. It is true for those in which a further relationship was found.
	hasFurther     map[pair]bool
	added, deleted relationships
}

type pair struct{ start, end graph.UID }

// relationships contains further relationships.
type relationships struct{ starts, uids []graph.UID }

func (r *relationships) add(e *graph.Edge) {
	r.starts, r.uids = append(r.starts, e.Subject), append(r.uids, e.Object)
}

// standInsOf returns the predicates whose stand-ins may change when edges are merged.
func standInsOf(now schema.Snapshot, edges []graph.Edge) map[graph.Predicate]*standIns {
	if !now.ExpectsFurther() {
		return nil
	}
	all := map[graph.Predicate]*standIns{}
	for i := range edges {
		e, p := &edges[i], edges[i].Predicate
		name, isCompanion := schema.Accompanied(p.Name)
		// A copy for a new site, whose stamps name no site, includes the stand-ins.
		if e.Stamp.Site == 0 || schema.IsToCompanion(p.Name) || !isCompanion && e.Op == graph.Set {
			continue
		}
		p.Name = name
		s, isKnown := all[p]
		if !isKnown {
			s = newStandIns(now, p)
			all[p] = s
		}
		switch {
		case s == nil || e.Object == 0:
		case !isCompanion:
			s.hasFurther[pair{e.Subject, e.Object}] = false
		case e.Op == graph.Set:
			s.added.add(e)
		default:
			s.deleted.add(e)
		}
	}
	maps.DeleteFunc(all, func(_ graph.Predicate, s *standIns) bool { return s == nil })
	return all
}

// newStandIns returns nil if the predicate can have no stand-ins.
func newStandIns(now schema.Snapshot, p graph.Predicate) *standIns {
	from, _ := schema.Companions(p)
	if def, ok := now.Predicate(p); !ok || !def.IsUID() || !def.List || !now.Has(from.Name) {
		return nil
	}
	return &standIns{predicate: p, companion: from.Name, hasFurther: map[pair]bool{}}
}

// derive returns a posting.StandInEdge for each pair that the merge may change. before reads the snapshot at ts, and after includes the
// merged edges of the companion. derive adds the marks of the relationships on which the result depends to seals.
func (s *standIns) derive(ctx context.Context, ts graph.Timestamp, before, after task.Runner, seals *mark.Set) ([]graph.Edge, error) {
	if err := s.eachPair(ctx, ts, before, s.deleted, func(p pair) { s.hasFurther[p] = false }); err != nil {
		return nil, err
	}
	if err := s.eachPair(ctx, ts, after, s.added, func(p pair) { s.hasFurther[p] = true }); err != nil {
		return nil, err
	}
	var open relationships // only deletions need all relationships of a start
	for p, found := range s.hasFurther {
		if !found {
			open.starts = append(open.starts, p.start)
			seals.Add(mark.Of(s.companion).Node(p.start))
		}
	}
	err := s.eachPair(ctx, ts, after, open, func(p pair) {
		if _, ok := s.hasFurther[p]; ok {
			s.hasFurther[p] = true
		}
	})
	edges := make([]graph.Edge, 0, len(s.hasFurther))
	for p, found := range s.hasFurther {
		edges = append(edges, posting.StandInEdge(s.predicate, p.start, p.end, found, ts))
	}
	return edges, err
}

// eachPair visits the pairs of those of some relationships that exist. Without uids, it visits all pairs of the starts.
func (s *standIns) eachPair(ctx context.Context, ts graph.Timestamp, r task.Runner, of relationships, visit func(pair)) error {
	if len(of.starts) == 0 {
		return nil
	}
	t := task.Task{
		Kind: task.Edges, Predicate: s.companion, Frontier: slices.Compact(slices.Sorted(slices.Values(of.starts))),
		Within: uidset.FromUnsorted(of.uids), Facets: &task.Facets{Keys: []string{schema.EndFacet}},
	}
	results, err := r.Run(ctx, ts, []task.Task{t})
	if err != nil || results[0].Facets == nil {
		return err
	}
	res := &results[0]
	for row, start := range t.Frontier {
		for _, facets := range res.Facets[res.Offsets[row]:res.Offsets[row+1]] {
			if end := schema.UIDInFacets(facets, schema.EndFacet); end != 0 {
				visit(pair{start, end})
			}
		}
	}
	return nil
}

// compareLists orders edges by their posting lists.
func compareLists(a, b graph.Edge) int {
	return cmp.Or(a.Predicate.Compare(b.Predicate), cmp.Compare(a.Subject, b.Subject))
}
