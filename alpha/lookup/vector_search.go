package lookup

import (
	"container/heap"
	"fmt"
	"math"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/query/task"
	"dragg/schema"
)

// vectorSearch collects the k nearest vectors.
type vectorSearch struct {
	metric      schema.Metric
	k           int
	maxDistance float64 // with a margin for rounding
	query       []float32
	queryLength float64
	best        neighbors
	// hasSameLength reports whether a vector with as many components as the query was added, and hasOtherLength whether one with another
	// number was.
	hasSameLength, hasOtherLength bool
}

func newVectorSearch(m schema.Metric, t *task.VectorSearch, query []float32) *vectorSearch {
	const margin = 1e-7 // the precision of components
	s := &vectorSearch{metric: m, k: t.K, query: query, queryLength: math.Sqrt(dot(query, query))}
	switch m {
	case schema.Euclidean:
		s.maxDistance = t.MaxDistance * (1 + margin)
	case schema.Cosine:
		s.maxDistance = t.MaxDistance + margin
	default:
		s.maxDistance = math.Inf(1)
	}
	return s
}

// add compares a vector, which may be nil, with the query. It reports whether the number of neighbors has increased.
func (s *vectorSearch) add(uid graph.UID, v []float32) bool {
	if len(v) != len(s.query) {
		s.hasOtherLength = s.hasOtherLength || v != nil
		return false
	}
	s.hasSameLength = true
	n := neighbor{uid: uid, distance: s.distance(v)}
	if !(n.distance <= s.maxDistance) {
		return false
	}
	n.rank = rank(n.distance)
	if len(s.best) < s.k {
		heap.Push(&s.best, n)
		return true
	}
	if n.before(s.best[0]) {
		s.best[0] = n
		heap.Fix(&s.best, 0)
	}
	return false
}

// limit returns the distance above which a vector is not among the neighbors.
func (s *vectorSearch) limit() float64 {
	if len(s.best) == s.k {
		return min(s.maxDistance, s.best[0].distance)
	}
	return s.maxDistance
}

// distance computes the distance as the formulas in docs/search.md do.
func (s *vectorSearch) distance(v []float32) float64 {
	switch s.metric {
	case schema.Euclidean:
		sum := 0.0
		for i, x := range v {
			d := float64(x - s.query[i])
			sum += d * d
		}
		return math.Sqrt(sum)
	case schema.Cosine:
		square, product := 0.0, 0.0 // in one loop, because each addition waits for the one before
		for i, x := range v {
			square += float64(x) * float64(x)
			product += float64(x) * float64(s.query[i])
		}
		length := s.queryLength * math.Sqrt(square)
		if length == 0 {
			return 1 // a vector of zeros has no direction
		}
		return 1 - product/length
	default:
		return -dot(v, s.query)
	}
}

func dot(a, b []float32) float64 {
	sum := 0.0
	for i, x := range a {
		sum += float64(x) * float64(b[i])
	}
	return sum
}

// result returns the neighbors, the nearest first. In a part of a predicate, it is no error if all vectors have another length than the
// query, because other parts may have suitable ones.
func (s *vectorSearch) result(isPart bool) (task.Result, error) {
	hasOnlyOtherLengths := s.hasOtherLength && !s.hasSameLength
	if hasOnlyOtherLengths && !isPart {
		return task.Result{}, DifferentLengths(s.metric)
	}
	n := len(s.best)
	res := task.Result{Targets: make([]graph.UID, n), Values: make([]types.Value, n)}
	switch {
	case isPart && hasOnlyOtherLengths:
		res.Counts = []int64{0}
	case isPart && s.hasSameLength:
		res.Counts = []int64{1}
	}
	for i := n - 1; i >= 0; i-- {
		last := heap.Pop(&s.best).(neighbor)
		res.Targets[i], res.Values[i] = last.uid, types.OfFloat(last.distance)
	}
	return res, nil
}

// DifferentLengths returns the error for vectors that cannot be compared.
func DifferentLengths(m schema.Metric) error {
	name := "euclidean distance"
	switch m {
	case schema.Cosine:
		name = "cosine distance"
	case schema.DotProduct:
		name = "dot product"
	}
	return fmt.Errorf("can not compute %s on vectors of different lengths", name)
}

// neighbor is a graph node with the distance of its vector. Nearer ones have a lower rank.
type neighbor struct {
	uid            graph.UID
	distance, rank float64
}

// rank rounds a distance to a precision of 36 bits. Distances that differ only because their sums were rounded differently are then
// equal.
func rank(distance float64) float64 {
	const dropped = 1 << 16
	return math.Float64frombits((math.Float64bits(distance) + dropped/2) &^ (dropped - 1))
}

// before reports whether n comes before m: it is nearer, or as near and has a smaller uid.
func (n neighbor) before(m neighbor) bool {
	return n.rank < m.rank || n.rank == m.rank && n.uid < m.uid
}

// neighbors is a heap with the farthest neighbor at the top.
type neighbors []neighbor

func (h neighbors) Len() int           { return len(h) }
func (h neighbors) Less(i, j int) bool { return h[j].before(h[i]) }
func (h neighbors) Swap(i, j int)      { h[i], h[j] = h[j], h[i] }

// Push implements heap.Interface.
func (h *neighbors) Push(x any) { *h = append(*h, x.(neighbor)) }

// Pop implements heap.Interface.
func (h *neighbors) Pop() any {
	last := (*h)[len(*h)-1]
	*h = (*h)[:len(*h)-1]
	return last
}
