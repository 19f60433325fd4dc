package plan

import (
	"slices"

	"dragg/alpha/internal/cypher/exec"
	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/procedure"
	"dragg/alpha/internal/cypher/syntax"
)

// query plans a query that runs for a number of outer rows. ignoresDuplicates reports that it does not matter how often it returns a row.
func (p *planner) query(q *syntax.Query, rows float64, ignoresDuplicates bool) *pipeline {
	if len(q.Parts) == 1 {
		return p.part(q, q.Parts[0], rows, ignoresDuplicates)
	}
	all, union := p.newPipeline(0), &exec.Union{}
	for _, clauses := range q.Parts {
		part := p.part(q, clauses, rows, ignoresDuplicates || !q.KeepsDuplicates)
		union.Plans, all.rows = append(union.Plans, part.plan), all.rows+part.rows
	}
	slots := slotsOf(q.Columns)
	all.add(union, "Union", p.names(slots...)).Inner = union.Plans
	if !q.KeepsDuplicates {
		all.add(&exec.Distinct{Slots: slots}, "Distinct", p.names(slots...))
	}
	return all
}

func slotsOf(variables []*syntax.Expr) (slots []int) {
	for _, v := range variables {
		slots = append(slots, v.Slot)
	}
	return slots
}

// part plans one list of clauses, which sets the columns of q.
func (p *planner) part(q *syntax.Query, clauses []syntax.Clause, rows float64, ignoresDuplicates bool) *pipeline {
	line := p.newPipeline(rows)
	for i, clause := range clauses {
		wasOrdered := line.isOrdered
		line.isOrdered = wasOrdered && needsOrder(clauses[i+1:])
		if writes(clause) {
			line.write(clause, i+1 == len(clauses))
			line.isOrdered = wasOrdered
			continue
		}
		switch c := clause.(type) {
		case *syntax.LoadCSV:
			line.rows *= csvRows
			line.add(&exec.LoadCSV{LoadCSV: c, Keys: p.Slots[c.Variable.Slot].Keys}, "LoadCSV", c.Variable.String, c.URL)
			wasOrdered = true
		case *syntax.Match:
			line.optional(c.IsOptional, c.Defines, func(inner *pipeline) { inner.match(c, duplicatesAreIgnored(clauses[i+1:], ignoresDuplicates)) })
		case *syntax.Unwind:
			line.rows *= p.listSize(c.List)
			details := func() string { return c.List.String() + " AS " + c.Variable.String() }
			line.add(&exec.Unwind{List: c.List, Slot: c.Variable.Slot}, "Unwind", details, c.List)
			wasOrdered = true
		case *syntax.Subquery:
			if len(c.Query.Columns) > 0 { // otherwise, it has no effect
				inner := p.query(c.Query, line.rows, duplicatesAreIgnored(clauses[i+1:], ignoresDuplicates))
				line.apply(inner, slotsOf(c.Query.Columns), c.IsOptional)
				wasOrdered = wasOrdered || inner.isOrdered
			}
		case *syntax.Call:
			line.call(c)
			wasOrdered = true
		case *syntax.Projection:
			line.projection(c)
			wasOrdered = len(c.Order) > 0 || wasOrdered && !isSingleRow(c)
		}
		line.isOrdered = wasOrdered
	}
	if last, ok := clauses[len(clauses)-1].(*syntax.Projection); ok {
		line.setColumns(q.Columns, last.Items)
	}
	return line
}

// setColumns copies the items of RETURN to the columns of a query, unless they have the same slots.
func (p *pipeline) setColumns(columns []*syntax.Expr, items []*syntax.Item) {
	var copies []*syntax.Item
	for _, column := range columns {
		item := items[slices.IndexFunc(items, func(item *syntax.Item) bool { return item.Variable.Name == column.Name })]
		if item.Variable.Slot != column.Slot {
			copies = append(copies, &syntax.Item{Expr: item.Variable, Variable: column})
		}
	}
	p.project(copies)
}

// duplicatesAreIgnored reports whether the result of some clauses stays the same if a row of their input is repeated. atEnd reports this
// for the receiver of their result.
func duplicatesAreIgnored(clauses []syntax.Clause, atEnd bool) bool {
	for _, clause := range clauses {
		switch c, ok := clause.(*syntax.Projection); {
		case writes(clause):
			return false
		case !ok:
		case len(c.Aggregates) > 0:
			return !slices.ContainsFunc(c.Aggregates, func(a *syntax.Item) bool { return !a.Expr.Flag && !aggregateOf(a).IgnoresDuplicates })
		case c.IsDistinct:
			return true
		case c.Skip != nil || c.Limit != nil:
			return false
		}
	}
	return atEnd
}

// needsOrder reports whether the result of some clauses can show the order of their input.
func needsOrder(clauses []syntax.Clause) bool {
	for _, clause := range clauses {
		switch c, ok := clause.(*syntax.Projection); {
		case writes(clause):
			return true
		case !ok:
		case slices.ContainsFunc(c.Aggregates, func(a *syntax.Item) bool { return a.Expr.Name == "collect" }):
			return true
		case len(c.Order) > 0 || isSingleRow(c):
			return false
		case c.Skip != nil || c.Limit != nil:
			return true
		}
	}
	return true
}

// isSingleRow reports whether a projection aggregates all rows to one.
func isSingleRow(c *syntax.Projection) bool {
	return len(c.Aggregates) > 0 && !slices.ContainsFunc(c.Items, func(item *syntax.Item) bool { return !item.HasAggregate })
}

func aggregateOf(item *syntax.Item) *function.Aggregate {
	return item.Expr.Binding.(*function.Aggregate)
}

// optional adds the steps that build adds. If isOptional is set, a row for which they find nothing stays, with null in some slots.
func (p *pipeline) optional(isOptional bool, slots []int, build func(*pipeline)) {
	if !isOptional {
		build(p)
		return
	}
	inner := p.newPipeline(p.rows)
	build(inner)
	p.apply(inner, slots, true)
}

func (p *pipeline) apply(inner *pipeline, slots []int, isOptional bool) {
	op, name := &exec.Apply{Plan: inner.plan, Slots: p.used(slots), IsOptional: isOptional, KeepsOrder: p.isOrdered}, "Apply"
	if isOptional {
		name, inner.rows = "Optional", max(inner.rows, p.rows)
	}
	p.rows = inner.rows
	p.add(op, name, p.names(op.Slots...)).Inner = []*exec.Plan{inner.plan}
}

// The assumed numbers of rows of a procedure and of a file.
const (
	procedureRows = 10
	csvRows       = 1000
)

func (p *pipeline) call(c *syntax.Call) {
	op := &exec.Call{Procedure: p.Procedures[c], Arguments: c.Arguments, Pos: c.Position()}
	for _, item := range c.Yield {
		op.Slots = append(op.Slots, item.Variable.Slot)
		op.Results = append(op.Results, slices.IndexFunc(op.Procedure.Results, func(f procedure.Field) bool { return f.Name == item.Expr.Name }))
	}
	p.optional(c.IsOptional, op.Slots, func(inner *pipeline) {
		inner.rows *= procedureRows
		inner.add(op, "Call", func() string { return op.Procedure.Name + "(" + syntax.Join(c.Arguments, ", ") + ")" }, c.Arguments...)
		inner.filter(conjuncts(nil, c.Where)...)
	})
}

// filter adds a step for some conditions, if there are any.
func (p *pipeline) filter(conditions ...*syntax.Expr) {
	if len(conditions) > 0 {
		op := &exec.Filter{Conditions: conditions, Fetch: exec.FetchFor(conditions...)}
		p.add(op, "Filter", func() string { return syntax.Join(conditions, " AND ") }, conditions...)
	}
}
