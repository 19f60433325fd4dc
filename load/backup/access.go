package backup

import (
	"cmp"
	"log/slog"
	"slices"

	"dragg/protos/pb"
	"dragg/schema"
)

// isRuleChange reports whether c changes rules for graph nodes or limits of user groups, instead of a definition.
func isRuleChange(c *pb.SchemaChange) bool { return c.AddedRules != nil || c.RemovedRules != nil }

// restoredAccess returns the state of access control to restore, or nil if there is none. Rules and limits are those of the restored
// moment. The rest is that at the end of the last backup, with the namespaces that were deleted in between.
func restoredAccess(s *survey, lg *slog.Logger) *pb.Access {
	n := len(s.accesses)
	if n == 0 {
		return nil
	}
	out := s.accesses[n-1]
	addDeletedNamespaces(s, out)
	for _, c := range slices.Backward(s.laterRules) {
		removeRules(out, c.AddedRules)
		removeRules(out, c.RemovedRules) // addDeletedNamespaces may have added them
		out.NodeRules = append(out.NodeRules, c.RemovedRules.GetNodeRules()...)
		out.GroupLimits = append(out.GroupLimits, c.RemovedRules.GetGroupLimits()...)
	}
	if n > 1 && !s.hasRuleChanges && out.ChangedTs > uint64(s.at) {
		keepUndatedRules(out, s.accesses[n-2], lg)
	}
	out.NodeRules = slices.DeleteFunc(out.NodeRules, func(r *pb.NodeRule) bool { return !hasNamespace(out, r.Namespace) })
	out.GroupLimits = slices.DeleteFunc(out.GroupLimits, func(l *pb.GroupLimits) bool { return !hasNamespace(out, l.Namespace) })
	return out
}

// addDeletedNamespaces adds the namespaces that existed at the restored moment, as in the last backup that has them.
func addDeletedNamespaces(s *survey, out *pb.Access) {
	for name, life := range s.defined {
		ns := name.namespace
		if name.predicate != schema.TypePredicate || !life.exists || hasNamespace(out, ns) { // every namespace has this predicate
			continue
		}
		old := &pb.Access{Namespaces: []*pb.AccessNamespace{{Id: ns}}} // if it was created and deleted between two backups
		for _, a := range s.accesses {
			if hasNamespace(a, ns) {
				old = a
			}
		}
		out.Namespaces = appendIf(out.Namespaces, old.Namespaces, func(n *pb.AccessNamespace) bool { return n.Id == ns })
		out.NodeRules = appendIf(out.NodeRules, old.NodeRules, func(o *pb.NodeRule) bool { return o.Namespace == ns })
		out.GroupLimits = appendIf(out.GroupLimits, old.GroupLimits, func(l *pb.GroupLimits) bool { return l.Namespace == ns })
	}
	slices.SortFunc(out.Namespaces, func(a, b *pb.AccessNamespace) int { return cmp.Compare(a.Id, b.Id) })
}

// keepUndatedRules handles a backup of a version that recorded no changes of rules. It keeps the rules of the previous backup that were
// removed since, because a missing rule reveals data, and warns of each difference.
func keepUndatedRules(out, previous *pb.Access, lg *slog.Logger) {
	for _, old := range previous.NodeRules {
		i := slices.IndexFunc(out.NodeRules, func(r *pb.NodeRule) bool { return isSameRule(r, old) })
		if i >= 0 && out.NodeRules[i].Filter == old.Filter && out.NodeRules[i].Variables == old.Variables {
			continue
		}
		if i < 0 {
			i, out.NodeRules = len(out.NodeRules), append(out.NodeRules, old)
		}
		lg.Warn("the backup lacks the time at which a rule was changed or removed; check it with dragg access rule", "namespace", old.Namespace,
			"group", old.Group, "type", old.Type, "earlier_filter", old.Filter, "restored_filter", out.NodeRules[i].Filter)
	}
}

// removeRules removes the rules and limits for the user groups and types for which others has one.
func removeRules(a, others *pb.Access) {
	for _, o := range others.GetNodeRules() {
		a.NodeRules = slices.DeleteFunc(a.NodeRules, func(r *pb.NodeRule) bool { return isSameRule(r, o) })
	}
	for _, o := range others.GetGroupLimits() {
		a.GroupLimits = slices.DeleteFunc(a.GroupLimits, func(l *pb.GroupLimits) bool { return l.Namespace == o.Namespace && l.Group == o.Group })
	}
}

func isSameRule(a, b *pb.NodeRule) bool {
	return a.Namespace == b.Namespace && a.Group == b.Group && a.Type == b.Type
}

func hasNamespace(a *pb.Access, ns uint64) bool {
	return slices.ContainsFunc(a.Namespaces, func(n *pb.AccessNamespace) bool { return n.Id == ns })
}

// appendIf appends the elements of list that match a condition.
func appendIf[T any](dst, list []T, matches func(T) bool) []T {
	for _, e := range list {
		if matches(e) {
			dst = append(dst, e)
		}
	}
	return dst
}
