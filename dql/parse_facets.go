package dql

import (
	"slices"
	"strings"
)

// parseFacets parses the optional list of keys or the filter after @facets (docs/dql-facts.md, fact 37).
func (p *parser) parseFacets(f *Field, directive *token) error {
	if !p.peek().is("(") {
		return p.setFacets(f, &Facets{All: true}, directive)
	}
	p.i++
	t := p.peek()
	if t.is("(") || t.kind == tName && (p.peekAt(1).is("(") ||
		strings.EqualFold(t.text, "not") && p.peekAt(1).kind == tName) {
		if f.FacetFilter != nil {
			return p.failAt(directive, "Only one facets filter allowed")
		}
		ff, err := p.parseFacetOr()
		if err != nil {
			return err
		}
		f.FacetFilter = ff
		return p.expect(")")
	}
	sel, err := p.parseFacetList()
	if err != nil {
		return err
	}
	return p.setFacets(f, sel, directive)
}

func (p *parser) setFacets(f *Field, sel *Facets, directive *token) error {
	if f.Facets != nil {
		return p.failAt(directive, "Only one facets allowed")
	}
	f.Facets = sel
	return nil
}

// parseFacetList parses key, alias: key, v as key and orderasc: key up to the closing parenthesis. It sorts the keys and removes
// duplicates.
func (p *parser) parseFacetList() (*Facets, error) {
	sel := &Facets{}
	for !p.accept(")") {
		if p.accept(",") {
			continue
		}
		if err := p.countArg(); err != nil {
			return nil, err
		}
		if err := p.parseFacetItem(sel); err != nil {
			return nil, err
		}
	}
	slices.SortStableFunc(sel.Keys, func(a, b FacetKey) int { return strings.Compare(a.Key, b.Key) })
	return sel, nil
}

func (p *parser) parseFacetItem(sel *Facets) error {
	var k FacetKey
	order := ""
	for range 2 { // the alias and the variable may be in either order
		t := p.peek()
		if t.kind != tName {
			break
		}
		switch low := strings.ToLower(t.text); {
		case p.peekAt(1).is(":") && (low == "orderasc" || low == "orderdesc") && order == "":
			order = low
			p.i += 2
		case p.peekAt(1).is(":"):
			k.Alias = t.text
			p.i += 2
		case p.peekAt(1).isAs():
			if err := p.define(t); err != nil {
				return err
			}
			k.Var = t.text
			p.i += 2
		}
	}
	t := p.next()
	if t.kind != tName && t.kind != tIRI {
		return p.failAt(t, "Expected the key of a facet. Got: %s", t.quoted())
	}
	k.Key = t.text
	if !slices.Contains(sel.Keys, k) {
		sel.Keys = append(sel.Keys, k)
	}
	if order == "" {
		return nil
	}
	for _, o := range sel.Order {
		if o.Key == k.Key {
			return p.failAt(t, "Sorting by facet: [%s] can only be done once", k.Key)
		}
	}
	sel.Order = append(sel.Order, FacetOrder{Key: k.Key, Desc: order == "orderdesc"})
	return nil
}

func (p *parser) parseFacetOr() (*FacetFilter, error) {
	return p.parseFacetTree("or", FilterOr, func() (*FacetFilter, error) {
		return p.parseFacetTree("and", FilterAnd, p.parseFacetTerm)
	})
}

// parseFacetTree parses operands joined by a keyword.
func (p *parser) parseFacetTree(
	keyword string, op FilterOp, operand func() (*FacetFilter, error),
) (*FacetFilter, error) {
	first, err := operand()
	if err != nil || !p.peekWord(keyword) {
		return first, err
	}
	list := &FacetFilter{Op: op, Children: []*FacetFilter{first}}
	for p.acceptWord(keyword) {
		f, err := operand()
		if err != nil {
			return nil, err
		}
		list.Children = append(list.Children, f)
	}
	return list, nil
}

// parseFacetTerm parses not x, (x) or func(key, value).
func (p *parser) parseFacetTerm() (*FacetFilter, error) {
	if err := p.enter(); err != nil {
		return nil, err
	}
	defer p.leave()
	if err := p.node(); err != nil {
		return nil, err
	}
	if p.accept("(") {
		f, err := p.parseFacetOr()
		if err != nil {
			return nil, err
		}
		return f, p.expectFilterEnd()
	}
	if p.acceptWord("not") {
		f, err := p.parseFacetTerm()
		if err != nil {
			return nil, err
		}
		return &FacetFilter{Op: FilterNot, Children: []*FacetFilter{f}}, nil
	}
	return p.parseFacetFunc()
}

func (p *parser) parseFacetFunc() (*FacetFilter, error) {
	name := p.next()
	if name.kind != tName || !p.peek().is("(") {
		return nil, p.failAt(name, "Invalid filter statement in facets: expected a function. Got: %s", name.quoted())
	}
	p.i++
	f := &FacetFilter{Op: FilterFunc, Func: strings.ToLower(name.text)}
	key := p.next()
	if key.kind != tName && key.kind != tIRI {
		return nil, p.failAt(key, "Expected the key of a facet. Got: %s", key.quoted())
	}
	f.Key = key.text
	p.accept(",")
	t := p.peek()
	literal := t.kind == tString || t.kind == tNumber || t.kind == tName || t.kind == tVar
	if !literal || !p.peekAt(1).is(")") {
		return nil, p.failAt(t, "One argument expected in %s on facet %s", f.Func, f.Key)
	}
	switch f.Func {
	case "eq", "le", "lt", "ge", "gt", "allofterms", "anyofterms":
	default:
		return nil, p.failAt(name, "Invalid function name: %s: it is not valid on facets", name.text)
	}
	s, err := p.parseLiteral("a value")
	if err != nil {
		return nil, err
	}
	f.Arg = s
	return f, p.expect(")")
}
