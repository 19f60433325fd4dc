package access

import (
	"context"
	"strings"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/posting/uidset"
	"dragg/schema"
)

// CheckWrite returns an error if a change names a graph node that the user may not see.
//
// An edge belongs to its subject. A user who may see the subject can therefore delete or replace all of its edges, including
// those to hidden graph nodes.
func (n *Nodes) CheckWrite(ctx context.Context, readTs graph.Timestamp, steps [][]graph.Edge) error {
	var uids []graph.UID
	for _, step := range steps {
		for i := range step {
			if uids = append(uids, step[i].Subject); step[i].Object != 0 {
				uids = append(uids, step[i].Object)
			}
			if name := step[i].Predicate.Name; step[i].Op == graph.Set && schema.IsCompanion(name) {
				uids = append(uids, schema.UIDInFacets(step[i].Facets, schema.OtherEndFacet(name)))
			}
		}
	}
	return n.CheckVisible(ctx, readTs, uids)
}

// CheckVisible returns an error if the user may not see one of the graph nodes that a change names.
func (n *Nodes) CheckVisible(ctx context.Context, readTs graph.Timestamp, uids []graph.UID) error {
	return n.checkVisible(ctx, readTs, uids, "may not see")
}

// CheckWritten returns an error if the user may no longer see one of the changed graph nodes. readTs is a snapshot with the
// change.
func (n *Nodes) CheckWritten(ctx context.Context, readTs graph.Timestamp, steps [][]graph.Edge) error {
	var uids []graph.UID
	for _, step := range steps {
		for i := range step {
			uids = append(uids, step[i].Subject)
		}
	}
	return n.checkVisible(ctx, readTs, uids, "could not see afterwards")
}

// maxNamed is the maximum number of graph nodes that an error lists.
const maxNamed = 10

func (n *Nodes) checkVisible(ctx context.Context, readTs graph.Timestamp, uids []graph.UID, verb string) error {
	uids = distinct(uids, false)
	if err := n.evaluateRules(ctx, readTs, uids); err != nil {
		return err
	}
	hidden := uidset.Intersect(nil, uids, n.hidden)
	if len(hidden) == 0 {
		return nil
	}
	var names []string
	for _, u := range hidden[:min(len(hidden), maxNamed)] {
		names = append(names, u.String())
	}
	return fault.New(fault.Denied, "unauthorized to mutate following graph nodes, which the user %s: %s", verb, strings.Join(names, " "))
}
