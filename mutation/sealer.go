package mutation

import "dragg/graph"

// Sealer protects deletions against concurrent transactions, at any isolation level (decision 25).
type Sealer interface {
	// SealIncoming aborts this transaction or the other one, whichever commits later, if a concurrent transaction adds an edge to one of
	// the graph nodes.
	SealIncoming(ns graph.Namespace, nodes []graph.UID)
	// SealOutgoing does the same for concurrent changes of the values or edges that the graph nodes have in p.
	SealOutgoing(p graph.Predicate, nodes []graph.UID)
}

// noSeals is the Sealer of a Builder without concurrent transactions.
type noSeals struct{}

func (noSeals) SealIncoming(graph.Namespace, []graph.UID) {}
func (noSeals) SealOutgoing(graph.Predicate, []graph.UID) {}

func (b *Builder) sealer() Sealer {
	if b.Sealer == nil {
		return noSeals{}
	}
	return b.Sealer
}
