package admin

import (
	"context"

	"dragg/cluster"
	"dragg/cluster/noderule"
	"dragg/cluster/vitals"
	"dragg/internal/fault"
	"dragg/internal/rpc"
	"dragg/protos/pb"
)

// LeadingZero implements Operator. It sends the requests to the leading Zero, so that any node can serve the API.
type LeadingZero struct {
	Zero func() cluster.Zero // returns the leading Zero, or a client that finds it
	Pool *rpc.Pool           // connections to other nodes; nil if the cluster is in one process
	// Monitor has the measurements of the nodes. If it is nil, Zero is asked for them.
	Monitor vitals.Monitor
	// Tasks checks rules for graph nodes against the schema. If it is nil, only their syntax is checked.
	Tasks noderule.TaskChecker
	// AlphaPool has the connections to Alphas if Pool is nil.
	AlphaPool *rpc.Pool
}

var _ Operator = LeadingZero{}

// State implements Operator.
func (z LeadingZero) State(ctx context.Context) (*pb.ZeroState, error) {
	st, err := z.Zero().State(ctx)
	if err != nil {
		return nil, err
	}
	z.probeLeaderless(ctx, st)
	return st, nil
}

// RemoveMember implements Operator.
func (z LeadingZero) RemoveMember(ctx context.Context, r *pb.RemoveNodeRequest) (*pb.RemoveReply, error) {
	return z.Zero().RemoveMember(ctx, r)
}

// TransferLeader implements Operator.
func (z LeadingZero) TransferLeader(ctx context.Context, r *pb.TransferLeaderRequest) error {
	return z.Zero().TransferLeader(ctx, r)
}

// SetDrain implements Operator.
func (z LeadingZero) SetDrain(ctx context.Context, d *pb.DrainRequest) (*pb.RemoveReply, error) {
	return z.Zero().SetDrain(ctx, d)
}

// Move implements Operator.
func (z LeadingZero) Move(ctx context.Context, m *pb.MoveStep) (*pb.MoveReply, error) {
	return z.Zero().Move(ctx, m)
}

// ChangeAccess implements Operator.
func (z LeadingZero) ChangeAccess(ctx context.Context, c *pb.AccessChange) error {
	_, err := z.Zero().ChangeSchema(ctx, &pb.AlterRequest{Access: c})
	return err
}

// ChangeSite implements Operator.
func (z LeadingZero) ChangeSite(ctx context.Context, s *pb.OwnSite) error {
	reply, err := z.Zero().ChangeSchema(ctx, &pb.AlterRequest{Site: s})
	if err == nil && reply.Stale {
		err = fault.New(fault.Aborted, "the topology was changed at the same time; try again")
	}
	return err
}

// SetPolicy implements Operator.
func (z LeadingZero) SetPolicy(ctx context.Context, p *pb.RebalancePolicy) error {
	return z.Zero().SetPolicy(ctx, p)
}

// SetFollower implements Operator.
func (z LeadingZero) SetFollower(ctx context.Context, c *pb.FollowerChange) (*pb.Follower, error) {
	return z.Zero().SetFollower(ctx, c)
}
