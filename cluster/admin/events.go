package admin

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"time"

	"dragg/graph"
	"dragg/protos/pb"
)

// ClusterEvent is something that happened to a node or a tablet.
type ClusterEvent struct {
	Time  time.Time `json:"time"`
	Kind  string    `json:"kind"`  // started, silent, returned, leads, no_leader, removed, moved or move_failed
	Group uint32    `json:"group"` // group of the node, or source group of the move
	Node  uint64    `json:"node"`  // 0 for a move
	Text  string    `json:"text"`
}

// ClusterEvents is the response of GET /v1/events. The newest event is the first.
type ClusterEvents struct {
	Events []ClusterEvent `json:"events"`
}

// movesTimeout limits the wait for the leading Zero, which only the events of moves need.
const movesTimeout = 2 * time.Second

// events returns the recent events. It needs no leading Zero.
func (v *V1) events(r *http.Request) (any, error) {
	h, err := v.history(r.Context(), &pb.HistoryRequest{})
	if err != nil {
		return nil, err
	}
	out := ClusterEvents{Events: []ClusterEvent{}}
	for _, e := range h.Events {
		out.Events = append(out.Events, ClusterEvent{time.UnixMilli(e.TimeMs).UTC(), e.Kind, e.Group, e.Id, e.Text})
	}
	ctx, cancel := context.WithTimeout(r.Context(), movesTimeout)
	defer cancel()
	if st, err := v.zeros.State(ctx); err == nil {
		for _, m := range st.EndedMoves {
			out.Events = append(out.Events, eventOfMove(m))
		}
	}
	slices.SortStableFunc(out.Events, func(a, b ClusterEvent) int { return a.Time.Compare(b.Time) })
	slices.Reverse(out.Events)
	return out, nil
}

func eventOfMove(m *pb.EndedMove) ClusterEvent {
	name := graph.Predicate{Namespace: graph.Namespace(m.Namespace), Name: m.Predicate}
	e := ClusterEvent{Time: time.UnixMilli(m.EndedMs).UTC(), Kind: "moved", Group: m.From}
	switch {
	case m.Outcome != pb.MoveOutcome_ENDED_DONE:
		e.Kind, e.Text = "move_failed", fmt.Sprintf("The move of %s from group %d to %d ended early: %s", name, m.From, m.To, m.Reason)
	case m.From == m.To:
		e.Text = fmt.Sprintf("Two parts of %s were joined in group %d", name, m.To)
	default:
		e.Text = fmt.Sprintf("Tablet %s moved from group %d to %d", name, m.From, m.To)
	}
	return e
}
