package adapter

import (
	"context"
	"errors"
)

// The interfaces in this file are optional parts of a Database. A method that returns errors.ErrUnsupported counts as absent.

// Planner is a Database that can be checked before an adapter touches it.
type Planner interface {
	// Plan changes nothing. It returns an error if Read with the same arguments, or Apply, cannot work or could harm the other clients of
	// the database: because of a setting, a missing right or a table. The error names every such cause, and what to do.
	//
	// Otherwise, it returns what Read and Apply will change in the database apart from rows, one change each, as in "create the table
	// dragg_adapter". It omits the changes that an earlier run has made. A Bridge calls Plan at each start, directly after Tables. Verify
	// calls it before Scan.
	Plan(ctx context.Context, tables []string, after string) (changes []string, err error)
}

// Remover is a Database that can undo the changes of an adapter.
type Remover interface {
	// Remove undoes what Plan has announced, for all tables that the adapter has ever followed. It keeps the rows, and everything that other
	// adapters need. It returns its changes, also together with an error. It can be repeated, and works without a call of Tables.
	Remove(ctx context.Context) (changes []string, err error)
}

// Scanner is a Database whose present rows can be read at any time. A Bridge needs this to verify and repair the graph, to copy new tables
// and columns, and to find out what has become of a write that Read does not report.
type Scanner interface {
	// Scan sends the rows of a table that have one of the keys, or all rows if keys is nil. The rows are insertions as in the first copy, in
	// any order and in parts of any size. They contain every transaction that Read has sent before the call, but need not be of one moment.
	//
	// Keys are compared as the database compares them, and each row has its key as it is stored. A key that the key columns cannot hold
	// matches no row. There are at most 1,000 keys. Scan changes nothing, and makes no client wait.
	Scan(ctx context.Context, table string, keys [][]string, send func([]Row) error) error
}

// Versioner is a Scanner in which a statement can change many rows without a report in Read, for example by dropping a partition.
type Versioner interface {
	// Versions returns a text for each of the tables, which differs after such a statement. The Bridge then starts again, and reloads
	// the table, unless the text has only grown at its end. It calls Versions at its start and every few seconds, not concurrently with Apply.
	Versions(ctx context.Context, tables []string) (map[string]string, error)
}

// KeyChooser is a Database that needs the values of a new row to find its key.
type KeyChooser interface {
	// KeyFor replaces NewKey. values may contain a part of the key, and may lack the foreign keys to other new rows.
	KeyFor(ctx context.Context, table string, values map[string]Value) (key []string, err error)
}

// KeyFinder returns the keys of the rows of a table that the graph has, and that begin with some values.
type KeyFinder func(ctx context.Context, table string, prefix []string) ([][]string, error)

// KeyUser is a Database whose log can name deleted rows by only the first columns of their key, as Cassandra does for a partition.
type KeyUser interface {
	// UseKeys is called after Tables. Read may call find; the graph may still lack the transactions that Read has last sent.
	UseKeys(find KeyFinder)
}

// ErrHistoryDeleted is the error of Read if the database no longer has all transactions after the position.
var ErrHistoryDeleted = errors.New("the database has deleted changes that the graph has not received: to copy it again, " +
	"run dragg adapter remove, dragg adapter run, and dragg adapter verify --repair")

// ErrRewound is the error of Read if the database no longer has transactions that it has sent. It also matches ErrHistoryDeleted.
var ErrRewound error = rewoundError{}

type rewoundError struct{}

func (rewoundError) Error() string {
	return "the database has gone back in time, as after a restore or a failover, so only the graph may have the latest rows: save those " +
		"that you need, and to copy the database again, run dragg adapter remove, dragg adapter run, and dragg adapter verify --repair"
}

func (rewoundError) Is(target error) bool { return target == ErrHistoryDeleted }

// RefusedError is the error of Apply if the database has not executed the transaction because of one of its rows: a constraint, a value
// that does not fit, a missing right or column, or a lock of another client. The Bridge sets the row aside, and applies the others. After
// other errors, it first repeats the whole transaction.
type RefusedError struct {
	// Row is the index of the row in the transaction, or -1 if it is unknown, as for a constraint that is checked at the commit.
	Row int
	// Busy is set if the row is locked, or has lost a deadlock. The Bridge repeats the transaction for a moment before it sets the row aside.
	Busy bool
	Err  error
}

// Error returns the reason of the database.
func (e *RefusedError) Error() string { return e.Err.Error() }

// Unwrap returns the error of the database.
func (e *RefusedError) Unwrap() error { return e.Err }
