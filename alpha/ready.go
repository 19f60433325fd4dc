package alpha

import "dragg/cluster/admin"

// Readiness reports whether the node can serve every kind of request, and the reasons if it cannot.
func (n *Node) Readiness() admin.Readiness {
	r := admin.Readiness{}
	if n.cfg.Warnings != nil {
		r.Warnings = n.cfg.Warnings()
	}
	if !n.peers.Ready() {
		r.AddReason("the node is catching up with its log and with Zero")
	}
	if n.txns.Draining.Load() {
		r.AddReason("the node refuses requests: end this with the mutation draining(enable: false) at /admin")
	}
	if n.raft.Status().Leader == 0 {
		r.AddReason("group %d has no known leader: writes and strong reads wait for an election", n.group)
	}
	if err := n.txns.CheckStaleness(); n.peers.Ready() && err != nil {
		r.AddReason("%v", err)
	}
	if err := n.shard.Damage(); err != nil {
		r.AddReason("%v; %s", err, n.replacementHint())
	}
	if n.peers.WasRemoved() {
		r.AddReason("node %d was removed from the cluster", n.id.Node)
	}
	if !n.guard.Enter() {
		r.AddReason("the node is stopping")
		return r
	}
	defer n.guard.Leave()
	if err := n.shard.CheckFreeSpace(0); err != nil {
		r.AddReason("%v", err)
	}
	return r
}
