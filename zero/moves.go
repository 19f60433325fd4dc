package zero

import (
	"context"
	"time"

	"google.golang.org/protobuf/proto"

	"dragg/cluster/admin"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
)

// mover executes the steps of moves. It also starts moves that balance the groups, and aborts moves without progress.
type mover struct {
	*overview
	leadership *leadership
	commits    *commitQueue
}

// Move implements cluster.Catalog.
func (s *Server) Move(ctx context.Context, m *pb.MoveStep) (*pb.MoveReply, error) {
	return s.mover.move(ctx, m)
}

func (s *mover) move(ctx context.Context, m *pb.MoveStep) (*pb.MoveReply, error) {
	m = proto.CloneOf(m)
	format := uint32(0)
	if m.Kind == pb.MoveKind_MOVE_BEGIN {
		st := s.describe()
		err := admin.CheckSplitSupport(st)
		if m.SplitAt != 0 && err != nil {
			return nil, err
		}
		if m.SplitAt != 0 || st.Site != nil && err == nil {
			format, m.OldestSnapshot = fsm.SplitFormat, s.reports.oldestSnapshot()
		}
	}
	if m.Kind > pb.MoveKind_MOVE_ABORT {
		if err := admin.CheckJoinSupport(s.describe()); err != nil {
			return nil, err
		}
		format, m.OldestSnapshot = fsm.JoinFormat, s.reports.oldestSnapshot()
	}
	if (m.Kind == pb.MoveKind_MOVE_PIN || m.Kind == pb.MoveKind_MOVE_BEGIN_JOIN) && s.group.LogFormat() >= fsm.RecheckFormat {
		format = fsm.RecheckFormat
	}
	if m.Kind == pb.MoveKind_MOVE_CUTOVER {
		if err := s.checkDestination(m); err != nil {
			return nil, err
		}
	}
	if m.Kind == pb.MoveKind_MOVE_CUTOVER && s.changesParts(m) && admin.CheckJoinSupport(s.describe()) == nil {
		format = fsm.JoinFormat // lets the state machine refuse a late cutover
	}
	res, err := s.commits.proposeAt(ctx, func(ts uint64) *pb.ZeroEntry {
		m.Ts, m.AtMs = ts, time.Now().UnixMilli()
		return &pb.ZeroEntry{Move: m, Format: format}
	})
	if err != nil {
		return nil, err
	}
	reply := res.(*pb.MoveReply)
	s.logStep(m, reply.Tablet)
	return reply, nil
}

// checkDestination returns an error if the destination of a move was dissolved, which Zeros without fsm.RecheckFormat permit.
func (s *mover) checkDestination(m *pb.MoveStep) error {
	move := s.machine.Tablet(graph.Predicate{Namespace: graph.Namespace(m.Namespace), Name: m.Predicate}).GetMove()
	if move != nil && countVoters(s.machine.Members(), move.To) == 0 {
		return fault.New(fault.Aborted, "group %d, to which predicate %s was moving, has been removed", move.To, m.Predicate)
	}
	return nil
}

// changesParts reports whether a step belongs to a split or a join.
func (s *mover) changesParts(m *pb.MoveStep) bool {
	move := s.machine.Tablet(graph.Predicate{Namespace: graph.Namespace(m.Namespace), Name: m.Predicate}).GetMove()
	return move.GetSplitAt() != 0 || move.GetJoinAt() != 0
}

// logStep logs the result of a step of a move.
func (s *mover) logStep(m *pb.MoveStep, t *pb.Tablet) {
	id := m.Id
	if id == 0 {
		id = t.Move.GetId()
	}
	lg := s.lg.With("predicate", t.Predicate, "namespace", t.Namespace, "move", id)
	switch m.Kind {
	case pb.MoveKind_MOVE_BEGIN:
		lg.Info("tablet move started", "from", t.Group, "to", m.To)
	case pb.MoveKind_MOVE_BEGIN_JOIN:
		lg.Info("join of two parts started", "group", t.Group)
	case pb.MoveKind_MOVE_WANT_JOIN:
		lg.Info("request to join all parts changed", "requested", t.WantsJoin)
	case pb.MoveKind_MOVE_PIN:
		lg.Info("pin of a tablet changed", "group", m.To)
	case pb.MoveKind_MOVE_FENCE:
		lg.Debug("moving tablet fenced", "timestamp", t.Move.GetFence())
	case pb.MoveKind_MOVE_UNFENCE:
		lg.Warn("fence of a moving tablet timed out", "attempts", t.Move.GetFenceAttempts(), "aborted", t.Move == nil)
	case pb.MoveKind_MOVE_CUTOVER:
		if t.Incarnation == m.Id {
			lg.Info("tablet moved", "to", t.Group)
		} else {
			lg.Error("tablet move aborted because the two copies differ", "source", m.Source, "target", m.Destination)
		}
	case pb.MoveKind_MOVE_ABORT:
		lg.Warn("tablet move aborted", "reason", m.Reason)
	}
}

const (
	// guardInterval is the time between checks of the moves.
	guardInterval = 200 * time.Millisecond
	// maxFence is the maximum duration of a fence. Writers of the tablet wait during that time.
	maxFence = 3 * time.Second
	// moveTimeout is the time without a progress report after which a move is aborted.
	moveTimeout = 10 * time.Minute
)

// guardMoves lifts fences that last too long, and aborts moves without progress.
func (s *mover) guardMoves(ctx context.Context) error {
	g := moveGuard{fenced: map[uint64]time.Time{}, firstSeen: map[uint64]time.Time{}}
	for now := range ticks(ctx, guardInterval) {
		if !s.leadership.isLeader() {
			g = moveGuard{fenced: map[uint64]time.Time{}, firstSeen: map[uint64]time.Time{}}
			continue
		}
		for _, step := range g.dueSteps(now, s.machine.MovingTablets(), s.reports.lastMoveReport) {
			if _, err := s.move(ctx, step); err != nil && ctx.Err() == nil && fault.ClassOf(err) != fault.Aborted {
				s.lg.Warn("recovering a tablet move failed; will retry", "predicate", step.Predicate, "move", step.Id, "err", err)
			}
		}
	}
	return ctx.Err()
}

// moveGuard records when this leader first saw each move and each fence of a move.
type moveGuard struct {
	fenced    map[uint64]time.Time // time at which each fence was first seen, by the epoch of the fenced tablet
	firstSeen map[uint64]time.Time // time at which each move was first seen, by its id
}

// dueSteps returns the steps that are due: fences to lift and moves to abort. The callback lastReport returns the time of a move's
// last progress report.
func (g *moveGuard) dueSteps(now time.Time, moving []*pb.Tablet, lastReport func(move uint64) time.Time) (due []*pb.MoveStep) {
	fenced, seen := map[uint64]time.Time{}, map[uint64]time.Time{}
	for _, t := range moving {
		step := &pb.MoveStep{Namespace: t.Namespace, Predicate: t.Predicate, Id: t.Move.Id}
		seen[t.Move.Id] = firstSeen(g.firstSeen, t.Move.Id, now)
		if t.Move.Fence != 0 {
			fenced[t.Epoch] = firstSeen(g.fenced, t.Epoch, now)
		}
		last := seen[t.Move.Id]
		if h := lastReport(t.Move.Id); h.After(last) {
			last = h
		}
		switch {
		case t.Move.Fence != 0 && now.Sub(fenced[t.Epoch]) > maxFence:
			step.Kind, step.Epoch = pb.MoveKind_MOVE_UNFENCE, t.Epoch
			due = append(due, step)
		case now.Sub(last) > moveTimeout:
			step.Kind, step.Outcome = pb.MoveKind_MOVE_ABORT, pb.MoveOutcome_ENDED_TIMED_OUT
			step.Reason = "no progress report for " + moveTimeout.String()
			due = append(due, step)
		}
	}
	g.fenced, g.firstSeen = fenced, seen
	return due
}

func firstSeen(times map[uint64]time.Time, id uint64, now time.Time) time.Time {
	if t, ok := times[id]; ok {
		return t
	}
	return now
}
