package lookup

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"math"
	"slices"
	"strconv"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
	"dragg/schema/tok"
)

// maxScannedPage is the end of the longest page for which has(pred) reads only keys. Stripes are faster for longer ones.
const maxScannedPage = 512

// matchHas executes has(pred): graph nodes with an edge or a value. For an @lang predicate without a tag, only the untagged
// value counts (docs/dql-facts.md, correction of fact 84).
func (r *runner) matchHas(ctx context.Context, t *task.Task, p Tablet) (uidset.Set, error) {
	tags, err := functionTags(t.Langs)
	if err != nil || !p.Exists {
		return uidset.Set{}, err
	}
	has := func(l posting.List) bool {
		if !p.Lang || t.Reverse {
			return !l.IsEmpty()
		}
		return tags.count(l) > 0
	}
	if t.Root && t.TopN.N > 0 && !p.Lang && !p.List && !t.Reverse && !p.IsUID() {
		if k := p.index(tok.Tokenizer.Sortable); k != nil {
			b := builder{r: r, p: p, topN: t.TopN}
			f, err := b.topInSpan(ctx, k, span{unbounded: true})
			return f.matches, err
		}
	}
	if t.Root && p.Vector != nil && p.Type == types.Vector && t.Page == (graph.Page{}) {
		if set, ok, err := r.nodesWithVector(ctx, p); ok || err != nil {
			return set, err
		}
	}
	readsLists := p.Lang && !t.Reverse && !tags.anyTag
	if t.Root && pageEnd(t.Page) > maxScannedPage && !readsLists && p.Type != types.Vector {
		all, err := r.allNodes(ctx, t, p)
		return page(all, t.Page), err
	}
	if t.Root {
		return r.scanHas(ctx, t, p, readsLists, has)
	}
	return r.pick(ctx, t, p, func(l posting.List) bool { return has(l) })
}

// pick returns the graph nodes of the frontier for which match returns true. Its argument is the graph node's posting list for
// the predicate.
func (r *runner) pick(
	ctx context.Context, t *task.Task, p Tablet, match func(posting.List) bool,
) (uidset.Set, error) {
	var matches []graph.UID
	rows := r.rowsOf(t, p)
	for i, uid := range t.Frontier {
		if err := r.tick.check(ctx); err != nil {
			return uidset.Set{}, err
		}
		l, err := rows.list(i)
		if err != nil {
			return uidset.Set{}, err
		}
		if match(l) {
			matches = append(matches, uid)
		}
	}
	return uidset.FromSorted(matches), nil
}

// scanHas returns the graph nodes that have the predicate. It scans the keys of the predicate and stops at the end of the page.
// Every key of the scan has data, so scanHas reads the posting lists only if readLists is set, and then selects the nodes for which
// match returns true.
func (r *runner) scanHas(
	ctx context.Context, t *task.Task, p Tablet, readLists bool, match func(posting.List) bool,
) (set uidset.Set, err error) {
	var matches []graph.UID
	prefix, from := keys.DataPrefix(p.Incarnation), keys.Data(p.Incarnation, t.Page.After)
	if t.Reverse {
		prefix, from = keys.ReversePrefix(p.Incarnation), keys.Reverse(p.Incarnation, t.Page.After)
	}
	limit := pageEnd(t.Page)
	it := r.view.ScanPresent(from, keys.PrefixEnd(prefix))
	defer func() {
		if e := it.Close(); err == nil && e != nil {
			err = fmt.Errorf("scan %s: %w", p.Name, e)
		}
	}()
	for len(matches) < limit && it.Next() {
		if err := r.tick.check(ctx); err != nil {
			return uidset.Set{}, err
		}
		uid := keys.UID(it.Key())
		if uid <= t.Page.After {
			continue
		}
		if readLists {
			l, err := it.List()
			if err != nil {
				return uidset.Set{}, fmt.Errorf("scan %s: %w", p.Name, err)
			}
			if !match(l) {
				continue
			}
		}
		matches = append(matches, uid)
	}
	return page(uidset.FromSorted(matches), t.Page), nil
}

// matchUIDIn executes uid_in(pred, targets) as a filter. If there are fewer targets than nodes in the frontier, it follows the
// edges backwards from the targets. This is possible only if the predicate has reverse edges.
func (r *runner) matchUIDIn(ctx context.Context, t *task.Task, p Tablet) (uidset.Set, error) {
	if t.Root {
		return uidset.Set{}, errors.New("uid_in function not allowed at root")
	}
	if !p.IsUID() || !p.Exists || len(t.Func.UIDs) == 0 {
		return uidset.Set{}, nil
	}
	back := t.Reverse || p.Reverse && p.IndexReady(schema.BuildingReverse)
	if back && len(t.Frontier) > frontierOfValues && len(t.Func.UIDs) < len(t.Frontier)/2 {
		sets := make([]uidset.Set, 0, len(t.Func.UIDs)+1)
		frontier := uidset.FromSorted(t.Frontier)
		for _, target := range t.Func.UIDs {
			if err := r.tick.check(ctx); err != nil {
				return uidset.Set{}, err
			}
			l, err := r.row(p, !t.Reverse, target)
			if err != nil {
				return uidset.Set{}, err
			}
			if !l.IsEmpty() {
				sets = append(sets, uidset.And(frontier, l.UIDs()))
			}
		}
		return merge(sets), nil
	}
	const few = 8
	targets, set := t.Func.UIDs, uidset.Set{}
	if len(targets) > few {
		set = uidset.FromSorted(targets)
	}
	return r.pick(ctx, t, p, func(l posting.List) bool {
		if len(targets) > few {
			return !uidset.And(l.UIDs(), set).IsEmpty()
		}
		for _, target := range targets {
			if l.Contains(target) {
				return true
			}
		}
		return false
	})
}

// countRange is a range of counts, both ends inclusive.
type countRange struct{ lo, hi int64 }

func (c countRange) has(n int64) bool { return c.lo <= n && n <= c.hi }

// CountRanges are the counts that satisfy a comparison with count(pred).
type CountRanges []countRange

// NewCountRanges parses the arguments of a comparison with count(pred).
func NewCountRanges(fn task.Func) (CountRanges, error) {
	wanted := len(fn.Args)
	switch {
	case fn.Name == task.Between:
		wanted = 2
	case fn.Name != task.Eq:
		wanted = 1
	}
	if len(fn.Args) != wanted || wanted == 0 {
		return nil, fmt.Errorf("%s expects only %d argument, but got %d", fn.Name, max(wanted, 1), len(fn.Args))
	}
	nums := make([]int64, len(fn.Args))
	for i, arg := range fn.Args {
		n, err := strconv.ParseInt(arg, 10, 64)
		if err != nil {
			return nil, fmt.Errorf("%s(count): %w", fn.Name, err)
		}
		if n < 0 || n > math.MaxUint32 {
			return nil, fmt.Errorf("count threshold value %d must be between 0 and %d", n, uint32(math.MaxUint32))
		}
		nums[i] = n
	}
	const most = math.MaxUint32
	switch fn.Name {
	case task.Eq:
		ranges := make(CountRanges, len(nums))
		for i, n := range nums {
			ranges[i] = countRange{n, n}
		}
		return ranges, nil
	case task.Le:
		return CountRanges{{0, nums[0]}}, nil
	case task.Lt:
		return CountRanges{{0, nums[0] - 1}}, nil
	case task.Ge:
		return CountRanges{{nums[0], most}}, nil
	case task.Gt:
		return CountRanges{{nums[0] + 1, most}}, nil
	case task.Between:
		return CountRanges{{nums[0], nums[1]}}, nil
	default:
		return nil, fmt.Errorf("function %q does not compare counts", fn.Name)
	}
}

// CheckRoot returns an error if a function at the root would have to find graph nodes without edges, which the count index does not
// contain.
func (all CountRanges) CheckRoot(fn task.Func) error {
	upTo := fn.Name == task.Le || fn.Name == task.Lt
	for _, c := range all {
		if !upTo && c.lo == 0 || upTo && c.hi < 1 {
			return errors.New("count(predicate) cannot be used to search for negative counts (nonsensical) or zero counts (not tracked)")
		}
	}
	return nil
}

// Min returns the lowest count in the ranges.
func (all CountRanges) Min() int64 {
	least := all[0].lo
	for _, c := range all {
		least = min(least, c.lo)
	}
	return least
}

// matchCount executes a comparison with count(pred).
func (r *runner) matchCount(ctx context.Context, t *task.Task, p Tablet) (uidset.Set, error) {
	ranges, err := NewCountRanges(t.Func)
	if err != nil {
		return uidset.Set{}, err
	}
	if t.Root {
		return r.rootCount(ctx, t, p, ranges)
	}
	tags, err := functionTags(t.Langs)
	if err != nil {
		return uidset.Set{}, err
	}
	pass := ranges.Has
	if !p.Exists {
		if pass(0) {
			return uidset.FromSorted(slices.Clone(t.Frontier)), nil
		}
		return uidset.Set{}, nil
	}
	return r.pick(ctx, t, p, func(l posting.List) bool {
		if len(t.Langs) > 0 {
			return pass(int64(tags.count(l)))
		}
		return pass(int64(l.Len()))
	})
}

// ErrNoCount returns the error for a comparison with count(pred) at the root if the predicate lacks @count.
func ErrNoCount(p graph.Predicate, fn task.Func) error {
	return fmt.Errorf("Need @count directive in schema for attr: %s for fn: %s at root", p, fn.Name)
}

// rootCount searches the count index. The index has no entries for a count of 0, so a search for 0 is an error
// (docs/dql-facts.md, fact 82). le and lt match only graph nodes with at least one edge or value. After a split or a join, a predicate with
// @reverse builds its index again. Until this is complete, rootCount counts the edges or values of every graph node.
func (r *runner) rootCount(
	ctx context.Context, t *task.Task, p Tablet, ranges CountRanges,
) (uidset.Set, error) {
	isReady := p.IndexReady(schema.BuildingCount)
	canScan := t.IsPart || p.Reverse && p.IndexReady(schema.BuildingReverse)
	if !p.Count || !isReady && !canScan {
		return uidset.Set{}, ErrNoCount(p.Name, t.Func)
	}
	if err := ranges.CheckRoot(t.Func); err != nil {
		return uidset.Set{}, err
	}
	if !isReady && p.Exists {
		var in []graph.UID
		err := r.view.EachRow(posting.Column{Incarnation: p.Incarnation, Reverse: t.Reverse}, 0, func(uid graph.UID, l posting.List) error {
			if ranges.Has(int64(l.Len())) {
				in = append(in, uid)
			}
			return r.tick.check(ctx)
		})
		return page(uidset.FromSorted(in), t.Page), err
	}
	sets, pg := make([]uidset.Set, 0, len(ranges)), t.Page
	if need := pageEnd(pg); need != math.MaxInt { // correctCounts may remove each changed graph node
		pg = graph.Page{After: pg.After, First: need + r.countOwnChanges(t, p)}
	}
	for _, c := range ranges {
		if t.Func.Name == task.Le || t.Func.Name == task.Lt {
			c.lo = 1
		}
		if !p.Exists || c.hi < c.lo {
			continue
		}
		set, err := r.countKeys(ctx, t, p, c, pg)
		if err != nil {
			return uidset.Set{}, err
		}
		sets = append(sets, set)
	}
	set, err := r.correctCounts(ctx, t, p, ranges, merge(sets))
	return page(set, t.Page), err
}

// correctCounts corrects set, a result of the count index, for the pending changes of the reading transaction. The count index does not
// contain them before the commit, so correctCounts counts the edges or values of the changed graph nodes (docs/dql-facts.md, fact 131).
func (r *runner) correctCounts(
	ctx context.Context, t *task.Task, p Tablet, ranges CountRanges, set uidset.Set,
) (uidset.Set, error) {
	if !p.Exists {
		return set, nil
	}
	var changed, in []graph.UID
	for key := range r.ownKeys(t, p) {
		if err := r.tick.check(ctx); err != nil {
			return uidset.Set{}, err
		}
		l, err := r.view.List(key)
		if err != nil {
			return uidset.Set{}, fmt.Errorf("count %s: %w", p.Name, err)
		}
		uid := keys.UID(key)
		changed = append(changed, uid)
		if n := int64(l.Len()); n > 0 && ranges.Has(n) {
			in = append(in, uid)
		}
	}
	if len(changed) == 0 {
		return set, nil
	}
	return uidset.Or(uidset.AndNot(set, uidset.FromSorted(changed)), uidset.FromSorted(in)), nil
}

// ownKeys returns the keys of the lists that t counts and that the reading transaction has changed.
func (r *runner) ownKeys(t *task.Task, p Tablet) iter.Seq[[]byte] {
	prefix := keys.DataPrefix(p.Incarnation)
	if t.Reverse {
		prefix = keys.ReversePrefix(p.Incarnation)
	}
	return r.view.OwnKeys(prefix, keys.PrefixEnd(prefix))
}

func (r *runner) countOwnChanges(t *task.Task, p Tablet) (n int) {
	for range r.ownKeys(t, p) {
		n++
	}
	return n
}

// Has reports whether a count is in one of the ranges.
func (all CountRanges) Has(n int64) bool {
	for _, c := range all {
		if c.has(n) {
			return true
		}
	}
	return false
}

// countKeys returns the graph nodes with a count in c, according to the count index. It may omit those that pg does not need.
func (r *runner) countKeys(
	ctx context.Context, t *task.Task, p Tablet, c countRange, pg graph.Page,
) (set uidset.Set, err error) {
	if c.lo == c.hi {
		r.key = keys.AppendCount(r.key[:0], p.Incarnation, t.Reverse, uint32(c.lo))
		l, err := r.view.List(r.key)
		if err != nil {
			return uidset.Set{}, fmt.Errorf("read count of %s: %w", p.Name, err)
		}
		return neededFor(pg, l), nil
	}
	var all uidset.Builder
	to := keys.PrefixEnd(keys.CountPrefix(p.Incarnation, t.Reverse))
	if c.hi < math.MaxUint32 {
		to = keys.Count(p.Incarnation, t.Reverse, uint32(c.hi+1))
	}
	err = r.view.EachList(ctx, keys.Count(p.Incarnation, t.Reverse, uint32(c.lo)), to, false, func(_ []byte, l posting.List) bool {
		all.AddSet(neededFor(pg, l))
		return true
	})
	if err != nil {
		return uidset.Set{}, fmt.Errorf("scan counts of %s: %w", p.Name, err)
	}
	return all.Set(), nil
}
