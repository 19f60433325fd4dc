package mutation

import (
	"context"

	"dragg/graph"
	"dragg/query/task"
)

// Validator protects the checks of a mutation against concurrent transactions, at any isolation level (decision 25).
type Validator interface {
	// Read is like Resolver.Read, but the transaction commits only if no other one has changed the results. A search other than eq in a
	// lossless index conflicts with every write of its predicate.
	Read(ctx context.Context, batch []task.Task) ([]task.Result, error)
	// SealIncoming aborts this transaction or the other one, whichever commits later, if a concurrent transaction adds an edge to one of
	// the graph nodes.
	SealIncoming(ns graph.Namespace, nodes []graph.UID)
	// SealOutgoing does the same for concurrent changes of the values or edges that the graph nodes have in p.
	SealOutgoing(p graph.Predicate, nodes []graph.UID)
}
