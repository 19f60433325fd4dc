package query

import (
	"fmt"
	"slices"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/query/output"
	"dragg/query/plan"
	"dragg/query/task"
)

// Result is the result of an execution.
type Result struct {
	Output *output.Data
	// Vars contains all variables of the document by name. Mutations use them for uid(v) and val(v).
	Vars map[string]*Var
	// NumUIDs contains the number of uids that were read, by predicate. The empty name counts the uids in root functions, and
	// _total is the sum (docs/dql-facts.md, fact 27).
	NumUIDs map[string]uint64
	// Truncated reports that a sorted list was cut at Options.MaxSortedRows.
	Truncated bool
	// Warnings describes the lists that were cut.
	Warnings []string
	// Rounds is the number of calls of the Runner, and Lists the number of posting lists that it read.
	Rounds, Lists int
	// Profile is the plan with the cost of its steps; nil without Options.Profile.
	Profile []*plan.Step

	data      output.Data
	fields    *fieldMemory // memory of Output
	budget    *Budget
	dataBytes int // bytes of the budget for uids, values and facets
	textBytes int // bytes of the budget for the encoded response
}

func newResult(budget *Budget) *Result {
	r := &Result{NumUIDs: map[string]uint64{}, fields: outputPool.Get().(*fieldMemory), budget: budget}
	r.Output = &r.data
	return r
}

// ReserveText reserves memory of Options.Budget for the encoded response. bytes is its total size so far. The error is a
// *fault.LimitError.
func (r *Result) ReserveText(bytes int) error {
	if more := bytes - r.textBytes; more > 0 {
		if !r.budget.reserve(more) {
			return r.budget.exhaustedError()
		}
		r.textBytes = bytes
	}
	return nil
}

// Release releases the query's part of Options.Budget and the memory of Output, which must not be used afterwards. It must be
// called after the response was encoded. Further calls have no effect.
func (r *Result) Release() {
	r.budget.release(r.dataBytes + r.textBytes)
	r.dataBytes, r.textBytes = 0, 0
	if r.fields != nil {
		r.Output, r.data = nil, output.Data{}
		r.fields.Reset()
		outputPool.Put(r.fields)
		r.fields = nil
	}
}

// cut records that the lists of a field were cut.
func (r *Result) cut(field string, rows int) {
	r.Truncated = true
	w := fmt.Sprintf("the list %s is cut after %d nodes, because it has an order but no page: add first with the number that you need",
		field, rows)
	if !slices.Contains(r.Warnings, w) {
		r.Warnings = append(r.Warnings, w)
	}
}

// set sets a variable.
func (r *Result) set(name string, v *Var) {
	if r.Vars == nil {
		r.Vars = map[string]*Var{}
	}
	r.Vars[name] = v
}

// Var is the content of a variable. It does not change after the execution.
type Var struct {
	// UIDs contains, in ascending order, the graph nodes of a uid variable, or the graph nodes that have a value in a value variable.
	UIDs []graph.UID
	// Values is parallel to UIDs; nil for a uid variable.
	Values []types.Value
	// Constant is the value of every graph node if IsConstant is set: count(uid), or an aggregate of a block without a root
	// function.
	Constant   types.Value
	IsConstant bool

	// totals replaces UIDs and Values if they are only aggregated; see Options.OnlyOutput.
	totals *task.Summarizer
	// names contains the values of graph nodes with several values, for expand(val(x)).
	names []types.Value
	// path contains the UIDs in the order of the path, for the variable of a shortest block (docs/dql-facts.md, fact 79). For a
	// block that ranks graph nodes, such as one with func: search(...), it begins with the best.
	path []graph.UID
	// ranking contains the UIDs in the order in which fuse reads them.
	ranking []graph.UID
}

// Value returns the value of graph node u.
func (v *Var) Value(u graph.UID) (types.Value, bool) {
	if i, ok := slices.BinarySearch(v.UIDs, u); ok && v.Values != nil {
		return v.Values[i], true
	}
	return v.Constant, v.IsConstant
}

// nodes returns the graph nodes of uid(v) in ascending order. If v is a constant, they include graph node 0x0, so that a block with
// uid(v) has a row that shows the constant.
func (v *Var) nodes() []graph.UID {
	if v.IsConstant {
		return merge([]graph.UID{0}, v.UIDs)
	}
	return v.UIDs
}

// Len returns the number of graph nodes.
func (v *Var) Len() int { return len(v.UIDs) }
