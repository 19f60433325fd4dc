// Package dqlquery executes a DQL syntax tree in a transaction. Requests in DQL use it, and so does GraphQL, which compiles to such trees.
package dqlquery

import (
	"cmp"
	"context"
	"encoding/json"
	"math"
	"slices"
	"time"

	"dragg/alpha/internal/transaction"
	"dragg/dql"
	"dragg/query"
	"dragg/query/plan"
	"dragg/schema"
)

// Encode receives the result of a query, which it must not keep. The response must be smaller than maxBytes, and reserve must be called
// with the total memory of the response.
type Encode = func(r *query.Result, maxBytes int, reserve func(bytes int) error) error

// Query implements transaction.Query. The caller sets the fields above Result, and calls Release when it no longer needs the result.
type Query struct {
	Document *dql.Document
	// Text is the text from which Document was parsed. If it is "", a program has built Document.
	Text string
	// Encode may be nil.
	Encode Encode
	// FindsChanges reports that the result determines a write. The query then fails if the user may not read one of its predicates.
	FindsChanges bool
	// KeepsVariables reports that the caller needs the variables of the result.
	KeepsVariables bool
	// PasswordHashes returns the hashes of the passwords that are fields of the root blocks, if the sender may read them.
	PasswordHashes bool
	// Explain plans the query without executing it. Profile records the cost of each step.
	Explain, Profile bool

	Result    *query.Result // nil if the query has failed, or with Explain
	Explained []*plan.Step  // set with Explain
	Unknown   []string      // predicates that do not exist, or that the user may not read
	// Processing and Encoding are the durations of these steps.
	Processing, Encoding time.Duration

	// shown is the beginning of the query in its canonical form if Text may contain a password; otherwise "".
	shown string
}

// Run executes the query in a transaction. as is q itself, or a request that contains q.
func (q *Query) Run(ctx context.Context, t *transaction.Txn, as transaction.Query) error {
	if q.Text != "" && q.Document.HasPassword {
		q.shown = transaction.Shorten(q.Document.String(), transaction.MaxShownText)
	}
	return t.Query(ctx, as)
}

// unlimitedRows is the maximum length of ordered lists in a document that a program has built. Its response is limited by its size.
const unlimitedRows = math.MaxInt32

// Execute implements transaction.Query.
func (q *Query) Execute(ctx context.Context, t *transaction.Txn) error {
	startTime := time.Now()
	reader, err := t.Reader(ctx)
	if err != nil {
		return err
	}
	p, err := q.plan(t, reader.Schema)
	if err != nil {
		return err
	}
	if q.Explain {
		q.Explained = p.Explain()
		return nil
	}
	opts := t.QueryOptions()
	opts.Profile, opts.OnlyOutput = opts.Profile || q.Profile, !q.KeepsVariables
	if q.Text == "" {
		opts.MaxSortedRows = unlimitedRows
	}
	if q.Result, err = query.Execute(ctx, p, reader.Runner, t.StartTs(), opts); err != nil {
		return err
	}
	if err := t.Warn(slices.Concat(q.Document.Warnings, q.Result.Warnings)...); err != nil {
		return err
	}
	p.Release()
	q.Document.Release()
	q.Processing = time.Since(startTime)
	err = q.encode(ctx, t.Limits().Query.ResponseBytes)
	q.Encoding = time.Since(startTime) - q.Processing
	return err
}

// plan binds the document to the schema that the user may see.
func (q *Query) plan(t *transaction.Txn, visible schema.Snapshot) (*plan.Plan, error) {
	p, err := plan.Build(q.Document, visible)
	if err != nil {
		return nil, err
	}
	q.Unknown = p.UnknownPredicates()
	if q.FindsChanges && len(q.Unknown) > 0 {
		if err := t.CheckFinds(q.Unknown); err != nil {
			return nil, err
		}
	}
	if q.PasswordHashes {
		return p, t.AuditPasswordHashes(p.ShowPasswordHashes)
	}
	return p, nil
}

func (q *Query) encode(ctx context.Context, maxBytes int) error {
	if q.Encode == nil {
		return nil
	}
	return q.Encode(q.Result, maxBytes, func(bytes int) error {
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		return q.Result.ReserveText(bytes)
	})
}

// Release releases the memory of the result.
func (q *Query) Release() {
	if q.Result != nil {
		q.Result.Release()
		q.Result = nil
	}
}

// String implements transaction.Query.
func (q *Query) String() string {
	return cmp.Or(q.shown, transaction.Shorten(q.text(), transaction.MaxShownText))
}

// Shape implements transaction.Query.
func (q *Query) Shape() string {
	if q.Explain {
		return ""
	}
	return dql.Shape(q.text())
}

func (q *Query) text() string {
	if q.Text == "" {
		return q.Document.String()
	}
	return q.Text
}

// Edges implements transaction.Query.
func (q *Query) Edges() int64 {
	if q.Result == nil {
		return 0
	}
	return int64(q.Result.NumUIDs["_total"])
}

// Plan implements transaction.Query.
func (q *Query) Plan() string {
	if q.Result == nil {
		return ""
	}
	steps, err := json.Marshal(q.Result.Profile)
	if err != nil {
		return ""
	}
	return string(steps)
}
