package txn

import (
	"dragg/graph"
	"dragg/graph/types"
	"dragg/query"
)

// variables implements mutation.Variables for the result of a query.
type variables struct{ found *query.Result }

func (v variables) UIDs(name string) ([]graph.UID, bool) {
	x, ok := v.found.Vars[name]
	if !ok {
		return nil, false
	}
	if len(x.UIDs) > 0 && x.UIDs[0] == 0 { // uid 0 stands for rows without a graph node, to which nothing can be written
		return x.UIDs[1:], true
	}
	return x.UIDs, true
}

func (v variables) Value(name string, uid graph.UID) (types.Value, bool) {
	x, ok := v.found.Vars[name]
	if !ok {
		return types.Value{}, false
	}
	return x.Value(uid)
}
