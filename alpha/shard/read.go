package shard

import (
	"context"
	"errors"

	"dragg/alpha/lookup"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/posting"
	"dragg/posting/record"
	"dragg/query/task"
	"dragg/schema"
	"dragg/storage"
)

// Reader runs tasks on the group's tablets. It first waits until this replica has applied every commit that the snapshot may
// contain.
type Reader struct {
	s             *Shard
	maxCommitTs   graph.Timestamp
	readOwnWrites bool
	memory        *lookup.Scratch
}

var _ task.Runner = Reader{}

// Reader returns a runner for a snapshot that may contain commits up to maxCommitTs. If readOwnWrites is set, it also contains the
// pending changes of the transaction that started at the timestamp of the snapshot. The parameter memory holds the results of the
// runner, which are valid until memory is reset. Calls of Run must not overlap.
func (s *Shard) Reader(maxCommitTs graph.Timestamp, readOwnWrites bool, memory *lookup.Scratch) Reader {
	return Reader{s: s, maxCommitTs: maxCommitTs, readOwnWrites: readOwnWrites, memory: memory}
}

// Run implements task.Runner.
func (r Reader) Run(ctx context.Context, readTs graph.Timestamp, batch []task.Task) ([]task.Result, error) {
	s := r.s
	if err := s.gate.enter(); err != nil {
		return nil, err
	}
	defer s.gate.leave()
	s.AddReader()
	if err := s.WaitTimestamp(ctx, r.maxCommitTs); err != nil {
		return nil, err
	}
	if err := s.horizon.enter(readTs); err != nil {
		return nil, err
	}
	defer s.horizon.leave(readTs)
	s.clients.begun.Add(1)
	defer s.clients.ended.Add(1)
	ownChanges, state := (*posting.Pending)(nil), s.State()
	if r.readOwnWrites {
		var err error
		if ownChanges, state, err = s.readerState(readTs); err != nil {
			return nil, err
		}
	}
	if err := state.checkParts(batch, readTs); err != nil {
		return nil, err
	}
	view := r.memory.View(s.store, readTs, ownChanges)
	defer view.Close()
	results, err := lookup.Run(ctx, r.memory, view, state.tabletsAt(readTs), batch)
	if errors.Is(err, record.ErrCorrupt) || errors.Is(err, types.ErrCorrupt) {
		err = fault.Wrap(fault.Internal, err) // the client cannot correct it
	}
	s.recordDamage(err)
	return results, err
}

// recordDamage logs and keeps the first error that reports damaged data on the disk.
func (s *Shard) recordDamage(err error) {
	if !errors.Is(err, storage.ErrDamaged) {
		return
	}
	first := err // a copy, so that err stays off the heap in the usual case
	if s.damage.CompareAndSwap(nil, &first) {
		s.lg.Error("stored data are damaged, replace this replica", "err", err)
	}
}

// Damage returns an error if damaged data were found since the replica started.
func (s *Shard) Damage() error {
	if err := s.damage.Load(); err != nil {
		return *err
	}
	return nil
}

// tabletsAt returns the tablets as seen by readers at ts.
func (st *State) tabletsAt(ts graph.Timestamp) lookup.Tablets {
	if st.settledAt(ts) {
		return st
	}
	return &pastTablets{State: st, ts: ts, local: st.schemaAt(ts)}
}

// Tablet implements lookup.Tablets for readers that see the current tablets. It returns an error if another group serves the
// predicate; otherwise the predicate would appear to be empty.
func (st *State) Tablet(name graph.Predicate) (lookup.Tablet, error) {
	t := st.tablets[name]
	switch {
	case t == nil && st.remote[name] != nil:
		return lookup.Tablet{}, errServedElsewhere(name)
	case t == nil:
		def, _ := st.localSchema.Predicate(name)
		return lookup.Tablet{Predicate: def}, nil
	}
	t.usage.reads.Add(1)
	return lookup.Tablet{Predicate: t.localDef, Incarnation: t.incarnation(), Exists: true}, nil
}

// pastTablets provides the tablets as seen by readers at an older timestamp.
type pastTablets struct {
	*State
	ts    graph.Timestamp
	local schema.Snapshot
}

// Tablet implements lookup.Tablets.
func (e *pastTablets) Tablet(name graph.Predicate) (lookup.Tablet, error) {
	t := e.copyAt(name, e.ts)
	if t == nil && e.State.tablet(name) != nil {
		return lookup.Tablet{}, errServedElsewhere(name)
	}
	def, _ := e.local.Predicate(name)
	if t == nil {
		return lookup.Tablet{Predicate: def}, nil
	}
	if e.ts < graph.Timestamp(t.source.Tablet.Base) { // the copy lacks the versions below its base
		return lookup.Tablet{}, fault.New(fault.Aborted, "the snapshot at %d is too old to be read: predicate %s has moved since; "+
			"begin a new transaction", e.ts, name)
	}
	t.usage.reads.Add(1)
	return lookup.Tablet{Predicate: def, Incarnation: t.incarnation(), Exists: true}, nil
}

func errServedElsewhere(name graph.Predicate) error {
	return fault.New(fault.Unavailable, "this group does not serve predicate %s at the timestamp of this request. Please retry", name)
}

// settledAt reports whether readers at ts see the current tablets.
func (st *State) settledAt(ts graph.Timestamp) bool {
	return ts >= st.derivedSince && ts >= st.lastCutoverTs
}

// readerState returns the pending changes of the transaction that started at ts, and the current state. It returns an error if
// a tablet has changed since the transaction wrote to it. The pending changes may then lack index keys, so that queries would
// miss them. Zero rejects such a transaction anyway.
func (s *Shard) readerState(ts graph.Timestamp) (ownChanges *posting.Pending, state *State, err error) {
	t, state := s.pending.get(ts), s.State()
	if t == nil {
		return nil, state, nil
	}
	if !state.epochsCurrent(t.epochs) {
		return nil, nil, errStaleEpoch
	}
	return t.pending, state, nil
}

// schemaAt returns the schema for readers at ts. Its Building fields contain every index that these readers cannot use: indexes
// that are incomplete on this replica, and those that were built from data newer than ts.
func (st *State) schemaAt(ts graph.Timestamp) schema.Snapshot {
	if st.settledAt(ts) {
		return st.localSchema
	}
	var late []*schema.Predicate
	for _, f := range st.movedAway { // a moved copy keeps the definition that it had at its cutover
		if ts < f.cutoverTs && st.copyAt(f.def.Name, ts) == f.tablet {
			late = append(late, f.defAt(ts))
		}
	}
	for _, t := range st.tablets {
		if ts < t.derivedFrom() && ts >= t.servedSince() { // earlier readers use a moved copy
			late = append(late, t.defAt(ts))
		}
	}
	return st.localSchema.With(schema.Update{Predicates: late})
}
