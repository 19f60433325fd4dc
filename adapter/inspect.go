package adapter

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"
)

// inspection compares some rows of both sides while clients change them. It scans the rows, and then writes a transaction without rows to
// the database. When Read returns that transaction, the rows that no transaction has touched in between are as the graph must have them.
// The method is that of DBLog (Andreakis and Papapanagiotou, 2020).
type inspection struct {
	ids       []rowID
	rows      map[rowID]*Row // as the database has them
	request   *request       // nil if no request has named the rows
	mark      string
	isReached bool
	touched   map[rowID]bool
	rekeyed   map[rowID]bool // touched keys that a row has given up, or has taken instead of another key
	truncated map[string]bool
}

// touch records that one side has changed a row.
func (d *rowsToCompare) touch(r *Row) {
	switch {
	case d.open == nil:
	case r.Op == Truncate:
		d.open.truncated[r.Table] = true
	default:
		d.open.touched[r.id()], d.open.touched[r.oldID()] = true, true
		if r.Op == Delete || r.OldKey != nil {
			d.open.rekeyed[r.id()], d.open.rekeyed[r.oldID()] = true, true
		}
	}
}

// isOutdated reports whether a row may have changed since the scan, also through a foreign key.
func (in *inspection) isOutdated(t *TableMapping, id rowID) bool {
	found := in.touched[id] || in.truncated[id.table]
	if t.Edge != "" {
		ends := t.endpoints(id.key)
		return found || in.rekeyed[ends[0]] || in.rekeyed[ends[1]]
	}
	if r := in.rows[id]; r != nil {
		t.references(r.Values, func(to rowID, _ []string) { found = found || in.rekeyed[to] })
	}
	return found
}

// reach records that Read has returned a transaction of the adapter.
func (d *rowsToCompare) reach(mark string) {
	if d.open != nil && d.open.mark == mark {
		d.open.isReached = true
	}
}

// errTooLarge ends a scan whose rows need too much memory.
var errTooLarge = errors.New("the rows are too large")

// scan returns the rows with some keys, by the keys that the database has stored.
func (sd *sides) scan(ctx context.Context, ids []rowID) (map[rowID]*Row, error) {
	out, bytes := map[rowID]*Row{}, 0
	tables, texts := keysByTable(ids)
	for _, name := range tables {
		t := sd.mapping.Tables[name]
		var keys [][]string
		for _, text := range texts[name] {
			if key := keyValues(text, len(t.table.Key)); len(key) == len(t.table.Key) {
				keys = append(keys, key)
			}
		}
		for part := range slices.Chunk(keys, maxScanKeys) {
			if err := sd.scanner.Scan(ctx, name, part, func(rows []Row) error {
				for _, r := range rows {
					out[r.id()] = new(t.complete(r))
				}
				if bytes += sizeOf(rows); bytes > 4*maxWriteBytes && len(ids) > 1 {
					return errTooLarge
				}
				return nil
			}); err != nil {
				return nil, fmt.Errorf("reading table %s: %w", name, err)
			}
		}
	}
	return out, nil
}

// complete returns a row of the first copy or of Scan with the values null, which the database may omit.
func (t *TableMapping) complete(r Row) Row {
	values := make(map[string]Value, len(t.isMapped))
	for name := range t.isMapped {
		v, ok := r.Values[name]
		values[name] = Value{Text: v.Text, List: v.List, Null: v.Null || !ok}
	}
	r.Values = values
	return r
}

// inspector compares the rows that may differ, one inspection at a time, and corrects the graph.
type inspector struct {
	*sides
	stateStore     *stateStore
	graphWriter    *graphWriter
	databaseWriter *databaseWriter

	state      *state
	aside      *asideRows
	toCompare  *rowsToCompare
	inGraph    *ownWrites
	images     *images
	readErrors *sync.Map
}

// inspect begins the next inspection, if one is due.
func (ins *inspector) inspect(ctx context.Context) error {
	d := ins.toCompare
	ins.stateStore.compareReleased()
	d.requests = slices.DeleteFunc(d.requests, func(r *request) bool { return len(r.Rows) == 0 })
	if d.open != nil || time.Now().Before(d.due) && len(d.requests) == 0 {
		return nil
	}
	if len(d.deletedRows) > 0 {
		if err := ins.stateStore.retry(ctx, func() error { return ins.sweep(ctx) }); err != nil {
			return err
		}
	}
	in := &inspection{touched: map[rowID]bool{}, rekeyed: map[rowID]bool{}, truncated: map[string]bool{}}
	if len(d.requests) > 0 && (len(d.rows) == 0 || time.Now().Before(d.due) || !d.requests[0].yields()) {
		in.request = d.requests[0]
		in.ids = in.request.Rows[:min(len(in.request.Rows), d.size)]
	} else {
		for id := range d.rows {
			if in.ids = append(in.ids, id); len(in.ids) == d.size {
				break
			}
		}
	}
	if len(in.ids) == 0 {
		return nil
	}
	var err error
	if in.rows, err = ins.scan(ctx, in.ids); err != nil {
		ins.scanFailed(ctx, in, err)
		return nil
	}
	ins.readErrors.Delete("scan")
	d.open, in.isReached = in, ins.readOnly
	if ins.readOnly {
		return ins.concludeInspection(ctx)
	}
	_, err = ins.databaseWriter.apply(ctx, nil, ins.state.sent)
	in.mark = ins.state.mark
	return err
}

func (ins *inspector) scanFailed(ctx context.Context, in *inspection, err error) {
	d := ins.toCompare
	if errors.Is(err, errTooLarge) {
		d.size = max(len(in.ids)/4, 1)
		return
	}
	if d.due = time.Now().Add(retryDelay); ctx.Err() == nil {
		ins.cfg.Logger.Warn("comparing rows failed; retrying", "err", err)
		ins.readErrors.Store("scan", err)
	}
	if in.request != nil {
		in.request.response.Error, in.request.Rows = err.Error(), nil
	}
}

// concludeInspection compares the rows of the open inspection with the graph, if the graph has all transactions before it.
func (ins *inspector) concludeInspection(ctx context.Context) error {
	d, in := ins.toCompare, ins.toCompare.open
	if in == nil || !in.isReached {
		return nil
	}
	d.open = nil
	c := &comparison{inspector: ins, inspection: in}
	if err := c.read(ctx); err != nil {
		ins.scanFailed(ctx, in, err)
		return nil
	}
	w, settled := &batch{}, 0
	for _, id := range c.ids {
		if c.compareRow(w, id) {
			settled++
		}
	}
	if in.request != nil {
		in.request.Rows = in.request.Rows[c.asked:]
	} else if d.backoff = min(2*d.backoff+workInterval, 2*time.Second); settled > 0 {
		d.backoff = 0
	}
	if c.asked == d.size {
		d.size = min(d.size+d.size/4+1, maxScanKeys)
	}
	d.due = time.Now().Add(d.backoff)
	d.corrected = c.ids
	err := ins.graphWriter.flush(ctx, w, true)
	d.corrected, d.isUnsaved = nil, true
	if err != nil || len(d.rows) < d.size {
		return err
	}
	return ins.inspect(ctx)
}
