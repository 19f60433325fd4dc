package vectorcode

import (
	"math"
	"math/bits"
	"slices"

	"dragg/schema"
)

// Query estimates distances from one vector. It keeps the sign of each component, and whether the component is large. A large one counts
// as three times a small one.
type Query struct {
	coder   *Coder
	rotated []float32
	groups  []queryGroup
	// The estimate for a code is weight·addend + far + factor·(slope·sum + shift). sum adds the sizes of the components whose signs differ.
	weight, far, slope, shift float32
	// maxError is the probable maximum error of an estimate for a code with factor 1.
	maxError float32
}

// queryGroup contains two bits for each component in a group of a code: its sign, and whether it is large.
type queryGroup struct{ signs, large [groupWords]uint64 }

const (
	// minLarge is the minimum size of large components as a multiple of the standard deviation. It is optimal for normally distributed
	// components (Max, "Quantizing for Minimum Distortion", 1960).
	minLarge = 0.996
	// deviations is the number of standard deviations in maxError.
	deviations = 2.5
	// maxEuclideanQuery is the maximum length of a scaled query for Euclidean distances. For a longer one, its square would hide the
	// differences between the estimates, which have 32 bits.
	maxEuclideanQuery = 1e4
)

// Query returns the query for a vector. It returns nil if the vector is too long for estimates.
func (c *Coder) Query(v []float32) *Query {
	maxQuery := [...]float64{schema.Euclidean: maxEuclideanQuery, schema.DotProduct: maxLength, schema.Cosine: math.Inf(1)}
	if length(v)*c.scale > maxQuery[c.metric] {
		return nil
	}
	var p Point
	c.Rotate(&p, v)
	q := new(Query)
	q.set(c, c.metric, p.v, c.center)
	return q
}

// set makes q the query for a rotated vector, and for the codes of a metric and a center.
func (q *Query) set(c *Coder, metric schema.Metric, v, center []float32) {
	*q = Query{coder: c, rotated: v, groups: slices.Grow(q.groups[:0], c.groups)[:c.groups], weight: 1}
	if metric == schema.DotProduct {
		q.weight = projection(v, center) // the addend is the exact product with the center, so only the rest of v needs an estimate
	}
	rest := float64(square(v, center, q.weight))
	if metric != schema.DotProduct {
		q.far = float32(rest)
	}
	sum := float64(quantize(v, center, q.weight, float32(minLarge*math.Sqrt(rest/float64(len(v)))), q.groups))
	if sum == 0 || rest == 0 {
		return
	}
	large := 0
	for i := range q.groups {
		large += q.groups[i].countLarge()
	}
	sizes, squares := float64(len(v)+2*large), float64(len(v)+8*large)
	unit := rest / sum // so that the product of the vector and its approximation is the square of the vector's length
	q.slope, q.shift = float32(4*unit), float32(-2*unit*sizes)
	// The signs of a random vector preserve 2/π of its squared length. The approximation of the query preserves the fraction kept.
	kept := min(1, sum*sum/(rest*squares))
	q.maxError = float32(deviations * 2 * math.Sqrt(rest*(1/kept-2/math.Pi)))
}

// projection returns the multiple of center that is nearest to v. It returns 0 for a center that is too short to have a direction.
func projection(v, center []float32) float32 {
	const minSquare = 1e-12
	if s := product(center, center); s > minSquare {
		return product(v, center) / s
	}
	return 0
}

func (g *queryGroup) countLarge() int {
	return bits.OnesCount64(g.large[0]) + bits.OnesCount64(g.large[1]) + bits.OnesCount64(g.large[2])
}

// Estimates writes the estimates for consecutive codes to out. It can be several times as fast as calls of Estimate.
func (q *Query) Estimates(codes []uint64, out []float32) {
	estimates(q, codes[:len(out)*q.coder.Words()], out)
}

// LowerBounds writes lower bounds of the estimates for consecutive codes to out. It equals Estimates.
func (q *Query) LowerBounds(codes []uint64, out []float32) { q.Estimates(codes, out) }

// Estimate returns the estimate for a code. A smaller estimate means a nearer vector.
func (q *Query) Estimate(code []uint64) float32 {
	addend, factor := unpair(code[0])
	code = code[1:]
	differing, large := 0, 0
	for i := range q.groups {
		g, c := &q.groups[i], (*[groupWords]uint64)(code)
		code = code[groupWords:]
		d0, d1, d2 := c[0]^g.signs[0], c[1]^g.signs[1], c[2]^g.signs[2]
		differing += bits.OnesCount64(d0) + bits.OnesCount64(d1) + bits.OnesCount64(d2)
		large += bits.OnesCount64(d0&g.large[0]) + bits.OnesCount64(d1&g.large[1]) + bits.OnesCount64(d2&g.large[2])
	}
	// The conversions forbid fused operations, so that the result equals that of Estimates.
	return float32(q.weight*addend) + q.far + float32(factor*(float32(q.slope*float32(differing+2*large))+q.shift))
}

// MinDistance returns a distance below which the vector of a code is very unlikely to be. estimate is the result of Estimate for this
// code.
func (q *Query) MinDistance(code []uint64, estimate float32) float64 {
	_, factor := unpair(code[0])
	least := float64(estimate - factor*q.maxError)
	if q.coder.metric == schema.Euclidean {
		return math.Sqrt(max(least, 0)) / q.coder.scale
	}
	return least / 2 / (q.coder.scale * q.coder.scale)
}
