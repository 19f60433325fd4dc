package store

import (
	"slices"

	"dragg/graph"
	"dragg/internal/storedname"
	"dragg/query/task"
	"dragg/schema"
)

// This file collects the fields that the definitions of labels need, so that expand(_all_) and S * * of DQL find what Cypher has written.

// TypeField is a key or a type of relationships that a statement has written for nodes with a label.
type TypeField struct {
	Label, Name string
	IsEdge      bool
}

// noteField adds a key or a type of relationships to g.Fields, for each of some labels.
func (g *Graph) noteField(labels []string, name string, isEdge bool) {
	if g.Fields == nil && len(labels) > 0 {
		g.Fields = map[TypeField]bool{}
	}
	for _, label := range labels {
		g.Fields[TypeField{label, name, isEdge}] = true
	}
}

// noteWritten records that a node has got a key or a type of relationships. labels contains those that the statement names for the node.
func (g *Graph) noteWritten(u graph.UID, labels []string, name string, isEdge bool) {
	if len(labels) > 0 {
		g.noteField(labels, name, isEdge)
		return
	}
	field := TypeField{Name: name, IsEdge: isEdge}
	nodes, _ := g.changes.unnamed.get(field)
	g.changes.unnamed.set(field, append(nodes, u))
}

// noteFieldsOfUnnamed reads the labels that the statement does not name. It adds what noteWritten has recorded to g.Fields. The remaining
// labels of a node that has lost one count as new, because only the lost label may have the fields. It needs one round, and no flush.
func (g *Graph) noteFieldsOfUnnamed() error {
	c := &g.changes
	nodes := sorted(slices.Concat(slices.Concat(c.unnamed.values...), c.unlabeled))
	if len(nodes) == 0 || !g.ListsLabels() {
		return nil
	}
	batch, _ := g.readLabels(nil, nodes)
	results, err := g.runUnlessFresh(batch)
	if err != nil {
		return err
	}
	if len(c.types) > 0 {
		patchRows(&batch[0], &results[0], c.patchTypes)
	}
	labelsOf := func(u graph.UID) []string {
		i, _ := slices.BinarySearch(nodes, u)
		return labelsIn(&results[0], i)
	}
	for i, field := range c.unnamed.keys {
		for _, u := range c.unnamed.values[i] {
			g.noteField(labelsOf(u), field.Name, field.IsEdge)
		}
	}
	for _, u := range c.unlabeled {
		for _, label := range labelsOf(u) {
			g.noteLabeled(u, label)
		}
	}
	return nil
}

// FieldsByType returns the names of the predicates of g.Fields, by the names of their types.
func (g *Graph) FieldsByType() map[string][]string {
	byType := map[string][]string{}
	for f := range g.Fields {
		if p := g.lookUp(f.Name, f.IsEdge); p != nil {
			name := storedname.Of(f.Label)
			byType[name] = append(byType[name], p.Name.Name)
		}
	}
	for _, names := range byType {
		slices.Sort(names)
	}
	return byType
}

// noteLabeled records that a node has got a label.
func (g *Graph) noteLabeled(u graph.UID, label string) {
	nodes, _ := g.changes.labeled.get(label)
	g.changes.labeled.set(label, append(nodes, u))
}

// noteFieldsOfLabeled adds the keys and types of relationships of the nodes that have got a label to g.Fields. It needs one round, and no
// flush.
func (g *Graph) noteFieldsOfLabeled() error {
	var batch []task.Task
	for i := range g.changes.labeled.keys {
		nodes := sorted(g.changes.labeled.values[i])
		for _, p := range g.Predicates() {
			t := hasTask(p, false)
			t.Root, t.Frontier = false, nodes
			batch = append(batch, t)
		}
	}
	if len(batch) == 0 {
		return nil
	}
	results, err := g.runUnlessFresh(batch)
	if err != nil {
		return err
	}
	for i, t := range batch {
		n := len(g.Predicates())
		label, p := g.changes.labeled.keys[i/n], g.Predicates()[i%n]
		if !results[i].Set.IsEmpty() || g.changes.sets(p, t.Frontier) {
			g.noteField([]string{label}, storedname.Name(p.Name.Name), p.IsUID())
		}
	}
	return nil
}

// sets reports whether the buffer has a value or edge of p for one of some nodes, which are ascending.
func (b *buffer) sets(p *schema.Predicate, nodes []graph.UID) bool {
	isAmong := func(u graph.UID) bool {
		_, ok := slices.BinarySearch(nodes, u)
		return ok
	}
	if edges := b.edges[p.Name.Name]; edges != nil {
		return slices.ContainsFunc(edges.keys, func(e edge) bool { return isAmong(e.start) })
	}
	values := b.values[p.Name.Name]
	return values != nil && slices.ContainsFunc(values.keys, func(k valueKey) bool { return isAmong(k.node) })
}
