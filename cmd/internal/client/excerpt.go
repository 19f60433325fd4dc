package client

import (
	"strings"
	"unicode/utf8"

	"github.com/mattn/go-runewidth"

	"dragg/dql"
)

// excerptError is an error at a position in a text. The excerpt is the line with this position, and a caret below the
// character.
type excerptError struct {
	err     error
	excerpt string
}

// Error returns the message, followed by the excerpt on separate lines.
func (e *excerptError) Error() string { return e.err.Error() + "\n" + e.excerpt }

// Unwrap returns the error without the excerpt.
func (e *excerptError) Unwrap() error { return e.err }

// withExcerpt adds an excerpt of text to err if err contains a position.
func withExcerpt(err error, text string) error {
	if err == nil {
		return nil
	}
	at, ok := dql.FindPosition(err.Error(), text)
	if !ok {
		return err
	}
	line := strings.TrimRight(strings.Split(text, "\n")[at.Line-1], "\r")
	return &excerptError{err: err, excerpt: excerpt(line, min(at.Col-1, len(line)))}
}

// Number of bytes before and after the position that remain if a long line is shortened. A query may be a single line of a megabyte.
const (
	shownBefore = 60
	shownAfter  = 40
)

// excerpt returns the part of the line around the byte offset off, and below it a caret under the character at off. off may
// equal the length of the line. Tabs before the character are repeated before the caret, so that it is aligned for any tab
// width.
func excerpt(line string, off int) string {
	for off < len(line) && off > 0 && !utf8.RuneStart(line[off]) {
		off--
	}
	before, after := line[:off], line[off:]
	if len(before) > shownBefore+shownAfter {
		before = "…" + strings.ToValidUTF8(before[len(before)-shownBefore:], "")
	}
	if len(after) > shownAfter+shownBefore {
		after = strings.ToValidUTF8(after[:shownAfter], "") + "…"
	}
	before, after = printable(before), printable(after)
	fields := strings.Split(before, "\t")
	for i, f := range fields {
		fields[i] = strings.Repeat(" ", runewidth.StringWidth(f))
	}
	return "  " + before + after + "\n  " + strings.Join(fields, "\t") + "^"
}

// printable replaces invalid characters, and control characters other than tabs, which could move the cursor of the terminal.
func printable(s string) string {
	return strings.Map(func(r rune) rune {
		if r == utf8.RuneError || r != '\t' && (r < ' ' || 0x7f <= r && r < 0xa0) {
			return '?'
		}
		return r
	}, s)
}

// printableLines is like printable, but keeps the ends of lines.
func printableLines(text string) string {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		lines[i] = printable(line)
	}
	return strings.Join(lines, "\n")
}
