package access

import (
	"context"
	"log/slog"
	"slices"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/query/task"
	"dragg/schema"
)

// Guard is a task.Runner that refuses tasks on predicates that a user may not read. The plan of a query contains no such task,
// so a refusal means that there is a bug.
//
// The types of graph nodes are visible to every user, except those of users, groups and permissions.
type Guard struct {
	User   *User
	Schema schema.Snapshot // the part of the schema that the user may read; see User.View
	Runner task.Runner
	Logger *slog.Logger
}

var _ task.Runner = (*Guard)(nil)

// Run implements task.Runner.
func (g *Guard) Run(ctx context.Context, readTs graph.Timestamp, batch []task.Task) ([]task.Result, error) {
	typePredicate := g.Schema.Resolve(schema.TypePredicate)
	hasTypes := false
	for i := range batch {
		t := &batch[i]
		if t.Predicate == typePredicate {
			hasTypes = true
			continue
		}
		if _, ok := g.Schema.Attr(t.Predicate.Name, t.Reverse); !ok || t.Predicate.Namespace != typePredicate.Namespace {
			g.Logger.Error("a query requested a predicate that its user may not read", "user", g.User.Name, "namespace", g.User.Namespace,
				"predicate", t.Predicate)
			return nil, fault.New(fault.Internal, "the query was refused because of a bug in access control")
		}
	}
	if !hasTypes || g.User.isGuardian {
		return g.Runner.Run(ctx, readTs, batch)
	}
	batch = slices.Clone(batch)
	for i := range batch {
		if t := &batch[i]; t.Predicate == typePredicate && t.Kind == task.Match {
			t.Func.Args = visibleTypes(t.Func.Args)
		} else if t.Predicate == typePredicate {
			t.Summary = 0 // hideTypes needs the rows
		}
	}
	results, err := g.Runner.Run(ctx, readTs, batch)
	if err != nil {
		return nil, err
	}
	for i := range batch {
		if t := &batch[i]; t.Predicate == typePredicate && t.Kind == task.Values {
			hideTypes(&results[i])
		}
	}
	return results, nil
}

// visibleTypes replaces the names of hidden types by a name that is not a type, so that a search for them finds nothing.
func visibleTypes(names []string) []string {
	if !slices.ContainsFunc(names, schema.IsAccessControl) {
		return names
	}
	names = slices.Clone(names)
	for i, name := range names {
		if schema.IsAccessControl(name) {
			names[i] = graph.Reserved
		}
	}
	return names
}

// hideTypes removes the names of hidden types from the values of the type predicate.
func hideTypes(r *task.Result) {
	hidden := func(v types.Value) bool { return schema.IsAccessControl(v.Text()) }
	if !slices.ContainsFunc(r.Values, hidden) {
		return
	}
	out := task.Result{Offsets: make([]uint32, 1, len(r.Offsets)), Lists: r.Lists, CacheHits: r.CacheHits}
	for i := 1; i < len(r.Offsets); i++ {
		for j := r.Offsets[i-1]; j < r.Offsets[i]; j++ {
			if hidden(r.Values[j]) {
				continue
			}
			out.Values = append(out.Values, r.Values[j])
			if r.Langs != nil {
				out.Langs = append(out.Langs, r.Langs[j])
			}
			if r.Facets != nil {
				out.Facets = append(out.Facets, r.Facets[j])
			}
		}
		out.Offsets = append(out.Offsets, uint32(len(out.Values)))
	}
	*r = out
}
