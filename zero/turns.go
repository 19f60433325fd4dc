package zero

import (
	"context"
	"slices"
	"time"

	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

var _ cluster.TurnKeeper = (*Server)(nil)

// turnWait is the time for which one call of TakeTurn waits for another request. It is far below the time after which a client of Zero
// stops repeating a call.
const turnWait = time.Second

// KeepsTurns implements cluster.TurnKeeper.
func (s *Server) KeepsTurns() bool { return true }

// TakeTurn implements cluster.TurnKeeper.
func (s *Server) TakeTurn(ctx context.Context, r *pb.TurnRequest) (*pb.TurnReply, error) {
	startTs := graph.Timestamp(r.StartTs)
	var timeout <-chan time.Time
	for {
		// A former leader must not grant the turn of a transaction that a newer leader has started, because that one would not miss it.
		if !s.timestamps.hasAllocated(s.timestamps.termInUse(), r.StartTs) {
			return nil, errNoLeader
		}
		reply, free := s.commits.turns.Take(startTs, r.Id, time.Now())
		// The outcome is read after Take, because the table forgets a transaction as soon as it is decided.
		if commitTs, known := s.machine.Outcome(startTs); known {
			s.commits.turns.Remove(startTs)
			return s.decidedReply(r, commitTs, reply.HasOlderAlphas), nil
		}
		if free == nil {
			reply.MayRepeat = r.Digest != 0 && s.commits.turns.SetDigest(startTs, r.Id, r.Digest)
			reply.MaxCommitTs = s.timestamps.newestCommitTs()
			return s.withAllGroups(reply, startTs), nil
		}
		if timeout == nil {
			timeout = time.After(turnWait)
		}
		select {
		case <-free:
		case <-timeout:
			return reply, nil
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

// decidedReply returns the reply for a transaction that was decided.
func (s *Server) decidedReply(r *pb.TurnRequest, commitTs graph.Timestamp, hasOlderAlphas bool) *pb.TurnReply {
	reply := &pb.TurnReply{State: pb.TurnState_DECIDED, CommitTs: uint64(commitTs), HasOlderAlphas: hasOlderAlphas}
	reply.MayRepeat = r.Digest != 0 && (hasOlderAlphas || s.commits.turns.SetDigest(graph.Timestamp(r.StartTs), r.Id, r.Digest))
	if hasOlderAlphas { // they send no digests, and may have written after the commit
		reply.Groups = s.withAlphaGroups(nil)
	}
	return reply
}

// withAllGroups names all groups in a reply if the table may lack one. Zero does this itself, because an Alpha may not know the newest
// group yet. If pending changes may have been in a group that was removed, the transaction cannot commit.
func (s *Server) withAllGroups(reply *pb.TurnReply, startTs graph.Timestamp) *pb.TurnReply {
	if len(reply.Groups) > 0 && !s.machine.HasGroups(reply.Groups) {
		return &pb.TurnReply{State: pb.TurnState_ABANDONED}
	}
	if !reply.IsInherited && !reply.HasOlderAlphas {
		return reply
	}
	if s.machine.HasRemovedGroupSince(startTs) {
		return &pb.TurnReply{State: pb.TurnState_ABANDONED}
	}
	reply.Groups = s.withAlphaGroups(reply.Groups)
	return reply
}

// withAlphaGroups returns groups together with all groups of Alphas. It does not change its argument.
func (r *replica) withAlphaGroups(groups []uint32) []uint32 {
	groups = slices.Clip(groups)
	for _, m := range r.machine.Members() {
		if m.Group != 0 && !slices.Contains(groups, m.Group) {
			groups = append(groups, m.Group)
		}
	}
	return groups
}

// RenewTurn implements cluster.TurnKeeper.
func (s *Server) RenewTurn(_ context.Context, r *pb.TurnRequest) (isHeld bool, err error) {
	if !s.IsLeader() {
		return false, errNoLeader
	}
	return s.commits.turns.Renew(graph.Timestamp(r.StartTs), r.Id, time.Now()), nil
}

// EndTurn implements cluster.TurnKeeper.
func (s *Server) EndTurn(ctx context.Context, r *pb.TurnRequest) (wasHeld bool, err error) {
	term := s.timestamps.termInUse()
	if !s.timestamps.hasAllocated(term, r.StartTs) {
		return false, errNoLeader
	}
	if r.Id != 0 && len(r.Groups) > 0 { // a newer leader may have given the turn to another request
		if err := s.confirmLeadership(ctx, term); err != nil {
			return false, err
		}
	}
	return s.commits.turns.End(graph.Timestamp(r.StartTs), r.Id, r.Groups), nil
}

// turnService implements pb.ZeroTurnsServer.
type turnService struct {
	pb.UnimplementedZeroTurnsServer
	s *Server
}

func (v turnService) Take(ctx context.Context, r *pb.TurnRequest) (*pb.TurnReply, error) {
	reply, err := v.s.TakeTurn(ctx, r)
	return reply, fault.ToPeer(err)
}

func (v turnService) Renew(ctx context.Context, r *pb.TurnRequest) (*pb.TurnReply, error) {
	return heldReply(v.s.RenewTurn(ctx, r))
}

func (v turnService) End(ctx context.Context, r *pb.TurnRequest) (*pb.TurnReply, error) {
	return heldReply(v.s.EndTurn(ctx, r))
}

func heldReply(isHeld bool, err error) (*pb.TurnReply, error) {
	if isHeld {
		return &pb.TurnReply{State: pb.TurnState_GRANTED}, nil
	}
	return &pb.TurnReply{}, fault.ToPeer(err)
}
