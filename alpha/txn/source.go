package txn

import (
	"context"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/mutation"
	"dragg/query"
	"dragg/query/task"
)

// builderSource implements mutation.Resolver for a request.
type builderSource struct{ r *request }

// NewUIDs implements mutation.Resolver.
func (s builderSource) NewUIDs(ctx context.Context, n int) (graph.UID, error) {
	return s.r.exec.uids.allocate(ctx, n)
}

// CheckUID implements mutation.Resolver.
func (s builderSource) CheckUID(ctx context.Context, u graph.UID) error {
	return s.r.exec.uids.check(ctx, s.r.exec.replica, u)
}

// Read implements mutation.Resolver.
func (s builderSource) Read(ctx context.Context, batch []task.Task) ([]task.Result, error) {
	if s.r.turn != nil && s.r.turn.IsInherited { // a request with a turn of the earlier leader may still change the data
		return nil, s.r.asClientsExpect(errFailover)
	}
	return s.r.recording(&s.r.reader).Run(ctx, s.r.start.Ts, batch)
}

// variables implements mutation.Variables for the result of a query.
type variables struct{ found *query.Result }

func (r *request) variables() mutation.Variables {
	if r.result == nil {
		return nil
	}
	return variables{r.result}
}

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
