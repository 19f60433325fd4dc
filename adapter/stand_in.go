package adapter

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"dragg/graph"
	"dragg/schema"
)

// If a pair of nodes has only further relationships of Cypher, its edge is a stand-in without properties (decision 29). The adapter must
// neither send nulls for these properties, nor turn the stand-in into a relationship that no client has created.

var errStandIn = errors.New("the nodes have only further relationships of Cypher, whose properties a join table does not receive: " +
	"delete the edge in DQL, and set it again with the facets of the row")

// bareEdge is the edge for a row of a join table that has no values besides its key. from and to are uids or blank nodes.
type bareEdge struct{ from, predicate, to string }

// addBareEdges adds m.bare to the mutation, except for the edges that exist as stand-ins and that the mutation does not delete.
func (m *mutation) addBareEdges(ctx context.Context, r *reader) error {
	starts := map[string][]graph.UID{}
	for _, e := range m.bare {
		if !strings.HasPrefix(e.from, "_:") && !strings.HasPrefix(e.to, "_:") {
			starts[e.predicate] = append(starts[e.predicate], parseUID(e.from))
		}
	}
	var blocks []block
	predicates := slices.Sorted(maps.Keys(starts))
	for _, p := range predicates {
		b := byUID(starts[p], fmt.Sprintf("uid ends: <%s> @facets(eq(<%s>, true)) { uid }", p, schema.StandInFacet))
		b.close = fmt.Sprintf(")) @filter(has(<%s>)", schema.FromName(p)) // the edges of other nodes are not read
		blocks = append(blocks, b)
	}
	found, err := readBlocks[struct {
		UID  string
		Ends []keyed
	}](ctx, r, blocks)
	isStandIn := map[bareEdge]bool{}
	for i, nodes := range found {
		for _, start := range nodes {
			for _, end := range start.Ends {
				isStandIn[bareEdge{start.UID, predicates[i], end.UID}] = true
			}
		}
	}
	for _, e := range m.bare {
		if !isStandIn[e] || m.deletes(e) {
			m.edge(e.from, e.predicate, e.to, nil)
		}
	}
	return err
}

// deletes reports whether the mutation deletes an edge, or its start.
func (m *mutation) deletes(e bareEdge) bool { return m.deleted[e] || m.deleted[bareEdge{from: e.from}] }

// noteDeletion records the deletion of an edge, or that of a node if e has only a start.
func (m *mutation) noteDeletion(e bareEdge) {
	if m.deleted == nil {
		m.deleted = map[bareEdge]bool{}
	}
	m.deleted[e] = true
}
