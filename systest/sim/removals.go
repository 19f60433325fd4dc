package sim

import (
	"slices"
	"time"

	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
)

// leadingZero returns the leader of the Zeros if it has begun its term, or nil.
func (c *cluster) leadingZero() *node {
	if z := c.zeros.leader; z != nil && z.zero.next != 0 {
		return z
	}
	return nil
}

// anyRemovable returns a random Alpha that Zero knows, or nil. Group 1 always stays, because some clients use only its nodes.
func (c *cluster) anyRemovable(z *zero) *pb.Member {
	members := slices.DeleteFunc(z.Members(), func(m *pb.Member) bool { return m.Group < 2 })
	if len(members) == 0 {
		return nil
	}
	return members[c.w.rng.IntN(len(members))]
}

// drainGroups drains nodes, moves the tablets of drained groups away like the rebalancer, and sets pins. Zero may refuse each step.
func (c *cluster) drainGroups(t *fiber, until time.Duration) {
	for c.w.now < until {
		t.sleep(c.w.between(0, 40*time.Millisecond))
		z := c.leadingZero()
		if z == nil {
			continue
		}
		m, st := c.anyRemovable(z.zero), z.zero.State()
		if m == nil {
			continue
		}
		switch tablet := st.Tablets[c.w.rng.IntN(len(st.Tablets))]; {
		case c.w.chance(6):
			_, _ = c.toZero(z, &pb.ZeroEntry{Drain: &pb.DrainRequest{Id: m.Id, Group: m.Group, Draining: !c.w.chance(6)}})
		case c.w.chance(12):
			pin := &pb.MoveStep{Kind: pb.MoveKind_MOVE_PIN, Predicate: tablet.Predicate, To: uint32(c.w.rng.IntN(1 + len(c.groups)))}
			if _, err := c.move(z, pin); err == nil {
				c.counts["pins"]++
			}
		case m.Draining:
			for _, tablet := range slices.DeleteFunc(st.Tablets, func(t *pb.Tablet) bool { return t.Group != m.Group || t.Move != nil }) {
				_, _ = c.move(z, &pb.MoveStep{Kind: pb.MoveKind_MOVE_BEGIN, Predicate: tablet.Predicate, To: 1})
			}
		}
	}
}

// removeNodes tries to remove drained nodes, without any check of its own. The simulated groups have no changes of membership, so a
// removed node keeps running until its whole group is removed.
func (c *cluster) removeNodes(t *fiber, until time.Duration) {
	for c.w.now < until {
		t.sleep(c.w.between(0, 40*time.Millisecond))
		z := c.leadingZero()
		if z == nil {
			continue
		}
		m := c.anyRemovable(z.zero)
		if !m.GetDraining() {
			continue
		}
		e := &pb.ZeroEntry{Remove: &pb.RemoveNodeRequest{Id: m.Id, Group: m.Group}, Format: fsm.RecheckFormat}
		if c.planted(bugUncheckedRemoval) {
			e.Format = 0
		}
		if _, err := c.toZero(z, e); err != nil {
			c.counts["refused removals"]++
		}
	}
}

// stopRemovedGroups stops the nodes of a group some time after Zero has removed the last of them.
func (c *cluster) stopRemovedGroups(t *fiber) {
	for {
		t.sleep(c.w.between(0, 200*time.Millisecond))
		z := c.leadingZero()
		for i, g := range c.groups {
			if z == nil || g.isRemoved || z.zero.HasGroups([]uint32{uint32(i + 1)}) {
				continue
			}
			c.counts["removed groups"]++
			g.isRemoved = true
			for _, n := range g.members {
				g.crash(n)
			}
		}
	}
}

// checkOwners checks that the group of each tablet has members, and so have the groups to which it is pinned or moving.
func (c *cluster) checkOwners(z *node) {
	st := z.zero.State()
	isAlive := func(group uint32) bool {
		return slices.ContainsFunc(st.Members, func(m *pb.Member) bool { return m.Group == group })
	}
	for _, t := range st.Tablets {
		if !isAlive(t.Group) || t.Pin != 0 && !isAlive(t.Pin) || t.Move != nil && !isAlive(t.Move.To) {
			c.w.fail("a tablet has no living owner: %v", t)
		}
	}
}
