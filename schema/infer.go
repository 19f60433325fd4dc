package schema

import (
	"fmt"

	"dragg/graph"
	"dragg/graph/types"
)

// Usage describes how a mutation uses a predicate that has no definition yet.
type Usage struct {
	// Type is the type of the value, or types.UID for an edge.
	Type types.ID
	// Multiple reports whether the predicate needs a list: the request has several values or edges for one graph node, a JSON
	// array, or an N-Quad edge. A nested JSON object counts as a single edge.
	Multiple bool
	// HasLang reports whether a value has a language tag.
	HasLang bool
}

// Infer returns the definition of a predicate that a mutation uses for the first time (docs/dql-facts.md, fact 107). It returns
// an error for reserved names, language tags, and lists of a type that does not support them.
func Infer(name graph.Predicate, f Usage) (*Predicate, error) {
	if f.Type.NeedsAny() {
		f.Type = types.Any
	}
	switch {
	case IsCompanion(name.Name):
		return companion(name), nil
	case IsReserved(name.Name):
		return nil, fmt.Errorf("can't store predicate `%s` as it is prefixed with `%s` which is reserved as the "+
			"namespace for the system's internal types/predicates", name.Name, graph.Reserved)
	case f.HasLang:
		return nil, fmt.Errorf(
			"attr: [%s] should have @lang directive in schema to store values with a language tag",
			name.Name,
		)
	case f.Multiple && !listable(f.Type):
		return nil, fmt.Errorf("unsupported type for list: [%s]", f.Type)
	}
	return &Predicate{Name: name, Type: f.Type, List: f.Multiple}, nil
}

// listable reports whether lists of this type exist.
func listable(id types.ID) bool { return id != types.Bool && id != types.Password && id != types.Any }
