package transaction

import (
	"context"
	"slices"

	"dragg/alpha/access"
	"dragg/graph"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
)

// HasUnreadableData reports whether one of some graph nodes has a value or edge that the user may not read. Incoming edges count
// if their predicate has @reverse. The graph nodes must be ascending, and the request must have called Reader.
func (t *Txn) HasUnreadableData(ctx context.Context, nodes []graph.UID) (bool, error) {
	visible := t.user.View(t.recordedSchema(), access.Read)
	if has, err := t.hasEdgesToHidden(ctx, visible, nodes); has || err != nil || !visible.IsLimited() {
		return has, err
	}
	var batch []task.Task
	for _, p := range visible.In(&schema.View{Namespace: t.user.Namespace}).ListForRead() {
		if visible.Shows(p.Name) || schema.IsReserved(p.Name.Name) && !schema.IsCompanion(p.Name.Name) {
			continue
		}
		has := task.Task{Kind: task.Match, Predicate: p.Name, Frontier: nodes, Func: task.Func{Name: task.Has}}
		if p.Lang {
			has.Langs = []string{"."}
		}
		batch = append(batch, has)
		if has.Reverse = p.Reverse && p.IndexReady(schema.BuildingReverse); has.Reverse {
			batch = append(batch, has)
		}
	}
	if len(batch) == 0 {
		return false, nil
	}
	results, err := t.recorded().Run(ctx, t.start.Ts, batch)
	return slices.ContainsFunc(results, func(r task.Result) bool { return !r.Set.IsEmpty() }), err
}

// HasEdges reports whether one of some graph nodes has an edge in a predicate, even to a node that a rule hides. The graph nodes must be
// ascending, and the request must have called Reader.
func (t *Txn) HasEdges(ctx context.Context, p graph.Predicate, nodes []graph.UID) (bool, error) {
	results, err := t.recorded().Run(ctx, t.start.Ts, []task.Task{{Kind: task.Edges, Predicate: p, Frontier: nodes}})
	return err == nil && len(results[0].Targets) > 0, err
}

// WithTypes returns the graph nodes in an ascending list that have a type, even if the user may not read types. typePredicate is
// dgraph.type in the user's namespace. ts must not be above the start of the transaction, and the request must have called Reader.
func (t *Txn) WithTypes(ctx context.Context, ts graph.Timestamp, typePredicate graph.Predicate, nodes []graph.UID) (uidset.Set, error) {
	if len(nodes) == 0 {
		return uidset.Set{}, nil
	}
	has := task.Task{Kind: task.Match, Predicate: typePredicate, Frontier: nodes, Func: task.Func{Name: task.Has}}
	results, err := t.recorded().Run(ctx, ts, []task.Task{has})
	if err != nil {
		return uidset.Set{}, err
	}
	return results[0].Set, nil
}

// hasEdgesToHidden reports whether an edge connects one of some graph nodes with one that a rule hides from the user.
func (t *Txn) hasEdgesToHidden(ctx context.Context, visible schema.Snapshot, nodes []graph.UID) (bool, error) {
	limited := t.visibleNodes()
	if limited == nil {
		return false, nil
	}
	var batch []task.Task
	for _, p := range visible.ListForRead() {
		if !p.IsUID() || schema.IsReserved(p.Name.Name) {
			continue
		}
		edges := task.Task{Kind: task.Edges, Predicate: p.Name, Frontier: nodes}
		edges.Limits.Edges = task.Quota{Limit: t.limits.MutationEdges}
		batch = append(batch, edges)
		if edges.Reverse = p.Reverse && p.IndexReady(schema.BuildingReverse); edges.Reverse {
			batch = append(batch, edges)
		}
	}
	if len(batch) == 0 {
		return false, nil
	}
	all, err := t.recorded().Run(ctx, t.start.Ts, slices.Clone(batch))
	if err != nil {
		return false, err
	}
	shown, err := limited.Run(ctx, t.start.Ts, batch)
	return err == nil && !slices.EqualFunc(all, shown, func(a, b task.Result) bool { return len(a.Targets) == len(b.Targets) }), err
}
