package shard

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"maps"
	"math"
	"slices"

	"dragg/cluster/placement"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/protos/pb"
	"dragg/schema"
	"dragg/schema/tok"
	"dragg/storage"
)

// incoming is a tablet copy that is moving to this group, as of the last applied log entry. It is immutable.
type incoming struct {
	name     graph.Predicate // name of the copy
	tablet   graph.Predicate // name of the moving tablet; it differs from name for the upper part of a split
	copyID   uint64          // incarnation of the copy: the id of the move, or the next number for the upper part of a split
	base     graph.Timestamp // timestamp of the complete lists that are copied first
	complete graph.Timestamp // everything up to this timestamp was received; 0 until the complete lists were received
	roundEnd graph.Timestamp // the current round of copying ends at this timestamp
	next     []byte          // key at which the current round continues; nil if there is no round
}

func (in *incoming) incarnation() graph.Incarnation { return graph.Incarnation(in.copyID) }

// movedCopy is a copy whose tablet has moved to another group or was dropped. Readers below cutoverTs still use it. It is
// immutable.
type movedCopy struct {
	*tablet
	cutoverTs graph.Timestamp
}

// errMoveOver is returned for a move that has ended.
var errMoveOver = fault.New(fault.Aborted, "the move of the predicate has ended")

// IncomingTablet is a tablet that is moving to this group, as of the entries that this replica has applied.
type IncomingTablet struct {
	Predicate  graph.Predicate // name of the copy
	Copy       uint64          // id of the copy. A move that splits the tablet has two copies; the first one has the id of the move
	Move       *pb.Move
	Epoch      uint64          // epoch of the tablet
	From       graph.GroupID   // source group
	CompleteTs graph.Timestamp // everything up to this timestamp was received; 0 if nothing was
	RoundTs    graph.Timestamp // end of the current round of copying; 0 if there is no round
	Next       []byte          // key at which the current round continues
}

// Incoming returns the tablets that are moving to this group, ordered by move.
func (s *Shard) Incoming() []IncomingTablet {
	v := s.State()
	var out []IncomingTablet
	for name, in := range v.incoming {
		t := v.tablet(in.tablet)
		out = append(out, IncomingTablet{
			Predicate: name, Copy: in.copyID, Move: t.source.Tablet.Move, Epoch: t.source.Tablet.Epoch, From: graph.GroupID(t.source.Tablet.Group),
			CompleteTs: in.complete, RoundTs: in.roundEnd, Next: in.next,
		})
	}
	slices.SortFunc(out, func(a, b IncomingTablet) int { return cmp.Compare(a.Copy, b.Copy) })
	return out
}

// CopyRange selects a part of a moving tablet: the changes above Since, up to Upto. If Since is 0, it begins with the complete
// lists as of the move's base.
type CopyRange struct {
	Predicate   graph.Predicate // see IncomingTablet
	Copy        uint64
	Since, Upto graph.Timestamp
	From        []byte // key of the first list; nil for the beginning
	// IsJoinSource selects the two parts that the move joins, and not the new copy. The same group has all three.
	IsJoinSource bool
}

// Copy sends a part of a moving tablet in chunks. The source group can send everything, the destination group only the part
// that it has received.
func (s *Shard) Copy(ctx context.Context, part CopyRange, send func(*pb.CopyChunk) error) error {
	chunk, pacer := &pb.CopyChunk{}, s.pacerOf(part.Since)
	var last []byte
	err := s.exportTablet(ctx, part, func(op storage.Op) error {
		if len(chunk.Changes) >= s.cfg.Sizes.ChunkBytes {
			chunk.Next = bytes.Clone(keys.ListKey(op.Key))
			if err := pacer.pause(ctx, func() error { return send(chunk) }); err != nil {
				return err
			}
			chunk, last = &pb.CopyChunk{Changes: make([]byte, 0, s.cfg.Sizes.ChunkBytes*9/8)}, nil
		}
		chunk.Changes = appendChange(chunk.Changes, op, last)
		chunk.Count++
		last = op.Key
		return nil
	})
	if err != nil {
		return err
	}
	return send(chunk)
}

// Digest returns the digest of a part of a moving tablet, as stored on this replica.
func (s *Shard) Digest(ctx context.Context, part CopyRange) (d posting.Digest, err error) {
	pacer, size := s.pacerOf(part.Since), 0
	err = s.exportTablet(ctx, part, func(op storage.Op) error {
		d.Add(op)
		if size += len(op.Key) + len(op.Value); size < s.cfg.Sizes.ChunkBytes {
			return nil
		}
		size = 0
		return pacer.pause(ctx, nil)
	})
	return d, err
}

// pacerOf returns the pacer for the round of a move that begins at since. Later rounds do not pause, because they must overtake the
// writers.
func (s *Shard) pacerOf(since graph.Timestamp) *pacer {
	if since != 0 {
		return nil
	}
	return s.newPacer()
}

// DigestAt returns the digest of a predicate's lists as of ts. It is the same on every replica of the group. An error of class
// fault.Unavailable means that this replica did not serve the predicate at ts, or has not completed an index of it.
func (s *Shard) DigestAt(ctx context.Context, name graph.Predicate, ts graph.Timestamp) (d posting.Digest, err error) {
	err = s.withEngine(ctx, func(ctx context.Context) error {
		if err := s.WaitTimestamp(ctx, ts); err != nil {
			return err
		}
		if err := s.horizon.enter(ts); err != nil { // keeps the versions that the digest needs
			return err
		}
		defer s.horizon.leave(ts)
		t := s.State().copyAt(name, ts)
		if t == nil || len(t.pendingBuilds) > 0 || ts < t.derivedFrom() {
			return fault.New(fault.Unavailable, "no digest of predicate %s at %d: an index is not complete on this replica", name, ts)
		}
		opts := posting.ExportOptions{Incarnation: t.incarnation(), Floor: ts, DerivedFloor: ts, MaxTs: ts}
		return s.store.Export(ctx, opts, skipUndefined(t.def, func(op storage.Op) error {
			op.Ts = 0 // replicas roll up at different times, so the timestamps of their versions differ
			d.Add(op)
			return nil
		}))
	})
	return d, err
}

// exportTablet visits a part of a moving tablet. The versions that it needs are kept until the move ends, see retainFrom. An error of class
// fault.Conflict means that this move cannot succeed, because this replica does not have the tablet as of the move's base.
func (s *Shard) exportTablet(ctx context.Context, part CopyRange, visit func(storage.Op) error) error {
	return s.withEngine(ctx, func(ctx context.Context) error {
		if err := s.WaitTimestamp(ctx, part.Upto); err != nil {
			return err
		}
		opts, def, err := s.State().exportOf(part)
		if err != nil {
			return err
		}
		if opts.Floor < s.horizon.discardedBelow() {
			return fault.New(fault.Conflict, "the history of predicate %s since the move's base was discarded", part.Predicate)
		}
		if err := s.store.Export(ctx, opts, skipUndefined(def, visit)); err != nil {
			return err
		}
		_, _, err = s.State().exportOf(part) // the move must not have ended in the meantime
		return err
	})
}

// skipUndefined returns a function that calls visit, except for derived keys that p does not define. Such keys remain after an
// index is removed from the schema, but only on the replicas that had built it.
func skipUndefined(p *schema.Predicate, visit func(storage.Op) error) func(storage.Op) error {
	return func(op storage.Op) error {
		k, err := keys.Parse(op.Key)
		if err == nil && k.Kind == keys.KindPart {
			k, err = keys.Parse(k.Parent)
		}
		if err != nil {
			return err
		}
		has := true
		switch k.Kind {
		case keys.KindReverse:
			has = p.Reverse
		case keys.KindIndex:
			has = slices.ContainsFunc(p.Index, func(t tok.Tokenizer) bool { return t.ID() == k.Tokenizer })
		case keys.KindCount:
			has = p.Count
		case keys.KindReverseCount:
			has = p.Count && p.Reverse
		}
		if !has {
			return nil
		}
		return visit(op)
	}
}

// exportOf returns the options to export a part of a moving tablet, and the definition of the copy.
func (st *State) exportOf(part CopyRange) (posting.ExportOptions, *schema.Predicate, error) {
	opts := posting.ExportOptions{Since: part.Since, MaxTs: part.Upto, From: part.From}
	if in := st.incoming[part.Predicate]; in != nil && in.copyID == part.Copy && !part.IsJoinSource {
		opts.Incarnation, opts.Floor, opts.DerivedFloor = in.incarnation(), in.base, in.base
		return opts, copyDefinition(st.tablet(in.tablet)), nil
	}
	t := st.leaving(part)
	if t == nil {
		return opts, nil, errMoveOver
	}
	m := t.source.Tablet.Move
	base := graph.Timestamp(m.Base)
	if err := t.checkExportable(base); err != nil {
		return opts, nil, err
	}
	opts.Incarnation, opts.Floor, opts.DerivedFloor = t.incarnation(), base, base
	switch {
	case m.JoinAt != 0:
		upper := st.tablets[partAt(t, m.JoinAt)]
		if upper == nil || upper.source.Tablet.Move.GetId() != m.Id {
			return opts, nil, errMoveOver
		}
		opts.Upper = upper.incarnation()
		return opts, copyDefinition(t), upper.checkExportable(base)
	case m.SplitAt == 0:
	case part.Copy == m.Id:
		opts.Nodes = &posting.NodeRange{Last: graph.UID(m.SplitAt) - 1}
	default:
		opts.Nodes = &posting.NodeRange{First: graph.UID(m.SplitAt), Last: math.MaxUint64}
	}
	return opts, copyDefinition(t), nil
}

// checkExportable returns an error unless this replica has all derived keys of the tablet as of the base of a move.
func (t *tablet) checkExportable(base graph.Timestamp) error {
	switch {
	case len(t.pendingBuilds) > 0:
		return fault.New(fault.Unavailable, "this replica is still building an index of predicate %s", t.def.Name)
	case t.builtTs > base:
		return fault.New(fault.Conflict, "predicate %s got an index after the move's base", t.def.Name)
	}
	return nil
}

// leaving returns the tablet of this group that a move copies to another group as part.Copy, or nil if there is none.
func (st *State) leaving(part CopyRange) *tablet {
	if t := st.tablets[part.Predicate]; t != nil && t.source.Tablet.Move.GetId() == part.Copy && part.Copy != 0 {
		return t
	}
	for _, t := range st.tablets {
		if m := t.source.Tablet.Move; m.GetSplitAt() != 0 && m.Id+1 == part.Copy && upperPart(t) == part.Predicate {
			return t
		}
	}
	return nil
}

// copyDefinition returns the definition of the copies of a moving tablet. A split or a join changes the number of incoming edges that a
// part knows. If the tablet has reverse edges, its copies therefore begin without counts.
func copyDefinition(t *tablet) *schema.Predicate {
	if m := t.source.Tablet.Move; m.GetSplitAt() == 0 && m.GetJoinAt() == 0 || !t.def.Count {
		return t.def
	}
	def := *t.def
	def.Count = !def.Reverse
	return &def
}

// ProposeChunk replicates a received chunk. An error of class fault.Aborted means that the chunk does not follow the previous
// one, or that the move has ended.
func (s *Writer) ProposeChunk(ctx context.Context, chunk *pb.TabletChunk) error {
	if err := s.CheckFreeSpace(int64(len(chunk.Changes))); err != nil {
		return err
	}
	pacer := s.pacerOf(graph.Timestamp(chunk.Since))
	if _, err := s.propose(ctx, &pb.GroupEntry{Chunk: chunk}); err != nil {
		return err
	}
	return pacer.pause(ctx, nil)
}

var errChunkGap = fault.New(fault.Aborted, "tablet chunk does not follow the previous one")

// isNext reports whether a chunk begins where the previous one ended.
func (in *incoming) isNext(p *pb.TabletChunk) bool {
	if graph.Timestamp(p.Since) != in.complete || !bytes.Equal(p.From, in.next) {
		return false
	}
	return len(in.next) == 0 || graph.Timestamp(p.Upto) == in.roundEnd
}

// applyChunk stores a chunk of a tablet that is moving to this group.
func (b *applyBatch) applyChunk(chunk *pb.TabletChunk) (any, error) {
	name := nameOf(chunk.Namespace, chunk.Predicate)
	cur := b.next.incoming[name]
	switch {
	case cur == nil || cur.copyID != chunk.Move:
		return errMoveOver, nil
	case !cur.isNext(chunk), graph.Timestamp(chunk.Upto) > b.next.watermark: // nothing above the watermark is ever stored
		return errChunkGap, nil
	}
	batch := &storage.Batch{UseReserve: true, Ops: make([]storage.Op, 0, min(int(chunk.Count), len(chunk.Changes)))}
	err := eachChange(chunk.Changes, chunk.Count, func(op storage.Op) error {
		op.Key = bytes.Clone(op.Key)
		keys.SetIncarnation(op.Key, cur.incarnation())
		batch.Ops = append(batch.Ops, op)
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("chunk of moving predicate %s: %w", name, err)
	}
	if err := b.retryWhileFull(func(ctx context.Context) error { return b.s.engine.Write(ctx, batch) }); err != nil {
		return nil, err
	}
	next := *cur
	if len(chunk.Next) == 0 {
		next.complete, next.roundEnd, next.next = graph.Timestamp(chunk.Upto), 0, nil
	} else {
		next.roundEnd, next.next = graph.Timestamp(chunk.Upto), chunk.Next
	}
	b.setIncoming(name, &next)
	return nil, nil
}

func (b *applyBatch) setIncoming(name graph.Predicate, in *incoming) {
	b.next.incoming = maps.Clone(b.next.incoming)
	if in == nil {
		delete(b.next.incoming, name)
		return
	}
	b.next.incoming[name] = in
}

// updateIncoming records that a move of t to this group begins or ends. At the end, this group serves the received copies or
// retires them.
func (b *applyBatch) updateIncoming(t *tablet) {
	tb := t.source.Tablet
	here := graph.GroupID(tb.Move.GetTo()) == b.s.cfg.Group && !placement.IsAbsorbed(tb)
	b.endIncoming(func(in *incoming) bool {
		isMoving := here && (in.copyID == tb.Move.Id || in.copyID == tb.Move.Id+1)
		return in.tablet == t.def.Name && !isMoving || in.incarnation() == t.incarnation()
	}, t.incarnation(), t.source.Ts)
	if !here || b.next.incoming[t.def.Name] != nil {
		return
	}
	base := graph.Timestamp(tb.Move.Base)
	b.setIncoming(t.def.Name, &incoming{name: t.def.Name, tablet: t.def.Name, copyID: tb.Move.Id, base: base})
	if tb.Move.SplitAt != 0 {
		name := upperPart(t)
		b.setIncoming(name, &incoming{name: name, tablet: t.def.Name, copyID: tb.Move.Id + 1, base: base})
	}
}

// endIncoming ends the moves of the selected copies. From now on, this group serves the copy with the incarnation served. It
// retires the others.
func (b *applyBatch) endIncoming(selected func(*incoming) bool, served graph.Incarnation, ts uint64) {
	for _, name := range slices.SortedFunc(maps.Keys(b.next.incoming), graph.Predicate.Compare) {
		in := b.next.incoming[name]
		if !selected(in) {
			continue
		}
		b.setIncoming(name, nil)
		if in.incarnation() == served {
			b.s.store.EvictCopy(served) // the chunks were written directly to the engine, so the store's cache is outdated
			continue
		}
		b.retire(&pb.TabletDrop{Namespace: uint64(name.Namespace), Predicate: name.Name, Incarnation: in.copyID, Ts: ts})
	}
}

// retainMovedAway stops serving this group's copy, because another group serves t now. Readers below the cutover still use the
// copy.
func (b *applyBatch) retainMovedAway(t *tablet) {
	old := b.next.tablets[t.def.Name]
	if old == nil {
		return
	}
	b.copyTablets()
	b.next.removeTablet(t.def.Name)
	if ts := cutoverOf(t.source.Tablet, old); ts != 0 {
		b.keepMovedCopy(old, ts)
		return
	}
	b.retire(&pb.TabletDrop{
		Namespace: t.source.Tablet.Namespace, Predicate: t.source.Tablet.Predicate, Incarnation: uint64(old.incarnation()), Ts: t.source.Ts,
	})
}

// releaseMovedCopies retires the moved copies that no reader can request: their snapshots are below the horizon. The horizon
// must be in the replica's durable record, so that it also applies after a restart.
func (s *Shard) releaseMovedCopies() error {
	left := s.State().movedAway
	if len(left) == 0 {
		return nil
	}
	floor := graph.Timestamp(s.record.horizon.Load())
	allowed := s.horizon.oldestReadable()
	if slices.ContainsFunc(left, func(f *movedCopy) bool { return f.cutoverTs <= allowed && f.cutoverTs > floor }) {
		c, err := s.checkpoint()
		if err != nil {
			return err
		}
		floor = c.horizon
	}
	floor = s.horizon.active(floor)
	s.log.mu.Lock()
	defer s.log.mu.Unlock()
	next := *s.State()
	var out []*movedCopy
	next.movedAway = slices.DeleteFunc(slices.Clone(next.movedAway), func(f *movedCopy) bool {
		if f.cutoverTs > floor {
			return false
		}
		out = append(out, f)
		return true
	})
	if len(out) == 0 {
		return nil
	}
	next.refresh()
	s.state.publish(&next)
	for _, f := range out {
		s.store.RetireCopy(f.incarnation())
		tb := f.source.Tablet
		s.captures.retire(&pb.TabletDrop{
			Namespace: tb.Namespace, Predicate: tb.Predicate, Incarnation: tb.Incarnation, Ts: uint64(f.cutoverTs),
		})
	}
	return nil
}
