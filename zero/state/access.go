package state

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/protos/pb"
	"dragg/schema"
)

// changeAccess applies the part of a schema change that concerns access control. It returns false if the change is outdated: it
// creates a namespace whose number is not the next free one.
func (c *clusterState) changeAccess(a *pb.AlterRequest) bool {
	ch := a.Access
	if ch == nil {
		if c.access == nil || !changesUsers(a) {
			return true
		}
		ch = &pb.AccessChange{}
	}
	next := changedAccess(c.access, ch, a)
	if next == nil {
		return false
	}
	c.dropNamespace(graph.Namespace(ch.DropNamespace), a.AtMs)
	c.setAccess(next)
	return true
}

// changedAccess returns a copy of current with the change ch, which is part of a. It returns nil if the change is outdated.
func changedAccess(current *pb.Access, ch *pb.AccessChange, a *pb.AlterRequest) *pb.Access {
	next := &pb.Access{Namespaces: []*pb.AccessNamespace{{}}, NextNamespace: 1}
	if current != nil {
		next = proto.CloneOf(current)
	}
	if ch.Create != nil && ch.Create.Id != next.NextNamespace {
		return nil
	}
	if ch.Enable {
		next.Enabled, next.DefaultPassword = true, ch.DefaultPassword
	}
	next.Enabled = next.Enabled && !ch.Disable
	if r := ch.Restore; r != nil {
		keys, revocations := next.Keys, next.Revocations
		next = proto.CloneOf(r)
		next.Keys, next.Revocations = keys, revocations
	}
	if len(ch.NewKey) > 0 {
		id := uint64(1)
		if n := len(next.Keys); n > 0 {
			id = next.Keys[n-1].Id + 1
		}
		next.Keys = append(withoutExpiredKeys(next.Keys, a.AtMs), &pb.SigningKey{Id: id, Secret: ch.NewKey, CreatedMs: a.AtMs})
	}
	if r := ch.Revoke; r != nil {
		next.Revocations = slices.DeleteFunc(next.Revocations, func(o *pb.Revocation) bool {
			return o.Namespace == r.Namespace && o.User == r.User || a.AtMs-o.AtMs > schema.TokenLifetime.Milliseconds()
		})
		next.Revocations = append(next.Revocations, &pb.Revocation{Namespace: r.Namespace, User: r.User, Ts: a.Ts, AtMs: a.AtMs})
	}
	if add, remove := ch.AddProgram, ch.RemoveProgram; add != nil || remove != "" {
		next.Programs = slices.DeleteFunc(next.Programs, func(p *pb.ProgramToken) bool {
			return p.Name == remove || p.Name == add.GetName() || p.EndMs < a.AtMs
		})
		if add != nil {
			next.Programs = append(next.Programs, add)
		}
	}
	changeGroups(next, ch)
	if ch.Create != nil {
		next.Namespaces = append(next.Namespaces, ch.Create)
		next.NextNamespace++
	}
	if ch.DropNamespace != 0 || a.DropAll {
		next.Namespaces = slices.DeleteFunc(next.Namespaces, func(n *pb.AccessNamespace) bool {
			return n.Id != 0 && (a.DropAll || n.Id == ch.DropNamespace)
		})
		next.NodeRules = slices.DeleteFunc(next.NodeRules, func(r *pb.NodeRule) bool { return !hasNamespace(next, r.Namespace) })
		next.GroupLimits = slices.DeleteFunc(next.GroupLimits, func(l *pb.GroupLimits) bool { return !hasNamespace(next, l.Namespace) })
	}
	// Enabling access control does not replace an existing password.
	if root := next.Namespaces[0]; ch.Root != nil && !(ch.Enable && root.RootPassword != "") {
		for i, n := range next.Namespaces {
			if n.Id == ch.Root.Id {
				next.Namespaces[i] = ch.Root
			}
		}
	}
	return next
}

// changeGroups changes the rules for graph nodes and the limits of user groups.
func changeGroups(a *pb.Access, ch *pb.AccessChange) {
	for _, r := range []*pb.NodeRule{ch.SetNodeRule, ch.RemoveNodeRule} {
		if r != nil {
			a.NodeRules = slices.DeleteFunc(a.NodeRules, func(o *pb.NodeRule) bool {
				return o.Namespace == r.Namespace && o.Group == r.Group && o.Type == r.Type
			})
		}
	}
	if ch.SetNodeRule != nil {
		a.NodeRules = append(a.NodeRules, ch.SetNodeRule)
	}
	if l := ch.SetGroupLimits; l != nil {
		a.GroupLimits = slices.DeleteFunc(a.GroupLimits, func(o *pb.GroupLimits) bool {
			return o.Namespace == l.Namespace && o.Group == l.Group
		})
		if l.Requests != 0 || l.PendingBytes != 0 || l.QueryEdges != 0 || l.QueryTimeoutMs != 0 {
			a.GroupLimits = append(a.GroupLimits, l)
		}
	}
}

func hasNamespace(a *pb.Access, ns uint64) bool {
	return slices.ContainsFunc(a.Namespaces, func(n *pb.AccessNamespace) bool { return n.Id == ns })
}

// withoutExpiredKeys returns keys without the oldest ones, whose tokens have all expired.
func withoutExpiredKeys(keys []*pb.SigningKey, nowMs int64) []*pb.SigningKey {
	for len(keys) > 1 && nowMs-keys[1].CreatedMs > schema.TokenLifetime.Milliseconds() {
		keys = keys[1:] // the removed key has signed no token since the next one was created
	}
	return keys
}

// dropNamespace removes the predicates and types of a namespace. It ignores namespace 0, which cannot be dropped.
func (c *clusterState) dropNamespace(ns graph.Namespace, atMs int64) {
	if ns == 0 {
		return
	}
	for _, p := range c.tablets.sorted() {
		if p.Namespace == ns {
			c.changePredicate(&pb.PredicateChange{Namespace: uint64(ns), Predicate: p.Name}, atMs)
		}
	}
	for _, t := range c.sortedTypes() {
		if t.Namespace == ns {
			c.changeType(&pb.TypeChange{Namespace: uint64(ns), Name: t.Name})
		}
	}
}

// setAccess stores the state of access control, which must not be changed afterwards, and informs all groups.
func (c *clusterState) setAccess(a *pb.Access) {
	a.ChangedTs = c.decided
	c.access = a
	c.emitToAll(func() *pb.Event { return &pb.Event{Access: a, Ts: c.decided} })
}

// changesUsers reports whether a schema change may delete users, user groups or permissions.
func changesUsers(a *pb.AlterRequest) bool {
	return a.DropAll || a.DropData || slices.ContainsFunc(a.Predicates, func(p *pb.PredicateChange) bool {
		return schema.IsAccessControl(p.Predicate)
	})
}

// withoutSecrets returns a copy of the access control state without passwords, keys and token hashes.
func withoutSecrets(a *pb.Access) *pb.Access {
	if a == nil {
		return nil
	}
	out := &pb.Access{
		Enabled: a.Enabled, ChangedTs: a.ChangedTs, Revocations: a.Revocations, NextNamespace: a.NextNamespace,
		NodeRules: a.NodeRules, GroupLimits: a.GroupLimits,
	}
	for _, p := range a.Programs {
		public := proto.CloneOf(p)
		public.Hash = nil
		out.Programs = append(out.Programs, public)
	}
	for _, n := range a.Namespaces {
		out.Namespaces = append(out.Namespaces, &pb.AccessNamespace{Id: n.Id})
	}
	return out
}
