package syntax

import (
	"unicode/utf8"

	"dragg/alpha/internal/cypher/value"
)

// writingClause reads a clause that changes the graph. It returns nil if none begins here.
func (p *parser) writingClause(at At) (c Clause) {
	switch {
	case p.accept("CREATE"), p.accept("INSERT"):
		c = &Create{At: at, Paths: p.paths()}
	case p.accept("MERGE"):
		c = p.merge(at)
	case p.accept("SET"):
		c = &Set{At: at, Changes: p.changes(p.setItem)}
	case p.accept("REMOVE"):
		c = &Set{At: at, Changes: p.changes(p.removeItem)}
	case p.accept("DETACH", "DELETE"):
		c = &Delete{At: at, Detaches: true, Targets: p.deleted()}
	case p.accept("NODETACH", "DELETE"), p.accept("DELETE"):
		c = &Delete{At: at, Targets: p.deleted()}
	case p.accept("FOREACH"):
		c = p.foreach(at)
	default:
		return nil
	}
	p.writes = true
	return c
}

func (p *parser) merge(at At) *Merge {
	m := &Merge{At: at, Match: &Match{At: at, Paths: []*Path{p.path()}}}
	for p.accept("ON") {
		list := &m.OnMatch
		if p.accept("CREATE") {
			list = &m.OnCreate
		} else if !p.accept("MATCH") {
			p.expected("CREATE or MATCH")
		}
		p.expect("SET")
		*list = append(*list, p.changes(p.setItem)...)
	}
	return m
}

func (p *parser) changes(item func() *Change) (list []*Change) {
	for more := true; more; more = p.accept(",") {
		list = append(list, item())
	}
	return list
}

func (p *parser) hasLabelsNext() bool { return p.isName(0) && (p.isAt(1, ":") || p.isAt(1, "IS")) }

func (p *parser) setItem() *Change {
	if p.hasLabelsNext() {
		return &Change{Op: AddLabels, Target: p.variable(), Labels: p.labels()}
	}
	c := p.changed()
	switch {
	case c.Key != nil:
		p.expect("=")
	case p.accept("+", "="):
		c.Op = AddProperties
	case p.accept("="):
		c.Op = ReplaceProperties
	default:
		p.expected("=, += or a label")
	}
	c.Value = p.expr()
	return c
}

func (p *parser) removeItem() *Change {
	if p.hasLabelsNext() {
		return &Change{Op: RemoveLabels, Target: p.variable(), Labels: p.labels()}
	}
	c := p.changed()
	if c.Key == nil {
		p.failAt(c.Target.Pos, "REMOVE takes a property or a label, as in n.name or n:Person: delete a node or relationship with DELETE")
	}
	c.Value = NewLiteral(c.Target.Pos, value.Value{})
	return c
}

// changed reads the left side of an assignment. The result has no key if that is only a variable.
func (p *parser) changed() *Change {
	c := &Change{Target: p.atom()}
	for p.isOneOf(".", "[") {
		if c.Key != nil && c.Key.Op == Literal && c.Key.Value.Kind() == value.String {
			c.Target = NewExpr(Property, c.Key.Pos, c.Target)
			c.Target.Name = c.Key.Value.Str()
		} else if c.Key != nil {
			c.Target = NewExpr(Index, c.Key.Pos, c.Target, c.Key)
		}
		if c.Target.height > maxHeight {
			p.expected("=")
		}
		if p.accept(".") {
			c.Key = NewLiteral(p.pos(), value.Value{})
			c.Key.Value = value.OfString(p.name("the name of a property"))
			continue
		}
		p.advance()
		c.Key = p.expr()
		p.expect("]")
	}
	if c.Key == nil && c.Target.Op != Variable {
		p.failAt(c.Target.Pos, "unexpected %.40s: expected a variable, or a property such as n.name", c.Target)
	}
	return c
}

func (p *parser) deleted() (list []*Expr) {
	for more := true; more; more = p.accept(",") {
		list = append(list, p.expr())
	}
	return list
}

func (p *parser) foreach(at At) *Foreach {
	p.expect("(")
	p.enter()
	defer p.leave()
	f := &Foreach{At: at, Variable: p.variable()}
	p.expect("IN")
	f.List = p.expr()
	p.expect("|")
	var clauses []Clause
	for p.err == nil && (clauses == nil || !p.is(")")) {
		p.countClause()
		c := p.writingClause(At(p.pos()))
		if c == nil {
			p.expected("CREATE, MERGE, SET, REMOVE, DELETE or FOREACH; to read for each element, use UNWIND")
		}
		clauses = append(clauses, c)
	}
	p.expect(")")
	f.Query = &Query{Pos: int(at), Parts: [][]Clause{clauses}}
	return f
}

// transactions reads the words after CALL { … } IN. The transactions run one after the other, also with CONCURRENT.
func (p *parser) transactions() *Transactions {
	t := &Transactions{}
	if !p.isOneOf("TRANSACTIONS", "CONCURRENT") {
		p.atom()
	}
	p.accept("CONCURRENT")
	p.expect("TRANSACTIONS")
	p.writes, p.commits = true, true
	for p.err == nil {
		switch {
		case p.accept("OF"):
			t.Rows = p.expr()
			if !p.accept("ROW") {
				p.expect("ROWS")
			}
		case p.accept("ON", "ERROR", "CONTINUE"):
			t.OnError = Continue
		case p.accept("ON", "ERROR", "BREAK"):
			t.OnError = Break
		case p.accept("ON", "ERROR", "FAIL"):
		case p.accept("REPORT", "STATUS", "AS"):
			t.Status = p.variable()
		default:
			return t
		}
	}
	return t
}

func (p *parser) loadCSV(at At) *LoadCSV {
	c := &LoadCSV{At: at, HasHeaders: p.accept("WITH", "HEADERS"), Separator: ','}
	p.expect("FROM")
	c.URL = p.expr()
	p.expect("AS")
	c.Variable = p.variable()
	if !p.accept("FIELDTERMINATOR") {
		return c
	}
	e := p.atom()
	c.Separator, _ = utf8.DecodeRuneInString(e.Value.Str())
	if e.Value.Str() != string(c.Separator) || c.Separator == '"' || c.Separator == '\n' || c.Separator == '\r' {
		p.failAt(e.Pos, "FIELDTERMINATOR takes a string with one character that is no quote or line break, such as ';'")
	}
	return c
}
