package admin

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"dragg/protos/pb"
	"dragg/schema"
)

// JoinRequest is the body of POST /v1/tablets/{name}/join.
type JoinRequest struct {
	Namespace uint64 `json:"namespace"`
}

// join makes Zero join all parts of a predicate, in the group of the first one.
func (v *V1) join(r *http.Request) (any, error) {
	var want JoinRequest
	if err := readBody(r, &want); err != nil {
		return nil, err
	}
	op, err := v.setJoin(r, &pb.MoveStep{Kind: pb.MoveKind_MOVE_WANT_JOIN, Namespace: want.Namespace})
	return accepted{op}, err
}

// cancelJoin makes Zero begin no further move of a join.
func (v *V1) cancelJoin(r *http.Request) (any, error) {
	namespace, err := queryNamespace(r)
	if err != nil {
		return nil, err
	}
	return v.setJoin(r, &pb.MoveStep{Kind: pb.MoveKind_MOVE_WANT_JOIN, Namespace: namespace, Outcome: pb.MoveOutcome_ENDED_CANCELLED})
}

func (v *V1) setJoin(r *http.Request, step *pb.MoveStep) (Operation, error) {
	first, err := v.changeTablet(r, step)
	if err != nil {
		return Operation{}, err
	}
	st, err := v.zeros.State(r.Context())
	if err != nil {
		return Operation{}, err
	}
	return joinOf(st, first), nil
}

func joinID(first *pb.Tablet) string {
	return fmt.Sprintf("join-%d-%s", first.Namespace, first.Predicate)
}

// tabletOfJoin returns the first part of the predicate whose join has the given id, or nil if there is none.
func tabletOfJoin(s *pb.ZeroState, id string) *pb.Tablet {
	for _, t := range s.Tablets {
		if strings.HasSuffix(id, t.Predicate) && joinID(t) == id && schema.FirstUID(t.Predicate) == 0 {
			return t
		}
	}
	return nil
}

// joinOf returns the operation that joins the parts of a predicate. It is done if the predicate has one part, and has failed if it has
// several that Zero does not join.
func joinOf(s *pb.ZeroState, first *pb.Tablet) Operation {
	o := Operation{
		ID: joinID(first), Kind: "join", State: StateDone, Namespace: first.Namespace, Predicate: first.Predicate, From: first.Group,
		To: first.Group,
	}
	isPart := func(namespace uint64, name string) bool {
		return namespace == first.Namespace && schema.PredicateOf(name) == first.Predicate
	}
	parts := slices.DeleteFunc(slices.Clone(s.Tablets), func(t *pb.Tablet) bool { return !isPart(t.Namespace, t.Predicate) })
	if len(parts) == 1 {
		return o
	}
	o.State, o.Reason = StateRunning, fmt.Sprintf("%d parts remain", len(parts))
	if !first.WantsJoin {
		o.State, o.Reason = StateFailed, o.Reason+", and the join was stopped"
	}
	if slices.ContainsFunc(parts, func(t *pb.Tablet) bool { return t.Move != nil }) {
		return o
	}
	for _, m := range s.Unresponsive {
		if first.WantsJoin && (m.Group == 0 || slices.ContainsFunc(parts, func(t *pb.Tablet) bool { return t.Group == m.Group })) {
			o.Reason += fmt.Sprintf("; they wait for node %d of group %d, which is unresponsive", m.Id, m.Group)
			return o
		}
	}
	for _, e := range slices.Backward(s.EndedMoves) {
		if isPart(e.Namespace, e.Predicate) {
			if e.Outcome != pb.MoveOutcome_ENDED_DONE {
				o.Reason += fmt.Sprintf("; move %d has ended as %s: %s", e.Id, outcomeOf(e), e.Reason)
			}
			break
		}
	}
	return o
}
