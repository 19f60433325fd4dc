// Package mark names the data that transactions read and write, so that Zero can validate reads (decision 25).
//
// A mark is a hash, so different data can have the same mark. That aborts a transaction needlessly, but never hides a conflict. Marks are
// sent between nodes and never stored; all nodes of a cluster must compute them in the same way.
package mark

import (
	"github.com/cespare/xxhash/v2"

	"dragg/graph"
)

// Mark names a part of a predicate, or all of it:
//
//	hash of the predicate (32 bits) ‖ hash of the uid or token (30 bits) ‖ Kind (2 bits)
type Mark uint64

// Everything names all data of all predicates.
const Everything Mark = 0

// Kind is the kind of data that a mark names.
type Kind uint8

// The kinds of mark.
const (
	Whole   Kind = iota // all data of a predicate
	Node                // the values or edges of a graph node
	Reverse             // the edges to a graph node
	Token               // the graph nodes with a token of an index
)

const (
	kindBits = 2
	partBits = 32
	spread   = 0x9E3779B97F4A7C15 // 2^64 divided by the golden ratio
)

// Of returns the mark of a whole predicate. p must not be the name of a part of a split predicate.
func Of(p graph.Predicate) Mark {
	hash := (xxhash.Sum64String(p.Name) + uint64(p.Namespace)*spread) >> partBits
	if p.Name == anyFieldName {
		return Mark(hash<<partBits) | firstAnyField
	}
	return Mark(max(hash, 1) << partBits)
}

// NewEdges returns the mark of a predicate that does not exist. Its part Reverse stands for the new edges to a graph node, in all
// predicates of a namespace.
func NewEdges(ns graph.Namespace) Mark { return Of(graph.Predicate{Namespace: ns}) }

// AnyField returns a predicate that cannot exist. A change of the values or edges of a graph node in any predicate of a namespace also
// writes the mark Node in this one. So one seal for each graph node suffices, also for predicates that are defined later.
func AnyField(ns graph.Namespace) graph.Predicate {
	return graph.Predicate{Namespace: ns, Name: anyFieldName}
}

const (
	anyFieldName = "~"
	// firstAnyField is the lowest mark of AnyField in any namespace. A few real predicates have marks above it too, which does no harm.
	firstAnyField Mark = 0xFFF << 52
)

// Node returns the mark of the values or edges of a graph node in the predicate of m.
func (m Mark) Node(u graph.UID) Mark { return m.part(Node, uint64(u)*spread) }

// Reverse returns the mark of the edges to a graph node in the predicate of m.
func (m Mark) Reverse(u graph.UID) Mark { return m.part(Reverse, uint64(u)*spread) }

// Token returns the mark of an index token in the predicate of m. It is the same for all tokenizers and languages.
func (m Mark) Token(token string) Mark { return m.part(Token, xxhash.Sum64String(token)) }

func (m Mark) part(k Kind, hash uint64) Mark {
	return m.Predicate() | Mark(hash>>(partBits+kindBits))<<kindBits | Mark(k)
}

// Predicate returns the mark of the whole predicate of m.
func (m Mark) Predicate() Mark { return m >> partBits << partBits }

// Kind returns the kind of m.
func (m Mark) Kind() Kind { return Kind(m & (1<<kindBits - 1)) }

// Overlaps reports whether two marks may name the same data.
func (m Mark) Overlaps(o Mark) bool {
	return m == o || m == Everything || o == Everything || m.Predicate() == o || m == o.Predicate()
}
