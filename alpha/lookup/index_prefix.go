package lookup

import (
	"context"
	"fmt"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
	"dragg/schema/tok"
)

// indexPrefix executes a Match task with task.TopN.AsPrefix. ok is false if the task needs the usual result, or has an error that this
// reports. The prefixes of the parts of a split predicate would end at different values, so a part returns none.
func (r *runner) indexPrefix(ctx context.Context, t *task.Task, p Tablet) (set uidset.Set, ok bool, err error) {
	if !t.TopN.AsPrefix || t.TopN.N <= 0 || !t.Root || t.IsPart || t.Func.Count || !p.Exists || p.Lang {
		return uidset.Set{}, false, nil
	}
	if p.IsUID() || p.List {
		return r.largestCounts(ctx, t, p)
	}
	b := builder{r: r, p: p, fn: t.Func, topN: t.TopN}
	k := p.index(tok.Tokenizer.Sortable)
	if k == nil || p.Type == types.Any {
		return uidset.Set{}, false, nil
	}
	s, ok := b.spanOfFunc(k)
	if !ok {
		return uidset.Set{}, false, nil
	}
	s.testEnds = false
	f, err := b.topInSpan(ctx, k, s)
	return f.matches, true, err
}

// spanOfFunc returns the tokens of has, or of an inequality. ok is false for other functions, invalid arguments and empty ranges.
func (b *builder) spanOfFunc(k tok.Tokenizer) (s span, ok bool) {
	wantArgs := 1
	switch b.fn.Name {
	case task.Has:
		return span{unbounded: true}, true
	case task.Between:
		wantArgs = 2
	case task.Le, task.Lt, task.Ge, task.Gt:
	default:
		return span{}, false
	}
	bounds, err := b.parseValues()
	if err != nil || len(bounds) != wantArgs {
		return span{}, false
	}
	s, isEmpty, err := newSpan(k, b.fn.Name, bounds)
	return s, !isEmpty && err == nil
}

// largestCounts is indexPrefix for the graph nodes with the most edges or values. The count index lacks the pending changes of the reading
// transaction, so it is not used if there are any.
func (r *runner) largestCounts(ctx context.Context, t *task.Task, p Tablet) (set uidset.Set, ok bool, err error) {
	if t.Func.Name != task.Has || !t.TopN.Desc || !p.Count || !p.IndexReady(schema.BuildingCount) || r.countOwnChanges(t, p) > 0 {
		return uidset.Set{}, false, nil
	}
	var all uidset.Builder
	left, to := t.TopN.N, keys.PrefixEnd(keys.CountPrefix(p.Incarnation, t.Reverse))
	err = r.view.EachList(ctx, keys.Count(p.Incarnation, t.Reverse, 1), to, true, func(_ []byte, l posting.List) bool {
		var pg graph.Page
		if t.TopN.ByUID {
			pg.First = left
		}
		all.AddSet(page(neededFor(pg, l), pg))
		left -= l.Len()
		return left > 0
	})
	if err != nil {
		return uidset.Set{}, false, fmt.Errorf("scan counts of %s: %w", p.Name, err)
	}
	return all.Set(), true, nil
}
