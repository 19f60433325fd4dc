package store

import (
	"slices"

	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
)

// A statement sees its own changes. The frequent reads look into the buffer. Any other read of changed data first flushes the buffer, which
// costs an entry in the Raft log of each group.

// access is the way in which a task sees the changes in the buffer.
type access uint8

const (
	unchanged  access = iota // the buffer does not affect the result
	patched                  // the result is corrected afterwards
	needsFlush               // only the tablet can combine the changes with its data
)

// maxPatchedSearch is the number of buffered values up to which a search visits all of them instead of flushing them.
const maxPatchedSearch = 256

func (b *buffer) accessOf(t *task.Task, s schema.Snapshot) access {
	name := t.Predicate.Name
	isPlain := t.Summary == 0 && t.TopN == task.TopN{} && t.Page == graph.Page{} && t.Facets == nil && t.Langs == nil
	switch edges := b.edges[name]; {
	case len(b.cleared) > 0:
		return needsFlush
	case name == schema.TypePredicate && len(b.types) > 0:
		if isPlain && (t.Kind == task.Values || t.Kind == task.Match && t.Func.Name == task.Eq && len(t.Func.Args) == 1) {
			return patched
		}
		return needsFlush
	case b.values[name] != nil:
		if p, ok := s.Attr(name, false); ok && isPlain && t.Kind == task.Values && !p.Lang && !p.List && p.CRDT == schema.LastWriterWins {
			return patched
		}
		return needsFlush
	case edges != nil && (t.Root || slices.ContainsFunc(t.Frontier, func(u graph.UID) bool { return edges.touched[u] })):
		return needsFlush
	}
	return unchanged
}

// runWithChanges executes tasks on the data with the changes in the buffer.
func (g *Graph) runWithChanges(batch []task.Task) ([]task.Result, error) {
	b := &g.changes.buffer
	ways := make([]access, len(batch))
	for i := range batch {
		if batch[i].Root && batch[i].Predicate.Name == g.searched && len(b.cleared) == 0 {
			continue
		}
		if ways[i] = b.accessOf(&batch[i], g.Schema); ways[i] != needsFlush {
			continue
		}
		if err := g.flush(); err != nil {
			return nil, err
		}
		return g.Runner.Run(g.ctx, g.ReadTs, batch)
	}
	results, err := g.runUnlessFresh(batch)
	for i := 0; i < len(batch) && err == nil; i++ {
		switch t, res := &batch[i], &results[i]; {
		case ways[i] != patched:
		case t.Kind == task.Match:
			res.Set = b.patchTyped(t, res.Set)
		case t.Predicate.Name == schema.TypePredicate:
			patchRows(t, res, b.patchTypes)
		default:
			changed := b.values[t.Predicate.Name]
			patchRows(t, res, func(u graph.UID, stored []types.Value) []types.Value {
				if values, ok := changed.get(valueKey{node: u}); ok {
					return values
				}
				return stored
			})
		}
	}
	return results, err
}

// runUnlessFresh executes tasks without the buffer. It makes no call if they only read the values of new nodes.
func (g *Graph) runUnlessFresh(batch []task.Task) ([]task.Result, error) {
	isStored := func(u graph.UID) bool { return !g.changes.isFresh(u) }
	if slices.ContainsFunc(batch, func(t task.Task) bool {
		return t.Root || t.Kind != task.Values && t.Kind != task.Match || t.Summary != 0 || slices.ContainsFunc(t.Frontier, isStored)
	}) {
		return g.Runner.Run(g.ctx, g.ReadTs, batch)
	}
	results := make([]task.Result, len(batch))
	for i := range results {
		results[i].Offsets = make([]uint32, len(batch[i].Frontier)+1)
	}
	return results, nil
}

// patchRows replaces each row of the result of a Values task.
func patchRows(t *task.Task, res *task.Result, patch func(graph.UID, []types.Value) []types.Value) {
	offsets, values := make([]uint32, 1, len(t.Frontier)+1), make([]types.Value, 0, len(t.Frontier))
	for i, u := range t.Frontier {
		values = append(values, patch(u, res.Values[res.Offsets[i]:res.Offsets[i+1]])...)
		offsets = append(offsets, uint32(len(values)))
	}
	res.Offsets, res.Values = offsets, values
}

// patchTypes returns the types of a node.
func (b *buffer) patchTypes(u graph.UID, stored []types.Value) []types.Value {
	for name, nodes := range b.types {
		has, ok := nodes.get(u)
		if !ok {
			continue
		}
		stored = slices.DeleteFunc(slices.Clone(stored), func(v types.Value) bool { return v.Str() == name })
		if has {
			stored = append(stored, types.OfString(name))
		}
	}
	return stored
}

// patchTyped corrects the result of a search for the nodes with one type.
func (b *buffer) patchTyped(t *task.Task, stored uidset.Set) uidset.Set {
	nodes, candidates := b.types[t.Func.Args[0]], t.Frontier
	if nodes == nil {
		return stored
	}
	if t.Root {
		candidates = nodes.keys
	}
	var added, removed []graph.UID
	for _, u := range candidates {
		switch has, ok := nodes.get(u); {
		case has:
			added = append(added, u)
		case ok:
			removed = append(removed, u)
		}
	}
	return uidset.Or(uidset.AndNot(stored, uidset.FromUnsorted(removed)), uidset.FromUnsorted(added))
}

// Find is like Seek, but avoids a flush if the statement has changed only a few values of the property.
func (g *Graph) Find(key string, values []value.Value, inList bool, labels []string) (uidset.Set, bool, error) {
	p, ok := g.Property(key)
	if !ok || g.changes.values[p.Name.Name] == nil || len(g.changes.values[p.Name.Name].keys) > maxPatchedSearch || !p.HasIndexForEquality() {
		return g.Seek(key, values, inList, labels)
	}
	var changed []graph.UID
	for _, key := range g.changes.values[p.Name.Name].keys {
		if !g.changes.deletedNodes[key.node] {
			changed = append(changed, key.node)
		}
	}
	g.searched = p.Name.Name
	nodes, _, err := g.Seek(key, values, inList, labels)
	g.searched = ""
	return uidset.Or(nodes, uidset.FromUnsorted(changed)), false, err
}
