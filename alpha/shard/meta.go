package shard

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"slices"
	"sync"
	"sync/atomic"

	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/posting/keys"
	"dragg/protos/pb"
	"dragg/storage"
)

// metaVersion is the format version of the replica's record, which contains its state without the posting lists; see
// docs/format/snapshots.md.
const metaVersion = 10

// A record has the lowest version that supports the features in use. Programs refuse a record of a version that they do not know.
// Otherwise an older program would ignore access control and serve hidden data.
const (
	openMetaVersion     = 4 // neither access control nor sites
	accessMetaVersion   = 5 // access control without rules for graph nodes
	nodeRuleMetaVersion = 6 // rules for graph nodes, but no sites
	siteMetaVersion     = 7 // sites, but no split predicates
	splitMetaVersion    = 8 // split predicates, but no joined parts or precise indexes
	joinMetaVersion     = 9 // these too, but no stored forms of Cypher
)

// The record is stored in chunks, because many pending transactions would make one value too large:
//
//	"shard"       chunks (4) ‖ length (8) ‖ crc32c of the whole (4) ‖ slot (1)
//	"shard/0001"  bytes …
//
// A power failure could leave a part of an overwritten record. So successive records use the chunks of two slots in turn, and the head
// names the slot of the newest complete one. In slot 0, the head ends before the slot. In slot 1, the names of the chunks begin with
// "shard+".
const (
	metaName   = "shard"
	chunkBytes = 512 << 10
	metaTs     = graph.Timestamp(1) // the record has a single version, which is overwritten
)

// recorder writes the replica's record.
type recorder struct {
	engine   storage.Engine
	flushLog func() error // value of Config.FlushLog

	// mu is held from the capture of the state until the record is durable, and while a Raft snapshot replaces the state.
	mu       sync.Mutex
	hash     []byte // guarded by mu: fingerprint of the newest durable record
	slot     int    // guarded by mu: slot of the newest record; see encodeMeta
	isSynced bool   // guarded by mu: whether the head of the newest record is durable

	durable atomic.Uint64 // Raft index up to which the state is durable
	horizon atomic.Uint64 // horizon of the newest durable record; readers below it are refused after a restart
}

// Durable implements fsm.Machine.
func (s *Shard) Durable() uint64 { return s.record.durable.Load() }

// Snapshot implements fsm.Machine. It makes a checkpoint and offers it to other replicas.
func (s *Shard) Snapshot() ([]byte, error) {
	c, err := s.checkpoint()
	if err != nil {
		return nil, err
	}
	s.record.durable.Store(c.applied)
	s.store.SetDiscardTs(s.captures.offer(c))
	s.dropPartialTransfer(c.applied)
	return c.appendBinary(nil), nil
}

// checkpoint makes the applied entries and the completed index builds durable.
func (s *Shard) checkpoint() (*capture, error) { return s.record.write(s.capture) }

// write captures the state. It makes the earlier writes to the engine durable, together with the chunks of the record, and then the head
// of the record.
func (r *recorder) write(newCapture func() *capture) (*capture, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	ctx := context.Background()
	c := newCapture()
	if bytes.Equal(r.hash, c.fingerprint()) {
		return c, nil
	}
	if r.flushLog != nil { // the record must not contain entries that a crash can remove from the log
		if err := r.flushLog(); err != nil {
			return nil, err
		}
	}
	record, err := c.record()
	if err != nil {
		return nil, err
	}
	next := 1 - r.slot
	batch, err := encodeMeta(record, next)
	if err != nil {
		return nil, err
	}
	if !r.isSynced { // after a failed sync, the chunks in both slots may belong to the durable head
		if err := r.engine.Sync(ctx); err != nil {
			return nil, classifyFull(err)
		}
		r.isSynced = true
	}
	head := len(batch.Ops) - 1
	if err := r.engine.Write(ctx, &storage.Batch{Ops: batch.Ops[:head], UseReserve: true}); err != nil {
		return nil, classifyFull(err)
	}
	if err := r.engine.Sync(ctx); err != nil {
		return nil, classifyFull(err)
	}
	if err := r.engine.Write(ctx, &storage.Batch{Ops: batch.Ops[head:], UseReserve: true}); err != nil {
		return nil, classifyFull(err)
	}
	r.slot, r.isSynced = next, false
	if err := r.engine.Sync(ctx); err != nil {
		return nil, classifyFull(err)
	}
	r.isSynced = true
	r.hash = c.fingerprint()
	r.durable.Store(max(r.durable.Load(), c.applied))
	r.horizon.Store(uint64(c.horizon))
	return c, nil
}

// reset records that the engine contains meta in the given slot. The caller holds mu.
func (r *recorder) reset(meta *pb.ShardMeta, slot int) {
	r.hash, r.slot, r.isSynced = nil, slot, false
	r.durable.Store(meta.Applied)
	r.horizon.Store(meta.Horizon)
}

func classifyFull(err error) error {
	if errors.Is(err, storage.ErrFull) {
		return fault.Wrap(fault.Exhausted, err)
	}
	return err
}

// encodeMeta returns the changes that write a record to a slot. The last one writes the head.
func encodeMeta(meta *pb.ShardMeta, slot int) (*storage.Batch, error) {
	whole, err := proto.Marshal(meta)
	if err != nil {
		return nil, err
	}
	batch := &storage.Batch{UseReserve: true} // may use the reserved disk space, because the log can be truncated after a checkpoint
	chunks := 0
	for chunk := range slices.Chunk(whole, chunkBytes) {
		chunks++
		batch.SetComplete(chunkKey(slot, chunks), bytes.Clone(chunk), metaTs)
	}
	head := binary.BigEndian.AppendUint32(nil, uint32(chunks))
	head = binary.BigEndian.AppendUint64(head, uint64(len(whole)))
	head = binary.BigEndian.AppendUint32(head, checksum(whole))
	if slot != 0 {
		head = append(head, byte(slot))
	}
	batch.SetComplete(keys.Meta(metaName), head, metaTs)
	return batch, nil
}

func chunkKey(slot, n int) []byte {
	return keys.Meta(fmt.Sprintf("%s%s/%04d", metaName, []string{"", "+"}[slot], n))
}

func checksum(b []byte) uint32 { return crc32.Checksum(b, crc32.MakeTable(crc32.Castagnoli)) }

// loadMeta loads the replica's record. A new engine has none.
func (s *Shard) loadMeta() error {
	r := s.engine.ReaderAt(graph.MaxTimestamp)
	defer r.Close()
	meta, slot, err := readMeta(r)
	if err != nil {
		return fmt.Errorf("the replica's record: %w", err)
	}
	l, err := decodeState(meta, s.cfg.Group)
	if err != nil {
		return fmt.Errorf("the replica's record: %w", err)
	}
	s.setState(l, slot)
	return nil
}

// readMeta returns the record and its slot.
func readMeta(r storage.Reader) (meta *pb.ShardMeta, slot int, err error) {
	meta = &pb.ShardMeta{}
	head, err := readRecord(r, keys.Meta(metaName))
	if err != nil || head == nil {
		return meta, 0, err
	}
	if len(head) == 17 && head[16] == 1 {
		slot = 1
	} else if len(head) != 16 {
		return nil, 0, fmt.Errorf("header has %d bytes, want 16 or 17", len(head))
	}
	var whole []byte
	for n := range int(binary.BigEndian.Uint32(head)) {
		chunk, err := readRecord(r, chunkKey(slot, n+1))
		if err != nil {
			return nil, 0, err
		}
		whole = append(whole, chunk...)
	}
	if uint64(len(whole)) != binary.BigEndian.Uint64(head[4:]) || checksum(whole) != binary.BigEndian.Uint32(head[12:]) {
		return nil, 0, errors.New("damaged: length or checksum mismatch")
	}
	if err := proto.Unmarshal(whole, meta); err != nil {
		return nil, 0, err
	}
	return meta, slot, checkVersion(meta)
}

func checkVersion(meta *pb.ShardMeta) error {
	if meta.Version < 1 || meta.Version > metaVersion {
		return fmt.Errorf("format version is %d, this program reads versions up to %d", meta.Version, metaVersion)
	}
	return nil
}

// readRecord returns the newest value of key, or nil if there is none.
func readRecord(r storage.Reader, key []byte) (value []byte, err error) {
	err = r.Versions(key, func(_ graph.Timestamp, v storage.Version) bool {
		value = bytes.Clone(v.Value)
		return false
	})
	if errors.Is(err, storage.ErrNotFound) {
		err = nil
	}
	return value, err
}
