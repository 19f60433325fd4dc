package exec

import (
	"slices"

	"dragg/alpha/internal/cypher/value"
)

// Body is the plan for one repetition of a pattern. It starts with a node in the slot From, and produces one in To.
type Body struct {
	Plan     *Plan
	From, To int
	// Relationships are the slots of its relationships, in the order in which it follows them.
	Relationships []int
	// Trail is the slot in which the plan expects the relationships of the earlier repetitions, or 0.
	Trail int
}

// Span describes a pattern of variable length between two nodes.
type Span struct {
	// To receives the last node, unless IsInto reports that it already has the node at which a path must end.
	From, To int
	IsInto   bool
	// Min and Max are the inclusive bounds of the number of repetitions.
	Min, Max int
	// List receives the relationships from the left to the right of the pattern, unless it is 0. IsBackwards reports that From is on the
	// right.
	List        int
	IsBackwards bool
	KeepsOrder  bool
}

// collectorFor returns the collector for the last nodes and the lists.
func (s *Span) collectorFor(b *batch, out *outlet) *collector {
	c := newCollector(out, b, s.To, s.List)
	if s.IsInto {
		c.slots[0] = 0
	}
	c.keepsOrder = s.KeepsOrder && b.n > 1
	return c
}

// ends returns the first nodes of the rows, and with IsInto their last nodes.
func (s *Span) ends(b *batch) (from, to column, err error) {
	if _, err := b.patternNodes(s.From); err != nil || !s.IsInto {
		return b.column(s.From), nil, err
	}
	_, err = b.patternNodes(s.To)
	return b.column(s.From), b.column(s.To), err
}

// listOf returns the value for List. It takes ownership of the relationships, which are in the order from the last to the first.
func (s *Span) listOf(reversed []value.Value) value.Value {
	if !s.IsBackwards {
		slices.Reverse(reversed)
	}
	return value.OfList(reversed)
}

// Repeat extends each row by each path that repeats a pattern and uses no relationship twice. It runs the body for all paths of one
// length together. If these fill more than a batch, it continues with the longer paths of that batch first, which limits its memory.
type Repeat struct {
	Span
	Body Body
}

// repetition is the state of a Repeat for one batch.
type repetition struct {
	*Repeat
	*frame
	input   *batch
	last    column // nil unless IsInto is set
	results *collector
	// satisfied is frame.satisfied for this operator.
	satisfied []bool
	steps     []value.Step // memory for the trails
}

func (o *Repeat) open(f *frame, out *outlet) (stage, error) {
	satisfied := f.satisfied
	return stage{push: func(b *batch) error {
		first, last, err := o.ends(b)
		if err != nil {
			return err
		}
		r := &repetition{Repeat: o, frame: f, input: b, last: last, results: o.collectorFor(b, out), satisfied: satisfied}
		paths := r.level(0)
		for row := 0; row < b.n && err == nil; row++ {
			if !first.at(row).IsNull() && (last == nil || !last.at(row).IsNull()) {
				err = paths.add(row, first.at(row), value.OfTrail(nil))
			}
		}
		return r.results.close(paths.close(err))
	}}, nil
}

// level returns a collector for the last nodes and the trails of the paths with a number of repetitions.
func (r *repetition) level(repetitions int) *collector {
	out := r.local(func(paths *batch) error {
		if err := r.checkLength(repetitions); err != nil {
			return err
		}
		if repetitions >= r.Min && repetitions <= r.Max {
			if err := r.emit(paths); err != nil {
				return err
			}
		}
		if repetitions >= r.Max || r.bound.stops(r.frame, paths, (repetitions+1)*len(r.Body.Relationships)) {
			return nil
		}
		if paths = r.unsatisfied(paths); paths.n == 0 {
			return nil
		}
		return r.extend(paths, repetitions+1)
	})
	out.rows = r.results.out.rows
	return newCollector(out, r.input, r.Body.From, r.Body.Trail)
}

// unsatisfied returns the paths whose outer rows need further results.
func (r *repetition) unsatisfied(paths *batch) *batch {
	if r.satisfied == nil || r.outer.n == 1 {
		return paths
	}
	origins := r.origins(paths)
	return paths.subset(slices.DeleteFunc(sequence(paths.n), func(row int32) bool { return r.satisfied[origins.at(int(row))] }))
}

func (r *repetition) emit(paths *batch) (err error) {
	origins, nodes, trails := paths.rowsIn(r.input), paths.column(r.Body.From), paths.column(r.Body.Trail)
	if r.last == nil {
		err = r.results.expect(paths.n)
	}
	for row := 0; row < paths.n && err == nil; row++ {
		switch origin, node := origins.at(row), nodes.at(row); {
		case r.last != nil && r.last.at(origin).UID() != node.UID():
		case r.List == 0:
			err = r.results.add(origin, node, value.Value{})
		default:
			err = r.results.addOwned(origin, node, r.listOf(trails.at(row).LastStep().Relationships()))
		}
	}
	return err
}

// extend continues some paths by one repetition.
func (r *repetition) extend(paths *batch, repetitions int) error {
	longer, needsTrail := r.level(repetitions), repetitions < r.Max || r.List != 0
	return longer.close(r.run(r.Body.Plan, paths, func(found *batch) error {
		origins, nodes := found.rowsIn(r.input), found.column(r.Body.To)
		trails, relationships := column{value.OfTrail(nil)}, []column(nil)
		if needsTrail {
			trails = found.column(r.Body.Trail)
			for _, slot := range r.Body.Relationships {
				relationships = append(relationships, found.column(slot))
			}
		}
		err := longer.expect(found.n)
		for row := 0; row < found.n && err == nil; row++ {
			last := trails.at(row).LastStep()
			for _, c := range relationships {
				step := next(&r.steps)
				*step = value.Step{Previous: last, Relationship: c.at(row)}
				last = step
			}
			err = longer.add(origins.at(row), nodes.at(row), value.OfTrail(last))
		}
		return err
	}))
}

// Walk builds the path that begins at the node in the slot Start, and follows the relationships, or lists of them, in the slots Links.
type Walk struct {
	Start int
	Links []int
	// Path receives the path, unless it is 0.
	Path int
	// Lists receive the elements of a group that has Width relationships, one for each repetition.
	Lists []GroupList
	Width int
}

// GroupList is a variable of a group, as seen from outside.
type GroupList struct {
	Slot int
	// Index is the position of the variable in the group, counting nodes and relationships from 0.
	Index int
}

func (o *Walk) open(f *frame, out *outlet) (stage, error) {
	return stage{push: func(b *batch) error {
		args := []column{b.column(o.Start)}
		for _, slot := range o.Links {
			args = append(args, b.column(slot))
		}
		paths, err := f.eachRow(args, f.walk)
		if err != nil {
			return err
		}
		if o.Path != 0 {
			b.set(o.Path, paths)
		}
		for _, list := range o.Lists {
			c, err := f.eachRow([]column{paths}, func(path []value.Value) (value.Value, error) {
				var values []value.Value
				for elements := path[0].List(); len(elements) > 1; elements = elements[2*o.Width:] {
					values = append(values, elements[list.Index])
				}
				return value.OfList(values), f.meter.Borrow(value.Size * len(values))
			})
			if err != nil {
				return err
			}
			b.set(list.Slot, c)
		}
		return out.send(b)
	}}, nil
}

// walk returns the path from a node over relationships and lists of them.
func (x *Execution) walk(args []value.Value) (value.Value, error) {
	n := 1
	for _, link := range args[1:] {
		n += 2 * max(1, len(link.List()))
	}
	elements := append(make([]value.Value, 0, n), args[0])
	for i, link := range args[1:] {
		relationships := link.List()
		if link.Kind() == value.Relationship {
			relationships = args[1+i:][:1]
		}
		for _, r := range relationships {
			elements = append(elements, r, value.OfNode(r.OtherEnd(elements[len(elements)-1].UID())))
		}
	}
	return value.OfPath(elements), x.meter.Borrow(value.Size * n)
}
