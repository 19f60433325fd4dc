package postgres

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pglogrepl"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"
	"github.com/jackc/pgx/v5/pgtype"

	"dragg/adapter"
)

// Read implements adapter.Database.
func (d *Database) Read(ctx context.Context, tables []string, after string, send func(*adapter.Transaction) error) error {
	c, err := pgconn.ParseConfig(d.url)
	if err != nil {
		return err
	}
	c.RuntimeParams["replication"] = "database"
	c.RuntimeParams["datestyle"], c.RuntimeParams["timezone"] = "ISO", "UTC"
	// Clients that use a table wait behind a statement of the adapter that waits for it.
	c.RuntimeParams["lock_timeout"] = "1s"
	conn, err := pgconn.ConnectConfig(ctx, c)
	if err != nil {
		return err
	}
	defer conn.Close(context.WithoutCancel(ctx)) //nolint:errcheck // nothing was written
	if after == "" {
		if after, err = d.copy(ctx, conn, tables, send); err != nil {
			return err
		}
	} else if err := d.configure(ctx, conn); !isLockTimeout(err) && err != nil {
		return err // new partitions that are in use are configured at the next connection
	}
	from, err := pglogrepl.ParseLSN(after)
	if err != nil {
		return fmt.Errorf("position %q: %w", after, err)
	}
	return d.stream(ctx, conn, from, send)
}

// copy creates the publication and the replication slot, and sends all rows as of the position of the slot.
func (d *Database) copy(
	ctx context.Context, replication *pgconn.PgConn, tables []string, send func(*adapter.Transaction) error,
) (position string, err error) {
	if err := d.openWriter(ctx); err != nil {
		return "", err
	}
	list := []string{stateTable}
	statements := []string{
		fmt.Sprintf("SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = '%s'", d.name),
		"DROP PUBLICATION IF EXISTS " + d.name,
		fmt.Sprintf("DELETE FROM %s WHERE name = '%s'", stateTable, d.name),
	}
	for _, t := range tables {
		list = append(list, quote(t))
	}
	for _, s := range append(statements, "CREATE PUBLICATION "+d.name+" FOR TABLE "+strings.Join(list, ", ")) {
		if _, err := d.writer.Exec(ctx, s); err != nil {
			return "", fmt.Errorf("preparing the replication: %w", err)
		}
	}
	if err := d.configure(ctx, replication); err != nil {
		return "", err
	}
	slot, err := pglogrepl.CreateReplicationSlot(ctx, replication, d.name, "pgoutput",
		pglogrepl.CreateReplicationSlotOptions{Mode: pglogrepl.LogicalReplication, SnapshotAction: "EXPORT_SNAPSHOT"})
	if err != nil {
		return "", fmt.Errorf("creating a replication slot, for which the server needs wal_level=logical: %w", err)
	}
	conn, err := d.connect(ctx)
	if err != nil {
		return "", err
	}
	defer conn.Close(context.WithoutCancel(ctx)) //nolint:errcheck // nothing was written
	tx, err := conn.BeginTx(ctx, pgx.TxOptions{IsoLevel: pgx.RepeatableRead, AccessMode: pgx.ReadOnly})
	if err != nil {
		return "", err
	}
	if _, err := tx.Exec(ctx, "SET TRANSACTION SNAPSHOT '"+slot.SnapshotName+"'"); err != nil {
		return "", err
	}
	for _, name := range tables {
		if err := d.copyTable(ctx, tx, name, send); err != nil {
			return "", fmt.Errorf("copying table %s: %w", name, err)
		}
	}
	return slot.ConsistentPoint, send(&adapter.Transaction{Position: slot.ConsistentPoint, Time: time.Now()})
}

// configure makes the server send the changes of partitions as changes of their table, and updates with the old values, which show the
// changed columns. New partitions do not inherit the second setting.
func (d *Database) configure(ctx context.Context, conn *pgconn.PgConn) error {
	found, err := conn.Exec(ctx, fmt.Sprintf(`ALTER PUBLICATION %s SET (publish_via_partition_root = true);
		SELECT c.oid::regclass FROM pg_publication p JOIN pg_publication_rel r ON r.prpubid = p.oid
		JOIN pg_class c ON c.relkind IN ('r', 'p') AND r.prrelid IN (c.oid, pg_partition_root(c.oid))
		WHERE p.pubname = '%[1]s' AND c.relreplident <> 'f'`, d.name)).ReadAll()
	if err != nil {
		return fmt.Errorf("preparing the replication: %w", err)
	}
	for _, row := range found[1].Rows {
		if _, err := conn.Exec(ctx, "ALTER TABLE "+string(row[0])+" REPLICA IDENTITY FULL").ReadAll(); err != nil {
			return fmt.Errorf("preparing the replication: %w", err)
		}
	}
	return nil
}

func isLockTimeout(err error) bool {
	failure, ok := errors.AsType[*pgconn.PgError](err)
	return ok && failure.Code == "55P03"
}

const copyTogether = 500 // rows

func (d *Database) copyTable(ctx context.Context, tx pgx.Tx, name string, send func(*adapter.Transaction) error) error {
	t, err := d.table(name)
	if err != nil {
		return err
	}
	var columns []string
	for _, c := range t.Columns {
		columns = append(columns, pgx.Identifier{c.Name}.Sanitize()+"::text")
	}
	result := tx.Conn().PgConn().ExecParams(ctx, "SELECT "+strings.Join(columns, ", ")+" FROM "+quote(name), nil, nil, nil, nil)
	part := &adapter.Transaction{}
	for result.NextRow() {
		values := result.Values()
		r := adapter.Row{Table: name, Op: adapter.Insert, Values: make(map[string]adapter.Value, len(values))}
		for i, c := range t.Columns {
			if values[i] != nil {
				r.Values[c.Name] = valueOf(c, string(values[i]))
			}
		}
		r.Key = keyOf(t, r.Values)
		if part.Rows = append(part.Rows, r); len(part.Rows) == copyTogether {
			if err := send(part); err != nil {
				_, _ = result.Close()
				return err
			}
			part = &adapter.Transaction{}
		}
	}
	if _, err := result.Close(); err != nil {
		return err
	}
	return send(part)
}

func keyOf(t *adapter.Table, values map[string]adapter.Value) []string {
	key := make([]string, len(t.Key))
	for i, c := range t.Key {
		key[i] = values[c].Text
	}
	return key
}

// valueOf returns a value of the server in the form that the graph reads.
func valueOf(c adapter.Column, text string) adapter.Value {
	if !c.List {
		return scalar(c.Type, text)
	}
	v := adapter.Value{List: []string{}}
	for _, one := range elements(text) {
		if one := scalar(c.Type, one); !one.Null {
			v.List = append(v.List, one.Text)
		}
	}
	return v
}

func scalar(typ, text string) adapter.Value {
	switch {
	case typ == "bool":
		text = map[string]string{"t": "true", "f": "false"}[text[:1]]
	case typ != "datetime":
	case strings.HasSuffix(text, "infinity") || strings.HasSuffix(text, "BC"): // the graph has no such times
		return adapter.Value{Null: true}
	default:
		day, clock, ok := strings.Cut(text, " ")
		if text = day; ok {
			text += "T" + strings.TrimSuffix(clock, "+00") + "Z"
		}
	}
	return adapter.Value{Text: text}
}

// elements returns the elements of an array of any dimension, without those that are null. A text without the syntax of arrays, such
// as that of an int2vector, is one element.
func elements(text string) (out []string) {
	var all pgtype.FlatArray[pgtype.Text]
	if pgtype.NewMap().Scan(pgtype.TextArrayOID, pgtype.TextFormatCode, []byte(text), &all) != nil {
		return []string{text}
	}
	for _, one := range all {
		if one.Valid {
			out = append(out, one.String)
		}
	}
	return out
}

const statusInterval = 10 * time.Second

// stream sends the transactions after a position.
func (d *Database) stream(ctx context.Context, conn *pgconn.PgConn, from pglogrepl.LSN, send func(*adapter.Transaction) error) error {
	now, err := pglogrepl.IdentifySystem(ctx, conn)
	if err != nil {
		return err
	}
	if err := pglogrepl.StartReplication(ctx, conn, d.name, from, pglogrepl.StartReplicationOptions{
		PluginArgs: []string{"proto_version '1'", "publication_names '" + d.name + "'"},
	}); err != nil {
		return err
	}
	r := &decoder{database: d, relations: map[uint32]*pglogrepl.RelationMessage{}}
	reported, idle := time.Time{}, false
	for {
		if wait := time.Since(reported); wait > statusInterval || !idle && wait > 50*time.Millisecond {
			at := pglogrepl.LSN(d.received.Load())
			if err := pglogrepl.SendStandbyStatusUpdate(ctx, conn, pglogrepl.StandbyStatusUpdate{
				WALWritePosition: at, WALFlushPosition: at, WALApplyPosition: at, ReplyRequested: !idle,
			}); err != nil {
				return err
			}
			reported = time.Now()
		}
		waiting, cancel := context.WithTimeout(ctx, time.Second/10)
		m, err := conn.ReceiveMessage(waiting)
		cancel()
		if err != nil {
			if pgconn.Timeout(err) && ctx.Err() == nil {
				continue
			}
			return err
		}
		if failure, ok := m.(*pgproto3.ErrorResponse); ok {
			return pgconn.ErrorResponseToPgError(failure)
		}
		data, ok := m.(*pgproto3.CopyData)
		if !ok {
			continue
		}
		switch data.Data[0] {
		case pglogrepl.PrimaryKeepaliveMessageByteID:
			k, err := pglogrepl.ParsePrimaryKeepaliveMessage(data.Data[1:])
			if err != nil {
				return err
			}
			if !idle && k.ServerWALEnd >= now.XLogPos && r.txn == nil {
				idle = true
				if err := send(&adapter.Transaction{}); err != nil {
					return err
				}
			}
		case pglogrepl.XLogDataByteID:
			x, err := pglogrepl.ParseXLogData(data.Data[1:])
			if err != nil {
				return err
			}
			t, err := r.next(x.WALData)
			if err != nil {
				return err
			}
			if t != nil {
				if err := send(t); err != nil {
					return err
				}
			}
		}
	}
}

// decoder collects the messages of a transaction.
type decoder struct {
	database  *Database
	relations map[uint32]*pglogrepl.RelationMessage
	txn       *adapter.Transaction
}

// next handles a message. It returns the transaction that is now complete, or nil.
func (r *decoder) next(data []byte) (*adapter.Transaction, error) {
	m, err := pglogrepl.Parse(data)
	if err != nil {
		return nil, err
	}
	switch m := m.(type) {
	case *pglogrepl.RelationMessage:
		r.relations[m.RelationID] = m
	case *pglogrepl.BeginMessage:
		r.txn = &adapter.Transaction{Time: m.CommitTime}
	case *pglogrepl.InsertMessage:
		return nil, r.change(m.RelationID, adapter.Insert, nil, m.Tuple)
	case *pglogrepl.UpdateMessage:
		return nil, r.change(m.RelationID, adapter.Update, m.OldTuple, m.NewTuple)
	case *pglogrepl.DeleteMessage:
		return nil, r.change(m.RelationID, adapter.Delete, m.OldTuple, nil)
	case *pglogrepl.TruncateMessage:
		for _, relation := range m.RelationIDs {
			if err := r.change(relation, adapter.Truncate, nil, nil); err != nil {
				return nil, err
			}
		}
	case *pglogrepl.CommitMessage:
		t := r.txn
		r.txn, t.Position = nil, m.TransactionEndLSN.String()
		return t, nil
	}
	return nil, nil
}

// change adds the change of a row to the transaction.
func (r *decoder) change(relation uint32, op adapter.Op, before, after *pglogrepl.TupleData) error {
	rel := r.relations[relation]
	if rel == nil {
		return fmt.Errorf("the server has not described relation %d", relation)
	}
	if rel.RelationName == stateTable {
		if after != nil && string(after.Columns[0].Data) == r.database.name {
			r.txn.Applied = string(after.Columns[1].Data)
		}
		return nil
	}
	name := rel.RelationName
	if rel.Namespace != "public" {
		name = rel.Namespace + "." + name
	}
	t, err := r.database.table(name)
	if err != nil {
		return err
	}
	if op == adapter.Truncate {
		r.txn.Rows = append(r.txn.Rows, adapter.Row{Table: name, Op: op})
		return nil
	}
	was, _ := tupleValues(t, rel, before)
	is, unchanged := tupleValues(t, rel, after)
	row := adapter.Row{Table: name, Op: op, Values: is}
	if op == adapter.Delete {
		row.Key = keyOf(t, was)
		r.txn.Rows = append(r.txn.Rows, row)
		return nil
	}
	row.Key = keyOf(t, is)
	if op == adapter.Update && before != nil { // without the old values, as in a new partition, all columns count as changed
		row.Changed = []string{}
		for column, v := range is {
			if old := was[column]; v.Text != old.Text || v.Null != old.Null || !slices.Equal(v.List, old.List) {
				row.Changed = append(row.Changed, column)
			}
		}
		for _, column := range unchanged {
			is[column] = was[column]
		}
		if old := keyOf(t, was); !slices.Equal(old, row.Key) {
			row.OldKey = old
		}
	}
	r.txn.Rows = append(r.txn.Rows, row)
	return nil
}

// tupleValues returns the columns of a tuple. unchanged contains the names of large columns whose values the server omits.
func tupleValues(
	t *adapter.Table, rel *pglogrepl.RelationMessage, tuple *pglogrepl.TupleData,
) (values map[string]adapter.Value, unchanged []string) {
	values = map[string]adapter.Value{}
	if tuple == nil {
		return values, nil
	}
	for i, c := range tuple.Columns {
		at := slices.IndexFunc(t.Columns, func(one adapter.Column) bool { return one.Name == rel.Columns[i].Name })
		if at < 0 {
			continue // added since the adapter has started
		}
		switch name := t.Columns[at].Name; c.DataType {
		case pglogrepl.TupleDataTypeNull:
			values[name] = adapter.Value{Null: true}
		case pglogrepl.TupleDataTypeToast:
			unchanged = append(unchanged, name)
		default:
			values[name] = valueOf(t.Columns[at], string(c.Data))
		}
	}
	return values, unchanged
}
