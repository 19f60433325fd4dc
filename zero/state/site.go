package state

import (
	"google.golang.org/protobuf/proto"

	"dragg/cluster/topology"
	"dragg/graph"
	"dragg/protos/pb"
)

// changeSite changes the sites with which the cluster exchanges changes. It returns false if the change is outdated: the id of the
// own site never changes, and a topology is only replaced by a newer one. A cluster with data cannot join other sites, because the
// copy of their data would replace its own.
func (c *clusterState) changeSite(next *pb.OwnSite) bool {
	if next == nil || proto.Equal(next, c.site) {
		return true
	}
	if old := c.site; old != nil && (next.Id != old.Id || next.Topology.GetVersion() < old.Topology.GetVersion() ||
		next.JoinedTs < old.JoinedTs) {
		return false
	}
	if c.site == nil && next.JoinedTs == 0 && c.tablets.hasData() {
		return false
	}
	if s := topology.Find(next.Topology, graph.SiteID(next.Id)); s.GetLeaving() || s.GetRemoved() {
		// Transactions of clients that began earlier must not commit after the other sites have received the last change.
		c.oracle.DiscardBelow(graph.Timestamp(c.decided) + 1)
	}
	c.site = next
	// The uids of each site begin with its id, so that no two sites lease the same one.
	c.uids.skipTo(uint64(graph.SiteID(next.Id).FirstUID()) + 1)
	c.followers.setSites(next, c.decided)
	c.emitToAll(func() *pb.Event { return &pb.Event{Site: next, Ts: c.decided} })
	return true
}

// moveBase returns the base of a move that begins with s. Up to the base, the moved copy has only one version of each list. Merges
// need the stamps of all writes that a site may still lack, so these writes must be above the base. But the groups must still have the
// versions above the base. So the base is not below that of the copy t, and sites that have been away for too long do not count. They must
// copy the data again in any case.
func (c *clusterState) moveBase(t *pb.Tablet, s *pb.MoveStep) uint64 {
	switch {
	case c.site == nil || len(c.followers) == 0:
		return c.decided
	case s.OldestSnapshot == 0: // an older version leads
		return min(c.decided, c.followers.lowest())
	}
	base := c.decided
	for _, site := range c.site.Topology.GetSites() {
		i := c.followers.indexOfSite(site)
		if i >= 0 && c.followers[i].Position >= s.OldestSnapshot {
			base = min(base, c.followers[i].Position)
		}
	}
	return max(base, t.Base)
}
