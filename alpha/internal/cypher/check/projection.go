package check

import (
	"slices"

	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// Limits of the items of projections, including those that * stands for.
const (
	maxColumns = 1000
	maxItems   = 20_000
)

// projection checks WITH or RETURN, replaces the scope, and returns the new variables.
func (c *checker) projection(p *syntax.Projection, at place) (columns []*syntax.Expr) {
	before := c.scope
	c.expandStar(p, at)
	c.items += len(p.Items)
	if len(p.Items) > maxColumns || c.items > maxItems {
		c.failAt(p.Position(), "the statement exceeds the limit of %d columns in one clause, or %d in all of them", maxColumns, maxItems)
		return nil
	}
	isAggregating := slices.ContainsFunc(p.Items, func(item *syntax.Item) bool { return hasAggregate(item.Expr) })
	after := &scope{keepsOrder: before.keepsOrder && p.HasStar}
	for _, item := range p.Items {
		if !item.HasAlias && item.Expr.Op != syntax.Variable && (!p.IsReturn || at == inCall) {
			c.failAt(item.Variable.Pos, "the expression %.60s needs a name: add AS", item.Variable.Name)
		}
		if after.find(item.Variable.Name) != 0 {
			c.failAt(item.Variable.Pos, "two columns have the name %s: rename one with AS", item.Variable)
		}
		c.item(item, p.IsReturn || p.IsDistinct || isAggregating)
		if slot := before.outer.find(item.Variable.Name); !p.IsReturn && slot != 0 && slot != item.Variable.Slot {
			c.failAt(item.Variable.Pos, "%s is a variable of the enclosing query: choose another name", item.Variable)
		}
		after.add(item.Variable.Name, item.Variable.Slot)
		columns = append(columns, item.Variable)
	}
	if c.err != nil {
		return nil
	}
	for _, item := range p.Items {
		if item.HasAggregate {
			c.extractAggregates(p, &item.Expr)
			c.substitute(&item.Expr, p.Items, isSimpleKey)
			c.checkGrouped(p, item.Expr, before.outer)
		}
	}
	after.outer, c.scope = before, after
	for i := range p.Order {
		c.afterProjection(p, &p.Order[i].Expr, value.Any)
	}
	if p.Where != nil {
		c.afterProjection(p, &p.Where, value.Bools)
	}
	c.rowCount(p.Skip, "SKIP")
	c.rowCount(p.Limit, "LIMIT")
	after.outer = before.outer
	return columns
}

// expandStar adds an item for each variable that * stands for.
func (c *checker) expandStar(p *syntax.Projection, at place) {
	if !p.HasStar || len(p.Items) > maxColumns {
		return
	}
	names := slices.Clone(c.scope.names)
	if !c.scope.keepsOrder {
		slices.Sort(names)
	}
	var items []*syntax.Item
	for _, name := range names {
		if !slices.ContainsFunc(p.Items, func(item *syntax.Item) bool { return item.Variable.Name == name }) {
			variable := func() *syntax.Expr { return &syntax.Expr{Op: syntax.Variable, Pos: p.Position(), Name: name} }
			items = append(items, &syntax.Item{Expr: variable(), Variable: variable()})
		}
	}
	p.Items = append(items, p.Items...)
	if len(p.Items) == 0 && p.IsReturn && at != inExistsOrCount {
		c.failAt(p.Position(), "RETURN * has no variable to return: give a part of the pattern a name")
	}
}

// item checks an item, and gives its variable a slot. needsValue reports that the projection itself uses the value.
func (c *checker) item(item *syntax.Item, needsValue bool) {
	if isBarePattern(item.Expr) {
		c.failAt(item.Expr.Pos, "a pattern alone is no value: write EXISTS { pattern }, COUNT { pattern } or [p = pattern | p]")
	}
	if item.Expr.Op == syntax.Variable {
		c.resolve(item.Expr)
		item.Variable.Slot = item.Expr.Slot
	} else {
		c.aggregateRefusal, item.HasAggregate = "", hasAggregate(item.Expr)
		c.allocate(item.Variable, c.expr(item.Expr))
	}
	if needsValue {
		c.Slots[item.Variable.Slot].Uses++
	}
}

func isAggregate(e *syntax.Expr) bool {
	return e.Op == syntax.Function && function.LookupAggregate(e.Name) != nil
}

func hasAggregate(e *syntax.Expr) (found bool) {
	e.Walk(func(part *syntax.Expr) bool {
		found = found || isAggregate(part)
		return !found
	})
	return found
}

// findAggregate returns the variable that has the result of an aggregate, or nil.
func findAggregate(p *syntax.Projection, call *syntax.Expr) *syntax.Expr {
	for _, a := range p.Aggregates {
		if syntax.Same(a.Expr, call) {
			return &syntax.Expr{Op: syntax.Variable, Pos: call.Pos, Name: a.Variable.Name, Slot: a.Variable.Slot}
		}
	}
	return nil
}

// extractAggregates moves the aggregates in an expression to p.Aggregates.
func (c *checker) extractAggregates(p *syntax.Projection, e **syntax.Expr) {
	if !isAggregate(*e) {
		(*e).EachOperand(func(operand **syntax.Expr) { c.extractAggregates(p, operand) })
		return
	}
	if findAggregate(p, *e) == nil {
		p.Aggregates = append(p.Aggregates, &syntax.Item{Expr: *e, Variable: c.NewSlot((*e).Name)})
	}
	*e = findAggregate(p, *e)
}

// isSimpleKey reports whether an expression with an aggregate may repeat a grouping key: it must be a variable, or a property of one.
func isSimpleKey(e *syntax.Expr) bool {
	return e.Op == syntax.Variable || e.Op == syntax.Property && isSimpleKey(e.Args[0])
}

// substitute replaces the parts of a checked expression that repeat an accepted item by the variable of the item.
func (c *checker) substitute(e **syntax.Expr, items []*syntax.Item, accept func(*syntax.Expr) bool) {
	if (*e).Op <= syntax.Variable {
		return
	}
	for _, item := range items {
		if !item.HasAggregate && accept(item.Expr) && syntax.Same(item.Expr, *e) && slices.Equal(item.Expr.Slots(), (*e).Slots()) {
			*e = &syntax.Expr{Op: syntax.Variable, Pos: (*e).Pos, Name: item.Variable.Name, Slot: item.Variable.Slot}
			c.use(*e)
			return
		}
	}
	(*e).EachOperand(func(operand **syntax.Expr) { c.substitute(operand, items, accept) })
}

// checkGrouped checks that an expression uses only variables that have one value for each row of a projection with DISTINCT or aggregates.
// constants contains the variables of the enclosing query.
func (c *checker) checkGrouped(p *syntax.Projection, e *syntax.Expr, constants *scope) {
	for _, slot := range e.Slots() {
		has := func(item *syntax.Item) bool { return item.Variable.Slot == slot }
		if !slices.ContainsFunc(p.Items, has) && !slices.ContainsFunc(p.Aggregates, has) && !constants.hasSlot(slot) {
			c.failAt(e.Pos, "%s has no single value after DISTINCT or an aggregate: add it, or the property that you need, as a column",
				c.Variable(slot))
		}
	}
}

// afterProjection checks an expression of ORDER BY or WHERE. The scope contains the variables before and after the projection.
func (c *checker) afterProjection(p *syntax.Projection, e **syntax.Expr, want value.Kinds) {
	accept := func(*syntax.Expr) bool { return true }
	if hasAggregate(*e) {
		accept = isSimpleKey
		reuseAggregates(p, e)
	}
	c.aggregateRefusal = "make the aggregate a column with AS, and use its name here"
	c.expect(*e, want)
	if c.err != nil {
		return
	}
	c.substitute(e, p.Items, accept)
	if p.IsDistinct || len(p.Aggregates) > 0 {
		c.checkGrouped(p, *e, c.scope.outer.outer)
	}
}

// reuseAggregates replaces the aggregates that the projection computes by their variables.
func reuseAggregates(p *syntax.Projection, e **syntax.Expr) {
	if v := findAggregate(p, *e); v != nil {
		*e = v
		return
	}
	(*e).EachOperand(func(operand **syntax.Expr) { reuseAggregates(p, operand) })
}

// rowCount checks the expression of SKIP or LIMIT, which may be nil.
func (c *checker) rowCount(e *syntax.Expr, keyword string) {
	if e == nil {
		return
	}
	c.aggregateRefusal = keyword + " must be the same for all rows"
	c.expect(e, value.Ints)
	if slots := e.Slots(); c.err == nil && len(slots) > 0 {
		c.failAt(e.Pos, "%s must be the same for all rows, so it cannot use %s: use a number or a parameter", keyword, c.Variable(slots[0]))
	}
	if e.Op == syntax.Literal && (e.Value.IsNull() || e.Value.Int() < 0) {
		c.failAt(e.Pos, "%s must be an integer from 0, but is %s", keyword, e)
	}
}
