package syntax

import (
	"strings"

	"github.com/agnivade/levenshtein"

	"dragg/alpha/internal/cypher/value"
	"dragg/internal/fault"
)

func (p *parser) query() *Query {
	q := &Query{Pos: p.pos(), Parts: [][]Clause{p.clauseList()}}
	for p.is("UNION") {
		pos := p.advance().pos
		all := p.accept("ALL")
		if !all {
			p.accept("DISTINCT")
		}
		if len(q.Parts) > 1 && all != q.KeepsDuplicates {
			p.failAt(pos, "a query cannot have both UNION and UNION ALL: put one of them into CALL { … }")
		}
		q.KeepsDuplicates, q.Parts = all, append(q.Parts, p.clauseList())
	}
	return q
}

func (p *parser) clauseList() (list []Clause) {
	if p.is("SHOW") && p.clauses == 0 {
		return p.show()
	}
	for len(list) == 0 || p.peek().kind != endOfText && !p.isOneOf("}", ";", "UNION") {
		p.countClause()
		list = append(list, p.clause())
	}
	return list
}

func (p *parser) countClause() {
	p.clauses++
	if p.clauses > maxClauses {
		p.fail(fault.Limit(maxClauses, "the statement exceeds the limit of %d clauses"))
	}
}

func (p *parser) clause() Clause {
	at := At(p.pos())
	isOptional := p.accept("OPTIONAL")
	switch {
	case p.accept("MATCH"):
		return p.match(at, isOptional)
	case p.is("CALL", "{"), p.is("CALL", "("):
		return p.subquery(at, isOptional)
	case p.accept("CALL"):
		return p.call(at, isOptional)
	case isOptional:
		p.expected("MATCH or CALL")
	case p.accept("UNWIND"):
		u := &Unwind{At: at, List: p.expr()}
		p.expect("AS")
		u.Variable = p.variable()
		return u
	case p.isOneOf("WITH", "RETURN"):
		return p.projection()
	case p.isOneOf("ORDER", "SKIP", "OFFSET", "LIMIT"):
		c := &Projection{At: at, HasStar: true}
		p.page(c)
		return c
	case p.accept("FINISH"):
	case p.accept("LOAD", "CSV"):
		return p.loadCSV(at)
	default:
		if c := p.writingClause(at); c != nil {
			return c
		}
		p.unknownClause()
	}
	return &Finish{at}
}

func (p *parser) unknownClause() {
	t := p.peek()
	switch {
	case p.i == 0 && p.isOneOf("{", "query", "schema", "mutation", "upsert"):
		p.failAt(t.pos, "this is not Cypher: send DQL to /query, and GraphQL to /graphql")
	case p.is("USING", "PERIODIC"):
		p.failAt(t.pos, "write CALL { … } IN TRANSACTIONS after LOAD CSV instead of USING PERIODIC COMMIT")
	case p.is("GROUP", "BY"):
		p.failAt(t.pos, "Cypher has no GROUP BY: the items of RETURN or WITH without an aggregate are the groups")
	case p.is("WHERE"), p.is("HAVING"):
		p.failAt(t.pos, "unexpected %s: a condition belongs in one WHERE directly after MATCH, WITH or YIELD", t.text)
	case t.kind == word && len(t.text) > 3 && len(t.text) < 10:
		for _, keyword := range []string{"MATCH", "RETURN", "WHERE", "WITH", "UNWIND", "OPTIONAL", "ORDER", "LIMIT", "UNION", "CREATE", "MERGE"} {
			if levenshtein.ComputeDistance(strings.ToUpper(t.text), keyword) <= len(keyword)/5+1 {
				p.failAt(t.pos, "unexpected %s: did you mean %s?", t.text, keyword)
			}
		}
	}
	p.expected("a clause, such as MATCH, WITH or RETURN")
}

func (p *parser) match(at At, isOptional bool) *Match {
	m := &Match{At: at, IsOptional: isOptional, Paths: p.paths()}
	for p.accept("USING") { // hints change only the speed, and the planner does not follow them
		for p.peek().kind != endOfText && !p.isOneOf("USING", "WHERE", "MATCH", "OPTIONAL", "WITH", "RETURN", "UNWIND", "CALL", "}",
			"CREATE", "INSERT", "MERGE", "SET", "REMOVE", "DETACH", "NODETACH", "DELETE", "FOREACH", "LOAD", "FINISH") {
			p.advance()
		}
	}
	m.Where = p.where()
	return m
}

func (p *parser) where() *Expr {
	if p.accept("WHERE") {
		return p.expr()
	}
	return nil
}

func (p *parser) projection() *Projection {
	c := &Projection{At: At(p.pos()), IsReturn: p.is("RETURN")}
	p.advance()
	c.IsDistinct = p.accept("DISTINCT")
	c.HasStar = p.accept("*")
	for more := !c.HasStar || p.accept(","); more; more = p.accept(",") {
		c.Items = append(c.Items, p.item())
	}
	p.page(c)
	if !c.IsReturn {
		c.Where = p.where()
	}
	return c
}

func (p *parser) item() *Item {
	pos := p.pos()
	item := &Item{Expr: p.expr()}
	switch {
	case p.accept("AS"):
		item.Variable, item.HasAlias = p.variable(), true
	case item.Expr.Op == Variable:
		item.Variable = &Expr{Op: Variable, Pos: pos, Name: item.Expr.Name}
	case item.Expr.Op == MapProjection: // n {.name} means n {.name} AS n
		item.Variable, item.HasAlias = &Expr{Op: Variable, Pos: pos, Name: item.Expr.Args[0].Name}, true
	default:
		item.Variable = &Expr{Op: Variable, Pos: pos, Name: p.since(pos)}
	}
	return item
}

// page reads ORDER BY, SKIP and LIMIT.
func (p *parser) page(c *Projection) {
	if p.accept("ORDER") {
		p.expect("BY")
		for more := true; more; more = p.accept(",") {
			key := SortKey{Expr: p.expr(), IsDescending: p.isOneOf("DESC", "DESCENDING")}
			if key.IsDescending || p.isOneOf("ASC", "ASCENDING") {
				p.advance()
			}
			c.Order = append(c.Order, key)
		}
	}
	if p.accept("SKIP") || p.accept("OFFSET") {
		c.Skip = p.expr()
	}
	if p.accept("LIMIT") {
		c.Limit = p.expr()
	}
}

func (p *parser) subquery(at At, isOptional bool) *Subquery {
	p.expect("CALL")
	c := &Subquery{At: at, IsOptional: isOptional, HasScope: p.accept("(")}
	if c.HasScope {
		c.ImportsAll = p.accept("*")
		for more := !c.ImportsAll && !p.is(")"); more; more = p.accept(",") {
			c.Imports = append(c.Imports, p.variable())
		}
		p.expect(")")
	}
	p.expect("{")
	p.enter()
	c.Query = p.query()
	p.leave()
	p.expect("}")
	if p.accept("IN") {
		c.Transactions = p.transactions()
	}
	return c
}

func (p *parser) call(at At, isOptional bool) *Call {
	c := &Call{At: at, IsOptional: isOptional, Name: p.dottedName()}
	c.HasArguments, p.calls = p.accept("("), append(p.calls, c.Name)
	if c.HasArguments {
		c.Arguments = p.exprList(")")
	}
	if p.accept("YIELD") {
		p.yield(c)
		c.Where = p.where()
	}
	return c
}

func (p *parser) yield(c *Call) {
	c.YieldsAll = p.accept("*")
	for more := !c.YieldsAll; more; more = p.accept(",") {
		item := &Item{Expr: p.variable()}
		item.Variable = &Expr{Op: Variable, Pos: item.Expr.Pos, Name: item.Expr.Name}
		if p.accept("AS") {
			item.Variable, item.HasAlias = p.variable(), true
		}
		c.Yield = append(c.Yield, item)
	}
}

// show reads SHOW. Its rows are those of a procedure whose name is the words after SHOW in lower case, such as "show indexes".
func (p *parser) show() []Clause {
	c := &Call{At: At(p.pos()), HasArguments: true, IsShow: true, YieldsAll: true}
	var words []string
	for p.isName(0) && !p.isOneOf("YIELD", "WHERE", "RETURN") {
		words = append(words, strings.ToLower(p.advance().text))
	}
	words, kind := cutSchemaKind(words)
	c.Name = strings.Join(words, " ")
	rest := &Projection{At: c.At, HasStar: true}
	if kind != "" {
		c.Arguments = []*Expr{NewLiteral(c.Position(), value.OfString(kind))}
	}
	if c.IsBrief = !p.accept("YIELD"); !c.IsBrief {
		p.yield(c)
		p.page(rest)
	}
	rest.Where = p.where()
	if p.is("RETURN") {
		return []Clause{c, rest, p.projection()}
	}
	rest.IsReturn = true
	return []Clause{c, rest}
}
