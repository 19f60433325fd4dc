package runnertest

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	"dragg/graph"
	"dragg/query/task"
)

// stored returns the list of a graph node that a task reads.
func (d Data) stored(t *task.Task, u graph.UID) []element {
	if t.Reverse {
		return slices.Clone(d[list{"~" + t.Predicate.Name, u}])
	}
	return slices.Clone(d[list{t.Predicate.Name, u}])
}

// withReverse returns a copy of d that also has the reverse edges of friend.
func (d Data) withReverse() Data {
	all := maps.Clone(d)
	for source := graph.UID(1); source <= Nodes; source++ {
		for _, e := range d[list{"friend", source}] {
			l := list{"~friend", e.target}
			all[l] = append(all[l], element{target: source, weight: e.weight})
		}
	}
	return all
}

// row returns the complete row of a graph node for an Edges or Values task.
func (d Data) row(t *task.Task, u graph.UID) []element {
	row := inLanguages(d.stored(t, u), t.Langs)
	if t.Facets != nil && t.Facets.Filter != nil { // the tests filter only with ge
		least, _ := strconv.Atoi(t.Facets.Filter.Arg)
		row = slices.DeleteFunc(row, func(e element) bool { return e.weight < least })
	}
	return pageOf(row, t.Page, func(e element) graph.UID { return e.target })
}

func inLanguages(row []element, langs []string) []element {
	if slices.Equal(langs, []string{"*"}) {
		return row
	}
	if len(langs) == 0 {
		langs = []string{""}
	}
	for _, lang := range langs {
		if found := slices.DeleteFunc(slices.Clone(row), func(e element) bool { return e.lang != lang }); len(found) > 0 {
			return found
		}
	}
	return nil
}

func pageOf[T any](all []T, p graph.Page, uid func(T) graph.UID) []T {
	all = slices.DeleteFunc(all, func(e T) bool { return p.After != 0 && uid(e) <= p.After })
	if p.First < 0 {
		return all[max(0, len(all)+p.First):]
	}
	all = all[min(p.Offset, len(all)):]
	return all[:min(cmp.Or(p.First, len(all)), len(all))]
}

// candidates returns the graph nodes that a Match or a ranking considers.
func (d Data) candidates(t *task.Task) []graph.UID {
	if !t.Root {
		return slices.Clone(t.Frontier)
	}
	var all []graph.UID
	for u := graph.UID(1); u <= Nodes; u++ {
		if len(d.stored(t, u)) > 0 {
			all = append(all, u)
		}
	}
	return all
}

// matches returns the complete result of a Match task.
func (d Data) matches(t *task.Task) []graph.UID {
	found := slices.DeleteFunc(d.candidates(t), func(u graph.UID) bool { return !satisfies(d.stored(t, u), t.Func) })
	return pageOf(found, t.Page, func(u graph.UID) graph.UID { return u })
}

func satisfies(row []element, f task.Func) bool {
	if f.Count {
		row = []element{{value: strconv.Itoa(len(row))}}
	}
	argument := func(i int) int64 { return element{value: f.Args[i]}.number() }
	return slices.ContainsFunc(row, func(e element) bool {
		switch f.Name {
		case task.Eq:
			return slices.Contains(f.Args, e.value)
		case task.Ge:
			return e.number() >= argument(0)
		case task.Lt:
			return e.number() < argument(0)
		case task.Between:
			return e.number() >= argument(0) && e.number() <= argument(1)
		case task.UIDIn:
			return slices.Contains(f.UIDs, e.target)
		}
		return f.Name == task.Has
	})
}

// top returns those of the graph nodes that a result must contain in spite of t.TopN.
func (d Data) top(t *task.Task, nodes []graph.UID) []graph.UID {
	if t.TopN.N == 0 || t.TopN.N >= len(nodes) {
		return nodes
	}
	rank := func(u graph.UID) int64 {
		switch row := d.stored(t, u); {
		case len(row) == 0:
			return 2 * maxNumber
		case row[0].target != 0: // edges are only ranked by their number, in descending order
			return -int64(len(row))
		case t.TopN.Desc:
			return -row[0].number()
		default:
			return row[0].number()
		}
	}
	sorted := slices.Clone(nodes)
	slices.SortStableFunc(sorted, func(a, b graph.UID) int { return cmp.Compare(rank(a), rank(b)) })
	end := t.TopN.N
	for !t.TopN.ByUID && end < len(sorted) && rank(sorted[end]) == rank(sorted[end-1]) {
		end++
	}
	return sorted[:end]
}
