package query

import (
	"slices"

	"dragg/graph/types"
	"dragg/query/task"
)

// enqueueSummary adds a task with a Summary to the next round. If the runner returns its rows instead, they are summarized here.
func (r *execution) enqueueSummary(l *level, t task.Task, continuation func(*task.Summarizer) error) error {
	return r.rounds.enqueue(l, []task.Task{t}, func(_ *level, res []task.Result) error {
		s := task.NewSummarizer(&t)
		s.Add(&res[0])
		return continuation(s)
	})
}

// countRoot executes a block that only counts the result of its root function t.
func (r *execution) countRoot(l *level, t task.Task) error {
	t.Summary = task.Size
	return r.enqueueSummary(l, t, func(s *task.Summarizer) error {
		l.counts = s.Result().Counts
		return r.rootFound(l, nil, true, true)
	})
}

// fetchTotals executes t, the task of a field whose variable is only aggregated.
func (r *execution) fetchTotals(c *level, t task.Task) error {
	return r.enqueueSummary(c, t, func(s *task.Summarizer) error {
		return c.block.define(c.VarName, c.parent, &Var{Values: []types.Value{}, totals: s}, nil)
	})
}

// countGroups executes a @groupby of a single row whose body only counts. t is the task of its key.
func (r *execution) countGroups(l *level, t task.Task) error {
	t.Summary = task.Groups
	return r.enqueueSummary(l, t, func(s *task.Summarizer) error {
		found := s.Result()
		if err := r.reserveMemory(bucketBytes * len(found.Values)); err != nil {
			return err
		}
		buckets := make([]*groupBucket, len(found.Values))
		for i := range buckets {
			buckets[i] = &groupBucket{keys: found.Values[i : i+1], size: int(found.Counts[i])}
		}
		sortBuckets(r, buckets)
		g := &grouping{level: l}
		l.groups = make(groups, 1)
		for _, b := range buckets {
			l.groups[0] = append(l.groups[0], g.outputGroup(b))
		}
		for i, c := range l.Node.Children {
			if c.VarName == "" {
				continue
			}
			if err := l.block.define(c.VarName, nil, g.variable(i, slices.Clone(buckets)), nil); err != nil {
				return err
			}
		}
		return r.canceledError()
	})
}
