package plan

import (
	"math"
	"slices"
	"strings"

	"dragg/alpha/internal/cypher/exec"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// projection plans WITH or RETURN.
func (p *pipeline) projection(c *syntax.Projection) {
	var slots []int
	for _, item := range c.Items {
		slots = append(slots, item.Variable.Slot)
	}
	// A variable that only renames another one shares its slot, so there is nothing to compute.
	pending := slices.DeleteFunc(slices.Clone(c.Items), func(item *syntax.Item) bool { return item.Expr.Slot == item.Variable.Slot })
	if len(c.Aggregates) > 0 {
		pending = p.aggregate(c, pending)
	}
	if c.IsDistinct || c.Limit == nil || !p.applies(LateProjection) {
		p.project(pending)
		pending = nil
	}
	if c.IsDistinct {
		p.rows = max(1, p.rows/2)
		p.add(&exec.Distinct{Slots: distinct(slices.Clone(slots))}, "Distinct", p.names(slots...))
	}
	page := exec.Page{Skip: c.Skip, Limit: c.Limit}
	switch {
	case len(c.Order) > 0:
		pending = p.sort(c, slots, pending)
	case c.Skip != nil || c.Limit != nil:
		p.markLimited(c.Limit != nil)
		p.limitRows(c.Limit)
		p.add(&exec.Limit{Page: page}, "Limit", func() string { return strings.TrimSpace(describePage(page)) }, c.Skip, c.Limit)
	}
	p.project(pending)
	p.filter(conjuncts(nil, c.Where)...)
}

func (p *pipeline) project(items []*syntax.Item) {
	if len(items) == 0 {
		return
	}
	exprs := expressionsOf(items)
	p.add(&exec.Project{Items: items, Fetch: exec.FetchFor(exprs...)}, "Project", func() string { return describeItems(items) }, exprs...)
}

func expressionsOf(items []*syntax.Item) (exprs []*syntax.Expr) {
	for _, item := range items {
		exprs = append(exprs, item.Expr)
	}
	return exprs
}

func describeItems(items []*syntax.Item) string {
	texts := make([]string, len(items))
	for i, item := range items {
		texts[i] = item.Expr.String()
		if item.HasAlias {
			texts[i] += " AS " + item.Variable.String()
		}
	}
	return strings.Join(texts, ", ")
}

func describePage(page exec.Page) (text string) {
	if page.Skip != nil {
		text += " SKIP " + page.Skip.String()
	}
	if page.Limit != nil {
		text += " LIMIT " + page.Limit.String()
	}
	return text
}

// aggregate adds the steps that compute the grouping keys and the aggregates. It returns the items that remain to be computed.
func (p *pipeline) aggregate(c *syntax.Projection, pending []*syntax.Item) []*syntax.Item {
	op := &exec.Aggregate{Calls: c.Aggregates}
	if counted, ok := countedSlots(c.Aggregates); ok {
		op.Weight = p.countLastStep(counted, false)
	}
	if op.Weight != 0 {
		op.Calls = nil
		for _, call := range c.Aggregates {
			countRows := *call.Expr
			countRows.Args = nil
			op.Calls = append(op.Calls, &syntax.Item{Expr: &countRows, Variable: call.Variable})
		}
	}
	for _, item := range c.Items {
		if !item.HasAggregate {
			op.Keys = append(op.Keys, item.Variable.Slot)
		}
	}
	op.Keys = distinct(op.Keys)
	isAggregating := func(item *syntax.Item) bool { return item.HasAggregate }
	p.project(slices.DeleteFunc(slices.Clone(pending), isAggregating))
	exprs := expressionsOf(op.Calls)
	rows := p.rows
	op.Fetch, p.rows = exec.FetchFor(exprs...), max(1, math.Sqrt(rows))
	if len(op.Keys) == 0 {
		p.rows = 1
	}
	for _, item := range c.Items {
		if item.HasAggregate && item.Expr.Op == syntax.Variable {
			p.sizes[item.Variable.Slot] = max(1, rows/p.rows)
		}
	}
	p.add(op, "Aggregate", func() string {
		if len(op.Keys) == 0 {
			return describeItems(c.Aggregates)
		}
		return describeItems(c.Aggregates) + " by " + p.names(op.Keys...)()
	}, exprs...)
	if p.applies(Summaries) {
		p.summarize(op)
	}
	return slices.DeleteFunc(pending, func(item *syntax.Item) bool { return !item.HasAggregate })
}

// summarize replaces a pipeline that only aggregates properties of the nodes with a label by one step, which lets the tablets do so.
func (p *pipeline) summarize(aggregate *exec.Aggregate) {
	steps := p.plan.Steps
	scan, ok := steps[0].Operator.(*exec.Scan)
	if !ok || scan.Labels == nil || scan.Weight != 0 || len(aggregate.Keys) > 1 || len(steps) != 2+len(aggregate.Keys) {
		return
	}
	keyOf := func(e *syntax.Expr) string {
		if e.Op != syntax.Property || e.Args[0].Slot != scan.Slot {
			return ""
		}
		return e.Name
	}
	op := &exec.Summarize{Labels: scan.Labels, Otherwise: p.plan}
	project, ok := steps[1].Operator.(*exec.Project)
	if ok && len(project.Items) == 1 && project.Items[0].Variable.Slot == aggregate.Keys[0] {
		op.GroupKey, op.GroupSlot = keyOf(project.Items[0].Expr), aggregate.Keys[0]
	}
	if len(aggregate.Keys) > 0 && op.GroupKey == "" {
		return
	}
	for _, call := range aggregate.Calls {
		e := call.Expr
		total := exec.Total{Function: e.Name, Slot: call.Variable.Slot}
		if countsNodes := e.Name == "count" && (len(e.Args) == 0 || e.Args[0].Slot == scan.Slot); !countsNodes {
			total.Key = keyOf(e.Args[0])
			if total.Key == "" || op.GroupKey != "" || !slices.Contains([]string{"count", "sum", "avg", "min", "max"}, e.Name) {
				return
			}
		}
		if e.Flag {
			return
		}
		op.Totals = append(op.Totals, total)
	}
	p.plan = &exec.Plan{}
	p.add(op, "Summarize", func() string { return steps[len(steps)-1].Details() + " for " + steps[0].Details() })
}

// countedSlots returns the variables that some aggregates count. ok is false unless each is count(*) or the count of a variable.
func countedSlots(calls []*syntax.Item) (slots []int, ok bool) {
	for _, call := range calls {
		e := call.Expr
		if e.Name != "count" || e.Flag || len(e.Args) > 0 && e.Args[0].Op != syntax.Variable {
			return nil, false
		}
		slots = append(slots, slotsOf(e.Args)...)
	}
	return slots, true
}

// countLastStep makes the last step count its rows instead of producing them, if their variables are used only by counted. It returns
// the slot of the count, or 0. isExistence reports that it only matters whether the count is 0.
func (p *pipeline) countLastStep(counted []int, isExistence bool) (weight int) {
	if len(p.plan.Steps) == 0 || !p.applies(Counting) {
		return 0
	}
	onlyCounts := func(defined ...int) bool {
		uses := 0
		for _, slot := range defined {
			if slot != 0 {
				uses += p.Slots[slot].Uses
			}
		}
		return uses == len(counted) && !slices.ContainsFunc(counted, func(slot int) bool { return !slices.Contains(defined, slot) })
	}
	step := p.plan.Steps[len(p.plan.Steps)-1]
	switch op := step.Operator.(type) {
	case *exec.Scan:
		if onlyCounts(op.Slot) {
			weight = p.NewSlot("count").Slot
			op.Weight, step.Name = weight, "CountNodes"
		}
	case *exec.Expand:
		// Without a direction, a relationship from a node to itself would count twice.
		if !op.IsInto && len(op.Others) == 0 && (op.Direction != syntax.Either || isExistence) && onlyCounts(op.To, op.Relationship) {
			weight = p.NewSlot("count").Slot
			step.Operator, step.Name = &exec.Degree{Relationships: op.Relationships, From: op.From, Weight: weight}, "CountRelationships"
		}
	}
	return weight
}

// sort adds the step for ORDER BY with its page. It returns the items that remain to be computed.
func (p *pipeline) sort(c *syntax.Projection, slots []int, pending []*syntax.Item) []*syntax.Item {
	op := &exec.Sort{Page: exec.Page{Skip: c.Skip, Limit: c.Limit}}
	var keys []*syntax.Expr
	var needed []int
	for _, key := range c.Order {
		key.Expr = inlineProperties(key.Expr, pending)
		op.Keys, keys, needed = append(op.Keys, key), append(keys, key.Expr), append(needed, key.Expr.Slots()...)
	}
	isNeeded := func(item *syntax.Item) bool { return slices.Contains(needed, item.Variable.Slot) }
	p.project(slices.DeleteFunc(slices.Clone(pending), func(item *syntax.Item) bool { return !isNeeded(item) }))
	pending = slices.DeleteFunc(pending, isNeeded)
	kept := append(p.used(slots), c.Where.Slots()...)
	for _, item := range pending {
		kept = append(kept, item.Expr.Slots()...)
	}
	op.Slots = slices.DeleteFunc(distinct(kept), func(slot int) bool {
		return slices.ContainsFunc(pending, func(item *syntax.Item) bool { return item.Variable.Slot == slot })
	})
	op.Fetch = exec.FetchFor(keys...)
	name := "Sort"
	if c.Limit != nil {
		name = "Top"
		p.limitRows(c.Limit)
	}
	p.add(op, name, func() string {
		texts := make([]string, len(op.Keys))
		for i, key := range op.Keys {
			texts[i] = key.Expr.String()
			if key.IsDescending {
				texts[i] += " DESC"
			}
		}
		return strings.Join(texts, ", ") + describePage(op.Page)
	}, append(keys, c.Skip, c.Limit)...)
	return pending
}

// inlineProperties returns an expression in which the variables of items such as n.name are replaced by these properties. The sort can
// then read them only for the rows that need them.
func inlineProperties(e *syntax.Expr, items []*syntax.Item) *syntax.Expr {
	for _, item := range items {
		if e.Op == syntax.Variable && e.Slot == item.Variable.Slot && item.Expr.Op == syntax.Property && item.Expr.Args[0].Op == syntax.Variable {
			return item.Expr
		}
	}
	if len(e.Args) == 0 {
		return e
	}
	inlined := *e
	inlined.Args = make([]*syntax.Expr, len(e.Args))
	for i, arg := range e.Args {
		inlined.Args[i] = inlineProperties(arg, items)
	}
	return &inlined
}

// markLimited makes the steps before a LIMIT begin with small batches, back to the last one that needs all of its input.
func (p *pipeline) markLimited(isLimited bool) {
	for _, step := range slices.Backward(p.plan.Steps) {
		switch step.Operator.(type) {
		case *exec.Sort, *exec.Aggregate, *exec.Barrier, *exec.Update:
			return
		}
		step.IsLimited = step.IsLimited || isLimited
	}
}

// assumedLimit is the estimate for a LIMIT that is a parameter.
const assumedLimit = 100

func (p *pipeline) limitRows(limit *syntax.Expr) {
	switch {
	case limit == nil:
	case limit.Value.Kind() == value.Int:
		p.rows = min(p.rows, max(1, limit.Value.Float()))
	default:
		p.rows = min(p.rows, assumedLimit)
	}
}
