package table

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"dragg/load/internal/cell"
	"dragg/load/internal/record"
)

// layout is the form of a file.
type layout struct {
	separator  string
	names      []string // of the columns, as in the file
	header     int      // line of the names; 0 if the file has none
	first      int      // rows begin at this line or later
	margin     int      // number of the columns at the left of a sheet that have only its title
	isEdgeList bool
	hasRows    bool
	// hasAttributes is set if each line is an edge of NetworkX.
	hasAttributes bool
}

// maxTitleRows is the maximum number of rows above the header that are detected.
const maxTitleRows = 30

var separatorLine = regexp.MustCompile(`^"?sep=(.)"?[,;\s]*$`)

// detectLayout returns the form of a file that begins with the given lines.
func detectLayout(file string, lines []string, t *Table, notes *record.Notes) (l layout, err error) {
	l.separator = namedSeparator(t.Separator)
	if len(lines) > 0 {
		if m := separatorLine.FindStringSubmatch(lines[0]); m != nil {
			l.separator, l.first, lines[0] = cmp.Or(l.separator, m[1]), 2, ""
		}
	}
	if t.Header > 0 {
		clear(lines[:min(t.Header-1, len(lines))])
	}
	if t.Header == 0 && hasAttributes(lines, t) {
		names := []string{"from", "to", "attributes"}
		return layout{separator: blanks, names: names, isEdgeList: true, hasRows: true, hasAttributes: true}, nil
	}
	if ext := extensionOf(file); l.separator == "" {
		l.separator = detectSeparator(file, lines, t.Quotes, ext != ".csv" && ext != ".tsv", notes)
	}
	return layoutOfRows(file, l, sample(lines, l.separator, t.Quotes), t, notes)
}

// layoutOfRows completes a layout from the first rows of a file that are not empty.
func layoutOfRows(file string, l layout, rows []row, t *Table, notes *record.Notes) (_ layout, err error) {
	data := slices.DeleteFunc(slices.Clone(rows), func(r row) bool { return r.isComment() })
	switch at := slices.IndexFunc(rows, func(r row) bool { return r.line == t.Header }); {
	case t.Header > 0 && at < 0:
		return l, fmt.Errorf("%s:%d: the line for the header is empty or does not exist", file, t.Header)
	case t.Header > 0:
		l.useHeader(rows[at], rows)
		if len(t.Names) > 0 {
			l.names = t.Names
		}
		return l, nil
	case len(t.Names) > 0:
		l.names, l.hasRows = t.Names, len(data) > 0
		return l, nil
	case len(rows) == 0 || len(data) == 0 && len(rows[0].cells) == 1:
		return l, fmt.Errorf("%s: the file is empty", file)
	case len(data) == 0:
		l.useHeader(rows[0], rows)
		return l, nil
	}
	if err = l.detectHeader(file, rows, data, t, notes); err == nil {
		l.explainComments(file, rows, notes)
	}
	return l, err
}

// explainComments adds a note if a comment above the first row looks like a row itself, such as #1001,lamp,2.
func (l *layout) explainComments(file string, rows []row, notes *record.Notes) {
	for _, r := range rows {
		isAbove := r.line < cmp.Or(l.header, l.first)
		if isAbove && r.isComment() && len(r.cells) == len(l.names) && len(r.cells) > 1 && !proseComment.MatchString(r.text) {
			notes.Lost("%s:%d: this line has the cells of a row, but is read as a comment, like others above line %d; "+
				"--header or --names gives the names of the columns", file, r.line, cmp.Or(l.header, l.first))
			return
		}
	}
}

var proseComment = regexp.MustCompile(`^\s*[#%/]+\s`)

func extensionOf(file string) string { return strings.ToLower(path.Ext(WithoutCompression(file))) }

// detectHeader finds the names of the columns in the first rows of a file. data contains the rows that are no comments.
func (l *layout) detectHeader(file string, rows, data []row, t *Table, notes *record.Notes) error {
	width, _ := usualWidth(data)
	ext := extensionOf(file)
	isCSV := ext == ".csv"
	header, isComment := findHeader(rows, data, width)
	if !isComment && t.Key == "" && data[0].line == header.line && areTriples(data) {
		l.names, l.first, l.hasRows = []string{"subject", "predicate", "object"}, data[0].line, true
		return nil
	}
	isPairs := width >= 2 && isInteger(data[0].cells[0]) && len(data[0].cells) >= 2 && isInteger(data[0].cells[1])
	hasEdgeName := slices.Contains([]string{".edges", ".edgelist", ".el", ".e", ".ncol"}, ext) && !isEdgeHeader(header.cells)
	if width >= 2 && (hasEdgeName || isPairs && (!isCSV && width <= 4 || width == 2 && !isComment)) {
		l.names, l.first, l.isEdgeList, l.hasRows = []string{"from", "to", "weight"}[:min(width, 3)], data[0].line, true, true
		l.names = append(l.names, make([]string, width-len(l.names))...)
		return nil
	}
	if isValue(header.cells[0]) {
		return fmt.Errorf("%s:%d: the row looks like data, not like the names of the columns: give the names with --names, "+
			"or the line of the header with --header", file, header.line)
	}
	l.useHeader(header, rows)
	if isComment {
		l.names[0] = cmp.Or(strings.TrimSpace(strings.TrimPrefix(l.names[0], "#")), "#")
	}
	if data[0].line < header.line {
		notes.Lost("%s:%d: this line is read as the header, and the lines above it as a title; --header names another line", file, header.line)
	} else if doubt := headerDoubt(header, data); doubt != "" && !isComment {
		notes.Guess("%s:%d: this line is read as the header, although %s; if it is data, give the names of the columns with --names%s",
			file, header.line, doubt, map[int]string{2: " (source,target for edges)", 3: " (subject,predicate,object for triples)"}[width])
	}
	return nil
}

var onlyNumbers = regexp.MustCompile(`^\d[\d ]*$`)

// headerDoubt returns the reason why a header may be a row of data, or "".
func headerDoubt(header row, data []row) string {
	if at := slices.IndexFunc(header.cells, func(c string) bool { return isValue(c) || onlyNumbers.MatchString(c) }); at >= 0 {
		return fmt.Sprintf("it has the value %.60q", header.cells[at])
	}
	names, _ := typedHeader(header.cells)
	isEvident := isNeo4jHeader(names) || isEdgeHeader(names) || isTripleHeader(names) || strings.EqualFold(names[0], "id")
	hasValue, hasText := make([]bool, len(names)), make([]bool, len(names))
	for _, r := range data {
		if r.line <= header.line || slices.Equal(r.cells, header.cells) {
			continue
		}
		for i, text := range r.cells[:min(len(r.cells), len(header.cells))] {
			if text != "" && text == header.cells[i] {
				return fmt.Sprintf("%.60q is also in line %d", text, r.line)
			}
			if isValue(text) {
				hasValue[i] = true
			} else if text != "" && !cell.IsMissing(text) {
				hasText[i] = true
			}
		}
	}
	for i, name := range header.cells { // a text above numbers or times is their name
		isEvident = isEvident || hasValue[i] && !hasText[i] && name != "" && !cell.IsMissing(name)
	}
	if isEvident {
		return ""
	}
	return fmt.Sprintf("each column has text below it too, like that of %.60q", header.cells[0])
}

func (l *layout) useHeader(header row, rows []row) {
	l.names, l.header, l.first = slices.Clone(header.cells), header.line, header.last+1
	l.hasRows = rows[len(rows)-1].line > header.line
}

// namedSeparator returns the separator that a user has written or named.
func namedSeparator(text string) string {
	names := map[string]string{`\t`: "\t", "tab": "\t", "comma": ",", "semicolon": ";", "bar": "|", "space": blanks}
	return cmp.Or(names[strings.ToLower(text)], text)
}

// sample returns the rows of some lines that are not empty.
func sample(lines []string, separator, quotes string) (rows []row) {
	r := rowReader{separator: separator, quotes: quotes, read: func() (line string, err error) {
		if len(lines) == 0 {
			return "", io.EOF
		}
		line, lines = lines[0], lines[1:]
		return line, nil
	}}
	for {
		next, err := r.next()
		if errors.Is(err, io.EOF) {
			return rows
		}
		if next.filled() > 0 {
			rows, r.width = append(rows, next), len(next.cells)
		}
	}
}

// usualWidth returns the number of cells of the rows that together have most cells, and the number of these rows. It ignores rows with
// one cell.
func usualWidth(rows []row) (width, count int) {
	counts := map[int]int{}
	width = 1
	for _, r := range rows {
		if n := len(r.cells); n > 1 && r.err == nil {
			if counts[n]++; counts[n]*n > count*width {
				width, count = n, counts[n]
			}
		}
	}
	return width, count
}

// detectSeparator returns the separator that divides most rows into the same number of cells.
func detectSeparator(file string, lines []string, quotes string, mayBeBlanks bool, notes *record.Notes) string {
	best, bestWidth, bestCount, rival := ",", 1, 0, ""
	for _, separator := range []string{"\t", ",", ";", "|", blanks} {
		rows := slices.DeleteFunc(sample(lines, separator, quotes), func(r row) bool { return r.isComment() && !isCommentedHeader(r) })
		width, count := usualWidth(rows)
		first := slices.IndexFunc(rows, func(r row) bool { return len(r.cells) == width })
		switch {
		case count == 0 || len(rows[0].cells) == 1 && (count < 2 || 2*count <= len(rows)-first):
		case separator == blanks:
			isNumbers := !slices.ContainsFunc(rows[len(rows)-1].cells, func(c string) bool { return !isValue(c) })
			if count == len(rows) && (bestCount == 0 && (mayBeBlanks || isNumbers) || best == "\t" && bestCount < count && isNumbers) {
				return blanks
			}
		case count > bestCount:
			best, bestWidth, bestCount, rival = separator, width, count, ""
		case count == bestCount && best != "\t":
			if rival = separator; width > bestWidth {
				best, bestWidth, rival = separator, width, best
			}
		}
	}
	if rival != "" {
		notes.Guess("%s:1: the separator is read as %q, but %q fits too; --separator decides", file, best, rival)
	}
	return best
}

// isCommentedHeader reports whether a row begins like #id,name.
func isCommentedHeader(r row) bool {
	return len(r.cells) > 1 && strings.HasPrefix(r.text, "#") && !strings.Contains(r.cells[0], " ") && !strings.HasPrefix(r.text, "# ")
}

// findHeader returns the row with the names of the columns. data contains the rows that are no comments.
func findHeader(rows, data []row, width int) (header row, isComment bool) {
	if at := slices.IndexFunc(rows, func(r row) bool { return r.line == data[0].line }); at > 0 {
		last := rows[at-1]
		if len(last.cells) == width && isNames(last) && last.text[0] != '`' && (isCommentedHeader(last) || !isNames(data[0])) {
			return last, true
		}
	}
	top := data[:min(len(data), maxTitleRows)]
	fullest := slices.MaxFunc(top, func(a, b row) int { return a.filled() - b.filled() })
	isBelowTitle, isAfterGap := isNames(fullest), false
	for i := len(top) - 2; i >= 0; i-- {
		r := top[i]
		if r.line >= fullest.line {
			continue
		}
		isAfterGap = isAfterGap || top[i+1].line > r.line+1
		isShort := 2*r.filled() <= width && (width > 2 || r.cells[0] != "") || len(r.cells) < width-1
		isBelowTitle = isBelowTitle && (isShort || isAfterGap && r.cells[0] != "")
	}
	if isBelowTitle {
		return fullest, false
	}
	if at := slices.IndexFunc(top, func(r row) bool { return r.filled() > 1 || len(r.cells) == 2 && r.cells[0] == "" }); at >= 0 && width > 1 {
		return top[at], false
	}
	return top[0], false
}

// isNames reports whether a row can be the names of columns: it has no numbers and times.
func isNames(r row) bool { return !slices.ContainsFunc(r.cells, isValue) }

func isValue(text string) bool {
	_, isPoint := cell.Number(text, '.', true)
	_, isComma := cell.Number(text, ',', true)
	_, isDayFirst := cell.Time(text, cell.DayFirst)
	_, isMonthFirst := cell.Time(text, cell.MonthFirst)
	return (isPoint || isComma) && strings.ContainsAny(text, "0123456789") || isDayFirst || isMonthFirst
}

func isInteger(text string) bool {
	_, err := strconv.ParseUint(text, 10, 64)
	return err == nil
}
