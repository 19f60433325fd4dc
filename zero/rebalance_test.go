package zero

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"dragg/cluster/placement"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/seed"
	"dragg/protos/pb"
	"dragg/schema"
)

// balancerTest is a simulated cluster with a balancer.
type balancerTest struct {
	st  *pb.ZeroState
	now time.Time
	b   *balancer

	waiting []string // result of the last call of next
}

func newBalancerTest(groups ...uint32) *balancerTest {
	e := &balancerTest{st: &pb.ZeroState{Policy: &pb.RebalancePolicy{IntervalMs: 10_000, MinGain: 30}}, now: time.Unix(1000, 0)}
	for i, g := range groups {
		e.st.Members = append(e.st.Members, &pb.Member{Id: uint64(i + 1), Group: uint32(i%2 + 1)})
		p := &schema.Predicate{Name: graph.Pred(fmt.Sprint("p", i)), Type: types.String}
		e.st.Tablets = append(e.st.Tablets, &pb.Tablet{Predicate: p.Name.Name, Group: g, Incarnation: uint64(10 + i), Schema: p.AppendBinary(nil)})
		e.st.Loads = append(e.st.Loads, &pb.TabletLoad{Incarnation: uint64(10 + i), Bytes: 100 << 20, Reports: 1})
	}
	e.b = newBalancer(e.now)
	return e
}

// next advances the time, applies the moves that are then due, and returns their description.
func (e *balancerTest) next(delay time.Duration) string {
	e.now = e.now.Add(delay)
	var moves []placement.Move
	var texts []string
	moves, e.waiting = e.b.next(e.now, e.st)
	for _, m := range moves {
		i := slices.IndexFunc(e.st.Tablets, func(t *pb.Tablet) bool { return t.Predicate == m.Predicate.Name })
		e.move(i, uint32(m.To))
		e.b.recordMove(e.now, m, e.st.Tablets[i].Incarnation)
		texts = append(texts, fmt.Sprintf("%s to %d", m.Predicate.Name, m.To))
	}
	return strings.Join(texts, ", ")
}

// move moves the tablet with the given index.
func (e *balancerTest) move(i int, to uint32) {
	t := e.st.Tablets[i]
	t.Group, t.Incarnation = to, t.Incarnation+100
	t.PreviousCopies = append(t.PreviousCopies, &pb.PreviousCopy{})
	e.st.Loads[i].Incarnation = t.Incarnation
}

func (e *balancerTest) expect(t *testing.T, what string, delay time.Duration, want string) {
	t.Helper()
	if got := e.next(delay); got != want {
		t.Errorf("%s: next action %q, want %q", what, got, want)
	}
}

// The balancer starts one move at a time between two groups, at intervals and only in a healthy cluster. It does not move the same tablet again
// soon.
func TestBalancer(t *testing.T) {
	e := newBalancerTest(1, 1, 1, 1)
	e.expect(t, "too early", 5*time.Second, "")
	e.st.Unresponsive = e.st.Members[:1]
	e.expect(t, "a node is unresponsive", 20*time.Second, "")
	e.st.Unresponsive = nil
	e.st.Tablets[3].Move = &pb.Move{}
	e.expect(t, "a tablet moves", 20*time.Second, "")
	e.st.Tablets[3].Move = nil
	e.st.Policy.Off = true
	e.expect(t, "it is off", 20*time.Second, "")
	e.st.Policy.Off = false
	e.expect(t, "the first", 20*time.Second, "p0 to 2")
	e.expect(t, "immediately after the first", time.Second, "")
	e.expect(t, "the second", 10*time.Second, "p1 to 2")
	e.expect(t, "the groups are balanced", time.Hour, "")
	for _, tb := range e.st.Tablets { // all tablets are in group 2 now, and recently moved ones must stay
		tb.Group = 2
	}
	e.st.Tablets[2].Incarnation++
	e.st.Loads[2].Incarnation++
	e.expect(t, "only p0 and p1 can move", time.Hour, "p0 to 1")

	e.st.Members[1].Draining, e.st.Members[3].Draining = true, true
	e.st.Policy.Off = true
	e.expect(t, "draining ignores the interval", 0, "p1 to 1")
	e.expect(t, "draining continues", time.Second, "p2 to 1")
	e.st.Members[3].Draining = false
	e.expect(t, "only one node of the group is draining", time.Second, "")
}

// Tablets that cannot be moved, or whose move failed, do not block others and are not retried immediately.
func TestBalancerSkipsImmovableTablets(t *testing.T) {
	e := newBalancerTest(1, 1, 1, 1)
	e.st.Loads[3].Reports = 0
	e.expect(t, "the load of a tablet is unknown", time.Minute, "")
	e.st.Loads[3].Reports = 1
	building := &schema.Predicate{Name: graph.Pred("p0"), Type: types.String, Building: []string{"exact"}}
	e.st.Tablets[0].Schema = building.AppendBinary(nil)
	e.expect(t, "the first cannot move while an index of it is built", time.Minute, "p1 to 2")

	e = newBalancerTest(1, 1, 1, 1)
	ended := func(p string, ago time.Duration, outcome pb.MoveOutcome) {
		e.st.EndedMoves = append(e.st.EndedMoves, &pb.EndedMove{Predicate: p, Outcome: outcome, EndedMs: e.now.Add(-ago).UnixMilli()})
	}
	ended("p0", 0, pb.MoveOutcome_ENDED_DIGEST_MISMATCH)
	e.expect(t, "a move has failed", 15*time.Second, "p1 to 2")
	e.expect(t, "the failed move is retried later", 16*time.Second, "p0 to 2")

	e = newBalancerTest(1, 2, 2, 2)
	e.st.Members[0].Draining, e.st.Members[2].Draining = true, true
	ended("p0", 0, pb.MoveOutcome_ENDED_CANCELLED)
	e.expect(t, "a move off a draining group was canceled", time.Second, "")
	e.expect(t, "the canceled move is retried after a minute", time.Minute, "p0 to 2")
}

// An empty draining group does not prevent the balancing of other groups.
func TestBalancerWithADrainedGroup(t *testing.T) {
	e := newBalancerTest(1, 1, 1, 1)
	e.st.Members = append(e.st.Members, &pb.Member{Id: 9, Group: 3, Draining: true})
	e.expect(t, "two groups that serve", time.Minute, "p0 to 2")
}

// The group of an unresponsive node takes part in no move, even if the loads of its tablets are unknown. The other groups are balanced.
func TestBalancerWithAnUnresponsiveNode(t *testing.T) {
	e := newBalancerTest(1, 1, 1, 1, 3)
	e.st.Members = append(e.st.Members, &pb.Member{Id: 9, Group: 3})
	e.st.Unresponsive = e.st.Members[5:]
	e.st.Loads[4].Reports = 0
	e.expect(t, "one of three groups lacks a node", time.Minute, "p0 to 2")
	e.st.Unresponsive = append(e.st.Unresponsive, e.st.Members[1])
	e.expect(t, "two of three groups lack a node", time.Minute, "")
	e.st.Unresponsive = []*pb.Member{{Id: 1}}
	e.expect(t, "a Zero does not respond", time.Minute, "")
}

// Small moves follow sooner than the interval of the policy.
func TestBalancerWithSmallTablets(t *testing.T) {
	e := newBalancerTest(slices.Repeat([]uint32{1}, 100)...)
	e.expect(t, "the first", time.Minute, "p0 to 2")
	e.expect(t, "too early", 3*time.Second, "")
	e.expect(t, "a third of the interval later", time.Second, "p1 to 2")
}

// Different pairs of groups move tablets at the same time, up to the limit of the policy. Only the pair rests after a move.
func TestBalancerWithSeveralPairs(t *testing.T) {
	e := newBalancerTest(1, 1, 1, 1, 2, 2, 2, 2)
	e.st.Members = append(e.st.Members, &pb.Member{Id: 9, Group: 3}, &pb.Member{Id: 10, Group: 4})
	e.expect(t, "too early", time.Second, "")
	if got := strings.Join(e.waiting, "; "); got != "the next move between the groups 2 and 3 is due in 9s" {
		t.Errorf("the balancer waits because %q", got)
	}
	e.expect(t, "two pairs", 10*time.Second, "p4 to 3, p0 to 4")
	e.expect(t, "both pairs rest", time.Second, "")
	e.st.Policy.MaxMoves = 1
	e.expect(t, "one move at a time", 10*time.Second, "p5 to 3")
	e.expect(t, "the other pair", time.Second, "p1 to 4")
}

// Predicates that are used together are gathered without delay, also after a move by an operator, but not if the policy is off. A pin
// moves a tablet even then.
func TestBalancerGathersAndFollowsPins(t *testing.T) {
	e := newBalancerTest(1, 1)
	e.st.Policy.MinBytes, e.st.Policy.Off = 1<<30, true
	e.st.UsedTogether = []*pb.PredicateSet{{Predicates: []string{"p0", "p1"}, Requests: 1e6}}
	e.move(1, 2)
	e.expect(t, "the policy is off", time.Second, "")
	e.st.Policy.Off = false
	e.expect(t, "gathering", time.Second, "p1 to 1")
	e.move(0, 2)
	e.expect(t, "the gathered tablet stays", time.Second, "p0 to 1")
	e.st.Policy.Off, e.st.Tablets[0].Pin = true, 2
	e.expect(t, "a pin", time.Second, "p0 to 2")
	e.expect(t, "nothing else", time.Hour, "")
}

// The predicates of two queries that overlap end in one group, in whichever order Zero learns of the queries and the moves end. No
// tablet moves twice.
func TestBalancerGathersOverlappingSets(t *testing.T) {
	for _, n := range seed.Series(t, 300) {
		rng := rand.New(rand.NewPCG(n, 0))
		e := newBalancerTest(make([]uint32, 8)...)
		e.st.Members, e.st.Policy = append(e.st.Members, &pb.Member{Id: 9, Group: 3}), defaultPolicy(defaultInterval)
		for i, tb := range e.st.Tablets {
			tb.Group, e.st.Loads[i].Bytes, e.st.Loads[i].Rate = 1+rng.Uint32N(3), rng.Int64N(2<<20), float64(rng.IntN(1000))
		}
		sets := [][]string{{"p0", "p1", "p2", "p3"}, {"p0", "p3", "p4"}}
		for range 60 {
			if i := rng.IntN(4); i < len(sets) {
				e.st.UsedTogether = append(e.st.UsedTogether, &pb.PredicateSet{Predicates: sets[i], Requests: 1e4})
				sets = slices.Delete(sets, i, i+1)
			}
			rng.Shuffle(len(e.st.UsedTogether), reflect.Swapper(e.st.UsedTogether))
			e.now = e.now.Add(time.Second)
			moves, _ := e.b.next(e.now, e.st)
			for i, tb := range e.st.Tablets {
				if k := slices.IndexFunc(moves, func(m placement.Move) bool { return m.Predicate.Name == tb.Predicate }); k >= 0 {
					tb.Move = &pb.Move{Id: tb.Incarnation + 100, To: uint32(moves[k].To)}
					e.b.recordMove(e.now, moves[k], tb.Move.Id)
				} else if tb.Move != nil && rng.IntN(2) == 0 {
					e.move(i, tb.Move.To)
					tb.Move = nil
				}
			}
		}
		if slices.ContainsFunc(e.st.Tablets[:5], func(tb *pb.Tablet) bool { return tb.Group != e.st.Tablets[0].Group || len(tb.PreviousCopies) > 1 }) {
			t.Fatalf("seed %d: %v", n, e.st.Tablets[:5])
		}
	}
}

// Zero adds up the requests of all Alphas, forgets them slowly, and keeps only the most frequent sets.
func TestUsedTogether(t *testing.T) {
	u, now := usedTogether{}, time.Unix(1000, 0)
	for range 2 {
		u.add([]*pb.PredicateSet{{Predicates: []string{"a", "b"}, Requests: 500}}, now)
	}
	if got := u.list(now); len(got) > 0 {
		t.Errorf("a new set counts before its load is known: %v", got)
	}
	for i := range 5 * maxSets {
		u.add([]*pb.PredicateSet{{Predicates: []string{"a", fmt.Sprint(i)}, Requests: 100}}, now)
	}
	if got := u.list(now.Add(requestHalfLife)); len(u) > 2*maxSets || len(got) != maxSets || got[0].Requests != 500 {
		t.Errorf("%d sets are counted and %d listed, beginning with %v", len(u), len(got), got[0])
	}
	if got := u.list(now.Add(10 * requestHalfLife)); len(got) > 0 {
		t.Errorf("%d sets are not forgotten", len(got))
	}
}

// The load of a tablet is a smoothed rate per second. It is known after the second report of a leader, because each node has its own
// counters.
func TestTabletLoadRate(t *testing.T) {
	l, now := load{}, time.Unix(1000, 0)
	report := func(delay time.Duration, leader, reads uint64) string {
		now = now.Add(delay)
		l = l.next(&pb.TabletLoad{Reads: reads}, leader, now)
		return fmt.Sprintf("%.0f of %d", l.Rate, l.Reports)
	}
	for i, step := range []struct {
		delay         time.Duration
		leader, reads uint64
		want          string
	}{
		{0, 1, 500, "0 of 0"},
		{4 * time.Second, 1, 900, "100 of 1"},
		{4 * time.Second, 1, 1700, "150 of 2"},
		{4 * time.Second, 2, 9000, "150 of 2"}, // the new leader has counted 9000 reads while it was a follower
		{time.Millisecond, 2, 9001, "150 of 2"},
		{4 * time.Second, 2, 9601, "150 of 3"},
		{4 * time.Second, 2, 10, "150 of 3"}, // the same leader after a restart
	} {
		if got := report(step.delay, step.leader, step.reads); got != step.want {
			t.Errorf("report %d: result %s, want %s", i, got, step.want)
		}
	}
}

// A fence that lasts too long is lifted. Its duration is counted from when this leader first saw it. A move without progress
// reports is aborted.
func TestMoveGuard(t *testing.T) {
	g := moveGuard{}
	now := time.Unix(1000, 0)
	heard := time.Time{}
	tb := &pb.Tablet{Predicate: "p", Epoch: 5, Move: &pb.Move{Id: 9}}
	look := func(delay time.Duration) string {
		now = now.Add(delay)
		out := ""
		for _, s := range g.dueSteps(now, []*pb.Tablet{tb}, func(uint64) time.Time { return heard }) {
			out += fmt.Sprint(s.Kind, " ", s.Id, " ", s.Epoch, ";")
		}
		return out
	}
	for i, step := range []struct {
		do    func()
		delay time.Duration
		want  string
	}{
		{func() {}, 0, ""},
		{func() { tb.Move.Fence = 1 }, time.Minute, ""},
		{func() {}, maxFence - time.Millisecond, ""},
		{func() {}, 2 * time.Millisecond, "MOVE_UNFENCE 9 5;"},
		{func() { tb.Epoch = 6 }, time.Millisecond, ""},
		{func() { tb.Move.Fence = 0 }, moveTimeout - 2*time.Minute, ""},
		{func() { heard = now }, 2 * time.Minute, ""},
		{func() {}, moveTimeout, "MOVE_ABORT 9 0;"},
	} {
		step.do()
		if got := look(step.delay); got != step.want {
			t.Errorf("step %d: result %q, want %q", i, got, step.want)
		}
	}
}
