package textfile

import (
	"regexp"
	"strings"
)

// formulaStart matches a text that a spreadsheet would run, or from which it would remove an apostrophe.
var formulaStart = regexp.MustCompile(`^(?:[\s\p{Z}]*[-=+@＝＋－＠]|['\t\r])`)

// ProtectText returns a text that stays text in a spreadsheet, by an apostrophe before it if necessary. Removing a leading apostrophe
// restores the text.
func ProtectText(text string) string {
	if text != "" && (text[0] < 'A' || text[0] > 'z') && formulaStart.MatchString(text) {
		return "'" + text
	}
	return text
}

// AppendCSVRow appends a line of CSV. Unlike encoding/csv, it also quotes the cells that a reader may trim, or split at semicolons.
func AppendCSVRow(line []byte, cells []string) []byte {
	for i, cell := range cells {
		if i > 0 {
			line = append(line, ',')
		}
		if strings.ContainsAny(cell, "\",;\t\r\n") || strings.TrimSpace(cell) != cell || cell == "" && len(cells) == 1 {
			cell = `"` + strings.ReplaceAll(cell, `"`, `""`) + `"`
		}
		line = append(line, cell...)
	}
	return append(line, '\n')
}
