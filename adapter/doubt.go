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

// doubts contains the rows that may differ between both sides, although the adapter has copied all changes: because both sides have changed
// them concurrently, or because the database has not reported what happened to them. The adapter compares them with the result of Scan, and
// corrects the graph. The graph stores the doubts together with the position.
type doubts struct {
	isEnabled bool           // the database is a Scanner
	rows      map[rowID]int  // number of comparisons that have lacked a row to which it refers
	parked    map[rowID]bool // rows that cannot be compared while they, or rows to which they refer, are set aside
	judged    []rowID        // rows whose corrections the graph does not have yet
	graves    map[grave]bool
	tables    map[string]bool // tables to reload; true if the graph also loses the rows that the database lacks
	reloading string          // table of the running reload, unless it must be repeated
	isUnsaved bool

	// aliases has the stored key of a row for another text that the database regards as equal, as with a collation that ignores case.
	aliases  map[rowID]string
	requests []*request
	open     *inspection
	size     int // number of rows of the next inspection
	due      time.Time
	backoff  time.Duration
}

// grave is the node of a row that was deleted or has got another key. Its edges may be wrong.
type grave struct {
	Row  rowID     `json:"row"`
	Node graph.UID `json:"node"` // 0 if only the node that now has the key is affected
}

// storedDoubts is the form in which the graph stores doubts.
type storedDoubts struct {
	Rows   []rowID         `json:"rows,omitempty"`
	Graves []grave         `json:"graves,omitempty"`
	Tables map[string]bool `json:"tables,omitempty"`
}

const (
	maxScanKeys     = 1000
	maxStoredDoubts = 5000 // of more rows, the graph stores only the tables
)

func newDoubts() *doubts {
	return &doubts{
		rows: map[rowID]int{}, parked: map[rowID]bool{}, graves: map[grave]bool{}, tables: map[string]bool{}, aliases: map[rowID]string{},
		size: maxScanKeys,
	}
}

func (d *doubts) add(ids ...rowID) {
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
func (d *doubts) reload(table string, mayDelete bool) {
	if !d.isEnabled {
		return
	}
	d.tables[table], d.isUnsaved = d.tables[table] || mayDelete, true
	if d.reloading == table {
		d.reloading = ""
	}
}

// bury records that the node of a row was deleted, or has got another key.
func (d *doubts) bury(t *TableMapping, id rowID, node graph.UID) {
	if node != 0 {
		d.addGrave(t, grave{id, node})
	}
}

func (d *doubts) addGrave(t *TableMapping, g grave) {
	if d.isEnabled && len(t.links) > 0 {
		d.graves[g], d.isUnsaved = true, true
	}
}

// isAlias reports whether a node has the key of a row in another spelling.
func (d *doubts) isAlias(id rowID, node nodeRef) bool {
	key, ok := d.aliases[id]
	return ok && node.hasKey && node.key == key
}

// isEmpty reports whether there is nothing to compare at the moment.
func (d *doubts) isEmpty() bool { return len(d.rows)+len(d.graves)+len(d.tables) == 0 }

func (d *doubts) stored(m *Mapping, ownRows bool) storedDoubts {
	out := storedDoubts{Tables: maps.Clone(d.tables)}
	if len(d.rows)+len(d.parked)+len(d.graves) <= maxStoredDoubts {
		out.Rows = slices.AppendSeq(slices.AppendSeq(slices.Clone(d.judged), maps.Keys(d.rows)), maps.Keys(d.parked))
		out.Graves = slices.Collect(maps.Keys(d.graves))
		return out
	}
	reload := func(table string) { out.Tables[table] = out.Tables[table] || ownRows }
	for id := range d.rows {
		reload(id.table)
	}
	for _, id := range slices.AppendSeq(slices.Clone(d.judged), maps.Keys(d.parked)) {
		reload(id.table)
	}
	for g := range d.graves {
		for _, l := range m.Tables[g.Row.table].links {
			reload(l.from.table.Name)
		}
	}
	return out
}

func (d *doubts) restore(m *Mapping, from storedDoubts) {
	for _, id := range from.Rows {
		if m.Tables[id.table] != nil {
			d.add(id)
		}
	}
	for _, g := range from.Graves {
		if t := m.Tables[g.Row.table]; t != nil {
			d.addGrave(t, g)
		}
	}
	for table, mayDelete := range from.Tables {
		if m.Tables[table] != nil {
			d.reload(table, mayDelete)
		}
	}
}

// doubtReleased adds the rows that were set aside, and those that have waited for them.
func (b *Bridge) doubtReleased() {
	d := b.doubts
	for _, r := range b.aside.released {
		if t := b.mapping.Tables[r.Table]; t != nil && len(r.Rows) > 0 {
			if d.add(r.Rows...); r.Change.To == 0 {
				d.bury(t, r.Rows[0], r.Change.Node)
			}
			if r.IsDeletion || r.OldKey != "" {
				b.doubtAllActions(t)
			}
			for _, l := range t.links {
				if r.OldKey != "" { // the node may have lost its own edges, and have got those of the row whose key it has taken
					d.reload(l.from.table.Name, b.state.ownRows)
				}
			}
		}
	}
	if len(b.aside.released) > 0 {
		d.add(slices.Collect(maps.Keys(d.parked))...)
		clear(d.parked)
	}
	b.aside.released = nil
}

// doubtEffects adds the rows that may differ after a change that the graph receives.
func (b *Bridge) doubtEffects(c *rowChange) {
	if c.isRenamed() {
		b.doubts.add(c.rowID, c.newID())
	}
	if c.deleted || c.reset || c.isRenamed() {
		b.doubts.bury(c.table, c.rowID, parseUID(c.node))
	}
	b.doubtActions(c.table, c.deleted || c.reset, c.isRenamed())
}

// doubtSteps adds the rows that may differ because of single changes, which the combined change of their row does not show. former has the
// nodes of the rows before the changes.
func (b *Bridge) doubtSteps(rows []Row, former map[rowID]string) {
	var hadRow map[rowID]bool
	for i := range rows {
		r := &rows[i]
		t := b.mapping.Tables[r.Table]
		if t != nil && r.OldKey != nil {
			b.doubts.add(r.oldID(), r.id())
			b.doubtActions(t, false, true)
		}
		if t == nil || len(t.hidden) == 0 {
			continue
		}
		id := r.id()
		// Another row had this key. A foreign key may have deleted it without a report, and with it the rows that refer to it.
		if (r.Op == Insert || r.OldKey != nil) && (hadRow[id] || former[id] != "") {
			b.doubts.addGrave(t, grave{Row: id})
			b.doubtActions(t, true, false)
		}
		if hadRow == nil {
			hadRow = map[rowID]bool{}
		}
		hadRow[id], hadRow[r.oldID()] = true, true
	}
}

// doubtSent adds the rows that may differ after a change that the database receives.
func (b *Bridge) doubtSent(r *outRow) {
	d, t, c := b.doubts, b.mapping.Tables[r.Table], r.change
	d.touch(&r.Row)
	d.bury(t, r.id(), r.replaces)
	if r.isTorn || b.aside.changeOf(c.nodeID) != nil { // the graph may have changed while the row was set aside
		d.add(r.id())
	}
	if c.To == 0 && c.OldKey != nil && r.Op != Delete { // the rows that refer to it may have changed concurrently, under the old key
		d.add(r.id(), rowID{r.Table, *c.OldKey})
		d.bury(t, rowID{r.Table, *c.OldKey}, c.Node)
	}
	isMoved := func(id rowID) bool { return b.inGraph.rows[id].existence != "" } // its key may now belong to another node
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
			d.bury(b.mapping.Tables[end.table], end, [2]graph.UID{c.Node, c.To}[i])
		}
	}
}

// doubtActions reloads the tables that a foreign key has changed without a report, unless the edges of a deleted node lead to the rows.
func (b *Bridge) doubtActions(t *TableMapping, isDeleted, isRenamed bool) {
	for _, h := range t.hidden {
		if isDeleted && h.onDelete || isRenamed && h.onUpdate {
			b.doubts.reload(h.table, true)
		}
	}
}

// doubtAllActions reloads all tables that foreign keys change without a report. This is needed if a deletion or a new key has not reached
// the other side in its order, because the edges of the node then do not lead to the affected rows.
func (b *Bridge) doubtAllActions(t *TableMapping) {
	for _, h := range t.hidden {
		b.doubts.reload(h.table, true)
	}
}

// sweep doubts the rows that still have edges to or from the nodes of deleted rows. It removes such edges of join tables.
func (b *Bridge) sweep(ctx context.Context) error {
	d := b.doubts
	next, err := b.nextGraves(ctx)
	if err != nil {
		return err
	}
	graves, uids := map[nodeID][]grave{}, map[string][]graph.UID{}
	for _, g := range next {
		id := nodeID{g.Row.table, g.Node, 0}
		if graves[id] = append(graves[id], g); g.Node != 0 {
			uids[id.Table] = append(uids[id.Table], g.Node)
		}
	}
	tables := slices.Sorted(maps.Keys(uids))
	var blocks []block
	for _, name := range tables {
		t := b.mapping.Tables[name]
		body := fmt.Sprintf("uid t: %s k: <%s>", schema.TypePredicate, t.Key)
		for i, l := range t.links {
			body += fmt.Sprintf(" l%d: <%s> { uid k: <%s> }", i, l.predicate, l.other.Key)
		}
		blocks = append(blocks, byUID(uids[name], body))
	}
	r := b.reader(0)
	r.isWriter = true
	found, err := readBlocks[fields](ctx, r, blocks)
	if err != nil {
		return err
	}
	m, dead := &mutation{}, map[nodeID]string{}
	for g := range d.graves {
		dead[nodeID{g.Row.table, g.Node, 0}] = g.Row.key
	}
	for i, nodes := range found {
		for _, f := range nodes {
			for _, g := range graves[nodeID{tables[i], f.ref().uid, 0}] {
				b.sweepNode(m, g, f, dead)
			}
		}
	}
	if len(m.del) > 0 {
		if err := b.commitState(ctx, m, r.startTs, time.Time{}); err != nil {
			return err
		}
	}
	for _, list := range graves {
		for _, g := range list {
			delete(d.graves, g)
		}
	}
	d.isUnsaved = true
	return nil
}

// nextGraves returns the graves for one sweep, and the nodes that now have their keys. A row that a foreign key has changed without a
// report may have an edge to such a node, if the graph has created it before the row arrived.
func (b *Bridge) nextGraves(ctx context.Context) (out []grave, err error) {
	var ids []rowID
	for g := range b.doubts.graves {
		if len(b.mapping.Tables[g.Row.table].hidden) > 0 {
			ids = append(ids, g.Row)
		}
		if out = append(out, g); len(out) == maxScanKeys {
			break
		}
	}
	successors, err := b.reader(0).uids(ctx, ids)
	for id, node := range successors {
		out = append(out, grave{id, parseUID(node)})
	}
	return out, err
}

// sweepNode handles the edges of one node. dead has the former keys of all nodes that wait for this.
func (b *Bridge) sweepNode(m *mutation, g grave, f fields, dead map[nodeID]string) {
	for i, l := range b.mapping.Tables[g.Row.table].links {
		for _, found := range f.nested(fmt.Sprint("l", i)) {
			other := found.ref()
			if l.from.Edge == "" {
				if other.hasKey {
					b.doubts.add(rowID{l.from.table.Name, other.key})
				}
				continue
			}
			if id := (nodeID{l.other.table.Name, other.uid, 0}); !other.hasKey {
				other.key, other.hasKey = dead[id]
				if c := b.aside.changeOf(id); c != nil && c.OldKey != nil {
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
					b.doubts.add(row.id())
				}
				if !own.hasKey && b.aside.changeOf(nodeID{g.Row.table, g.Node, 0}) == nil {
					m.deleteEdge(from.uid.String(), l.from.Edge, to.uid.String())
				}
			}
		}
	}
}
