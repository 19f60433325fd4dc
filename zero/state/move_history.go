package state

import (
	"slices"

	"dragg/protos/pb"
)

// maxEnded is the number of ended moves that Zero keeps for operators.
const maxEnded = 100

// moveHistory contains the ended moves. It is part of the replicated state.
type moveHistory struct {
	moves   []*pb.EndedMove // newest last, at most maxEnded; immutable
	counts  []uint64        // number of all ended moves, indexed by pb.MoveOutcome
	started uint64
}

func newMoveHistory(p *pb.ZeroState) moveHistory {
	return moveHistory{moves: p.GetEndedMoves(), counts: p.GetEndedCounts(), started: p.GetMovesStarted()}
}

// add records that the move of t has ended. It does nothing if t is not moving.
func (e *moveHistory) add(t *pb.Tablet, outcome pb.MoveOutcome, reason string, atMs int64) {
	if t.Move == nil {
		return
	}
	for len(e.counts) <= int(outcome) {
		e.counts = append(e.counts, 0)
	}
	e.counts[outcome]++
	e.moves = append(e.moves, &pb.EndedMove{
		Id: t.Move.Id, Namespace: t.Namespace, Predicate: t.Predicate, From: t.Group, To: t.Move.To,
		Outcome: outcome, Reason: reason, StartedMs: t.Move.StartedMs, EndedMs: atMs, JoinAt: t.Move.JoinAt,
	})
	if n := len(e.moves) - maxEnded; n > 0 {
		e.moves = slices.Delete(e.moves, 0, n)
	}
}

func (e *moveHistory) save(p *pb.ZeroState) {
	p.EndedMoves, p.EndedCounts, p.MovesStarted = slices.Clone(e.moves), slices.Clone(e.counts), e.started
}
