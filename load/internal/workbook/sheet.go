package workbook

import (
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"dragg/internal/textfile"
	"dragg/load/internal/record"
	"dragg/load/internal/table"
)

// Sheet is a sheet of a workbook.
type Sheet struct {
	Name string
	book *Workbook
	part string
}

// maxColumns is the number of the columns that a sheet can have.
const maxColumns = 16_384

// cell is a cell with a value.
type cell struct {
	column int // from 0
	text   string
	isText bool
}

// Grid reads the sheet, and returns its columns from the first to the last one with a value. It returns nil for an empty sheet. path is
// the name of the sheet in notes and errors.
func (s *Sheet) Grid(path string, notes *record.Notes) (*table.Grid, error) {
	first, extents := maxColumns, []table.Extent{}
	err := s.scan(path, notes, func(number int, cells []cell) error {
		for _, c := range cells {
			first = min(first, c.column)
			if c.column >= len(extents) {
				extents = append(extents, make([]table.Extent, c.column+1-len(extents))...)
			}
			extents[c.column].LastValue = number
			if !c.isText {
				extents[c.column].LastTyped = number
			}
		}
		return nil
	})
	if err != nil || first == maxColumns {
		return nil, err
	}
	grid := &table.Grid{Format: "a workbook", Extents: extents[first:], IsSheet: len(s.book.Sheets) > 1}
	grid.Rows = func(fn func(int, []string) error) error {
		return s.scan(path, notes, func(number int, cells []cell) error {
			texts := make([]string, len(grid.Extents))
			for _, c := range cells {
				if c.column < first || c.column >= len(extents) {
					return fmt.Errorf("%s has changed during the load", path)
				}
				texts[c.column-first] = c.text
			}
			return fn(number, texts)
		})
	}
	return grid, nil
}

// scanner reads the XML of a sheet.
type scanner struct {
	*Workbook
	path        string
	notes       *record.Notes
	xml         *textfile.XMLDecoder
	row, column int // of the last cell, from 1
	cells       []cell
	bytes       int // of the cells
	content     content
}

// scan calls fn with the cells of each row that has any. Errors of fn are returned unchanged.
func (s *Sheet) scan(path string, notes *record.Notes, fn func(number int, cells []cell) error) error {
	return s.book.withPart(s.part, 0, func(d *textfile.XMLDecoder) error {
		r := &scanner{Workbook: s.book, path: path, notes: notes, xml: d}
		for isComplete := false; ; {
			t, err := d.RawToken()
			switch t := t.(type) {
			case xml.StartElement:
				err = r.start(t)
			case xml.EndElement:
				isComplete = t.Name.Local == "worksheet"
				if t.Name.Local == "row" && len(r.cells) > 0 {
					if err := fn(r.row, r.cells); err != nil {
						return err
					}
				}
			}
			if errors.Is(err, io.EOF) && isComplete {
				return nil
			} else if err != nil {
				return fmt.Errorf("%s:%d: cannot read the sheet: %w", path, r.row, err)
			}
		}
	})
}

func attribute(t xml.StartElement, name string) string {
	if at := slices.IndexFunc(t.Attr, func(a xml.Attr) bool { return a.Name.Local == name }); at >= 0 {
		return t.Attr[at].Value
	}
	return ""
}

func (r *scanner) start(t xml.StartElement) error {
	switch t.Name.Local {
	case "row":
		number, _ := strconv.Atoi(attribute(t, "r")) // it is optional
		r.row, r.column, r.cells, r.bytes = max(number, r.row+1), 0, r.cells[:0], 0
		if hidden := attribute(t, "hidden"); hidden == "1" || hidden == "true" {
			r.notes.About(r.path, "rows").Add("%s:%d: hidden rows are loaded too", r.path, r.row)
		}
	case "c":
		return r.cell(t)
	case "mergeCell":
		r.notes.About(r.path, "cells").Add("%s: of merged cells such as %s, only the first has the value", r.path, attribute(t, "ref"))
	case "hyperlinks", "legacyDrawing":
		r.notes.Lost("%s: the targets of links, and the comments of cells, are left out", r.path)
	}
	return nil
}

func (r *scanner) cell(t xml.StartElement) (err error) {
	column := 0
	for _, c := range []byte(attribute(t, "r")) {
		if c >= 'A' && column <= maxColumns {
			column = 26*column + int(c&^0x20-'A') + 1
		}
	}
	if r.column = max(column, r.column+1); r.column > maxColumns {
		return fmt.Errorf("it has more than %d columns", maxColumns)
	}
	r.content = content{text: r.content.text[:0]}
	if err := r.content.read(r.xml); err != nil {
		return err
	}
	c := cell{column: r.column - 1, text: string(r.content.text)}
	switch kind, name := attribute(t, "t"), columnName(r.column); {
	case c.text == "":
		if r.content.hasFormula && (kind != "str" || !r.content.hasValue) {
			r.notes.About(r.path, name).Lost("%s:%d: column %s has formulas without a saved result; open and save the workbook", r.path, r.row, name)
		}
	case kind == "s":
		c.text, err = r.sharedString(c.text)
		c.isText = true
	case kind == "str" || kind == "inlineStr":
		c.text, c.isText = unescape(c.text), true
	case kind == "e":
		r.notes.About(r.path, name).Lost("%s:%d: column %s: errors such as %s are read as missing values", r.path, r.row, name, c.text)
		c.text = ""
	case kind == "b":
		c.text = strconv.FormatBool(c.text == "1" || c.text == "true")
	case kind != "d":
		var format numberFormat
		if style, _ := strconv.Atoi(attribute(t, "s")); style >= 0 && style < len(r.formats) { // the default is 0
			format = r.formats[style]
		}
		if c.text = format.text(c.text, r.from1904); (format.isDate || format.isTime) && !strings.Contains(c.text, ":") {
			r.notes.About(r.path, name).Lost("%s:%d: column %s: %.60q is no valid date, and is read as a number", r.path, r.row, name, c.text)
		}
	}
	if r.bytes += len(c.text); r.bytes > textfile.MaxRecordBytes {
		return textfile.ErrTooLong
	}
	if c.text != "" {
		r.cells = append(r.cells, c)
	}
	return err
}

// columnName returns the letters of a column, from A for 1.
func columnName(n int) (name string) {
	for ; n > 0; n = (n - 1) / 26 {
		name = string(rune('A'+(n-1)%26)) + name
	}
	return name
}
