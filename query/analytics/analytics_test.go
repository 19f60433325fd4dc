package analytics

import (
	"cmp"
	"context"
	"errors"
	"math"
	"math/rand/v2"
	"reflect"
	"runtime"
	"slices"
	"sync/atomic"
	"testing"

	"dragg/graph"
	"dragg/internal/seed"
)

// countingBudget is a Budget with a limit, unless that is 0.
type countingBudget struct{ limit, used, reserved int }

var errBudget = errors.New("no memory")

func (b *countingBudget) Reserve(bytes int) error {
	if b.limit > 0 && b.used+bytes > b.limit {
		return errBudget
	}
	b.used, b.reserved = b.used+bytes, b.reserved+bytes
	return nil
}

func (b *countingBudget) Release(bytes int) { b.used -= bytes }

// edgeList is a graph that may have loops and several edges between two nodes.
type edgeList struct {
	nodes int
	edges []edge
}

type edge struct {
	from, to int
	weight   float64
}

func randomEdges(rnd *rand.Rand, nodes, edges int) edgeList {
	l := edgeList{nodes: nodes}
	for range edges {
		l.edges = append(l.edges, edge{rnd.IntN(nodes), rnd.IntN(1 + rnd.IntN(nodes)), float64(1 + rnd.IntN(5))})
	}
	return l
}

func uidOf(v int) graph.UID { return graph.UID(v+1) << 33 }

// input returns the list as the arguments of AddEdges and AddNodes. Each edge has its own row.
func (l edgeList) input() (e Edges, nodes []graph.UID) {
	e = Edges{Offsets: []uint32{0}, Forward: true, Weight: func(i uint32) (float64, bool) { return l.edges[i].weight, true }}
	for i, x := range l.edges {
		e.Sources, e.Targets, e.Offsets = append(e.Sources, uidOf(x.from)), append(e.Targets, uidOf(x.to)), append(e.Offsets, uint32(i+1))
	}
	for v := range l.nodes {
		nodes = append(nodes, uidOf(v))
	}
	return e, nodes
}

func build(ctx context.Context, budget Budget, cfg Config, e Edges, nodes []graph.UID) (*Graph, error) {
	b := NewBuilder(budget, cfg)
	if err := errors.Join(b.AddEdges(ctx, e), b.AddNodes(ctx, nodes)); err != nil {
		return nil, err
	}
	return b.Build(ctx)
}

func (l edgeList) graph(t *testing.T, cfg Config) *Graph {
	t.Helper()
	e, nodes := l.input()
	g, err := build(t.Context(), &countingBudget{}, cfg, e, nodes)
	if err != nil {
		t.Fatal(err)
	}
	return g
}

func (l edgeList) matrix(cfg Config) matrix {
	m := newMatrix(l.nodes)
	add := func(at *float64, weight float64) {
		switch cfg.Weighting {
		case Unweighted:
			*at = 1
		case Strengths:
			*at += weight
		case Lengths:
			*at = min(cmp.Or(*at, weight), weight)
		}
	}
	for _, e := range l.edges {
		if e.from != e.to || cfg.KeepsLoops {
			add(&m[e.from][e.to], e.weight)
		}
		if e.from != e.to && cfg.IsUndirected {
			add(&m[e.to][e.from], e.weight)
		}
	}
	return m
}

// variant is an algorithm with its arguments, and its naive twin.
type variant struct {
	name  string
	cfg   Config
	run   func(ctx context.Context, g *Graph) (any, error)
	naive func(m matrix) any
}

func variants() (list []variant) {
	add := func(name string, cfg Config, run func(context.Context, *Graph) (any, error), naive func(matrix) any) {
		list = append(list, variant{name, cfg, run, naive})
	}
	for _, w := range []Weighting{Unweighted, Strengths} {
		for _, isUndirected := range []bool{false, true} {
			add("pagerank", Config{Weighting: w, IsUndirected: isUndirected, KeepsLoops: true},
				func(ctx context.Context, g *Graph) (any, error) { return g.PageRank(ctx, 7, 0.8) },
				func(m matrix) any { return m.pageRank(7, 0.8) })
			add("distances", Config{Weighting: w * Lengths, IsUndirected: isUndirected},
				func(ctx context.Context, g *Graph) (any, error) {
					return g.Distances(ctx, []Node{Node(len(g.UIDs) / 2)})
				},
				func(m matrix) any { return m.distances()[len(m)/2] })
		}
		add("labels", Config{Weighting: w},
			func(ctx context.Context, g *Graph) (any, error) { return g.LabelPropagation(ctx, 5) },
			func(m matrix) any { return m.labelPropagation(5) })
		for _, resolution := range []float64{1, 1.5} {
			add("louvain", Config{Weighting: w, IsUndirected: true},
				func(ctx context.Context, g *Graph) (any, error) { return g.Louvain(ctx, 4, resolution) },
				func(m matrix) any { return m.louvain(4, resolution) })
		}
	}
	add("components", Config{},
		func(ctx context.Context, g *Graph) (any, error) { return g.Components(ctx) },
		func(m matrix) any { return m.symmetric().strongComponents() })
	add("strong components", Config{},
		func(ctx context.Context, g *Graph) (any, error) { return g.StrongComponents(ctx) },
		func(m matrix) any { return m.strongComponents() })
	add("triangles", Config{},
		func(ctx context.Context, g *Graph) (any, error) { return g.Triangles(ctx) },
		func(m matrix) any { counts, _ := m.symmetric().closedPairs(); return scaled(counts, 1, 2) })
	add("clustering", Config{},
		func(ctx context.Context, g *Graph) (any, error) { return g.Clustering(ctx, false) },
		func(m matrix) any { _, fractions := m.symmetric().closedPairs(); return fractions })
	add("directed clustering", Config{},
		func(ctx context.Context, g *Graph) (any, error) { return g.Clustering(ctx, true) },
		func(m matrix) any { _, fractions := m.closedPairs(); return fractions })
	const samples = 20
	for directions, isUndirected := range map[int]bool{1: false, 2: true} {
		add("betweenness", Config{IsUndirected: isUndirected},
			func(ctx context.Context, g *Graph) (any, error) { return g.Betweenness(ctx, samples) },
			func(m matrix) any {
				sources := identity(len(m))
				slices.SortFunc(sources, func(a, b Node) int { return cmp.Compare(scramble(uidOf(int(a))), scramble(uidOf(int(b)))) })
				sources = sources[:min(samples, len(m))]
				return scaled(m.betweenness(sources), len(m), len(sources)*directions)
			})
	}
	return list
}

func scaled[T int64 | float64](list []T, numerator, denominator int) []T {
	for i := range list {
		list[i] = list[i] * T(numerator) / T(denominator)
	}
	return list
}

func isClose(a, b float64) bool { return a == b || math.Abs(a-b) <= 1e-9*min(a, b) }

// Each algorithm returns the same as its naive twin on random graphs, from sparse to dense ones.
func TestAgreesWithNaive(t *testing.T) {
	rnd := seed.Rand(t)
	for range seed.Rounds(60, 2000) {
		nodes := 1 + rnd.IntN(30)
		l := randomEdges(rnd, nodes, rnd.IntN(1+nodes*(1+rnd.IntN(5))))
		for _, v := range variants() {
			got, err := v.run(t.Context(), l.graph(t, v.cfg))
			want := v.naive(l.matrix(v.cfg))
			floats, ok := want.([]float64)
			if err != nil || ok && !slices.EqualFunc(got.([]float64), floats, isClose) || !ok && !reflect.DeepEqual(got, want) {
				t.Fatalf("%s %+v on %v: %v\ngot  %v\nwant %v", v.name, v.cfg, l, err, got, want)
			}
		}
	}
}

// largeEdges returns a graph with several blocks, and with weights whose sums depend on their order.
func largeEdges(t *testing.T) edgeList {
	l := randomEdges(seed.Rand(t), 4*blockNodes+7, 16*blockNodes)
	for i := range l.edges {
		l.edges[i].weight /= 7
	}
	return l
}

func TestSameBitsWithAnyWorkers(t *testing.T) {
	l := largeEdges(t)
	for _, v := range variants() {
		g := l.graph(t, v.cfg)
		var want any
		for _, g.workers = range []int{1, 2, 7} {
			got, err := v.run(t.Context(), g)
			if want == nil {
				want = got
			}
			if err != nil || !reflect.DeepEqual(got, want) {
				t.Errorf("%s %+v has another result with %d workers: %v", v.name, v.cfg, g.workers, err)
			}
		}
	}
}

// endingContext ends after some checks.
type endingContext struct {
	context.Context // it is a context
	cancel          context.CancelFunc
	checks          atomic.Int64
}

func (c *endingContext) Err() error {
	if c.checks.Add(-1) < 0 {
		c.cancel()
	}
	return c.Context.Err()
}

// An algorithm checks the context after the graph is built, and returns the error whichever check finds it.
func TestCancellation(t *testing.T) {
	e, nodes := randomEdges(seed.Rand(t), blockNodes+9, 2*blockNodes).input()
	for _, v := range variants() {
		ofBuild := int64(math.MaxInt64)
		for checks := int64(0); ; checks += 1 + checks/16 {
			ctx := &endingContext{}
			ctx.Context, ctx.cancel = context.WithCancel(t.Context())
			ctx.checks.Store(checks)
			g, err := build(ctx, &countingBudget{}, v.cfg, e, nodes)
			if err == nil {
				ofBuild = min(ofBuild, checks)
				_, err = v.run(ctx, g)
			}
			ended := ctx.Context.Err()
			ctx.cancel()
			if !errors.Is(err, ended) || ended == nil && checks == ofBuild {
				t.Fatalf("%s after %d checks: got error %v, the context has %v", v.name, checks, err, ended)
			}
			if ended == nil {
				break
			}
		}
	}
}

// The reservations cover the memory that an algorithm allocates. With less memory, it fails or has the same result with fewer workers.
func TestBudget(t *testing.T) {
	l := largeEdges(t)
	for _, v := range variants() {
		v.cfg.Workers = 3
		g, budget := l.graph(t, v.cfg), &countingBudget{}
		g.budget = budget
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		want, err := v.run(t.Context(), g)
		runtime.ReadMemStats(&after)
		if allocated := int(after.TotalAlloc - before.TotalAlloc); err != nil || allocated > budget.reserved*5/4+8<<10 { // sizes are rounded
			t.Errorf("%s allocated %d bytes and reserved %d: %v", v.name, allocated, budget.reserved, err)
		}
		for _, limit := range []int{1, budget.used / 2, budget.used - 1} {
			g.budget = &countingBudget{limit: limit}
			if got, err := v.run(t.Context(), g); !errors.Is(err, errBudget) && (limit == 1 || !reflect.DeepEqual(got, want)) {
				t.Errorf("%s with %d bytes has another result: %v", v.name, limit, err)
			}
		}
	}
}

func TestEmptyGraph(t *testing.T) {
	for _, v := range variants() {
		if v.name == "distances" { // has no source
			v.run = func(ctx context.Context, g *Graph) (any, error) { return g.Distances(ctx, nil) }
		}
		if got, err := v.run(t.Context(), edgeList{}.graph(t, v.cfg)); err != nil || reflect.ValueOf(got).Len() > 0 {
			t.Errorf("%s: %v, %v", v.name, got, err)
		}
	}
}

// A chain of 1,100 diamonds has more shortest paths than a float can count. Half of those across a diamond pass through each side.
func TestBetweennessOfManyPaths(t *testing.T) {
	const diamonds = 1100
	l := edgeList{nodes: 3*diamonds + 1}
	for v := 0; v < 3*diamonds; v += 3 {
		l.edges = append(l.edges, edge{v, v + 1, 1}, edge{v, v + 2, 1}, edge{v + 1, v + 3, 1}, edge{v + 2, v + 3, 1})
	}
	got, err := l.graph(t, Config{}).Betweenness(t.Context(), 0)
	if err != nil {
		t.Fatal(err)
	}
	for v := 0; v < 3*diamonds; v += 3 {
		if want := float64((v+1)*(l.nodes-v-3)) / 2; !isClose(got[v+1], want) {
			t.Fatalf("node %d: got %v, want %v", v+1, got[v+1], want)
		}
	}
}

// Only the ratios of strengths matter, also if their sums would overflow. A weight of 0 is like no edge.
func TestExtremeStrengths(t *testing.T) {
	l := randomEdges(seed.Rand(t), 30, 90)
	for _, factor := range []float64{0x1p1020, 0x1p-1060} {
		extreme := edgeList{l.nodes + 1, []edge{{l.nodes, 0, 0}}}
		for _, e := range l.edges {
			extreme.edges = append(extreme.edges, edge{e.from, e.to, e.weight * factor})
		}
		for _, v := range variants() {
			if v.cfg.Weighting != Strengths {
				continue
			}
			got, err1 := v.run(t.Context(), extreme.graph(t, v.cfg))
			want, err2 := v.run(t.Context(), edgeList{l.nodes + 1, l.edges}.graph(t, v.cfg))
			if err := errors.Join(err1, err2); err != nil || !reflect.DeepEqual(got, want) {
				t.Errorf("%s with weights times %g: %v\ngot  %v\nwant %v", v.name, factor, err, got, want)
			}
		}
	}
}
