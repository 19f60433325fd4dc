package badgerkv

import (
	"context"
	"errors"
	"fmt"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/dgraph-io/badger/v4"

	"dragg/graph"
	"dragg/internal/file"
)

// generation is the content of an engine between two calls of Replace: a Badger store in its own directory.
type generation struct {
	db      *badger.DB
	dir     string
	cfg     Config
	journal *journal
	written *recentWrites
	shared  sharedTables
	discard atomic.Uint64

	opened           time.Time
	freeBytes        cachedValue // free disk space in bytes
	memtableLogBytes cachedValue // size of the logs of the memtables in bytes
	compactionBytes  cachedValue // disk space that compactions need, in bytes

	stop chan struct{}
	work sync.WaitGroup // garbage collector of the value log

	users   atomic.Int64  // open readers and running calls
	retired atomic.Bool   // whether another generation has replaced it, so that no new users may enter
	idle    chan struct{} // capacity 1; signals that there may be no more users
}

// openGeneration opens the store in dir or creates it, and completes a batch that a killed process had stored partially.
func openGeneration(dir string, cfg Config, levels int) (*generation, error) {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, fmt.Errorf("open store: %w", err)
	}
	if err := removeEmptyLogs(dir, cfg.Logger); err != nil {
		return nil, fmt.Errorf("open store: %w", err)
	}
	if err := verifyTables(dir, cfg.Keys.EngineKey()); err != nil {
		return nil, fmt.Errorf("open store: %w", err)
	}
	return openVerifiedGeneration(dir, cfg, levels)
}

// openVerifiedGeneration is like openGeneration for a store that this process has verified or written. levels is the number of Badger's
// levels.
func openVerifiedGeneration(dir string, cfg Config, levels int) (*generation, error) {
	memtable, err := memtableBytes(dir, cfg.memtable())
	if err != nil {
		return nil, fmt.Errorf("open store: %w", err)
	}
	db, err := badger.OpenManaged(cfg.options(dir, memtable).WithMaxLevels(levels))
	if err != nil {
		return nil, fmt.Errorf("open store: %w", err)
	}
	e := &generation{
		db: db, dir: dir, cfg: cfg, opened: time.Now(), stop: make(chan struct{}), idle: make(chan struct{}, 1),
		written: &recentWrites{largeValue: int(db.Opts().ValueThreshold), sizes: prefixSizes{}},
	}
	if e.journal, err = openJournal(dir, cfg.Keys, e.writeOps); err != nil {
		return nil, errors.Join(err, db.Close())
	}
	e.work.Go(e.collectGarbage)
	return e, nil
}

// garbageInterval is the time between garbage collections of the value log.
const garbageInterval = 5 * time.Minute

// collectGarbage collects garbage in the value log until Close.
func (e *generation) collectGarbage() {
	t := time.NewTicker(garbageInterval)
	defer t.Stop()
	for {
		select {
		case <-e.stop:
			return
		case <-t.C:
		}
		err := e.db.RunValueLogGC(0.5)
		if err != nil && !errors.Is(err, badger.ErrNoRewrite) && !errors.Is(err, badger.ErrRejected) {
			e.cfg.Logger.Warn("garbage collection of the value log failed", "error", err)
		}
	}
}

func (e *generation) Close() error {
	close(e.stop)
	e.work.Wait()
	return errors.Join(e.db.Close(), e.journal.close())
}

func (e *generation) SetDiscardTs(ts graph.Timestamp) {
	if old := e.discard.Load(); uint64(ts) > old && e.discard.CompareAndSwap(old, uint64(ts)) {
		e.db.SetDiscardTs(maxVersionAt(ts))
	}
}

// Sync implements [storage.Engine]. See the package comment.
func (e *generation) Sync(ctx context.Context) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	if err := e.db.Sync(); err != nil {
		return fmt.Errorf("sync store: %w", err)
	}
	// Memtables that wait to be flushed also contain batches. fsync on any descriptor of a file writes the pages that Badger has
	// changed through its memory mapping.
	for _, pattern := range []string{"*.mem", "*.vlog"} {
		names, err := file.Glob(e.dir, pattern)
		if err != nil {
			return fmt.Errorf("sync store: %w", err)
		}
		for _, name := range names {
			if err := file.Sync(name); err != nil && !errors.Is(err, os.ErrNotExist) {
				return fmt.Errorf("sync store: %w", err)
			}
		}
	}
	if err := file.Sync(e.dir); err != nil {
		return fmt.Errorf("sync store: %w", err)
	}
	return nil
}

// enter registers a reader or a running call. It returns false if another generation has replaced this one.
func (e *generation) enter() bool {
	e.users.Add(1)
	if e.retired.Load() {
		e.leave()
		return false
	}
	return true
}

func (e *generation) leave() {
	if e.users.Add(-1) == 0 && e.retired.Load() {
		select {
		case e.idle <- struct{}{}:
		default:
		}
	}
}

// awaitUnused waits until no reader or call uses the replaced generation.
func (e *generation) awaitUnused() {
	for e.users.Load() > 0 {
		<-e.idle
	}
}
