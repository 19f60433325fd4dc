package raftgroup

import (
	"errors"
	"sync"
	"testing"
	"time"

	"dragg/internal/fault"
	"dragg/internal/simtime"
)

// blockDisk blocks the next disk sync of a member until release is called. The channel blocked is closed when the sync begins.
func (c *cluster) blockDisk(n *node) (blocked <-chan struct{}, release func()) {
	c.t.Helper()
	held, begun := make(chan struct{}), make(chan struct{})
	var once sync.Once
	before := func() {
		once.Do(func() { close(begun) })
		<-held
	}
	set := make(chan struct{})
	if err := n.call(c.ctx, func() { n.diskDetector.beforeSync = before; close(set) }); err != nil {
		c.t.Fatal(err)
	}
	<-set // waits until the function has run, because call returns earlier
	return begun, func() { close(held) }
}

// If the disk of a leader stalls, waiting callers get an error within seconds, and later callers immediately. The other members
// continue with a new leader. When the disk responds again, the member continues as a follower, and no command is lost or
// repeated.
func TestStalledDisk(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, Config{TickInterval: slowTick})
		l := c.writeOn(2, 10)
		c.await("writes", func() bool { return l.progress() > 100 })
		sick := c.awaitLeader()
		waiting, release := c.blockDisk(sick)
		asked, proposing := make(chan error, 2), make(chan struct{})
		go func() { close(proposing); _, err := sick.Propose(c.ctx, command(c.writer(), 1, 0)); asked <- err }()
		<-proposing
		<-waiting // wait until the disk is blocked, because earlier reads succeed
		go func() { _, err := sick.ReadIndex(c.ctx); asked <- err }()
		classes := map[fault.Class]bool{}
		var errs []error
		for range 2 {
			select {
			case err := <-asked:
				classes[fault.ClassOf(err)] = true
				errs = append(errs, err)
			case <-time.After(20 * time.Second):
				t.Fatal("callers wait for a member with a stalled disk")
			}
		}
		if !classes[fault.Unknown] || !classes[fault.Unavailable] {
			t.Errorf("a proposal and a read failed with classes %v, want Unknown and Unavailable: %v", classes, errs)
		}
		start := time.Now()
		_, err := sick.Propose(c.ctx, command(c.writer(), 1, 0))
		_, err2 := sick.ReadIndex(c.ctx)
		if st := sick.Status(); !errors.Is(err, errNodeStalled) || !errors.Is(err2, errNodeStalled) || st.IsLeader || st.Leader != 0 || time.Since(start) > 0 {
			t.Errorf("later calls on the stalled member returned %v and %v after %v, status %v; want errNodeStalled immediately", err, err2, time.Since(start), st)
		}
		before := l.progress()
		c.await("the others to go on", func() bool { return l.progress() > before+100 })
		release()
		c.await("the member to follow again", func() bool { return sick.Status().Leader != 0 })
		l.end()
		c.check(l, 1, 2, 3)
	})
}

// In a group with one member, callers wait until the disk responds, because no other member could serve them.
func TestStalledDiskOfOneMember(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		c := newCluster(t, 1, Config{TickInterval: slowTick})
		n := c.node(1)
		c.write(c.writer(), 1, 1, 0)
		_, release := c.blockDisk(n)
		time.AfterFunc(4*minStallInterval, release)
		if _, err := n.Propose(c.ctx, command(c.writer(), 1, 0)); err != nil {
			t.Errorf("proposal during a short stall: %v", err)
		}
	})
}
