package table

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"dragg/graph/types"
	"dragg/load/internal/record"
)

// spellings finds different cells of a column that are the same number, such as 1.1 and 1.10. One of two such cells is longer than the
// number needs, so only these cells are kept.
type spellings struct {
	long        map[float64]spelled
	isPartial   bool // whether long lacks some cells because of maxSpellings
	hasShortest bool
	decimals    int  // one more than the decimals of the first cell
	isMixed     bool // whether the cells differ in more than their digits
	pair        [2]spelled
}

// spelled is a cell with a number.
type spelled struct {
	example
	column *column
}

func (s spelled) clone() spelled { return spelled{example{s.line, strings.Clone(s.text)}, s.column} }

// maxSpellings is the number of the long cells that are kept for all columns of a load together.
const maxSpellings = 1 << 18

// add adds a cell with its number. budget is the number of the cells that may still be kept.
func (s *spellings) add(v types.Value, mark byte, at spelled, budget *int) {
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
		s.long = map[float64]spelled{}
	}
	*budget--
	s.long[floatOf(v)] = at.clone()
}

// compare reports whether a kept cell has the same number, and records the pair if its text differs.
func (s *spellings) compare(v types.Value, at spelled) bool {
	other, ok := s.long[floatOf(v)]
	if ok && other.text != at.text && s.pair[0].line == 0 && v.Type() != types.BigFloat {
		s.pair = [2]spelled{other, at.clone()}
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

// join adds the spellings of a column to those of the other columns of its predicate.
func (s *spellings) join(c *column) {
	other := &c.spellings[c.reading]
	s.decimals = cmp.Or(s.decimals, other.decimals)
	s.isMixed = s.isMixed || other.isMixed || other.decimals != 0 && other.decimals != s.decimals
	s.pair = cmp.Or(s.pair, other.pair)
	if s.long == nil {
		s.long = other.long
		return
	}
	for _, number := range slices.Sorted(maps.Keys(other.long)) {
		at := other.long[number]
		if v, _ := c.read(c.reading, at.text); !s.compare(v, at) {
			s.long[number] = at
		}
	}
}

// keepCellsApart makes columns of numbers columns of texts if two cells would become one value of a predicate or facet, also in different
// files. It may read the files again.
func (g *Group) keepCellsApart(ctx context.Context) error {
	header := func(f *File) string { return strings.Join(f.names, "\n") }
	err := g.compareColumns(ctx, header)
	if err == nil && slices.ContainsFunc(g.Files, func(f *File) bool { return header(f) != header(g.Files[0]) }) {
		err = g.compareColumns(ctx, func(*File) string { return "" })
	}
	for _, f := range g.Files {
		for _, c := range f.columns {
			c.spellings = [readComma + 1]spellings{}
		}
	}
	return err
}

// compareColumns is keepCellsApart among the files that have the same scope.
func (g *Group) compareColumns(ctx context.Context, scopeOf func(*File) string) error {
	type destination struct {
		scope, edge, predicate string
		reading                reading
	}
	all, of := map[destination]*spellings{}, map[*column]*spellings{}
	var numbers []*column
	for _, f := range g.Files {
		scope := scopeOf(f)
		for _, c := range f.columns {
			if c.role != asValue || c.reading != readPoint && c.reading != readComma {
				continue
			}
			to := destination{scope: scope, predicate: c.predicate, reading: c.reading}
			if f.start != nil {
				to.edge = f.edgeName()
			}
			all[to] = cmp.Or(all[to], &spellings{})
			all[to].join(c)
			of[c], numbers = all[to], append(numbers, c)
		}
	}
	for _, f := range g.Files {
		if err := f.compareSpellings(ctx, of); err != nil {
			return err
		}
	}
	for _, c := range numbers {
		c.explainNumbers(of[c], g.cfg.Notes.About(c.file.path, c.name))
	}
	return nil
}

// compareSpellings compares the cells of the file with the long cells of their predicates, if that can find a pair.
func (f *File) compareSpellings(ctx context.Context, of map[*column]*spellings) error {
	open := slices.DeleteFunc(slices.Clone(f.columns), func(c *column) bool {
		s := of[c]
		return s == nil || !s.isMixed || !c.spellings[c.reading].hasShortest || len(s.long) == 0 || s.pair[0].line > 0
	})
	if len(open) == 0 {
		return nil
	}
	return f.eachRow(ctx, func(r *row) error {
		if omitted, err := f.checkRow(r); omitted == "" && err == nil {
			for _, c := range open {
				c.compareCell(r, of[c])
			}
		}
		return nil
	})
}

func (c *column) compareCell(r *row, s *spellings) {
	for _, text := range c.elements(r.cells[c.at]) {
		text = strings.TrimSpace(text)
		if v, ok := c.read(c.reading, text); ok {
			s.compare(v, spelled{example{r.line, text}, c})
		}
	}
}

// explainNumbers reports the cells of a column of numbers that may be codes, and changes its reading if two are the same number. s has
// the spellings of its predicate. Tables with different columns may well write numbers differently, so they only get a note.
func (c *column) explainNumbers(s *spellings, notes record.Topic) {
	f, code := c.file, c.code[c.reading]
	isFree := c.typ == types.Default && f.table.Decimal == ""
	if pair := cmp.Or(c.spellings[c.reading].pair, s.pair); pair[0].line > 0 {
		a, b := pair[0], pair[1]
		from, to, place := a.column.file, b.column.file, fmt.Sprint("line ", b.line)
		if from != to {
			place = fmt.Sprintf("%s:%d", to.path, b.line)
		}
		isText := isFree && slices.Equal(from.names, to.names)
		if isText {
			c.reading = readText
		}
		switch {
		case c != a.column:
		case isText:
			notes.Guess("%s:%d: column %s is read as text, because %q and %q in %s would become one number; "+
				"--decimal point or comma reads numbers", f.path, a.line, c.name, a.text, b.text, place)
		default:
			notes.Lost("%s:%d: column %s: %q and %q in %s become one number; a predicate of the type string keeps them apart",
				f.path, a.line, c.name, a.text, b.text, place)
		}
	}
	switch {
	case !isFree || c.reading == readText:
	case c.spellings[c.reading].isPartial && s.isMixed:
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
