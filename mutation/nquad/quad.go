package nquad

import (
	"slices"

	"dragg/graph"
	"dragg/graph/types"
)

// NodeKind is the way in which the subject or object of a statement was written.
type NodeKind uint8

// Kinds of nodes.
const (
	Absent   NodeKind = iota // no node: the object is a value, or a JSON object has no uid
	Named                    // <0x1> or another IRI; Name is the text in the brackets
	Blank                    // _:name; Name is the text after the colon
	Variable                 // uid(v); Name is the variable
	Star                     // *
)

// Node is the subject of a statement, or its object unless that is a value.
type Node struct {
	Kind NodeKind
	Name string
}

// Origin is the syntax of a statement. The definition of an unknown predicate depends on it (docs/dql-facts.md, fact 107).
type Origin uint8

// Origins of a statement.
const (
	FromRDF    Origin = iota // an N-Quad
	FromObject               // a single JSON value or object
	FromArray                // an element of a JSON array
)

// Quad is one statement of a mutation.
type Quad struct {
	Subject Node
	// Predicate is the name, or "*" if StarPredicate is set.
	Predicate     string
	StarPredicate bool
	// Object is the target of an edge, Star for all values, or Absent if the object is a value.
	Object Node
	// Value is the literal with its explicit type, or of type Default. It is unused if Object or ValueOf is set.
	Value types.Value
	// Digits is the text of a number if Value, a float, may have fewer digits. Otherwise it is "".
	Digits string
	// ValueOf is the variable in val(v), or "".
	ValueOf string
	// Lang is the language tag, or "".
	Lang   string
	Facets []graph.Facet
	// FacetVars contains the facets with the value val(v). Facets lacks their keys.
	FacetVars []FacetVar
	Origin    Origin
	// With FromArray, the object is element ArrayIndex of ArrayLength. An element that is null has no statement.
	ArrayIndex, ArrayLength int32
}

// FacetVar is a facet whose value is that of a variable.
type FacetVar struct{ Key, Var string }

// HasValue reports whether the object is a literal.
func (q *Quad) HasValue() bool { return q.Object.Kind == Absent && q.ValueOf == "" }

// HasFacetsOf reports whether two statements have the same facets.
func (q *Quad) HasFacetsOf(other *Quad) bool {
	return slices.Equal(q.FacetVars, other.FacetVars) &&
		slices.EqualFunc(q.Facets, other.Facets, func(a, b graph.Facet) bool { return a.Key == b.Key && types.Equal(a.Value, b.Value) })
}

// IsStar reports whether the object is a wildcard.
func (q *Quad) IsStar() bool { return q.Object.Kind == Star }
