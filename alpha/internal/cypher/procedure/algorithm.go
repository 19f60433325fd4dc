package procedure

import (
	"context"
	"math"
	"slices"
	"strings"

	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/storedname"
	"dragg/query/analytics"
	"dragg/query/task"
)

// algorithm describes a procedure that runs an algorithm of package analytics. docs/algorithms.md defines the results.
type algorithm struct {
	name, description string
	result            Field
	// options are its options besides labels, nodes and types.
	options []string
	// configure reads the options, adjusts the graph, and returns the computation.
	configure func(o *options, cfg *analytics.Config) computation
}

// computation returns the result for each node of a graph. A node with null has no row. from contains the nodes of the option from.
type computation = func(ctx context.Context, g *analytics.Graph, from []analytics.Node) (func(node int) value.Value, error)

const maxIterations = 10_000

func algorithms() (list []*Procedure) {
	score, community := Field{Name: "score", Kinds: value.Floats}, Field{Name: "community", Kinds: value.Ints}
	for _, a := range []algorithm{
		{"pageRank", "Ranks the nodes by PageRank.", score, []string{"directed", "weight", "from", "iterations", "damping"}, pageRank},
		{"betweenness", "Counts the shortest paths through each node.", score, []string{"directed", "samples"}, betweenness},
		{"jaccard", "Computes the share of common neighbors with the nodes of from.", score, []string{"directed", "from"}, jaccard},
		{"clustering", "Computes the share of the pairs of neighbors that are connected.", score, []string{"directed"}, clustering},
		{"triangles", "Counts the triangles with each node.", Field{Name: "triangles", Kinds: value.Ints}, nil, triangles},
		{"components", "Finds the connected components.", community, nil, components((*analytics.Graph).Components)},
		{"strongComponents", "Finds the strongly connected components.", community, nil, components((*analytics.Graph).StrongComponents)},
		{"louvain", "Finds communities by their modularity.", community, []string{"weight", "iterations", "resolution"}, louvain},
		{"labelPropagation", "Finds communities by passing labels.", community, []string{"weight", "iterations"}, labelPropagation},
		{
			"distances", "Computes the distances from the nodes of from.",
			Field{Name: "distance", Kinds: value.Numbers},
			[]string{"directed", "weight", "from"},
			distances,
		},
	} {
		a.name, a.options = "algo."+a.name, append([]string{"labels", "nodes", "types"}, a.options...)
		list = append(list, &Procedure{
			Name: a.name, Description: a.description + " Options: " + strings.Join(a.options, ", ") + ".",
			Args: []Field{optionsArgument}, Results: []Field{{Name: "node", Kinds: value.Nodes}, a.result}, Call: a.call,
		})
	}
	return list
}

// heldMemory implements analytics.Budget.
type heldMemory struct {
	meter *store.Meter
	bytes int
}

// Reserve implements analytics.Budget.
func (m *heldMemory) Reserve(bytes int) error {
	err := m.meter.Hold(bytes)
	if err == nil {
		m.bytes += bytes
	}
	return err
}

// Release implements analytics.Budget.
func (m *heldMemory) Release(bytes int) {
	m.bytes -= bytes
	m.meter.Release(bytes)
}

func (a algorithm) call(c *Context, args []value.Value, emit Emit) error {
	o, cfg := newOptions(a.name, args[0], a.options...), analytics.Config{}
	if o.text("weight") != "" {
		cfg.Weighting = analytics.Strengths
	}
	compute := a.configure(o, &cfg)
	from, _ := o.nodes("from")
	memory := &heldMemory{meter: c.Graph.Meter}
	defer func() { memory.Release(memory.bytes) }()
	g, err := readGraph(c.Graph, o, from, analytics.NewBuilder(memory, cfg), cfg.IsUndirected)
	if err != nil {
		return err
	}
	var sources []analytics.Node
	for _, u := range from {
		if node, ok := g.Find(u); ok {
			sources = append(sources, node)
		}
	}
	resultOf, err := compute(c.Graph.Context(), g, sources)
	for i := 0; i < len(g.UIDs) && err == nil; i++ {
		if v := resultOf(i); !v.IsNull() {
			err = emit(value.OfNode(g.UIDs[i]), v)
		}
	}
	return err
}

// readGraph returns the graph that the options select.
func readGraph(g *store.Graph, o *options, from []graph.UID, b *analytics.Builder, isUndirected bool) (*analytics.Graph, error) {
	names, weight := o.names("types"), o.text("weight")
	nodes, isSelected, err := o.selection(g)
	if err != nil {
		return nil, err
	}
	if isSelected {
		b.Restrict(nodes)
	}
	if err := b.AddNodes(g.Context(), slices.Concat(nodes, from)); err != nil {
		return nil, err
	}
	for _, name := range names {
		g.NoteUnknownType(name)
	}
	var facets *task.Facets
	if weight != "" {
		facets = &task.Facets{Keys: []string{storedname.OfFacet(weight)}}
	}
	hasEdges, hasWeights := false, weight == ""
	err = g.EachEdges(g.Types(names), facets, func(_ int, starts []graph.UID, res *task.Result) error {
		if err := g.Meter.CountEdges(len(res.Targets)); err != nil {
			return err
		}
		hasEdges = hasEdges || len(res.Targets) > 0
		return b.AddEdges(g.Context(), analytics.Edges{
			Sources: starts, Offsets: res.Offsets, Targets: res.Targets, Forward: true, Backward: isUndirected,
			Weight: func(i uint32) (float64, bool) {
				w, ok := weightOf(res.Facets, i)
				hasWeights = hasWeights || ok
				return w, ok
			},
		})
	})
	if err == nil && hasEdges && !hasWeights {
		o.fail("finds no relationship whose property %.100s is a number from 0: check the option weight", weight)
		err = o.err
	}
	if err != nil {
		return nil, err
	}
	return b.Build(g.Context())
}

// weightOf returns the only facet of an edge, and whether it is a finite number from 0.
func weightOf(facets [][]graph.Facet, i uint32) (float64, bool) {
	if facets == nil || len(facets[i]) == 0 {
		return 0, false
	}
	switch v := facets[i][0].Value; v.Type() {
	case types.Int:
		return float64(v.Int()), v.Int() >= 0
	case types.Float:
		return v.Float(), v.Float() >= 0 && !math.IsInf(v.Float(), 1)
	}
	return 0, false
}

// scores returns the results for a list of floats. With onlyPositive, a node with the score 0 has none.
func scores(list []float64, onlyPositive bool) func(int) value.Value {
	return func(i int) value.Value {
		if onlyPositive && list[i] <= 0 {
			return value.Value{}
		}
		return value.OfFloat(list[i])
	}
}

// communities returns the id of the node that names the community of each node.
func communities(g *analytics.Graph, labels []analytics.Node) func(int) value.Value {
	return func(i int) value.Value { return value.OfInt(int64(g.UIDs[labels[i]])) }
}

func (o *options) requireFrom() {
	if _, ok := o.nodes("from"); !ok {
		o.fail("needs the option from, with a node or a list of nodes")
	}
}

func pageRank(o *options, cfg *analytics.Config) computation {
	cfg.IsUndirected, cfg.KeepsLoops = !o.flag("directed", true), true
	iterations, damping := o.integer("iterations", 20, 1, maxIterations), o.number("damping", 0.85, 0, 1)
	_, isPersonal := o.nodes("from")
	return func(ctx context.Context, g *analytics.Graph, from []analytics.Node) (func(int) value.Value, error) {
		if isPersonal {
			ranks, err := g.PageRankFrom(ctx, from, iterations, damping)
			return scores(ranks, true), err
		}
		ranks, err := g.PageRank(ctx, iterations, damping)
		return scores(ranks, false), err
	}
}

func betweenness(o *options, cfg *analytics.Config) computation {
	cfg.IsUndirected = !o.flag("directed", true)
	samples := o.integer("samples", 0, 1, math.MaxInt32)
	return func(ctx context.Context, g *analytics.Graph, _ []analytics.Node) (func(int) value.Value, error) {
		counts, err := g.Betweenness(ctx, samples)
		return scores(counts, false), err
	}
}

func jaccard(o *options, cfg *analytics.Config) computation {
	cfg.IsUndirected = !o.flag("directed", true)
	o.requireFrom()
	return func(ctx context.Context, g *analytics.Graph, from []analytics.Node) (func(int) value.Value, error) {
		shares, err := g.Jaccard(ctx, from)
		return scores(shares, true), err
	}
}

func clustering(o *options, _ *analytics.Config) computation {
	isDirected := o.flag("directed", false)
	return func(ctx context.Context, g *analytics.Graph, _ []analytics.Node) (func(int) value.Value, error) {
		shares, err := g.Clustering(ctx, isDirected)
		return scores(shares, false), err
	}
}

func triangles(*options, *analytics.Config) computation {
	return func(ctx context.Context, g *analytics.Graph, _ []analytics.Node) (func(int) value.Value, error) {
		counts, err := g.Triangles(ctx)
		return func(i int) value.Value { return value.OfInt(counts[i]) }, err
	}
}

func components(find func(*analytics.Graph, context.Context) ([]analytics.Node, error)) func(*options, *analytics.Config) computation {
	return func(*options, *analytics.Config) computation {
		return func(ctx context.Context, g *analytics.Graph, _ []analytics.Node) (func(int) value.Value, error) {
			labels, err := find(g, ctx)
			return communities(g, labels), err
		}
	}
}

func louvain(o *options, cfg *analytics.Config) computation {
	cfg.IsUndirected = true
	iterations, resolution := o.integer("iterations", 10, 1, maxIterations), o.number("resolution", 1, 1e-6, 1e6)
	return func(ctx context.Context, g *analytics.Graph, _ []analytics.Node) (func(int) value.Value, error) {
		labels, err := g.Louvain(ctx, iterations, resolution)
		return communities(g, labels), err
	}
}

func labelPropagation(o *options, _ *analytics.Config) computation {
	iterations := o.integer("iterations", 10, 1, maxIterations)
	return func(ctx context.Context, g *analytics.Graph, _ []analytics.Node) (func(int) value.Value, error) {
		labels, err := g.LabelPropagation(ctx, iterations)
		return communities(g, labels), err
	}
}

func distances(o *options, cfg *analytics.Config) computation {
	cfg.IsUndirected = !o.flag("directed", true)
	o.requireFrom()
	isWeighted := cfg.Weighting != analytics.Unweighted
	if isWeighted {
		cfg.Weighting = analytics.Lengths
	}
	return func(ctx context.Context, g *analytics.Graph, from []analytics.Node) (func(int) value.Value, error) {
		lengths, err := g.Distances(ctx, from)
		return func(i int) value.Value {
			switch {
			case math.IsInf(lengths[i], 1):
				return value.Value{}
			case isWeighted:
				return value.OfFloat(lengths[i])
			}
			return value.OfInt(int64(lengths[i]))
		}, err
	}
}
