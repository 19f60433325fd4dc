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
	push = func(b *batch) (err error) {
		e := expansion{Expand: o, frame: f}
		if e.sources, err = b.patternNodes(o.From); err != nil || len(e.sources.uids) == 0 {
			return err
		}
		var among uidset.Set
		to := o.To
		if o.IsInto {
			if e.targets, err = b.patternNodes(o.To); err != nil || len(e.targets.uids) == 0 {
				return err
			}
			among, to = uidset.FromSorted(e.targets.uids), 0
		}
		mark := f.meter.Mark()
		lists, err := f.Graph.Edges(e.sources.uids, &o.Relationships, among)
		if err != nil {
			return f.halve(b, mark, err, push)
		}
		for _, slot := range o.Others {
			e.others = append(e.others, b.column(slot))
		}
		e.rows = newCollector(out, b, to, o.Relationship)
		return e.rows.close(e.join(b, lists))
	}
	return stage{push: push}, nil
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
				i, ok := slices.BinarySearch(a.Targets[start:end], e.targets.uids[e.targets.positions.at(row)])
				start, end = start+i, start+i
				if ok {
					end++
				}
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
			if half == nil || a.Facets != nil {
				half = e.newHalf()
				*half = value.Half{Type: a.Type, Node: source, IsIncoming: a.IsIncoming}
			}
			if a.Facets != nil {
				half.Properties = e.properties.Of(a.Facets[i])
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
