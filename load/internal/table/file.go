package table

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"dragg/graph/types"
	"dragg/load/internal/record"
	"dragg/schema"
)

// File is a table, or a part of one.
type File struct {
	group  *Group
	source Source
	grid   *Grid // nil for a text
	path   string
	entry  string // name in the mapping; "" if there is none
	table  Table
	notes  *record.Notes // about the layout

	shortName, fullName string // of the table, without and with its directory
	partition           string // the directories such as /year=2024 above a part

	layout
	columns    []*column
	types      []string  // of the graph nodes, unless a column has their labels
	space      *keySpace // nil if the rows have no key
	key        []*column
	start, end *column            // nil if no row is an edge
	isAPOC     bool               // whether the file can have both nodes and edges
	isNeo4j    bool               // whether the header has the roles of the columns
	byName     map[string]*column // by each name, also in lower case after a line end
}

// Sizes of the beginning of a file from which its form is detected.
const (
	sampleLines = 200
	sampleBytes = 1 << 20
)

func (f *File) detect() (err error) {
	if f.grid != nil {
		return f.detectGrid()
	}
	in, closer, err := f.source.Open(f.table.Encoding)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, closer.Close()) }()
	var lines []string
	for size, n := 0, 0; n < sampleLines+f.table.Header && size < sampleBytes; {
		line, err := in.Line()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return fmt.Errorf("%s:%d: %w", f.path, len(lines)+1, err)
		}
		lines, size = append(lines, string(line)), size+len(line)+1
		if r := (row{text: lines[len(lines)-1]}); len(line) > 0 && !r.isComment() {
			n++
		}
	}
	f.layout, err = detectLayout(f.path, lines, &f.table, f.notes)
	if err == nil && !utf8.ValidString(strings.Join(f.names, "")) {
		err = fmt.Errorf("%s:%d: %w", f.path, f.header, errEncoding)
	}
	return err
}

// describe creates the columns from the header and the mapping.
func (f *File) describe(ctx context.Context) error {
	t := &f.table
	if len(f.names) > maxColumns {
		return fmt.Errorf("the table has more columns than the limit of %d", maxColumns)
	}
	names := f.names
	if !t.IsExport { // in an export, a name such as :LABEL is an ordinary predicate
		names, f.isAPOC = typedHeader(names)
		f.isNeo4j = isNeo4jHeader(names)
	}
	f.types = []string{record.Name(cmp.Or(t.Type, f.defaultName()))}
	if err := f.addColumns(names); err != nil {
		return err
	}
	if f.grid != nil {
		f.declare()
	}
	for _, name := range t.Text {
		if c := f.column(name); c != nil {
			c.typ, c.isVerbatim = types.String, true
		}
	}
	for _, name := range slices.Sorted(maps.Keys(t.Columns)) {
		c, err := f.needColumn(name)
		if err != nil {
			return err
		}
		c.apply(t.Columns[name])
		if t.IsExport {
			c.declared, c.isVerbatim = c.typ, true
		}
	}
	if !t.IsExport {
		f.findVectors()
	}
	if d := &f.group.cfg.Defaults; d.From != nil && f.entry == "" && f.column(d.From.Column) != nil && f.column(d.To.Column) != nil {
		t.From, t.To, f.isEdgeList = &Endpoint{Column: d.From.Column}, &Endpoint{Column: d.To.Column}, true
	} else if !f.isNeo4j {
		f.findEdges(ctx, names)
	}
	if err := f.describeKeys(); err != nil {
		return err
	}
	if err := f.nameEdges(); err != nil {
		return err
	}
	for _, c := range f.columns {
		if c.role == asValue && (f.start == nil || f.isAPOC) {
			f.releaseStrings(c)
			f.group.requireType(c)
		}
	}
	return nil
}

// addColumns creates a column with a unique name for each name in the header.
func (f *File) addColumns(names []string) error {
	taken, counts, notes := map[string]bool{}, map[string]int{}, f.group.cfg.Notes
	for i, name := range names {
		c := &column{predicate: name, at: i, file: f}
		if f.isNeo4j {
			f.addNeo4jKey(c, c.describeNeo4j(name))
		}
		if name == schema.TypePredicate {
			c.role = asLabel
		} else if f.hasAttributes && i == 2 {
			c.role = asAttributes
		}
		base := cmp.Or(strings.Join(strings.Fields(c.predicate), " "), strings.TrimSpace(name), "column_"+strconv.Itoa(i+1))
		for c.name = base; taken[record.Name(c.name)]; {
			counts[record.Name(base)]++
			c.name = base + "_" + strconv.Itoa(counts[record.Name(base)]+1)
		}
		if f.isAPOC && f.start != nil {
			c.predicate = record.Name(base) // a property of relationships may have the name of a property of nodes
		} else if c.predicate = record.Name(c.name); c.name != base && f.table.From == nil && f.table.Columns[c.name] == (Column{}) {
			notes.About(f.path, c.name).Add("%s:%d: the name %s is used twice; column %d is called %s", f.path, f.header, base, i+1, c.name)
		}
		if err := c.options.parse(f.path, c.name, notes); err != nil {
			return err
		}
		taken[record.Name(c.name)], f.columns = true, append(f.columns, c)
	}
	f.byName = map[string]*column{}
	for i, c := range slices.Backward(f.columns) {
		for _, name := range []string{c.name, cmp.Or(f.names[i], c.name)} {
			f.byName[name], f.byName["\n"+strings.ToLower(name)] = c, c
		}
	}
	return nil
}

// maxColumns is the maximum number of columns of a table.
const maxColumns = 20_000

// defaultName returns the name of the type or the edges if the user gives none.
func (f *File) defaultName() string { return typeName(cmp.Or(patternOf(f.entry), f.dataSet(), f.path)) }

// patternOf returns the name of an entry if it has wildcards, or "".
func patternOf(entry string) string {
	if strings.ContainsAny(entry, "*?") && typeName(entry) != "row" {
		return entry
	}
	return ""
}

func (f *File) hasReferences() bool {
	return slices.ContainsFunc(f.columns, func(c *column) bool { return c.role == asReference })
}

// apply changes a column as a mapping describes it.
func (c *column) apply(d Column) {
	if d.Predicate != "" {
		c.predicate = record.Name(d.Predicate)
	}
	if typ, ok := types.ParseID(d.Type); ok && typ != types.UID {
		if c.typ = typ; typ == types.Default {
			c.typ = types.String
		}
	}
	c.list, c.index = cmp.Or(d.List, c.list), d.Index
	c.lang, c.isArray = d.Lang, c.isArray || d.List == "json"
	switch {
	case d.Omit:
		c.role = asNothing
	case d.To != "":
		c.role = asReference
	case d.Predicate == schema.TypePredicate:
		c.role = asLabel
	}
}

// addNeo4jKey makes a column the key, the start or the end if it has ids of a group.
func (f *File) addNeo4jKey(c *column, group string) {
	switch {
	case group == "":
	case c.role == asStart:
		f.start, c.target = c, f.group.space(group)
	case c.role == asEnd:
		f.end, c.target = c, f.group.space(group)
	default:
		f.space, f.key = f.group.space(group), append(f.key, c)
		if c.role == asValue && f.space.key == nil {
			f.space.key = c
		}
	}
}

// describeKeys finds the columns of the key, or those for the ends of edges.
func (f *File) describeKeys() (err error) {
	t := &f.table
	switch {
	case t.From != nil:
		if f.start, err = f.needColumn(t.From.Column); err != nil {
			return err
		}
		if f.end, err = f.needColumn(t.To.Column); err != nil {
			return err
		}
		if f.start == f.end {
			return fmt.Errorf("from and to are the same column; the columns are %s", f.columnNames())
		}
		f.start.role, f.end.role = asStart, asEnd
		return nil
	case (f.start == nil) != (f.end == nil):
		return errors.New("the header needs both :START_ID and :END_ID")
	case f.isNeo4j:
		return nil
	case t.Edge != "":
		return errors.New("a table of edges needs from and to")
	case t.Key == "":
		f.key = f.columns[:1]
	case f.column(t.Key) != nil:
		f.key = []*column{f.column(t.Key)}
	default:
		for name := range strings.SplitSeq(t.Key, ",") {
			c := f.column(strings.TrimSpace(name))
			if c == nil {
				return fmt.Errorf("there is no column %s for the key; the columns are %s", name, f.columnNames())
			}
			f.key = append(f.key, c)
		}
	}
	if t.Of == "" {
		f.space = f.group.space(f.group.spaceName(f))
		f.space.types, f.space.isGuessed = f.types, t.Key == ""
		f.space.areUIDs = t.IsExport
		if t.IsExport {
			f.types, f.space.types = nil, nil
		}
		if len(f.key) == 1 && f.key[0].role == asValue && f.space.key == nil {
			f.space.key = f.key[0]
		}
	}
	return nil
}

// column returns the column with a name, preferably in the same letter case, or nil.
func (f *File) column(name string) *column {
	return cmp.Or(f.byName[name], f.byName["\n"+strings.ToLower(name)])
}

func (f *File) needColumn(name string) (*column, error) {
	if c := f.column(name); c != nil {
		return c, nil
	}
	return nil, fmt.Errorf("there is no column %s; the columns are %s", name, f.columnNames())
}

func (f *File) columnNames() string {
	var names []string
	for _, c := range f.columns[:min(len(f.columns), 100)] {
		names = append(names, c.name)
	}
	return strings.Join(names, ", ")
}

// link sets the keys to which the columns refer.
func (f *File) link() (err error) {
	t := &f.table
	if t.Of != "" {
		if f.space, err = f.group.spaceOf(t.Of); err != nil {
			return err
		}
		f.types = f.space.types
		for _, c := range f.key {
			c.role = asNothing
		}
	}
	for name, d := range t.Columns {
		if c := f.column(name); c.role == asReference {
			if c.target, err = f.group.spaceOf(d.To); err != nil {
				return fmt.Errorf("column %s: %w", name, err)
			}
		}
	}
	if t.From == nil {
		return nil
	}
	if nodes := f.group.onlyNodes(); f.isEdgeList && f.entry == "" && nodes != nil {
		t.From.File, t.To.File = nodes.path, nodes.path
	}
	if f.start.target, err = f.endpoint(t.From); err != nil {
		return err
	}
	f.end.target, err = f.endpoint(t.To)
	return err
}

// onlyNodes returns a file with the nodes of the edge lists: of the only other table, if its first column is called id. It may return nil.
func (g *Group) onlyNodes() *File {
	nodes := slices.DeleteFunc(slices.Clone(g.Files), func(f *File) bool { return f.start != nil })
	isOther := func(f *File) bool { return f.space != nodes[0].space || len(nodes) > 1 && f.grid == nil }
	if len(nodes) == 0 || slices.ContainsFunc(nodes, isOther) || nodes[0].space == nil || !strings.EqualFold(nodes[0].key[0].name, "id") {
		return nil
	}
	return nodes[0]
}

// endpoint returns the keys for one end of the edges.
func (f *File) endpoint(e *Endpoint) (*keySpace, error) {
	if e.File != "" {
		return f.group.spaceOf(e.File)
	}
	s := f.group.space(cmp.Or(f.table.Type, f.group.spaceName(f)))
	if s.key == nil && s.types == nil {
		s.isImplied, s.types, s.key = true, f.types, &column{name: "id", predicate: "id"}
		f.group.requireType(s.key)
	}
	if s.isImplied && s.key.typ == types.Default && f.column(e.Column).typ == types.String {
		s.key.typ = types.String
	}
	return s, nil
}

// eachRow calls fn with each row below the header that is not empty.
func (f *File) eachRow(ctx context.Context, fn func(*row) error) (err error) {
	if f.grid != nil {
		return f.eachGridRow(ctx, fn)
	}
	in, closer, err := f.source.Open(f.table.Encoding)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, closer.Close()) }()
	rows := rowReader{separator: f.separator, quotes: f.table.Quotes, width: len(f.columns), hasAttributes: f.hasAttributes}
	rows.read = func() (string, error) {
		line, err := in.LineWithCR()
		return string(line), err
	}
	for ctx.Err() == nil {
		var r row
		if r.line = rows.line + 1; r.line < f.first {
			_, err = rows.nextLine()
		} else {
			r, err = rows.next()
		}
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return fmt.Errorf("%s:%d: %w", f.path, r.line, err)
		case r.filled() > 0:
			if err := fn(&r); err != nil {
				return err
			}
		}
	}
	return ctx.Err()
}

// profile reads all rows, and chooses the readings of the columns.
func (f *File) profile(ctx context.Context) error {
	var forms rowForms
	err := f.eachRow(ctx, func(r *row) error {
		forms.add(r)
		if omitted, err := f.checkRow(r); omitted == "" && err == nil {
			f.observe(r)
		}
		if f.group.cfg.OnRow != nil {
			return f.group.cfg.OnRow()
		}
		return nil
	})
	if err != nil {
		return err
	}
	forms.explain(f, f.group.cfg.Notes)
	in := f.conventions()
	for _, c := range f.columns {
		if c.role == asValue {
			if err := c.choose(in, f.group.cfg.Notes); err != nil {
				return err
			}
		}
	}
	if !f.hasRows && !f.isNeo4j {
		f.group.cfg.Notes.Add("%s has a header, but no rows", f.path)
	}
	return nil
}

// conventions returns the forms of numbers and dates that the user has set, or that the columns show.
func (f *File) conventions() conventions {
	in := conventions{
		file: f.path, isSemicolon: f.separator == ";", isMarkSet: f.table.Decimal != "",
		mark:   map[string]reading{"point": readPoint, "comma": readComma}[f.table.Decimal],
		order:  map[string]reading{"dmy": readDayFirst, "mdy": readMonthFirst}[f.table.Dates],
		serial: map[string]reading{"excel": readSerial, "excel1904": readSerial1904}[f.table.Dates],
	}
	in.isOrderSet = in.order != readText
	if !in.isMarkSet && f.isNeo4j || f.grid != nil {
		in.mark, in.isMarkSet = readPoint, true
	}
	only := func(a, b reading, shows func(*column, reading) bool) reading {
		hasA := slices.ContainsFunc(f.columns, func(c *column) bool { return shows(c, a) })
		hasB := slices.ContainsFunc(f.columns, func(c *column) bool { return shows(c, b) })
		return map[[2]bool]reading{{true, false}: a, {false, true}: b}[[2]bool{hasA, hasB}]
	}
	in.mark = cmp.Or(in.mark, only(readPoint, readComma, (*column).shows))
	in.order = cmp.Or(in.order, only(readDayFirst, readMonthFirst, func(c *column, r reading) bool {
		return c.fits[r] == c.values && c.fits[readDayFirst+readMonthFirst-r] < c.values
	}))
	return in
}
