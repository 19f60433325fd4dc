package zero

import (
	"context"
	"slices"
	"time"

	"dragg/cluster/placement"
	"dragg/graph"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
)

// rebalanceInterval is the time between checks whether a move is due.
const rebalanceInterval = time.Second

// rebalance moves tablets off draining groups and balances the other groups, one tablet at a time.
func (s *mover) rebalance(ctx context.Context) error {
	b := newBalancer(time.Now())
	for now := range ticks(ctx, rebalanceInterval) {
		if !s.leadership.isLeader() {
			b = newBalancer(now)
			continue
		}
		m, ok := b.next(now, s.describe())
		if !ok {
			continue
		}
		if err := s.beginMove(ctx, m); err != nil && ctx.Err() == nil {
			s.lg.Warn("starting a tablet move failed", "predicate", m.Predicate.String(), "to", m.To, "err", err)
		}
	}
	return ctx.Err()
}

// balancer chooses the next move, based on the times of earlier ones.
type balancer struct {
	lastMove  time.Time            // time of the last move that balanced the groups
	lastShare float64              // Share of that move; the smaller it is, the sooner the next move follows
	firstSeen map[uint64]time.Time // by incarnation: time when the copy was first seen
}

func newBalancer(now time.Time) *balancer {
	return &balancer{lastMove: now, lastShare: 1, firstSeen: map[uint64]time.Time{}}
}

const (
	// moveCooldown is the number of the policy's intervals for which a tablet stays in its group after a move or a failed move,
	// whatever its load.
	moveCooldown = 3
	// drainRetryInterval is the time after which a failed move off a draining group is retried.
	drainRetryInterval = time.Minute
)

// next returns the move that is due, if any. Moves off draining groups come first and ignore the policy's interval and
// thresholds.
func (b *balancer) next(now time.Time, st *pb.ZeroState) (placement.Move, bool) {
	interval := time.Duration(st.Policy.GetIntervalMs()) * time.Millisecond
	b.recordCopies(now, st)
	groups, worth := placement.BalancedGroups(st), placement.PolicyOf(st.Policy)
	if slices.ContainsFunc(st.Tablets, func(t *pb.Tablet) bool { return t.Move != nil }) {
		return placement.Move{}, false
	}
	if len(groups.Draining) > 0 {
		m, ok := placement.NextMove(groups, b.tablets(now, st, 0, drainRetryInterval), worth)
		if ok && slices.Contains(groups.Draining, m.From) {
			return m, true
		}
	}
	if st.Policy.GetOff() || now.Sub(b.lastMove) < time.Duration(b.lastShare*float64(interval)) || len(placement.BlockingReasons(st)) > 0 {
		return placement.Move{}, false
	}
	groups.Draining = nil
	m, ok := placement.NextMove(groups, b.tablets(now, st, moveCooldown*interval, moveCooldown*interval), worth)
	if ok {
		b.lastMove, b.lastShare = now, m.Share
	}
	return m, ok
}

// recordCopies records when the current copies of the tablets were first seen.
func (b *balancer) recordCopies(now time.Time, st *pb.ZeroState) {
	seen := make(map[uint64]time.Time, len(st.Tablets))
	for _, t := range st.Tablets {
		seen[t.Incarnation] = firstSeen(b.firstSeen, t.Incarnation, now)
	}
	b.firstSeen = seen
}

// tablets returns the tablets for planning. A pinned tablet stays in its group. tablets pins those that were moved less than cooldown
// ago, and those whose move failed less than retry ago. Otherwise the same tablet would be copied again and again.
func (b *balancer) tablets(now time.Time, st *pb.ZeroState, cooldown, retry time.Duration) []placement.Tablet {
	out, failed := placement.TabletsOf(st), map[graph.Predicate]bool{}
	for _, e := range st.EndedMoves {
		recent := now.Sub(time.UnixMilli(e.EndedMs)) < retry
		failedMove := e.Outcome != pb.MoveOutcome_ENDED_DONE && e.Outcome != pb.MoveOutcome_ENDED_SCHEMA_CHANGED
		failed[graph.Predicate{Namespace: graph.Namespace(e.Namespace), Name: e.Predicate}] = recent && failedMove
	}
	for i, t := range st.Tablets {
		moved := len(t.PreviousCopies) > 0 && now.Sub(b.firstSeen[t.Incarnation]) < cooldown
		out[i].Pinned = out[i].Pinned || moved || failed[out[i].Predicate]
		if st.LogFormat < fsm.SplitFormat { // a node runs a version that does not support split predicates
			out[i].Middle = 0
		}
	}
	return out
}

func (s *mover) beginMove(ctx context.Context, m placement.Move) error {
	s.lg.Info("moving a tablet", "predicate", m.Predicate.String(), "from", m.From, "to", m.To, "reason", m.Reason)
	_, err := s.move(ctx, &pb.MoveStep{
		Namespace: uint64(m.Predicate.Namespace), Predicate: m.Predicate.Name, Kind: pb.MoveKind_MOVE_BEGIN, To: uint32(m.To),
		SplitAt: uint64(m.SplitAt),
	})
	return err
}
