package client

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/mattn/go-runewidth"

	"dragg/cmd/internal/cyphertext"
	"dragg/internal/textfile"
)

// readRows calls visit for each row in the JSON of a Cypher result, and returns the columns. Numbers are of the type json.Number.
func readRows(result []byte, visit func(row []any)) (columns []string, err error) {
	var all struct {
		Columns []string
		Rows    []json.RawMessage
	}
	if err := json.Unmarshal(result, &all); err != nil {
		return nil, fmt.Errorf("cannot parse the result: %w", err)
	}
	for _, text := range all.Rows {
		var row []any
		d := json.NewDecoder(bytes.NewReader(text))
		d.UseNumber()
		if err := d.Decode(&row); err != nil || len(row) != len(all.Columns) {
			return nil, errors.New("cannot parse a row of the result")
		}
		visit(row)
	}
	return all.Columns, nil
}

// writeRowsAsCSV writes the result of a statement as CSV. Null is an empty cell; lists, maps, nodes and paths are JSON.
func writeRowsAsCSV(out io.Writer, result []byte, isTerminal bool) error {
	t := &resultTable{isTerminal: isTerminal}
	var lines []byte
	columns, err := readRows(result, func(row []any) {
		cells := make([]string, len(row))
		for i, v := range row {
			switch text, isText := textOf(v); {
			case isText:
				cells[i] = t.text(text)
			case v != nil:
				cells[i] = compactJSON(v)
			}
		}
		lines = textfile.AppendCSVRow(lines, cells)
	})
	if err != nil || len(columns) == 0 {
		return err
	}
	for i, name := range columns {
		columns[i] = t.text(name)
	}
	_, err = out.Write(append(textfile.AppendCSVRow(nil, columns), lines...))
	return err
}

func compactJSON(v any) string {
	var b strings.Builder
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	_ = e.Encode(v) // it was decoded from JSON
	return visible(strings.TrimSuffix(b.String(), "\n"))
}

// writeRowsAsTable writes the result of a statement for people.
func writeRowsAsTable(out io.Writer, result []byte) error {
	var rows [][]string
	hasText := map[int]bool{} // by column
	columns, err := readRows(result, func(row []any) {
		cells := make([]string, len(row))
		for i, v := range row {
			_, isNumber := v.(json.Number)
			cells[i], hasText[i] = cellText(v), hasText[i] || !isNumber && v != nil
		}
		rows = append(rows, cells)
	})
	if err != nil {
		return err
	}
	w := bufio.NewWriter(out)
	writeTable(w, columns, rows, func(column int) bool { return !hasText[column] })
	if len(rows) == 1 {
		fmt.Fprintln(w, "(1 row)")
	} else {
		fmt.Fprintf(w, "(%d rows)\n", len(rows))
	}
	return w.Flush()
}

// maxColumnWidth is the width up to which a table pads its cells. A wider cell is not cut, but moves the rest of its row.
const maxColumnWidth = 160

// writeTable writes a table with a line below its header. It changes the cells. w must keep its errors.
func writeTable(w io.Writer, header []string, rows [][]string, isRightAligned func(column int) bool) {
	if len(header) == 0 {
		return
	}
	widths, rule := make([]int, len(header)), make([]string, len(header))
	rows = append([][]string{header, rule}, rows...)
	for _, row := range rows {
		for i := range row {
			row[i] = visible(row[i])
			widths[i] = min(max(widths[i], runewidth.StringWidth(row[i])), maxColumnWidth)
		}
	}
	for i, width := range widths {
		rule[i] = strings.Repeat("-", width)
	}
	for _, row := range rows {
		for i, cell := range row {
			if isRightAligned(i) {
				row[i] = runewidth.FillLeft(cell, widths[i])
			} else {
				row[i] = runewidth.FillRight(cell, widths[i])
			}
		}
		fmt.Fprintln(w, strings.TrimRight(strings.Join(row, "  "), " "))
	}
}

// visible replaces the characters that move the cursor, start a command of the terminal, or reverse the rest of a line, by escapes.
func visible(text string) string {
	isHidden := func(r rune) bool {
		return unicode.IsControl(r) || r >= 0x2028 && r <= 0x202e || r >= 0x2066 && r <= 0x2069
	}
	if !strings.ContainsFunc(text, isHidden) {
		return text
	}
	var b strings.Builder
	for _, r := range text {
		switch {
		case r == '\n' || r == '\r' || r == '\t':
			b.WriteString(strings.Trim(strconv.QuoteRune(r), "'"))
		case isHidden(r):
			fmt.Fprintf(&b, `\u%04x`, r)
		default:
			b.WriteRune(r)
		}
	}
	return b.String()
}

// textOf returns the text of a string, or of a value that JSON lacks and that has a text, such as a date.
func textOf(v any) (text string, ok bool) {
	if object, _ := v.(map[string]any); object["$type"] != nil {
		v = object["value"]
	}
	text, ok = v.(string)
	return text, ok
}

// cellText returns a value for a table: a text without quotes, and other values as in a statement.
func cellText(v any) string {
	if text, ok := textOf(v); ok {
		return text
	}
	return literal(v)
}

var quoteEscapes = strings.NewReplacer(`\`, `\\`, `'`, `\'`)

// literal returns a value as it is written in a statement.
func literal(v any) string {
	switch v := v.(type) {
	case nil:
		return "null"
	case string:
		return "'" + quoteEscapes.Replace(v) + "'"
	case []any:
		elements := make([]string, len(v))
		for i, e := range v {
			elements[i] = literal(e)
		}
		return "[" + strings.Join(elements, ", ") + "]"
	case map[string]any:
		return objectLiteral(v)
	}
	return fmt.Sprint(v)
}

func objectLiteral(object map[string]any) string {
	switch kind := object["$type"]; kind {
	case nil:
		return mapLiteral(object)
	case "map":
		return mapLiteral(object["value"])
	case "node":
		return "(" + entityLiteral(listOf(object["labels"]), object["properties"]) + ")"
	case "relationship":
		return "[" + entityLiteral([]any{object["type"]}, object["properties"]) + "]"
	case "path":
		return pathLiteral(listOf(object["nodes"]), listOf(object["relationships"]))
	case "point":
		delete(object, "$type")
		return "point(" + mapLiteral(object) + ")"
	case "float":
		return fmt.Sprint(object["value"])
	default:
		return fmt.Sprintf("%s(%s)", kind, literal(object["value"]))
	}
}

func mapLiteral(v any) string {
	object, _ := v.(map[string]any)
	entries := slices.Sorted(maps.Keys(object))
	for i, key := range entries {
		entries[i] = cyphertext.QuoteName(key) + ": " + literal(object[key])
	}
	return "{" + strings.Join(entries, ", ") + "}"
}

func entityLiteral(names []any, properties any) (text string) {
	for _, name := range names {
		text += ":" + cyphertext.QuoteName(fmt.Sprint(name))
	}
	if entries := mapLiteral(properties); entries != "{}" {
		text += " " + entries
	}
	return strings.TrimPrefix(text, " ")
}

func pathLiteral(nodes, relationships []any) string {
	var b strings.Builder
	for i, node := range nodes {
		b.WriteString(literal(node))
		if i >= len(relationships) {
			break
		}
		from, _ := node.(map[string]any)
		if next, _ := relationships[i].(map[string]any); fmt.Sprint(next["start"]) == fmt.Sprint(from["id"]) {
			b.WriteString("-" + literal(next) + "->")
		} else {
			b.WriteString("<-" + literal(next) + "-")
		}
	}
	return b.String()
}

func listOf(v any) []any {
	list, _ := v.([]any)
	return list
}
