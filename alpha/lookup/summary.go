package lookup

import (
	"context"
	"fmt"
	"slices"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/cores"
	"dragg/query/task"
)

// summaryNodes is the number of graph nodes whose rows one processor reads and summarizes at a time. It does not depend on the machine,
// because the rounding of a sum of floats depends on it.
const summaryNodes = 1 << 14

// summarize executes a task with a Summary. The rows of a large frontier are never in memory all at once.
func (r *runner) summarize(ctx context.Context, t *task.Task, p Tablet) (task.Result, error) {
	if countsColumn(t, p) {
		n, err := r.view.CountNodes(ctx, columnOf(t, p))
		if err != nil {
			return task.Result{}, fmt.Errorf("scan %s: %w", p.Name, err)
		}
		return task.Result{Counts: []int64{int64(n)}}, nil
	}
	if len(t.Frontier) <= summaryNodes {
		return r.summarizeNodes(ctx, t, p, t.Frontier)
	}
	all, bytes, edges := task.NewSummarizer(t), 0, 0
	scratches := make([]Scratch, cores.Count())
	for nodes := range slices.Chunk(t.Frontier, summaryNodes*len(scratches)) {
		pieces := slices.Collect(slices.Chunk(nodes, summaryNodes))
		results := make([]task.Result, len(pieces))
		err := cores.Each(len(pieces), func(i int) (err error) {
			own := runner{view: r.view.Clone(), scratch: &scratches[i], returnedEdges: r.returnedEdges + edges, returnedBytes: r.returnedBytes}
			defer own.view.Close()
			results[i], err = own.summarizeNodes(ctx, t, p, pieces[i])
			results[i].Lists, results[i].CacheHits = own.view.Lists(), own.view.CacheHits()
			return err
		})
		if err != nil {
			return task.Result{}, err
		}
		for i := range results {
			known := len(all.Result().Values)
			all.Add(&results[i])
			bytes += (&task.Result{Values: all.Result().Values[known:]}).Bytes()
			if t.Kind == task.Edges {
				edges += results[i].EdgeCount()
			}
		}
		if err := t.Limits.Bytes.Check(r.returnedBytes+bytes, task.QuotaBytes); err != nil {
			return task.Result{}, err
		}
	}
	return all.Result(), nil
}

// countsColumn reports whether t counts all graph nodes that have a list of the predicate.
func countsColumn(t *task.Task, p Tablet) bool {
	isPlainHas := t.Root && t.Func.Name == task.Has && !t.Func.Count && t.Page == (graph.Page{}) && t.TopN.N == 0 && len(t.Langs) == 0
	return t.Summary == task.Size && isPlainHas && !t.Reverse && p.Exists && !p.Lang && p.Type != types.Vector
}

// summarizeNodes returns the summary of a task for a part of its frontier.
func (r *runner) summarizeNodes(ctx context.Context, t *task.Task, p Tablet, nodes []graph.UID) (task.Result, error) {
	complete, s := *t, task.NewSummarizer(t)
	complete.Summary, complete.Frontier = 0, nodes
	rows, err := r.run(ctx, &complete, p)
	if err != nil {
		return task.Result{}, err
	}
	s.Add(&rows)
	if len(nodes) == summaryNodes { // more pieces may follow
		r.scratch.spare = rows
	}
	return s.Result(), nil
}
