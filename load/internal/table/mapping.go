package table

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"gopkg.in/yaml.v3"

	"dragg/graph/types"
)

// Mapping describes tables by the names of their files. A name may have directories, and the wildcards of path.Match. The files of one
// name are the parts of one table.
type Mapping map[string]*Table

// Table describes a table. Its rows are graph nodes, unless it has From and To. Empty fields are detected.
type Table struct {
	Type string `yaml:"type,omitempty"` // type of the graph nodes; default: the name of the file
	Key  string `yaml:"key,omitempty"`  // columns that identify a row, with commas; default: the first one, if it is unique
	Of   string `yaml:"of,omitempty"`   // file with the graph nodes to which the rows add values

	Edge string `yaml:"edge,omitempty"` // predicate of the edges; default: the name of the file
	// EdgeColumn is the column that has the predicate of each edge.
	EdgeColumn string    `yaml:"edge_column,omitempty"`
	From       *Endpoint `yaml:"from,omitempty,flow"`
	To         *Endpoint `yaml:"to,omitempty,flow"`

	Separator string   `yaml:"separator,omitempty"`
	Quotes    string   `yaml:"quotes,omitempty"` // double if quotes enclose cells, or none if they are text
	Encoding  string   `yaml:"encoding,omitempty"`
	Header    int      `yaml:"header,omitempty"`       // line with the names of the columns
	Names     []string `yaml:"names,omitempty,flow"`   // names of the columns of a file without a header
	Decimal   string   `yaml:"decimal,omitempty"`      // point or comma
	Dates     string   `yaml:"dates,omitempty"`        // dmy or mdy; excel or excel1904 for numbers of days
	Missing   []string `yaml:"missing,omitempty,flow"` // texts that stand for no value
	Text      []string `yaml:"text,omitempty,flow"`    // columns whose cells stay text

	// IsExport marks a table that dragg export has written. Its keys are uids, its cells have the exact form of their types, and an
	// apostrophe at the beginning of a cell of CSV only protects the text from spreadsheets.
	IsExport bool `yaml:"export,omitempty"`

	Columns map[string]Column `yaml:"columns,omitempty"`
}

// Endpoint is one end of the edges of a table.
type Endpoint struct {
	Column string `yaml:"column"`
	File   string `yaml:"file,omitempty"` // file whose rows the column refers to; default: the keys become new graph nodes
}

// Column describes a column. Columns that are not described become predicates with their names, or facets in a table of edges.
type Column struct {
	Predicate string `yaml:"predicate,omitempty"`
	Type      string `yaml:"type,omitempty"`  // default: the narrowest that fits all values
	List      string `yaml:"list,omitempty"`  // separator between several values in a field, or json for an array
	Lang      string `yaml:"lang,omitempty"`  // language tag of the values
	Index     string `yaml:"index,omitempty"` // tokenizers, such as exact
	To        string `yaml:"to,omitempty"`    // file whose rows the column refers to; the column then becomes an edge
	Omit      bool   `yaml:"omit,omitempty"`
}

// ParseMapping parses a mapping in YAML.
func ParseMapping(text string) (m Mapping, err error) {
	dec := yaml.NewDecoder(strings.NewReader(text))
	dec.KnownFields(true)
	if err := dec.Decode(&m); err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	if len(m) == 0 {
		return nil, errors.New("the mapping is empty: --write-mapping writes one that you can edit")
	}
	var more Mapping
	if err := dec.Decode(&more); len(more) > 0 || err != nil && !errors.Is(err, io.EOF) {
		return nil, errors.New("the mapping has several YAML documents: remove the lines --- between them")
	}
	for _, name := range slices.Sorted(maps.Keys(m)) {
		if m[name] == nil {
			return nil, fmt.Errorf("%s has no description", name)
		}
		if err := m[name].check(); err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
	}
	return m, nil
}

func (t *Table) check() error {
	isEdges := t.From != nil || t.To != nil || t.Edge != ""
	switch {
	case !slices.Contains([]string{"", "point", "comma"}, t.Decimal):
		return fmt.Errorf("decimal must be point or comma, not %q", t.Decimal)
	case !slices.Contains([]string{"", "dmy", "mdy", "excel", "excel1904"}, t.Dates):
		return fmt.Errorf("dates must be dmy, mdy, excel or excel1904, not %q", t.Dates)
	case strings.ContainsAny(t.Separator, "\"\r\n"):
		return fmt.Errorf("%q cannot be the separator", t.Separator)
	case !slices.Contains([]string{"", "double", "none"}, t.Quotes):
		return fmt.Errorf("quotes must be double or none, not %q", t.Quotes)
	case t.Header < 0:
		return errors.New("header must be the number of a line, from 1")
	case (t.From == nil) != (t.To == nil):
		return errors.New("a table of edges needs both from and to")
	case isEdges && (t.Key != "" || t.Of != ""):
		return errors.New("a table of edges has neither key nor of")
	}
	for _, name := range slices.Sorted(maps.Keys(t.Columns)) {
		c := t.Columns[name]
		if id, ok := types.ParseID(c.Type); c.Type != "" && (!ok || id == types.UID && c.To == "") {
			return fmt.Errorf("column %s: there is no type %s for values", name, c.Type)
		}
		if isEdges && (c.To != "" || c.Index != "") {
			return fmt.Errorf("column %s becomes a facet, which has neither to nor index", name)
		}
	}
	return nil
}

// Of returns the description of a file, or nil.
func (m Mapping) Of(file string) *Table { return m[m.entryOf(file)] }

// HasSheetOf reports whether the mapping describes a sheet of a workbook.
func (m Mapping) HasSheetOf(file string) bool {
	for name := range m {
		if book := path.Dir(name); workbookName.MatchString(book) && match(book, file) > 0 {
			return true
		}
	}
	return false
}

// entryOf returns the name that describes a file most exactly, or "".
func (m Mapping) entryOf(file string) (entry string) {
	best := 0
	for _, name := range slices.Sorted(maps.Keys(m)) {
		if rank := match(name, file); rank > best {
			entry, best = name, rank
		}
	}
	return entry
}

// match returns how exactly a name in a mapping describes a file, or 0 if it does not.
func match(name, file string) int {
	name, file = path.Clean(strings.ReplaceAll(name, `\`, "/")), path.Clean(filepath.ToSlash(file))
	names, files := strings.Split(name, "/"), strings.Split(file, "/")
	n := min(len(names), len(files))
	name, file = strings.Join(names[len(names)-n:], "/"), strings.Join(files[len(files)-n:], "/")
	name, file, rank := strings.ToLower(name), strings.ToLower(file), 2*n
	if name != file && WithoutCompression(name) != WithoutCompression(file) && name != stem(file) {
		if ok, _ := path.Match(WithoutCompression(name), WithoutCompression(file)); !ok {
			return 0
		}
		return rank
	}
	if names[len(names)-1] == files[len(files)-1] {
		rank++
	}
	return 1000 + rank
}

// WithoutCompression returns the name of a file without the extension of a compression.
func WithoutCompression(name string) string {
	if ext := path.Ext(name); slices.Contains([]string{".gz", ".bz2", ".zst"}, strings.ToLower(ext)) {
		return strings.TrimSuffix(name, ext)
	}
	return name
}

// stem returns the name of a file without its directory and extension.
func stem(file string) string {
	name := WithoutCompression(filepath.Base(file))
	return strings.TrimSuffix(name, path.Ext(name))
}

// YAML returns the text of the mapping, with a line for each column.
func (m Mapping) YAML() (string, error) {
	var root yaml.Node
	if err := root.Encode(m); err != nil {
		return "", err
	}
	for i := 1; i < len(root.Content); i += 2 {
		if fields := root.Content[i].Content; len(fields) > 1 && fields[len(fields)-2].Value == "columns" {
			for _, c := range fields[len(fields)-1].Content {
				if c.Kind == yaml.MappingNode {
					c.Style = yaml.FlowStyle
				}
			}
		}
	}
	var b strings.Builder
	enc := yaml.NewEncoder(&b)
	enc.SetIndent(2)
	err := errors.Join(enc.Encode(&root), enc.Close())
	return b.String(), err
}
