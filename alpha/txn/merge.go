package txn

import (
	"context"
	"slices"
	"time"

	"dragg/alpha/lookup"
	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/sleep"
	"dragg/mutation"
	"dragg/posting"
	"dragg/query/task"
)

// maxClockDifference is the time by which the clock of another site may be ahead. Merges wait until the clock of this site has
// reached the stamps of the merged writes, so that later writes of this site have larger stamps.
const maxClockDifference = 10 * time.Second

// MergeEdges returns the edges that a merge writes. It may read the snapshot at ts, in which the merge runs.
type MergeEdges func(ctx context.Context, ts graph.Timestamp, snapshot task.Runner) ([]graph.Edge, error)

// MergeOptions are the options of Merge.
type MergeOptions struct {
	Newest graph.Timestamp // largest timestamp in the stamps of the edges
	// Claim delays clients that write the same data, because the merge has conflicted with their writes before.
	Claim bool
	// SeenTs is the timestamp up to which the sender of the edges has seen the commits of this site.
	SeenTs graph.Timestamp
}

// Merge commits writes of other sites in one transaction. It returns the writes that lost a conflict. After Merge has returned,
// snapshots at the watermark include the merged writes. An error of class fault.Aborted means that the merge conflicted with a
// concurrent transaction or with the change of a tablet, and may be tried again.
func (e *Executor) Merge(ctx context.Context, m MergeOptions, build MergeEdges) ([]posting.LostWrite, error) {
	if !e.guard.Enter() {
		return nil, peers.ErrNotReady
	}
	defer e.guard.Leave()
	start, err := e.now(ctx)
	for err == nil && start.Ts <= m.Newest {
		ahead := m.Newest.Time().Sub(start.Ts.Time())
		if ahead > maxClockDifference {
			return nil, fault.New(fault.Unavailable, "the clock of another site is %v ahead: check the clocks of both sites",
				ahead.Round(time.Second))
		}
		if err = sleep.For(ctx, ahead+time.Millisecond); err == nil {
			start, err = e.now(ctx)
		}
	}
	if err != nil {
		return nil, err
	}
	if err := e.shard.WaitTimestamp(ctx, start.MaxCommitTs); err != nil { // build may depend on the schema of the snapshot
		return nil, err
	}
	reader := e.peers.NewReader(start.MaxCommitTs, false, new(lookup.Scratch))
	edges, err := build(ctx, start.Ts, &reader)
	if err != nil || len(edges) == 0 {
		return nil, err
	}
	w := shard.PrewriteRequest{
		StartTs: start.Ts, MaxCommitTs: start.MaxCommitTs, Steps: [][]graph.Edge{edges}, Claim: m.Claim, SeenTs: m.SeenTs,
	}
	now, commit := e.shard.State().Schema(), e.commits.commitEdges
	if slices.ContainsFunc(edges, func(e graph.Edge) bool { return mergedPredicate(now, e.Predicate) != nil }) {
		commit = e.commits.commitCRDTs
	}
	lost, commitTs, err := commit(ctx, w)
	if err != nil {
		return nil, err
	}
	return lost, e.shard.WaitTimestamp(ctx, commitTs)
}

// CommitEdges commits edges in a new transaction as they are, without the checks and conversions of a mutation. The caller must have a
// slot.
func (e *Executor) CommitEdges(ctx context.Context, steps [][]graph.Edge) error {
	start, err := e.now(ctx)
	if err != nil {
		return err
	}
	_, _, err = e.commits.commitEdges(ctx, shard.PrewriteRequest{StartTs: start.Ts, MaxCommitTs: start.MaxCommitTs, Steps: steps})
	return err
}

// CommitUniqueEdges is like CommitEdges, but refuses edges that would violate @unique of a type.
func (e *Executor) CommitUniqueEdges(ctx context.Context, steps [][]graph.Edge) error {
	start, err := e.now(ctx)
	if err == nil {
		err = e.shard.WaitTimestamp(ctx, start.MaxCommitTs)
	}
	if err != nil {
		return err
	}
	st, reader := e.shard.State(), e.peers.NewReader(start.MaxCommitTs, false, new(lookup.Scratch))
	w := shard.PrewriteRequest{StartTs: start.Ts, MaxCommitTs: start.MaxCommitTs, Steps: steps, SchemaTs: min(start.Ts, st.Watermark())}
	if w.Keys, err = mutation.CheckRules(ctx, st.Schema(), mutation.Snapshot{Runner: &reader, Ts: start.Ts}, steps); err != nil {
		return fault.Wrap(fault.Invalid, err)
	}
	_, _, err = e.commits.commitEdges(ctx, w)
	return err
}

// commitCRDTs commits edges of merge predicates, together with the changes that follow for the predicates with a CRDT.
func (c *committer) commitCRDTs(ctx context.Context, w shard.PrewriteRequest) ([]posting.LostWrite, graph.Timestamp, error) {
	written, err := writeInPieces(ctx, c.peers, w)
	var derived []graph.Edge
	if err == nil {
		if err = c.peers.WaitReadIndex(ctx); err == nil { // the leader may have the changes earlier than this replica
			reader := c.peers.NewReader(w.MaxCommitTs, true, new(lookup.Scratch))
			derived, err = deriveCRDTs(ctx, c.shard.State().Schema(), &reader, w.StartTs, w.Steps[0])
		}
	}
	if err == nil && len(derived) > 0 {
		var more peers.WriteSet
		w.Steps = [][]graph.Edge{derived}
		more, err = writeInPieces(ctx, c.peers, w)
		written.Add(more)
		written.Lost = append(written.Lost, more.Lost...)
	}
	return c.decide(ctx, w.StartTs, written, err)
}

// commitEdges commits edges as they are, without the checks and conversions of a mutation.
func (c *committer) commitEdges(ctx context.Context, w shard.PrewriteRequest) ([]posting.LostWrite, graph.Timestamp, error) {
	w.Final = true
	written, err := writeInPieces(ctx, c.peers, w)
	return c.decide(ctx, w.StartTs, written, err)
}

// decide commits a transaction, or aborts it if writing has failed with writeErr.
func (c *committer) decide(
	ctx context.Context, startTs graph.Timestamp, written peers.WriteSet, writeErr error,
) ([]posting.LostWrite, graph.Timestamp, error) {
	if writeErr != nil {
		c.abortTxn(startTs)
		return nil, 0, writeErr
	}
	r := written.CommitRequest(startTs)
	r.IgnoresSeals = true // frequent deletions could otherwise abort a large merge forever
	reply, err := c.requestDecision(ctx, r)
	if err != nil {
		return nil, 0, err
	}
	if reply.CommitTs == 0 {
		return nil, 0, abortError(reply.Reason)
	}
	return written.Lost, graph.Timestamp(reply.CommitTs), nil
}
