package graphql

import (
	"context"

	"dragg/dql"
	"dragg/graph"
	"dragg/graphql/change"
	"dragg/mutation"
	"dragg/query"
)

// Database is the database as an operation needs it, with the permissions of its sender.
type Database interface {
	// Begin returns a transaction that reads the newest snapshot.
	Begin(ctx context.Context) (Txn, error)
	// Watch returns a channel that receives a value after a commit has changed one of the predicates; nil stands for all. The channel is
	// closed if changes may have been missed. stop must be called at the end.
	Watch(ctx context.Context, predicates []string) (changed <-chan struct{}, stop func())
}

// Encode receives the result of a query, which it must not keep. The response must be smaller than maxBytes. reserve must be called
// with the total memory of the response.
type Encode func(r *query.Result, maxBytes int, reserve func(bytes int) error) error

// Txn is a transaction. It is not safe for concurrent use. It may also implement change.Schema and compile.Permissions.
type Txn interface {
	// Query executes a document. It sees the writes of the transaction.
	Query(ctx context.Context, doc *dql.Document, encode Encode) error
	// Find is like Query, for a document whose result determines the changes of a mutation. It returns an error if the sender may not
	// read one of the predicates, because the result would then be incomplete.
	Find(ctx context.Context, doc *dql.Document, encode Encode) error
	// QueryText executes a query in the form of a text, and returns its result as JSON.
	QueryText(ctx context.Context, text string, vars map[string]string) ([]byte, error)
	// Write executes a step, and then commits if commit is set. It returns the uids of new graph nodes by the names of their blank
	// nodes.
	Write(ctx context.Context, step mutation.Step, commit bool) (map[string]graph.UID, error)
	// Commit commits the writes. Without writes, it has no effect.
	Commit(ctx context.Context) error
	// Discard aborts the transaction if it is not committed.
	Discard(ctx context.Context)
}

// Constrained is an optional interface of a Txn whose Write does not report all violations of constraints. The caller returns these errors
// only after the rules have permitted the change, because they reveal data.
type Constrained interface {
	// CheckClaims is called between Find and Write. taken is the error for a claim whose value belongs to a node that Find does not show.
	CheckClaims(ctx context.Context, claims []change.Claim) (taken, err error)
	// Violation returns the error of a constraint that the uncommitted writes violate, or nil.
	Violation() error
}

// Warner is an optional interface of a Txn that counts warnings, and can turn them into errors.
type Warner interface {
	// Warn records warnings. It returns an error instead if the request is strict.
	Warn(ctx context.Context, warnings []string) error
	// Warnings returns the warnings of the transaction, also those of its queries and writes.
	Warnings() []string
}

// Committed is an optional interface of a Txn.
type Committed interface {
	// CommitTs returns the commit timestamp; 0 if the transaction has not committed writes.
	CommitTs() graph.Timestamp
}
