package shard

import (
	"context"
	"slices"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/schema"
)

// TabletCopy is a tablet copy that this replica serves.
type TabletCopy struct {
	Incarnation graph.Incarnation
	Predicate   *schema.Predicate // definition, whose field Building also contains the builds that are pending on this replica
}

// Copy returns the definition of a predicate that the group serves, and the incarnation of its copy.
func (st *State) Copy(p graph.Predicate) (*schema.Predicate, graph.Incarnation, error) {
	t := st.tablets[p]
	if t == nil {
		return nil, 0, fault.New(fault.Unavailable, "the group does not serve predicate %s", p)
	}
	return t.def, t.incarnation(), nil
}

// Copies returns the tablet copies that this replica serves, ordered by incarnation. It is for tools that check them.
func (st *State) Copies() []TabletCopy {
	out := make([]TabletCopy, 0, len(st.tablets))
	for _, t := range st.tablets {
		out = append(out, TabletCopy{t.incarnation(), t.localDef})
	}
	slices.SortFunc(out, func(a, b TabletCopy) int {
		if a.Incarnation < b.Incarnation {
			return -1
		}
		return 1
	})
	return out
}

// RetiredCopies returns the retired copies whose data is not deleted yet.
func (s *Shard) RetiredCopies() []graph.Incarnation {
	retired := s.captures.retiredCopies()
	out := make([]graph.Incarnation, len(retired))
	for i, d := range retired {
		out[i] = graph.Incarnation(d.Incarnation)
	}
	return out
}

// MovingCopies returns the copies that are moving to this group, and the moved copies that old snapshots may still read.
func (st *State) MovingCopies() (incoming, moved []graph.Incarnation) {
	for _, in := range st.incoming {
		incoming = append(incoming, in.incarnation())
	}
	for _, f := range st.movedAway {
		moved = append(moved, f.incarnation())
	}
	slices.Sort(incoming)
	return incoming, moved
}

// UndecidedTxns returns the start timestamps of the transactions with pending changes, oldest first. ended contains the pending
// transactions that this replica also records as ended. It is empty unless the state is inconsistent.
func (s *Shard) UndecidedTxns() (pending, ended []graph.Timestamp) {
	s.log.mu.Lock()
	defer s.log.mu.Unlock()
	for _, t := range s.pending.list() {
		pending = append(pending, t.startTs)
		if s.log.ended.starts.Contains(uint64(t.startTs)) {
			ended = append(ended, t.startTs)
		}
	}
	return pending, ended
}

// KnowsTxn reports whether this replica has pending changes of a transaction, or records it as ended.
func (s *Shard) KnowsTxn(startTs graph.Timestamp) bool {
	s.log.mu.Lock()
	defer s.log.mu.Unlock()
	return s.pending.get(startTs) != nil || s.log.ended.has(startTs)
}

// TabletLoad is the size and the load of a tablet on this replica.
type TabletLoad struct {
	Predicate     graph.Predicate
	Incarnation   graph.Incarnation
	Bytes         int64  // estimated size on disk
	Reads, Writes uint64 // tasks executed and prewrites applied since the replica started
}

// TabletLoads returns the load of every tablet that this replica serves, in no particular order.
func (s *Shard) TabletLoads() []TabletLoad {
	v := s.State()
	out := make([]TabletLoad, 0, len(v.tablets))
	for _, t := range v.tablets {
		bytes := s.store.DiskBytes(t.incarnation())
		out = append(out, TabletLoad{t.def.Name, t.incarnation(), bytes, t.usage.reads.Load(), t.usage.writes.Load()})
	}
	return out
}

// Middle returns the graph node in the middle of a tablet copy; see posting.Store.Middle.
func (s *Shard) Middle(ctx context.Context, inc graph.Incarnation) (node graph.UID, err error) {
	err = s.withEngine(ctx, func(ctx context.Context) error {
		node, err = s.store.Middle(ctx, inc)
		return err
	})
	return node, err
}
