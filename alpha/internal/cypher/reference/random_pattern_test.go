package reference

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// patternStyle contains the forms of variable length that a pattern may use. Neo4j does not allow both in one clause.
type patternStyle uint8

const (
	fixedLength patternStyle = iota
	withStars
	withQuantifiers
)

func (g *generator) match() string {
	outer, style := g.style, fixedLength
	defer func() { g.style = outer }()
	if g.chance(60) {
		g.style = cmp.Or(outer, pick(g.Rand, withStars, withQuantifiers))
		style = g.style
	}
	switch {
	case style == withQuantifiers && g.chance(40):
		return g.matchWithSelector()
	case style == withStars && g.chance(25):
		return g.matchShortestPath()
	}
	before := g.inner()
	var paths []string
	for more := true; more; more = len(paths) < 3 && g.chance(20) {
		path := g.chain(before, style, pick(g.Rand, 0, 1, 1, 1, 1, 2, 2, 3))
		if g.chance(20) {
			path = g.define(aPath) + " = " + path
		}
		paths = append(paths, path)
	}
	if g.find(aPath, relationshipList) != "" && g.chance(40) {
		return "MATCH " + strings.Join(paths, ", ") + " WHERE " + g.pathCondition()
	}
	return "MATCH " + strings.Join(paths, ", ") + g.where(45)
}

// pathCondition returns a condition on a whole path or list of relationships, of which the scope must have one.
func (g *generator) pathCondition() string {
	list, s := g.find(aPath, relationshipList), aRelationship
	if slices.Contains(g.scope, variable{list, aPath}) {
		if g.chance(30) {
			return "length(" + list + ")" + g.oneOf(" < ", " <= ", " <= ", " > ", " = ") + g.oneOf("0", "1", "2", "2", "3")
		}
		s = pick(g.Rand, aNode, aRelationship)
		list = map[sort]string{aNode: "nodes(", aRelationship: "relationships("}[s] + list + ")"
	}
	e := g.fresh(s).name
	test := fmt.Sprintf(g.oneOf("%s.i >= 1", "%s.id <> 2", "%s.id > 0", "%s.s IS NULL", "%s.i = "+g.integer(0), "%s.id < "+g.integer(0)), e)
	return fmt.Sprintf("%s(%s IN %s WHERE %s)", g.oneOf("all", "all", "none", "none", "any"), e, list, test) +
		g.maybe(25, func() string { return " AND " + g.either(g.pathCondition, func() string { return g.condition(0) }) })
}

// chain returns a path with so many links. before has the variables of the earlier clauses.
func (g *generator) chain(before *generator, style patternStyle, links int) string {
	text := g.node(before, 55)
	for range links {
		switch {
		case style == withStars && g.chance(70):
			name := g.maybe(15, func() string { return before.find(relationshipList) })
			if name != "" {
				before.scope = nil // a clause must not use it twice
			} else if g.chance(35) {
				name = g.define(relationshipList)
			}
			text += g.arrow(name + g.oneOf("", ":R", ":R", ":R|S") + g.oneOf("*", "*0..", "*2", "*..2", "*0..1", "*1..3", "*2..3", "*2..", "*0") +
				g.oneOf("", "", "", "", " {i: 1}"))
		case style == withQuantifiers && g.chance(70):
			text += g.group(before)
		default:
			text += g.relationship(before, aRelationship)
		}
		text += g.node(before, 22)
	}
	return text
}

// node returns the pattern for a node, which uses an existing variable in so many percent of the calls.
func (g *generator) node(before *generator, reusePercent int) string {
	name := g.maybe(reusePercent, func() string { return g.find(aNode) })
	if name == "" && g.chance(80) {
		name = g.define(aNode)
	}
	labels := g.maybe(28, g.labels)
	if labels != "" && g.chance(6) {
		labels = g.oneOf(":$('A')", ":$all(['A', 'B'])", ":$any(['A', 'C'])")
	}
	return "(" + name + labels + g.filter(before, variable{name, aNode}) + ")"
}

func (g *generator) labels() string {
	return g.oneOf(":A", ":A", ":A", ":A", ":B", ":B", ":C", ":A&B", ":A|C", ":B|C", ":!A", ":%", ":!%", ":(A|B)&!C", ":A|Missing")
}

// filter returns properties or a condition for the inside of a node or relationship, or "".
func (g *generator) filter(before *generator, v variable) string {
	switch n := g.IntN(100); {
	case n < 6:
		return " {" + g.oneOf("i", "id") + ": " + before.integer(0) + "}"
	case n < 8:
		return " {s: " + g.oneOf(storedStrings...) + "}"
	case n < 14 && v.name != "":
		in := before.inner()
		in.scope = append(in.scope, v, v, v)
		return " WHERE " + in.condition(0)
	}
	return ""
}

func (g *generator) arrow(inside string) string {
	return fmt.Sprintf(g.oneOf("-[%s]->", "-[%s]->", "<-[%s]-", "-[%s]-"), inside)
}

func (g *generator) types() string {
	return g.oneOf("", "", "", "", ":R", ":R", ":R", ":S", ":R|S", ":S|T", ":!R", ":R|Missing")
}

// relationship returns the pattern for a relationship. s is the sort of its variable outside of the pattern.
func (g *generator) relationship(before *generator, s sort) string {
	name := ""
	if old := before.find(aRelationship); old != "" && s == aRelationship && g.chance(12) {
		name, before.scope = old, nil // a clause must not use it twice
	} else if g.chance(40) {
		name = g.define(s)
	}
	return g.arrow(name + g.types() + g.filter(before, variable{name, aRelationship}))
}

func (g *generator) group(before *generator) string {
	quantifier := g.oneOf("+", "*", "{1,2}", "{2}", "{0,2}", "{,1}", "{2,}", "{1,3}")
	if g.chance(45) {
		return g.relationship(before, relationshipList) + quantifier
	}
	in := before.inner()
	if name := g.find(aNode); name != "" && g.chance(35) { // it may belong to the same clause
		in.scope = append(in.scope, variable{name, aNode})
	}
	first, name := len(in.scope), ""
	node := func() string {
		if name == "" || g.chance(90) {
			name = g.maybe(50, func() string { return in.define(aNode) })
		}
		return "(" + name + g.maybe(20, g.labels) + g.filter(before, variable{name, aNode}) + ")"
	}
	text := node()
	for range pick(g.Rand, 1, 1, 1, 2) {
		text += g.arrow(g.maybe(50, func() string { return in.define(aRelationship) })+g.types()) + node()
	}
	for _, v := range in.scope[first:] {
		g.scope = append(g.scope, variable{v.name, map[sort]sort{aNode: nodeList, aRelationship: relationshipList}[v.sort]})
	}
	return " (" + text + in.maybe(30, func() string { return " WHERE " + in.condition(0) }) + ")" + quantifier + " "
}

// ends returns two different variables for the ends of a path, of which some may be new.
func (g *generator) ends() (start, end string) {
	start, end = g.maybe(60, func() string { return g.find(aNode) }), g.maybe(35, func() string { return g.find(aNode) })
	if start == "" {
		start = g.define(aNode)
	}
	if end == "" || end == start {
		end = g.define(aNode)
	}
	return start, end
}

// showPath defines the variable p if all its values are determined. Otherwise, it may return a clause that defines only its length.
func (g *generator) showPath(p variable, isDetermined bool) string {
	if isDetermined {
		g.scope = append(g.scope, p)
		return ""
	}
	return g.maybe(70, func() string { return " UNWIND [length(" + p.name + ")] AS " + g.define(anInt) })
}

func (g *generator) matchWithSelector() string {
	before := g.inner()
	start, end := g.ends()
	if g.chance(10) {
		g.scope = slices.DeleteFunc(g.scope, func(v variable) bool { return v.name == end && !slices.Contains(before.scope, v) })
		end = start
	}
	in, p := g.inner(), g.fresh(aPath)
	middle := in.group(before)
	if g.chance(35) {
		name := g.either(func() string { return "" }, func() string { return before.find(aNode) }, func() string { return in.define(aNode) })
		middle += "(" + name + g.maybe(40, g.labels) + ")" +
			g.either(func() string { return in.group(before) }, func() string { return in.arrow(in.types()) })
	}
	path := "(" + start + g.maybe(20, g.labels) + ")" + middle + "(" + end + g.maybe(20, g.labels) + ")"
	selector := g.oneOf("ALL SHORTEST", "ALL SHORTEST", "SHORTEST 2 GROUPS", "ALL", "ANY SHORTEST", "SHORTEST 1", "SHORTEST 3", "ANY", "ANY 2")
	text := "MATCH " + p.name + " = " + selector + " " + path
	switch n := g.IntN(10); {
	case n < 2:
		text = "MATCH " + p.name + " = " + selector + " (" + path + " WHERE " + in.condition(0) + ")"
	case n < 4:
		whole := in.inner()
		whole.scope = append(whole.scope, p)
		text = "MATCH " + selector + " (" + p.name + " = " + path + " WHERE " + whole.pathCondition() + ")"
	}
	switch {
	case selector == "ANY" || selector == "ANY 2":
		return text + g.where(25)
	case strings.HasPrefix(selector, "ALL") || strings.HasSuffix(selector, "GROUPS"):
		g.scope = append(in.scope, p)
		return text + g.where(25)
	}
	return text + g.where(25) + g.showPath(p, false)
}

func (g *generator) matchShortestPath() string {
	start, end := g.ends()
	p, function := g.fresh(aPath), g.oneOf("shortestPath", "allShortestPaths")
	length, differs := g.oneOf("*", "*", "*..3", "*1..2", "*0..", "*0..2", ""), ""
	if !strings.HasPrefix(length, "*0") {
		differs = " WHERE " + start + " <> " + end // otherwise Neo4j fails
	}
	whole := g.inner()
	whole.scope = append(whole.scope, p)
	condition := g.maybe(55, func() string { return " WHERE " + whole.pathCondition() })
	text := fmt.Sprintf("MATCH (%s%s), (%s) WITH *%s MATCH %s = %s((%[1]s)%[7]s(%[3]s))%[8]s", start, g.maybe(25, g.labels), end, differs,
		p.name, function, g.arrow(g.oneOf("", "", ":R", ":R|S")+length), condition)
	return text + g.showPath(p, function == "allShortestPaths")
}

// barePattern returns a pattern that defines no variables, as a condition needs it.
func (g *generator) barePattern(from string) string {
	to := cmp.Or(g.maybe(35, func() string { return g.find(aNode) }), g.maybe(40, g.labels))
	return "(" + from + ")" + g.arrow(g.oneOf("", "", ":R", ":S", ":R|T")+g.star()+g.oneOf("", "", "", " {i: 1}")) + "(" + to + ")"
}

// star returns a length for a pattern in an expression, or "".
func (g *generator) star() string {
	if g.style == withQuantifiers {
		return ""
	}
	return g.oneOf("", "", "", "", "*", "*0..2", "*2")
}
