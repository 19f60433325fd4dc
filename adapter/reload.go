package adapter

import (
	"context"
	"fmt"
	"hash/maphash"
	"slices"

	"dragg/internal/sleep"
)

// candidates calls visit with the rows of a table that seem to differ between both sides. The sides are read at different times, so a row
// may also have changed in between. With isBoth, it includes the rows that only the graph has. It returns the number of rows in the
// database.
func candidates(ctx context.Context, r *reader, db Scanner, t *TableMapping, isBoth bool, visit func([]rowID) error) (n int, err error) {
	seen, seeds := map[[2]uint64]struct{}{}, [2]maphash.Seed{maphash.MakeSeed(), maphash.MakeSeed()}
	hash := func(id rowID) [2]uint64 {
		return [2]uint64{maphash.String(seeds[0], id.key), maphash.String(seeds[1], id.key)}
	}
	report := func(ids []rowID) error {
		for part := range slices.Chunk(ids, maxScanKeys) {
			if err := visit(part); err != nil {
				return err
			}
		}
		return nil
	}
	err = db.Scan(ctx, t.table.Name, nil, func(rows []Row) error {
		n += len(rows)
		for part := range slices.Chunk(rows, maxScanKeys) {
			ids := make([]rowID, len(part))
			for i := range part {
				if ids[i] = part[i].id(); isBoth {
					seen[hash(ids[i])] = struct{}{}
				}
			}
			states, err := r.rows(ctx, ids)
			if err != nil {
				return err
			}
			var others []rowID
			for i, id := range ids {
				isLeftOut := false
				values := t.storable(t.complete(part[i]).Values, func(string, error) { isLeftOut = true })
				if s := states[id]; s == nil || isLeftOut || len(t.differences(s, values, nil)) > 0 {
					others = append(others, id)
				}
			}
			if err := report(others); err != nil {
				return err
			}
		}
		return nil
	})
	if err == nil && isBoth {
		err = r.keys(ctx, t, func(ids []rowID) error {
			return report(slices.DeleteFunc(ids, func(id rowID) bool {
				_, ok := seen[hash(id)]
				return ok
			}))
		})
	}
	if err != nil {
		err = fmt.Errorf("comparing table %s: %w", t.table.Name, err)
	}
	return n, err
}

// reloader finds the rows of a table that must be copied, while the adapter exchanges transactions.
type reloader struct {
	found     chan []rowID // receives nil at the end of a table
	isRunning bool
}

// next returns the function that reloads the next table, or nil.
func (l *reloader) next(ctx context.Context, b *Bridge) func() {
	if l.isRunning || len(b.toCompare.tables) == 0 {
		return nil
	}
	names := b.mapping.names()
	name := names[slices.IndexFunc(names, func(name string) bool {
		_, ok := b.toCompare.tables[name]
		return ok
	})]
	l.isRunning, b.toCompare.reloading = true, name
	t, mayDelete, ownRows := b.mapping.Tables[name], b.toCompare.tables[name], b.state.ownRows
	b.cfg.Logger.Info("reloading a table", "table", name)
	return func() {
		for ctx.Err() == nil {
			var isBoth bool
			var err error
			if mayDelete {
				isBoth, err = b.mayDeleteUnnamed(ctx, t, ownRows)
			}
			if err == nil {
				_, err = candidates(ctx, b.reader(0), b.scanner, t, isBoth, func(ids []rowID) error { return deliver(ctx, l.found, ids) })
			}
			if err == nil {
				b.readErrors.Delete("reload")
				_ = deliver(ctx, l.found, nil) // if ctx has ended, the next run reloads the table
				return
			}
			if ctx.Err() == nil {
				b.cfg.Logger.Warn("reloading a table failed; retrying", "err", err)
				b.readErrors.Store("reload", err)
			}
			_ = sleep.For(ctx, retryDelay) // the loop checks ctx
		}
	}
}

// receive handles a value of the channel.
func (l *reloader) receive(d *rowsToCompare, ids []rowID) {
	if d.add(ids...); ids == nil {
		delete(d.tables, d.reloading)
		l.isRunning, d.reloading, d.isUnsaved = false, "", true
	}
}
