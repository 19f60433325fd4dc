package store

import (
	"errors"
	"maps"
	"slices"

	"dragg/alpha/internal/cypher/syntax"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/storedname"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
)

// Unlabeled is the type that makes a node exist although it has no label, value or edge.
const Unlabeled = schema.UnlabeledType

// WithLabel returns the nodes that have at least one of some labels. If first is above 0, it may return only so many of the lowest uids.
func (g *Graph) WithLabel(labels []string, first int) (uidset.Set, error) {
	if len(labels) == 0 {
		return uidset.Set{}, nil
	}
	t := g.labelTask(labels...)
	t.Page.First = first
	return g.union(t)
}

// union returns the nodes that at least one of some searches finds.
func (g *Graph) union(batch ...task.Task) (uidset.Set, error) {
	results, err := g.Run(batch...)
	if err != nil || len(results) == 0 {
		return uidset.Set{}, err
	}
	if len(results) == 1 {
		return results[0].Set, nil
	}
	sets := make([]uidset.Set, len(results))
	for i := range results {
		sets[i] = results[i].Set
	}
	return uidset.Or(sets...), nil
}

// WithRelationships returns the nodes that have some of the selected relationships. first is as in WithLabel.
func (g *Graph) WithRelationships(r *Relationships, first int) (uidset.Set, error) {
	sides := g.sides(r)
	if err := g.transpose(sides); err != nil {
		return uidset.Set{}, err
	}
	var batch []task.Task
	var ends uidset.Builder
	for _, s := range sides {
		if !s.needsScan {
			t := hasTask(s.Predicate, s.isIncoming)
			t.Page.First = first
			batch = append(batch, t)
			continue
		}
		for _, e := range g.transposed[s.Name.Name].edges {
			ends.Add(e.end)
		}
	}
	set, err := g.union(batch...)
	if errors.Is(err, errNoReverse) {
		return g.WithRelationships(r, first)
	}
	return uidset.Or(set, ends.Set()), err
}

// FirstNodes returns some nodes, as many as first for each predicate. It is cheap, and suffices for MATCH (n) RETURN n LIMIT 25.
func (g *Graph) FirstNodes(first int) (uidset.Set, error) {
	var batch []task.Task
	for _, p := range g.Predicates() {
		t := hasTask(p, false)
		t.Page.First = first
		batch = append(batch, t)
	}
	return g.union(batch...)
}

// searchesForNodes returns the searches for the nodes with a value or an edge, and the predicates whose ends they do not find.
func (g *Graph) searchesForNodes() (batch []task.Task, withoutReverse []*schema.Predicate) {
	for _, p := range g.Predicates() {
		batch = append(batch, hasTask(p, false))
		if p.IsUID() && g.hasReverse(p) {
			batch = append(batch, hasTask(p, true))
		} else if p.IsUID() {
			withoutReverse = append(withoutReverse, p)
		}
	}
	for _, s := range g.sides(&Relationships{Direction: syntax.Either}) {
		if s.otherEnd != "" {
			batch = append(batch, hasTask(s.Predicate, false))
		}
	}
	return batch, withoutReverse
}

// AllNodes returns all nodes. No record stands for a node, so it merges the keys of all predicates.
func (g *Graph) AllNodes() (uidset.Set, error) {
	var all uidset.Set
	batch, withoutReverse := g.searchesForNodes()
	const searchesPerRound = 32 // limits the memory, because each search can return all nodes
	for searches := range slices.Chunk(batch, searchesPerRound) {
		mark := g.Meter.Mark()
		set, err := g.union(searches...)
		if errors.Is(err, errNoReverse) {
			return g.AllNodes()
		}
		if err != nil {
			return set, err
		}
		all = uidset.Or(all, set)
		g.Meter.ReturnTo(mark)
	}
	err := g.EachEdges(withoutReverse, nil, func(_ int, _ []graph.UID, res *task.Result) error {
		all = uidset.Or(all, uidset.FromUnsorted(slices.Clone(res.Targets)))
		return nil
	})
	if err != nil {
		return all, err
	}
	typed, err := g.typed()
	if err != nil {
		return all, err
	}
	labeled, err := g.labeled(uidset.AndNot(typed, all).Slice())
	return uidset.Or(all, uidset.FromSorted(labeled)), err
}

// typed returns the nodes with a type, or none if the user may not list the types.
func (g *Graph) typed() (uidset.Set, error) {
	if _, ok := g.readLabels(nil, nil); !ok {
		return uidset.Set{}, nil
	}
	return g.union(task.Task{Kind: task.Match, Root: true, Predicate: g.labelTask().Predicate, Func: task.Func{Name: task.Has}})
}

// labeled returns those of some nodes that have a type which makes them exist. The nodes of the system, such as users, have none.
func (g *Graph) labeled(nodes []graph.UID) (list []graph.UID, err error) {
	if len(nodes) == 0 || !g.ListsLabels() {
		return nil, nil
	}
	results, err := g.Run(task.Task{Kind: task.Values, Predicate: g.labelTask().Predicate, Frontier: nodes})
	if err != nil {
		return nil, err
	}
	counts := func(v types.Value) bool { return !schema.IsReserved(v.Str()) || v.Str() == Unlabeled }
	for i, u := range nodes {
		if res := &results[0]; slices.ContainsFunc(res.Values[res.Offsets[i]:res.Offsets[i+1]], counts) {
			list = append(list, u)
		}
	}
	return list, nil
}

// Existing returns those of some uids that are nodes. The uids must be ascending without duplicates. It may omit the nodes that have none
// of some labels, unless these are nil.
func (g *Graph) Existing(uids []graph.UID, labels []string) (uidset.Set, error) {
	if labels != nil && len(uids) > 0 {
		t := g.labelTask(labels...)
		t.Root, t.Frontier = false, uids
		return g.union(t)
	}
	labeled, err := g.labeled(uids)
	rest := uidset.Difference(nil, uids, labeled)
	if err != nil || len(rest) == 0 {
		return uidset.FromSorted(labeled), err
	}
	batch, withoutReverse := g.searchesForNodes()
	for i := range batch {
		batch[i].Root, batch[i].Frontier = false, rest
	}
	found, err := g.union(batch...)
	if errors.Is(err, errNoReverse) {
		return g.Existing(uids, labels)
	}
	found = uidset.Or(found, uidset.FromSorted(labeled))
	if err != nil || found.Len() == len(uids) {
		return found, err
	}
	wanted := uidset.FromSorted(rest)
	err = g.EachEdges(withoutReverse, nil, func(_ int, _ []graph.UID, res *task.Result) error {
		found = uidset.Or(found, uidset.And(wanted, uidset.FromUnsorted(slices.Clone(res.Targets))))
		return nil
	})
	return found, err
}

// Labels returns the labels that at least one node has, in ascending order. It reads the labels of all nodes.
func (g *Graph) Labels() ([]string, error) {
	typed, err := g.typed()
	if err != nil {
		return nil, err
	}
	seen := map[string]bool{}
	for nodes := range slices.Chunk(typed.Slice(), scanNodes) {
		mark := g.Meter.Mark()
		results, err := g.Run(task.Task{Kind: task.Values, Predicate: g.labelTask().Predicate, Frontier: nodes})
		if err != nil {
			return nil, err
		}
		for _, v := range results[0].Values {
			if !schema.IsReserved(v.Str()) {
				seen[storedname.Name(v.Str())] = true
			}
		}
		g.Meter.ReturnTo(mark)
	}
	return slices.Sorted(maps.Keys(seen)), nil
}

// InUse returns the visible predicates that have data, in the order of their names.
func (g *Graph) InUse() (list []*schema.Predicate, err error) {
	batch := make([]task.Task, len(g.Predicates()))
	for i, p := range g.Predicates() {
		batch[i] = hasTask(p, false)
		batch[i].Page.First = 1
	}
	results, err := g.Run(batch...)
	for i := range results {
		if !results[i].Set.IsEmpty() {
			list = append(list, g.Predicates()[i])
		}
	}
	return list, err
}
