package mysql

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	protocol "github.com/go-mysql-org/go-mysql/mysql"

	"dragg/adapter"
)

// Apply implements adapter.Database.
func (d *Database) Apply(ctx context.Context, t *adapter.Transaction) (position string, err error) {
	err = d.writers.use(ctx, func(s *session) error {
		if t != nil {
			return d.apply(s, t)
		}
		// The lock waits for a commit whose connection has failed.
		rows, err := s.rows("SELECT CONVERT(position USING utf8mb4) FROM " + stateTable + " WHERE name = " + quoteText(d.name) + " FOR UPDATE")
		if len(rows) > 0 {
			position = rows[0][0]
		}
		if isMissingTable(err) {
			return nil
		}
		return err
	})
	if err == nil && t != nil {
		position = t.Position
	}
	return position, err
}

func (d *Database) apply(s *session, t *adapter.Transaction) error {
	if err := s.createState(); err != nil {
		return err
	}
	if err := s.exec("BEGIN"); err != nil {
		return err
	}
	for i := range t.Rows {
		err := d.write(s, &t.Rows[i])
		if err == nil {
			continue
		}
		err = fmt.Errorf("table %s: %w", t.Rows[i].Table, err)
		if slices.Contains(serverFailures, codeOf(err)) || d.abandon(s, t.Rows[:i]) != nil {
			return err
		}
		return &adapter.RefusedError{Row: i, Busy: isBusy(err), Err: err}
	}
	// The position is last, because MySQL with GTIDs refuses a change of a table without transactions after other changes.
	return s.exec("REPLACE INTO "+stateTable+" VALUES ("+quoteText(d.name)+", "+quoteText(t.Position)+")", "COMMIT")
}

// abandon ends a transaction after a refusal. If a trigger of the rows that it has written has changed a table without transactions, it
// commits them: that change would remain, and could make the trigger fail when the rows are written again. It then stores the former
// position again, by which Read recognizes the transaction.
func (d *Database) abandon(s *session, written []adapter.Row) error {
	trigger, err := d.lastingTrigger(s, written)
	if err != nil || trigger == "" {
		return errors.Join(err, s.exec("ROLLBACK"))
	}
	own := stateTable + " WHERE name = " + quoteText(d.name)
	return s.exec("SET @dragg_position = (SELECT position FROM "+own+")", "DELETE FROM "+own,
		"INSERT INTO "+stateTable+" VALUES ("+quoteText(d.name)+", @dragg_position)", "COMMIT")
}

// serverFailures are the errors of a statement that do not depend on its row.
var serverFailures = []uint16{
	protocol.ER_OPTION_PREVENTS_STATEMENT, protocol.ER_SERVER_SHUTDOWN, protocol.ER_QUERY_INTERRUPTED, protocol.ER_DISK_FULL,
	protocol.ER_CANT_EXECUTE_IN_READ_ONLY_TRANSACTION, protocol.ER_OUT_OF_RESOURCES, protocol.ER_UNKNOWN_COM_ERROR,
}

func isBusy(err error) bool {
	const lockNoWait = 3572 // of MySQL
	return slices.Contains([]uint16{protocol.ER_LOCK_WAIT_TIMEOUT, protocol.ER_LOCK_DEADLOCK, lockNoWait}, codeOf(err))
}

func isRefusal(err error) bool {
	_, ok := errors.AsType[*adapter.RefusedError](err)
	return ok
}

// write executes the change of a row. It does not use ON DUPLICATE KEY UPDATE, which also updates a row with the same value of another
// unique key.
func (d *Database) write(s *session, r *adapter.Row) (err error) {
	t, err := d.table(r.Table)
	if err != nil {
		return err
	}
	if r.Op != adapter.Insert && r.Op != adapter.Update && r.Op != adapter.Delete {
		return errors.New("only rows can be inserted, updated and deleted")
	}
	if needsUTC, err := s.needsUTC(t, r); err != nil {
		return err
	} else if needsUTC {
		if err := s.exec("SET time_zone = '+00:00'"); err != nil {
			return err
		}
		defer func() { err = errors.Join(err, s.exec("SET time_zone = DEFAULT")) }()
	}
	key := r.Key
	if r.OldKey != nil {
		key = r.OldKey
	}
	where, err := s.lock(t, key)
	switch {
	case err != nil, where == "" && r.Op != adapter.Insert:
		return err
	case r.Op == adapter.Delete:
		return s.exec("DELETE FROM " + quote(t.Name) + " WHERE " + where)
	}
	list, err := t.assignments(r, where == "")
	if err != nil || len(list) == 0 && where != "" {
		return err
	}
	if err := d.lockParents(s, t, r); err != nil {
		return err
	}
	if where == "" {
		_, err = s.insert(t, list)
		return err
	}
	terms := make([]string, len(list))
	for i, a := range list {
		terms[i] = quote(a.column.Name) + " = " + a.literal
	}
	_, err = s.change("UPDATE " + quote(t.Name) + " SET " + strings.Join(terms, ", ") + " WHERE " + where)
	return err
}

// needsUTC reports whether a timestamp of a row may be ambiguous in the session's time zone, which repeats an hour after summer time.
func (s *session) needsUTC(t *table, r *adapter.Row) (bool, error) {
	for _, c := range t.columns {
		if !s.isLocal || c.typ != "timestamp" {
			continue
		}
		if slices.Contains(t.key, c) {
			return true, nil
		}
		local, err := c.literal(r.Values[c.Name].Text)
		if err != nil || r.Changed != nil && !slices.Contains(r.Changed, c.Name) {
			continue
		}
		utc := strings.Replace(local, "@@time_zone", "'+00:00'", 1)
		if v, err := s.row("SELECT CONVERT_TZ(" + local + ", @@time_zone, '+00:00') = " + utc); err != nil || v[0] != "1" {
			return true, err
		}
	}
	return false, nil
}

// lock locks the row with a key, and returns the condition that selects it, or "" if there is no such row. It does not wait for another
// client, because the server may resolve a deadlock at the expense of that client.
//
// A text that only the collation regards as equal, such as de for DE, is the key of another node in the graph, and selects no row. The
// exception is a reference in a combined key, because an edge has the spelling of its target.
func (s *session) lock(t *table, key []string) (where string, err error) {
	literals, invalid := t.keyLiterals(key)
	if invalid != nil {
		return "", nil //nolint:nilerr // no row has such a key
	}
	where = t.equal(literals)
	query := "SELECT " + selections(t.key) + " FROM " + quote(t.Name) + " WHERE " + where + " FOR UPDATE"
	if !s.isMariaDB { // the session of MariaDB waits for no row
		query += " NOWAIT"
	}
	rows, err := s.rows(query)
	if err != nil || len(rows) == 0 {
		return "", err
	}
	for i, c := range t.key {
		given := key[i]
		if c.typ == "char" {
			given = strings.TrimRight(given, " ")
		}
		if c.kind == characters && (len(key) == 1 || !c.refers) && c.text(rows[0][i]) != given {
			return "", nil
		}
	}
	return where, nil
}

// lockParents takes the locks for the foreign keys of a row without waiting. MySQL would wait for at least a second.
func (d *Database) lockParents(s *session, t *table, r *adapter.Row) error {
	for _, ref := range t.References {
		parent, err := d.table(ref.Table)
		isChanged := r.Changed == nil || slices.ContainsFunc(ref.Columns, func(name string) bool { return slices.Contains(r.Changed, name) })
		if s.isMariaDB || err != nil || !isChanged {
			continue
		}
		var key []string
		for _, name := range ref.Columns {
			if v, ok := r.Values[name]; ok && !v.Null {
				key = append(key, v.Text)
			}
		}
		if where := parent.oneOf([][]string{key}); where != "" {
			if err := s.exec("SELECT 1 FROM " + quote(parent.Name) + " WHERE " + where + " FOR SHARE NOWAIT"); err != nil && !isDenied(err) {
				return err
			}
		}
	}
	return nil
}

type assignment struct {
	column  *column
	literal string
}

// assignments returns the values that a change writes to a new or an existing row.
func (t *table) assignments(r *adapter.Row, isNew bool) (list []assignment, err error) {
	for name, v := range r.Values {
		if t.column(name) == nil && (!v.Null && (isNew || r.Changed == nil) || slices.Contains(r.Changed, name)) {
			return nil, fmt.Errorf("there is no column %s: remove it from the mapping file", name)
		}
	}
	for _, c := range t.columns {
		v, isWritten := r.Values[c.Name]
		switch i := slices.Index(t.key, c); {
		case i >= 0 && len(r.Key) == len(t.key):
			v = adapter.Value{Text: r.Key[i]}
			isWritten = isNew || len(r.OldKey) == len(r.Key) && r.OldKey[i] != r.Key[i]
		case i >= 0 && r.Key != nil:
			return nil, fmt.Errorf("the key has %d values instead of %d", len(r.Key), len(t.key))
		case isNew, r.Changed == nil && r.Op == adapter.Insert:
			isWritten = isWritten && !v.Null
		case r.Changed != nil:
			isWritten = isWritten && slices.Contains(r.Changed, c.Name)
		}
		if !isWritten || c.Generated {
			continue
		}
		a := assignment{c, "NULL"}
		if !v.Null {
			if a.literal, err = c.literal(v.Text); err != nil {
				return nil, err
			}
		}
		list = append(list, a)
	}
	return list, nil
}

func (s *session) insert(t *table, list []assignment) (*protocol.Result, error) {
	names, literals := make([]string, len(list)), make([]string, len(list))
	for i, a := range list {
		names[i], literals[i] = quote(a.column.Name), a.literal
	}
	return s.change("INSERT INTO " + quote(t.Name) + " (" + strings.Join(names, ", ") + ") VALUES (" + strings.Join(literals, ", ") + ")")
}

// change executes a statement of any size. The server would end the connection after one that is too large.
func (s *session) change(statement string) (*protocol.Result, error) {
	const header = 16
	if len(statement)+header > s.maxPacket {
		return nil, fmt.Errorf("the row has %d bytes: raise max_allowed_packet of the server", len(statement))
	}
	return s.conn.Execute(statement)
}
