package dql

import (
	"slices"
	"strconv"
	"strings"

	"dragg/graph/types"
)

// mathRank returns the precedence of a binary operator (docs/dql-facts.md, fact 36), or 0 for other tokens.
func mathRank(t *token) int {
	if t.kind == tName && t.text == "dot" {
		return 5
	}
	if t.kind != tOp {
		return 0
	}
	switch t.text {
	case "*", "/":
		return 6
	case "%":
		return 4
	case "-":
		return 3
	case "+":
		return 2
	}
	return 1
}

// mathArity returns the number of operands of a function in math(), or 0 for an unknown function.
func mathArity(name string) int {
	switch name {
	case "exp", "ln", "sqrt", "floor", "ceil", "since":
		return 1
	case "pow", "logbase", "min", "max", "dot":
		return 2
	case "cond":
		return 3
	}
	return 0
}

// parseMath parses the formula in parentheses.
func (p *parser) parseMath() (*Math, error) {
	if err := p.expect("("); err != nil {
		return nil, err
	}
	if p.peek().is(")") {
		return nil, p.failAt(p.peek(), "Empty () not allowed in math block")
	}
	m, err := p.parseMathExpr(1)
	if err != nil {
		return nil, err
	}
	if !p.accept(")") {
		return nil, p.failAt(p.peek(), "Unexpected %s in math", p.peek().quoted())
	}
	return m, nil
}

// parseMathExpr parses operands joined by left-associative operators of at least the given precedence.
func (p *parser) parseMathExpr(rank int) (*Math, error) {
	if err := p.enter(); err != nil {
		return nil, err
	}
	defer p.leave()
	left, err := p.parseMathTerm()
	if err != nil {
		return nil, err
	}
	for {
		t := p.peek()
		r := mathRank(t)
		if r < rank || r == 0 {
			return left, nil
		}
		p.i++
		if err := p.node(); err != nil {
			return nil, err
		}
		right, err := p.parseMathExpr(r + 1)
		if err != nil {
			return nil, err
		}
		left = &Math{Pos: t.pos, Op: t.text, Args: []*Math{left, right}}
	}
}

// parseMathTerm parses a constant, a variable, a call, an expression in parentheses or a negated term.
func (p *parser) parseMathTerm() (*Math, error) {
	if err := p.enter(); err != nil {
		return nil, err
	}
	defer p.leave()
	if err := p.node(); err != nil {
		return nil, err
	}
	t := p.next()
	switch {
	case t.is("-") && p.peek().kind == tNumber:
		return p.parseMathConst(t, "-"+p.next().text)
	case t.is("-"):
		m, err := p.parseMathTerm()
		if err != nil {
			return nil, err
		}
		return &Math{Pos: t.pos, Op: "neg", Args: []*Math{m}}, nil
	case t.is("("):
		if p.peek().is(")") {
			return nil, p.failAt(t, "Empty () not allowed in math block")
		}
		m, err := p.parseMathExpr(1)
		if err != nil {
			return nil, err
		}
		if !p.accept(")") {
			return nil, p.failAt(p.peek(), "Unexpected %s in math", p.peek().quoted())
		}
		return m, nil
	case t.kind == tNumber:
		return p.parseMathConst(t, t.text)
	case t.kind == tVar:
		return p.parseMathParam(t)
	case t.kind == tName && p.peek().is("("):
		return p.parseMathCall(t)
	case t.kind == tName && (t.text == "true" || t.text == "false"):
		return p.parseMathConst(t, t.text)
	case t.kind == tName:
		p.useVar(t.text)
		return &Math{Pos: t.pos, Var: t.text}, nil
	}
	return nil, p.failAt(t, "Expected an operand in math. Got: %s", t.quoted())
}

// parseMathParam parses the value of a query variable as a constant. Only a variable of type float32vector may contain a vector.
func (p *parser) parseMathParam(t *token) (*Math, error) {
	text, err := p.parseValue(t)
	if err != nil {
		return nil, err
	}
	if !p.vectorParams[t.text] {
		return p.parseMathConst(t, text)
	}
	v, ok := types.ParseVector(text)
	if !ok {
		return nil, p.failAt(t, "Expected a vector in %s. Got: %s", t.text, quote(text))
	}
	m := &Math{Pos: t.pos, Const: types.OfVector(v), Param: t.text}
	if !slices.ContainsFunc(p.vectors, func(x VectorParam) bool { return x.Name == t.text }) {
		p.vectors = append(p.vectors, VectorParam{Name: t.text, Value: m.Const})
	}
	return m, nil
}

// parseMathConst parses a constant as an int, float or bool, in this order.
func (p *parser) parseMathConst(t *token, s string) (*Math, error) {
	m := &Math{Pos: t.pos}
	if i, err := strconv.ParseInt(s, 0, 64); err == nil {
		m.Const = types.OfInt(i)
		return m, nil
	}
	if f, err := strconv.ParseFloat(s, 64); err == nil && f == f && f-f == 0 {
		m.Const = types.OfFloat(f)
		return m, nil
	}
	if b, err := strconv.ParseBool(s); err == nil {
		m.Const = types.OfBool(b)
		return m, nil
	}
	return nil, p.failAt(t, "Expected a number or a bool in math. Got: %s", quote(s))
}

// parseMathCall parses the operands of a function. Its name is already consumed.
func (p *parser) parseMathCall(name *token) (*Math, error) {
	op := strings.ToLower(name.text)
	if op == Distance || op == Score {
		p.i++
		return &Math{Pos: name.pos, Op: op}, p.expect(")")
	}
	want := mathArity(op)
	if op == "val" {
		return nil, p.failAt(name, "Unknown math function: val: in math a variable stands by its name alone")
	}
	if want == 0 {
		return nil, p.failAt(name, "Unknown math function: %s", name.text)
	}
	p.i++
	m := &Math{Pos: name.pos, Op: op}
	for !p.accept(")") {
		if len(m.Args) > 0 && !p.accept(",") {
			return nil, p.failAt(p.peek(), "Unexpected %s in math", p.peek().quoted())
		}
		arg, err := p.parseMathExpr(1)
		if err != nil {
			return nil, err
		}
		m.Args = append(m.Args, arg)
	}
	if len(m.Args) != want {
		return nil, p.failAt(name, "Expected %d operands for math function %s, got %d", want, op, len(m.Args))
	}
	return m, nil
}
