package query

import (
	"context"
	"errors"
	"strings"
	"testing"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
)

// ring returns a graph in which each of n graph nodes is a friend of the next degree ones.
func ring(t *testing.T, n, degree int) *naiveRunner {
	f := oneGraph(t)
	edges := map[graph.UID][]entry{}
	f.data[graph.Pred("friend")] = edges
	for v := range n {
		for step := 1; step <= degree; step++ {
			f.put(graph.Pred("friend"), graph.UID(v+1), entry{
				to: graph.UID((v+step)%n + 1), facets: []graph.Facet{{Key: "w", Value: types.OfInt(2)}},
			})
		}
	}
	return f
}

// A graph is read in chunks whose results together exceed the memory of the query. Afterwards, only the scores use memory.
func TestAlgorithmMemory(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	const nodes, degree = 12_000, 4
	f, budget := ring(t, nodes, degree), NewBudget(1<<30)
	const text = `{ v as var(func: pagerank(friend, weight: w)) { a as score() } }`
	res, err := execute(t, f, text, Options{MemoryBytes: 4 << 20, Budget: budget, MaxEdges: nodes * degree})
	if err != nil {
		t.Fatal(err)
	}
	if v := res.Vars["a"]; v.Len() != nodes || !types.Equal(v.Values[0], v.Values[nodes-1]) || budget.Used() > 100*nodes {
		t.Errorf("%d scores from %v to %v use %d bytes", v.Len(), v.Values[0], v.Values[v.Len()-1], budget.Used())
	}
	if res.Release(); budget.Used() != 0 {
		t.Errorf("%d bytes are still reserved", budget.Used())
	}
	budget = NewBudget(1 << 20)
	for flag, opts := range map[string]Options{
		"--limit-query-edges": {MaxEdges: nodes*degree - 1}, "--limit-query-memory": {MemoryBytes: 1 << 20}, "--memory-limit": {Budget: budget},
	} {
		var limit *fault.LimitError
		if _, err := execute(t, f, text, opts); !errors.As(err, &limit) || !strings.Contains(err.Error(), flag) || budget.Used() != 0 {
			t.Errorf("got error %v with %d reserved bytes, want a limit that names %s", err, budget.Used(), flag)
		}
	}
}

// distances reads only the edges that it reaches. On a long path, it changes to chunks.
func TestDistancesReadLittle(t *testing.T) {
	const nodes = 3 * maxExploredSteps
	f := ring(t, nodes, 1)
	res, err := execute(t, f, `{ v as var(func: distances(friend, from: 1, depth: 3)) { a as score() } }`, Options{MaxEdges: 3})
	if err != nil || res.Vars["a"].Len() != 4 {
		t.Fatalf("three steps: %v", err)
	}
	if res, err = execute(t, f, `{ v as var(func: distances(friend, from: 1, weight: w)) { a as score() } }`, Options{}); err != nil {
		t.Fatal(err)
	}
	if d, _ := res.Vars["a"].Value(nodes); d.Float() != 2*(nodes-1) || res.Rounds > maxExploredSteps+10 {
		t.Errorf("the distance is %v after %d rounds", d, res.Rounds)
	}
}

// A query that is canceled during any of its calls, including the last one before the algorithm, returns the cause and its memory.
func TestCanceledAlgorithm(t *testing.T) {
	f, disconnected := ring(t, 2*firstChunkNodes, 2), errors.New("client disconnected")
	p := planned(t, f, `{ q(func: betweenness(friend)) { score() } }`)
	for call := 1; call <= 4; call++ {
		ctx, cancel := context.WithCancelCause(t.Context())
		budget := NewBudget(1 << 30)
		f.runs = 0
		_, err := Execute(ctx, p, &cancelingRunner{f, call, func() { cancel(disconnected) }}, 1, Options{Budget: budget})
		if !errors.Is(err, disconnected) || f.runs != call || budget.Used() != 0 {
			t.Errorf("canceled in call %d: error %v after %d calls, %d reserved bytes", call, err, f.runs, budget.Used())
		}
	}
}

func TestAlgorithmSteps(t *testing.T) {
	const text = `{ v as var(func: has(age)) q(func: pagerank(friend, ~best, iterations: 3, nodes: uid(v))) { score() }
		r(func: distances(friend, from: 1)) { uid } }`
	f := oneGraph(t)
	for _, want := range []string{
		`q: pagerank(friend, ~best, nodes: uid(v), iterations: "3") in memory, after reading the edges of the selected graph nodes | v`,
		`r: distances(friend, from: uid(0x1)) in memory, after following the edges from the start`,
	} {
		if got := planOf(t, f, text); !strings.Contains(got, want) {
			t.Errorf("the plan lacks %s:\n%s", want, got)
		}
	}
	res, err := execute(t, f, text, Options{Profile: true})
	if err != nil {
		t.Fatal(err)
	}
	if cost := res.Profile[1].Cost; cost == nil || cost.Rows != 7 || cost.Rounds != 2 {
		t.Errorf("the cost of pagerank is %+v, want 7 edges in 2 rounds", cost)
	}
}
