package state

import (
	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/schema"
)

// maxFences is the number of lifted fences after which a move is aborted.
const maxFences = 3

// applyMove executes a step of a move. A repeated request has the same result.
//
// Between the fence and the cutover, no transaction can commit on the tablet, because its epoch is not valid; see tabletMap.set.
// Transactions from before the fence have an older epoch, which never becomes valid again. A step takes effect at the highest
// decided timestamp. This timestamp is higher than s.Ts if a commit with a higher timestamp precedes the step in the log.
func (c *clusterState) applyMove(s *pb.MoveStep) any {
	c.decided = max(c.decided, s.Ts)
	name := graph.Predicate{Namespace: graph.Namespace(s.Namespace), Name: s.Predicate}
	t := c.tablets.all[name]
	if t == nil {
		return fault.New(fault.NotFound, "there is no predicate %s", name)
	}
	if s.Id != 0 {
		t = c.tablets.ownerOfMove(t)
	}
	var next *pb.Tablet
	var err error
	switch s.Kind {
	case pb.MoveKind_MOVE_PIN:
		next, err = c.pin(t, s.To)
	case pb.MoveKind_MOVE_WANT_JOIN:
		next, err = c.tablets.wantJoin(t, s.Outcome != pb.MoveOutcome_ENDED_CANCELLED)
	default:
		next, err = c.executeStep(t, s)
	}
	if err != nil {
		return err
	}
	return &pb.MoveReply{Tablet: next, Seqs: c.seqs()}
}

// isLateCutover reports whether s would split or join a tablet at a timestamp that is already decided. Groups may have this timestamp as
// their watermark, so two of them would assume different parts for the same snapshot, and a part could appear to be empty.
func (c *clusterState) isLateCutover(s *pb.MoveStep) bool {
	m := c.tablets.all[graph.Predicate{Namespace: graph.Namespace(s.Namespace), Name: s.Predicate}].GetMove()
	return s.Kind == pb.MoveKind_MOVE_CUTOVER && s.Ts <= c.decided && m.GetId() == s.Id && (m.GetSplitAt() != 0 || m.GetJoinAt() != 0)
}

// executeStep changes t and the other parts that its move concerns, and informs the groups. It returns t after the step.
func (c *clusterState) executeStep(t *pb.Tablet, s *pb.MoveStep) (next *pb.Tablet, err error) {
	if s.Kind == pb.MoveKind_MOVE_BEGIN_JOIN {
		next, err = c.beginJoin(t, s)
	} else {
		next, err = c.tablets.step(t, s, c.factsOf(t, s))
	}
	if err != nil || next == t {
		return next, err
	}
	switch {
	case t.Move.GetSplitAt() != 0 && next.Incarnation == t.Move.Id:
		c.addUpperPart(t, next) // before setTablet, so that every graph node belongs to a tablet at any time
	case t.Move.GetJoinAt() != 0 || next.Move.GetJoinAt() != 0:
		c.stepUpperPart(t, next)
	}
	c.setTablet(next)
	if next.Move == nil {
		c.tablets.giveUpJoin(next)
	}
	return next, nil
}

func (c *clusterState) factsOf(t *pb.Tablet, s *pb.MoveStep) moveFacts {
	f := moveFacts{
		decided: c.decided, base: c.moveBase(t, s), oldest: min(c.oldestSnapshot, s.OldestSnapshot), hasVoters: len(c.members.voters(s.To)) > 0,
		isHeld: t.Pin != 0 && !c.members.isDraining(t.Pin),
	}
	if position := c.followers.lowest(); position > 0 { // followers may still read snapshots that are older
		f.oldest = min(f.oldest, position)
	}
	return f
}

// moveFacts contains what a step of a move needs to know about the rest of the cluster.
type moveFacts struct {
	decided   uint64
	base      uint64 // base of a move that begins
	oldest    uint64 // oldest snapshot that may still be read
	hasVoters bool   // whether the destination of a move that begins has voters
	isHeld    bool   // whether the tablet is pinned to a group that is not draining
}

// step returns the tablet after the step. If the step was already executed, it returns t itself.
func (m *tabletMap) step(t *pb.Tablet, s *pb.MoveStep, f moveFacts) (*pb.Tablet, error) {
	if s.Kind == pb.MoveKind_MOVE_BEGIN {
		return m.beginMove(t, s, f)
	}
	if s.Kind == pb.MoveKind_MOVE_CUTOVER && t.Move == nil && t.Incarnation == s.Id {
		return t, nil
	}
	if t.Move == nil || t.Move.Id != s.Id {
		return nil, fault.New(fault.Aborted, "move %d of predicate %s has ended", s.Id, nameOf(t))
	}
	switch s.Kind {
	case pb.MoveKind_MOVE_FENCE:
		if t.Move.Fence != 0 {
			return t, nil
		}
		return m.withNewEpoch(t, func(t *pb.Tablet) { t.Move.Fence = f.decided }), nil
	case pb.MoveKind_MOVE_UNFENCE:
		if t.Move.Fence == 0 || t.Epoch != s.Epoch {
			return t, nil
		}
		return m.withNewEpoch(t, func(t *pb.Tablet) {
			t.Move.Fence = 0
			if t.Move.FenceAttempts++; t.Move.FenceAttempts == maxFences {
				m.ended.add(t, pb.MoveOutcome_ENDED_FENCE_TIMED_OUT, "copying the last changes repeatedly took longer than writers may wait", s.AtMs)
				t.Move = nil
			}
		}), nil
	case pb.MoveKind_MOVE_CUTOVER:
		return m.cutOver(t, s, f)
	case pb.MoveKind_MOVE_ABORT:
		outcome := s.Outcome
		if outcome == pb.MoveOutcome_ENDED_NOT {
			outcome = pb.MoveOutcome_ENDED_CANCELLED
		}
		m.ended.add(t, outcome, s.Reason, s.AtMs)
		return m.withoutMove(t), nil
	}
	return nil, fault.New(fault.Invalid, "unknown step %d of a move", s.Kind)
}

// withNewEpoch returns a copy of t with a new epoch and the changes that change makes.
func (m *tabletMap) withNewEpoch(t *pb.Tablet, change func(*pb.Tablet)) *pb.Tablet {
	t = proto.CloneOf(t)
	change(t)
	t.Epoch = m.newID()
	return t
}

// withoutMove returns a copy of t without its move. The copy has a new epoch only if the move had a fence. Otherwise the end of
// the move does not affect writers.
func (m *tabletMap) withoutMove(t *pb.Tablet) *pb.Tablet {
	if t.Move.GetFence() != 0 {
		return m.withNewEpoch(t, func(t *pb.Tablet) { t.Move = nil })
	}
	t = proto.CloneOf(t)
	t.Move = nil
	return t
}

func (m *tabletMap) beginMove(t *pb.Tablet, s *pb.MoveStep, f moveFacts) (*pb.Tablet, error) {
	name := nameOf(t)
	if t.Move != nil && t.Move.To == s.To && t.Move.SplitAt == s.SplitAt && t.Move.JoinAt == 0 {
		return t, nil
	}
	def, err := checkMovable(t)
	switch {
	case t.Move != nil:
		return nil, err
	case t.Group == s.To:
		return nil, fault.New(fault.Invalid, "predicate %s is in group %d already", name, s.To)
	case !f.hasVoters || s.To == zeroGroup:
		return nil, fault.New(fault.Invalid, "there is no group %d with voters to which predicate %s could move", s.To, name)
	case f.isHeld && s.To != t.Pin:
		return nil, fault.New(fault.Invalid, "predicate %s is pinned to group %d; unpin it, or pin it to group %d", name, t.Pin, s.To)
	case err != nil:
		return nil, err
	}
	if s.SplitAt != 0 {
		if err := m.checkSplit(name, def, graph.UID(s.SplitAt)); err != nil {
			return nil, err
		}
	}
	t = proto.CloneOf(t)
	t.Move = &pb.Move{Id: m.newID(), To: s.To, Base: f.base, StartedMs: s.AtMs, SplitAt: s.SplitAt}
	if s.SplitAt != 0 {
		m.newID() // Move.Id+1 is the incarnation of the copy with the upper part
	}
	m.ended.started++
	return t, nil
}

// checkMovable returns the definition of a tablet, or an error if no move of it can begin now.
func checkMovable(t *pb.Tablet) (*schema.Predicate, error) {
	name := nameOf(t)
	def, err := schema.DecodePredicate(t.Schema)
	switch {
	case err != nil:
		return nil, err
	case t.Move.GetJoinAt() != 0:
		return nil, fault.New(fault.Conflict, "predicate %s is being joined with another part; wait, or cancel move %d", name, t.Move.Id)
	case t.Move != nil:
		return nil, fault.New(fault.Conflict, "predicate %s is already moving to group %d; wait, or cancel that move", name, t.Move.To)
	case t.Fence != 0:
		return nil, fault.New(fault.Conflict, "predicate %s cannot move during a schema change; try again", name)
	case len(def.Building) > 0:
		return nil, fault.New(fault.Conflict, "predicate %s cannot move during an index build; try again when it is complete", name)
	}
	return def, nil
}

// cutOver makes the new copy the one that is served. It aborts the move if the digests of the two copies differ. Both digests
// must be from the current fence, because transactions may have committed between an earlier fence and this one.
func (m *tabletMap) cutOver(t *pb.Tablet, s *pb.MoveStep, f moveFacts) (*pb.Tablet, error) {
	if t.Move.Fence == 0 || t.Epoch != s.Epoch {
		return nil, fault.New(fault.Conflict, "the fence of predicate %s was lifted", nameOf(t))
	}
	if s.Source == nil || !proto.Equal(s.Source, s.Destination) {
		m.ended.add(t, pb.MoveOutcome_ENDED_DIGEST_MISMATCH, "the digests of the two copies differ", s.AtMs)
		return m.withoutMove(t), nil
	}
	m.ended.add(t, pb.MoveOutcome_ENDED_DONE, "", s.AtMs)
	return m.withNewEpoch(t, func(t *pb.Tablet) {
		discardCopies(t, f.oldest)
		t.PreviousCopies = append(t.PreviousCopies, &pb.PreviousCopy{Group: t.Group, Incarnation: t.Incarnation, CutoverTs: f.decided})
		if t.Move.SplitAt != 0 || t.Move.JoinAt != 0 {
			t.Schema = partDefinition(t.Schema, t.Predicate)
		}
		t.Group, t.Incarnation, t.Base, t.Move = t.Move.To, t.Move.Id, t.Move.Base, nil
	}), nil
}
