package analytics

import "context"

// Louvain returns, for each node of an undirected graph, the smallest node of its community (Blondel et al. 2008).
//
// On each level, the nodes move in ascending order to the neighboring community that increases the modularity most, in at most iterations
// passes. The communities then become the nodes of the next level, until a level joins none. A higher resolution leads to smaller
// communities. Each move depends on those before it, so Louvain uses one core.
func (g *Graph) Louvain(ctx context.Context, iterations int, resolution float64) ([]Node, error) {
	n := len(g.UIDs)
	if err := g.budget.Reserve((28 + tallyBytes) * n); err != nil {
		return nil, err
	}
	l := louvainLevel{
		edges: g.out, degrees: make([]float64, n), totals: make([]float64, n), communities: make([]Node, n), numbers: make([]Node, n),
		tally: newTally(n), resolution: resolution,
	}
	for v := range l.degrees {
		l.degrees[v] = g.out.rowWeight(Node(v))
		l.allDegrees += l.degrees[v]
	}
	result := identity(n) // the node of the current level that contains each node of the graph
	for {
		if err := l.moveNodes(ctx, iterations); err != nil {
			return nil, err
		}
		count := l.renumber()
		if count == l.edges.nodes() {
			break
		}
		for v, at := range result {
			result[v] = l.communities[at]
		}
		if err := l.contract(ctx, g.budget, count); err != nil {
			return nil, err
		}
	}
	smallest := l.numbers
	for v := n - 1; v >= 0; v-- {
		smallest[result[v]] = Node(v)
	}
	for v, at := range result {
		result[v] = smallest[at]
	}
	return result, nil
}

// louvainLevel is the graph of one level with its communities. Later levels use the beginning of each array.
type louvainLevel struct {
	edges       adjacency // without the edges inside a node
	edgeBytes   int       // memory that contract has reserved for edges
	degrees     []float64 // weight of the edges of each node, including those inside it
	allDegrees  float64
	communities []Node
	totals      []float64 // sum of the degrees of each community
	numbers     []Node    // temporary memory
	tally       *tally
	resolution  float64
}

// moveNodes begins with a community for each node, and moves nodes until a pass moves none.
func (l *louvainLevel) moveNodes(ctx context.Context, passes int) error {
	n := Node(l.edges.nodes())
	for v := range n {
		l.communities[v], l.totals[v] = v, l.degrees[v]
	}
	for hasMoved := true; hasMoved && passes > 0; passes-- {
		hasMoved = false
		for v := range n {
			if isCanceled(ctx, v) {
				return context.Cause(ctx)
			}
			if from, to := l.communities[v], l.bestCommunity(v); from != to {
				l.totals[from] -= l.degrees[v]
				l.totals[to] += l.degrees[v]
				l.communities[v], hasMoved = to, true
			}
		}
	}
	return nil
}

// bestCommunity returns the community in which v adds most to the modularity. Among equals it prefers that of v, and then the smallest.
func (l *louvainLevel) bestCommunity(v Node) Node {
	l.tally.addRow(&l.edges, v, l.communities)
	defer l.tally.clear()
	gain := func(c Node, total float64) float64 { // without divisions, so that it is exact for whole weights
		return float64(l.tally.sums[c]*l.allDegrees) - float64(l.resolution*total*l.degrees[v])
	}
	own := l.communities[v]
	best, bestGain := own, gain(own, l.totals[own]-l.degrees[v])
	for _, c := range l.tally.nodes {
		if x := gain(c, l.totals[c]); c != own && (x > bestGain || x == bestGain && best != own && c < best) {
			best, bestGain = c, x
		}
	}
	return best
}

// renumber numbers the communities from 0 in the order of their smallest nodes, and returns their number.
func (l *louvainLevel) renumber() (count int) {
	n := l.edges.nodes()
	for c := range n {
		l.numbers[c] = none
	}
	for v, c := range l.communities[:n] {
		if l.numbers[c] == none {
			l.numbers[c] = Node(count)
			count++
		}
		l.communities[v] = l.numbers[c]
	}
	return count
}

// contract replaces the graph by one whose nodes are the count communities.
func (l *louvainLevel) contract(ctx context.Context, budget Budget, count int) error {
	n, between := Node(l.edges.nodes()), 0
	members, err := newAdjacency(budget, count, int(n), false)
	if err != nil {
		return err
	}
	for v := range n {
		members.count(l.communities[v])
		for _, u := range l.edges.row(v) {
			if l.communities[u] != l.communities[v] {
				between++
			}
		}
	}
	members.startRows()
	for v := range n {
		members.put(l.communities[v], v, 1)
	}
	next, err := newAdjacency(budget, count, between, true)
	if err != nil {
		return err
	}
	next.targets, next.weights = next.targets[:0], next.weights[:0]
	for c := range Node(count) {
		if isCanceled(ctx, c) {
			return context.Cause(ctx)
		}
		l.totals[c] = 0
		for _, v := range members.row(c) {
			l.tally.addRow(&l.edges, v, l.communities)
			l.totals[c] += l.degrees[v]
		}
		for _, other := range l.tally.nodes {
			if other != c {
				next.targets, next.weights = append(next.targets, other), append(next.weights, l.tally.sums[other])
			}
		}
		next.offsets[c+1] = uint32(len(next.targets))
		l.tally.clear()
	}
	budget.Release(members.bytes() + l.edgeBytes)
	l.edges, l.edgeBytes, l.degrees, l.totals = next, next.bytes(), l.totals, l.degrees
	return nil
}
