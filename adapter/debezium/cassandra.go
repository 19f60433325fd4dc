package debezium

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"dragg/adapter"
)

const cassandra = "cassandra" // name of the connector

// cell is the value of a column in a message about a row of Cassandra. The message only has the changed columns; the others are null.
type cell struct {
	Value json.RawMessage
	Set   bool
	// Deletion is the time in microseconds at which the value expires or was deleted, or 0.
	Deletion int64 `json:"deletion_ts"`
}

func isNull(raw json.RawMessage) bool { return len(raw) == 0 || string(raw) == "null" }

// decodeCells adds the expiry of the values to an event. If the event deletes several rows, it adds the tombstone and returns true.
func (e *event) decodeCells(t *adapter.Table, m *envelope, schema *connectSchema) (isTombstone bool, err error) {
	var cells map[string]*cell
	var deleted tombstone
	if err := errors.Join(json.Unmarshal(m.After, &cells), json.Unmarshal(m.After, &deleted)); err != nil {
		return false, fmt.Errorf("row: %w", err)
	}
	for name, c := range cells {
		if c != nil && c.Deletion != 0 && !isNull(c.Value) {
			if e.expires == nil {
				e.expires = map[string]time.Time{}
			}
			e.expires[name] = time.UnixMicro(c.Deletion)
		}
	}
	var prefix []string
	for _, name := range t.Key {
		if cells[name] == nil || isNull(cells[name].Value) {
			break
		}
		prefix = append(prefix, schema.column(name, cassandra).fieldOf(cells[name].Value).Text)
	}
	isRange := deleted.Start != nil || deleted.End != nil // the operation is "r", which other connectors use for a snapshot
	if !isRange && m.Op != "d" || len(prefix) == len(t.Key) || len(prefix) == 0 {
		return false, nil
	}
	e.row, e.tombstone = &adapter.Row{Table: t.Name, Key: prefix, Op: adapter.Delete}, &deleted
	return true, nil
}

// cellsOf returns the values of the changed columns.
func cellsOf(after json.RawMessage) (map[string]json.RawMessage, error) {
	var cells map[string]*cell
	if err := json.Unmarshal(after, &cells); err != nil {
		return nil, err
	}
	out := make(map[string]json.RawMessage, len(cells))
	for name, c := range cells {
		if c != nil && c.Set {
			out[name] = c.Value
		}
	}
	return out, nil
}

// maxRows is the number of rows after which a latestWrites forgets the rows that have not changed for the longest time.
const maxRows = 200_000

// latestWrites contains the times of the writes to rows of Cassandra. Each replica of a row writes its own messages, and the order of the
// writes can differ between replicas. As in Cassandra, the write with the latest time is valid for each column.
type latestWrites struct {
	recent, older map[writtenRow]*rowWrites // when recent is full, it becomes older
}

type writtenRow struct{ table, key string }

type rowWrites struct {
	deleted int64            // time of the latest deletion
	columns map[string]int64 // times of the latest writes
}

// row returns the writes of a row.
func (l *latestWrites) row(id writtenRow) *rowWrites {
	w := l.recent[id]
	if w != nil {
		return w
	}
	if w = l.older[id]; w == nil {
		w = &rowWrites{columns: map[string]int64{}}
	}
	if l.recent == nil || len(l.recent) == maxRows {
		l.recent, l.older = map[writtenRow]*rowWrites{}, l.recent
	}
	l.recent[id] = w
	return w
}

// keys returns the keys of the known rows that begin with some values.
func (l *latestWrites) keys(table string, prefix []string) (keys [][]string) {
	start := strings.Join(prefix, "\x00") + "\x00"
	for _, rows := range []map[writtenRow]*rowWrites{l.recent, l.older} {
		for id := range rows {
			if id.table == table && strings.HasPrefix(id.key, start) {
				keys = append(keys, strings.Split(id.key, "\x00"))
			}
		}
	}
	return keys
}

// filter removes what later writes have replaced from the change of a row. It returns false if nothing remains.
func (l *latestWrites) filter(r *adapter.Row, at int64) bool {
	w := l.row(writtenRow{r.Table, strings.Join(r.Key, "\x00")})
	if at <= w.deleted {
		return false
	}
	if r.Op != adapter.Delete {
		for column := range r.Values {
			if at <= w.columns[column] {
				delete(r.Values, column)
			} else {
				w.columns[column] = at
			}
		}
		return len(r.Values) > 0
	}
	w.deleted = at
	older := map[string]adapter.Value{}
	for column, written := range w.columns {
		if written <= at {
			older[column] = adapter.Value{Null: true}
			delete(w.columns, column)
		}
	}
	if len(w.columns) > 0 { // the row was inserted again after the deletion
		r.Op, r.Values = adapter.Update, older
	}
	return r.Op == adapter.Delete || len(older) > 0
}
