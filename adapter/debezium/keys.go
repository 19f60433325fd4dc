package debezium

import (
	"context"
	"encoding/json"
	"time"

	"dragg/adapter"
)

// End returns the position after the present messages of some tables.
func (d *Database) End(ctx context.Context, tables []string) (string, error) {
	r, err := d.open(ctx, tables, "", true)
	if err != nil {
		return "", err
	}
	defer r.client.Close()
	for _, p := range r.byID {
		p.sent = p.last
	}
	return r.position(), nil
}

// ReadKeys is like Read for the connector of Cassandra, but only reports which rows have changed. Each change is a Reload. Its key has the
// values as they are in the JSON of the message, and ends before the first one that the message lacks.
func (d *Database) ReadKeys(ctx context.Context, tables []string, after string, send func(*adapter.Transaction) error) error {
	r, err := d.open(ctx, tables, after, true)
	if err != nil {
		return err
	}
	defer r.client.Close()
	for {
		if err := r.receive(ctx); err != nil {
			return err
		}
		t := &adapter.Transaction{}
		for _, p := range r.tables {
			for len(p.events) > 0 {
				e := p.pop()
				t.Rows, t.Time = append(t.Rows, *e.row), time.Unix(0, e.source.time())
			}
		}
		if len(t.Rows) > 0 {
			t.Position = r.position()
			if err := send(t); err != nil {
				return err
			}
		}
	}
}

// changedKey returns the change of a message for ReadKeys.
func changedKey(t *adapter.Table, after json.RawMessage) *adapter.Row {
	row := &adapter.Row{Table: t.Name, Op: adapter.Reload}
	cells, _ := cellsOf(after) // without them, any row may have changed
	for _, name := range t.Key {
		if isNull(cells[name]) {
			break
		}
		row.Key = append(row.Key, textOf(cells[name]))
	}
	return row
}
