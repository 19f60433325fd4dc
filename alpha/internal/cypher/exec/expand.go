package exec

import (
	"slices"

	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/posting/uidset"
)

// Expand extends each row by each relationship of the node in the slot From.
type Expand struct {
	store.Relationships
	// To receives the other node, and Relationship the relationship. Both may be 0.
	From, To, Relationship int
	// IsInto reports that To already has a node, at which the relationship must end.
	IsInto bool
	// Others are the slots with relationships, lists of them or trails that the relationship must differ from.
	Others []int

	// The remaining fields only permit the omission of rows that later steps would remove.

	// Closing is a relationship that the next step requires between another bound node and To. It may be nil.
	Closing *Closing
	// Comparisons must be true for the relationship.
	Comparisons []Comparison
}

// Closing is a relationship that closes a cycle, as seen from the node in the slot From.
type Closing struct {
	store.Relationships
	From int
}

// Comparison compares a property of a relationship with a literal or a parameter.
type Comparison struct {
	Key   string
	Op    syntax.Op
	Value *syntax.Expr
}

// expansion is the state of an Expand for one batch.
type expansion struct {
	*Expand
	*frame
	sources, targets *nodeSet // targets is nil unless IsInto is set
	others           []column
	rows             *collector
	halves           []value.Half // memory for the relationships
	properties       store.PropertyMaps
}

func (o *Expand) open(f *frame, out *outlet) (stage, error) {
	var push func(b *batch) error
	push = func(b *batch) error {
		e, mark := expansion{Expand: o, frame: f}, f.meter.Mark()
		lists, err := e.read(b)
		if err != nil || len(lists) == 0 {
			return f.halve(b, mark, err, push)
		}
		for _, slot := range o.Others {
			e.others = append(e.others, b.column(slot))
		}
		e.rows = newCollector(out, b, o.To, o.Relationship)
		if o.IsInto {
			e.rows.slots[0] = 0
		}
		return e.rows.close(e.join(b, lists))
	}
	return stage{push: push}, nil
}

// An expansion between two bound nodes changes its direction if the other side has fewerNodes times fewer nodes. The lists of a closing
// relationship are read if they have at most minClosingEdges, or closingEdgesPerNode for each list that they may shorten.
const (
	fewerNodes          = 4
	minClosingEdges     = 1024
	closingEdgesPerNode = 32
)

// read sets the nodes of a batch, and returns their relationships.
func (e *expansion) read(b *batch) (lists []store.Adjacency, err error) {
	if e.sources, err = b.patternNodes(e.From); err != nil || len(e.sources.uids) == 0 {
		return nil, err
	}
	var hints store.Hints
	selected := e.Relationships
	switch {
	case e.IsInto:
		if e.targets, err = b.patternNodes(e.To); err != nil || len(e.targets.uids) == 0 {
			return nil, err
		}
		reversed := selected
		reversed.Direction = selected.Direction.Reversed()
		if fewerNodes*len(e.targets.uids) < len(e.sources.uids) && e.Graph.HasLists(&reversed) {
			e.sources, e.targets, selected = e.targets, e.sources, reversed
		}
		hints.Among = uidset.FromSorted(e.targets.uids)
	case e.Closing != nil && len(b.nodes(e.Closing.From).uids) <= len(e.sources.uids):
		limit := max(minClosingEdges, closingEdgesPerNode*len(e.sources.uids))
		among, ok, err := e.Graph.Neighbors(b.nodes(e.Closing.From).uids, &e.Closing.Relationships, limit)
		if err != nil || ok && among.IsEmpty() && b.nodes(e.Closing.From).other.IsNull() {
			return nil, err
		}
		if ok {
			hints.Among = among
		}
	}
	for _, c := range e.Comparisons {
		values, err := e.eval(b, c.Value)
		if err != nil {
			return nil, err
		}
		hints.Comparisons = append(hints.Comparisons, store.Comparison{Key: c.Key, Op: c.Op, Value: values[0]})
	}
	return e.Graph.Edges(e.sources.uids, &selected, &hints)
}

// join adds the relationships of each row.
func (e *expansion) join(b *batch, lists []store.Adjacency) error {
	if e.targets == nil {
		if err := e.rows.expect(e.count(b, lists)); err != nil {
			return err
		}
	}
	for row := range b.n {
		source := e.sources.positions.at(row)
		if source < 0 || e.targets != nil && e.targets.positions.at(row) < 0 {
			continue
		}
		for i := range lists {
			a := &lists[i]
			start, end := int(a.Offsets[source]), int(a.Offsets[source+1])
			if start < end && e.targets != nil {
				start, end = equalRange(a.Targets, start, end, e.targets.uids[e.targets.positions.at(row)])
			}
			if start == end {
				continue
			}
			if err := e.add(row, e.sources.uids[source], a, start, end); err != nil {
				return err
			}
		}
	}
	return nil
}

// equalRange returns the part of the ascending range [start, end) of a list that contains a node.
func equalRange(list []graph.UID, start, end int, node graph.UID) (from, to int) {
	i, _ := slices.BinarySearch(list[start:end], node)
	from, to = start+i, start+i
	for to < end && list[to] == node {
		to++
	}
	return from, to
}

// count returns the number of relationships of all rows.
func (e *expansion) count(b *batch, lists []store.Adjacency) (n int) {
	for i := range lists {
		offsets := lists[i].Offsets
		for row := range b.n {
			if source := e.sources.positions.at(row); source >= 0 {
				n += int(offsets[source+1] - offsets[source])
			}
		}
	}
	return n
}

// add adds the relationships [start, end) of a list, which belong to one row.
func (e *expansion) add(row int, source graph.UID, a *store.Adjacency, start, end int) error {
	if err := e.meter.CountEdges(end - start); err != nil {
		return err
	}
	skipsLoop := a.IsIncoming && e.Direction == syntax.Either // it is also among the outgoing relationships
	var half *value.Half
	for i := start; i < end; i++ {
		target := a.Targets[i]
		if skipsLoop && target == source {
			continue
		}
		var r value.Value
		if e.Relationship != 0 || e.others != nil {
			if half == nil || a.Facets != nil || a.Further != nil {
				half = e.newHalf()
				*half = value.Half{Type: a.Type, Node: source, IsIncoming: a.IsIncoming}
			}
			if a.Facets != nil {
				half.Properties = e.properties.Of(a.Facets[i])
			}
			if a.Further != nil {
				half.Further = a.Further[i]
			}
			r = half.To(target)
			if e.isUsed(row, r) {
				continue
			}
		}
		if err := e.rows.add(row, value.OfNode(target), r); err != nil {
			return err
		}
	}
	return nil
}

func (e *expansion) isUsed(row int, r value.Value) bool {
	for _, c := range e.others {
		if c.at(row).Uses(r) {
			return true
		}
	}
	return false
}

// maxSlab is the largest number of small objects that are allocated together. One that stays in use keeps all of them alive.
const maxSlab = 128

// next returns a new element of a slab.
func next[T any](slab *[]T) *T {
	if len(*slab) == cap(*slab) {
		*slab = make([]T, 0, min(max(2*cap(*slab), 2), maxSlab))
	}
	*slab = (*slab)[:len(*slab)+1]
	return &(*slab)[len(*slab)-1]
}

func (e *expansion) newHalf() *value.Half { return next(&e.halves) }

// Degree is like Expand, but it only counts the relationships. The count is the weight of the row, and a row without any is dropped.
type Degree struct {
	store.Relationships
	From, Weight int
}

func (o *Degree) open(f *frame, out *outlet) (stage, error) {
	return stage{push: func(b *batch) error {
		sources, err := b.patternNodes(o.From)
		if err != nil || len(sources.uids) == 0 {
			return err
		}
		degrees, err := f.Graph.Degrees(sources.uids, &o.Relationships)
		c := newCollector(out, b, o.Weight)
		for row := 0; row < b.n && err == nil; row++ {
			if source := sources.positions.at(row); source >= 0 && degrees[source] > 0 {
				err = c.add(row, value.OfInt(degrees[source]))
			}
		}
		return c.close(err)
	}}, nil
}
