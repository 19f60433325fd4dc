package adapter

import (
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"time"
)

// comparison compares the rows of an inspection with the graph.
type comparison struct {
	*inspector
	*inspection
	asked     int                  // number of ids that were scanned; the others have another spelling
	now, sent map[rowID]*nodeState // in the graph now, and at the last transaction that the database has
	absent    map[rowID]bool       // rows to which others refer, and which neither side has
	late      map[rowID]bool       // rows to which others refer, and which only the database has
	neighbors map[string]string    // for a repair, the result of neighborOf by table
}

func (c *comparison) read(ctx context.Context) (err error) {
	c.asked, c.absent, c.late = len(c.ids), map[rowID]bool{}, map[rowID]bool{}
	if err := c.findTargets(ctx); err != nil {
		return err
	}
	c.respell()
	if err := c.findNeighbors(ctx); err != nil {
		return err
	}
	if c.now, err = c.reader(0).rows(ctx, c.ids); err != nil {
		return err
	}
	if c.sent = c.now; !c.readOnly {
		c.sent, err = c.reader(c.state.sent).rows(ctx, c.ids)
	}
	return err
}

// findNeighbors sets c.neighbors.
func (c *comparison) findNeighbors(ctx context.Context) (err error) {
	if c.request == nil || !c.request.Repair {
		return nil
	}
	c.neighbors = map[string]string{}
	tables, _ := keysByTable(c.ids)
	for _, name := range tables {
		if c.neighbors[name], err = c.neighborOf(ctx, c.mapping.Tables[name]); err != nil {
			return err
		}
	}
	return nil
}

// findTargets asks the database for the rows to which the scanned rows refer, if the graph lacks them.
func (c *comparison) findTargets(ctx context.Context) error {
	var targets []rowID
	for _, r := range c.rows {
		if t := c.mapping.Tables[r.Table]; !t.table.Inferred {
			t.references(r.Values, func(to rowID, _ []string) { targets = append(targets, to) })
		}
	}
	for _, id := range c.ids {
		if t := c.mapping.Tables[id.table]; t.Edge != "" && !t.table.Inferred {
			ends := t.endpoints(id.key)
			targets = append(targets, ends[:]...)
		}
	}
	slices.SortFunc(targets, compareIDs)
	uids, err := c.reader(0).uids(ctx, targets)
	if err != nil {
		return err
	}
	targets = slices.DeleteFunc(slices.Compact(targets), func(id rowID) bool {
		delete(c.toCompare.aliases, id)
		return uids[id] != ""
	})
	found, err := c.scan(ctx, targets)
	if err != nil {
		return err
	}
	hasOthers := len(found) > 0 // a row with another spelling may be among them
	for _, id := range targets {
		c.late[id], c.absent[id] = found[id] != nil, found[id] == nil
		if found[id] != nil || !hasOthers {
			continue
		}
		one, err := c.scan(ctx, []rowID{id})
		if err != nil {
			return err
		}
		for other := range one {
			c.toCompare.aliases[id], c.absent[id] = other.key, false
		}
	}
	return nil
}

// respell gives the rows of join tables the keys of their ends. It adds the rows that the database has returned with another key.
func (c *comparison) respell() {
	spelling := func(id rowID) Row {
		t := c.mapping.Tables[id.table]
		ends := t.endpoints(id.key)
		for i, end := range ends {
			if key, ok := c.toCompare.aliases[end]; ok {
				ends[i].key = key
			}
		}
		return t.joinRow(ends[0].key, ends[1].key)
	}
	ids := slices.Clone(c.ids)
	for _, id := range slices.AppendSeq(slices.Clone(c.ids), maps.Keys(c.rows)) {
		if c.mapping.Tables[id.table].Edge == "" {
			ids = append(ids, id)
			continue
		}
		other := spelling(id)
		ids = append(ids, other.id())
		c.touched[other.id()] = c.touched[other.id()] || c.touched[id]
		if r := c.rows[id]; r != nil && other.id() != id {
			maps.Copy(r.Values, other.Values)
			r.Key, c.rows[other.id()] = other.Key, r
			delete(c.rows, id)
		}
	}
	slices.SortFunc(ids, compareIDs)
	c.ids = slices.Compact(ids)
}

// maxLateTargets is the number of comparisons of a row after which it is set aside, if the graph still lacks a row to which it refers.
const maxLateTargets = 8

// compareRow compares a row, and adds its correction to a batch. It returns false if the row must be compared again.
func (c *comparison) compareRow(w *batch, id rowID) bool {
	d := c.toCompare
	tries, isRepair := d.rows[id], c.request != nil && c.request.Repair
	if c.isOutdated(c.mapping.Tables[id.table], id) || !reflect.DeepEqual(c.now[id], c.sent[id]) || c.inGraph.rows[id].mark != "" {
		if c.request == nil {
			d.add(id)
		} else {
			c.request.response.Busy = append(c.request.response.Busy, id)
		}
		return false
	}
	missing, late := c.missingTargets(id)
	fix := c.correction(id, missing)
	if c.request != nil {
		if fix != nil {
			c.request.response.Differences = append(c.request.response.Differences, differenceOf(fix))
		}
		if !isRepair {
			return true
		}
		if neighbor := c.neighbors[id.table]; neighbor != "" && fix != nil && fix.Op == Delete {
			c.request.response.Error = fmt.Sprintf("row %s of table %s is only in the graph, but may belong to adapter %s, which has the same "+
				"predicates: give the table other predicates in the mapping file, or remove that adapter", id.key, id.table, neighbor)
			return true
		}
		c.discardRefusals(id)
	} else {
		delete(d.rows, id)
		n, isHeld := len(missing), c.isSetAside(id)
		if missing = slices.DeleteFunc(missing, func(m cell) bool { return c.waitsFor(m.rowID) }); isHeld || len(missing) < n {
			d.blocked[id] = true
		}
		if isHeld {
			return true
		}
	}
	c.correct(w, id, fix, missing)
	if len(late) > 0 {
		d.add(late...)
		d.rows[id] = tries + 1
	}
	return true
}

// isSetAside reports whether the database has refused a change of a row, perhaps under a former key.
func (c *comparison) isSetAside(id rowID) bool {
	return len(c.aside.held[id]) > 0 || c.now[id] != nil && c.aside.changeOf(c.now[id].id) != nil
}

// waitsFor reports whether a reference to a row is left as it is. It may lead to the node whose deletion or new key is set aside.
func (c *comparison) waitsFor(target rowID) bool {
	return c.request == nil && len(c.aside.held[target]) > 0
}

// missingTargets returns the rows to which a row refers and which the graph lacks, each with a column of the reference. Those in late will
// probably arrive.
func (c *comparison) missingTargets(id rowID) (missing []cell, late []rowID) {
	if c.rows[id] == nil {
		return nil, nil
	}
	c.mapping.Tables[id.table].references(c.rows[id].Values, func(to rowID, columns []string) {
		if c.late[to] && c.toCompare.rows[id] < maxLateTargets && c.aside.byGraph[to] == nil && !c.waitsFor(to) {
			late = append(late, to)
		} else if c.late[to] || c.absent[to] {
			missing = append(missing, cell{to, columns[len(columns)-1]})
		}
	})
	return missing, late
}

// correction returns the change that makes a row in the graph equal to the database, or nil if it is.
func (c *comparison) correction(id rowID, missing []cell) *Row {
	t, stored, s := c.mapping.Tables[id.table], c.rows[id], c.now[id]
	switch {
	case stored == nil && s == nil, stored != nil && t.checkKey(id.key) != nil, s == nil && t.Edge != "" && len(missing) > 0:
		return nil
	case stored == nil:
		return &Row{Table: id.table, Key: keyValues(id.key, len(t.table.Key)), Op: Delete}
	}
	fix := *stored
	if fix.Values = t.storable(stored.Values, func(string, error) {}); s == nil {
		return &fix
	}
	fix = fix.only(t.differences(s, fix.Values, func(want rowID, is nodeRef) bool {
		isMissing := slices.ContainsFunc(missing, func(m cell) bool { return m.rowID == want })
		return c.toCompare.isAlias(want, is) || isMissing && (is.uid == 0 || c.waitsFor(want))
	}))
	if fix.Op = Update; len(fix.Changed) == 0 {
		return nil
	}
	return &fix
}

// correct adds a correction to a batch, and renews the reasons for what the graph lacks.
func (c *comparison) correct(w *batch, id rowID, fix *Row, missing []cell) {
	t, stored := c.mapping.Tables[id.table], c.rows[id]
	if stored == nil {
		stored = &Row{Table: id.table, Key: keyValues(id.key, len(t.table.Key)), Op: Delete}
	}
	c.graphWriter.screen(stored)
	c.images.correct(t, stored)
	for _, m := range missing {
		c.aside.leaveOut(stored, m.column, fmt.Errorf("it refers to row %s of table %s, which the graph does not have", m.key, m.table), true)
	}
	if fix != nil {
		w.rows, w.times = append(w.rows, *fix), append(w.times, time.Time{})
	}
}

// discardRefusals gives up the changes of a row that the database has refused.
func (c *comparison) discardRefusals(id rowID) {
	for _, r := range c.aside.held[id] {
		c.aside.remove(r)
	}
}
