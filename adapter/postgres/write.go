package postgres

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"dragg/adapter"
)

// writerLockTimeout limits the time for which clients wait behind a waiting adapter. It is below the default of deadlock_timeout, so that
// the adapter loses a deadlock.
const writerLockTimeout = "100ms"

// openWriter opens the connection for writes. It has the time zone of other clients, because defaults and triggers depend on it.
func (d *Database) openWriter(ctx context.Context) error {
	if d.writer != nil && !d.writer.IsClosed() {
		return nil
	}
	c, err := parseAddress(d.url)
	if err != nil {
		return err
	}
	c.RuntimeParams["lock_timeout"] = writerLockTimeout
	d.writer, err = pgx.ConnectConfig(ctx, c)
	return err
}

// readInUTC is an expression after which the writer returns times as the other connections do, until the end of the transaction.
const readInUTC = "set_config('timezone', 'UTC', true)"

// NewKey implements adapter.Database. It uses the defaults of the key columns.
func (d *Database) NewKey(ctx context.Context, table string) ([]string, error) {
	return d.KeyFor(ctx, table, nil)
}

// KeyFor implements adapter.KeyChooser. It uses the defaults of the key columns that have no value.
func (d *Database) KeyFor(ctx context.Context, table string, values map[string]adapter.Value) ([]string, error) {
	t, _, err := d.table(table)
	if err != nil {
		return nil, err
	}
	if err := d.openWriter(ctx); err != nil {
		return nil, err
	}
	key, missing, expressions := t.keyOf(values), []int(nil), []string(nil)
	for n, name := range t.Key {
		if v, ok := values[name]; ok && !v.Null {
			continue
		}
		var expression *string
		var timeType string // a time becomes a day, or loses its zone, in the time zone of the writer
		if err := d.writer.QueryRow(ctx, `
			SELECT CASE WHEN a.attidentity <> '' THEN 'nextval(' || quote_literal(pg_get_serial_sequence($1, $2)) || ')'
				WHEN a.attgenerated = '' THEN coalesce(pg_get_expr(d.adbin, d.adrelid), pg_get_expr(t.typdefaultbin, 0)) END,
				CASE WHEN t.typcategory = 'D' THEN '::' || format_type(a.atttypid, a.atttypmod) ELSE '' END
			FROM pg_attribute a JOIN pg_type t ON t.oid = a.atttypid LEFT JOIN pg_attrdef d ON d.adrelid = a.attrelid AND d.adnum = a.attnum
			WHERE a.attrelid = $1::regclass AND a.attname = $2`, t.quoted, name).Scan(&expression, &timeType); err != nil {
			return nil, err
		}
		if expression == nil {
			return nil, fmt.Errorf("column %s has no default, so set it", name)
		}
		missing, expressions = append(missing, n), append(expressions, "("+*expression+")"+timeType)
	}
	result := d.writer.PgConn().ExecParams(ctx, "SELECT "+strings.Join(append(expressions, readInUTC), ", "), nil, nil, nil, nil).Read()
	if result.Err != nil {
		return nil, result.Err
	}
	for at, n := range missing {
		i, text := t.index(t.Key[n]), result.Rows[0][at]
		if text == nil {
			return nil, fmt.Errorf("the default of column %s is null, so set it", t.Key[n])
		}
		key[n] = valueOf(&t.Columns[i], t.details[i].base, string(text)).Text
	}
	return key, nil
}

// Apply implements adapter.Database.
func (d *Database) Apply(ctx context.Context, t *adapter.Transaction) (string, error) {
	if err := d.openWriter(ctx); err != nil {
		return "", err
	}
	if t == nil { // the lock waits for a transaction whose connection was lost
		var position string
		err := d.writer.QueryRow(ctx, "SELECT position FROM "+stateTable+" WHERE name = $1 FOR SHARE", d.name).Scan(&position)
		if errors.Is(err, pgx.ErrNoRows) || codeOf(err) == undefinedTable {
			err = nil
		}
		return position, err
	}
	err := d.write(ctx, t)
	if _, isRefused := errors.AsType[*adapter.RefusedError](err); !isRefused && codeOf(err) == undefinedTable {
		if err = d.createState(ctx); err == nil {
			err = d.write(ctx, t)
		}
	}
	if err != nil {
		return "", err
	}
	if at, err := parsePosition(t.Received); err == nil {
		d.received.Store(uint64(at.lsn))
	}
	return t.Position, nil
}

// createState creates the state table, unless this would stop a subscriber.
func (d *Database) createState(ctx context.Context) error {
	return d.withConn(ctx, func(conn *pgx.Conn) error {
		s, err := d.survey(ctx, conn, nil, nil)
		if err == nil {
			err = s.checkStateTable()
		}
		if err == nil {
			_, err = conn.Exec(ctx, createStateTable)
		}
		return err
	})
}

// write executes a transaction. Unless it must read rows first, it needs one round trip.
func (d *Database) write(ctx context.Context, t *adapter.Transaction) (err error) {
	conn, rows := d.writer.PgConn(), make([]rowWrite, len(t.Rows))
	reads, writes := &batch{}, &batch{}
	for i, r := range t.Rows {
		rows[i].Row = r
		if rows[i].table, rows[i].filter, err = d.table(r.Table); err != nil {
			return &adapter.RefusedError{Row: i, Err: err}
		}
		if s := rows[i].reading(); s != nil {
			if len(reads.rows) == 0 {
				reads.add(noRow, &statement{text: "BEGIN"})
				reads.add(noRow, &statement{text: "SET LOCAL timezone = 'UTC'"})
				writes.add(noRow, &statement{text: "SET LOCAL timezone TO DEFAULT"})
			}
			reads.add(i, s)
		}
	}
	defer func() {
		if err != nil && !conn.IsClosed() && conn.TxStatus() != 'I' && conn.Exec(ctx, "ROLLBACK").Close() != nil {
			_ = conn.Close(ctx) // this ends the transaction too
		}
	}()
	if err := reads.run(ctx, conn, func(i int, values [][]byte) error { return rows[i].adapt(values, t.Rows[:i]) }); err != nil {
		return err
	}
	writes.add(noRow, &statement{
		"INSERT INTO " + stateTable + " VALUES ($1, $2) ON CONFLICT (name) DO UPDATE SET position = EXCLUDED.position",
		[][]byte{[]byte(d.name), []byte(t.Position)},
	})
	for i := range rows {
		for _, s := range rows[i].statements() {
			writes.add(i, s)
		}
	}
	if len(reads.rows) > 0 {
		writes.add(-1, &statement{text: "COMMIT"})
	}
	return writes.run(ctx, conn, nil)
}

// statement is SQL with its parameters.
type statement struct {
	text   string
	values [][]byte
}

// parameter adds a parameter, and returns its name.
func (s *statement) parameter(v []byte) string {
	s.values = append(s.values, v)
	return fmt.Sprintf("$%d", len(s.values))
}

// batch contains statements that the server executes in one transaction.
type batch struct {
	pgconn.Batch
	rows []int // for each statement, the index of its row; -1 if any row can make it fail
}

// noRow is the index for a statement whose failure no row causes.
const noRow = -2

func (b *batch) add(row int, s *statement) {
	b.ExecParams(s.text, s.values, nil, nil, nil)
	b.rows = append(b.rows, row)
}

// run executes the statements, and calls visit with each row that they return.
func (b *batch) run(ctx context.Context, conn *pgconn.PgConn, visit func(row int, values [][]byte) error) (refusal error) {
	if len(b.rows) == 0 {
		return nil
	}
	results, done := conn.ExecBatch(ctx, &b.Batch), 0
	for results.NextResult() {
		result := results.ResultReader()
		for result.NextRow() {
			if visit == nil || refusal != nil {
				continue
			}
			if err := visit(b.rows[done], result.Values()); err != nil {
				refusal = &adapter.RefusedError{Row: b.rows[done], Err: err}
			}
		}
		if _, err := result.Close(); err == nil {
			done++
		}
	}
	if err := results.Close(); err != nil {
		return refusalOf(err, append(b.rows, -1)[done])
	}
	return refusal
}

// refusalOf returns a RefusedError if an error of the server is caused by a row, and otherwise the error.
func refusalOf(err error, row int) error {
	failure, ok := errors.AsType[*pgconn.PgError](err)
	if !ok || row == noRow || failure.SeverityUnlocalized != "ERROR" {
		return err
	}
	class := failure.Code[:2]
	if slices.Contains([]string{"08", "25", "53", "57", "58", "XX"}, class) { // connection, transaction state, resources, operator, system
		return err
	}
	if failure.Detail != "" {
		err = fmt.Errorf("%w: %.500s", err, failure.Detail)
	}
	return &adapter.RefusedError{Row: row, Busy: class == "40" || failure.Code == lockNotAvailable, Err: err}
}

// rowWrite is the change of a row, with its table.
type rowWrite struct {
	adapter.Row
	table  *table
	filter string
}

func (r *rowWrite) hasChanged(column string) bool {
	return r.Changed == nil || slices.Contains(r.Changed, column)
}

// where returns the condition for the row before the change.
func (r *rowWrite) where(s *statement) string {
	key, list := r.Key, []string{r.filter}
	if r.OldKey != nil {
		key = r.OldKey
	}
	for n, name := range r.table.Key {
		value := r.table.parameter(r.table.index(name), adapter.Value{Text: key[n]})
		list = append(list, pgx.Identifier{name}.Sanitize()+" = "+s.parameter(value))
	}
	return strings.Join(list, " AND ")
}

// changedSets returns the indexes of the arrays that an update changes by a list.
func (r *rowWrite) changedSets() (out []int) {
	for i := range r.table.Columns {
		c := &r.table.Columns[i]
		if v, ok := r.Values[c.Name]; ok && r.Op == adapter.Update && isSet(c, v) && r.hasChanged(c.Name) && !c.Generated {
			out = append(out, i)
		}
	}
	return out
}

// reading returns the statement that reads what adapt needs of the present row, or nil.
func (r *rowWrite) reading() *statement {
	t, s, columns, lock := r.table, &statement{}, []string(nil), " FOR NO KEY UPDATE"
	for _, i := range r.changedSets() {
		columns = append(columns, t.Columns[i].Name)
	}
	isLoose := func(name string) bool { return !t.details[t.index(name)].isExact }
	if r.Op == adapter.Insert && r.Changed == nil && slices.ContainsFunc(t.Key, isLoose) {
		columns, lock = t.Key, ""
	}
	if len(columns) == 0 {
		return nil
	}
	s.text = fmt.Sprintf("SELECT %s FROM %s WHERE %s LIMIT 1%s", quoteAll(columns), t.quoted, r.where(s), lock)
	return s
}

// adapt merges the lists of an update into the present arrays. It refuses an insertion that would change a row whose key is equal but has
// another text, because the graph has that row as another node.
func (r *rowWrite) adapt(present [][]byte, earlier []adapter.Row) error {
	t := r.table
	if r.Op == adapter.Insert {
		key := make([]string, len(t.Key))
		for n, name := range t.Key {
			i := t.index(name)
			key[n] = valueOf(&t.Columns[i], t.details[i].base, string(present[n])).Text
		}
		if slices.Equal(key, r.Key) || slices.ContainsFunc(earlier, func(e adapter.Row) bool {
			return e.Table == r.Table && (e.Op == adapter.Delete && slices.Equal(e.Key, key) || slices.Equal(e.OldKey, key))
		}) {
			return nil
		}
		return fmt.Errorf("another row has the equal key %s", strings.Join(key, ","))
	}
	sets := r.changedSets()
	r.Values = maps.Clone(r.Values)
	for n, i := range sets {
		if name := t.Columns[i].Name; present[n] != nil {
			text, err := t.merged(i, string(present[n]), r.Values[name].List)
			if err != nil {
				return err
			}
			r.Values[name] = adapter.Value{Text: text}
		}
	}
	return nil
}

// statements returns the statements that change the row.
func (r *rowWrite) statements() (out []*statement) {
	t := r.table
	if r.Op == adapter.Delete {
		s := &statement{}
		s.text = fmt.Sprintf("DELETE FROM %s WHERE %s", t.quoted, r.where(s))
		return []*statement{s}
	}
	if r.Op == adapter.Update || !t.hasUpsert {
		s := &statement{}
		if sets := r.assignments(s); sets != "" {
			s.text = fmt.Sprintf("UPDATE %s SET %s WHERE %s", t.quoted, sets, r.where(s))
			out = append(out, s)
		}
	}
	if r.Op != adapter.Insert {
		return out
	}
	s := &statement{}
	var names, list []string
	for i, c := range t.Columns {
		v, ok := r.Values[c.Name]
		if ok && v.Null && c.List && t.details[i].isRequired {
			v = adapter.Value{} // the graph has no empty lists
		}
		if ok && !v.Null && !c.Generated {
			names, list = append(names, c.Name), append(list, s.parameter(t.parameter(i, v)))
		}
	}
	s.text = fmt.Sprintf("INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE ", t.quoted, quoteAll(names))
	if !t.hasUpsert {
		s.text += fmt.Sprintf("SELECT %s WHERE NOT EXISTS (SELECT FROM %s WHERE %s)", strings.Join(list, ", "), t.quoted, r.where(s))
		return append(out, s)
	}
	action := "NOTHING"
	if sets := r.assignments(nil); sets != "" {
		action = "UPDATE SET " + sets
	}
	s.text += fmt.Sprintf("VALUES (%s) ON CONFLICT (%s) DO %s", strings.Join(list, ", "), quoteAll(t.Key), action)
	return append(out, s)
}

// assignments returns the list after SET for an existing row. If s is nil, the values are those of EXCLUDED.
func (r *rowWrite) assignments(s *statement) string {
	var sets []string
	for i, c := range r.table.Columns {
		v, ok := r.Values[c.Name]
		isKept := slices.Contains(r.table.Key, c.Name) && r.OldKey == nil ||
			r.Op == adapter.Insert && (v.Null && r.Changed == nil || r.table.details[i].isIdentity)
		if !ok || isKept || c.Generated || !r.hasChanged(c.Name) {
			continue
		}
		switch name := (pgx.Identifier{c.Name}).Sanitize(); {
		case v.Null:
			sets = append(sets, name+" = NULL")
		case s == nil:
			sets = append(sets, name+" = EXCLUDED."+name)
		default:
			sets = append(sets, name+" = "+s.parameter(r.table.parameter(i, v)))
		}
	}
	return strings.Join(sets, ", ")
}
