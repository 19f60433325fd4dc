package syntax

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"

	"dragg/alpha/internal/cypher/status"
)

type tokenKind uint8

const (
	endOfText tokenKind = iota
	word                // a name or keyword
	escaped             // a name in backticks
	number
	quoted // a string
	parameter
	symbol
)

type token struct {
	kind     tokenKind
	text     string // for names and strings, without quotes and escapes
	pos, end int
	// partner is the index of the token that closes an opening bracket. If there is none, it is the index of the end of the text.
	partner int
}

type lexer struct {
	text string
	pos  int
}

// tokenize returns the tokens of a text. The last one has the kind endOfText.
func tokenize(text string) ([]token, error) {
	l := lexer{text: text}
	if !utf8.ValidString(text) {
		return nil, status.New(status.Syntax, "the statement is not valid UTF-8")
	}
	tokens := make([]token, 0, min(len(text)/3+2, 1024))
	var open []int
	for {
		t, err := l.next()
		if err != nil {
			return nil, err
		}
		switch {
		case t.kind == endOfText:
			for _, i := range open {
				tokens[i].partner = len(tokens)
			}
			return append(tokens, t), nil
		case t.kind != symbol:
		case t.text == "(" || t.text == "[" || t.text == "{":
			open = append(open, len(tokens))
		case (t.text == ")" || t.text == "]" || t.text == "}") && len(open) > 0:
			tokens[open[len(open)-1]].partner, open = len(tokens), open[:len(open)-1]
		}
		tokens = append(tokens, t)
	}
}

func (l *lexer) next() (t token, err error) {
	if err := l.skipSpace(); err != nil {
		return t, err
	}
	t.pos = l.pos
	rest := l.text[l.pos:]
	r, _ := utf8.DecodeRuneInString(rest)
	switch {
	case rest == "":
	case r == '_' || unicode.IsLetter(r):
		t.kind, t.text = word, l.word()
	case isDigit(rest, 0) || r == '.' && isDigit(rest, 1):
		t.kind, t.text = number, l.number()
	case r == '\'' || r == '"':
		t.kind = quoted
		t.text, err = l.quoted()
	case r == '`':
		t.kind = escaped
		t.text, err = l.escaped()
	case strings.HasPrefix(rest, "$`"):
		l.pos++
		t.kind = parameter
		t.text, err = l.escaped()
	case r == '$':
		l.pos++
		t.kind, t.text = parameter, l.word() // without a name, it begins labels from data
	default:
		t.kind = symbol
		t.text, err = l.symbol(r)
	}
	t.end = l.pos
	return t, err
}

func (l *lexer) skipSpace() error {
	for {
		rest := l.text[l.pos:]
		r, size := utf8.DecodeRuneInString(rest)
		switch {
		case unicode.IsSpace(r) || r == '\uFEFF':
			l.pos += size
		case strings.HasPrefix(rest, "//"):
			if size = strings.IndexAny(rest, "\r\n"); size < 0 {
				size = len(rest)
			}
			l.pos += size
		case strings.HasPrefix(rest, "/*"):
			end := strings.Index(rest[2:], "*/")
			if end < 0 {
				return status.At(l.pos, status.Syntax, "the comment does not end: add */")
			}
			l.pos += end + len("/**/")
		default:
			return nil
		}
	}
}

func isDigit(s string, i int) bool { return i < len(s) && s[i] >= '0' && s[i] <= '9' }

func (l *lexer) word() string {
	start := l.pos
	for l.pos < len(l.text) {
		r, size := utf8.DecodeRuneInString(l.text[l.pos:])
		if r != '_' && !unicode.IsLetter(r) && !unicode.IsDigit(r) && (r < utf8.RuneSelf || !unicode.IsMark(r)) {
			break
		}
		l.pos += size
	}
	return l.text[start:l.pos]
}

// number returns a number with all letters that follow it. The parser decides whether it is valid.
func (l *lexer) number() string {
	start := l.pos
	l.word()
	if strings.HasPrefix(l.text[l.pos:], ".") && isDigit(l.text, l.pos+1) {
		l.pos++
		l.word()
	}
	rest, isHex := l.text[l.pos:], strings.ContainsAny(l.text[start:l.pos], "xX")
	if last := l.text[l.pos-1]; (last == 'e' || last == 'E') && !isHex && isDigit(rest, 1) && (rest[0] == '-' || rest[0] == '+') {
		l.pos++
		l.word()
	}
	return l.text[start:l.pos]
}

func (l *lexer) quoted() (string, error) {
	start, quote := l.pos, l.text[l.pos]
	var b strings.Builder
	for l.pos++; l.pos < len(l.text); {
		switch c := l.text[l.pos]; {
		case c == quote:
			l.pos++
			return b.String(), nil
		case c == '\\' && l.pos+1 < len(l.text):
			if err := l.escape(&b); err != nil {
				return "", err
			}
		default:
			b.WriteByte(c)
			l.pos++
		}
	}
	return "", status.At(start, status.Syntax, "the string does not end: add %c, and write \\%c for a quote inside it", quote, quote)
}

// escape reads a sequence that begins with a backslash. An unknown one stays as it is, as in the regular expression '\d+'.
func (l *lexer) escape(b *strings.Builder) error {
	const letters, characters = `tbnrf'"\`, "\t\b\n\r\f'\"\\"
	if i := strings.IndexByte(letters, l.text[l.pos+1]); i >= 0 {
		b.WriteByte(characters[i])
		l.pos += 2
		return nil
	}
	if l.text[l.pos+1] != 'u' {
		b.WriteByte('\\')
		l.pos++
		return nil
	}
	r, ok := l.codeUnit()
	if !ok {
		return status.At(l.pos, status.Syntax, `\u needs four hexadecimal digits, as in \u00e9`)
	}
	if utf16.IsSurrogate(r) {
		low, _ := l.codeUnit()
		r = utf16.DecodeRune(r, low)
	}
	b.WriteRune(r)
	return nil
}

// codeUnit reads \u and four digits.
func (l *lexer) codeUnit() (rune, bool) {
	digits, ok := strings.CutPrefix(l.text[l.pos:], `\u`)
	if !ok || len(digits) < 4 {
		return 0, false
	}
	n, err := strconv.ParseUint(digits[:4], 16, 16)
	if err != nil {
		return 0, false
	}
	l.pos += len(`\u0000`)
	return rune(n), true
}

func (l *lexer) escaped() (string, error) {
	start := l.pos
	for strings.HasPrefix(l.text[l.pos:], "`") {
		end := strings.IndexByte(l.text[l.pos+1:], '`')
		if end < 0 {
			return "", status.At(start, status.Syntax, "the name does not end: add `")
		}
		l.pos += end + 2
	}
	return strings.ReplaceAll(l.text[start+1:l.pos-1], "``", "`"), nil
}

func (l *lexer) symbol(r rune) (string, error) {
	rest := l.text[l.pos:]
	switch pair := rest[:min(2, len(rest))]; pair {
	case "<=", ">=", "<>", "!=", "=~", "..", "::", "||":
		l.pos += 2
		return pair, nil
	}
	switch {
	case strings.ContainsRune("()[]{}<>=+-*/%^.,:;|&!", r):
		l.pos++
		return rest[:1], nil
	case strings.ContainsRune("‘’“”", r):
		return "", status.At(l.pos, status.Syntax, "unexpected %c: write strings in straight quotes, ' or \"", r)
	case r == '@':
		return "", status.At(l.pos, status.Syntax, "unexpected @: write a property with a language in backticks, as in n.`name@en`")
	}
	return "", status.At(l.pos, status.Syntax, "unexpected character %q", r)
}
