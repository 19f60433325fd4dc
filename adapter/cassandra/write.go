package cassandra

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	gocql "github.com/apache/cassandra-gocql-driver/v2"
	"github.com/google/uuid"
	"golang.org/x/sync/errgroup"

	"dragg/adapter"
)

// Apply implements adapter.Database. Cassandra has no transactions, so Apply writes the rows one by one, and then the position. After an
// error, some rows may have been written; the Bridge writes them again with the same times.
func (d *Database) Apply(ctx context.Context, t *adapter.Transaction) (stored string, err error) {
	if t == nil {
		if d.hasState {
			err = d.session.Query("SELECT position FROM "+stateTable+" WHERE name = ?", d.name).ScanContext(ctx, &stored)
		}
		if errors.Is(err, gocql.ErrNotFound) {
			err = nil
		}
		if d.unconfirmed != nil && d.unconfirmed.Applied == stored {
			d.report()
		}
		return stored, err
	}
	if !d.hasState {
		const create = "CREATE TABLE IF NOT EXISTS " + stateTable + " (name text PRIMARY KEY, position text)"
		if err := d.session.Query(create).ExecContext(ctx); err != nil {
			return "", err
		}
		d.hasState = true
	}
	inserted, err := d.writeAll(ctx, t.Rows)
	if err != nil {
		return "", err
	}
	d.unconfirmed = &adapter.Transaction{Applied: t.Position, Time: time.Now(), Rows: inserted}
	if err := d.session.Query("INSERT INTO "+stateTable+" (name, position) VALUES (?, ?)", d.name, t.Position).ExecContext(ctx); err != nil {
		return "", err
	}
	for i := range t.Rows {
		d.created.Delete(idOf(&t.Rows[i]))
	}
	d.report()
	return t.Position, nil
}

// report passes the last transaction of Apply to Read.
func (d *Database) report() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.applied, d.unconfirmed = append(d.applied, *d.unconfirmed), nil
	select {
	case d.wake <- struct{}{}:
	default:
	}
}

// writeAll writes rows, and returns the new ones as Cassandra has stored them, because it may spell their keys differently.
func (d *Database) writeAll(ctx context.Context, rows []adapter.Row) (inserted []adapter.Row, err error) {
	group, writing := errgroup.WithContext(ctx)
	group.SetLimit(maxRequests)
	seen := map[string]bool{}
	for i := range rows {
		id := idOf(&rows[i])
		if seen[id] || rows[i].OldKey != nil { // a row may depend on an earlier one
			group.SetLimit(1)
		}
		seen[id] = true
	}
	stored := make([]*storedRow, len(rows))
	for i := range rows {
		r := &rows[i]
		group.Go(func() error {
			t, err := d.table(r.Table)
			if err != nil {
				return &adapter.RefusedError{Row: i, Err: err}
			}
			if err = d.write(writing, t, r); err == nil && (r.Op == adapter.Insert || r.OldKey != nil) {
				stored[i], err = d.get(writing, t, r.Key)
			}
			if failure, ok := errors.AsType[gocql.RequestError](err); isInvalid(err) || ok && failure.Code() == gocql.ErrCodeUnauthorized {
				return &adapter.RefusedError{Row: i, Err: err}
			}
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}
	for i, s := range stored {
		if s == nil {
			continue
		}
		r := d.rowOf(d.tables[rows[i].Table], s)
		if rows[i].Op == adapter.Update {
			r.Op, r.OldKey, r.Changed = adapter.Update, rows[i].OldKey, slices.Collect(maps.Keys(r.Values))
		}
		inserted = append(inserted, r)
	}
	return inserted, nil
}

// write changes a row. A deletion has the microsecond before the commit, so that the same commit can insert the key again.
func (d *Database) write(ctx context.Context, t *table, r *adapter.Row) error {
	at := cmp.Or(r.Time, time.Now()).UnixMicro()
	if r.Op == adapter.Delete {
		return d.remove(ctx, t, r.Key, at-1)
	}
	if len(r.Earlier) > 0 && r.Changed != nil && r.OldKey == nil {
		return d.writeByTime(ctx, t, r)
	}
	was, err := d.get(ctx, t, r.Key)
	if err != nil {
		return err
	}
	if err := d.checkDuplicate(ctx, t, r, was); err != nil {
		return err
	}
	isNew, isMoved := was == nil, false
	if r.OldKey != nil && isNew { // otherwise an earlier attempt has moved it
		was, err = d.get(ctx, t, r.OldKey)
		isMoved = was != nil
	}
	if err != nil || was == nil && r.Op == adapter.Update {
		return err
	}
	if was == nil {
		was = &storedRow{values: make([]string, len(t.columns)), ttls: make([]int, len(t.columns))}
	}
	byTTL := map[int][]assignment{} // a changed value keeps its TTL
	for i := len(t.Key); i < len(t.columns); i++ {
		c, value := &t.columns[i], was.values[i]
		v, ok := r.Values[c.Name]
		if ok && (slices.Contains(r.Changed, c.Name) || r.Changed == nil && (!v.Null || r.Op == adapter.Update)) {
			if value, err = c.encode(v, value); err != nil {
				return fmt.Errorf("%w: %w", errUnfit, err)
			}
		} else if !isMoved {
			continue
		}
		if value != "null" || !isNew {
			byTTL[was.ttls[i]] = append(byTTL[was.ttls[i]], assignment{c.Name, value})
		}
	}
	if err := d.store(ctx, t, r.Key, byTTL, isNew, at); err != nil || r.OldKey == nil {
		return err
	}
	is, err := d.get(ctx, t, r.Key)
	if err != nil {
		return err
	}
	old, err := d.get(ctx, t, r.OldKey)
	if err != nil || old == nil || is != nil && slices.Equal(is.values[:len(t.Key)], old.values[:len(t.Key)]) { // only the spelling differs
		return err
	}
	return d.remove(ctx, t, r.OldKey, at-1)
}

// writeByTime writes each column of an update with its own time, so that an old write of the graph does not replace a later one.
func (d *Database) writeByTime(ctx context.Context, t *table, r *adapter.Row) error {
	columns := map[int64][]string{}
	for _, name := range r.Changed {
		at := cmp.Or(r.Earlier[name], r.Time).UnixMicro()
		columns[at] = append(columns[at], name)
	}
	for _, at := range slices.Sorted(maps.Keys(columns)) {
		part := *r
		part.Changed, part.Time, part.Earlier = columns[at], time.UnixMicro(at), nil
		if err := d.write(ctx, t, &part); err != nil {
			return err
		}
	}
	return nil
}

func idOf(r *adapter.Row) string { return fmt.Sprintf("%s %q", r.Table, r.Key) }

// checkDuplicate returns an error if a row would replace another one, whose key is only spelled differently. was has the key of r, or is
// nil. An earlier attempt of the same transaction may have created it.
func (d *Database) checkDuplicate(ctx context.Context, t *table, r *adapter.Row, was *storedRow) error {
	if r.Op != adapter.Insert && r.OldKey == nil {
		return nil
	}
	if was == nil {
		d.created.Store(idOf(r), true)
		return nil
	}
	key := d.rowOf(t, was).Key
	if _, isOwn := d.created.Load(idOf(r)); isOwn || slices.Equal(key, r.Key) {
		return nil
	}
	if r.OldKey != nil {
		if old, err := d.get(ctx, t, r.OldKey); err != nil || old != nil && slices.Equal(d.rowOf(t, old).Key, key) {
			return err
		}
	}
	return fmt.Errorf("%w: the table already has this key, as %s", errUnfit, strings.Join(key, ","))
}

// assignment is the value of a column in JSON.
type assignment struct{ column, value string }

// store writes values by their TTL, where 0 stands for the default of the table. Only an insertion lets the row exist without values.
func (d *Database) store(ctx context.Context, t *table, key []string, byTTL map[int][]assignment, isNew bool, at int64) error {
	condition, keyArgs, err := t.where(key)
	if err != nil {
		return err
	}
	if isNew && len(byTTL) == 0 {
		byTTL[0] = nil
	}
	batch := d.session.Batch(gocql.UnloggedBatch).WithTimestamp(at) // it is atomic, because it has one partition
	for ttl, list := range byTTL {
		using, names, args := "", []string{}, []any{}
		for _, a := range list {
			names, args = append(names, quoted(a.column)), append(args, a.value)
		}
		var ttlArgs []any
		if ttl > 0 {
			using, ttlArgs = " USING TTL ?", []any{ttl}
		}
		if !isNew {
			batch.Query("UPDATE "+quoted(t.Name)+using+" SET "+strings.Join(names, " = fromJson(?), ")+" = fromJson(?)"+condition,
				slices.Concat(ttlArgs, args, keyArgs)...)
			continue
		}
		for _, name := range t.Key {
			names = append(names, quoted(name))
		}
		batch.Query("INSERT INTO "+quoted(t.Name)+" ("+strings.Join(names, ", ")+") VALUES (fromJson(?)"+
			strings.Repeat(", fromJson(?)", len(names)-1)+")"+using, slices.Concat(args, keyArgs, ttlArgs)...)
	}
	if batch.Size() == 0 {
		return nil
	}
	return batch.ExecContext(ctx)
}

func (d *Database) remove(ctx context.Context, t *table, key []string, at int64) error {
	condition, args, err := t.where(key)
	if err != nil || len(key) != len(t.Key) { // a shorter key would delete a whole partition
		return cmp.Or(err, errUnfit)
	}
	return d.session.Query("DELETE FROM "+quoted(t.Name)+condition, args...).WithTimestamp(at).ExecContext(ctx)
}

// NewKey implements adapter.Database.
func (d *Database) NewKey(ctx context.Context, name string) ([]string, error) {
	return d.KeyFor(ctx, name, nil)
}

// KeyFor implements adapter.KeyChooser. It chooses the missing values of the types uuid and timeuuid.
func (d *Database) KeyFor(_ context.Context, name string, values map[string]adapter.Value) (key []string, err error) {
	t, err := d.table(name)
	if err != nil {
		return nil, err
	}
	for _, c := range t.columns[:len(t.Key)] {
		switch v, ok := values[c.Name]; {
		case ok && !v.Null:
			key = append(key, v.Text)
		case c.cql == "uuid":
			key = append(key, uuid.NewString())
		case c.cql == "timeuuid":
			key = append(key, gocql.TimeUUID().String())
		default:
			return nil, fmt.Errorf("set column %s, because the adapter only chooses keys of the types uuid and timeuuid", c.Name)
		}
	}
	return key, nil
}
