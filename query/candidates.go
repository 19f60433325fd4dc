package query

import (
	"slices"

	"dragg/dql"
	"dragg/graph"
	"dragg/query/plan"
	"dragg/query/task"
	"dragg/schema/tok"
)

// maxIndexCandidates is the maximum number of graph nodes that indexCandidates takes from an index. If there are more, reading all
// graph nodes of the searched predicate may be cheaper.
const maxIndexCandidates = 1 << 17

// indexCandidates uses an index to find a superset of the graph nodes that satisfy the filter of a level, and passes it to found.
// If this is not possible, it calls notFound.
func (r *execution) indexCandidates(l *level, found func([]graph.UID) error, notFound func() error) error {
	fn := r.indexedCondition(l.Filter)
	if fn == nil {
		return notFound()
	}
	texts, ok, err := r.functionTexts(fn)
	if err != nil {
		return err
	}
	if !ok {
		return found(nil)
	}
	t := task.Task{Kind: task.Match, Root: true, Predicate: fn.Pred, Langs: fn.Langs, Func: fn.TaskFunc(texts, nil)}
	t.Page.First = maxIndexCandidates
	return r.rounds.enqueue(l, []task.Task{t}, func(_ *level, res []task.Result) error {
		if res[0].Set.Len() == maxIndexCandidates {
			return notFound()
		}
		return found(res[0].Set.Slice())
	})
}

// indexedCondition returns a function that is true for all graph nodes that satisfy the filter, and that an index evaluates exactly. It
// returns nil if there is none.
func (r *execution) indexedCondition(f *plan.Filter) *plan.Function {
	switch f.Op {
	case dql.FilterFunc:
		if fn := f.Fn; fn.Kind == plan.EvaluatedByTablet && fn.Name == "eq" && !fn.Count {
			def, _ := r.plan.Schema.Predicate(fn.Pred)
			if def != nil && slices.ContainsFunc(def.Index, func(k tok.Tokenizer) bool { return !k.Lossy() && def.IsBuilt(k) }) {
				return fn
			}
		}
	case dql.FilterAnd:
		for _, c := range f.Children {
			if fn := r.indexedCondition(c); fn != nil {
				return fn
			}
		}
	}
	return nil
}
