package sim

import (
	"errors"
	"fmt"
	"time"

	"dragg/fsck"
	"dragg/graph"
	"dragg/posting"
	"dragg/storage"
)

// injectFaults injects random faults until the given simulated time.
func (c *cluster) injectFaults(t *fiber, until time.Duration) {
	for c.w.now < until {
		t.sleep(c.w.between(0, 60*time.Millisecond))
		nodes := c.nodes()
		n := nodes[c.w.rng.IntN(len(nodes))]
		switch c.w.rng.IntN(12) {
		case 0, 1:
			c.crash(n)
		case 2, 3:
			c.elect(n.g)
		case 4, 5:
			c.disconnect(n)
		case 6:
			c.snapshot(n)
		case 7:
			if n.alpha != nil && n.up {
				n.alpha.skew += c.w.between(-time.Second, time.Second)
			}
		case 8, 9:
			if n.alpha != nil && n.up {
				c.rollup(n)
			}
		case 10:
			c.discardEvents()
		case 11:
			if n.alpha != nil && n.up && c.w.chance(4) {
				c.transferTo(n)
			}
		}
	}
}

// crash stops a node and restarts it after a random delay.
func (c *cluster) crash(n *node) {
	if !n.up {
		return
	}
	c.counts["crashes"]++
	n.g.crash(n)
	c.w.schedule(c.w.between(0, 400*time.Millisecond), func() {
		if !n.up {
			n.g.boot(n)
		}
	})
	if n.g.leader == nil {
		c.w.schedule(c.w.between(longDelay, 300*time.Millisecond), func() { c.elect(n.g) })
	}
}

// elect makes a random node with a quorum the leader of a group. If no node has a quorum, it retries later.
func (c *cluster) elect(g *group) {
	var able []*node
	for _, n := range g.members {
		if g.quorum(n) {
			able = append(able, n)
		}
	}
	if len(able) == 0 {
		if g.leader == nil {
			c.w.schedule(100*time.Millisecond, func() {
				if g.leader == nil {
					c.elect(g)
				}
			})
		}
		return
	}
	c.counts["elections"]++
	g.elect(able[c.w.rng.IntN(len(able))])
}

// disconnect blocks calls between a node and some other nodes for a random time, in one or both directions.
func (c *cluster) disconnect(n *node) {
	c.counts["cuts"]++
	var links [][2]*node
	oneWay := c.w.chance(3)
	for _, m := range c.nodes() {
		if m == n || c.w.chance(3) {
			continue
		}
		links = append(links, [2]*node{n, m})
		if !oneWay {
			links = append(links, [2]*node{m, n})
		}
	}
	for _, l := range links {
		c.w.links[l] = true
	}
	c.w.schedule(c.w.between(10*longDelay, 800*time.Millisecond), func() {
		for _, l := range links {
			delete(c.w.links, l)
		}
	})
	if n.g.leader == n && c.w.chance(2) {
		c.w.schedule(c.w.between(longDelay, 300*time.Millisecond), func() { c.elect(n.g) })
	}
}

// snapshot makes the applied state of a node durable.
func (c *cluster) snapshot(n *node) {
	if !n.up {
		return
	}
	c.counts["snapshots"]++
	if _, err := n.machine.Snapshot(); err != nil {
		c.w.fail("%s: %w", n.name, err)
	}
}

// transferTo crashes a node and restores it from the state of another member that is ahead.
func (c *cluster) transferTo(n *node) {
	var ahead []*node
	for _, m := range n.g.members {
		if m != n && m.up && m.applied > n.applied {
			ahead = append(ahead, m)
		}
	}
	if len(ahead) == 0 || n.g.leader == n {
		return
	}
	from := ahead[c.w.rng.IntN(len(ahead))]
	n.g.crash(n)
	if err := n.g.open(n); err != nil {
		c.w.fail("start %s: %w", n.name, err)
		return
	}
	if err := n.g.transfer(c.ctx, from, n); err != nil {
		c.w.fail("%w", err)
		return
	}
	c.counts["transfers of state"]++
	c.w.trace("%s restores the state of %s", n.name, from.name)
	n.up, n.startCount, n.pending = true, n.startCount+1, map[int]*pendingProposal{}
	n.g.pump(n)
}

// runMaintenance runs the background maintenance of every Alpha.
func (c *cluster) runMaintenance(t *fiber) {
	for {
		t.sleep(40 * time.Millisecond)
		for _, g := range c.groups {
			for _, n := range g.members {
				if !n.up || !c.w.faultsEnded && c.w.chance(3) {
					continue
				}
				if err := n.alpha.MaintainOnce(c.ctx, time.Unix(100, 0).Add(c.w.now+n.alpha.skew)); err != nil {
					c.w.fail("%s: %w", n.name, err)
				}
			}
		}
	}
}

// moveTablets starts random moves, splits and joins.
func (c *cluster) moveTablets(t *fiber, until time.Duration) {
	for c.w.now < until {
		t.sleep(c.w.between(0, 150*time.Millisecond))
		z := c.leadingZero()
		if z == nil {
			continue
		}
		if reply, err := c.move(z, c.randomMove(z.zero)); err == nil {
			c.counts[kindOf(reply.Tablet.Move)+" begun"]++
		}
	}
}

// heal removes all faults, restarts stopped nodes and elects new leaders.
func (c *cluster) heal() {
	c.w.faultsEnded = true
	clear(c.w.links)
	for _, g := range c.all() {
		for _, n := range g.members {
			if !n.up {
				g.boot(n)
			}
		}
		g.elect(g.members[c.w.rng.IntN(len(g.members))])
	}
}

// isIdle reports whether all nodes have applied the complete log and no tablet is moving.
func (c *cluster) isIdle() bool {
	for _, g := range c.all() {
		for _, n := range g.members {
			if !n.up || g.lag(n) > 0 {
				return false
			}
			if n.zero != nil && len(n.zero.MovingTablets()) > 0 {
				return false
			}
		}
	}
	return true
}

// checkGroup checks that all replicas of a group have the same, undamaged data.
func (c *cluster) checkGroup(g *group) error {
	var first map[graph.Predicate]posting.Digest
	for i, n := range g.members {
		sum, err := fsck.Check(c.ctx, fsck.Config{Report: func(f fsck.Finding) {
			c.w.fail("%s: %v", n.name, f)
		}}, n.alpha.Shard, n.alpha.engine)
		if err != nil || sum.Findings > 0 {
			return errors.Join(fmt.Errorf("fsck of %s: %d findings", n.name, sum.Findings), err)
		}
		if here, away := n.alpha.State().MovingCopies(); len(here) > 0 {
			return fmt.Errorf("%s has unfinished moves: incoming %v, outgoing %v", n.name, here, away)
		}
		if err := c.checkParts(n); err != nil {
			return err
		}
		held, err := c.digests(n)
		if err != nil {
			return fmt.Errorf("%s: %w", n.name, err)
		}
		if i == 0 {
			first = held
		}
		if fmt.Sprint(first) != fmt.Sprint(held) {
			return fmt.Errorf("%s and %s have different data: %v and %v", g.members[0].name, n.name, first, held)
		}
	}
	return nil
}

// digests returns a digest of each tablet that a node serves, as of its watermark.
func (c *cluster) digests(n *node) (map[graph.Predicate]posting.Digest, error) {
	out := map[graph.Predicate]posting.Digest{}
	now := n.alpha.State().Watermark()
	for _, cp := range n.alpha.State().Copies() {
		var d posting.Digest
		whole := posting.ExportOptions{Incarnation: cp.Incarnation, Floor: now, DerivedFloor: now, MaxTs: now}
		err := n.alpha.Store().Export(c.ctx, whole, func(op storage.Op) error {
			op.Ts = 0
			d.Add(op)
			return nil
		})
		if err != nil {
			return nil, err
		}
		out[cp.Predicate.Name] = d
	}
	return out, nil
}
