package state

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"dragg/cluster/placement"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/schema"
)

// A move can join a part of a predicate and the next part, if both are in the same group. The group copies them into a new copy of the
// lower part. The upper part has the same move, so that it is fenced at the same time. At the cutover, it becomes one of the
// FormerParts of the lower one. An operator only asks for the join of a whole predicate; the rebalancer begins the moves.

// wantJoin records whether all parts of t's predicate are to be joined, and returns the first part.
func (m *tabletMap) wantJoin(t *pb.Tablet, isWanted bool) (*pb.Tablet, error) {
	name := wholeOf(t)
	parts := m.partsOf(name)
	if len(parts) == 0 || m.all[name] == nil {
		return nil, fault.New(fault.Invalid, "predicate %s is not split", name)
	}
	for _, p := range parts {
		if pin := m.all[p].Pin; pin != 0 && isWanted {
			return nil, fault.New(fault.Conflict, "the part %s is pinned to group %d; unpin it first", p, pin)
		}
	}
	return m.update(m.all[name], func(t *pb.Tablet) { t.WantsJoin = isWanted }), nil
}

// update stores a copy of t with changes that do not concern the groups, and returns it.
func (m *tabletMap) update(t *pb.Tablet, change func(*pb.Tablet)) *pb.Tablet {
	t = proto.CloneOf(t)
	change(t)
	m.set(t)
	return t
}

// wholeOf returns the name of t's predicate, which is also that of its first part.
func wholeOf(t *pb.Tablet) graph.Predicate {
	return graph.Predicate{Namespace: graph.Namespace(t.Namespace), Name: schema.PredicateOf(t.Predicate)}
}

// nextPart returns the part that follows t, or nil.
func (m *tabletMap) nextPart(t *pb.Tablet) (next *pb.Tablet) {
	for _, name := range m.partsOf(wholeOf(t)) {
		first := schema.FirstUID(name.Name)
		if first > schema.FirstUID(t.Predicate) && (next == nil || first < schema.FirstUID(next.Predicate)) {
			next = m.all[name]
		}
	}
	return next
}

// ownerOfMove returns the part into which t is being joined, or else t.
func (m *tabletMap) ownerOfMove(t *pb.Tablet) *pb.Tablet {
	if placement.IsAbsorbed(t) {
		for _, other := range m.unsettled {
			if other != t && other.Move.GetId() == t.Move.Id {
				return other
			}
		}
	}
	return t
}

// beginJoin returns lower with a move that joins it and the next part.
func (c *clusterState) beginJoin(lower *pb.Tablet, s *pb.MoveStep) (*pb.Tablet, error) {
	upper := c.tablets.nextPart(lower)
	switch {
	case upper == nil:
		return nil, fault.New(fault.Invalid, "no part follows %s", nameOf(lower))
	case lower.Move.GetJoinAt() != 0 && !placement.IsAbsorbed(lower):
		return lower, nil
	case lower.Group != upper.Group:
		return nil, fault.New(fault.Conflict, "%s and %s are in different groups; move one of them first", nameOf(lower), nameOf(upper))
	}
	a, err := checkMovable(lower)
	if err != nil {
		return nil, err
	}
	b, err := checkMovable(upper)
	if err != nil {
		return nil, err
	}
	if !a.SameDefinition(b) {
		return nil, fault.New(fault.Conflict, "%s and %s have different definitions; set the schema of the predicate again",
			nameOf(lower), nameOf(upper))
	}
	t := proto.CloneOf(lower)
	t.Move = &pb.Move{
		Id: c.tablets.newID(), To: t.Group, Base: max(c.moveBase(lower, s), c.moveBase(upper, s)), StartedMs: s.AtMs,
		JoinAt: uint64(schema.FirstUID(upper.Predicate)),
	}
	c.tablets.ended.started++
	return t, nil
}

// stepUpperPart does to the upper part of a join what a step has done to the lower one, which was old and is next. After the cutover,
// it removes the upper part, and adds it to next. The groups learn both from the one event about next.
func (c *clusterState) stepUpperPart(old, next *pb.Tablet) {
	upper := c.tablets.nextPart(old)
	switch {
	case next.Incarnation != old.Incarnation:
		last := &pb.PreviousCopy{Group: upper.Group, Incarnation: upper.Incarnation, CutoverTs: c.decided}
		copies := append(slices.Clip(upper.PreviousCopies), last)
		next.FormerParts = slices.Concat(next.FormerParts, upper.FormerParts, []*pb.Tablet{
			{Namespace: upper.Namespace, Predicate: upper.Predicate, Since: upper.Since, PreviousCopies: copies},
		})
		c.tablets.remove(nameOf(upper))
		next.WantsJoin = next.WantsJoin && c.tablets.nextPart(next) != nil
	case next.Move.GetFence() != upper.Move.GetFence():
		c.setTablet(c.tablets.withNewEpoch(upper, func(t *pb.Tablet) { t.Move = next.Move }))
	default:
		upper = proto.CloneOf(upper)
		upper.Move = next.Move
		c.setTablet(upper)
	}
}

// abortJoin ends the join in which the tablet p takes part, if any, because the schema changes.
func (c *clusterState) abortJoin(p graph.Predicate, reason string, atMs int64) {
	if t := c.tablets.all[p]; t.GetMove().GetJoinAt() != 0 {
		t = c.tablets.ownerOfMove(t)
		c.tablets.ended.add(t, pb.MoveOutcome_ENDED_SCHEMA_CHANGED, reason, atMs)
		next := c.tablets.withoutMove(t)
		c.stepUpperPart(t, next)
		c.setTablet(next)
	}
}

// giveUpJoin ends the wish to join the parts of t's predicate, if the move of t has just ended in a way that forbids another attempt.
func (m *tabletMap) giveUpJoin(t *pb.Tablet) {
	last, first := m.ended.moves[len(m.ended.moves)-1].Outcome, m.all[wholeOf(t)]
	if first.GetWantsJoin() && (last == pb.MoveOutcome_ENDED_CANCELLED || last == pb.MoveOutcome_ENDED_DIGEST_MISMATCH) {
		m.update(first, func(t *pb.Tablet) { t.WantsJoin = false })
	}
}

// discardCopies removes the previous copies and former parts of t that no snapshot from oldest on reads.
func discardCopies(t *pb.Tablet, oldest uint64) {
	t.PreviousCopies = slices.DeleteFunc(t.PreviousCopies, func(p *pb.PreviousCopy) bool { return p.CutoverTs <= oldest })
	for _, part := range t.FormerParts {
		discardCopies(part, oldest)
	}
	t.FormerParts = slices.DeleteFunc(t.FormerParts, func(part *pb.Tablet) bool { return len(part.PreviousCopies) == 0 })
}
