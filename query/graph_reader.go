package query

import (
	"fmt"
	"math"
	"slices"

	"dragg/dql"
	"dragg/graph"
	"dragg/query/analytics"
	"dragg/query/plan"
	"dragg/query/task"
)

// graphReader reads the graph of an algorithm with ordinary tasks. It reads one chunk in each round, and keeps only its compact form.
type graphReader struct {
	run   *execution
	level *level
	*plan.Graph
	args    *dql.Algorithm
	memory  graphMemory
	builder *analytics.Builder
	facets  *task.Facets // selects the weights; nil without them
	nodes   []graph.UID  // the result of Graph.Nodes
	start   []graph.UID  // the graph nodes of the option from

	chunkNodes int // number of graph nodes in the next chunk
	// hasEdges reports that an edge was read, and hasWeights that one had a valid weight.
	hasEdges, hasWeights bool
}

// graphMemory is the part of a query's memory that a graph and its algorithm use. It implements analytics.Budget.
type graphMemory struct {
	*limiter
	bytes int
}

// Reserve implements analytics.Budget.
func (m *graphMemory) Reserve(bytes int) error {
	err := m.reserveMemory(bytes)
	if err == nil {
		m.bytes += bytes
	}
	return err
}

// Release implements analytics.Budget.
func (m *graphMemory) Release(bytes int) {
	m.bytes -= bytes
	m.releaseMemory(bytes)
}

// The number of graph nodes in a chunk follows the size of the previous result.
const (
	firstChunkNodes = 1024
	maxChunkNodes   = 1 << 16  // limits the result after a range of graph nodes with few edges
	chunksGrow      = 4        // maximum ratio of a chunk to the previous one
	maxChunkBytes   = 16 << 20 // aim for the size of a result
	chunksInMemory  = 16       // minimum ratio of the memory of the query to this aim
)

// maxExploredSteps is the number of steps after which a search without a depth reads the whole graph, to save rounds on long paths.
const maxExploredSteps = 1000

// read reads the graph, and then calls continuation.
func (g *graphReader) read(continuation func() error) error {
	if g.Nodes == nil {
		return g.readFromStart(continuation)
	}
	return g.findNodes(func(nodes []graph.UID) error {
		g.nodes = nodes
		g.builder.Restrict(nodes)
		return g.readFromStart(continuation)
	})
}

// findNodes calls continuation with the result of the option nodes, in ascending order.
func (g *graphReader) findNodes(continuation func([]graph.UID) error) error {
	fn := g.Nodes
	if fn.Kind != plan.EvaluatedByTablet {
		uids, ascending, err := g.run.localRoot(fn)
		if err != nil {
			return err
		}
		if !ascending {
			uids = slices.Compact(slices.Sorted(slices.Values(uids)))
		}
		return continuation(uids)
	}
	texts, ok, err := g.run.functionTexts(fn)
	if err != nil {
		return err
	}
	if !ok {
		return continuation(nil)
	}
	t := task.Task{Kind: task.Match, Root: true, Predicate: fn.Pred, Reverse: fn.Reverse, Langs: fn.Langs, Func: fn.TaskFunc(texts, nil)}
	return g.request(t, func(res *task.Result) error { return continuation(res.Set.Slice()) })
}

// request adds a task to the next round. The memory of its result counts as that of the graph.
func (g *graphReader) request(t task.Task, continuation func(*task.Result) error) error {
	return g.run.rounds.enqueue(g.level, []task.Task{t}, func(_ *level, res []task.Result) error {
		g.memory.bytes += res[0].Bytes() // which the scheduler has reserved
		return continuation(&res[0])
	})
}

func (g *graphReader) readFromStart(continuation func() error) error {
	if err := g.builder.AddNodes(g.run.ctx, g.start); err != nil {
		return err
	}
	if g.IsExplored {
		return g.explore(0, 0, continuation)
	}
	if err := g.builder.AddNodes(g.run.ctx, g.nodes); err != nil {
		return err
	}
	return g.readAll(g.Sources, continuation)
}

// readAll reads all edges of the sources that can belong to the graph.
func (g *graphReader) readAll(sources []plan.EdgeSource, continuation func() error) error {
	if len(sources) == 0 {
		if g.facets != nil && g.hasEdges && !g.hasWeights {
			return fmt.Errorf("%s: no edge has a facet %s with a number from 0: check the option weight", g.level.block.Fn.Name, g.args.Weight)
		}
		return continuation()
	}
	g.chunkNodes = firstChunkNodes
	next := func() error { return g.readAll(sources[1:], continuation) }
	if g.Nodes != nil {
		return g.readEdges(sources[0], g.nodes, next)
	}
	return g.scan(sources[0], 0, next)
}

// scan reads the edges of all graph nodes with a uid above after.
func (g *graphReader) scan(s plan.EdgeSource, after graph.UID, continuation func() error) error {
	page := dql.Page{After: after, First: g.chunkNodes}
	t := task.Task{Kind: task.Match, Root: true, Predicate: s.Pred, Reverse: s.Reverse, Func: task.Func{Name: task.Has}, Page: page}
	return g.request(t, func(res *task.Result) error {
		uids, bytes := res.Set.Slice(), res.Bytes()
		return g.readEdges(s, uids, func() error {
			g.memory.Release(bytes)
			if len(uids) < page.First {
				return continuation()
			}
			return g.scan(s, uids[len(uids)-1], continuation)
		})
	})
}

// explore reads the edges of the graph nodes that the last step has found, and then those of their targets. steps is the number of steps
// so far, and known the number of graph nodes before the last one.
func (g *graphReader) explore(steps, known int, continuation func() error) error {
	found := g.builder.UIDs()[known:]
	switch {
	case len(found) == 0 || steps == g.args.Depth:
		return continuation()
	case steps == maxExploredSteps && g.args.Depth < 0:
		return g.readAll(g.Sources, continuation)
	}
	frontier := slices.Sorted(slices.Values(found))
	next := func() error { return g.explore(steps+1, known+len(frontier), continuation) }
	then := func(s plan.EdgeSource, rest func() error) func() error {
		return func() error { return g.readEdges(s, frontier, rest) }
	}
	for _, s := range g.Sources {
		if s.Forward {
			next = then(plan.EdgeSource{Pred: s.Pred, Reverse: s.Reverse, Forward: true}, next)
		}
		if s.Backward {
			next = then(plan.EdgeSource{Pred: s.Pred, Reverse: !s.Reverse, Forward: true}, next)
		}
	}
	return next()
}

// readEdges adds the edges of uids, which must be in ascending order, to the graph.
func (g *graphReader) readEdges(s plan.EdgeSource, uids []graph.UID, continuation func() error) error {
	if len(uids) == 0 {
		return continuation()
	}
	n := min(len(uids), g.chunkNodes)
	t := task.Task{Kind: task.Edges, Predicate: s.Pred, Reverse: s.Reverse, Frontier: uids[:n:n], Facets: g.facets}
	return g.request(t, func(res *task.Result) error {
		g.hasEdges = g.hasEdges || len(res.Targets) > 0
		if err := g.builder.AddEdges(g.run.ctx, analytics.Edges{
			Sources: t.Frontier, Offsets: res.Offsets, Targets: res.Targets, Forward: s.Forward, Backward: s.Backward,
			Weight: func(i uint32) (float64, bool) { return g.weight(res, i) },
		}); err != nil {
			return err
		}
		bytes := res.Bytes()
		g.memory.Release(bytes)
		if n == g.chunkNodes {
			aim := min(maxChunkBytes, g.run.opts.MemoryBytes/chunksInMemory)
			g.chunkNodes = max(1, min(chunksGrow*n, maxChunkNodes, aim/(bytes/n)))
		}
		return g.readEdges(s, uids[n:], continuation)
	})
}

// weight returns the weight of edge i of a result. Like shortest, an algorithm ignores the edges without a valid one.
func (g *graphReader) weight(res *task.Result, i uint32) (float64, bool) {
	facet, ok := facetOf(res.Facets, int(i), g.args.Weight)
	if !ok {
		return 0, false
	}
	w, ok := toWeight(facet)
	ok = ok && w >= 0 && !math.IsInf(w, 1)
	g.hasWeights = g.hasWeights || ok
	return w, ok
}
