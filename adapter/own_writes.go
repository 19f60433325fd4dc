package adapter

import (
	"cmp"
	"errors"
	"slices"
	"time"
)

// cell is the value of a column. With the column "", it is the whole row of a join table, whose insertions and deletions conflict with all
// its other changes.
type cell struct {
	rowID
	column string
}

// ownWrite is a write of this adapter.
type ownWrite struct {
	// Write is the write of a client on the other side, which the adapter has copied. Its time is zero if the adapter has only corrected the
	// graph; every write of a client then wins.
	Write
	mark string // identifies the transaction in the change stream
}

// ownRow has the marks of the last transactions of this adapter that have written a row.
type ownRow struct {
	mark      string
	existence string // of the last insertion or deletion, or ""
	isCreated bool   // that was the insertion of a client
}

// ownWrites contains the writes of this adapter to one side, the database or the graph, until the change stream of that side returns them.
// If the stream first returns a client's write of the same cell, that write is older and was replaced by the write of the adapter. So the
// adapter must not copy it to the other side.
type ownWrites struct {
	cells     map[cell]ownWrite
	rows      map[rowID]ownRow
	truncated map[string]string // mark by table
	order     []*ownTransaction // the oldest first
}

// ownTransaction lists the entries that a transaction has added to an ownWrites.
type ownTransaction struct {
	mark  string
	cells []cell
	rows  []rowID
}

func newOwnWrites() *ownWrites {
	return &ownWrites{cells: map[cell]ownWrite{}, rows: map[rowID]ownRow{}, truncated: map[string]string{}}
}

// isEdgeUpdate reports whether a change only sets columns of a join table. The graph sends such a change as an insertion with Changed.
func (m *Mapping) isEdgeUpdate(r *Row) bool {
	t := m.Tables[r.Table]
	return t != nil && t.Edge != "" && r.OldKey == nil && (r.Op == Update || r.Op == Insert && r.Changed != nil)
}

// changedCells calls visit for each changed cell of a row. With isWhole, the row is one cell.
func (m *Mapping) changedCells(r *Row, isWhole bool, visit func(c cell)) {
	t, id := m.Tables[r.Table], r.id()
	switch {
	case t == nil, r.Op == Truncate, r.Op == Reload:
	case isWhole:
		visit(cell{id, ""})
	case r.Op == Delete:
	case t.Edge != "":
		for name := range t.Facets {
			if _, ok := r.Values[name]; ok && r.hasChanged(name) {
				visit(cell{id, name})
			}
		}
	default:
		for name, v := range r.Values {
			// The database may replace null by a default value, so null in a new row is not a write.
			if t.isMapped[name] && r.hasChanged(name) && (!v.Null || r.Op != Insert || r.Changed != nil) {
				visit(cell{id, name})
			}
		}
	}
}

// add records a row of a transaction that this adapter has written.
func (o *ownWrites) add(m *Mapping, r *Row, mark string, at time.Time) {
	if len(o.order) == 0 || o.order[len(o.order)-1].mark != mark {
		o.order = append(o.order, &ownTransaction{mark: mark})
	}
	if r.Op == Truncate {
		o.truncated[r.Table] = mark
		return
	}
	t := o.order[len(o.order)-1]
	id := r.id()
	own := o.rows[id]
	if own.mark = mark; r.Op == Insert && !m.isEdgeUpdate(r) || r.Op == Delete || r.OldKey != nil {
		own.existence, own.isCreated = mark, r.Op == Insert && !at.IsZero()
	}
	o.rows[id], t.rows = own, append(t.rows, id)
	if r.OldKey != nil {
		o.rows[r.oldID()], t.rows = ownRow{mark: mark, existence: mark}, append(t.rows, r.oldID())
	}
	record := func(c cell) {
		w := Write{r.Values[c.column], cmp.Or(r.Earlier[c.column], at)}
		// A correction that repeats the write of a client must not let an older write win against it.
		if was, ok := o.cells[c]; ok && at.IsZero() && (c.column == "" || m.Tables[r.Table].column(c.column).same(was.Value, w.Value)) {
			w.Time = was.Time
		}
		o.cells[c], t.cells = ownWrite{w, mark}, append(t.cells, c)
	}
	m.changedCells(r, false, record)
	if table := m.Tables[r.Table]; table != nil && table.Edge != "" {
		m.changedCells(r, true, record)
	}
}

// seen removes the writes of a transaction that the change stream has returned, and those of older ones.
func (o *ownWrites) seen(mark string) {
	n := slices.IndexFunc(o.order, func(t *ownTransaction) bool { return t.mark == mark }) + 1
	for _, t := range o.order[:n] {
		for _, c := range t.cells {
			if o.cells[c].mark == t.mark {
				delete(o.cells, c)
			}
		}
		for _, id := range t.rows {
			if own := o.rows[id]; own.mark == t.mark {
				delete(o.rows, id)
			} else if own.existence == t.mark {
				o.rows[id] = ownRow{mark: own.mark}
			}
		}
		for table, last := range o.truncated {
			if last == t.mark {
				delete(o.truncated, table)
			}
		}
	}
	clear(o.order[:n])
	o.order = o.order[n:]
}

// seenUpTo is like seen for marks that ascend as texts. The change stream never returns the mark of a transaction that was refused.
func (o *ownWrites) seenUpTo(mark string) {
	for len(o.order) > 0 && o.order[0].mark <= mark {
		o.seen(o.order[0].mark)
	}
}

// touches reports whether the adapter has written a row, under its old or its new key.
func (o *ownWrites) touches(r *Row) bool {
	return o.rows[r.id()].mark != "" || r.OldKey != nil && o.rows[r.oldID()].mark != "" || o.truncated[r.Table] != ""
}

// unknown returns the part of a client's change that must be copied to the other side, or nil. These are the cells that the adapter has not
// written itself, and those for which isValid prefers the client's write to the adapter's own write. again contains only the latter: the
// adapter has replaced them on the client's side, so it must write them there again.
func (o *ownWrites) unknown(m *Mapping, r *Row, isValid func(column string, own Write) (bool, error)) (out, again *Row, err error) {
	isJoin := m.Tables[r.Table].Edge != ""
	isWhole := isJoin && (!m.isEdgeUpdate(r) || o.rows[r.id()].existence != "")
	if r.Op == Delete && !isJoin && o.rows[r.id()].isCreated { // the deleted row is an earlier one
		return nil, nil, nil
	}
	var keep, repeat []string
	n := 0
	m.changedCells(r, isWhole, func(c cell) {
		n++
		own, ok := o.cells[c]
		if !ok {
			keep = append(keep, c.column)
			return
		}
		valid, failed := isValid(c.column, own.Write)
		if valid {
			keep, repeat = append(keep, c.column), append(repeat, c.column)
		}
		err = errors.Join(err, failed)
	})
	if len(repeat) > 0 {
		again = new(*r)
		if again.OldKey = nil; !isWhole {
			again.Op, again.Changed = Update, repeat
		} else if r.Op == Update {
			again.Op, again.Changed = Insert, nil
		}
	}
	switch {
	case len(keep) == n:
		out = r
	case len(keep) > 0 || !isJoin && (r.Op == Insert || r.OldKey != nil):
		out = new(r.only(keep))
	}
	return out, again, err
}

// only returns the row with some of its changed columns.
func (r Row) only(columns []string) Row {
	r.Changed = append([]string{}, columns...)
	slices.Sort(r.Changed)
	return r
}

// without returns the row without some of its changed columns.
func (r *Row) without(columns []string) *Row {
	if len(columns) == 0 {
		return r
	}
	var rest []string
	for name := range r.Values {
		if r.hasChanged(name) && !slices.Contains(columns, name) {
			rest = append(rest, name)
		}
	}
	return new(r.only(rest))
}
