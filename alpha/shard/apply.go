package shard

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/posting"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
	"dragg/schema"
	"dragg/storage"
)

var _ fsm.Machine = (*Shard)(nil)

// Errors that Apply returns as the result of a log entry. Every replica returns the same error for an entry.
var (
	errStaleEpoch = fault.New(fault.Aborted, "the schema or the group of a predicate has changed since the transaction wrote to it. "+
		"Please retry")
	errEnded = fault.New(fault.Aborted, "the transaction has ended already. Please retry with a new one")
)

// Apply implements fsm.Machine.
func (s *Shard) Apply(cmds []fsm.Command) ([]any, error) {
	s.log.mu.Lock()
	defer s.log.mu.Unlock()
	b := &applyBatch{
		s: s, commits: s.store.NewCommitter(), next: *s.State(), predicates: map[graph.Predicate]bool{},
		types: map[graph.Predicate]*schema.Type{},
	}
	results := make([]any, len(cmds))
	for i, c := range cmds {
		var e pb.GroupEntry
		if err := proto.Unmarshal(c.Data, &e); err != nil {
			return nil, fmt.Errorf("entry %d of the group's log cannot be decoded: %w", c.Index, err)
		}
		if err := fsm.CheckFormat(&e); err != nil {
			return nil, fmt.Errorf("entry %d of the group's log cannot be applied: %w", c.Index, err)
		}
		var err error
		switch {
		case e.Prewrite != nil:
			results[i], err = b.prewrite(e.Prewrite)
		case e.Stream != nil:
			results[i], err = b.applyEvents(e.Stream)
		case e.CloseTxn != 0:
			results[i] = b.closeTxn(graph.Timestamp(e.CloseTxn))
		case e.Chunk != nil:
			results[i], err = b.applyChunk(e.Chunk)
		}
		if err != nil {
			return nil, err
		}
	}
	if err := b.flush(); err != nil {
		return nil, err
	}
	b.queueRetired()
	s.log.applied = cmds[len(cmds)-1].Index
	b.updateSchema()
	if b.tabletsCopied || b.remoteCopied {
		b.next.refresh()
	}
	s.state.publish(&b.next)
	if b.wakeWorkers {
		s.wake()
	}
	return results, nil
}

// applyBatch applies one batch of log entries. It runs under logState.mu.
type applyBatch struct {
	s             *Shard
	commits       *posting.Committer
	next          State
	tabletsCopied bool                             // the tablet maps of next were copied, so this batch may change them
	remoteCopied  bool                             // next.remote was copied, so this batch may change it
	predicates    map[graph.Predicate]bool         // predicates whose definition may have changed
	types         map[graph.Predicate]*schema.Type // changed types; nil if the type was dropped
	retired       []*pb.TabletDrop
	wakeWorkers   bool // there is new work for the background goroutines
}

// prewrite adds changes to the pending changes of a transaction.
func (b *applyBatch) prewrite(p *pb.Prewrite) (any, error) {
	s, startTs := b.s, graph.Timestamp(p.StartTs)
	old := s.pending.get(startTs)
	if old != nil && old.closed || s.log.ended.has(startTs) {
		return errEnded, nil
	}
	if !b.next.epochsCurrent(p.Epochs) {
		return errStaleEpoch, nil
	}
	changes, err := posting.DecodePending(p.Pending)
	if err != nil {
		return nil, fmt.Errorf("prewrite of transaction %d: %w", startTs, err)
	}
	if old == nil {
		old = &txn{}
	}
	merged, err := old.pending.Merge(changes)
	if err != nil {
		return nil, fmt.Errorf("prewrite of transaction %d: %w", startTs, err)
	}
	next := &txn{pending: merged, epochs: p.Epochs, keys: p.Keys, groups: union(old.groups, p.Groups), closed: p.Final}
	next.prewrites = old.prewrites + 1
	if len(old.keys)+len(old.epochs) > 0 {
		next.epochs, next.keys = union(old.epochs, p.Epochs), slices.Concat(old.keys, p.Keys)
	}
	s.pending.set(startTs, next)
	for _, e := range p.Epochs {
		b.next.byEpoch[e].usage.writes.Add(1)
	}
	return next.writeSet(), nil
}

// closeTxn refuses further prewrites of a transaction. It returns the transaction's write set in this group, or nil if nothing
// is pending.
func (b *applyBatch) closeTxn(startTs graph.Timestamp) any {
	s := b.s
	t := s.pending.get(startTs)
	if t == nil {
		s.log.ended.add(startTs)
		return nil
	}
	next := *t
	next.closed = true
	s.pending.set(startTs, &next)
	return next.writeSet()
}

// union returns a, followed by the elements of b that a lacks. If a and b contain two epochs of one tablet, both remain, so
// that Zero rejects the transaction.
func union[T comparable](a, b []T) []T {
	out := a[:len(a):len(a)]
	for _, e := range b {
		if !slices.Contains(out, e) {
			out = append(out, e)
		}
	}
	return out
}

// applyEvents applies events of Zero's event stream. It skips events that were applied before. If an event is missing, the
// result is an error.
func (b *applyBatch) applyEvents(batch *pb.StreamBatch) (any, error) {
	for _, e := range batch.Events {
		switch {
		case e.Seq <= b.next.seq:
			continue
		case e.Seq != b.next.seq+1:
			return fault.New(fault.Internal, "gap in Zero's event stream: event %d follows event %d", e.Seq, b.next.seq), nil
		}
		if err := b.applyEvent(e); err != nil {
			return nil, fmt.Errorf("event %d of Zero's stream: %w", e.Seq, err)
		}
		b.next.seq = e.Seq
	}
	b.next.watermark = max(b.next.watermark, graph.Timestamp(batch.Watermark))
	b.next.firstUnleasedUID = max(b.next.firstUnleasedUID, graph.UID(batch.MaxUid))
	b.next.minUID = max(b.next.minUID, graph.UID(batch.MinUid))
	b.next.minFollowerTs = graph.Timestamp(batch.Followed)
	b.s.log.ended.setMinStart(graph.Timestamp(batch.MinStart))
	return nil, nil
}

func (b *applyBatch) applyEvent(e *pb.Event) error {
	switch {
	case e.Decision != nil:
		return b.applyDecision(graph.Timestamp(e.Decision.StartTs), graph.Timestamp(e.Decision.CommitTs))
	case e.TabletSet != nil:
		return b.setTablet(e.TabletSet)
	case e.TabletDrop != nil:
		b.dropTablet(e.TabletDrop)
	case e.TypeChange != nil:
		return b.changeType(e.TypeChange, e.Ts)
	case e.Member != nil:
		b.next.members = b.next.withMember(e.Member, false)
		b.next.schemaSince = max(b.next.schemaSince, graph.Timestamp(e.Ts))
	case e.RemovedMember != nil:
		b.next.members = b.next.withMember(e.RemovedMember, true)
	case e.Access != nil:
		if c := ruleChange(e.Ts, b.next.access, e.Access); c != nil {
			b.recordSchemaChange(c)
		}
		b.next.access = e.Access
	case e.Site != nil:
		b.next.site = e.Site
	}
	return nil
}

// applyDecision commits or aborts a transaction. It stores nothing if no changes are pending: the transaction has ended earlier,
// or did not write to this group.
func (b *applyBatch) applyDecision(startTs, commitTs graph.Timestamp) error {
	s := b.s
	t := s.pending.get(startTs)
	s.pending.set(startTs, nil)
	s.log.ended.add(startTs)
	if t == nil || commitTs == 0 {
		return nil
	}
	s.claims.release(startTs)
	// Commits arrive in timestamp order, so every decision up to this commit is applied.
	b.next.watermark = max(b.next.watermark, commitTs)
	if err := b.commits.Commit(commitTs, t.pending, b.definition); err != nil || b.commits.Bytes() < b.s.cfg.Sizes.BatchBytes {
		return err
	}
	return b.flush()
}

// definition returns the definition of the predicate whose copy is inc, or nil if the copy no longer exists. Its field Building
// names the derived keys that are incomplete on this replica, so that no counts are derived from them.
func (b *applyBatch) definition(inc graph.Incarnation) *schema.Predicate {
	if t := b.next.byIncarnation[inc]; t != nil {
		return t.localDef
	}
	return nil
}

func (b *applyBatch) setTablet(set *pb.TabletSet) error {
	t, err := newTablet(set)
	if err != nil {
		return err
	}
	if retyped := t.retypedTs(b.next.tablet(t.def.Name)); retyped != set.Retyped {
		set = proto.CloneOf(set)
		set.Retyped = retyped
		t.source = set
	}
	b.recordPredicate(t)
	b.updateIncoming(t)
	b.removeJoinedParts(t)
	if graph.GroupID(set.Tablet.Group) != b.s.cfg.Group {
		b.retainMovedAway(t)
		b.setRemote(t)
		return nil
	}
	b.removeRemote(t.def.Name)
	b.copyTablets()
	old := b.next.tablets[t.def.Name]
	if since := t.derivedSince(old); since != set.DerivedSince {
		set = proto.CloneOf(set)
		set.DerivedSince = since
		t.source = set
	}
	switch {
	case old == nil || old.incarnation() == t.incarnation():
	case cutoverOf(set.Tablet, old) != 0: // a join has replaced the copy
		b.keepMovedCopy(old, cutoverOf(set.Tablet, old))
	default:
		b.dropCopy(old, &pb.TabletDrop{
			Namespace: set.Tablet.Namespace, Predicate: set.Tablet.Predicate, Incarnation: uint64(old.incarnation()), Ts: set.Ts,
		})
	}
	if t.def.Count && old != nil && !old.def.Count { // the first changes of the counts need the lists as of this moment
		if err := b.flush(); err != nil {
			return err
		}
	}
	t.inheritBuilds(old)
	b.next.setTablet(t)
	b.predicates[t.def.Name] = true
	b.wakeWorkers = b.wakeWorkers || len(t.pendingBuilds) > 0
	return nil
}

// setRemote sets a tablet that another group serves.
func (b *applyBatch) setRemote(t *tablet) {
	b.copyRemote()
	b.next.remote[t.def.Name] = t
	b.predicates[t.def.Name] = true
}

func (b *applyBatch) removeRemote(name graph.Predicate) {
	if b.next.remote[name] != nil {
		b.copyRemote()
		delete(b.next.remote, name)
	}
}

func newTablet(set *pb.TabletSet) (*tablet, error) {
	def, err := schema.DecodePredicate(set.Tablet.Schema)
	if err != nil {
		return nil, fmt.Errorf("schema of predicate %s: %w", set.Tablet.Predicate, err)
	}
	return &tablet{source: set, def: def, usage: &usage{}}, nil
}

// retypedTs returns the value of pb.TabletSet.Retyped. old is the previous version of the tablet, or nil.
func (t *tablet) retypedTs(old *tablet) uint64 {
	switch {
	case old == nil:
		return 0
	case old.def.Type != t.def.Type || old.def.List != t.def.List:
		return t.source.Ts
	}
	return old.source.Retyped
}

// derivedSince returns the timestamp from which the tablet's derived keys (indexes, reverse edges and counts) are complete
// according to Zero. old is the previous version of the tablet, or nil.
func (t *tablet) derivedSince(old *tablet) uint64 {
	switch {
	case old == nil || old.incarnation() != t.incarnation():
		return 0
	case len(t.def.Building) < len(old.def.Building): // an index build, or one stage of it, is now complete
		return max(old.source.Ts, old.source.DerivedSince)
	}
	return old.source.DerivedSince
}

func (b *applyBatch) dropTablet(d *pb.TabletDrop) {
	name := nameOf(d.Namespace, d.Predicate)
	if r := b.next.remote[name]; r != nil && r.incarnation() == graph.Incarnation(d.Incarnation) {
		b.endIncoming(func(in *incoming) bool { return in.tablet == name }, 0, d.Ts)
		b.removeRemote(name)
		b.recordSchemaChange(&pb.SchemaChange{Ts: d.Ts, Namespace: d.Namespace, Predicate: d.Predicate})
		b.predicates[name] = true
		return
	}
	t := b.next.tablets[name]
	if t == nil || t.incarnation() != graph.Incarnation(d.Incarnation) {
		return
	}
	b.copyTablets()
	b.next.removeTablet(name)
	b.recordSchemaChange(&pb.SchemaChange{Ts: d.Ts, Namespace: d.Namespace, Predicate: d.Predicate})
	b.predicates[name] = true
	b.dropCopy(t, d)
}

// dropCopy retires the copy of a dropped predicate. The copy is retired later if Config.History or a named follower keeps its
// history.
func (b *applyBatch) dropCopy(t *tablet, d *pb.TabletDrop) {
	if b.s.cfg.History == 0 && b.next.minFollowerTs == 0 {
		b.retire(d)
		return
	}
	b.keepMovedCopy(t, graph.Timestamp(d.Ts))
}

// keepMovedCopy keeps a copy for the readers below cutoverTs.
func (b *applyBatch) keepMovedCopy(t *tablet, cutoverTs graph.Timestamp) {
	b.next.movedAway = append(slices.Clone(b.next.movedAway), &movedCopy{t, cutoverTs})
	b.wakeWorkers = true
}

// retire schedules the deletion of a copy. The deletion begins after this batch, because commits of the batch may still write to
// the copy.
func (b *applyBatch) retire(d *pb.TabletDrop) { b.retired = append(b.retired, d) }

// queueRetired passes the copies that retire has recorded to the janitor, which deletes their data. Call it after all writes of
// the batch.
func (b *applyBatch) queueRetired() {
	if len(b.retired) == 0 {
		return
	}
	for _, d := range b.retired {
		b.s.store.RetireCopy(graph.Incarnation(d.Incarnation))
	}
	b.s.captures.retire(b.retired...)
	b.wakeWorkers = true
}

func (b *applyBatch) changeType(c *pb.TypeChange, ts uint64) error {
	if len(c.Definition) == 0 {
		b.recordSchemaChange(&pb.SchemaChange{Ts: ts, Namespace: c.Namespace, Type: c.Name})
		delete(b.s.log.types, nameOf(c.Namespace, c.Name))
		b.types[nameOf(c.Namespace, c.Name)] = nil
		return nil
	}
	t, err := schema.DecodeType(c.Definition)
	if err != nil {
		return fmt.Errorf("type %s: %w", c.Name, err)
	}
	t.Namespace = graph.Namespace(c.Namespace)
	b.recordSchemaChange(&pb.SchemaChange{Ts: ts, Namespace: c.Namespace, Type: c.Name, Definition: string(t.AppendText(nil))})
	b.s.log.types[nameOf(c.Namespace, c.Name)] = c
	b.types[nameOf(c.Namespace, c.Name)] = t
	return nil
}

// copyTablets copies the tablet maps of next before their first change in this batch, because readers use the old maps.
func (b *applyBatch) copyTablets() {
	if !b.tabletsCopied {
		b.next.copyTablets()
		b.tabletsCopied = true
	}
}

// copyRemote is like copyTablets for the tablets of other groups.
func (b *applyBatch) copyRemote() {
	if !b.remoteCopied {
		b.next.remote, b.remoteCopied = maps.Clone(b.next.remote), true
	}
}

// updateSchema applies the changes of the batch to the schema. It copies the schema once per batch. One copy per predicate would be
// slow, because a batch can contain thousands of predicates.
func (b *applyBatch) updateSchema() {
	var u schema.Update
	for name := range b.predicates {
		if t := b.next.tablet(name); t != nil {
			u.Predicates = append(u.Predicates, t.def)
		} else {
			u.DropPredicates = append(u.DropPredicates, name)
		}
	}
	for name, t := range b.types {
		if t != nil {
			u.Types = append(u.Types, t)
		} else {
			u.DropTypes = append(u.DropTypes, name)
		}
	}
	b.next.schema = b.next.schema.With(u)
}

// diskFullRetryInterval is the delay between attempts to write to a full disk.
const diskFullRetryInterval = time.Second

// errStopped is returned if the process stops while Apply waits for free disk space. The entries remain in the log.
var errStopped = errors.New("stopped while the disk was full")

// flush writes the changes of the committed transactions to the store.
func (b *applyBatch) flush() error {
	return b.retryWhileFull(func(ctx context.Context) error { return b.commits.Flush(ctx) })
}

// retryWhileFull repeats a write of replicated data while the disk is full. This delays Apply, but nothing is lost and reads
// continue.
func (b *applyBatch) retryWhileFull(store func(context.Context) error) error {
	for logged := false; ; logged = true {
		err := store(context.Background())
		if !errors.Is(err, storage.ErrFull) {
			return err
		}
		if !logged {
			b.s.lg.Error("disk full, commits wait for free space", "err", err)
		}
		select {
		case <-time.After(diskFullRetryInterval):
		case <-b.s.stopped:
			return errors.Join(errStopped, err)
		}
	}
}
