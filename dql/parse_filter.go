package dql

import "strings"

// parseFilter parses a filter in parentheses, such as (a and (b or not c)). Empty parentheses mean true.
func parseFilter(p *parser) (*Filter, error) {
	if err := p.expect("("); err != nil {
		return nil, err
	}
	if p.accept(")") {
		return &Filter{Op: FilterAnd}, nil
	}
	f, err := parseFilterOr(p)
	if err != nil {
		return nil, err
	}
	return f, expectFilterEnd(p)
}

func expectFilterEnd(p *parser) error {
	if p.accept(")") {
		return nil
	}
	return p.failAt(p.peek(), "Invalid filter statement: unexpected %s", p.peek().quoted())
}

// acceptWord consumes the keyword s, in any letter case, if it is next.
func acceptWord(p *parser, s string) bool {
	t := p.peek()
	if t.kind == tName && strings.EqualFold(t.text, s) {
		p.i++
		return true
	}
	return false
}

// parseFilterOr parses operands joined by or; the operator and has a higher precedence.
func parseFilterOr(p *parser) (*Filter, error) {
	return parseFilterList(p, "or", FilterOr, func() (*Filter, error) {
		return parseFilterList(p, "and", FilterAnd, func() (*Filter, error) { return parseFilterTerm(p) })
	})
}

// parseFilterList parses operands joined by a keyword.
func parseFilterList(p *parser, keyword string, op FilterOp, operand func() (*Filter, error)) (*Filter, error) {
	first, err := operand()
	if err != nil || !peekWord(p, keyword) {
		return first, err
	}
	list := &Filter{Op: op, Children: []*Filter{first}}
	for acceptWord(p, keyword) {
		if err := p.node(); err != nil {
			return nil, err
		}
		f, err := operand()
		if err != nil {
			return nil, err
		}
		list.Children = append(list.Children, f)
	}
	return list, nil
}

func peekWord(p *parser, s string) bool {
	t := p.peek()
	return t.kind == tName && strings.EqualFold(t.text, s)
}

// parseFilterTerm parses not x, (x) or a function.
func parseFilterTerm(p *parser) (*Filter, error) {
	if err := p.enter(); err != nil {
		return nil, err
	}
	defer p.leave()
	t := p.peek()
	switch {
	case t.is("("):
		p.i++
		f, err := parseFilterOr(p)
		if err != nil {
			return nil, err
		}
		return f, expectFilterEnd(p)
	case acceptWord(p, "not"):
		p.omitted.hasNegation = true
		if err := p.node(); err != nil {
			return nil, err
		}
		f, err := parseFilterTerm(p)
		if err != nil {
			return nil, err
		}
		return &Filter{Op: FilterNot, Children: []*Filter{f}}, nil
	case t.kind != tName || !p.peekAt(1).is("("):
		return nil, p.failAt(t, "Invalid filter statement: expected a function. Got: %s", t.quoted())
	}
	fn, err := parseFunction(p, false)
	if err != nil {
		return nil, err
	}
	return &Filter{Op: FilterFunc, Func: fn}, nil
}
