package workbook

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// codeFormat is a section of a number format that may show a code with leading zeros, such as 00000-0000.
type codeFormat struct {
	// literals contains the texts before, between and after the digits. It is nil if the section shows a plain number.
	literals []string
	// operator and limit are the condition of the section, as in [<=99999]. operator is "" if it has none.
	operator string
	limit    float64
}

// maxFormatBytes is the length of the longest format that Excel accepts.
const maxFormatBytes = 4 * 255

var (
	formatToken = regexp.MustCompile(`(?s)"[^"]*"|[\\_*].|\[[^\]]*\]|.`)
	condition   = regexp.MustCompile(`^\[([<>=]+)(-?[\d.]+)\]$`)
)

// parseCodes returns the sections of a format, or nil if none of them is a code.
func parseCodes(format string) (sections []codeFormat) {
	if len(format) > maxFormatBytes {
		return nil
	}
	section, isCode := codeFormat{literals: []string{""}}, true
	for _, token := range append(formatToken.FindAllString(format, -1), ";") {
		last := &section.literals[len(section.literals)-1]
		switch m := condition.FindStringSubmatch(token); {
		case token == ";":
			if !isCode || len(section.literals) < 3 {
				section.literals = nil
			}
			sections = append(sections, section)
			section, isCode = codeFormat{literals: []string{""}}, true
		case m != nil:
			section.operator = m[1]
			section.limit, _ = strconv.ParseFloat(m[2], 64) // Excel accepts only a number
		case token == "0", token == "#" && len(section.literals) > 1:
			section.literals = append(section.literals, "")
		case token[0] == '"':
			*last += strings.Trim(token, `"`)
		case token[0] == '\\':
			*last += token[1:]
		case strings.Contains("[_*#", token[:1]):
		case strings.Contains(".,%?/eE@", token):
			isCode = false
		default:
			*last += token
		}
	}
	if !slices.ContainsFunc(sections, func(s codeFormat) bool { return s.literals != nil }) {
		return nil
	}
	return sections
}

func (s codeFormat) appliesTo(n float64) bool {
	has := func(sign string) bool { return strings.Contains(s.operator, sign) }
	return s.operator == "" || has("<") && n < s.limit || has(">") && n > s.limit || has("=") && n == s.limit
}

// showCode returns a number as the code that a cell shows, or "" if it is none.
func showCode(sections []codeFormat, n float64) string {
	at := slices.IndexFunc(sections, func(s codeFormat) bool { return s.appliesTo(n) })
	if at < 0 || sections[at].literals == nil || n < 0 || n >= 1e15 || n != math.Floor(n) {
		return ""
	}
	literals := sections[at].literals
	digits := fmt.Sprintf("%0*d", len(literals)-1, int64(n))
	extra := len(digits) - (len(literals) - 1)
	var b strings.Builder
	b.WriteString(literals[0] + digits[:extra])
	for i, literal := range literals[1:] {
		b.WriteByte(digits[extra+i])
		b.WriteString(literal)
	}
	return strings.TrimSpace(b.String())
}
