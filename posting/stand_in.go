package posting

import (
	"bytes"
	"slices"

	"dragg/graph"
	"dragg/posting/record"
	"dragg/schema"
)

// Sites do not exchange stand-ins (decision 29), so that none wins against an edge that its site did not know. For other sites and for
// conflicts, a stand-in counts as a missing edge. Each site derives its own ones when it merges.

// StandInEdge returns the edge by which a merge that has started at ts states whether a pair has further relationships. If the pair has no
// other edge after the merge, it gets a stand-in or loses it. The predicate must be a list of edges.
func StandInEdge(p graph.Predicate, start, end graph.UID, hasFurther bool, ts graph.Timestamp) graph.Edge {
	e := graph.Edge{Subject: start, Predicate: p, Object: end, Op: graph.Delete, Stamp: graph.Stamp{Ts: ts}}
	if hasFurther {
		e.Op, e.Facets = graph.Set, schema.StandIn()
	}
	return e
}

// isDerived reports whether s is the stamp of a StandInEdge. The stamp of copied data also names no site, but has the timestamp 1.
func isDerived(s graph.Stamp) bool { return s.Site == 0 && s.Ts > 1 }

// cutDerived separates the writes of other sites from the results of StandInEdge.
func cutDerived(edges []graph.Edge) (writes, derived []graph.Edge) {
	if !slices.ContainsFunc(edges, func(e graph.Edge) bool { return isDerived(e.Stamp) }) {
		return edges, nil
	}
	for _, e := range edges {
		if isDerived(e.Stamp) {
			derived = append(derived, e)
		} else {
			writes = append(writes, e)
		}
	}
	return writes, derived
}

// withStandIns adds the changes of stand-ins to the writes that have won. If a deletion leaves a stand-in, this keeps its stamp.
func (d *Deriver) withStandIns(key []byte, won, derived []graph.Edge) ([]graph.Edge, error) {
	old, err := d.v.List(key)
	if err != nil {
		return nil, err
	}
	indexOf := make(map[graph.UID]int, len(won))
	for i := range won {
		indexOf[won[i].Object] = i
	}
	for _, e := range derived {
		d.addConflict(onElement, e.Subject, uint64(e.Object), nil) // a concurrent transaction may delete the edge that suffices now
		payload, exists := old.find(uint64(e.Object))
		switch i, isWritten := indexOf[e.Object]; {
		case isWritten && won[i].Op == graph.Delete:
			won[i].Op, won[i].Facets = e.Op, e.Facets
		case isWritten:
		case !exists && e.Op == graph.Set, isStandIn(payload) && e.Op == graph.Delete:
			indexOf[e.Object], won = len(won), append(won, e)
		}
	}
	return won, nil
}

// isStandIn reports whether an edge with the given payload is a stand-in.
func isStandIn(payload []byte) bool {
	if !bytes.Contains(payload, []byte(schema.StandInFacet)) {
		return false
	}
	facets, err := record.DecodeFacets(payload)
	return err == nil && schema.IsStandIn(facets)
}

// revokedMark is no uid. A transaction that deletes a stand-in which it has set also deletes this element. Its record would otherwise look
// like the deletion of an edge that has not arrived yet.
const revokedMark = 0

// markRevoked deletes revokedMark if edges delete a stand-in that the transaction has set. It does not read the store.
func (d *Deriver) markRevoked(key []byte, edges []graph.Edge) error {
	if d.Site == 0 || !slices.ContainsFunc(edges, func(e graph.Edge) bool { return e.Op != graph.Set }) {
		return nil
	}
	own, err := d.v.ownChanges.record(key)
	if own == nil || err != nil {
		return err
	}
	revokes := func(e graph.Edge) (found bool) {
		if e.Op == graph.DeleteAll {
			own.Added.Each(func(set record.Element) bool {
				found = isStandIn(set.Payload)
				return !found
			})
			return found
		}
		payload, _ := own.Added.Get(uint64(e.Object))
		return e.Op == graph.Delete && isStandIn(payload)
	}
	if slices.ContainsFunc(edges, revokes) {
		d.out.add(key, delElement, revokedMark, nil)
	}
	return nil
}

// changesOnlyStandIn reports whether a write to a list of edges sets or deletes a stand-in, and no other edge.
func (w *ElementChange) changesOnlyStandIn() bool {
	c := w.after.commit
	switch {
	case c.stamps != nil:
		return isDerived(w.Stamp)
	case w.Existed && !isStandIn(w.Before), w.Exists && !isStandIn(w.After):
		return false
	}
	return w.Existed || w.Exists || c.Record.Deleted.Contains(revokedMark)
}

// withoutStandIn returns e, the write w to a list of edges, in the form in which other sites receive it.
func (w *ElementChange) withoutStandIn(e graph.Edge) []graph.Edge {
	if w.changesOnlyStandIn() {
		return nil
	}
	if schema.IsStandIn(e.Facets) { // it has replaced an edge
		e.Op, e.Facets = graph.Delete, nil
	}
	return []graph.Edge{e}
}

// mayChangeStandIn reports whether changesOnlyStandIn needs the list before a commit for one of some edges.
func (c *commit) mayChangeStandIn(edges []graph.Edge) bool {
	return c.stamps == nil && slices.ContainsFunc(edges, func(e graph.Edge) bool {
		payload, _ := c.Record.Added.Get(uint64(e.Object))
		return isStandIn(payload) || c.Record.Deleted.Contains(e.Object)
	})
}
