package shard

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/protos/pb"
)

// rulesType is the name under which the history of the schema has changes of rules. Readers that do not know them ignore a built-in type.
const rulesType = graph.Reserved + "access.rules"

// ruleChange returns the change of the rules for graph nodes and of the limits of user groups, or nil if there is none. A restore needs it
// to return to an earlier moment.
func ruleChange(ts uint64, before, after *pb.Access) *pb.SchemaChange {
	if before == nil {
		return nil
	}
	removed := &pb.Access{NodeRules: without(before.NodeRules, after.NodeRules), GroupLimits: without(before.GroupLimits, after.GroupLimits)}
	added := &pb.Access{NodeRules: without(after.NodeRules, before.NodeRules), GroupLimits: without(after.GroupLimits, before.GroupLimits)}
	if proto.Equal(removed, added) { // both are empty
		return nil
	}
	return &pb.SchemaChange{Ts: ts, Type: rulesType, RemovedRules: removed, AddedRules: added}
}

// without returns the elements of list that others lacks.
func without[M proto.Message](list, others []M) (out []M) {
	for i, m := range list {
		if i < len(others) && proto.Equal(m, others[i]) { // the common case
			continue
		}
		if !slices.ContainsFunc(others, func(o M) bool { return proto.Equal(m, o) }) {
			out = append(out, m)
		}
	}
	return out
}
