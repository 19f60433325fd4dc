package peers

import (
	"context"
	"slices"
	"testing"

	"dragg/alpha/lookup"
	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/posting/uidset"
	"dragg/query/task"
	"dragg/schema"
)

// splitGraph runs tasks on a predicate with two parts. Both have edges to each graph node up to last: the first part has one, and the second
// part has one to those with an even uid.
type splitGraph struct {
	last  graph.UID
	tasks []task.Task // all executed tasks
}

func (g *splitGraph) run(_ context.Context, batch []task.Task) ([]task.Result, error) {
	g.tasks = append(g.tasks, batch...)
	out := make([]task.Result, len(batch))
	for i, t := range batch {
		isSecond := schema.FirstUID(t.Predicate.Name) != 0
		switch {
		case t.Kind == task.Counts:
			for _, u := range t.Frontier {
				n := int64(1)
				if isSecond {
					n = int64(1 - u%2)
				}
				out[i].Counts = append(out[i].Counts, n)
			}
		case t.Func.Name == task.Has:
			var nodes []graph.UID
			for u := graph.UID(1); u <= g.last; u++ {
				if !isSecond || u%2 == 0 {
					nodes = append(nodes, u)
				}
			}
			lo, hi := lookup.PageBounds(t.Page, nodes)
			out[i].Set = uidset.FromSorted(nodes[lo:hi])
		}
	}
	return out, nil
}

// A search for graph nodes with a number of edges uses the index of each part. A search for a number of incoming edges has no such index. It
// counts a limited number of graph nodes at a time, stops at the end of its page, and respects the memory limit of the query.
func TestSearchByCountInParts(t *testing.T) {
	u, err := schema.Parse("e: [uid] @reverse @count .")
	if err != nil {
		t.Fatal(err)
	}
	g := &splitGraph{last: 2*countedNodes + 10}
	d := divider{schema: schema.Snapshot{}.With(u), run: g.run, parts: func(p graph.Predicate) []shard.Part {
		return []shard.Part{{Name: p}, {Name: graph.Pred(schema.PartName(p.Name, 100)), First: 100}}
	}}
	search := task.Task{
		Kind: task.Match, Root: true, Predicate: graph.Pred("e"), Func: task.Func{Name: task.Eq, Count: true, Args: []string{"2"}},
		Page: graph.Page{First: 3, Offset: 1, After: 10},
	}
	if _, err := d.Run(t.Context(), []task.Task{search}); err != nil || len(g.tasks) != 2 || !g.tasks[1].Func.Count || g.tasks[1].Page.First != 4 {
		t.Errorf("%v: the search needed the tasks %+v", err, g.tasks)
	}

	search.Reverse = true
	g.tasks = nil
	results, err := d.Run(t.Context(), []task.Task{search})
	if err != nil || !slices.Equal(results[0].Set.Slice(), []graph.UID{14, 16, 18}) || len(g.tasks) != 4 {
		t.Errorf("got %v, %v with %d tasks", results, err, len(g.tasks))
	}
	search.Page = graph.Page{}
	if results, err = d.Run(t.Context(), []task.Task{search}); err != nil || results[0].Set.Len() != int(g.last/2) {
		t.Errorf("got %v, %v", results, err)
	}
	for _, k := range g.tasks {
		if len(k.Frontier) > countedNodes {
			t.Fatalf("a task counts the edges of %d graph nodes", len(k.Frontier))
		}
	}
	search.Limits.Bytes.Limit = task.TargetBytes * countedNodes / 4
	g.tasks = nil
	if _, err := d.Run(t.Context(), []task.Task{search}); fault.ClassOf(err) != fault.Exhausted || len(g.tasks) != 4 {
		t.Errorf("%v after %d tasks", err, len(g.tasks))
	}
}
