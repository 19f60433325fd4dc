package adapter

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"dragg/graph"
	"dragg/schema"
)

// target is the part of the database to which a predicate corresponds: a column, the columns of a foreign key, or a join table.
type target struct {
	table   string
	columns []string // nil for a join table
}

// targets returns the target of each mapped predicate.
func (m *Mapping) targets() (out map[string]target, err error) {
	out = map[string]target{}
	add := func(predicate string, t target) {
		if other, ok := out[predicate]; ok {
			err = fmt.Errorf("predicate %s is used for table %s and for table %s", predicate, other.table, t.table)
		}
		out[predicate] = t
	}
	for name, t := range m.Tables {
		if t.Edge != "" {
			add(t.Edge, target{name, nil})
			continue
		}
		for column, p := range t.Columns {
			add(p, target{name, []string{column}})
		}
		if t.hasCombinedKey() {
			add(t.Key, target{name, t.table.Key})
		}
		for _, e := range t.Edges {
			add(e.Predicate, target{name, e.Columns})
		}
	}
	return out, err
}

// outRow is a row on its way to the database.
type outRow struct {
	Row
	graphKey    []string     // key of the node; it differs from Key if a client has only changed a column of the key
	change      *graphChange // nil if the adapter repeats a write of the database
	time        time.Time    // when a client has written it
	isContested bool         // the adapter has written the row to the graph after that
	isTorn      bool         // the key, the columns and the edges of the node contradict each other
	moves       int          // number of times that deliver has postponed it
	whole       *outRow      // the insertion of which it is a part, or nil
	replaces    graph.UID    // the deleted node that had the same key, or 0
	problem     error        // why it cannot be sent
}

// translation converts the changes of some transactions to rows, as of the last transaction.
type translation struct {
	*sender
	changes  []*graphChange
	byID     map[nodeID]*graphChange
	states   map[nodeID]*nodeState
	keyless  map[nodeID]error // the nodes that cannot get a key
	isChosen map[nodeID]bool  // the nodes whose keys the database has just chosen
}

// rowsOf returns the rows for some changes as of a timestamp, in an order that foreign keys permit. With mayWrite, it gives keys to new
// rows.
func (se *sender) rowsOf(ctx context.Context, changes []*graphChange, at graph.Timestamp, mayWrite bool) ([]*outRow, error) {
	x := &translation{
		sender: se, changes: slices.Clone(changes), byID: map[nodeID]*graphChange{}, keyless: map[nodeID]error{}, isChosen: map[nodeID]bool{},
	}
	for _, c := range changes {
		x.byID[c.nodeID] = c
	}
	if err := x.readNodes(ctx, at); err != nil {
		return nil, err
	}
	if err := x.readRelationships(ctx, at); err != nil {
		return nil, err
	}
	if err := x.completeKeys(ctx, at, mayWrite); err != nil {
		return nil, err
	}
	var rows []*outRow
	for _, c := range x.changes {
		convert := x.nodeRow
		if c.To != 0 {
			convert = x.edgeRow
		}
		if r := convert(c); r != nil {
			r.change, r.time, r.Earlier = c, c.Time, c.earlierTimes()
			rows = append(rows, r)
		}
	}
	return se.mapping.ordered(rows), nil
}

// readNodes reads the changed nodes, and the nodes at the ends of the changed edges. It adds the edges of join tables that a node had
// before it became a row.
func (x *translation) readNodes(ctx context.Context, at graph.Timestamp) error {
	type group struct {
		table string
		isNew bool
	}
	uids := map[group][]graph.UID{}
	for _, c := range x.changes {
		if t := x.mapping.Tables[c.Table]; c.To == 0 {
			uids[group{c.Table, c.IsNew}] = append(uids[group{c.Table, c.IsNew}], c.Node)
		} else {
			uids[group{table: t.From.Table}] = append(uids[group{table: t.From.Table}], c.Node)
			uids[group{table: t.To.Table}] = append(uids[group{table: t.To.Table}], c.To)
		}
	}
	groups := slices.Collect(maps.Keys(uids))
	var blocks []block
	for _, g := range groups {
		t := x.mapping.Tables[g.table]
		body := x.mapping.selection(t)
		for i, l := range t.links {
			if g.isNew && l.from.Edge != "" {
				body += fmt.Sprintf(" l%d: <%s> %s { uid t: %s k: <%s> }",
					i, l.predicate, l.from.facetSelection(), schema.TypePredicate, l.other.Key)
			}
		}
		blocks = append(blocks, byUID(uids[g], body))
	}
	found, err := readBlocks[fields](ctx, x.reader(at), blocks)
	x.states = map[nodeID]*nodeState{}
	for i, nodes := range found {
		for _, f := range nodes {
			t := x.mapping.Tables[groups[i].table]
			s := t.stateOf(f)
			x.states[nodeID{groups[i].table, s.uid, 0}] = s
			if groups[i].isNew && s.isRow {
				x.addEarlierEdges(t, s.uid, f)
			}
		}
	}
	return err
}

func (x *translation) addEarlierEdges(t *TableMapping, uid graph.UID, f fields) {
	for i, l := range t.links {
		for _, other := range f.nested(fmt.Sprint("l", i)) {
			end := other.ref()
			id := nodeID{l.from.table.Name, uid, end.uid}
			if l.isReverse() {
				id.Node, id.To = id.To, id.Node
			}
			if c := x.byID[id]; c != nil {
				c.IsUpdate = false // the row is new
				continue
			}
			c := &graphChange{nodeID: id, IsNew: true, Time: x.byID[nodeID{t.table.Name, uid, 0}].Time, Facets: l.from.facetsOf(other)}
			c.isStandIn = other["s"] != nil
			x.byID[id], x.changes = c, append(x.changes, c)
			if at := (nodeID{l.other.table.Name, end.uid, 0}); x.states[at] == nil {
				x.states[at] = &nodeState{nodeRef: end, isRow: slices.Contains(listOf(other["t"]), l.other.Type)}
			}
		}
	}
}

// values returns the columns of a changed node. A column can have a predicate and be part of an edge; the one that has changed counts.
func (t *TableMapping) values(s *nodeState, c *graphChange) map[string]Value {
	out := maps.Clone(s.columns)
	for _, isSet := range []bool{false, true} { // another edge may still need a column of a removed edge
		for i, e := range t.Edges {
			to, texts := s.refs[i], keyValues(s.refs[i].key, len(e.Columns))
			if to.hasKey != isSet {
				continue
			}
			for n, name := range e.Columns {
				_, hasValue := s.columns[name]
				isOwn := hasValue && !s.columns[name].Null && (!slices.Contains(c.Predicates, e.Predicate) ||
					!isSet && (slices.Contains(t.table.Key, name) || slices.Contains(c.Predicates, t.Columns[name])))
				switch {
				case isOwn && isSet && out[name].Null:
					out[name] = s.columns[name]
				case isOwn, isSet && hasValue && s.columns[name].Null && !c.IsNew && !slices.Contains(c.Predicates, e.Predicate):
				case isSet && n < len(texts):
					out[name] = Value{Text: texts[n]}
				default:
					out[name] = Value{Null: true}
				}
			}
		}
	}
	return out
}

// nodeRow returns the row of a changed node, or nil if the database needs no change.
func (x *translation) nodeRow(c *graphChange) *outRow {
	t, s := x.mapping.Tables[c.Table], x.states[c.nodeID]
	size := len(t.table.Key)
	if s == nil || !s.isRow {
		key, ok := x.formerKey(c.nodeID)
		if c.IsNew || !c.IsRemoved || !ok || len(keyValues(key, size)) != size {
			return nil
		}
		c.OldKey = &key
		return &outRow{Row: Row{Table: c.Table, Key: keyValues(key, size), Op: Delete}, graphKey: keyValues(key, size)}
	}
	if !s.hasKey {
		if err := x.keyless[c.nodeID]; err != nil {
			return &outRow{Row: Row{Table: c.Table}, problem: err}
		}
		return nil // it was deleted later
	}
	r := &outRow{Row: Row{Table: c.Table, Key: keyValues(s.key, size), Op: Insert, Values: t.values(s, c)}}
	if r.graphKey = r.Key; len(r.Key) != size {
		r.problem = fmt.Errorf("%s must have %d values with commas between them", t.Key, size)
		return r
	}
	if !c.IsNew {
		x.describeUpdate(r, c)
	}
	for i, column := range t.table.Key {
		r.Values[column] = Value{Text: r.Key[i]}
	}
	for i, e := range t.Edges {
		if to := s.refs[i]; to.uid != 0 && !to.hasKey && (c.IsNew || slices.Contains(c.Predicates, e.Predicate)) {
			r.problem = fmt.Errorf("%s leads to node %s, which is no row of table %s", e.Predicate, to.uid, e.Table)
		}
	}
	r.isTorn = len(t.differences(s, r.Values, nil)) > 0
	return r
}

// describeUpdate sets the changed columns and the keys of an existing row.
func (x *translation) describeUpdate(r *outRow, c *graphChange) {
	t := x.mapping.Tables[c.Table]
	changed := map[string]bool{}
	for _, name := range c.columns(x.targets) {
		changed[name] = true
	}
	old := r.graphKey
	if c.OldKey != nil && len(keyValues(*c.OldKey, len(old))) == len(old) {
		old = keyValues(*c.OldKey, len(old))
	}
	if slices.Equal(old, r.Key) {
		r.Key = slices.Clone(r.Key)
		for i, name := range t.table.Key {
			if v, ok := r.Values[name]; ok && changed[name] && !v.Null && !t.column(name).same(v, Value{Text: r.Key[i]}) {
				r.Key[i] = v.Text
			}
		}
	}
	for i, name := range t.table.Key {
		if changed[name] = true; old[i] == r.Key[i] {
			delete(changed, name)
		} else {
			r.OldKey = old
		}
	}
	r.Op = Update
	r.Row = r.only(slices.Collect(maps.Keys(changed)))
}

// formerKey returns the key that a node has, or had before it was deleted.
func (x *translation) formerKey(id nodeID) (string, bool) {
	s, c := x.states[id], x.byID[id]
	if c == nil {
		c = x.aside.changeOf(id)
	}
	if (s == nil || !s.isRow) && c != nil && c.OldKey != nil {
		return *c.OldKey, true
	}
	if s == nil {
		return "", false
	}
	return s.key, s.hasKey
}

// edgeRow returns the row of a changed edge, or nil if one of its ends is no row.
func (x *translation) edgeRow(c *graphChange) *outRow {
	t := x.mapping.Tables[c.Table]
	var keys [2]string
	for i, id := range []nodeID{{t.From.Table, c.Node, 0}, {t.To.Table, c.To, 0}} {
		key, ok := x.formerKey(id)
		if s := x.states[id]; !c.IsRemoved && (s == nil || !s.hasKey || !s.isRow && !t.table.Inferred) {
			return nil
		}
		if !ok && c.OldKey == nil {
			return nil
		}
		if keys[i] = key; !ok {
			keys[i] = t.endpoints(*c.OldKey)[i].key
		}
	}
	r := &outRow{Row: t.joinRow(keys[0], keys[1])}
	r.graphKey, c.OldKey = r.Key, new(keyText(r.Key))
	if c.IsRemoved {
		r.Op, r.Values = Delete, nil
		return r
	}
	maps.Copy(r.Values, c.Facets)
	switch {
	case c.IsUpdate && len(c.Columns) == 0: // only data without a column has changed
		return nil
	case c.IsUpdate:
		r.Row = r.only(c.Columns)
	case !c.IsNew:
		r.Changed = slices.Sorted(maps.Keys(r.Values)) // an existing row loses the facets that the edge lacks
	}
	return r
}
