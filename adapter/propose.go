package adapter

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"dragg/schema"
)

// Propose returns the mapping of all tables that have a key and are supported, and the names of those without a key.
func Propose(name, source string, tables []Table) (m *Mapping, without []string) {
	m = &Mapping{Name: name, Source: source, Tables: map[string]*TableMapping{}}
	known := map[string]*Table{}
	for i := range tables {
		if len(tables[i].Key) > 0 && tables[i].Unsupported == "" {
			known[tables[i].Name] = &tables[i]
		}
	}
	for i := range tables {
		if tables[i].Inferred {
			tables[i].References = guessReferences(&tables[i], tables)
		}
	}
	prefix, types := commonPrefix(tables), names{}
	for i := range tables {
		t := &tables[i]
		typ := types.unique("", strings.TrimPrefix(t.Name, prefix))
		switch {
		case t.Unsupported != "":
			continue
		case len(t.Key) == 0:
			without = append(without, t.Name)
			continue
		case isJoin(t, tables) && known[t.References[0].Table] != nil && known[t.References[1].Table] != nil:
			m.Tables[t.Name] = proposeEdge(t, typ)
		default:
			m.Tables[t.Name] = proposeNode(t, typ, known)
		}
		for _, c := range t.Columns {
			if is := m.Tables[t.Name]; c.PreferText && (is.Columns[c.Name] != "" || is.Facets[c.Name] != "") {
				is.AsText = append(is.AsText, c.Name)
			}
		}
		if t.Inferred {
			m.Tables[t.Name].describe(t)
		}
	}
	return m, without
}

// names contains the names that are in use.
type names map[string]bool

// unique returns prefix and text as a new name. Characters that a query would need to quote become _.
func (n names) unique(prefix, text string) string {
	text = strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune("_-.", r) {
			return r
		}
		return '_'
	}, text)
	name := schema.NameFrom(prefix + text)
	for i := 2; n[name]; i++ {
		name = schema.NameFrom(fmt.Sprint(prefix, text, "_", i))
	}
	n[name] = true
	return name
}

// commonPrefix returns the name of the database or schema with which the names of all tables begin, with a dot. It returns "" if
// there is none.
func commonPrefix(tables []Table) string {
	prefix := ""
	for i := range tables {
		at := strings.Index(tables[i].Name, ".") + 1
		if i > 0 && tables[i].Name[:at] != prefix {
			return ""
		}
		prefix = tables[i].Name[:at]
	}
	return prefix
}

// guessReferences returns the probable foreign keys of a table. A column such as customer_id or customerId refers to the table
// customer or customers, if it has the type of that table's key.
func guessReferences(t *Table, all []Table) (out []Reference) {
	prefix := t.Name[:strings.LastIndex(t.Name, ".")+1]
	columns := slices.Clone(t.Columns)
	position := func(c Column) int { return slices.Index(slices.Concat(t.Key, []string{c.Name}), c.Name) }
	slices.SortStableFunc(columns, func(a, b Column) int { return position(a) - position(b) }) // those of the key first, in their order
	for _, c := range columns {
		base := c.Name
		for _, end := range []string{"_id", "Id", "ID"} {
			base = strings.TrimSuffix(base, end)
		}
		if base == "" || c.List || base == c.Name {
			continue
		}
		base = strings.ToLower(base)
		for i := range all {
			name, isTable := strings.CutPrefix(all[i].Name, prefix)
			name = strings.ToLower(name)
			if !isTable || name != base && name != base+"s" || len(all[i].Key) != 1 {
				continue
			}
			key := all[i].column(all[i].Key[0])
			if key != nil && key.Type == c.Type && (all[i].Name != t.Name || key.Name != c.Name) {
				out = append(out, Reference{Columns: []string{c.Name}, Table: all[i].Name})
			}
		}
	}
	return out
}

// describe stores the key and the types of an inferred table in the mapping.
func (m *TableMapping) describe(t *Table) {
	m.PrimaryKey, m.Types = t.Key, map[string]string{}
	for _, c := range t.Columns {
		m.Types[c.Name] = c.Type
		if c.List {
			m.Types[c.Name] = "[" + c.Type + "]"
		}
	}
}

// isJoin reports whether the key of t consists of two foreign keys, and no other table refers to t.
func isJoin(t *Table, all []Table) bool {
	if len(t.References) != 2 {
		return false
	}
	columns := slices.Concat(t.References[0].Columns, t.References[1].Columns)
	slices.Sort(columns)
	if !slices.Equal(columns, slices.Sorted(slices.Values(t.Key))) {
		return false
	}
	return !slices.ContainsFunc(all, func(other Table) bool {
		return slices.ContainsFunc(other.References, func(r Reference) bool { return r.Table == t.Name })
	})
}

func proposeEdge(t *Table, name string) *TableMapping {
	from, to := t.References[0], t.References[1]
	out := &TableMapping{
		Edge: name, From: &Endpoint{from.Columns, from.Table}, To: &Endpoint{to.Columns, to.Table}, Facets: map[string]string{},
	}
	facets := names{}
	for _, c := range t.Columns {
		if !slices.Contains(t.Key, c.Name) && (!c.List || c.PreferText) {
			out.Facets[c.Name] = facets.unique("", c.Name)
		}
	}
	return out
}

func proposeNode(t *Table, typ string, known map[string]*Table) *TableMapping {
	out := &TableMapping{Type: typ, Columns: map[string]string{}}
	predicates := names{}
	if len(t.Key) > 1 {
		out.Key = predicates.unique(typ+".", "key")
	}
	replaced := map[string]bool{} // columns that an edge replaces
	isEdge := func(r Reference) bool { return known[r.Table] != nil }
	for _, r := range t.References {
		if isEdge(r) && len(r.Columns) == 1 && !slices.Contains(t.Key, r.Columns[0]) {
			replaced[r.Columns[0]] = true
		}
	}
	for _, c := range t.Columns {
		if !replaced[c.Name] {
			out.Columns[c.Name] = predicates.unique(typ+".", c.Name)
		}
	}
	for _, r := range t.References {
		if !isEdge(r) {
			continue
		}
		name := strings.TrimSuffix(r.Columns[0], "_id")
		if len(r.Columns) > 1 {
			name = r.Table
		}
		if predicates[schema.NameFrom(typ+"."+name)] {
			name = strings.Join(r.Columns, "_") + "_" + r.Table
		}
		out.Edges = append(out.Edges, EdgeMapping{Predicate: predicates.unique(typ+".", name), Columns: r.Columns, Table: r.Table})
	}
	if len(t.Key) == 1 {
		out.Key = out.Columns[t.Key[0]]
	}
	return out
}
