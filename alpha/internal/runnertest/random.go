package runnertest

import (
	"math"
	"math/rand/v2"
	"strconv"

	"dragg/graph"
	"dragg/posting/uidset"
	"dragg/query/task"
)

// generator draws tasks.
type generator struct{ *rand.Rand }

func pick[T any](g generator, choices ...T) T { return choices[g.IntN(len(choices))] }

// nodes returns a frontier of any size. It can contain graph nodes without data.
func (g generator) nodes() (uids []graph.UID) {
	for percent := pick(g, 2, 10, 50, 100); len(uids) == 0; {
		for u := graph.UID(1); u <= Nodes+3; u++ {
			if g.IntN(100) < percent {
				uids = append(uids, u)
			}
		}
	}
	return uids
}

func (g generator) page() graph.Page {
	if g.IntN(2) == 0 {
		return graph.Page{}
	}
	return graph.Page{First: pick(g, 0, 1, 2, 30, -1, -3), Offset: pick(g, 0, 0, 1, 20), After: pick(g, 0, graph.UID(g.IntN(Nodes)))}
}

func (g generator) topN() task.TopN {
	return task.TopN{N: pick(g, 1, 3, 10, 200), Desc: g.IntN(2) == 0, ByUID: g.IntN(2) == 0}
}

func (g generator) facets() *task.Facets {
	heavy := &task.FacetFilter{Func: task.Ge, Key: "weight", Arg: "2"}
	return pick(g, nil, nil, &task.Facets{All: true}, &task.Facets{Filter: heavy}, &task.Facets{Keys: []string{"weight"}, Filter: heavy})
}

func (g generator) number(limit int) string { return strconv.Itoa(g.IntN(limit)) }

func (g generator) task() task.Task {
	t := pick(g, g.edges, g.edges, g.values, g.values, g.counts, g.match, g.match, g.match, g.top, g.ranking)()
	if t.Summary != 0 {
		t.Page = graph.Page{} // see task.Task.Summary
	}
	return t
}

// onEdges returns a task on one of the predicates with edges.
func (g generator) onEdges(kind task.Kind) task.Task {
	name := pick(g, "friend", "friend", "link")
	return task.Task{Kind: kind, Predicate: graph.Pred(name), Reverse: name == "friend" && g.IntN(2) == 0, Frontier: g.nodes()}
}

func (g generator) edges() task.Task {
	t := g.onEdges(task.Edges)
	t.Page, t.Facets, t.Optional = g.page(), g.facets(), t.Reverse && g.IntN(2) == 0
	switch g.IntN(6) {
	case 0:
		t.Distinct = true
	case 1:
		t.Summary = task.Groups
	case 2:
		t.Page, t.Func = graph.Page{}, task.Func{Name: task.UIDIn, UIDs: g.nodes()}
	case 3:
		t.Page, t.Within = graph.Page{}, uidset.FromSorted(g.nodes())
	}
	return t
}

func (g generator) values() task.Task {
	t := task.Task{Kind: task.Values, Predicate: graph.Pred(pick(g, "age", "age", "score", "unused", "name", "tags")), Frontier: g.nodes()}
	switch t.Predicate.Name {
	case "name":
		t.Langs = pick(g, nil, []string{"de"}, []string{"fr", "de"}, []string{"*"})
	case "tags":
		t.Page, t.Facets, t.Summary = g.page(), g.facets(), pick(g, 0, 0, task.Groups)
		t.Page.After = 0 // values have no uids
	default:
		t.Summary = pick(g, 0, 0, 0, task.Groups, task.Sum, task.Min|task.Max, task.Sum|task.Max)
		if t.Summary == 0 && g.IntN(3) > 0 {
			t.TopN = g.topN()
		}
	}
	return t
}

func (g generator) counts() task.Task {
	return pick(g, g.onEdges(task.Counts), task.Task{Kind: task.Counts, Predicate: graph.Pred("tags"), Frontier: g.nodes()})
}

func (g generator) match() task.Task {
	t, isRoot := g.onEdges(task.Match), g.IntN(3) > 0
	has, isNumber := task.Func{Name: task.Has}, false
	switch g.IntN(6) {
	case 0:
		t.Func = has
	case 1:
		t.Predicate = graph.Pred("friend")
		t.Func = task.Func{Name: pick(g, task.Eq, task.Ge, task.Lt), Count: true, Args: []string{strconv.Itoa(2 + g.IntN(4))}}
	case 2:
		t.Func, isRoot = task.Func{Name: task.UIDIn, UIDs: g.nodes()}, false
	case 3:
		t.Predicate, t.Reverse = graph.Pred("tags"), false
		t.Func = pick(g, has, task.Func{Name: task.Eq, Args: []string{"tag" + g.number(7), "tag" + g.number(7)}})
	default:
		t.Predicate, t.Reverse, isNumber = graph.Pred(pick(g, "age", "age", "age", "unused")), false, true
		t.Func = pick(g, has, task.Func{Name: pick(g, task.Eq, task.Ge, task.Lt), Args: []string{g.number(maxNumber)}},
			task.Func{Name: task.Between, Args: []string{g.number(maxNumber / 2), g.number(maxNumber)}})
	}
	if !isRoot {
		return t
	}
	t.Root, t.Frontier, t.Optional = true, nil, g.IntN(4) == 0
	if isNumber && g.IntN(2) == 0 {
		t.TopN = g.topN()
	} else {
		t.Page, t.Summary = g.page(), pick(g, 0, 0, task.Size)
	}
	return t
}

// top returns a search for the first graph nodes by their age, or by their number of edges.
func (g generator) top() task.Task {
	t := task.Task{Kind: task.Match, Root: true, Predicate: graph.Pred("age"), Func: task.Func{Name: task.Has}, TopN: g.topN()}
	t.TopN.AsPrefix = g.IntN(2) == 0
	switch g.IntN(3) {
	case 0:
		t.Func = task.Func{Name: pick(g, task.Ge, task.Lt), Args: []string{g.number(maxNumber)}}
	case 1:
		edges := g.onEdges(task.Match)
		t.Predicate, t.Reverse, t.TopN.AsPrefix, t.TopN.Desc = edges.Predicate, edges.Reverse, true, true
	}
	return t
}

func (g generator) ranking() task.Task {
	k := pick(g, 1, 4, 200)
	vector := []float32{float32(g.IntN(Nodes)) + 0.25, 1} // no two graph nodes have the same distance
	t := pick(g,
		task.Task{Kind: task.Nearest, Predicate: graph.Pred("place"), Search: &task.VectorSearch{K: k, Vector: vector, MaxDistance: math.Inf(1)}},
		task.Task{
			Kind: task.Search, Predicate: graph.Pred("text"), Page: graph.Page{First: k},
			Func: task.Func{Name: task.SearchText, Args: []string{pick(g, "pump", "valve", "absent")}},
		})
	t.Root = g.IntN(2) == 0
	if !t.Root {
		t.Frontier = g.nodes()
	}
	return t
}
