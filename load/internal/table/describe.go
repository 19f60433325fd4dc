package table

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"dragg/graph/types"
)

// Description returns what the rows of the file become, as one line.
func (f *File) Description() string {
	text := fmt.Sprintf("table with the separator %q: ", f.separator)
	if f.grid != nil {
		text = "table in " + f.grid.Format + ": "
	}
	var parts []string
	if f.start == nil || f.isAPOC {
		parts = append(parts, f.describeNodes())
	}
	if f.start != nil {
		name := "edges " + f.edgeName()
		if slices.ContainsFunc(f.columns, func(c *column) bool { return c.role == asEdgeName }) {
			name = "edges"
		}
		parts = append(parts, fmt.Sprintf("%s from %s to %s", name, f.start.target.name, f.end.target.name))
	}
	for _, c := range f.columns {
		if c.role == asReference {
			parts = append(parts, fmt.Sprintf("edge %s to %s", c.predicate, c.target.name))
		} else if c.role == asValue && f.start != nil && !f.isAPOC && c.values > 0 {
			parts = append(parts, fmt.Sprintf("facet %s: %s", c.predicate, c.chosenType()))
		}
	}
	return text + strings.Join(parts, ", ")
}

func (f *File) describeNodes() string {
	text := "nodes of the type " + strings.Join(f.types, ", ")
	switch {
	case f.table.Of != "":
		text = "values for the nodes of " + f.space.name
	case slices.ContainsFunc(f.columns, func(c *column) bool { return c.role == asLabel }):
		text = "nodes with their labels as types"
	}
	if f.keyNames() == "" {
		return text + ", without a key"
	}
	return text + ", key " + f.keyNames()
}

// keyNames returns the names of the columns of the key, or "" if the rows have none.
func (f *File) keyNames() string {
	if f.space == nil || f.space.problem != "" {
		return ""
	}
	var names []string
	for _, c := range f.key {
		names = append(names, c.name)
	}
	return strings.Join(names, ",")
}

// chosenType returns the type of the column's own values.
func (c *column) chosenType() types.ID {
	switch {
	case c.typ != types.Default:
		return c.typ
	case c.reading == readText:
		return types.String
	case c.reading == readBool:
		return types.Bool
	case c.reading >= readTime:
		return types.DateTime
	case c.hasFraction[c.reading]:
		return types.Float
	}
	return types.Int
}

// Mapping returns a mapping with all choices of the group. typeOf returns the types of the predicates.
func (g *Group) Mapping(typeOf func(predicate string) (types.ID, bool)) Mapping {
	out, names := Mapping{}, map[*keySpace]string{}
	nameOf := func(f *File) string {
		if g.spaceName(f) == stem(f.path) {
			return cmp.Or(f.entry, filepath.Base(f.path))
		}
		return cmp.Or(f.entry, filepath.ToSlash(f.path))
	}
	for _, f := range g.Files {
		if f.table.Of == "" && f.space != nil {
			names[f.space] = nameOf(f)
		}
	}
	for _, f := range g.Files {
		t := f.table
		t.Separator, t.Header, t.Columns = f.separator, f.header, map[string]Column{}
		t.Text = nil
		if f.header == 0 && (f.grid == nil || f.grid.Fields == nil) {
			t.Names = f.names
		}
		if t.From != nil {
			t.Edge = f.edgeName()
			t.From = &Endpoint{f.start.name, cmp.Or(names[f.start.target], t.From.File)}
			t.To = &Endpoint{f.end.name, cmp.Or(names[f.end.target], t.To.File)}
		} else if !f.isNeo4j {
			t.Key = f.keyNames()
		}
		if t.Of == "" && !t.IsExport && (f.start == nil || f.start.target.isImplied || f.end.target.isImplied) {
			t.Type = f.types[0]
		}
		for name, d := range f.table.Columns {
			t.Columns[f.column(name).name] = d
		}
		for _, c := range f.columns {
			if d := t.Columns[c.name]; c.role == asValue {
				if typ, ok := typeOf(c.predicate); ok && f.start == nil && typ != types.UID {
					d.Type = typ.String()
				} else if c.values > 0 {
					d.Type = c.chosenType().String()
				}
				d.Predicate = c.predicate
				t.Columns[c.name] = d
			}
		}
		out[nameOf(f)] = &t
	}
	return out
}
