package badgerkv

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"math"

	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/badger/v4/y"

	"dragg/graph"
	"dragg/storage"
)

// Ingestion writes sorted changes directly into tables, without a log and compactions.
type Ingestion struct {
	ctx    context.Context // of Engine.Ingest
	tables *sortedTables
}

// copyBytes is the size of the batches in which Ingest copies existing data.
const copyBytes = 4 << 20

// Ingest calls fill, which writes changes to streams, and then adds these changes to the engine. The keys must be new. There must be no
// other writes until Ingest returns. After an error, a crash or a power loss, the engine has the old content.
func (e *Engine) Ingest(ctx context.Context, fill func(*Ingestion) error) error {
	return e.Replace(ctx, nil, func(next storage.Staging) error {
		if err := fill(&Ingestion{ctx, next.(*staging).tables}); err != nil {
			return err
		}
		return e.copyTo(ctx, next)
	})
}

// copyTo writes all versions of all keys to another engine.
func (e *Engine) copyTo(ctx context.Context, to storage.Engine) error {
	r := e.ReaderAt(maxTimestamp)
	defer r.Close()
	it, b := r.History(nil, nil, 0), storage.Batch{}
	for it.Next() {
		key := bytes.Clone(it.Key())
		err := it.Versions(func(ts graph.Timestamp, v storage.Version) bool {
			b.Ops = append(b.Ops, storage.Op{
				Key: key, Value: bytes.Clone(v.Value), Ts: ts, Complete: v.Complete, Delete: v.Deleted, RolledUp: v.RolledUp,
			})
			return true
		})
		if err == nil && opBytes(b.Ops) > copyBytes {
			err = to.Write(ctx, &b)
			b = storage.Batch{}
		}
		if err != nil {
			return errors.Join(err, it.Close())
		}
	}
	return errors.Join(it.Close(), to.Write(ctx, &b))
}

// IngestStream receives changes in ascending order of their keys, and for each key from the newest to the oldest. The keys of different
// streams must not interleave.
type IngestStream struct {
	ctx        context.Context // of Engine.Ingest or Engine.Replace
	tables     *sortedTables
	largeValue int            // size from which Badger stores a value in its value log
	builder    *table.Builder // of the current table; nil if there is none
	last       []byte         // key of the previous change, followed by its version in Badger's encoding
	isLarge    bool           // whether the newest version of that key has a large value
}

// maxKeyBytes is Badger's limit for the size of a key.
const maxKeyBytes = 65000

// Stream opens a stream. Streams may be used concurrently, but each only by one goroutine.
func (i *Ingestion) Stream() *IngestStream {
	return &IngestStream{ctx: i.ctx, tables: i.tables, largeValue: int(i.tables.g.db.Opts().ValueThreshold)}
}

// Write adds a change. It does not keep the key and the value.
func (s *IngestStream) Write(op storage.Op) error {
	isNewKey, err := s.advance(&op)
	if err != nil {
		return err
	}
	if isNewKey {
		s.isLarge = len(op.Value) >= s.largeValue
	}
	// Only Badger can write its value log. All versions of a key take the same way, because compactions expect the newer ones in the
	// higher levels. So a large value stays in the table if a small one has replaced it.
	if s.isLarge {
		op.Key, op.Value = bytes.Clone(op.Key), bytes.Clone(op.Value)
		return s.tables.g.Write(s.ctx, &storage.Batch{Ops: []storage.Op{op}})
	}
	if isNewKey && s.builder != nil && s.builder.ReachedCapacity() {
		s.endTable()
	}
	if s.builder == nil {
		if err := s.tables.g.checkWriteSpace(int(s.tables.options.TableSize), false); err != nil {
			return err
		}
		s.builder = table.NewTableBuilder(s.tables.options)
	}
	value := y.ValueStruct{Value: op.Value}
	switch {
	case op.Delete:
		value = y.ValueStruct{Meta: metaDelete}
	case op.Complete:
		value.Meta = metaDiscard
	}
	s.builder.Add(s.last, value, 0)
	return nil
}

// advance checks that a change follows the previous one, and makes it the last one.
func (s *IngestStream) advance(op *storage.Op) (isNewKey bool, err error) {
	if len(op.Key) == 0 || len(op.Key) > maxKeyBytes {
		return false, fmt.Errorf("write store: invalid key of %d bytes", len(op.Key))
	}
	order := 1
	if s.last != nil {
		order = bytes.Compare(op.Key, y.ParseKey(s.last))
	}
	if order < 0 || order == 0 && version(op) >= y.ParseTs(s.last) {
		return false, fmt.Errorf("%w: key %x at %d", storage.ErrNotSorted, op.Key, op.Ts)
	}
	s.last = binary.BigEndian.AppendUint64(append(s.last[:0], op.Key...), math.MaxUint64-version(op))
	return order > 0, nil
}

func (s *IngestStream) endTable() {
	if s.builder != nil {
		s.tables.add(s.builder)
		s.builder = nil
	}
}

// Close ends the stream and frees its memory. Engine.Ingest returns the errors of the last table.
func (s *IngestStream) Close() error {
	s.endTable()
	return nil
}
