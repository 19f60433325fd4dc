// Package cluster contains the interface of Zero for Alphas, and its client over gRPC. An Alpha in the same process uses
// zero.Server directly.
package cluster

import (
	"context"

	"dragg/graph"
	"dragg/protos/pb"
)

// Allocator allocates timestamps and uids. Each is allocated at most once, even across restarts.
type Allocator interface {
	// Timestamps allocates n consecutive timestamps. maxCommitTs is the highest commit timestamp that was allocated before these
	// timestamps. A reader at one of the new timestamps must have applied every decision up to that commit.
	Timestamps(ctx context.Context, n uint32) (first, maxCommitTs graph.Timestamp, err error)
	// LeaseUIDs leases n consecutive uids and returns the first.
	LeaseUIDs(ctx context.Context, n uint64) (first graph.UID, err error)
}

// CommitOracle decides transactions.
type CommitOracle interface {
	// Commit requests the decision on a transaction. Repeated calls for one start timestamp return the same decision. After an
	// error of class fault.Unknown, the transaction may or may not have been decided; Outcome returns the decision.
	Commit(ctx context.Context, r *pb.CommitRequest) (*pb.CommitReply, error)
	// Outcome returns the decision on a transaction. known is false if there is no decision yet, or if Zero no longer remembers
	// it.
	Outcome(ctx context.Context, startTs graph.Timestamp) (commitTs graph.Timestamp, known bool, err error)
}

// AsyncCommitter is implemented by a CommitOracle in the same process. Its callers need not wait for the decision.
type AsyncCommitter interface {
	// CommitAsync is like Commit, but passes the decision to callback. It calls callback once, which must not block. If
	// CommitAsync returns false, it did not accept the request, and the caller must use Commit instead.
	CommitAsync(r *pb.CommitRequest, callback func(*pb.CommitReply, error)) bool
}

// ReadKeeper is implemented by a CommitOracle that validates reads (decision 25).
type ReadKeeper interface {
	// KeepReads adds the reads of a request to those that the commit of its transaction validates. If they get lost, the commit fails.
	KeepReads(ctx context.Context, r *pb.ReadSet) error
	// TrackedBelow returns the tracking bound at the last allocation of timestamps, or a later one: no transaction that started at or above
	// it had kept reads. It returns 0 if Zero runs a version that validates no reads.
	TrackedBelow() graph.Timestamp
}

// Catalog holds the cluster's members, predicates and types.
type Catalog interface {
	JoinAlpha(ctx context.Context, j *pb.JoinRequest) (*pb.JoinReply, error)
	ChangeSchema(ctx context.Context, a *pb.AlterRequest) (*pb.AlterReply, error)
	State(ctx context.Context) (*pb.ZeroState, error)
	// RemoveMember permanently removes a node from the cluster.
	RemoveMember(ctx context.Context, r *pb.RemoveNodeRequest) (*pb.RemoveReply, error)
	// TransferLeader makes a member the leader of its group, and returns when it leads.
	TransferLeader(ctx context.Context, r *pb.TransferLeaderRequest) error
	// Move executes one step of a tablet's move. Repeated calls return the same response. An error of class fault.Aborted means
	// that the move has ended.
	Move(ctx context.Context, m *pb.MoveStep) (*pb.MoveReply, error)
	// JoinZero adds a Zero and returns the new state. Repeated calls change nothing.
	JoinZero(ctx context.Context, m *pb.Member) (*pb.ZeroState, error)
	// SetDrain starts or ends the draining of a node. A drained node leads no group that another member can lead. If all nodes of
	// a group are drained, its tablets are moved to other groups.
	SetDrain(ctx context.Context, d *pb.DrainRequest) (*pb.RemoveReply, error)
	// SetPolicy configures the automatic moves that rebalance the groups.
	SetPolicy(ctx context.Context, p *pb.RebalancePolicy) error
	// SetFollower adds a named follower of the change stream, advances its position or removes it. It returns the follower.
	SetFollower(ctx context.Context, c *pb.FollowerChange) (*pb.Follower, error)
}

// EventStream delivers the events for a group in order.
type EventStream interface {
	// Stream delivers the events for the group after event seq, in order and without a gap. It returns when ctx ends, the
	// connection to Zero is lost, Zero loses the leadership, or send returns an error. A batch without events updates the watermark
	// and other numbers.
	Stream(ctx context.Context, group graph.GroupID, seq uint64, send func(*pb.StreamBatch) error) error
	// Acknowledge reports that the group no longer needs the events up to a.Seq. It also reports which member leads the group.
	Acknowledge(ctx context.Context, a *pb.StreamAck) error
	// Report sends statistics of a group to the leading Zero. The statistics are not replicated.
	Report(ctx context.Context, r *pb.GroupReport) error
}

// DemandStream is implemented by an EventStream whose batches cross a network.
type DemandStream interface {
	// StreamOnDemand is like EventStream.Stream, but delivers fewer and larger batches while there is no demand.
	StreamOnDemand(ctx context.Context, group graph.GroupID, seq uint64, send func(*pb.StreamBatch) error) error
	// Demand reports that a replica of the group has readers. It lasts for a second.
	Demand(ctx context.Context, group graph.GroupID) error
}

// Zero is the coordinator as used by an Alpha. zero.Server implements it in the same process, and Client over gRPC.
type Zero interface {
	Allocator
	CommitOracle
	Catalog
	EventStream
}
