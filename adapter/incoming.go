package adapter

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/mutation/nquad"
	"dragg/schema"
)

// rowChange is the combined change of one row by several transactions.
type rowChange struct {
	rowID   // before the changes
	table   *TableMapping
	newKey  string // after the changes
	insert  bool
	deleted bool
	reset   bool // the row was deleted and inserted again, so the graph must delete its old values
	values  map[string]Value
	changed map[string]bool // nil if all values have changed
	node    string          // uid or blank node; "" if the row is not in the graph
}

// combine combines all changes of each row, in the order in which they are in rows.
func (m *Mapping) combine(rows []Row) []*rowChange {
	out := make([]*rowChange, 0, len(rows))
	byID := make(map[rowID]*rowChange, len(rows))
	for i := range rows {
		r := &rows[i]
		t := m.Tables[r.Table]
		if t == nil {
			continue
		}
		id, at := r.id(), r.oldID()
		c := byID[at]
		if c == nil {
			c = &rowChange{rowID: at, table: t}
			out = append(out, c)
		}
		if c.deleted && r.Op == Update {
			continue
		}
		if at != id {
			delete(byID, at)
		}
		byID[id], c.newKey = c, id.key
		c.add(r)
	}
	return out
}

func (c *rowChange) add(r *Row) {
	switch r.Op {
	case Delete:
		c.deleted, c.insert, c.values, c.changed = true, false, nil, nil
		return
	case Insert:
		c.reset = c.reset || c.deleted
		c.insert, c.deleted = true, false
	default:
	}
	if c.values == nil && r.Changed == nil {
		c.values = r.Values // shared, until another change follows
		return
	}
	if c.changed == nil {
		c.changed = map[string]bool{}
		shared := c.values
		c.values = make(map[string]Value, len(r.Values))
		for name, v := range shared {
			c.values[name], c.changed[name] = v, true
		}
	}
	for name, v := range r.Values {
		if r.hasChanged(name) {
			c.changed[name] = true
		} else if c.changed[name] {
			continue
		}
		c.values[name] = v
	}
}

func (c *rowChange) hasChanged(column string) bool {
	_, ok := c.values[column]
	return ok && (c.changed == nil || c.changed[column])
}

func (c *rowChange) isRenamed() bool { return c.newKey != c.key }

func (c *rowChange) newID() rowID { return rowID{c.rowID.table, c.newKey} }

// wanted calls visit for the rows whose nodes the change needs.
func (c *rowChange) wanted(visit func(rowID)) {
	if c.table.Edge != "" {
		for _, key := range []string{c.key, c.newKey} {
			for _, id := range c.table.endpoints(key) {
				visit(id)
			}
		}
		return
	}
	visit(c.rowID)
	visit(c.newID())
	c.table.references(c.values, func(to rowID, columns []string) {
		if slices.ContainsFunc(columns, c.hasChanged) {
			visit(to)
		}
	})
}

// mutation collects the N-Quads of a transaction.
type mutation struct {
	set, del []byte
	uids     map[rowID]string // uids and blank nodes of the rows, by their keys after the transaction
	former   map[rowID]string // uids of the rows, by their keys before the transaction
	// incomplete contains the rows that the mutation cannot write completely, because a node or a value is missing.
	incomplete []rowID
	stored     map[pair]relationship // the relationships that the mutation writes again; see readStored
}

func nodeNamed(name string) nquad.Node {
	if blank, ok := strings.CutPrefix(name, "_:"); ok {
		return nquad.Node{Kind: nquad.Blank, Name: blank}
	}
	return nquad.Node{Kind: nquad.Named, Name: name}
}

func (m *mutation) value(subject, predicate, text string) {
	q := nquad.Quad{Subject: nodeNamed(subject), Predicate: predicate, Value: types.OfDefault(text)}
	m.set = q.Append(m.set)
}

func (m *mutation) deleteAll(subject, predicate string) {
	m.del = fmt.Appendf(m.del, "<%s> <%s> * .\n", subject, predicate)
}

func (m *mutation) deleteEdge(from, predicate, to string) {
	m.del = fmt.Appendf(m.del, "<%s> <%s> <%s> .\n", from, predicate, to)
}

func (m *mutation) edge(subject, predicate, target string, facets []graph.Facet) {
	q := nquad.Quad{Subject: nodeNamed(subject), Predicate: predicate, Object: nodeNamed(target), Facets: facets}
	m.set = q.Append(m.set)
}

// addNode adds the change of a row that is a graph node.
func (m *mutation) addNode(c *rowChange, isNew bool) {
	subject := c.node
	if (c.deleted || c.reset) && !isNew {
		m.del = fmt.Appendf(m.del, "<%s> * * .\n", subject)
	}
	if c.deleted {
		return
	}
	if c.insert {
		m.value(subject, schema.TypePredicate, c.table.Type)
	}
	if c.insert || c.isRenamed() {
		m.value(subject, c.table.Key, c.newKey)
	}
	for i := range c.table.table.Columns {
		column := &c.table.table.Columns[i]
		predicate := c.table.Columns[column.Name]
		if predicate == "" || predicate == c.table.Key || !c.hasChanged(column.Name) {
			continue
		}
		v := c.values[column.Name]
		if !isNew && (v.Null || column.List) {
			m.deleteAll(subject, predicate)
		}
		if column.List {
			for _, text := range v.List {
				m.value(subject, predicate, text)
			}
		} else if !v.Null {
			m.value(subject, predicate, v.Text)
		}
	}
	m.addReferences(c, isNew)
}

// addReferences adds the edges for the changed foreign keys of a row.
func (m *mutation) addReferences(c *rowChange, isNew bool) {
	for _, e := range c.table.Edges {
		if !slices.ContainsFunc(e.Columns, c.hasChanged) {
			continue
		}
		key, isSet := keyIn(c.values, e.Columns)
		if target := m.uids[rowID{e.Table, key}]; isSet && target != "" {
			m.relate(c, c.node, e.Predicate, target)
			continue
		}
		if !isNew {
			m.deleteAll(c.node, e.Predicate)
		}
		if isSet || !isNew && !hasAll(c.values, e.Columns) {
			m.incomplete = append(m.incomplete, c.newID())
		}
	}
}

// nameNodes sets the graph nodes of the changed rows, from m.former. It uses blank nodes for new rows.
func (m *mutation) nameNodes(changes []*rowChange) {
	m.uids = maps.Clone(m.former)
	taken := map[string]bool{} // nodes that belong to a change
	for _, c := range changes {
		if node := m.former[c.rowID]; c.table.Edge == "" && node != "" && !taken[node] {
			c.node, taken[node] = node, true
			if c.isRenamed() || c.deleted {
				delete(m.uids, c.rowID)
			}
		}
	}
	for i, c := range changes {
		if c.table.Edge != "" || c.deleted {
			continue
		}
		if node := m.former[c.newID()]; c.node == "" && !taken[node] {
			c.node = node // the graph already has the row with its new key
		}
		if c.node == "" && c.insert { // an update does not create a node again that was deleted in the graph
			c.node = fmt.Sprint("_:n", i)
		}
		if c.node == "" {
			m.incomplete = append(m.incomplete, c.newID())
		} else {
			m.uids[c.newID()] = c.node
		}
	}
}

// nameMissing creates a node with only its key for each missing row to which a change refers.
func (m *mutation) nameMissing(mapping *Mapping, c *rowChange) {
	c.table.references(c.values, func(id rowID, columns []string) {
		to := mapping.Tables[id.table]
		if m.uids[id] == "" && (c.table.Edge != "" || slices.ContainsFunc(columns, c.hasChanged)) && to.checkKey(id.key) == nil {
			m.uids[id] = fmt.Sprint("_:r", len(m.uids))
			m.value(m.uids[id], to.Key, id.key)
		}
	})
}
