// Package exec executes the plan of a statement, on one goroutine.
//
// A plan is a list of operators, each of which pushes batches of rows to the next. A batch has a column for each variable, and an
// expression is evaluated for all its rows together. So an operator or expression that reads the graph needs one round for each batch,
// however deep it is inside of comprehensions and subqueries.
//
// A batch refers to the batch from which it was made, and copies a column only when something asks for it. This also implements
// subqueries: the inner plan starts with the outer batch, and each of its rows can be traced to an outer row, its origin. Operators that
// group, sort or count rows do so for each origin. At the top, the outer batch has one row without columns.
//
// Plans are immutable, and concurrent statements share them. An operator must not keep a batch after its push has returned.
package exec

import (
	"cmp"
	"context"
	"errors"
	"io"
	"time"

	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/procedure"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/value"
	"dragg/internal/fault"
)

// Plan is a list of steps.
type Plan struct{ Steps []*Step }

// Step is an operator at its place in a plan.
type Step struct {
	Operator Operator
	// ID is the index of the step's cost. It is unique in the statement, and above 0.
	ID int
	// IsLimited reports that a LIMIT may need only the first rows. The step then begins with small batches.
	IsLimited bool

	// The remaining fields are for EXPLAIN.
	Name          string
	Details       func() string
	EstimatedRows float64
	Inner         []*Plan // the plans of the operator and of its expressions
}

// Operator is one of the operator types of this package.
type Operator interface {
	// open returns the state of the operator for one run of its plan.
	open(f *frame, out *outlet) (stage, error)
}

// stage is a running operator. finish may be nil; it is called after the last push.
type stage struct {
	push   func(*batch) error
	finish func() error
}

// Cost is the work of one step, without that of its inner plans.
type Cost struct {
	Rows, Rounds, Lists int64
	Time                time.Duration
}

// DefaultBatchRows is the usual maximum number of rows in a batch.
const DefaultBatchRows = 1 << 16

// Execution is one run of a statement. The caller sets the exported fields.
type Execution struct {
	Graph      *store.Graph
	Parameters value.Value
	Functions  function.Context
	Procedures procedure.Context
	BatchRows  int
	// MaxLength is the maximum number of repetitions in a path.
	MaxLength int
	// Costs has an element for each step id, and one for the output at 0. It is nil unless the costs are wanted.
	Costs []Cost
	// OpenFile opens a file for LOAD CSV.
	OpenFile func(url string) (io.ReadCloser, error)
	// Transact runs a function in a transaction of its own, perhaps several times, and commits. It returns a name for the transaction.
	Transact func(func(*store.Graph) error) (string, error)
	// Advance makes Graph read a new snapshot.
	Advance func() error

	ctx   context.Context // an execution does not outlive its statement
	meter *store.Meter
	// current is the id of the step that is working, and charged contains the totals when it began.
	current int
	charged Cost
	start   time.Time
}

// Run executes a plan, and passes the values of some slots in each row to emit. The nodes and relationships in them are resolved.
func (x *Execution) Run(p *Plan, slots []int, emit func(row []value.Value) error) error {
	x.ctx, x.meter = x.Graph.Context(), x.Graph.Meter
	x.Functions.Reserve = func(bytes int) error { return cmp.Or(x.ctx.Err(), x.meter.Borrow(bytes)) }
	if x.Costs != nil {
		x.start = time.Now()
		defer x.switchTo(0)
	}
	row := make([]value.Value, len(slots))
	var output func(b *batch) error
	output = func(b *batch) error {
		mark := x.meter.Mark()
		columns, err := x.columns(b, slots)
		if err == nil {
			err = x.resolve(store.Everything, columns)
		}
		if err != nil {
			return x.halve(b, mark, err, output)
		}
		for n := 0; n < b.n && len(slots) > 0; n++ {
			for i := range row {
				row[i] = columns[i].at(n)
			}
			if err := emit(row); err != nil {
				return err
			}
		}
		return nil
	}
	return x.run(p, &batch{n: 1}, output)
}

// halve processes both halves of a batch separately if the work for all of it has exceeded a limit. Otherwise, it returns the failure,
// which may be nil. mark is that of the meter before that work.
func (x *Execution) halve(b *batch, mark int, failure error, process func(*batch) error) error {
	if b.n == 1 || x.ctx.Err() != nil || fault.ClassOf(failure) != fault.Exhausted {
		return failure
	}
	all := sequence(b.n)
	for _, rows := range [][]int32{all[:b.n/2], all[b.n/2:]} {
		x.meter.ReturnTo(mark)
		if err := process(b.subset(rows)); err != nil {
			return err
		}
	}
	return nil
}

// frame is the state of one run of a plan.
type frame struct {
	*Execution
	outer *batch
	held  int // bytes that the operators hold until the run ends
	// bound limits the Repeat operators of the plan; nil if it does not belong to a Select.
	bound *lengthBound
	// satisfied marks the outer rows that need no further results from the operator that is being opened. It may be nil. The operators
	// are opened from the last to the first, so each one sets it for those before it.
	satisfied []bool
}

// Error implements error. An operator returns its frame as an error if it needs no further rows, which ends the steps before it.
func (f *frame) Error() string { return "the plan needs no further rows" }

// hold reserves memory until the run ends. bytes may be negative.
func (f *frame) hold(bytes int) error {
	if bytes <= 0 {
		f.meter.Release(-bytes)
	} else if err := f.meter.Hold(bytes); err != nil {
		return err
	}
	f.held += bytes
	return nil
}

// origins returns the row of the outer batch to which each row of b belongs.
func (f *frame) origins(b *batch) rowMap { return b.rowsIn(f.outer) }

// run executes a plan for the rows of an outer batch, which is an ancestor of all batches that emit receives.
func (x *Execution) run(p *Plan, outer *batch, emit func(*batch) error) error {
	return (&frame{Execution: x, outer: outer}).execute(p, emit)
}

func (f *frame) execute(p *Plan, emit func(*batch) error) error {
	caller := f.current
	defer func() {
		f.meter.Release(f.held)
		f.switchTo(caller)
	}()
	// outlets[i] leads to the i-th step, and the last one to emit.
	outlets, stages := make([]outlet, len(p.Steps)+1), make([]stage, len(p.Steps))
	next, nextID := emit, caller
	for i := len(p.Steps) - 1; i >= 0; i-- {
		step := p.Steps[i]
		outlets[i+1] = outlet{x: f.Execution, push: next, from: step.ID, to: nextID, rows: f.BatchRows}
		if step.IsLimited {
			outlets[i+1].rows = min(firstBatchRows, f.BatchRows)
		}
		var err error
		if stages[i], err = step.Operator.open(f, &outlets[i+1]); err != nil {
			return err
		}
		next, nextID = stages[i].push, step.ID
	}
	outlets[0] = outlet{x: f.Execution, push: next, from: -1, to: nextID}
	err := outlets[0].send(f.outer.view()) // the columns that the steps add must not be visible outside
	for i := 0; i < len(stages) && (err == nil || errors.Is(err, f)); i++ {
		if stages[i].finish != nil {
			f.switchTo(p.Steps[i].ID)
			err = stages[i].finish()
		}
	}
	if errors.Is(err, f) {
		return nil
	}
	return err
}

// Below a LIMIT, the first batch has firstBatchRows, and each further one batchGrowth times as many.
const (
	firstBatchRows = 64
	batchGrowth    = 8
)

// outlet is the output of an operator.
type outlet struct {
	x    *Execution
	push func(*batch) error
	// from and to are the ids of the steps on both sides. from is -1 if the rows are not the result of a step.
	from, to int
	// rows is the number of rows that the next batch should have.
	rows int
}

// local returns an outlet that leads to a function of the current step.
func (x *Execution) local(push func(*batch) error) *outlet {
	return &outlet{x: x, push: push, from: -1, to: x.current, rows: x.BatchRows}
}

// isLimited reports whether the receiver may need only a few more rows.
func (o *outlet) isLimited() bool { return o.rows < o.x.BatchRows }

// send passes on a batch, unless it is empty. The memory that the receiver borrows is returned afterwards.
func (o *outlet) send(b *batch) error {
	x := o.x
	if err := x.ctx.Err(); err != nil || b.n == 0 {
		return err
	}
	if x.Costs != nil && o.from >= 0 {
		x.Costs[o.from].Rows += int64(b.n)
	}
	sender, mark := x.current, x.meter.Mark()
	x.switchTo(o.to)
	err := o.push(b)
	x.switchTo(sender)
	x.meter.ReturnTo(mark)
	o.rows = min(o.rows*batchGrowth, x.BatchRows)
	return err
}

// switchTo charges the work since the last switch to the current step, and makes another step the current one.
func (x *Execution) switchTo(id int) {
	if x.Costs != nil {
		now, c := Cost{Rounds: x.Graph.Rounds, Lists: x.Graph.Lists, Time: time.Since(x.start)}, &x.Costs[x.current]
		c.Rounds, c.Lists, c.Time = c.Rounds+now.Rounds-x.charged.Rounds, c.Lists+now.Lists-x.charged.Lists, c.Time+now.Time-x.charged.Time
		x.charged = now
	}
	x.current = id
}

// columns returns the columns of some variables. It borrows the memory of those that it must copy.
func (x *Execution) columns(b *batch, slots []int) (columns []column, err error) {
	columns = make([]column, len(slots))
	for i := 0; i < len(slots) && err == nil; i++ {
		columns[i], err = x.column(b, columnName{slot: slots[i]})
	}
	return columns, err
}

func (x *Execution) column(b *batch, name columnName) (column, error) {
	before := len(b.columns)
	c := b.find(name).values
	if len(b.columns) == before {
		return c, nil
	}
	return c, x.meter.Borrow(value.Size * len(c))
}

// checkValue returns an error if a list or map that the statement has built exceeds a limit.
func (x *Execution) checkValue(v value.Value) error {
	if v.Depth() > value.MaxDepth {
		return status.New(status.LimitExceeded, "a value exceeds the limit of %d levels of lists and maps", value.MaxDepth)
	}
	return x.meter.CheckSize(v.HeapBytes())
}

// checkLength returns an error if a path with so many repetitions exceeds the limit.
func (x *Execution) checkLength(repetitions int) error {
	if repetitions > x.MaxLength {
		return fault.Limit(x.MaxLength, "a path exceeds the limit of %d steps: give the pattern an upper bound")
	}
	return nil
}
