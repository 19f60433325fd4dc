package alpha

import (
	"dragg/alpha/peers"
	"dragg/alpha/shard"
)

// Parts returns the parts of a node that create runners, for the tests that start several groups with package embedded.
func (n *Node) Parts() (*shard.Shard, *peers.Peers) { return n.shard, n.peers }
