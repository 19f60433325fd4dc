package check

import (
	"slices"

	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
)

// maxPatternNodes is the maximum number of nodes in one MATCH. The time to plan it grows with the cube of this number.
const maxPatternNodes = 100

// match checks a pattern in stages, because the conditions of its elements may use the variables of later ones.
func (c *checker) match(m *syntax.Match) {
	var relationships []string
	var lists []*syntax.Item
	elements := 0
	for _, path := range m.Paths {
		eachVariable(path, func(*syntax.Expr) { elements++ })
	}
	if elements > 2*maxPatternNodes {
		c.failAt(m.Position(), "the pattern exceeds the limit of %d nodes: divide it into several MATCH clauses", maxPatternNodes)
		return
	}
	first := len(c.Slots)
	for _, path := range m.Paths {
		c.selector(path, len(m.Paths))
		m.Defines = append(m.Defines, c.elements(path, &relationships)...)
	}
	for _, path := range m.Paths {
		for _, link := range path.Links {
			if link.Group != nil {
				c.group(link.Group, first)
				lists = append(lists, link.Group.Lists...)
			}
		}
	}
	for _, list := range lists {
		if list.Variable.Slot == 0 {
			c.define(list.Variable, listOf(c.Slots[list.Expr.Slot].typ.kinds))
			m.Defines = append(m.Defines, list.Variable.Slot)
		}
	}
	for _, path := range m.Paths {
		if path.Variable != nil {
			c.define(path.Variable, typeOf(value.Paths))
			m.Defines = append(m.Defines, path.Variable.Slot)
		}
	}
	for _, path := range m.Paths {
		c.conditions(path)
	}
	c.expect(m.Where, value.Bools)
}

// eachVariable calls visit for the variables of the nodes and relationships in a path, also inside of groups.
func eachVariable(path *syntax.Path, visit func(*syntax.Expr)) {
	for _, node := range path.Nodes {
		visit(node.Variable)
	}
	for _, link := range path.Links {
		if link.Group != nil {
			eachVariable(link.Group.Path, visit)
		} else {
			visit(link.Variable)
		}
	}
}

func (c *checker) selector(path *syntax.Path, paths int) {
	switch s := path.Selector; {
	case s == nil:
	case !s.IsFunction && paths > 1:
		c.failAt(path.Pos, "a path with a selector must be the only one in its MATCH: move the others to a further MATCH")
	case s.IsFunction && len(path.Links) != 1:
		c.failAt(path.Pos, "shortestPath takes a pattern with one relationship, such as (a)-[*]-(b): for others, write SHORTEST 1")
	case s.IsFunction && path.Links[0].Group != nil && path.Links[0].Group.Min > 1:
		c.failAt(path.Pos, "the lower bound in shortestPath must be 0 or 1: for others, write SHORTEST 1")
	}
}

// elements binds the variables of the nodes and relationships outside of groups, and returns the new slots. relationships contains the
// names of the relationships so far.
func (c *checker) elements(path *syntax.Path, relationships *[]string) (defined []int) {
	bind := func(v *syntax.Expr, kind value.Kind) {
		if v.Name == "" || c.scope.find(v.Name) == 0 {
			c.define(v, typeOf(kind.Set()))
			defined = append(defined, v.Slot)
		} else if t := c.use(v); !t.kinds.Has(kind) {
			c.failAt(v.Pos, "type mismatch: the pattern needs a %s, but %s is already a %s", kind, v, t.kinds)
		}
	}
	for i, node := range path.Nodes {
		bind(node.Variable, value.Node)
		if i == len(path.Links) || path.Links[i].Group != nil {
			continue
		}
		v := path.Links[i].Variable
		if v.Name != "" && slices.Contains(*relationships, v.Name) {
			c.failAt(v.Pos, "the relationship %s occurs twice, but a MATCH uses none twice: choose another name", v)
		}
		*relationships = append(*relationships, v.Name)
		bind(v, value.Relationship)
	}
	return defined
}

// group checks the inside of a group, and sets its lists. first is the first slot that the MATCH defines.
func (c *checker) group(g *syntax.Group, first int) {
	path := g.Path
	switch {
	case len(path.Links) == 0:
		c.failAt(path.Pos, "a quantified path needs a relationship")
	case slices.ContainsFunc(path.Links, func(l *syntax.Link) bool { return l.Group != nil }):
		c.failAt(path.Pos, "a quantified path cannot contain another part of variable length")
	case path.Variable != nil || path.Selector != nil:
		c.failAt(path.Pos, "a quantified path cannot have a name or a selector: put them before the whole path")
	}
	if c.err != nil {
		return
	}
	outer := c.scope
	c.scope = &scope{}
	g.Defines = c.elements(path, new([]string))
	for _, name := range c.scope.names {
		list := &syntax.Expr{Op: syntax.Variable, Pos: path.Pos, Name: name}
		g.Lists = append(g.Lists, &syntax.Item{Expr: c.Variable(c.scope.find(name)), Variable: list})
	}
	c.scope.outer = outer
	c.conditions(path)
	c.scope = outer
	if !g.IsLegacy || len(g.Lists) == 0 {
		return
	}
	if list := g.Lists[0].Variable; outer.find(list.Name) != 0 && outer.find(list.Name) < first {
		c.expect(list, value.Lists)
	}
}

// conditions checks the expressions in a path, except inside of its groups.
func (c *checker) conditions(path *syntax.Path) {
	check := func(e *syntax.Element) {
		c.labels(e.Labels)
		c.noteLabels(e)
		c.expect(e.Where, value.Bools)
		if e.Properties == nil {
			return
		}
		if e.Properties.Op == syntax.Parameter {
			c.failAt(e.Properties.Pos, "a parameter cannot be all properties of a pattern: write {name: %s.name}", e.Properties)
		}
		c.expr(e.Properties)
		c.Slots[e.Variable.Slot].Uses++
		c.Slots[e.Variable.Slot].HasPropertyReads = true
	}
	for _, node := range path.Nodes {
		check(&node.Element)
	}
	for _, link := range path.Links {
		check(&link.Element)
	}
	c.expect(path.Where, value.Bools)
}
