package badgerkv

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/fb"
	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/ristretto/v2"
	"github.com/dgraph-io/ristretto/v2/z"
	"golang.org/x/sync/errgroup"

	"dragg/storage"
)

// verifyTables verifies every block of every table in dir, and the headers of encrypted logs. key is the encryption key of the store,
// or empty. Badger could do this when it opens the tables, but a damaged block would make it panic in another goroutine. That would
// end the process without a useful error.
func verifyTables(dir string, key []byte) error {
	formats, err := readTableFormats(dir, key)
	if errors.Is(err, errNoManifest) {
		return nil
	}
	if err != nil {
		return err
	}
	defer formats.close()
	if len(key) > 0 {
		if err := verifyLogHeaders(dir, formats.keys); err != nil {
			return err
		}
	}
	var eg errgroup.Group
	eg.SetLimit(runtime.GOMAXPROCS(0))
	for id := range formats.tables {
		eg.Go(func() error {
			name := table.NewFilename(id, dir)
			opts, err := formats.options(id)
			if err == nil {
				err = verifyTable(name, opts)
			}
			if err != nil {
				return damaged(name, err)
			}
			return nil
		})
	}
	return eg.Wait()
}

// tableFormats contains what is needed to read the tables of a store without Badger's database.
type tableFormats struct {
	tables  map[uint64]badger.TableManifest
	keys    *badger.KeyRegistry
	indexes *ristretto.Cache[uint64, *fb.TableIndex] // Badger keeps the indexes of encrypted tables only in this cache
}

var errNoManifest = errors.New("the store has no manifest")

// readTableFormats reads the manifest and the keys of the store in dir. Call close afterwards.
func readTableFormats(dir string, key []byte) (*tableFormats, error) {
	f, err := os.Open(filepath.Join(dir, badger.ManifestFilename))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, errNoManifest
	}
	if err != nil {
		return nil, err
	}
	manifest, _, err := badger.ReplayManifestFile(f, 0, badger.DefaultOptions(dir))
	if err := errors.Join(err, f.Close()); err != nil {
		return nil, damaged(f.Name(), err)
	}
	keys, err := badger.OpenKeyRegistry(badger.KeyRegistryOptions{Dir: dir, ReadOnly: true, EncryptionKey: key})
	if err != nil {
		return nil, damaged(filepath.Join(dir, badger.KeyRegistryFileName), err)
	}
	indexes, err := ristretto.NewCache(&ristretto.Config[uint64, *fb.TableIndex]{NumCounters: 10_000, MaxCost: 64 << 20, BufferItems: 64})
	return &tableFormats{manifest.Tables, keys, indexes}, err
}

func (f *tableFormats) close() { f.indexes.Close() }

// options returns the options with which a table is opened.
func (f *tableFormats) options(id uint64) (table.Options, error) {
	t, ok := f.tables[id]
	if !ok {
		return table.Options{}, errors.New("the manifest does not list the table")
	}
	dataKey, err := f.keys.DataKey(t.KeyID)
	return table.Options{ReadOnly: true, Compression: t.Compression, BlockSize: 4 << 10, DataKey: dataKey, IndexCache: f.indexes}, err
}

func damaged(name string, err error) error {
	return fmt.Errorf("%w: %s: %w", storage.ErrDamaged, name, err)
}

func verifyTable(name string, opts table.Options) (err error) {
	file, err := z.OpenMmapFile(name, os.O_RDONLY, 0)
	if err != nil {
		return err
	}
	defer func() {
		if p := recover(); p != nil { // Badger panics on invalid blocks and indexes
			err = errors.New("invalid table content")
		}
		err = errors.Join(err, file.Close(-1))
	}()
	t, err := table.OpenTable(file, opts)
	if err != nil {
		return err
	}
	return t.VerifyChecksum()
}
