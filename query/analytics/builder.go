package analytics

import (
	"cmp"
	"context"
	"math"
	"runtime"
	"slices"

	"dragg/graph"
	"dragg/internal/fault"
)

// Weighting specifies the meaning of the weights of a graph, and thus how several edges between the same nodes become one.
type Weighting uint8

// The meanings of weights.
const (
	Unweighted Weighting = iota
	Strengths            // the edge has the sum of the weights; only their ratios matter
	Lengths              // the edge has the least weight
)

// Config specifies the graph that a Builder builds.
type Config struct {
	Weighting Weighting
	// IsUndirected adds each edge in both directions.
	IsUndirected bool
	// KeepsLoops keeps the edges from a node to itself. Only PageRank accepts them.
	KeepsLoops bool
	// Workers is the maximum number of goroutines of an algorithm. Default: the number of cores.
	Workers int
}

// Edges contains the edges of some graph nodes.
type Edges struct {
	Sources []graph.UID
	// Offsets has one more element than Sources. The edges of Sources[i] are [Offsets[i], Offsets[i+1]) of Targets.
	Offsets []uint32
	Targets []graph.UID
	// Weight returns the weight of the edge to Targets[i], which must be finite and not negative. Without one, the graph gets both nodes
	// but not the edge. An unweighted graph does not call it.
	Weight func(i uint32) (weight float64, ok bool)
	// Forward adds the edges from the sources to the targets, and Backward those from the targets to the sources.
	Forward, Backward bool
}

// Builder collects the nodes and edges of a graph.
type Builder struct {
	cfg    Config
	budget Budget
	// uids contains the nodes in the order in which they were added. Until Build, a Node is an index into it.
	uids    []graph.UID
	numbers map[graph.UID]Node
	// allowed contains the only possible nodes in ascending order, if isRestricted is set.
	allowed      []graph.UID
	isRestricted bool
	chunks       []chunk
	edges        int // number of edges in chunks, with both directions
	bytes        int // reserved memory, which Build releases
}

// chunk contains the edges of one call of AddEdges.
type chunk struct {
	ends              [][2]Node
	weights           []float64 // nil in an unweighted graph
	forward, backward bool
}

// builderNodeBytes is the approximate memory of a node in Builder.uids and Builder.numbers.
const builderNodeBytes = 48

// maxElements is the maximum number of nodes and of edges, which have indexes of 32 bits.
const maxElements = math.MaxInt32 - blockNodes

// NewBuilder returns a builder without nodes.
func NewBuilder(budget Budget, cfg Config) *Builder {
	cfg.Workers = cmp.Or(cfg.Workers, runtime.GOMAXPROCS(0))
	return &Builder{cfg: cfg, budget: budget, numbers: map[graph.UID]Node{}}
}

// Restrict makes later calls ignore all other graph nodes, and their edges. uids must be in ascending order. It does not add them.
func (b *Builder) Restrict(uids []graph.UID) { b.allowed, b.isRestricted = uids, true }

// UIDs returns the graph nodes in the order in which they were added. The caller must not modify them.
func (b *Builder) UIDs() []graph.UID { return b.uids }

// AddNodes adds graph nodes, which need not have edges.
func (b *Builder) AddNodes(ctx context.Context, uids []graph.UID) error {
	for i, u := range uids {
		if isCanceled(ctx, i) {
			break
		}
		if _, err := b.number(u); err != nil {
			return err
		}
	}
	return context.Cause(ctx)
}

// number returns the number of a graph node, which it adds if necessary. It returns none for a node that Restrict excludes.
func (b *Builder) number(u graph.UID) (Node, error) {
	if v, ok := b.numbers[u]; ok {
		return v, nil
	}
	if _, ok := slices.BinarySearch(b.allowed, u); b.isRestricted && !ok {
		return none, nil
	}
	if len(b.uids) >= maxElements {
		return none, fault.Limit(maxElements, "the graph exceeds the limit of %d graph nodes")
	}
	const step = 64 // nodes for each reservation
	if len(b.uids)%step == 0 {
		if err := b.reserve(step * builderNodeBytes); err != nil {
			return none, err
		}
	}
	v := Node(len(b.uids))
	b.uids, b.numbers[u] = append(b.uids, u), v
	return v, nil
}

func (b *Builder) reserve(bytes int) error {
	if err := b.budget.Reserve(bytes); err != nil {
		return err
	}
	b.bytes += bytes
	return nil
}

// AddEdges adds edges and the graph nodes at their ends. It keeps no reference to e.
func (b *Builder) AddEdges(ctx context.Context, e Edges) error {
	c, err := b.newChunk(&e)
	if err != nil {
		return err
	}
	for i, source := range e.Sources {
		if isCanceled(ctx, i) {
			break
		}
		if err := b.addRow(&c, &e, source, e.Offsets[i], e.Offsets[i+1]); err != nil {
			return err
		}
	}
	b.chunks = append(b.chunks, c)
	return context.Cause(ctx)
}

// newChunk returns an empty chunk with the capacity for e.
func (b *Builder) newChunk(e *Edges) (chunk, error) {
	const chunkBytes = 128 // an element of Builder.chunks, with spare capacity
	n, isWeighted := len(e.Targets), b.cfg.Weighting != Unweighted
	if b.edges > maxElements-2*n {
		return chunk{}, fault.Limit(maxElements, "the graph exceeds the limit of %d edges")
	}
	bytes := chunkBytes + 8*n
	if isWeighted {
		bytes += 8 * n
	}
	if err := b.reserve(bytes); err != nil {
		return chunk{}, err
	}
	c := chunk{ends: make([][2]Node, 0, n), forward: e.Forward || b.cfg.IsUndirected, backward: e.Backward || b.cfg.IsUndirected}
	if isWeighted {
		c.weights = make([]float64, 0, n)
	}
	return c, nil
}

// addRow adds the edges [first, end) of e, which begin at source, to c.
func (b *Builder) addRow(c *chunk, e *Edges, source graph.UID, first, end uint32) error {
	if first == end {
		return nil
	}
	from, err := b.number(source)
	if err != nil || from == none {
		return err
	}
	for i := first; i < end; i++ {
		to, err := b.number(e.Targets[i])
		if err != nil {
			return err
		}
		if to == none || to == from && !b.cfg.KeepsLoops {
			continue
		}
		if c.weights != nil {
			w, ok := e.Weight(i)
			if !ok {
				continue
			}
			c.weights = append(c.weights, w)
		}
		c.ends = append(c.ends, [2]Node{from, to})
		if b.edges++; c.forward && c.backward && from != to {
			b.edges++
		}
	}
	return nil
}

// Build returns the graph. The builder must not be used afterwards.
func (b *Builder) Build(ctx context.Context) (*Graph, error) {
	g := &Graph{isUndirected: b.cfg.IsUndirected, budget: b.budget, workers: b.cfg.Workers}
	if err := b.renumber(ctx, g); err != nil {
		return nil, err
	}
	in, err := newAdjacency(b.budget, len(g.UIDs), b.edges, b.cfg.Weighting != Unweighted)
	if err != nil {
		return nil, err
	}
	b.eachEdge(ctx, func(_, to Node, _ float64) { in.count(to) })
	in.startRows()
	b.eachEdge(ctx, func(from, to Node, weight float64) { in.put(to, from, weight) })
	if err := context.Cause(ctx); err != nil {
		return nil, err
	}
	b.chunks = nil
	b.budget.Release(b.bytes)
	if g.out, err = in.transpose(ctx, b.budget); err != nil { // sorts the rows in linear time
		return nil, err
	}
	b.budget.Release(in.bytes())
	if b.cfg.Weighting == Strengths {
		normalize(g.out.weights)
	}
	g.out.mergeEqualEdges(b.cfg.Weighting)
	return g, nil
}

// renumber sets g.UIDs, and changes the ends of all edges to indexes into it.
func (b *Builder) renumber(ctx context.Context, g *Graph) error {
	if err := b.budget.Reserve(8 * len(b.uids)); err != nil {
		return err
	}
	if err := b.reserve(4 * len(b.uids)); err != nil {
		return err
	}
	g.UIDs = slices.Clone(b.uids)
	slices.Sort(g.UIDs)
	final := make([]Node, len(g.UIDs))
	for v, u := range g.UIDs {
		if isCanceled(ctx, v) {
			return context.Cause(ctx)
		}
		final[b.numbers[u]] = Node(v)
	}
	b.uids, b.numbers = nil, nil
	for _, c := range b.chunks {
		for i, e := range c.ends {
			c.ends[i] = [2]Node{final[e[0]], final[e[1]]}
		}
	}
	return nil
}

// eachEdge calls visit for each edge in each of its directions, until the context ends.
func (b *Builder) eachEdge(ctx context.Context, visit func(from, to Node, weight float64)) {
	for _, c := range b.chunks {
		for i, e := range c.ends {
			if isCanceled(ctx, i) {
				return
			}
			weight := 1.0
			if c.weights != nil {
				weight = c.weights[i]
			}
			if c.forward {
				visit(e[0], e[1], weight)
			}
			if c.backward && (!c.forward || e[0] != e[1]) {
				visit(e[1], e[0], weight)
			}
		}
	}
}

// normalize scales weights to less than 1, so that their sums and products are finite. A power of two does not round them.
func normalize(weights []float64) {
	if len(weights) == 0 {
		return
	}
	_, exponent := math.Frexp(slices.Max(weights))
	for i, w := range weights {
		weights[i] = math.Ldexp(w, -exponent)
	}
}

// mergeEqualEdges leaves one edge from a node to another. The rows must be in ascending order.
func (a *adjacency) mergeEqualEdges(weighting Weighting) {
	var kept, e uint32
	for v := range a.nodes() {
		for first := kept; e < a.offsets[v+1]; e++ {
			switch {
			case kept == first || a.targets[kept-1] != a.targets[e]:
				a.targets[kept] = a.targets[e]
				if a.weights != nil {
					a.weights[kept] = a.weights[e]
				}
				kept++
			case weighting == Strengths:
				a.weights[kept-1] += a.weights[e]
			case weighting == Lengths:
				a.weights[kept-1] = min(a.weights[kept-1], a.weights[e])
			}
		}
		a.offsets[v+1] = kept
	}
	a.targets = a.targets[:kept]
	if a.weights != nil {
		a.weights = a.weights[:kept]
	}
}
