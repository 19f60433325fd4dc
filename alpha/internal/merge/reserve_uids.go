package merge

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"dragg/dql"
	"dragg/graph"
	"dragg/query/task"
	"dragg/schema"
)

// ReserveUIDs prepares a namespace for data from another database, whose graph nodes keep their uids. Clients can then write these uids,
// and no new graph node gets one. If the namespace has no data yet, its users and other built-in graph nodes leave these uids. Otherwise,
// the new data may refer to them on purpose.
func (m *Merger) ReserveUIDs(ctx context.Context, ns graph.Namespace, used graph.UIDBounds) error {
	if err := m.Replica.Alterer.ReserveUIDRanges(ctx, used); err != nil {
		return err
	}
	return m.MoveBuiltInNodes(ctx, ns, used.Contains)
}

// MoveBuiltInNodes gives new uids to the users, user groups, permissions and other built-in graph nodes of a namespace, if isTaken reports
// that other data needs their uids. It does nothing if the namespace has data of clients, which may have edges to these graph nodes.
func (m *Merger) MoveBuiltInNodes(ctx context.Context, ns graph.Namespace, isTaken func(graph.UID) bool) error {
	build := func(ctx context.Context, ts graph.Timestamp, snapshot task.Runner) ([]graph.Edge, error) {
		old, err := readBuiltIn(ctx, ts, snapshot, m.Replica.Shard.State().Schema(), ns)
		moved := map[graph.UID]graph.UID{}
		for i := range old {
			if isTaken(old[i].Subject) {
				moved[old[i].Subject] = 0
			}
		}
		if err != nil || len(moved) == 0 {
			return nil, err
		}
		first, err := m.Replica.Zero.LeaseUIDs(ctx, uint64(len(moved)))
		if err != nil {
			return nil, err
		}
		for i, u := range slices.Sorted(maps.Keys(moved)) {
			moved[u] = first + graph.UID(i)
		}
		return renumber(old, moved), nil
	}
	_, err := m.Merge(ctx, Options{}, build)
	return err
}

// renumber returns the changes that replace the uids of edges.
func renumber(old []graph.Edge, moved map[graph.UID]graph.UID) []graph.Edge {
	var deletions, sets []graph.Edge
	for _, e := range old {
		next := e
		next.Subject, next.Object = cmp.Or(moved[e.Subject], e.Subject), cmp.Or(moved[e.Object], e.Object)
		if next.Subject == e.Subject && next.Object == e.Object {
			continue
		}
		if e.Op = graph.Delete; e.Object == 0 && e.Predicate.Name != schema.TypePredicate {
			e = graph.Edge{Subject: e.Subject, Predicate: e.Predicate, Op: graph.DeleteAll}
		}
		deletions, sets = append(deletions, e), append(sets, next)
	}
	return append(deletions, sets...)
}

// readBuiltIn returns the values and edges of the built-in graph nodes of a namespace. It returns none if clients have data there.
func readBuiltIn(
	ctx context.Context, ts graph.Timestamp, r task.Runner, now schema.Snapshot, ns graph.Namespace,
) (edges []graph.Edge, err error) {
	var nodes []graph.UID
	var builtIn []*schema.Predicate
	for _, p := range now.Predicates() {
		if p.Name.Namespace != ns || schema.IsInternal(p.Name.Name) {
			continue
		}
		has := task.Task{Kind: task.Match, Root: true, Predicate: p.Name, Func: task.Func{Name: task.Has}}
		isOfClients := !schema.IsOfSystem(p.Name.Name)
		if isOfClients {
			has.Page = dql.Page{First: 1}
		} else if builtIn = append(builtIn, p); p.Name.Name == schema.TypePredicate {
			continue
		}
		found, err := r.Run(ctx, ts, []task.Task{has})
		if err != nil {
			return nil, err
		}
		uids := found[0].Set.Slice()
		if isOfClients && len(uids) > 0 {
			return nil, nil
		}
		nodes = append(nodes, uids...)
	}
	slices.Sort(nodes)
	if nodes = slices.Compact(nodes); len(nodes) == 0 {
		return nil, nil
	}
	for _, p := range builtIn {
		if edges, err = appendStored(ctx, ts, r, edges, p, nodes); err != nil {
			return nil, err
		}
	}
	return edges, nil
}

// appendStored appends the values or edges that graph nodes have for a predicate without languages. Passwords are hashes.
func appendStored(
	ctx context.Context, ts graph.Timestamp, r task.Runner, edges []graph.Edge, p *schema.Predicate, nodes []graph.UID,
) ([]graph.Edge, error) {
	t := task.Task{Kind: task.Values, Predicate: p.Name, Frontier: nodes}
	switch {
	case p.IsUID():
		t.Kind = task.Edges
	case p.Name.Name == schema.UserPassword:
		t.Func.Name = task.PasswordHash
	}
	res, err := r.Run(ctx, ts, []task.Task{t})
	if err != nil || len(res[0].Offsets) == 0 {
		return edges, err
	}
	for i, node := range nodes {
		for k := res[0].Offsets[i]; k < res[0].Offsets[i+1]; k++ {
			e := graph.Edge{Subject: node, Predicate: p.Name}
			if p.IsUID() {
				e.Object = res[0].Targets[k]
			} else {
				e.Value = res[0].Values[k]
			}
			edges = append(edges, e)
		}
	}
	return edges, nil
}
