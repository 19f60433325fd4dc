package exec

import (
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/posting/uidset"
)

// Scan extends each row by each node of a set: the nodes with one of Labels, or with some Relationships, or else all nodes.
type Scan struct {
	Slot          int
	Labels        []string
	Relationships *store.Relationships
	// Weight, unless it is 0, receives the number of the nodes, and Slot is not set. A row without nodes is dropped.
	Weight int
}

// nodes returns the set. If first is above 0, it may return only a part.
func (o *Scan) nodes(g *store.Graph, first int) (uidset.Set, error) {
	switch {
	case o.Labels != nil:
		return g.WithLabel(o.Labels, first)
	case o.Relationships != nil:
		return g.WithRelationships(o.Relationships, first)
	case first > 0:
		return g.FirstNodes(first)
	}
	return g.AllNodes()
}

func (o *Scan) open(f *frame, out *outlet) (stage, error) {
	var all uidset.Set
	isRead := false
	return stage{push: func(b *batch) (err error) {
		var sent uidset.Set
		if !isRead && b.n == 1 && out.isLimited() && o.Weight == 0 {
			if sent, err = o.nodes(f.Graph, out.rows); err != nil {
				return err
			}
			if err := product(b, sent, o.Slot, out); err != nil {
				return err
			}
		}
		if !isRead {
			if all, err = o.nodes(f.Graph, 0); err != nil {
				return err
			}
			if err := f.hold(all.Bytes()); err != nil {
				return err
			}
			isRead = true
		}
		switch {
		case all.IsEmpty():
			return nil
		case o.Weight != 0:
			b.set(o.Weight, column{value.OfInt(int64(all.Len()))})
			return out.send(b)
		case !sent.IsEmpty():
			return product(b, uidset.AndNot(all, sent), o.Slot, out)
		}
		return product(b, all, o.Slot, out)
	}}, nil
}

// product sends a row for each row of b and each node of a set.
func product(b *batch, nodes uidset.Set, slot int, out *outlet) (err error) {
	if b.n == 1 {
		return sendNodes(b, nodes, slot, out)
	}
	c, uids := newCollector(out, b, slot), nodes.Slice()
	err = c.expect(b.n * len(uids))
	for row := 0; row < b.n && err == nil; row++ {
		for i := 0; i < len(uids) && err == nil; i++ {
			err = c.add(row, value.OfNode(uids[i]))
		}
	}
	return c.close(err)
}

// sendNodes is product for a single row. The nodes of each batch are already the frontier for the next read.
func sendNodes(b *batch, nodes uidset.Set, slot int, out *outlet) error {
	var uids []graph.UID
	var values column
	for left, after := nodes.Len(), graph.UID(0); left > 0; left -= len(uids) {
		n := min(left, out.rows)
		if cap(values) < n {
			if err := out.x.meter.Borrow(n * (8 + value.Size)); err != nil {
				return err
			}
			values = make(column, n)
		}
		uids = nodes.AppendAfter(make([]graph.UID, 0, n), after, n) // a new slice, because a runner may keep its frontier
		for i, u := range uids {
			values[i] = value.OfNode(u)
		}
		part := &batch{n: n, parent: b, from: firstRow}
		part.set(slot, values[:n])
		if n > 1 {
			part.columns[0].nodes = &nodeSet{uids: uids}
		}
		if err := out.send(part); err != nil {
			return err
		}
		after = uids[n-1]
	}
	return nil
}

// RangeSeek extends each row by the nodes that have a property within bounds, and perhaps by others. All expressions may be nil.
type RangeSeek struct {
	Slot                 int
	Key                  string
	Lower, Upper, Prefix *syntax.Expr
}

func (o *RangeSeek) open(f *frame, out *outlet) (stage, error) {
	return stage{push: func(b *batch) (err error) {
		bounds := store.Bounds{ArePrefixes: o.Prefix != nil}
		for _, bound := range []struct {
			expr   *syntax.Expr
			values *[]value.Value
		}{{o.Lower, &bounds.Lower}, {o.Upper, &bounds.Upper}, {o.Prefix, &bounds.Lower}} {
			if bound.expr == nil {
				continue
			}
			if *bound.values, err = f.eval(b, bound.expr); err != nil {
				return err
			}
		}
		nodes, err := f.Graph.SeekRange(o.Key, bounds)
		if err != nil {
			return err
		}
		return product(b, nodes, o.Slot, out)
	}}, nil
}
