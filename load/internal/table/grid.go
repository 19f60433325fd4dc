package table

import (
	"context"
	"encoding/json"
	"errors"
	"strconv"
	"strings"

	"dragg/graph/types"
	"dragg/load/internal/record"
)

// Grid is a table whose file has cells instead of text, such as Parquet or a sheet of a workbook.
type Grid struct {
	// Format is the name of the format for users.
	Format string
	// Fields describes the columns if the file does. Otherwise it is nil, and the header is among the rows.
	Fields []Field
	// IsSheet is set if the path is that of a workbook, followed by the name of a sheet.
	IsSheet bool
	// Extents has an entry for each column of a sheet.
	Extents []Extent
	// Rows calls fn with the rows in order, which have the same number of cells. fn may keep them. Numbers have a decimal point, times are
	// in RFC 3339, and a missing value is "". Errors of fn are returned unchanged.
	Rows func(fn func(number int, cells []string) error) error
}

// Field is a column with a declared type.
type Field struct {
	Name string
	Type types.ID
	// IsList is set if each cell is a JSON array of values of the type.
	IsList bool
}

// Extent contains the numbers of the last rows in which a column has a value, and a value that is no text.
type Extent struct{ LastValue, LastTyped int }

var errSampled = errors.New("the sample is complete")

// detectGrid finds the names of the columns of a grid.
func (f *File) detectGrid() (err error) {
	f.layout = (layout{hasRows: true})
	if f.grid.Fields != nil {
		for _, field := range f.grid.Fields {
			f.names = append(f.names, field.Name)
		}
		return nil
	}
	var rows []row
	err = f.grid.Rows(func(number int, cells []string) error {
		if r := gridRow(number, cells); number >= f.table.Header && r.filled() > 0 {
			rows = append(rows, r)
		}
		if len(rows) == sampleLines {
			return errSampled
		}
		return nil
	})
	if err != nil && !errors.Is(err, errSampled) {
		return err
	}
	f.layout, err = layoutOfRows(f.path, layout{}, rows, &f.table, f.notes)
	for f.header > 0 && len(f.names) > 1 && f.margin < len(f.grid.Extents) && f.grid.Extents[f.margin].LastValue < f.header {
		f.margin, f.names = f.margin+1, f.names[1:]
	}
	return err
}

func gridRow(number int, cells []string) row {
	return row{line: number, last: number, cells: cells, text: strings.Join(cells, "\t"), isData: true}
}

// eachGridRow is eachRow for a grid.
func (f *File) eachGridRow(ctx context.Context, fn func(*row) error) error {
	var r row
	return f.grid.Rows(func(number int, cells []string) error {
		if r = gridRow(number, cells[f.margin:]); number < f.first || r.filled() == 0 || ctx.Err() != nil {
			return ctx.Err()
		}
		return fn(&r)
	})
}

// declare gives the columns the types that a grid has for them.
func (f *File) declare() {
	for i, c := range f.columns {
		switch {
		case i < len(f.grid.Fields):
			field := f.grid.Fields[i]
			if c.typ, c.declared, c.isVerbatim, c.isArray = field.Type, field.Type, true, field.IsList; c.isArray {
				c.list = ","
			}
		case f.margin+i < len(f.grid.Extents):
			c.hasOnlyTexts = f.grid.Extents[f.margin+i].LastTyped < f.first
		}
	}
}

// findVectors makes the lists of a grid vectors if the mapping or the schema asks for that.
func (f *File) findVectors() {
	for _, c := range f.columns {
		isVector := c.typ == types.Vector
		if typeOf := f.group.cfg.TypeOf; c.isArray && typeOf != nil {
			typ, _ := typeOf(c.predicate)
			isVector = isVector || typ == types.Vector
		}
		if c.isArray && isVector {
			c.typ, c.declared, c.isArray, c.list = types.Vector, types.Vector, false, ""
		}
	}
}

// releaseStrings drops the declared type of a column of strings whose predicate has numbers, so that it gets the checks of a text file.
func (f *File) releaseStrings(c *column) {
	typeOf := f.group.cfg.TypeOf
	if typeOf == nil || f.table.IsExport || !c.isDeclared() || c.typ != types.String {
		return
	}
	if typ, ok := typeOf(c.predicate); ok && (typ == types.Int || typ == types.Float || typ == types.BigFloat) {
		c.typ = types.Default
	}
}

// isDeclared reports whether the column has the type that its file declares, so that its cells need no guess.
func (c *column) isDeclared() bool { return c.declared != types.Default && c.typ == c.declared }

// observeDeclared is observe for a whole cell of a column with a declared type.
func (c *column) observeDeclared(line int, text string) {
	if c.typ == types.Float && strings.Contains(text, "NaN") {
		c.missing.keep(line, "NaN")
	}
	if text != "" {
		c.values++
	}
}

func (c *column) explainDeclared(file string, notes record.Topic) {
	if c.missing.line > 0 {
		notes.Lost("%s:%d: column %s: NaN is read as a missing value", file, c.missing.line, c.name)
	}
}

// declaredValue is value for a column with a declared type.
func (c *column) declaredValue(text string) (types.Value, error) {
	v, err := types.Parse(text, c.typ)
	if err != nil && c.typ == types.Int { // an unsigned number with 64 bits
		return types.Parse(text, types.BigFloat)
	}
	return v, err
}

// arrayElements returns the texts of the elements of a JSON array that are not null, and their positions.
func arrayElements(text string) (elements []string, positions []int) {
	var all []json.RawMessage
	if json.Unmarshal([]byte(text), &all) != nil {
		return []string{text}, []int{0}
	}
	for i, raw := range all {
		element := string(raw)
		if element == "null" || raw[0] == '"' && json.Unmarshal(raw, &element) != nil {
			continue
		}
		elements, positions = append(elements, element), append(positions, i)
	}
	return elements, positions
}

// restorePositions corrects the facets of Record.MakeSequence for an array in which some elements are missing.
func (c *column) restorePositions(text string, statements []record.Statement) {
	elements, all := arrayElements(text)
	var positions []int
	for i, element := range elements {
		if !c.isMissing(element) {
			positions = append(positions, all[i])
		}
	}
	for _, s := range statements {
		s.Facets[0].Value = types.OfInt(int64(positions[s.Facets[0].Value.Int()]))
		if len(s.Facets) == 1 {
			continue
		}
		repeats := strings.Split(s.Facets[1].Value.Text(), ",")
		for i, repeat := range repeats {
			at, _ := strconv.Atoi(repeat) // MakeSequence has written it
			repeats[i] = strconv.Itoa(positions[at])
		}
		s.Facets[1].Value = types.OfString(strings.Join(repeats, ","))
	}
}
