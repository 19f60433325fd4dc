package parquetfile

import (
	"bufio"
	"errors"
	"fmt"
	"io"

	"github.com/parquet-go/parquet-go"
	"github.com/parquet-go/parquet-go/encoding/thrift"
	"github.com/parquet-go/parquet-go/format"

	"dragg/graph/types"
	"dragg/internal/textfile"
	"dragg/load/internal/record"
	"dragg/load/internal/table"
)

// File is an open file.
type File struct {
	// Fields has a column for each field, and for each field of a struct outside of a list.
	Fields []table.Field
	// PageBytes is the approximate memory for the pages that are read together, and Bytes the size of all after their decompression.
	PageBytes, Bytes int64

	name    string
	file    *parquet.File
	columns []column
	index   *rangeIndex // the source of the last field; nil if there is none
	notes   *record.Notes
}

// column is the source of a Field.
type column struct {
	node *node
	kind columnKind
}

type columnKind uint8

const (
	asScalar columnKind = iota
	asList              // of scalars
	asJSON
)

const (
	// maxPageBytes is the maximum size of a page after its decompression, and maxOpenBytes that of the largest pages of all columns.
	maxPageBytes = 256 << 20
	maxOpenBytes = 1 << 30
	// maxPageValues is the maximum number of the values in a page, which may be far above its bytes.
	maxPageValues = 1 << 25
)

// Open reads the description of a file. Its errors begin with the name.
func Open(name string, in io.ReaderAt, size int64, notes *record.Notes) (f *File, err error) {
	f = &File{name: name, notes: notes}
	err = guard(func() (err error) {
		if f.file, err = parquet.OpenFile(in, size, parquet.SkipPageIndex(true), parquet.SkipBloomFilters(true)); err != nil {
			return err
		}
		for _, c := range f.file.Root().Columns() {
			f.addColumns(c.Name(), newNode(c))
		}
		f.readPandas()
		f.explainDurations()
		return f.measure(in)
	})
	if err == nil && len(f.Fields) == 0 {
		err = errors.New("it has no columns")
	}
	return f, f.damaged(err)
}

// guard turns a panic into an error, because the decoders of the library trust some lengths in the file.
func guard(fn func() error) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("it is damaged: %v", p)
		}
	}()
	return fn()
}

func (f *File) damaged(err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s: cannot read the file as Parquet: %w; write or download it again", f.name, err)
}

func (f *File) addColumns(name string, n *node) {
	field, c := table.Field{Name: name, Type: types.String}, column{node: n}
	switch element := n.element(); {
	case !n.isRepeated && n.scalar != nil:
		field.Type = n.scalar.typ
	case !n.isRepeated && n.shape == asStruct:
		for _, child := range n.children {
			f.addColumns(name+"."+child.name, child)
		}
		return
	case element != nil && element.scalar.isFloat32:
		field.Type, c.kind = types.Vector, asList
	case element != nil:
		field.Type, field.IsList, c.kind = element.scalar.typ, true, asList
	default:
		c.kind = asJSON
		f.notes.About(f.name, name).Add("%s: column %s has a map, or lists or structs within a list, and is stored as JSON text", f.name, name)
	}
	f.Fields, f.columns = append(f.Fields, field), append(f.columns, c)
}

// measure reads the headers of all pages, so that no page needs more memory than its limit.
func (f *File) measure(in io.ReaderAt) error {
	buffer := bufio.NewReaderSize(nil, 512)
	for _, group := range f.file.Metadata().RowGroups {
		open := int64(0)
		for i := range group.Columns {
			chunk := &group.Columns[i].MetaData
			at, largest := chunk.DataPageOffset, int64(0)
			if chunk.DictionaryPageOffset != 0 {
				at = chunk.DictionaryPageOffset
			}
			for end := at + chunk.TotalCompressedSize; at < end && chunk.NumValues > 0; {
				section, header := io.NewSectionReader(in, at, end-at), format.PageHeader{}
				buffer.Reset(section)
				if err := thrift.NewDecoder(new(thrift.CompactProtocol).NewReader(buffer)).Decode(&header); err != nil {
					return err
				}
				size := int64(max(header.UncompressedPageSize, header.CompressedPageSize))
				values := int64(max(header.DataPageHeader.V.NumValues, header.DataPageHeaderV2.V.NumValues, header.DictionaryPageHeader.V.NumValues))
				if header.CompressedPageSize < 0 || size > maxPageBytes || values > maxPageValues {
					return fmt.Errorf("a page is larger than the limit of %d MiB or %d values", maxPageBytes>>20, maxPageValues)
				}
				read, _ := section.Seek(0, io.SeekCurrent) // this cannot fail
				at, f.Bytes = at+read-int64(buffer.Buffered())+int64(header.CompressedPageSize), f.Bytes+size
				if header.Type == format.DictionaryPage {
					open += size
				} else {
					largest = max(largest, size+4*values)
				}
			}
			open += largest
		}
		f.PageBytes = max(f.PageBytes, open)
		if open > maxOpenBytes {
			return fmt.Errorf("the pages of a row group need more memory than the limit of %d MiB", maxOpenBytes>>20)
		}
	}
	return nil
}

// Rows is like table.Grid.Rows. The cells have room for some more.
func (f *File) Rows(fn func(number int, cells []string) error) error {
	number := 0
	for _, group := range f.file.RowGroups() {
		r := &rowReader{}
		for _, chunk := range group.ColumnChunks() {
			r.leaves = append(r.leaves, leaf{pages: chunk.Pages()})
		}
		var err error
		for n := group.NumRows(); n > 0 && err == nil; n-- {
			number++
			cells := make([]string, len(f.columns), len(f.columns)+2)
			if err = guard(func() error { return f.readRow(r, cells) }); errors.Is(err, textfile.ErrTooLong) {
				err = fmt.Errorf("%s:%d: %w", f.name, number, err)
			} else if err = f.damaged(err); err == nil {
				if f.index != nil {
					cells = append(cells, f.index.cell(number))
				}
				err = fn(number, cells)
			}
		}
		if closeErr := r.close(); err != nil || closeErr != nil {
			return errors.Join(err, closeErr)
		}
	}
	return nil
}

func (f *File) readRow(r *rowReader, cells []string) error {
	r.text, r.ends = r.text[:0], r.ends[:0]
	for i, c := range f.columns {
		start := len(r.text)
		r.hasNull, r.hasBinary, r.hasEmpty = false, false, false
		if c.kind == asScalar {
			r.scalar(c.node, false)
		} else if r.field(c.node); string(r.text[start:]) == "null" || c.kind == asList && string(r.text[start:]) == "[]" {
			r.text, r.hasNull = r.text[:start], false
		}
		if name := f.Fields[i].Name; r.hasNull && f.Fields[i].IsList {
			f.notes.About(f.name, name).Lost("%s: column %s: the nulls within a list are left out", f.name, name)
		} else if r.hasEmpty {
			f.notes.About(f.name, name).Lost("%s: column %s: an empty string is read as a missing value", f.name, name)
		} else if r.hasBinary {
			f.notes.About(f.name, name).Add(`%s: column %s: bytes that are no text are stored in hexadecimal after \x`, f.name, name)
		}
		r.ends = append(r.ends, len(r.text))
	}
	text, start := string(r.text), 0
	for i, end := range r.ends {
		cells[i], start = text[start:end], end
	}
	return r.err
}
