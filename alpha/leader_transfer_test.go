package alpha

import (
	"testing"

	"dragg/alpha/peers"
	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// Leadership is transferred only to voters of the leader's own group.
func TestTransferLeadership(t *testing.T) {
	n := testConfig{}.start(t)
	await.Until(t, "the node to lead", n.peers.IsLeader)
	for _, c := range []struct {
		group uint32
		id    uint64
		class fault.Class
		fails bool
	}{
		{1, n.id.Node, 0, false}, // this node already leads
		{1, 77, fault.NotFound, true},
		{2, n.id.Node, fault.Unavailable, true},
	} {
		_, err := peers.NewService(n.peers).Promote(t.Context(), &pb.TransferLeaderRequest{Group: c.group, Id: c.id})
		if (err != nil) != c.fails || c.fails && fault.ClassOf(fault.FromPeer(err)) != c.class {
			t.Errorf("group %d, node %d: %v", c.group, c.id, err)
		}
	}
}

// An elected leader that cannot start its duties, for example because its disk is full, can transfer leadership.
func TestTransferFromInactiveLeader(t *testing.T) {
	n := testConfig{}.start(t)
	await.Until(t, "the node to lead", n.peers.IsLeader)
	n.peers.SetLeaderTerm(0)
	defer n.peers.SetLeaderTerm(n.raft.Status().Term)
	if _, err := peers.NewService(n.peers).Promote(t.Context(), &pb.TransferLeaderRequest{Group: 1, Id: n.id.Node}); err != nil {
		t.Error(err)
	}
}
