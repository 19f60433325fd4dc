package transaction

import (
	"cmp"
	"context"
	"time"

	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/fault"
)

// begin sets the timestamps of the request, and then the fields that depend on them: the user and the isolation level.
func (t *Txn) begin(ctx context.Context) (err error) {
	startTime := time.Now()
	if err := t.assignTimestamps(ctx); err != nil {
		return err
	}
	if t.user, err = t.runner.gate.Access.User(ctx, t.session, t.newest); err != nil {
		return err
	}
	switch o := &t.opts; {
	case o.ReadOnly || o.AsOf != 0 || o.Commits && o.StartTs == 0: // a single request needs no token
	case o.StartTs == 0:
		t.earlier.isKnown = true
	default:
		if t.earlier, err = t.runner.tokens.verify(t.user, t.start.Ts, o.Token); err != nil {
			return err
		}
	}
	t.outcome.StartTs, t.outcome.StartLatency = t.start.Ts, time.Since(startTime)
	return t.chooseIsolation()
}

// assignTimestamps sets t.start and t.newest.
func (t *Txn) assignTimestamps(ctx context.Context) (err error) {
	r, ts := t.runner.replica, t.opts.StartTs
	if watermark := r.Shard.State().Watermark(); t.opts.BestEffort && ts <= watermark { // otherwise, the read waits like a strong one
		if err := t.runner.staleness.Check(); err != nil {
			return err
		}
		r.Shard.AddReader()
		// The snapshot contains the commits that this replica has applied. Other groups may lag behind, so reads from them wait
		// until they have applied the same commits.
		ts = cmp.Or(ts, watermark)
		t.start, t.newest = cluster.StartTimestamp{Ts: ts, MaxCommitTs: ts}, cluster.StartTimestamp{Ts: watermark, MaxCommitTs: watermark}
		return nil
	}
	if t.opts.AsOf == 0 && ts == 0 && !t.allocatesStartTs() {
		t.start, t.newest = t.opts.Snapshot.start, t.opts.Snapshot.start
		return nil
	}
	if t.newest, err = r.Now(ctx); err != nil {
		return err
	}
	switch {
	case t.opts.AsOf > t.newest.Ts:
		return fault.New(fault.Invalid, "as-of=%s is in the future", t.opts.AsOf.Time().Format(time.RFC3339))
	case ts > t.newest.Ts:
		return fault.New(fault.Invalid, "start timestamp %d was never allocated: the newest is %d", ts, t.newest.Ts)
	}
	// A later request must see the commits up to the start timestamp that were acknowledged before. Zero reported the highest of them when
	// it allocated the timestamp, but the client does not send this value back. So the request waits for all commits up to now.
	ts = cmp.Or(t.opts.AsOf, ts, t.newest.Ts)
	t.start = cluster.StartTimestamp{Ts: ts, MaxCommitTs: min(t.newest.MaxCommitTs, ts)}
	return nil
}

// allocatesStartTs reports whether the request begins a transaction with a new timestamp. Otherwise, it cannot be repeated after the
// transaction was aborted.
func (t *Txn) allocatesStartTs() bool {
	return t.opts.StartTs == 0 && (t.opts.Snapshot == nil || t.opts.Snapshot.start.Ts == 0)
}

// schemaTs returns the timestamp up to which the replica must have applied all changes to know every predicate that the request can expect.
func (t *Txn) schemaTs() graph.Timestamp { return max(t.newest.MaxCommitTs, t.turn.MaxCommitTs()) }

// awaitEarlierWrites lets the request read the writes of the earlier requests of its transaction. A request that writes first takes the
// turn, unless the Alpha that has forwarded it holds the turn.
func (t *Txn) awaitEarlierWrites(ctx context.Context) (err error) {
	isContinued := t.opts.StartTs != 0 && !t.opts.ReadOnly
	if isContinued && t.opts.Writes && t.origin == nil {
		if t.turn, err = t.runner.commits.TakeTurn(ctx, t.start.Ts, t.opts.Digest); err != nil {
			return err
		}
		if err := t.turn.CheckWritable(); err != nil {
			return t.asClientsExpect(err)
		}
	}
	return t.openView(ctx, isContinued)
}
