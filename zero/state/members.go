package state

import (
	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// zeroGroup is the number of the Zeros' group. Groups of Alphas start at 1.
const zeroGroup = 0

func (c *clusterState) applyBootstrap(b *pb.Bootstrap) {
	if c.clusterID == "" {
		c.clusterID = b.ClusterId
	}
	if len(c.txnSecret) == 0 {
		c.txnSecret = b.TxnSecret
	}
	if b.Replicas > 0 {
		c.members.replicas = b.Replicas
	}
	for _, z := range b.Zeros {
		// A started Zero has announced its address, so the configured one may be outdated.
		if z.Group == zeroGroup && !c.members.wasRemoved(zeroGroup, z.Id) && !c.members.zero(z.Id).GetStarted() {
			c.setMember(&pb.Member{Id: z.Id, Address: z.Address})
		}
	}
}

// applyJoinZero adds a Zero to the members in the state; the leader then adds it to the Raft group. A repeated request changes
// nothing. With m.Started set, the Zero is already a member and announces that it has started.
func (c *clusterState) applyJoinZero(m *pb.Member) any {
	if m.Started {
		return c.applyZeroStarted(m)
	}
	if c.members.wasRemoved(zeroGroup, m.Id) {
		return fault.New(fault.Invalid, "Zero %d was removed from cluster %s, and its number is not used again; choose another --idx",
			m.Id, c.clusterID)
	}
	for _, o := range c.members.inGroup(zeroGroup) {
		switch {
		case o.Id == m.Id && o.Address != m.Address:
			return fault.New(fault.Invalid, "Zero %d already exists at %s; choose another --idx", m.Id, o.Address)
		case o.Id == m.Id && o.Started:
			return fault.New(fault.Invalid, "Zero %d had a log; if its data is lost, remove it and choose another --idx", m.Id)
		case o.Id != m.Id && o.Address == m.Address:
			return fault.New(fault.Invalid, "Zero %d already uses the address %s; remove it first or choose another address", o.Id, o.Address)
		}
	}
	if m.Id == 0 || m.Address == "" {
		return fault.New(fault.Invalid, "a joining Zero needs an id above 0 and an address")
	}
	c.setMember(&pb.Member{Id: m.Id, Address: m.Address})
	return nil
}

// applyZeroStarted records that a Zero has a log, and updates its address.
func (c *clusterState) applyZeroStarted(m *pb.Member) any {
	known := c.members.zero(m.Id)
	switch {
	case m.ClusterId != c.clusterID:
		return fault.New(fault.Invalid, "this is cluster %s, but the log of Zero %d belongs to cluster %s", c.clusterID, m.Id, m.ClusterId)
	case c.members.wasRemoved(zeroGroup, m.Id):
		return fault.New(fault.Invalid,
			"Zero %d was removed from cluster %s; to add it again, start it with an empty directory, a new id (--idx) and --peer", m.Id, c.clusterID)
	case known == nil:
		return fault.New(fault.Invalid, "Zero %d is not a member of cluster %s", m.Id, c.clusterID)
	}
	for _, o := range c.members.inGroup(zeroGroup) {
		if o.Id != m.Id && o.Address == m.Address {
			return fault.New(fault.Invalid, "Zero %d already uses the address %s; check --my", o.Id, o.Address)
		}
	}
	c.setMember(&pb.Member{Id: m.Id, Address: m.Address, Started: true})
	return nil
}

// applyJoin assigns an id and a group to a new Alpha. If the Alpha is already a member, applyJoin only updates its address.
func (c *clusterState) applyJoin(j *pb.JoinRequest) any {
	if j.ClusterId != "" && j.ClusterId != c.clusterID {
		return fault.New(fault.Invalid, "this is cluster %s, but the joining node belongs to cluster %s", c.clusterID, j.ClusterId)
	}
	if m := c.members.findJoined(j); m != nil {
		if m.Address != j.Address {
			m = proto.CloneOf(m)
			m.Address = j.Address
			c.setMember(m)
		}
		return c.joinReply(m)
	}
	if j.NodeId != 0 {
		if c.members.wasRemoved(j.Group, j.NodeId) {
			return fault.New(fault.Invalid, "node %d was removed from cluster %s; clear its data directory to add it as a new node",
				j.NodeId, c.clusterID)
		}
		return fault.New(fault.Invalid, "node %d is not a member of cluster %s", j.NodeId, c.clusterID)
	}
	m, err := c.members.newAlpha(j)
	if err != nil {
		return err
	}
	c.setMember(m)
	return c.joinReply(m)
}

func (c *clusterState) joinReply(m *pb.Member) *pb.JoinReply {
	return &pb.JoinReply{ClusterId: c.clusterID, NodeId: m.Id, Group: m.Group, FoundsGroup: m.FoundedGroup, TxnSecret: c.txnSecret}
}

// applyDrain starts or ends the draining of a node.
func (c *clusterState) applyDrain(d *pb.DrainRequest) any {
	i := c.members.index(d.Group, d.Id)
	if i < 0 || d.Group == zeroGroup {
		return fault.New(fault.NotFound, "no Alpha %d in group %d", d.Id, d.Group)
	}
	m := proto.CloneOf(c.members.all[i])
	m.Draining = d.Draining
	c.setMember(m)
	return &pb.RemoveReply{Seqs: c.seqs()}
}

// setMember stores m, which must not be changed afterwards, and informs all groups.
func (c *clusterState) setMember(m *pb.Member) {
	if m.Group != zeroGroup {
		c.stream(graph.GroupID(m.Group))
	}
	if c.members.set(m) {
		c.emitToAll(func() *pb.Event { return &pb.Event{Member: m} })
	}
}
