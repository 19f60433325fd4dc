package badgerkv

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/table"

	"dragg/internal/file"
	"dragg/storage"
	"dragg/storage/diskspace"
)

// CheckFreeSpace returns storage.ErrFull if the disk has too little free space for the given bytes of changes, the reserve and
// compactions. Compactions write new tables before they delete old tables. They must never run out of space, because Badger
// writes tables through a memory mapping.
//
// The result ignores writes within the last freeInterval, for which the reserve is sufficient.
func (e *generation) CheckFreeSpace(reserve, bytes int64) error {
	now := time.Since(e.opened)
	free, err := e.freeBytes.get(now, freeInterval, func() (int64, error) { return diskspace.FreeBytes(e.dir) })
	if err != nil {
		return err
	}
	debt, err := e.compactionBytes.get(now, debtInterval, e.measureCompactionBytes)
	if err != nil {
		return err
	}
	return checkSpace(free, reserve, debt, bytes)
}

// checkSpace returns storage.ErrFull if free is less than the required space. debt is the space that compactions need.
func checkSpace(free, reserve, debt, bytes int64) error {
	// The factor is 3, because a batch is stored in the journal, in a memtable and later in a table.
	if free < reserve+debt+3*bytes {
		return fmt.Errorf("%w: %d MiB are free, but %d MiB are reserved and %d MiB are required for compactions",
			storage.ErrFull, free>>20, reserve>>20, debt>>20)
	}
	return nil
}

// checkWriteSpace returns storage.ErrFull if the disk has too little free space to write the given number of bytes. It measures
// the free space each time, because the engine writes few, large batches. If owed is true, the write was already accepted. It may
// then use the space that is kept for compactions, and half of the reserve.
func (e *generation) checkWriteSpace(bytes int, owed bool) error {
	free, err := diskspace.FreeBytes(e.dir)
	if err != nil {
		return err
	}
	if owed {
		return checkSpace(free, e.cfg.ReserveBytes/2, 0, int64(bytes))
	}
	debt, err := e.compactionBytes.get(time.Since(e.opened), debtInterval, e.measureCompactionBytes)
	if err != nil {
		return err
	}
	return checkSpace(free, e.cfg.ReserveBytes, debt, int64(bytes))
}

// Maximum ages of the cached measurements. An Alpha calls CheckFreeSpace for each request that writes, and it would be slow to measure the
// free space and the sizes of the levels each time.
const (
	freeInterval = 5 * time.Millisecond
	debtInterval = 100 * time.Millisecond
)

// cachedValue is a number that is measured again when it is too old.
type cachedValue struct {
	measured atomic.Int64 // time of the measurement in nanoseconds, 0 if there was none
	value    atomic.Int64
}

// get returns the number, measured at most interval before now. Several callers may measure concurrently.
func (g *cachedValue) get(now, interval time.Duration, measure func() (int64, error)) (int64, error) {
	if m := g.measured.Load(); m != 0 && int64(now)-m < int64(interval) {
		return g.value.Load(), nil
	}
	v, err := measure()
	if err != nil {
		return 0, err
	}
	g.value.Store(v)
	g.measured.Store(int64(now))
	return v, nil
}

// measureCompactionBytes estimates the space that the next compactions need: to write a memtable as a table, and to merge the
// first level into the one below it.
func (e *generation) measureCompactionBytes() (int64, error) {
	bytes := e.db.Opts().MemTableSize
	for _, l := range e.db.Levels() {
		if l.Level == 0 || l.IsBaseLevel {
			bytes += l.Size
		}
	}
	return bytes, nil
}

// toErrFull converts the operating system's error for a full disk into storage.ErrFull.
func toErrFull(err error) error {
	if errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) {
		return fmt.Errorf("%w: %w", storage.ErrFull, err)
	}
	return err
}

// OpenBytes estimates the disk space that Open needs for the store in dir. Badger immediately writes the remaining memtables as
// tables and merges the first levels. The result is zero for a new store.
func OpenBytes(dir string) (int64, error) {
	n, err := currentGeneration(dir)
	if err != nil {
		return 0, err
	}
	dir = generationDir(dir, n)
	f, err := os.Open(filepath.Join(dir, badger.ManifestFilename))
	if errors.Is(err, fs.ErrNotExist) {
		return 0, nil
	}
	if err != nil {
		return 0, err
	}
	tables, _, err := badger.ReplayManifestFile(f, 0, badger.DefaultOptions(dir))
	if err := errors.Join(err, f.Close()); err != nil {
		return 0, fmt.Errorf("reading the manifest of the store: %w", err)
	}
	memtables, err := file.Glob(dir, "*.mem")
	if err != nil {
		return 0, err
	}
	bytes, err := allocated(memtables...)
	if err != nil {
		return 0, err
	}
	for i, level := range tables.Levels {
		for id := range level.Tables {
			n, err := allocated(table.NewFilename(id, dir))
			if err != nil {
				return 0, err
			}
			bytes += n
		}
		if i > 0 && len(level.Tables) > 0 { // the first level is merged into this one
			break
		}
	}
	return bytes, nil
}

// allocated returns the disk space that the named files use. Memtable files are sparse and thus longer.
func allocated(names ...string) (bytes int64, err error) {
	for _, name := range names {
		n, err := diskBytes(name)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return 0, fmt.Errorf("%s: %w", name, err)
		}
		bytes += n
	}
	return bytes, nil
}
