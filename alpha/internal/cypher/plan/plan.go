// Package plan chooses the operators for a checked statement.
//
// It orders each pattern by its estimated cost, and applies the rewrites of type Rewrite. The schema and the statistics influence only the
// speed of a plan: the operators look up all names when they run. So a plan stays correct after a schema change, and for any user.
package plan

import (
	"cmp"
	"slices"

	"dragg/alpha/internal/cypher/check"
	"dragg/alpha/internal/cypher/exec"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/syntax"
)

// Rewrite is a set of optimizations. None of them may change a result.
type Rewrite uint

// The rewrites.
const (
	// PatternOrder chooses the cheapest order of a pattern. Without it, the plan follows the order of the text.
	PatternOrder Rewrite = 1 << iota
	// Seeks finds nodes by their labels, properties or ids instead of testing all nodes.
	Seeks
	// LateProjection computes the items of a projection only for the rows that its LIMIT keeps.
	LateProjection
	// Reachability visits each node of a path of variable length once, if duplicate rows do not matter.
	Reachability
	// Counting counts the last relationship or the nodes of a label instead of producing a row for each.
	Counting
	// PathConditions applies a condition on all elements of a path, or on its length, while the path grows.
	PathConditions
	// BreadthFirst finds shortest paths by a search instead of an enumeration.
	BreadthFirst
	// Hints lets tablets omit the relationships that a later condition or relationship would remove.
	Hints
	// Summaries lets tablets aggregate the properties of all nodes with a label.
	Summaries
	// WriteBatches lets a clause that writes treat several rows together.
	WriteBatches
	// AllRewrites contains all of the above.
	AllRewrites = 1<<iota - 1
)

// Tuning changes how statements run, for tests. The zero Tuning is the default.
type Tuning struct {
	BatchRows int // default exec.DefaultBatchRows
	Disabled  Rewrite
}

// Plan is the plan of a statement. It is immutable.
type Plan struct {
	Root *exec.Plan
	// Columns and Slots are the names and the slots of the results.
	Columns []string
	Slots   []int
	// Steps is the highest id of a step.
	Steps int
	// Types are the types of relationships that the patterns name.
	Types []string
}

// planner keeps an error and continues, so its callers need not check.
type planner struct {
	*check.Info
	estimator store.Estimator
	disabled  Rewrite
	result    *Plan
	// labels contains a label that the node in a slot is known to have, for estimates.
	labels map[int]string
	// sizes contains the estimated length of the list in a slot, if an aggregate has collected it.
	sizes map[int]float64
	err   error
}

// Build returns the plan for a checked statement. It adds the plans of subqueries to the syntax tree.
func Build(s *syntax.Statement, info *check.Info, estimator store.Estimator, disabled Rewrite) (*Plan, error) {
	p := &planner{
		Info: info, estimator: estimator, disabled: disabled, result: &Plan{}, labels: map[int]string{}, sizes: map[int]float64{},
	}
	if info.IsVolatile { // the number of rows changes the number of random values
		p.disabled |= Reachability | Counting
	}
	p.result.Root = p.query(s.Query, 1, false).plan
	for _, column := range s.Query.Columns {
		p.result.Columns, p.result.Slots = append(p.result.Columns, column.Name), append(p.result.Slots, column.Slot)
	}
	p.estimator = store.Estimator{} // the details of the steps refer to the planner, and must not keep the transaction alive
	return p.result, cmp.Or(estimator.Context().Err(), p.err)
}

func (p *planner) applies(r Rewrite) bool { return p.disabled&r == 0 }

func (p *planner) isUsed(slot int) bool { return p.Slots[slot].Uses > 0 }

// used returns those of some slots whose values are needed, without duplicates.
func (p *planner) used(slots []int) []int {
	return distinct(slices.DeleteFunc(slices.Clone(slots), func(slot int) bool { return !p.isUsed(slot) }))
}

func distinct(slots []int) []int {
	slices.Sort(slots)
	return slices.Compact(slots)
}

// pipeline is a plan under construction.
type pipeline struct {
	*planner
	plan *exec.Plan
	rows float64 // estimated number of rows after the last step
	// isOrdered reports that the rows are in an order on which the statement may rely, such as that of ORDER BY or UNWIND.
	isOrdered bool
}

func (p *planner) newPipeline(rows float64) *pipeline {
	return &pipeline{planner: p, plan: &exec.Plan{}, rows: rows}
}

// add appends a step. exprs are the expressions that the operator evaluates; each may be nil.
func (p *pipeline) add(op exec.Operator, name string, details func() string, exprs ...*syntax.Expr) *exec.Step {
	step := &exec.Step{Operator: op, Name: name, Details: details, EstimatedRows: p.rows}
	for _, e := range exprs {
		e.Walk(func(part *syntax.Expr) bool {
			if part.Query != nil {
				step.Inner = append(step.Inner, p.subqueryExpr(part))
			}
			return true
		})
	}
	p.result.Steps++
	step.ID, p.plan.Steps = p.result.Steps, append(p.plan.Steps, step)
	return step
}

// subqueryExpr returns the plan for EXISTS, COUNT or COLLECT, and makes it the binding of the expression.
func (p *pipeline) subqueryExpr(e *syntax.Expr) *exec.Plan {
	if s, ok := e.Binding.(*exec.Subquery); ok {
		return s.Plan
	}
	inner := p.query(e.Query, p.rows, e.Op == syntax.Exists)
	s := &exec.Subquery{Plan: inner.plan}
	clauses := e.Query.Parts[0]
	_, isMatch := clauses[len(clauses)-1].(*syntax.Match)
	if e.Op == syntax.Collect {
		s.Column = e.Query.Columns[0].Slot
	} else if isMatch {
		s.Weight = inner.countLastStep(nil, e.Op == syntax.Exists)
	}
	e.Binding = s
	return s.Plan
}

// names returns the details of a step that lists variables.
func (p *planner) names(slots ...int) func() string {
	return func() string {
		list := make([]*syntax.Expr, len(slots))
		for i, slot := range slots {
			list[i] = p.Variable(slot)
		}
		return syntax.Join(list, ", ")
	}
}
