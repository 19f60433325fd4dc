package schema

import (
	"time"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/schema/tok"
)

// Predicates of the graph nodes that describe users, user groups and permissions.
const (
	UserName       = graph.Reserved + "xid" // name of a user or user group
	UserPassword   = graph.Reserved + "password"
	UserGroup      = graph.Reserved + "user.group"
	GroupRule      = graph.Reserved + "acl.rule"
	RulePredicate  = graph.Reserved + "rule.predicate"
	RulePermission = graph.Reserved + "rule.permission"
)

// Types of the graph nodes that describe users, user groups and permissions.
const (
	UserType  = graph.Reserved + "type.User"
	GroupType = graph.Reserved + "type.Group"
	RuleType  = graph.Reserved + "type.Rule"
)

// TokenLifetime is the longest time for which a token of a user is valid. Signing keys and revocations are kept that long.
const TokenLifetime = 30 * 24 * time.Hour

// IsAccessControl reports whether a predicate or type describes users, user groups or permissions.
func IsAccessControl(name string) bool {
	switch name {
	case UserName, UserPassword, UserGroup, GroupRule, RulePredicate, RulePermission, UserType, GroupType, RuleType:
		return true
	}
	return false
}

// AccessControl returns the built-in predicates and types of users, user groups and permissions in a namespace.
func AccessControl(ns graph.Namespace) Update {
	def := func(name string, id types.ID) *Predicate {
		return &Predicate{Name: graph.Predicate{Namespace: ns, Name: name}, Type: id}
	}
	name, group, rule := def(UserName, types.String), def(UserGroup, types.UID), def(GroupRule, types.UID)
	name.Index, name.Upsert, name.Unique = tokenizersOf([]string{tok.Exact}), true, true
	group.List, group.Reverse, rule.List = true, true, true
	predicate := def(RulePredicate, types.String)
	predicate.Index, predicate.Upsert = tokenizersOf([]string{tok.Exact}), true
	return Update{
		Predicates: []*Predicate{rule, def(UserPassword, types.Password), def(RulePermission, types.Int), predicate, group, name},
		Types: []*Type{
			{Name: GroupType, Namespace: ns, Fields: []string{UserName, GroupRule}},
			{Name: RuleType, Namespace: ns, Fields: []string{RulePredicate, RulePermission}},
			{Name: UserType, Namespace: ns, Fields: []string{UserName, UserPassword, UserGroup}},
		},
	}
}

// Guardians is the user group whose members have all permissions.
const Guardians = "guardians"
