package badgerkv

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"sync/atomic"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/pb"
	"github.com/dgraph-io/ristretto/v2/z"
	"google.golang.org/protobuf/encoding/protowire"

	"dragg/graph"
	"dragg/storage"
)

// Ingestion writes sorted changes directly into tables, without a log and compactions.
type Ingestion struct {
	w       *badger.StreamWriter
	streams atomic.Uint32
}

// copyBytes is the size of the batches in which Ingest copies existing data.
const copyBytes = 4 << 20

// Ingest calls fill, which writes changes to streams, and then adds these changes to the engine. The keys must be new. There must be no
// other writes until Ingest returns. After an error, a crash or a power loss, the engine has the old content.
func (e *Engine) Ingest(ctx context.Context, fill func(*Ingestion) error) error {
	return e.Replace(ctx, nil, func(next storage.Staging) error {
		w := next.(*staging).cur.Load().db.NewStreamWriter()
		if err := w.PrepareIncremental(); err != nil {
			w.Cancel()
			return fmt.Errorf("ingest: %w", err)
		}
		if err := fill(&Ingestion{w: w}); err != nil {
			w.Cancel()
			return err
		}
		if err := w.Flush(); err != nil {
			return fmt.Errorf("ingest: %w", err)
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
	i      *Ingestion
	id     uint32
	buffer *z.Buffer
	entry  []byte // reused by Write
}

// ingestBytes is the size of the batches in which a stream passes changes to Badger.
const ingestBytes = 1 << 20

// Stream opens a stream. Streams may be used concurrently, but each only by one goroutine.
func (i *Ingestion) Stream() *IngestStream {
	return &IngestStream{i: i, id: i.streams.Add(1), buffer: z.NewBuffer(ingestBytes, "ingest")}
}

// Write adds a change. It does not keep the key and the value.
func (s *IngestStream) Write(op storage.Op) error {
	// The numbers of the fields of pb.KV. badger.KVToBuffer encodes it by reflection, which takes a twelfth of a bulk load.
	const key, value, versionField, meta, stream = 1, 2, 4, 6, 10
	b := protowire.AppendBytes(protowire.AppendTag(s.entry[:0], key, protowire.BytesType), op.Key)
	b = protowire.AppendBytes(protowire.AppendTag(b, value, protowire.BytesType), op.Value)
	b = protowire.AppendVarint(protowire.AppendTag(b, versionField, protowire.VarintType), version(&op))
	if op.Complete {
		b = protowire.AppendBytes(protowire.AppendTag(b, meta, protowire.BytesType), []byte{metaDiscard})
	}
	s.entry = protowire.AppendVarint(protowire.AppendTag(b, stream, protowire.VarintType), uint64(s.id))
	s.buffer.WriteSlice(s.entry)
	if s.buffer.LenNoPadding() < ingestBytes {
		return nil
	}
	return s.flush()
}

func (s *IngestStream) flush() error {
	if err := s.i.w.Write(s.buffer); err != nil {
		return fmt.Errorf("ingest: %w", err)
	}
	s.buffer.Reset()
	return nil
}

// Close passes the last changes to Badger and frees the memory of the stream.
func (s *IngestStream) Close() error {
	badger.KVToBuffer(&pb.KV{StreamId: s.id, StreamDone: true}, s.buffer)
	err := s.flush()
	if releaseErr := s.buffer.Release(); err == nil {
		err = releaseErr
	}
	return err
}
