package adapter

import (
	"context"
	"errors"
	"time"
)

// ErrReadOnly is the error of Apply if the database refuses writes. A Bridge then only copies the changes of the database to the graph.
var ErrReadOnly = errors.New("the database takes no writes")

// Database is another database, as a Bridge uses it. Its four methods suffice to exchange rows. A complete database is also a Planner, a
// Scanner and a Remover, and returns a RefusedError for the rows that it refuses.
//
// All values are text in the form that the database and Dragg both read, with times as in RFC 3339. A value has the same text in the
// first copy, in later transactions and in Scan, and Apply accepts this text. Send a value also if the graph cannot store it, such as
// NaN: the Bridge leaves it out and reports it.
//
// A Bridge calls Tables before the other methods, and not concurrently with them. One call of Read and several of Scan can run concurrently
// with Apply and NewKey.
type Database interface {
	// Tables describes the tables that can be exchanged.
	Tables(ctx context.Context) ([]Table, error)
	// Read sends the transactions after a position, oldest first, until ctx ends. If after is "", it first sends all present rows,
	// in transactions of any size, and only the last one of them has a position. After that, a transaction without rows and position
	// reports that there are no further transactions at the moment. tables contains the names of the wanted tables.
	//
	// tables can differ from that of an earlier run. Read skips the changes of other tables, and follows a new table from now on; the Bridge
	// gets its present rows from Scan. A transaction of Apply contains the rows as the database has stored them, with the changes
	// that triggers and foreign keys have made. It is also sent if it has no rows.
	Read(ctx context.Context, tables []string, after string, send func(*Transaction) error) error
	// Apply executes a transaction of the graph, and stores its position in the same transaction of the database. It returns the stored
	// position. If t is nil, it only returns the position, or "" if there is none.
	//
	// Apply executes the rows in their order, and either all or none. An insertion changes no row with another key. In a new row, the columns
	// that are null receive their defaults; in an existing one, only those in a Changed that is not nil become null.
	// Apply does not wait long for locks, and returns a RefusedError instead.
	Apply(ctx context.Context, t *Transaction) (position string, err error)
	// NewKey returns the key for a new row, for example from a sequence. It returns an error if the client must choose the key.
	NewKey(ctx context.Context, table string) (key []string, err error)
}

// Table describes a table, or a collection of documents.
type Table struct {
	Name    string
	Columns []Column
	Key     []string // columns of the primary key
	// References are the foreign keys.
	References []Reference
	// Inferred is set if the database has no schema. The columns and types then come from a sample of rows, and the mapping file
	// contains them. A row can refer to a row that does not exist.
	Inferred bool
	// NoTransactions is set if Read reports the changes of Apply to this table in transactions of their own, before that of Apply.
	NoTransactions bool
	// Unsupported is the reason why the table cannot be followed, and what to do, as in "it is unlogged; use ALTER TABLE … SET LOGGED".
	// Propose omits such a table, and a mapping that contains it is refused.
	Unsupported string
	// Notes are sentences about limits of the table, which dragg adapter init writes into the mapping file.
	Notes []string
}

// Column is a column of a table.
type Column struct {
	Name string
	Type string // type in a schema of Dragg, such as int, string or datetime
	List bool   // the column holds several values
	// Generated is set if the database computes the values. Apply does not receive them, and the graph gets them back if a client changes
	// them.
	Generated bool
	// Unlogged is set if only the first copy and Scan contain the values. The Bridge scans a row after each of its changes.
	Unlogged bool
	// PreferText is set if many values may not fit Type or List, such as unsigned integers of 64 bits. Propose then maps the column as text.
	PreferText bool
}

// Reference is a foreign key.
type Reference struct {
	Columns []string // in the order of the key of the other table
	Table   string
	// OnDelete and OnUpdate are the actions that the database executes without reporting them in Read, if the row to which the columns refer
	// is deleted or gets another key. The Bridge then gets the affected rows from Scan. Leave them unset if Read contains them.
	OnDelete, OnUpdate Action
}

// Action is the effect of a foreign key on the rows that refer to a changed row.
type Action int

// The actions of foreign keys.
const (
	NoAction Action = iota
	Cascade         // deletes the rows, or changes their columns to the new key
	SetNull
)

// Transaction is a group of changes that become visible together.
type Transaction struct {
	// Position is the position after the transaction in its source. It may be "" for a part of the first copy.
	Position string
	Time     time.Time // of the commit
	// Applied is the position that Apply has stored, if Apply has made this transaction; otherwise "".
	Applied string
	// Received is only set for Apply. It is the position in the database up to which the graph has its transactions, so that the
	// database can delete older history.
	Received string
	Rows     []Row
}

// Row is the change of a row.
type Row struct {
	Table string
	Key   []string // values of the key columns
	// OldKey contains the former values if a key column has changed; otherwise it is nil.
	OldKey []string
	Op     Op
	// Values contains the columns of the row, as far as the database knows them.
	Values map[string]Value
	// Changed contains the names of the changed columns. If it is nil, all columns in Values may have changed.
	Changed []string
	// Time is only set for Apply. It is the time at which a client of the graph has written the row.
	Time time.Time
	// Problem is the reason why Read cannot decode the change, or "". The Bridge sets such a row aside until it is inserted or deleted.
	Problem string
	// Earlier is only set for Apply. If the row combines several transactions, it has the times of the columns that were written before Time.
	Earlier map[string]time.Time
}

// Op is a kind of change.
type Op int

// The kinds of changes.
const (
	Insert Op = iota // inserts a row, or updates it if the key exists
	Update           // updates a row, and has no effect if the row does not exist
	Delete
	Truncate // deletes all rows of the table; the change has no key
	// Reload reports that a row has changed in an unknown way, or any rows of the table if the change has no key. The Bridge then compares
	// them with the result of Scan. Only Read of a Scanner sends it.
	Reload
)

// Value is the value of a column.
type Value struct {
	// Text is the value. For a column with several values, it is optional: the whole list in the notation of the database. Apply receives it
	// instead of List if the mapping has the column as text.
	Text string
	Null bool
	List []string // elements, if the column holds several values
}

// Resolver is a Database that resolves conflicts. A conflict occurs if both sides change the same column of a row before either knows of
// the other write. Without a Resolver, the later write wins.
type Resolver interface {
	// Resolve reports whether the write of the database wins.
	Resolve(ctx context.Context, c *Conflict) (database bool, err error)
}

// Conflict is a conflict between the database and the graph.
type Conflict struct {
	Table           string
	Key             []string
	Column          string
	Database, Graph Write
}

// Write is the value that a client has written, and when.
type Write struct {
	Value Value
	Time  time.Time
}
