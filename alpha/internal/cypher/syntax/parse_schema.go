package syntax

import (
	"strings"

	"dragg/alpha/internal/cypher/value"
)

// SchemaCommand creates or drops an index or a constraint.
type SchemaCommand struct {
	IsDrop, IsConstraint bool
	// IsLenient reports IF EXISTS or IF NOT EXISTS.
	IsLenient bool
	HasName   bool
	// Kind is range, text, point, lookup, fulltext or vector for an index, and unique, key, existence or type for a constraint.
	Kind string
	// Labels contains types instead if IsForRelationships is set.
	Labels             []string
	IsForRelationships bool
	Keys               []string
}

// isSchemaCommand reports whether a command for indexes or constraints begins here. CREATE index = (a) creates a path.
func (p *parser) isSchemaCommand() bool {
	if !p.isOneOf("CREATE", "DROP") || p.isAt(2, "=") {
		return false
	}
	return p.isAt(1, "INDEX") || p.isAt(1, "CONSTRAINT") || p.isName(1) && p.isAt(2, "INDEX") || p.is("CREATE", "OR", "REPLACE")
}

// schemaCommand reads a command, and returns it with a query for its name and its options. These are null if it has none.
func (p *parser) schemaCommand() (*SchemaCommand, *Query) {
	pos := p.pos()
	c, name, options := &SchemaCommand{IsDrop: p.is("DROP"), Kind: "range"}, NewLiteral(pos, value.Value{}), NewLiteral(pos, value.Value{})
	p.schemaVerb(c)
	if c.HasName = c.IsDrop || !p.is("FOR", "(") && !p.is("ON", "(") && !p.is("ON", ":") && !p.is("IF", "NOT"); c.HasName {
		name = p.schemaName()
	}
	switch c.IsLenient = c.IsDrop && p.accept("IF", "EXISTS") || !c.IsDrop && p.accept("IF", "NOT", "EXISTS"); {
	case c.IsDrop:
	case c.IsConstraint:
		p.constraint(c)
	default:
		p.indexed(c)
	}
	if !c.IsDrop && p.accept("OPTIONS") {
		if options = p.expr(); options.Op != Map && options.Op != Parameter {
			p.failAt(options.Pos, "OPTIONS needs a map or a parameter")
		}
	}
	result := &Projection{At: At(pos), IsReturn: true, Items: []*Item{
		{Expr: name, Variable: &Expr{Op: Variable, Pos: pos, Name: "name"}, HasAlias: true},
		{Expr: options, Variable: &Expr{Op: Variable, Pos: pos, Name: "options"}, HasAlias: true},
	}}
	return c, &Query{Pos: pos, Parts: [][]Clause{{result}}}
}

// schemaVerb reads the words up to INDEX or CONSTRAINT.
func (p *parser) schemaVerb(c *SchemaCommand) {
	p.advance()
	switch {
	case p.is("OR", "REPLACE"):
		p.failAt(p.pos(), "an index or constraint cannot be replaced: drop it first, or write IF NOT EXISTS")
	case p.is("BTREE"):
		p.failAt(p.pos(), "BTREE is an index of Neo4j 4: write CREATE INDEX")
	case !c.IsDrop && p.isOneOf("RANGE", "TEXT", "POINT", "LOOKUP", "FULLTEXT", "VECTOR"):
		c.Kind = strings.ToLower(p.advance().text)
	}
	if c.IsConstraint = c.Kind == "range" && p.accept("CONSTRAINT"); !c.IsConstraint {
		p.expect("INDEX")
	}
	if c.IsDrop && (p.is("ON", ":") || p.is("ON", "(")) {
		p.failAt(p.pos(), "DROP needs a name: SHOW INDEXES and SHOW CONSTRAINTS list the names")
	}
}

// cutSchemaKind removes the filter from the words of a command such as SHOW VECTOR INDEXES, and returns it.
func cutSchemaKind(words []string) (rest []string, kind string) {
	last := len(words) - 1
	if last < 2 || !strings.HasPrefix(words[last], "index") && !strings.HasPrefix(words[last], "constraint") {
		return words, ""
	}
	return []string{words[0], words[last]}, strings.Join(words[1:last], " ")
}

func (p *parser) schemaName() *Expr {
	pos := p.pos()
	if p.isName(0) {
		return NewLiteral(pos, value.OfString(p.advance().text))
	}
	if p.peek().kind != parameter {
		p.expected("a name")
	}
	return &Expr{Op: Parameter, Pos: pos, Name: p.advance().text}
}

// indexed reads what an index covers.
func (p *parser) indexed(c *SchemaCommand) {
	pos := p.pos()
	if c.Kind == "range" && p.accept("ON", ":") {
		p.deprecated(pos, "ON :Label(key) is a form of Neo4j 4: write FOR (n:Label) ON (n.key)")
		c.Labels = []string{p.name("a label")}
		p.expect("(")
		for more := true; more; more = p.accept(",") {
			c.Keys = append(c.Keys, p.name("a key"))
		}
		p.expect(")")
		return
	}
	p.expect("FOR")
	variable := p.schemaPattern(c)
	p.expect("ON")
	switch pos := p.pos(); c.Kind {
	case "lookup":
		p.accept("EACH")
		p.expect(map[bool]string{false: "labels", true: "type"}[c.IsForRelationships])
		p.expect("(")
		p.schemaVariable(variable)
		p.expect(")")
	case "fulltext":
		p.expect("EACH")
		p.expect("[")
		c.Keys = p.schemaKeys(variable)
		p.expect("]")
	default:
		if c.Keys = p.someSchemaKeys(variable); len(c.Keys) > 1 && c.Kind != "range" {
			p.failAt(pos, "a %s index has only one property", c.Kind)
		}
	}
}

func (p *parser) constraint(c *SchemaCommand) {
	pos := p.pos()
	if p.accept("ON") {
		p.deprecated(pos, "ON … ASSERT is a form of Neo4j 4: write FOR … REQUIRE")
	} else {
		p.expect("FOR")
	}
	variable := p.schemaPattern(c)
	if !p.accept("ASSERT") {
		p.expect("REQUIRE")
	}
	if p.accept("EXISTS", "(") {
		c.Kind, c.Keys = "existence", p.schemaKeys(variable)
		p.expect(")")
		return
	}
	c.Keys = p.someSchemaKeys(variable)
	switch {
	case p.accept("IS", "NOT", "NULL"):
		c.Kind = "existence"
		return
	case p.accept("IS", "TYPED"), p.accept("IS", "::"), p.accept("::"):
		c.Kind = "type"
		p.typeUnion()
		return
	}
	p.expect("IS")
	if c.IsForRelationships && p.isOneOf("REL", "RELATIONSHIP") || !c.IsForRelationships && p.is("NODE") {
		p.advance()
	}
	if !p.isOneOf("UNIQUE", "KEY") {
		p.expected("UNIQUE")
	}
	c.Kind = strings.ToLower(p.advance().text)
}

// schemaPattern reads (n:Label) or ()-[r:TYPE]-(), and returns the variable.
func (p *parser) schemaPattern(c *SchemaCommand) (variable string) {
	p.expect("(")
	if c.IsForRelationships = p.accept(")"); c.IsForRelationships {
		p.accept("<")
		p.expect("-")
		p.expect("[")
	}
	variable = p.name("a variable")
	if c.Kind != "lookup" {
		p.expect(":")
		for more := true; more; more = c.Kind == "fulltext" && p.accept("|") {
			c.Labels = append(c.Labels, p.name("a label or type"))
		}
	}
	if c.IsForRelationships {
		p.expect("]")
		p.expect("-")
		p.accept(">")
		p.expect("(")
	}
	p.expect(")")
	return variable
}

// someSchemaKeys reads n.a, or (n.a, n.b).
func (p *parser) someSchemaKeys(variable string) []string {
	if !p.accept("(") {
		return []string{p.schemaKey(variable)}
	}
	keys := p.schemaKeys(variable)
	p.expect(")")
	return keys
}

func (p *parser) schemaKeys(variable string) (keys []string) {
	for more := true; more; more = p.accept(",") {
		keys = append(keys, p.schemaKey(variable))
	}
	return keys
}

func (p *parser) schemaKey(variable string) string {
	p.schemaVariable(variable)
	p.expect(".")
	return p.name("a key")
}

func (p *parser) schemaVariable(variable string) {
	if pos, name := p.pos(), p.name("a variable"); name != variable {
		p.failAt(pos, "the variable `%s` is not defined: the pattern has `%s`", name, variable)
	}
}
