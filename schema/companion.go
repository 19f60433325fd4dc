package schema

import (
	"strings"

	"dragg/graph"
	"dragg/graph/types"
)

// A pair of graph nodes has at most one edge in a predicate. Each further relationship of the pair has a uid of its own, and is stored in
// the two companions of the predicate (decision 29).

const (
	fromPrefix = graph.Reserved + "from."
	toPrefix   = graph.Reserved + "to."
)

// The facets that describe parallel relationships.
const (
	// EndFacet is an int on each edge of the companion FromName: the uid of the end of the relationship.
	EndFacet = graph.Reserved + "end"
	// StartFacet is an int on each edge of the companion ToName: the uid of the start of the relationship.
	StartFacet = graph.Reserved + "start"
	// StandInFacet is true on an edge that is no relationship itself, and only stands for the further ones of its pair.
	StandInFacet = graph.Reserved + "standin"
)

// FromName returns the name of the companion with the edges from the starts to the further relationships of a predicate.
func FromName(predicate string) string { return fromPrefix + predicate }

// ToName returns the name of the companion with the edges from the ends to the further relationships of a predicate.
func ToName(predicate string) string { return toPrefix + predicate }

// Companions returns the definitions of the companions of a predicate.
func Companions(p graph.Predicate) (from, to *Predicate) {
	return companion(graph.Predicate{Namespace: p.Namespace, Name: FromName(p.Name)}),
		companion(graph.Predicate{Namespace: p.Namespace, Name: ToName(p.Name)})
}

func companion(name graph.Predicate) *Predicate {
	return &Predicate{Name: name, Type: types.UID, List: true}
}

// Accompanied returns the name of the predicate to which a companion, or a part of one, belongs. For any other name, it returns the name
// itself and false.
func Accompanied(name string) (string, bool) {
	of, ok := strings.CutPrefix(name, fromPrefix)
	if !ok {
		of, ok = strings.CutPrefix(name, toPrefix)
	}
	if !ok {
		return name, false
	}
	if of = PredicateOf(of); of == "" || of[0] == '~' || IsReserved(of) {
		return name, false
	}
	return of, true
}

// IsCompanion reports whether a predicate contains the further relationships of another one.
func IsCompanion(name string) bool {
	_, ok := Accompanied(name)
	return ok
}

// IsToCompanion reports whether a predicate is the companion ToName of another one.
func IsToCompanion(name string) bool { return strings.HasPrefix(name, toPrefix) && IsCompanion(name) }

// OtherEndFacet returns the key of the facet that names the other graph node on the edges of a companion.
func OtherEndFacet(companion string) string {
	if strings.HasPrefix(companion, fromPrefix) {
		return EndFacet
	}
	return StartFacet
}

// UIDFacet returns an EndFacet or a StartFacet. The int has the bits of the uid, so it is negative for the uids of some sites.
func UIDFacet(key string, u graph.UID) graph.Facet {
	return graph.Facet{Key: key, Value: types.OfInt(int64(u))}
}

// UIDInFacets returns the uid in an EndFacet or a StartFacet, or 0 if there is none.
func UIDInFacets(facets []graph.Facet, key string) graph.UID {
	for i := range facets {
		if f := &facets[i]; f.Key == key && f.Value.Type() == types.Int {
			return graph.UID(f.Value.Int())
		}
	}
	return 0
}

// StandIn returns the facets of a stand-in.
func StandIn() []graph.Facet { return []graph.Facet{{Key: StandInFacet, Value: types.OfBool(true)}} }

// IsStandIn reports whether the edge with these facets is a stand-in.
func IsStandIn(facets []graph.Facet) bool {
	for i := range facets {
		if f := &facets[i]; f.Key == StandInFacet {
			return f.Value.Type() == types.Bool && f.Value.Bool()
		}
	}
	return false
}

// ExpectsFurther reports whether a predicate of any namespace is a companion or has the type any. In other databases, deletions do not pay
// for further relationships.
func (s Snapshot) ExpectsFurther() bool { return s.hasCypher }

func hasCypherForms(predicates map[graph.Predicate]*Predicate) bool {
	for _, p := range predicates {
		if p.IsCypherForm() {
			return true
		}
	}
	return false
}
