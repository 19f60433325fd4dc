package state

import (
	"testing"

	"dragg/graph"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
	"dragg/zero/oracle"
)

// Reserved uids of another range do not move the cluster, but it starts above them when it becomes that site. An entry of an older format
// reserves nothing.
func TestReservedRanges(t *testing.T) {
	two := uint64(graph.SiteID(2).FirstUID())
	c := newCluster(nil, oracle.Limits{})
	c.apply(&pb.ZeroEntry{Format: fsm.RestoreFormat, Alter: &pb.AlterRequest{UidBounds: []uint64{two + 900}}})
	c.apply(&pb.ZeroEntry{Format: fsm.UIDRangeFormat, Alter: &pb.AlterRequest{UidBounds: []uint64{two + 50, 70}}})
	if c.uids.next != 70 {
		t.Errorf("the next uid is %#x", c.uids.next)
	}
	c = newCluster(c.describe(), oracle.Limits{})
	c.apply(&pb.ZeroEntry{Format: fsm.SiteFormat, Alter: &pb.AlterRequest{Site: &pb.OwnSite{Id: 2, JoinedTs: 1}}})
	if c.uids.next != two+50 || c.uids.lowest != two+50 {
		t.Errorf("the next uid of the site is %#x, and the lowest one %#x", c.uids.next, c.uids.lowest)
	}
}
