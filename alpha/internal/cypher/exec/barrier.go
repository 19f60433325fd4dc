package exec

import (
	"slices"

	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
)

// A clause that writes sees the complete work of the clauses before it, and those after it see all of its own. So a Barrier precedes each
// sequence of writing operators. Each of them receives all rows in one batch, and passes them on in one batch when it has finished.

// Barrier collects all rows, and sends them in one batch.
type Barrier struct {
	// Slots are the variables that may be needed afterwards.
	Slots []int
	// Advances makes the statement read a new snapshot, which has the commits of IN TRANSACTIONS.
	Advances bool
}

func (o *Barrier) open(f *frame, out *outlet) (stage, error) {
	f.satisfied = nil
	rows := &rowBuffer{frame: f, slots: o.Slots}
	return stage{push: func(b *batch) error { return rows.add(b, 0, b.n) }, finish: func() error {
		all := rows.take()
		if o.Advances {
			found, err := f.Graph.Describe(entitiesIn(all, o.Slots))
			if err != nil {
				return err
			}
			if err := f.Advance(); err != nil {
				return err
			}
			if err := f.Graph.Adopt(found); err != nil {
				return err
			}
		}
		return out.send(all)
	}}, nil
}

// rowBuffer keeps the rows of several batches.
type rowBuffer struct {
	frame   *frame
	slots   []int
	origins []int32
	columns []column // nil for a slot that the rows lack, or that the outer batch has
	bytes   int      // held
}

// add adds the rows [start, end) of a batch.
func (r *rowBuffer) add(b *batch, start, end int) error {
	f, bytes := r.frame, 4*(end-start)
	if r.columns == nil {
		r.columns = make([]column, len(r.slots))
	}
	for i, slot := range r.slots {
		name := columnName{slot: slot}
		if !b.has(name) || f.outer.has(name) {
			continue
		}
		c, err := f.column(b, name)
		if err != nil {
			return err
		}
		before := len(r.columns[i])
		r.columns[i] = slices.Grow(r.columns[i], end-start)
		for row := start; row < end; row++ {
			r.columns[i] = append(r.columns[i], c.at(row))
		}
		bytes += value.Size*(end-start) + heapBytes(r.columns[i][before:])
	}
	origins := f.origins(b)
	for row := start; row < end; row++ {
		r.origins = append(r.origins, int32(origins.at(row)))
	}
	if err := f.hold(bytes); err != nil {
		return err
	}
	r.bytes += bytes
	return nil
}

// take returns the rows as a batch, and empties the buffer. Their memory stays held.
func (r *rowBuffer) take() *batch {
	b := &batch{n: len(r.origins), parent: r.frame.outer, from: r.origins}
	for i, c := range r.columns {
		if c != nil {
			b.set(r.slots[i], c)
		}
	}
	r.origins, r.columns, r.bytes = nil, nil, 0
	return b
}

// forgetFields removes the properties and labels that b and its ancestors have read, because a write may have changed them.
func (b *batch) forgetFields() {
	for ; b != nil; b = b.parent {
		if slices.ContainsFunc(b.columns, func(c namedColumn) bool { return c.isField }) {
			b.columns = slices.DeleteFunc(slices.Clone(b.columns), func(c namedColumn) bool { return c.isField })
		}
	}
}

// span returns a new batch with the rows [start, end).
func (b *batch) span(start, end int) *batch {
	if end-start == b.n {
		return b.view()
	}
	rows := make(rowMap, end-start)
	for i := range rows {
		rows[i] = int32(start + i)
	}
	return &batch{n: len(rows), parent: b, from: rows}
}

// entitiesIn returns the nodes and relationships in some variables of a batch, which may lack them.
func entitiesIn(b *batch, slots []int) (list []value.Value) {
	for _, slot := range slots {
		if b.n == 0 || !b.has(columnName{slot: slot}) {
			continue
		}
		c := b.column(slot)
		for i, v := range c {
			if i == 0 || v != c[i-1] {
				store.EachEntity(v, func(e value.Value) { list = append(list, e) })
			}
		}
	}
	return list
}

// entityID identifies a node, or is a hash of a relationship.
type entityID struct {
	id             graph.UID
	isRelationship bool
}

func idOf(v value.Value) entityID { return entityID{graph.UID(v.ID()), v.Kind() == value.Relationship} }
