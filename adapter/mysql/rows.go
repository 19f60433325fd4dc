package mysql

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/go-mysql-org/go-mysql/replication"

	"dragg/adapter"
)

// logsCascades is the flag of an event with rows if the log also has the rows that foreign keys have changed, as since MySQL 9.6.
const logsCascades = 1 << 4

func tableOf(e *replication.RowsEvent) tableID {
	return tableID{string(e.Table.Schema), string(e.Table.Table)}
}

// decodeRows decodes an event for the parser. It leaves the event without rows if they are not needed, or cannot be decoded.
func (s *stream) decodeRows(e *replication.RowsEvent, data []byte) error {
	start, err := e.DecodeHeader(data)
	if err != nil && e.Flags&replication.RowsEventStmtEndFlag != 0 && start == 0 && e.ColumnCount == 0 {
		return nil // an event that only ends a statement
	} else if err != nil {
		return err
	}
	if id := tableOf(e); (s.watch.find(id) != nil || s.watch.isSame(id, s.watch.id(stateTable))) && e.DecodeData(start, data) != nil {
		e.Rows = nil
	}
	return nil
}

// addRows adds the rows of an event to the open transaction.
func (s *stream) addRows(ctx context.Context, e *replication.RowsEvent) error {
	if e.Table == nil {
		return nil
	}
	open, id := s.current(), tableOf(e)
	if s.watch.isSame(id, s.watch.id(stateTable)) {
		s.addState(e)
		return nil
	}
	t := s.watch.find(id)
	switch {
	case t == nil:
		return nil
	case s.log.at.isBefore(t.redefined):
		open.reload(t.affected()...)
		return nil
	case !t.fits(e): // the table has changed without a statement in the log
		open.reload(t.affected()...)
		return s.refresh(ctx)
	}
	for i := 0; i < len(e.Rows); i++ {
		var before, after *image
		switch e.Type() {
		case replication.EnumRowsEventTypeInsert:
			after = t.imageOf(e, i)
		case replication.EnumRowsEventTypeDelete:
			before = t.imageOf(e, i)
		default:
			before, after = t.imageOf(e, i), t.imageOf(e, i+1)
			i++
		}
		if before == nil && after == nil {
			continue
		}
		r, isComplete := t.change(before, after)
		if s.watch.isMariaDB || e.Flags&logsCascades == 0 {
			t.reloadEffects(open, &r, after)
		}
		switch {
		case !t.isWanted:
		case len(r.Key) == 0:
			open.reload(t.name)
		case isComplete:
			open.Rows = append(open.Rows, r)
		default:
			open.Rows = append(open.Rows, r, adapter.Row{Table: t.name, Op: adapter.Reload, Key: r.Key})
		}
	}
	return nil
}

// addState recognizes a transaction of Apply by its change of the state table.
func (s *stream) addState(e *replication.RowsEvent) {
	if len(e.Rows) == 0 || e.ColumnCount < 2 || e.Type() == replication.EnumRowsEventTypeDelete {
		return
	}
	text := func(i int) string {
		c := &column{charset: &charset{}}
		if t := s.watch.tables[s.watch.id(stateTable)]; t != nil && i < len(t.columns) {
			c = t.columns[i] // earlier releases have created the table with the default character set
		}
		v, _ := c.logged(e.Rows[len(e.Rows)-1][i])
		return v.Text
	}
	if text(0) == s.db.name {
		s.open.Applied = text(1)
	}
}

// affected returns the wanted tables that an unknown change of the table can change.
func (t *watchedTable) affected() []string {
	out := slices.Concat(append(slices.Collect(maps.Values(t.onUpdate)), t.onDelete)...)
	if t.isWanted {
		out = append(out, t.name)
	}
	slices.Sort(out)
	return out
}

// fits reports whether an event has rows with the columns of the table.
func (t *watchedTable) fits(e *replication.RowsEvent) bool {
	if t.table == nil || len(e.Rows) == 0 || len(e.Table.ColumnType) < len(t.columns) || int(e.ColumnCount) <= t.rowEnd() {
		return false
	}
	for i, c := range t.columns {
		if !c.fits(e.Table.ColumnType[i]) {
			return false
		}
	}
	return int(e.ColumnCount) >= len(t.columns)
}

// rowEnd returns the index of the column with the end of a version, or -1 if the table has no versions.
func (t *table) rowEnd() int {
	if !t.isVersioned {
		return -1
	}
	if i := slices.IndexFunc(t.columns, func(c *column) bool { return c.isRowEnd }); i >= 0 {
		return i
	}
	return len(t.columns) + 1 // the second hidden column
}

// image is a row before or after a change.
type image struct {
	values  map[string]adapter.Value // without the columns that the log omits
	unclear []string                 // columns whose values in the log do not determine their texts
}

// presentEnds are the ends of the present version of a row, before and since MariaDB 11.5.
var presentEnds = []any{"2038-01-19 03:14:07.999999", "2106-02-07 06:28:15.999999"}

// imageOf returns a row of an event, or nil if it is a former version.
func (t *table) imageOf(e *replication.RowsEvent, row int) *image {
	if i := t.rowEnd(); i >= 0 && e.Rows[row][i] != nil && !slices.Contains(presentEnds, e.Rows[row][i]) {
		return nil
	}
	out := &image{values: make(map[string]adapter.Value, len(t.columns))}
	for i, c := range t.columns {
		if slices.Contains(e.SkippedColumns[row], i) {
			continue
		}
		if v, ok := c.logged(e.Rows[row][i]); ok {
			out.values[c.Name] = v
		} else {
			out.unclear = append(out.unclear, c.Name)
		}
	}
	return out
}

// change returns the change of a row, and whether it has all values. It has no key if the log lacks it.
func (t *table) change(before, after *image) (r adapter.Row, isComplete bool) {
	r = adapter.Row{Table: t.Name, Op: adapter.Insert}
	if after == nil {
		r.Op = adapter.Delete
		r.Key, _ = t.keyOf(before.values)
		return r, true
	}
	if r.Values = after.values; before == nil {
		r.Key, _ = t.keyOf(r.Values)
		return r, len(r.Values) == len(t.columns)
	}
	r.Op, r.Changed = adapter.Update, []string{}
	for _, c := range t.columns {
		was, wasKnown := before.values[c.Name]
		is, isKnown := after.values[c.Name]
		switch {
		case isKnown && (!wasKnown || is.Text != was.Text || is.Null != was.Null):
			r.Changed = append(r.Changed, c.Name)
		case !isKnown && wasKnown && !slices.Contains(after.unclear, c.Name): // the log may omit unchanged columns
			r.Values[c.Name] = was
		}
	}
	if old, ok := t.keyOf(before.values); ok {
		if r.Key, _ = t.keyOf(r.Values); !slices.Equal(old, r.Key) {
			r.OldKey = old
		}
	}
	return r, len(r.Values) == len(t.columns)
}

// reloadEffects reloads the tables that foreign keys may have changed because of a row.
func (t *watchedTable) reloadEffects(open *pending, r *adapter.Row, after *image) {
	if r.Op == adapter.Delete {
		open.reload(t.onDelete...)
	} else if r.Op == adapter.Update && len(t.onUpdate) > 0 {
		for _, name := range slices.Concat(r.Changed, after.unclear) {
			open.reload(t.onUpdate[strings.ToLower(name)]...)
		}
	}
}
