package admin

import (
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"dragg/cluster/placement"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// Operation is a long-running change of the cluster. Operations are derived from Zero's replicated state, so they also exist
// after a change of the leader.
type Operation struct {
	// ID is the id of a move, "drain-" and the id of a node, or "join-" and the namespace and name of a predicate.
	ID        string `json:"id"`
	Kind      string `json:"kind"`   // move, drain or join
	State     string `json:"state"`  // running, done or failed
	Reason    string `json:"reason"` // explains to operators why the operation is not done
	Namespace uint64 `json:"namespace"`
	Predicate string `json:"predicate"`  // predicate of a move or join
	From      uint32 `json:"from"`       // source group of a move, or group of the drained node
	To        uint32 `json:"to"`         // destination group of a move
	Node      uint64 `json:"node"`       // node that is drained
	Outcome   string `json:"outcome"`    // outcome of an ended move, as a constant for programs
	StartedAt string `json:"started_at"` // start time of a move, RFC 3339
	EndedAt   string `json:"ended_at"`
}

// Operations is the response of GET /v1/operations. Running operations come first. The ended ones follow, newest first.
type Operations struct {
	Operations []Operation `json:"operations"`
}

// States of an operation.
const (
	StateRunning = "running"
	StateDone    = "done"
	StateFailed  = "failed"
)

func operationsOf(s *pb.ZeroState) Operations {
	out := Operations{Operations: []Operation{}}
	for _, t := range s.Tablets {
		if placement.HasOwnMove(t) {
			out.Operations = append(out.Operations, runningMove(t))
		}
		if t.WantsJoin {
			out.Operations = append(out.Operations, joinOf(s, t))
		}
	}
	for _, m := range members(s) {
		if m.Draining {
			out.Operations = append(out.Operations, drainOf(s, m))
		}
	}
	for _, e := range slices.Backward(s.EndedMoves) {
		out.Operations = append(out.Operations, endedMove(e))
	}
	return out
}

func (v *V1) operation(r *http.Request) (any, error) { return v.operationBy(r, r.PathValue("id")) }

func (v *V1) operationBy(r *http.Request, id string) (any, error) {
	st, err := v.zeros.State(r.Context())
	if err != nil {
		return nil, err
	}
	if t := tabletOfJoin(st, id); t != nil {
		return joinOf(st, t), nil
	}
	all := operationsOf(st).Operations
	i := slices.IndexFunc(all, func(o Operation) bool { return o.ID == id })
	if i < 0 {
		return nil, fault.New(fault.NotFound, "id: there is no operation %q; GET /v1/operations lists the operations", id)
	}
	return all[i], nil
}

func idOf(move uint64) string { return strconv.FormatUint(move, 10) }

// runningMove returns the operation for the running move of t.
func runningMove(t *pb.Tablet) Operation {
	return Operation{
		ID: idOf(t.Move.Id), Kind: "move", State: StateRunning, Namespace: t.Namespace, Predicate: t.Predicate, From: t.Group, To: t.Move.To,
		StartedAt: formatTime(t.Move.StartedMs),
	}
}

// endedMove returns the operation for an ended move.
func endedMove(e *pb.EndedMove) Operation {
	o := Operation{
		ID: idOf(e.Id), Kind: "move", State: StateFailed, Namespace: e.Namespace, Predicate: e.Predicate, From: e.From, To: e.To,
		Outcome: outcomeOf(e), Reason: e.Reason, StartedAt: formatTime(e.StartedMs), EndedAt: formatTime(e.EndedMs),
	}
	if e.Outcome == pb.MoveOutcome_ENDED_DONE {
		o.State = StateDone
	}
	return o
}

// outcomeOf returns the outcome of a move: done, cancelled, timed_out, fence_timed_out, digest_mismatch, schema_changed or
// base_too_old.
func outcomeOf(e *pb.EndedMove) string { return OutcomeName(e.Outcome) }

// OutcomeName returns the name of a move's outcome in responses and metrics.
func OutcomeName(o pb.MoveOutcome) string {
	return strings.ToLower(strings.TrimPrefix(o.String(), "ENDED_"))
}

// isBlocked reports whether unresponsive nodes prevent the moves off a draining group.
func isBlocked(s *pb.ZeroState, group uint32) bool {
	g := placement.BalancedGroups(s)
	return len(s.Unresponsive) > 0 && (len(g.Active) == 0 || !slices.Contains(g.Draining, graph.GroupID(group)))
}

// drainOf returns the operation for the draining of m. If the whole group is draining, the operation is done when the group has
// no tablets and receives none. Otherwise it is done when m no longer leads the group. Then the node can be stopped or removed.
func drainOf(s *pb.ZeroState, m *pb.Member) Operation {
	o := Operation{ID: fmt.Sprintf("drain-%d", m.Id), Kind: "drain", State: StateRunning, Node: m.Id, From: m.Group}
	groups := placement.GroupsOf(s)
	if !slices.Contains(groups.Draining, graph.GroupID(m.Group)) {
		if s.Leaders[m.Group] == m.Id {
			o.Reason = fmt.Sprintf("the node still leads group %d", m.Group)
		} else {
			o.State = StateDone
		}
		return o
	}
	left := 0
	for _, t := range s.Tablets {
		if t.Group == m.Group || t.Move.GetTo() == m.Group {
			left++
		}
	}
	switch {
	case left == 0:
		o.State = StateDone
	case len(groups.Active) == 0:
		o.Reason = fmt.Sprintf("no other group can accept the %d tablets of group %d", left, m.Group)
	case isBlocked(s, m.Group):
		n := s.Unresponsive[max(0, slices.IndexFunc(s.Unresponsive, func(n *pb.Member) bool { return n.Group == m.Group }))]
		o.Reason = fmt.Sprintf("%d tablets remain; they cannot move while node %d of group %d is unresponsive", left, n.Id, n.Group)
	default:
		o.Reason = fmt.Sprintf("%d tablets remain", left)
	}
	return o
}
