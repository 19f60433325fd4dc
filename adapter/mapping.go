package adapter

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"gopkg.in/yaml.v3"
)

// Mapping specifies how the rows of a database correspond to the graph. It is the content of a mapping file.
type Mapping struct {
	// Name identifies the adapter. The database and the graph store positions under this name.
	Name string `yaml:"name"`
	// Source is the address of the database.
	Source string                   `yaml:"source"`
	Tables map[string]*TableMapping `yaml:"tables"`

	order   []string            // see names
	dropped map[string][]string // see copiedTable.Dropped
}

// TableMapping is the mapping of one table. Its rows are graph nodes, or edges if Edge is set.
type TableMapping struct {
	Type string `yaml:"type,omitempty"`
	// Key is the predicate that identifies a row. If the key has several columns, it holds all their values.
	Key string `yaml:"key,omitempty"`
	// Columns maps columns to predicates. A column that no field of the mapping names is not exchanged.
	Columns map[string]string `yaml:"columns,omitempty"`
	// Edges maps foreign keys to predicates.
	Edges []EdgeMapping `yaml:"edges,omitempty"`

	// Edge is the predicate of the edges that the rows of a join table become. Each edge leads from the row to which
	// the columns in From refer, to the row to which the columns in To refer.
	Edge string    `yaml:"edge,omitempty"`
	From *Endpoint `yaml:"from,omitempty"`
	To   *Endpoint `yaml:"to,omitempty"`
	// Facets maps the other columns of a join table to facets.
	Facets map[string]string `yaml:"facets,omitempty"`

	// AsText contains columns whose values the graph has as text, in the notation of the database. This keeps what the type of the column
	// would lose, such as the order of an array, or NaN.
	AsText []string `yaml:"as_text,flow,omitempty"`

	// PrimaryKey and Types describe a table of a database without a schema. The type of a list is in brackets.
	PrimaryKey []string          `yaml:"primary_key,flow,omitempty"`
	Types      map[string]string `yaml:"types,omitempty"`

	table       *Table          // with the types that the graph uses
	isMapped    map[string]bool // by column
	hasUnlogged bool            // a mapped column is Unlogged
	kept        []string        // see keepText
	links       []link
	hidden      []hiddenAction
}

// link is a predicate by which other rows refer to the rows of a table.
type link struct {
	from      *TableMapping // the table with the foreign key
	predicate string        // as seen from the referenced row
	other     *TableMapping // the table of the nodes to which the predicate leads from there
}

func (l link) isReverse() bool { return strings.HasPrefix(l.predicate, "~") }

// hiddenAction names a table whose rows the database changes without a report, and which no link finds.
type hiddenAction struct {
	table              string
	onDelete, onUpdate bool
}

// EdgeMapping maps a foreign key to a predicate.
type EdgeMapping struct {
	Predicate string   `yaml:"predicate"`
	Columns   []string `yaml:"columns,flow"`
	Table     string   `yaml:"table"`
}

// Endpoint is one end of the edges of a join table.
type Endpoint struct {
	Columns []string `yaml:"columns,flow"`
	Table   string   `yaml:"table"`
}

// ReadMapping reads a mapping file.
func ReadMapping(text []byte) (*Mapping, error) {
	m, d := &Mapping{}, yaml.NewDecoder(bytes.NewReader(text))
	d.KnownFields(true)
	if err := d.Decode(m); err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	if m.Name == "" || m.Source == "" || len(m.Tables) == 0 {
		return nil, errors.New("a mapping needs a name, a source and tables; dragg adapter init writes one")
	}
	return m, nil
}

// Described returns the tables whose columns and types the mapping file describes. It has them if the database has no schema.
func (m *Mapping) Described() (out []Table) {
	for _, name := range slices.Sorted(maps.Keys(m.Tables)) {
		t := m.Tables[name]
		if t == nil || len(t.Types) == 0 {
			continue
		}
		one := Table{Name: name, Key: t.PrimaryKey, Inferred: true}
		for _, column := range slices.Sorted(maps.Keys(t.Types)) {
			typ, isList := strings.CutPrefix(t.Types[column], "[")
			if slices.Contains(t.AsText, column) {
				typ, isList = "string", false
			}
			one.Columns = append(one.Columns, Column{Name: column, Type: strings.TrimSuffix(typ, "]"), List: isList})
		}
		out = append(out, one)
	}
	return out
}

// bind checks a mapping against the tables of the database.
func (m *Mapping) bind(tables []Table) error {
	var errs []error
	fail := func(format string, args ...any) { errs = append(errs, fmt.Errorf(format, args...)) }
	keys := map[string]string{} // table by the predicate of its key
	for _, name := range slices.Sorted(maps.Keys(m.Tables)) {
		t := m.Tables[name]
		i := slices.IndexFunc(tables, func(t Table) bool { return t.Name == name })
		switch {
		case i < 0:
			fail("the database has no table %s", name)
			continue
		case t == nil:
			fail("table %s needs a type and a key, or an edge", name)
			continue
		}
		t.table, t.isMapped = new(tables[i]), map[string]bool{}
		t.table.Columns = slices.Clone(t.table.Columns)
		columns := func(what string, list ...string) {
			for _, c := range list {
				if t.column(c) == nil {
					fail("%s of table %s: there is no column %s", what, name, c)
				}
				t.isMapped[c] = true
			}
		}
		columns("key", t.table.Key...)
		for _, text := range t.AsText {
			if c := t.column(text); c == nil {
				fail("as_text of table %s: there is no column %s", name, text)
			} else {
				c.Type, c.List = "string", false
			}
		}
		refers := func(what string, columnsOf []string, table string) {
			columns(what, columnsOf...)
			if to := m.Tables[table]; to == nil || to.Edge != "" {
				fail("%s of table %s: the mapping has no nodes of table %s", what, name, table)
			}
		}
		switch {
		case t.table.Unsupported != "":
			fail("table %s cannot be followed: %s", name, t.table.Unsupported)
		case len(t.table.Key) == 0:
			fail("table %s has no primary key", name)
		case t.Edge != "":
			if t.From == nil || t.To == nil {
				fail("table %s: an edge needs from and to", name)
				continue
			}
			refers("from", t.From.Columns, t.From.Table)
			refers("to", t.To.Columns, t.To.Table)
			for c := range t.Facets {
				columns("facets", c)
			}
		case t.Type == "" || t.Key == "":
			fail("table %s needs a type and a key, or an edge", name)
		default:
			if other := keys[t.Key]; other != "" {
				fail("tables %s and %s have the same key %s", other, name, t.Key)
			}
			keys[t.Key] = name
			column := map[string]string{} // by its predicate
			for _, c := range slices.Sorted(maps.Keys(t.Columns)) {
				columns("columns", c)
				if other, ok := column[t.Columns[c]]; ok {
					fail("table %s: the columns %q and %q have the same predicate %s", name, other, c, t.Columns[c])
				}
				column[t.Columns[c]] = c
			}
			for _, e := range t.Edges {
				refers("edges", e.Columns, e.Table)
			}
			if len(t.table.Key) == 1 && t.Columns[t.table.Key[0]] != t.Key {
				fail("table %s: the key must be the predicate of column %s", name, t.table.Key[0])
			}
		}
	}
	if len(errs) == 0 {
		m.connect()
	}
	return errors.Join(errs...)
}

// connect derives what the tables of a valid mapping need to know about each other.
func (m *Mapping) connect() {
	m.order = m.sorted()
	for _, name := range m.order {
		t := m.Tables[name]
		t.hasUnlogged = slices.ContainsFunc(t.table.Columns, func(c Column) bool { return c.Unlogged && t.isMapped[c.Name] })
		var linked [][]string // columns of the foreign keys that are edges
		if t.Edge != "" {
			from, to := m.Tables[t.From.Table], m.Tables[t.To.Table]
			from.links, linked = append(from.links, link{t, t.Edge, to}), [][]string{t.From.Columns, t.To.Columns}
			to.links = append(to.links, link{t, "~" + t.Edge, from})
		}
		for _, e := range t.Edges {
			to := m.Tables[e.Table]
			to.links, linked = append(to.links, link{t, "~" + e.Predicate, t}), append(linked, e.Columns)
		}
		for _, r := range t.table.References {
			to := m.Tables[r.Table]
			if to == nil || r.OnDelete == NoAction && r.OnUpdate == NoAction {
				continue
			}
			isLinked := slices.ContainsFunc(linked, func(columns []string) bool { return slices.Equal(columns, r.Columns) })
			inKey := t.Edge == "" && slices.ContainsFunc(r.Columns, func(c string) bool { return slices.Contains(t.table.Key, c) })
			hasValues := inKey || slices.ContainsFunc(r.Columns, func(c string) bool { return t.Columns[c] != "" })
			// The graph may have deleted the edge of a join table under its old key, and then nothing leads to the row.
			onUpdate := r.OnUpdate == SetNull || r.OnUpdate == Cascade && (!isLinked || hasValues || t.Edge != "")
			to.hidden = append(to.hidden, hiddenAction{name, r.OnDelete != NoAction && !isLinked, onUpdate})
			if inKey && r.OnUpdate == Cascade { // the rows get new nodes, so the rows that refer to them change too
				for _, other := range m.referrers(name, map[string]bool{}) {
					to.hidden = append(to.hidden, hiddenAction{table: other, onUpdate: true})
				}
			}
		}
	}
}

// referrers returns the tables that refer to a table, directly or through others.
func (m *Mapping) referrers(table string, found map[string]bool) []string {
	for name, t := range m.Tables {
		if !found[name] && slices.ContainsFunc(t.table.References, func(r Reference) bool { return r.Table == table }) {
			found[name] = true
			m.referrers(name, found)
		}
	}
	return slices.Sorted(maps.Keys(found))
}

// clone returns a copy of a mapping that is not bound.
func (m *Mapping) clone() *Mapping {
	out := &Mapping{Name: m.Name, Source: m.Source, Tables: maps.Clone(m.Tables)}
	for name, t := range m.Tables {
		if t != nil {
			c := *t
			c.Columns, c.Facets, c.Edges, c.AsText = maps.Clone(t.Columns), maps.Clone(t.Facets), slices.Clone(t.Edges), slices.Clone(t.AsText)
			out.Tables[name] = &c
		}
	}
	return out
}

// checkKey returns an error if no node can have a key.
func (t *TableMapping) checkKey(key string) error {
	if len(t.table.Key) > 1 {
		return Column{Type: "string"}.Check(key)
	}
	return Column{Type: keyType(t.column(t.table.Key[0]).Type)}.Check(key)
}

// column returns a column of the table, or nil.
func (t *Table) column(name string) *Column {
	for i := range t.Columns {
		if t.Columns[i].Name == name {
			return &t.Columns[i]
		}
	}
	return nil
}

func (t *TableMapping) column(name string) *Column { return t.table.column(name) }

// hasCombinedKey reports whether the key has several columns, whose values the key predicate holds together.
func (t *TableMapping) hasCombinedKey() bool { return len(t.table.Key) > 1 }

// names returns the mapped tables, each after those that it refers to as far as possible.
func (m *Mapping) names() []string { return m.order }

func (m *Mapping) sorted() []string {
	var out []string
	seen := map[string]bool{}
	var visit func(name string)
	visit = func(name string) {
		if seen[name] || m.Tables[name] == nil {
			return
		}
		seen[name] = true
		for _, r := range m.Tables[name].table.References {
			visit(r.Table)
		}
		out = append(out, name)
	}
	for _, name := range slices.Sorted(maps.Keys(m.Tables)) {
		visit(name)
	}
	return out
}
