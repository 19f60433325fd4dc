package dql

import (
	"fmt"
	"strings"
	"sync"

	"dragg/internal/fault"
)

// Parse parses a query document. vars contains the values of its query variables, by name with the $. The error is a
// *SyntaxError, a *fault.LimitError or ErrEmpty.
func Parse(text string, vars map[string]string) (*Document, error) {
	return ParseWithOptions(text, vars, nil, Options{})
}

// ParseForMutation is like Parse, for the query of a mutation. usedVars contains the variables in the mutation and its conditions.
// They must be defined, and count as used.
func ParseForMutation(text string, vars map[string]string, usedVars []string) (*Document, error) {
	return ParseWithOptions(text, vars, usedVars, Options{})
}

// ParseWithOptions is like ParseForMutation, with other limits.
func ParseWithOptions(text string, vars map[string]string, usedVars []string, opts Options) (*Document, error) {
	p, err := newParser(text, opts)
	if err != nil {
		return nil, withCypherHint(err, text)
	}
	defer p.release()
	if p.peek().kind == tEOF {
		return nil, ErrEmpty
	}
	p.vars, p.tree = vars, documentPool.Get().(*documentMemory)
	doc, err := p.document()
	if err == nil && doc.Schema == nil {
		for _, v := range usedVars {
			p.useVar(v)
		}
		err = p.checkVars()
	}
	if err == nil && len(usedVars) > 0 {
		err = p.omitted.check(p)
	}
	if err != nil {
		p.tree.free()
		return nil, withCypherHint(err, text)
	}
	doc.tree = p.tree
	return doc, nil
}

// parser is a recursive-descent parser.
type parser struct {
	toks  []token
	i     int
	opts  Options
	depth int
	nodes int
	args  int

	vars map[string]string // values of query variables from the caller
	queryParams

	fragments map[string]int // index of the { of each fragment
	expanding []string       // fragments whose expansion is in progress

	defined map[string]bool
	used    map[string]bool

	bodies []int // token indexes of the { of each query

	// read contains the fields of the bodies that are being parsed.
	read []*Field
	tree *documentMemory // memory for the document
}

// parserPool pools parsers, because the tokens of a small query need more memory than its tree.
var parserPool = sync.Pool{New: func() any { return &parser{} }}

// maxPooledTokens is the maximum number of tokens and fields for which a parser is reused.
const maxPooledTokens = 1024

// newParser returns a parser at the first token of a text. The caller must release it.
func newParser(text string, opts Options) (*parser, error) {
	opts = opts.withDefaults()
	if len(text) > opts.TextBytes {
		return nil, fault.Limit(opts.TextBytes, "the query is too large: more than %d bytes")
	}
	p := parserPool.Get().(*parser)
	p.opts = opts
	var err error
	if p.toks, err = lex(p.toks, text, opts.Depth); err != nil {
		p.release()
		return nil, err
	}
	return p, nil
}

// release makes the parser available for reuse. The parsed tree remains valid.
func (p *parser) release() {
	if max(cap(p.toks), cap(p.read)) > maxPooledTokens {
		return
	}
	clear(p.toks)
	clear(p.read)
	*p = parser{toks: p.toks[:0], read: p.read[:0], bodies: p.bodies[:0]}
	parserPool.Put(p)
}

func (p *parser) peek() *token { return &p.toks[p.i] }

// peekAt returns the token n positions ahead.
func (p *parser) peekAt(n int) *token {
	return &p.toks[min(p.i+n, len(p.toks)-1)]
}

func (p *parser) next() *token {
	t := &p.toks[p.i]
	if t.kind != tEOF {
		p.i++
	}
	return t
}

// accept consumes the punctuation s if it is next.
func (p *parser) accept(s string) bool {
	if p.peek().is(s) {
		p.i++
		return true
	}
	return false
}

func (p *parser) failAt(t *token, format string, args ...any) error {
	return &SyntaxError{Pos: t.pos, Msg: fmt.Sprintf(format, args...)}
}

func (p *parser) expect(s string) error {
	if p.accept(s) {
		return nil
	}
	t := p.peek()
	switch s {
	case "(":
		return p.failAt(t, "Expected Left round brackets. Got: %s", t.quoted())
	case ")":
		return p.failAt(t, "Expected Right round brackets. Got: %s", t.quoted())
	}
	return p.failAt(t, "Expected %q. Got: %s", s, t.quoted())
}

// enter increments the nesting depth. Each call needs a call of leave.
func (p *parser) enter() error {
	p.depth++
	if p.depth > p.opts.Depth {
		return fault.Limit(p.opts.Depth, "the query is too large: more than %d levels of nesting")
	}
	return nil
}

func (p *parser) leave() { p.depth-- }

// node counts a node of the tree.
func (p *parser) node() error {
	p.nodes++
	if p.nodes > p.opts.Nodes {
		return fault.Limit(p.opts.Nodes, "the query is too large: more than %d fields, functions and operators")
	}
	return nil
}

// countArg counts an argument, and returns an error if the query has too many.
func (p *parser) countArg() error {
	p.args++
	if p.args > p.opts.Args {
		return fault.Limit(p.opts.Args, "the query is too large: more than %d arguments")
	}
	return nil
}

// document parses the whole text.
func (p *parser) document() (*Document, error) {
	if t := p.peek(); t.kind == tName && t.text == "schema" {
		return p.parseSchemaQuery()
	}
	bodies, doc, err := p.topLevel()
	if err != nil {
		return nil, err
	}
	if len(bodies) == 0 {
		return nil, p.failAt(p.peek(), "Expected a query block. Got: %s", p.peek().quoted())
	}
	for name := range p.vars {
		if _, ok := p.params[name]; !ok {
			return nil, &SyntaxError{Msg: fmt.Sprintf("Type of variable %s not specified", name)}
		}
	}
	for _, body := range bodies {
		p.i = body + 1
		if t := p.peek(); t.kind == tName && (t.text == "set" || t.text == "delete") && p.peekAt(1).is("{") {
			return nil, p.failAt(t, "Mutation block no longer allowed inside a query. Got: %s", t.text)
		}
		if err := p.blocks(doc); err != nil {
			return nil, err
		}
	}
	doc.Vectors, doc.Warnings = p.vectors, p.warnings
	return doc, nil
}

// topLevel finds the queries and fragments. It returns the indexes of the queries' opening braces, because a document may have
// several queries. It ignores other punctuation around the queries.
func (p *parser) topLevel() (bodies []int, doc *Document, err error) {
	bodies, doc = p.bodies[:0], p.tree.document()
	for {
		t := p.next()
		switch {
		case t.kind == tEOF:
			p.bodies = bodies
			return bodies, doc, nil
		case t.is("{") || t.kind == tName && strings.EqualFold(t.text, "query"):
			if !t.is("{") {
				if err := p.parseQueryHead(doc); err != nil {
					return nil, nil, err
				}
				if err := p.expect("{"); err != nil {
					return nil, nil, err
				}
			}
			bodies = append(bodies, p.i-1)
			p.skipBraces()
		case t.kind == tName && t.text == "fragment":
			name := p.next()
			if name.kind != tName {
				return nil, nil, p.failAt(name, "Expected the name of a fragment. Got: %s", name.quoted())
			}
			if _, ok := p.fragments[name.text]; ok {
				return nil, nil, p.failAt(name, "Fragment %s defined more than once", name.text)
			}
			if p.fragments == nil {
				p.fragments = map[string]int{}
			}
			p.fragments[name.text] = p.i
			if err := p.expect("{"); err != nil {
				return nil, nil, err
			}
			p.skipBraces()
		case t.kind == tName && t.text == "mutation":
			return nil, nil, p.failAt(t, "Mutation block no longer allowed inside a query")
		case t.kind == tName && t.text == "schema":
			return nil, nil, p.failAt(t, "A schema block cannot follow a query block")
		case t.kind == tPunct && !strings.Contains("()}", t.text):
		default:
			return nil, nil, p.failAt(t, "Unexpected %s at the top level: expected query, fragment, schema or {",
				t.quoted())
		}
	}
}

// skipBraces skips to the brace that closes the one just consumed. The lexer has checked that braces match.
func (p *parser) skipBraces() {
	for level := 1; level > 0; {
		switch t := p.next(); {
		case t.kind == tEOF:
			return
		case t.is("{"):
			level++
		case t.is("}"):
			level--
		}
	}
}

// useVar records that a variable is used.
func (p *parser) useVar(name string) {
	if p.used == nil {
		p.used = map[string]bool{}
	}
	p.used[name] = true
}

// define records that a variable is defined.
func (p *parser) define(t *token) error {
	if p.defined[t.text] {
		return p.failAt(t, "Variable %s declared multiple times", t.text)
	}
	if len(p.defined) >= p.opts.Vars {
		return fault.Limit(p.opts.Vars, "the query is too large: more than %d variables")
	}
	if p.defined == nil {
		p.defined = map[string]bool{}
	}
	p.defined[t.text] = true
	return nil
}

// checkVars returns an error if a variable is defined but not used, or used but not defined (docs/dql-facts.md, fact 34).
func (p *parser) checkVars() error {
	differ := func(a, b map[string]bool) bool {
		for v := range a {
			if !b[v] {
				return true
			}
		}
		return false
	}
	what := ""
	switch {
	case differ(p.defined, p.used):
		what = "defined but not used"
	case differ(p.used, p.defined):
		what = "used but not defined"
	default:
		return nil
	}
	return &SyntaxError{Msg: fmt.Sprintf("Some variables are %s\nDefined:%v\nUsed:%v", what, sorted(p.defined), sorted(p.used))}
}
