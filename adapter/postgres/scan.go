package postgres

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"dragg/adapter"
	"dragg/internal/sleep"
)

// A part of the first copy or of a scan has at most partRows rows, and about partBytes bytes.
const (
	partRows  = 1000
	partBytes = 2 << 20
)

// selection returns the query for all rows of a table, to which further conditions can be added. It has no casts, so that values have the
// same text as in the log.
func (t *table) selection(filter string) string {
	names := make([]string, len(t.Columns))
	for i, c := range t.Columns {
		names[i] = c.Name
	}
	return fmt.Sprintf("SELECT %s FROM %s WHERE %s", quoteAll(names), t.quoted, filter)
}

// read sends the result of a query for the rows of a table, in parts.
func (t *table) read(ctx context.Context, conn *pgconn.PgConn, s *statement, send func([]adapter.Row) error) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	result := conn.ExecParams(ctx, s.text, s.values, nil, nil, nil)
	var part []adapter.Row
	for bytes := 0; result.NextRow(); {
		values := result.Values()
		for _, v := range values {
			bytes += len(v)
		}
		if part = append(part, t.rowOfValues(values)); len(part) < partRows && bytes < partBytes {
			continue
		}
		if err := send(part); err != nil {
			stop() // otherwise, Close would read all rows
			_, _ = result.Close()
			return err
		}
		part, bytes = nil, 0
	}
	if _, err := result.Close(); err != nil || len(part) == 0 {
		return err
	}
	return send(part)
}

// Scan implements adapter.Scanner.
func (d *Database) Scan(ctx context.Context, table string, keys [][]string, send func([]adapter.Row) error) error {
	t, filter, err := d.table(table)
	if err != nil || keys != nil && len(keys) == 0 {
		return err
	}
	return d.withConn(ctx, func(conn *pgx.Conn) error {
		if err := d.awaitCommits(ctx, conn, keys == nil); err != nil {
			return err
		}
		if keys == nil {
			return t.scanAll(ctx, conn.PgConn(), filter, send)
		}
		return t.scanKeys(ctx, conn.PgConn(), filter, keys, send)
	})
}

// awaitCommits waits until the transactions that Read has sent are visible. The server logs a commit first, and may then wait for a
// standby. With isAll, it also waits for those that Read will not send.
func (d *Database) awaitCommits(ctx context.Context, conn *pgx.Conn, isAll bool) error {
	d.mu.Lock()
	ids, unpublished := slices.Clone(d.finishing[:min(d.sent, len(d.finishing))]), d.unpublished
	d.mu.Unlock()
	if !isAll {
		unpublished = nil
	}
	for len(ids)+len(unpublished) > 0 {
		var isOpen bool
		if err := conn.QueryRow(ctx, `SELECT EXISTS (SELECT FROM pg_locks WHERE mode = 'ExclusiveLock' AND granted
			AND (transactionid::text::int8 = ANY($1) OR virtualxid = ANY($2)))`, ids, unpublished).Scan(&isOpen); err != nil || !isOpen {
			return err
		}
		if err := sleep.For(ctx, 20*time.Millisecond); err != nil {
			return err
		}
	}
	return nil
}

// tuple returns the SQL for a key.
func (t *table) tuple(s *statement, key []string) string {
	list := make([]string, len(t.Key))
	for n, name := range t.Key {
		list[n] = s.parameter(t.parameter(t.index(name), adapter.Value{Text: key[n]}))
	}
	return "(" + strings.Join(list, ", ") + ")"
}

// scanAll reads a table in pages, so that it holds neither a lock nor a snapshot while the receiver works.
func (t *table) scanAll(ctx context.Context, conn *pgconn.PgConn, filter string, send func([]adapter.Row) error) error {
	var last []string
	for size := 16; ; {
		s := &statement{text: t.selection(filter)}
		if last != nil {
			s.text += fmt.Sprintf(" AND (%s) > %s", quoteAll(t.Key), t.tuple(s, last))
		}
		s.text += fmt.Sprintf(" ORDER BY %s LIMIT %d", quoteAll(t.Key), size)
		var page []adapter.Row
		parts := 0
		if err := t.read(ctx, conn, s, func(rows []adapter.Row) error {
			page, parts = append(page, rows...), parts+1
			return nil
		}); err != nil || len(page) == 0 {
			return err
		}
		last = page[len(page)-1].Key
		if err := send(page); err != nil || len(page) < size {
			return err
		}
		size = min(max(2*size/parts, 1), partRows)
	}
}

// scanKeys reads the rows with some keys. If the server cannot parse one of them, it divides the keys.
func (t *table) scanKeys(ctx context.Context, conn *pgconn.PgConn, filter string, keys [][]string, send func([]adapter.Row) error) error {
	s, list := &statement{}, make([]string, len(keys))
	for i, key := range keys {
		list[i] = t.tuple(s, key)
	}
	s.text = fmt.Sprintf("%s AND (%s) IN (%s)", t.selection(filter), quoteAll(t.Key), strings.Join(list, ", "))
	err := t.read(ctx, conn, s, send)
	if code := codeOf(err); !strings.HasPrefix(code, "22") && !strings.HasPrefix(code, "23") { // data exceptions, and checks of domains
		return err
	}
	if len(keys) == 1 {
		return nil
	}
	if err := t.scanKeys(ctx, conn, filter, keys[:len(keys)/2], send); err != nil {
		return err
	}
	return t.scanKeys(ctx, conn, filter, keys[len(keys)/2:], send)
}
