package mysql

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// statement is the effect of a statement that the server has logged as text.
type statement struct {
	effect effect
	tables []tableID // the name is "" for all tables of a database
}

type effect int

const (
	harmless  effect = iota
	truncates        // deletes all rows of its table
	redefines        // may change the columns and rows of its tables
	writes           // may change any rows of its databases, also by triggers, views and functions
)

// token is a word, a quoted name, or a character of a statement.
type token struct {
	text     string
	isQuoted bool
}

func (t token) is(words ...string) bool {
	return !t.isQuoted && slices.ContainsFunc(words, func(word string) bool { return strings.EqualFold(word, t.text) })
}

// lexeme matches what tokenize skips, or else a token. The server executes the content of a comment that begins with /*!.
var lexeme = regexp.MustCompile(`(?s)^(?:(\s+|/\*M?!\d*|/\*.*?\*/|\*/|(?:--\s|#)[^\n]*|'(?:[^'\\]|\\.)*')|` +
	"`(?:[^`]|``)*`" + `|"(?:[^"\\]|""|\\.)*"|[\w$\x{80}-\x{10ffff}]+|.)`)

// maxTokens limits the work for a long statement.
const maxTokens = 10_000

// tokenize returns the tokens of a statement, without comments and texts in single quotes.
func tokenize(text string) (out []token) {
	for text != "" && len(out) < maxTokens {
		m := lexeme.FindStringSubmatch(text)
		t := token{text: m[0]}
		if text = text[len(m[0]):]; m[1] != "" {
			continue
		}
		if mark := t.text[:1]; len(t.text) > 1 && (mark == "`" || mark == `"`) {
			t = token{strings.ReplaceAll(t.text[1:len(t.text)-1], mark+mark, mark), true}
		}
		out = append(out, t)
	}
	return out
}

// tokens is the rest of a statement.
type tokens []token

// skip removes the leading tokens that are one of some words. It reports whether there were any.
func (t *tokens) skip(words ...string) (found bool) {
	for len(*t) > 0 && (*t)[0].is(words...) {
		*t, found = (*t)[1:], true
	}
	return found
}

// seek removes the tokens up to and including one of some words. It reports whether tokens follow.
func (t *tokens) seek(words ...string) bool {
	for len(*t) > 0 && !t.skip(words...) {
		*t = (*t)[1:]
	}
	return len(*t) > 0
}

// table removes the name of a table. A name in another character set than UTF-8 stands for all tables.
func (t *tokens) table(schema string) (id tableID) {
	t.skip("IF", "EXISTS")
	switch rest := *t; {
	case len(rest) > 2 && rest[1].is("."):
		id, *t = tableID{rest[0].text, rest[2].text}, rest[3:]
	case len(rest) > 0:
		id, *t = tableID{schema, rest[0].text}, rest[1:]
	}
	if !utf8.ValidString(id.name) {
		id.name = ""
	}
	return id
}

// parseStatement returns the effect of a statement. schema is the default database of its session.
func parseStatement(text, schema string) statement {
	t := tokens(tokenize(text))
	if len(t) > 1 && t[0].is("SET") && t[1].is("STATEMENT") {
		t.seek("FOR")
	}
	switch {
	case t.skip("TRUNCATE"):
		t.skip("TABLE")
		if id := t.table(schema); id.name != "" {
			return statement{truncates, []tableID{id}}
		}
		return statement{redefines, []tableID{{schema, ""}}}
	case t.skip("ALTER"):
		if t.skip("ONLINE", "IGNORE"); t.skip("TABLE") && !t.onlySetsCounter() {
			return t.list(schema, "RENAME", "TO", "AS", "TABLE")
		}
	case t.skip("CREATE"):
		if t.skip("OR", "REPLACE") && t.skip("DATABASE", "SCHEMA") {
			return statement{redefines, []tableID{{t.table("").name, ""}}}
		}
		if t.skip("TABLE") && !t.skip("IF") { // with IF NOT EXISTS, the server also logs a statement without an effect
			return statement{redefines, []tableID{t.table(schema)}}
		}
	case t.skip("DROP", "RENAME", "REPAIR"):
		if t.skip("DATABASE", "SCHEMA") {
			return statement{redefines, []tableID{{t.table("").name, ""}}}
		}
		if t.skip("TABLE", "TABLES") {
			return t.list(schema, ",", "TO")
		}
	case t.skip("INSERT", "REPLACE", "UPDATE", "DELETE", "LOAD", "WITH", "SELECT", "DO", "CALL", "("):
		s := statement{writes, []tableID{{schema, ""}}}
		for i := 1; i < len(t); i++ {
			if t[i].is(".") {
				s.tables = append(s.tables, tableID{t[i-1].text, ""})
			}
		}
		return s
	}
	return statement{}
}

// onlySetsCounter reports whether the rest of ALTER TABLE is a name and a new value of AUTO_INCREMENT.
func (t *tokens) onlySetsCounter() bool {
	rest := *t
	rest.table("")
	return len(rest) == 3 && rest[0].is("AUTO_INCREMENT") && rest[1].is("=")
}

// list returns the statement that redefines the next table, and those after some words.
func (t *tokens) list(schema string, separators ...string) statement {
	s := statement{redefines, []tableID{t.table(schema)}}
	for t.seek(separators...) {
		s.tables = append(s.tables, t.table(schema))
	}
	return s
}
