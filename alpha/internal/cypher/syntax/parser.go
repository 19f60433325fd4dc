package syntax

import (
	"cmp"
	"fmt"
	"strings"

	"dragg/alpha/internal/cypher/status"
	"dragg/internal/fault"
)

// Limits bound a statement. A zero field has its default.
type Limits struct {
	TextBytes int // default 4 MiB
	Depth     int // nesting of brackets; default 64
}

// Limits that protect the later stages.
const (
	maxHeight     = 1000 // levels of an expression; a + b + c has two
	maxClauses    = 2000
	maxOperations = 20_000
)

// parser reads tokens. After its first error it only sees the end of the text, so its loops end, and its callers need not check.
type parser struct {
	text   string
	tokens []token
	i      int
	err    error

	depth, maxDepth     int
	clauses, operations int
	// barEndsAt is the index of the bracket that closes the innermost comprehension while its condition is parsed, and otherwise 0.
	barEndsAt     int
	notifications []status.Notification

	writes, commits bool     // see Statement
	calls           []string // see Statement
}

// Parse parses one statement, which may end with a semicolon.
func Parse(text string, limits Limits) (*Statement, error) {
	if limit := cmp.Or(limits.TextBytes, 4<<20); len(text) > limit {
		return nil, fault.Limit(limit, "the statement exceeds the limit of %d bytes: pass large values as parameters")
	}
	tokens, err := tokenize(text)
	if err != nil {
		return nil, err
	}
	p := &parser{text: text, tokens: tokens, maxDepth: cmp.Or(limits.Depth, 64)}
	s := p.statement()
	if p.accept(";") && p.peek().kind != endOfText {
		p.failAt(p.pos(), "a request has only one statement: send the next one separately")
	}
	if p.peek().kind != endOfText {
		p.expected("the end of the statement")
	}
	if p.err != nil {
		return nil, p.err
	}
	s.Notifications, s.Writes, s.Commits, s.Calls = p.notifications, p.writes, p.commits, p.calls
	return s, nil
}

func (p *parser) statement() *Statement {
	s := &Statement{}
	for {
		switch {
		case p.accept("EXPLAIN"):
			s.Mode = Explain
		case p.accept("PROFILE"):
			s.Mode = Profile
		case p.accept("CYPHER"):
			p.options()
		case p.accept("USE"):
			s.Database = p.dottedName()
		case p.isSchemaCommand():
			s.Command, s.Query = p.schemaCommand()
			return s
		default:
			s.Query = p.query()
			return s
		}
	}
}

// options skips the version and the options after CYPHER, such as runtime=slotted. They do not change results.
func (p *parser) options() {
	if t := p.peek(); t.kind == number {
		if t.text != "5" {
			p.failAt(t.pos, "Cypher %s is not supported: write CYPHER 5, or omit the version", t.text)
		}
		p.advance()
	}
	for p.peek().kind == word && p.isAt(1, "=") {
		p.advance()
		p.advance()
		p.advance()
	}
}

func (p *parser) peek() *token { return p.ahead(0) }

// ahead returns the n-th token after the current one.
func (p *parser) ahead(n int) *token { return &p.tokens[min(p.i+n, len(p.tokens)-1)] }

func (p *parser) pos() int { return p.peek().pos }

func (p *parser) advance() *token {
	t := p.peek()
	p.i = min(p.i+1, len(p.tokens)-1)
	return t
}

// since returns the text from a position to the end of the last token that was read.
func (p *parser) since(pos int) string { return p.text[pos:max(pos, p.tokens[max(p.i-1, 0)].end)] }

// isAt reports whether the n-th token after the current one is a keyword or symbol.
func (p *parser) isAt(n int, text string) bool {
	t := p.ahead(n)
	return len(t.text) == len(text) && (t.kind == symbol && t.text == text || t.kind == word && strings.EqualFold(t.text, text))
}

// is reports whether the next tokens are the given keywords or symbols.
func (p *parser) is(texts ...string) bool {
	for n, text := range texts {
		if !p.isAt(n, text) {
			return false
		}
	}
	return true
}

// isOneOf reports whether the next token is one of the given keywords or symbols.
func (p *parser) isOneOf(texts ...string) bool {
	for _, text := range texts {
		if p.isAt(0, text) {
			return true
		}
	}
	return false
}

// accept is like is, and reads the tokens if they are the given ones.
func (p *parser) accept(texts ...string) bool {
	if !p.is(texts...) {
		return false
	}
	p.i += len(texts)
	return true
}

func (p *parser) expect(text string) {
	if !p.accept(text) {
		p.expected(text)
	}
}

// isName reports whether the n-th token after the current one can be a name. Keywords are not reserved.
func (p *parser) isName(n int) bool { return p.ahead(n).kind == word || p.ahead(n).kind == escaped }

func (p *parser) name(role string) string {
	if !p.isName(0) || p.peek().text == "" {
		p.expected(role)
	}
	return p.advance().text
}

func (p *parser) dottedName() string {
	parts := []string{p.name("a name")}
	for p.accept(".") {
		parts = append(parts, p.name("a name"))
	}
	return strings.Join(parts, ".")
}

func (p *parser) variable() *Expr {
	pos := p.pos()
	return &Expr{Op: Variable, Pos: pos, Name: p.name("a variable")}
}

// enter begins a level of nesting. The caller must call leave.
func (p *parser) enter() {
	p.depth++
	if p.depth > p.maxDepth {
		p.fail(fault.Limit(p.maxDepth, "the statement exceeds the limit of %d levels of nesting"))
	}
}

func (p *parser) leave() { p.depth-- }

func (p *parser) fail(err error) {
	if p.err == nil {
		p.err = err
	}
	p.i = len(p.tokens) - 1
}

func (p *parser) failAt(pos int, format string, args ...any) {
	p.fail(status.At(pos, status.Syntax, format, args...))
}

// expected reports that the current token is not the described one.
func (p *parser) expected(description string) {
	t, found := p.peek(), "end of the statement"
	if t.kind != endOfText {
		found = fmt.Sprintf("%.40s", p.text[t.pos:t.end])
	}
	p.failAt(t.pos, "unexpected %s: expected %s", found, description)
}

// maxNotifications limits the notifications about the text of a statement.
const maxNotifications = 20

func (p *parser) deprecated(pos int, message string) {
	if len(p.notifications) < maxNotifications {
		p.notifications = append(p.notifications, status.Notification{Code: status.Deprecated, Message: message, Offset: pos})
	}
}
