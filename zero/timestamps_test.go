package zero

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"dragg/graph"
)

// Timestamps follow the clock and ascend, even if the clock stands still, is set back or steps forward, and after a restart.
func TestTimestampsFollowTheClock(t *testing.T) {
	dir, clock, last := t.TempDir(), &atomic.Int64{}, graph.Timestamp(0)
	run := func(steps func(next func() graph.Timestamp)) {
		s, err := Open(t.Context(), Config{Dir: dir, Clock: func() time.Time { return time.UnixMicro(clock.Load()) }})
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithCancel(t.Context())
		done := make(chan error, 1)
		go func() { done <- s.Run(ctx) }()
		<-s.Ready()
		steps(func() graph.Timestamp {
			t.Helper()
			ts, _, err := s.Timestamps(ctx, 1)
			if err != nil || ts <= last {
				t.Fatalf("timestamp %d after %d, error %v", ts, last, err)
			}
			last = ts
			return ts
		})
		cancel()
		if err := <-done; err != nil {
			t.Error(err)
		}
	}
	noon := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC).UnixMicro()
	clock.Store(noon)
	run(func(next func() graph.Timestamp) {
		if ts := next(); ts != graph.Timestamp(noon) {
			t.Errorf("timestamp %d at %d", ts, noon)
		}
		if ts := next(); ts != graph.Timestamp(noon+1) {
			t.Errorf("timestamp %d while the clock stands still", ts)
		}
		clock.Store(noon - 3600e6)
		if ts := next(); ts != graph.Timestamp(noon+2) {
			t.Errorf("timestamp %d after the clock was set back", ts)
		}
		clock.Store(noon + 60e6)
		if ts := next(); ts != graph.Timestamp(noon+60e6) {
			t.Errorf("timestamp %d a minute after %d", ts, noon)
		}
	})
	run(func(next func() graph.Timestamp) {
		if ts := next(); ts > graph.Timestamp(noon+60e6+2*leaseTimestamps) {
			t.Errorf("after a restart, the timestamp %d is %v ahead of the clock", ts, time.Duration(int64(ts)-noon-60e6)*time.Microsecond)
		}
	})
	clock.Store(noon)
	run(func(next func() graph.Timestamp) { next() })
}

// A former leader that cannot extend its lease does not take the timestamps of its successor for its own.
func TestFormerLeaderPastItsLease(t *testing.T) {
	c := &timestampAllocator{clock: func() time.Time { return time.UnixMicro(300) }}
	c.startTerm(1, 100, 200)
	if _, _, ok, _ := c.tryAllocate(1, false); ok || c.hasAllocated(1, 250) || !c.hasAllocated(1, 150) {
		t.Error("the allocator does not keep to its lease")
	}
}
