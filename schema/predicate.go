package schema

import (
	"slices"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/schema/tok"
)

// Predicate is the definition of a predicate. It must not be modified once a Snapshot contains it.
type Predicate struct {
	Name graph.Predicate
	Type types.ID
	// List reports whether a graph node may have several values or edges, as in [string] and [uid].
	List bool
	// Index holds the tokenizers in the order of the schema text; empty if there is no index. While a precise index replaces a
	// coarse one, it holds both, which have the same name; see tok.Coarse.
	Index []tok.Tokenizer
	// Vector is the vector index of a predicate of the type float32vector or any; nil if there is none.
	Vector *VectorIndex
	// Building lists the tokenizers of Index (see tok.BuildName), "reverse" or "count" whose index build is incomplete. Writes maintain
	// these keys, but queries must not use them.
	Building   []string
	Reverse    bool
	Count      bool
	Lang       bool
	Upsert     bool
	Unique     bool
	NoConflict bool
	CRDT       CRDT
	// Owns reports whether the deletion of a graph node also deletes the targets of its edges.
	Owns bool

	// impliedUpsert reports whether @upsert was not in the text, but implied by @unique.
	impliedUpsert bool
}

// Names in Building that are not tokenizers.
const (
	BuildingReverse = "reverse"
	BuildingCount   = "count"
)

// Type is a type definition. Its fields determine the result of expand and of deleting all predicates of a graph node.
type Type struct {
	Name      string
	Namespace graph.Namespace // not part of the encoding
	// Fields lists predicate names in the order of the text. The name of a reverse edge starts with ~.
	Fields []string
	// Unique contains the fields of each directive @unique; see UniqueRule.
	Unique [][]string
	// Named contains the indexes and constraints that Cypher has declared for the label.
	Named []Named
}

// IsUID reports whether p is a predicate of edges.
func (p *Predicate) IsUID() bool { return p.Type == types.UID }

// Indexed reports whether p has any token index, even an incomplete one.
func (p *Predicate) Indexed() bool { return len(p.Index) > 0 }

// Tokenizer returns the tokenizer called name of p's index. ok is false if queries must not use it.
func (p *Predicate) Tokenizer(name string) (tok.Tokenizer, bool) {
	var building tok.Tokenizer
	for _, t := range p.Index {
		if t.Name() != name {
			continue
		}
		if p.IsBuilt(t) {
			return t, true
		}
		building = t
	}
	return building, false
}

// IsBuilt reports whether the keys of a tokenizer of p's index are complete, so that queries can use them.
func (p *Predicate) IsBuilt(t tok.Tokenizer) bool {
	return len(p.Building) == 0 || p.IndexReady(tok.BuildName(t))
}

// HasPreciseIndex reports whether p has an index that older programs do not know; see tok.IsPrecise.
func (p *Predicate) HasPreciseIndex() bool { return slices.ContainsFunc(p.Index, tok.IsPrecise) }

// HasCoarseIndex reports whether p has an index that keeps only the integer part of numbers.
func (p *Predicate) HasCoarseIndex() bool { return slices.ContainsFunc(p.Index, tok.IsCoarse) }

// IndexReady reports whether the keys of a tokenizer, "reverse" or "count" are complete, so that queries can use them.
func (p *Predicate) IndexReady(name string) bool { return !slices.Contains(p.Building, name) }

// TokenizerNames returns the indexes as in the result of a schema query: the tokenizers in the order of the text, then the
// vector index, such as hnsw("exponent":"5","metric":"euclidean").
func (p *Predicate) TokenizerNames() []string {
	var names []string
	for _, t := range p.Index {
		names = append(names, t.Name())
	}
	names = slices.Compact(names)
	if p.Vector != nil {
		names = append(names, p.Vector.String())
	}
	return names
}

// Equal reports whether p and q are equal, including the state of their index builds.
func (p *Predicate) Equal(q *Predicate) bool {
	return p.Name == q.Name && p.SameDefinition(q) && slices.Equal(p.Building, q.Building)
}

// SameDefinition reports whether p and q are equal except for their names and the state of their index builds.
func (p *Predicate) SameDefinition(q *Predicate) bool {
	return p.Type == q.Type && p.List == q.List && p.Reverse == q.Reverse && p.Count == q.Count &&
		p.Lang == q.Lang && p.Upsert == q.Upsert && p.Unique == q.Unique && p.NoConflict == q.NoConflict && p.CRDT == q.CRDT &&
		p.Owns == q.Owns && slices.EqualFunc(p.Index, q.Index, sameTokenizer) && p.Vector.equal(q.Vector)
}

func sameTokenizer(a, b tok.Tokenizer) bool { return a.ID() == b.ID() }

// Equal reports whether t and u are the same definition.
func (t *Type) Equal(u *Type) bool {
	return t.Name == u.Name && slices.Equal(t.Fields, u.Fields) && slices.EqualFunc(t.Unique, u.Unique, slices.Equal) &&
		slices.EqualFunc(t.Named, u.Named, Named.Equal)
}
