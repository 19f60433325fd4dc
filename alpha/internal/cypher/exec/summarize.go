package exec

import (
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/value"
	"dragg/internal/fault"
	"dragg/posting/uidset"
	"dragg/query/task"
)

// Summarize aggregates properties of all nodes with some labels where their tablets are. It is the first step of its plan.
type Summarize struct {
	Labels []string
	Totals []Total
	// GroupKey is the property whose values are the groups, or "". With groups, all totals count nodes.
	GroupKey  string
	GroupSlot int
	// Otherwise computes the same rows if the tablets cannot.
	Otherwise *Plan
}

// Total is count, sum, avg, min or max of a property. Without a key, it counts the nodes.
type Total struct {
	Function, Key string
	Slot          int
}

func (o *Summarize) open(f *frame, out *outlet) (stage, error) {
	return stage{push: func(b *batch) error {
		if b.n > 1 {
			return f.run(o.Otherwise, b, out.send)
		}
		mark := f.meter.Mark()
		nodes, err := f.Graph.WithLabel(o.Labels, 0)
		if err != nil {
			return err
		}
		compute := o.totals
		if o.GroupKey != "" {
			compute = o.groups
		}
		rows := &batch{n: 1, parent: b, from: firstRow}
		switch ok, err := compute(f.Graph, nodes, rows); {
		case err != nil && fault.ClassOf(err) != fault.Exhausted:
			return err
		case err != nil || !ok: // the other plan needs less memory for each round
			f.meter.ReturnTo(mark)
			return f.run(o.Otherwise, b, out.send)
		}
		return out.send(rows)
	}}, nil
}

// totals sets the columns of the only row.
func (o *Summarize) totals(g *store.Graph, nodes uidset.Set, row *batch) (ok bool, err error) {
	wanted, known := map[string]task.Summary{}, map[string]store.Totals{"": {Count: int64(nodes.Len())}}
	for _, t := range o.Totals {
		wanted[t.Key] |= task.SummaryFor(t.Function)
	}
	for _, t := range o.Totals {
		all, isKnown := known[t.Key]
		if !isKnown {
			if all, ok, err = g.Totals(nodes, t.Key, wanted[t.Key]); err != nil || !ok {
				return false, err
			}
			known[t.Key] = all
		}
		result := map[string]value.Value{"count": value.OfInt(all.Count), "sum": all.Sum, "min": all.Min, "max": all.Max}[t.Function]
		if t.Function == "sum" && all.Count == 0 {
			result = value.OfInt(0)
		} else if t.Function == "avg" && all.Count > 0 {
			result = value.OfFloat(all.Sum.Float() / float64(all.Count))
		}
		row.set(t.Slot, column{result})
	}
	return true, nil
}

// groups sets a row for each group.
func (o *Summarize) groups(g *store.Graph, nodes uidset.Set, rows *batch) (ok bool, err error) {
	keys, counts, ok, err := g.Groups(nodes, o.GroupKey)
	if err != nil || !ok {
		return false, err
	}
	sizes, withoutValue := make(column, len(counts), len(counts)+1), int64(nodes.Len())
	for i, n := range counts {
		sizes[i], withoutValue = value.OfInt(n), withoutValue-n
	}
	if withoutValue > 0 {
		keys, sizes = append(keys, value.Value{}), append(sizes, value.OfInt(withoutValue))
	}
	rows.n = len(keys)
	rows.set(o.GroupSlot, keys)
	for _, t := range o.Totals {
		rows.set(t.Slot, sizes)
	}
	return true, nil
}
