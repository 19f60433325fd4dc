package graph

import "dragg/graph/types"

// Facet is a key with a value, on an edge or on a value of a graph node. The value has any type but password and uid.
type Facet struct {
	Key   string
	Value types.Value
}

// EdgeOp is the operation of an Edge.
type EdgeOp uint8

// Operations on the edges or values of a subject and predicate.
const (
	Set       EdgeOp = iota // S P O: add the edge or set the value
	Delete                  // S P O: remove the edge or value if it exists
	DeleteAll               // S P *: remove all edges or values; with Lang, only the value in that language
)

// Edge is a validated change. Its blank nodes are replaced by uids, its value has the type of the schema, and its predicate has
// a tablet.
type Edge struct {
	Subject   UID
	Predicate Predicate
	Op        EdgeOp
	// Accepted is set if a cluster has committed the value before, as in a backup. It is stored even if an index cannot contain it.
	Accepted bool
	// NoConflict omits the conflict keys of the edge, if all edges of its graph node and predicate in the step have it. A restore sets it
	// for graph nodes that none of its other transactions writes.
	NoConflict bool
	// Object is the target of a uid edge, 0 otherwise.
	Object UID
	// Value is the value of a scalar edge, converted to the predicate's type. It is unused if Object is set, and for DeleteAll.
	Value types.Value
	// Lang is the language tag of the value, or "" if it has none. For DeleteAll, "" means all languages.
	Lang   string
	Facets []Facet
	// Stamp is set if the edge is a write of another site, which is merged. The write is skipped if the stored value or edge has a
	// larger stamp. If such a write deletes a value, Object contains the value id; see posting.ElementChange.Edges.
	Stamp Stamp
}
