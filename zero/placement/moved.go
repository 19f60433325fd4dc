// Package placement has moved.
//
// Deprecated: Use dragg/cluster/placement.
package placement

import (
	"dragg/cluster/placement"
	"dragg/graph"
	"dragg/protos/pb"
)

// The types of the package.
type (
	Tablet = placement.Tablet
	Policy = placement.Policy
	Move   = placement.Move
	Groups = placement.Groups
)

// NextMove has moved.
func NextMove(groups Groups, tablets []Tablet, policy Policy) (Move, bool) {
	return placement.NextMove(groups, tablets, policy)
}

// Plan has moved.
func Plan(groups Groups, tablets []Tablet, policy Policy, limit int) []Move {
	return placement.Plan(groups, tablets, policy, limit)
}

// GroupsForNew has moved.
func GroupsForNew(groups Groups, tablets []Tablet, predicates []graph.Predicate) []graph.GroupID {
	return placement.GroupsForNew(groups, tablets, predicates)
}

// GroupsOf has moved.
func GroupsOf(st *pb.ZeroState) Groups {
	return placement.GroupsOf(st)
}

// BalancedGroups has moved.
func BalancedGroups(st *pb.ZeroState) Groups {
	return placement.BalancedGroups(st)
}

// TabletsOf has moved.
func TabletsOf(st *pb.ZeroState) []Tablet {
	return placement.TabletsOf(st)
}

// PolicyOf has moved.
func PolicyOf(p *pb.RebalancePolicy) Policy {
	return placement.PolicyOf(p)
}

// BlockingReasons has moved.
func BlockingReasons(st *pb.ZeroState) []string {
	return placement.BlockingReasons(st)
}

// DefaultPolicy has moved.
var DefaultPolicy = placement.DefaultPolicy
