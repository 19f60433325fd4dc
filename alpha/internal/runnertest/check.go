package runnertest

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"dragg/graph"
	"dragg/query/task"
)

// Form names a kind of result that is shorter than the complete one.
type Form string

// The forms that hints permit.
const (
	Complete Form = "complete"
	TopN     Form = "top"
	Distinct Form = "distinct"
	Summary  Form = "summary"
	Prefix   Form = "prefix"
	Selected Form = "selected edges"
)

// check returns an error if the contract does not permit r as the result of t.
func (d Data) check(t *task.Task, r *task.Result) (Form, error) {
	switch {
	case r.IsSummaryOf(t):
		return Summary, d.checkSummary(t, r)
	case r.IsPrefixFor(t):
		return Prefix, d.checkPrefix(t, r.Set.Slice())
	case t.IsRanking():
		return Complete, d.checkRanking(t, r)
	case t.Kind == task.Match:
		return d.checkMatches(t, r.Set.Slice())
	case t.Kind == task.Counts:
		var want []int64
		for _, u := range t.Frontier {
			want = append(want, int64(len(d.stored(t, u))))
		}
		return Complete, equal("counts", r.Counts, want)
	case t.Distinct && r.Offsets == nil:
		all := d.targets(t)
		return Distinct, cmp.Or(equal("distinct targets", r.Targets, distinct(all)), equal("edges", []int{r.EdgeCount()}, []int{len(all)}))
	}
	return d.checkRows(t, r)
}

func equal[T comparable](what string, got, want []T) error {
	if !slices.Equal(got, want) {
		return fmt.Errorf("%s: got %v, want %v", what, got, want)
	}
	return nil
}

func distinct(uids []graph.UID) []graph.UID {
	return slices.Compact(slices.Sorted(slices.Values(uids)))
}

// targets returns the target of each edge in the complete result of an Edges task.
func (d Data) targets(t *task.Task) (all []graph.UID) {
	for _, u := range t.Frontier {
		for _, e := range d.row(t, u) {
			all = append(all, e.target)
		}
	}
	return all
}

func (d Data) checkMatches(t *task.Task, got []graph.UID) (Form, error) {
	all := d.matches(t)
	needed := d.top(t, all)
	want := slices.DeleteFunc(slices.Clone(all), func(u graph.UID) bool { return !slices.Contains(needed, u) && !slices.Contains(got, u) })
	if len(want) < len(all) {
		return TopN, equal("matches", got, want)
	}
	return Complete, equal("matches", got, want)
}

// checkPrefix checks that got has every match up to its last graph node, and all matches if it is short.
func (d Data) checkPrefix(t *task.Task, got []graph.UID) error {
	whole := *t
	whole.Page = graph.Page{}
	all := d.matches(&whole)
	matches := slices.DeleteFunc(slices.Clone(got), func(u graph.UID) bool { return !slices.Contains(all, u) })
	switch whole.TopN.N = len(matches); {
	case len(got) < t.TopN.N:
		return equal("matches of a short prefix", matches, all)
	case len(matches) == 0:
		return nil
	}
	return equal("prefix", matches, distinct(d.top(&whole, all)))
}

func (d Data) checkRows(t *task.Task, r *task.Result) (Form, error) {
	if len(r.Offsets) != len(t.Frontier)+1 || r.Offsets[0] != 0 || int(r.Offsets[len(t.Frontier)]) != len(r.Targets)+len(r.Values) {
		return "", fmt.Errorf("offsets %v for %d graph nodes and %d elements", r.Offsets, len(t.Frontier), len(r.Targets)+len(r.Values))
	}
	form, needed := Complete, d.top(t, t.Frontier)
	for i, u := range t.Frontier {
		got, want := rowOf(r, i), d.row(t, u)
		for k := range want {
			if t.Facets == nil || !t.Facets.All && len(t.Facets.Keys) == 0 {
				want[k].weight = 0
			}
			if !slices.Contains(t.Langs, "*") {
				want[k].lang = ""
			}
		}
		complete := len(want)
		switch {
		case len(got) == 0 && complete > 0 && !slices.Contains(needed, u):
			form, want = TopN, nil
		case (t.Func.Name == task.UIDIn || !t.Within.IsEmpty()) && len(got) < complete:
			form = Selected
			want = slices.DeleteFunc(want, func(e element) bool {
				return !slices.Contains(t.Func.UIDs, e.target) && !t.Within.Contains(e.target) && !slices.Contains(got, e)
			})
		}
		if err := equal("row of "+u.String(), got, want); err != nil {
			return form, err
		}
	}
	return form, nil
}

// rowOf returns row i of a result. The order of languages is not part of the contract, so it sorts them.
func rowOf(r *task.Result, i int) (row []element) {
	for k := r.Offsets[i]; k < r.Offsets[i+1]; k++ {
		var e element
		if len(r.Targets) > 0 {
			e.target = r.Targets[k]
		} else {
			e.value = r.Values[k].Text()
		}
		if r.Langs != nil {
			e.lang = r.Langs[k]
		}
		if r.Facets != nil && len(r.Facets[k]) > 0 {
			e.weight = int(r.Facets[k][0].Value.Int())
		}
		row = append(row, e)
	}
	slices.SortStableFunc(row, func(a, b element) int { return cmp.Compare(a.lang, b.lang) })
	return row
}

func (d Data) checkSummary(t *task.Task, r *task.Result) error {
	switch t.Summary {
	case task.Size:
		return equal("size", r.Counts, []int64{int64(len(d.matches(t)))})
	case task.Groups:
		return d.checkGroups(t, r)
	}
	var numbers []int64
	var sum int64
	for _, u := range t.Frontier {
		for _, e := range d.row(t, u) {
			numbers, sum = append(numbers, e.number()), sum+e.number()
		}
	}
	slices.Sort(numbers)
	for i, total := range []task.Summary{task.Sum, task.Min, task.Max} {
		if t.Summary&total == 0 {
			continue
		}
		got, want := []int64{r.Counts[i]}, []int64{int64(len(numbers))}
		if len(numbers) > 0 {
			got, want = append(got, r.Values[i].Int()), append(want, []int64{sum, numbers[0], numbers[len(numbers)-1]}[i])
		}
		if err := equal(fmt.Sprint("number of values and total ", i), got, want); err != nil {
			return err
		}
	}
	return nil
}

func (d Data) checkGroups(t *task.Task, r *task.Result) error {
	var got, keys []string
	counts := map[string]int64{}
	for _, u := range t.Frontier {
		for k, e := range d.row(t, u) {
			if t.Kind == task.Edges {
				e.value = e.target.String()
			} else if k > 0 {
				break
			}
			if counts[e.value] == 0 {
				keys = append(keys, e.value)
			}
			counts[e.value]++
		}
	}
	var sizes []int64
	for _, v := range r.Values {
		got, sizes = append(got, v.Text()), append(sizes, counts[v.Text()])
	}
	if t.Reverse { // their groups have no defined order
		slices.Sort(got)
		slices.Sort(keys)
	}
	return cmp.Or(equal("groups", got, keys), equal("sizes of the groups", r.Counts, sizes))
}

// checkRanking compares the nearest vectors exactly, which holds for so few. For texts, it checks the hits and their order, not the scores.
func (d Data) checkRanking(t *task.Task, r *task.Result) error {
	if len(r.Values) != len(r.Targets) {
		return fmt.Errorf("%d scores for %d graph nodes", len(r.Values), len(r.Targets))
	}
	hits := slices.DeleteFunc(d.candidates(t), func(u graph.UID) bool {
		row := d.stored(t, u)
		return len(row) == 0 || t.Kind == task.Search && !strings.Contains(row[0].value, t.Func.Args[0])
	})
	n := min(len(hits), t.MaxResults())
	if t.Kind == task.Nearest {
		distance := func(u graph.UID) float32 { return max(float32(u)-t.Search.Vector[0], t.Search.Vector[0]-float32(u)) }
		slices.SortFunc(hits, func(a, b graph.UID) int { return cmp.Compare(distance(a), distance(b)) })
		return equal("nearest", r.Targets, hits[:n])
	}
	for i, u := range r.Targets {
		if !slices.Contains(hits, u) || i > 0 && r.Values[i].Float() > r.Values[i-1].Float() {
			return fmt.Errorf("result %d of %v is no hit, or has a better score than its predecessor", i, r.Targets)
		}
	}
	return equal("number of hits of "+strconv.Quote(t.Func.Args[0]), []int{len(r.Targets), len(distinct(r.Targets))}, []int{n, n})
}
