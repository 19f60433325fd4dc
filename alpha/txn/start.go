package txn

import (
	"context"
	"time"

	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// assignStartTs sets the start timestamp of the request and then the fields that depend on it: the user, the reader and the
// transaction token.
func (r *request) assignStartTs(ctx context.Context) error {
	startTime := time.Now()
	defer func() { r.resp.Latency.AssignTimestampNs = uint64(time.Since(startTime)) }()
	watermark := r.exec.shard.State().Watermark()
	switch ts := graph.Timestamp(r.req.StartTs); {
	case r.req.BestEffort && ts <= watermark: // otherwise, the replica lags behind the transaction, and the read waits like a strong one
		if err := r.exec.staleness.CheckStaleness(); err != nil {
			return err
		}
		r.exec.shard.AddReader()
		// The snapshot contains the commits that this replica has applied. Other groups may lag behind, so reads from them wait
		// until they have applied the same commits.
		r.newest = cluster.StartTimestamp{Ts: watermark, MaxCommitTs: watermark}
		r.start = r.newest
		if ts != 0 {
			r.start = cluster.StartTimestamp{Ts: ts, MaxCommitTs: ts}
		}
	case r.opts.AsOf != 0:
		newest, err := r.exec.now(ctx)
		if err != nil {
			return err
		}
		if r.opts.AsOf > newest.Ts {
			return fault.New(fault.Invalid, "%s=%s is in the future", AsOfWord, r.opts.AsOf.Time().Format(time.RFC3339))
		}
		r.start, r.newest = cluster.StartTimestamp{Ts: r.opts.AsOf, MaxCommitTs: min(newest.MaxCommitTs, r.opts.AsOf)}, newest
	case ts == 0 && !r.allocatesStartTs():
		r.start = r.opts.Program.Start.start
		r.newest = r.start
	case ts == 0:
		start, err := r.exec.now(ctx)
		if err != nil {
			return err
		}
		r.start, r.newest = start, start
	default:
		// The transaction must see the commits up to its start timestamp that were acknowledged before. Zero reported the highest
		// of them when it allocated the timestamp, but the client does not send this value back. So the request waits for all
		// commits up to now.
		start, err := r.exec.now(ctx)
		if err != nil {
			return err
		}
		if ts > start.Ts {
			return fault.New(fault.Invalid, "start timestamp %d was never allocated: the newest is %d", ts, start.Ts)
		}
		r.start, r.newest = cluster.StartTimestamp{Ts: ts, MaxCommitTs: min(start.MaxCommitTs, ts)}, start
	}
	var err error
	if r.user, err = r.exec.access.User(ctx, r.opts.session, r.newest); err != nil {
		return err
	}
	r.reader = r.exec.peers.NewReader(r.start.MaxCommitTs, r.req.StartTs != 0 && !r.req.ReadOnly, &r.memory)
	r.resp.Txn = &r.resp.txn
	r.resp.Txn.StartTs = uint64(r.start.Ts)
	if r.req.ReadOnly || r.opts.AsOf != 0 || r.req.CommitNow && r.req.StartTs == 0 { // a single request needs no token
		return r.chooseIsolation()
	}
	r.earlier.isKnown = true
	if r.req.StartTs != 0 {
		if r.earlier, err = r.exec.tokens.verify(r.user, r.start.Ts, r.req.Hash); err != nil {
			return err
		}
	}
	if err := r.chooseIsolation(); err != nil {
		return err
	}
	r.setToken(r.earlier.groups)
	return nil
}

// allocatesStartTs reports whether the request begins a transaction with a new timestamp. Otherwise, it cannot be repeated after the
// transaction was aborted.
func (r *request) allocatesStartTs() bool {
	return r.req.StartTs == 0 && (r.opts.Program == nil || r.opts.Program.Start.start.Ts == 0)
}

// setToken adds the transaction token to the response, unless the transaction ends with this request or the groups of earlier requests
// are unknown. groups are all groups to which the transaction has written.
func (r *request) setToken(groups []uint32) {
	if r.earlier.isKnown && !r.req.CommitNow {
		r.resp.Txn.Hash = r.exec.tokens.token(r.user, r.start.Ts, groups, r.reads.isolation != pb.Isolation_UNSTATED)
		if r.req.StartTs == 0 {
			r.exec.tokens.owners.add(r.user, r.start.Ts, r.startTime)
		}
	}
}
