package exec

import (
	"cmp"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// Update runs a plan that writes for each row. Each run sees the changes of the earlier ones.
type Update struct {
	Plan *Plan
	// Slots are the results. If there are none, each row stays as it is.
	Slots      []int
	IsOptional bool
	// IsRowByRow is false if the plan has the same effect for several rows together.
	IsRowByRow bool
}

func (o *Update) open(f *frame, out *outlet) (stage, error) {
	return stage{push: func(b *batch) error {
		results, err := o.apply(f.Execution, b)
		if err != nil {
			return err
		}
		return out.send(results)
	}}, nil
}

// apply runs the plan for all rows, and returns a descendant of b with the results in borrowed memory.
func (o *Update) apply(x *Execution, b *batch) (_ *batch, err error) {
	step, results, held := b.n, merged{columns: make([]column, len(o.Slots))}, 0
	if o.IsRowByRow {
		step = 1
	}
	defer func() { x.meter.Release(held) }()
	for start := 0; start < b.n && err == nil; start += step {
		rows, before := b.span(start, start+step), len(results.from)
		err = x.run(o.Plan, rows, func(inner *batch) error {
			if len(o.Slots) == 0 {
				return nil
			}
			bytes := results.add(inner, b, o.Slots)
			if err := x.meter.Hold(bytes); err != nil {
				return err
			}
			held += bytes
			return nil
		})
		if o.IsOptional && len(results.from) == before { // only row by row
			results.addNulls(start)
		}
	}
	if err != nil || len(o.Slots) == 0 {
		return b, err
	}
	return results.batch(b, o.Slots), x.meter.Borrow(held)
}

// add adds the rows of a descendant of parent, and returns their size.
func (r *merged) add(b, parent *batch, slots []int) (bytes int) {
	origins := b.rowsIn(parent)
	for row := range b.n {
		r.from = append(r.from, int32(origins.at(row)))
	}
	for i, slot := range slots {
		c := b.column(slot)
		for row := range b.n {
			r.columns[i] = append(r.columns[i], c.at(row))
		}
		bytes += value.Size*b.n + heapBytes(c)
	}
	return bytes
}

func (r *merged) addNulls(row int) {
	r.from = append(r.from, int32(row))
	for i := range r.columns {
		r.columns[i] = append(r.columns[i], value.Value{})
	}
}

// Foreach runs a plan that writes for each element of a list.
type Foreach struct {
	Update
	List   *syntax.Expr
	Inputs Inputs // of List
	Slot   int
}

func (o *Foreach) open(f *frame, out *outlet) (stage, error) {
	return stage{push: func(b *batch) (err error) {
		step := b.n
		if o.Inputs.readsGraph(b) {
			step = 1
		}
		elements := f.local(func(elements *batch) error {
			_, err := o.apply(f.Execution, elements)
			return err
		})
		for start := 0; start < b.n && err == nil; start += step {
			var lists column
			rows, mark := b.span(start, start+step), f.meter.Mark()
			if lists, err = f.eval(rows, o.List); err == nil {
				err = f.flatten(rows, lists, o.Slot, elements)
			}
			f.meter.ReturnTo(mark)
		}
		if err != nil {
			return err
		}
		return out.send(b)
	}}, nil
}

// Transactions is an Update that commits after each group of rows. It does not wait for all rows: the steps before it read the snapshot of
// the statement, which its commits do not change.
type Transactions struct {
	Update
	// Scope contains the variables before the clause that may be needed.
	Scope   []int
	Rows    *syntax.Expr // may be nil
	OnError syntax.OnError
	Status  int // the slot for REPORT STATUS, or 0
}

const defaultTransactionRows = 1000

func (o *Transactions) open(f *frame, out *outlet) (stage, error) {
	f.satisfied = nil
	size, err := rowCount(f.Execution, o.Rows, "OF … ROWS", defaultTransactionRows)
	if size == 0 && err == nil {
		err = status.At(o.Rows.Pos, status.Syntax, "a transaction needs at least one row")
	}
	rows, hasStopped := &rowBuffer{frame: f, slots: o.Scope}, false
	commit := func() error {
		bytes, mark := rows.bytes, f.meter.Mark()
		defer f.meter.ReturnTo(mark)
		results, err := o.commit(f.Execution, rows.take(), &hasStopped)
		if err != nil {
			return err
		}
		return cmp.Or(out.send(results), f.hold(-bytes))
	}
	return stage{finish: commit, push: func(b *batch) (err error) {
		for start, end := 0, 0; start < b.n && err == nil; start = end {
			end = start + min(b.n-start, size-len(rows.origins))
			if err = rows.add(b, start, end); err == nil && len(rows.origins) == size {
				err = commit()
			}
		}
		return err
	}}, err
}

// commit runs the plan in a transaction of its own, and returns the rows for the next step.
func (o *Transactions) commit(x *Execution, b *batch, hasStopped *bool) (results *batch, err error) {
	isStarted, id := !*hasStopped, ""
	if b.n == 0 {
		return b, nil
	}
	if isStarted {
		outer := x.Graph
		var found store.Found
		if found, err = outer.Describe(entitiesIn(b, o.Scope)); err != nil {
			return nil, err
		}
		id, err = x.Transact(func(g *store.Graph) (err error) {
			x.Graph, x.Procedures.Graph = g, g
			b.forgetFields()
			if err = g.Adopt(found); err == nil {
				results, err = o.apply(x, b.view())
			}
			if err != nil {
				return err
			}
			return g.NoteReturned(entitiesIn(results, o.Slots))
		})
		x.Graph, x.Procedures.Graph = outer, outer
		b.forgetFields()
	}
	if err != nil && (o.OnError == syntax.Fail || x.ctx.Err() != nil || !status.Of(err).IsOfRows()) {
		return nil, err
	}
	var message, transaction value.Value
	if err != nil {
		message, *hasStopped = value.OfString(status.Of(err).Message), o.OnError == syntax.Break
	}
	if err != nil && o.Status == 0 {
		x.Graph.Notify(status.RowsSkipped, "ON ERROR has skipped rows, which REPORT STATUS would show: %s", message.Str())
	}
	if isStarted {
		transaction = value.OfString(id)
	}
	if !isStarted || err != nil {
		results = b.view()
		for _, slot := range o.Slots {
			results.set(slot, column{{}})
		}
	}
	if o.Status != 0 {
		results.set(o.Status, column{value.OfSortedMap([]string{"committed", "errorMessage", "started", "transactionId"},
			[]value.Value{value.OfBool(isStarted && err == nil), message, value.OfBool(isStarted), transaction})})
	}
	return results, nil
}
