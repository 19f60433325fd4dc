package nquad

import (
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"dragg/graph"
	"dragg/graph/types"
)

// MaxFacets is the maximum number of facets of a statement.
const MaxFacets = 256

// facets parses (key=value, ...).
func (s *scanner) facets(q *Quad) {
	s.pos++ // skips the parenthesis
	for {
		s.blanks()
		key := s.facetKey()
		s.blanks()
		if s.failed == nil && !s.accept("=") {
			s.fail("could not parse facet: expected = after key %s. Received %c", key, s.rune())
		}
		s.blanks()
		isRepeated := slices.ContainsFunc(q.Facets, func(f graph.Facet) bool { return f.Key == key }) ||
			slices.ContainsFunc(q.FacetVars, func(f FacetVar) bool { return f.Key == key })
		if strings.HasPrefix(s.text[s.pos:], "val(") && s.accept("val") {
			q.FacetVars = append(q.FacetVars, FacetVar{key, s.variable()})
		} else {
			q.Facets = append(q.Facets, graph.Facet{Key: key, Value: s.facetValue()})
		}
		s.blanks()
		if s.failed != nil {
			return
		}
		if isRepeated {
			s.fail("Repeated keys are not allowed in facets. But got %s", key)
			return
		}
		if len(q.Facets)+len(q.FacetVars) > MaxFacets {
			s.fail("could not parse facet: more than %d facets on one edge", MaxFacets)
			return
		}
		switch {
		case s.accept(")"):
			sortFacets(q.Facets)
			return
		case !s.accept(","):
			s.fail("could not parse facet: expected , or ) after facet. Received %s", s.describeNext())
			return
		}
	}
}

// describeNext describes the next character for an error message.
func (s *scanner) describeNext() string {
	if s.pos >= len(s.text) {
		return "the end of the line"
	}
	return string(s.rune())
}

// notInFacetKey contains the characters that the key of a facet has only if it is written as an IRI.
const notInFacetKey = " \t\r\n=,()\"<>"

func (s *scanner) facetKey() string {
	if s.peek() == '<' {
		key := s.iri()
		if !utf8.ValidString(key) {
			s.fail("invalid syntax: the key of a facet is not valid UTF-8")
		}
		return key
	}
	start := s.pos
	for s.pos < len(s.text) && !strings.ContainsRune(notInFacetKey, rune(s.text[s.pos])) {
		s.pos++
	}
	if s.pos == start {
		s.fail("could not parse facet: expected key but found %s", s.describeNext())
	}
	if !utf8.ValidString(s.text[start:s.pos]) {
		s.fail("invalid syntax: the key of a facet is not valid UTF-8")
	}
	return s.text[start:s.pos]
}

// facetValue parses a quoted string, or an unquoted number, bool or date (docs/dql-facts.md, fact 106). A missing value is the
// empty string. Other values are literals with one of ownTypes.
func (s *scanner) facetValue() types.Value {
	if s.peek() == '"' {
		return s.quotedFacet()
	}
	start := s.pos
	for s.pos < len(s.text) && !strings.ContainsRune(" \t\r,()", rune(s.text[s.pos])) {
		s.pos++
	}
	word := s.text[start:s.pos]
	v, problem := bareFacet(word)
	if problem != "" {
		s.fail("could not parse facet: %s", problem)
	}
	return v
}

func (s *scanner) quotedFacet() types.Value {
	text := s.quoted()
	if s.failed != nil || !strings.HasPrefix(s.text[s.pos:], "^^<"+ownTypes) {
		return types.OfString(text)
	}
	s.pos += len("^^")
	v, err := types.ParseNamed(text, strings.TrimPrefix(s.iri(), ownTypes))
	if err != nil && s.failed == nil {
		s.fail("could not parse facet: %s", err)
	}
	return v
}

func bareFacet(word string) (v types.Value, problem string) {
	if word == "" {
		return types.OfString(""), ""
	}
	switch word {
	case "true":
		return types.OfBool(true), ""
	case "false":
		return types.OfBool(false), ""
	}
	if isInteger(word) {
		i, err := strconv.ParseInt(word, 10, 64)
		if err != nil {
			return types.Value{}, err.Error()
		}
		return types.OfInt(i), ""
	}
	if f, err := types.Parse(word, types.Float); err == nil && startsNumber(word) {
		return f, ""
	}
	if t, err := types.Parse(word, types.DateTime); err == nil {
		return t, ""
	}
	return types.Value{}, "Could not parse the facet value : [" + word + "]"
}

func isInteger(word string) bool {
	digits := strings.TrimLeft(word, "+-")
	return digits != "" && len(word)-len(digits) <= 1 && strings.Trim(digits, "0123456789") == ""
}

// startsNumber reports whether a word may be a number. It excludes Inf and NaN, which package strconv accepts as floats.
func startsNumber(word string) bool {
	return strings.IndexByte("+-.0123456789", word[0]) >= 0 && !strings.ContainsAny(word, "iInN")
}

// sortFacets sorts facets by key.
func sortFacets(f []graph.Facet) {
	slices.SortFunc(f, func(a, b graph.Facet) int { return strings.Compare(a.Key, b.Key) })
}
