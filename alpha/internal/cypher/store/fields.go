package store

import (
	"slices"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/storedname"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
)

// Field is a property of nodes, or the test whether they have a label.
type Field struct {
	Name    string
	IsLabel bool
}

// Read is the request for a field of some nodes.
type Read struct {
	Field
	Nodes []graph.UID // ascending, without duplicates
	// Values receives a value for each node.
	Values []value.Value
}

// ReadFields completes all reads in one round.
func (g *Graph) ReadFields(reads []Read) error {
	batch := make([]task.Task, 0, len(reads))
	var pending []*Read
	for i := range reads {
		r := &reads[i]
		if err := g.Meter.Borrow(value.Size * len(r.Nodes)); err != nil {
			return err
		}
		for n := 0; n < len(r.Nodes) && len(g.changes.deletedNodes) > 0 && !r.IsLabel; n++ {
			if g.changes.deletedNodes[r.Nodes[n]] {
				return deletedError(value.OfNode(r.Nodes[n]))
			}
		}
		r.Values = make([]value.Value, len(r.Nodes))
		if t, ok := g.taskFor(r); ok {
			batch, pending = append(batch, t), append(pending, r)
		}
	}
	results, err := g.Run(batch...)
	if err != nil {
		return err
	}
	for i, r := range pending {
		if r.IsLabel {
			markMembers(r, results[i].Set)
			continue
		}
		p, _ := g.Property(r.Name)
		if err := g.borrowFor(p.Predicate, &results[i]); err != nil {
			return err
		}
		fillValues(r.Values, p.List, &results[i])
		if len(results[i].Values) == 0 {
			g.noteLanguages(p, task.Task{Kind: task.Match, Predicate: p.Name, Frontier: r.Nodes, Func: task.Func{Name: task.Has}})
		}
	}
	return nil
}

// noteLanguages is called if a search has found no value of a property. It adds a notification if the search finds one with a language.
func (g *Graph) noteLanguages(p Property, search task.Task) {
	if !p.Lang || p.Langs != nil || slices.Contains(g.triedLanguages, p.Name) {
		return
	}
	g.triedLanguages, search.Langs = append(g.triedLanguages, p.Name), []string{"."}
	if found, err := g.union(search); err == nil && !found.IsEmpty() { // a failure only costs the hint
		g.notify(status.UnknownProperty, "the values of %.100s have languages: name one, as in n.`%.100[1]s@en`", p.Name.Name)
	}
}

// taskFor returns the task for a read. If it returns false, the read is complete without one.
func (g *Graph) taskFor(r *Read) (task.Task, bool) {
	switch p, ok := g.propertyOf(r.Field); {
	case len(r.Nodes) == 0:
	case r.IsLabel:
		t := g.labelTask(r.Name)
		t.Root, t.Frontier = false, r.Nodes
		return t, true
	case ok:
		return task.Task{Kind: task.Values, Predicate: p.Name, Langs: p.Langs, Frontier: r.Nodes}, true
	default:
		g.noteUnknownKey(r.Name)
	}
	return task.Task{}, false
}

func (g *Graph) propertyOf(f Field) (Property, bool) {
	if f.IsLabel {
		return Property{}, false
	}
	return g.Property(f.Name)
}

// labelTask returns the search for the nodes with one of some labels.
func (g *Graph) labelTask(labels ...string) task.Task {
	p := g.Schema.Resolve(schema.TypePredicate)
	return task.Task{Kind: task.Match, Root: true, Predicate: p, Func: task.Func{Name: task.Eq, Args: spellings(labels)}}
}

// markMembers sets the value of each node to whether a subset of the nodes contains it.
func markMembers(r *Read, subset uidset.Set) {
	hasAll := subset.Len() == len(r.Nodes)
	var members []graph.UID
	if !hasAll {
		members = subset.Slice()
	}
	for i, u := range r.Nodes {
		isMember := len(members) > 0 && members[0] == u
		if isMember {
			members = members[1:]
		}
		r.Values[i] = value.OfBool(hasAll || isMember)
	}
}

// borrowFor borrows the memory by which the values of a result grow when they are converted.
func (g *Graph) borrowFor(p *schema.Predicate, res *task.Result) error {
	bytes := 0
	for i := 0; p.Type == types.Vector && i < len(res.Values); i++ {
		bytes += value.Size * len(res.Values[i].Vector())
	}
	for i := 0; p.Type == types.Any && i < len(res.Values); i++ {
		if v := res.Values[i]; v.Type() > types.Bool { // an element of a list has at least two bytes
			bytes += value.Size * (2 + v.HeapBytes()/2)
		}
	}
	if p.List || p.Type == types.DateTime || p.Type == types.Geo {
		bytes += 2 * value.Size * len(res.Values)
	}
	return g.Meter.Borrow(bytes)
}

// fillValues converts the rows of a Values task.
func fillValues(dst []value.Value, isList bool, res *task.Result) {
	for i := range dst {
		switch from, to := res.Offsets[i], res.Offsets[i+1]; {
		case from == to:
		case isList:
			dst[i] = listOf(res.Values[from:to])
		default:
			dst[i] = valueOf(res.Values[from])
		}
	}
}

// labelsIn returns the visible labels in the i-th row of a Values task on dgraph.type, in ascending order.
func labelsIn(res *task.Result, i int) (labels []string) {
	for _, v := range res.Values[res.Offsets[i]:res.Offsets[i+1]] {
		if !schema.IsReserved(v.Str()) {
			labels = append(labels, storedname.Name(v.Str()))
		}
	}
	slices.Sort(labels)
	return slices.Compact(labels)
}
