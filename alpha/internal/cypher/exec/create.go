package exec

import (
	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/syntax"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
)

// Pattern describes what CREATE or MERGE creates for each row.
type Pattern struct {
	// Elements are created in this order. The nodes of a relationship come before it.
	Elements []Element
	Paths    []NewPath
}

// Element is a new node or relationship.
type Element struct {
	*syntax.Element
	// Start and End are the slots of the nodes of a relationship, and 0 for a node.
	Start, End int
	// StartLabels contains the labels that the statement gives the start.
	StartLabels []string
}

// NewPath is a path whose nodes and relationships alternate in some slots.
type NewPath struct {
	Slot     int
	Elements []int
}

// slots returns the slots that create sets.
func (p *Pattern) slots() (list []int) {
	for _, e := range p.Elements {
		list = append(list, e.Variable.Slot)
	}
	for _, path := range p.Paths {
		list = append(list, path.Slot)
	}
	return list
}

// Create creates a pattern for each row.
type Create struct {
	Pattern
	// IsRowByRow reports that the values of a row may depend on what earlier rows create.
	IsRowByRow bool
}

func (o *Create) open(f *frame, out *outlet) (stage, error) {
	return stage{push: func(b *batch) error {
		slots, step := o.slots(), f.BatchRows
		if o.IsRowByRow {
			step = 1
		}
		results := make([]column, len(slots))
		if err := f.meter.Borrow(value.Size * b.n * len(slots)); err != nil {
			return err
		}
		for start := 0; start < b.n; start += step {
			rows := b.span(start, min(start+step, b.n))
			if err := f.create(rows, &o.Pattern); err != nil {
				return err
			}
			for i, slot := range slots {
				results[i] = append(results[i], rows.column(slot)...)
			}
		}
		for i, slot := range slots {
			b.set(slot, results[i])
		}
		return out.send(b)
	}}, nil
}

// create creates a pattern for each row, and adds a complete column for each of its slots.
func (x *Execution) create(b *batch, p *Pattern) error {
	nodes := 0
	for _, e := range p.Elements {
		if e.Start == 0 {
			nodes++
		}
	}
	var first graph.UID
	var err error
	if nodes > 0 { // the uids of a row are consecutive, so that scans return the nodes in the order of their creation
		first, err = x.Graph.NewUIDs(nodes * b.n)
	}
	for i := 0; i < len(p.Elements) && err == nil; i++ {
		var created column
		e := &p.Elements[i]
		if e.Start == 0 {
			created, err = x.createNodes(b, e, first, nodes)
			first++
		} else {
			created, err = x.createRelationships(b, e)
		}
		b.set(e.Variable.Slot, created)
		err = status.Near(e.Variable.Pos, err)
	}
	for i := 0; i < len(p.Paths) && err == nil; i++ {
		var columns []column
		var paths column
		if columns, err = x.columns(b, p.Paths[i].Elements); err == nil {
			paths, err = x.eachOf(b.n, columns, func(v []value.Value) (value.Value, error) {
				return value.OfPath(append([]value.Value(nil), v...)), x.meter.Borrow(value.Size * len(v))
			})
		}
		b.set(p.Paths[i].Slot, paths)
	}
	return err
}

// describe returns the labels and the properties of an element.
func (x *Execution) describe(b *batch, e *Element) (labels labelLists, properties column, err error) {
	if labels, err = x.labelLists(b, e.Labels); err != nil || e.Properties == nil {
		return labels, column{{}}, err
	}
	properties, err = x.eval(b, e.Properties)
	for _, m := range properties {
		if m.Kind() != value.Map {
			return nil, nil, function.Mismatch("the properties of a pattern", value.Maps, m)
		}
	}
	return labels, properties, err
}

// createNodes creates a node for each row. Their uids begin with first, and are step apart.
func (x *Execution) createNodes(b *batch, e *Element, first graph.UID, step int) (column, error) {
	labels, properties, err := x.describe(b, e)
	nodes := make(column, b.n)
	for row := 0; row < b.n && err == nil; row++ {
		u := first + graph.UID(row*step)
		nodes[row], err = value.OfNode(u), x.Graph.CreateNode(u, labels.at(row), properties.at(row))
	}
	return nodes, err
}

func (x *Execution) createRelationships(b *batch, e *Element) (column, error) {
	types, properties, err := x.describe(b, e)
	if err != nil {
		return nil, err
	}
	starts, ends := b.column(e.Start), b.column(e.End)
	var order []string
	lists, rows := map[string][]store.NewRelationship{}, map[string][]int{}
	for row := range b.n {
		start, end := starts.at(row), ends.at(row)
		for _, v := range []value.Value{start, end} {
			if v.IsNull() {
				return nil, status.New(status.ExecutionFailed, "a node of the new relationship is null: filter such rows with WHERE … IS NOT NULL")
			} else if v.Kind() != value.Node {
				return nil, function.Mismatch("a pattern", value.Nodes, v)
			}
		}
		if len(types.at(row)) != 1 {
			return nil, status.New(status.Type, "a relationship needs exactly one type, but has %d", len(types.at(row)))
		}
		typ := types.at(row)[0]
		if lists[typ] == nil {
			order = append(order, typ)
		}
		lists[typ] = append(lists[typ], store.NewRelationship{
			Start: start.UID(), End: end.UID(), Properties: properties.at(row), StartLabels: e.StartLabels,
		})
		rows[typ] = append(rows[typ], row)
	}
	result := make(column, b.n)
	for _, typ := range order {
		created, err := x.Graph.CreateRelationships(typ, lists[typ])
		if err != nil {
			return nil, err
		}
		for i, row := range rows[typ] {
			result[row] = created[i]
		}
	}
	return result, x.meter.Borrow(heapBytes(result))
}
