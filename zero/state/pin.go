package state

import (
	"fmt"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/schema"
)

// pin pins a tablet to a group, or unpins it if group is 0. The rebalancer moves it there.
func (c *clusterState) pin(t *pb.Tablet, group uint32) (*pb.Tablet, error) {
	isLaterPart := schema.FirstUID(t.Predicate) != 0
	switch {
	case group == 0:
	case len(c.members.voters(group)) == 0:
		return nil, fault.New(fault.Invalid, "there is no group %d with voters to which predicate %s could be pinned", group, nameOf(t))
	case isLaterPart && (c.tablets.all[wholeOf(t)].GetWantsJoin() || t.Move.GetJoinAt() != 0):
		return nil, fault.New(fault.Conflict, "the parts of predicate %s are being joined; pin the predicate instead", wholeOf(t))
	}
	return c.tablets.update(t, func(t *pb.Tablet) { t.Pin = group }), nil
}

// applyCheckedMove is like applyMove, for an entry of fsm.RecheckFormat. It keeps the pins that were set after a move or a join was
// planned: a pin cancels a move to another group, and the join of a pinned part does not begin.
func (c *clusterState) applyCheckedMove(s *pb.MoveStep) any {
	t := c.tablets.all[graph.Predicate{Namespace: graph.Namespace(s.Namespace), Name: s.Predicate}]
	if t != nil && s.Kind == pb.MoveKind_MOVE_BEGIN_JOIN {
		if upper := c.tablets.nextPart(t); upper.GetPin() != 0 {
			return fault.New(fault.Conflict, "the part %s is pinned to group %d; unpin it first", nameOf(upper), upper.Pin)
		}
	}
	result := c.applyMove(s)
	reply, ok := result.(*pb.MoveReply)
	if !ok || s.Kind != pb.MoveKind_MOVE_PIN {
		return result
	}
	m := reply.Tablet.Move
	if m == nil || m.JoinAt != 0 || s.To == 0 || s.To == m.To || c.members.isDraining(s.To) {
		return reply
	}
	return c.applyMove(&pb.MoveStep{
		Kind: pb.MoveKind_MOVE_ABORT, Namespace: s.Namespace, Predicate: s.Predicate, Id: m.Id, Ts: s.Ts, AtMs: s.AtMs,
		Reason: fmt.Sprintf("the predicate was pinned to group %d", s.To),
	})
}

// unpinAll removes the pins to a group.
func (m *tabletMap) unpinAll(group uint32) {
	for _, name := range m.sorted() {
		if t := m.all[name]; t.Pin == group {
			m.update(t, func(t *pb.Tablet) { t.Pin = 0 })
		}
	}
}
