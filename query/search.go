package query

import (
	"cmp"
	"slices"

	"dragg/dql"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/query/plan"
	"dragg/query/task"
	"dragg/schema/tok"
)

// textTask returns the task for the root function search(...). ok is false if the predicate does not exist.
func textTask(fn *plan.Function) (t task.Task, ok bool) {
	return task.Task{
		Kind: task.Search, Predicate: fn.Pred, Langs: fn.Langs, Page: dql.Page{First: fn.Src.MaxResults()},
		Func: task.Func{Name: task.SearchText, Args: []string{fn.Args[1].Text}},
	}, fn.Kind != plan.MatchesNone
}

// textCandidates calls continuation with a superset of the graph nodes that satisfy the filter and that search can find.
func (r *execution) textCandidates(l *level, continuation func([]graph.UID) error) error {
	if uids, ok := r.superset(l.Filter); ok {
		return continuation(uids)
	}
	t, _ := textTask(l.block.Fn)
	t.Kind, t.Root, t.Page = task.Match, true, dql.Page{}
	return r.rounds.enqueue(l, []task.Task{t}, func(_ *level, res []task.Result) error { return continuation(res[0].Set.Slice()) })
}

// fuseDamping is the constant k of reciprocal rank fusion (Cormack, Clarke and Büttcher 2009): the graph node at rank r of a list
// scores 1/(k+r). It keeps the first ranks from outweighing all others.
const fuseDamping = 60

// startFuse ranks the graph nodes of several variables by the sum of their scores (see fuseDamping).
func (r *execution) startFuse(l *level) error {
	scores := map[graph.UID]float64{}
	for _, name := range l.block.Fn.Vars {
		for i, u := range r.variable(name).ranking {
			scores[u] += 1 / float64(fuseDamping+i+1)
		}
	}
	nodes := make([]graph.UID, 0, len(scores))
	for u := range scores {
		nodes = append(nodes, u)
	}
	slices.Sort(nodes)
	if err := r.reserveMemory((task.TargetBytes + task.ValueBytes) * len(nodes)); err != nil {
		return err
	}
	rank := func(nodes []graph.UID) error {
		nodes = slices.Clone(nodes)
		slices.SortFunc(nodes, func(a, b graph.UID) int { return cmp.Or(cmp.Compare(scores[b], scores[a]), cmp.Compare(a, b)) })
		res := task.Result{Targets: nodes[:min(len(nodes), l.block.Fn.Src.MaxResults())]}
		for _, u := range res.Targets {
			res.Values = append(res.Values, types.OfFloat(scores[u]))
		}
		return r.rankingFound(l, &res)
	}
	if l.Filter == nil {
		return rank(nodes)
	}
	return l.filterStages(r, l.Filter, nodes, rank)
}

// setRanking sets the order in which fuse and uid(...) read the variable of a block.
func (b *blockExecution) setRanking(v *Var) {
	nodes := b.root.rows.targets
	switch isOrdered := len(b.root.Order) > 0; {
	case !isOrdered && b.Fn.Src.IsRanking():
		v.path = slices.Clone(nodes)
		v.ranking = v.path
	case !b.IsFused:
	case isOrdered:
		v.ranking = slices.Clone(nodes)
	case b.rankValues != nil: // similar_to: by distance
		v.ranking = slices.Clone(nodes)
		slices.SortFunc(v.ranking, func(x, y graph.UID) int {
			dx, _ := b.rankValues.Value(x)
			dy, _ := b.rankValues.Value(y)
			return cmp.Or(cmp.Compare(dx.Float(), dy.Float()), cmp.Compare(x, y))
		})
	}
}

// highlight replaces each text of a highlight field by a list of strings, in which every second string is a word that the search
// found.
func (r *execution) highlight(l *level) error {
	lang := ""
	if len(l.Attr.Langs) > 0 && l.Attr.Langs[0] != "." {
		lang = l.Attr.Langs[0]
	}
	h := tok.NewHighlighter(l.Searches, lang)
	texts := l.values
	l.values = values{offsets: make([]uint32, 1, len(texts.offsets))}
	for i := range len(texts.offsets) - 1 {
		for _, v := range texts.values[texts.offsets[i]:texts.offsets[i+1]] {
			if err := r.canceledError(); err != nil {
				return err
			}
			parts := h.Highlight(v.Text())
			if err := r.reserveMemory(task.ValueBytes * len(parts)); err != nil {
				return err
			}
			for _, part := range parts {
				l.values.values = append(l.values.values, types.OfString(part))
			}
		}
		l.values.offsets = append(l.values.offsets, uint32(len(l.values.values)))
	}
	return nil
}
