package syntax

import (
	"strings"

	"dragg/alpha/internal/cypher/value"
)

// maxNameParts is the maximum number of parts in the name of a function, as in vector.similarity.cosine.
const maxNameParts = 8

// isCall reports whether the call of a function begins at the current token.
func (p *parser) isCall() bool {
	n := 1
	for n < 2*maxNameParts && p.isAt(n, ".") && p.isName(n+1) {
		n += 2
	}
	return p.isAt(n, "(")
}

// callExpr reads the call of a function, or a form that looks like one.
func (p *parser) callExpr() *Expr {
	pos := p.pos()
	if p.isShortestPath() {
		return p.shortestPathExpr()
	}
	name := strings.ToLower(p.dottedName())
	p.expect("(")
	var args []*Expr
	isDistinct := false
	switch {
	case (name == "all" || name == "any" || name == "none" || name == "single") && p.isAt(1, "IN"):
		return p.quantifierExpr(pos, name)
	case name == "reduce":
		return p.reduce(pos)
	case name == "count" && p.accept("*", ")"):
	case name == "count" && p.is(")"):
		p.expected("* or an expression")
	case name == "trim":
		name, args = p.trim()
	case name == "normalize":
		args = []*Expr{p.expr()}
		p.accept(",")
		args = append(args, p.normalForm())
		p.expect(")")
	default:
		isDistinct = p.accept("DISTINCT")
		args = p.exprList(")")
	}
	if e := p.formOfNeo4j4(pos, name, args); e != nil {
		return e
	}
	e := p.newExpr(Function, pos, args...)
	e.Name, e.Flag = name, isDistinct
	return e
}

// formOfNeo4j4 returns the meaning of exists(…) and of size(pattern), or nil for other calls. Language models still write the old forms.
func (p *parser) formOfNeo4j4(pos int, name string, args []*Expr) *Expr {
	if len(args) != 1 {
		return nil
	}
	switch arg := args[0]; {
	case name == "exists" && arg.Op == Exists:
		arg.Name = name // see check.isBarePattern
		return arg
	case name == "exists" && (arg.Op == Property || arg.Op == Index):
		p.deprecated(pos, "exists(n.property) is a form of Neo4j 4: write n.property IS NOT NULL")
		return p.newExpr(Not, pos, p.newExpr(IsNull, pos, arg))
	case name == "size" && arg.Op == Exists && arg.Flag:
		p.deprecated(pos, "size(pattern) is a form of Neo4j 4: write COUNT { pattern }")
		arg.Op, arg.Text = Count, p.since(pos)
		return arg
	}
	return nil
}

func (p *parser) quantifierExpr(pos int, name string) *Expr {
	variable, list, condition := p.iteration(0)
	p.expect(")")
	e := p.newExpr(Quantifier, pos, list, condition)
	e.Name, e.Locals = name, []*Expr{variable}
	return e
}

func (p *parser) reduce(pos int) *Expr {
	accumulator := p.variable()
	p.expect("=")
	initial := p.expr()
	p.expect(",")
	variable := p.variable()
	p.expect("IN")
	list := p.expr()
	p.expect("|")
	e := p.newExpr(Reduce, pos, list, initial, p.expr())
	p.expect(")")
	e.Locals = []*Expr{variable, accumulator}
	return e
}

// trim reads the arguments of trim(LEADING 'x' FROM text) or trim(text), and returns the call that has the same result.
func (p *parser) trim() (name string, args []*Expr) {
	name = "btrim"
	if p.isOneOf("LEADING", "TRAILING", "BOTH") && !p.isAt(1, ")") {
		name = map[string]string{"leading": "ltrim", "trailing": "rtrim", "both": name}[strings.ToLower(p.advance().text)]
	}
	if !p.is("FROM") || p.isAt(1, ")") || p.isAt(1, ".") {
		args = []*Expr{p.expr()}
	}
	if p.accept("FROM") {
		args = append([]*Expr{p.expr()}, args...)
	}
	p.expect(")")
	return name, args
}

// shortestPathExpr reads shortestPath(…) or allShortestPaths(…) as an expression.
func (p *parser) shortestPathExpr() *Expr {
	pos, path := p.pos(), p.path()
	path.Variable = &Expr{Op: Variable, Pos: pos, Name: p.localName()}
	paths := p.patternAsSubquery(Collect, pos, &Match{At: At(pos), Paths: []*Path{path}}, clonePlain(path.Variable))
	if path.Selector.CountsLengths {
		return paths
	}
	return p.newExpr(Index, pos, paths, NewLiteral(pos, value.OfInt(0)))
}

// typeNames contains the names of types. A name precedes those that are its beginning.
var typeNames = []struct {
	words string
	kinds value.Kinds
}{
	{"BOOLEAN", value.Bools},
	{"BOOL", value.Bools},
	{"STRING", value.Strings},
	{"VARCHAR", value.Strings},
	{"INTEGER", value.Ints},
	{"INT", value.Ints},
	{"SIGNED INTEGER", value.Ints},
	{"FLOAT", value.Floats},
	{"DATE", value.Date.Set()},
	{"DURATION", value.Durations},
	{"POINT", value.Points},
	{"LOCAL TIME", value.LocalTime.Set()},
	{"TIME WITHOUT TIME ZONE", value.LocalTime.Set()},
	{"ZONED TIME", value.Time.Set()},
	{"TIME WITH TIME ZONE", value.Time.Set()},
	{"LOCAL DATETIME", value.LocalDateTime.Set()},
	{"TIMESTAMP WITHOUT TIME ZONE", value.LocalDateTime.Set()},
	{"ZONED DATETIME", value.DateTime.Set()},
	{"TIMESTAMP WITH TIME ZONE", value.DateTime.Set()},
	{"NODE", value.Nodes},
	{"VERTEX", value.Nodes},
	{"ANY NODE", value.Nodes},
	{"ANY VERTEX", value.Nodes},
	{"RELATIONSHIP", value.Relationships},
	{"EDGE", value.Relationships},
	{"ANY RELATIONSHIP", value.Relationships},
	{"ANY EDGE", value.Relationships},
	{"MAP", value.Maps},
	{"ANY MAP", value.Maps},
	{"PATH", value.Paths},
	{"PROPERTY VALUE", storable},
	{"ANY PROPERTY VALUE", storable},
	{"NULL", 0},
	{"NOTHING", 0},
	{"ANY VALUE", value.Any},
	{"ANY", value.Any},
}

// storable contains the kinds that a property can have, alone or in a list.
const storable = value.Bools | value.Numbers | value.Strings | value.Instants | value.Durations | value.Points

// typeUnion reads types that are separated by |.
func (p *parser) typeUnion() *Type {
	p.enter()
	defer p.leave()
	union := &Type{IsNotNull: true}
	for {
		t := p.singleType()
		union.Kinds, union.Lists, union.IsNotNull = union.Kinds|t.Kinds, append(union.Lists, t.Lists...), union.IsNotNull && t.IsNotNull
		if !p.is("|") || p.isLastBar() {
			return union
		}
		p.advance()
	}
}

func (p *parser) singleType() *Type {
	t := p.typeName()
	for n := 0; ; n++ {
		if p.accept("NOT", "NULL") || p.accept("!") {
			t.IsNotNull = true
		}
		if n == p.maxDepth || !p.accept("LIST") && !p.accept("ARRAY") {
			return t
		}
		t = &Type{Lists: []*Type{t}}
	}
}

func (p *parser) typeName() *Type {
	if isList := p.accept("LIST", "<") || p.accept("ARRAY", "<"); isList || p.accept("ANY", "<") || p.accept("ANY", "VALUE", "<") {
		outer := p.barEndsAt
		p.barEndsAt = 0
		t := p.typeUnion()
		p.barEndsAt = outer
		p.expect(">")
		if isList {
			return &Type{Lists: []*Type{t}}
		}
		return t
	}
	for _, name := range typeNames {
		if !p.accept(strings.Fields(name.words)...) {
			continue
		}
		t := &Type{Kinds: name.kinds, IsNotNull: name.words == "NOTHING"}
		if name.kinds == storable {
			t.Lists = []*Type{{Kinds: storable, IsNotNull: true}}
		}
		return t
	}
	p.expected("a type, such as INTEGER or LIST<STRING>")
	return &Type{}
}
