package txn

import (
	"dragg/alpha/internal/transaction"
	"dragg/dql"
	"dragg/mutation"
	"dragg/query"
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
type Snapshot = transaction.Snapshot

// use sets the syntax trees of the request.
func (p *Program) use(r *request) {
	r.query.Document, r.query.Encode, r.query.FindsChanges = p.Document, p.Encode, p.FindsChanges
	for _, s := range p.Steps {
		r.quads = append(r.quads, parsedMutation{Step: s, cond: &dql.Cond{}})
	}
}
