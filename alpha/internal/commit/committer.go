// Package commit ends transactions. It takes their turns at Zero (decision 26), closes them in their groups, checks that they may still
// write, and requests the decision.
//
// If the response of Zero is lost, the Committer requests the outcome. It reports a transaction as aborted only if Zero has decided so.
package commit

import (
	"context"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"golang.org/x/time/rate"

	"dragg/alpha/internal/replica"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/metrics"
	"dragg/internal/telemetry"
	"dragg/protos/pb"
)

// Committer ends transactions. Zero makes each decision. It is safe for concurrent use.
type Committer struct {
	replica       *replica.Replica
	sites         siteRules
	conflicts     conflicts
	runCtx        context.Context // ends when the node stops
	abortWarnings rate.Sometimes  // limits the number of warnings about failed aborts
}

// New returns a Committer. runCtx ends when the node stops. lease is nil if homes need no lease.
func New(runCtx context.Context, r *replica.Replica, lease HomeLease) *Committer {
	return &Committer{
		replica: r, sites: siteRules{shard: r.Shard, timestamps: r.Timestamps, lease: lease}, runCtx: runCtx,
		conflicts: conflicts{shard: r.Shard}, abortWarnings: rate.Sometimes{First: 1, Interval: time.Second},
	}
}

// AddMetrics adds the numbers of conflicts.
func (c *Committer) AddMetrics(s *metrics.Set) {
	s.Counters("dragg_conflicts_total", "Transactions that were aborted because of another one, by kind of conflict and predicate.",
		[]string{"kind", "predicate"}, c.conflicts.emit)
}

// CheckHomes returns an error if the clients of this site may not write the edges now. Otherwise, it returns the last timestamp at which
// the edges may be committed, or 0 if there is no limit. maxCommitTs belongs to a timestamp that was allocated for this request.
func (c *Committer) CheckHomes(ctx context.Context, maxCommitTs graph.Timestamp, steps [][]graph.Edge) (graph.Timestamp, error) {
	return c.sites.checkEdges(ctx, maxCommitTs, steps)
}

// CheckStartTs returns an error if a start timestamp was never allocated. For most timestamps it need not call Zero: this node
// allocated them, or they are below the watermark.
func (c *Committer) CheckStartTs(ctx context.Context, startTs graph.Timestamp) error {
	if startTs <= c.replica.Timestamps.Newest() || startTs <= c.replica.Shard.State().Watermark() {
		return nil
	}
	newest, err := c.replica.Now(ctx)
	if err != nil {
		return err
	}
	if startTs > newest.Ts {
		return fault.New(fault.Invalid, "start timestamp %d was never allocated: the newest is %d", startTs, newest.Ts)
	}
	return nil
}

// requestDecision requests a decision from Zero.
func (c *Committer) requestDecision(ctx context.Context, r *pb.CommitRequest) (*pb.CommitReply, error) {
	ctx, end := telemetry.Span(ctx, "commit", attribute.Int("groups", len(r.Groups)))
	reply, err := c.replica.Zero.Commit(ctx, r)
	reply, err = c.resolveOutcome(ctx, graph.Timestamp(r.StartTs), reply, err)
	end(err)
	return reply, err
}

// resolveOutcome returns Zero's decision, given the reply or error of the commit request. If the response was lost, it requests
// the outcome from Zero. It returns an error of class fault.Unknown only if Zero does not return the outcome.
func (c *Committer) resolveOutcome(
	ctx context.Context, startTs graph.Timestamp, reply *pb.CommitReply, err error,
) (*pb.CommitReply, error) {
	if err == nil || fault.ClassOf(err) != fault.Unknown {
		return reply, err
	}
	commitTs, known, outcomeErr := c.replica.Zero.Outcome(ctx, startTs)
	if outcomeErr != nil || !known {
		return nil, err
	}
	if commitTs == 0 {
		return &pb.CommitReply{Reason: pb.AbortReason_DISCARDED}, nil
	}
	return &pb.CommitReply{CommitTs: uint64(commitTs)}, nil
}

// abortTimeout limits the attempt to abort a transaction after a failed request. If the attempt fails, the group's leader
// aborts the transaction after it has been idle.
const abortTimeout = 5 * time.Second

// AbortAfterFailure aborts a transaction that may have pending changes, even if its client has disconnected. It reports whether Zero has
// confirmed the abort.
func (c *Committer) AbortAfterFailure(startTs graph.Timestamp) bool {
	ctx, cancel := context.WithTimeout(c.runCtx, abortTimeout)
	defer cancel()
	reply, err := c.requestAbort(ctx, startTs)
	if err != nil && c.runCtx.Err() == nil {
		// One failure can affect many transactions, so the number of warnings is limited.
		c.abortWarnings.Do(func() {
			c.replica.Logger.Warn("could not abort a failed transaction; it will be aborted when it has been idle", "start", startTs, "err", err)
		})
	}
	return err == nil && reply.CommitTs == 0
}

// Abort aborts a transaction, unless it has ended. Zero makes the decision, and every group deletes the pending changes when it
// applies it.
func (c *Committer) Abort(ctx context.Context, startTs graph.Timestamp) error {
	_, err := c.requestAbort(ctx, startTs)
	return err
}

func (c *Committer) requestAbort(ctx context.Context, startTs graph.Timestamp) (*pb.CommitReply, error) {
	return c.requestDecision(ctx, &pb.CommitRequest{StartTs: uint64(startTs), Abort: true, Groups: c.replica.Peers.AllGroups()})
}
