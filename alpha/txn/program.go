package txn

import (
	"cmp"
	"context"
	"math"

	"dragg/alpha/access"
	"dragg/alpha/internal/readset"
	"dragg/cluster"
	"dragg/dql"
	"dragg/graph"
	"dragg/mutation"
	"dragg/query"
	"dragg/schema"
)

// Program is a request in the form of syntax trees. It replaces the texts of an api.Request.
type Program struct {
	// Document is the query; nil if there is none.
	Document *dql.Document
	// FindsChanges reports that the result of the query determines a later mutation. Like the query of an upsert, it fails if the user
	// may not read one of its predicates.
	FindsChanges bool
	// Steps are the mutations.
	Steps []mutation.Step
	// Encode receives the result of the query, which it must not keep. The response must be smaller than maxBytes, and reserve must
	// be called with the total memory of the response. Encode may be nil.
	Encode func(r *query.Result, maxBytes int, reserve func(bytes int) error) error
	// Start is the snapshot of a new transaction; the zero Snapshot stands for the newest one.
	Start Snapshot
}

// Snapshot is the state of the database when NewSnapshot was called, with the sender of the request.
type Snapshot struct {
	Namespace graph.Namespace
	// User is the sender; nil if access control was never enabled.
	User *access.User
	// Schema is the schema of all namespaces.
	Schema schema.Snapshot
	start  cluster.StartTimestamp
	reads  *readset.Recorder // reads of the programs that have used the snapshot; nil unless its transaction is serializable
}

// Isolate sets the isolation level of the transaction that begins with a snapshot. No program may have used the snapshot.
func (e *Executor) Isolate(s *Snapshot, level Isolation) {
	if s.reads = nil; cmp.Or(level, e.requests.limits.Isolation) == Serializable {
		s.reads = &readset.Recorder{}
	}
}

// use sets the syntax trees of the request.
func (p *Program) use(r *request) {
	r.doc = p.Document
	for _, s := range p.Steps {
		r.quads = append(r.quads, parsedMutation{Step: s, cond: &dql.Cond{}})
	}
}

// unlimitedRows is the maximum length of ordered lists in a Program. Its response is limited by its size.
const unlimitedRows = math.MaxInt32

// encode passes the result of the query to the program.
func (p *Program) encode(ctx context.Context, r *request) error {
	if p.Encode == nil {
		return nil
	}
	return p.Encode(r.result, r.limits.ResponseBytes, func(bytes int) error {
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		return r.result.ReserveText(bytes)
	})
}
