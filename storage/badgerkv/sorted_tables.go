package badgerkv

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"sync/atomic"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/pb"
	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/ristretto/v2/z"
	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"

	"dragg/internal/file"
)

// sortedTables are the finished tables of a new generation, which bypass Badger's log, memtables and compactions.
//
// Badger cannot adopt tables while it is open. So they wait in a subdirectory, and Badger runs without its last level in the meantime.
// When the generation is complete, Badger is closed, and the tables become the last level. They cannot overlap Badger's own tables there,
// and no compaction rewrites them.
type sortedTables struct {
	g       *generation
	dir     string
	options table.Options
	count   atomic.Uint32  // the tables have the numbers from 1 to count
	writes  errgroup.Group // tables that are being written
}

const (
	sortedDir = "sorted"
	// levels is the number of Badger's levels.
	levels = 7
	// concurrentTables is the number of sorted tables that are written while the next ones are built.
	concurrentTables = 2
	// firstDataKey is the id of the key with which Badger encrypts the first files of a store.
	firstDataKey = 1
)

// openSortedTables verifies the first count tables of the generation, and deletes the others. Call close afterwards.
func openSortedTables(g *generation, count uint32) (*sortedTables, error) {
	o := g.db.Opts()
	s := &sortedTables{g: g, dir: filepath.Join(g.dir, sortedDir), options: table.Options{
		TableSize: uint64(o.BaseTableSize), BlockSize: o.BlockSize, BloomFalsePositive: o.BloomFalsePositive,
		Compression: o.Compression, ZSTDCompressionLevel: o.ZSTDCompressionLevel,
	}}
	formats, err := readTableFormats(g.dir, o.EncryptionKey)
	if err != nil {
		return nil, err
	}
	defer formats.close()
	if len(o.EncryptionKey) > 0 {
		if s.options.DataKey, err = formats.keys.DataKey(firstDataKey); err != nil {
			return nil, err
		}
	}
	if err := os.MkdirAll(s.dir, 0o755); err != nil {
		return nil, err
	}
	reading := s.options
	reading.ReadOnly, reading.IndexCache = true, formats.indexes
	for id := range uint64(count) {
		if err := verifyTable(s.name(id+1), reading); err != nil {
			return nil, damaged(s.name(id+1), err)
		}
	}
	s.count.Store(count) // later tables are overwritten, or deleted by attach
	s.writes.SetLimit(concurrentTables)
	s.options.AllocPool = z.NewAllocatorPool(concurrentTables)
	return s, nil
}

func (s *sortedTables) name(id uint64) string { return table.NewFilename(id, s.dir) }

// add writes the table of a builder in the background, and closes the builder. sync returns the errors of the write.
func (s *sortedTables) add(b *table.Builder) {
	name := s.name(uint64(s.count.Add(1)))
	s.writes.Go(func() error {
		data := b.Finish()
		b.Close()
		f, err := os.Create(name)
		if err != nil {
			return err
		}
		_, err = f.Write(data)
		return errors.Join(err, f.Sync(), f.Close())
	})
}

// sync makes all added tables durable.
func (s *sortedTables) sync() error {
	if err := s.writes.Wait(); err != nil {
		return toErrFull(fmt.Errorf("write table: %w", err))
	}
	return file.Sync(s.dir)
}

func (s *sortedTables) close() {
	_ = s.writes.Wait() // the tables are only used after sync
	s.options.AllocPool.Release()
}

// attach makes the synced tables the last level of the generation, which must be closed. After an error or a crash, the generation is
// unusable.
func (s *sortedTables) attach() error {
	formats, err := readTableFormats(s.g.dir, s.g.cfg.Keys.EngineKey())
	if err != nil {
		return err
	}
	defer formats.close()
	lastID := uint64(0)
	for id := range formats.tables {
		lastID = max(lastID, id)
	}
	var created pb.ManifestChangeSet
	for i := range uint64(s.count.Load()) {
		id := lastID + i + 1
		if err := os.Rename(s.name(i+1), table.NewFilename(id, s.g.dir)); err != nil {
			return err
		}
		created.Changes = append(created.Changes, &pb.ManifestChange{
			Id: id, Op: pb.ManifestChange_CREATE, Level: levels - 1, KeyId: s.options.DataKey.GetKeyId(),
			Compression: uint32(s.options.Compression),
		})
	}
	if len(created.Changes) > 0 {
		err = appendToManifest(s.g.dir, &created)
	}
	return errors.Join(err, os.RemoveAll(s.dir), file.Sync(s.g.dir))
}

// appendToManifest durably adds a record to Badger's list of tables: | length (4) | CRC-32C (4) | changes |.
func appendToManifest(dir string, changes *pb.ManifestChangeSet) error {
	body, err := proto.Marshal(changes)
	if err != nil {
		return err
	}
	record := binary.BigEndian.AppendUint32(nil, uint32(len(body)))
	record = binary.BigEndian.AppendUint32(record, crc32.Checksum(body, crc32.MakeTable(crc32.Castagnoli)))
	f, err := os.OpenFile(filepath.Join(dir, badger.ManifestFilename), os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return err
	}
	_, err = f.Write(append(record, body...))
	return errors.Join(err, f.Sync(), f.Close())
}
