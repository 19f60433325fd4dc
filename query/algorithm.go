package query

import (
	"context"
	"fmt"
	"math"
	"slices"

	"dragg/dql"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/query/analytics"
	"dragg/query/task"
)

// startAlgorithm finds the root graph nodes of a block with a graph algorithm. The filter of the block applies to the result.
func (r *execution) startAlgorithm(l *level) error {
	fn := l.block.Fn
	g := &graphReader{
		run: r, level: l, Graph: fn.Graph, args: fn.Src.Algorithm, memory: graphMemory{limiter: &r.limiter}, start: fn.UIDs,
		chunkNodes: firstChunkNodes,
	}
	for _, name := range fn.Vars {
		g.start = merge(g.start, r.variable(name).UIDs)
	}
	cfg := analytics.Config{IsUndirected: g.IsUndirected, KeepsLoops: fn.Name == dql.PageRank}
	if g.args.Weight != "" {
		g.facets, cfg.Weighting = &task.Facets{Keys: []string{g.args.Weight}}, analytics.Strengths
		if fn.Name == dql.Distances {
			cfg.Weighting = analytics.Lengths
		}
	}
	g.builder = analytics.NewBuilder(&g.memory, cfg)
	return g.read(func() error {
		built, err := g.builder.Build(r.ctx)
		if err != nil {
			return err
		}
		s, err := runAlgorithm(r.ctx, built, fn.Src, g.start, &g.memory)
		if err != nil {
			return err
		}
		g.memory.Release(g.memory.bytes)
		return r.scoresFound(l, s)
	})
}

// scores is the result of an algorithm.
type scores struct {
	values *Var
	// order is the default order: by the values of this variable, descending if isDesc is set, and then by uid.
	order  *Var
	isDesc bool
}

// runAlgorithm computes the scores of a graph. Their memory belongs to the query, and not to the graph.
func runAlgorithm(ctx context.Context, g *analytics.Graph, f *dql.Func, start []graph.UID, memory *graphMemory) (scores, error) {
	c, a := scoreConverter{g.UIDs, memory}, f.Algorithm
	var sources []analytics.Node
	for _, u := range start {
		if v, ok := g.Find(u); ok {
			sources = append(sources, v)
		}
	}
	switch f.Name {
	case dql.PageRank:
		if a.HasStart {
			return c.positive(g.PageRankFrom(ctx, sources, a.Iterations, a.Damping))
		}
		return c.floats(g.PageRank(ctx, a.Iterations, a.Damping))
	case dql.Jaccard:
		return c.positive(g.Jaccard(ctx, sources))
	case dql.Components:
		return c.communities(g.Components(ctx))
	case dql.StrongComponents:
		return c.communities(g.StrongComponents(ctx))
	case dql.LabelPropagation:
		return c.communities(g.LabelPropagation(ctx, a.Iterations))
	case dql.Louvain:
		return c.communities(g.Louvain(ctx, a.Iterations, a.Resolution))
	case dql.Triangles:
		return c.counts(g.Triangles(ctx))
	case dql.Clustering:
		return c.floats(g.Clustering(ctx, a.IsDirected))
	case dql.Betweenness:
		return c.floats(g.Betweenness(ctx, a.Samples))
	}
	distances, err := g.Distances(ctx, sources)
	if err != nil {
		return scores{}, err
	}
	v, err := c.variable(func(i int) (types.Value, bool) {
		if d := distances[i]; a.Weight == "" && !math.IsInf(d, 1) {
			return types.OfInt(int64(d)), a.Depth < 0 || int(d) <= a.Depth
		}
		return types.OfFloat(distances[i]), !math.IsInf(distances[i], 1)
	})
	return scores{values: v, order: v}, err
}

// scoreConverter converts the results of algorithms, or passes their errors on.
type scoreConverter struct {
	uids   []graph.UID
	memory *graphMemory
}

// variable returns a variable with the graph nodes for which valueAt returns a value.
func (c scoreConverter) variable(valueAt func(i int) (types.Value, bool)) (*Var, error) {
	if err := c.memory.reserveMemory((task.TargetBytes + task.ValueBytes) * len(c.uids)); err != nil {
		return nil, err
	}
	v := &Var{UIDs: make([]graph.UID, 0, len(c.uids)), Values: make([]types.Value, 0, len(c.uids))}
	for i, u := range c.uids {
		if x, ok := valueAt(i); ok {
			v.UIDs, v.Values = append(v.UIDs, u), append(v.Values, x)
		}
	}
	return v, nil
}

func (c scoreConverter) floats(list []float64, err error) (scores, error) {
	if err != nil {
		return scores{}, err
	}
	v, err := c.variable(func(i int) (types.Value, bool) { return types.OfFloat(list[i]), true })
	return scores{v, v, true}, err
}

// positive is like floats, but omits the graph nodes with the score 0.
func (c scoreConverter) positive(list []float64, err error) (scores, error) {
	if err != nil {
		return scores{}, err
	}
	v, err := c.variable(func(i int) (types.Value, bool) { return types.OfFloat(list[i]), list[i] > 0 })
	return scores{v, v, true}, err
}

func (c scoreConverter) counts(list []int64, err error) (scores, error) {
	if err != nil {
		return scores{}, err
	}
	v, err := c.variable(func(i int) (types.Value, bool) { return types.OfInt(list[i]), true })
	return scores{v, v, true}, err
}

// communities returns the uid of each label as an int, because ints can be compared, ordered and stored. The order begins with the largest
// community, and keeps the graph nodes of each one together.
func (c scoreConverter) communities(labels []analytics.Node, err error) (s scores, _ error) {
	if err != nil {
		return s, err
	}
	if err := c.memory.Reserve(4 * len(labels)); err != nil {
		return s, err
	}
	sizes := make([]int32, len(labels))
	for _, label := range labels {
		sizes[label]++
	}
	if s.values, err = c.variable(func(i int) (types.Value, bool) { return types.OfInt(int64(c.uids[labels[i]])), true }); err != nil {
		return s, err
	}
	s.order, err = c.variable(func(i int) (types.Value, bool) {
		return types.OfInt(-int64(sizes[labels[i]])<<32 + int64(labels[i])), true
	})
	return s, err
}

// scoresFound filters, orders and paginates the result of an algorithm, and fetches the fields of the block.
func (r *execution) scoresFound(l *level, s scores) error {
	l.block.rankValues = s.values
	r.result.set(l.block.Fn.Graph.ScoreVar, s.values)
	finish := func(uids []graph.UID) error {
		l.rows, l.fetched = oneRow(uids, true), true
		if err := l.orderByScores(r, s); err != nil {
			return err
		}
		return l.order(r, func() error { return r.cutAndDescend(l, false, (*execution).descend) })
	}
	if l.Filter == nil {
		return finish(s.values.UIDs)
	}
	return l.filterStages(r, l.Filter, s.values.UIDs, finish)
}

// sortedRowBytes is the approximate temporary memory for sorting one graph node by its score.
const sortedRowBytes = 96

// orderByScores applies the default order, unless the block has its own or nothing depends on the order.
func (l *level) orderByScores(r *execution, s scores) error {
	doc, n := l.block.Document, len(l.rows.uids)
	if len(l.Order) > 0 || l.Page == (dql.Page{}) && doc.Var == "" && (doc.Kind == dql.VarBlock || len(l.GroupBy) > 0) {
		return nil
	}
	if err := r.reserveMemory(sortedRowBytes * n); err != nil {
		return err
	}
	defer r.releaseMemory(sortedRowBytes * n)
	needed := 0
	if l.Page.First > 0 {
		needed = l.rowsNeeded(&r.limiter)
	}
	rank := ranks(n, []sortKey{{valueColumn: s.order.column(l.rows.uids), desc: s.isDesc}}, needed, r.isCanceled)
	l.rows.order(rank, r.isCanceled)
	l.rows.compact()
	return r.canceledError()
}

// explainLimit adds the next step to the error of a limit if an algorithm was in progress, because its cost follows from the size of the
// graph, and not from the text of the query.
func (r *execution) explainLimit(err error) error {
	i := slices.IndexFunc(r.blocks, func(b blockExecution) bool {
		return b.started && b.rankValues == nil && b.Fn != nil && b.Fn.Graph != nil
	})
	if i < 0 || fault.ClassOf(err) != fault.Exhausted {
		return err
	}
	return fmt.Errorf("%w; %s holds its graph in memory: select a smaller one with the option nodes, or raise --limit-query-edges for "+
		"edges, and --limit-query-memory or --memory-limit for memory", err, r.blocks[i].Fn.Name)
}

// computedKey returns the values of a key of @groupby that is val(name), or score() if name is empty, in the form of a task's result.
func (r *execution) computedKey(l *level, name string) (task.Result, error) {
	v, n := l.block.rankValues, len(l.rows.uids)
	if name != "" || v == nil {
		v = r.variable(name)
	}
	if err := r.reserveMemory((4 + task.ValueBytes) * n); err != nil {
		return task.Result{}, err
	}
	var key level
	column := v.column(l.rows.uids)
	key.setRows(n, column.at)
	return task.Result{Offsets: key.values.offsets, Values: key.values.values}, nil
}
