package table

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"unicode/utf8"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/load/internal/cell"
	"dragg/load/internal/record"
	"dragg/mutation/nquad"
)

var errEncoding = errors.New("the row is not valid UTF-8: correct it, or name the encoding with --encoding")

// checkRow returns the reason why a row is no data, or an error if it does not fit the header. It empties the cells that the user has
// declared as missing.
func (f *File) checkRow(r *row) (omitted string, err error) {
	width := len(f.columns)
	isEmpty := func(cells []string) bool { return strings.Join(cells, "") == "" }
	fits := len(r.cells) >= width && isEmpty(r.cells[width:]) || len(r.cells) < width && isEmpty(f.names[len(r.cells):])
	isRemark := f.isEdgeList && (f.header == 0 || strings.HasPrefix(strings.TrimLeft(r.text, "#%/"), " "))
	switch {
	case r.isComment() && (!fits || r.err != nil || isRemark || strings.HasPrefix(r.text, "```")):
		return "comments", nil //nolint:nilerr // a comment may have any quotes
	case r.err != nil:
		return "", r.err
	case !utf8.ValidString(r.text):
		return "", errEncoding
	case !fits && len(r.cells) > width:
		return "", fmt.Errorf("the row has %d cells, but the table has %d columns: put a cell that contains %q in quotes, "+
			"or name another separator with --separator", len(r.cells), width, f.separator)
	case !fits:
		return "", fmt.Errorf("the row has %d cells, but the table has %d columns", len(r.cells), width)
	case f.header > 0 && width > 1 && slices.Equal(r.cells, f.names):
		return "repeated headers", nil
	}
	r.cells = append(r.cells, make([]string, max(0, width-len(r.cells)))...)[:width]
	for i, text := range r.cells {
		if slices.Contains(f.table.Missing, text) {
			r.cells[i] = ""
		} else if f.table.IsExport && f.grid == nil {
			r.cells[i] = strings.TrimPrefix(text, "'")
		}
	}
	return "", nil
}

func (f *File) cellOf(r *row, c *column) string {
	return strings.TrimSpace(r.cells[c.at])
}

// keyOf returns the key of a row, or "" if a part of it is empty.
func (f *File) keyOf(r *row) string {
	if len(f.key) == 1 {
		return f.cellOf(r, f.key[0])
	}
	var parts []string
	for _, c := range f.key {
		if parts = append(parts, url.QueryEscape(f.cellOf(r, c))); parts[len(parts)-1] == "" {
			return ""
		}
	}
	return strings.Join(parts, ",")
}

func (f *File) isEdge(r *row) bool {
	return f.start != nil && (!f.isAPOC || f.cellOf(r, f.start) != "")
}

// elements returns the values in a cell.
func (c *column) elements(text string) []string {
	if text == "" {
		return nil
	}
	if c.list == "" {
		return []string{text}
	}
	if c.isArray {
		elements, _ := arrayElements(text)
		return elements
	}
	var out []string
	isEscaped := c.isNeo4j && strings.Contains(text, `\;`) // as Neptune writes a semicolon within an element
	if isEscaped {
		text = strings.ReplaceAll(text, `\;`, "\xff") // the row is valid UTF-8
	}
	for one := range strings.SplitSeq(text, cmp.Or(c.list, ",")) {
		if isEscaped {
			one = strings.ReplaceAll(one, "\xff", ";")
		}
		if one = strings.TrimSpace(one); one != "" {
			out = append(out, one)
		}
	}
	return out
}

// observe adds a row to the profiles and keys.
func (f *File) observe(r *row) {
	at := position{f, r.line}
	for i, c := range f.columns {
		isKey := c.target != nil && c.list == "" || len(f.key) > 0 && c == f.key[0] && f.space != nil
		if text := r.cells[i]; isKey && strings.TrimSpace(text) != text {
			f.group.cfg.Notes.About(f.path, c.name).Lost("%s:%d: column %s: as a key, %.60q is the same as without its white space",
				f.path, r.line, c.name, text)
		}
		if c.role == asValue && c.isDeclared() {
			c.observeDeclared(r.line, r.cells[i])
			continue
		}
		for _, text := range c.elements(r.cells[i]) {
			switch {
			case c.role == asValue:
				c.observe(r.line, text, &f.group.spellingBudget)
			case c.target == nil, c.role == asReference && cell.IsMissing(text):
			default:
				if c.target.refer(strings.TrimSpace(text), at); c.target.isImplied {
					c.target.key.observe(r.line, text, &f.group.spellingBudget)
				}
			}
		}
	}
	if f.space == nil || f.isEdge(r) || f.space.problem != "" {
		return
	}
	switch s, key := f.space, f.keyOf(r); {
	case f.table.Of != "":
		if key != "" {
			s.refer(key, at)
		}
	case key != "" && !s.keys[key]:
		s.add(strings.Clone(key), f.partition)
	case !s.isGuessed:
		if key != "" {
			s.merged++
		}
	case key == "":
		s.problem = fmt.Sprintf("%s:%d: the first column, %s, is no key, because it has an empty cell", f.path, r.line, f.key[0].name)
	default:
		s.problem = fmt.Sprintf("%s:%d: the first column, %s, is no key, because it repeats %.60q", f.path, r.line, f.key[0].name, key)
	}
}

// Each calls fn with a record for each row.
func (f *File) Each(ctx context.Context, fn func(*record.Record) error) error {
	return f.eachRow(ctx, func(r *row) error {
		out := &record.Record{Number: r.line, Line: r.line, Text: r.text, IsConverted: true, IsExport: f.table.IsExport}
		if out.Omitted, out.Err = f.checkRow(r); out.Omitted != "" || out.Err != nil {
			return fn(out)
		}
		if f.isEdge(r) {
			out.Err = f.edge(r, out)
		} else {
			out.Statements = make([]record.Statement, 0, r.filled()+1)
			out.Err = f.node(r, out)
		}
		return fn(out)
	})
}

// node converts a row to a graph node.
func (f *File) node(r *row, out *record.Record) error {
	var subject nquad.Node
	switch key := f.keyOf(r); {
	case f.space == nil || f.space.problem != "":
		subject = nquad.Node{Kind: nquad.Blank, Name: record.AnonymousPrefix(f.path, r.line, r.text)}
	case key == "":
		return errors.New("the key is empty")
	case f.table.Of != "":
		subject = f.target(f.space, key, r, out)
	default:
		subject = f.space.node(key)
	}
	of := f.labels(r)
	if out.HasGuessedType = of == nil && f.table.Type == "" && f.entry == ""; of == nil {
		of = f.types
	}
	if f.table.Of == "" {
		out.AddTypes(subject, of)
	}
	if f.table.IsExport { // its schema has the types
		of = nil
	}
	for i, c := range f.columns {
		if c.role == asReference {
			f.addReferences(c, r.cells[i], subject, of, r, out)
		} else if c.role == asValue {
			if err := f.addValues(c, r.cells[i], subject, of, out); err != nil {
				return err
			}
		}
	}
	return nil
}

// labels returns the types in the cells of a row, or nil.
func (f *File) labels(r *row) (names []string) {
	for i, c := range f.columns {
		if c.options.label != "" {
			names = append(names, f.group.cfg.Notes.TypeName(c.options.label))
		}
		if c.role != asLabel {
			continue
		}
		text := r.cells[i]
		if f.isAPOC {
			text = strings.ReplaceAll(text, ":", c.list)
		}
		for _, label := range c.elements(text) {
			names = append(names, f.group.cfg.Notes.TypeName(label))
		}
	}
	return names
}

func (f *File) addValues(c *column, text string, subject nquad.Node, of []string, out *record.Record) error {
	from, elements := len(out.Statements), c.elements(text)
	for _, one := range elements {
		if c.isMissing(one) {
			continue
		}
		v, err := c.value(one)
		if err != nil {
			return err
		}
		out.AddValue(subject, of, c.predicate, v, one)
		out.Statements[len(out.Statements)-1].Lang = c.lang
	}
	switch {
	case c.list != "" && (c.isNeo4j || c.isArray) && !f.table.IsExport:
		hasGaps := c.isArray && (len(out.Statements)-from < len(elements) || strings.Contains(text, "null"))
		out.MakeSequence(from)
		if hasGaps {
			c.restorePositions(text, out.Statements[from:])
		}
	case c.list != "":
		out.MakeList(from)
	}
	return nil
}

func (f *File) addReferences(c *column, text string, subject nquad.Node, of []string, r *row, out *record.Record) {
	for _, key := range c.elements(text) {
		if key = strings.TrimSpace(key); key == "" || cell.IsMissing(key) && !c.target.keys[key] {
			continue
		}
		object := f.target(c.target, key, r, out)
		if edge := out.AddEdge(subject, of, c.predicate, object, nil); c.list == "" {
			edge.Origin = nquad.FromObject
		}
	}
}

// target returns the graph node with a key. If no row has the key, the first row that refers to it also stores it.
func (f *File) target(s *keySpace, key string, r *row, out *record.Record) nquad.Node {
	key = s.resolve(key)
	node := s.node(key)
	if s.absent[key] != (position{f, r.line}) {
		return node
	}
	if s.isImplied {
		out.AddTypes(node, s.types)
	}
	if s.key != nil {
		v, err := s.key.value(key)
		if err != nil {
			v = types.OfString(key)
		}
		out.AddValue(node, s.types, s.key.predicate, v, key)
	}
	return node
}

// edge converts a row to an edge with facets. A facet cannot be a list, so it keeps the text of the cell.
func (f *File) edge(r *row, out *record.Record) error {
	from, to, name := f.cellOf(r, f.start), f.cellOf(r, f.end), f.edgeName()
	if from == "" || to == "" {
		return fmt.Errorf("the edge needs a key in both columns %s and %s", f.start.name, f.end.name)
	}
	var facets []graph.Facet
	for i, c := range f.columns {
		text := r.cells[i]
		if c.role == asEdgeName && text != "" {
			name = record.Predicate(strings.TrimSpace(text))
		}
		if c.role == asAttributes {
			var err error
			if facets, err = attributeFacets(text); err != nil {
				return err
			}
		}
		if c.role != asValue || text == "" || c.isMissing(text) {
			continue
		}
		v, err := c.facet(text)
		if err != nil {
			return err
		}
		facets = append(facets, graph.Facet{Key: c.predicate, Value: v})
	}
	subject, object := f.target(f.start.target, from, r, out), f.target(f.end.target, to, r, out)
	out.AddEdge(subject, f.start.target.types, name, object, facets)
	return nil
}

func (f *File) edgeName() string {
	return record.Name(cmp.Or(f.table.Edge, f.defaultName()))
}

// facet returns the value of a cell in one of the types that facets have.
func (c *column) facet(text string) (types.Value, error) {
	if c.list != "" {
		return types.OfString(text), nil
	}
	v, err := c.value(text)
	switch t := v.Type(); {
	case err != nil:
		return v, err
	case t == types.Int && c.typ == types.Default && c.hasFraction[c.reading] && int64(float64(v.Int())) == v.Int():
		return types.OfFloat(float64(v.Int())), nil
	case t == types.Int || t == types.Float && !strings.ContainsAny(text, "iI") || t == types.Bool || t == types.DateTime:
		return v, nil
	}
	return types.OfString(text), nil
}
