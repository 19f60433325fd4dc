package runnertest

import (
	"encoding/json"
	"iter"
	"reflect"
	"slices"
	"testing"

	"dragg/graph"
	"dragg/internal/seed"
	"dragg/query/task"
)

// Subject is a runner under test.
type Subject struct {
	// New returns a runner, as for one request.
	New    func() task.Runner
	ReadTs graph.Timestamp
	// Data is what the runner must see at ReadTs.
	Data Data
	// Forms lists the shorter results that must occur, so that the test notices if it no longer reaches them.
	Forms []Form
}

// Run checks that a runner keeps the contract.
func Run(t *testing.T, s Subject) {
	s.Data = s.Data.withReverse()
	t.Run("results", s.testResults)
	t.Run("next level", s.testNext)
	t.Run("limits", s.testLimits)
	t.Run("missing reverse edges", s.testMissingReverse)
}

// run runs a batch that must succeed, and checks its results.
func (s Subject) run(t *testing.T, r task.Runner, batch []task.Task) []task.Result {
	t.Helper()
	before := slices.Clone(batch)
	for i := range before {
		before[i].Frontier, before[i].Func.UIDs = slices.Clone(batch[i].Frontier), slices.Clone(batch[i].Func.UIDs)
		before[i].Func.Args = slices.Clone(batch[i].Func.Args)
	}
	results, err := r.Run(t.Context(), s.ReadTs, batch)
	switch {
	case err != nil || len(results) != len(batch):
		t.Fatalf("%d results and the error %v for %s", len(results), err, describe(before))
	case !reflect.DeepEqual(batch, before):
		t.Fatalf("the runner has changed the batch %s\nto %s", describe(before), describe(batch))
	}
	s.check(t, batch, results)
	return results
}

func (s Subject) check(t *testing.T, batch []task.Task, results []task.Result) (forms []Form) {
	t.Helper()
	for i := range batch {
		form, err := s.Data.check(&batch[i], &results[i])
		if err != nil {
			t.Fatalf("%v\nfor %s", err, describe(batch[i:i+1]))
		}
		forms = append(forms, form)
	}
	return forms
}

// describe returns the tasks with all that they point to, except the searches for vectors.
func describe(batch []task.Task) string {
	batch = slices.Clone(batch)
	for i := range batch {
		batch[i].Search = nil // JSON has no infinite distance
	}
	text, err := json.Marshal(batch)
	if err != nil {
		return err.Error()
	}
	return string(text)
}

// testResults runs two batches on each runner, and checks the first results again after the second batch.
func (s Subject) testResults(t *testing.T) {
	g, seen := generator{seed.Rand(t)}, map[Form]bool{}
	for range rounds(100) {
		r, first := s.New(), []task.Task{g.task(), g.task(), g.task(), g.task()}
		results := s.run(t, r, first)
		s.run(t, r, []task.Task{g.task()})
		for _, form := range s.check(t, first, results) {
			seen[form] = true
		}
	}
	for _, form := range s.Forms {
		if !seen[form] && !testing.Short() {
			t.Errorf("no result had the form %q", form)
		}
	}
}

// level is a task.Level.
type level []task.Task

// Tasks implements task.Level.
func (l level) Tasks() iter.Seq[task.Task] { return slices.Values(l) }

// testNext announces two levels. It then runs them as announced, or with another frontier, page or direction.
func (s Subject) testNext(t *testing.T) {
	g := generator{seed.Rand(t)}
	edges := func(next task.Level) task.Task {
		e := g.onEdges(task.Edges)
		e.Frontier, e.Page, e.Facets, e.Distinct, e.Next = nil, g.page(), g.facets(), g.IntN(4) == 0, next
		return e
	}
	values := func() task.Task {
		return task.Task{Kind: task.Values, Predicate: graph.Pred(pick(g, "age", "name", "tags"))}
	}
	for range rounds(40) {
		r, batch := s.New(), []task.Task{g.match()}
		batch[0].Summary, batch[0].TopN = 0, task.TopN{}
		batch[0].Next = level{edges(level{edges(nil), values()}), values()}
		for {
			found := s.run(t, r, batch)[0]
			frontier := distinct(append(found.Set.Slice(), found.Targets...))
			if batch[0].Next == nil || len(frontier) == 0 {
				break
			}
			batch = slices.Collect(batch[0].Next.Tasks())
			batch[0].Frontier, batch[1].Frontier = frontier, frontier
			switch g.IntN(8) {
			case 0:
				batch[1].Frontier = g.nodes()
			case 1:
				batch[0].Page = g.page()
			case 2:
				batch[0].Predicate, batch[0].Reverse = graph.Pred("friend"), !batch[0].Reverse
			case 3:
				batch[0].Facets = g.facets()
			}
		}
	}
}

// testLimits runs batches that need exactly the rest of their limit.
func (s Subject) testLimits(t *testing.T) {
	g := generator{seed.Rand(t)}
	for range rounds(10) {
		batch := []task.Task{g.onEdges(task.Edges), g.onEdges(task.Edges)}
		const used = 7
		quota := task.Quota{Used: used, Limit: used + len(s.Data.targets(&batch[0])) + len(s.Data.targets(&batch[1]))}
		batch[0].Limits.Edges, batch[1].Limits.Edges = quota, quota
		s.run(t, s.New(), batch)
	}
}

// testMissingReverse checks that one failed task fails its batch, unless it is optional.
func (s Subject) testMissingReverse(t *testing.T) {
	all := s.Data.candidates(&task.Task{Root: true, Predicate: graph.Pred("link")})
	batch := []task.Task{
		{Kind: task.Values, Predicate: graph.Pred("age"), Frontier: all},
		{Kind: task.Edges, Predicate: graph.Pred("link"), Reverse: true, Frontier: all},
	}
	if _, err := s.New().Run(t.Context(), s.ReadTs, batch); err == nil {
		t.Error("a batch with missing reverse edges succeeds")
	}
	batch[1].Optional = true
	results, err := s.New().Run(t.Context(), s.ReadTs, batch)
	if err != nil {
		t.Fatal("optional reverse edges:", err)
	}
	s.check(t, batch[:1], results)
	if results[1].Offsets != nil {
		t.Errorf("optional reverse edges that are missing have the rows %v", results[1].Offsets)
	}
}

// rounds returns the number of random cases: usually n, fewer with -short, and more in a long run.
func rounds(n int) int {
	if testing.Short() {
		return n / 5
	}
	return seed.Rounds(n, 10*n)
}
