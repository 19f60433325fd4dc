package table

import (
	"errors"
	"io"
	"slices"
	"strings"

	"dragg/internal/textfile"
)

// blanks is the separator of a table whose cells are separated by any number of spaces and tabs.
const blanks = " "

// rowReader splits lines into rows as in RFC 4180. Unlike encoding/csv, it keeps the text of a row, continues at the next line after a
// quote that is not closed, and accepts quotes within a cell without accepting such a quote.
type rowReader struct {
	read      func() (string, error) // returns the next line, or io.EOF
	separator string
	unread    []string // lines that a broken row has returned
	line      int      // number of the last line that was read
}

// row is a row with its cells. White space around a cell is removed, unless it is within quotes.
type row struct {
	line  int
	text  string
	cells []string
	err   error
}

var errQuote = errors.New(`a cell begins with a quote that is not closed: close it, and write a quote within the cell as ""`)

func (r *rowReader) nextLine() (line string, err error) {
	if len(r.unread) > 0 {
		line, r.unread = r.unread[0], r.unread[1:]
	} else if line, err = r.read(); err != nil {
		return "", err
	}
	r.line++
	return line, nil
}

// next returns the next row, or io.EOF.
func (r *rowReader) next() (row, error) {
	first, err := r.nextLine()
	if err != nil {
		return row{line: r.line + 1}, err
	}
	out, lines := row{line: r.line, text: first}, []string{first}
	for rest, hasMore := first, true; hasMore; {
		if rest = r.skipSpace(rest); strings.HasPrefix(rest, `"`) {
			before := len(lines)
			cell, after, err := r.quoted(rest[1:], &lines, false)
			if errors.Is(err, errQuote) && strings.Contains(rest, `\"`) {
				r.giveBack(&lines, before)
				cell, after, err = r.quoted(rest[1:], &lines, true)
			}
			if err == nil {
				out.cells = append(out.cells, cell)
				_, rest, hasMore = r.cut(after)
				continue
			}
			if !errors.Is(err, errQuote) {
				return out, err
			}
			// The quote belongs to a text such as "Weird Al" Yankovic. Programs that separate by tabs often know no quotes at all.
			r.giveBack(&lines, before)
			if cell, _, _ := r.cut(rest); strings.Count(cell, `"`)%2 == 1 && r.separator != "\t" {
				out.err = errQuote
			}
		}
		var cell string
		cell, rest, hasMore = r.cut(rest)
		out.cells = append(out.cells, strings.TrimSpace(cell))
	}
	out.text = strings.Join(lines, "\n")
	return out, nil
}

// giveBack makes all lines but the first n unread.
func (r *rowReader) giveBack(lines *[]string, n int) {
	if more := (*lines)[n:]; len(more) > 0 {
		r.unread, r.line, *lines = slices.Concat(more, r.unread), r.line-len(more), (*lines)[:n]
	}
}

func (r *rowReader) skipSpace(text string) string {
	if r.separator == blanks {
		return strings.TrimLeft(text, " \t")
	}
	for strings.HasPrefix(text, " ") && !strings.HasPrefix(text, r.separator) {
		text = text[1:]
	}
	return text
}

// cut returns the text before and after the next separator.
func (r *rowReader) cut(text string) (cell, rest string, found bool) {
	if r.separator != blanks {
		return strings.Cut(text, r.separator)
	}
	at := strings.IndexAny(text, " \t")
	if at < 0 {
		return text, "", false
	}
	rest = r.skipSpace(text[at:])
	return text[:at], rest, rest != ""
}

// quoted returns a cell whose opening quote is before text, and the rest of its last line. It adds further lines to lines.
func (r *rowReader) quoted(text string, lines *[]string, hasBackslashes bool) (cell, rest string, err error) {
	var b strings.Builder
	special := `"`
	if hasBackslashes {
		special = `"\`
	}
	for {
		at := strings.IndexAny(text, special)
		if at < 0 {
			b.WriteString(text)
			b.WriteByte('\n')
			if text, err = r.nextLine(); errors.Is(err, io.EOF) {
				return "", "", errQuote
			} else if err != nil {
				return "", "", err
			}
			if *lines = append(*lines, text); b.Len()+16*len(*lines) > textfile.MaxRecordBytes {
				return "", "", errQuote
			}
			continue
		}
		b.WriteString(text[:at])
		c, after := text[at], text[at+1:]
		switch {
		case after != "" && (after[0] == '"' || after[0] == c):
			b.WriteByte(after[0])
			text = after[1:]
		case c == '\\':
			b.WriteByte(c)
			text = after
		default:
			if before, _, _ := r.cut(after); strings.TrimSpace(before) != "" {
				return "", "", errQuote
			}
			return b.String(), after, nil
		}
	}
}

// filled returns the number of cells that are not empty.
func (r *row) filled() (n int) {
	for _, c := range r.cells {
		if c != "" {
			n++
		}
	}
	return n
}

// isComment reports whether the row begins like a comment, or is the fence around a table in Markdown.
func (r *row) isComment() bool {
	text := strings.TrimLeft(r.text, " ")
	return strings.HasPrefix(text, "#") || strings.HasPrefix(text, "%") || strings.HasPrefix(text, "//") || strings.HasPrefix(text, "```")
}
