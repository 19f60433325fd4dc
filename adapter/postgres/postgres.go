// Package postgres exchanges changes with a PostgreSQL server, by logical replication. The server needs wal_level=logical.
package postgres

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"dragg/adapter"
)

// stateTable is the table in which each adapter stores the position up to which the database has the changes of the graph. It is part of
// the publication, so that an adapter recognizes its own transactions. It also has the replica identities that adapters have replaced.
const stateTable = "dragg_adapter"

// Database is a PostgreSQL database.
type Database struct {
	url      string
	name     string // of the replication slot and the publication
	writer   *pgx.Conn
	idle     atomic.Pointer[pgx.Conn] // a connection for reading that is not in use, or nil
	received atomic.Uint64            // position up to which the graph has the transactions, so that the server can delete them; 0 if unknown

	mu      sync.Mutex // guards the following fields
	catalog catalog
	mapped  []string // names of the tables that Plan or Read has last received
	// finishing has the ids of the last transactions that Read has sent. Their commits may not be visible yet.
	finishing [256]uint32
	sent      int
	// unpublished has the virtual ids of transactions that were writing a table when it was added to the publication.
	unpublished []string
}

var (
	_ adapter.Database   = (*Database)(nil)
	_ adapter.KeyChooser = (*Database)(nil)
	_ adapter.Planner    = (*Database)(nil)
	_ adapter.Remover    = (*Database)(nil)
	_ adapter.Scanner    = (*Database)(nil)
	_ adapter.Versioner  = (*Database)(nil)
)

// New returns the database at a URL. name identifies the adapter.
func New(url, name string) *Database {
	clean := strings.Map(func(r rune) rune {
		if r >= 'a' && r <= 'z' || r >= '0' && r <= '9' {
			return r
		}
		return '_'
	}, strings.ToLower(name))
	return &Database{url: url, name: "dragg_" + clean}
}

// Close closes the connections that are not in use.
func (d *Database) Close(ctx context.Context) (err error) {
	for _, conn := range []*pgx.Conn{d.writer, d.idle.Swap(nil)} {
		if conn != nil {
			err = errors.Join(err, conn.Close(ctx))
		}
	}
	return err
}

// connect opens a connection that returns times in UTC. lockTimeout is "0" for none.
func (d *Database) connect(ctx context.Context, lockTimeout string) (*pgx.Conn, error) {
	c, err := parseAddress(d.url)
	if err != nil {
		return nil, err
	}
	setParameter(&c.Config, "timezone", "UTC")
	c.RuntimeParams["lock_timeout"] = lockTimeout
	return pgx.ConnectConfig(ctx, c)
}

func (d *Database) connectForReplication(ctx context.Context) (*pgconn.PgConn, error) {
	c, err := parseAddress(d.url)
	if err != nil {
		return nil, err
	}
	setParameter(&c.Config, "timezone", "UTC")
	c.RuntimeParams["replication"] = "database"
	return pgconn.ConnectConfig(ctx, &c.Config)
}

// withConn calls fn with a connection that no other call uses.
func (d *Database) withConn(ctx context.Context, fn func(*pgx.Conn) error) (err error) {
	conn := d.idle.Swap(nil)
	if conn != nil && conn.Ping(ctx) != nil {
		_ = conn.Close(ctx) // it is broken
		conn = nil
	}
	if conn == nil {
		if conn, err = d.connect(ctx, "1s"); err != nil {
			return err
		}
	}
	if err = fn(conn); err != nil || !d.idle.CompareAndSwap(nil, conn) {
		_ = conn.Close(context.WithoutCancel(ctx)) // it has no open transaction that matters
	}
	return err
}

func quoteAll(columns []string) string {
	list := make([]string, len(columns))
	for i, name := range columns {
		list[i] = pgx.Identifier{name}.Sanitize()
	}
	return strings.Join(list, ", ")
}

// codeOf returns the SQLSTATE of an error of the server, or "".
func codeOf(err error) string {
	if failure, ok := errors.AsType[*pgconn.PgError](err); ok {
		return failure.Code
	}
	return ""
}

// Codes of errors of the server.
const (
	undefinedTable   = "42P01"
	objectInUse      = "55006"
	lockNotAvailable = "55P03"
)

// table returns a table, and the SQL condition for its rows. See catalog.filter.
func (d *Database) table(name string) (t *table, filter string, err error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if t = d.catalog[name]; t == nil {
		return nil, "", fmt.Errorf("there is no table %s", name)
	}
	return t, d.catalog.filter(t, d.mapped), nil
}

// follow records the mapped tables, and returns all tables.
func (d *Database) follow(tables []string) catalog {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.mapped = tables
	return d.catalog
}
