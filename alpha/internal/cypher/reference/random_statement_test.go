package reference

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// sort is the type of a variable in a random statement. Each variable can also be null.
type sort uint8

const (
	aNode sort = iota
	aRelationship
	anInt
	aScalar // any type of property
	nodeList
	relationshipList
	aPath
	aBag // a list of scalars in no particular order
)

type variable struct {
	name string
	sort sort
}

// maxDepth is the deepest nesting of subqueries.
const maxDepth = 2

// generator writes random statements for the graphs of randomGraph. They are valid in Neo4j, do not fail, and have only one correct
// result: a LIMIT follows a total order, and the paths that a selector may choose freely show only their ends and lengths.
type generator struct {
	*draft
	scope []variable
	// fixed is the number of variables at the beginning of scope that belong to an outer query, and remain visible after WITH.
	fixed int
	depth int // of subqueries
	// style is that of the MATCH that contains the current position, or fixedLength.
	style patternStyle
	// isInExpression reports that the current position is inside of EXISTS, COUNT or COLLECT.
	isInExpression bool
}

// draft is the state that all generators of one statement share.
type draft struct {
	*rand.Rand
	names int // the number of variables so far
	// aggregatesInExpression reports that a subquery in an expression has an aggregate. Neo4j 5.26 refuses many of these statements, and
	// in some it returns no row for an aggregate without grouping keys.
	aggregatesInExpression bool
}

// statement returns a statement, and whether its rows have a defined order.
func (d *draft) statement() (text string, isOrdered bool) {
	g := &generator{draft: d}
	if g.chance(8) {
		text, _ = g.union(g.inner)
		return text, false
	}
	text = g.clauses()
	switch n := g.IntN(100); {
	case n < 4:
		return text + "\nWITH * " + g.oneOf("LIMIT 3", "SKIP 2", "SKIP 1 LIMIT $two", "LIMIT 0") + " RETURN count(*) AS rows", true
	case n < 12:
		return text + "\n" + g.collectInOrder(), true
	}
	last, isOrdered := g.projection("RETURN")
	return text + "\n" + last, isOrdered
}

// collectInOrder returns the last clauses of a statement whose result shows that the order of rows remains after ORDER BY.
func (g *generator) collectInOrder() string {
	with, isOrdered := g.projection("WITH")
	for !isOrdered {
		var next string
		next, isOrdered = g.projection("WITH")
		with += " " + next
	}
	item := g.scalar(1)
	return with + g.where(20) + g.oneOf("", " UNWIND [1, 2] AS twice") + " RETURN collect(" + g.oneOf("", "DISTINCT ") + item + ") AS list"
}

func (g *generator) chance(percent int) bool { return g.IntN(100) < percent }

func (g *generator) oneOf(list ...string) string { return pick(g.Rand, list...) }

// either calls one of the functions.
func (g *generator) either(list ...func() string) string { return pick(g.Rand, list...)() }

// maybe returns the result of text in so many percent of its calls, and otherwise "".
func (g *generator) maybe(percent int, text func() string) string {
	if g.chance(percent) {
		return text()
	}
	return ""
}

func (g *generator) fresh(s sort) variable {
	g.names++
	return variable{fmt.Sprint([...]string{"n", "r", "i", "x", "ns", "rs", "p", bagPrefix}[s], g.names), s}
}

func (g *generator) define(s sort) string {
	g.scope = append(g.scope, g.fresh(s))
	return g.scope[len(g.scope)-1].name
}

// find returns a variable of one of the sorts, or "".
func (g *generator) find(sorts ...sort) string {
	found := slices.DeleteFunc(slices.Clone(g.scope), func(v variable) bool { return !slices.Contains(sorts, v.sort) })
	if len(found) == 0 {
		return ""
	}
	return pick(g.Rand, found...).name
}

// inner returns a generator for a part of the statement that sees the current variables.
func (g *generator) inner() *generator {
	in := *g
	in.scope, in.fixed, in.depth = slices.Clone(g.scope), len(g.scope), g.depth+1
	return &in
}

func (g *generator) where(percent int) string {
	return g.maybe(percent, func() string { return " WHERE " + g.condition(2) })
}

func (g *generator) clauses() string {
	list := []string{g.either(g.match, g.match, g.match, g.match, g.match, func() string { return g.unwind() + "\n" + g.match() })}
	for range max(0, g.IntN(5)-1-2*g.depth) + g.IntN(4)/3 {
		switch n := g.IntN(10); {
		case n < 2:
			list = append(list, g.match())
		case n < 4:
			list = append(list, "OPTIONAL "+g.match())
		case n < 5:
			list = append(list, g.unwind())
		case n < 7 && g.depth < maxDepth:
			list = append(list, g.subquery())
		default:
			with, _ := g.projection("WITH")
			list = append(list, with+g.where(30))
		}
	}
	return strings.Join(list, "\n")
}

func (g *generator) unwind() string {
	list, s := g.list()
	return "UNWIND " + list + " AS " + g.define(s)
}

func (g *generator) subquery() string {
	imports := slices.DeleteFunc(slices.Clone(g.scope), func(variable) bool { return g.chance(25) })
	var names []string
	for _, v := range imports {
		names = append(names, v.name)
	}
	head, first, hasScope := "CALL ("+strings.Join(names, ", ")+") { ", "", g.chance(70)
	if !hasScope {
		head, first = "CALL { ", strings.TrimPrefix("WITH "+strings.Join(names, ", ")+" ", "WITH  ")
	}
	part := func() *generator {
		in := g.inner()
		in.scope, in.fixed = slices.Clone(imports), 0
		if hasScope {
			in.fixed = len(imports)
		}
		return in
	}
	var body string
	var columns []variable
	if g.chance(20) {
		body, columns = g.union(part)
		body = strings.ReplaceAll(body, partMark, first)
	} else {
		in := part()
		body = first + in.clauses()
		last, _ := in.projection("RETURN")
		body, columns = body+" "+last, in.scope[in.fixed:]
	}
	g.scope = append(g.scope, columns...)
	return g.oneOf("", "", "", "OPTIONAL ") + head + body + " }"
}

// partMark precedes each part of a union. It is a comment, unless a subquery replaces it by its imports.
const partMark = "/**/"

func (g *generator) union(part func() *generator) (text string, columns []variable) {
	columns = []variable{g.fresh(aScalar), g.fresh(aNode)}
	var parts []string
	for range 2 {
		in := part()
		clauses := in.clauses()
		if in.find(aNode) == "" {
			clauses += " MATCH (" + in.define(aNode) + ")"
		}
		parts = append(parts, fmt.Sprintf("%s%s RETURN %s AS %s, %s AS %s",
			partMark, clauses, in.scalar(1), columns[0].name, in.find(aNode), columns[1].name))
	}
	return strings.Join(parts, g.oneOf("\nUNION\n", "\nUNION ALL\n")), columns
}

// projection returns WITH or RETURN without WHERE, and whether it orders its rows.
func (g *generator) projection(keyword string) (text string, isOrdered bool) {
	var items, keys []string
	var columns []variable
	add := func(expr string, s sort) {
		columns = append(columns, g.fresh(s))
		items = append(items, expr+" AS "+columns[len(columns)-1].name)
	}
	aggregates, isDistinct := g.chance(35), g.chance(25)
	for range g.IntN(3) + 1 {
		v := variable{g.scalar(2), aScalar}
		if len(g.scope) > 0 && g.chance(55) {
			v = pick(g.Rand, g.scope...)
		}
		switch {
		case aggregates && g.chance(50):
		case v.sort == aBag:
			add("size("+v.name+")", anInt)
		case keyword == "WITH" && slices.Contains(g.scope[g.fixed:], v) && !slices.Contains(columns, v):
			items, columns = append(items, v.name), append(columns, v)
		default:
			add(v.name, v.sort)
		}
	}
	for more := aggregates; more; more = g.chance(30) {
		add(g.aggregate(!isDistinct))
	}
	if keyword == "RETURN" && g.depth == 0 && !aggregates && !isDistinct && g.chance(25) {
		add(g.output(), aBag)
	}
	isOrdered = g.chance(35)
	if isOrdered && !aggregates && !isDistinct && g.chance(50) {
		keys = append(keys, g.property(aNode, "ifsd"))
	}
	for _, i := range g.Perm(len(columns)) {
		keys = append(keys, sortKeys(columns[i])...)
	}
	isOrdered = isOrdered && !slices.ContainsFunc(columns, func(v variable) bool { return v.sort == aBag && !aggregates })
	g.scope = append(g.scope[:g.fixed:g.fixed], columns...)
	text = keyword + map[bool]string{true: " DISTINCT ", false: " "}[isDistinct] + strings.Join(items, ", ")
	if !isOrdered || len(keys) == 0 {
		return text, false
	}
	for i := range keys {
		keys[i] += g.oneOf("", " DESC")
	}
	return text + " ORDER BY " + strings.Join(keys, ", ") + g.oneOf("", "", "", " SKIP 1", " SKIP $two") +
		g.oneOf("", " LIMIT 1", " LIMIT $two", " LIMIT 3", " LIMIT 5"), true
}

// sortKeys returns expressions that differ for all different values of a variable. The order of nodes themselves depends on the database.
func sortKeys(v variable) []string {
	switch v.sort {
	case aNode, aRelationship:
		return []string{v.name + ".id"}
	case nodeList, relationshipList:
		return []string{"[e IN " + v.name + " | e.id]"}
	case aPath:
		return []string{"[e IN nodes(" + v.name + ") | e.id]", "[e IN relationships(" + v.name + ") | e.id]"}
	case aBag:
		return nil
	}
	return []string{v.name}
}

func (g *generator) aggregate(allowsBags bool) (string, sort) {
	g.aggregatesInExpression = g.aggregatesInExpression || g.isInExpression
	distinct, v := g.oneOf("", "", "DISTINCT "), g.find(aNode, aRelationship, aPath, anInt)
	switch n := g.IntN(12); {
	case n < 3 || v == "":
		return g.oneOf("count(*)", "count(*)", "count(*) + 1"), anInt
	case n < 6:
		return "count(" + distinct + v + ")", anInt
	case n < 7:
		return "count(" + distinct + g.scalar(1) + ")", anInt
	case n < 8:
		return "sum(" + distinct + g.integer(1) + ")", anInt
	case n < 10:
		return g.oneOf("min(", "max(") + g.scalar(1) + ")", aScalar
	case n < 11 && allowsBags:
		return "collect(" + distinct + g.scalar(1) + ")", aBag
	}
	return "size(collect(" + distinct + v + "))", anInt
}
