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

// rowsToCompare contains the rows that may differ between both sides, although the adapter has copied all changes: because both sides have
// changed them concurrently, or because the database has not reported what happened to them. The adapter compares them with the result of
// Scan, and corrects the graph. The graph stores these rows together with the position.
type rowsToCompare struct {
	isEnabled   bool           // the database is a Scanner
	rows        map[rowID]int  // number of comparisons that have lacked a row to which it refers
	blocked     map[rowID]bool // rows that cannot be compared while they, or rows to which they refer, are set aside
	corrected   []rowID        // rows whose corrections the graph does not have yet
	deletedRows map[deletedRow]bool
	tables      map[string]bool // tables to reload; true if the graph also loses the rows that the database lacks
	reloading   string          // table of the running reload, unless it must be repeated
	isUnsaved   bool

	// aliases has the stored key of a row for another text that the database regards as equal, as with a collation that ignores case.
	aliases  map[rowID]string
	requests []*request
	open     *inspection
	size     int // number of rows of the next inspection
	due      time.Time
	backoff  time.Duration
}

// deletedRow is the node of a row that was deleted or has got another key. Its edges may be wrong.
type deletedRow struct {
	Row  rowID     `json:"row"`
	Node graph.UID `json:"node"` // 0 if only the node that now has the key is affected
}

// storedComparisons is the form in which the graph stores the rows to compare.
type storedComparisons struct {
	Rows        []rowID         `json:"rows,omitempty"`
	DeletedRows []deletedRow    `json:"graves,omitempty"`
	Tables      map[string]bool `json:"tables,omitempty"`
}

const (
	maxScanKeys   = 1000
	maxStoredRows = 5000 // of more rows, the graph stores only the tables
)

func newRowsToCompare() *rowsToCompare {
	return &rowsToCompare{
		rows: map[rowID]int{}, blocked: map[rowID]bool{}, deletedRows: map[deletedRow]bool{},
		tables: map[string]bool{}, aliases: map[rowID]string{}, size: maxScanKeys,
	}
}

func (d *rowsToCompare) add(ids ...rowID) {
	for _, id := range ids {
		if _, ok := d.rows[id]; !ok && d.isEnabled {
			d.rows[id], d.isUnsaved = 0, true
		}
		if d.open != nil {
			d.open.touched[id] = true
		}
	}
}

// reload asks for a comparison of a whole table.
func (d *rowsToCompare) reload(table string, mayDelete bool) {
	if !d.isEnabled {
		return
	}
	d.tables[table], d.isUnsaved = d.tables[table] || mayDelete, true
	if d.reloading == table {
		d.reloading = ""
	}
}

// recordDeletion records that the node of a row was deleted, or has got another key.
func (d *rowsToCompare) recordDeletion(t *TableMapping, id rowID, node graph.UID) {
	if node != 0 {
		d.addDeletedRow(t, deletedRow{id, node})
	}
}

func (d *rowsToCompare) addDeletedRow(t *TableMapping, g deletedRow) {
	if d.isEnabled && len(t.links) > 0 {
		d.deletedRows[g], d.isUnsaved = true, true
	}
}

// isAlias reports whether a node has the key of a row in another spelling.
func (d *rowsToCompare) isAlias(id rowID, node nodeRef) bool {
	key, ok := d.aliases[id]
	return ok && node.hasKey && node.key == key
}

// isEmpty reports whether there is nothing to compare at the moment.
func (d *rowsToCompare) isEmpty() bool { return len(d.rows)+len(d.deletedRows)+len(d.tables) == 0 }

func (d *rowsToCompare) stored(m *Mapping, ownRows bool) storedComparisons {
	out := storedComparisons{Tables: maps.Clone(d.tables)}
	if len(d.rows)+len(d.blocked)+len(d.deletedRows) <= maxStoredRows {
		out.Rows = slices.AppendSeq(slices.AppendSeq(slices.Clone(d.corrected), maps.Keys(d.rows)), maps.Keys(d.blocked))
		out.DeletedRows = slices.Collect(maps.Keys(d.deletedRows))
		return out
	}
	reload := func(table string) { out.Tables[table] = out.Tables[table] || ownRows }
	for id := range d.rows {
		reload(id.table)
	}
	for _, id := range slices.AppendSeq(slices.Clone(d.corrected), maps.Keys(d.blocked)) {
		reload(id.table)
	}
	for g := range d.deletedRows {
		for _, l := range m.Tables[g.Row.table].links {
			reload(l.from.table.Name)
		}
	}
	return out
}

func (d *rowsToCompare) restore(m *Mapping, from storedComparisons) {
	for _, id := range from.Rows {
		if m.Tables[id.table] != nil {
			d.add(id)
		}
	}
	for _, g := range from.DeletedRows {
		if t := m.Tables[g.Row.table]; t != nil {
			d.addDeletedRow(t, g)
		}
	}
	for table, mayDelete := range from.Tables {
		if m.Tables[table] != nil {
			d.reload(table, mayDelete)
		}
	}
}

// compareReleased adds the rows that were set aside, and those that have waited for them.
func (st *stateStore) compareReleased() {
	d := st.toCompare
	for _, r := range st.aside.released {
		if t := st.mapping.Tables[r.Table]; t != nil && len(r.Rows) > 0 {
			if d.add(r.Rows...); r.Change.To == 0 {
				d.recordDeletion(t, r.Rows[0], r.Change.Node)
			}
			if r.IsDeletion || r.OldKey != "" {
				st.toCompare.compareAllActions(t)
			}
			for _, l := range t.links {
				if r.OldKey != "" { // the node may have lost its own edges, and have got those of the row whose key it has taken
					d.reload(l.from.table.Name, st.state.ownRows)
				}
			}
		}
	}
	if len(st.aside.released) > 0 {
		d.add(slices.Collect(maps.Keys(d.blocked))...)
		clear(d.blocked)
	}
	st.aside.released = nil
}

// compareEffects adds the rows that may differ after a change that the graph receives.
func (d *rowsToCompare) compareEffects(c *rowChange) {
	if c.isRenamed() {
		d.add(c.rowID, c.newID())
	}
	if c.deleted || c.reset || c.isRenamed() {
		d.recordDeletion(c.table, c.rowID, parseUID(c.node))
	}
	d.compareActions(c.table, c.deleted || c.reset, c.isRenamed())
}

// compareSteps adds the rows that may differ because of single changes, which the combined change of their row does not show. former has
// the nodes of the rows before the changes.
func (d *rowsToCompare) compareSteps(m *Mapping, rows []Row, former map[rowID]string) {
	var hadRow map[rowID]bool
	for i := range rows {
		r := &rows[i]
		t := m.Tables[r.Table]
		if t != nil && r.OldKey != nil {
			d.add(r.oldID(), r.id())
			d.compareActions(t, false, true)
		}
		if t == nil || len(t.hidden) == 0 {
			continue
		}
		id := r.id()
		// Another row had this key. A foreign key may have deleted it without a report, and with it the rows that refer to it.
		if (r.Op == Insert || r.OldKey != nil) && (hadRow[id] || former[id] != "") {
			d.addDeletedRow(t, deletedRow{Row: id})
			d.compareActions(t, true, false)
		}
		if hadRow == nil {
			hadRow = map[rowID]bool{}
		}
		hadRow[id], hadRow[r.oldID()] = true, true
	}
}

// compareSent adds the rows that may differ after a change that the database receives.
func (se *sender) compareSent(r *outRow) {
	d, t, c := se.toCompare, se.mapping.Tables[r.Table], r.change
	d.touch(&r.Row)
	d.recordDeletion(t, r.id(), r.replaces)
	if r.isTorn || se.aside.changeOf(c.nodeID) != nil { // the graph may have changed while the row was set aside
		d.add(r.id())
	}
	if c.To == 0 && c.OldKey != nil && r.Op != Delete { // the rows that refer to it may have changed concurrently, under the old key
		d.add(r.id(), rowID{r.Table, *c.OldKey})
		d.recordDeletion(t, rowID{r.Table, *c.OldKey}, c.Node)
	}
	isMoved := func(id rowID) bool { return se.inGraph.rows[id].existence != "" } // its key may now belong to another node
	if c.To == 0 {
		t.references(r.Values, func(to rowID, _ []string) {
			if isMoved(to) {
				d.add(r.id())
			}
		})
		return
	}
	for i, end := range t.endpoints(r.id().key) {
		if isMoved(end) {
			d.add(r.id())
			d.recordDeletion(se.mapping.Tables[end.table], end, [2]graph.UID{c.Node, c.To}[i])
		}
	}
}

// compareActions reloads the tables that a foreign key has changed without a report, unless the edges of a deleted node lead to the rows.
func (d *rowsToCompare) compareActions(t *TableMapping, isDeleted, isRenamed bool) {
	for _, h := range t.hidden {
		if isDeleted && h.onDelete || isRenamed && h.onUpdate {
			d.reload(h.table, true)
		}
	}
}

// compareAllActions reloads all tables that foreign keys change without a report. This is needed if a deletion or a new key has not reached
// the other side in its order, because the edges of the node then do not lead to the affected rows.
func (d *rowsToCompare) compareAllActions(t *TableMapping) {
	for _, h := range t.hidden {
		d.reload(h.table, true)
	}
}

// sweep adds the rows that still have edges to or from the nodes of deleted rows. It removes such edges of join tables.
func (ins *inspector) sweep(ctx context.Context) error {
	d := ins.toCompare
	next, err := ins.nextDeletedRows(ctx)
	if err != nil {
		return err
	}
	deletedRows, uids := map[nodeID][]deletedRow{}, map[string][]graph.UID{}
	for _, g := range next {
		id := nodeID{g.Row.table, g.Node, 0}
		deletedRows[id] = append(deletedRows[id], g)
		if g.Node != 0 {
			uids[id.Table] = append(uids[id.Table], g.Node)
		}
	}
	tables := slices.Sorted(maps.Keys(uids))
	var blocks []block
	for _, name := range tables {
		t := ins.mapping.Tables[name]
		body := fmt.Sprintf("uid t: %s k: <%s>", schema.TypePredicate, t.Key)
		for i, l := range t.links {
			body += fmt.Sprintf(" l%d: <%s> { uid k: <%s> }", i, l.predicate, l.other.Key)
		}
		blocks = append(blocks, byUID(uids[name], body))
	}
	r := ins.reader(0)
	r.isWriter = true
	found, err := readBlocks[fields](ctx, r, blocks)
	if err != nil {
		return err
	}
	m, dead := &mutation{}, map[nodeID]string{}
	for g := range d.deletedRows {
		dead[nodeID{g.Row.table, g.Node, 0}] = g.Row.key
	}
	for i, nodes := range found {
		for _, f := range nodes {
			for _, g := range deletedRows[nodeID{tables[i], f.ref().uid, 0}] {
				ins.sweepNode(m, g, f, dead)
			}
		}
	}
	if len(m.del) > 0 {
		if err := ins.stateStore.commitState(ctx, m, r.startTs, time.Time{}); err != nil {
			return err
		}
	}
	for _, list := range deletedRows {
		for _, g := range list {
			delete(d.deletedRows, g)
		}
	}
	d.isUnsaved = true
	return nil
}

// nextDeletedRows returns the deleted rows for one sweep, and the nodes that now have their keys. A row that a foreign key has changed
// without a report may have an edge to such a node, if the graph has created it before the row arrived.
func (ins *inspector) nextDeletedRows(ctx context.Context) (out []deletedRow, err error) {
	var ids []rowID
	for g := range ins.toCompare.deletedRows {
		if len(ins.mapping.Tables[g.Row.table].hidden) > 0 {
			ids = append(ids, g.Row)
		}
		if out = append(out, g); len(out) == maxScanKeys {
			break
		}
	}
	successors, err := ins.reader(0).uids(ctx, ids)
	for id, node := range successors {
		out = append(out, deletedRow{id, parseUID(node)})
	}
	return out, err
}

// sweepNode handles the edges of one node. dead has the former keys of all nodes that wait for this.
func (ins *inspector) sweepNode(m *mutation, g deletedRow, f fields, dead map[nodeID]string) {
	for i, l := range ins.mapping.Tables[g.Row.table].links {
		for _, found := range f.nested(fmt.Sprint("l", i)) {
			other := found.ref()
			if l.from.Edge == "" {
				if other.hasKey {
					ins.toCompare.add(rowID{l.from.table.Name, other.key})
				}
				continue
			}
			if id := (nodeID{l.other.table.Name, other.uid, 0}); !other.hasKey {
				other.key, other.hasKey = dead[id]
				if c := ins.aside.changeOf(id); c != nil && c.OldKey != nil {
					other.key, other.hasKey = *c.OldKey, true
				}
			}
			for _, own := range []nodeRef{{g.Node, true, g.Row.key}, f.ref()} {
				from, to := own, other
				if l.isReverse() {
					from, to = to, from
				}
				if from.hasKey && to.hasKey {
					row := l.from.joinRow(from.key, to.key)
					ins.toCompare.add(row.id())
				}
				if !own.hasKey && ins.aside.changeOf(nodeID{g.Row.table, g.Node, 0}) == nil {
					m.deleteEdge(from.uid.String(), l.from.Edge, to.uid.String())
				}
			}
		}
	}
}
