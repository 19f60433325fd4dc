package raftgroup

import (
	"testing"
	"time"

	"dragg/internal/simtime"
)

// slowTick is the length of a tick for tests that last long, so that they need fewer ticks.
const slowTick = 10 * time.Millisecond

// bigState writes so much data that the transfer of a Raft snapshot takes some time. It returns the size of the data.
func (c *cluster) bigState() (bytes int64) {
	for range 400 {
		c.write(c.writer(), 1, 1, 0)
	}
	lead := c.awaitLeader()
	if err := lead.Checkpoint(); err != nil {
		c.t.Fatal(err)
	}
	lead.machine.mu.Lock()
	defer lead.machine.mu.Unlock()
	lead.machine.sendDelay = time.Millisecond
	return int64(len(lead.machine.state.encode()))
}

// An interrupted transfer of a Raft snapshot continues where it stopped, even after a restart of the receiver. Writes continue
// in the meantime, and checkpoints are due. The test interrupts the transfer three times and counts the sent bytes.
func TestSnapshotTransferResumes(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, Config{TickInterval: slowTick, CheckpointBytes: 1 << 20, CheckpointInterval: 5 * time.Millisecond, RetainedLogBytes: 1 << 10})
		c.write(c.writer(), 1, 1, 0)
		lead := c.awaitLeader()
		away := lead.id%3 + 1
		c.stop(away)
		size := c.bigState()
		l := c.writeOn(1, 10)
		n := c.start(away)
		breaks, before := 0, int64(0)
		for breaks < 3 && n.machine.restores() == 0 {
			sent := lead.instruments.sentBytes.Load()
			if sent < before+size/4 {
				time.Sleep(slowTick / 5)
				continue
			}
			before = sent
			switch breaks {
			case 0:
				c.breakStreams()
			case 1:
				c.disconnect(away, 1, 2, 3)
				c.breakStreams()
				time.Sleep(50 * slowTick)
				c.heal()
			case 2:
				c.stop(away)
				n = c.start(away)
			}
			breaks++
		}
		c.await("the state is restored", func() bool { return n.machine.restores() > 0 })
		l.end()
		c.check(l, 1, 2, 3)
		sent := lead.instruments.sentBytes.Load()
		if resumed := n.instruments.resumed.Load(); breaks != 3 || resumed != 1 || lead.instruments.sentSnapshots.Load() != 1 || sent > size*3/2 {
			t.Errorf("%d interruptions, %d transfers resumed by the last process, %d bytes sent for a snapshot of %d bytes, %d complete transfers",
				breaks, resumed, sent, size, lead.instruments.sentSnapshots.Load())
		}
		t.Logf("%d bytes sent for a snapshot of %d bytes", sent, size)
	})
}

// If the source of a transfer fails, the next leader sends its own Raft snapshot from the start.
func TestSourceDies(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, Config{TickInterval: slowTick, CheckpointBytes: 1 << 20, CheckpointInterval: time.Hour, RetainedLogBytes: 1 << 10})
		c.write(c.writer(), 1, 1, 0)
		lead := c.awaitLeader()
		away := lead.id%3 + 1
		c.stop(away)
		size := c.bigState()
		n := c.start(away)
		c.await("half of the state has arrived", func() bool { return n.instruments.receivedBytes.Load() > size/2 })
		if n.machine.restores() > 0 {
			t.Fatal("test too weak: the snapshot is already complete")
		}
		c.stop(lead.id)
		c.await("the state is restored", func() bool { return n.machine.restores() > 0 })
		c.start(lead.id)
		c.check(nil, 1, 2, 3)
		if n.instruments.resumed.Load() > 0 || n.machine.disk.received.bytes != nil {
			t.Error("the partial snapshot was resumed, or remains, although no member has the snapshot")
		}
	})
}

// If a leader offers a Raft snapshot whose data no longer exists, it immediately makes a new one.
func TestOfferedSnapshotIsMissing(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, Config{TickInterval: slowTick, CheckpointBytes: 1 << 20, CheckpointInterval: time.Hour, RetainedLogBytes: 1 << 10})
		c.write(c.writer(), 1, 1, 0)
		lead := c.awaitLeader()
		away := lead.id%3 + 1
		c.stop(away)
		c.bigState()
		n := c.start(away)
		c.await("a snapshot is under way", func() bool { return lead.instruments.sentBytes.Load() > 0 })
		lead.machine.mu.Lock()
		clear(lead.machine.snapshots)
		lead.machine.sendDelay = 0
		lead.machine.mu.Unlock()
		c.breakStreams()
		c.await("the state is restored", func() bool { return n.machine.restores() > 0 })
		c.check(nil, 1, 2, 3)
	})
}

// If the leader changes during the transfer of a Raft snapshot, the data need not be sent again, provided that the log of the
// new leader contains the next entries.
func TestSnapshotOutlastsItsLeader(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, Config{TickInterval: slowTick, CheckpointBytes: 1 << 20, CheckpointInterval: time.Hour, RetainedLogBytes: 16 << 10})
		c.write(c.writer(), 1, 1, 0)
		lead := c.awaitLeader()
		away := lead.id%3 + 1
		other := 6 - lead.id - away
		c.stop(away)
		c.bigState()
		c.write(c.writer(), 1, 20, 0) // now the next leader would offer a newer Raft snapshot
		c.await("the other one has it", func() bool { return c.node(other).Applied() >= lead.Applied() })
		if err := c.node(other).Checkpoint(); err != nil {
			t.Fatal(err)
		}
		n := c.start(away)
		c.await("a snapshot is under way", func() bool { return lead.instruments.sentBytes.Load() > 0 })
		c.await("the transfer", func() bool { return c.awaitLeader().TransferLeadership(c.ctx, other) == nil })
		c.write(c.writer(), 1, 10, 0)
		c.await("the state is restored", func() bool { return n.machine.restores() > 0 })
		c.check(nil, 1, 2, 3)
		if got := n.machine.restores(); got != 1 || c.node(other).instruments.sentBytes.Load() > 0 {
			t.Errorf("%d snapshots restored, want 1; the next leader sent %d bytes, want 0", got, c.node(other).instruments.sentBytes.Load())
		}
	})
}
