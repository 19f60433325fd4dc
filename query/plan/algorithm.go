package plan

import (
	"errors"
	"fmt"
	"slices"

	"dragg/dql"
	"dragg/graph"
	"dragg/schema"
)

// Graph specifies how the graph of an algorithm is read.
type Graph struct {
	// Sources contains each predicate of the algorithm once, unless it does not exist or the user may not read it.
	Sources []EdgeSource
	// Nodes selects the graph nodes. If it is nil, these are the ends of the edges.
	Nodes *Function
	// IsUndirected reports that each edge counts in both directions.
	IsUndirected bool
	// IsExplored reports that only the edges that the start of distances reaches are read, with a round for each step.
	IsExplored bool
	// ScoreVar is the variable from which the filter and order of the block read score(). Its name differs between blocks.
	ScoreVar string
}

// EdgeSource is a predicate of a Graph.
type EdgeSource struct {
	Pred graph.Predicate
	// Reverse reports that the tasks read ~Pred, because the user may read nothing else.
	Reverse bool
	// Forward reports that the graph has the edges in the direction in which they are read, and Backward that it has the opposite ones.
	Forward, Backward bool
	// canReadBackward reports that tasks can also read the opposite edges.
	canReadBackward bool
}

// planAlgorithm plans a graph algorithm. A predicate that the user may not read counts as one without edges.
func (b *Builder) planAlgorithm(fn *Function, f *dql.Func) (err error) {
	a := f.Algorithm
	b.algorithms++
	g := &Graph{IsUndirected: f.Name == dql.Louvain, ScoreVar: fmt.Sprintf("%s of algorithm %d", dql.ScoreVar, b.algorithms)}
	if f.Name == dql.PageRank || f.Name == dql.Distances || f.Name == dql.Betweenness || f.Name == dql.Jaccard {
		g.IsUndirected = !a.IsDirected
	}
	fn.Kind, fn.Graph = RunsAlgorithm, g
	fn.splitUIDs()
	for _, attr := range a.Edges {
		if err := b.addEdgeSource(g, f.Name, attr); err != nil {
			return err
		}
	}
	fn.forbidden = len(g.Sources) == 0 && slices.ContainsFunc(a.Edges, func(attr dql.Attr) bool { return b.Schema.Forbids(attr.Name) })
	if fn.forbidden { // like other functions, it finds nothing
		fn.UIDs, fn.Vars = nil, nil
		return nil
	}
	// Following edges in both directions reads each one twice, which only pays if a depth limits the search.
	g.IsExplored = f.Name == dql.Distances && !slices.ContainsFunc(g.Sources, func(s EdgeSource) bool {
		return s.Backward && (!s.canReadBackward || s.Forward && a.Depth < 0)
	})
	if a.Nodes != nil {
		g.Nodes, err = b.function(a.Nodes)
	}
	return err
}

// addEdgeSource adds a predicate to the graph of an algorithm. Reverse edges need no @reverse, because the graph is turned in memory.
func (b *Builder) addEdgeSource(g *Graph, algorithm string, attr dql.Attr) error {
	def := b.findPredicate(attr.Name, attr.Reverse)
	if def == nil {
		return nil
	}
	if !def.IsUID() {
		return fmt.Errorf("%s needs predicates with edges, but %s has values of type %s", algorithm, attr.Name, def.Type)
	}
	pred := b.Schema.Resolve(attr.Name)
	isShown := b.Schema.Shows(pred)
	if !isShown {
		if _, err := b.lookUpPredicate(attr); err != nil {
			return err
		}
	}
	i := slices.IndexFunc(g.Sources, func(s EdgeSource) bool { return s.Pred == pred })
	if i < 0 {
		i = len(g.Sources)
		g.Sources = append(g.Sources, EdgeSource{
			Pred: pred, Reverse: !isShown, canReadBackward: isShown && def.Reverse && def.IndexReady(schema.BuildingReverse),
		})
	}
	s := &g.Sources[i]
	s.Forward = s.Forward || g.IsUndirected || attr.Reverse == s.Reverse
	s.Backward = s.Backward || g.IsUndirected || attr.Reverse != s.Reverse
	return nil
}

// operation describes how the graph is read.
func (g *Graph) operation() string {
	switch {
	case len(g.Sources) == 0:
		return " without edges: no predicate exists"
	case g.IsExplored:
		return " in memory, after following the edges from the start, one round per frontier"
	case g.Nodes != nil:
		return " in memory, after reading the edges of the selected graph nodes"
	}
	return " in memory, after reading all edges"
}

// errScoreVar reports that a filter or an order uses score() although the scores are not known before it.
var errScoreVar = errors.New("a filter or an order can only use score() at the root of a block with a graph algorithm, such as " +
	"pagerank(...). Elsewhere, write s as score(), and use val(s) in another block")

// resolveVar returns the variable that a filter or an order reads for a name in the document.
func (b *Builder) resolveVar(name string) (string, error) {
	switch {
	case name != dql.ScoreVar:
		return name, nil
	case b.scoreVar == "":
		return "", errScoreVar
	}
	return b.scoreVar, nil
}

// bindScore makes a comparison of score() read the scores of its block.
func (b *Builder) bindScore(fn *Function) error {
	name, err := b.resolveVar(fn.Src.Var)
	if name != fn.Src.Var {
		bound := *fn.Src // the document must not change
		bound.Var, fn.Src = name, &bound
	}
	return err
}

// errGroupScore reports that @groupby(score()) is not at the root of a block with scores.
var errGroupScore = errors.New("@groupby(score()) is only possible at the root of a block whose function has scores, such as " +
	"components(...). Elsewhere, store score() in a variable and write @groupby(val(x))")

// namesGraphNodes reports whether the values of a key of @groupby are graph nodes, or would be if its predicate existed.
func (k *groupKey) namesGraphNodes() bool {
	if k.IsComputed() {
		return k.isCommunity
	}
	return k.Edges || k.Def == nil
}

// IsComputed reports whether the key is val(x) or score(). No tablet has its values, and Def is nil.
func (k *groupKey) IsComputed() bool { return k.VarName != "" || k.IsScore }
