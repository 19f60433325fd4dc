package shard

import (
	"fmt"

	"dragg/graph"
	"dragg/posting"
	"dragg/protos/pb"
	"dragg/schema"
)

// restoredState is a replica's state, decoded from its record.
type restoredState struct {
	meta    *pb.ShardMeta
	state   *State
	types   map[graph.Predicate]*pb.TypeChange
	pending map[graph.Timestamp]*txn
	ended   endedTxns
}

// decodeState decodes a record. It has no side effects.
func decodeState(meta *pb.ShardMeta, group graph.GroupID) (*restoredState, error) {
	l := &restoredState{
		meta: meta, types: map[graph.Predicate]*pb.TypeChange{}, pending: map[graph.Timestamp]*txn{}, ended: newEndedTxns(),
		state: &State{
			tablets: map[graph.Predicate]*tablet{}, byEpoch: map[uint64]*tablet{}, byIncarnation: map[graph.Incarnation]*tablet{},
			remote:    map[graph.Predicate]*tablet{},
			watermark: graph.Timestamp(meta.Watermark), firstUnleasedUID: graph.UID(meta.MaxUid), seq: meta.Seq,
			members: meta.Members, access: meta.Access, site: meta.Site, schemaChanges: meta.SchemaChanges,
			schemaSince:   graph.Timestamp(meta.SchemaSince),
			minFollowerTs: graph.Timestamp(meta.Followed), minUID: graph.UID(meta.MinUid), incoming: map[graph.Predicate]*incoming{},
		},
	}
	local := map[uint64]*pb.LocalBuild{}
	for _, b := range meta.Builds {
		local[b.Incarnation] = b
	}
	var update schema.Update
	for _, set := range meta.Tablets {
		t, err := newTablet(set)
		if err != nil {
			return nil, err
		}
		update.Predicates = append(update.Predicates, t.def)
		if graph.GroupID(set.Tablet.Group) != group {
			l.state.remote[t.def.Name] = t
			continue
		}
		if meta.Version == 1 { // version 1 is from groups with one replica: builds in progress according to Zero are not complete here
			t.builtTs = graph.Timestamp(set.DerivedSince)
			t.inheritBuilds(nil)
		} else {
			t.loadLocal(local[set.Tablet.Incarnation])
		}
		l.state.setTablet(t)
	}
	if err := l.loadMoves(meta, local); err != nil {
		return nil, err
	}
	for _, c := range meta.Types {
		t, err := schema.DecodeType(c.Definition)
		if err != nil {
			return nil, fmt.Errorf("type %s: %w", c.Name, err)
		}
		t.Namespace = graph.Namespace(c.Namespace)
		l.types[nameOf(c.Namespace, c.Name)] = c
		update.Types = append(update.Types, t)
	}
	for _, p := range meta.Pending {
		changes, err := posting.DecodePending(p.Pending)
		if err != nil {
			return nil, fmt.Errorf("pending transaction %d: %w", p.StartTs, err)
		}
		t := &txn{pending: changes, epochs: p.Epochs, keys: p.Keys, groups: p.Groups, closed: p.Final, prewrites: 1}
		l.pending[graph.Timestamp(p.StartTs)] = t
	}
	if err := l.loadEnded(meta); err != nil {
		return nil, err
	}
	l.state.schema = l.state.schema.With(update)
	l.state.refresh()
	return l, nil
}

// loadEnded restores the set of ended transactions.
func (l *restoredState) loadEnded(meta *pb.ShardMeta) error {
	l.ended.minStart = graph.Timestamp(meta.MinStart)
	for _, start := range meta.Ended {
		l.ended.add(graph.Timestamp(start))
	}
	if len(meta.EndedStarts) == 0 {
		return nil
	}
	if err := l.ended.starts.UnmarshalBinary(meta.EndedStarts); err != nil {
		return fmt.Errorf("ended transactions: %w", err)
	}
	return nil
}

// loadMoves restores the incomplete copies of tablets that move to this group, and the old copies of tablets that have moved away.
func (l *restoredState) loadMoves(meta *pb.ShardMeta, local map[uint64]*pb.LocalBuild) error {
	for _, in := range meta.Incoming {
		name := nameOf(in.Namespace, in.Predicate)
		t, id := l.state.moving(name)
		if t == nil {
			return fmt.Errorf("predicate %s has a partial copy but no move in progress", name)
		}
		l.state.incoming[name] = &incoming{
			name: name, tablet: t.def.Name, copyID: id, base: graph.Timestamp(t.source.Tablet.Move.Base),
			complete: graph.Timestamp(in.CompleteTs), roundEnd: graph.Timestamp(in.RoundTs), next: in.Next,
		}
	}
	for _, set := range meta.MovedCopies {
		t, err := newTablet(set)
		if err != nil {
			return err
		}
		t.loadLocal(local[set.Tablet.Incarnation])
		l.state.movedAway = append(l.state.movedAway, &movedCopy{t, graph.Timestamp(set.Ts)})
	}
	return nil
}

// setState replaces the replica's state by l, whose record is in the given slot. The caller holds recorder.mu and logState.mu, or has the
// only reference to s.
func (s *Shard) setState(l *restoredState, slot int) {
	for _, d := range l.meta.Retired {
		s.store.RetireCopy(graph.Incarnation(d.Incarnation))
	}
	s.log.applied, s.log.types, s.log.ended = l.meta.Applied, l.types, l.ended
	s.pending.reset(l.pending)
	s.record.reset(l.meta, slot)
	s.captures.reset(l.meta.Retired)
	s.store.SetDiscardTs(s.horizon.reset(graph.Timestamp(l.meta.Horizon))) // the versions below it may be missing
	s.state.publish(l.state)
}
