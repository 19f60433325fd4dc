package schema

import (
	"math"
	"slices"

	"dragg/graph"
	"dragg/graph/types"
)

// FormsMarker is a predicate without data. It is defined before the first edge for which NeedsFormsMarker is true is written to its
// namespace. So the schema alone shows whether a database has the stored forms of Cypher (decision 29), which older programs cannot read.
const FormsMarker = graph.Reserved + "forms"

// FormsMarkerIn returns the definition of FormsMarker.
func FormsMarkerIn(ns graph.Namespace) *Predicate {
	return &Predicate{Name: graph.Predicate{Namespace: ns, Name: FormsMarker}, Type: types.Any}
}

// NeedsFormsMarker reports whether an edge has a value or facet that older programs cannot read or export.
func NeedsFormsMarker(e *graph.Edge) bool {
	return e.Value.Type().NeedsAny() || slices.ContainsFunc(e.Facets, func(f graph.Facet) bool {
		if f.Value.Type() == types.Float {
			return math.IsNaN(f.Value.Float()) || math.IsInf(f.Value.Float(), 0)
		}
		return f.Value.Type() > types.DateTime
	})
}

// IsCypherForm reports whether p is one of the stored forms of Cypher.
func (p *Predicate) IsCypherForm() bool {
	return p.Type == types.Any || IsCompanion(PredicateOf(p.Name.Name))
}

// IsCypherForm reports whether t is one of the stored forms of Cypher.
func (t *Type) IsCypherForm() bool { return len(t.Named) > 0 }

// HasCypherForms reports whether a definition in any namespace is one of the stored forms of Cypher.
func (s Snapshot) HasCypherForms() bool {
	return slices.ContainsFunc(s.Predicates(), (*Predicate).IsCypherForm) || slices.ContainsFunc(s.Types(), (*Type).IsCypherForm)
}
