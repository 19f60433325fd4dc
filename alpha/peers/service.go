package peers

import (
	"context"
	"sync"

	"dragg/alpha/lookup"
	"dragg/alpha/move"
	"dragg/alpha/shard"
	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/posting"
	"dragg/protos/pb"
	"dragg/schema"
)

// peerService serves the requests of other Alphas.
type peerService struct {
	pb.UnimplementedPeerServer
	peers *Peers
}

// NewService returns the service for other Alphas.
func NewService(p *Peers) pb.PeerServer { return &peerService{peers: p} }

// Prewrite implements pb.PeerServer.
func (s *peerService) Prewrite(ctx context.Context, r *pb.WriteRequest) (*pb.WriteReply, error) {
	forward := func(ctx context.Context, c pb.PeerClient) (*pb.WriteReply, error) {
		r.Forwarded = true
		return c.Prewrite(ctx, r)
	}
	reply, forwarded, err := s.peers.forwardToLeader(ctx, r.Group, r.Forwarded, forward)
	if forwarded {
		return reply, fault.ToPeer(err)
	}
	if err := s.peers.checkLeader(r.Group); err != nil {
		return nil, fault.ToPeer(err)
	}
	steps, err := wire.DecodeSteps(r.Steps)
	if err != nil {
		return nil, fault.ToPeer(err)
	}
	w, err := s.peers.shard.Prewrite(ctx, shard.PrewriteRequest{
		StartTs: graph.Timestamp(r.StartTs), MaxCommitTs: graph.Timestamp(r.MaxCommitTs), Steps: steps, Final: r.Final,
		TabletTs: graph.Timestamp(r.TabletTs), Groups: r.Groups, Claim: r.Claim, SeenTs: graph.Timestamp(r.SeenTs),
		SchemaTs: graph.Timestamp(r.SchemaTs), Keys: r.Keys, Share: r.Share,
	})
	if err != nil {
		return nil, fault.ToPeer(err)
	}
	reply = encodeWriteSet(&w)
	for i := range w.Lost {
		l := &w.Lost[i]
		reply.Lost = append(reply.Lost, &pb.LostWrite{
			Edge: wire.EncodeEdge(&l.Edge), WonTs: uint64(l.Won.Ts), WonSite: uint32(l.Won.Site), DuplicateOf: uint64(l.DuplicateOf),
			Unindexed: l.Unindexed,
		})
	}
	return reply, nil
}

// Close implements pb.PeerServer.
func (s *peerService) Close(ctx context.Context, r *pb.CloseTxnRequest) (*pb.WriteReply, error) {
	forward := func(ctx context.Context, c pb.PeerClient) (*pb.WriteReply, error) {
		r.Forwarded = true
		return c.Close(ctx, r)
	}
	reply, forwarded, err := s.peers.forwardToLeader(ctx, r.Group, r.Forwarded, forward)
	if forwarded {
		return reply, fault.ToPeer(err)
	}
	if err := s.peers.checkLeader(r.Group); err != nil {
		return nil, fault.ToPeer(err)
	}
	w, ok, err := s.peers.shard.CloseTxn(ctx, graph.Timestamp(r.StartTs), graph.Timestamp(r.MinTs))
	if err != nil {
		return nil, fault.ToPeer(err)
	}
	reply = encodeWriteSet(&w)
	reply.Empty = !ok
	return reply, nil
}

// checkLeader returns an error unless this member leads the given group.
func (p *Peers) checkLeader(group uint32) error {
	if group != uint32(p.group) || !p.IsLeader() {
		return errNotLeading
	}
	return nil
}

// forwardToLeader forwards a request from another group to the leader, if this member does not lead: the caller may be unable
// to reach the leader. isForwarded reports that the request was already forwarded once. forwarded is false if isForwarded is set or no
// other leader is known.
func (p *Peers) forwardToLeader(
	ctx context.Context, group uint32, isForwarded bool, call func(ctx context.Context, c pb.PeerClient) (*pb.WriteReply, error),
) (reply *pb.WriteReply, forwarded bool, err error) {
	if isForwarded || group != uint32(p.group) || p.IsLeader() || p.pool == nil {
		return nil, false, nil
	}
	leader := p.raft.Status().Leader
	address, ok := p.Address(leader)
	if leader == p.id.Node || !ok {
		return nil, false, nil
	}
	reply, err = callPeer(ctx, p, address, call)
	return reply, true, err
}

// Promote implements pb.PeerServer. It transfers the leadership of this member to another one.
func (s *peerService) Promote(ctx context.Context, r *pb.TransferLeaderRequest) (*pb.TransferLeaderReply, error) {
	// This checks Raft's status instead of IsLeader. IsLeader is false for a leader that cannot start its duties, for example
	// because its disk is full, and such a leader must be able to step down.
	if r.Group != uint32(s.peers.group) || !s.peers.raft.Status().IsLeader {
		return nil, fault.ToPeer(errNotLeading)
	}
	if err := s.peers.raft.TransferLeadership(ctx, r.Id); err != nil {
		return nil, fault.ToPeer(err)
	}
	s.peers.lg.Info("transferred leadership at the request of an operator", "leader", r.Id)
	return &pb.TransferLeaderReply{}, nil
}

// Run implements pb.PeerServer.
func (s *peerService) Run(ctx context.Context, r *pb.TaskRequest) (*pb.TaskReply, error) {
	reply, err := s.peers.runTasks(ctx, r)
	return reply, fault.ToPeer(err)
}

func (p *Peers) runTasks(ctx context.Context, r *pb.TaskRequest) (*pb.TaskReply, error) {
	if r.Group != uint32(p.group) || !p.Ready() {
		return nil, ErrNotReady
	}
	batch, err := wire.DecodeTasks(r.Tasks)
	if err != nil {
		return nil, err
	}
	if r.ReadOwnWrites {
		if err := p.WaitReadIndex(ctx); err != nil {
			return nil, err
		}
	}
	memory := scratchPool.Get().(*lookup.Scratch)
	defer scratchPool.Put(memory)
	defer memory.Reset()
	reader := p.shard.Reader(graph.Timestamp(r.MaxCommitTs), r.ReadOwnWrites, memory)
	results, err := reader.Run(ctx, graph.Timestamp(r.ReadTs), batch)
	if err != nil {
		return nil, fault.Wrap(fault.Invalid, err)
	}
	if results = readAhead(ctx, reader, r, results); r.Packed {
		return &pb.TaskReply{Results: wire.PackResults(results)}, nil
	}
	return &pb.TaskReply{Results: wire.EncodeResults(results)}, nil
}

// scratchPool reuses the memory of results that were sent.
var scratchPool = sync.Pool{New: func() any { return new(lookup.Scratch) }}

// Inspect implements pb.PeerServer.
func (s *peerService) Inspect(ctx context.Context, r *pb.InspectRequest) (*pb.InspectReply, error) {
	reply, err := s.peers.inspect(ctx, r)
	return reply, fault.ToPeer(err)
}

func (p *Peers) inspect(ctx context.Context, r *pb.InspectRequest) (*pb.InspectReply, error) {
	if r.Group != uint32(p.group) || !p.Ready() {
		return nil, ErrNotReady
	}
	if err := p.shard.WaitTimestamp(ctx, graph.Timestamp(r.MinTs)); err != nil {
		return nil, err
	}
	if len(r.ConvertTo) > 0 {
		def, err := schema.DecodePredicate(r.ConvertTo)
		if err != nil {
			return nil, fault.Wrap(fault.Invalid, err)
		}
		if r.Survey {
			survey, err := p.shard.Survey(ctx, def)
			return &pb.InspectReply{Survey: survey}, err
		}
		return &pb.InspectReply{}, fault.Wrap(fault.Invalid, p.shard.CheckValues(ctx, def, graph.Timestamp(r.Since)))
	}
	has, err := p.shard.HasData(graph.Predicate{Namespace: graph.Namespace(r.Namespace), Name: r.Predicate})
	return &pb.InspectReply{HasData: has}, err
}

// Copy implements pb.PeerServer.
func (s *peerService) Copy(r *pb.CopyRequest, out pb.Peer_CopyServer) error {
	part, err := s.peers.copyRange(r)
	if err == nil {
		err = s.peers.shard.Copy(out.Context(), part, out.Send)
	}
	return fault.ToPeer(err)
}

// Digest implements pb.PeerServer.
func (s *peerService) Digest(ctx context.Context, r *pb.CopyRequest) (*pb.CopyDigest, error) {
	part, err := s.peers.copyRange(r)
	if err != nil {
		return nil, fault.ToPeer(err)
	}
	var d posting.Digest
	if part.Copy == 0 {
		d, err = s.peers.shard.DigestAt(ctx, part.Predicate, part.Upto)
	} else {
		d, err = s.peers.shard.Digest(ctx, part)
	}
	return &pb.CopyDigest{Digest: move.EncodeDigest(d)}, fault.ToPeer(err)
}

// copyRange decodes a request of another Alpha. It returns an error if the request is meant for a different group than this one, or if
// this node is not ready.
func (p *Peers) copyRange(r *pb.CopyRequest) (shard.CopyRange, error) {
	if r.Group != uint32(p.group) || !p.Ready() {
		return shard.CopyRange{}, ErrNotReady
	}
	return shard.CopyRange{
		Predicate: graph.Predicate{Namespace: graph.Namespace(r.Namespace), Name: r.Predicate}, Copy: r.Move,
		Since: graph.Timestamp(r.Since), Upto: graph.Timestamp(r.Upto), From: r.From,
	}, nil
}
