package raftgroup

import (
	"encoding/binary"
	"testing"
	"time"

	"dragg/internal/simtime"
)

// A follower gets an entry and answers it. It gets a further message only if it needs the entry soon, and does not answer that.
func TestMessagesOfAnEntry(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, Config{})
		leader := c.awaitLeader()
		for i, isLazy := range []bool{false, true} {
			time.Sleep(10*tickInterval + tickInterval/7) // not at the moment of a heartbeat
			before := c.appendMessages.Load()
			kind := []proposalKind{usualProposal, lazyProposal}[i]
			if _, err := leader.proposeCommand(t.Context(), firstOf(uint64(i)), nil, kind); err != nil {
				t.Fatal(err)
			}
			time.Sleep(2 * heartbeatTicks * tickInterval)
			if got, want := c.appendMessages.Load()-before, map[bool]int64{false: 6, true: 4}[isLazy]; got != want {
				t.Errorf("lazy %v: %d appends and responses, want %d", isLazy, got, want)
			}
			for _, id := range c.running() {
				if got := c.node(id).Applied(); got != leader.Applied() {
					t.Errorf("lazy %v: member %d has applied %d of %d entries", isLazy, id, got, leader.Applied())
				}
			}
		}
	})
}

// A read of a follower needs no periodic heartbeat to learn of a lazy entry, even if the follower has not yet acknowledged it.
func TestReadAfterLazyEntry(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		const latency = tickInterval / 100
		c := newCluster(t, 3, Config{})
		leader := c.awaitLeader()
		slow := c.node(leader.id%3 + 1)
		time.Sleep(10 * tickInterval)
		c.mu.Lock()
		c.latency, c.links[[2]uint64{leader.id, slow.id}] = latency, link{delay: 5 * latency}
		c.mu.Unlock()
		for i := range uint64(20) {
			if _, err := leader.ProposeLazy(t.Context(), firstOf(i), nil); err != nil {
				t.Fatal(err)
			}
			start := time.Now()
			if index, err := slow.ReadIndex(t.Context()); err != nil || index < leader.Applied() || time.Since(start) > 20*latency {
				t.Fatalf("read at %d of %d after %v of simulated time: %v", index, leader.Applied(), time.Since(start), err)
			}
		}
	})
}

// A follower that has missed the last entry gets it again, although no further entry follows.
func TestLostEntryIsSentAgain(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, Config{})
		leader := c.awaitLeader()
		follower := c.node(leader.id%3 + 1)
		time.Sleep(10*tickInterval + tickInterval/7)
		c.isolate(follower.id)
		if _, err := leader.ProposeLazy(t.Context(), firstOf(1), nil); err != nil {
			t.Fatal(err)
		}
		c.heal()
		if time.Sleep(3 * heartbeatTicks * tickInterval); follower.Applied() != leader.Applied() {
			t.Errorf("the follower has applied %d of %d entries", follower.Applied(), leader.Applied())
		}
	})
}

// firstOf returns the first command of a writer; see counters.
func firstOf(writer uint64) []byte {
	b := binary.BigEndian.AppendUint64(nil, writer)
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(b, 1), 0)
}
