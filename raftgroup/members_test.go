package raftgroup

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"dragg/internal/fault"
	"dragg/internal/simtime"
	"dragg/raftgroup/raftlog"
)

// A new member first receives a Raft snapshot as a learner, while the group is under load. It then replaces a voter in one
// step. The replaced member stops with ErrRemoved, and its id cannot be used again.
func TestReplaceVoter(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, Config{CheckpointBytes: 32 << 10, RetainedLogBytes: 8 << 10})
		l := c.writeOn(4, 100)
		c.await("writes", func() bool { return l.progress() > 500 })
		ctx := c.ctx
		if err := c.awaitLeader().ChangeMembers(ctx, &raftpb.ConfChangeV2{Changes: []*raftpb.ConfChangeSingle{addVoter(4)}}); fault.ClassOf(err) != fault.NotFound {
			t.Errorf("adding a voter that is no learner: error %v, want class NotFound", err)
		}
		if err := c.awaitLeader().ChangeMembers(ctx, &raftpb.ConfChangeV2{Changes: []*raftpb.ConfChangeSingle{remove(9)}}); fault.ClassOf(err) != fault.NotFound {
			t.Errorf("removing an unknown member: error %v, want class NotFound", err)
		}
		c.change(addLearner(4))
		if err := c.awaitLeader().ChangeMembers(ctx, &raftpb.ConfChangeV2{Changes: []*raftpb.ConfChangeSingle{addVoter(4)}}); !errors.Is(err, ErrNotCaughtUp) {
			t.Errorf("promoting a learner that has not started: error %v, want ErrNotCaughtUp", err)
		}
		n := c.start(4)
		lead := c.awaitLeader()
		victim := lead.id%3 + 1
		gone := c.node(victim)
		c.change(addVoter(4), remove(victim)) // change repeats this until the learner has caught up
		if n.machine.restores() == 0 {
			t.Error("the new member did not restore a snapshot")
		}
		want := slices.DeleteFunc([]uint64{1, 2, 3, 4}, func(id uint64) bool { return id == victim })
		if got := lead.Status().Members; !slices.Equal(got.Voters, want) || len(got.VotersOutgoing)+len(got.Learners) > 0 {
			t.Errorf("members %v, want only the voters %v", got, want)
		}
		c.awaitEnd(gone)
		if !errors.Is(gone.err, ErrRemoved) {
			t.Errorf("the removed member stopped with error %v, want ErrRemoved", gone.err)
		}
		if err := c.awaitLeader().ChangeMembers(ctx, &raftpb.ConfChangeV2{Changes: []*raftpb.ConfChangeSingle{addLearner(victim)}}); fault.ClassOf(err) != fault.Invalid {
			t.Errorf("adding a removed id: error %v, want class Invalid", err)
		}
		l.end()
		c.check(l, want...)

		for _, id := range want { // after a restart, the members still have the new configuration
			c.stop(id)
		}
		for _, id := range want {
			c.start(id)
		}
		c.check(l, want...)
		for _, id := range want {
			if got := c.node(id).Status().Members; !slices.Equal(got.Voters, want) {
				t.Errorf("after a restart member %d has the voters %v, want %v", id, got.Voters, want)
			}
		}
	})
}

// An invalid membership change returns an error before it is proposed.
func TestChangesThatAreRefused(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, Config{})
		c.write(c.writer(), 1, 1, 0)
		lead := c.awaitLeader()
		follower := c.node(lead.id%3 + 1)
		change := func(n *node, transition raftpb.ConfChangeTransition, changes ...*raftpb.ConfChangeSingle) error {
			return n.ChangeMembers(c.ctx, &raftpb.ConfChangeV2{Transition: transition.Enum(), Changes: changes})
		}
		if err := change(follower, 0, addLearner(4)); !errors.Is(err, ErrNotLeader) {
			t.Errorf("change requested from a follower: error %v, want ErrNotLeader", err)
		}
		for name, err := range map[string]error{
			"nothing":            change(lead, 0),
			"id 0":               change(lead, 0, addLearner(0)),
			"a voter again":      change(lead, 0, addVoter(2)),
			"everybody leaves":   change(lead, 0, remove(1), remove(2), remove(3)),
			"an update":          change(lead, 0, &raftpb.ConfChangeSingle{Type: raftpb.ConfChangeUpdateNode.Enum(), NodeId: new(uint64(2))}),
			"a joint state kept": change(lead, raftpb.ConfChangeTransitionJointExplicit, addLearner(4), addLearner(5)),
		} {
			if fault.ClassOf(err) != fault.Invalid {
				t.Errorf("%s: error %v, want class Invalid", name, err)
			}
		}
		before, err := lead.stepper.tail.LastIndex()
		if err != nil {
			t.Fatal(err)
		}
		c.isolate(lead.id) // now further proposals cannot be committed
		first := make(chan error, 1)
		go func() { first <- change(lead, 0, addLearner(4)) }()
		c.await("a change is in flight", func() bool {
			last, err := lead.stepper.tail.LastIndex()
			return err == nil && last > before
		})
		if err := change(lead, 0, addLearner(5)); !errors.Is(err, ErrMemberChangePending) && !errors.Is(err, ErrNotLeader) {
			t.Errorf("change while another one is pending: error %v, want ErrMemberChangePending", err)
		}
		c.heal()
		if err := <-first; err != nil && fault.ClassOf(err) != fault.Unknown && !errors.Is(err, ErrNotLeader) {
			t.Errorf("pending change: %v", err)
		}
		c.check(nil, 1, 2, 3)
	})
}

// A group grows from one member to three. It then shrinks to one member, by removing its leader each time.
func TestGrowAndShrink(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		c := newCluster(t, 1, Config{})
		for id := uint64(2); id <= 3; id++ {
			c.start(id)
			c.change(addLearner(id))
			c.change(addVoter(id))
		}
		c.write(c.writer(), 1, 20, 0)
		c.agree(1, 2, 3)
		for range 2 {
			lead := c.awaitLeader()
			c.change(remove(lead.id))
			c.awaitEnd(lead)
			if !errors.Is(lead.err, ErrRemoved) {
				t.Errorf("the removed leader stopped with error %v, want ErrRemoved", lead.err)
			}
		}
		c.write(c.writer(), 1, 20, 0)
		last := c.running()[0]
		c.stop(last)
		c.start(last)
		c.write(c.writer(), 1, 20, 0)
	})
}

// Removed members stop. This includes a learner, which never starts an election, and a member that was disconnected when it was
// removed.
func TestRemovedMembersStop(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, Config{})
		learner := c.start(4)
		c.write(c.writer(), 1, 10, 0)
		c.change(addLearner(4))
		c.check(nil, 1, 2, 3, 4)
		c.change(remove(4))
		c.awaitEnd(learner)
		time.Sleep(2 * electionTicks * tickInterval) // after this time, the leader no longer informs it of the removal
		if n := c.tryStart(4); n != nil {            // if the log does not show the removal, the member asks the voters
			learner = n
			c.awaitEnd(n)
		}
		lead := c.awaitLeader()
		away := c.node(lead.id%3 + 1)
		c.isolate(away.id)
		c.change(remove(away.id))
		c.write(c.writer(), 1, 10, 0)
		time.Sleep(3 * electionTicks * tickInterval) // after this time, the leader no longer informs it of the removal
		c.heal()
		c.awaitEnd(away)
		for _, n := range []*node{learner, away} {
			if !errors.Is(n.err, ErrRemoved) {
				t.Errorf("member %d stopped with error %v, want ErrRemoved", n.id, n.err)
			}
		}
	})
}

// A member that waits to be added still waits after a restart, even if its configuration then contains initial members. A voter
// whose group has no other voters becomes the leader immediately.
func TestJoinerWaits(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		c := newCluster(t, 1, Config{})
		c.start(2)
		time.Sleep(3 * electionTicks * tickInterval)
		c.stop(2)
		c.cfg.Members = []uint64{1, 2} // without a log, this configuration would start a new group
		n := c.start(2)
		time.Sleep(3 * electionTicks * tickInterval)
		if s := n.Status(); s.Term > 0 || s.IsLeader || len(s.Members.Voters) > 0 {
			t.Errorf("member that was never added has status %+v", s)
		}
		c.change(addLearner(2))
		c.agree(1, 2)
		c.stop(1)
		c.cfg.TickInterval = time.Hour
		c.start(1)
		c.awaitLeader()
		c.stop(1)
		c.cfg.TickInterval = tickInterval
		c.start(1)
		c.check(nil, 1, 2)
	})
}

func TestInvalidGroups(t *testing.T) {
	for name, cfg := range map[string]Config{
		"no id":                 {},
		"somebody else's group": {Identity: raftlog.Identity{Node: 4}, Members: []uint64{1, 2, 3}},
		"a member twice":        {Identity: raftlog.Identity{Node: 1}, Members: []uint64{1, 2, 2}},
		"member 0":              {Identity: raftlog.Identity{Node: 1}, Members: []uint64{0, 1}},
		"join and start":        {Identity: raftlog.Identity{Node: 1}, Members: []uint64{1, 2}, Join: true},
	} {
		cfg.Dir = filepath.Join(t.TempDir(), "wal")
		if _, err := Open(cfg, openCounters(&counterState{})); err == nil {
			t.Errorf("%s: Open succeeded, want an error", name)
		}
		if _, exists, err := raftlog.ReadIdentity(cfg.Dir); exists || err != nil {
			t.Errorf("%s: Open created a log: found %v, error %v", name, exists, err)
		}
	}
}

// BenchmarkProposeMembers measures a proposal in a group of three members, on a simulated network and one disk.
func BenchmarkProposeMembers(b *testing.B) {
	for _, writers := range []int{1, 64} {
		b.Run(fmt.Sprintf("writers=%d", writers), func(b *testing.B) {
			c := newCluster(b, 3, Config{TickInterval: 50 * time.Millisecond, RetainedLogBytes: 8 << 20})
			c.write(c.writer(), 1, 1, 0)
			lead := c.awaitLeader()
			b.ReportAllocs()
			b.SetParallelism(max(1, writers/2))
			b.RunParallel(func(pb *testing.PB) {
				w := c.writer()
				for n := uint64(1); pb.Next(); n++ {
					if _, err := lead.Propose(c.ctx, command(w, n, 200)); err != nil {
						b.Error(err)
					}
				}
			})
		})
	}
}
