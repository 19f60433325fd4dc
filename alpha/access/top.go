package access

import (
	"context"
	"slices"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/uidset"
	"dragg/query/arith"
	"dragg/query/task"
)

// canSearchTop reports whether searchTop can execute a Match task with Root.
func (n *Nodes) canSearchTop(t *task.Task) bool {
	def, ok := n.cfg.Schema.Predicate(t.Predicate)
	return ok && t.Page == (graph.Page{}) && t.TopN.N > 0 && t.TopN.N < maxPage && !t.Func.Count &&
		!def.List && !def.Lang && types.Comparable(def.Type)
}

// searchTop executes a Match task with Root and TopN. It requests more graph nodes until enough of them are visible.
func (n *Nodes) searchTop(ctx context.Context, readTs graph.Timestamp, t *task.Task) (uidset.Set, error) {
	wider := *t
	wider.Limits, wider.Summary, wider.TopN.AsPrefix = n.replaceLimits(), 0, false
	for {
		res, err := n.cfg.Runner.Run(ctx, readTs, []task.Task{wider})
		if err != nil {
			return uidset.Set{}, err
		}
		found := res[0].Set.Slice()
		if err := n.evaluateRules(ctx, readTs, found); err != nil {
			return uidset.Set{}, err
		}
		visible := n.visible(found)
		hidden := len(found) - len(visible)
		if len(found) < wider.TopN.N || wider.TopN.N-hidden >= t.TopN.N {
			return n.keepTop(ctx, readTs, t, visible)
		}
		wider.TopN.N = max(wider.TopN.N*searchGrowth, t.TopN.N+hidden)
	}
}

// keepTop returns exactly the graph nodes that t.TopN selects. The number of further ones would depend on hidden graph nodes, and the
// metrics of the query would show it.
func (n *Nodes) keepTop(ctx context.Context, readTs graph.Timestamp, t *task.Task, uids []graph.UID) (uidset.Set, error) {
	end := t.TopN.N
	if len(uids) <= end {
		return uidset.FromSorted(uids), nil
	}
	read := task.Task{Kind: task.Values, Predicate: t.Predicate, Frontier: uids, Limits: n.replaceLimits()}
	res, err := n.cfg.Runner.Run(ctx, readTs, []task.Task{read})
	if err != nil {
		return uidset.Set{}, err
	}
	values := res[0].Values
	if len(values) != len(uids) { // cannot happen, because each match has one value
		return uidset.FromSorted(uids), nil
	}
	compare := func(i, j int) int {
		if t.TopN.Desc {
			i, j = j, i
		}
		return arith.TotalOrder(values[i], values[j])
	}
	order := make([]int, len(uids))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, compare)
	for !t.TopN.ByUID && end < len(order) && compare(order[end-1], order[end]) == 0 {
		end++
	}
	top := make([]graph.UID, end)
	for i := range top {
		top[i] = uids[order[i]]
	}
	return uidset.FromUnsorted(top), nil
}
