package procedure

import (
	"cmp"
	"math"
	"slices"

	"dragg/alpha/internal/cypher/function"
	"dragg/alpha/internal/cypher/index"
	"dragg/alpha/internal/cypher/status"
	"dragg/alpha/internal/cypher/store"
	"dragg/alpha/internal/cypher/value"
	"dragg/graph"
	"dragg/query/task"
	"dragg/schema"
)

func indexQueries() []*Procedure {
	name, results := Field{Name: "indexName", Kinds: value.Strings}, slices.Concat(fields(value.Nodes, "node"), fields(value.Floats, "score"))
	return []*Procedure{{
		Name: "db.index.vector.queryNodes", Description: "Finds the nodes with the most similar vectors, the best first.",
		Args:    []Field{name, {Name: "numberOfNearestNeighbours", Kinds: value.Ints}, {Name: "query", Kinds: value.Lists}},
		Results: results, Call: queryVector,
	}, {
		Name: "db.index.fulltext.queryNodes", Description: "Finds the nodes whose texts fit a query, the best first. Options: skip, limit.",
		Args:    []Field{name, {Name: "queryString", Kinds: value.Strings}, optionsArgument},
		Results: results, Call: queryText,
	}}
}

// searchIndex returns the usable index with a name and a kind.
func searchIndex(c *Context, name value.Value, kind string) (*index.Index, error) {
	for _, x := range index.Declared(c.Graph.Schema) {
		if x.Name == name.Str() && x.Kind == kind {
			return x, checkIndexes(c, x)
		}
	}
	return nil, status.New(status.ProcedureFailed, "There is no such %s schema index: %.100s. SHOW INDEXES lists the names", kind, name.Str())
}

// hit is a node that a search has found.
type hit struct {
	node  graph.UID
	score float64
}

// hitBytes is the size of a hit.
const hitBytes = 16

// bestHits sorts hits, and returns the first n.
func bestHits(hits []hit, n int) []hit {
	slices.SortFunc(hits, func(a, b hit) int { return cmp.Or(cmp.Compare(b.score, a.score), cmp.Compare(a.node, b.node)) })
	return hits[:min(n, len(hits))]
}

func emitHits(hits []hit, emit Emit) (err error) {
	for i := 0; i < len(hits) && err == nil; i++ {
		err = emit(value.OfNode(hits[i].node), value.OfFloat(float64(float32(hits[i].score))))
	}
	return err
}

// readNodes is the number of nodes whose properties a procedure holds at a time.
const readNodes = 256

// eachRow calls visit with some fields of each node. The nodes must be ascending, and visit must not keep the values.
func eachRow(g *store.Graph, nodes []graph.UID, list []store.Field, visit func(graph.UID, []value.Value)) error {
	reads, row := make([]store.Read, len(list)), make([]value.Value, len(list))
	for piece := range slices.Chunk(nodes, readNodes) {
		mark := g.Meter.Mark()
		for k, f := range list {
			reads[k] = store.Read{Field: f, Nodes: piece}
		}
		if err := g.ReadFields(reads); err != nil {
			return err
		}
		for i, u := range piece {
			if err := g.Context().Err(); err != nil {
				return err
			}
			for k := range reads {
				row[k] = reads[k].Values[i]
			}
			visit(u, row)
		}
		g.Meter.ReturnTo(mark)
	}
	return nil
}

func queryVector(c *Context, args []value.Value, emit Emit) error {
	x, err := searchIndex(c, args[0], schema.NamedVector)
	if err != nil {
		return err
	}
	s := vectorSearch{Graph: c.Graph, index: x, count: int(min(args[1].Int(), math.MaxInt32)), query: args[2]}
	s.measure = function.Lookup("vector.similarity.cosine")
	if x.Metric() == schema.Euclidean {
		s.measure = function.Lookup("vector.similarity.euclidean")
	}
	if s.count < 1 {
		return status.New(status.ProcedureFailed, "the number of neighbors must be at least 1, but is %s", args[1])
	}
	if _, err := s.measure.Call(nil, []value.Value{s.query, s.query}); err != nil {
		return status.New(status.ProcedureFailed, "the query is no valid vector: %v", err)
	}
	if n, ok := x.Config().Get(index.Dimensions); ok && int(n.Int()) != len(s.query.List()) {
		return status.New(status.ProcedureFailed, "the query has %d dimensions, but the index has %s", len(s.query.List()), n)
	}
	hits, err := s.run()
	if err != nil {
		return err
	}
	return emitHits(hits, emit)
}

// vectorSearch is a search in a vector index. The index of its predicate also has the nodes with other labels.
type vectorSearch struct {
	*store.Graph
	index   *index.Index
	measure *function.Function
	query   value.Value
	count   int
}

func (s *vectorSearch) run() ([]hit, error) {
	p, _ := s.Schema.Attr(s.index.Fields[0], false)
	vector, _ := function.VectorOf(s.query)
	t := task.Task{Kind: task.Nearest, Predicate: p.Name, Search: &task.VectorSearch{K: s.count, Vector: vector, MaxDistance: math.Inf(1)}}
	hasIndex := p.Vector.Metric() == s.index.Metric()
	t.Root = true
	if hasIndex { // often all nodes with the property have the label, and listing them would cost more than the search
		if hits, isComplete, err := s.nearest(t); err != nil || isComplete {
			return hits, err
		}
	}
	labeled, err := s.WithLabel(s.index.Labels, 0)
	if err != nil || labeled.IsEmpty() {
		return nil, err
	}
	t.Root, t.Frontier = false, labeled.Slice()
	if hasIndex {
		if hits, isComplete, err := s.nearest(t); err != nil || isComplete {
			return hits, err
		}
	}
	return s.rank(t.Frontier)
}

// nearest returns the valid ones among the results of a task, and reports whether these suffice.
func (s *vectorSearch) nearest(t task.Task) (hits []hit, isComplete bool, err error) {
	results, err := s.Run(t)
	if err != nil {
		return nil, false, err
	}
	hits, err = s.rank(slices.Sorted(slices.Values(results[0].Targets)))
	return hits, len(hits) == len(results[0].Targets), err
}

// rank returns the best of some nodes. It omits those without the label or a valid vector.
func (s *vectorSearch) rank(nodes []graph.UID) (hits []hit, err error) {
	if err := s.Meter.Borrow(hitBytes * len(nodes)); err != nil {
		return nil, err
	}
	list := []store.Field{{Name: s.index.Keys()[0]}, {Name: s.index.Labels[0], IsLabel: true}}
	err = eachRow(s.Graph, nodes, list, func(u graph.UID, row []value.Value) {
		if score, err := s.measure.Call(nil, []value.Value{row[0], s.query}); err == nil && row[1].IsTrue() {
			hits = append(hits, hit{u, score.Float()})
		}
	})
	return bestHits(hits, s.count), err
}
