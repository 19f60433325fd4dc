package vectorcode

import (
	"math"
	"slices"

	"dragg/schema"
)

// A code consists of a word with two numbers, the addend and the factor of the estimate, and of groups of signs.
const (
	groupWords = 3
	groupBits  = 64 * groupWords
	// minGroups gives the code of a short vector more signs than the vector has components. More signs reduce the error of an estimate.
	minGroups = 2
)

// Coder encodes vectors of one length for one metric.
type Coder struct {
	metric   schema.Metric
	dims     int
	groups   int
	rotation *rotation
	// scale makes the lengths of typical vectors 1, so that products of 32-bit numbers neither overflow nor vanish.
	scale  float64
	center []float32 // mean of the sample, scaled and rotated
}

// Vectors that are much longer than the others may be errors.
const (
	// maxSampledLength is the length, as a multiple of the median, above which a sampled vector affects neither center nor scale. The center
	// would be far from the other vectors, so that their codes would hardly differ.
	maxSampledLength = 8
	// maxLength is the maximum length of a scaled vector. Longer ones are shortened, so that the estimates fit in 32-bit numbers.
	// Estimates of the dot product contain no squares, so maxLength*maxLength applies to them.
	maxLength = 1e15
)

// NewCoder returns a Coder for vectors like those in the sample, which must have the same length. The sample must not be empty.
func NewCoder(metric schema.Metric, sample [][]float32) *Coder {
	c := &Coder{metric: metric, dims: len(sample[0]), scale: 1}
	c.groups = max(minGroups, (c.dims+groupBits-1)/groupBits)
	c.rotation = newRotation(c.groups * groupBits)
	mean, squares, n := make([]float64, c.dims), 0.0, 0.0
	maxSampled := maxSampledLength * medianLength(sample)
	for _, v := range sample {
		f := 1.0
		if metric == schema.Cosine {
			f = inverse(length(v))
		} else if length(v) > maxSampled {
			continue
		}
		for i, x := range v {
			mean[i] += f * float64(x)
		}
		squares, n = squares+dot(v, v), n+1
	}
	if metric != schema.Cosine && squares > 0 {
		c.scale = math.Sqrt(n / squares)
	}
	c.center = make([]float32, c.groups*groupBits)
	for i, x := range mean {
		c.center[i] = float32(x / n * c.scale)
	}
	c.rotation.rotate(c.center, make([]float32, len(c.center)))
	return c
}

// medianLength returns the median length of the vectors that are not zero.
func medianLength(vectors [][]float32) float64 {
	var all []float64
	for _, v := range vectors {
		if l := length(v); l > 0 {
			all = append(all, l)
		}
	}
	if len(all) == 0 {
		return 0
	}
	slices.Sort(all)
	return all[len(all)/2]
}

// Metric returns the metric of the estimates.
func (c *Coder) Metric() schema.Metric { return c.metric }

// Dims returns the number of components of the vectors.
func (c *Coder) Dims() int { return c.dims }

// Words returns the length of a code in 64-bit words.
func (c *Coder) Words() int { return c.groups*groupWords + 1 }

// Rotate sets p to the scaled and rotated vector v, which has Dims components.
func (c *Coder) Rotate(p *Point, v []float32) {
	before := length(v)
	f := inverse(before)
	switch c.metric {
	case schema.Euclidean:
		f = min(c.scale, maxLength*f)
	case schema.DotProduct:
		f = min(c.scale, maxLength*maxLength*f)
	}
	if n := len(c.center); len(p.v) != n {
		p.v, p.buf = make([]float32, n), make([]float32, n)
	}
	for i, x := range v {
		p.v[i] = float32(f * float64(x))
	}
	clear(p.v[len(v):])
	c.rotation.rotate(p.v, p.buf)
	p.length = float32(f * before)
}

// AppendCode appends the code of v, relative to the center of the sample.
func (c *Coder) AppendCode(dst []uint64, v []float32) []uint64 {
	var p Point
	c.Rotate(&p, v)
	return appendCode(dst, c.metric, p.v, c.center)
}

// appendCode appends the code of a rotated vector relative to a center.
func appendCode(dst []uint64, metric schema.Metric, v, center []float32) []uint64 {
	first := len(dst)
	dst = append(dst, 0)
	var sum, squares float64
	for at := 0; at < len(v); at += 64 {
		a, b, word := (*[64]float32)(v[at:]), (*[64]float32)(center[at:]), uint64(0)
		for i := 63; i >= 0; i-- {
			x := a[i] - b[i]
			word = word<<1 | signBit(x)
			sum += math.Abs(float64(x))
			squares += float64(x) * float64(x)
		}
		dst = append(dst, word)
	}
	addend, factor := squares, 0.0
	if metric == schema.DotProduct {
		addend = -2 * dot(v, center)
	}
	if sum > 0 {
		factor = squares / sum
	}
	dst[first] = pair(addend, factor)
	return dst
}

// AppendFar appends a code whose estimates are infinite, so that other vectors are nearer.
func (c *Coder) AppendFar(dst []uint64) []uint64 {
	return append(append(dst, pair(math.Inf(1), 0)), make([]uint64, c.Words()-1)...)
}

// signBit returns 1 if x is negative.
func signBit(x float32) uint64 { return uint64(math.Float32bits(x) >> 31) }

func pair(addend, factor float64) uint64 {
	return uint64(math.Float32bits(float32(addend))) | uint64(math.Float32bits(float32(factor)))<<32
}

func unpair(word uint64) (addend, factor float32) {
	return math.Float32frombits(uint32(word)), math.Float32frombits(uint32(word >> 32))
}

func inverse(x float64) float64 {
	if x == 0 {
		return 0
	}
	return 1 / x
}

func length(v []float32) float64 { return math.Sqrt(dot(v, v)) }

func dot(a, b []float32) float64 {
	sum := 0.0
	for i, x := range a {
		sum += float64(x) * float64(b[i])
	}
	return sum
}
