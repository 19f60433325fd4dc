package access

import (
	"slices"

	"dragg/cluster/noderule"
	"dragg/graph"
	"dragg/internal/storedname"
	"dragg/protos/pb"
)

// nodeRules contains the rules of a namespace that apply to a user, by type. If a type has rules, but none for the user's
// groups, its list is empty, and the user sees no graph node of this type.
type nodeRules struct {
	types []string // stored names of the types that have rules, in ascending order
	rules map[string][]noderule.Rule
}

// nodeRulesFor returns the rules for a user who is a member of the given groups, or nil if the namespace has no rules.
func nodeRulesFor(state *pb.Access, ns graph.Namespace, user string, groups []string) (*nodeRules, error) {
	var all *nodeRules
	for _, r := range state.GetNodeRules() {
		if r.Namespace != uint64(ns) {
			continue
		}
		if all == nil {
			all = &nodeRules{rules: map[string][]noderule.Rule{}}
		}
		name := storedname.Resolve(r.Type)
		if !slices.Contains(all.types, name) {
			all.types = append(all.types, name)
		}
		if !slices.Contains(groups, r.Group) {
			continue
		}
		parsed, err := noderule.Parse(r, user, groups)
		if err != nil {
			return nil, err
		}
		all.rules[name] = append(all.rules[name], parsed)
	}
	if all != nil {
		slices.Sort(all.types)
	}
	return all, nil
}

// HasNodeRules reports whether a type in the namespace of a user has rules, also if they do not apply to this user.
func (c *Control) HasNodeRules(u *User, typeName string) bool {
	return u != nil && slices.ContainsFunc(c.cfg.State().GetNodeRules(), func(r *pb.NodeRule) bool {
		return r.Namespace == uint64(u.Namespace) && storedname.Resolve(r.Type) == typeName
	})
}
