package schema

import (
	"slices"
	"strings"

	"dragg/graph"
)

// View limits a Snapshot to the part that a user may use. It is immutable.
type View struct {
	// Namespace is the namespace of the names in requests.
	Namespace graph.Namespace
	// Allows reports whether the user may use a predicate. The name of a reverse edge starts with ~. If Allows permits a predicate,
	// it also permits its reverse edges. If Allows is nil, the whole namespace is visible.
	Allows func(name string) bool
	// Limited reports that the user must not learn which other predicates exist. Unknown predicates are then treated as
	// forbidden, unless Allows permits them.
	Limited bool
}

// In returns the part of s that a view shows. A nil view shows everything, and resolves names in namespace 0.
func (s Snapshot) In(v *View) Snapshot {
	s.view = v
	return s
}

// Unlimited returns s without its view.
func (s Snapshot) Unlimited() Snapshot { return s.In(nil) }

// Resolve returns the predicate or type that a name in a request refers to.
func (s Snapshot) Resolve(name string) graph.Predicate {
	if s.view == nil {
		return graph.Predicate{Name: name}
	}
	return graph.Predicate{Namespace: s.view.Namespace, Name: name}
}

// IsLimited reports whether unknown predicates are treated as forbidden.
func (s Snapshot) IsLimited() bool { return s.view != nil && s.view.Limited }

// Attr returns the definition of the predicate called name. It returns false if the predicate does not exist or the view hides
// it. If reverse is set, it suffices that the view shows the reverse edges.
func (s Snapshot) Attr(name string, reverse bool) (*Predicate, bool) {
	p := s.Resolve(name)
	def, ok := s.lookUp(p)
	if ok && s.view != nil && !s.view.shows(p) && !(reverse && s.view.allows("~"+name)) {
		return nil, false
	}
	return def, ok
}

// Shows reports whether a predicate exists and the view shows it.
func (s Snapshot) Shows(p graph.Predicate) bool {
	_, ok := s.Predicate(p)
	return ok
}

// Forbids reports whether a limited view hides the predicate called name, whether it exists or not.
func (s Snapshot) Forbids(name string) bool { return s.IsLimited() && !s.view.allows(name) }

// Has reports whether a predicate exists, also if the view hides it.
func (s Snapshot) Has(p graph.Predicate) bool {
	_, ok := s.lookUp(p)
	return ok
}

// MissRecorder receives the predicates that were looked up and do not exist. It must be safe for concurrent use.
type MissRecorder interface {
	AddMiss(p graph.Predicate)
}

// TypeDefinitions returns a predicate that cannot exist. It stands for the fields of all types of a namespace.
func TypeDefinitions(ns graph.Namespace) graph.Predicate {
	return graph.Predicate{Namespace: ns, Name: "~types"}
}

// PredicateList returns a predicate that cannot exist. It stands for the list of the predicates of a namespace.
func PredicateList(ns graph.Namespace) graph.Predicate {
	return graph.Predicate{Namespace: ns, Name: "~predicates"}
}

// ListForRead returns the visible predicates of the view's namespace, for a query that reads all of them. It reports PredicateList as
// a miss, because a predicate that is defined later could change the result of the query.
func (s Snapshot) ListForRead() []*Predicate {
	ns := s.Resolve("").Namespace
	if s.misses != nil {
		s.misses.AddMiss(PredicateList(ns))
	}
	return slices.DeleteFunc(s.Predicates(), func(p *Predicate) bool { return p.Name.Namespace != ns })
}

// ReportingMisses returns s, whose lookups report to r if a predicate does not exist. The lookup of a type reports TypeDefinitions.
func (s Snapshot) ReportingMisses(r MissRecorder) Snapshot {
	s.misses = r
	return s
}

func (s *Snapshot) lookUp(p graph.Predicate) (*Predicate, bool) {
	def, ok := s.predicates[p]
	if !ok && s.misses != nil {
		s.misses.AddMiss(p)
	}
	return def, ok
}

func (v *View) allows(name string) bool { return v.Allows == nil || v.Allows(name) }

func (v *View) shows(p graph.Predicate) bool { return p.Namespace == v.Namespace && v.allows(p.Name) }

// typeOf returns a type with its visible fields, or nil if Allows is set and the type describes users, user groups or permissions.
func (v *View) typeOf(t *Type) *Type {
	if v.Allows == nil {
		return t
	}
	if IsAccessControl(t.Name) {
		return nil
	}
	hidden := func(f string) bool {
		forward, reverse := strings.CutPrefix(f, "~")
		return !v.allows(f) && !(reverse && v.allows(forward))
	}
	namesHidden := func(n Named) bool { return slices.ContainsFunc(n.Fields, hidden) }
	if !slices.ContainsFunc(t.Fields, hidden) && !slices.ContainsFunc(t.Named, namesHidden) {
		return t
	}
	return &Type{
		Name: t.Name, Namespace: t.Namespace, Fields: slices.DeleteFunc(slices.Clone(t.Fields), hidden),
		Unique: slices.DeleteFunc(slices.Clone(t.Unique), func(fields []string) bool { return slices.ContainsFunc(fields, hidden) }),
		Named:  slices.DeleteFunc(slices.Clone(t.Named), namesHidden),
	}
}
