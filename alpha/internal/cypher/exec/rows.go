package exec

import (
	"cmp"
	"math"
	"slices"

	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/procedure"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// The operators in this file process each row when it arrives, and read the graph only through expressions.

// Filter keeps the rows for which all conditions are true.
type Filter struct {
	Conditions []*syntax.Expr
	// Fetch is read first if rounds are expensive. Otherwise, each condition reads only for the rows that have passed the earlier ones.
	Fetch Fetch
}

func (o *Filter) open(f *frame, out *outlet) (stage, error) {
	var push func(*batch) error
	push = func(input *batch) (err error) {
		b, mark := input, f.meter.Mark()
		if f.Graph.IsDistributed {
			err = f.fetch(b, o.Fetch.names)
		}
		for i := 0; i < len(o.Conditions) && b.n > 0 && err == nil; i++ {
			b, err = f.where(b, o.Conditions[i])
		}
		if err != nil {
			return f.halve(input, mark, err, push)
		}
		return out.send(b)
	}
	return stage{push: push}, nil
}

// Project adds a column for each item.
type Project struct {
	Items []*syntax.Item
	Fetch Fetch
}

func (o *Project) open(f *frame, out *outlet) (stage, error) {
	var push func(b *batch) error
	push = func(input *batch) error {
		b, mark := input.view(), f.meter.Mark()
		err := f.fetch(b, o.Fetch.names)
		for i := 0; i < len(o.Items) && err == nil; i++ {
			var c column
			c, err = f.eval(b, o.Items[i].Expr)
			b.set(o.Items[i].Variable.Slot, c)
		}
		if err != nil {
			return f.halve(input, mark, err, push)
		}
		return out.send(b)
	}
	return stage{push: push}, nil
}

// Unwind produces a row for each element of a list.
type Unwind struct {
	List *syntax.Expr
	Slot int
}

func (o *Unwind) open(f *frame, out *outlet) (stage, error) {
	satisfied := f.satisfied
	var push func(*batch) error
	push = func(b *batch) error {
		if o.List.Op == syntax.Function && o.List.Name == "range" {
			return status.Near(o.List.Pos, o.unwindRange(f, b, out, satisfied))
		}
		mark := f.meter.Mark()
		lists, err := f.eval(b, o.List)
		if err != nil {
			return f.halve(b, mark, err, push)
		}
		return f.flatten(b, lists, o.Slot, out)
	}
	return stage{push: push}, nil
}

// unwindRange produces the numbers of a range without creating its list.
func (o *Unwind) unwindRange(f *frame, b *batch, out *outlet, satisfied []bool) error {
	columns, err := f.evalAll(b, o.List.Args)
	origins := f.origins(b)
	c, args := newCollector(out, b, o.Slot), make([]value.Value, len(columns))
	for row := 0; row < b.n && err == nil; row++ {
		for i := range args {
			args[i] = columns[i].at(row)
		}
		var r function.Range
		r, err = function.RangeOf(args)
		for i := uint64(0); i < r.Len && err == nil && (satisfied == nil || !satisfied[origins.at(row)]); i++ {
			err = c.add(row, r.At(i))
		}
	}
	return c.close(err)
}

// Call produces the rows of a procedure.
type Call struct {
	Procedure *procedure.Procedure
	Arguments []*syntax.Expr
	// Results contains the index of the result for each of Slots.
	Results, Slots []int
	Pos            int
}

func (o *Call) open(f *frame, out *outlet) (stage, error) {
	return stage{push: func(b *batch) error {
		columns, err := f.evalAll(b, o.Arguments)
		c, args, values := newCollector(out, b, o.Slots...), make([]value.Value, len(columns)), make([]value.Value, len(o.Slots))
		for row := 0; row < b.n && err == nil; row++ {
			for i := range args {
				args[i] = columns[i].at(row)
			}
			mark := f.meter.Mark()
			err = o.Procedure.Apply(&f.Procedures, args, func(results ...value.Value) error {
				for i, index := range o.Results {
					values[i] = results[index]
				}
				return c.addOwned(row, values...)
			})
			f.meter.ReturnTo(mark)
			if err == nil && len(o.Procedure.Results) == 0 {
				err = c.add(row)
			}
			err = cmp.Or(err, f.ctx.Err())
		}
		return c.close(status.Near(o.Pos, err))
	}}, nil
}

// Distinct keeps the first of the rows that have the same values in some slots.
type Distinct struct{ Slots []int }

func (o *Distinct) open(f *frame, out *outlet) (stage, error) {
	groups := grouper{frame: f, slots: o.Slots}
	return stage{push: func(b *batch) error {
		next := int32(groups.table.Len())
		numbers, err := groups.numbers(b)
		if err != nil {
			return err
		}
		first := make([]int32, 0, groups.table.Len()-int(next))
		for row, number := range numbers {
			if number == next {
				first = append(first, int32(row))
				next++
			}
		}
		return out.send(b.subset(first))
	}}, nil
}

// Page selects rows by their position. Both expressions may be nil.
type Page struct{ Skip, Limit *syntax.Expr }

// bounds returns the positions of the first row on the page, and of the first row after it.
func (p Page) bounds(x *Execution) (start, end int, err error) {
	start, err = rowCount(x, p.Skip, "SKIP", 0)
	if err != nil {
		return 0, 0, err
	}
	limit, err := rowCount(x, p.Limit, "LIMIT", math.MaxInt)
	return start, start + min(limit, math.MaxInt-start), err
}

func rowCount(x *Execution, e *syntax.Expr, keyword string, otherwise int) (int, error) {
	if e == nil {
		return otherwise, nil
	}
	c, err := x.eval(&batch{n: 1}, e)
	if err != nil {
		return 0, err
	}
	if c[0].Kind() != value.Int || c[0].Int() < 0 {
		return 0, status.At(e.Pos, status.Syntax, "%s must be an integer from 0, but is %.40s", keyword, c[0])
	}
	return int(c[0].Int()), nil
}

// Limit keeps the rows of a page.
type Limit struct{ Page }

func (o *Limit) open(f *frame, out *outlet) (stage, error) {
	start, end, err := o.bounds(f.Execution)
	seen, satisfied, complete := make([]int, f.outer.n), make([]bool, f.outer.n), 0
	f.satisfied = satisfied
	return stage{push: func(b *batch) error {
		var rows []int32
		origins := f.origins(b)
		for row := 0; row < b.n && complete < len(seen); row++ {
			position := &seen[origins.at(row)]
			if *position >= start && *position < end {
				rows = append(rows, int32(row))
			}
			*position++
			if *position == max(end, 1) {
				satisfied[origins.at(row)] = true
				complete++
			}
		}
		if err := out.send(b.subset(rows)); err != nil || complete < len(seen) {
			return err
		}
		return f
	}}, err
}

// Apply runs an inner plan, and extends each row by the results that have it as their origin.
type Apply struct {
	Plan *Plan
	// Slots are the variables of the inner plan that are needed afterwards.
	Slots []int
	// IsOptional keeps a row without results, with null in all slots.
	IsOptional bool
	KeepsOrder bool
}

func (o *Apply) open(f *frame, out *outlet) (stage, error) {
	return stage{push: func(b *batch) error {
		c := newCollector(out, b, o.Slots...)
		c.keepsOrder = o.KeepsOrder && b.n > 1
		hasResult := make([]bool, b.n)
		err := f.run(o.Plan, b, func(results *batch) error {
			origins := results.rowsIn(b)
			for row := range results.n {
				hasResult[origins.at(row)] = true
			}
			return c.addBatch(results)
		})
		if o.IsOptional && slices.Contains(hasResult, false) {
			nulls := make([]value.Value, len(o.Slots))
			for row := 0; row < b.n && err == nil; row++ {
				if !hasResult[row] {
					err = c.add(row, nulls...)
				}
			}
		}
		return c.close(err)
	}}, nil
}

// Union produces the rows of several plans, which all set the same slots.
type Union struct{ Plans []*Plan }

func (o *Union) open(f *frame, out *outlet) (stage, error) {
	return stage{push: func(b *batch) error {
		for _, p := range o.Plans {
			if err := f.run(p, b, out.send); err != nil {
				return err
			}
		}
		return nil
	}}, nil
}
