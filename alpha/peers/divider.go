package peers

import (
	"cmp"
	"context"
	"slices"

	"dragg/alpha/lookup"
	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
)

// divider runs tasks on split predicates. It divides each of them into tasks on the parts, and merges their results.
type divider struct {
	// parts returns the parts of a predicate in the order of their uids, or nil if it is not split.
	parts  func(p graph.Predicate) []shard.Part
	schema schema.Snapshot
	run    func(ctx context.Context, batch []task.Task) ([]task.Result, error)
}

// merger returns the result of a task, given those of its parts.
type merger func(ctx context.Context, results []task.Result) (task.Result, error)

// Run runs a batch of tasks.
func (d *divider) Run(ctx context.Context, batch []task.Task) ([]task.Result, error) {
	var all []task.Task
	var counts []int
	var mergers []merger
	for i := range batch {
		parts := d.parts(batch[i].Predicate)
		if parts == nil {
			all, counts, mergers = append(all, batch[i]), append(counts, 1), append(mergers, nil)
			continue
		}
		tasks, merge, err := d.divide(ctx, &batch[i], parts)
		if err != nil {
			return nil, err
		}
		all, counts, mergers = append(all, tasks...), append(counts, len(tasks)), append(mergers, merge)
	}
	found, err := d.run(ctx, all)
	if err != nil {
		return nil, err
	}
	results := make([]task.Result, len(batch))
	for i, merge := range mergers {
		mine := found[:counts[i]]
		found = found[counts[i]:]
		if merge == nil {
			results[i] = mine[0]
			continue
		}
		if results[i], err = merge(ctx, mine); err != nil {
			return nil, err
		}
		addReads(&results[i], mine)
	}
	return results, nil
}

// addReads adds the numbers of posting lists that were read for the results of parts.
func addReads(out *task.Result, parts []task.Result) {
	for i := range parts {
		out.Lists, out.CacheHits = out.Lists+parts[i].Lists, out.CacheHits+parts[i].CacheHits
	}
}

// divide returns the tasks on the parts, and the function that merges their results.
func (d *divider) divide(ctx context.Context, t *task.Task, parts []shard.Part) ([]task.Task, merger, error) {
	switch {
	case t.Summary == task.Size && t.Reverse: // several parts can find the same graph node
		complete := *t
		complete.Summary = 0
		return d.divide(ctx, &complete, parts)
	case t.Summary != 0:
		return divideSummary(t, parts)
	case t.Kind == task.Match && t.Func.Count && t.Reverse:
		return d.divideReverseCount(t, parts)
	case t.Kind == task.Nearest && t.Search.Vector == nil:
		return d.divideNearestTo(ctx, t, parts)
	case t.IsRanking():
		all := onAll(t, parts)
		if !t.Root {
			all = byFrontier(t, parts)
		}
		if err := d.addFrequencies(ctx, t, parts, all); err != nil {
			return nil, nil, err
		}
		return all, func(_ context.Context, results []task.Result) (task.Result, error) {
			return mergeRanked(t, results), d.checkQueryLength(t, results)
		}, nil
	case t.Root || t.Reverse:
		all := onAll(t, parts)
		for i := range all {
			all[i].Page = untilEnd(t.Page)
		}
		return all, func(_ context.Context, results []task.Result) (task.Result, error) {
			return mergeOverlapping(t, results), nil
		}, nil
	}
	return byFrontier(t, parts), func(_ context.Context, results []task.Result) (task.Result, error) {
		return mergeConsecutive(results), nil
	}, nil
}

// divideSummary divides a task whose parts each summarize their own graph nodes.
func divideSummary(t *task.Task, parts []shard.Part) ([]task.Task, merger, error) {
	all := onAll(t, parts)
	if !t.Root && !t.Reverse {
		all = byFrontier(t, parts)
	}
	return all, func(_ context.Context, results []task.Result) (task.Result, error) {
		s := task.NewSummarizer(t)
		for i := range results {
			s.Add(&results[i])
		}
		sum := s.Result()
		sum.Lists, sum.CacheHits = 0, 0 // Run adds those of the parts
		return sum, nil
	}, nil
}

// addFrequencies gives the tasks of a search for words the frequencies of all parts, so that a split does not change the scores.
func (d *divider) addFrequencies(ctx context.Context, t *task.Task, parts []shard.Part, tasks []task.Task) error {
	if t.Kind != task.Search {
		return nil
	}
	count := *t
	count.CountsWords, count.Root, count.Frontier, count.Page.First = true, true, nil, 1
	results, err := d.run(ctx, onAll(&count, parts))
	if err != nil {
		return err
	}
	sums := task.Frequencies{}
	for i := range results {
		if !sums.Add(&results[i]) {
			return nil // during an upgrade, each part uses its own frequencies
		}
	}
	for i := range tasks {
		tasks[i].Frequencies = sums
	}
	return nil
}

// onAll returns the same task on every part.
func onAll(t *task.Task, parts []shard.Part) []task.Task {
	all := make([]task.Task, len(parts))
	for i, p := range parts {
		all[i] = *t
		all[i].Predicate, all[i].IsPart, all[i].Distinct = p.Name, true, false
	}
	return all
}

// byFrontier returns a task on each part that has graph nodes of the frontier, with these nodes. If the frontier is empty, it returns one
// task.
func byFrontier(t *task.Task, parts []shard.Part) []task.Task {
	all, rest := onAll(t, parts), t.Frontier
	for i := range all {
		n := len(rest)
		if i+1 < len(parts) {
			n, _ = slices.BinarySearch(rest, parts[i+1].First)
		}
		all[i].Frontier, rest = rest[:n:n], rest[n:]
	}
	some := slices.DeleteFunc(slices.Clone(all), func(t task.Task) bool { return len(t.Frontier) == 0 })
	if len(some) == 0 {
		return all[:1]
	}
	return some
}

// untilEnd returns the page to request from every part, so that the results together contain the whole page pg.
func untilEnd(pg graph.Page) graph.Page {
	if pg.First > 0 {
		pg.First += max(pg.Offset, 0)
	}
	pg.Offset = 0
	return pg
}

// mergeConsecutive merges the results of parts whose tasks had different frontiers.
func mergeConsecutive(results []task.Result) task.Result {
	var out task.Result
	sets := make([]uidset.Set, 0, len(results))
	for i := range results {
		r := &results[i]
		if len(r.Offsets) > 0 {
			end := uint32(0)
			if n := len(out.Offsets); n > 0 {
				end = out.Offsets[n-1]
			} else {
				out.Offsets = append(out.Offsets, 0)
			}
			for _, o := range r.Offsets[1:] {
				out.Offsets = append(out.Offsets, end+o)
			}
		}
		appendColumns(&out, r, 0, max(len(r.Targets), len(r.Values)))
		out.Counts = append(out.Counts, r.Counts...)
		sets = append(sets, r.Set)
	}
	out.Set = uidset.Or(sets...)
	return out
}

// appendColumns appends the elements [lo, hi) of a result.
func appendColumns(out, r *task.Result, lo, hi int) {
	if len(r.Targets) > 0 {
		out.Targets = append(out.Targets, r.Targets[lo:hi]...)
	}
	if len(r.Values) > 0 {
		out.Values = append(out.Values, r.Values[lo:hi]...)
	}
	if r.Langs != nil {
		out.Langs = append(out.Langs, r.Langs[lo:hi]...)
	}
	if r.Facets != nil {
		out.Facets = append(out.Facets, r.Facets[lo:hi]...)
	}
}

// mergeOverlapping merges the results of parts that had the same task: reverse edges, or a search in the whole predicate. The graph
// nodes of a part follow those of the part before.
func mergeOverlapping(t *task.Task, results []task.Result) task.Result {
	var out task.Result
	switch t.Kind {
	case task.Match:
		sets := make([]uidset.Set, len(results))
		for i := range results {
			sets[i] = results[i].Set
		}
		out.Set = uidset.Or(sets...)
		if t.Root && t.Page != (graph.Page{}) {
			uids := out.Set.Slice()
			lo, hi := lookup.PageBounds(t.Page, uids)
			out.Set = uidset.FromSorted(uids[lo:max(lo, hi)])
		}
	case task.Counts:
		out.Counts = make([]int64, len(t.Frontier))
		for i := range results {
			for j, n := range results[i].Counts {
				out.Counts[j] += n
			}
		}
	default:
		if slices.ContainsFunc(results, func(r task.Result) bool { return r.Offsets == nil }) {
			return task.Result{} // the reverse edges of a part are not complete; see task.Task.Optional
		}
		out.Offsets = make([]uint32, 1, len(t.Frontier)+1)
		var row task.Result
		for i := range t.Frontier {
			row = task.Result{Targets: row.Targets[:0], Facets: row.Facets[:0]}
			for j := range results {
				r := &results[j]
				appendColumns(&row, r, int(r.Offsets[i]), int(r.Offsets[i+1]))
			}
			lo, hi := lookup.PageBounds(t.Page, row.Targets)
			if lo < hi {
				appendColumns(&out, &row, lo, hi)
			}
			out.Offsets = append(out.Offsets, uint32(len(out.Targets)))
		}
	}
	return out
}

// mergeRanked returns the best elements of several rankings: those with the shortest distances, or with the highest scores.
func mergeRanked(t *task.Task, results []task.Result) task.Result {
	type element struct{ result, i int }
	var all []element
	for i := range results {
		for j := range results[i].Targets {
			all = append(all, element{i, j})
		}
	}
	slices.SortFunc(all, func(a, b element) int {
		x, y := &results[a.result], &results[b.result]
		better := cmp.Compare(x.Values[a.i].Float(), y.Values[b.i].Float())
		if t.Kind == task.Search {
			better = -better
		}
		return cmp.Or(better, cmp.Compare(x.Targets[a.i], y.Targets[b.i]))
	})
	var out task.Result
	for _, e := range all[:min(t.MaxResults(), len(all))] {
		appendColumns(&out, &results[e.result], e.i, e.i+1)
	}
	return out
}

// checkQueryLength returns an error if all vectors that a search has compared have another length than the query.
func (d *divider) checkQueryLength(t *task.Task, results []task.Result) error {
	hasOtherLength := false
	for i := range results {
		if counts := results[i].Counts; len(counts) > 0 {
			if counts[0] > 0 {
				return nil
			}
			hasOtherLength = true
		}
	}
	if def, _ := d.schema.Predicate(t.Predicate); hasOtherLength && def != nil && def.Vector != nil {
		return lookup.DifferentLengths(def.Vector.Metric())
	}
	return nil
}

// divideReverseCount divides a comparison with the number of edges that lead to a graph node. A part contains only some of them, so the
// numbers are added before they are compared. The index of these numbers is not used.
func (d *divider) divideReverseCount(t *task.Task, parts []shard.Part) ([]task.Task, merger, error) {
	ranges, err := lookup.NewCountRanges(t.Func)
	if err == nil && t.Root {
		err = ranges.CheckRoot(t.Func)
	}
	if def, _ := d.schema.Predicate(t.Predicate); err == nil && t.Root && !def.Count {
		err = lookup.ErrNoCount(t.Predicate, t.Func)
	}
	if err != nil {
		return nil, nil, err
	}
	if t.Root {
		return nil, func(ctx context.Context, _ []task.Result) (task.Result, error) {
			return d.searchReverseCount(ctx, t, parts, ranges)
		}, nil
	}
	return onAll(countsOf(t, t.Frontier), parts), func(_ context.Context, results []task.Result) (task.Result, error) {
		return task.Result{Set: uidset.FromSorted(appendCounted(nil, t.Frontier, results, ranges))}, nil
	}, nil
}

// countsOf returns a task that counts the edges that a comparison t needs.
func countsOf(t *task.Task, nodes []graph.UID) *task.Task {
	return &task.Task{Kind: task.Counts, Predicate: t.Predicate, Reverse: t.Reverse, Langs: t.Langs, Frontier: nodes, Limits: t.Limits}
}

// appendCounted appends the graph nodes whose total number of edges is in the ranges. results contains the numbers in each part.
func appendCounted(dst, nodes []graph.UID, results []task.Result, ranges lookup.CountRanges) []graph.UID {
	total := mergeOverlapping(&task.Task{Kind: task.Counts, Frontier: nodes}, results)
	for i, n := range total.Counts {
		if ranges.Has(n) {
			dst = append(dst, nodes[i])
		}
	}
	return dst
}

// countedNodes is the number of graph nodes whose incoming edges searchReverseCount counts at a time. It limits the memory.
const countedNodes = 10_000

// searchReverseCount counts the incoming edges of every graph node that has some, until the page of t is complete.
func (d *divider) searchReverseCount(
	ctx context.Context, t *task.Task, parts []shard.Part, ranges lookup.CountRanges,
) (out task.Result, err error) {
	has, wanted := *t, untilEnd(t.Page).First
	has.Func, has.Page, has.TopN = task.Func{Name: task.Has}, graph.Page{After: t.Page.After, First: countedNodes}, task.TopN{}
	var matches []graph.UID
	for isLast := false; !isLast; {
		found, err := d.run(ctx, onAll(&has, parts))
		if err != nil {
			return out, err
		}
		addReads(&out, found)
		nodes := mergeOverlapping(&has, found).Set.Slice()
		if len(nodes) == 0 {
			break
		}
		if found, err = d.run(ctx, onAll(countsOf(t, nodes), parts)); err != nil {
			return out, err
		}
		addReads(&out, found)
		matches = appendCounted(matches, nodes, found, ranges)
		if err := t.Limits.Bytes.Check(task.TargetBytes*len(matches), task.QuotaBytes); err != nil {
			return out, err
		}
		has.Page.After = nodes[len(nodes)-1]
		isLast = len(nodes) < countedNodes || wanted > 0 && len(matches) >= wanted
	}
	lo, hi := lookup.PageBounds(t.Page, matches)
	out.Set = uidset.FromSorted(matches[lo:max(lo, hi)])
	return out, nil
}

// divideNearestTo divides a search for the vectors that are nearest to the vector of a graph node. It first reads this vector.
func (d *divider) divideNearestTo(ctx context.Context, t *task.Task, parts []shard.Part) ([]task.Task, merger, error) {
	read := task.Task{Kind: task.Values, Predicate: t.Predicate, Frontier: []graph.UID{t.Search.Node}}
	found, err := d.run(ctx, byFrontier(&read, parts))
	if err != nil {
		return nil, nil, err
	}
	v := mergeConsecutive(found).Values
	if len(v) == 0 || types.VectorIn(v[0]) == nil {
		return nil, func(context.Context, []task.Result) (task.Result, error) { return task.Result{}, nil }, nil
	}
	search, known := *t.Search, *t
	search.Vector = types.VectorIn(v[0])
	known.Search = &search
	return d.divide(ctx, &known, parts)
}
