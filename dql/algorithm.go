package dql

import (
	"math"
	"slices"
	"strconv"
	"strings"
)

// The functions that compute a score for each node of a graph. docs/algorithms.md defines them.
const (
	PageRank         = "pagerank"
	Components       = "components"
	StrongComponents = "strong_components"
	LabelPropagation = "label_propagation"
	Louvain          = "louvain"
	Triangles        = "triangles"
	Clustering       = "clustering"
	Distances        = "distances"
	Betweenness      = "betweenness"
	Jaccard          = "jaccard"
)

// ScoreVar is the name of the variable in a comparison or an order by score(). No other variable can have a name that begins with it.
const ScoreVar = Score + "()"

// Algorithm holds the arguments of a graph algorithm, with the defaults of those that the text omits. The graph nodes of the option from
// are in Func.Args.
type Algorithm struct {
	// Edges contains the predicates of the graph.
	Edges []Attr
	// Nodes selects the graph nodes of the graph. If it is nil, these are the ends of the edges.
	Nodes *Func
	// Weight is the facet with the weights of the edges, or "".
	Weight string
	// IsDirected is the option directed; false for an algorithm without it.
	IsDirected bool
	Iterations int
	Damping    float64
	Resolution float64
	// Depth is the maximum number of edges from the start; -1 means no limit.
	Depth int
	// Samples is the number of graph nodes from which betweenness is estimated; 0 means all.
	Samples int
	// HasStart reports that the option from is given. It may have no graph nodes.
	HasStart bool
}

// algorithmSyntax returns the defaults of an algorithm, and its options except nodes, which all have.
func algorithmSyntax(name string) (defaults Algorithm, options []string, ok bool) {
	switch name {
	case PageRank:
		options = []string{"iterations", "damping", "weight", "directed", "from"}
		return Algorithm{IsDirected: true, Iterations: 20, Damping: 0.85}, options, true
	case Components, StrongComponents, Triangles:
		return Algorithm{}, nil, true
	case LabelPropagation:
		return Algorithm{Iterations: 10}, []string{"iterations", "weight"}, true
	case Louvain:
		return Algorithm{Iterations: 10, Resolution: 1}, []string{"iterations", "resolution", "weight"}, true
	case Clustering:
		return Algorithm{}, []string{"directed"}, true
	case Distances:
		return Algorithm{IsDirected: true, Depth: -1}, []string{"from", "depth", "weight", "directed"}, true
	case Jaccard:
		return Algorithm{IsDirected: true}, []string{"from", "directed"}, true
	case Betweenness:
		return Algorithm{IsDirected: true}, []string{"samples", "directed"}, true
	}
	return Algorithm{}, nil, false
}

func isAlgorithm(name string) bool {
	_, _, ok := algorithmSyntax(name)
	return ok
}

// algorithmKnownAs returns the algorithm that has the given name in other systems, or "".
func algorithmKnownAs(name string) string {
	switch strings.ReplaceAll(name, "_", "") {
	case "pagerank":
		return PageRank
	case "wcc", "weakcomponents", "connectedcomponents":
		return Components
	case "scc", "strongcomponents":
		return StrongComponents
	case "cdlp", "lpa", "labelpropagation":
		return LabelPropagation
	case "trianglecount":
		return Triangles
	case "lcc", "clusteringcoefficient":
		return Clustering
	case "nodesimilarity", "similarity", "jaccardcoefficient":
		return Jaccard
	case "personalizedpagerank", "ppr":
		return PageRank
	case "bfs", "sssp", "dijkstra":
		return Distances
	}
	return ""
}

// FindsCommunities reports whether the score of f is a uid that names a set of graph nodes, such as a component.
func (f *Func) FindsCommunities() bool {
	return f.Name == Components || f.Name == StrongComponents || f.Name == LabelPropagation || f.Name == Louvain
}

// parseAlgorithm parses (p, ~q, option: value, ...). name is the token before it.
func (p *parser) parseAlgorithm(f *Func, name *token) error {
	a, options, _ := algorithmSyntax(f.Name)
	f.Algorithm, options = &a, append(options, "nodes")
	if err := p.expect("("); err != nil {
		return err
	}
	var seen []string
	for isFirst := true; !p.accept(")"); isFirst = false {
		if !isFirst {
			if err := p.expect(","); err != nil {
				return err
			}
		}
		t := p.peek()
		key := strings.ToLower(t.text)
		var err error
		switch {
		case t.kind != tName || !p.peekAt(1).is(":"):
			err = p.parseAlgorithmEdges(f)
		case !slices.Contains(options, key):
			err = p.failAt(t, "Unknown option %q in %s: it has %s", t.text, f.Name, strings.Join(options, ", "))
		case slices.Contains(seen, key):
			err = p.failAt(t, "Duplicate key %q in %s options", key, f.Name)
		default:
			p.i, seen = p.i+2, append(seen, key)
			err = p.parseAlgorithmOption(f, key)
		}
		if err != nil {
			return err
		}
	}
	switch {
	case len(a.Edges) == 0:
		return p.failAt(name, "%s needs a predicate with edges, as in %[1]s(friend)", f.Name)
	case (f.Name == Distances || f.Name == Jaccard) && !a.HasStart:
		return p.failAt(name, "%s needs a start, as in %[1]s(friend, from: 0x1) or %[1]s(friend, from: uid(v))", f.Name)
	case f.Name == Distances && a.Weight != "" && a.Depth >= 0:
		return p.failAt(name, "distances cannot have both depth and weight: store score() in a variable, and filter by its value")
	}
	return nil
}

// parseAlgorithmEdges parses a predicate, or a list of predicates in brackets.
func (p *parser) parseAlgorithmEdges(f *Func) error {
	for isList := p.accept("["); ; {
		t := p.peek()
		attr, err := p.attr()
		switch {
		case err != nil:
			return err
		case len(attr.Langs) > 0:
			return p.failAt(t, "%s: edges have no language. Got: %s", f.Name, attr.tagged())
		case p.peek().is("@"), p.peek().is("("):
			return p.failAt(t, "%s takes predicates without arguments or directives. Select graph nodes with the option nodes, "+
				"as in nodes: type(Person), and a facet with the option weight", f.Name)
		}
		f.Algorithm.Edges = append(f.Algorithm.Edges, attr)
		if err := p.countArg(); err != nil || !isList || p.accept("]") {
			return err
		}
		if err := p.expect(","); err != nil {
			return err
		}
	}
}

// maxIterations is the maximum of the option iterations.
const maxIterations = 10_000

// parseAlgorithmOption parses the value of an option.
func (p *parser) parseAlgorithmOption(f *Func, key string) (err error) {
	t, text := p.peek(), ""
	switch {
	case key == "nodes":
		return p.parseAlgorithmNodes(f)
	case key == "from":
		f.Algorithm.HasStart = true
		return p.parseAlgorithmStart(f)
	case key == "weight" && t.kind == tIRI:
		text = p.next().text
	default:
		if text, err = p.parseLiteral("a value for ", key); err != nil {
			return err
		}
	}
	if expected, ok := f.Algorithm.set(key, text); !ok {
		return p.failAt(t, "%s: %s must be %s. Got: %s", f.Name, key, expected, quote(text))
	}
	f.Options = append(f.Options, Option{Name: key, Text: text})
	return p.countArg()
}

// set sets an option. It returns a description of the valid values, and whether text is one of them.
func (a *Algorithm) set(key, text string) (expected string, ok bool) {
	integer := func(field *int, least, most int64) bool {
		n, err := strconv.ParseInt(text, 0, 32)
		*field = int(n)
		return err == nil && least <= n && n <= most
	}
	var err error
	switch key {
	case "iterations":
		return "an integer from 1 to " + strconv.Itoa(maxIterations), integer(&a.Iterations, 1, maxIterations)
	case "depth":
		return "an integer from 0", integer(&a.Depth, 0, math.MaxInt32)
	case "samples":
		return "an integer from 1", integer(&a.Samples, 1, math.MaxInt32)
	case "damping":
		a.Damping, err = strconv.ParseFloat(text, 64)
		return "a number from 0 to 1", err == nil && 0 <= a.Damping && a.Damping <= 1
	case "resolution":
		a.Resolution, err = strconv.ParseFloat(text, 64)
		return "a number above 0", err == nil && 0 < a.Resolution && a.Resolution <= math.MaxFloat64
	case "directed":
		a.IsDirected, err = strconv.ParseBool(text)
		return "true or false", err == nil
	}
	a.Weight = text
	return "the name of a facet", text != ""
}

// parseAlgorithmNodes parses the function after nodes:.
func (p *parser) parseAlgorithmNodes(f *Func) (err error) {
	t := p.peek()
	called := Func{Name: strings.ToLower(t.text)}
	if t.kind != tName || !p.peekAt(1).is("(") || called.IsRanking() || called.SearchesVectors() {
		return p.failAt(t, "%s: nodes must be a function that does not rank, such as type(Person), has(name) or uid(v). Got: %s",
			f.Name, t.quoted())
	}
	f.Algorithm.Nodes, err = p.parseFunction(true)
	return err
}

// parseAlgorithmStart parses 0x1, $x or uid(...) after from:.
func (p *parser) parseAlgorithmStart(f *Func) (err error) {
	switch t := p.next(); {
	case t.kind == tName && strings.EqualFold(t.text, "uid"):
		f.Args, err = p.parseUIDArgs()
	case t.kind == tVar:
		f.Args, err = p.parseUIDValue(t)
	case t.kind == tNumber || t.kind == tString:
		f.Args = []Arg{{Kind: UIDArg}}
		f.Args[0].UID, err = parseUID(t, t.text)
	default:
		err = p.failAt(t, "%s: from must be a uid or uid(v). Got: %s", f.Name, t.quoted())
	}
	return err
}

// appendAlgorithm appends the call of a graph algorithm.
func (f *Func) appendAlgorithm(dst []byte) []byte {
	dst = append(append(dst, f.Name...), '(')
	start := len(dst)
	for _, attr := range f.Algorithm.Edges {
		dst = attr.appendText(appendSep(dst, start))
	}
	if f.Name == Distances || f.Algorithm.HasStart {
		dst = (&Func{Name: "uid", Args: f.Args}).appendText(append(dst, ", from: "...))
	}
	if nodes := f.Algorithm.Nodes; nodes != nil {
		dst = nodes.appendText(append(dst, ", nodes: "...))
	}
	return append(f.appendOptions(dst, start), ')')
}

// acceptScore consumes score() if it is next.
func (p *parser) acceptScore() bool {
	if !p.peekAt(1).is("(") || !p.peekAt(2).is(")") || !p.acceptWord(Score) {
		return false
	}
	p.i += 2
	return true
}

// appendVal appends val(name), or score() if the name begins with ScoreVar.
func appendVal(dst []byte, name string) []byte {
	if strings.HasPrefix(name, ScoreVar) {
		return append(dst, ScoreVar...)
	}
	return appendCall(dst, "val", name)
}
