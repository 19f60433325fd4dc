package table

import (
	"regexp"
	"strings"

	"dragg/graph/types"
	"dragg/load/internal/cell"
	"dragg/load/internal/record"
)

// A spreadsheet stores a date as a number of days, its serial date. It saves this number if the cell has lost its format.

var (
	serialNumber = regexp.MustCompile(`^\d{5}(?:[.,]\d+)?$`)
	wordStart    = regexp.MustCompile(`(\p{Ll})(\p{Lu})`)
	// dateName and otherName match names in lower case, in which a character that is no letter separates the words.
	dateName = regexp.MustCompile(`(?:^|\PL)(?:(?:birth|due|start|end|order|ship|hire)?date|\pL*datum|fecha|datetime|timestamp|` +
		`(?:birth)?day|born|dob|created|updated|modified|joined|hired|shipped|since|until|due|deadline|expires|expiry)` +
		`(?:$|\PL)|\PL(?:at|on)$`)
	otherName = regexp.MustCompile(`(?:^|\PL)(?:id|key|by|per|count|amount|total)(?:$|\PL)`)
)

// isLikelyDay reports whether a number is the serial date of a day from 1908 to 2119. Lower numbers may be years.
func isLikelyDay(v types.Value) bool {
	if v.Type() == types.Int {
		return v.Int() >= 3000 && v.Int() <= 80_000
	}
	return v.Type() == types.Float && v.Float() >= 3000 && v.Float() <= 80_000
}

// chooseSerial reports whether the numbers of the column are read as serial dates. That is never a guess: without the user's choice, a
// column that looks like dates only gets a note.
func (c *column) chooseSerial(in conventions, notes record.Topic) bool {
	numbers := max(c.fits[readPoint], c.fits[readComma])
	if numbers == 0 || c.typ != types.Default {
		return numbers > 0 && c.typ == types.DateTime && in.serial != readText
	}
	name := strings.ToLower(wordStart.ReplaceAllString(c.name, "$1 $2"))
	v, ok := cell.SerialTime(c.first.text, in.serial == readSerial1904)
	if !ok || numbers < c.values || c.hasNoDay || !dateName.MatchString(name) || otherName.MatchString(name) {
		return false
	}
	if in.serial == readText {
		notes.Guess("%s:%d: column %s: %q is read as a number, but may be the date %.10s of a spreadsheet: --dates excel reads it so",
			in.file, c.first.line, c.name, c.first.text, v.Text())
		return false
	}
	notes.Add("%s:%d: column %s: %q is read as the date %.10s", in.file, c.first.line, c.name, c.first.text, v.Text())
	return true
}
