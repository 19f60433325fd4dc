package adapter

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
)

// Check tests whether an implementation of Database does what a Bridge needs. It writes a row to a table and deletes it. report
// receives the name and the result of each test. It refuses a database that has the position of an adapter, or has that row.
func Check(ctx context.Context, db Database, table string, report func(name string, err error)) error {
	c := &checker{db: db}
	for _, one := range []struct {
		name string
		run  func(context.Context) error
	}{
		{"Tables describes the tables", func(ctx context.Context) error { return c.describe(ctx, table) }},
		{"Read sends all rows, then a position, then an empty transaction", c.readAll},
		{"Apply inserts a row and stores the position", c.insert},
		{"Read sends the transactions of Apply with their position", c.comesBack},
		{"Scan, if it exists, sends the row by its key and among all rows", c.scan},
		{"Apply changes only the changed columns", c.update},
		{"Apply ignores an update of a missing row", c.updateMissing},
		{"Apply refuses a transaction as a whole", c.refuse},
		{"Apply deletes a row", c.remove},
		{"Read continues after a position", c.continues},
	} {
		limited, stop := context.WithTimeout(ctx, 20*time.Second)
		err := one.run(limited)
		stop()
		report(one.name, err)
		if err != nil {
			return fmt.Errorf("%s: %w", one.name, err)
		}
	}
	return nil
}

type checker struct {
	db    Database
	table Table
	row   Row
	first string   // position in the database before the writes of the test
	after []string // positions that the test has stored with Apply, oldest first
	count int
}

func (c *checker) describe(ctx context.Context, name string) error {
	tables, err := c.db.Tables(ctx)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(tables, func(t Table) bool { return t.Name == name })
	if i < 0 {
		return fmt.Errorf("there is no table %s", name)
	}
	c.table = tables[i]
	c.row = Row{Table: name, Op: Insert, Values: map[string]Value{}}
	samples := map[string]string{
		"string": "dragg-check", "int": "1999999999", "float": "1.5", "bigfloat": "1.5", "bool": "true", "datetime": "2001-02-03T04:05:06Z",
	}
	for _, column := range c.table.Columns {
		sample, ok := samples[column.Type]
		if !ok {
			return fmt.Errorf("column %s has the unknown type %q", column.Name, column.Type)
		}
		if column.Generated {
			continue
		}
		c.row.Values[column.Name] = Value{Text: sample}
		if column.List {
			c.row.Values[column.Name] = Value{List: []string{sample}}
		}
	}
	for _, r := range c.table.References {
		for _, column := range r.Columns {
			c.row.Values[column] = Value{Null: true}
		}
	}
	for _, column := range c.table.Key {
		c.row.Key = append(c.row.Key, c.row.Values[column].Text)
	}
	if len(c.row.Key) == 0 {
		return fmt.Errorf("table %s has no key", name)
	}
	if mark, err := c.db.Apply(ctx, nil); err == nil && isClaimed(mark) { // a later test reports an error
		return errors.New("the test would replace the position of an adapter: use another database, or run dragg adapter remove")
	}
	return nil
}

func (c *checker) readAll(ctx context.Context) error {
	err := c.db.Read(ctx, []string{c.table.Name}, "", func(t *Transaction) error {
		switch {
		case c.first != "" && t.Position == "" && len(t.Rows) == 0:
			return errCopied
		case c.first != "": // a client has written in the meantime
			return nil
		}
		for _, r := range t.Rows {
			if r.Table != c.table.Name || len(r.Key) != len(c.table.Key) || r.Op != Insert {
				return fmt.Errorf("unexpected row %+v", r)
			}
			if slices.Equal(r.Key, c.row.Key) {
				return fmt.Errorf("the test would replace and delete the row with the key %v: use another table, or delete this row", r.Key)
			}
		}
		c.first = t.Position
		return nil
	})
	return ignoreEnd(err)
}

func ignoreEnd(err error) error {
	if errors.Is(err, errCopied) {
		return nil
	}
	return err
}

// apply applies a change of the row, and checks the stored position.
func (c *checker) apply(ctx context.Context, rows ...Row) error {
	c.count++
	position := fmt.Sprint("check.", c.count)
	if _, err := c.db.Apply(ctx, &Transaction{Position: position, Time: time.Now(), Rows: rows}); err != nil {
		return err
	}
	c.after = append(c.after, position)
	return c.checkPosition(ctx)
}

func (c *checker) checkPosition(ctx context.Context) error {
	want := c.after[len(c.after)-1]
	if got, err := c.db.Apply(ctx, nil); err != nil || got != want {
		return fmt.Errorf("the stored position is %q, want %q: %w", got, want, err)
	}
	return nil
}

func (c *checker) insert(ctx context.Context) error { return c.apply(ctx, c.row) }

// find reads the changes after a position. It returns the last transaction that Apply has made, and the number of transactions that Apply
// has made since the position.
func (c *checker) find(ctx context.Context, after string) (last *Transaction, n int, err error) {
	want := c.after[len(c.after)-1]
	err = c.db.Read(ctx, []string{c.table.Name}, after, func(t *Transaction) error {
		if t.Applied != "" {
			last = t
			n++
		}
		if t.Applied == want {
			return errCopied
		}
		return nil
	})
	return last, n, ignoreEnd(err)
}

// expect checks the last change of the row in the stream.
func (c *checker) expect(ctx context.Context, op Op, changed ...string) error {
	t, _, err := c.find(ctx, c.first)
	if err != nil {
		return err
	}
	if len(t.Rows) != 1 || !slices.Equal(t.Rows[0].Key, c.row.Key) || t.Rows[0].Op != op {
		return fmt.Errorf("got the rows %+v, want the one with the key %v", t.Rows, c.row.Key)
	}
	got := slices.DeleteFunc(slices.Clone(t.Rows[0].Changed), func(name string) bool {
		return c.table.column(name) != nil && c.table.column(name).Generated
	})
	if _, ok := t.Rows[0].Values[c.textColumn()]; got == nil && ok { // the database does not know which of the values have changed
		got = changed
	}
	if op == Update && !slices.Equal(got, changed) {
		return fmt.Errorf("the changed columns are %v, want %v", got, changed)
	}
	for name, want := range c.row.Values {
		got, ok := t.Rows[0].Values[name]
		if (op == Insert || op == Update && ok) && !c.table.column(name).same(got, want) {
			return fmt.Errorf("column %s is %+v, want %+v", name, got, want)
		}
	}
	return nil
}

func (c *checker) comesBack(ctx context.Context) error { return c.expect(ctx, Insert) }

func (c *checker) scan(ctx context.Context) error {
	s, ok := c.db.(Scanner)
	if !ok {
		return nil
	}
	for _, one := range []struct {
		keys [][]string
		want int
	}{{nil, 1}, {[][]string{c.row.Key}, 1}, {[][]string{}, 0}} {
		found := 0
		err := s.Scan(ctx, c.table.Name, one.keys, func(rows []Row) error {
			for _, r := range rows {
				if slices.Equal(r.Key, c.row.Key) {
					found++
				} else if one.keys != nil {
					return fmt.Errorf("got the row %v for the keys %v", r.Key, one.keys)
				}
			}
			return nil
		})
		if errors.Is(err, errors.ErrUnsupported) {
			return nil
		}
		if err != nil {
			return err
		}
		if found != one.want {
			return fmt.Errorf("got the row %v %d times for the keys %#v", c.row.Key, found, one.keys)
		}
	}
	return nil
}

// textColumn returns a column whose value can change, or "".
func (c *checker) textColumn() string {
	for _, column := range slices.Sorted(maps.Keys(c.row.Values)) {
		if strings.HasPrefix(c.row.Values[column].Text, "dragg-check") && !slices.Contains(c.table.Key, column) {
			return column
		}
	}
	return ""
}

func (c *checker) update(ctx context.Context) error {
	column := c.textColumn()
	if column == "" {
		return fmt.Errorf("table %s needs a column with text beside its key for this test", c.table.Name)
	}
	c.row.Values[column] = Value{Text: "dragg-check changed"}
	r := c.row
	r.Op, r.Changed, r.Values = Update, []string{column}, map[string]Value{column: c.row.Values[column]}
	for name := range c.row.Values { // values that are not in Changed have no effect
		if name != column && !slices.Contains(c.table.Key, name) {
			r.Values[name] = Value{Null: true}
		}
	}
	if err := c.apply(ctx, r); err != nil {
		return err
	}
	return c.expect(ctx, Update, column)
}

func (c *checker) updateMissing(ctx context.Context) error {
	r := c.row
	r.Op, r.Key, r.Changed = Update, slices.Clone(r.Key), []string{c.textColumn()}
	r.Key[0] = r.Key[0][:len(r.Key[0])-1] + "8"
	if err := c.apply(ctx, r); err != nil {
		return err
	}
	if t, _, err := c.find(ctx, c.first); err != nil || len(t.Rows) > 0 {
		return fmt.Errorf("the update of a missing row has changed %+v: %w", t, err)
	}
	return nil
}

func (c *checker) refuse(ctx context.Context) error {
	r := c.row
	r.Op, r.Changed = Delete, nil
	bad := r
	bad.Table = "a table that does not exist"
	if _, err := c.db.Apply(ctx, &Transaction{Position: "check.bad", Time: time.Now(), Rows: []Row{r, bad}}); err == nil {
		return errors.New("a change of an unknown table was accepted")
	}
	return c.checkPosition(ctx)
}

func (c *checker) remove(ctx context.Context) error {
	r := c.row
	r.Op = Delete
	if err := c.apply(ctx, r); err != nil {
		return err
	}
	return c.expect(ctx, Delete)
}

// continues also checks that a later read does not delete changes. The database must keep them until Apply receives their position.
func (c *checker) continues(ctx context.Context) error {
	t, _, err := c.find(ctx, c.first)
	if err != nil {
		return err
	}
	if err := c.db.Read(ctx, []string{c.table.Name}, t.Position, func(*Transaction) error { return errCopied }); !errors.Is(err, errCopied) {
		return err
	}
	if _, n, err := c.find(ctx, c.first); err != nil || n != len(c.after) {
		return fmt.Errorf("got %d transactions after position %s, want %d: %w", n, c.first, len(c.after), err)
	}
	return nil
}
