package postgres

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pglogrepl"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"

	"dragg/adapter"
	"dragg/internal/sleep"
)

// Read implements adapter.Database.
func (d *Database) Read(ctx context.Context, tables []string, after string, send func(*adapter.Transaction) error) (err error) {
	if err := d.prepare(ctx, tables, after); err != nil {
		return err
	}
	if after == "" {
		if after, err = d.copy(ctx, tables, send); err != nil {
			return err
		}
	}
	from, err := parsePosition(after)
	if err != nil {
		return err
	}
	s := &stream{database: d, owners: d.follow(tables).owners(tables), position: from, send: send}
	for attempts := 0; ; {
		switch err := s.run(ctx); {
		case errors.Is(err, errBlocked):
			attempts = 0
		case (codeOf(err) == objectInUse || errors.Is(err, errSlotInUse)) && attempts < 40: // the last connection is still ending
			attempts++
			_ = sleep.For(ctx, 25*time.Millisecond) // run checks ctx
		default:
			return err
		}
	}
}

// copy creates the replication slot, and sends all rows as of its position.
func (d *Database) copy(ctx context.Context, tables []string, send func(*adapter.Transaction) error) (position string, err error) {
	d.received.Store(0)
	replication, err := d.connectForReplication(ctx)
	if err != nil {
		return "", err
	}
	defer replication.Close(context.WithoutCancel(ctx)) //nolint:errcheck // nothing was written
	// The server waits for the open transactions of all databases. No client waits behind it.
	slot, err := pglogrepl.CreateReplicationSlot(ctx, replication, d.name, "pgoutput",
		pglogrepl.CreateReplicationSlotOptions{Mode: pglogrepl.LogicalReplication, SnapshotAction: "EXPORT_SNAPSHOT"})
	if err != nil {
		return "", fmt.Errorf("creating the replication slot %s: %w", d.name, err)
	}
	conn, err := d.connect(ctx, "0")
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
		t, filter, err := d.table(name)
		if err == nil {
			err = t.read(ctx, conn.PgConn(), &statement{text: t.selection(filter)}, func(rows []adapter.Row) error {
				return send(&adapter.Transaction{Rows: rows})
			})
		}
		if err != nil {
			return "", fmt.Errorf("copying table %s: %w", name, err)
		}
	}
	if err := tx.Rollback(ctx); err != nil { // releases the locks
		return "", err
	}
	return slot.ConsistentPoint, send(&adapter.Transaction{Position: slot.ConsistentPoint, Time: time.Now()})
}

const (
	statusInterval = 10 * time.Second
	pollInterval   = 50 * time.Millisecond
	// maxBlocked is the time for which the receiver may block the stream. The connection then closes until the receiver continues, because a
	// server that shuts down waits for it.
	maxBlocked = 5 * time.Second
)

var (
	errBlocked   = errors.New("the receiver has blocked the stream")
	errSlotInUse = errors.New("another process reads the replication slot: stop the other adapter with this name")
)

// stream sends the transactions after a position.
//
// A server that was restored, or a standby that was promoted, writes other transactions to the same places of its log, and accepts any
// position. So the stream begins at the position of the slot, and must find the last transaction that it has sent before it sends more.
type stream struct {
	database *Database
	owners   map[string]*table // see catalog.owners
	position position          // after the last transaction that was sent
	send     func(*adapter.Transaction) error

	conn     *pgconn.PgConn
	decoder  *decoder
	end      pglogrepl.LSN // of the log when the connection began
	isFound  bool          // the stream has reached position
	isIdle   bool          // the stream has reached end
	watchdog *time.Timer
}

// run reads the transactions from one connection.
func (s *stream) run(ctx context.Context) error {
	conn, err := s.database.connectForReplication(ctx)
	if err != nil {
		return err
	}
	defer conn.Close(context.WithoutCancel(ctx)) //nolint:errcheck // nothing was written
	now, err := pglogrepl.IdentifySystem(ctx, conn)
	if err != nil {
		return err
	}
	from, err := s.findStart(ctx, conn, now.XLogPos)
	if err != nil {
		return err
	}
	if err := pglogrepl.StartReplication(ctx, conn, s.database.name, from, pglogrepl.StartReplicationOptions{
		PluginArgs: []string{"proto_version '1'", "publication_names '" + s.database.name + "'"},
	}); err != nil {
		return err
	}
	socket := conn.Conn()
	s.conn, s.end, s.isFound, s.isIdle = conn, now.XLogPos, from == s.position.lsn, false
	s.decoder = &decoder{name: s.database.name, owners: s.owners, relations: map[uint32]*relation{}}
	s.watchdog = time.AfterFunc(maxBlocked, func() { _ = socket.Close() })
	s.watchdog.Stop()
	// A deadline of the socket is much cheaper than a context for each message.
	endless := context.WithoutCancel(ctx)
	for reported, deadline := (time.Time{}), (time.Time{}); ctx.Err() == nil; {
		if now := time.Now(); !now.Before(deadline) {
			if deadline = now.Add(pollInterval); !s.isIdle || now.Sub(reported) > statusInterval {
				at := s.confirmed()
				reported, err = now, s.report(at, at)
			}
			if err := errors.Join(err, socket.SetReadDeadline(deadline)); err != nil {
				return err
			}
		}
		m, err := conn.ReceiveMessage(endless)
		if err == nil {
			err = s.handle(m)
		} else if pgconn.Timeout(err) && !conn.IsClosed() {
			err = nil
		}
		if err != nil {
			return err
		}
	}
	return ctx.Err()
}

// findStart returns the position of the slot, and checks it. end is the end of the log.
func (s *stream) findStart(ctx context.Context, conn *pgconn.PgConn, end pglogrepl.LSN) (pglogrepl.LSN, error) {
	name := s.database.name
	if end < s.position.lsn {
		return 0, fmt.Errorf("the log ends at %s, and the graph is at %s: %w", end, s.position.lsn, adapter.ErrRewound)
	}
	found, err := conn.Exec(ctx, "SELECT confirmed_flush_lsn, active FROM pg_replication_slots WHERE slot_name = '"+name+"'").ReadAll()
	switch {
	case err != nil:
		return 0, err
	case len(found[0].Rows) == 0:
		return 0, fmt.Errorf("the replication slot %s is missing: %w", name, adapter.ErrHistoryDeleted)
	case string(found[0].Rows[0][1]) == "t": // its position may still change
		return 0, errSlotInUse
	}
	from, err := pglogrepl.ParseLSN(string(found[0].Rows[0][0]))
	if err == nil && from > s.position.lsn { // the server would silently begin there
		err = fmt.Errorf("the replication slot %s is at %s, and the graph at %s: %w", name, from, s.position.lsn, adapter.ErrHistoryDeleted)
	}
	return from, err
}

// confirmed returns the position up to which the server may delete its log, or 0 for no change. The slot never moves in another history.
func (s *stream) confirmed() pglogrepl.LSN {
	if !s.isFound {
		return 0
	}
	return pglogrepl.LSN(s.database.received.Load())
}

// skip handles a transaction that the stream has sent before.
func (s *stream) skip(end position) error {
	if s.isFound = end.matches(s.position); s.isFound || end.lsn < s.position.lsn {
		return nil
	}
	return s.rewound()
}

func (s *stream) rewound() error {
	return fmt.Errorf("the log no longer has the transaction that the graph has received at %s: %w", s.position.lsn, adapter.ErrRewound)
}

// report tells the server up to where the stream has read the log, and up to where the server may delete it. flushed is 0 for no change;
// pglogrepl cannot send that.
func (s *stream) report(written, flushed pglogrepl.LSN) error {
	data := []byte{pglogrepl.StandbyStatusUpdateByteID}
	sinceEpoch := time.Since(time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)).Microseconds()
	for _, n := range []uint64{uint64(written), uint64(flushed), uint64(flushed), uint64(sinceEpoch)} {
		data = binary.BigEndian.AppendUint64(data, n)
	}
	if data = append(data, 0); !s.isIdle {
		data[len(data)-1] = 1 // requests a keepalive
	}
	s.conn.Frontend().Send(&pgproto3.CopyData{Data: data})
	return s.conn.Frontend().Flush()
}

func (s *stream) handle(m pgproto3.BackendMessage) error {
	switch m := m.(type) {
	case *pgproto3.ErrorResponse:
		return pgconn.ErrorResponseToPgError(m)
	case *pgproto3.CommandComplete, *pgproto3.CopyDone:
		return errors.New("the server is shutting down")
	case *pgproto3.CopyData:
		if m.Data[0] == pglogrepl.PrimaryKeepaliveMessageByteID {
			return s.keepAlive(m.Data[1:])
		}
		x, err := pglogrepl.ParseXLogData(m.Data[1:])
		if err != nil {
			return err
		}
		t, err := s.decoder.next(x.WALData)
		if t == nil {
			return err
		}
		if !s.isFound {
			return s.skip(s.decoder.end)
		}
		d := s.database
		d.mu.Lock()
		d.finishing[d.sent%len(d.finishing)] = s.decoder.xid
		d.sent++
		d.mu.Unlock()
		s.position = s.decoder.end
		return s.pass(t)
	}
	return nil
}

func (s *stream) keepAlive(data []byte) error {
	k, err := pglogrepl.ParsePrimaryKeepaliveMessage(data)
	if err != nil {
		return err
	}
	// A server that shuts down waits until the stream has flushed all that it has sent. Without a flushed position, it accepts the written
	// one, and the slot keeps the log that the graph may still need.
	if k.ReplyRequested {
		if err := s.report(k.ServerWALEnd, 0); err != nil {
			return err
		}
	}
	if s.isIdle || k.ServerWALEnd < s.end || s.decoder.txn != nil {
		return nil
	}
	if !s.isFound {
		return s.rewound()
	}
	s.isIdle = true
	return s.pass(&adapter.Transaction{})
}

// pass sends a transaction to the receiver.
func (s *stream) pass(t *adapter.Transaction) error {
	s.watchdog.Reset(maxBlocked)
	err := s.send(t)
	if !s.watchdog.Stop() && err == nil {
		return errBlocked
	}
	return err
}
