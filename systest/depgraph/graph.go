package depgraph

import "slices"

// edge is a set of edge kinds.
type edge uint8

const (
	ww        edge = 1 << iota // the target overwrote a version of the source
	wr                         // the target read a version of the source
	rw                         // first half of an anti-dependency: from the reader to the overwriters of the version
	replaced                   // second half of an anti-dependency: from the overwriters of a version to one overwriter
	session                    // the same client ran the source before the target
	realtime                   // the source ended before the target began
	withinTxn                  // between the two vertices of a transaction
	missed                     // anti-dependency of a search: the target changed its result

	anti = rw | missed // the edges with which an anti-dependency starts
)

// graph has the vertices 2t and 2t+1 for transaction t, followed by one vertex for the overwriters of each version. That vertex
// connects all readers of the version to all transactions that replaced it, without an edge for each pair. Edges are first
// collected, then packed.
//
// Anti-dependencies (rw) leave only first vertices, and all other dependencies leave second vertices. A path that enters a
// first vertex can therefore continue with any edge. A path that enters a second vertex, which only an rw does, can continue
// only with a dependency.
type graph struct {
	txns, nodes      int
	sources, targets []int32
	kinds            []edge
}

func newGraph(txns int) *graph {
	g := &graph{txns: txns, nodes: 2 * txns}
	for t := range int32(txns) {
		g.add(withinTxn, 2*t, 2*t+1)
	}
	return g
}

func (g *graph) add(kind edge, from, to int32) {
	g.sources, g.targets, g.kinds = append(g.sources, from), append(g.targets, to), append(g.kinds, kind)
}

// depend adds a dependency of b on a. It ignores dependencies of a transaction on itself, and calls in which either is -1.
func (g *graph) depend(kind edge, a, b int32) {
	if a != b && a != noTxn && b != noTxn {
		g.add(kind, 2*a+1, 2*b)
	}
}

// overwriters adds a vertex for the transactions that replaced a version.
func (g *graph) overwriters() int32 {
	g.nodes++
	return int32(g.nodes - 1)
}

// overwrites records that b replaced the version.
func (g *graph) overwrites(version, b int32) { g.add(replaced, version, 2*b+1) }

// sameOverwriters records that the transactions that replaced the next version also replaced this one.
func (g *graph) sameOverwriters(version, next int32) { g.add(replaced, version, next) }

// antidepend records that a read the version.
func (g *graph) antidepend(a, version int32) { g.add(rw, 2*a, version) }

// miss records that a search of a did not see a write of b that changes its result.
func (g *graph) miss(a, b int32) { g.add(missed, 2*a, 2*b+1) }

// dependencies returns the number of edges, without those inside transactions.
func (g *graph) dependencies() int { return len(g.targets) - g.txns }

// serial returns the graph whose cycles violate serializability. p is g in packed form. Anti-dependencies leave second vertices there,
// so they can follow each other. A transaction that replaces the version that it has read has no anti-dependency on itself.
func (g *graph) serial(p *packed) *packed {
	s := &graph{txns: g.txns, nodes: g.nodes}
	var writers []int32
	for i, kind := range g.kinds {
		from, to := g.sources[i], g.targets[i]
		if kind&anti != 0 {
			from++
		}
		if kind == rw {
			if writers = p.appendOverwriters(writers[:0], to); slices.Contains(writers, from) {
				to = s.overwriters()
				for _, w := range writers {
					if w != from {
						s.add(replaced, to, w)
					}
				}
			}
		}
		s.add(kind, from, to)
	}
	return s.pack()
}

// packed is a graph whose edges are sorted by source: the edges of vertex n have the indexes from first[n] to first[n+1],
// exclusive.
type packed struct {
	first, to []int32
	by        []edge
}

func (g *graph) pack() *packed {
	p := &packed{first: make([]int32, g.nodes+1), to: make([]int32, len(g.targets)), by: make([]edge, len(g.targets))}
	for _, s := range g.sources {
		p.first[s+1]++
	}
	for i := range g.nodes {
		p.first[i+1] += p.first[i]
	}
	free := make([]int32, g.nodes)
	copy(free, p.first)
	for i, s := range g.sources {
		p.to[free[s]], p.by[free[s]] = g.targets[i], g.kinds[i]
		free[s]++
	}
	return p
}

// appendOverwriters appends the second vertices of the transactions that replaced a version.
func (p *packed) appendOverwriters(out []int32, version int32) []int32 {
	for e := p.first[version]; e < p.first[version+1]; e++ {
		if to := p.to[e]; to > version { // the vertex of the next version; those of transactions come first
			out = p.appendOverwriters(out, to)
		} else {
			out = append(out, to)
		}
	}
	return out
}

// part returns the subgraph of the given vertices and edge kinds. Its vertex i is nodes[i].
func (p *packed) part(nodes []int32, kinds edge) *packed {
	number := make(map[int32]int32, len(nodes))
	for i, n := range nodes {
		number[n] = int32(i)
	}
	out := &packed{first: make([]int32, 1, len(nodes)+1)}
	for _, n := range nodes {
		for e := p.first[n]; e < p.first[n+1]; e++ {
			if to, ok := number[p.to[e]]; ok && p.by[e]&kinds != 0 {
				out.to, out.by = append(out.to, to), append(out.by, p.by[e])
			}
		}
		out.first = append(out.first, int32(len(out.to)))
	}
	return out
}

// path returns the edges of a shortest path between two vertices that uses only the given kinds, or nil if no path exists. A
// path from a vertex to itself has at least one edge.
func (p *packed) path(from, to int32, kinds edge) []int32 {
	via := make([]int32, len(p.first)-1) // by vertex: one plus the edge that reached it, or 0
	before := make([]int32, len(via))    // by vertex: the source of that edge
	queue := []int32{from}
	for len(queue) > 0 && via[to] == 0 {
		n := queue[0]
		queue = queue[1:]
		for e := p.first[n]; e < p.first[n+1]; e++ {
			if t := p.to[e]; p.by[e]&kinds != 0 && via[t] == 0 {
				via[t] = e + 1
				before[t] = n
				queue = append(queue, t)
			}
		}
	}
	if via[to] == 0 {
		return nil
	}
	var edges []int32
	for n := to; len(edges) == 0 || n != from; n = before[n] {
		edges = append(edges, via[n]-1)
	}
	slices.Reverse(edges)
	return edges
}
