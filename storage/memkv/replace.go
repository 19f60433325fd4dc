package memkv

import (
	"bytes"
	"context"
	"fmt"
	"slices"

	"dragg/storage"
)

// staging is the new content that a Replace writes.
type staging struct {
	*Engine
	outer *Engine
	note  []byte     // nil before the first Persist; guarded by outer.mu
	last  storage.Op // last change of Append in this Replace, without its value
}

var (
	_ storage.Staging  = (*staging)(nil)
	_ storage.Appender = (*staging)(nil)
)

// Append implements [storage.Appender].
func (f *staging) Append(ctx context.Context, op storage.Op) error {
	order := bytes.Compare(op.Key, f.last.Key)
	isOlder := op.Ts < f.last.Ts || op.Ts == f.last.Ts && f.last.RolledUp && !op.RolledUp
	if order < 0 || order == 0 && !isOlder {
		return fmt.Errorf("%w: key %x at %d", storage.ErrNotSorted, op.Key, op.Ts)
	}
	op.Key, op.Value = bytes.Clone(op.Key), bytes.Clone(op.Value)
	f.last = storage.Op{Key: op.Key, Ts: op.Ts, RolledUp: op.RolledUp}
	return f.Write(ctx, &storage.Batch{Ops: []storage.Op{op}})
}

// Persist implements [storage.Staging].
func (f *staging) Persist(ctx context.Context, note []byte) error {
	if len(note) == 0 || len(note) > storage.MaxNoteBytes {
		return fmt.Errorf("memkv: invalid note size of %d bytes", len(note))
	}
	if err := f.Sync(ctx); err != nil {
		return err
	}
	f.outer.mu.Lock()
	defer f.outer.mu.Unlock()
	if err := f.outer.usable(); err != nil {
		return err
	}
	f.note, f.outer.mu.staged = bytes.Clone(note), f
	return nil
}

// Replace implements [storage.Engine].
func (e *Engine) Replace(ctx context.Context, note []byte, fill func(storage.Staging) error) error {
	e.replaceMu.Lock()
	defer e.replaceMu.Unlock()
	if err := ctx.Err(); err != nil {
		return err
	}
	next, err := e.newStaging(note)
	if err != nil {
		return err
	}
	if err := fill(next); err != nil {
		return err
	}
	next.mu.Lock()
	next.mu.closed = true
	tree := next.mu.tree
	next.mu.Unlock()
	e.mu.Lock()
	defer e.mu.Unlock()
	if err := e.usable(); err != nil {
		return err
	}
	e.mu.tree, e.mu.bytes = newTree(), 0
	tree.Ascend(func(it *item) bool {
		e.put(&item{key: it.key, versions: slices.Clone(it.versions)})
		return true
	})
	e.mu.synced, e.mu.unsynced, e.mu.staged = e.mu.tree.Clone(), nil, nil
	e.mu.replacements++
	return nil
}

// newStaging returns the staged data with that note, or an empty store if note is nil.
func (e *Engine) newStaging(note []byte) (*staging, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	kept := e.mu.staged
	if note != nil && (kept == nil || !bytes.Equal(kept.note, note)) {
		e.mu.staged = nil
		return nil, storage.ErrNotStaged
	}
	if note == nil {
		e.mu.staged = nil
		kept = &staging{Engine: New(e.cfg), outer: e}
	}
	kept.last = storage.Op{}
	kept.mu.Lock()
	kept.mu.full, kept.mu.failure, kept.mu.closed = e.mu.full, e.mu.failure, e.mu.closed
	kept.mu.Unlock()
	return kept, nil
}

// StagedNote implements [storage.Engine].
func (e *Engine) StagedNote() []byte {
	e.mu.RLock()
	defer e.mu.RUnlock()
	if e.mu.staged == nil {
		return nil
	}
	return bytes.Clone(e.mu.staged.note)
}

// DiscardStaged implements [storage.Engine].
func (e *Engine) DiscardStaged() error {
	e.replaceMu.Lock()
	defer e.replaceMu.Unlock()
	e.mu.Lock()
	defer e.mu.Unlock()
	e.mu.staged = nil
	return e.usable()
}
