package state

import (
	"dragg/cluster/placement"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// applyRemove permanently removes a node and informs the groups.
func (c *clusterState) applyRemove(r *pb.RemoveNodeRequest) any {
	removed, err := c.members.remove(r, c.tablets.anyIn(r.Group))
	if err != nil {
		return err
	}
	if c.members.isDissolved(r.Group) {
		delete(c.streams, graph.GroupID(r.Group)) // the group has no node that could read it
		delete(c.tablets.lastDrops, r.Group)
		c.tablets.unpinAll(r.Group)
	}
	c.emitToAll(func() *pb.Event { return &pb.Event{RemovedMember: removed} })
	return &pb.RemoveReply{Seqs: c.seqs()}
}

// applyCheckedRemove is like applyRemove, for an entry of fsm.RecheckFormat.
func (c *clusterState) applyCheckedRemove(r *pb.RemoveNodeRequest) any {
	if err := c.checkGroupIsUnused(r); err != nil {
		return err
	}
	lastDrop := c.tablets.lastDrops[r.Group]
	result := c.applyRemove(r)
	if _, isRefused := result.(error); !isRefused && c.members.isDissolved(r.Group) {
		// The pending changes of the group are lost with it. Their transactions began before its last tablet left, and must not commit.
		c.oracle.DiscardBelow(graph.Timestamp(c.decided) + 1)
		if lastDrop != 0 {
			c.tablets.lastDrops[r.Group] = lastDrop // tells readers of the history up to where it has gaps
		}
	}
	return result
}

// checkGroupIsUnused returns an error if a removal would dissolve a group that a move or a follower still needs. The cutover of a move
// would give the tablet to a group without nodes. No move can begin after the removal, because beginMove needs a destination with voters.
func (c *clusterState) checkGroupIsUnused(r *pb.RemoveNodeRequest) error {
	if voters := c.members.voters(r.Group); len(voters) != 1 || voters[0].Id != r.Id || r.Group == zeroGroup {
		return nil
	}
	for _, name := range c.tablets.sorted() {
		if m := c.tablets.all[name].Move; m.GetTo() == r.Group {
			return fault.New(fault.Conflict, "node %d is the last replica of group %d, to which predicate %s is moving: "+
				"run dragg cluster cancel-move %d first", r.Id, r.Group, name, m.Id)
		}
	}
	return CheckFollowers(c.describe(), r.Group, r.OldestSnapshot)
}

// CheckFollowers returns an error if a follower still has to read commits that only the group contains: those of previous copies and
// dropped tablets. The history below oldestSnapshot is discarded already.
func CheckFollowers(st *pb.ZeroState, group uint32, oldestSnapshot uint64) error {
	lastTs := st.LastDrops[group]
	for _, t := range st.Tablets {
		for _, p := range placement.PreviousCopies(t) {
			if p.Group == group {
				lastTs = max(lastTs, p.CutoverTs)
			}
		}
	}
	for _, f := range st.Followers {
		if f.Position >= oldestSnapshot && f.Position < lastTs {
			return fault.New(fault.Conflict, "group %d has transactions that %s in namespace %d has not received yet; wait until "+
				"dragg changes followers shows a position of at least %d for it, or remove it", group, f.Name, f.Namespace, lastTs)
		}
	}
	return nil
}
