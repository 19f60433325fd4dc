package adapter

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strconv"

	"dragg/graph"
	"dragg/protos/pb"
	"dragg/schema"
)

// setEdge adds a change that creates an edge of a join table, or replaces its facets.
func (c *graphChange) setEdge(txn *pb.Transaction, of *pb.Change, t *TableMapping) {
	c.IsNew = c.IsNew || of.Before == nil && !c.IsRemoved
	c.IsUpdate = c.IsUpdate && of.Before != nil
	c.IsRemoved, c.Facets = false, t.columnsOfEdge(of.After)
	_, wasStandIn := facetText(of.Before, schema.StandInFacet)
	if _, isStandIn := facetText(of.After, schema.StandInFacet); wasStandIn || isStandIn {
		c.noteFurther(txn)
	} else {
		c.noteColumns(t.columnsOfEdge(of.Before))
	}
}

// noteColumns records the columns in which c.Facets differs from earlier values.
func (c *graphChange) noteColumns(earlier map[string]Value) {
	for name, v := range c.Facets {
		if was := earlier[name]; (v.Null != was.Null || v.Text != was.Text) && !slices.Contains(c.Columns, name) {
			c.Columns = append(c.Columns, name)
		}
	}
}

func (c *graphChange) noteFurther(txn *pb.Transaction) {
	c.before = cmp.Or(c.before, graph.Timestamp(txn.CommitTs)-1)
}

// columnsOfEdge returns the columns of a join table from an edge in the change stream, which may be nil.
func (t *TableMapping) columnsOfEdge(edge *pb.Object) map[string]Value {
	out := map[string]Value{}
	for column, key := range t.Facets {
		text, ok := facetText(edge, key)
		out[column] = Value{Text: withoutZoneName(text, t.column(column).Type), Null: !ok}
	}
	return out
}

func facetText(edge *pb.Object, key string) (string, bool) {
	for _, f := range edge.GetFacets() {
		if f.Key == key {
			return f.Text, true
		}
	}
	return "", false
}

// rowOfFurther returns the row that a change of a companion may affect.
func (sd *sides) rowOfFurther(c *pb.Change) (nodeID, bool) {
	predicate, _ := schema.Accompanied(c.Predicate)
	to, isMapped := sd.targets[predicate]
	if !isMapped || len(sd.mapping.Tables[to.table].Facets) == 0 {
		return nodeID{}, false
	}
	text, _ := facetText(cmp.Or(c.After, c.Before), schema.EndFacet)
	end, err := strconv.ParseInt(text, 10, 64)
	return nodeID{to.table, graph.UID(c.Uid), graph.UID(end)}, err == nil
}

// readRelationships reads the columns that the change stream does not tell. If a pair has further relationships, the stream does not show
// which of them is the row. If a row was set aside, the database may have corrected it since.
func (x *translation) readRelationships(ctx context.Context, at graph.Timestamp) error {
	open := map[pair]*graphChange{}
	updated := map[graph.Timestamp][]pair{}
	for _, c := range x.changes {
		t := x.mapping.Tables[c.Table]
		if c.IsRemoved || len(t.Facets) == 0 || c.before == 0 && !c.isStandIn && x.aside.changeOf(c.nodeID) == nil {
			continue
		}
		p := pair{t.Edge, c.Node, c.To}
		open[p] = c
		if c.IsUpdate && c.before != 0 {
			updated[c.before] = append(updated[c.before], p)
		}
	}
	present, err := x.reader(at).relationships(ctx, slices.Collect(maps.Keys(open)))
	if err != nil {
		return err
	}
	for p, rel := range present {
		open[p].Facets = rel.columns(x.mapping.Tables[open[p].Table])
	}
	for before, pairs := range updated {
		earlier, err := x.reader(before).relationships(ctx, pairs)
		if err != nil {
			return err
		}
		for _, p := range pairs {
			open[p].noteColumns(earlier[p].columns(x.mapping.Tables[open[p].Table]))
		}
	}
	for p, c := range open {
		if _, exists := present[p]; !exists && (c.before != 0 || c.isStandIn) { // a stand-in without relationships is no row
			c.IsUpdate, c.Columns = true, nil
		}
		c.before = 0 // if the row is set aside, the graph need not keep that snapshot
	}
	return nil
}
