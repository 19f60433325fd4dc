package schema

import (
	"strings"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/schema/tok"
)

// TypePredicate is the predicate that holds the types of a graph node. Every schema contains it.
const TypePredicate = graph.Reserved + "type"

// UnlabeledType is the type that makes a graph node exist for Cypher although it has no label, value or edge.
const UnlabeledType = graph.Reserved + "node"

// Predicates of graph nodes that stand for sites. They exist only in clusters that exchange changes with other sites.
const (
	SiteState       = graph.Reserved + "site.state"       // what the site publishes about itself
	SiteConflicts   = graph.Reserved + "site.conflicts"   // the last conflicts between writes of the site and of other sites
	SiteUnreachable = graph.Reserved + "site.unreachable" // the sites that the site does not reach
)

// IsOfSites reports whether a predicate belongs to the graph nodes that stand for sites.
func IsOfSites(name string) bool { return strings.HasPrefix(name, graph.Reserved+"site.") }

// IsInternal reports whether a predicate only serves the exchange between sites: it has their states, or that of a CRDT. FormsMarker
// is internal, too.
func IsInternal(name string) bool {
	_, isMerge := MergedPredicate(name)
	return isMerge || IsOfSites(name) || name == FormsMarker
}

// IsReserved reports whether name is reserved for the system, regardless of its letter case (docs/dql-facts.md, fact 123).
func IsReserved(name string) bool {
	return len(name) >= len(graph.Reserved) && strings.EqualFold(name[:len(graph.Reserved)], graph.Reserved)
}

// IsOfSystem reports whether a predicate or type is reserved, and is not one of the forms in which Cypher stores the data of clients.
func IsOfSystem(name string) bool {
	return IsReserved(name) && name != UnlabeledType && !IsCompanion(name)
}

// Reserved returns the built-in predicates and types. They are the initial schema, and also the schema after all data is
// dropped.
func Reserved() Update {
	text := func(name string, tokenizers ...string) *Predicate {
		return &Predicate{
			Name:  graph.Pred(graph.Reserved + name),
			Type:  types.String,
			Index: tokenizersOf(tokenizers),
		}
	}
	typ := text("type", tok.Exact)
	typ.List = true
	xid := text("graphql.xid", tok.Exact)
	xid.Upsert = true
	spaceName := text("namespace.name", tok.Exact)
	spaceName.Upsert, spaceName.Unique = true, true
	spaceID := text("namespace.id", tok.Int)
	spaceID.Type, spaceID.Upsert, spaceID.Unique = types.Int, true, true

	fields := func(name string, of ...*Predicate) *Type {
		t := &Type{Name: graph.Reserved + name}
		for _, p := range of {
			t.Fields = append(t.Fields, p.Name.Name)
		}
		return t
	}
	dropOp, persisted, gql := text("drop.op"), text("graphql.p_query", tok.SHA256), text("graphql.schema")
	return Update{
		Predicates: []*Predicate{dropOp, persisted, gql, xid, spaceID, spaceName, typ},
		Types: []*Type{
			fields("graphql", gql, xid),
			fields("graphql.persisted_query", persisted),
			fields("namespace", spaceName, spaceID),
		},
	}
}

// ReservedIn returns the built-in predicates and types of a namespace.
func ReservedIn(ns graph.Namespace) Update {
	u := Reserved()
	u.SetNamespace(ns)
	return u
}

// tokenizersOf returns the tokenizers with the given names, which must be constants of package tok. It ignores unknown names.
func tokenizersOf(names []string) []tok.Tokenizer {
	var index []tok.Tokenizer
	for _, name := range names {
		if t, ok := tok.Lookup(name); ok {
			index = append(index, t)
		}
	}
	return index
}
