package schema

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"dragg/graph"
)

// Snapshot contains all definitions at one moment. It is immutable and safe for concurrent use. The zero Snapshot is empty.
type Snapshot struct {
	predicates map[graph.Predicate]*Predicate
	types      map[graph.Predicate]*Type
	rules      map[graph.Predicate][]UniqueRule // by the predicates on which they depend
	owners     int                              // number of predicates with @owns
	crdts      int                              // number of predicates with a CRDT
	hasCypher  bool                             // see ExpectsFurther
	view       *View                            // nil for everything
	misses     MissRecorder                     // nil if lookups are not reported
}

// Update is a set of changes to a Snapshot. Drops are applied before definitions.
type Update struct {
	Predicates     []*Predicate
	Types          []*Type
	DropPredicates []graph.Predicate
	DropTypes      []graph.Predicate
	// GraphQL is the result of GraphQLDefinition; nil if the GraphQL schema does not change.
	GraphQL *Type
	// IsEdit reports that the definitions were derived from the current ones. A type may then keep a field whose predicate was dropped.
	IsEdit bool
}

// SetNamespace moves the definitions to a namespace. No Snapshot may contain them yet.
func (u Update) SetNamespace(ns graph.Namespace) {
	for _, p := range u.Predicates {
		p.Name.Namespace = ns
	}
	for _, t := range u.Types {
		t.Namespace = ns
	}
}

// Predicate returns the definition of p. It returns false if p does not exist or the view hides it.
func (s Snapshot) Predicate(p graph.Predicate) (*Predicate, bool) {
	def, ok := s.lookUp(p)
	if ok && s.view != nil && !s.view.shows(p) {
		return nil, false
	}
	return def, ok
}

// Type returns the type definition called name.
func (s Snapshot) Type(name string) (*Type, bool) {
	if s.misses != nil {
		s.misses.AddMiss(TypeDefinitions(s.Resolve(name).Namespace))
	}
	t, ok := s.types[s.Resolve(name)]
	if ok && s.view != nil {
		t = s.view.typeOf(t)
	}
	return t, t != nil
}

// FieldsOf returns the fields of the type called name. A type that does not exist has none.
func (s Snapshot) FieldsOf(name string) []string {
	if t, ok := s.Type(name); ok {
		return t.Fields
	}
	return nil
}

// Predicates returns all definitions, sorted by namespace and name. With a view, it returns the visible ones. A predicate that is split
// is listed once. The caller owns the slice.
func (s Snapshot) Predicates() []*Predicate {
	all := slices.SortedFunc(
		maps.Values(s.predicates),
		func(a, b *Predicate) int { return a.Name.Compare(b.Name) },
	)
	return slices.DeleteFunc(all, func(p *Predicate) bool {
		return isLaterPart(p.Name.Name) || s.view != nil && !s.view.shows(p.Name)
	})
}

// Building returns the predicates with an index, reverse edges or counts under construction, sorted by namespace and name. A split
// predicate is included until all of its parts are complete. A view has no effect.
func (s Snapshot) Building() []graph.Predicate {
	var all []graph.Predicate
	for name, p := range s.predicates {
		if len(p.Building) > 0 {
			all = append(all, graph.Predicate{Namespace: name.Namespace, Name: PredicateOf(name.Name)})
		}
	}
	slices.SortFunc(all, graph.Predicate.Compare)
	return slices.Compact(all)
}

// Types returns all type definitions, sorted by namespace and name. With a view, it returns those of its namespace. The caller owns the
// slice.
func (s Snapshot) Types() []*Type {
	var all []*Type
	for name, t := range s.types {
		if s.view != nil {
			if name.Namespace != s.Resolve("").Namespace {
				continue
			}
			t, _ = s.Type(name.Name)
		}
		if t != nil {
			all = append(all, t)
		}
	}
	slices.SortFunc(all, func(a, b *Type) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), strings.Compare(a.Name, b.Name))
	})
	return all
}

// Len returns the number of predicates.
func (s Snapshot) Len() int { return len(s.predicates) }

// With returns a copy of s with the changes of u. The cost is proportional to the size of the schema, so combine simultaneous
// changes in one Update.
func (s Snapshot) With(u Update) Snapshot {
	if len(u.Predicates)+len(u.DropPredicates) > 0 {
		s.predicates = cloneMap(s.predicates, len(u.Predicates))
		for _, p := range u.DropPredicates {
			delete(s.predicates, p)
		}
		for _, p := range u.Predicates {
			s.predicates[p.Name] = p
		}
		s.crdts, s.owners = countCRDTs(s.predicates), countOwners(s.predicates)
		s.hasCypher = hasCypherForms(s.predicates)
	}
	if len(u.Types)+len(u.DropTypes) > 0 {
		s.types = cloneMap(s.types, len(u.Types))
		for _, name := range u.DropTypes {
			delete(s.types, name)
		}
		for _, t := range u.Types {
			s.types[graph.Predicate{Namespace: t.Namespace, Name: t.Name}] = t
		}
		s.rules = indexRules(s.types)
	}
	return s
}

// HasOwners reports whether any predicate has @owns.
func (s Snapshot) HasOwners() bool { return s.owners > 0 }

func countOwners(predicates map[graph.Predicate]*Predicate) (n int) {
	for _, p := range predicates {
		if p.Owns {
			n++
		}
	}
	return n
}

func cloneMap[K comparable, V any](m map[K]V, room int) map[K]V {
	c := make(map[K]V, len(m)+room)
	maps.Copy(c, m)
	return c
}
