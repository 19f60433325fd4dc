package exec

import (
	"cmp"
	"errors"

	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// eachElement calls visit with batches that have a row for each element of the lists of e, in its first local variable. It returns the
// lists.
func (x *Execution) eachElement(b *batch, e *syntax.Expr, visit func(elements *batch) error) (column, error) {
	lists, err := x.eval(b, e.Args[0])
	if err != nil {
		return nil, err
	}
	return lists, x.flatten(b, lists, e.Locals[0].Slot, x.local(visit))
}

// flatten sends a row for each element of the list of each row, with the element in a slot.
func (x *Execution) flatten(b *batch, lists column, slot int, out *outlet) (err error) {
	c := newCollector(out, b, slot)
	for row := 0; row < b.n && err == nil; row++ {
		elements := function.Elements(lists.at(row))
		err = c.expect(len(elements))
		for i := 0; i < len(elements) && err == nil; i++ {
			err = c.add(row, elements[i])
		}
	}
	return c.close(err)
}

// listBuilder builds a list for each row of a batch.
type listBuilder struct {
	x     *Execution
	outer *batch
	lists [][]value.Value
	held  int
}

func (x *Execution) newListBuilder(outer *batch) *listBuilder {
	return &listBuilder{x: x, outer: outer, lists: make([][]value.Value, outer.n)}
}

// add appends the value of each row of a descendant of the outer batch to the list of its origin.
func (l *listBuilder) add(b *batch, values column) error {
	bytes := 2*value.Size*b.n + heapBytes(values)
	if err := l.x.meter.Hold(bytes); err != nil {
		return err
	}
	l.held += bytes
	origins := b.rowsIn(l.outer)
	for row := range b.n {
		origin := origins.at(row)
		l.lists[origin] = append(l.lists[origin], values.at(row))
	}
	return nil
}

// heapBytes returns the size of the contents of a column. A value that equals its predecessor in memory counts once.
func heapBytes(c column) (bytes int) {
	for i, v := range c {
		if i == 0 || v != c[i-1] {
			bytes += v.HeapBytes()
		}
	}
	return bytes
}

// close returns the lists in borrowed memory, unless building them has failed.
func (l *listBuilder) close(failure error) (column, error) {
	l.x.meter.Release(l.held)
	if err := cmp.Or(failure, l.x.meter.Borrow(l.held)); err != nil {
		return nil, err
	}
	result, err := l.x.newColumn(len(l.lists))
	for row := 0; row < len(result) && err == nil; row++ {
		result[row] = value.OfList(l.lists[row])
		err = l.x.checkValue(result[row])
	}
	return result, err
}

func (x *Execution) comprehension(b *batch, e *syntax.Expr) (column, error) {
	builder := x.newListBuilder(b)
	lists, err := x.eachElement(b, e, func(elements *batch) error {
		kept, err := x.where(elements, e.Args[1])
		if err != nil || kept.n == 0 {
			return err
		}
		values, err := x.eval(kept, e.Args[2])
		if err != nil {
			return err
		}
		return builder.add(kept, values)
	})
	result, err := builder.close(err)
	for row := 0; row < len(result) && err == nil; row++ {
		if lists.at(row).IsNull() {
			result[row] = value.Value{}
		}
	}
	return result, err
}

// outcomes counts the results of a condition for the elements of a list.
type outcomes struct{ yes, no, unknown int }

func (x *Execution) quantifier(b *batch, e *syntax.Expr) (column, error) {
	counts := make([]outcomes, b.n)
	lists, err := x.eachElement(b, e, func(elements *batch) error {
		c, err := x.condition(elements, e.Args[1])
		origins := elements.rowsIn(b)
		for row := 0; row < elements.n && err == nil; row++ {
			switch count := &counts[origins.at(row)]; {
			case c.at(row).IsTrue():
				count.yes++
			case c.at(row).IsFalse():
				count.no++
			default:
				count.unknown++
			}
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	result, err := x.newColumn(b.n)
	for row := range result {
		if !lists.at(row).IsNull() {
			result[row] = counts[row].resultOf(e.Name)
		}
	}
	return result, err
}

func (o outcomes) resultOf(quantifier string) value.Value {
	isCertain, result := o.yes > 0, o.yes > 0
	switch quantifier {
	case "all":
		isCertain, result = o.no > 0, o.no == 0
	case "none":
		result = o.yes == 0
	case "single":
		isCertain, result = o.yes > 1, o.yes == 1
	}
	if o.unknown > 0 && !isCertain {
		return value.Value{}
	}
	return value.OfBool(result)
}

// reduce advances all rows by one element at a time.
func (x *Execution) reduce(b *batch, e *syntax.Expr) (column, error) {
	args, err := x.evalAll(b, e.Args[:2])
	if err != nil {
		return nil, err
	}
	result, err := x.newColumn(b.n)
	if err != nil {
		return nil, err
	}
	lists, open := make([][]value.Value, b.n), sequence(b.n)
	for row := range result {
		if list := args[0].at(row); !list.IsNull() {
			lists[row], result[row] = function.Elements(list), args[1].at(row)
		}
	}
	mark, kept := x.meter.Mark(), 0
	for i := 0; ; i++ {
		still := open[:0]
		var elements, accumulators column
		for _, row := range open {
			if i < len(lists[row]) {
				still, elements, accumulators = append(still, row), append(elements, lists[row][i]), append(accumulators, result[row])
			}
		}
		open = still
		if len(open) == 0 {
			return result, nil
		}
		step := &batch{n: len(open), parent: b, from: open}
		step.set(e.Locals[0].Slot, elements)
		step.set(e.Locals[1].Slot, accumulators)
		next, err := x.eval(step, e.Args[2])
		if err != nil {
			return nil, err
		}
		for n, row := range open {
			kept += next.at(n).HeapBytes()
			if i > 0 {
				kept -= result[row].HeapBytes()
			}
			result[row] = next.at(n)
		}
		x.meter.ReturnTo(mark)
		if err := cmp.Or(x.meter.Borrow(kept), x.ctx.Err()); err != nil {
			return nil, err
		}
	}
}

// Subquery is the Binding of EXISTS, COUNT and COLLECT.
type Subquery struct {
	Plan *Plan
	// Column is the slot that COLLECT returns.
	Column int
	// Weight is the slot with the number of rows that each row stands for, or 0.
	Weight int
}

func (x *Execution) subquery(b *batch, e *syntax.Expr) (column, error) {
	s := e.Binding.(*Subquery)
	if e.Op == syntax.Collect {
		builder := x.newListBuilder(b)
		return builder.close(x.run(s.Plan, b, func(rows *batch) error { return builder.add(rows, rows.column(s.Column)) }))
	}
	counts, found := make([]int64, b.n), 0
	allFound := errors.New("each row has a match")
	f := &frame{Execution: x, outer: b}
	var satisfied []bool
	if e.Op == syntax.Exists {
		satisfied = make([]bool, b.n)
	}
	f.satisfied = satisfied
	err := f.execute(s.Plan, func(rows *batch) error {
		origins, weights := rows.rowsIn(b), weightsOf(rows, s.Weight)
		for row := range rows.n {
			origin := origins.at(row)
			if satisfied != nil && !satisfied[origin] {
				satisfied[origin] = true
				found++
			}
			counts[origin] += weights.at(row).Int()
		}
		if found == b.n {
			return allFound
		}
		return nil
	})
	if err != nil && !errors.Is(err, allFound) {
		return nil, err
	}
	result, err := x.newColumn(b.n)
	for row := range result {
		result[row] = value.OfInt(counts[row])
		if e.Op == syntax.Exists {
			result[row] = value.OfBool(counts[row] > 0)
		}
	}
	return result, err
}

var singleRows = column{value.OfInt(1)}

// weightsOf returns the number of rows that each row stands for. slot may be 0.
func weightsOf(b *batch, slot int) column {
	if slot == 0 {
		return singleRows
	}
	return b.column(slot)
}
