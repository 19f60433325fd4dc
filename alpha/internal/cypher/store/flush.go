package store

import (
	"cmp"
	"maps"
	"slices"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/mutation"
	"dragg/mutation/nquad"
	"dragg/schema"
)

// Refresh makes the graph read the present schema and data of its transaction.
func (g *Graph) Refresh() (err error) {
	g.Schema, g.Runner, err = g.Writer.Read(g.ctx)
	g.all = nil
	return err
}

// Advance makes a graph without changes read the new snapshot of its transaction.
func (g *Graph) Advance(readTs graph.Timestamp) error {
	if err := g.CheckNames(); err != nil {
		return err
	}
	g.Close()
	g.ReadTs, g.transposed = readTs, nil
	return g.Refresh()
}

// flush passes the buffer to the transaction, so that the tablets can search the changes.
func (g *Graph) flush() error {
	if g.changes.isEmpty() {
		return nil
	}
	steps, keys, err := g.takeChanges()
	if err != nil {
		return err
	}
	return g.write(steps, keys)
}

func (g *Graph) write(steps []mutation.Step, keys []uint64) error {
	if g.changes.failure = g.Writer.Write(g.ctx, steps, keys); g.changes.failure != nil {
		return g.changes.failure
	}
	g.changes.failure = g.Refresh()
	return g.changes.failure
}

// Close releases the memory of the changes.
func (g *Graph) Close() {
	g.Meter.Release(g.changes.bytes + g.changes.remembered)
	g.changes = changes{}
}

// Finish ends a statement that writes. It returns the changes that the caller must still write, with further conflict keys.
func (g *Graph) Finish() ([]mutation.Step, []uint64, error) {
	if err := g.checkBare(); err != nil {
		return nil, nil, err
	}
	if err := g.noteFieldsOfUnnamed(); err != nil {
		return nil, nil, err
	}
	if err := g.noteFieldsOfLabeled(); err != nil {
		return nil, nil, err
	}
	return g.takeChanges()
}

func (g *Graph) takeChanges() ([]mutation.Step, []uint64, error) {
	if err := cmp.Or(g.changes.failure, g.CheckNames()); err != nil || g.changes.isEmpty() {
		return nil, nil, err
	}
	b := g.changes.buffer
	g.changes.buffer = buffer{}
	g.Meter.Release(b.bytes)
	s := quads{Step: mutation.Step{KeepsFurther: true, Set: make([]nquad.Quad, 0, b.size())}}
	for _, f := range b.cleared {
		s.clear(f.node, f.predicate, "")
	}
	for _, name := range slices.Sorted(maps.Keys(b.types)) {
		s.addTypes(name, b.types[name])
	}
	for _, name := range slices.Sorted(maps.Keys(b.values)) {
		p, _ := g.Schema.Attr(name, false)
		s.addValues(name, p != nil && p.List, b.values[name])
	}
	for _, name := range slices.Sorted(maps.Keys(b.edges)) {
		s.addEdges(name, b.edges[name])
	}
	return []mutation.Step{s.Step}, b.keys, nil
}

// size returns the number of changes in the buffer, without cleared.
func (b *buffer) size() (n int) {
	for _, o := range b.types {
		n += len(o.keys)
	}
	for _, o := range b.values {
		n += len(o.keys)
	}
	for _, o := range b.edges {
		n += len(o.keys)
	}
	return n
}

// quads builds a step. Its deletions are applied before the other changes.
type quads struct{ mutation.Step }

func named(u graph.UID) nquad.Node { return nquad.Node{Kind: nquad.Named, Name: u.String()} }

func (s *quads) add(q nquad.Quad, isDeletion bool) {
	if isDeletion {
		s.Delete = append(s.Delete, q)
	} else {
		s.Set = append(s.Set, q)
	}
}

func (s *quads) clear(u graph.UID, predicate, lang string) {
	s.add(nquad.Quad{Subject: named(u), Predicate: predicate, Lang: lang, Object: nquad.Node{Kind: nquad.Star}}, true)
}

func (s *quads) addTypes(name string, nodes *ordered[graph.UID, bool]) {
	for i, u := range nodes.keys {
		s.add(nquad.Quad{Subject: named(u), Predicate: schema.TypePredicate, Value: types.OfString(name)}, !nodes.values[i])
	}
}

func (s *quads) addValues(predicate string, isList bool, changed *ordered[valueKey, []types.Value]) {
	for i, key := range changed.keys {
		q := nquad.Quad{Subject: named(key.node), Predicate: predicate, Lang: key.lang}
		if key.removed != nil {
			q.Value = *key.removed
			s.add(q, true)
			continue
		}
		if isList || len(changed.values[i]) == 0 {
			s.clear(key.node, predicate, key.lang)
		}
		for _, q.Value = range changed.values[i] {
			s.add(q, false)
		}
	}
}

func (s *quads) addEdges(predicate string, b *edgeBuffer) {
	for i, e := range b.keys {
		s.add(nquad.Quad{Subject: named(e.start), Predicate: predicate, Object: named(e.end), Facets: b.values[i].facets}, b.values[i].isDeleted)
	}
}
