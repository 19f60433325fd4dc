package mutation

import (
	"context"
	"maps"
	"slices"
	"strconv"

	"dragg/graph"
	"dragg/query/task"
	"dragg/schema"
)

// lostPairs describes the pairs of graph nodes whose edges a step deletes from one predicate. Their further relationships are deleted too
// (decision 29). These are found in the companions, because another site can have deleted the edge alone.
type lostPairs struct {
	pairs    map[[2]graph.UID]bool   // start and end
	from, to map[graph.UID]bool      // all pairs with these starts, or with these ends
	except   map[graph.UID]graph.UID // all pairs with these starts but one, whose end replaces a single edge
	// single contains the starts of further relationships that are deleted without their pairs, by the uids of the relationships.
	single map[graph.UID]graph.UID
}

func (l *lostPairs) has(start, end graph.UID) bool {
	kept, isReplaced := l.except[start]
	return l.from[start] || l.to[end] || l.pairs[[2]graph.UID{start, end}] || isReplaced && kept != end
}

// starts returns the starts of the pairs in ascending order, except for those of l.to.
func (l *lostPairs) starts() []graph.UID {
	uids := slices.AppendSeq(slices.Collect(maps.Keys(l.from)), maps.Keys(l.except))
	uids = slices.AppendSeq(uids, maps.Values(l.single))
	for pair := range l.pairs {
		uids = append(uids, pair[0])
	}
	return distinct(uids)
}

// maxFilteredEnds is the number of pairs up to which the tablet selects their relationships among all those of the starts.
const maxFilteredEnds = 8

// filter returns a condition that the edges of the starts to lost relationships satisfy, or nil.
func (l *lostPairs) filter() *task.FacetFilter {
	if len(l.from)+len(l.except)+len(l.single) > 0 || len(l.pairs) > maxFilteredEnds {
		return nil
	}
	one := &task.FacetFilter{Op: task.Or}
	for pair := range l.pairs {
		one.Children = append(one.Children, &task.FacetFilter{Func: task.Eq, Key: schema.EndFacet, Arg: strconv.FormatInt(int64(pair[1]), 10)})
	}
	return one
}

// lostIn returns the pairs that the present step deletes from a predicate, or nil if it can have no further relationships.
func (e *expansion) lostIn(p graph.Predicate) *lostPairs {
	if l := e.lost[p]; l != nil || !e.tracksFurther || schema.IsReserved(p.Name) {
		return l
	}
	if def, ok := e.schema.Unlimited().Predicate(p); !ok || !def.IsUID() {
		return nil
	}
	if e.lost == nil {
		e.lost = map[graph.Predicate]*lostPairs{}
	}
	e.lost[p] = &lostPairs{
		pairs: map[[2]graph.UID]bool{}, from: map[graph.UID]bool{}, to: map[graph.UID]bool{}, except: map[graph.UID]graph.UID{},
		single: map[graph.UID]graph.UID{},
	}
	return e.lost[p]
}

// loseAll notes that graph nodes lose all edges of some predicates that lead to them, or that begin at them.
func (e *expansion) loseAll(nodes []graph.UID, predicates []*schema.Predicate, isIncoming bool) {
	for _, p := range predicates {
		l := e.lostIn(p.Name)
		for i := 0; l != nil && i < len(nodes); i++ {
			if isIncoming {
				l.to[nodes[i]] = true
			} else {
				l.from[nodes[i]] = true
			}
		}
	}
}

// replacesEdge reports whether x replaces the single edge of its subject in a predicate with companions.
func (e *expansion) replacesEdge(x *graph.Edge) bool {
	if x.Op != graph.Set || x.Object == 0 {
		return false
	}
	if def, ok := e.schema.Predicate(x.Predicate); !ok || def.List {
		return false
	}
	return e.schema.Has(e.schema.Resolve(schema.FromName(x.Predicate.Name)))
}

// deleteFurther deletes the further relationships of the pairs whose edges the present step deletes or replaces. It also completes the
// deletions in the first companion.
func (e *expansion) deleteFurther(ctx context.Context) error {
	if !e.tracksFurther {
		return nil
	}
	for i := e.stepStart; i < len(e.edges); i++ {
		x := &e.edges[i]
		if x.Op == graph.Set && !e.replacesEdge(x) {
			continue
		}
		name, isCompanion := schema.Accompanied(x.Predicate.Name)
		switch l := e.lostIn(graph.Predicate{Namespace: x.Predicate.Namespace, Name: name}); {
		case l == nil || x.Lang != "":
		case isCompanion && x.Op == graph.Delete:
			l.single[x.Object] = x.Subject
		case x.Op == graph.Set:
			l.except[x.Subject] = x.Object
		case x.Op == graph.DeleteAll:
			l.from[x.Subject] = true
		case !l.to[x.Object]:
			l.pairs[[2]graph.UID{x.Subject, x.Object}] = true
		}
	}
	lost := e.lost
	e.lost = nil
	var batch []task.Task
	for _, p := range slices.SortedFunc(maps.Keys(lost), graph.Predicate.Compare) {
		from, to := schema.Companions(p)
		batch = e.appendSealed(batch, from.Name, lost[p].starts(), lost[p].filter())
		batch = e.appendSealed(batch, to.Name, slices.Sorted(maps.Keys(lost[p].to)), nil)
	}
	results, err := read(ctx, e.b.Resolver, batch)
	if err != nil {
		return err
	}
	d := furtherDeleter{expansion: e, pairs: lost, isDeleted: map[graph.UID]bool{}}
	return d.deleteAll(batch, results)
}

// appendSealed seals the lists of graph nodes in a companion, which a concurrent transaction may be about to create. If it exists, the task
// that reads them is appended.
func (e *expansion) appendSealed(batch []task.Task, companion graph.Predicate, nodes []graph.UID, filter *task.FacetFilter) []task.Task {
	if len(nodes) == 0 {
		return batch
	}
	e.b.sealer().SealOutgoing(companion, nodes)
	if !e.schema.Has(companion) {
		return batch
	}
	facets := &task.Facets{Keys: []string{schema.OtherEndFacet(companion.Name)}, Filter: filter}
	return append(batch, task.Task{Kind: task.Edges, Predicate: companion, Frontier: nodes, Facets: facets})
}

// furtherDeleter adds the deletions of further relationships.
type furtherDeleter struct {
	*expansion
	pairs     map[graph.Predicate]*lostPairs
	isDeleted map[graph.UID]bool
}

// deleteAll deletes the lost relationships among those that the tasks have found, and those that earlier steps have added.
func (d *furtherDeleter) deleteAll(batch []task.Task, results []task.Result) error {
	for i := 0; i < d.stepStart && len(d.pairs) > 0; i++ {
		if x := d.edges[i]; x.Op == graph.Set {
			if err := d.deleteIfLost(x.Predicate, x.Subject, x.Object, x.Facets); err != nil {
				return err
			}
		}
	}
	for i, res := range results {
		if res.Facets == nil {
			continue
		}
		for k, node := range batch[i].Frontier {
			for j := res.Offsets[k]; j < res.Offsets[k+1]; j++ {
				if err := d.deleteIfLost(batch[i].Predicate, node, res.Targets[j], res.Facets[j]); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// deleteIfLost deletes both edges of a further relationship if its pair is lost. The arguments describe one of them.
func (d *furtherDeleter) deleteIfLost(companion graph.Predicate, node, relationship graph.UID, facets []graph.Facet) error {
	name, ok := schema.Accompanied(companion.Name)
	if !ok {
		return nil
	}
	p, key := d.schema.Resolve(name), schema.OtherEndFacet(companion.Name)
	start, end := node, schema.UIDInFacets(facets, key)
	if key == schema.StartFacet {
		start, end = end, start
	}
	if l := d.pairs[p]; l == nil || !l.has(start, end) && l.single[relationship] != start || d.isDeleted[relationship] {
		return nil
	}
	d.isDeleted[relationship], d.implied.hasFurther = true, true
	from, to := schema.Companions(p)
	for _, x := range []graph.Edge{{Subject: start, Predicate: from.Name}, {Subject: end, Predicate: to.Name}} {
		x.Op, x.Object = graph.Delete, relationship
		if x.Subject == 0 || !d.schema.Has(x.Predicate) {
			continue
		}
		if err := d.addImplied(x); err != nil {
			return err
		}
	}
	return nil
}
