package syntax

import (
	"errors"
	"math"
	"strconv"
	"strings"

	"dragg/alpha/internal/cypher/value"
)

// atom reads an expression without operators.
func (p *parser) atom() *Expr {
	switch t := p.peek(); {
	case t.kind == number:
		return NewLiteral(t.pos, p.number(""))
	case t.kind == quoted:
		return NewLiteral(t.pos, value.OfString(p.advance().text))
	case t.kind == parameter && t.text != "":
		return &Expr{Op: Parameter, Pos: t.pos, Name: p.advance().text}
	}
	p.enter()
	outer := p.barEndsAt
	p.barEndsAt = 0
	e := p.nestedAtom()
	p.barEndsAt = outer
	p.leave()
	return e
}

var constants = map[string]value.Value{
	"true": value.OfBool(true), "false": value.OfBool(false), "null": {},
	"nan": value.OfFloat(math.NaN()), "inf": value.OfFloat(math.Inf(1)), "infinity": value.OfFloat(math.Inf(1)),
}

func (p *parser) nestedAtom() *Expr {
	t := p.peek()
	switch {
	case p.isPattern(0):
		return p.patternAsSubquery(Exists, t.pos, &Match{At: At(t.pos), Paths: []*Path{p.path()}}, nil)
	case p.accept("("):
		e := p.expr()
		p.expect(")")
		return e
	case p.is("["):
		return p.list()
	case p.is("{"):
		return p.mapLiteral()
	case !p.isName(0), p.isOneOf("RETURN", "WHERE") && !p.isAt(1, "."):
		p.expected("an expression")
		return NewLiteral(t.pos, value.Value{})
	case p.accept("CASE"):
		return p.caseExpr(t.pos)
	case p.isAt(1, "{") && p.isOneOf("EXISTS", "COUNT", "COLLECT"):
		return p.subqueryExpr()
	case p.isAt(1, "{"):
		return p.mapProjection()
	case p.isCall():
		return p.callExpr()
	}
	if v, ok := constants[strings.ToLower(t.text)]; ok && t.kind == word {
		return NewLiteral(p.advance().pos, v)
	}
	return p.variable()
}

// number reads a number. sign is "-" or "".
func (p *parser) number(sign string) value.Value {
	t := p.advance()
	text := t.text
	if len(text) > 1 && text[0] == '0' && isDigit(text, 1) && !strings.ContainsAny(text, ".eE") {
		p.failAt(t.pos, "the number %s begins with 0: remove it, or write 0o for an octal number", text)
	}
	hasBase := len(text) > 1 && text[0] == '0' && strings.ContainsAny(text[1:2], "xXo")
	var v value.Value
	var err error
	switch {
	case !hasBase && strings.Trim(text, "0123456789_.eE+-") != "":
		err = strconv.ErrSyntax
	case hasBase || !strings.ContainsAny(text, ".eE"):
		var i int64
		i, err = strconv.ParseInt(sign+text, 0, 64)
		v = value.OfInt(i)
	default:
		var f float64
		f, err = strconv.ParseFloat(sign+strings.ReplaceAll(text, "_", ""), 64)
		v = value.OfFloat(f)
	}
	if errors.Is(err, strconv.ErrRange) {
		p.failAt(t.pos, "the number %.40s is too large", text)
	} else if err != nil {
		p.failAt(t.pos, "%.40s is not a number: a name that begins with a digit needs backticks", text)
	}
	return v
}

// exprList reads expressions that are separated by commas, and the closing bracket.
func (p *parser) exprList(bracket string) (list []*Expr) {
	for more := !p.is(bracket); more; more = p.accept(",") {
		list = append(list, p.expr())
	}
	if !p.accept(bracket) {
		p.expected("a comma or " + bracket)
	}
	return list
}

func (p *parser) list() *Expr {
	open := p.advance()
	switch {
	case p.isComprehension(open.partner):
		variable, list, condition := p.iteration(open.partner)
		result := &Expr{Op: Variable, Pos: variable.Pos, Name: variable.Name}
		if p.accept("|") {
			result = p.expr()
		}
		p.expect("]")
		e := p.newExpr(Comprehension, open.pos, list, condition, result)
		e.Locals = []*Expr{variable}
		return e
	case (p.isPattern(0) || p.isName(0) && p.isAt(1, "=") && p.isPattern(2)) && p.occursBefore("|", open.partner):
		m := &Match{At: At(open.pos), Paths: []*Path{p.path()}}
		p.barEndsAt = open.partner
		m.Where = p.where()
		p.barEndsAt = 0
		p.expect("|")
		result := p.expr()
		p.expect("]")
		return p.patternAsSubquery(Collect, open.pos, m, result)
	}
	return p.newExpr(List, open.pos, p.exprList("]")...)
}

// isComprehension distinguishes [x IN list WHERE …] from a list of conditions, such as [x IN list, true].
func (p *parser) isComprehension(end int) bool {
	_, isConstant := constants[strings.ToLower(p.peek().text)]
	return p.isName(0) && !isConstant && p.isAt(1, "IN") && !p.occursBefore(",", end)
}

// occursBefore reports whether a symbol occurs outside of brackets before the token with the index end.
func (p *parser) occursBefore(text string, end int) bool {
	for i := p.i; i < end; i = max(i, p.tokens[i].partner) + 1 {
		if p.tokens[i].kind == symbol && p.tokens[i].text == text {
			return true
		}
	}
	return false
}

// iteration reads "x IN list WHERE condition". end is the index of the closing bracket if a | may follow, and otherwise 0.
func (p *parser) iteration(end int) (variable, list, condition *Expr) {
	variable = p.variable()
	p.expect("IN")
	list = p.expr()
	p.barEndsAt = end
	condition = p.where()
	p.barEndsAt = 0
	if condition == nil {
		condition = NewLiteral(variable.Pos, value.OfBool(true))
	}
	return variable, list, condition
}

// patternAsSubquery returns the subquery for a pattern in an expression. result is nil unless the subquery returns a value.
func (p *parser) patternAsSubquery(op Op, pos int, m *Match, result *Expr) *Expr {
	clauses := []Clause{m}
	if result != nil {
		item := &Item{Expr: result, Variable: &Expr{Op: Variable, Pos: pos, Name: p.localName()}, HasAlias: true}
		clauses = append(clauses, &Projection{At: m.At, IsReturn: true, Items: []*Item{item}})
	}
	return &Expr{Op: op, Pos: pos, Flag: true, Text: p.since(pos), Query: &Query{Pos: pos, Parts: [][]Clause{clauses}}}
}

func (p *parser) subqueryExpr() *Expr {
	e := &Expr{Op: Collect, Pos: p.pos()}
	if p.is("EXISTS") {
		e.Op = Exists
	} else if p.is("COUNT") {
		e.Op = Count
	}
	p.advance()
	p.expect("{")
	if p.isOneOf("(", "ANY", "ALL", "SHORTEST") || p.isAt(1, "=") || p.isShortestPath() {
		e.Query = &Query{Pos: e.Pos, Parts: [][]Clause{{p.match(At(p.pos()), false)}}}
	} else {
		e.Query = p.query()
	}
	p.expect("}")
	e.Text = p.since(e.Pos)
	return e
}

func (p *parser) mapLiteral() *Expr {
	pos := p.advance().pos
	var keys []string
	var values []*Expr
	for more := !p.is("}"); more; more = p.accept(",") {
		if p.peek().kind == quoted {
			p.failAt(p.pos(), "the key of a map has no quotes: write {name: …}, or use backticks")
		}
		if !p.isName(0) {
			p.expected("the key of a map")
		}
		keys = append(keys, p.advance().text)
		p.expect(":")
		values = append(values, p.expr())
	}
	if !p.accept("}") {
		p.expected("a comma or }")
	}
	e := p.newExpr(Map, pos, values...)
	e.Keys = keys
	return e
}

func (p *parser) mapProjection() *Expr {
	subject := p.variable()
	args, hasAll := []*Expr{subject}, false
	var keys []string
	p.expect("{")
	for more := !p.is("}"); more; more = p.accept(",") {
		switch {
		case p.accept(".", "*"):
			hasAll = true
		case p.accept("."):
			field := p.property(clonePlain(subject))
			keys, args = append(keys, field.Name), append(args, field)
		case p.isAt(1, ":"):
			keys = append(keys, p.name("the key of a map"))
			p.advance()
			args = append(args, p.expr())
		default:
			v := p.variable()
			keys, args = append(keys, v.Name), append(args, v)
		}
	}
	p.expect("}")
	e := p.newExpr(MapProjection, subject.Pos, args...)
	e.Keys, e.Flag = keys, hasAll
	return e
}

// caseExpr reads the rest of CASE. In the form with a subject, a local variable has its value.
func (p *parser) caseExpr(pos int) *Expr {
	var subject *Expr
	if !p.is("WHEN") {
		subject = p.expr()
	}
	local := func() *Expr { return &Expr{Op: Variable, Pos: pos, Name: p.localName()} }
	var args []*Expr
	for len(args) == 0 || p.is("WHEN") {
		p.expect("WHEN")
		if subject == nil {
			args = append(args, p.expr())
		} else {
			args = append(args, p.alternatives(local))
		}
		p.expect("THEN")
		args = append(args, p.expr())
	}
	otherwise := NewLiteral(pos, value.Value{})
	if p.accept("ELSE") {
		otherwise = p.expr()
	}
	p.expect("END")
	e := p.newExpr(Case, pos, append(args, otherwise)...)
	if subject != nil {
		e = p.newExpr(Let, pos, subject, e)
		e.Locals = []*Expr{local()}
	}
	return e
}

// alternatives reads the values or comparisons after WHEN, as in WHEN 1, 2, > 10, IS NULL.
func (p *parser) alternatives(subject func() *Expr) *Expr {
	var list []*Expr
	for more := true; more; more = p.accept(",") {
		pos := p.pos()
		if op, ok := p.comparisonOperator(); ok {
			p.advance()
			list = append(list, p.newExpr(op, pos, subject(), p.predicate()))
		} else if test := p.test(subject()); test != nil {
			list = append(list, test)
		} else {
			list = append(list, p.newExpr(Equal, pos, subject(), p.expr()))
		}
	}
	if len(list) == 1 {
		return list[0]
	}
	return p.newExpr(Or, list[0].Pos, list...)
}
