// Package reference is a naive interpreter of Cypher, the simple twin of the executor. Only tests import it.
//
// It walks the syntax tree without checking it, and finds variables by their names. It computes all rows of a clause before the next one,
// and matches patterns from left to right by trying all nodes and relationships. With the executor, it shares only the parser and the
// operations on single values.
//
// The tests of this package run the openCypher TCK, recorded cases and random statements on both.
package reference

import (
	"slices"

	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
)

// Graph is a graph in memory. All its nodes and relationships are resolved.
type Graph struct {
	// FirstUID is the uid of the first node. The others follow it.
	FirstUID      graph.UID
	Nodes         []value.Value
	Relationships []value.Value

	isUpdated bool            // variables may have outdated nodes and relationships
	deleted   []graph.UID     // these nodes stay in Nodes
	used      map[string]bool // the element ids of all relationships so far
}

// AddNode adds a node with the properties of a map, which may be null.
func (g *Graph) AddNode(labels []string, properties value.Value) value.Value {
	labels = slices.Compact(slices.Sorted(slices.Values(labels)))
	n := value.OfResolvedNode(g.FirstUID+graph.UID(len(g.Nodes)), labels, withoutNulls(properties))
	g.Nodes = append(g.Nodes, n)
	return n
}

// furtherUIDs is the distance of the uids of further relationships from those of the nodes.
const furtherUIDs = 50_000

// AddRelationship adds a relationship. If the pair has had one of this type, it is a further one.
func (g *Graph) AddRelationship(typ string, start, end, properties value.Value) value.Value {
	r := value.OfRelationship(typ, start.UID(), end.UID(), withoutNulls(properties))
	if g.used[r.ElementID()] {
		r = value.OfFurther(typ, start.UID(), end.UID(), g.FirstUID+furtherUIDs+graph.UID(len(g.used)), r.Properties())
	}
	if g.used == nil {
		g.used = map[string]bool{}
	}
	g.used[r.ElementID()] = true
	g.Relationships = append(g.Relationships, r)
	return r
}

func (g *Graph) node(u graph.UID) value.Value { return g.Nodes[u-g.FirstUID] }

func withoutNulls(properties value.Value) value.Value {
	var keys []string
	var values []value.Value
	allKeys, allValues := properties.Entries()
	for i, v := range allValues {
		if !v.IsNull() {
			keys, values = append(keys, allKeys[i]), append(values, v)
		}
	}
	return value.OfSortedMap(keys, values)
}
