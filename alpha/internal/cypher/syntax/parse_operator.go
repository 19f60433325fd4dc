package syntax

import (
	"math"
	"strings"

	"dragg/alpha/internal/cypher/value"
	"dragg/internal/fault"
)

// expr reads an expression. The functions of this file are in the order of precedence, the weakest first.
func (p *parser) expr() *Expr {
	return p.junction(Or, func() *Expr { return p.junction(Xor, func() *Expr { return p.junction(And, p.negation) }) })
}

// newExpr is like NewExpr, and checks the limits of expressions.
func (p *parser) newExpr(op Op, pos int, args ...*Expr) *Expr {
	e := NewExpr(op, pos, args...)
	if op != List && op != Map { // these are data, and cost the later stages little
		p.operations++
	}
	if p.operations > maxOperations {
		p.fail(fault.Limit(maxOperations, "the statement exceeds the limit of %d operators, properties and functions"))
	}
	if e.height > maxHeight {
		p.fail(fault.Limit(maxHeight, "an expression exceeds the limit of %d operators in a row"))
	}
	return e
}

// junction reads operands that are joined by AND, OR or XOR.
func (p *parser) junction(op Op, operand func() *Expr) *Expr {
	first := operand()
	if p.peek().kind != word || !p.is(op.String()) {
		return first
	}
	pos, args := p.pos(), []*Expr{first}
	for p.accept(op.String()) {
		args = append(args, operand())
		if op == Xor {
			args = []*Expr{p.newExpr(op, pos, args...)}
		}
	}
	if op == Xor {
		return args[0]
	}
	return p.newExpr(op, pos, args...)
}

func (p *parser) negation() *Expr {
	pos, n := p.pos(), 0
	for p.accept("NOT") {
		n++
	}
	e := p.comparison()
	for ; n > 0 && p.err == nil; n-- {
		e = p.newExpr(Not, pos, e)
	}
	return e
}

var comparisons = map[string]Op{
	"=": Equal, "<>": NotEqual, "!=": NotEqual, "<": Less, "<=": LessOrEqual, ">": Greater, ">=": GreaterOrEqual,
}

func (p *parser) comparisonOperator() (Op, bool) {
	if p.peek().kind != symbol {
		return 0, false
	}
	op, ok := comparisons[p.peek().text]
	return op, ok
}

// comparison reads a chain of comparisons: a < b < c means a < b AND b < c.
func (p *parser) comparison() *Expr {
	left := p.predicate()
	var all []*Expr
	for op, ok := p.comparisonOperator(); ok; op, ok = p.comparisonOperator() {
		if len(all) > 0 && !isPlain(left) {
			return p.restOfChain(all, op)
		}
		if len(all) > 0 {
			left = clonePlain(left)
		}
		pos := p.advance().pos
		right := p.predicate()
		all, left = append(all, p.newExpr(op, pos, left, right)), right
	}
	switch len(all) {
	case 0:
		return left
	case 1:
		return all[0]
	}
	return p.newExpr(And, all[0].Pos, all...)
}

// restOfChain continues a chain of comparisons whose last operand must be evaluated only once. all are the comparisons so far.
func (p *parser) restOfChain(all []*Expr, op Op) *Expr {
	p.enter()
	defer p.leave()
	last := all[len(all)-1]
	middle := last.Args[1]
	local := func() *Expr { return &Expr{Op: Variable, Pos: middle.Pos, Name: p.localName()} }
	last.Args[1] = local()
	pos := p.advance().pos
	all = append(all, p.newExpr(op, pos, local(), p.predicate()))
	e := p.newExpr(Let, middle.Pos, middle, p.newExpr(And, pos, all...))
	e.Locals = []*Expr{local()}
	if next, ok := p.comparisonOperator(); ok {
		inner := e.Args[1]
		e.Args[1] = p.restOfChain(inner.Args, next)
	}
	return e
}

// localName returns a name for a variable that the parser introduces. It differs from those at other depths, and a statement cannot
// contain it, because it is not UTF-8.
func (p *parser) localName() string { return string([]byte{localMark}) + strings.Repeat("'", p.depth) }

const localMark = 0xff

// isPlain reports whether an expression is a constant, a variable or a property of these, so that it can be evaluated twice.
func isPlain(e *Expr) bool { return e.Op <= Variable || e.Op == Property && isPlain(e.Args[0]) }

func clonePlain(e *Expr) *Expr {
	clone := *e
	if e.Op == Property {
		clone.Args = []*Expr{clonePlain(e.Args[0])}
	}
	return &clone
}

func (p *parser) predicate() *Expr {
	e := p.sum()
	for {
		test := p.test(e)
		if test == nil {
			return e
		}
		e = test
	}
}

// test reads IN, STARTS WITH, IS NULL and the like with their right operand. It returns nil if there is no such operator.
func (p *parser) test(left *Expr) *Expr {
	pos := p.pos()
	switch {
	case p.accept("IN"):
		return p.newExpr(In, pos, left, p.sum())
	case p.accept("STARTS", "WITH"):
		return p.newExpr(StartsWith, pos, left, p.sum())
	case p.accept("ENDS", "WITH"):
		return p.newExpr(EndsWith, pos, left, p.sum())
	case p.accept("CONTAINS"):
		return p.newExpr(Contains, pos, left, p.sum())
	case p.accept("=~"):
		return p.newExpr(Matches, pos, left, p.sum())
	case p.is("NOT", "IN"):
		p.failAt(pos, "NOT belongs before the value: write NOT x IN list")
	case p.is("::"):
		return p.afterIs(pos, left)
	case p.accept("IS", "NOT"):
		return p.newExpr(Not, pos, p.afterIs(pos, left))
	case p.accept("IS"):
		return p.afterIs(pos, left)
	}
	return nil
}

func (p *parser) afterIs(pos int, left *Expr) *Expr {
	switch {
	case p.accept("NULL"):
		return p.newExpr(IsNull, pos, left)
	case p.accept("::"), p.accept("TYPED"):
		e := p.newExpr(IsType, pos, left)
		e.Type = p.typeUnion()
		return e
	case p.is("NORMALIZED") || p.isAt(1, "NORMALIZED"):
		e := p.newExpr(Function, pos, left, p.normalForm())
		e.Name = "is normalized"
		p.expect("NORMALIZED")
		return e
	}
	e := p.newExpr(HasLabels, pos, left)
	e.Labels = p.labelAlternatives()
	return e
}

// normalForm reads the name of a normal form of Unicode, and returns it as a string. The default is NFC.
func (p *parser) normalForm() *Expr {
	pos, form := p.pos(), "NFC"
	if p.isOneOf("NFC", "NFD", "NFKC", "NFKD") {
		form = strings.ToUpper(p.advance().text)
	}
	return NewLiteral(pos, value.OfString(form))
}

func (p *parser) sum() *Expr { return p.binary(p.product, Add, Subtract, Concatenate) }

func (p *parser) product() *Expr { return p.binary(p.power, Multiply, Divide, Modulo) }

func (p *parser) power() *Expr { return p.binary(p.signed, Power) }

// binary reads operands that are joined by operators of the same precedence, from left to right.
func (p *parser) binary(operand func() *Expr, ops ...Op) *Expr {
	e := operand()
	for i := 0; i < len(ops) && p.peek().kind == symbol; i++ {
		if p.is(ops[i].String()) {
			pos := p.advance().pos
			e, i = p.newExpr(ops[i], pos, e, operand()), -1
		}
	}
	return e
}

func (p *parser) signed() *Expr {
	if !p.isOneOf("-", "+") {
		return p.postfix()
	}
	p.enter()
	defer p.leave()
	switch sign := p.advance(); {
	case sign.text == "+":
		return p.signed()
	case p.peek().kind == number: // the smallest integer has no positive counterpart
		return NewLiteral(sign.pos, p.number("-"))
	default:
		return p.newExpr(Negate, sign.pos, p.signed())
	}
}

func (p *parser) postfix() *Expr {
	e := p.atom()
	for {
		switch pos := p.pos(); {
		case p.accept("."):
			e = p.property(e)
		case p.is("["):
			e = p.subscript(e)
		case p.is(":"):
			e = p.newExpr(HasLabels, pos, e)
			e.Labels = p.labels()
		default:
			return e
		}
	}
}

func (p *parser) property(subject *Expr) *Expr {
	e := p.newExpr(Property, p.pos(), subject)
	e.Name = p.name("the name of a property")
	return e
}

func (p *parser) subscript(subject *Expr) *Expr {
	p.enter()
	defer p.leave()
	pos := p.advance().pos
	from, to := NewLiteral(pos, value.OfInt(0)), NewLiteral(pos, value.OfInt(math.MaxInt64))
	if !p.is("..") {
		from = p.expr()
		if p.accept("]") {
			return p.newExpr(Index, pos, subject, from)
		}
	}
	if !p.accept("..") {
		p.expected("] or ..")
	}
	if !p.is("]") {
		to = p.expr()
	}
	p.expect("]")
	return p.newExpr(Slice, pos, subject, from, to)
}
