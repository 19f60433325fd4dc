package mysql

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"dragg/adapter"
	"dragg/internal/sleep"
)

// snapshot is the transaction of the first copy.
//
// A transaction keeps a shared lock on the definition of each table that it has read. ALTER TABLE and TRUNCATE wait for it, and all other
// statements for the table wait behind them. MySQL releases the lock at a savepoint. MariaDB does not, so there the copy continues in a new
// transaction as soon as a client waits. The graph then receives the changes between the two transactions twice.
type snapshot struct {
	*session
	mu     sync.Mutex      // guards session and locked
	locked map[string]bool // names of tables
}

// copyAll sends all rows, and returns the position from which the binary log continues them.
func (d *Database) copyAll(ctx context.Context, tables []string, send func(*adapter.Transaction) error) (at position, err error) {
	if err := d.writers.use(ctx, (*session).createState); err != nil {
		return at, err
	}
	if err := d.readers.use(ctx, func(s *session) (err error) {
		snap := &snapshot{session: s, locked: map[string]bool{}}
		if at, err = snap.start(ctx, d); err != nil {
			return err
		}
		return snap.copy(ctx, d, tables, func(rows []adapter.Row) error { return send(&adapter.Transaction{Rows: rows}) })
	}); err != nil {
		return at, err
	}
	return at, send(&adapter.Transaction{Position: at.String(), Time: time.Now()})
}

// start begins a transaction that sees all transactions before the returned position. MySQL reports the exact position only under a lock
// that stops all writers. So there the snapshot may also contain a few later transactions, which the graph then receives again.
func (s *snapshot) start(ctx context.Context, d *Database) (at position, err error) {
	if !s.isMariaDB {
		if at, err = s.endOfLog(); err != nil {
			return at, err
		}
		if err := d.awaitCommits(ctx); err != nil {
			return at, err
		}
		return at, s.begin()
	}
	if err := s.begin(); err != nil {
		return at, err
	}
	if at, err = s.endOfLog(); err == nil {
		at.gtids = s.gtidsAt(at)
	}
	return at, err
}

func (s *snapshot) begin() error {
	clear(s.locked)
	return s.exec("START TRANSACTION WITH CONSISTENT SNAPSHOT", "SAVEPOINT start")
}

func (s *snapshot) copy(ctx context.Context, d *Database, tables []string, send func([]adapter.Row) error) error {
	var guard errgroup.Group
	guarding, stop := context.WithCancel(ctx)
	if s.isMariaDB {
		guard.Go(func() error {
			return d.readers.use(guarding, func(probe *session) error { return s.yield(guarding, probe) })
		})
	}
	defer func() {
		stop()
		_ = guard.Wait() // the copy is right without it
	}()
	for _, name := range tables {
		t, err := d.table(name)
		if err != nil {
			return err
		}
		if err := (&pager{session: s.session, table: t, snapshot: s, send: send}).run(); err != nil {
			return fmt.Errorf("copying table %s: %w", name, err)
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	clear(s.locked)
	return s.exec("ROLLBACK")
}

// read runs a query for a table.
func (s *snapshot) read(table string, query func() error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.locked[table] = true
	if err := query(); err != nil || s.isMariaDB {
		return err
	}
	return s.exec("ROLLBACK TO start")
}

// yield begins a new transaction whenever a client waits for one of its locks, until ctx ends. A new query of that table then waits too.
func (s *snapshot) yield(ctx context.Context, probe *session) error {
	const interval = 200 * time.Millisecond
	for sleep.For(ctx, interval) == nil {
		s.mu.Lock()
		tables := slices.Collect(maps.Keys(s.locked))
		s.mu.Unlock()
		if !slices.ContainsFunc(tables, func(name string) bool {
			return isBusy(probe.exec("SET STATEMENT lock_wait_timeout = 0 FOR SELECT 1 FROM " + quote(name) + " LIMIT 0"))
		}) {
			continue
		}
		var err error
		if s.mu.Lock(); len(s.locked) > 0 { // otherwise, the copy has ended
			err = s.begin()
		}
		if s.mu.Unlock(); err != nil {
			return err
		}
	}
	return nil
}
