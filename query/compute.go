package query

import (
	"fmt"

	"dragg/dql"
	"dragg/graph/types"
	"dragg/query/arith"
	"dragg/query/plan"
	"dragg/query/task"
)

// computeFields computes the fields of a block that need no data of a tablet, such as math(), in the order of their
// dependencies.
func (r *execution) computeFields(b *blockExecution) error {
	awaited := map[string]int{}
	for _, l := range b.computed {
		if l.VarName != "" {
			awaited[l.VarName]++
		}
	}
	for pending := b.computed; len(pending) > 0; {
		var later []*level
		for _, l := range pending {
			ready := true
			l.visitReads(func(name string) { ready = ready && awaited[name] == 0 })
			if !ready {
				later = append(later, l)
				continue
			}
			if err := l.compute(r); err != nil {
				return err
			}
			if err := r.canceledError(); err != nil {
				return err
			}
			if l.VarName != "" {
				awaited[l.VarName]--
			}
		}
		if len(later) == len(pending) {
			return fmt.Errorf("cyclic variables at %s", later[0].path())
		}
		pending = later
	}
	return nil
}

// visitReads visits the variables that a computed field reads.
func (l *level) visitReads(visit func(name string)) {
	if l.Field.ValVar != "" {
		visit(l.Field.ValVar)
	}
	plan.VisitVars(l.Field.Math, visit)
}

func (l *level) compute(r *execution) error {
	if err := r.reserveMemory(task.ValueBytes * len(l.parent.rows.uids)); err != nil {
		return err
	}
	switch l.Kind {
	case dql.CountUIDField:
		n := len(l.parent.rows.uids)
		if l.parent.parent == nil {
			n = len(l.parent.rows.targets)
		}
		if l.parent.mayBePruned() {
			n = len(l.parent.reachedUIDs())
		}
		if l.parent.counts != nil {
			n = int(l.parent.counts[0])
		}
		v := &Var{Constant: types.OfInt(int64(n)), IsConstant: true}
		return l.block.define(l.VarName, l.parent, v, nil)
	case dql.ValField:
		return l.computeVal(r)
	case dql.AggregateField:
		return l.computeAggregate(r)
	}
	return l.computeMath(r)
}

// findVariable returns a variable of this block or of a finished one. The second result is set only for a value variable of
// this block.
func (r *execution) findVariable(b *blockExecution, name string) (*Var, *localVar) {
	if l := b.locals[name]; l != nil {
		return l.v, l
	}
	return r.variable(name), nil
}

// isEmptyBlock reports whether the level is the root of a block without a root function.
func (l *level) isEmptyBlock() bool { return l.parent == nil && l.block.Fn == nil }

// computeVal computes a val(x) field (docs/dql-facts.md, fact 20).
func (l *level) computeVal(r *execution) error {
	v, _ := r.findVariable(l.block, l.Field.ValVar)
	if l.parent.isEmptyBlock() {
		if v.IsConstant {
			l.setOne(v.Constant)
		}
		return l.defineConstant(v.Constant, v.IsConstant)
	}
	c := v.column(l.parent.rows.uids)
	l.setRows(len(l.parent.rows.uids), c.at)
	return l.valueVariable()
}

// setOne sets the field of a block without a root function to a single value.
func (l *level) setOne(v types.Value) {
	l.values = values{offsets: []uint32{0, 1}, values: []types.Value{v}}
}

// setRows sets the n rows of the field to the results of valueAt.
func (l *level) setRows(n int, valueAt func(i int) (types.Value, bool)) {
	l.fetched = true
	l.values = values{offsets: make([]uint32, 1, n+1), values: make([]types.Value, 0, n)}
	for i := range n {
		if x, ok := valueAt(i); ok {
			l.values.values = append(l.values.values, x)
		}
		l.values.offsets = append(l.values.offsets, uint32(len(l.values.values)))
	}
}

// computeAggregate computes an aggregate such as min(val(x)). For each graph node, it aggregates the values at the targets of
// an edge. In a block without a root function, it aggregates all values of the variable.
func (l *level) computeAggregate(r *execution) error {
	v, loc := r.findVariable(l.block, l.Field.ValVar)
	agg := arith.Aggregate{Op: l.Field.Agg}
	if l.parent.isEmptyBlock() {
		agg.AddAll(v.Values)
		if v.IsConstant {
			agg.Add(v.Constant)
		}
		x, ok := agg.Value()
		if v.totals != nil {
			x, ok = v.totals.Aggregate(agg.Op)
		}
		if ok {
			l.setOne(x)
		}
		return l.defineConstant(x, ok)
	}
	l.setRows(len(l.parent.rows.uids), func(int) (types.Value, bool) { return types.Value{}, false })
	if loc == nil {
		return nil // the variable is undefined, because the predicate of its edge is unknown
	}
	edge := loc.level
	if edge == nil || edge.parent != l.parent || edge.Kind != dql.PredicateField {
		return &plan.LevelError{Field: l.Key}
	}
	c := v.column(edge.rows.uids)
	valueOf := func(element int) (types.Value, bool) { return c.at(int(edge.rows.index[element])) }
	if perEdge := (&edgeValues{run: r, edge: edge}).column(l.Field.ValVar); perEdge != nil {
		valueOf = perEdge.at
	}
	l.setRows(edge.rows.len(), func(i int) (types.Value, bool) {
		agg.Reset()
		if r.isCanceled() {
			return types.Value{}, false
		}
		for element, to := edge.rows.row(i); element < to; element++ {
			if x, ok := valueOf(element); ok && edge.shows(element) {
				agg.Add(x)
			}
		}
		return agg.Value()
	})
	return l.valueVariable()
}

func (l *level) defineConstant(x types.Value, ok bool) error {
	if l.VarName == "" {
		return nil
	}
	return l.block.define(l.VarName, nil, &Var{Constant: x, IsConstant: ok}, nil)
}

// computeMath evaluates a formula for every graph node of the parent's frontier.
func (l *level) computeMath(r *execution) error {
	m := formula{run: r, columns: map[string]valueColumn{}}
	plan.VisitVars(l.Field.Math, func(name string) {
		if _, ok := m.columns[name]; !ok {
			m.columns[name] = l.mathOperand(r, name)
		}
	})
	if v := l.block.rankValues; v != nil {
		m.rankValues = v.column(l.parent.rows.uids)
	} else {
		m.rankValues = (&Var{}).column(l.parent.rows.uids)
	}
	expr := m.bind(l.Field.Math)
	if l.parent.isEmptyBlock() {
		for _, c := range m.columns {
			if !c.constant {
				return l.defineConstant(types.Value{}, false)
			}
		}
		x, state := m.eval(expr, 0)
		ok := state == constant || state == present
		x = arith.Finite(x)
		if ok {
			l.setOne(x)
		}
		return l.defineConstant(x, ok)
	}
	l.setRows(len(l.parent.rows.uids), func(i int) (types.Value, bool) {
		if r.isCanceled() {
			return types.Value{}, false
		}
		x, state := m.eval(expr, i)
		return arith.Finite(x), state == constant || state == present
	})
	return l.valueVariable()
}

// mathOperand returns the values of a variable for the formula at l. If a level above defines the variable, its values are passed
// down along the edges. Otherwise the values are looked up by uid (docs/dql-facts.md, facts 56 and 57).
func (l *level) mathOperand(r *execution, name string) valueColumn {
	v, loc := r.findVariable(l.block, name)
	at := l.parent
	if loc == nil || loc.level == nil || loc.level == at || v.IsConstant || l.block.recursion != nil {
		return v.column(at.rows.uids)
	}
	var steps []*level
	for up := at; up != loc.level; up = up.edgeAbove() {
		steps = append(steps, up)
		if up.parent == nil {
			return v.column(at.rows.uids) // the variable is defined in another branch of the query
		}
	}
	c := v.column(loc.level.rows.uids)
	for i := len(steps) - 1; i >= 0; i-- {
		c = c.moveDown(steps[i], r.isCanceled)
	}
	return c
}

// moveDown returns, for each target of the edges of l, the sum of the values of all graph nodes with an edge to it. It ignores
// values other than ints and floats. If canceled returns true, it stops and the result is invalid.
func (c *valueColumn) moveDown(l *level, canceled func() bool) valueColumn {
	x := &l.rows
	out := valueColumn{values: make([]types.Value, len(x.uids)), exists: make([]bool, len(x.uids))}
	for i := range x.len() {
		v, ok := c.at(i)
		if !ok || v.Type() != types.Int && v.Type() != types.Float {
			continue
		}
		for element, to := x.row(i); element < to; element++ {
			at := x.index[element]
			if canceled() {
				return out
			}
			if !l.shows(element) {
				continue
			}
			if !out.exists[at] {
				out.values[at], out.exists[at] = v, true
				continue
			}
			sum, err := arith.Binary("+", out.values[at], v)
			if err != nil {
				continue // overflow: keep the previous sum
			}
			out.values[at] = sum
		}
	}
	return out
}
