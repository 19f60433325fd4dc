package dql

import "strings"

// tokenKind is the kind of a token.
type tokenKind uint8

const (
	tEOF    tokenKind = iota
	tName             // an unquoted word that starts with a letter
	tIRI              // <...>; text is without the angle brackets
	tString           // "..."; text is unescaped
	tNumber           // an unquoted word that starts with a digit, a sign or a dot
	tVar              // $name; text includes the $
	tRegexp           // /.../flags, in text and flags
	tPunct            // one of the characters { } ( ) [ ] : , @ = ! * . ~ or, outside of braces and parentheses, another character
	tSpread           // ...
	tOp               // an operator within math()
)

// token is a token of the text. text and flags refer to the memory of the input, unless escapes were resolved.
type token struct {
	kind  tokenKind
	text  string
	flags string
	pos   Pos
}

// is reports whether t is the punctuation or operator s.
func (t *token) is(s string) bool {
	return (t.kind == tPunct || t.kind == tOp) && t.text == s
}

// isVariableName reports whether t is a word that can name a variable. It may stand in angle brackets.
func (t *token) isVariableName() bool {
	isOther := func(r rune) bool { return r > 0x7f || !isLetter(byte(r)) && !isDigit(byte(r)) }
	return t.kind == tName || t.kind == tIRI && t.text != "" && isLetter(t.text[0]) && !strings.ContainsFunc(t.text, isOther)
}

// isAs reports whether t is the keyword as.
func (t *token) isAs() bool { return t.kind == tName && strings.EqualFold(t.text, "as") }

// quoted returns t as quoted in error messages.
func (t *token) quoted() string {
	switch t.kind {
	case tEOF:
		return "end of input"
	case tIRI:
		return "<" + t.text + ">"
	case tString:
		return quote(t.text)
	case tRegexp:
		return "/" + strings.ReplaceAll(t.text, "/", `\/`) + "/" + t.flags
	case tSpread:
		return "..."
	}
	return t.text
}
