package zero

import (
	"context"

	"dragg/internal/fault"
	"dragg/protos/pb"
)

// change is a request for a log entry with its own commit timestamp: a schema change or a step of a move.
//
// Only the goroutine of commitQueue.run allocates commit timestamps, and it proposes the entries in the order of their
// timestamps. Otherwise transactions would be aborted, because a lower commit timestamp is no longer valid after an entry with
// a higher one.
type change struct {
	entry func(ts uint64) *pb.ZeroEntry
	done  chan changeResult // capacity 1
}

type changeResult struct {
	result any
	err    error
}

// proposeAt allocates a commit timestamp and proposes the log entry that the callback entry returns for it. If ctx ends early,
// the entry may still be proposed later.
func (q *commitQueue) proposeAt(ctx context.Context, entry func(ts uint64) *pb.ZeroEntry) (any, error) {
	c := change{entry: entry, done: make(chan changeResult, 1)}
	select {
	case q.changes <- c:
	case <-q.stopped:
		return nil, errNoLeader
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	select {
	case r := <-c.done:
		return r.result, r.err
	case <-q.stopped:
		return nil, fault.New(fault.Unknown, "this Zero stopped before the outcome of the change was known; check it before you try again")
	case <-ctx.Done():
		return nil, fault.New(fault.Unknown, "the request ended before the outcome of the change was known: %w", ctx.Err())
	}
}

func (q *commitQueue) makeChange(ctx context.Context, c change) {
	var r changeResult
	defer func() { c.done <- r }()
	ts, _, err := q.timestamps.allocate(ctx, 1, true)
	if err != nil {
		r.err = fault.Wrap(fault.Unavailable, err)
		return
	}
	entry := c.entry(uint64(ts))
	if entry.Alter != nil {
		q.validator.RecordChange(q.marksOf(entry.Alter), ts)
	}
	if site := entry.Alter.GetSite(); site != nil && site.Topology.GetVersion() != q.machine.Site().GetTopology().GetVersion() {
		q.leasesFrom.Store(uint64(ts))
	}
	r.result, r.err = q.propose(ctx, entry)
}

// decideAllocated proposes an empty change if a commit timestamp above decided was allocated. The entry for that timestamp may never
// have reached the log, and readers would wait for its decision. The empty change decides all timestamps up to its own.
func (q *commitQueue) decideAllocated(ctx context.Context, decided uint64) {
	if !q.timestamps.allocatedAbove(decided) {
		return
	}
	_, err := q.proposeAt(ctx, func(ts uint64) *pb.ZeroEntry { return &pb.ZeroEntry{Alter: &pb.AlterRequest{Ts: ts}} })
	if err != nil && ctx.Err() == nil {
		q.lg.Warn("deciding unused timestamps failed and delays readers; will retry", "err", err)
	}
}
