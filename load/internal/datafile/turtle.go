package datafile

import (
	"errors"
	"fmt"
	"io"
	"net/url"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"

	"dragg/graph/types"
	"dragg/internal/textfile"
	"dragg/load/internal/record"
	"dragg/mutation/nquad"
)

const (
	rdfNamespace = "http://www.w3.org/1999/02/22-rdf-syntax-ns#"
	xsdNamespace = "http://www.w3.org/2001/XMLSchema#"
	// maxTurtleDepth is the maximum nesting of brackets.
	maxTurtleDepth = 1000
)

// turtleParser parses RDF 1.1 Turtle (https://www.w3.org/TR/turtle/). The triples up to a dot are a record. The first error ends the file,
// because the next record cannot be found reliably. It empties the rest of the text, and later errors are ignored.
type turtleParser struct {
	source
	rest     string // of the current line
	line     int
	isAtEnd  bool
	err      error
	base     string
	prefixes map[string]string
	depth    int
	bytes    int // read for the current record
	blanks   int // nodes without a name in the current record
	out      *record.Record
}

func (s source) readTurtle(fn func(*record.Record) error) error {
	p := &turtleParser{source: s, base: baseOfFile(s.name), prefixes: map[string]string{}}
	for n := 1; ; {
		if p.peek(); p.isAtEnd {
			return p.err
		}
		if p.bytes = 0; p.directive() {
			continue
		}
		p.out, p.blanks = &record.Record{Number: n, Line: p.line}, 0
		if p.triples(); p.err != nil {
			return p.err
		}
		if err := fn(p.out); err != nil {
			return err
		}
		n++
	}
}

func (p *turtleParser) fail(err error) {
	if p.err == nil {
		p.err = p.errorAt(p.line, err)
	}
	p.rest, p.isAtEnd = "", true
}

func (p *turtleParser) unexpected(want string) {
	switch {
	case p.isAtEnd:
		p.fail(fmt.Errorf("invalid Turtle: the file ends where %s belongs", want))
	case strings.HasPrefix(p.rest, "{") || strings.HasPrefix(p.rest, "GRAPH"):
		p.fail(errors.New("the file is TriG or N3" + toTriples))
	case strings.HasPrefix(p.rest, "<<"):
		p.fail(errors.New("the file has the quoted triples of RDF-star, which Dragg does not read: write them as N-Quads with facets"))
	default:
		p.fail(fmt.Errorf("invalid Turtle: found %.30q where %s belongs", p.rest, want))
	}
}

// nextLine replaces the rest of the line by the next one, and reports whether there is one.
func (p *turtleParser) nextLine() bool {
	if p.isAtEnd {
		return false
	}
	line, err := p.in.Line()
	if errors.Is(err, io.EOF) {
		p.rest, p.isAtEnd = "", true
		return false
	}
	p.rest, p.line, p.bytes = string(line), p.line+1, p.bytes+len(line)+1
	if err == nil && p.bytes > textfile.MaxRecordBytes {
		err = textfile.ErrTooLong
	}
	if err != nil {
		p.fail(err)
	}
	return err == nil
}

// peek skips white space and comments, and returns the next byte, or 0 at the end.
func (p *turtleParser) peek() byte {
	for {
		if p.rest = strings.TrimLeft(p.rest, " \t\r"); p.rest != "" && p.rest[0] != '#' {
			return p.rest[0]
		}
		if !p.nextLine() {
			return 0
		}
	}
}

func (p *turtleParser) accept(c byte) bool {
	if p.peek() != c {
		return false
	}
	p.rest = p.rest[1:]
	return true
}

func (p *turtleParser) expect(c byte) {
	if !p.accept(c) {
		p.unexpected(strconv.QuoteRune(rune(c)))
	}
}

// match reads a token, and returns it with its groups. It returns nil if the text does not begin with one.
func (p *turtleParser) match(token *regexp.Regexp) []string {
	p.peek()
	m := token.FindStringSubmatch(p.rest)
	if m != nil {
		p.rest = p.rest[len(m[0]):]
	}
	return m
}

var (
	turtleDirective = regexp.MustCompile(`^(?:@(prefix|base)\b|((?i:prefix|base))(?:[\s<#]|$))`)
	turtleBadName   = regexp.MustCompile(`^[^:]*:[-.]|(?:^|[^\\])%(?:$|[^[:xdigit:]]|.$|.[^[:xdigit:]])`)
	turtleLanguage  = regexp.MustCompile(`^@([a-zA-Z]+(?:-[a-zA-Z0-9]+)*)`)
	turtleNumber    = regexp.MustCompile(`^[-+]?(?:((?:\d+\.?\d*|\.\d+)[eE][-+]?\d+)|(\d*\.\d+)|\d+)`)
)

// word reads a prefixed name, the label of a blank node or a keyword, and resolves its escapes.
func (p *turtleParser) word() string {
	p.peek()
	end := 0
	for i := 0; i < len(p.rest); i++ {
		c := p.rest[i]
		if c == '\\' && i+1 < len(p.rest) && strings.IndexByte("_~.-!$&'()*+,;=/?#@%", p.rest[i+1]) >= 0 {
			i++
		} else if c < 0x80 && (c|0x20 < 'a' || c|0x20 > 'z') && (c < '0' || c > ':') && strings.IndexByte("_-.%", c) < 0 {
			break
		}
		if c != '.' { // a name does not end in a dot
			end = i + 1
		}
	}
	if name := p.rest[:end]; strings.ContainsAny(name, "%-.") && turtleBadName.MatchString(name) || name == "_:" {
		p.fail(fmt.Errorf("invalid Turtle: %.60q is no valid name; write the IRI in angle brackets", name))
		return ":"
	}
	word := strings.ReplaceAll(p.rest[:end], `\`, "")
	p.rest = p.rest[end:]
	return word
}

// directive parses @prefix or @base, and reports whether there is one.
func (p *turtleParser) directive() bool {
	m := turtleDirective.FindStringSubmatch(p.rest)
	if m == nil {
		return false
	}
	p.rest = strings.TrimPrefix(p.rest, "@")[len(m[1]+m[2]):]
	if strings.EqualFold(m[1]+m[2], "base") {
		p.base = p.bracketedIRI()
	} else if prefix, ok := strings.CutSuffix(p.word(), ":"); ok {
		p.prefixes[prefix] = p.bracketedIRI()
	} else {
		p.unexpected("a prefix with a colon")
	}
	if m[1] != "" {
		p.expect('.')
	}
	return true
}

func (p *turtleParser) triples() {
	hasList := p.peek() == '['
	subject := p.node("a subject")
	if !hasList || len(p.out.Statements) == 0 || p.peek() != '.' {
		p.predicates(subject)
	}
	p.expect('.')
}

// predicates parses the predicates of a subject with their objects.
func (p *turtleParser) predicates(subject nquad.Node) {
	for {
		predicate := p.iri("a predicate", true)
		for hasMore := true; hasMore; hasMore = p.accept(',') {
			p.object(subject, predicate)
		}
		hasMore := false
		for p.accept(';') {
			hasMore = true
		}
		if c := p.peek(); !hasMore || c == '.' || c == ']' || c == 0 {
			return
		}
	}
}

func (p *turtleParser) object(subject nquad.Node, predicate string) {
	s := record.Statement{Quad: nquad.Quad{Subject: subject, Predicate: predicate}}
	switch c := p.peek(); {
	case c == '"' || c == '\'':
		p.literal(&s)
	case c >= '0' && c <= '9' || c == '+' || c == '-' || c == '.':
		p.number(&s)
	default:
		if before := p.rest; c == 't' || c == 'f' {
			if word := p.word(); word == "true" || word == "false" {
				s.Value = types.OfBool(c == 't')
				break
			}
			if p.err == nil {
				p.rest = before
			}
		}
		s.Object = p.node("an object")
	}
	p.out.Statements = append(p.out.Statements, s)
}

func (p *turtleParser) number(s *record.Statement) {
	m, datatype := p.match(turtleNumber), "integer"
	switch {
	case m == nil:
		p.unexpected("an object")
		return
	case m[1] != "":
		datatype = "double"
	case m[2] != "":
		datatype = "decimal"
	}
	s.Value, s.Written = nquad.FileLiteral(m[0], xsdNamespace+datatype), m[0]
}

// node parses an IRI, a blank node or a collection.
func (p *turtleParser) node(want string) nquad.Node {
	c := p.peek()
	if strings.HasPrefix(p.rest, "_:") { // the label applies only in this file
		return nquad.Node{Kind: nquad.Blank, Name: url.PathEscape(filepath.Clean(p.name)) + "/" + strings.TrimPrefix(p.word(), "_:")}
	}
	if c != '[' && c != '(' {
		return nquad.Node{Kind: nquad.Named, Name: p.iri(want, false)}
	}
	p.rest, p.depth = p.rest[1:], p.depth+1
	defer func() { p.depth-- }()
	if p.depth > maxTurtleDepth {
		p.fail(fmt.Errorf("the brackets are nested deeper than the limit of %d", maxTurtleDepth))
		return nquad.Node{}
	}
	if c == '(' {
		return p.collection()
	}
	n := p.newBlank()
	if !p.accept(']') {
		p.predicates(n)
		p.expect(']')
	}
	return n
}

func (p *turtleParser) newBlank() nquad.Node {
	p.blanks++
	return nquad.Node{Kind: nquad.Blank, Name: fmt.Sprintf("%s#%d.%d", p.name, p.out.Number, p.blanks)}
}

// collection parses the elements after an opening parenthesis, and returns the head of their linked list.
func (p *turtleParser) collection() nquad.Node {
	next := func() (n nquad.Node, isEnd bool) {
		if p.accept(')') || p.err != nil {
			return nquad.Node{Kind: nquad.Named, Name: rdfNamespace + "nil"}, true
		}
		return p.newBlank(), false
	}
	head, isEnd := next()
	for n := head; !isEnd; {
		p.object(n, rdfNamespace+"first")
		link := nquad.Quad{Subject: n, Predicate: rdfNamespace + "rest"}
		n, isEnd = next()
		link.Object = n
		p.out.Statements = append(p.out.Statements, record.Statement{Quad: link})
	}
	return head
}

// iri parses an IRI in brackets or a prefixed name.
func (p *turtleParser) iri(want string, isPredicate bool) string {
	if p.peek() == '<' {
		return p.bracketedIRI()
	}
	before := p.rest
	word := p.word()
	if word == "a" && isPredicate {
		return rdfNamespace + "type"
	}
	prefix, local, ok := strings.Cut(word, ":")
	namespace, isKnown := p.prefixes[prefix]
	if !ok {
		p.rest = before
		p.unexpected(want)
	} else if !isKnown {
		p.fail(fmt.Errorf("invalid Turtle: the prefix %s: is not declared", prefix))
	}
	return namespace + local
}

func (p *turtleParser) bracketedIRI() string {
	end := -1
	if p.peek() == '<' {
		end = strings.IndexByte(p.rest, '>')
	}
	if end < 0 || strings.ContainsAny(p.rest[1:end], " \t<\"") {
		p.unexpected("an IRI in angle brackets")
		return ""
	}
	text := p.rest[1:end]
	p.rest = p.rest[end+1:]
	if text = p.unescape(text); strings.ContainsFunc(text, isNotInIRI) {
		p.fail(fmt.Errorf("invalid Turtle: the IRI %.60q has a character that must be written with %%, such as %%20 for a space", text))
	}
	return resolveIRI(p.base, text)
}

func isNotInIRI(c rune) bool { return c <= ' ' || strings.ContainsRune("<>\"{}|^`\\", c) }

var iriParts = regexp.MustCompile(`(?s)^([^:/?#]+:)?(//[^/?#]*)?([^?#]*)(\?[^#]*)?(#.*)?$`)

// resolveIRI resolves a reference as in RFC 3986. Package url would also escape the characters that only IRIs have.
func resolveIRI(base, reference string) string {
	if record.IsIRI(reference) {
		return reference
	}
	b, r := iriParts.FindStringSubmatch(base), iriParts.FindStringSubmatch(reference)
	host, path, query := b[2], r[1]+r[3], r[4]
	switch {
	case r[2] != "":
		host = r[2]
	case path == "":
		if path = b[3]; query == "" {
			query = b[4]
		}
	case path[0] != '/' && host != "" && b[3] == "":
		path = "/" + path
	case path[0] != '/':
		path = b[3][:strings.LastIndexByte(b[3], '/')+1] + path
	}
	var kept []string
	segments := strings.Split(path, "/")
	for i, s := range segments {
		if s == ".." && len(kept) > 1 {
			kept = kept[:len(kept)-1]
		}
		if s != "." && s != ".." {
			kept = append(kept, s)
		} else if i == len(segments)-1 {
			kept = append(kept, "")
		}
	}
	return b[1] + host + strings.Join(kept, "/") + query + r[5]
}

// literal parses a quoted text with its language or type.
func (p *turtleParser) literal(s *record.Statement) {
	quote := p.rest[:1]
	if strings.HasPrefix(p.rest, quote+quote+quote) {
		quote = p.rest[:3]
	}
	var raw strings.Builder
	p.rest = p.rest[len(quote):]
	for !strings.HasPrefix(p.rest, quote) {
		switch n := 1; {
		case p.rest != "":
			if p.rest[0] == '\\' {
				n = min(2, len(p.rest))
			}
			raw.WriteString(p.rest[:n])
			p.rest = p.rest[n:]
		case len(quote) == 1 || !p.nextLine():
			p.fail(errors.New("invalid Turtle: the literal is not closed"))
			return
		default:
			raw.WriteByte('\n')
		}
	}
	p.rest = p.rest[len(quote):]
	text := p.unescape(raw.String())
	s.Value = types.OfDefault(text)
	if m := p.match(turtleLanguage); m != nil {
		s.Lang = m[1]
	} else if rest, ok := strings.CutPrefix(p.rest, "^^"); ok {
		p.rest = rest
		datatype := p.iri("a type", false)
		s.Value, s.Written = nquad.FileLiteral(text, datatype), text
		explainDatatype(p.notes, p.name, datatype, s.Value)
	}
}

func (p *turtleParser) unescape(raw string) string {
	text, err := nquad.Unescape(raw)
	if err != nil {
		p.fail(err)
	}
	return text
}
