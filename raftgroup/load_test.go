package raftgroup

import (
	"context"
	"fmt"
	"sync"
	"time"

	"dragg/internal/fault"
)

// load is a set of writers that propose commands until they are stopped.
type load struct {
	stop            context.CancelFunc
	wg              sync.WaitGroup
	mu              sync.Mutex
	acked           map[uint64]uint64 // last acknowledged number of each writer; guarded by mu
	count           int               // number of acknowledged commands; guarded by mu
	rejected        int               // number of proposals that were not executed; guarded by mu
	unknownOutcomes int               // number of unknown outcomes; guarded by mu
}

// writeOn starts writers. If the outcome of a command is unknown, its writer continues with the next number.
func (c *cluster) writeOn(writers, padding int) *load {
	ctx, cancel := context.WithCancel(c.ctx)
	l := &load{stop: cancel, acked: map[uint64]uint64{}}
	for range writers {
		l.wg.Go(func() {
			w, acked := c.writer(), uint64(0)
			for n := uint64(1); ctx.Err() == nil; n++ {
				if l.one(ctx, c, commandAfter(w, n, acked, padding)) {
					acked = n
				}
			}
			l.mu.Lock()
			defer l.mu.Unlock()
			l.acked[w] = acked
		})
	}
	return l
}

// one proposes a command until it is executed or its outcome is unknown. It reports whether the command was acknowledged.
func (l *load) one(ctx context.Context, c *cluster, cmd []byte) bool {
	for ctx.Err() == nil {
		var to *node
		for _, id := range c.running() {
			if m := c.node(id); m != nil && m.Status().IsLeader && c.rng1(3) > 0 {
				to = m
			}
		}
		if to == nil {
			time.Sleep(time.Millisecond)
			continue
		}
		one, cancel := context.WithTimeout(ctx, 300*time.Millisecond)
		_, err := to.Propose(one, cmd)
		cancel()
		l.mu.Lock()
		class := fault.ClassOf(err)
		switch {
		case err == nil:
			l.count++
		case class == fault.Unknown:
			l.unknownOutcomes++
		default:
			l.rejected++
		}
		l.mu.Unlock()
		if err != nil {
			time.Sleep(time.Millisecond)
		}
		if err == nil || class == fault.Unknown {
			return err == nil
		}
	}
	return false
}

func (c *cluster) rng1(n int) int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.rng.IntN(n)
}

func (l *load) end() {
	l.stop()
	l.wg.Wait()
}

func (l *load) progress() int { l.mu.Lock(); defer l.mu.Unlock(); return l.count }

// check waits until the members have the same state. It then checks that the state contains all acknowledged commands.
func (c *cluster) check(l *load, members ...uint64) {
	c.t.Helper()
	if l != nil {
		c.t.Logf("%d acknowledged, %d not executed and repeated, %d unknown", l.count, l.rejected, l.unknownOutcomes)
	}
	c.write(c.writer(), 1, 1, 0)
	c.agree(members...)
	m := c.node(members[0]).machine
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.wrong != nil {
		c.t.Error(m.wrong)
	}
	if l == nil {
		return
	}
	for w, n := range l.acked {
		if m.state.last[w] < n {
			c.t.Errorf("writer %d: number %d was acknowledged, but the group has %d", w, n, m.state.last[w])
		}
	}
}

// agree waits until the members have the same state.
func (c *cluster) agree(members ...uint64) {
	c.t.Helper()
	c.await(fmt.Sprintf("members %v have the same state", members), func() bool {
		first := c.node(members[0])
		if first == nil {
			return false
		}
		total, h := first.machine.sum()
		for _, id := range members[1:] {
			n := c.node(id)
			if n == nil {
				return false
			}
			if t, g := n.machine.sum(); t != total || g != h {
				return false
			}
		}
		return true
	})
}

// writer returns a unique number for a writer.
func (c *cluster) writer() uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.writers++
	return c.writers
}

// write makes the leader execute count commands of a writer.
func (c *cluster) write(writer, first uint64, count, padding int) {
	c.t.Helper()
	for n := first; n < first+uint64(count); n++ {
		c.await("a write", func() bool {
			ctx, cancel := context.WithTimeout(c.ctx, time.Second)
			defer cancel()
			_, err := c.awaitLeader().Propose(ctx, command(writer, n, padding))
			if err != nil && fault.ClassOf(err) == fault.Unknown {
				c.t.Fatalf("unknown outcome although there was no failure: %v", err)
			}
			return err == nil
		})
	}
}
