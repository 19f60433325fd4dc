package plan

import (
	"slices"
	"strings"

	"dragg/alpha/internal/cypher/exec"
	"dragg/alpha/internal/cypher/syntax"
)

// writes reports whether a clause can change the graph.
func writes(clause syntax.Clause) bool {
	switch c := clause.(type) {
	case *syntax.Create, *syntax.Merge, *syntax.Set, *syntax.Delete, *syntax.Foreach:
		return true
	case *syntax.Subquery:
		return c.Scope != nil
	case *syntax.Call:
		return c.Scope != nil
	}
	return false
}

// barrier adds the step that waits for all rows. scope is nil if the previous step already sends them together.
func (p *pipeline) barrier(scope []int) *exec.Barrier {
	op := &exec.Barrier{Slots: p.used(scope)}
	if scope != nil && len(p.plan.Steps) > 0 {
		p.add(op, "Eager", p.names(op.Slots...))
	}
	return op
}

// write plans a clause that can change the graph. isLast reports that no clause follows.
func (p *pipeline) write(clause syntax.Clause, isLast bool) {
	switch c := clause.(type) {
	case *syntax.Create:
		p.barrier(c.Scope)
		p.create(c)
	case *syntax.Merge:
		p.barrier(c.Scope)
		p.merge(c)
	case *syntax.Set:
		p.barrier(c.Scope)
		p.add(&exec.Set{Changes: c.Changes}, "Set", func() string { return describeChanges(c.Changes) }, changeExprs(c.Changes)...)
	case *syntax.Delete:
		p.barrier(c.Scope)
		name := map[bool]string{false: "Delete", true: "DetachDelete"}[c.Detaches]
		p.add(&exec.Delete{Targets: c.Targets, Detaches: c.Detaches}, name, func() string { return syntax.Join(c.Targets, ", ") }, c.Targets...)
	case *syntax.Foreach:
		p.barrier(c.Scope)
		op := &exec.Foreach{Update: p.update(c.Query, false), List: c.List, Inputs: exec.InputsOf(c.List), Slot: c.Variable.Slot}
		step := p.add(op, "Foreach", func() string { return c.Variable.String() + " IN " + c.List.String() }, c.List)
		step.Inner = append(step.Inner, op.Plan)
	case *syntax.Subquery:
		p.writingSubquery(c, isLast)
	case *syntax.Call:
		p.barrier(c.Scope)
		inner := p.newPipeline(1)
		inner.call(c)
		op := &exec.Update{Plan: inner.plan, IsRowByRow: true}
		for _, item := range c.Yield {
			op.Slots = append(op.Slots, item.Variable.Slot)
		}
		p.add(op, "Update", p.names(op.Slots...)).Inner = []*exec.Plan{op.Plan}
	}
}

func (p *pipeline) writingSubquery(c *syntax.Subquery, isLast bool) {
	update, t := p.update(c.Query, c.IsOptional), c.Transactions
	if t == nil {
		p.barrier(c.Scope)
		p.add(&update, "Update", p.names(update.Slots...)).Inner = []*exec.Plan{update.Plan}
		return
	}
	op := &exec.Transactions{Update: update, Scope: p.used(c.Scope), Rows: t.Rows, OnError: t.OnError}
	if t.Status != nil {
		op.Status = t.Status.Slot
	}
	step := p.add(op, "Transactions", p.names(update.Slots...), t.Rows)
	step.Inner = append(step.Inner, update.Plan)
	if !isLast {
		p.barrier(t.ScopeAfter).Advances = true
	}
}

// update plans a query that writes, and runs for each row.
func (p *pipeline) update(q *syntax.Query, isOptional bool) exec.Update {
	op := exec.Update{Slots: slotsOf(q.Columns), IsOptional: isOptional && len(q.Columns) > 0}
	op.IsRowByRow = op.IsOptional || len(q.Parts) > 1 || !rowsAreIndependent(q.Parts[0]) || !p.applies(WriteBatches)
	rows := p.rows
	if op.IsRowByRow {
		rows = 1
	}
	op.Plan = p.query(q, rows, false).plan
	return op
}

// rowsAreIndependent reports whether some clauses have the same effect for several rows together as for one row after the other. This is
// so if they only create, or if only the last one uses the graph: each writing operator keeps the order of its own rows.
func rowsAreIndependent(clauses []syntax.Clause) bool {
	for i, clause := range clauses {
		switch c := clause.(type) {
		case *syntax.Projection:
			isComputed := func(item *syntax.Item) bool { return item.Expr.Op != syntax.Variable }
			if slices.ContainsFunc(c.Items, isComputed) || c.Where != nil || len(c.Order) > 0 || c.IsDistinct {
				return false
			}
		case *syntax.Create:
			if slices.ContainsFunc(c.Paths, func(path *syntax.Path) bool { return slices.ContainsFunc(path.Inputs(), hasQuery) }) {
				return false
			}
		case *syntax.Merge, *syntax.Set, *syntax.Delete:
			return i == len(clauses)-1 && !slices.ContainsFunc(clauses[:i], writes)
		default:
			return false
		}
	}
	return true
}

func hasQuery(e *syntax.Expr) (found bool) {
	e.Walk(func(part *syntax.Expr) bool {
		found = found || part.Query != nil
		return !found
	})
	return found
}

func (p *pipeline) create(c *syntax.Create) {
	op := &exec.Create{}
	var exprs []*syntax.Expr
	for _, path := range c.Paths {
		p.addNew(&op.Pattern, path, c.Defines)
		exprs = append(exprs, path.Inputs()...)
	}
	op.IsRowByRow = slices.ContainsFunc(exprs, hasQuery) || !p.applies(WriteBatches)
	p.add(op, "Create", p.names(c.Defines...), exprs...)
}

// addNew adds the elements of a path that have new variables to a pattern.
func (p *planner) addNew(pattern *exec.Pattern, path *syntax.Path, defines []int) {
	whole := exec.NewPath{Slot: p.slotIfUsed(path.Variable)}
	for i, n := range path.Nodes {
		slot := n.Variable.Slot
		isAdded := slices.ContainsFunc(pattern.Elements, func(e exec.Element) bool { return e.Variable.Slot == slot })
		if slices.Contains(defines, slot) && !isAdded {
			pattern.Elements = append(pattern.Elements, exec.Element{Element: &n.Element})
		}
		if labels := p.Slots[slot].Labels; len(labels) > 0 && p.labels[slot] == "" {
			p.labels[slot] = labels[0]
		}
		whole.Elements = append(whole.Elements, slot)
		if i < len(path.Links) {
			whole.Elements = append(whole.Elements, path.Links[i].Variable.Slot)
		}
	}
	for i, link := range path.Links {
		start, end := path.Nodes[i].Variable.Slot, path.Nodes[i+1].Variable.Slot
		if link.Direction == syntax.Incoming {
			start, end = end, start
		}
		e := exec.Element{Element: &link.Element, Start: start, End: end, StartLabels: p.Slots[start].Labels}
		pattern.Elements = append(pattern.Elements, e)
	}
	if whole.Slot != 0 {
		pattern.Paths = append(pattern.Paths, whole)
	}
}

func (p *pipeline) merge(c *syntax.Merge) {
	path := c.Match.Paths[0]
	op := &exec.Merge{Path: path, OnCreate: c.OnCreate, OnMatch: c.OnMatch}
	precompute := func(e **syntax.Expr) {
		if (*e).Op > syntax.Variable {
			item := &syntax.Item{Expr: *e, Variable: p.NewSlot((*e).String())}
			item.Variable.Pos = item.Expr.Pos
			op.Values, *e = append(op.Values, item), item.Variable
		}
	}
	for _, e := range path.Elements() {
		e.Labels.EachExpr(precompute)
		if e.Properties != nil {
			e.Properties.EachOperand(precompute)
		}
	}
	isNew := func(n *syntax.Node) bool { return slices.Contains(c.Match.Defines, n.Variable.Slot) }
	isSymmetric := len(path.Links) == 1 && path.Links[0].Direction == syntax.Either && isNew(path.Nodes[0]) && isNew(path.Nodes[1])
	op.Inputs, op.IsRowByRow = exec.InputsOf(expressionsOf(op.Values)...), len(path.Links) > 1 || isSymmetric || !p.applies(WriteBatches)
	inner := p.newPipeline(p.rows)
	inner.match(c.Match, false)
	op.Match = inner.plan
	p.addNew(&op.Pattern, path, c.Match.Defines)
	exprs := slices.Concat(expressionsOf(op.Values), changeExprs(c.OnCreate), changeExprs(c.OnMatch))
	step := p.add(op, "Merge", p.names(c.Match.Defines...), exprs...)
	step.Inner = append(step.Inner, op.Match)
}

func changeExprs(changes []*syntax.Change) (list []*syntax.Expr) {
	for _, c := range changes {
		list = append(append(list, c.Target), c.Inputs()...)
	}
	return list
}

func describeChanges(changes []*syntax.Change) string {
	texts := make([]string, len(changes))
	for i, c := range changes {
		switch texts[i] = c.Target.String(); c.Op {
		case syntax.SetProperty:
			texts[i] += "[" + c.Key.String() + "] = " + c.Value.String()
		case syntax.ReplaceProperties:
			texts[i] += " = " + c.Value.String()
		case syntax.AddProperties:
			texts[i] += " += " + c.Value.String()
		case syntax.AddLabels:
			texts[i] += ":" + c.Labels.String()
		case syntax.RemoveLabels:
			texts[i] += ":!(" + c.Labels.String() + ")"
		}
	}
	return strings.Join(texts, ", ")
}

// minWrittenLabel is the least size that a statement which writes assumes for a label. Statistics are up to a minute old, and a load makes
// a label large within seconds. Testing all its nodes for each row would then take quadratic time.
const minWrittenLabel = 10_000

func (p *planner) labelCount(label string) float64 {
	if p.Writes {
		return max(minWrittenLabel, p.estimator.LabelCount(label))
	}
	return p.estimator.LabelCount(label)
}
