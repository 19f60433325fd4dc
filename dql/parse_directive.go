package dql

import (
	"strconv"
	"strings"
)

// parseBlockDirectives parses the directives of a root block.
func (p *parser) parseBlockDirectives(b *Block) error {
	for p.accept("@") {
		t := p.next()
		if t.kind != tName {
			return p.failAt(t, "Expected a directive after @. Got: %s", t.quoted())
		}
		var err error
		switch strings.ToLower(t.text) {
		case "filter":
			err = p.parseFilterDirective(t, &b.Filter)
		case "cascade":
			b.Cascade, err = p.parseCascade()
		case "normalize":
			b.Normalize = true
		case "ignorereflex":
			b.IgnoreReflex = true
		case "groupby":
			b.GroupBy, err = p.parseGroupBy(t)
		case "recurse":
			b.Recurse, err = p.parseRecurse()
		default:
			err = p.failAt(t, "Unknown directive [%s]", t.text)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// parseFieldDirective parses a directive of a field after the @. If the word is not a directive, it returns false and consumes
// nothing.
func (p *parser) parseFieldDirective(f *Field) (ok bool, err error) {
	t := p.peek()
	if t.kind != tName {
		return false, nil
	}
	p.i++
	switch strings.ToLower(t.text) {
	case "filter":
		err = p.parseFilterDirective(t, &f.Filter)
	case "facets":
		err = p.parseFacets(f, t)
	case "cascade":
		f.Cascade, err = p.parseCascade()
	case "normalize":
		f.Normalize = true
	case "groupby":
		f.GroupBy, err = p.parseGroupBy(t)
	default:
		p.i--
		return false, nil
	}
	return true, err
}

func (p *parser) parseFilterDirective(t *token, dst **Filter) error {
	if *dst != nil {
		return p.failAt(t, "Use AND, OR and round brackets instead of multiple filter directives")
	}
	f, err := p.parseFilter()
	*dst = f
	return err
}

// parseCascade parses the optional list of predicates.
func (p *parser) parseCascade() (*Cascade, error) {
	c := &Cascade{}
	if !p.accept("(") {
		return c, nil
	}
	for !p.accept(")") {
		if p.accept(",") {
			continue
		}
		a, err := p.attr()
		if err != nil {
			return nil, err
		}
		if err := p.countArg(); err != nil {
			return nil, err
		}
		name := a.Name
		if a.Reverse {
			name = "~" + name
		}
		if name != "__all__" {
			c.Names = append(c.Names, name)
		}
	}
	return c, nil
}

// parseGroupBy parses (alias: attr, ...).
func (p *parser) parseGroupBy(t *token) ([]GroupKey, error) {
	if err := p.expect("("); err != nil {
		return nil, err
	}
	var keys []GroupKey
	comma := true // whether a key may follow
	for !p.accept(")") {
		if c := p.peek(); p.accept(",") {
			if comma {
				return nil, p.failAt(c, "Expected a predicate but got comma in groupby: Unnecessary comma in groupby()")
			}
			comma = true
			continue
		}
		if !comma {
			return nil, p.failAt(p.peek(), "Expected a comma in groupby. Got: %s", p.peek().quoted())
		}
		comma = false
		var k GroupKey
		if p.peek().kind == tName && p.peekAt(1).is(":") {
			k.Alias = p.next().text
			p.i++
		}
		if err := p.parseGroupKey(&k); err != nil {
			return nil, err
		}
		if err := p.countArg(); err != nil {
			return nil, err
		}
		keys = append(keys, k)
	}
	if comma {
		return nil, p.failAt(t, "Expected a predicate: Unnecessary comma in groupby()")
	}
	return keys, nil
}

// parseGroupKey parses a predicate, val(x) or score().
func (p *parser) parseGroupKey(k *GroupKey) (err error) {
	switch {
	case p.peekAt(1).is("(") && p.acceptWord("val"):
		k.Var, err = p.bracketVar()
	case p.acceptScore():
		k.IsScore = true
	default:
		k.Attr, err = p.attr()
	}
	return err
}

// parseRecurse parses (depth: n, loop: b).
func (p *parser) parseRecurse() (*Recurse, error) {
	r := &Recurse{}
	at := p.peek()
	if p.accept("(") {
		for !p.accept(")") {
			if p.accept(",") {
				continue
			}
			if err := p.parseRecurseArg(r); err != nil {
				return nil, err
			}
		}
	}
	if r.Loop && r.Depth == 0 {
		return nil, p.failAt(at, "Depth must be > 0 when loop is true for recurse query")
	}
	return r, nil
}

func (p *parser) parseRecurseArg(r *Recurse) error {
	key := p.next()
	if key.kind != tName {
		return p.failAt(key, "Expected key inside @recurse(). Got: %s", key.quoted())
	}
	k := strings.ToLower(key.text)
	if k != "depth" && k != "loop" {
		return p.failAt(key, "Unexpected key: [%s] inside @recurse block", key.text)
	}
	if err := p.expectColon(key); err != nil {
		return err
	}
	t := p.peek()
	s, err := p.parseLiteral("a value for ", k)
	if err != nil {
		return err
	}
	if k == "depth" {
		n, err := strconv.ParseUint(s, 0, 31)
		if err != nil {
			return p.failAt(t, "Value inside depth should be type of integer. Got: %s", s)
		}
		r.Depth = int(n)
		return nil
	}
	if r.Loop, err = strconv.ParseBool(s); err != nil {
		return p.failAt(t, "Value inside loop should be type of boolean. Got: %s", s)
	}
	return nil
}
