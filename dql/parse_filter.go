package dql

import "strings"

// parseFilter parses a filter in parentheses, such as (a and (b or not c)). Empty parentheses mean true.
func (p *parser) parseFilter() (*Filter, error) {
	if err := p.expect("("); err != nil {
		return nil, err
	}
	if p.accept(")") {
		return &Filter{Op: FilterAnd}, nil
	}
	f, err := p.parseFilterOr()
	if err != nil {
		return nil, err
	}
	return f, p.expectFilterEnd()
}

func (p *parser) expectFilterEnd() error {
	if p.accept(")") {
		return nil
	}
	return p.failAt(p.peek(), "Invalid filter statement: unexpected %s", p.peek().quoted())
}

// acceptWord consumes the keyword s, in any letter case, if it is next.
func (p *parser) acceptWord(s string) bool {
	t := p.peek()
	if t.kind == tName && strings.EqualFold(t.text, s) {
		p.i++
		return true
	}
	return false
}

// parseFilterOr parses operands joined by or; the operator and has a higher precedence.
func (p *parser) parseFilterOr() (*Filter, error) {
	return p.parseFilterList("or", FilterOr, func() (*Filter, error) {
		return p.parseFilterList("and", FilterAnd, p.parseFilterTerm)
	})
}

// parseFilterList parses operands joined by a keyword.
func (p *parser) parseFilterList(keyword string, op FilterOp, operand func() (*Filter, error)) (*Filter, error) {
	first, err := operand()
	if err != nil || !p.peekWord(keyword) {
		return first, err
	}
	list := &Filter{Op: op, Children: []*Filter{first}}
	for p.acceptWord(keyword) {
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

func (p *parser) peekWord(s string) bool {
	t := p.peek()
	return t.kind == tName && strings.EqualFold(t.text, s)
}

// parseFilterTerm parses not x, (x) or a function.
func (p *parser) parseFilterTerm() (*Filter, error) {
	if err := p.enter(); err != nil {
		return nil, err
	}
	defer p.leave()
	t := p.peek()
	switch {
	case t.is("("):
		p.i++
		f, err := p.parseFilterOr()
		if err != nil {
			return nil, err
		}
		return f, p.expectFilterEnd()
	case p.acceptWord("not"):
		p.omitted.hasNegation = true
		if err := p.node(); err != nil {
			return nil, err
		}
		f, err := p.parseFilterTerm()
		if err != nil {
			return nil, err
		}
		return &Filter{Op: FilterNot, Children: []*Filter{f}}, nil
	case t.kind != tName || !p.peekAt(1).is("("):
		return nil, p.failAt(t, "Invalid filter statement: expected a function. Got: %s", t.quoted())
	}
	fn, err := p.parseFunction(false)
	if err != nil {
		return nil, err
	}
	return &Filter{Op: FilterFunc, Func: fn}, nil
}
