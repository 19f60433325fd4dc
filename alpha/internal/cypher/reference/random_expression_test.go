package reference

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"dragg/alpha/internal/cypher/value"
)

// randomParameters contains the parameters that random statements use.
var randomParameters = value.OfMap([]string{"two", "text", "list", "nothing"},
	[]value.Value{value.OfInt(2), value.OfString("a"), value.OfList([]value.Value{value.OfInt(0), value.OfInt(1), value.OfInt(1)}), {}})

// property returns a property of a variable, or a parameter that is null if there is no variable of the sort. Each key is one letter.
func (g *generator) property(s sort, keys string) string {
	if name := g.find(s); name != "" {
		return name + "." + g.oneOf(strings.Split(keys, "")...)
	}
	return "$nothing"
}

// Each function below takes the number of further levels that its expression may have.

func (g *generator) integer(levels int) string {
	switch n := g.IntN(12 + 6*min(levels, 1)); {
	case n < 5 && g.find(aNode, aRelationship) != "":
		return g.find(aNode, aRelationship) + g.oneOf(".i", ".i", ".id")
	case n < 8 && g.find(anInt) != "":
		return g.find(anInt)
	case n < 9 && g.find(aPath) != "":
		return "length(" + g.find(aPath) + ")"
	case n < 10 && g.find(nodeList, relationshipList, aBag) != "":
		return "size(" + g.find(nodeList, relationshipList, aBag) + ")"
	case n < 12:
		return g.oneOf("0", "1", "1", "$two", "3")
	case n < 14 || g.depth >= maxDepth:
		return "(" + g.integer(levels-1) + g.oneOf(" + ", " - ", " * ") + g.integer(0) + ")"
	case n < 16:
		return "COUNT { " + g.inner().query() + " }"
	case n < 17:
		list, s := g.list()
		in := g.inner()
		return fmt.Sprintf("reduce(%s = 0, %s IN %s | %[1]s + %[4]s)", g.fresh(anInt).name, in.define(s), list, in.integer(levels-1))
	}
	list, s := g.list()
	in := g.inner()
	return fmt.Sprintf("size([%s IN %s WHERE %s])", in.define(s), list, in.condition(levels-1))
}

func (g *generator) scalar(levels int) string {
	switch n := g.IntN(12 + 3*min(levels, 1)); {
	case n < 5 && g.find(aNode) != "":
		return g.property(aNode, "iifssbdz")
	case n < 7 && g.find(aRelationship) != "":
		return g.oneOf(g.property(aRelationship, "isww"), g.property(aRelationship, "w"), "type("+g.find(aRelationship)+")",
			g.oneOf("startNode(", "endNode(")+g.find(aRelationship)+").i")
	case n < 9 && g.find(aScalar) != "":
		return g.find(aScalar)
	case n < 12:
		return g.integer(levels)
	case n < 13:
		return "coalesce(" + g.property(aNode, "ifsb") + ", " + g.scalar(levels-1) + ")"
	case n < 14:
		return "CASE WHEN " + g.condition(levels-1) + " THEN " + g.scalar(levels-1) + g.oneOf("", " ELSE "+g.scalar(0)) + " END"
	}
	return "(" + g.condition(levels-1) + ")"
}

// list returns a list and the sort of its elements. Their order may be undefined.
func (g *generator) list() (string, sort) {
	switch n := g.IntN(10); {
	case n < 3 && g.find(nodeList) != "":
		return g.find(nodeList), aNode
	case n < 4 && g.find(relationshipList) != "":
		return g.find(relationshipList), aRelationship
	case n < 5 && g.find(aPath) != "":
		return "nodes(" + g.find(aPath) + ")", aNode
	case n < 6 && g.find(aPath) != "":
		return "relationships(" + g.find(aPath) + ")", aRelationship
	case n < 7 && g.find(aBag) != "":
		return g.find(aBag), aScalar
	case n < 3 && g.find(aNode) != "":
		return g.property(aNode, "l"), anInt
	case n < 7 && g.find(aNode) != "" && g.depth < maxDepth:
		in := g.inner()
		far := in.define(aNode)
		return fmt.Sprintf("[(%s)%s(%s)%s | %[3]s]", g.find(aNode), g.arrow(g.oneOf("", ":R", ":S")+g.star()), far, in.where(30)), aNode
	case n < 9:
		return g.oneOf("$list", "range(0, 2)", "[1, null, 3]", "[]", "[2]"), anInt
	}
	return "[1, 'a', 1.5, null, true]", aScalar
}

func (g *generator) condition(levels int) string {
	node := g.find(aNode)
	switch n := g.IntN(14 + 8*min(levels, 1)); {
	case n < 5 && g.find(aNode, aRelationship) != "":
		return g.search()
	case n < 6 && node != "":
		return "(" + node + g.labels() + ")"
	case n < 8 && node != "" && g.find(aNode) != node:
		return fmt.Sprintf(g.oneOf("%s = %s", "%s <> %s", "%s <> %s", "id(%s) = id(%s)", "elementId(%s) IN [elementId(%s), 'none']",
			"%s.i = %s.i", "%s.i = %s.id", "%s.s < %s.s", "%s IN [%s]"), node, g.find(aNode))
	case n < 9:
		return cmp.Or(g.maybe(50, func() string { return g.find(aNode, aRelationship) }), g.scalar(0)) + g.oneOf(" IS NULL", " IS NOT NULL")
	case n < 11 && node != "":
		return g.oneOf("exists(", "NOT exists(") + g.barePattern(node) + ")"
	case n < 14:
		return g.scalar(0) + g.comparison() + g.scalar(0)
	case n < 18:
		return "(" + g.condition(levels-1) + g.oneOf(" AND ", " AND ", " OR ", " OR ", " XOR ") + g.condition(levels-1) + ")"
	case n < 19:
		return "NOT (" + g.condition(levels-1) + ")"
	case n < 20 && g.depth < maxDepth:
		return g.oneOf("", "NOT ") + "EXISTS { " + g.inner().query() + " }"
	case n < 21:
		return g.integer(levels) + g.comparison() + g.integer(0)
	}
	list, s := g.list()
	in := g.inner()
	return fmt.Sprintf("%s(%s IN %s WHERE %s)", g.oneOf("all", "any", "none"), in.define(s), list, in.condition(levels-1))
}

func (g *generator) comparison() string {
	return g.oneOf(" = ", " = ", " <> ", " < ", " <= ", " > ", " >= ")
}

// search returns a condition that an index could serve.
func (g *generator) search() string {
	name := g.find(aNode, aRelationship)
	numbers := slices.Concat(storedInts, storedFloats, []string{"1.0", "1000", "0.0", "$two"})
	anything := slices.Concat(numbers, storedStrings, storedBools, storedTimes[:1], []string{"null", "$nothing", "[1]"})
	switch key := g.oneOf("i", "f", "id"); g.IntN(12) {
	case 0, 1, 2:
		return name + "." + key + g.comparison() + g.oneOf(numbers...)
	case 3:
		return g.oneOf(numbers...) + g.oneOf(" < ", " <= ") + name + "." + key + g.oneOf(" < ", " <= ") + g.oneOf(numbers...)
	case 4:
		return name + "." + key + " IN " + g.oneOf("$list", "[1, 1.5, null]", "[0.0, 'a', 2]", "[]", "["+g.integer(0)+", 3]")
	case 5:
		return name + ".s" + g.comparison() + g.oneOf(storedStrings...)
	case 6:
		return name + ".s" + g.oneOf(" STARTS WITH ", " STARTS WITH ", " ENDS WITH ", " CONTAINS ") + g.oneOf("$text", "''", "'ab'", "'abc'", "'b'")
	case 7:
		return name + ".d" + g.comparison() + g.oneOf(storedTimes...)
	case 8:
		return g.oneOf(name+".b", "NOT "+name+".b", name+".b = true", name+".b > false")
	case 9:
		return g.oneOf(g.integer(0)+" IN "+name+".l", name+".l = "+g.oneOf(storedLists...))
	}
	return name + "." + g.oneOf("i", "f", "s", "b", "l", "d", "w", "z") + g.comparison() + g.oneOf(anything...)
}

// query returns the inside of EXISTS or COUNT.
func (g *generator) query() string {
	g.isInExpression = true
	if node := g.find(aNode); node != "" && g.chance(50) {
		return g.barePattern(node)
	}
	text := g.clauses()
	last, _ := g.projection("RETURN")
	return text + " " + last
}

// output returns an expression for a column of the result, whose lists have no particular order.
func (g *generator) output() string {
	node, in := g.find(aNode), g.inner()
	switch n := g.IntN(6); {
	case n < 2 && node != "":
		return fmt.Sprintf(g.oneOf("labels(%s)", "keys(%s)", "properties(%s)", "%s {.i, .z, one: 1}", "%s {.*, s: null}"), node)
	case n < 4:
		in.isInExpression = true
		return "COLLECT { " + in.clauses() + " RETURN " + in.scalar(1) + " }"
	}
	list, s := g.list()
	return fmt.Sprintf("[%s IN %s%s | %s]", in.define(s), list, in.where(40), in.scalar(1))
}
