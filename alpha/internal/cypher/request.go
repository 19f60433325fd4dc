package cypher

import (
	"context"
	"errors"
	"time"

	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/value"
	"dragg/alpha/internal/transaction"
)

// Request is a statement with its parameters.
type Request struct {
	Text string
	// Parameters is a map, or null. Its strings must be UTF-8, it must not be nested deeper than value.MaxDepth, and it contains no nodes,
	// relationships or paths.
	Parameters value.Value
	// Explain and Profile act like these words before the statement.
	Explain, Profile bool
	// Options select the transaction and the limits. The statement determines Writes. With ReadOnly, one that writes is refused.
	// With Commits and without StartTs, it is a transaction of its own, and is repeated after a conflict.
	Options transaction.Options
	// CommitsWrites sets Options.Commits if the statement writes.
	CommitsWrites bool
	// WriteRefusal, unless it is "", is the reason why the statement must not write.
	WriteRefusal string
	// AlterRefusal, unless it is nil, is the reason why the statement must not change indexes, constraints and types.
	AlterRefusal error
	// TransactionTime is the result of datetime.transaction(). By default, it follows from Options.
	TransactionTime time.Time
}

// Output receives the result of a statement while it runs. Its methods run on the goroutine of Service.Run. They may block, but the
// timeout of the statement continues, so they must return when ctx ends. An error ends the statement.
type Output interface {
	// Columns receives the names of the columns, once, before the first row. The statement is valid, but can still fail.
	Columns(names []string) error
	// Hold is called before each attempt of a statement that writes. The output must forget what it has received, and must not pass
	// anything on before Service.Run has succeeded.
	Hold() error
	// Row receives a row, with all its nodes and relationships resolved. The slice and the values are valid only until Row returns.
	Row(ctx context.Context, values []value.Value) error
}

// ErrEnough is an error of Output.Row that ends a statement successfully, unless it writes.
var ErrEnough = errors.New("the client needs no further rows")

// Summary describes a statement that has succeeded.
type Summary struct {
	transaction.Outcome
	Notifications []status.Notification
	// Writes reports that the statement has clauses that write, and has run.
	Writes bool
	// ChangesSchema reports that the statement is a command for an index or a constraint, and has run.
	ChangesSchema bool
	Counters      store.Counters
	// Plan is the last step of the plan, after EXPLAIN and PROFILE; otherwise nil.
	Plan *Step
	// IsProfile reports that the steps have their costs.
	IsProfile bool
}

// Step is an operator in the plan of a statement.
type Step struct {
	Operator string // such as NodeSeek or Expand
	Details  string
	// EstimatedRows is negative if the plan was made without statistics.
	EstimatedRows float64
	// Inputs has the previous step, if there is one, and then the last steps of the plans that this step runs.
	Inputs []*Step

	// The costs of the step itself, with PROFILE.
	Rows   int64 // rows that it has produced
	Rounds int64 // batches of tasks; each one calls another group at most once
	Lists  int64 // posting lists that it has read
	Time   time.Duration
}
