package vectorcode

import (
	"cmp"
	"math"
	"slices"
	"testing"

	"dragg/internal/embeddings"
	"dragg/internal/seed"
	"dragg/schema"
)

func TestRotationKeepsProducts(t *testing.T) {
	rng := seed.Rand(t)
	for _, n := range []int{groupBits, 2 * groupBits, 5 * groupBits} {
		r, a, b, buf := newRotation(n), make([]float32, n), make([]float32, n), make([]float32, n)
		for i := range a {
			a[i], b[i] = float32(rng.NormFloat64()), float32(rng.NormFloat64())
		}
		want := dot(a, b)
		r.rotate(a, buf)
		r.rotate(b, buf)
		if got := dot(a, b); math.Abs(got-want) > 1e-3 {
			t.Errorf("%d components: the product %v has become %v", n, want, got)
		}
	}
}

// TestEstimates checks, for vectors like those of texts, that the estimates are right on average, that few distances are below MinDistance,
// and that the nearest vector is among the first by estimate.
func TestEstimates(t *testing.T) {
	maker, rng := embeddings.NewMaker(200, 1), seed.Rand(t)
	vectors := make([][]float32, 5000)
	for i := range vectors {
		vectors[i] = maker.Vector(rng)
	}
	for metric, distance := range map[schema.Metric]func(product float64) float64{
		schema.Euclidean:  func(p float64) float64 { return math.Sqrt(2 - 2*p) },
		schema.Cosine:     func(p float64) float64 { return 1 - p },
		schema.DotProduct: func(p float64) float64 { return -p },
	} {
		c, rng := NewCoder(metric, vectors[:500]), seed.Stream(t, 1) // the same queries, whatever the order of the metrics
		var codes []uint64
		for _, v := range vectors {
			codes = c.AppendCode(codes, v)
		}
		const queries = 20
		sum, below, estimates := 0.0, 0, make([]float32, len(vectors))
		for range queries {
			v := maker.Vector(rng)
			q := c.Query(v)
			q.Estimates(codes, estimates)
			order, nearest := make([]int, len(vectors)), 0
			for i := range vectors {
				order[i] = i
				d := distance(dot(v, vectors[i]))
				if d < distance(dot(v, vectors[nearest])) {
					nearest = i
				}
				if q.MinDistance(codes[i*c.Words():], estimates[i]) > d {
					below++
				}
				estimate := float64(estimates[i]) / 2
				if metric == schema.Euclidean {
					estimate, d = 2*estimate, d*d
				}
				sum += estimate - d
			}
			slices.SortFunc(order, func(a, b int) int { return cmp.Compare(estimates[a], estimates[b]) })
			if i := slices.Index(order, nearest); i > 50 {
				t.Errorf("metric %d: the nearest vector is number %d by its estimate", metric, i)
			}
		}
		n := float64(queries * len(vectors))
		if math.Abs(sum/n) > 0.005 || float64(below)/n > 0.01 {
			t.Errorf("metric %d: the estimates are wrong by %.4f on average, and %.4f of the distances are below the minimum",
				metric, sum/n, float64(below)/n)
		}
	}
}

// TestFarCodes checks that the code of AppendFar is infinitely far from every query. A vector whose squared length exceeds a 32-bit number
// is nearer, but farther than others. A query that is much longer than the vectors has no estimates.
func TestFarCodes(t *testing.T) {
	c := NewCoder(schema.Euclidean, [][]float32{{1, 2}, {2, 1}})
	codes := c.AppendCode(c.AppendCode(c.AppendFar(nil), []float32{3e38, 3e38}), []float32{1000, 1000})
	q, bounds, last := c.Query([]float32{1, 1}), make([]float32, 3), math.Inf(1)
	q.LowerBounds(codes, bounds)
	for i, bound := range bounds {
		estimate := float64(q.Estimate(codes[i*c.Words():]))
		if math.IsInf(estimate, 1) != (i == 0) || i > 0 && !(estimate < last) || !(float64(bound) <= estimate) {
			t.Errorf("code %d: got estimate %v and bound %v after %v", i, estimate, bound, last)
		}
		last = estimate
	}
	if c.Query([]float32{1e5, 1e5}) != nil {
		t.Error("there are estimates for a long vector")
	}
}
