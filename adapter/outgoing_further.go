package adapter

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"dragg/graph"
	"dragg/protos/pb"
	"dragg/schema"
)

// rowOfFurther returns the row that a change of a companion may affect, and the uid of the changed relationship.
func (sd *sides) rowOfFurther(c *pb.Change) (id nodeID, further graph.UID, ok bool) {
	predicate, _ := schema.Accompanied(c.Predicate)
	to, isMapped := sd.targets[predicate]
	if !isMapped || len(sd.mapping.Tables[to.table].Facets) == 0 {
		return nodeID{}, 0, false
	}
	edge := cmp.Or(c.After, c.Before)
	for _, f := range edge.GetFacets() {
		if f.Key == schema.EndFacet {
			end, err := strconv.ParseInt(f.Text, 10, 64)
			return nodeID{to.table, graph.UID(c.Uid), graph.UID(end)}, parseUID(edge.Text), err == nil
		}
	}
	return nodeID{}, 0, false
}

// readRelationships reads the columns of the rows whose pairs have further relationships, because the change stream does not tell which
// relationship is the row. It drops the changes that concern only other relationships.
func (x *translation) readRelationships(ctx context.Context, at graph.Timestamp) error {
	var pairs []pair
	open := map[*graphChange]pair{}
	for _, c := range x.changes {
		if t := x.mapping.Tables[c.Table]; (c.isStandIn || c.further != 0) && !c.IsRemoved && len(t.Facets) > 0 {
			open[c] = pair{t.Edge, c.Node, c.To}
			pairs = append(pairs, open[c])
		}
	}
	stored, err := x.reader(at).relationships(ctx, pairs)
	if err != nil {
		return err
	}
	isDropped := map[*graphChange]bool{}
	for c, p := range open {
		rel, exists := stored[p]
		c.Facets = rel.columns(x.mapping.Tables[c.Table])
		// A deleted relationship with a lower uid was the row before.
		c.hasEdgeChange = c.hasEdgeChange || c.further <= rel.further
		isDropped[c] = !exists || !c.hasEdgeChange
	}
	x.changes = slices.DeleteFunc(x.changes, func(c *graphChange) bool { return isDropped[c] })
	return nil
}
