package reference

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
)

// cellReader reads a value in the notation of the TCK's tables, such as <(:A {n: 1})-[:T]->()>. It does not use the parser of Cypher,
// because the TCK also tests its literals.
type cellReader struct {
	tokens []string
	nodes  graph.UID // the number of nodes so far
	failed bool
}

var (
	cellToken   = regexp.MustCompile("(?s)'(?:[^'\\\\]|\\\\.)*'|`[^`]*`|-?[\\pL\\d_.]+(?:[-+]\\d+)?|\\S")
	cellEscapes = strings.NewReplacer(`\\`, `\`, `\'`, `'`)
)

func readCell(text string) (value.Value, error) {
	r := cellReader{tokens: cellToken.FindAllString(text, -1)}
	v := r.value()
	if r.failed || len(r.tokens) > 0 {
		return v, fmt.Errorf("%q is no value", text)
	}
	return v, nil
}

func (r *cellReader) next() (token string) {
	if len(r.tokens) == 0 {
		r.failed = true
		return ""
	}
	token, r.tokens = r.tokens[0], r.tokens[1:]
	return token
}

func (r *cellReader) is(tokens ...string) bool {
	return slices.Equal(r.tokens[:min(len(tokens), len(r.tokens))], tokens)
}

func (r *cellReader) accept(token string) bool { return r.is(token) && r.next() != "" }

// until reports whether another element follows before a closing bracket.
func (r *cellReader) until(bracket string) bool {
	r.accept(",")
	return !r.failed && !r.accept(bracket)
}

func (r *cellReader) value() value.Value {
	switch {
	case r.is("[", ":"):
		typ, properties := r.entity()
		return value.OfRelationship(typ[0], 0, 0, properties)
	case r.is("("):
		labels, properties := r.entity()
		r.nodes++
		return value.OfResolvedNode(r.nodes, slices.Sorted(slices.Values(labels)), properties)
	case r.accept("<"):
		return r.path()
	case r.accept("["):
		var list []value.Value
		for r.until("]") {
			list = append(list, r.value())
		}
		return value.OfList(list)
	case r.accept("{"):
		var keys []string
		var values []value.Value
		for r.until("}") {
			keys = append(keys, strings.Trim(r.next(), "`"))
			r.next()
			values = append(values, r.value())
		}
		return value.OfMap(keys, values)
	}
	return r.scalar(r.next())
}

func (r *cellReader) scalar(token string) value.Value {
	switch {
	case token == "null":
		return value.Value{}
	case token == "true", token == "false":
		return value.OfBool(token == "true")
	case len(token) > 1 && token[0] == '\'':
		return value.OfString(cellEscapes.Replace(token[1 : len(token)-1]))
	}
	if i, err := strconv.ParseInt(token, 10, 64); err == nil {
		return value.OfInt(i)
	}
	f, err := strconv.ParseFloat(token, 64)
	r.failed = r.failed || err != nil
	return value.OfFloat(f)
}

// entity reads a node or relationship with its brackets.
func (r *cellReader) entity() (names []string, properties value.Value) {
	r.next()
	for r.accept(":") {
		names = append(names, r.next())
	}
	if r.is("{") {
		properties = r.value()
	}
	r.next()
	return names, properties
}

func (r *cellReader) path() value.Value {
	elements := []value.Value{r.value()}
	for r.until(">") {
		isIncoming := r.accept("<")
		r.accept("-")
		typ, properties := r.entity()
		r.accept("-")
		r.accept(">")
		node := r.value()
		start, end := elements[len(elements)-1].UID(), node.UID()
		if isIncoming {
			start, end = end, start
		}
		elements = append(elements, value.OfRelationship(strings.Join(typ, ""), start, end, properties), node)
	}
	return value.OfPath(elements)
}

var secondsOfTime = regexp.MustCompile(`(?:^|T)\d\d:\d\d(:\d\d(?:\.\d+)?)`)

// asInTables returns a temporal value as the string that the TCK's tables have for it. They omit seconds that are 0, and write fractions
// in groups of three digits.
func asInTables(v value.Value) value.Value {
	if !(value.Instants | value.Durations).Has(v.Kind()) {
		return v
	}
	text := v.Text()
	if m := secondsOfTime.FindStringSubmatchIndex(text); m != nil {
		seconds := text[m[2]:m[3]]
		if _, fraction, ok := strings.Cut(seconds, "."); ok {
			seconds += strings.Repeat("0", 2-(len(fraction)+2)%3)
		}
		text = text[:m[2]] + strings.TrimSuffix(seconds, ":00") + text[m[3]:]
	}
	return value.OfString(text)
}
