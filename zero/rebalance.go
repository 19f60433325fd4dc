package zero

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"dragg/cluster/placement"
	"dragg/graph"
	"dragg/protos/pb"
)

// rebalanceInterval is the time between checks whether a move is due.
const rebalanceInterval = time.Second

// rebalance begins the moves of the plan when they are due; see package placement.
func (s *mover) rebalance(ctx context.Context) error {
	b := newBalancer(time.Now())
	for now := range ticks(ctx, rebalanceInterval) {
		if !s.leadership.isLeader() {
			b = newBalancer(now)
			continue
		}
		moves, waiting := b.next(now, s.describe())
		s.reports.setWaiting(waiting)
		for _, m := range moves {
			s.lg.Info("moving a tablet", "predicate", m.Predicate.String(), "from", m.From, "to", m.To, "reason", m.Reason)
			reply, err := s.move(ctx, m.Step())
			if err == nil {
				b.recordMove(now, m, reply.Tablet.Move.GetId())
			} else if ctx.Err() == nil {
				s.lg.Warn("starting a tablet move failed", "predicate", m.Predicate.String(), "to", m.To, "err", err)
				b.refused[m.Predicate] = now
			}
		}
	}
	return ctx.Err()
}

// balancer chooses the next moves, based on the times of earlier ones.
type balancer struct {
	began     time.Time                     // time at which this Zero began to lead
	lastMoves map[groupPair]lastMove        // the last move that has balanced two groups
	firstSeen map[uint64]time.Time          // by incarnation: time when the copy was first seen
	isChosen  map[uint64]bool               // by incarnation: the copy is from a move that no operator has asked for
	refused   map[graph.Predicate]time.Time // time at which a move of the tablet could not begin
}

// groupPair contains two groups, the lower one first.
type groupPair [2]graph.GroupID

func pairOf(m placement.Move) groupPair { return groupPair{min(m.From, m.To), max(m.From, m.To)} }

type lastMove struct {
	time  time.Time
	share float64 // see placement.Move; the smaller it is, the sooner the next move follows
}

func newBalancer(now time.Time) *balancer {
	return &balancer{
		began: now, lastMoves: map[groupPair]lastMove{}, firstSeen: map[uint64]time.Time{}, isChosen: map[uint64]bool{},
		refused: map[graph.Predicate]time.Time{},
	}
}

const (
	// moveCooldown is the number of the policy's intervals for which a tablet stays in its group after a move or a failed move,
	// whatever its load.
	moveCooldown = 3
	// retryInterval is the time after which a failed move is retried if an operator has asked for it, for example by a drain.
	retryInterval = time.Minute
	// shortRetryInterval replaces retryInterval for a move that has failed before it copied data.
	shortRetryInterval = 15 * time.Second
	// maxFirstDelay limits the time for which a new leader observes the load before it balances the groups.
	maxFirstDelay = time.Minute
)

// next returns the moves that are due, and the reasons why others are delayed. Moves that an operator has asked for are always due. The
// policy's interval delays only the moves that balance the groups.
func (b *balancer) next(now time.Time, st *pb.ZeroState) (due []placement.Move, waiting []string) {
	interval := time.Duration(st.Policy.GetIntervalMs()) * time.Millisecond
	b.recordCopies(now, st)
	if !placement.HasRequiredMoves(st) && (st.Policy.GetOff() || len(placement.BalancedGroups(st).Active) < 2) {
		return nil, nil
	}
	isPaused := st.Policy.GetOff() || len(placement.Obstacles(st)) > 0
	c := placement.ClusterOf(st)
	if resting := b.markResting(now, st, c.Tablets, moveCooldown*interval); len(resting) > 0 && !isPaused {
		waiting = append(waiting, fmt.Sprintf("%d tablets, including %s, stay for up to %v after their last move or its failure",
			len(resting), resting[0], moveCooldown*interval))
	}
	plan, _ := c.Plan(placement.MaxPlanMoves)
	isDelayed := false
	due = placement.Startable(st, plan, func(m placement.Move) bool {
		if m.Cause != placement.Balance || isPaused {
			return m.Cause.IsRequired() || !isPaused
		}
		from := b.began.Add(min(interval, maxFirstDelay))
		if last, ok := b.lastMoves[pairOf(m)]; ok {
			from = last.time.Add(time.Duration(last.share * float64(interval)))
		}
		if now.Before(from) && !isDelayed {
			isDelayed = true
			waiting = append(waiting, fmt.Sprintf("the next move between the groups %d and %d is due in %v",
				m.From, m.To, from.Sub(now).Round(time.Second)))
		}
		return !now.Before(from)
	})
	return due, waiting
}

// recordMove records that a move has begun. id is also the incarnation of its copy.
func (b *balancer) recordMove(now time.Time, m placement.Move, id uint64) {
	if m.Cause == placement.Balance {
		b.lastMoves[pairOf(m)] = lastMove{now, m.Share}
	}
	b.isChosen[id] = !m.Cause.IsRequired()
}

// recordCopies records when the current copies of the tablets were first seen, and forgets other copies.
func (b *balancer) recordCopies(now time.Time, st *pb.ZeroState) {
	seen, isChosen := make(map[uint64]time.Time, len(b.firstSeen)), map[uint64]bool{}
	for _, t := range st.Tablets {
		if len(t.PreviousCopies) > 0 {
			seen[t.Incarnation] = firstSeen(b.firstSeen, t.Incarnation, now)
		}
		for _, id := range []uint64{t.Incarnation, t.Move.GetId()} {
			if b.isChosen[id] {
				isChosen[id] = true
			}
		}
	}
	b.firstSeen, b.isChosen = seen, isChosen
	maps.DeleteFunc(b.refused, func(_ graph.Predicate, at time.Time) bool { return now.Sub(at) >= shortRetryInterval })
}

// markResting marks the tablets that must stay because of their last move, and returns their names. tablets are those of st. Otherwise
// the same tablet would be copied again and again. A tablet that an operator has moved can be gathered immediately, because only a pin
// says that it must stay.
func (b *balancer) markResting(now time.Time, st *pb.ZeroState, tablets []placement.Tablet, cooldown time.Duration) []graph.Predicate {
	var resting []graph.Predicate
	last := map[graph.Predicate]*pb.EndedMove{}
	for _, e := range st.EndedMoves {
		last[graph.Predicate{Namespace: graph.Namespace(e.Namespace), Name: e.Predicate}] = e
	}
	for i, source := range st.Tablets {
		t := &tablets[i]
		seen, hasMoved := b.firstSeen[source.Incarnation]
		t.HasMoved = hasMoved && now.Sub(seen) < cooldown
		t.IsSettled = t.HasMoved && b.isChosen[source.Incarnation]
		harmless := []pb.MoveOutcome{pb.MoveOutcome_ENDED_DONE, pb.MoveOutcome_ENDED_SCHEMA_CHANGED}
		if e := last[t.Predicate]; e != nil && !slices.Contains(harmless, e.Outcome) {
			age, retry := now.Sub(time.UnixMilli(e.EndedMs)), retryInterval
			if e.Outcome == pb.MoveOutcome_ENDED_BASE_TOO_OLD {
				retry = shortRetryInterval
			}
			t.IsSettled, t.IsDelayed = t.IsSettled || age < cooldown, age < retry
		}
		if _, ok := b.refused[t.Predicate]; ok {
			t.IsDelayed, t.IsSettled = true, true
		}
		if t.HasMoved || t.IsSettled {
			resting = append(resting, t.Predicate)
		}
	}
	return resting
}
