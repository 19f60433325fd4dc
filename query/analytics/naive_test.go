package analytics

import (
	"math"
	"slices"
)

// matrix is a naive graph: the weight of the edge from each node to each other, or 0. Its methods follow the definitions, at any cost.
type matrix [][]float64

func newMatrix(n int) matrix {
	m := make(matrix, n)
	for i := range m {
		m[i] = make([]float64, n)
	}
	return m
}

func total(list []float64) (sum float64) {
	for _, x := range list {
		sum += x
	}
	return sum
}

func (m matrix) pageRank(iterations int, damping float64) []float64 {
	n, ranks := float64(len(m)), make([]float64, len(m))
	for v := range ranks {
		ranks[v] = 1 / n
	}
	for range iterations {
		next := make([]float64, len(m))
		for u, row := range m {
			all := total(row)
			for v, w := range row {
				share := 1 / n
				if all > 0 {
					share = w / all
				}
				next[v] += ranks[u] * (damping*share + (1-damping)/n)
			}
		}
		ranks = next
	}
	return ranks
}

// distances returns the distances between all nodes, by the algorithm of Floyd and Warshall.
func (m matrix) distances() matrix {
	d := newMatrix(len(m))
	for u := range m {
		for v, w := range m[u] {
			if u != v && w == 0 {
				d[u][v] = math.Inf(1)
			} else if u != v {
				d[u][v] = w
			}
		}
	}
	for via := range d {
		for u := range d {
			for v := range d {
				d[u][v] = min(d[u][v], d[u][via]+d[via][v])
			}
		}
	}
	return d
}

func (m matrix) symmetric() matrix {
	s := newMatrix(len(m))
	for u := range m {
		for v := range m {
			s[u][v] = m[u][v] + m[v][u]
		}
	}
	return s
}

func (m matrix) strongComponents() []Node {
	d, labels := m.distances(), make([]Node, len(m))
	for v := range m {
		for math.IsInf(d[v][labels[v]]+d[labels[v]][v], 1) {
			labels[v]++
		}
	}
	return labels
}

func (m matrix) labelPropagation(iterations int) []Node {
	labels := identity(len(m))
	for range iterations {
		next := slices.Clone(labels)
		for v := range m {
			votes := make([]float64, len(m))
			for u := range m {
				votes[labels[u]] += m[u][v] + m[v][u]
			}
			if most := slices.Max(votes); most > 0 {
				next[v] = Node(slices.Index(votes, most))
			}
		}
		labels = next
	}
	return labels
}

// closedPairs returns, for each node, the number of ordered pairs of neighbors with an edge, and the fraction of these among all pairs.
func (m matrix) closedPairs() (counts []int64, fractions []float64) {
	counts, fractions = make([]int64, len(m)), make([]float64, len(m))
	s := m.symmetric()
	for v := range m {
		pairs := 0.0
		for a := range m {
			for b := range m {
				if a != b && s[v][a] > 0 && s[v][b] > 0 {
					pairs++
					counts[v] += int64(min(m[a][b], 1))
				}
			}
		}
		fractions[v] = float64(counts[v]) / max(pairs, 1)
	}
	return counts, fractions
}

// betweenness lists all shortest paths from the sources.
func (m matrix) betweenness(sources []Node) []float64 {
	d, sums := m.distances(), make([]float64, len(m))
	for _, s := range sources {
		paths := make([][][]int, len(m)) // the inner nodes of each path to each node
		var walk func(at int, inner []int)
		walk = func(at int, inner []int) {
			for v := range m {
				if m[at][v] > 0 && d[s][v] == d[s][at]+1 {
					paths[v] = append(paths[v], inner)
					walk(v, append(slices.Clone(inner), v))
				}
			}
		}
		walk(int(s), nil)
		for _, all := range paths {
			for _, v := range slices.Concat(all...) {
				sums[v] += 1 / float64(len(all))
			}
		}
	}
	return sums
}

// modularity returns the modularity of communities, times the square of the sum of all weights.
func (m matrix) modularity(communities []int, resolution float64) (q float64) {
	all, inside, degrees := 0.0, 0.0, make([]float64, len(m))
	for u := range m {
		for v, w := range m[u] {
			all, degrees[communities[u]] = all+w, degrees[communities[u]]+w
			if communities[u] == communities[v] {
				inside += w
			}
		}
	}
	for _, d := range degrees {
		q -= resolution * d * d
	}
	return q + inside*all
}

// louvain computes the modularity of the original graph for each possible move. A unit is a node of a later level, and has the number of
// its smallest node.
func (m matrix) louvain(passes int, resolution float64) []Node {
	units := make([]int, len(m))
	for v := range units {
		units[v] = v
	}
	for {
		communities := slices.Clone(units)
		for range passes {
			for unit := range m {
				if units[unit] == unit {
					communities = m.bestMove(units, unit, communities, resolution)
				}
			}
		}
		next, labels := make([]int, len(m)), make([]Node, len(m))
		for v, c := range communities {
			next[v] = slices.Index(communities, c)
			labels[v] = Node(next[v])
		}
		if slices.Equal(next, units) {
			return labels
		}
		units = next
	}
}

// bestMove returns the communities after a unit has moved to that of a neighbor, if this increases the modularity.
func (m matrix) bestMove(units []int, unit int, communities []int, resolution float64) []int {
	isNear := make([]bool, len(m))
	for u := range m {
		for v, w := range m[u] {
			isNear[communities[v]] = isNear[communities[v]] || units[u] == unit && w > 0
		}
	}
	best, most := communities, m.modularity(communities, resolution)
	for c := range m {
		if !isNear[c] {
			continue
		}
		moved := slices.Clone(communities)
		for v := range moved {
			if units[v] == unit {
				moved[v] = c
			}
		}
		if q := m.modularity(moved, resolution); q > most {
			best, most = moved, q
		}
	}
	return best
}
