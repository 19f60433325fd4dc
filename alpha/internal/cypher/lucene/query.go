// Package lucene parses the queries of full-text indexes, in the classic syntax of Apache Lucene, and compares them with texts.
//
// A query is a list of clauses. A text matches if it has all required clauses and no forbidden one, and, without a required clause, at
// least one of the others. AND makes its two neighbours required, so it has no precedence over OR. All functions are pure.
package lucene

import (
	"iter"
	"math"
	"regexp"
	"slices"
)

// Kind is the form of a Query.
type Kind uint8

// The kinds of queries.
const (
	Group   Kind = iota // Clauses
	Phrase              // Words; a single word is a phrase too
	Pattern             // with wildcards, or a regular expression
	Fuzzy               // Words[0], with up to Distance edits
	Range               // from Words[0] to Words[1]; "" is no limit
	All                 // *:*
)

// Role specifies what a clause means for its group.
type Role uint8

// The roles.
const (
	Optional Role = iota
	Required
	Forbidden
)

// Query is a query, or a part of it.
type Query struct {
	Kind    Kind
	Role    Role
	Boost   float64
	Clauses []*Query

	// Field is the key of the property, or "" for all of the index.
	Field string
	// Words contains the results of the analyzer. For a phrase, Text is what it has analyzed.
	Words []string
	Text  string
	// Distance is the number of edits of a fuzzy word, or of the moves of the words of a phrase.
	Distance int

	pattern                      *regexp.Regexp
	excludesLower, excludesUpper bool
}

// Leaves returns the parts of q that are no groups.
func (q *Query) Leaves() iter.Seq[*Query] { return func(yield func(*Query) bool) { q.visit(yield) } }

func (q *Query) visit(yield func(*Query) bool) bool {
	if q.Kind != Group {
		return yield(q)
	}
	return !slices.ContainsFunc(q.Clauses, func(c *Query) bool { return !c.visit(yield) })
}

// Score returns the score of a text, which is 0 if it does not match. scoreOf returns that of a leaf, without its boost.
func (q *Query) Score(scoreOf func(leaf *Query) float64) (sum float64) {
	if q.Kind != Group {
		return q.Boost * scoreOf(q)
	}
	for _, c := range q.Clauses {
		score := c.Score(scoreOf)
		if c.Role == Required && score == 0 || c.Role == Forbidden && score > 0 {
			return 0
		}
		sum += score
	}
	return q.Boost * sum
}

// Bound returns a number that Score does not exceed if boundOf does the same for each leaf.
func (q *Query) Bound(boundOf func(leaf *Query) float64) (sum float64) {
	if q.Kind != Group {
		return q.Boost * boundOf(q)
	}
	for _, c := range q.Clauses {
		if c.Role == Forbidden {
			continue
		}
		bound := c.Bound(boundOf)
		if c.Role == Required && bound == 0 {
			return 0
		}
		sum += bound
	}
	return q.Boost * sum
}

// Frequency returns how often a phrase occurs in the words of a text. An occurrence that needs moves counts less. For the other leaves, it
// returns the similarity of the best word, from 0 to 1.
func (q *Query) Frequency(words []string) (f float64) {
	for i, word := range words {
		switch {
		case q.Kind == Fuzzy:
			f = max(f, similarity([]rune(q.Words[0]), []rune(word), q.Distance))
		case q.Kind == Phrase:
			if word == q.Words[0] {
				f += q.phraseAt(words, i)
			}
		case q.Kind == All, q.Kind == Pattern && q.pattern.MatchString(word), q.Kind == Range && q.includes(word):
			return 1
		}
	}
	return f
}

// phraseAt returns the weight of the occurrence whose first word is words[first]. Each further word takes the nearest free place.
func (q *Query) phraseAt(words []string, first int) float64 {
	var buffer [8]int
	used, low, high := append(buffer[:0], first), 0, 0
	for k := 1; k < len(q.Words); k++ {
		best := math.MaxInt32
		for i := max(0, first+k-q.Distance); i <= min(len(words)-1, first+k+q.Distance); i++ {
			if shift := i - first - k; words[i] == q.Words[k] && max(shift, -shift) < max(best, -best) && !slices.Contains(used, i) {
				best = shift
			}
		}
		if used, low, high = append(used, first+k+best), min(low, best), max(high, best); high-low > q.Distance {
			return 0
		}
	}
	return 1 / float64(1+high-low)
}

func (q *Query) includes(word string) bool {
	lower, upper := q.Words[0], q.Words[1]
	return (word > lower || word == lower && !q.excludesLower) && (upper == "" || word < upper || word == upper && !q.excludesUpper)
}

// similarity returns 1 for equal words, less for each edit, and 0 for more edits than most. Swapping two neighbours is one edit.
func similarity(a, b []rune, most int) float64 {
	for edits := 0; edits <= most; edits++ {
		if isWithin(a, b, edits) {
			return max(0.01, 1-float64(edits)/float64(min(len(a), len(b))))
		}
	}
	return 0
}

func isWithin(a, b []rune, edits int) bool {
	for len(a) > 0 && len(b) > 0 && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	if len(a) == 0 || len(b) == 0 || edits == 0 {
		return max(len(a), len(b)) <= edits
	}
	return isWithin(a[1:], b[1:], edits-1) || isWithin(a[1:], b, edits-1) || isWithin(a, b[1:], edits-1) ||
		len(a) > 1 && len(b) > 1 && a[0] == b[1] && a[1] == b[0] && isWithin(a[2:], b[2:], edits-1)
}
