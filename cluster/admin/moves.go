package admin

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strconv"
	"time"

	"dragg/cluster/placement"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/sleep"
	"dragg/internal/storedname"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
)

// MoveInfo is a running move in the response of GET /v1/moves.
type MoveInfo struct {
	ID        uint64 `json:"id"`
	Namespace uint64 `json:"namespace"`
	Predicate string `json:"predicate"`
	From      uint32 `json:"from"`
	To        uint32 `json:"to"`             // equal to From if the move joins the tablet and its next part
	Phase     string `json:"phase"`          // "copy", or "fenced" while writes are blocked
	Step      string `json:"step"`           // last step reported by the destination group
	Bytes     int64  `json:"bytes"`          // bytes that the current leader of the destination group has received
	Tries     uint32 `json:"fence_attempts"` // number of fences that were removed because they took too long
	Since     string `json:"started_at"`     // RFC 3339
}

// Moves is the response of GET /v1/moves.
type Moves struct {
	Moves []MoveInfo `json:"moves"`
}

func movesOf(s *pb.ZeroState) Moves {
	out := Moves{Moves: []MoveInfo{}}
	for _, t := range s.Tablets {
		if !placement.HasOwnMove(t) {
			continue
		}
		m := MoveInfo{
			ID: t.Move.Id, Namespace: t.Namespace, Predicate: t.Predicate, From: t.Group, To: t.Move.To, Phase: "copy",
			Tries: t.Move.FenceAttempts, Since: formatTime(t.Move.StartedMs),
		}
		if t.Move.Fence != 0 {
			m.Phase = "fenced"
		}
		for _, p := range s.Progress {
			if p.Id == m.ID {
				m.Step, m.Bytes = p.Step, p.Bytes
			}
		}
		out.Moves = append(out.Moves, m)
	}
	slices.SortFunc(out.Moves, func(a, b MoveInfo) int { return cmp.Compare(a.ID, b.ID) })
	return out
}

// formatTime formats a time, or returns "" if it is unknown.
func formatTime(ms int64) string {
	if ms == 0 {
		return ""
	}
	return time.UnixMilli(ms).UTC().Format(time.RFC3339Nano)
}

// MoveRequest is the body of POST /v1/tablets/{name}/move.
type MoveRequest struct {
	Group     uint32 `json:"group"`
	Namespace uint64 `json:"namespace"`
}

// move begins the move of a tablet. If the same move is running, it returns that operation.
func (v *V1) move(r *http.Request) (any, error) {
	var want MoveRequest
	if err := readBody(r, &want); err != nil {
		return nil, err
	}
	_, p, err := v.destination(r, want.Namespace, want.Group)
	if err != nil {
		return nil, err
	}
	return v.beginMove(r, beginStep(p, want.Group, 0))
}

// moveInterval is the interval at which MoveTablet checks whether the move has ended.
const moveInterval = 200 * time.Millisecond

// MoveTablet moves a tablet to another group, and returns its former group when the move has ended.
func MoveTablet(ctx context.Context, zeros Operator, p graph.Predicate, to uint32) (from uint32, err error) {
	st, err := zeros.State(ctx)
	if err == nil {
		err = checkDestination(st, p, to)
	}
	if err != nil {
		return 0, err
	}
	reply, err := zeros.Move(ctx, beginStep(p, to, 0))
	if err != nil {
		return 0, err
	}
	id := reply.Tablet.Move.GetId()
	for {
		if sleep.For(ctx, moveInterval) != nil {
			return 0, fault.New(fault.Unavailable, "%s is still moving; GET /v1/moves shows the progress", p)
		}
		st, err := zeros.State(ctx)
		if err != nil {
			continue // the move continues while Zero has no leader
		}
		if i := slices.IndexFunc(st.EndedMoves, func(e *pb.EndedMove) bool { return e.Id == id }); i >= 0 {
			if e := st.EndedMoves[i]; e.Outcome != pb.MoveOutcome_ENDED_DONE {
				return 0, fault.New(fault.Aborted, "the move of %s has failed: %s: %s", p, outcomeOf(e), e.Reason)
			}
			return reply.Tablet.Group, nil
		}
	}
}

// beginStep returns the first step of a move. If splitAt is not 0, the move splits the tablet at this uid.
func beginStep(p graph.Predicate, to uint32, splitAt uint64) *pb.MoveStep {
	return &pb.MoveStep{
		Kind: pb.MoveKind_MOVE_BEGIN, Namespace: uint64(p.Namespace), Predicate: p.Name, To: to, SplitAt: splitAt,
	}
}

// destination returns the state of the cluster and the predicate that a request wants to move. It returns an error if there is no such
// predicate or group.
func (v *V1) destination(r *http.Request, namespace uint64, group uint32) (*pb.ZeroState, graph.Predicate, error) {
	p := graph.Predicate{Namespace: graph.Namespace(namespace), Name: r.PathValue("name")}
	st, err := v.zeros.State(r.Context())
	if err == nil {
		err = checkDestination(st, p, group)
	}
	return st, p, err
}

// checkDestination returns an error if there is no such predicate or group.
func checkDestination(st *pb.ZeroState, p graph.Predicate, group uint32) error {
	switch {
	case group == 0:
		return fault.New(fault.Invalid, "group: specify the destination group of %s; GET /v1/groups lists the groups", p)
	case !slices.ContainsFunc(st.Members, func(m *pb.Member) bool { return m.Group == group }):
		return fault.New(fault.NotFound, "group: there is no group %d; GET /v1/groups lists the groups", group)
	}
	_, err := findTablet(st, p)
	return err
}

// findTablet returns the tablet called p, or an error if there is none.
func findTablet(st *pb.ZeroState, p graph.Predicate) (*pb.Tablet, error) {
	i := slices.IndexFunc(st.Tablets, func(t *pb.Tablet) bool { return graph.Namespace(t.Namespace) == p.Namespace && t.Predicate == p.Name })
	if i < 0 {
		return nil, fault.New(fault.NotFound, "name: there is no predicate %s; GET /v1/tablets lists the predicates%s",
			p, storedname.Hint(p.Name))
	}
	return st.Tablets[i], nil
}

// SplitRequest is the body of POST /v1/tablets/{name}/split.
type SplitRequest struct {
	Group     uint32 `json:"group"`
	Namespace uint64 `json:"namespace"`
	At        string `json:"at"` // the first uid of the new part
}

// split begins to move a tablet to another group, where it becomes two tablets. If the same move is running, it returns that operation.
func (v *V1) split(r *http.Request) (any, error) {
	var want SplitRequest
	if err := readBody(r, &want); err != nil {
		return nil, err
	}
	st, p, err := v.destination(r, want.Namespace, want.Group)
	if err != nil {
		return nil, err
	}
	if err := CheckSplitSupport(st); err != nil {
		return nil, err
	}
	at, err := strconv.ParseUint(want.At, 0, 64)
	if err != nil || at == 0 {
		return nil, fault.New(fault.Invalid, "at: %q is not a uid, such as 0x4e21", want.At)
	}
	return v.beginMove(r, beginStep(p, want.Group, at))
}

// CheckSplitSupport returns an error if a node cannot serve split predicates, because it runs an older version.
func CheckSplitSupport(st *pb.ZeroState) error {
	if st.LogFormat < fsm.SplitFormat {
		return fault.New(fault.Disabled, "a node runs an older version that cannot serve split predicates, or it has not responded yet: "+
			"upgrade or start it first")
	}
	return nil
}

// beginMove executes the first step of a move, and returns its operation.
func (v *V1) beginMove(r *http.Request, step *pb.MoveStep) (any, error) {
	reply, err := v.zeros.Move(r.Context(), step)
	if err != nil {
		return nil, err
	}
	return accepted{runningMove(reply.Tablet)}, nil
}

// cancel cancels a running move. The tablet stays in its source group.
func (v *V1) cancel(r *http.Request) (any, error) {
	id, err := pathNumber(r, "id", 64)
	if err != nil {
		return nil, err
	}
	st, err := v.zeros.State(r.Context())
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(st.Tablets, func(t *pb.Tablet) bool { return t.Move.GetId() == id && id != 0 })
	if i < 0 {
		for _, e := range st.EndedMoves {
			if e.Id == id {
				return nil, fault.New(fault.Conflict, "id: move %d has already ended: %s", id, outcomeOf(e))
			}
		}
		return nil, fault.New(fault.NotFound, "id: there is no move %d; GET /v1/moves lists the running moves", id)
	}
	t := st.Tablets[i]
	if _, err := v.zeros.Move(r.Context(), &pb.MoveStep{
		Kind: pb.MoveKind_MOVE_ABORT, Id: id, Namespace: t.Namespace, Predicate: t.Predicate,
		Reason: cmp.Or(r.URL.Query().Get("reason"), "cancelled by an operator"),
	}); err != nil {
		return nil, err
	}
	return v.operationBy(r, idOf(id))
}
