package placement

import (
	"cmp"

	"dragg/graph"
	"dragg/protos/pb"
)

// DefaultMaxMoves is the number of groups that receive tablets at the same time, unless the policy has another one.
const DefaultMaxMoves = 8

// MaxMovesOf returns the number of groups that may receive tablets at the same time.
func MaxMovesOf(p *pb.RebalancePolicy) int { return cmp.Or(int(p.GetMaxMoves()), DefaultMaxMoves) }

// Startable returns the moves of a plan for st that can begin now. A group exchanges tablets with only one other group at a time, and a
// move that depends on an earlier one must wait. isDue can delay further moves. It is not called for those with WithPrevious.
func Startable(st *pb.ZeroState, plan []Move, isDue func(Move) bool) (out []Move) {
	isOccupied, receivers := map[graph.GroupID]bool{}, map[graph.GroupID]bool{}
	occupy := func(from, to graph.GroupID) { isOccupied[from], isOccupied[to], receivers[to] = true, true, true }
	for _, t := range st.Tablets {
		if t.Move != nil {
			occupy(graph.GroupID(t.Group), graph.GroupID(t.Move.To))
		}
	}
	gives, receives, isPlanned := map[graph.GroupID]bool{}, map[graph.GroupID]bool{}, map[graph.Predicate]bool{}
	starts := false
	for _, m := range plan {
		if !m.WithPrevious {
			// Without the earlier moves, the gap between the two groups must not be smaller than it was in the plan.
			isDependent := isPlanned[m.Predicate] || m.Cause == Balance && (receives[m.From] || gives[m.To])
			starts = !isDependent && !isOccupied[m.From] && !isOccupied[m.To] && len(receivers) < MaxMovesOf(st.Policy) && isDue(m)
		}
		if starts && !isPlanned[m.Predicate] {
			occupy(m.From, m.To)
			out = append(out, m)
		}
		gives[m.From], receives[m.To], isPlanned[m.Predicate] = true, true, true
	}
	return out
}

// Step returns the request to Zero that begins the move.
func (m Move) Step() *pb.MoveStep {
	s := &pb.MoveStep{
		Namespace: uint64(m.Predicate.Namespace), Predicate: m.Predicate.Name, Kind: pb.MoveKind_MOVE_BEGIN, To: uint32(m.To),
		SplitAt: uint64(m.SplitAt),
	}
	if m.From == m.To {
		s.Kind = pb.MoveKind_MOVE_BEGIN_JOIN
	}
	return s
}
