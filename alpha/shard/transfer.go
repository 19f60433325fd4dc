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
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
	"dragg/storage"
)

// snapshotTransfers sends Raft snapshots to other replicas, and receives Raft snapshots from them.
type snapshotTransfers struct{ shard *Shard }

// capture captures the state between two batches. It also advances discardTs: versions below it may be discarded once the
// capture is durable.
func (sn *snapshotTransfers) capture() *capture {
	s := sn.shard
	s.applyMu.Lock()
	defer s.applyMu.Unlock()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.discardTs = max(s.discardTs, discardableAt(s, s.State()))
	return sn.collect()
}

// discardedBelow returns the timestamp below which versions may be discarded.
func discardedBelow(s *Shard) graph.Timestamp {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.discardTs
}

// collect returns a capture of the current state. The caller holds Shard.applyMu and Shard.mu.
func (sn *snapshotTransfers) collect() *capture {
	s, v := sn.shard, sn.shard.State()
	c := &capture{
		descriptor: descriptor{s.cfg.Group, s.applied, s.discardTs, v.watermark},
		meta: &pb.ShardMeta{
			Version: openMetaVersion, Access: v.access, Applied: s.applied, Seq: v.seq, Watermark: uint64(v.watermark),
			MaxUid:  uint64(v.firstUnleasedUID),
			Retired: slices.Clone(s.retired), Horizon: uint64(s.discardTs), Members: v.members, MinStart: uint64(s.ended.minStart),
			SchemaChanges: v.schemaChanges, Followed: uint64(v.minFollowerTs), MinUid: uint64(v.minUID), Site: v.site,
			SchemaSince: uint64(v.schemaSince),
		},
	}
	switch fsm.AccessFormatOf(v.access) {
	case fsm.AccessFormat:
		c.meta.Version = accessMetaVersion
	case fsm.NodeRuleFormat:
		c.meta.Version = nodeRuleMetaVersion
	}
	if v.site != nil {
		c.meta.Version = siteMetaVersion
	}
	for _, t := range v.tablets {
		c.meta.Tablets = append(c.meta.Tablets, t.source)
		if b := t.saveLocal(); b != nil {
			c.meta.Builds = append(c.meta.Builds, b)
		}
		c.addCopy(t.incarnation(), graph.Timestamp(t.source.Tablet.Base), t.builtTs, t.earlierFloors()...)
	}
	for _, in := range v.incoming {
		c.meta.Incoming = append(c.meta.Incoming, &pb.IncomingTablet{
			Namespace: uint64(in.name.Namespace), Predicate: in.name.Name, CompleteTs: uint64(in.complete),
			RoundTs: uint64(in.roundEnd), Next: in.next,
		})
		c.addCopy(in.incarnation(), in.base, 0)
	}
	for _, f := range v.movedAway {
		c.meta.MovedCopies = append(c.meta.MovedCopies, &pb.TabletSet{
			Tablet: f.source.Tablet, Ts: uint64(f.cutoverTs), DerivedSince: f.source.DerivedSince,
		})
		if b := f.saveLocal(); b != nil {
			c.meta.Builds = append(c.meta.Builds, b)
		}
		c.addCopy(f.incarnation(), graph.Timestamp(f.source.Tablet.Base), f.builtTs, f.earlierFloors()...)
	}
	for _, t := range v.remote {
		c.meta.Tablets = append(c.meta.Tablets, t.source)
	}
	if slices.ContainsFunc(c.meta.Tablets, func(t *pb.TabletSet) bool { return fsm.IsSplit(t.Tablet) }) {
		c.meta.Version = metaVersion
	}
	for _, t := range s.types {
		c.meta.Types = append(c.meta.Types, t)
	}
	for startTs, t := range s.pending {
		c.pending = append(c.pending, pendingTxn{startTs, t})
	}
	c.ended = s.ended.starts.Clone()
	c.sort()
	return c
}

// acquireCapture returns the capture that desc describes. Until release is called, its versions and tablet copies are kept.
func (sn *snapshotTransfers) acquireCapture(desc []byte) (c *capture, release func(), err error) {
	s := sn.shard
	expected, err := decodeDescriptor(desc)
	if err != nil {
		return nil, nil, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.newestCapture != nil && s.newestCapture.descriptor == expected {
		c = s.newestCapture
	}
	for other := range s.sending {
		if other.descriptor == expected {
			c = other
		}
	}
	if c == nil {
		return nil, nil, fmt.Errorf("snapshot of group %d at entry %d: %w", expected.group, expected.applied, fsm.ErrSnapshotDiscarded)
	}
	c.streams++
	s.sending[c] = true
	return c, func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		if c.streams--; c.streams == 0 {
			delete(s.sending, c)
		}
	}, nil
}

// offer makes c available to other replicas, and returns the timestamp below which versions may be discarded.
func (sn *snapshotTransfers) offer(c *capture) graph.Timestamp {
	s := sn.shard
	s.mu.Lock()
	defer s.mu.Unlock()
	s.durable, s.newestCapture = c.applied, c
	return sn.discardableTs()
}

// discardableTs returns the timestamp below which versions may be discarded. It is the lowest horizon of the newest capture and
// the captures being sent. The caller holds Shard.mu.
func (sn *snapshotTransfers) discardableTs() graph.Timestamp {
	s := sn.shard
	low := s.newestCapture.horizon
	for c := range s.sending {
		low = min(low, c.horizon)
	}
	return low
}

// deletable returns a retired copy that is not being sent to another replica, or nil. If the newest capture contains the copy,
// that capture is no longer offered to other replicas.
func (sn *snapshotTransfers) deletable() *pb.TabletDrop {
	s := sn.shard
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, d := range s.retired {
		inc := graph.Incarnation(d.Incarnation)
		held := false
		for c := range s.sending {
			held = held || c.holds(inc)
		}
		if held {
			continue
		}
		if s.newestCapture != nil && s.newestCapture.holds(inc) {
			s.newestCapture = nil
		}
		return d
	}
	return nil
}

func (sn *snapshotTransfers) write(ctx context.Context, c *capture, point []byte, w io.Writer) error {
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
	f := newFrameWriter(w)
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
	if err := sn.writeLists(ctx, c, id, start, f); err != nil {
		return err
	}
	return f.writeEnd()
}

// writeLists writes the posting lists after the resume point start, and further resume points between them.
func (sn *snapshotTransfers) writeLists(ctx context.Context, c *capture, id captureID, start resumePoint, f *frameWriter) error {
	s := sn.shard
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

// receive reads the frames before the lists. It checks that the stream belongs to the requested snapshot, and that a resumed
// stream continues the received data.
func (sn *snapshotTransfers) receive(desc []byte, expected descriptor, r io.Reader) (*snapshotLoader, error) {
	s := sn.shard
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

// replace loads a snapshot and replaces the engine's contents by it. It closes the gate before the replacement.
func (sn *snapshotTransfers) replace(ctx context.Context, l *snapshotLoader) error {
	s := sn.shard
	var note []byte
	if l.from.key != nil {
		note = l.stagingNote(l.from)
	}
	return s.store.Replace(ctx, note, func(e storage.Staging) error {
		if err := sn.loadSnapshot(ctx, l, e); err != nil {
			return err
		}
		if err := s.gate.close(ctx); err != nil {
			return err
		}
		// Readers below this horizon are refused, so the value is low enough until maintain.go stores the exact one.
		s.oldestReaderTs.Store(min(s.oldestReaderTs.Load(), uint64(l.expected.horizon)))
		return nil
	})
}

// loadSnapshot writes the received state and its record to e.
func (sn *snapshotTransfers) loadSnapshot(ctx context.Context, l *snapshotLoader, e storage.Staging) error {
	s := sn.shard
	if err := l.load(ctx, e); err != nil {
		return err
	}
	next := l.state
	s.mu.Lock()
	discarded := uint64(s.discardTs) // the engine discards versions below it even after the replacement
	s.mu.Unlock()
	next.meta.Horizon = max(next.meta.Horizon, discarded)
	batch, err := encodeMeta(next.meta, 0)
	if err != nil {
		return err
	}
	return e.Write(ctx, batch)
}

// discardTransfer deletes the received data after an error, unless the transfer was merely interrupted or canceled. A full disk needs
// the space, and malformed data would fail again.
func (sn *snapshotTransfers) discardTransfer(ctx context.Context, err error) error {
	if errors.Is(err, errStreamBroken) || ctx.Err() != nil {
		return nil
	}
	return sn.shard.engine.DiscardStaged()
}

// dropPartialTransfer deletes a partial snapshot that is no longer needed, because this replica's own state is durable up to
// the same entry.
func (sn *snapshotTransfers) dropPartialTransfer(durable uint64) {
	s := sn.shard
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
	c, release, err := s.snapshots.acquireCapture(desc)
	if err != nil {
		return err
	}
	defer release()
	if err := s.snapshots.write(ctx, c, point, w); err != nil {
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
	s.recordMu.Lock()
	defer s.recordMu.Unlock()
	l, err := s.snapshots.receive(desc, expected, r)
	if err == nil {
		defer s.gate.open()
		err = s.snapshots.replace(ctx, l)
	}
	if err != nil {
		return fmt.Errorf("restoring the snapshot of group %d at entry %d: %w", expected.group, expected.applied,
			errors.Join(classifyFull(err), s.snapshots.discardTransfer(ctx, err)))
	}
	next := l.state
	s.applyMu.Lock()
	defer s.applyMu.Unlock()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.setState(next)
	s.recordedHash, s.recordSlot, s.recordSynced = nil, 0, false
	close(s.stateChanged)
	s.stateChanged = make(chan struct{})
	s.wake()
	s.lg.Info("restored a snapshot from another replica", "applied", expected.applied, "watermark", expected.watermark,
		"tablets", len(next.state.tablets),
		"bytes", l.frames.bytes, "resumed_bytes", l.from.bytes)
	return nil
}
