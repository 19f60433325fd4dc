package badgerkv

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/table"
)

// prefixLen is the length of the key prefixes by which sizes are counted: the incarnation.
const prefixLen = 8

// prefixSizes contains numbers of bytes by key prefix.
type prefixSizes map[[prefixLen]byte]int64

func (p prefixSizes) add(key []byte, n int64) {
	var prefix [prefixLen]byte
	copy(prefix[:], key)
	p[prefix] += n
}

// of returns the bytes of the keys that start with prefix. It ignores the end of a long prefix.
func (p prefixSizes) of(prefix []byte) (n int64) {
	if len(prefix) >= prefixLen {
		return p[[prefixLen]byte(prefix)]
	}
	for own, size := range p {
		if bytes.HasPrefix(own[:], prefix) {
			n += size
		}
	}
	return n
}

// Size implements [storage.Engine]. The sizes of all prefixes add up to the sizes of the tables, of the large values to which they
// refer, and of the logs of the memtables.
func (e *generation) Size(prefix []byte) int64 {
	_, _ = e.memtableLogBytes.get(time.Since(e.opened), time.Second, func() (int64, error) { // after an error, the next call tries again
		n, err := filesBytes(e.dir, "*.mem")
		if err == nil {
			e.written.keep(n)
		}
		return n, err
	})
	n, tables := e.written.of(prefix), e.db.Tables()
	for _, t := range tables {
		switch {
		case bytes.HasPrefix(t.Left, prefix) && bytes.HasPrefix(t.Right, prefix):
			n += int64(t.OnDiskSize)
		case bytes.Compare(t.Right, prefix) >= 0 && (bytes.Compare(t.Left, prefix) < 0 || bytes.HasPrefix(t.Left, prefix)):
			n += e.shared.sizesOf(e, t, tables).of(prefix)
		}
	}
	return n
}

// filesBytes returns the disk space of the files in dir that match a pattern.
func filesBytes(dir, pattern string) (sum int64, err error) {
	entries, err := os.ReadDir(dir)
	for _, entry := range entries {
		if ok, _ := filepath.Match(pattern, entry.Name()); !ok { // the patterns are valid
			continue
		}
		n, err := diskBytes(filepath.Join(dir, entry.Name()))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return 0, err
		}
		sum += n
	}
	return sum, err
}

// sharedTables remembers how the tables with several prefixes are divided among them. Tables never change, so each is read once.
type sharedTables struct {
	mu    sync.Mutex
	sizes map[uint64]prefixSizes // by the id of the table; guarded by mu
}

// sizesOf returns the sizes of the prefixes in the table t. all are the tables of the store.
func (s *sharedTables) sizesOf(e *generation, t badger.TableInfo, all []badger.TableInfo) prefixSizes {
	s.mu.Lock()
	defer s.mu.Unlock()
	if sizes, ok := s.sizes[t.ID]; ok {
		return sizes
	}
	sizes, err := measureTable(e.dir, e.cfg.Keys.EngineKey(), t.ID)
	if err != nil { // usually, a compaction has just replaced the table
		e.cfg.Logger.Debug("could not measure a table", "table", t.ID, "error", err)
		return nil
	}
	maps.DeleteFunc(s.sizes, func(id uint64, _ prefixSizes) bool {
		return !slices.ContainsFunc(all, func(t badger.TableInfo) bool { return t.ID == id })
	})
	if s.sizes == nil {
		s.sizes = map[uint64]prefixSizes{}
	}
	s.sizes[t.ID] = sizes
	return sizes
}

// metaValuePointer is the bit of the meta byte for a value in the value log. The table then contains
// | file (4) | length (4) | offset (4) |.
const metaValuePointer = 1 << 1

// measureTable divides the size of a table among its prefixes, in proportion to their bytes before compression.
func measureTable(dir string, key []byte, id uint64) (sizes prefixSizes, err error) {
	// A mapping of the file would fault when Badger truncates it after a compaction.
	data, err := os.ReadFile(table.NewFilename(id, dir))
	if err != nil {
		return nil, err
	}
	formats, err := readTableFormats(dir, key)
	if err != nil {
		return nil, err
	}
	defer formats.close()
	opts, err := formats.options(id)
	if err != nil {
		return nil, err
	}
	defer func() {
		if p := recover(); p != nil { // Badger panics on invalid blocks and indexes
			err = fmt.Errorf("invalid table content: %v", p)
		}
	}()
	t, err := table.OpenInMemoryTable(data, id, &opts)
	if err != nil {
		return nil, err
	}
	sizes, large, total := prefixSizes{}, prefixSizes{}, int64(0)
	it := t.NewIterator(table.NOCACHE)
	for it.Rewind(); it.Valid(); it.Next() {
		v := it.Value()
		n := int64(len(it.Key()) + len(v.Value))
		sizes.add(it.Key(), n)
		total += n
		if v.Meta&metaValuePointer != 0 {
			large.add(it.Key(), int64(binary.NativeEndian.Uint32(v.Value[4:])))
		}
	}
	for prefix, n := range sizes {
		sizes[prefix] = 1 + n*int64(len(data))/total + large[prefix]
	}
	return sizes, it.Close()
}
