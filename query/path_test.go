package query

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/seed"
	"dragg/query/output"
	"dragg/query/task"
	"dragg/schema"
)

// roads returns a random graph with two predicates. reverse is "@reverse" or empty.
func roads(t *testing.T, rng *rand.Rand, nodes, edges int, reverse string) *naiveRunner {
	t.Helper()
	f := newNaiveRunner()
	update, err := schema.Parse("rail: [uid] " + reverse + " .\nroad: [uid] " + reverse + " .\nn: int @index(int) .")
	if err != nil {
		t.Fatal(err)
	}
	f.schema = f.schema.With(update)
	node := func() graph.UID { return graph.UID(1 + rng.IntN(nodes)) }
	for range edges {
		pred := []string{"rail", "road"}[rng.IntN(2)]
		f.put(graph.Pred(pred), node(), entry{to: node(), facets: []graph.Facet{{Key: "slow", Value: types.OfBool(rng.IntN(4) == 0)}}})
	}
	for u := range nodes {
		f.put(graph.Pred("n"), graph.UID(u+1), entry{value: types.OfInt(int64(rng.IntN(10)))})
	}
	return f
}

// incompleteReverse is a runner with incomplete reverse edges.
type incompleteReverse struct{ *naiveRunner }

func (b incompleteReverse) Run(ctx context.Context, ts graph.Timestamp, batch []task.Task) ([]task.Result, error) {
	results, err := b.naiveRunner.Run(ctx, ts, batch)
	for i, t := range batch {
		if t.Optional && t.Reverse {
			results[i] = task.Result{}
		}
	}
	return results, err
}

// TestSearchesAgree compares the algorithms on random graphs with many equally short paths. It searches from one
// end, from both ends, with incomplete reverse edges, and with the search for several paths.
func TestSearchesAgree(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds in one goroutine")
	}
	rng := seed.Rand(t)
	found := 0
	for i := range 500 {
		seed, nodes := rng.Uint64(), 5+rng.IntN(60)
		args := fmt.Sprintf("from: %d, to: %d", 1+rng.IntN(nodes), 1+rng.IntN(nodes))
		if rng.IntN(4) == 0 {
			args += fmt.Sprint(", depth: ", rng.IntN(5))
		}
		if rng.IntN(4) == 0 {
			args += fmt.Sprint(", maxweight: ", rng.IntN(10)-1)
		}
		body := []string{"rail road", "road rail", "rail", "rail @facets(eq(slow, false)) road", "road @filter(gt(n, 2)) rail @filter(lt(n, 8))"}[i%5]
		results := map[string]bool{}
		for _, reverse := range []string{"", "@reverse"} {
			f := roads(t, rand.New(rand.NewPCG(seed, 0)), nodes, 2*nodes, reverse)
			for _, runner := range []task.Runner{f, incompleteReverse{f}} {
				for _, several := range []string{"", ", minweight: 0"} {
					text := fmt.Sprintf("{ shortest(%s%s) { %s } }", args, several, body)
					res, err := Execute(t.Context(), planned(t, f, text), runner, 1, Options{})
					if err != nil {
						t.Fatalf("%s: %v", text, err)
					}
					b, err := res.Output.AppendJSON(nil, output.Options{})
					if err != nil {
						t.Fatal(err)
					}
					results[string(b)] = true
				}
			}
		}
		if len(results) != 1 {
			t.Fatalf("%s { %s }: got different results %v", args, body, results)
		}
		if !results["{}"] {
			found++
		}
	}
	if found < 100 {
		t.Errorf("found only %d paths", found)
	}
}

// TestOrderOfSeveralPaths compares the result with all paths of small random graphs. Paths are sorted by length, and equally
// long ones edge by edge: by the order of the predicates, then by uid.
func TestOrderOfSeveralPaths(t *testing.T) {
	rng := seed.Rand(t)
	for range 100 {
		const nodes = 8
		f := roads(t, rng, nodes, 3*nodes, "")
		var want []string
		var walk func(path string, visited []graph.UID)
		walk = func(path string, visited []graph.UID) {
			at := visited[len(visited)-1]
			if at == 2 {
				want = append(want, fmt.Sprint(len(visited), path))
				return
			}
			for _, pred := range []string{"rail", "road"} {
				for _, e := range f.data[graph.Pred(pred)][at] {
					if !slices.Contains(visited, e.to) {
						walk(fmt.Sprint(path, " ", pred, " ", e.to), append(visited[:len(visited):len(visited)], e.to))
					}
				}
			}
		}
		walk("", []graph.UID{1})
		slices.Sort(want)
		res, err := execute(t, f, `{ shortest(from: 1, to: 2, numpaths: 20) { rail road } }`, Options{})
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, p := range res.Output.Paths {
			text := fmt.Sprint(len(p.Nodes))
			for i, h := range p.Hops {
				text += fmt.Sprint(" ", h.Key, " ", p.Nodes[i+1])
			}
			got = append(got, text)
		}
		if want = want[:min(20, len(want))]; !slices.Equal(got, want) {
			t.Fatalf("got %q\nwant %q", got, want)
		}
	}
}

// TestLongSearch checks that a search may follow more than a million edges.
func TestLongSearch(t *testing.T) {
	g := newGrid(110_000, 10)
	res, err := Execute(t.Context(), gridPlan(t, `{ shortest(from: 1, to: 0xffffffff) { f } }`), g, 1, Options{})
	if err != nil || len(res.Output.Paths) != 0 || g.returned < 1_000_000 {
		t.Errorf("got error %v after %d edges", err, g.returned)
	}
}

// TestSeveralPathsOfDenseGraph searches a graph with too many paths to enumerate them all. It compares the weights of the result
// with the weights of all paths with at most three edges, which include the shortest paths.
func TestSeveralPathsOfDenseGraph(t *testing.T) {
	f := newNaiveRunner()
	update, err := schema.Parse("road: [uid] .")
	if err != nil {
		t.Fatal(err)
	}
	f.schema = f.schema.With(update)
	const nodes = 60
	rng := seed.Rand(t)
	for from := range nodes {
		for to := range nodes {
			if from != to && rng.IntN(2) == 0 {
				f.put(graph.Pred("road"), graph.UID(from+1), entry{to: graph.UID(to + 1), facets: []graph.Facet{
					{Key: "km", Value: types.OfInt(int64(100 + rng.IntN(100)))},
				}})
			}
		}
	}
	for _, limit := range []string{"", ", maxfrontiersize: 100"} {
		res, err := execute(t, f, `{ shortest(from: 1, to: 2, numpaths: 50`+limit+`) { road @facets(km) } }`, Options{PathFrontier: 20_000})
		if err != nil {
			t.Fatal(limit, err)
		}
		var got []float64
		for _, p := range res.Output.Paths {
			got = append(got, p.Weight)
		}
		want := shortWeights(f, 1, 2)[:50]
		if fmt.Sprint(got) != fmt.Sprint(want) {
			t.Errorf("%s: got %v\nwant %v", limit, got, want)
		}
	}
}

// shortWeights returns the weights of the paths with at most three edges, in ascending order.
func shortWeights(f *naiveRunner, from, to graph.UID) []float64 {
	var list []float64
	var walk func(path []graph.UID, weight float64)
	walk = func(path []graph.UID, weight float64) {
		at := path[len(path)-1]
		if at == to {
			list = append(list, weight)
			return
		}
		if len(path) > 3 {
			return
		}
		for _, e := range f.data[graph.Pred("road")][at] {
			if !slices.Contains(path, e.to) {
				walk(append(path[:len(path):len(path)], e.to), weight+float64(e.facets[0].Value.Int()))
			}
		}
	}
	walk([]graph.UID{from}, 0)
	slices.Sort(list)
	return list
}
