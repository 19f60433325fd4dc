package cassandra

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"dragg/adapter"
	"dragg/adapter/debezium"
)

// position is the position of Read, which is stored as JSON.
type position struct {
	Kafka json.RawMessage `json:"kafka"`
	// Expiring contains the tables with TTLs. After a restart, the adapter reads them again to find out when their rows expire.
	Expiring []string `json:"expiring,omitempty"`
}

// follower has the state of Read.
type follower struct {
	*Database
	at     position
	unread []string // tables whose TTLs only an earlier run has read
	send   func(*adapter.Transaction) error
}

// Read implements adapter.Database. The first copy is not a snapshot of one moment: the changes since it began follow, and make it
// consistent.
func (d *Database) Read(ctx context.Context, tables []string, after string, send func(*adapter.Transaction) error) error {
	var described []adapter.Table
	var names []string
	for _, name := range tables {
		t, err := d.table(name)
		if err != nil {
			return err
		}
		names = append(names, d.cluster.Keyspace+"."+name)
		described = append(described, adapter.Table{Name: names[len(names)-1], Key: t.Key})
	}
	topics, err := debezium.New(d.kafka, described)
	if err != nil {
		return err
	}
	f := &follower{Database: d, send: send}
	if after == "" {
		end, err := topics.End(ctx, names)
		if f.at.Kafka = json.RawMessage(end); err != nil {
			return err
		}
		if err := f.copy(ctx, tables); err != nil {
			return err
		}
	} else if err := json.Unmarshal([]byte(after), &f.at); err != nil {
		return fmt.Errorf("position %q: %w", after, err)
	} else if !d.knowsExpiries {
		f.unread = slices.Clone(f.at.Expiring)
	}
	group, ctx := errgroup.WithContext(ctx)
	messages, from := make(chan *adapter.Transaction), string(f.at.Kafka)
	group.Go(func() error {
		return topics.ReadKeys(ctx, names, from, func(t *adapter.Transaction) error {
			rows, err := d.changedRows(ctx, t.Rows)
			if t.Rows = rows; err != nil {
				return err
			}
			select {
			case messages <- t:
				return nil
			case <-ctx.Done():
				return ctx.Err()
			}
		})
	})
	group.Go(func() error { return f.follow(ctx, messages) })
	return group.Wait()
}

func (f *follower) copy(ctx context.Context, tables []string) error {
	for _, name := range tables {
		if err := f.Scan(ctx, name, nil, func(rows []adapter.Row) error { return f.send(&adapter.Transaction{Rows: rows}) }); err != nil {
			return fmt.Errorf("copying table %s: %w", name, err)
		}
	}
	f.knowsExpiries = true
	return f.emit(adapter.Transaction{Time: time.Now()})
}

// emit sends a transaction with the present position.
func (f *follower) emit(t adapter.Transaction) error {
	f.mu.Lock()
	f.at.Expiring = slices.Compact(slices.Sorted(slices.Values(slices.AppendSeq(f.at.Expiring, maps.Keys(f.isExpiring)))))
	f.mu.Unlock()
	text, err := json.Marshal(f.at)
	if t.Position = string(text); err != nil {
		return err
	}
	return f.send(&t)
}

// follow sends the transactions of Apply, the changed rows, and the expired rows.
func (f *follower) follow(ctx context.Context, messages <-chan *adapter.Transaction) error {
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	for {
		err := f.sendApplied()
		if err == nil {
			err = f.send(&adapter.Transaction{})
		}
		if err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-f.wake:
		case t := <-messages:
			f.at.Kafka = json.RawMessage(t.Position)
			err = f.emit(*t)
		case <-tick.C:
			err = f.sendExpired()
		}
		if err != nil {
			return err
		}
	}
}

// sendApplied sends the transactions of Apply. It keeps one for the next Read if the caller does not accept it.
func (f *follower) sendApplied() error {
	f.mu.Lock()
	waiting := f.applied
	f.mu.Unlock()
	for _, t := range waiting {
		if err := f.emit(t); err != nil {
			return err
		}
		f.mu.Lock()
		f.applied = f.applied[1:]
		f.mu.Unlock()
	}
	return nil
}

// sendExpired sends the rows in which a value has expired, and the tables whose TTLs only an earlier run has read.
func (f *follower) sendExpired() error {
	t := adapter.Transaction{Time: time.Now()}
	f.mu.Lock()
	due := f.expiries.Take(t.Time)
	f.mu.Unlock()
	for _, name := range f.unread {
		t.Rows = append(t.Rows, adapter.Row{Table: name, Op: adapter.Reload})
	}
	for _, e := range due {
		r := adapter.Row{Table: e.table, Op: adapter.Reload}
		_ = json.Unmarshal([]byte(e.key), &r.Key) // rowOf has written it
		t.Rows = append(t.Rows, r)
	}
	if len(t.Rows) > 0 {
		if err := f.emit(t); err != nil {
			return err
		}
	}
	f.unread, f.knowsExpiries = nil, true
	return nil
}

// changedRows returns a Reload for each row that some messages may have changed.
func (d *Database) changedRows(ctx context.Context, messages []adapter.Row) (rows []adapter.Row, err error) {
	isKnown := map[string]bool{}
	for _, m := range messages {
		t := d.tables[strings.TrimPrefix(m.Table, d.cluster.Keyspace+".")]
		var prefix []string
		for i, text := range m.Key {
			value, ok := t.columns[i].fromMessage(text)
			if !ok {
				break
			}
			prefix = append(prefix, value)
		}
		if len(prefix) < t.partition {
			prefix = nil
		}
		id, keys := fmt.Sprintf("%s %q", t.Name, prefix), [][]string{prefix}
		if isKnown[id] {
			continue
		}
		if isKnown[id] = true; prefix != nil && len(prefix) < len(t.Key) {
			if keys, err = d.keysIn(ctx, t, prefix); err != nil {
				return nil, err
			}
		}
		for _, key := range keys {
			rows = append(rows, adapter.Row{Table: t.Name, Key: key, Op: adapter.Reload})
		}
	}
	return rows, nil
}

// keysIn returns the keys that begin with some values, on both sides.
func (d *Database) keysIn(ctx context.Context, t *table, prefix []string) (keys [][]string, err error) {
	if d.findKeys == nil {
		return [][]string{nil}, nil
	}
	d.mu.Lock()
	for _, key := range d.scanned[t.Name] {
		if len(key) > len(prefix) && slices.Equal(key[:len(prefix)], prefix) {
			keys = append(keys, key)
		}
	}
	d.mu.Unlock()
	known, err := d.findKeys(ctx, t.Name, prefix)
	if err != nil {
		return nil, err
	}
	err = d.each(ctx, t, prefix, func(r *storedRow) error {
		keys = append(keys, d.rowOf(t, r).Key)
		return nil
	})
	if isInvalid(err) { // the table has changed, or the key has a form that cannot be written
		return [][]string{nil}, nil
	}
	return append(keys, known...), err
}
