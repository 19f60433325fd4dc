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
		c.noteBefore(txn)
		if wasStandIn != isStandIn {
			c.noteTime(txn, slices.Collect(maps.Keys(t.Facets))...)
		}
	} else if changed := otherColumns(t.columnsOfEdge(of.Before), c.Facets); len(changed) > 0 {
		c.addColumns(changed)
		c.noteTime(txn, changed...)
	}
	if of.Before == nil {
		c.noteTime(txn, slices.Collect(maps.Keys(t.Facets))...)
	}
}

// otherColumns returns the columns in which two versions of an edge differ.
func otherColumns(before, after map[string]Value) (out []string) {
	for name, v := range after {
		if was := before[name]; v.Null != was.Null || v.Text != was.Text {
			out = append(out, name)
		}
	}
	return out
}

func (c *graphChange) addColumns(columns []string) {
	c.Columns = slices.Compact(slices.Sorted(slices.Values(slices.Concat(c.Columns, columns))))
}

func (c *graphChange) noteBefore(txn *pb.Transaction) {
	c.before = cmp.Or(c.before, graph.Timestamp(txn.CommitTs)-1)
}

// furtherWrite is a change of the columns of a further relationship.
type furtherWrite struct {
	txn     *pb.Transaction
	uid     graph.UID
	columns []string
}

// noteFurther adds the change of a further relationship. readRelationships finds out whether that relationship is the row.
func (c *graphChange) noteFurther(txn *pb.Transaction, of *pb.Change, t *TableMapping) {
	c.noteBefore(txn)
	columns := slices.Collect(maps.Keys(t.Facets))
	if of.Before != nil && of.After != nil {
		columns = otherColumns(t.columnsOfEdge(of.Before), t.columnsOfEdge(of.After))
	}
	if len(columns) > 0 {
		c.further = append(c.further, furtherWrite{txn, parseUID(cmp.Or(of.After, of.Before).GetText()), columns})
	}
}

// noteTimesOf records the times of the writes to a relationship that is, or was, the row.
func (c *graphChange) noteTimesOf(rel relationship) {
	for _, w := range c.further {
		if w.uid == rel.further {
			c.noteTime(w.txn, w.columns...)
		}
	}
}

// columnsOfEdge returns the columns of a join table from an edge in the change stream, which may be nil.
func (t *TableMapping) columnsOfEdge(edge *pb.Object) map[string]Value {
	return t.facetColumns(func(_ int, key string) (string, bool) { return facetText(edge, key) })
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
		open[p].noteTimesOf(rel)
	}
	for before, pairs := range updated {
		earlier, err := x.reader(before).relationships(ctx, pairs)
		if err != nil {
			return err
		}
		for _, p := range pairs {
			c := open[p]
			c.noteTimesOf(earlier[p])
			c.addColumns(otherColumns(earlier[p].columns(x.mapping.Tables[c.Table]), c.Facets))
		}
	}
	for p, c := range open {
		if _, exists := present[p]; !exists && (c.before != 0 || c.isStandIn) { // a stand-in without relationships is no row
			c.IsUpdate, c.Columns = true, nil
		}
		c.before, c.further = 0, nil // if the row is set aside, the graph need not keep that snapshot
	}
	return nil
}
