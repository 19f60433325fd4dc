package exec

import (
	"slices"

	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// grouper numbers the groups of rows that have the same origin, and the same values in some slots.
type grouper struct {
	*frame
	slots []int
	// table has the values of each group, and then its origin if there are several.
	table value.Table
	bytes int // held for table
}

// numbers returns the group of each row. New groups get consecutive numbers.
func (g *grouper) numbers(b *batch) ([]int32, error) {
	columns, err := g.columns(b, g.slots)
	if err != nil {
		return nil, err
	}
	tuple := make([]value.Value, len(g.slots), len(g.slots)+1)
	if g.outer.n > 1 {
		tuple = append(tuple, value.Value{})
	}
	numbers, origins := make([]int32, b.n), g.origins(b)
	for row := range numbers {
		isRepeated := row > 0 && origins.at(row) == origins.at(row-1)
		for i, c := range columns {
			v := c.at(row)
			isRepeated, tuple[i] = isRepeated && v == tuple[i], v
		}
		if isRepeated {
			numbers[row] = numbers[row-1]
			continue
		}
		if g.outer.n > 1 {
			tuple[len(columns)] = value.OfInt(int64(origins.at(row)))
		}
		number, _ := g.table.Add(tuple...)
		numbers[row] = int32(number)
		if err := g.ctx.Err(); err != nil {
			return nil, err
		}
	}
	return numbers, g.holdTable(&g.table, &g.bytes)
}

// holdTable holds the memory by which a table has grown. held is the size that is held for it.
func (f *frame) holdTable(t *value.Table, held *int) error {
	growth := t.Bytes() - *held
	*held += growth
	return f.hold(growth)
}

// Aggregate produces a row for each group of rows that have the same keys. Without keys, each origin is a group, also if it has no rows.
type Aggregate struct {
	Keys []int
	// Calls contains the aggregates, whose Binding is their definition.
	Calls []*syntax.Item
	Fetch Fetch
	// Weight is the slot with the number of rows that each row stands for, or 0. With a weight, all calls are count(*).
	Weight int
}

// aggregation is the state of an Aggregate.
type aggregation struct {
	*Aggregate
	grouper
	calls []aggregateCall
}

type aggregateCall struct {
	accumulators []function.Accumulator // for each group
	seen         value.Table            // for DISTINCT, the pairs of a value and a group
	bytes        int                    // held for seen
}

func (o *Aggregate) open(f *frame, out *outlet) (stage, error) {
	f.satisfied = nil
	a := &aggregation{Aggregate: o, grouper: grouper{frame: f, slots: o.Keys}, calls: make([]aggregateCall, len(o.Calls))}
	return stage{push: a.push, finish: func() error { return a.finish(out) }}, nil
}

// groupCount returns the number of groups so far, after it has given each of them its accumulators.
func (a *aggregation) groupCount() (int, error) {
	n := a.table.Len()
	if len(a.Keys) == 0 {
		n = a.outer.n
	}
	for i := range a.calls {
		c := &a.calls[i]
		if err := a.hold(function.AccumulatorBytes * (n - len(c.accumulators))); err != nil {
			return 0, err
		}
		c.accumulators = slices.Grow(c.accumulators, n-len(c.accumulators))[:n]
	}
	return n, nil
}

func (a *aggregation) push(b *batch) (err error) {
	mark, args := a.meter.Mark(), make([][]column, len(a.Calls))
	err = a.fetch(b, a.Fetch.names)
	for i := 0; i < len(args) && err == nil; i++ {
		args[i], err = a.evalAll(b, a.Calls[i].Expr.Args)
	}
	if err != nil {
		return a.halve(b, mark, err, a.push)
	}
	var groups rowMap
	if len(a.Keys) == 0 {
		groups = a.origins(b)
	} else if groups, err = a.numbers(b); err != nil {
		return err
	}
	if _, err := a.groupCount(); err != nil {
		return err
	}
	for i, item := range a.Calls {
		if len(item.Expr.Args) > 0 {
			err = a.accumulate(b, groups, item.Expr, args[i], &a.calls[i])
		} else {
			countRows(b, groups, weightsOf(b, a.Weight), a.calls[i].accumulators)
		}
		if err != nil {
			return status.Near(item.Expr.Pos, err)
		}
	}
	return nil
}

func countRows(b *batch, groups rowMap, weights column, accumulators []function.Accumulator) {
	for row := range b.n {
		accumulators[groups.at(row)].Count += weights.at(row).Int()
	}
}

// accumulate adds the rows of a batch to one aggregate.
func (a *aggregation) accumulate(b *batch, groups rowMap, e *syntax.Expr, args []column, c *aggregateCall) error {
	definition, values, parameters := e.Binding.(*function.Aggregate), args[0], args[len(args)-1]
	isDistinct, hasGroups, kept := e.Flag && !definition.IgnoresDuplicates, len(a.Keys) > 0 || a.outer.n > 1, 0
	for row := range b.n {
		if err := a.ctx.Err(); err != nil {
			return err
		}
		v, group, isNew := values.at(row), groups.at(row), true
		if isDistinct && hasGroups {
			_, isNew = c.seen.Add(v, value.OfInt(int64(group)))
		} else if isDistinct {
			_, isNew = c.seen.Add(v)
		}
		if !isNew {
			continue
		}
		if definition.KeepsValues {
			kept += 2*value.Size + v.HeapBytes()
		} else if definition.IgnoresDuplicates && c.accumulators[group].Count == 0 {
			kept += v.HeapBytes()
		}
		if err := definition.Add(&c.accumulators[group], v, parameters.at(row)); err != nil {
			return err
		}
	}
	if err := a.holdTable(&c.seen, &c.bytes); err != nil {
		return err
	}
	return a.hold(kept)
}

func (a *aggregation) finish(out *outlet) error {
	n, err := a.groupCount()
	slots := slices.Clone(a.Keys)
	for _, item := range a.Calls {
		slots = append(slots, item.Variable.Slot)
	}
	c, values := newCollector(out, a.outer, slots...), make([]value.Value, len(slots))
	if err == nil {
		err = c.expect(n)
	}
	for group := 0; group < n && err == nil; group++ {
		origin := group
		if len(a.Keys) > 0 {
			tuple := a.table.Tuple(group)
			origin = 0
			copy(values, tuple[:len(a.Keys)])
			if len(tuple) > len(a.Keys) {
				origin = int(tuple[len(a.Keys)].Int())
			}
		}
		if err = a.results(group, values[len(a.Keys):]); err == nil {
			err = c.add(origin, values...)
		}
	}
	return c.close(err)
}

// results sets the result of each call for a group.
func (a *aggregation) results(group int, results []value.Value) (err error) {
	for i, item := range a.Calls {
		if results[i], err = item.Expr.Binding.(*function.Aggregate).Finish(&a.calls[i].accumulators[group]); err != nil {
			return status.Near(item.Expr.Pos, err)
		}
		if err := a.checkValue(results[i]); err != nil {
			return status.Near(item.Expr.Pos, err)
		}
	}
	return nil
}
