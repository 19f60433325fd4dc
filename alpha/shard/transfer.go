package shard

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/posting/keys"
	"dragg/storage"
)

func (s *Shard) writeCapture(ctx context.Context, c *capture, point []byte, w io.Writer) error {
	desc := c.appendBinary(nil)
	meta, err := c.record()
	if err != nil {
		return err
	}
	record, err := proto.MarshalOptions{Deterministic: true}.Marshal(meta)
	if err != nil {
		return err
	}
	id := captureIDOf(desc, record)
	f := newFrameWriter(&pacedWriter{ctx, w, s.newPacer()})
	if err := f.writeFrame(frameHead, 0, desc); err != nil {
		return err
	}
	start, err := decodeResumePoint(point)
	if err != nil || start.capture != id {
		start = resumePoint{} // the resume point belongs to another capture, so send all of this one
	}
	if start.key != nil {
		if err := f.resumeAt(start); err != nil {
			return err
		}
	}
	for piece := range slices.Chunk(record, chunkBytes) {
		if err := f.writeFrame(frameRecord, 0, piece); err != nil {
			return err
		}
	}
	if err := s.writeLists(ctx, c, id, start, f); err != nil {
		return err
	}
	return f.writeEnd()
}

// pacedWriter pauses before each write.
type pacedWriter struct {
	ctx   context.Context
	w     io.Writer
	pacer *pacer
}

func (w *pacedWriter) Write(b []byte) (n int, err error) {
	err = w.pacer.pause(w.ctx, func() (err error) {
		n, err = w.w.Write(b)
		return err
	})
	return n, err
}

// writeLists writes the posting lists after the resume point start, and further resume points between them.
func (s *Shard) writeLists(ctx context.Context, c *capture, id captureID, start resumePoint, f *frameWriter) error {
	var list []byte // key of the list being written
	visit := func(op storage.Op) error {
		if !bytes.Equal(op.Key, list) && keys.KindOf(op.Key) != keys.KindPart {
			if list != nil && f.bytes-f.lastResumePoint >= s.cfg.Sizes.ResumePointBytes {
				if err := f.writeResumePoint(id, list); err != nil {
					return err
				}
			}
			list = op.Key
		}
		return f.addChange(op)
	}
	done := graph.Incarnation(0)
	if start.key != nil {
		k, err := keys.Parse(start.key)
		if err != nil {
			return err
		}
		done = k.Incarnation
	}
	for _, e := range c.copies {
		if e.Incarnation < done {
			continue
		}
		if e.Incarnation == done {
			e.From = start.next()
		}
		if err := s.store.Export(ctx, e, visit); err != nil {
			return err
		}
	}
	return nil
}

// receiveCapture reads the frames before the lists. It checks that the stream belongs to the requested snapshot, and that a resumed
// stream continues the received data.
func (s *Shard) receiveCapture(desc []byte, expected descriptor, r io.Reader) (*snapshotLoader, error) {
	f := &frameReader{r: r}
	head, err := f.next()
	if err != nil {
		return nil, err
	}
	if head.kind != frameHead || !bytes.Equal(head.payload, desc) || expected.group != s.cfg.Group {
		return nil, f.formatError("the stream does not contain the requested snapshot of group %d", s.cfg.Group)
	}
	l := &snapshotLoader{frames: f, desc: desc, expected: expected, persistBytes: s.cfg.Sizes.PersistBytes}
	at, err := f.next()
	if err == nil && at.kind == frameResumePoint {
		if l.from, err = decodeResumePoint(at.payload); err != nil || !bytes.Equal(at.payload, s.ResumePoint(desc)) {
			return nil, f.formatError("the stream does not begin at the resume point: %w", err)
		}
		f.changes, f.bytes = l.from.changes, l.from.bytes
		at, err = f.next()
	}
	if err != nil {
		return nil, err
	}
	if err := l.receiveRecord(at); err != nil {
		return nil, err
	}
	if l.from.key != nil && l.from.capture != l.id {
		return nil, f.formatError("the stream resumes another snapshot")
	}
	l.lastReceived = l.from
	return l, nil
}

// replaceCapture loads a snapshot and replaces the engine's contents by it. It closes the gate before the replacement.
func (s *Shard) replaceCapture(ctx context.Context, l *snapshotLoader) error {
	var note []byte
	if l.from.key != nil {
		note = l.stagingNote(l.from)
	}
	return s.store.Replace(ctx, note, func(e storage.Staging) error {
		if err := s.loadSnapshot(ctx, l, e); err != nil {
			return err
		}
		if err := s.gate.close(ctx); err != nil {
			return err
		}
		// Readers below this horizon are refused, so the value is low enough until maintain.go stores the exact one.
		s.horizon.oldestReaderTs.Store(min(s.horizon.oldestReaderTs.Load(), uint64(l.expected.horizon)))
		return nil
	})
}

// loadSnapshot writes the received state and its record to e.
func (s *Shard) loadSnapshot(ctx context.Context, l *snapshotLoader, e storage.Staging) error {
	if err := l.load(ctx, e); err != nil {
		return err
	}
	next := l.state
	discarded := uint64(s.horizon.discardedBelow()) // the engine discards versions below it even after the replacement
	next.meta.Horizon = max(next.meta.Horizon, discarded)
	batch, err := encodeMeta(next.meta, 0)
	if err != nil {
		return err
	}
	return e.Write(ctx, batch)
}

// discardTransfer deletes the received data after an error, unless the transfer was merely interrupted or canceled. A full disk needs
// the space, and malformed data would fail again.
func (s *Shard) discardTransfer(ctx context.Context, err error) error {
	if errors.Is(err, errStreamBroken) || ctx.Err() != nil {
		return nil
	}
	return s.engine.DiscardStaged()
}

// dropPartialTransfer deletes a partial snapshot that is no longer needed, because this replica's own state is durable up to
// the same entry.
func (s *Shard) dropPartialTransfer(durable uint64) {
	note := s.engine.StagedNote()
	if len(note) == 0 {
		return
	}
	if d, err := decodeDescriptor(note[:min(len(note), descriptorBytes)]); err == nil && d.applied > durable {
		return
	}
	s.lg.Info("deleting obsolete partial snapshot")
	if err := s.engine.DiscardStaged(); err != nil {
		s.lg.Warn("partial snapshot not deleted", "err", err)
	}
}

// WriteSnapshot implements fsm.Machine. It reads the posting lists while Apply continues, and omits versions above the watermark of
// the capture. Until it returns, the tablet copies and versions in the capture are not deleted. Rollups do not change what it writes.
//
// The stream therefore depends only on the capture. The encoding of a list does not depend on the previous lists, so a transfer
// can resume after any list.
func (s *Shard) WriteSnapshot(ctx context.Context, desc, point []byte, w io.Writer) error {
	ctx, out, err := s.gate.enterLong(ctx)
	if err != nil {
		return err
	}
	defer out()
	c, release, err := s.captures.acquire(desc)
	if err != nil {
		return err
	}
	defer release()
	if err := s.writeCapture(ctx, c, point, w); err != nil {
		return fmt.Errorf("sending the snapshot of group %d at entry %d: %w", c.group, c.applied, errors.Join(err, context.Cause(ctx)))
	}
	return nil
}

// Restore implements fsm.Machine. It writes the new state next to the old one, which still serves readers. After the whole
// stream is received and verified, Restore closes the gate and replaces the old state. After an error or a crash, the old state
// remains. If the stream breaks, the received data are kept for the next attempt.
func (s *Shard) Restore(ctx context.Context, desc []byte, r io.Reader) error {
	expected, err := decodeDescriptor(desc)
	if err != nil {
		return err
	}
	s.record.mu.Lock()
	defer s.record.mu.Unlock()
	l, err := s.receiveCapture(desc, expected, r)
	if err == nil {
		defer s.gate.open()
		err = s.replaceCapture(ctx, l)
	}
	if err != nil {
		return fmt.Errorf("restoring the snapshot of group %d at entry %d: %w", expected.group, expected.applied,
			errors.Join(classifyFull(err), s.discardTransfer(ctx, err)))
	}
	next := l.state
	s.log.mu.Lock()
	defer s.log.mu.Unlock()
	s.setState(next, 0)
	s.wake()
	s.lg.Info("restored a snapshot from another replica", "applied", expected.applied, "watermark", expected.watermark,
		"tablets", len(next.state.tablets),
		"bytes", l.frames.bytes, "resumed_bytes", l.from.bytes)
	return nil
}
