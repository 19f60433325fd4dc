package table

import (
	"context"
	"slices"
	"strings"

	"dragg/graph/types"
	"dragg/load/internal/record"
)

// spellings finds different cells of a column that are the same number, such as 1.1 and 1.10. One of two such cells is longer than the
// number needs, so only these cells are kept.
type spellings struct {
	long        map[float64]example
	isPartial   bool // whether long lacks some cells because of maxSpellings
	hasShortest bool
	decimals    int  // one more than the decimals of the first cell
	isMixed     bool // whether the cells differ in more than their digits
	pair        [2]example
}

// maxSpellings is the number of the long cells that are kept for all columns of a file together.
const maxSpellings = 1 << 18

// add adds a cell with its number. budget is the number of the cells that may still be kept.
func (s *spellings) add(v types.Value, mark byte, at example, budget *int) {
	decimals, isPlain, isShortest := formOf(at.text, mark)
	if s.decimals == 0 {
		s.decimals = decimals + 1
	}
	s.isMixed, s.hasShortest = s.isMixed || !isPlain || s.decimals != decimals+1, s.hasShortest || isShortest
	if isShortest || s.pair[0].line > 0 || s.compare(v, at) {
		return
	}
	if *budget == 0 {
		s.isPartial = true
		return
	}
	if s.long == nil {
		s.long = map[float64]example{}
	}
	*budget--
	s.long[floatOf(v)] = example{at.line, strings.Clone(at.text)}
}

// compare reports whether a kept cell has the same number, and records the pair if its text differs.
func (s *spellings) compare(v types.Value, at example) bool {
	other, ok := s.long[floatOf(v)]
	if ok && other.text != at.text && s.pair[0].line == 0 && v.Type() != types.BigFloat {
		s.pair = [2]example{other, {at.line, strings.Clone(at.text)}}
	}
	return ok
}

func floatOf(v types.Value) float64 {
	f, err := types.Convert(v, types.Float)
	if err != nil {
		return 0
	}
	return f.Float()
}

// formOf describes the text of a number. It is plain if it has only a minus, digits and the decimal mark.
func formOf(text string, mark byte) (decimals int, isPlain, isShortest bool) {
	digits := strings.TrimPrefix(text, "-")
	whole, fraction, hasMark := strings.Cut(digits, string(mark))
	isPlain = whole != "" && strings.Trim(whole, "0123456789") == "" && strings.Trim(fraction, "0123456789") == "" &&
		(digits == text || strings.Trim(whole+fraction, "0") != "")
	return len(fraction), isPlain, isPlain && (!hasMark || !strings.HasSuffix(fraction, "0"))
}

// keepCellsApart makes a column of numbers one of texts if two of its cells would become one value. It may read the file again.
func (f *File) keepCellsApart(ctx context.Context) error {
	numbers := slices.DeleteFunc(slices.Clone(f.columns), func(c *column) bool {
		return c.role != asValue || c.reading != readPoint && c.reading != readComma
	})
	open := slices.DeleteFunc(slices.Clone(numbers), func(c *column) bool {
		s := &c.spellings[c.reading]
		return !s.isMixed || !s.hasShortest || len(s.long) == 0 || s.pair[0].line > 0
	})
	if len(open) > 0 {
		err := f.eachRow(ctx, func(r *row) error {
			if omitted, err := f.checkRow(r); omitted == "" && err == nil {
				for _, c := range open {
					c.compareSpellings(r)
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	for _, c := range numbers {
		c.explainNumbers(f, f.group.cfg.Notes.About(f.path, c.name))
	}
	for _, c := range f.columns {
		c.spellings = [readComma + 1]spellings{}
	}
	return nil
}

func (c *column) compareSpellings(r *row) {
	for _, text := range c.elements(r.cells[c.at]) {
		text = strings.TrimSpace(text)
		if v, ok := c.read(c.reading, text); ok {
			c.spellings[c.reading].compare(v, example{r.line, text})
		}
	}
}

// explainNumbers reports the cells of a column of numbers that may be codes, and changes its reading if two are the same number.
func (c *column) explainNumbers(f *File, notes record.Topic) {
	s, code := &c.spellings[c.reading], c.code[c.reading]
	a, b := s.pair[0], s.pair[1]
	switch isFree := c.typ == types.Default && f.table.Decimal == ""; {
	case a.line > 0 && isFree:
		c.reading = readText
		notes.Guess("%s:%d: column %s is read as text, because %q and %q in line %d would become one number; "+
			"--decimal point or comma reads numbers", f.path, a.line, c.name, a.text, b.text, b.line)
	case a.line > 0:
		notes.Lost("%s:%d: column %s: %q and %q in line %d become one number; a predicate of the type string keeps them apart",
			f.path, a.line, c.name, a.text, b.text, b.line)
	case !isFree:
	case s.isPartial && s.isMixed:
		notes.Guess("%s: column %s is read as numbers, but has too many spellings to check that they stay apart; --text %[2]s keeps them",
			f.path, c.name)
	case code.line > 0:
		v, _ := c.read(c.reading, code.text)
		notes.Guess("%s:%d: column %s: %q is read as the number %s; --text %[3]s keeps the text", f.path, code.line, c.name, code.text, v.Text())
	}
}

// mayBeCode reports whether a number is written like a code or a list: 1E2, or 101,102.
func mayBeCode(v types.Value, text string) bool {
	if v.Type() == types.Int {
		return strings.ContainsAny(text, ".,")
	}
	return strings.ContainsAny(text, "eE") && !strings.ContainsAny(text, ".,+-")
}
