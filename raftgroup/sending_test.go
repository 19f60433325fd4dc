package raftgroup

import (
	"context"
	"encoding/binary"
	"errors"
	"io"
	"slices"
	"sync"
	"testing"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"dragg/internal/fault"
	"dragg/internal/simtime"
)

// A member that was stopped for a long time receives a Raft snapshot while writes continue, even if the first transfers fail,
// are slow or get lost. In the meantime, the log remains short.
func TestFollowerIsSentSnapshot(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, Config{CheckpointBytes: 32 << 10, RetainedLogBytes: 4 << 10})
		l := c.writeOn(4, 200)
		lead := c.awaitLeader()
		away := lead.id%3 + 1
		c.stop(away)
		before := l.progress()
		c.await("many writes", func() bool { return l.progress() > before+1500 })
		lead.machine.mu.Lock()
		lead.machine.incompleteSends, lead.machine.sendDelay = 2, time.Millisecond
		lead.machine.mu.Unlock()
		c.mu.Lock()
		for from := range uint64(3) { // prepares every possible leader, because the leader may change
			c.links[[2]uint64{from + 1, away}] = link{dropSnapshots: true}
		}
		c.mu.Unlock()
		n := c.start(away)
		c.await("a snapshot is under way", func() bool {
			return slices.ContainsFunc(c.awaitLeader().Status().Progress, func(p Progress) bool { return p.ID == away && p.ReceivingSnapshot })
		})
		c.heal()
		c.await("the snapshot is restored", func() bool { return n.machine.restores() > 0 })
		c.await("the member has caught up", func() bool {
			return slices.ContainsFunc(c.awaitLeader().Status().Progress, func(p Progress) bool {
				return p.ID == away && !p.ReceivingSnapshot && p.Active && p.Match+50 > c.awaitLeader().Status().Commit
			})
		})
		l.end()
		c.check(l, 1, 2, 3)
		for _, id := range c.running() {
			first, err := c.node(id).stepper.tail.FirstIndex()
			if err != nil {
				t.Fatal(err)
			}
			if kept := c.node(id).Applied() - first; kept > 1500 {
				t.Errorf("member %d has %d entries in memory, want at most 1500", id, kept)
			}
		}
		c.stop(away)
		n = c.start(away)
		c.check(l, 1, 2, 3)
		if n.machine.restores() > 0 {
			t.Error("a member that was stopped briefly restored a snapshot")
		}
	})
}

// If the source of a transfer stops sending, the receiver eventually cancels the transfer. In the meantime, the receiver responds
// to heartbeats.
func TestStalledSnapshot(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, Config{TickInterval: slowTick, CheckpointBytes: 16 << 10, RetainedLogBytes: 1 << 10})
		lead := c.awaitLeader()
		away := lead.id%3 + 1
		c.stop(away)
		c.write(c.writer(), 1, 300, 200)
		lead.machine.mu.Lock()
		lead.machine.sendDelay = time.Hour
		lead.machine.mu.Unlock()
		n := c.start(away)
		term := lead.Status().Term
		stalled := time.Now()
		for time.Since(stalled) < 60*slowTick {
			c.await("the member is seen", func() bool {
				return slices.ContainsFunc(lead.Status().Progress, func(p Progress) bool { return p.ID == away && p.Active })
			})
			time.Sleep(slowTick)
		}
		if got := n.Status(); got.Leader != lead.id || got.Term != term {
			t.Errorf("during the transfer the member has leader %d in term %d, want %d in term %d", got.Leader, got.Term, lead.id, term)
		}
		lead.machine.mu.Lock()
		lead.machine.sendDelay = 0
		lead.machine.mu.Unlock()
		c.check(nil, 1, 2, 3)
		if n.machine.restores() == 0 {
			t.Error("the member did not restore a snapshot")
		}
	})
}

func TestCutAt(t *testing.T) {
	var entries []*raftpb.Entry
	for i := uint64(11); i <= 110; i++ {
		entries = append(entries, &raftpb.Entry{Index: new(i), Data: make([]byte, 1000-entryOverhead)})
	}
	for _, c := range []struct {
		keepBytes   int
		floor, want uint64
	}{
		{1 << 20, 0, 0},        // all entries fit in the limit
		{10_000, 0, 100},       // ten entries fit
		{10_000, 105, 100},     // no member needs more
		{10_000, 90, 89},       // a member needs a little more
		{10_000, 20, 70},       // a member needs more entries than may be kept for it
		{500, 0, 110},          // no entry fits in the limit
		{0, 1, 110},            // the limit is 0, so nothing is kept
		{10_000, 1 << 40, 100}, // members need only entries after these
	} {
		if got := cutAt(entries, c.keepBytes, c.floor); got != c.want {
			t.Errorf("keepBytes %d, floor %d: truncated at %d, want %d", c.keepBytes, c.floor, got, c.want)
		}
	}
}

func TestConcurrentSendsAreLimited(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		c := newCluster(t, 1, Config{})
		n := c.node(1)
		c.write(c.writer(), 1, 1, 0)
		if err := n.Checkpoint(); err != nil {
			t.Fatal(err)
		}
		n.machine.mu.Lock()
		n.machine.sendDelay = time.Hour
		desc := binary.BigEndian.AppendUint64(nil, n.machine.disk.index)
		n.machine.mu.Unlock()
		ctx, cancel := context.WithCancel(t.Context())
		var wg sync.WaitGroup
		for range maxSnapshotSends {
			wg.Go(func() {
				if err := n.WriteSnapshot(ctx, desc, nil, io.Discard); !errors.Is(err, context.Canceled) {
					t.Errorf("canceled transfer: error %v, want Canceled", err)
				}
			})
		}
		c.await("transfers are under way", func() bool { return len(n.sending) == maxSnapshotSends })
		if err := n.WriteSnapshot(ctx, desc, nil, io.Discard); fault.ClassOf(err) != fault.Exhausted {
			t.Errorf("transfer above the limit: error %v, want class Exhausted", err)
		}
		cancel()
		wg.Wait()
	})
}
