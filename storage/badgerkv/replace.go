package badgerkv

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"

	"dragg/graph"
	"dragg/storage"
)

// staging is the new generation that a Replace writes, as an Engine in a subdirectory.
type staging struct {
	*Engine
	outer    *Engine
	number   int // number of the generation
	tables   *sortedTables
	appended *IngestStream
	isClosed bool
}

var (
	_ storage.Staging  = (*staging)(nil)
	_ storage.Appender = (*staging)(nil)
)

// Append implements [storage.Appender].
func (f *staging) Append(_ context.Context, op storage.Op) error { return f.appended.Write(op) }

// Persist implements [storage.Staging].
func (f *staging) Persist(ctx context.Context, note []byte) error {
	if err := f.syncAll(ctx); err != nil {
		return err
	}
	return toErrFull(f.outer.staged.set(f.outer.dir, stagedData{uint64(f.number), f.tables.count.Load(), note}))
}

func (f *staging) syncAll(ctx context.Context) error {
	f.appended.endTable()
	return errors.Join(f.tables.sync(), f.Sync(ctx))
}

// close closes Badger, unless that was done before.
func (f *staging) close() error {
	if f.isClosed {
		return nil
	}
	f.isClosed = true
	f.appended.endTable()
	f.tables.close()
	return f.Close()
}

// complete closes the staging, and opens its generation again with the sorted tables. The data is then no longer staged.
func (f *staging) complete(ctx context.Context) (*generation, error) {
	if err := errors.Join(ctx.Err(), f.syncAll(ctx)); err != nil {
		return nil, err
	}
	if err := errors.Join(f.outer.staged.drop(f.outer.dir), f.close()); err != nil {
		return nil, toErrFull(fmt.Errorf("replace store: %w", err))
	}
	if err := f.tables.attach(); err != nil {
		return nil, toErrFull(fmt.Errorf("replace store: %w", err))
	}
	c, err := openVerifiedGeneration(f.dir, f.cfg, levels)
	return c, toErrFull(err)
}

// Replace implements [storage.Engine]. It writes the new generation to its own directory, and activates it by writing its
// number to the file "current". The file "kept" describes staged data.
func (e *Engine) Replace(ctx context.Context, note []byte, fill func(storage.Staging) error) (err error) {
	e.replaceMu.Lock()
	defer e.replaceMu.Unlock()
	n := e.currentNumber + 1
	next, err := e.openNext(ctx, n, note)
	if err != nil {
		return fmt.Errorf("replace store: %w", err)
	}
	switched := false
	defer func() {
		err = errors.Join(err, next.close())
		if !switched && e.staged.get().note == nil {
			err = errors.Join(err, os.RemoveAll(next.dir))
		}
	}()
	if err := fill(next); err != nil {
		return err
	}
	c, err := next.complete(ctx)
	if err != nil {
		return err
	}
	if switched, err = setCurrent(e.dir, n); err != nil {
		e.generationUnknown.Store(switched)
		return errors.Join(toErrFull(fmt.Errorf("replace store: %w", err)), c.Close())
	}
	old := e.cur.Swap(c)
	e.currentNumber = n
	c.SetDiscardTs(graph.Timestamp(e.discardTs.Load()))
	old.retired.Store(true)
	e.work.Go(func() { e.remove(old, n-1) })
	return nil
}

// openNext opens the next generation: the staged one if note matches, or an empty one if note is nil.
func (e *Engine) openNext(ctx context.Context, n int, note []byte) (*staging, error) {
	if note == nil || !bytes.Equal(note, e.staged.get().note) {
		if err := e.discardNext(); err != nil {
			return nil, err
		}
		if note != nil {
			return nil, storage.ErrNotStaged
		}
	}
	f, err := e.openStaging(ctx, n, e.staged.get().tables)
	if err != nil && note != nil {
		return nil, errors.Join(storage.ErrNotStaged, err, e.discardNext())
	}
	return f, toErrFull(err)
}

// openStaging opens generation n, which has the given number of sorted tables.
func (e *Engine) openStaging(ctx context.Context, n int, count uint32) (*staging, error) {
	c, err := openGeneration(generationDir(e.dir, n), e.cfg, levels-1)
	if err != nil {
		return nil, err
	}
	tables, err := openSortedTables(c, count)
	if err != nil {
		return nil, errors.Join(err, c.Close())
	}
	f := &staging{Engine: &Engine{dir: c.dir, cfg: e.cfg}, outer: e, number: n, tables: tables, appended: (&Ingestion{ctx, tables}).Stream()}
	f.cur.Store(c)
	return f, nil
}

// StagedNote implements [storage.Engine].
func (e *Engine) StagedNote() []byte { return bytes.Clone(e.staged.get().note) }

// DiscardStaged implements [storage.Engine].
func (e *Engine) DiscardStaged() error {
	e.replaceMu.Lock()
	defer e.replaceMu.Unlock()
	return e.discardNext()
}

// discardNext deletes the next generation and its note. The caller holds replaceMu.
func (e *Engine) discardNext() error {
	return errors.Join(e.staged.drop(e.dir), os.RemoveAll(generationDir(e.dir, e.currentNumber+1)))
}

// remove closes and deletes a generation after its last user has left. If that fails, the next Open deletes it.
func (e *Engine) remove(old *generation, n int) {
	old.awaitUnused()
	if err := errors.Join(old.Close(), removeGeneration(e.dir, n)); err != nil {
		e.cfg.Logger.Warn("removing the previous content of the store failed", "error", err)
	}
}
