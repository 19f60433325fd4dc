package raftgroup

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"dragg/internal/fault"
	"dragg/internal/simtime"
)

// When leaders fail under load, no acknowledged command is lost, none is applied twice, and all members reach the same state.
// The test repeatedly stops or isolates the leader, on a network that drops, repeats, delays and reorders messages.
func TestFailover(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, Config{CheckpointBytes: 64 << 10})
		c.everyLink(link{drop: 0.02, repeat: 0.02, jitter: 2 * time.Millisecond})
		l := c.writeOn(8, 100)
		for round := range 8 {
			was := c.awaitLeader()
			before := l.progress()
			if round%2 == 0 {
				c.stop(was.id)
			} else {
				c.isolate(was.id)
			}
			c.awaitLeader(was.id)
			c.await("writes after the leader failed", func() bool { return l.progress() > before+20 })
			if round%2 == 0 {
				c.start(was.id)
			} else {
				c.heal()
				c.everyLink(link{drop: 0.02, repeat: 0.02, jitter: 2 * time.Millisecond})
			}
			before = l.progress()
			c.await("writes after it came back", func() bool { return l.progress() > before+20 })
		}
		l.end()
		c.heal()
		c.check(l, 1, 2, 3)
	})
}

func TestTwoOfFiveFail(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		c := newCluster(t, 5, Config{CheckpointBytes: 64 << 10})
		l := c.writeOn(4, 50)
		for round := range uint64(4) {
			a, b := c.awaitLeader().id, 1+round
			if a == b {
				b = 5
			}
			c.stop(a)
			c.isolate(b)
			before := l.progress()
			c.await("writes with two members gone", func() bool { return l.progress() > before+20 })
			c.start(a)
			c.heal()
			before = l.progress()
			c.await("writes with all members", func() bool { return l.progress() > before+20 })
		}
		l.end()
		c.check(l, 1, 2, 3, 4, 5)
	})
}

// Without a quorum, a leader acknowledges no proposals and serves no reads. Its proposals end with an unknown outcome or with
// ErrNotLeader.
func TestMinority(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, Config{})
		writer := c.writer()
		c.write(writer, 1, 5, 0)
		old := c.awaitLeader()
		c.isolate(old.id)
		type result struct {
			err error
			n   uint64
		}
		results := make(chan result, 8)
		for n := range uint64(8) {
			go func() {
				_, err := old.Propose(c.ctx, command(100+n, 1, 0))
				results <- result{err, n}
			}()
		}
		ctx, cancel := context.WithTimeout(c.ctx, 20*tickInterval)
		defer cancel()
		if _, err := old.ReadIndex(ctx); err == nil {
			t.Error("an isolated leader served a read")
		}
		for range 8 {
			switch r := <-results; {
			case r.err == nil:
				t.Errorf("proposal %d was acknowledged without a quorum", r.n)
			case fault.ClassOf(r.err) != fault.Unknown && !errors.Is(r.err, ErrNotLeader):
				t.Errorf("proposal %d: unexpected error %v", r.n, r.err)
			}
		}
		c.await("the leader steps down", func() bool { return !old.Status().IsLeader })
		if _, err := old.Propose(c.ctx, command(200, 1, 0)); !errors.Is(err, ErrNotLeader) {
			t.Errorf("proposal without a quorum: error %v, want ErrNotLeader", err)
		}
		fresh := c.awaitLeader(old.id)
		if _, err := fresh.Propose(c.ctx, command(writer, 6, 0)); err != nil {
			t.Fatal(err)
		}
		if _, err := old.ReadIndex(c.ctx); fault.ClassOf(err) != fault.Unavailable {
			t.Errorf("read without a quorum: error %v, want class Unavailable", err)
		}
		c.heal()
		c.check(nil, 1, 2, 3)
	})
}

// When an entry of a later term is applied, the pending proposals of earlier terms fail with ErrNotLeader, because they can no
// longer be committed.
func TestProposalsOfEarlierTermsFail(t *testing.T) {
	p := newProposals(1, newInstruments().proposalSeconds)
	a, err := p.add([]byte("a"), nil)
	if err != nil {
		t.Fatal(err)
	}
	b, _ := p.add([]byte("b"), nil)
	fresh, _ := p.add([]byte("not taken yet"), nil)
	p.recordAppended([]proposal{a}, 3)
	p.recordAppended([]proposal{b}, 5)
	p.failEarlierTerms(4)
	if o := <-a.state.done; !errors.Is(o.err, ErrNotLeader) {
		t.Errorf("proposal of term 3 after an entry of term 4 was applied: error %v, want ErrNotLeader", o.err)
	}
	p.failEarlierTerms(5)
	select {
	case o := <-b.state.done:
		t.Errorf("proposal of term 5 completed early with %v", o)
	default:
	}
	p.failUnknown(5, errLeadershipLost)
	if o := <-b.state.done; fault.ClassOf(o.err) != fault.Unknown {
		t.Errorf("proposal after the leadership was lost: error %v, want class Unknown", o.err)
	}
	p.stop()
	if o := <-fresh.state.done; !errors.Is(o.err, ErrNotLeader) {
		t.Errorf("proposal that Raft did not accept: error %v, want ErrNotLeader", o.err)
	}
}

// A read on any member sees every write that was acknowledged before the read began, even if the leader changes.
func TestReadIndexIsLinearizable(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, Config{})
		c.everyLink(link{drop: 0.02, repeat: 0.05, jitter: time.Millisecond})
		writer := c.writer()
		c.write(writer, 1, 1, 0)
		var acked atomic.Uint64
		acked.Store(1)
		ctx, cancel := context.WithCancel(c.ctx)
		done := make(chan struct{})
		go func() {
			defer close(done)
			for n := uint64(2); ctx.Err() == nil; n++ {
				for _, id := range c.running() {
					m := c.node(id)
					if m == nil || !m.Status().IsLeader {
						continue
					}
					one, cancel := context.WithTimeout(ctx, 50*time.Millisecond)
					if _, err := m.Propose(one, command(writer, n, 0)); err == nil {
						acked.Store(n)
					}
					cancel()
					n++ // a write with an unknown outcome may be executed later, so the next one needs another number
				}
				time.Sleep(tickInterval / 10)
			}
		}()
		var reads [4]atomic.Int64
		var readers sync.WaitGroup
		for id := range uint64(3) {
			for range 3 {
				readers.Go(func() {
					for ctx.Err() == nil {
						time.Sleep(tickInterval / 10)
						m := c.node(id + 1)
						if m == nil {
							continue
						}
						before := acked.Load()
						one, cancel := context.WithTimeout(ctx, time.Second)
						_, err := m.ReadIndex(one)
						cancel()
						if err != nil {
							continue
						}
						m.machine.mu.Lock()
						if got := m.machine.state.last[writer]; got < before {
							t.Errorf("a read on member %d returned %d, but %d was acknowledged earlier", m.id, got, before)
						}
						m.machine.mu.Unlock()
						reads[m.id].Add(1)
					}
				})
			}
		}
		for range 6 {
			var before [4]int64
			for i := range before {
				before[i] = reads[i].Load()
			}
			was := c.awaitLeader()
			c.isolate(was.id)
			c.awaitLeader(was.id)
			c.await("reads without the old leader", func() bool {
				for i := 1; i <= 3; i++ {
					if uint64(i) != was.id && reads[i].Load() < before[i]+3 {
						return false
					}
				}
				return true
			})
			c.heal()
			c.everyLink(link{drop: 0.02, repeat: 0.05, jitter: time.Millisecond})
		}
		cancel()
		<-done
		readers.Wait()
		t.Logf("reads on members: %d, %d, %d", reads[1].Load(), reads[2].Load(), reads[3].Load())
	})
}

// TransferLeadership makes the chosen member the leader while writes continue. It returns an error for an invalid request, and if the
// chosen member cannot be reached.
func TestTransferLeadership(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, Config{})
		l := c.writeOn(4, 0)
		c.await("writes", func() bool { return l.progress() > 100 })
		for range 6 {
			lead := c.awaitLeader()
			to := lead.id%3 + 1
			c.await("the transfer", func() bool { return c.awaitLeader().TransferLeadership(c.ctx, to) == nil })
			if got := c.awaitLeader(); got.id != to {
				t.Errorf("member %d leads, want %d", got.id, to)
			}
			before := l.progress()
			c.await("writes", func() bool { return l.progress() > before+50 })
		}
		lead := c.awaitLeader()
		if err := lead.TransferLeadership(c.ctx, 0); err != nil {
			t.Errorf("transfer to any member: %v", err)
		}
		c.await("another leader", func() bool { return c.awaitLeader().id != lead.id })
		if err := lead.TransferLeadership(c.ctx, 0); !errors.Is(err, ErrNotLeader) {
			t.Errorf("transfer requested from a follower: error %v, want ErrNotLeader", err)
		}
		lead = c.awaitLeader()
		if err := lead.TransferLeadership(c.ctx, 77); fault.ClassOf(err) != fault.NotFound {
			t.Errorf("transfer to an unknown member: error %v, want class NotFound", err)
		}
		if err := lead.TransferLeadership(c.ctx, lead.id); err != nil {
			t.Errorf("transfer to the leader itself: %v", err)
		}
		away := lead.id%3 + 1
		c.isolate(away)
		if err := lead.TransferLeadership(c.ctx, away); fault.ClassOf(err) != fault.Unavailable {
			t.Errorf("transfer to an isolated member: error %v, want class Unavailable", err)
		}
		c.heal()
		l.end()
		c.check(l, 1, 2, 3)
	})
}

// If all members stop and lose what was not durable, every acknowledged command is still applied after their restart.
func TestWholeGroupRestarts(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, Config{CheckpointBytes: 8 << 10})
		l := c.writeOn(4, 100)
		for range 4 {
			before := l.progress()
			c.await("writes", func() bool { return l.progress() > before+100 })
			for _, id := range c.running() {
				c.stop(id)
			}
			for id := range uint64(3) {
				c.start(id + 1)
			}
		}
		before := l.progress()
		c.await("writes", func() bool { return l.progress() > before+100 })
		l.end()
		c.check(l, 1, 2, 3)
	})
}
