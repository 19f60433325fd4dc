package store

import (
	"maps"
	"slices"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/posting/uidset"
)

// This file passes nodes and relationships from one transaction of a statement to a later one, as IN TRANSACTIONS needs.
//
// A first relationship is identified by its type and its nodes. So another client can delete it between the two transactions, and create a
// new one with the same id. Only the properties can show that. If they differ from those that the statement has seen or written, the later
// transaction refuses to change the relationship. If they are equal, the statement would have found the new relationship too.

// Found contains nodes and relationships for Adopt.
type Found struct {
	readTs   graph.Timestamp // of the snapshot in which they were found
	entities []value.Value
	hashes   map[relationshipID]uint64 // of the properties that the first relationships should have
}

// noHash stands for the properties of a relationship that is known to be gone, so that any with its id counts as a replacement.
const noHash = 0

// Rewrites has a hash of the properties of each first relationship that has got new ones, by a hash of its id.
type Rewrites map[uint64]uint64

// maxRewrites limits the memory of a statement with any number of transactions. Beyond it, Adopt can no longer tell the changes of the
// statement from those of others, and accepts all. Deletions do not count.
const (
	maxRewrites  = 1 << 20
	rewriteBytes = 32
)

func (id relationshipID) hash() uint64 {
	return Combine(Hash(value.OfString(id.typ)), uint64(id.start), uint64(id.end))
}

// noteRewrite records the new properties of a relationship whose id an earlier snapshot may have.
func (g *Graph) noteRewrite(id relationshipID, properties value.Value) {
	if id.further == 0 && g.Rewrites != nil {
		g.Rewrites[id.hash()] = Hash(properties)
	}
}

// NoteReturned records the properties of the relationships that a transaction returns to its statement, whose snapshot may lack them.
func (g *Graph) NoteReturned(entities []value.Value) error {
	entities = slices.DeleteFunc(entities, func(v value.Value) bool {
		return v.Kind() != value.Relationship || g.changes.replaced[idOf(v)] || g.isDeleted(idOf(v))
	})
	if len(entities) == 0 {
		return nil
	}
	present, err := g.Present(RelationshipProperties, entities)
	if err != nil {
		return err
	}
	for _, r := range present[0] {
		g.noteRewrite(idOf(r), r.Properties())
	}
	return nil
}

// NoteCommit records the changes of a transaction that the snapshot of g lacks.
func (g *Graph) NoteCommit(rewrites Rewrites) {
	c := &g.changes
	if c.committed == nil {
		c.committed = Rewrites{}
	}
	bytes := rewriteBytes * len(rewrites)
	c.hasForgotten = c.hasForgotten || len(c.committed)+len(rewrites) > maxRewrites || g.Meter.Hold(bytes) != nil
	if !c.hasForgotten {
		maps.Copy(c.committed, rewrites)
		c.remembered += bytes
	}
}

// Describe prepares nodes and relationships of g for a later transaction.
func (g *Graph) Describe(entities []value.Value) (Found, error) {
	found := Found{readTs: g.ReadTs, entities: entities, hashes: map[relationshipID]uint64{}}
	var byType ordered[string, []edge]
	for i := 0; i < len(entities) && !g.changes.hasForgotten; i++ {
		if entities[i].Kind() != value.Relationship || entities[i].Further() != 0 {
			continue
		}
		id := idOf(entities[i])
		switch hash, isRewritten := g.changes.committed[id.hash()]; {
		case g.changes.replaced[id]:
			found.hashes[id] = noHash
		case isRewritten:
			found.hashes[id] = hash
		case g.isDeleted(id):
			found.hashes[id] = noHash
		default:
			pairs, _ := byType.get(id.typ)
			byType.set(id.typ, append(pairs, id.edge))
		}
	}
	var properties PropertyMaps
	for i, typ := range byType.keys {
		p := g.lookUp(typ, true)
		if p == nil { // an earlier transaction has created the type
			continue
		}
		err := g.readPairs(p, byType.values[i], func(e edge, facets []graph.Facet) {
			id := relationshipID{edge: e, typ: typ}
			if _, isKnown := found.hashes[id]; !isKnown && stateOf(facets) == firstRelationship {
				found.hashes[id] = Hash(properties.Of(facets))
			}
		})
		if err != nil {
			return found, err
		}
	}
	return found, nil
}

// Adopt prepares the use of nodes and relationships that another transaction has found. They may have been changed or deleted since.
func (g *Graph) Adopt(found Found) error {
	var nodes, starts []graph.UID
	selected := Relationships{Types: []string{}, Direction: syntax.Outgoing}
	wanted := map[relationshipID]bool{}
	for _, v := range found.entities {
		if v.Kind() == value.Node {
			nodes = append(nodes, v.UID())
			continue
		}
		id := idOf(v)
		nodes, starts, wanted[id] = append(nodes, id.start, id.end), append(starts, id.start), true
		if !slices.Contains(selected.Types, id.typ) {
			selected.Types = append(selected.Types, id.typ)
		}
	}
	nodes = sorted(nodes)
	existing, err := g.stillExisting(nodes, found.readTs)
	if err != nil {
		return err
	}
	g.changes.deletedNodes = map[graph.UID]bool{}
	for _, u := range nodes {
		if !existing.Contains(u) {
			g.changes.deletedNodes[u] = true
		}
	}
	if len(wanted) == 0 {
		return nil
	}
	return g.adoptRelationships(sorted(starts), &selected, wanted, found.hashes)
}

// stillExisting returns the nodes of a list that were not deleted after foundTs. A node that has lost all its types counts as deleted,
// because S * * of DQL leaves its incoming edges. No rule would protect what the statement writes to such a node.
func (g *Graph) stillExisting(nodes []graph.UID, foundTs graph.Timestamp) (uidset.Set, error) {
	existing, err := g.Existing(nodes, nil)
	if err != nil {
		return existing, err
	}
	typePredicate := g.labelTask().Predicate
	typed, err := g.Writer.WithTypes(g.ctx, g.ReadTs, typePredicate, nodes)
	if err != nil {
		return existing, err
	}
	if !g.ListsLabels() { // Existing misses the nodes that have only labels
		existing = uidset.Or(existing, typed)
	}
	stripped, err := g.Writer.WithTypes(g.ctx, foundTs, typePredicate, uidset.AndNot(existing, typed).Slice())
	return uidset.AndNot(existing, stripped), err
}

func (g *Graph) adoptRelationships(
	starts []graph.UID, selected *Relationships, wanted map[relationshipID]bool, hashes map[relationshipID]uint64,
) error {
	g.changes.replaced = map[relationshipID]bool{}
	found, err := g.relationshipsOf(starts, selected)
	if err != nil {
		return err
	}
	resolved, err := g.Resolve(RelationshipProperties, slices.DeleteFunc(found, func(r value.Value) bool { return !wanted[idOf(r)] }))
	if err != nil {
		return err
	}
	for _, r := range resolved[0] {
		delete(wanted, idOf(r))
		if hash, ok := hashes[idOf(r)]; ok && hash != Hash(r.Properties()) {
			g.changes.replaced[idOf(r)] = true
		}
		if err := g.remember(idOf(r), r.Properties()); err != nil {
			return err
		}
	}
	for id := range wanted {
		if err := g.remember(id, value.Value{}); err != nil {
			return err
		}
	}
	return nil
}

// checkNotReplaced returns an error if a relationship may be another one than the statement has found.
func (g *Graph) checkNotReplaced(r value.Value) error {
	if !g.changes.replaced[idOf(r)] {
		return nil
	}
	return status.New(status.ExecutionFailed, "another transaction has changed or replaced the relationship %s since the statement has "+
		"found it: run the statement again for the remaining rows, or match the relationship inside of CALL { … }", r.ElementID())
}
