package zero

import (
	"context"
	"slices"

	"google.golang.org/grpc"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/rpc"
	"dragg/protos/pb"
	"dragg/raftgroup/transport"
)

// service implements the gRPC services for other nodes.
type service struct {
	pb.UnimplementedZeroServer
	pb.UnimplementedZeroReadsServer
	s *Server
}

// Register adds the services to a gRPC server.
func (s *Server) Register(r grpc.ServiceRegistrar) {
	r = rpc.WithCallStreams(r, s.lg, pb.Zero_Timestamps_FullMethodName, pb.Zero_Commit_FullMethodName, pb.ZeroReads_Witness_FullMethodName,
		pb.ZeroReads_KeepReads_FullMethodName, pb.ZeroTurns_Take_FullMethodName, pb.ZeroTurns_End_FullMethodName)
	v := &service{s: s}
	pb.RegisterZeroServer(r, v)
	pb.RegisterZeroReadsServer(r, v)
	pb.RegisterZeroTurnsServer(r, turnService{s: s})
	pb.RegisterZeroMonitorServer(r, monitorService{samples: s.samples})
	transport.NewServer(s.member).Register(r)
}

func (v *service) Identify(context.Context, *pb.IdentifyRequest) (*pb.IdentifyReply, error) {
	zeros := slices.DeleteFunc(v.s.machine.Members(), func(m *pb.Member) bool { return m.Group != 0 })
	return &pb.IdentifyReply{ClusterId: v.s.id.Cluster, Zeros: zeros, Established: v.s.machine.Established()}, nil
}

func (v *service) RemoveMember(ctx context.Context, r *pb.RemoveNodeRequest) (*pb.RemoveReply, error) {
	reply, err := v.s.RemoveMember(ctx, r)
	return reply, fault.ToPeer(err)
}

func (v *service) Connect(ctx context.Context, j *pb.JoinRequest) (*pb.JoinReply, error) {
	r, err := v.s.JoinAlpha(ctx, j)
	return r, fault.ToPeer(err)
}

// maxTimestamps is the maximum number of timestamps that one request can allocate.
const maxTimestamps = 1 << 16

func (v *service) Timestamps(ctx context.Context, r *pb.TimestampsRequest) (*pb.TimestampsReply, error) {
	if r.Count == 0 || r.Count > maxTimestamps {
		return nil, fault.ToPeer(fault.New(fault.Invalid, "cannot allocate %d timestamps; request 1 to %d", r.Count, maxTimestamps))
	}
	reply, err := v.s.timestampsWith(ctx, r)
	return reply, fault.ToPeer(err)
}

func (v *service) Witness(_ context.Context, r *pb.WitnessRequest) (*pb.AckReply, error) {
	return &pb.AckReply{}, fault.ToPeer(v.s.witness(r))
}

func (v *service) Commit(ctx context.Context, r *pb.CommitRequest) (*pb.CommitReply, error) {
	reply, err := v.s.Commit(ctx, r)
	return reply, fault.ToPeer(err)
}

func (v *service) KeepReads(ctx context.Context, r *pb.ReadSet) (*pb.AckReply, error) {
	return &pb.AckReply{}, fault.ToPeer(v.s.KeepReads(ctx, r))
}

func (v *service) Outcome(ctx context.Context, r *pb.OutcomeRequest) (*pb.OutcomeReply, error) {
	commitTs, known, err := v.s.Outcome(ctx, graph.Timestamp(r.StartTs))
	if err != nil {
		return nil, fault.ToPeer(err)
	}
	return &pb.OutcomeReply{Known: known, CommitTs: uint64(commitTs)}, nil
}

func (v *service) LeaseUids(ctx context.Context, r *pb.LeaseRequest) (*pb.LeaseReply, error) {
	first, err := v.s.LeaseUIDs(ctx, r.Count)
	if err != nil {
		return nil, fault.ToPeer(err)
	}
	return &pb.LeaseReply{First: uint64(first), Count: r.Count}, nil
}

func (v *service) ChangeSchema(ctx context.Context, a *pb.AlterRequest) (*pb.AlterReply, error) {
	r, err := v.s.ChangeSchema(ctx, a)
	return r, fault.ToPeer(err)
}

func (v *service) State(ctx context.Context, _ *pb.StateRequest) (*pb.ZeroState, error) {
	st, err := v.s.State(ctx)
	return st, fault.ToPeer(err)
}

func (v *service) Stream(r *pb.StreamRequest, out grpc.ServerStreamingServer[pb.StreamBatch]) error {
	return fault.ToPeer(v.s.stream(out.Context(), graph.GroupID(r.Group), r.AfterSeq, r.OnDemand, out.Send))
}

func (v *service) Demand(_ context.Context, r *pb.DemandRequest) (*pb.AckReply, error) {
	if !v.s.IsLeader() {
		return nil, fault.ToPeer(errNoLeader)
	}
	v.s.demands.renew(graph.GroupID(min(r.Group, graph.MaxGroups)))
	return &pb.AckReply{}, nil
}

func (v *service) Acknowledge(ctx context.Context, a *pb.StreamAck) (*pb.AckReply, error) {
	return &pb.AckReply{}, fault.ToPeer(v.s.Acknowledge(ctx, a))
}

func (v *service) Promote(ctx context.Context, r *pb.TransferLeaderRequest) (*pb.TransferLeaderReply, error) {
	return &pb.TransferLeaderReply{}, fault.ToPeer(v.s.TransferLeader(ctx, r))
}

func (v *service) Move(ctx context.Context, m *pb.MoveStep) (*pb.MoveReply, error) {
	r, err := v.s.Move(ctx, m)
	return r, fault.ToPeer(err)
}

func (v *service) Report(ctx context.Context, r *pb.GroupReport) (*pb.AckReply, error) {
	return &pb.AckReply{}, fault.ToPeer(v.s.Report(ctx, r))
}

func (v *service) SetDrain(ctx context.Context, d *pb.DrainRequest) (*pb.RemoveReply, error) {
	r, err := v.s.SetDrain(ctx, d)
	return r, fault.ToPeer(err)
}

func (v *service) SetPolicy(ctx context.Context, p *pb.RebalancePolicy) (*pb.AckReply, error) {
	return &pb.AckReply{}, fault.ToPeer(v.s.SetPolicy(ctx, p))
}

func (v *service) SetFollower(ctx context.Context, c *pb.FollowerChange) (*pb.Follower, error) {
	f, err := v.s.SetFollower(ctx, c)
	return f, fault.ToPeer(err)
}

func (v *service) JoinZero(ctx context.Context, m *pb.Member) (*pb.ZeroState, error) {
	st, err := v.s.JoinZero(ctx, m)
	return st, fault.ToPeer(err)
}
