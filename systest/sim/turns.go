package sim

import (
	"slices"
	"time"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// turnClockRate is the factor by which the clock of the turns is too fast. Requests do not renew their turns, so that slow ones lose them
// within a run.
const turnClockRate = 20

// takeTurn is like zero.Server.TakeTurn, but does not wait.
func (c *cluster) takeTurn(n *node, r *pb.TurnRequest) (*pb.TurnReply, error) {
	z, startTs := n.zero, graph.Timestamp(r.StartTs)
	if r.StartTs >= z.next {
		return nil, errNotLeading
	}
	reply, _ := z.turns.Take(startTs, r.Id, time.Unix(0, int64(c.w.now*turnClockRate)))
	if commitTs, known := z.Outcome(startTs); known {
		z.turns.Remove(startTs)
		return &pb.TurnReply{State: pb.TurnState_DECIDED, CommitTs: uint64(commitTs)}, nil
	}
	if reply.IsInherited && !c.planted(bugForgottenGroups) {
		reply.Groups = slices.DeleteFunc(c.groupIDs(), func(g uint32) bool { return !z.HasGroups([]uint32{g}) })
	}
	return reply, nil
}

// endTurn is like zero.Server.EndTurn.
func (c *cluster) endTurn(t *fiber, n *node, r *pb.TurnRequest, groups []uint32) error {
	z, term := n.zero, int(n.zero.term)
	if len(groups) > 0 {
		t.sleep(c.w.between(shortDelay, longDelay))
		if !c.zeros.leads(n, term) || !c.zeros.quorum(n) {
			return errNotLeading
		}
	}
	if !z.turns.End(graph.Timestamp(r.StartTs), r.Id, groups) {
		return fault.New(fault.Aborted, "the request does not hold the turn")
	}
	return nil
}

func (c *cluster) groupIDs() (ids []uint32) {
	for g := range c.groups {
		ids = append(ids, uint32(g+1))
	}
	return ids
}
