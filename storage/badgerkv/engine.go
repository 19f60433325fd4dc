package badgerkv

import (
	"context"
	"errors"
	"fmt"
	"os"
	"sync"
	"sync/atomic"

	"dragg/graph"
	"dragg/storage"
)

var _ storage.Engine = (*Engine)(nil)

// Engine is a storage engine on disk. Its content is a generation: the store directory itself or, after a Replace, a
// subdirectory whose number is in the file "current".
type Engine struct {
	dir string
	cfg Config

	replaceMu         sync.Mutex // held by Replace; acquired before the mutex of staged
	cur               atomic.Pointer[generation]
	currentNumber     int            // number of the current generation; guarded by replaceMu
	staged            stagedRecord   // data of an incomplete Replace
	discardTs         atomic.Uint64  // last argument of SetDiscardTs
	generationUnknown atomic.Bool    // whether a power loss could restore the old generation
	work              sync.WaitGroup // deletions of old generations
}

// Open opens the engine in dir or creates it. It completes a batch that a killed process had stored partially. It deletes the
// remains of a Replace, except staged data.
func Open(dir string, cfg Config) (*Engine, error) {
	e := &Engine{dir: dir, cfg: cfg.withDefaults(), staged: stagedRecord{keys: cfg.Keys}}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, fmt.Errorf("open store: %w", err)
	}
	var err error
	if e.currentNumber, err = currentGeneration(dir); err != nil {
		return nil, fmt.Errorf("open store: %w", err)
	}
	c, err := openGeneration(generationDir(dir, e.currentNumber), e.cfg, levels)
	if err != nil {
		return nil, err
	}
	e.cur.Store(c)
	err = e.staged.open(dir, e.currentNumber, e.cfg.Logger)
	err = errors.Join(err, removeStaleGenerations(dir, e.currentNumber, e.staged.get().note != nil))
	if err != nil {
		return nil, errors.Join(fmt.Errorf("open store: %w", err), c.Close())
	}
	return e, nil
}

// enter returns the current generation. The caller must call leave on it after use.
func (e *Engine) enter() *generation {
	for {
		if c := e.cur.Load(); c.enter() {
			return c
		}
	}
}

var errGenerationUnknown = errors.New("the store was replaced, but recording that on disk failed; restart this node")

// Write implements [storage.Engine].
func (e *Engine) Write(ctx context.Context, b *storage.Batch) error {
	if e.generationUnknown.Load() {
		return errGenerationUnknown
	}
	c := e.enter()
	defer c.leave()
	return c.Write(ctx, b)
}

// Sync implements [storage.Engine].
func (e *Engine) Sync(ctx context.Context) error {
	if e.generationUnknown.Load() {
		return errGenerationUnknown
	}
	c := e.enter()
	defer c.leave()
	return c.Sync(ctx)
}

// DeletePrefix implements [storage.Engine].
func (e *Engine) DeletePrefix(ctx context.Context, prefix []byte) error {
	c := e.enter()
	defer c.leave()
	return c.DeletePrefix(ctx, prefix)
}

// SetDiscardTs implements [storage.Engine].
func (e *Engine) SetDiscardTs(ts graph.Timestamp) {
	for old := e.discardTs.Load(); uint64(ts) > old; old = e.discardTs.Load() {
		if e.discardTs.CompareAndSwap(old, uint64(ts)) {
			c := e.enter()
			defer c.leave()
			c.SetDiscardTs(ts)
			return
		}
	}
}

// Size implements [storage.Engine].
func (e *Engine) Size(prefix []byte) int64 {
	c := e.enter()
	defer c.leave()
	return c.Size(prefix)
}

// CheckFreeSpace returns storage.ErrFull if the disk has too little free space for the given bytes of changes, the reserve and
// compactions.
func (e *Engine) CheckFreeSpace(reserve, bytes int64) error {
	c := e.enter()
	defer c.leave()
	return c.CheckFreeSpace(reserve, bytes)
}

// Close implements [storage.Engine].
func (e *Engine) Close() error {
	e.work.Wait()
	return e.cur.Load().Close()
}
