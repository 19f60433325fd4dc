package table

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"regexp"
	"strings"

	"dragg/graph/types"
	"dragg/load/internal/cell"
	"dragg/load/internal/record"
)

// role is the meaning of a column.
type role uint8

const (
	asValue      role = iota // a value, or a facet in a row that is an edge
	asNothing                // omitted
	asReference              // an edge to the row with this key
	asLabel                  // types of the graph node
	asStart                  // key of the row at which an edge begins
	asEnd                    // key of the row at which it ends
	asEdgeName               // predicate of the edge
	asAttributes             // facets of the edge, as a dictionary of Python
)

// reading is a way to read the texts of a column.
type reading uint8

const (
	readText reading = iota
	readPoint
	readComma
	readBool
	readTime // without dates such as 01/02/2024
	readDayFirst
	readMonthFirst
	readings // the number of the readings that are tried; the user selects the following ones
	readSerial
	readSerial1904
)

// column is a column of a file.
type column struct {
	name      string // unique in the file
	at        int    // position in the file, from 0
	predicate string
	role      role
	file      *File  // nil for the key of nodes that no file has
	list      string // separator of several values; "" for one
	index     string
	target    *keySpace // of a reference, start or end
	// typ is the type that a mapping, a header or the schema requires; Default if the values decide.
	typ          types.ID
	isFromSchema bool
	isNeo4j      bool // whether the header has the type, and the values the forms of Neo4j
	options      neo4jOptions
	declaration

	profile
	reading reading
}

// declaration is the knowledge about a column that does not come from the texts of its cells.
type declaration struct {
	declared     types.ID // type in the file; Default if it has none
	lang         string   // language tag of the values
	isVerbatim   bool     // whether each text is a value, even \N
	isArray      bool     // whether each cell is a JSON array
	hasOnlyTexts bool     // whether a sheet has no number, date or boolean in the column
}

// profile describes the values of a column.
type profile struct {
	values      int                 // number of the values that are no words for a missing one
	fits        [readings]int       // number of the values that each reading accepts
	misfit      [readings]example   // the first value that each reading does not accept
	first       example             // the first value
	marked      example             // the first number with a point or comma
	missing     example             // the first word for a missing value
	hasFraction [readComma + 1]bool // whether a number is no int
	isHuge      bool                // whether an integer has more than 64 bits
	hasNoDay    bool                // whether a number is no likely serial date
	spelling    string              // of the booleans; "?" if they have several
	booleans    [2]bool             // whether false and true occur
	spellings   [readComma + 1]spellings
	code        [readComma + 1]example // the first number that may be a code
	infinite    example                // the first infinite number
	noPoint     example                // the first point of Neo4j that is no place on the earth
}

// example is a value with its line, which is 0 if there is no such value.
type example struct {
	line int
	text string
}

func (e *example) keep(line int, text string) {
	if e.line == 0 {
		*e = example{line, strings.Clone(text[:min(len(text), 60)])}
	}
}

// maxMisfits is the number of misfits after which a reading is no longer tried, unless it accepts more values than that.
const maxMisfits = 100

// observe adds a value to the profile. budget is the number of the spellings that may still be kept.
func (c *column) observe(line int, text string, budget *int) {
	if text = strings.TrimSpace(text); text == "" || c.typ == types.String && text != `\N` {
		return
	}
	if cell.IsMissing(text) {
		if text == `\N` && c.missing.text != text { // the only word that a column of texts loses
			c.missing = example{}
		}
		c.missing.keep(line, text)
		return
	}
	c.values++
	c.first.keep(line, text)
	if c.typ == types.Geo && c.isNeo4j && pointAsGeoJSON(text, c.options.crs) == text {
		c.noPoint.keep(line, text)
	}
	isPlain, isTime := !strings.ContainsAny(text, ".,"), false
	var v types.Value
	ok := false
	for r := readPoint; r < readings; r++ {
		switch isHopeless := c.values-c.fits[r] > max(maxMisfits, c.fits[r]) && c.typ == types.Default; {
		case r == readComma && isPlain && ok, r > readTime && isTime && !mayBeMonthFirst(text): // the same result as before
		case isHopeless:
			ok = false
		default:
			v, ok = c.read(r, text)
		}
		if !ok {
			c.misfit[r].keep(line, text)
			continue
		}
		c.fits[r]++
		isTime = isTime || r == readTime
		c.count(r, v, line, text)
		if r <= readComma && (c.typ == types.Default || c.isFromSchema) {
			c.spellings[r].add(v, ".,"[r-readPoint], spelled{example{line, text}, c}, budget)
		}
	}
}

// mayBeMonthFirst reports whether a time begins with a number that is not the year.
func mayBeMonthFirst(text string) bool { return text[1] == '.' || text[2] == '.' }

// count adds the details of a value that a reading has accepted.
func (c *column) count(r reading, v types.Value, line int, text string) {
	switch {
	case r <= readComma:
		if strings.ContainsAny(text, ".,") {
			c.marked.keep(line, text)
		}
		if v.Type() == types.Float && math.IsInf(v.Float(), 0) {
			c.infinite.keep(line, text)
		}
		if mayBeCode(v, text) {
			c.code[r].keep(line, text)
		}
		isHuge := v.Type() == types.BigFloat && !strings.ContainsAny(text, ".,eE")
		c.isHuge, c.hasNoDay = c.isHuge || isHuge, c.hasNoDay || !isLikelyDay(v)
		c.hasFraction[r] = c.hasFraction[r] || v.Type() != types.Int && !isHuge
	case r == readBool:
		_, spelling, _ := cell.Bool(text)
		if c.spelling = cmp.Or(c.spelling, spelling); c.spelling != spelling {
			c.spelling = "?"
		}
		c.booleans[0], c.booleans[1] = c.booleans[0] || !v.Bool(), c.booleans[1] || v.Bool()
	}
}

// read returns the value of a text in one reading.
func (c *column) read(r reading, text string) (types.Value, bool) {
	isExpected := c.typ != types.Default && !c.isFromSchema
	switch r {
	case readPoint:
		return cell.Number(text, '.', isExpected)
	case readComma:
		return cell.Number(text, ',', isExpected)
	case readBool:
		v, _, ok := cell.Bool(text)
		return types.OfBool(v), ok
	case readTime:
		return cell.Time(text, cell.Unknown)
	case readDayFirst:
		return cell.Time(text, cell.DayFirst)
	case readMonthFirst:
		return cell.Time(text, cell.MonthFirst)
	case readSerial, readSerial1904:
		if v, ok := cell.SerialTime(text, r == readSerial1904); ok {
			return v, true
		}
		return cell.Time(text, cell.Unknown)
	default:
		return types.OfString(text), true
	}
}

// shows reports whether the column can only be read with the decimal mark of r.
func (c *column) shows(r reading) bool {
	return c.fits[r] == c.values && c.fits[readPoint+readComma-r] < c.values && c.hasFraction[r]
}

// conventions are the forms of numbers and dates in a file. A reading is readText if it is unknown.
type conventions struct {
	file        string
	mark, order reading
	serial      reading // of numbers that are dates
	isMarkSet   bool    // whether the user has set the mark
	isOrderSet  bool
	isSemicolon bool
}

// choose chooses the reading of the column.
func (c *column) choose(in conventions, all *record.Notes) error {
	notes := all.About(in.file, c.name)
	if c.isDeclared() {
		c.explainDeclared(in.file, notes)
		return nil
	}
	if p := c.noPoint; p.line > 0 {
		c.typ = types.String
		notes.Add("%s:%d: column %s is read as text, because %q is not just a longitude and a latitude", in.file, p.line, c.name, p.text)
	}
	number, numberDoubt := c.chooseNumber(in)
	time, timeDoubt := c.chooseTime(in)
	doubt := ""
	switch isNumber := c.typ == types.Int || c.typ == types.Float || c.typ == types.BigFloat; {
	case c.chooseSerial(in, notes):
		c.reading = in.serial
	case c.hasOnlyTexts && c.typ == types.Default && c.values > 0 && c.fits[number] == c.values:
		notes.Guess("%s:%d: column %s has only numbers that are saved as text, and stays text; a mapping can set its type",
			in.file, c.first.line, c.name)
	case c.typ == types.Bool:
		c.reading = readBool
	case isNumber || c.typ == types.Default && c.values > 0 && c.fits[number] == c.values && (!c.isHuge || c.hasFraction[number]):
		c.reading, doubt = number, numberDoubt
	case c.typ == types.DateTime || c.typ == types.Default && c.values > 0 && c.fits[time] == c.values:
		c.reading, doubt = time, timeDoubt
	case c.typ != types.Default || c.values == 0:
	case c.fits[readBool] == c.values && (c.spelling == "true" || c.spelling != "?" && c.booleans == [2]bool{true, true}):
		c.reading = readBool
	default:
		c.explainText(in.file, number, time, notes)
	}
	switch {
	case doubt != "" && c.typ != types.Default:
		return errors.New(doubt)
	case doubt != "":
		c.reading = readText
		all.Guess("%s; the column is read as text", doubt)
	case c.reading == readBool && c.typ == types.Default && c.spelling != "true":
		notes.Guess("%s:%d: column %s: %q is read as a boolean; --text %[3]s keeps the text", in.file, c.first.line, c.name, c.first.text)
	case (c.reading == readDayFirst || c.reading == readMonthFirst) && !in.isOrderSet && c.fits[readDayFirst] == c.fits[readMonthFirst]:
		notes.Guess("%s:%d: column %s: %q is read in the order of the other dates in the file; --dates dmy or mdy decides",
			in.file, c.first.line, c.name, c.misfit[readTime].text)
	case c.reading == readComma && c.marked.line > 0 && !in.isMarkSet && !in.isSemicolon:
		notes.Guess("%s:%d: column %s: %q is read with a decimal comma; --decimal point keeps it as text",
			in.file, c.marked.line, c.name, c.marked.text)
	}
	if i := c.infinite; i.line > 0 && c.reading != readText {
		notes.Add("%s:%d: column %s: %q is stored, but the JSON of a query cannot show it", in.file, i.line, c.name, i.text)
	}
	if m := c.missing; m.line > 0 && c.isMissing(m.text) {
		notes.Lost("%s:%d: column %s: %q is read as a missing value; --text %[3]s keeps the text", in.file, m.line, c.name, m.text)
	} else if strings.EqualFold(m.text, "null") {
		notes.Guess("%s:%d: column %s: %[4]q is read as text; --missing %[4]s leaves it out", in.file, m.line, c.name, m.text)
	}
	return nil
}

// chooseNumber returns the reading for the numbers of the column. doubt is not "" if another reading is as likely.
func (c *column) chooseNumber(in conventions) (r reading, doubt string) {
	point, comma := c.fits[readPoint], c.fits[readComma]
	switch {
	case in.isMarkSet:
		return in.mark, ""
	case c.marked.line == 0 || point > comma:
		return readPoint, ""
	case comma > point && c.hasFraction[readComma]:
		return readComma, ""
	case comma > point && in.mark != readComma: // 10.100.200.250 is an address
		return readPoint, ""
	case in.mark != readText:
		return in.mark, ""
	case !in.isSemicolon && !c.hasFraction[readComma]:
		return readPoint, ""
	}
	return readPoint, fmt.Sprintf("%s:%d: column %s: %q may have a decimal mark or a separator of thousands: "+
		"--decimal point or --decimal comma decides", in.file, c.marked.line, c.name, c.marked.text)
}

// chooseTime is like chooseNumber, for times.
func (c *column) chooseTime(in conventions) (r reading, doubt string) {
	plain, day, month := c.fits[readTime], c.fits[readDayFirst], c.fits[readMonthFirst]
	switch {
	case in.isOrderSet:
		return in.order, ""
	case plain >= max(day, month):
		return readTime, ""
	case day > month:
		return readDayFirst, ""
	case month > day:
		return readMonthFirst, ""
	case in.order != readText:
		return in.order, ""
	}
	first := c.misfit[readTime]
	return readDayFirst, fmt.Sprintf("%s:%d: column %s: %q may begin with the day or the month: --dates dmy or --dates mdy decides",
		in.file, first.line, c.name, first.text)
}

// explainText adds a note if a few values make a column of numbers or times a column of texts.
func (c *column) explainText(file string, number, time reading, notes record.Topic) {
	for _, r := range []reading{number, time} {
		if m := c.misfit[r]; m.line > 0 && 2*c.fits[r] >= c.values {
			notes.Add("%s:%d: column %s is read as text because of %q; a mapping can set its type", file, m.line, c.name, m.text)
			return
		}
	}
	if f := c.first; shortDate.MatchString(f.text) {
		notes.Add("%s:%d: column %s is read as text, because the year of %q lacks its century", file, f.line, c.name, f.text)
	} else if withUnit.MatchString(f.text) {
		notes.Add("%s:%d: column %s is read as text, because %q has a unit; remove it to get numbers", file, f.line, c.name, f.text)
	}
}

var (
	shortDate = regexp.MustCompile(`^\d\d?/\d\d?/\d\d$`)
	withUnit  = regexp.MustCompile(`^(?:-?\p{Sc} ?-?\d[\d.,]*|-?\d[\d.,]*(?: ?[%\p{Sc}]| [a-z]{1,2}| [A-Z]{3}))$`)
)

// isMissing reports whether a text stands for no value. In a column of texts, NA may be Namibia.
func (c *column) isMissing(text string) bool {
	if c.isDeclared() {
		return c.typ == types.Float && text == "NaN"
	}
	isText := c.reading == readText && (c.typ.Textual() || c.typ == types.Default)
	text = strings.TrimSpace(text)
	return text == `\N` && !c.isVerbatim || !isText && (text == "" || cell.IsMissing(text))
}

// value returns the value of a text.
func (c *column) value(text string) (types.Value, error) {
	if c.reading == readText && (c.typ.IsString() || c.typ == types.Password) {
		if c.typ == types.Password {
			return types.OfPassword(text), nil
		}
		return types.OfString(text), nil
	}
	if c.isDeclared() {
		v, err := c.declaredValue(text)
		if err != nil {
			err = fmt.Errorf("column %s: %.60q is no %s; --text %[1]s keeps the text", c.name, text, c.typ)
		}
		return v, err
	}
	text = strings.TrimSpace(text)
	if c.typ == types.Geo {
		text = pointAsGeoJSON(text, c.options.crs)
	}
	v, ok := c.read(c.reading, text)
	if ok && c.options.zone != nil && v.Type() == types.DateTime {
		v = cell.InZone(v, text, c.options.zone)
	}
	if c.typ == types.Default && ok {
		return v, nil
	}
	if !ok && c.typ == types.DateTime {
		v, ok = types.OfString(text), true // a year, or a month
	}
	converted, err := types.Convert(v, c.typ)
	switch isRounded := c.typ == types.Float && v.Type() == types.BigFloat; {
	case ok && v.Type() == types.Float && c.typ == types.BigFloat: // the digits of the text, not those of the nearest float
		return types.Parse(v.Text(), types.BigFloat)
	case ok && err == nil && (isRounded || types.IsLossless(v, converted)):
		return converted, nil
	case c.typ == types.DateTime && c.reading < readSerial && serialNumber.MatchString(text):
		return v, fmt.Errorf("column %s: %.60q is no datetime; if it is a date of a spreadsheet, use --dates excel", c.name, text)
	case c.isFromSchema:
		return v, fmt.Errorf("column %s: %.60q does not fit the predicate %s, which has the type %s: change its type with dragg schema, "+
			"or choose another predicate in a mapping", c.name, text, c.predicate, c.typ)
	}
	return v, fmt.Errorf("column %s: %.60q is no %s", c.name, text, c.typ)
}
