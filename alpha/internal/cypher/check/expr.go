package check

import (
	"fmt"
	"strings"

	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// staticType contains the kinds that an expression can have, and those of its elements if it is a list.
type staticType struct{ kinds, elements value.Kinds }

var anyType = typeOf(value.Any)

func typeOf(kinds value.Kinds) staticType { return staticType{kinds, value.Any} }

func listOf(elements value.Kinds) staticType {
	if elements == 0 {
		elements = value.Any
	}
	return staticType{value.Lists, elements}
}

// elementOf returns the type of a variable that iterates over a value. A value that is not a list is its own element.
func elementOf(t staticType) staticType {
	if t.kinds == value.Lists {
		return typeOf(t.elements)
	}
	return anyType
}

// expect checks an expression, which may be nil, and that it can have one of the given kinds.
func (c *checker) expect(e *syntax.Expr, want value.Kinds) staticType {
	if e == nil {
		return anyType
	}
	t := c.expr(e)
	if t.kinds&want == 0 {
		c.failAt(e.Pos, "type mismatch: expected %s, but %.60s is %s", want, e, t.kinds)
	}
	return t
}

func (c *checker) expr(e *syntax.Expr) staticType {
	switch e.Op {
	case syntax.Literal:
		if e.Value.IsNull() {
			return anyType
		}
		return typeOf(e.Value.Kind().Set())
	case syntax.Parameter:
		c.addParameter(e)
		return anyType
	case syntax.Variable:
		return c.use(e)
	case syntax.Property:
		c.expect(e.Args[0], function.HasFields)
		slot := &c.Slots[e.Args[0].Slot]
		slot.HasPropertyReads, slot.Keys = true, append(slot.Keys, e.Name)
		return anyType
	case syntax.List:
		return listOf(c.operands(e, value.Any))
	case syntax.Map, syntax.MapProjection:
		c.operands(e, value.Any)
		return typeOf(value.Maps)
	case syntax.Index, syntax.Slice:
		c.operands(e, value.Any)
		return anyType
	case syntax.Function:
		return c.function(e)
	case syntax.Case:
		return c.cases(e)
	case syntax.Let, syntax.Comprehension, syntax.Quantifier, syntax.Reduce:
		return c.withLocals(e)
	case syntax.Exists, syntax.Count, syntax.Collect:
		return c.subqueryExpr(e)
	}
	return c.operator(e)
}

// operands checks all operands, and returns the union of their kinds.
func (c *checker) operands(e *syntax.Expr, want value.Kinds) (all value.Kinds) {
	for _, arg := range e.Args {
		all |= c.expect(arg, want).kinds
	}
	return all
}

func (c *checker) operator(e *syntax.Expr) staticType {
	switch e.Op {
	case syntax.And, syntax.Or, syntax.Xor, syntax.Not:
		c.operands(e, value.Bools)
	case syntax.HasLabels:
		c.operands(e, value.Entities)
		c.labels(e.Labels)
	case syntax.In:
		c.expr(e.Args[0])
		c.expect(e.Args[1], value.Lists)
	case syntax.Negate:
		return c.expect(e.Args[0], value.Numbers|value.Durations)
	case syntax.Add, syntax.Subtract, syntax.Multiply, syntax.Divide, syntax.Modulo, syntax.Power, syntax.Concatenate:
		a, b := c.expr(e.Args[0]).kinds, c.expr(e.Args[1]).kinds
		if result := function.ResultOf(e.Op, a, b); result != 0 {
			return typeOf(result)
		}
		c.failAt(e.Pos, "type mismatch: the operator %s cannot combine %s and %s", e.Op, a, b)
		return anyType
	default:
		c.operands(e, value.Any)
	}
	return typeOf(value.Bools)
}

func (c *checker) labels(l *syntax.Labels) {
	l.EachExpr(func(names **syntax.Expr) { c.expect(*names, value.Strings|value.Lists) })
}

func (c *checker) addParameter(e *syntax.Expr) {
	if c.parameters == nil {
		c.parameters = map[string]bool{}
	}
	if !c.parameters[e.Name] {
		c.parameters[e.Name], c.Parameters = true, append(c.Parameters, e)
	}
}

func (c *checker) cases(e *syntax.Expr) staticType {
	var results value.Kinds
	for i, arg := range e.Args {
		if i%2 == 0 && i+1 < len(e.Args) {
			c.expect(arg, value.Bools)
		} else {
			results |= c.expr(arg).kinds
		}
	}
	return typeOf(results)
}

// withLocals checks an expression that defines variables for some of its operands.
func (c *checker) withLocals(e *syntax.Expr) staticType {
	first := c.expr(e.Args[0])
	if e.Op == syntax.Reduce {
		c.expr(e.Args[1])
	}
	outer, refusal := c.scope, c.aggregateRefusal
	defer func() { c.scope, c.aggregateRefusal = outer, refusal }()
	c.scope = &scope{outer: outer}
	for i, local := range e.Locals {
		switch {
		case e.Op == syntax.Let:
			c.allocate(local, first)
		case i == 0:
			c.allocate(local, elementOf(first))
		default:
			c.allocate(local, anyType)
		}
		c.scope.add(local.Name, local.Slot)
	}
	if e.Op == syntax.Let {
		return c.expr(e.Args[1])
	}
	c.aggregateRefusal = "an aggregate cannot be computed for each element of a list: compute it in a WITH before"
	if e.Op == syntax.Reduce {
		c.expr(e.Args[2])
		return anyType
	}
	c.expect(e.Args[1], value.Bools)
	if e.Op == syntax.Quantifier {
		return typeOf(value.Bools)
	}
	return listOf(c.expr(e.Args[2]).kinds)
}

func (c *checker) function(e *syntax.Expr) staticType {
	if a := function.LookupAggregate(e.Name); a != nil {
		return c.aggregate(e, a)
	}
	f := function.Lookup(e.Name)
	if f == nil {
		c.failAt(e.Pos, "unknown function %s%s", e.Name, functionHint(e.Name))
		return anyType
	}
	if e.Flag {
		c.failAt(e.Pos, "DISTINCT belongs only in an aggregate, and %s is none", f.Name)
	}
	if least := len(f.Args) - f.Optional; len(e.Args) < least || len(e.Args) > len(f.Args) && !f.IsVariadic {
		c.failAt(e.Pos, "%s takes %s, but has %d", f.Name, argumentCount(least, len(f.Args)), len(e.Args))
		return anyType
	}
	for i, arg := range e.Args {
		c.expect(arg, f.Arg(i))
	}
	e.Binding, c.IsVolatile = f, c.IsVolatile || f.IsVolatile
	return typeOf(f.Result)
}

func functionHint(name string) string {
	switch {
	case name == "exists":
		return ": write x IS NOT NULL, or EXISTS { pattern }"
	case strings.HasPrefix(name, "apoc."), strings.HasPrefix(name, "gds."):
		return ": Dragg has only a small part of APOC, and nothing of GDS; SHOW FUNCTIONS lists all functions"
	}
	var names []string
	for f := range function.All() {
		names = append(names, strings.ToLower(f.Name))
	}
	for f := range function.AllAggregates() {
		names = append(names, strings.ToLower(f.Name))
	}
	if hint := suggestion(name, names); hint != "" {
		return hint
	}
	return ": SHOW FUNCTIONS lists all functions"
}

func argumentCount(least, most int) string {
	switch {
	case least < most:
		return fmt.Sprintf("%d to %d arguments", least, most)
	case most == 1:
		return "1 argument"
	}
	return fmt.Sprintf("%d arguments", most)
}

func (c *checker) aggregate(e *syntax.Expr, a *function.Aggregate) staticType {
	if c.aggregateRefusal != "" {
		c.failAt(e.Pos, "%s is not valid here: %s", a.Name, c.aggregateRefusal)
		return anyType
	}
	e.Binding = a
	if len(e.Args) != len(a.Args) && (e.Name != "count" || len(e.Args) > 0) {
		c.failAt(e.Pos, "%s takes %s, but has %d", a.Name, argumentCount(len(a.Args), len(a.Args)), len(e.Args))
		return anyType
	}
	c.aggregateRefusal = "an aggregate cannot contain another one: compute the inner one in a WITH before"
	result := typeOf(a.Result)
	for i, arg := range e.Args {
		t := c.expect(arg, a.Args[i])
		if e.Name == "collect" {
			result = listOf(t.kinds)
		}
		arg.Walk(func(part *syntax.Expr) bool {
			if part.Op == syntax.Function && part.Name == "rand" {
				c.failAt(part.Pos, "an aggregate cannot contain rand: call it in a WITH before")
			}
			return true
		})
	}
	c.aggregateRefusal = ""
	return result
}

func (c *checker) subqueryExpr(e *syntax.Expr) staticType {
	if e.Flag {
		c.barePattern(e)
	}
	outer, at := c.scope, inExistsOrCount
	if e.Op == syntax.Collect {
		at = inCollect
	}
	c.subqueries = append(c.subqueries, openSubquery{e, len(c.Slots)})
	c.query(e.Query, at, func([]syntax.Clause) *scope { return &scope{outer: outer} })
	c.subqueries = c.subqueries[:len(c.subqueries)-1]
	switch {
	case e.Op == syntax.Exists:
		return typeOf(value.Bools)
	case e.Op == syntax.Count:
		if q := e.Query; len(q.Parts) > 1 && !q.KeepsDuplicates && len(q.Columns) == 0 {
			c.failAt(e.Pos, "a UNION in COUNT needs columns to find duplicates: add RETURN to each part, or write UNION ALL")
		}
		return typeOf(value.Ints)
	case len(e.Query.Columns) != 1:
		c.failAt(e.Pos, "the query in COLLECT must return exactly one column")
		return anyType
	}
	return listOf(c.Slots[e.Query.Columns[0].Slot].typ.kinds)
}

// barePattern checks what a pattern in an expression may not do, although a subquery in braces may.
func (c *checker) barePattern(e *syntax.Expr) {
	clauses := e.Query.Parts[0]
	if e.Op == syntax.Collect {
		if result := clauses[1].(*syntax.Projection).Items[0].Expr; hasAggregate(result) {
			c.failAt(result.Pos, "an aggregate is not valid in a pattern comprehension: use COLLECT { … }")
		}
		return
	}
	eachVariable(clauses[0].(*syntax.Match).Paths[0], func(v *syntax.Expr) {
		if v.Name != "" && c.scope.find(v.Name) == 0 {
			c.failAt(v.Pos, "a pattern in a condition cannot define the variable %s: remove the name, or write EXISTS { … }", v)
		}
	})
}

// isBarePattern reports whether an expression is a pattern that does not stand in exists(…).
func isBarePattern(e *syntax.Expr) bool { return e.Op == syntax.Exists && e.Flag && e.Name == "" }
