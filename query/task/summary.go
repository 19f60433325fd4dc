package task

import (
	"slices"

	"dragg/graph/types"
	"dragg/query/arith"
)

// Summary names what a query needs of a result, if it does not need its rows. The tablet then returns only that. A summary has no Offsets.
type Summary uint8

// The summaries. Only Sum, Min and Max can be combined. Their result has these three in Values, and in Counts the number of values that
// each of them covers.
const (
	Sum Summary = 1 << iota // of a Values task
	Min
	Max
	// Size is the number of graph nodes that a Match task with Root finds. It is the only element of Counts.
	Size
	// Groups are the distinct first values of the rows of a Values task, or the distinct targets of an Edges task. They are in Values, in
	// the order in which they first occur, or in any order for reverse edges. Counts has the number of rows with each.
	Groups
)

// totals are the summaries that can be combined, in the order of their results.
var totals = [...]Summary{Sum, Min, Max}

// SummaryFor returns the summary that an aggregate needs: min, max, sum or avg.
func SummaryFor(aggregate string) Summary {
	switch aggregate {
	case "min":
		return Min
	case "max":
		return Max
	}
	return Sum
}

// IsSummaryOf reports whether r is the summary that t permits, and not its complete result.
func (r *Result) IsSummaryOf(t *Task) bool {
	switch {
	case t.Summary == 0 || r.Offsets != nil:
		return false
	case t.Summary == Size:
		return len(r.Counts) == 1
	case t.Summary == Groups:
		return len(r.Counts) == len(r.Values)
	}
	return len(r.Counts) == len(totals) && len(r.Values) == len(totals)
}

// Summarizer computes the summary of a task from the results for parts of its graph nodes. These results may be summaries themselves.
type Summarizer struct {
	task   *Task
	totals [len(totals)]arith.Aggregate
	result Result     // for Size and Groups, and the numbers of lists
	groups ValueIndex // index in result.Values
}

// NewSummarizer returns a summarizer for t.Summary, which must not be zero.
func NewSummarizer(t *Task) *Summarizer {
	s := &Summarizer{task: t, totals: [...]arith.Aggregate{{Op: "sum"}, {Op: "min"}, {Op: "max"}}}
	if t.Summary == Size {
		s.result.Counts = []int64{0}
	}
	return s
}

// Add adds the result for the next graph nodes.
func (s *Summarizer) Add(r *Result) {
	s.result.Lists, s.result.CacheHits = s.result.Lists+r.Lists, s.result.CacheHits+r.CacheHits
	switch isSummary := r.IsSummaryOf(s.task); {
	case s.task.Summary == Size && isSummary:
		s.result.Counts[0] += r.Counts[0]
	case s.task.Summary == Size:
		s.result.Counts[0] += int64(r.Set.Len())
	case s.task.Summary == Groups && isSummary:
		for i, v := range r.Values {
			s.addToGroup(v, r.Counts[i])
		}
	case s.task.Summary == Groups:
		s.groupRows(r)
	case isSummary:
		for i := range totals {
			s.totals[i].AddPartial(r.Values[i], r.Counts[i])
		}
	default:
		for i, total := range totals {
			if s.task.Summary&total != 0 {
				s.totals[i].AddAll(r.Values)
			}
		}
	}
}

func (s *Summarizer) groupRows(r *Result) {
	for _, u := range r.Targets {
		s.addToGroup(types.OfUID(uint64(u)), 1)
	}
	for i := 1; i < len(r.Offsets) && len(r.Values) > 0; i++ {
		if first := r.Offsets[i-1]; first < r.Offsets[i] {
			s.addToGroup(r.Values[first], 1)
		}
	}
}

// addToGroup adds n rows to the group of v.
func (s *Summarizer) addToGroup(v types.Value, n int64) {
	if i, isNew := s.groups.Number(v); !isNew {
		s.result.Counts[i] += n
		return
	}
	s.result.Values, s.result.Counts = append(s.result.Values, v), append(s.result.Counts, n)
}

// Result returns the summary of all results so far. It is valid until the next call of Add.
func (s *Summarizer) Result() Result {
	r := s.result
	for i := 0; i < len(totals) && s.task.Summary < Size; i++ {
		v, n := s.totals[i].Partial()
		r.Values, r.Counts = append(r.Values, v), append(r.Counts, n)
	}
	return r
}

// Aggregate returns min, max, sum or avg of all values so far. ok is false if there were none.
func (s *Summarizer) Aggregate(op string) (v types.Value, ok bool) {
	a := s.totals[slices.Index(totals[:], SummaryFor(op))]
	a.Op = op
	return a.Value()
}

// EdgeCount returns the number of edges that were followed for r, the result of an Edges task. For a summary, and for distinct targets,
// it has no target for each of them.
func (r *Result) EdgeCount() (n int) {
	if r.Offsets != nil {
		return len(r.Targets)
	}
	for _, count := range r.Counts {
		n += int(count)
	}
	return n
}
