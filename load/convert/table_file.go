package convert

import (
	"bufio"
	"encoding/json"
	"errors"
	"os"
	"slices"
	"strings"

	"github.com/parquet-go/parquet-go"

	"dragg/graph/types"
	"dragg/internal/textfile"
)

// tableFile writes a table as CSV or Parquet.
type tableFile struct {
	table   *exportTable
	file    *os.File
	buffer  *bufio.Writer
	parquet *parquet.GenericWriter[any] // nil for CSV
	bytes   int                         // of the values in the current row group
}

// rowGroupBytes is the size of the values at which a row group of Parquet is written.
const rowGroupBytes = 32 << 20

// createTableFile creates a file in the format of its extension.
func createTableFile(name string, t *exportTable) (*tableFile, error) {
	file, err := os.OpenFile(name, os.O_CREATE|os.O_WRONLY|os.O_EXCL, 0o600)
	if err != nil {
		return nil, err
	}
	f := &tableFile{table: t, file: file, buffer: bufio.NewWriter(file)}
	root := orderedGroup{Group: parquet.Group{}}
	for _, c := range t.columns {
		root.Group[c.name], root.names = parquet.Optional(c.parquetNode()), append(root.names, c.name)
	}
	if strings.HasSuffix(name, ".parquet") {
		f.parquet = parquet.NewGenericWriter[any](f.buffer, parquet.NewSchema("dragg", root), parquet.Compression(&parquet.Snappy))
	} else {
		_, _ = f.buffer.Write(textfile.AppendCSVRow(nil, root.names)) // Flush returns the error
	}
	return f, nil
}

// orderedGroup is a group whose fields are not sorted by name.
type orderedGroup struct {
	parquet.Group
	names []string
}

func (g orderedGroup) Fields() []parquet.Field {
	sorted, fields := g.Group.Fields(), make([]parquet.Field, len(g.names))
	for i, name := range g.names {
		at, _ := slices.BinarySearchFunc(sorted, name, func(f parquet.Field, name string) int { return strings.Compare(f.Name(), name) })
		fields[i] = sorted[at]
	}
	return fields
}

// parquetType returns the type that the values have in Parquet.
func (c *exportColumn) parquetType() types.ID {
	if c.isText || c.typ == types.Vector && c.isList {
		return types.String
	}
	return c.typ
}

func (c *exportColumn) parquetNode() parquet.Node {
	node := parquet.String()
	switch c.parquetType() {
	case types.Int:
		node = parquet.Int(64)
	case types.Float:
		node = parquet.Leaf(parquet.DoubleType)
	case types.Bool:
		node = parquet.Leaf(parquet.BooleanType)
	case types.DateTime:
		node = parquet.Timestamp(parquet.Microsecond)
	case types.Vector:
		return parquet.List(parquet.Leaf(parquet.FloatType))
	default:
	}
	if c.isList {
		return parquet.List(node)
	}
	return node
}

// appendParquet appends the values for a text: one, or the components of a vector.
func (c *exportColumn) appendParquet(row parquet.Row, text string) (parquet.Row, error) {
	typ := c.parquetType()
	if !slices.Contains([]types.ID{types.Int, types.Float, types.Bool, types.DateTime, types.Vector}, typ) {
		return append(row, parquet.ByteArrayValue([]byte(text))), nil
	}
	v, err := types.Parse(text, typ)
	switch {
	case err != nil:
		return row, err
	case typ == types.Int:
		return append(row, parquet.Int64Value(v.Int())), nil
	case typ == types.Float:
		return append(row, parquet.DoubleValue(v.Float())), nil
	case typ == types.Bool:
		return append(row, parquet.BooleanValue(v.Bool())), nil
	case typ == types.DateTime:
		return append(row, parquet.Int64Value(v.Time().UnixMicro())), nil
	}
	for _, component := range v.Vector() {
		row = append(row, parquet.FloatValue(component))
	}
	return row, nil
}

func (f *tableFile) write(cells [][]string) error {
	if f.parquet != nil {
		return f.writeParquet(cells)
	}
	texts := make([]string, len(cells))
	for i, c := range f.table.columns {
		texts[i] = c.text(cells[i])
		if c.typ == types.String {
			texts[i] = textfile.ProtectText(texts[i])
		}
	}
	_, err := f.buffer.Write(textfile.AppendCSVRow(f.buffer.AvailableBuffer(), texts))
	return err
}

// text returns the values of a cell as one text. A list is a JSON array.
func (c *exportColumn) text(values []string) string {
	if len(values) == 0 {
		return ""
	}
	if !c.isList {
		return values[0]
	}
	elements := slices.Clone(values)
	for i, text := range elements {
		if c.typ != types.Int && c.typ != types.Float || !json.Valid([]byte(text)) {
			quoted, _ := json.Marshal(text) // each string can be encoded
			elements[i] = string(quoted)
		}
	}
	return "[" + strings.Join(elements, ",") + "]"
}

func (f *tableFile) writeParquet(cells [][]string) (err error) {
	var row parquet.Row
	for i, c := range f.table.columns {
		first, definition := len(row), 1
		if c.isList || c.typ == types.Vector {
			definition = 2
		}
		for _, text := range cells[i] {
			if row, err = c.appendParquet(row, text); err != nil {
				return err
			}
			f.bytes += len(text)
		}
		if len(row) == first {
			row, definition = append(row, parquet.NullValue()), 0
		}
		for at := first; at < len(row); at++ {
			row[at] = row[at].Level(min(at-first, 1), definition, i)
		}
	}
	if _, err := f.parquet.WriteRows([]parquet.Row{row}); err != nil || f.bytes < rowGroupBytes {
		return err
	}
	f.bytes = 0
	return f.parquet.Flush()
}

func (f *tableFile) close() (err error) {
	if f.parquet != nil {
		err = f.parquet.Close()
	}
	return errors.Join(err, f.buffer.Flush(), f.file.Sync(), f.file.Close())
}
