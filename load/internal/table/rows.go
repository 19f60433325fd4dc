package table

import (
	"cmp"
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"

	"dragg/internal/textfile"
	"dragg/load/internal/record"
)

// blanks is the separator of a table whose cells are separated by any number of spaces and tabs.
const blanks = " "

// rowReader splits lines into rows as in RFC 4180. Unlike encoding/csv, it keeps the text of a row, continues at the next line after a
// quote that is not closed, and accepts quotes within a cell without accepting such a quote.
type rowReader struct {
	read      func() (string, error) // returns the next line with the CR of its end, or io.EOF
	separator string
	quotes    string // as in Table
	// width is the number of the cells that a row should have; 0 if it is unknown.
	width int
	// hasAttributes is set if each line is an edge of NetworkX.
	hasAttributes bool
	unread        []string // lines that a broken row has returned
	line          int      // number of the last line that was read
}

// row is a row with its cells. White space around a cell is removed, unless it is within quotes.
type row struct {
	line   int
	text   string
	cells  []string
	err    error
	last   int  // line on which the row ends
	isData bool // whether the row comes from a grid, which has no comments
	// isJoined is set if quotes join lines that look like rows, and isSplit if such quotes are read as text.
	isJoined, isSplit bool
	// hasQuoted is set if a cell is in quotes, hasQuote if another cell contains one, and isTrimmed if a cell has lost white space.
	hasQuoted, hasQuote, isTrimmed bool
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
	text := strings.TrimRight(first, "\r")
	out, lines := row{line: r.line, last: r.line, text: text}, []string{first}
	if r.hasAttributes {
		if m := attributesLine.FindStringSubmatch(text); m != nil {
			out.cells = m[1:]
		} else if m := attributesWithTabs.FindStringSubmatch(text); m != nil {
			out.cells = m[1:]
		} else if out.cells = []string{strings.TrimSpace(text)}; out.cells[0] != "" {
			out.err = errAttributes
		}
		return out, nil
	}
	out.cells = make([]string, 0, min(r.width, len(text)+1))
	for rest, hasMore := text, true; hasMore; {
		if len(out.cells) > maxColumns { // the rest only shows whether the row has too many values
			out.cells = append(out.cells, strings.Trim(rest, r.separator))
			break
		}
		isIndented := strings.HasPrefix(rest, " ") && r.separator != blanks
		if rest = r.skipSpace(rest); strings.HasPrefix(rest, `"`) && r.quotes != "none" {
			before := len(lines)
			cell, after, err := r.quoted(rest[1:], &lines, false)
			if errors.Is(err, errQuote) && strings.Contains(rest, `\"`) {
				r.giveBack(&lines, before)
				cell, after, err = r.quoted(rest[1:], &lines, true)
			}
			if err == nil && len(lines) > before && r.quotes == "" && r.joinsRows(&out, cell, lines) {
				err = errQuote
			}
			if err == nil {
				out.cells, out.hasQuoted = append(out.cells, cell), true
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
		trimmed := strings.TrimSpace(cell)
		out.cells, out.isTrimmed = append(out.cells, trimmed), out.isTrimmed || isIndented || trimmed != cell
		out.hasQuote = out.hasQuote || r.separator == "\t" && strings.Contains(cell, `"`)
	}
	out.text, out.last = strings.TrimRight(strings.Join(lines, "\n"), "\r"), r.line
	return out, nil
}

// joinsRows reports whether the quotes around a cell of several lines are text, because the lines are rows of their own. That is only
// assumed for tabs, which are rare within cells. It marks the row if the lines look like rows.
func (r *rowReader) joinsRows(out *row, cell string, lines []string) bool {
	if r.width < 2 || !strings.Contains(cell, r.separator) {
		return false
	}
	isRow := func(line string) bool { return strings.Count(line, r.separator) == r.width-1 }
	areRows, isTab := isRow(lines[0]) && isRow(lines[len(lines)-1]), r.separator == "\t"
	out.isSplit, out.isJoined = out.isSplit || areRows && isTab, out.isJoined || areRows != isTab
	return areRows && isTab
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
			last := (*lines)[len(*lines)-1]
			b.WriteString(text)
			b.WriteString(last[len(strings.TrimRight(last, "\r")):])
			b.WriteByte('\n')
			if text, err = r.nextLine(); errors.Is(err, io.EOF) {
				return "", "", errQuote
			} else if err != nil {
				return "", "", err
			}
			if *lines = append(*lines, text); b.Len()+16*len(*lines) > textfile.MaxRecordBytes {
				return "", "", errQuote
			}
			text = strings.TrimRight(text, "\r")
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
	if r.isData {
		return false
	}
	text := strings.TrimLeft(r.text, " ")
	return strings.HasPrefix(text, "#") || strings.HasPrefix(text, "%") || strings.HasPrefix(text, "//") || strings.HasPrefix(text, "```")
}

// rowForms contains the first line of each kind of row whose reading needs a note, or 0.
type rowForms struct{ joined, joinedEnd, split, quoted, quote, trimmed, total int }

var totalWord = regexp.MustCompile(`^(?i:(?:grand )?totals?|sum|summe|gesamt):?$`)

func (k *rowForms) add(r *row) {
	first := func(line *int, is bool) {
		if is {
			*line = cmp.Or(*line, r.line)
		}
	}
	if r.isJoined && k.joined == 0 {
		k.joined, k.joinedEnd = r.line, r.last
	}
	k.total = 0
	if len(r.cells[0]) < 16 && totalWord.MatchString(r.cells[0]) { // only the last row counts
		k.total = r.line
	}
	first(&k.split, r.isSplit)
	first(&k.quoted, r.hasQuoted)
	first(&k.quote, r.hasQuote)
	first(&k.trimmed, r.isTrimmed && !r.isComment() && r.filled() > 0)
}

func (k *rowForms) explain(f *File, notes *record.Notes) {
	if k.joined > 0 {
		notes.Guess("%s:%d: quotes join the lines up to %d into one row, although they look like rows; --quotes none keeps them apart",
			f.path, k.joined, k.joinedEnd)
	}
	if k.split > 0 {
		notes.Guess("%s:%d: a quote is read as text, because it would join several rows; --quotes double or none decides", f.path, k.split)
	}
	if k.quoted > 0 && k.quote > 0 && f.table.Quotes == "" {
		notes.Guess("%s:%d: the quotes around a cell are removed, although line %d has a quote as text; --quotes none keeps all",
			f.path, k.quoted, k.quote)
	}
	if k.total > 0 {
		notes.Guess("%s:%d: the last row is read as data, although it looks like a total; remove it if it is one", f.path, k.total)
	}
	if k.trimmed > 0 {
		notes.Add("%s:%d: white space around a cell is removed, unless it is within quotes", f.path, k.trimmed)
	}
}
