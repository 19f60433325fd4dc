// Package cyphertext understands as much of the text of Cypher as a client needs: where statements end, what a typed parameter means, and
// which words can follow. Only the server parses statements.
package cyphertext

import (
	"iter"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Statement is a statement of a script, without its semicolon.
type Statement struct {
	Text   string
	Offset int // in the script, in bytes
}

// Split returns the statements of a script, without empty ones. isEnded reports that no statement or comment is open at its end.
func Split(script string) (statements []Statement, isEnded bool) {
	start, offset := -1, 0
	for kind, text := range pieces(script) {
		switch {
		case kind == semicolon && start >= 0:
			statements, start = append(statements, Statement{script[start:offset], start}), -1
		case kind != semicolon && kind != space && start < 0:
			start = offset
		}
		offset += len(text)
	}
	if start >= 0 {
		statements = append(statements, Statement{strings.TrimRightFunc(script[start:], unicode.IsSpace), start})
	}
	return statements, start < 0
}

// IsInQuotes reports whether a text ends inside a string, a name in backticks, or a comment that /* has opened.
func IsInQuotes(text string) bool { return lastPiece(text).kind == unclosed }

// OneLine returns a script as one line with the same meaning, without comments.
func OneLine(script string) string {
	var b strings.Builder
	isAfterSpace := true
	for kind, text := range pieces(script) {
		switch {
		case kind == space && !isAfterSpace:
			b.WriteByte(' ')
		case kind == quoted && text[0] != '`':
			b.WriteString(strings.ReplaceAll(text, "\n", `\n`))
		case kind != space:
			b.WriteString(text)
		}
		isAfterSpace = kind == space
	}
	return strings.TrimSpace(b.String())
}

type pieceKind uint8

const (
	other    pieceKind = iota // one character
	space                     // one character, or a comment
	quoted                    // a string, or a name in backticks
	unclosed                  // a string, name or comment without its end
	semicolon
)

// pieces divides a text into pieces.
func pieces(text string) iter.Seq2[pieceKind, string] {
	return func(yield func(pieceKind, string) bool) {
		for text != "" {
			kind, size := firstPiece(text)
			if !yield(kind, text[:size]) {
				return
			}
			text = text[size:]
		}
	}
}

type piece struct {
	kind pieceKind
	text string
}

func lastPiece(text string) (last piece) {
	for kind, text := range pieces(text) {
		last = piece{kind, text}
	}
	return last
}

func firstPiece(text string) (kind pieceKind, size int) {
	r, size := utf8.DecodeRuneInString(text)
	switch {
	case r == ';':
		return semicolon, 1
	case unicode.IsSpace(r) || r == '\uFEFF':
		return space, size
	case strings.HasPrefix(text, "//"):
		if end := strings.IndexAny(text, "\r\n"); end >= 0 {
			return space, end
		}
		return space, len(text)
	case strings.HasPrefix(text, "/*"):
		if end := strings.Index(text[2:], "*/"); end >= 0 {
			return space, end + len("/**/")
		}
		return unclosed, len(text)
	case r != '\'' && r != '"' && r != '`':
		return other, size
	}
	for i := 1; i < len(text); i++ {
		switch {
		case text[i] == text[0]:
			return quoted, i + 1
		case text[i] == '\\' && r != '`':
			i++
		}
	}
	return unclosed, len(text)
}
