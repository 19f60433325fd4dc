package dql

import (
	"slices"
	"strings"
)

const (
	maxShapeBytes = 2 << 10
	maxShapeDepth = 1 << 10
)

// Shape returns a query without its values, comments and layout, so that queries that differ only in these have the same shape. A value
// or a list of values becomes ?. A shape of more than 2 KiB is cut. The shape of a text that is no query may be empty.
func Shape(text string) string {
	toks, err := lex(nil, text, maxShapeDepth)
	if err != nil {
		return ""
	}
	out, last := make([]byte, 0, min(len(text), maxShapeBytes)+16), ""
	open := []shapeGroup{{}}
	for i := 0; toks[i].kind != tEOF; i++ {
		if len(out) > maxShapeBytes {
			break
		}
		word := toks[i].quoted()
		if isShapeValue(toks, i, open[len(open)-1]) {
			word = "?"
		}
		open = nextGroups(open, toks, i)
		switch {
		case word == "?" && last == "," && strings.HasSuffix(string(out[max(0, len(out)-2):]), "?,"):
			out = out[:len(out)-1]
		case last == "" || len(last) == 1 && strings.Contains("([@~", last) || len(word) == 1 && strings.Contains("()],:!", word):
			out = append(out, word...)
		case word == "@" && last != ")":
			out = append(out, word...)
		default:
			out = append(append(out, ' '), word...)
		}
		last = word
	}
	if len(out) > maxShapeBytes {
		return strings.ToValidUTF8(string(out[:maxShapeBytes]), "") + "…"
	}
	return string(out)
}

// shapeGroup describes an open parenthesis or bracket.
type shapeGroup struct {
	hasOnlyNames bool // its unquoted words name predicates or variables
	isMath       bool
	inValues     bool // its further words are values, as after the predicate of a function
}

// isShapeValue reports whether token i is a value. Values need no quotes, as in eq(name, Alice).
func isShapeValue(toks []token, i int, g shapeGroup) bool {
	t := &toks[i]
	if t.kind != tName && t.kind != tIRI {
		return t.kind == tString || t.kind == tNumber || t.kind == tRegexp
	}
	return t.kind == tIRI && isDigit(t.text[0]) || i > 0 && toks[i-1].kind == tPunct && toks[i-1].text == "=" ||
		g.inValues && !toks[i+1].is("(")
}

// nextGroups returns the groups that are open after token i. The first element stands for the text outside of all groups.
func nextGroups(open []shapeGroup, toks []token, i int) []shapeGroup {
	switch t, g := &toks[i], &open[len(open)-1]; {
	case t.is("["):
		return append(open, shapeGroup{inValues: true})
	case t.is("("):
		name := strings.ToLower(toks[max(i-1, 0)].text)
		hasKeys := i+2 < len(toks) && toks[i+2].is(":") && (toks[i+1].kind == tVar || isArgumentKey(toks[i+1].text))
		isMath := g.isMath || name == "math"
		takesNames := slices.Contains([]string{"uid", "facets", "groupby", "expand", "cascade"}, name)
		return append(open, shapeGroup{hasOnlyNames: hasKeys || isMath || takesNames, isMath: isMath})
	case (t.is(")") || t.is("]")) && len(open) > 1:
		return open[:len(open)-1]
	case t.is(",") && len(open) > 1 && !g.hasOnlyNames:
		g.inValues = true
	}
	return open
}

// isArgumentKey reports whether a word can begin the arguments of a block or an edge.
func isArgumentKey(word string) bool {
	return slices.Contains([]string{"func", "first", "offset", "after", "orderasc", "orderdesc", "from", "to", "depth", "loop"}, word)
}
