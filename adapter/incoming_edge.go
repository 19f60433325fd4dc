package adapter

import (
	"context"
	"slices"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/schema"
)

// readStored reads the relationships that some changes write again. existing returns the uid of a row, or 0 if its node is new.
func (m *mutation) readStored(ctx context.Context, r *reader, changes []*rowChange, existing func(rowID) graph.UID) (err error) {
	var pairs []pair
	add := func(predicate string, from, to rowID) {
		if p := (pair{predicate, existing(from), existing(to)}); p.from != 0 && p.to != 0 {
			pairs = append(pairs, p)
		}
	}
	for _, c := range changes {
		if c.table.Edge != "" && !c.deleted {
			ends := c.table.endpoints(c.newKey)
			add(c.table.Edge, ends[0], ends[1])
		}
		for _, e := range c.table.Edges {
			if key, isSet := keyIn(c.values, e.Columns); isSet && !c.reset && slices.ContainsFunc(e.Columns, c.hasChanged) {
				add(e.Predicate, c.newID(), rowID{e.Table, key})
			}
		}
	}
	m.stored, err = r.relationships(ctx, pairs)
	for _, c := range changes {
		if from, to, ok := m.abandoned(c); ok { // the next row of the pair inherits nothing
			delete(m.stored, pair{c.table.Edge, parseUID(from), parseUID(to)})
		}
	}
	return err
}

// abandoned returns the ends of the edge that the change of a join table deletes. An end is "" if its node is missing. If only the key of a
// node has changed, the edge stays.
func (m *mutation) abandoned(c *rowChange) (from, to string, ok bool) {
	if c.table.Edge == "" || !c.deleted && !c.reset && !c.isRenamed() {
		return "", "", false
	}
	old, ends := c.table.endpoints(c.key), c.table.endpoints(c.newKey)
	from, to = m.former[old[0]], m.former[old[1]]
	return from, to, c.deleted || c.reset || from == "" || to == "" || from != m.uids[ends[0]] || to != m.uids[ends[1]]
}

// relate writes the relationship of a row. If the graph has it, only the facets of the changed columns are replaced.
func (m *mutation) relate(c *rowChange, from, predicate, to string) {
	var stored relationship
	exists := false
	if len(m.stored) > 0 {
		stored, exists = m.stored[pair{predicate, parseUID(from), parseUID(to)}]
	}
	_, _, isMoved := m.abandoned(c) // the row comes from another pair, and brings all its columns
	facets := slices.Clone(stored.facets)
	for name, key := range c.table.Facets {
		if exists && c.changed != nil && !c.changed[name] && !isMoved {
			continue
		}
		facets = slices.DeleteFunc(facets, func(f graph.Facet) bool { return f.Key == key })
		if v, ok := c.values[name]; ok && !v.Null {
			facets = append(facets, graph.Facet{Key: key, Value: facetValue(v.Text, c.table.column(name).Type)})
		} else if !ok && !c.insert {
			m.incomplete = append(m.incomplete, c.newID())
		}
	}
	slices.SortFunc(facets, func(a, b graph.Facet) int { return strings.Compare(a.Key, b.Key) })
	if stored.further != 0 {
		m.edge(from, predicate, to, schema.StandIn()) // another change of the mutation may delete the edge
		predicate, to = schema.FromName(predicate), stored.further.String()
	}
	m.edge(from, predicate, to, facets)
}

// addEdge adds the change of a row that is an edge.
func (m *mutation) addEdge(c *rowChange) {
	if from, to, ok := m.abandoned(c); ok && from != "" && to != "" {
		m.deleteEdge(from, c.table.Edge, to)
	} else if ok {
		m.incomplete = append(m.incomplete, c.rowID)
	}
	if c.deleted {
		return
	}
	ends := c.table.endpoints(c.newKey)
	if from, to := m.uids[ends[0]], m.uids[ends[1]]; from != "" && to != "" {
		m.relate(c, from, c.table.Edge, to)
	} else {
		m.incomplete = append(m.incomplete, c.newID())
	}
}

func facetValue(text, typ string) types.Value {
	id, ok := types.ParseID(typ)
	if v, err := types.Parse(text, id); ok && err == nil && id != types.BigFloat && id != types.Default {
		return v
	}
	return types.OfString(text)
}
