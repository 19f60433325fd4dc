package raftgroup

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"dragg/internal/simtime"
)

// A leader with a slow disk transfers its leadership. A leader with a fast disk does not.
func TestSlowDiskGivesUpLeadership(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, Config{TickInterval: 50 * time.Millisecond, SlowSyncThreshold: 80 * time.Millisecond})
		first := c.awaitLeader()
		slow := &atomic.Bool{}
		if err := first.call(t.Context(), func() {
			first.diskDetector.beforeSync = func() {
				if slow.Load() {
					time.Sleep(200 * time.Millisecond) // less than an election timeout
				}
			}
		}); err != nil {
			t.Fatal(err)
		}
		writer, n := c.writer(), uint64(0)
		write := func() {
			n++
			ctx, cancel := context.WithTimeout(t.Context(), 2*time.Second)
			defer cancel()
			_, _ = c.awaitLeader().Propose(ctx, command(writer, n, 0)) // the error does not matter, because some proposals fail during the transfer
		}
		for range 20 {
			write()
		}
		if c.awaitLeader() != first {
			t.Fatal("the leadership changed although the disk is fast")
		}
		slow.Store(true)
		c.await("the leader with the slow disk transfers its leadership", func() bool {
			write()
			return c.awaitLeader() != first
		})
	})
}

func TestSlowDiskDetector(t *testing.T) {
	d := slowDiskDetector{}
	for range 100 {
		d.observe(time.Millisecond)
		if d.tick(300 * time.Millisecond) {
			t.Fatal("a fast disk was reported as slow")
		}
	}
	d.observe(time.Second) // a single slow sync must not suffice
	if d.tick(300 * time.Millisecond) {
		t.Error("a single slow sync reported the disk as slow")
	}
	given := 0
	for range cooldownTicks + 10 {
		d.observe(time.Second)
		if d.tick(300 * time.Millisecond) {
			given++
		}
	}
	if given != 2 {
		t.Errorf("transferred the leadership %d times, want 2: immediately, and after the backoff", given)
	}
}
