package store

import (
	"math"
	"slices"

	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/uidset"
	"dragg/query/task"
)

// Totals describe the values that some nodes have for a property. Sum, Min and Max are null unless they were requested.
type Totals struct {
	Count         int64
	Sum, Min, Max value.Value
}

// Totals lets the tablet aggregate a property. It returns false unless the property has single numbers whose sum keeps their type.
func (g *Graph) Totals(nodes uidset.Set, key string, wanted task.Summary) (totals Totals, ok bool, err error) {
	p, ok := g.Property(key)
	if !ok || p.List || p.Type != types.Int && p.Type != types.Float && p.Type != types.Any {
		return totals, false, nil
	}
	if p.Type != types.Int { // only the sum shows whether all values are numbers
		wanted |= task.Sum
	}
	if p.Type == types.Any { // and only the extremes whether a sum of integers has overflowed
		wanted |= task.Min | task.Max
	}
	res, err := g.summarize(nodes, p, wanted)
	if err != nil {
		return totals, false, err
	}
	typ, sum := p.Type, res.Values[0]
	if typ == types.Any {
		typ = sum.Type()
		ok = (typ == types.Int || typ == types.Float) && res.Counts[0] == int64(nodes.Len())
	}
	ok = ok && (sum.Type() != types.Float || !math.IsNaN(sum.Float()))
	for i, total := range []*value.Value{&totals.Sum, &totals.Min, &totals.Max} {
		if res.Counts[i] > 0 {
			totals.Count, *total, ok = res.Counts[i], valueOf(res.Values[i]), ok && res.Values[i].Type() == typ
		}
	}
	return totals, ok, nil
}

// Groups lets the tablet count the nodes with each value of a property. It returns false unless the tablet's groups are those of Cypher.
func (g *Graph) Groups(nodes uidset.Set, key string) (values []value.Value, counts []int64, ok bool, err error) {
	p, ok := g.Property(key)
	isPlain := func(id types.ID) bool { return slices.Contains([]types.ID{types.String, types.Int, types.Bool}, id) }
	if !ok || p.List || p.Lang || !isPlain(p.Type) && p.Type != types.Any {
		return nil, nil, false, nil
	}
	res, err := g.summarize(nodes, p, task.Groups)
	for _, v := range res.Values {
		if !isPlain(v.Type()) {
			return nil, nil, false, err
		}
		values = append(values, valueOf(v))
	}
	return values, res.Counts, true, err
}

// summaryNodes is the number of nodes that one round summarizes.
const summaryNodes = 1 << 19

func (g *Graph) summarize(nodes uidset.Set, p Property, wanted task.Summary) (task.Result, error) {
	t := task.Task{Kind: task.Values, Predicate: p.Name, Summary: wanted}
	all := task.NewSummarizer(&t)
	for left, after := nodes.Len(), graph.UID(0); left > 0; left -= len(t.Frontier) {
		mark, n := g.Meter.Mark(), min(left, summaryNodes)
		if err := g.Meter.Borrow(8 * n); err != nil {
			return task.Result{}, err
		}
		t.Frontier = nodes.AppendAfter(make([]graph.UID, 0, n), after, n)
		results, err := g.Run(t)
		if err != nil {
			return task.Result{}, err
		}
		known := len(all.Result().Values)
		all.Add(&results[0])
		g.Meter.ReturnTo(mark)
		if err := g.Meter.Borrow(4 * (&task.Result{Values: all.Result().Values[known:]}).Bytes()); err != nil {
			return task.Result{}, err
		}
		after = t.Frontier[n-1]
	}
	return all.Result(), nil
}
