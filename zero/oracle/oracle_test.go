package oracle

import (
	"fmt"
	"slices"
	"testing"

	"dragg/graph"
	"dragg/internal/seed"
)

// naive is a reference implementation that keeps all commits.
type naive struct{ commits []naiveTxn }

type naiveTxn struct {
	commitTs graph.Timestamp
	keys     map[uint64]bool
}

func (n *naive) decide(startTs, commitTs graph.Timestamp, keys []uint64) bool {
	set := map[uint64]bool{}
	for _, k := range keys {
		set[k] = true
		for _, c := range n.commits {
			if c.commitTs > startTs && c.keys[k] {
				return false
			}
		}
	}
	n.commits = append(n.commits, naiveTxn{commitTs, set})
	return true
}

// The oracle implements "first committer wins". After it has deleted commits, it may abort more transactions than necessary,
// but never fewer. The test compares its decisions on random concurrent transactions with those of naive, for several limits.
func TestAgreesWithDefinition(t *testing.T) {
	for _, limit := range []int{1 << 20, 40, 7} {
		t.Run(fmt.Sprint("limit ", limit), func(t *testing.T) {
			rnd := seed.Rand(t)
			o, n := New(Limits{Keys: limit, Outcomes: 100}), &naive{}
			committed := 0
			for ts := graph.Timestamp(10); ts < 3000; ts++ {
				startTs := ts - graph.Timestamp(1+rnd.IntN(9))
				keys := make([]uint64, 1+rnd.IntN(3))
				for i := range keys {
					keys[i] = uint64(rnd.IntN(12))
				}
				if startTs < o.Floor() {
					if o.Decide(startTs, ts, keys) != TooOld {
						t.Fatalf("start %d below the floor %d was not refused", startTs, o.Floor())
					}
					continue
				}
				want := n.decide(startTs, ts, keys)
				if got := o.Decide(startTs, ts, keys) == Committed; got != want {
					t.Fatalf("limit %d: start %d commit %d keys %v: committed %v, want %v", limit, startTs, ts, keys, got, want)
				}
				if want {
					committed++
				}
				if o.Keys() > limit {
					t.Fatalf("%d keys remembered, the limit is %d", o.Keys(), limit)
				}
			}
			if committed < 100 {
				t.Errorf("limit %d: only %d commits: the test is too weak", limit, committed)
			}
		})
	}
}

// Load returns an oracle that makes the same decisions as the dumped one.
func TestDumpLoad(t *testing.T) {
	rnd := seed.Rand(t)
	limits := Limits{Keys: 50, Outcomes: 20}
	a := New(limits)
	for ts := graph.Timestamp(10); ts < 500; ts++ {
		a.Decide(ts-graph.Timestamp(1+rnd.IntN(9)), ts, []uint64{uint64(rnd.IntN(30)), uint64(rnd.IntN(30))})
		if ts == 300 {
			a.DiscardBelow(295)
		}
	}
	var keys, commits, starts, outcomes []uint64
	a.Dump(func(k graph.ConflictKey, c graph.Timestamp) {
		keys, commits = append(keys, uint64(k)), append(commits, uint64(c))
	}, func(s, c graph.Timestamp) { starts, outcomes = append(starts, uint64(s)), append(outcomes, uint64(c)) })
	b := Load(limits, a.Floor(), keys, commits, starts, outcomes)
	same := func(x, y *recent) bool { return slices.Equal(slices.Collect(x.all()), slices.Collect(y.all())) }
	if !same(&a.writes, &b.writes) || !same(&a.outcomes, &b.outcomes) || a.floor != b.floor {
		t.Fatal("the oracle differs after loading its saved state")
	}
	for ts := graph.Timestamp(500); ts < 900; ts++ {
		startTs, keys := ts-graph.Timestamp(1+rnd.IntN(9)), []uint64{uint64(rnd.IntN(30)), uint64(rnd.IntN(30))}
		if x, y := a.Decide(startTs, ts, keys), b.Decide(startTs, ts, keys); x != y {
			t.Fatalf("decisions at %d differ: %d and %d", ts, x, y)
		}
	}
}

// Later calls do not change the outcome of a transaction.
func TestOutcome(t *testing.T) {
	o := New(Limits{Keys: 10, Outcomes: 2})
	o.Decide(1, 5, []uint64{1})
	o.RecordOutcome(1, 0)
	if c, ok := o.Outcome(1); !ok || c != 5 {
		t.Errorf("outcome of transaction 1 is %d (known: %v), want 5", c, ok)
	}
	o.RecordOutcome(2, 0)
	o.RecordOutcome(3, 0)
	if _, ok := o.Outcome(1); ok {
		t.Error("the oldest outcome is still stored")
	}
}

func BenchmarkDecide(b *testing.B) {
	o := New(DefaultLimits)
	ts := graph.Timestamp(1)
	b.ReportAllocs()
	for b.Loop() {
		ts += 2
		o.Decide(ts-1, ts, []uint64{uint64(ts), uint64(ts) << 20, uint64(ts) << 40})
	}
}
