// Package merge commits edges that no client has written: the changes of other sites, the contents of backups, and built-in graph nodes
// that get new uids. These edges were authorized and converted before, so they do not pass the stages of a transaction.
package merge

import (
	"context"
	"slices"
	"time"

	"dragg/alpha/internal/commit"
	"dragg/alpha/internal/crdt"
	"dragg/alpha/internal/replica"
	"dragg/alpha/lookup"
	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/graph/mark"
	"dragg/internal/fault"
	"dragg/internal/sleep"
	"dragg/mutation"
	"dragg/posting"
	"dragg/query/task"
	"dragg/storage"
)

// Merger commits edges as they are. It has no state of its own.
type Merger struct {
	Replica *replica.Replica
	Commits *commit.Committer
	Guard   storage.Guard // keeps the store open during a merge
}

// maxClockDifference is the time by which the clock of another site may be ahead. Merges wait until the clock of this site has
// reached the stamps of the merged writes, so that later writes of this site have larger stamps.
const maxClockDifference = 10 * time.Second

// Edges returns the edges that a merge writes. It may read the snapshot at ts, in which the merge runs.
type Edges func(ctx context.Context, ts graph.Timestamp, snapshot task.Runner) ([]graph.Edge, error)

// Options are the options of Merge.
type Options struct {
	Newest graph.Timestamp // largest timestamp in the stamps of the edges
	// Claim delays clients that write the same data, because the merge has conflicted with their writes before.
	Claim bool
	// OmitsSeals lets a merge that deletes relationships commit although clients keep writing others of the same start. A stand-in can
	// then be missing or remain, until its pair is changed again.
	OmitsSeals bool
	// SeenTs is the timestamp up to which the sender of the edges has seen the commits of this site.
	SeenTs graph.Timestamp
}

// Merge commits writes of other sites in one transaction. It returns the writes that lost a conflict. After Merge has returned,
// snapshots at the watermark include the merged writes. An error of class fault.Aborted means that the merge conflicted with a
// concurrent transaction or with the change of a tablet, and may be tried again.
func (m *Merger) Merge(ctx context.Context, o Options, build Edges) ([]posting.LostWrite, error) {
	if !m.Guard.Enter() {
		return nil, peers.ErrNotReady
	}
	defer m.Guard.Leave()
	start, err := m.Replica.Now(ctx)
	for err == nil && start.Ts <= o.Newest {
		ahead := o.Newest.Time().Sub(start.Ts.Time())
		if ahead > maxClockDifference {
			return nil, fault.New(fault.Unavailable, "the clock of another site is %v ahead: check the clocks of both sites",
				ahead.Round(time.Second))
		}
		if err = sleep.For(ctx, ahead+time.Millisecond); err == nil {
			start, err = m.Replica.Now(ctx)
		}
	}
	if err != nil {
		return nil, err
	}
	if err := m.Replica.Shard.WaitTimestamp(ctx, start.MaxCommitTs); err != nil { // build may depend on the schema of the snapshot
		return nil, err
	}
	reader := m.Replica.Peers.NewReader(start.MaxCommitTs, false, new(lookup.Scratch))
	edges, err := build(ctx, start.Ts, &reader)
	if err != nil || len(edges) == 0 {
		return nil, err
	}
	w := shard.PrewriteRequest{
		StartTs: start.Ts, MaxCommitTs: start.MaxCommitTs, Steps: [][]graph.Edge{edges}, Claim: o.Claim, SeenTs: o.SeenTs,
	}
	now, commitAll := m.Replica.Shard.State().Schema(), m.commitEdges
	hasCRDTs := slices.ContainsFunc(edges, func(e graph.Edge) bool { return crdt.MergedPredicate(now, e.Predicate) != nil })
	if paired := standInsOf(now, edges); hasCRDTs || len(paired) > 0 {
		commitAll = func(ctx context.Context, w shard.PrewriteRequest) ([]posting.LostWrite, graph.Timestamp, error) {
			return m.commitDerived(ctx, w, paired, o.OmitsSeals)
		}
	}
	lost, commitTs, err := commitAll(ctx, w)
	if err != nil {
		return nil, err
	}
	return lost, m.Replica.Shard.WaitTimestamp(ctx, commitTs)
}

// CommitEdges commits edges in a new transaction as they are, without the checks and conversions of a mutation. The caller must have a
// slot.
func (m *Merger) CommitEdges(ctx context.Context, steps [][]graph.Edge) error {
	start, err := m.Replica.Now(ctx)
	if err != nil {
		return err
	}
	_, _, err = m.commitEdges(ctx, shard.PrewriteRequest{StartTs: start.Ts, MaxCommitTs: start.MaxCommitTs, Steps: steps})
	return err
}

// CommitUniqueEdges is like CommitEdges, but refuses edges that would violate @unique of a type.
func (m *Merger) CommitUniqueEdges(ctx context.Context, steps [][]graph.Edge) error {
	start, err := m.Replica.Now(ctx)
	if err == nil {
		err = m.Replica.Shard.WaitTimestamp(ctx, start.MaxCommitTs)
	}
	if err != nil {
		return err
	}
	st, reader := m.Replica.Shard.State(), m.Replica.Peers.NewReader(start.MaxCommitTs, false, new(lookup.Scratch))
	w := shard.PrewriteRequest{StartTs: start.Ts, MaxCommitTs: start.MaxCommitTs, Steps: steps, SchemaTs: min(start.Ts, st.Watermark())}
	if w.Keys, err = mutation.CheckRules(ctx, st.Schema(), mutation.Snapshot{Runner: &reader, Ts: start.Ts}, steps); err != nil {
		return fault.Wrap(fault.Invalid, err)
	}
	_, _, err = m.commitEdges(ctx, w)
	return err
}

// commitDerived commits edges together with the changes that follow from them for stand-ins, and for predicates with a CRDT.
func (m *Merger) commitDerived(
	ctx context.Context, w shard.PrewriteRequest, paired map[graph.Predicate]*standIns, omitsSeals bool,
) ([]posting.LostWrite, graph.Timestamp, error) {
	if err := m.Replica.Alterer.PermitValues(ctx, w.Steps); err != nil {
		return nil, 0, err
	}
	// A record loses its stamps if it is written twice, so the edges of a predicate with stand-ins wait for these.
	var first, second []graph.Edge
	for _, e := range w.Steps[0] {
		if paired[e.Predicate] != nil {
			second = append(second, e)
		} else {
			first = append(first, e)
		}
	}
	w.Steps = [][]graph.Edge{first}
	written, err := writeInPieces(ctx, m.Replica.Peers, w)
	var derived []graph.Edge
	var seals mark.Set
	if err == nil {
		derived, seals, err = m.derive(ctx, w, paired)
	}
	if second = append(second, derived...); err == nil && len(second) > 0 {
		slices.SortStableFunc(second, compareLists)
		var more peers.WriteSet
		w.Steps = [][]graph.Edge{second}
		more, err = writeInPieces(ctx, m.Replica.Peers, w)
		written.Add(more)
		written.Lost = append(written.Lost, more.Lost...)
	}
	if omitsSeals {
		seals = nil
	}
	return m.decide(ctx, w.StartTs, written, seals, err)
}

// derive returns the edges that follow from the pending changes of w, and the marks that must be sealed for them.
func (m *Merger) derive(
	ctx context.Context, w shard.PrewriteRequest, paired map[graph.Predicate]*standIns,
) (edges []graph.Edge, seals mark.Set, err error) {
	if err := m.Replica.Peers.WaitReadIndex(ctx); err != nil { // the leader may have the changes earlier than this replica
		return nil, nil, err
	}
	before := m.Replica.Peers.NewReader(w.MaxCommitTs, false, new(lookup.Scratch))
	after := m.Replica.Peers.NewReader(w.MaxCommitTs, true, new(lookup.Scratch))
	if edges, err = crdt.Derive(ctx, m.Replica.Shard.State().Schema(), &after, w.StartTs, w.Steps[0]); err != nil {
		return nil, nil, err
	}
	for _, s := range paired {
		more, err := s.derive(ctx, w.StartTs, &before, &after, &seals)
		if err != nil {
			return nil, nil, err
		}
		edges = append(edges, more...)
	}
	seals.Compact()
	return edges, seals, nil
}

// commitEdges commits edges as they are, without the checks and conversions of a mutation.
func (m *Merger) commitEdges(ctx context.Context, w shard.PrewriteRequest) ([]posting.LostWrite, graph.Timestamp, error) {
	if err := m.Replica.Alterer.PermitValues(ctx, w.Steps); err != nil {
		return nil, 0, err
	}
	w.Final = true
	written, err := writeInPieces(ctx, m.Replica.Peers, w)
	return m.decide(ctx, w.StartTs, written, nil, err)
}

// decide commits a transaction, or aborts it if writing has failed with writeErr.
func (m *Merger) decide(
	ctx context.Context, startTs graph.Timestamp, written peers.WriteSet, seals mark.Set, writeErr error,
) ([]posting.LostWrite, graph.Timestamp, error) {
	if writeErr != nil {
		m.Commits.AbortAfterFailure(startTs)
		return nil, 0, writeErr
	}
	commitTs, err := m.Commits.CommitMerge(ctx, startTs, written, seals)
	if err != nil {
		return nil, 0, err
	}
	return written.Lost, commitTs, nil
}
