package syntax

func (p *parser) paths() (list []*Path) {
	for more := true; more; more = p.accept(",") {
		list = append(list, p.path())
	}
	return list
}

func (p *parser) path() *Path {
	pos := p.pos()
	var name *Expr
	if p.isName(0) && p.isAt(1, "=") {
		name = p.variable()
		p.advance()
	}
	var selector *Selector
	var path *Path
	if p.isShortestPath() {
		selector = &Selector{Count: 1, CountsLengths: p.is("allShortestPaths"), IsFunction: true}
		p.advance()
		p.expect("(")
		path = p.chain()
		p.expect(")")
	} else {
		selector = p.selector()
		path = p.chain()
	}
	if name != nil && path.Variable != nil {
		p.failAt(name.Pos, "the path has two names: remove %s or %s", name, path.Variable)
	}
	if name != nil {
		path.Variable = name
	}
	path.Pos, path.Selector = pos, selector
	return path
}

func (p *parser) isShortestPath() bool {
	return p.is("shortestPath", "(") || p.is("allShortestPaths", "(")
}

// selector reads ANY, ALL SHORTEST, SHORTEST 3 GROUPS and the like. ANY selects the shortest paths, because they are found first.
func (p *parser) selector() (s *Selector) {
	switch {
	case p.accept("ALL", "SHORTEST"):
		s = &Selector{Count: 1, CountsLengths: true}
	case p.accept("ANY", "SHORTEST"):
		s = &Selector{Count: 1}
	case p.accept("ANY"), p.accept("SHORTEST"):
		pos := p.pos()
		if s = (&Selector{Count: p.bound(1)}); s.Count == 0 {
			p.failAt(pos, "the number of paths must be above 0")
		}
	case !p.accept("ALL"):
		return nil
	}
	if p.isOneOf("PATH", "PATHS") {
		p.advance()
	}
	if s != nil && (p.accept("GROUP") || p.accept("GROUPS")) {
		s.CountsLengths = true
	}
	return s
}

// bound reads a number of repetitions or paths, if there is one.
func (p *parser) bound(otherwise int) int {
	if p.peek().kind != number {
		return otherwise
	}
	pos, v := p.pos(), p.number("")
	if v.Float() != float64(v.Int()) {
		p.failAt(pos, "unexpected %s: expected a whole number", v)
	}
	return int(min(v.Int(), Unbounded))
}

// chain reads nodes, relationships and groups.
func (p *parser) chain() *Path {
	path := &Path{Pos: p.pos()}
	for p.err == nil {
		lacksNode := len(path.Nodes) == len(path.Links)
		switch {
		case p.isParenthesizedPath():
			inner := p.parenthesizedPath()
			g := p.quantifier(inner)
			if g == nil {
				if len(path.Nodes) > 0 || p.is("(") {
					p.failAt(inner.Pos, "a part of a path in parentheses needs a quantifier, such as + or {1,3}")
				}
				return inner
			}
			if lacksNode {
				path.Nodes = append(path.Nodes, anonymousNode(inner.Pos))
			}
			path.Links = append(path.Links, &Link{Group: g})
			if !p.is("(") {
				path.Nodes = append(path.Nodes, anonymousNode(inner.Pos))
				return path
			}
		case lacksNode:
			path.Nodes = append(path.Nodes, p.node())
		case p.is("-"), p.is("<", "-"):
			path.Links = append(path.Links, p.link())
			path.Nodes = append(path.Nodes, p.node())
		default:
			return path
		}
	}
	return path
}

func (p *parser) isParenthesizedPath() bool {
	return p.is("(", "(") || p.is("(") && p.isName(1) && p.isAt(2, "=") && p.isAt(3, "(")
}

func (p *parser) parenthesizedPath() *Path {
	p.enter()
	defer p.leave()
	p.expect("(")
	path := p.path()
	if where := p.where(); where != nil && path.Where != nil {
		path.Where = NewExpr(And, where.Pos, path.Where, where)
	} else if where != nil {
		path.Where = where
	}
	p.expect(")")
	return path
}

// quantifier reads +, * or {1,3}, and returns the group that repeats a path so often. It returns nil if there is no quantifier.
func (p *parser) quantifier(path *Path) *Group {
	pos, g := p.pos(), &Group{Path: path, Max: Unbounded}
	switch {
	case p.accept("+"):
		g.Min = 1
	case p.accept("*"):
	case p.accept("{"):
		g.Min = p.bound(0)
		g.Max = g.Min
		if p.accept(",") {
			g.Max = p.bound(Unbounded)
		}
		p.expect("}")
	default:
		return nil
	}
	if g.Max == 0 || g.Min > g.Max {
		p.failAt(pos, "the upper bound of a quantifier must be above 0, and not below the lower bound")
	}
	return g
}

func anonymousNode(pos int) *Node { return &Node{Element{Variable: &Expr{Op: Variable, Pos: pos}}} }

func (p *parser) node() *Node {
	n := anonymousNode(p.pos())
	if !p.accept("(") {
		p.expected("a node in parentheses, such as (n:Person)")
	}
	p.beginElement(&n.Element)
	p.endElement(&n.Element, ")")
	return n
}

// beginElement reads the variable and the labels of a node or relationship.
func (p *parser) beginElement(e *Element) {
	if p.isName(0) && !p.is("WHERE") && (!p.is("IS") || !p.isName(1)) {
		e.Variable = p.variable()
	}
	if p.is(":") || p.is("IS") {
		outer := p.barEndsAt
		p.barEndsAt = 0
		e.Labels = p.labels()
		p.barEndsAt = outer
	}
}

// endElement reads the properties, the condition and the closing bracket of a node or relationship.
func (p *parser) endElement(e *Element, bracket string) {
	if p.is("{") || p.peek().kind == parameter {
		e.Properties = p.atom()
	}
	p.enter()
	e.Where = p.where()
	p.leave()
	p.expect(bracket)
}

func (p *parser) link() *Link {
	pos := p.pos()
	l := &Link{Element: anonymousNode(pos).Element}
	once := &Path{Pos: pos, Nodes: []*Node{anonymousNode(pos), anonymousNode(pos)}, Links: []*Link{l}}
	var legacy *Group
	isIncoming := p.accept("<")
	p.expect("-")
	if p.accept("[") {
		p.beginElement(&l.Element)
		if p.accept("*") {
			legacy = p.length(once)
		}
		p.endElement(&l.Element, "]")
	}
	p.expect("-")
	switch isOutgoing := p.accept(">"); {
	case isOutgoing && !isIncoming:
		l.Direction = Outgoing
	case isIncoming && !isOutgoing:
		l.Direction = Incoming
	}
	if legacy != nil {
		return &Link{Group: legacy}
	}
	if g := p.quantifier(once); g != nil {
		return &Link{Group: g}
	}
	return l
}

// length reads the bounds after the star in -[*1..3]-.
func (p *parser) length(once *Path) *Group {
	g := &Group{Path: once, Max: Unbounded, IsLegacy: true}
	hasMin := p.peek().kind == number
	g.Min = p.bound(1)
	if p.accept("..") {
		g.Max = p.bound(Unbounded)
	} else if hasMin {
		g.Max = g.Min
	}
	return g
}

// isPattern reports whether a pattern with a relationship begins at the n-th token, and not an expression in parentheses.
func (p *parser) isPattern(n int) bool {
	if !p.isAt(n, "(") {
		return false
	}
	inside, after := n+1, p.ahead(n).partner-p.i+1
	if p.isName(inside) {
		inside++
	}
	if !p.isAt(inside, ")") && !p.isAt(inside, ":") && !p.isAt(inside, "{") && !p.isAt(inside, "WHERE") && !p.isAt(inside, "IS") {
		return false
	}
	if p.isAt(after, "<") {
		after++
	}
	if !p.isAt(after, "-") {
		return false
	}
	if p.isAt(after+1, "[") {
		after = p.ahead(after+1).partner - p.i
	}
	return p.isAt(after+1, "-") && (p.isAt(after+2, "(") || p.isAt(after+2, ">"))
}

// labels reads a label expression that begins with a colon or with IS.
func (p *parser) labels() *Labels {
	p.advance()
	all := &Labels{Op: LabelAnd, Args: []*Labels{p.labelAlternatives()}}
	for p.accept(":") {
		all.Args = append(all.Args, p.labelAlternatives())
	}
	return all.simplified()
}

func (l *Labels) simplified() *Labels {
	if len(l.Args) == 1 {
		return l.Args[0]
	}
	return l
}

func (p *parser) labelAlternatives() *Labels {
	alternatives := &Labels{Op: LabelOr}
	for {
		all := &Labels{Op: LabelAnd}
		for more := true; more; more = p.accept("&") {
			all.Args = append(all.Args, p.label())
		}
		alternatives.Args = append(alternatives.Args, all.simplified())
		if !p.is("|") || p.isLastBar() {
			return alternatives.simplified()
		}
		p.advance()
		p.accept(":") // as in [:A|:B]
	}
}

// isLastBar reports whether the current | ends the condition of a comprehension, as in [n IN list WHERE n:A|B | n.name].
func (p *parser) isLastBar() bool {
	for i := p.i + 1; i < p.barEndsAt; i = max(i, p.tokens[i].partner) + 1 {
		if t := p.tokens[i]; t.kind == symbol && (t.text == "|" || t.text == ")") {
			return false
		}
	}
	return p.barEndsAt != 0
}

func (p *parser) label() *Labels {
	p.enter()
	defer p.leave()
	switch t := p.peek(); {
	case p.accept("!"):
		return &Labels{Op: LabelNot, Args: []*Labels{p.label()}}
	case p.accept("%"):
		return &Labels{Op: LabelWildcard}
	case p.accept("("):
		l := p.labelAlternatives()
		p.expect(")")
		return l
	case t.kind == parameter:
		l := &Labels{Op: LabelAllOf}
		if t.text == "any" {
			l.Op = LabelAnyOf
		} else if t.text != "" && t.text != "all" {
			p.failAt(t.pos, "a label or type from a parameter needs parentheses: write $($%s)", t.text)
		}
		p.advance()
		p.expect("(")
		l.List = p.expr()
		p.expect(")")
		return l
	}
	return &Labels{Name: p.name("a label or type")}
}
