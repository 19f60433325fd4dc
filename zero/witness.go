package zero

import (
	"context"
	"slices"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// A start timestamp is valid if a quorum of the Zeros was still in the term of its leader after the request began; see Server.Timestamps.
// The leader can find this out with a round of heartbeats. It is faster and cheaper if the Alpha asks other Zeros itself, at the same time
// as the leader. These Zeros are its witnesses. See cluster/witness.go for the Alpha's part.

// timestampsWith is like Timestamps, but confirms the leadership only if the witnesses of the request do not suffice.
func (s *Server) timestampsWith(ctx context.Context, r *pb.TimestampsRequest) (*pb.TimestampsReply, error) {
	term := s.timestamps.termInUse()
	first, maxCommitTs, err := s.timestamps.allocate(ctx, uint64(r.Count), false)
	if err != nil {
		return nil, err
	}
	if !r.TakesTurns {
		s.commits.turns.AddOlderAlpha(first + graph.Timestamp(r.Count) - 1)
	}
	reply := &pb.TimestampsReply{
		First: uint64(first), MaxCommitTs: uint64(maxCommitTs), TrackedBelow: uint64(s.TrackedBelow()), KeepsTurns: true,
	}
	if reply.NeedsWitnesses = r.Term == term && s.isQuorum(term, r.ClusterId, r.Witnesses); reply.NeedsWitnesses {
		return reply, nil
	}
	if err := s.confirmLeadership(ctx, term); err != nil {
		return nil, err
	}
	reply.Quorum = s.describeQuorum(term)
	return reply, nil
}

// isQuorum reports whether this Zero leads in the term, and forms a quorum together with the witnesses.
func (r *replica) isQuorum(term uint64, cluster string, witnesses []uint64) bool {
	st := r.group.Status()
	if cluster != r.id.Cluster || !st.IsLeader || r.group.Term() != term || len(st.Members.GetVotersOutgoing()) > 0 {
		return false
	}
	voters, agreeing := st.Members.GetVoters(), 0
	for _, id := range voters {
		if id == r.id.Node || slices.Contains(witnesses, id) {
			agreeing++
		}
	}
	return agreeing > len(voters)/2
}

// describeQuorum returns the possible witnesses of this leader, or nil if it needs none.
func (r *replica) describeQuorum(term uint64) *pb.Quorum {
	if r.isSoleMember() {
		return nil
	}
	voters := r.group.Status().Members.GetVoters()
	q := &pb.Quorum{ClusterId: r.id.Cluster, Term: term, Needed: uint32(len(voters) / 2)}
	for _, m := range r.machine.Members() {
		if graph.GroupID(m.Group) == 0 && m.Id != r.id.Node && slices.Contains(voters, m.Id) {
			q.Others = append(q.Others, m)
		}
	}
	return q
}

// witness returns an error unless this Zero is the one that the request names, and has not left its term.
func (r *replica) witness(w *pb.WitnessRequest) error {
	if w.ClusterId != r.id.Cluster || w.Id != r.id.Node || w.Term != r.group.Term() {
		return fault.New(fault.Unavailable, "this is not Zero %d in term %d", w.Id, w.Term)
	}
	return nil
}
