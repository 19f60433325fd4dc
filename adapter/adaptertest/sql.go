package adaptertest

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"dragg/adapter"
)

// Store reaches a database as one of its clients, without the adapter.
type Store interface {
	// Create creates empty tables, in their order.
	Create(ctx context.Context, tables []Table) error
	// Write executes changes in one transaction. The values of an update are its changed columns. An insertion has no key if the database
	// chooses it. Run ignores errors, because it draws changes that break constraints.
	Write(ctx context.Context, tables []Table, rows []adapter.Row) error
	// Rows returns all rows of a table, by column. It may omit null values.
	Rows(ctx context.Context, t *Table) ([]map[string]adapter.Value, error)
}

// SQL is a Store for a database with SQL. No name of a table or column needs quotes.
type SQL struct {
	// Exec executes statements in one transaction, as far as the database permits.
	Exec func(ctx context.Context, statements []string) error
	// Query returns the rows of a query as text, with nil for null.
	Query func(ctx context.Context, query string) ([][]*string, error)
	// Quote returns the literal for a text.
	Quote func(text string) string
	// List returns the text of a list. It is only needed for types with IsList.
	List func(elements []string) string
	// Generated returns the end of the definition of a column, as in "GENERATED ALWAYS AS (n * 2) STORED".
	Generated func(table, expression string) string
	// Triggers returns the statements that create the triggers for Audit and IsLowered.
	Triggers func(t *Table) []string
}

// Create implements Store.
func (s *SQL) Create(ctx context.Context, tables []Table) error {
	actions := map[adapter.Action]string{adapter.NoAction: "NO ACTION", adapter.Cascade: "CASCADE", adapter.SetNull: "SET NULL"}
	for i := range tables {
		t := &tables[i]
		var parts []string
		for _, c := range t.Columns {
			text := c.Name + " " + c.Type.Name
			if c.Twice != "" {
				text += " " + s.Generated(t.Name, c.Twice+" * 2")
			}
			if c.IsRequired {
				text += " NOT NULL"
			}
			if c.IsUnique {
				text += " UNIQUE"
			}
			parts = append(parts, text)
		}
		parts = append(parts, "PRIMARY KEY ("+strings.Join(t.Key, ", ")+")")
		for _, r := range t.References {
			parts = append(parts, fmt.Sprintf("FOREIGN KEY (%s) REFERENCES %s (%s) ON DELETE %s ON UPDATE %s", strings.Join(r.Columns, ", "),
				r.Table, strings.Join(tableNamed(tables, r.Table).Key, ", "), actions[r.OnDelete], actions[r.OnUpdate]))
		}
		statements := []string{fmt.Sprintf("CREATE TABLE %s (%s)", t.Name, strings.Join(parts, ", "))}
		if s.Triggers != nil {
			statements = append(statements, s.Triggers(t)...)
		}
		if err := s.Exec(ctx, statements); err != nil {
			return fmt.Errorf("%w: %s", err, statements)
		}
	}
	return nil
}

func tableNamed(tables []Table, name string) *Table {
	return &tables[slices.IndexFunc(tables, func(t Table) bool { return t.Name == name })]
}

func operand(expression, text string) string {
	return strings.ReplaceAll(cmp.Or(expression, "%s"), "%s", text)
}

func (s *SQL) literal(c *Column, v adapter.Value) string {
	if v.Null {
		return "NULL"
	}
	if c.Type.IsList {
		v.Text = s.List(v.List)
	}
	return operand(c.Type.Literal, s.Quote(v.Text))
}

// Write implements Store.
func (s *SQL) Write(ctx context.Context, tables []Table, rows []adapter.Row) error {
	var statements []string
	for _, r := range rows {
		t, key := tableNamed(tables, r.Table), r.Key
		if r.OldKey != nil {
			key = r.OldKey
		}
		var where, values, sets []string
		for i, text := range key {
			where = append(where, t.Key[i]+" = "+s.literal(t.column(t.Key[i]), adapter.Value{Text: text}))
		}
		names := slices.Sorted(maps.Keys(r.Values))
		for _, name := range names {
			value := s.literal(t.column(name), r.Values[name])
			values, sets = append(values, value), append(sets, name+" = "+value)
		}
		statements = append(statements, map[adapter.Op]string{
			adapter.Insert:   fmt.Sprintf("INSERT INTO %s (%s) VALUES (%s)", t.Name, strings.Join(names, ", "), strings.Join(values, ", ")),
			adapter.Update:   fmt.Sprintf("UPDATE %s SET %s WHERE %s", t.Name, strings.Join(sets, ", "), strings.Join(where, " AND ")),
			adapter.Delete:   fmt.Sprintf("DELETE FROM %s WHERE %s", t.Name, strings.Join(where, " AND ")),
			adapter.Truncate: "TRUNCATE TABLE " + t.Name,
		}[r.Op])
	}
	return s.Exec(ctx, statements)
}

// Rows implements Store.
func (s *SQL) Rows(ctx context.Context, t *Table) (out []map[string]adapter.Value, err error) {
	var list []string
	for _, c := range t.Columns {
		list = append(list, operand(c.Type.Select, c.Name))
	}
	rows, err := s.Query(ctx, fmt.Sprintf("SELECT %s FROM %s", strings.Join(list, ", "), t.Name))
	for _, texts := range rows {
		row := map[string]adapter.Value{}
		for i, c := range t.Columns {
			if texts[i] == nil {
				continue
			}
			v := adapter.Value{Text: *texts[i]}
			if c.Type.IsList {
				if err := json.Unmarshal([]byte(v.Text), &v.List); err != nil {
					return nil, fmt.Errorf("column %s: %w", c.Name, err)
				}
			}
			row[c.Name] = v
		}
		out = append(out, row)
	}
	return out, err
}
