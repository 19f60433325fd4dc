package lucene

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Limits of a query.
const (
	maxBytes   = 64 << 10
	maxWords   = 1024
	maxDepth   = 64
	maxEdits   = 2
	maxMoves   = 1000
	maxPattern = 1000 // bytes
	maxBoost   = 1e4  // the product of maxDepth boosts is finite
	minBoost   = 1e-4 // and above 0
)

// Analyzer divides texts into words.
type Analyzer struct {
	// Split returns the words of a text as they are written, and Words those that an index has, which may be stems and may be fewer.
	Split, Words func(text string) []string
}

// parser reads a query. After its first error it only sees the end of the text.
type parser struct {
	Analyzer
	text, rest   string
	words, depth int
	err          error
}

// Parse parses a query.
func Parse(text string, a Analyzer) (*Query, error) {
	if len(text) > maxBytes {
		return nil, fmt.Errorf("the query is longer than %d bytes", maxBytes)
	}
	p := &parser{Analyzer: a, text: text, rest: text}
	q := p.group("")
	if p.rest != "" {
		p.fail("the end")
	}
	if p.err == nil && p.words > maxWords {
		return nil, fmt.Errorf("the query has more than %d words", maxWords)
	}
	return q, p.err
}

func (p *parser) fail(expected string) {
	if p.err == nil {
		p.err = fmt.Errorf(`the query needs %s at character %d: write \ before a character such as ( : " / to search for it`,
			expected, utf8.RuneCountInString(p.text[:len(p.text)-len(p.rest)])+1)
	}
	p.rest = ""
}

// accept skips white space, and reads one of some symbols if it follows.
func (p *parser) accept(symbols ...string) (ok bool) {
	p.rest = strings.TrimLeftFunc(p.rest, unicode.IsSpace)
	for _, symbol := range symbols {
		if p.rest, ok = strings.CutPrefix(p.rest, symbol); ok {
			break
		}
	}
	return ok
}

// acceptWord is like accept for an operator that is not the beginning of a longer term.
func (p *parser) acceptWord(words ...string) bool {
	p.accept()
	for _, word := range words {
		if strings.HasPrefix(p.rest, word) && termLength(p.rest) == len(word) {
			return p.accept(word)
		}
	}
	return false
}

func termLength(text string) int {
	isEscaped := false
	for i, r := range text {
		if !isEscaped && (unicode.IsSpace(r) || strings.ContainsRune(`!():^[]"{}~/`, r) || i == 0 && (r == '+' || r == '-')) {
			return i
		}
		isEscaped = !isEscaped && r == '\\'
	}
	if isEscaped {
		return len(text) - 1
	}
	return len(text)
}

func (p *parser) group(field string) *Query {
	q := &Query{Boost: 1}
	if p.depth++; p.depth > maxDepth {
		p.fail("fewer brackets")
		return q
	}
	for isFirst := true; isFirst || p.rest != "" && p.rest[0] != ')'; isFirst = false {
		role := Optional
		if !isFirst && !p.acceptWord("OR", "||") && p.acceptWord("AND", "&&") {
			role = Required
			if n := len(q.Clauses); n > 0 && q.Clauses[n-1].Role == Optional {
				q.Clauses[n-1].Role = Required
			}
		}
		switch {
		case p.skipBareOperator():
			continue
		case p.accept("+"):
			role = Required
		case p.accept("-", "!"), p.acceptWord("NOT"):
			role = Forbidden
		}
		if c := p.clause(field); c.Kind != Group || len(c.Clauses) > 0 { // the others have only stop words and punctuation
			c.Role, q.Clauses = role, append(q.Clauses, c)
		}
		p.accept()
	}
	p.depth--
	return q
}

// skipBareOperator reads an operator before a blank, which is punctuation, as in "Paris - London".
func (p *parser) skipBareOperator() bool {
	if !p.accept("+ ", "- ", "! ") {
		return false
	}
	p.accept()
	return true
}

func (p *parser) clause(field string) (q *Query) {
	p.accept()
	before := p.rest
	if name := p.term(); name != "" && p.accept(":") {
		field = unescape(name)
	} else {
		p.rest = before
	}
	switch {
	case p.accept("("):
		q = p.group(field)
		if !p.accept(")") {
			p.fail(")")
		}
	case p.accept(`"`):
		text := unescape(p.until('"'))
		q = p.phrase(text, field)
		if p.accept("~") {
			q.Distance = int(min(p.number(0), maxMoves))
		}
	case p.accept("/"):
		q = p.pattern(strings.ToLower(p.until('/')), field)
	case strings.HasPrefix(p.rest, "["), strings.HasPrefix(p.rest, "{"):
		q = p.bounds(field)
	default:
		q = p.word(field)
	}
	if p.accept("^") {
		if q.Boost = p.number(-1); q.Boost < 0 {
			p.fail("a number")
		}
		q.Boost = min(max(q.Boost, minBoost), maxBoost)
	}
	return q
}

func (p *parser) term() (term string) {
	n := termLength(p.rest)
	term, p.rest = p.rest[:n], p.rest[n:]
	return term
}

// until reads up to and including a character without an escape, and returns the text before it.
func (p *parser) until(end byte) (text string) {
	for i := 0; i < len(p.rest); i++ {
		switch p.rest[i] {
		case '\\':
			i++
		case end:
			text, p.rest = p.rest[:i], p.rest[i+1:]
			return text
		}
	}
	p.fail("a closing " + string(end))
	return ""
}

func (p *parser) number(otherwise float64) float64 {
	rest := strings.TrimLeft(p.rest, "0123456789.")
	n, err := strconv.ParseFloat(p.rest[:len(p.rest)-len(rest)], 64)
	p.rest = rest
	if err != nil {
		return otherwise
	}
	return n
}

var escapes = regexp.MustCompile(`(?s)\\(.)`)

func unescape(text string) string { return escapes.ReplaceAllString(text, "$1") }

func (p *parser) leaf(kind Kind, field string, words ...string) *Query {
	p.words += max(1, len(words))
	return &Query{Kind: kind, Boost: 1, Field: field, Words: words}
}

func (p *parser) phrase(text, field string) *Query {
	words := p.Words(text)
	if len(words) == 0 {
		return &Query{Boost: 1}
	}
	q := p.leaf(Phrase, field, words...)
	q.Text = text
	return q
}

func (p *parser) pattern(expr, field string) *Query {
	q := p.leaf(Pattern, field)
	var err error
	if len(expr) <= maxPattern {
		q.pattern, err = regexp.Compile(`^(?s:` + expr + `)$`)
	}
	if q.pattern == nil || err != nil {
		p.fail("a valid and short pattern that ends")
	}
	return q
}

// bounds reads [a TO b], in which a brace excludes its bound.
func (p *parser) bounds(field string) *Query {
	end := strings.IndexAny(p.rest, "]}")
	parts := strings.Fields(p.rest[1:max(end, 1)])
	if len(parts) != 3 || parts[1] != "TO" {
		p.fail("a range such as [a TO b]")
		return &Query{}
	}
	bound := func(text string) string { return strings.ToLower(unescape(strings.Trim(text, `"*`))) }
	q := p.leaf(Range, field, bound(parts[0]), bound(parts[2]))
	q.excludesLower, q.excludesUpper, p.rest = p.rest[0] == '{', p.rest[end] == '}', p.rest[end+1:]
	return q
}

var wildcardParts = regexp.MustCompile(`(?s)\\.|.`)

func (p *parser) word(field string) *Query {
	if p.acceptWord("AND", "OR", "NOT", "&&", "||") || termLength(p.rest) == 0 {
		p.fail("a word")
		return &Query{}
	}
	term := p.term()
	text, isFuzzy, edits := unescape(term), p.accept("~"), 0.0
	if isFuzzy {
		edits = p.number(maxEdits)
	}
	switch {
	case term == "*" && field == "*":
		return p.leaf(All, "")
	case strings.ContainsAny(escapes.ReplaceAllString(term, ""), "*?"):
		return p.pattern(wildcardParts.ReplaceAllStringFunc(strings.ToLower(term), func(part string) string {
			if expr, ok := map[string]string{"*": ".*", "?": "."}[part]; ok {
				return expr
			}
			return regexp.QuoteMeta(unescape(part))
		}), field)
	case isFuzzy:
		if edits > 0 && edits < 1 { // a similarity
			edits = (1 - edits) * float64(utf8.RuneCountInString(text))
		}
		q := p.leaf(Fuzzy, field, strings.ToLower(text))
		q.Distance = int(min(edits, maxEdits))
		return q
	}
	q := &Query{Boost: 1}
	for _, word := range p.Split(text) { // e-mail finds each of its words
		if c := p.phrase(word, field); c.Kind == Phrase {
			q.Clauses = append(q.Clauses, c)
		}
	}
	return q
}
