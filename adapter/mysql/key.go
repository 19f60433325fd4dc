package mysql

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"dragg/adapter"
	"dragg/internal/sleep"
)

// NewKey implements adapter.Database.
func (d *Database) NewKey(ctx context.Context, table string) ([]string, error) {
	return d.KeyFor(ctx, table, nil)
}

// KeyFor implements adapter.KeyChooser. The missing columns of the key get the next value of AUTO_INCREMENT, or their default expression.
func (d *Database) KeyFor(ctx context.Context, table string, values map[string]adapter.Value) (key []string, err error) {
	t, err := d.table(table)
	if err != nil {
		return nil, err
	}
	err = d.writers.use(ctx, func(s *session) (err error) {
		key = make([]string, len(t.key))
		for i, c := range t.key {
			switch v, ok := values[c.Name]; {
			case ok && !v.Null:
				key[i] = v.Text
			case c.isSequence:
				key[i], err = d.reserve(ctx, s, t, values)
			case c.fallback != "":
				key[i], err = d.evaluate(ctx, c)
			default:
				err = fmt.Errorf("set %s, which has no AUTO_INCREMENT and no default expression", c.Name)
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
	return key, err
}

// evaluate returns a new value of a column's default.
func (d *Database) evaluate(ctx context.Context, c *column) (text string, err error) {
	err = d.readers.use(ctx, func(s *session) error {
		if c.kind == characters {
			v, err := s.row("SELECT CONVERT(" + c.fallback + " USING utf8mb4)")
			if err == nil {
				text = v[0]
			}
			return err
		}
		v, err := s.row("SELECT " + c.fallback)
		if err == nil {
			text = c.text(v[0])
		}
		return err
	})
	return text, err
}

// reserve returns a value of AUTO_INCREMENT that no other client receives. The only way to take one without a lock of the table is to
// insert a row, and to roll it back. The row has the given values, so that it passes the checks and triggers of the table. If it does not,
// for example because the same transaction deletes a row with the same unique value, reserve tries the defaults.
func (d *Database) reserve(ctx context.Context, s *session, t *table, values map[string]adapter.Value) (string, error) {
	trigger, err := d.lastingTrigger(s, []adapter.Row{{Table: t.Name, Op: adapter.Insert}})
	if err != nil {
		return "", err
	}
	if trigger != "" || !t.isTransactional {
		key, err := d.counter.take(s, t)
		if err != nil && trigger != "" {
			err = fmt.Errorf("set the key, because trigger %s uses a table without transactions, and %w", trigger, err)
		} else if err != nil {
			err = fmt.Errorf("set the key, because the table has no transactions, and %w", err)
		}
		return key, err
	}
	values = maps.Clone(values)
	maps.DeleteFunc(values, func(name string, _ adapter.Value) bool { return t.column(name) == nil || t.column(name).isSequence })
	list, err := t.assignments(&adapter.Row{Values: values}, true)
	if err != nil {
		return "", err
	}
	const busyAttempts, busyDelay = 10, 20 * time.Millisecond
	id, err := s.insertAndRollBack(t, list)
	for i := 0; i < busyAttempts && s.isMariaDB && isBusy(err) && sleep.For(ctx, busyDelay) == nil; i++ {
		id, err = s.insertAndRollBack(t, list)
	}
	if err != nil && len(list) > 0 {
		if other, failed := s.insertAndRollBack(t, nil); failed == nil {
			id, err = other, nil
		}
	}
	if err == nil && id == 0 {
		err = errors.New("set the key, because a trigger replaces AUTO_INCREMENT")
	}
	return strconv.FormatUint(id, 10), err
}

// lastingTrigger returns the name of a trigger that uses a table without transactions, so that a rollback may not undo its effects, or "".
// It looks at the triggers for the changes of some rows.
func (d *Database) lastingTrigger(s *session, rows []adapter.Row) (string, error) {
	c, others := d.catalog.Load(), []string{}
	for id, other := range c.tables {
		if !other.isTransactional {
			others = append(others, id.name)
		}
	}
	if len(others) == 0 || len(rows) == 0 {
		return "", nil
	}
	triggers, err := s.rows("SELECT trigger_name, action_statement, event_object_table, event_manipulation " +
		"FROM information_schema.triggers WHERE event_object_schema = " + quoteText(c.database))
	events := map[adapter.Op]string{adapter.Insert: "INSERT", adapter.Update: "UPDATE", adapter.Delete: "DELETE"}
	for _, v := range triggers {
		if slices.ContainsFunc(rows, func(r adapter.Row) bool { return r.Table == v[2] && events[r.Op] == v[3] }) &&
			slices.ContainsFunc(tokenize(v[1]), func(word token) bool {
				return slices.ContainsFunc(others, func(name string) bool { return strings.EqualFold(name, word.text) })
			}) {
			return v[0], nil
		}
	}
	return "", err
}

// insertAndRollBack returns the value of AUTO_INCREMENT for a row. The row may lack values, and refer to rows that do not exist yet.
func (s *session) insertAndRollBack(t *table, list []assignment) (id uint64, err error) {
	if err := s.exec("SET @dragg_mode = @@sql_mode, sql_mode = '', foreign_key_checks = 0", "BEGIN"); err != nil {
		return 0, err
	}
	r, err := s.insert(t, list)
	if err == nil {
		id = r.InsertId
	}
	return id, errors.Join(err, s.exec("ROLLBACK", "SET sql_mode = @dragg_mode, foreign_key_checks = 1"))
}
