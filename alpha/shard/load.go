package shard

import (
	"bytes"
	"context"
	"errors"
	"fmt"

	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/posting/keys"
	"dragg/protos/pb"
	"dragg/storage"
)

// loadBatchBytes is the size of the batches that are written to the engine.
const loadBatchBytes = 4 << 20

// snapshotLoader loads a Raft snapshot from another replica into an engine.
type snapshotLoader struct {
	frames   *frameReader
	desc     []byte
	expected descriptor
	from     resumePoint    // start of the stream; the zero value is the start of the snapshot
	id       captureID      // id of the capture being received
	state    *restoredState // the replica's state without its posting lists
	first    frame          // first frame after the record

	persistBytes uint64 // value of Sizes.PersistBytes

	engine       storage.Staging
	held         []frame                    // frames after the last resume point, whose last list may be incomplete
	copies       map[graph.Incarnation]bool // tablet copies that the snapshot contains
	batch        *storage.Batch             // changes not yet written to the engine
	size         int                        // bytes of batch
	lastReceived resumePoint                // last resume point received
	persisted    resumePoint                // last resume point that is durable
}

// receiveRecord reads the replica's record, whose first frame is fr, and the frame after the record.
func (l *snapshotLoader) receiveRecord(fr frame) error {
	f, expected := l.frames, l.expected
	var record []byte
	var err error
	for ; err == nil && fr.kind == frameRecord; fr, err = f.next() {
		record = append(record, fr.payload...)
	}
	if err != nil {
		return err
	}
	meta := &pb.ShardMeta{}
	if err := proto.Unmarshal(record, meta); err != nil {
		return f.formatError("the replica's record: %w", err)
	}
	if err := checkVersion(meta); err != nil {
		return f.formatError("the replica's record: %w", err)
	}
	if meta.Applied != expected.applied || meta.Watermark != uint64(expected.watermark) || meta.Horizon != uint64(expected.horizon) {
		return f.formatError("the replica's record belongs to entry %d, want %d", meta.Applied, expected.applied)
	}
	if l.state, err = decodeState(meta, expected.group); err != nil {
		return f.formatError("the replica's record: %w", err)
	}
	l.id, l.first = captureIDOf(l.desc, record), fr
	return nil
}

// stagingNote returns the note that the engine stores with a partial snapshot. It contains the descriptor and the resume point
// p.
func (l *snapshotLoader) stagingNote(p resumePoint) []byte {
	return p.appendBinary(bytes.Clone(l.desc))
}

// load writes the changes of the stream to e. If the stream breaks, e keeps the data up to the last resume point.
func (l *snapshotLoader) load(ctx context.Context, e storage.Staging) error {
	l.engine, l.batch, l.persisted = e, &storage.Batch{}, l.from
	l.copies = map[graph.Incarnation]bool{}
	for _, t := range l.state.state.tablets {
		l.copies[t.incarnation()] = true
	}
	for _, t := range l.state.state.incoming {
		l.copies[t.incarnation()] = true
	}
	for _, t := range l.state.state.movedAway {
		l.copies[t.incarnation()] = true
	}
	err := l.loadAll(ctx)
	if errors.Is(err, errStreamBroken) && l.lastReceived.bytes > l.persisted.bytes {
		err = errors.Join(err, l.persist(context.WithoutCancel(ctx))) // not canceled with ctx, because it takes no longer than a checkpoint
	}
	return err
}

func (l *snapshotLoader) loadAll(ctx context.Context) error {
	f, at := l.frames, l.first
	var err error
	for ; err == nil && (at.kind == frameData || at.kind == frameResumePoint); at, err = f.next() {
		if at.kind == frameData {
			l.held = append(l.held, at)
		} else if err := l.addResumePoint(ctx, at); err != nil {
			return err
		}
	}
	if err != nil {
		return err
	}
	if at.kind != frameEnd {
		return f.formatError("unexpected frame of kind %d, want changes or the end", at.kind)
	}
	if err := l.storeHeld(ctx); err != nil {
		return err
	}
	if err := f.checkTotals(at); err != nil {
		return err
	}
	if err := f.checkEnd(); err != nil {
		return err
	}
	return l.flush(ctx)
}

// storeHeld stores the held frames. They wait for the end of their last list, because a storage.Appender must not persist a part of one.
func (l *snapshotLoader) storeHeld(ctx context.Context) error {
	sorted, _ := l.engine.(storage.Appender)
	store := func(op storage.Op) error {
		k, err := keys.Parse(op.Key)
		if err != nil || !l.copies[k.Incarnation] || op.Ts > l.expected.watermark {
			return fmt.Errorf("key %x at %d does not belong to the snapshot: %w", op.Key, op.Ts, errors.Join(err, errMalformedChange))
		}
		if sorted != nil && k.Kind != keys.KindPart { // parts follow their list in the stream, but not in the order of keys
			return sorted.Append(ctx, op)
		}
		op.Key = bytes.Clone(op.Key)
		l.batch.Ops = append(l.batch.Ops, op)
		if l.size += len(op.Key) + len(op.Value); l.size < loadBatchBytes {
			return nil
		}
		return l.flush(ctx)
	}
	for _, f := range l.held {
		if err := l.frames.eachChange(f, store); err != nil {
			return err
		}
	}
	l.held = nil
	return ctx.Err()
}

func (l *snapshotLoader) flush(ctx context.Context) error {
	err := l.engine.Write(ctx, l.batch)
	l.batch, l.size = &storage.Batch{}, 0
	return err
}

// addResumePoint checks a resume point of the stream. All lists before it are complete, so addResumePoint periodically makes the
// received data durable.
func (l *snapshotLoader) addResumePoint(ctx context.Context, f frame) error {
	if err := l.storeHeld(ctx); err != nil {
		return err
	}
	p, err := decodeResumePoint(f.payload)
	if err != nil {
		return l.frames.formatError("%w", err)
	}
	if p.capture != l.id || p.changes != l.frames.changes || p.bytes != l.frames.bytes {
		return l.frames.formatError("resume point after %d changes in %d bytes, but %d changes in %d bytes were received",
			p.changes, p.bytes, l.frames.changes, l.frames.bytes)
	}
	l.lastReceived = p
	if p.bytes-l.persisted.bytes < l.persistBytes {
		return nil
	}
	return l.persist(ctx)
}

// persist makes the data up to the last resume point durable.
func (l *snapshotLoader) persist(ctx context.Context) error {
	if err := l.flush(ctx); err != nil {
		return err
	}
	l.persisted = l.lastReceived
	return l.engine.Persist(ctx, l.stagingNote(l.persisted))
}
