package cassandra

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	gocql "github.com/apache/cassandra-gocql-driver/v2"
	"golang.org/x/sync/errgroup"

	"dragg/adapter"
)

const (
	partRows    = 500 // of a page, and of a part of Scan
	maxRequests = 16  // at the same time
)

// storedRow is a row as Cassandra has returned it. Both lists have an element for each column.
type storedRow struct {
	values []string // results of column.selector
	ttls   []int    // seconds until the value expires, or 0
}

// selection returns the statement that reads all rows.
func (t *table) selection() string {
	var list []string
	for i := range t.columns {
		if list = append(list, t.columns[i].selector()); t.columns[i].hasTTL() {
			list = append(list, "TTL("+quoted(t.columns[i].Name)+")")
		}
	}
	return "SELECT " + strings.Join(list, ", ") + " FROM " + quoted(t.Name)
}

// errUnfit is the error for a value that its column cannot hold.
var errUnfit = errors.New("a value does not fit")

// where returns the condition for a key, or for its first values.
func (t *table) where(key []string) (condition string, args []any, err error) {
	if len(key) > len(t.Key) {
		return "", nil, errUnfit
	}
	for i, text := range key {
		value, err := t.columns[i].jsonOf(text)
		if err != nil {
			return "", nil, fmt.Errorf("%w: %w", errUnfit, err)
		}
		if condition += " AND "; i == 0 {
			condition = " WHERE "
		}
		condition, args = condition+quoted(t.Key[i])+" = fromJson(?)", append(args, value)
	}
	return condition, args, nil
}

// isInvalid reports whether a value is the cause of an error.
func isInvalid(err error) bool {
	failure, ok := errors.AsType[gocql.RequestError](err)
	return errors.Is(err, errUnfit) || ok && (failure.Code() == gocql.ErrCodeInvalid || failure.Code() == gocql.ErrCodeFunctionFailure)
}

// each calls visit for the rows whose key begins with some values.
func (d *Database) each(ctx context.Context, t *table, prefix []string, visit func(*storedRow) error) error {
	condition, args, err := t.where(prefix)
	if err != nil {
		return err
	}
	found := d.session.Query(t.selection()+condition, args...).Idempotent(true).IterContext(ctx)
	for err == nil {
		r, into := &storedRow{values: make([]string, len(t.columns)), ttls: make([]int, len(t.columns))}, []any{}
		for i := range t.columns {
			if into = append(into, &r.values[i]); t.columns[i].hasTTL() {
				into = append(into, &r.ttls[i])
			}
		}
		if !found.Scan(into...) {
			break
		}
		if r.values[len(t.Key)-1] != "null" { // otherwise the partition has only static values
			err = visit(r)
		}
	}
	return errors.Join(err, found.Close())
}

// get returns the row with a key, or nil.
func (d *Database) get(ctx context.Context, t *table, key []string) (row *storedRow, err error) {
	if len(key) != len(t.Key) {
		return nil, errUnfit
	}
	err = d.each(ctx, t, key, func(r *storedRow) error {
		row = r
		return nil
	})
	return row, err
}

// expiringRow is a row with a TTL. key is its key in JSON.
type expiringRow struct{ table, key string }

// rowOf returns a stored row as an insertion. It schedules a Reload for the time at which the first value expires.
func (d *Database) rowOf(t *table, stored *storedRow) adapter.Row {
	r := adapter.Row{Table: t.Name, Values: make(map[string]adapter.Value, len(t.columns))}
	ttl := 0
	for i := range t.columns {
		c := &t.columns[i]
		if r.Values[c.Name] = c.decode(stored.values[i]); i < len(t.Key) {
			r.Key = append(r.Key, r.Values[c.Name].Text)
		}
		if n := stored.ttls[i]; n > 0 && (ttl == 0 || n < ttl) {
			ttl = n
		}
	}
	if ttl > 0 {
		key, _ := json.Marshal(r.Key) // texts have no errors
		d.mu.Lock()
		defer d.mu.Unlock()
		d.expiries.Add(expiringRow{t.Name, string(key)}, time.Now().Add(time.Duration(ttl)*time.Second))
		d.isExpiring[t.Name] = true
	}
	return r
}

// Scan implements adapter.Scanner.
func (d *Database) Scan(ctx context.Context, name string, keys [][]string, send func([]adapter.Row) error) error {
	t, err := d.table(name)
	if err != nil {
		return err
	}
	var rows []adapter.Row
	if keys != nil {
		rows, err = d.scanKeys(ctx, t, keys)
	} else {
		err = d.each(ctx, t, nil, func(r *storedRow) error {
			if rows = append(rows, d.rowOf(t, r)); len(rows) < partRows {
				return nil
			}
			part := rows
			rows = nil
			return send(part)
		})
	}
	if err != nil || len(rows) == 0 {
		return err
	}
	return send(rows)
}

func (d *Database) scanKeys(ctx context.Context, t *table, keys [][]string) (rows []adapter.Row, err error) {
	d.mu.Lock()
	d.scanned[t.Name] = keys
	d.mu.Unlock()
	found, invalid := make([]*storedRow, len(keys)), make([]bool, len(keys))
	group, reading := errgroup.WithContext(ctx)
	group.SetLimit(maxRequests)
	for i, key := range keys {
		group.Go(func() (err error) {
			if found[i], err = d.get(reading, t, key); isInvalid(err) {
				invalid[i], err = true, nil
			}
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}
	if slices.Contains(invalid, true) { // the statement itself is invalid if the table has changed
		if err := d.session.Query(t.selection() + " LIMIT 1").ExecContext(ctx); err != nil {
			return nil, err
		}
	}
	for _, r := range found {
		if r != nil {
			rows = append(rows, d.rowOf(t, r))
		}
	}
	return rows, nil
}
