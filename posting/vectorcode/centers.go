package vectorcode

import (
	"math"
	"slices"

	"dragg/schema"
)

// Centers are the centers of clusters. The code of a vector describes its difference from the center of its cluster. That difference is
// shorter than the one from a common center, so the estimates are more precise. Centers are immutable.
//
// A vector that is far from all centers is a stray. Its nearest center is a matter of chance, so a search for a similar vector would not
// scan that cluster. So the strays have a few wide clusters of their own, which follow the regular ones. Every search must scan them.
type Centers struct {
	coder   *Coder
	all     []float32 // the centers one after the other, scaled and rotated
	squares []float32 // squared lengths of the centers
	// codes describe the centers relative to their mean, for Nearest.
	codes []uint64
	mean  []float32
	// reach is the squared distance from the nearest center above which a vector is a stray. strayShare is the share of the strays in a
	// sample.
	reach, strayShare float32
}

func newCenters(coder *Coder, all []float32) *Centers {
	c := &Centers{coder: coder, all: all, mean: make([]float32, len(coder.center))}
	c.squares = make([]float32, len(all)/len(c.mean))
	for i := range c.squares {
		c.squares[i] = product(c.at(i), c.at(i))
		for j, x := range c.at(i) {
			c.mean[j] += x / float32(len(c.squares))
		}
	}
	c.codes = make([]uint64, 0, c.Len()*coder.Words())
	for i := range c.squares {
		c.codes = appendCode(c.codes, schema.Euclidean, c.at(i), c.mean)
	}
	return c
}

// OneCenter returns the center of other, for the codes of c. Both have the same metric, and may be the same Coder. It returns nil if the
// vectors of other are too unlike those of c.
func (c *Coder) OneCenter(other *Coder) *Centers {
	const maxRatio = 100
	ratio := c.scale / other.scale
	if c.dims != other.dims || ratio > maxRatio || ratio < 1.0/maxRatio {
		return nil
	}
	center := make([]float32, len(other.center))
	for i, x := range other.center {
		center[i] = x * float32(ratio)
	}
	return newCenters(c, center)
}

// StrayShare returns the share of the strays among the vectors of the training.
func (c *Centers) StrayShare() float32 { return c.strayShare }

// Regular returns the number of centers without those for strays.
func (c *Centers) Regular() int { return len(c.codes) / c.coder.Words() }

// Len returns the number of centers.
func (c *Centers) Len() int { return len(c.squares) }

// Bytes returns the size of the centers in memory.
func (c *Centers) Bytes() int64 {
	return int64(4*(len(c.all)+len(c.squares)+len(c.mean)) + 8*len(c.codes))
}

func (c *Centers) at(i int) []float32 { return c.all[i*len(c.mean) : (i+1)*len(c.mean)] }

// Point is a scaled and rotated vector, with the buffers that encoding needs. The zero Point is ready for Coder.Rotate. A Point must not
// be used concurrently.
type Point struct {
	v, buf    []float32
	length    float32
	query     Query
	estimates []float32
}

// Length returns the length of the scaled vector.
func (p *Point) Length() float32 { return p.length }

// Nearest returns the index of the center that is nearest to p, or rarely that of one that is almost as near. For a stray, it returns the
// nearest center for strays.
func (c *Centers) Nearest(p *Point) int {
	if c.Len() == 1 || p.length > 2*maxLength { // the squares of a longer vector overflow
		return c.Len() - 1
	}
	best, least := c.nearest(p)
	if least <= c.reach {
		return best
	}
	least = float32(math.Inf(1))
	for i := c.Regular(); i < c.Len(); i++ {
		if d := square(p.v, c.at(i), 1); d < least {
			best, least = i, d
		}
	}
	return best
}

// nearest returns the index of the nearest regular center, and its squared distance from p.
func (c *Centers) nearest(p *Point) (int, float32) {
	q, words := &p.query, c.coder.Words()
	q.set(c.coder, schema.Euclidean, p.v, c.mean)
	p.estimates = slices.Grow(p.estimates[:0], c.Regular())[:c.Regular()]
	q.Estimates(c.codes, p.estimates)
	best, lowest := 0, p.estimates[0]
	for i, estimate := range p.estimates {
		if estimate < lowest {
			best, lowest = i, estimate
		}
	}
	least, maxError := square(p.v, c.at(best), 1), q.maxError*centerErrorShare
	for i, estimate := range p.estimates {
		if _, factor := unpair(c.codes[i*words]); estimate-factor*maxError > least {
			continue
		}
		if d := square(p.v, c.at(i), 1); d < least {
			best, least = i, d
		}
	}
	return best, least
}

// centerErrorShare is the share of the maximum error of an estimate that Nearest allows for.
const centerErrorShare = 0.7

// AppendCode appends the code of p relative to center i.
func (c *Centers) AppendCode(dst []uint64, i int, p *Point) []uint64 {
	return appendCode(dst, c.coder.metric, p.v, c.at(i))
}

// Query sets dst to a query for the vector of q, which estimates distances from the codes that are relative to center i.
func (c *Centers) Query(dst *Query, i int, q *Query) {
	dst.set(c.coder, c.coder.metric, q.rotated, c.at(i))
}

// Order returns the indexes of the centers, beginning with the clusters that most likely contain the neighbors of q. It omits the
// strays. longest returns the largest Point.Length in a cluster.
func (c *Centers) Order(q *Query, longest func(i int) float32) []int {
	if c.coder.metric != schema.DotProduct {
		return c.sorted(func(i int) float32 { return square(q.rotated, c.at(i), 1) })
	}
	// The largest products are those with long vectors, or with vectors in the direction of the query. So two orders alternate.
	products, toUnit := make([]float32, c.Regular()), float32(inverse(length(q.rotated)))
	for i := range products {
		products[i] = toUnit * product(q.rotated, c.at(i))
	}
	long := c.sorted(func(i int) float32 {
		return -likelyProduct(products[i], float32(math.Sqrt(float64(c.squares[i]))), longest(i))
	})
	near := c.sorted(func(i int) float32 { return c.squares[i] - 2*products[i] })
	order, isListed := make([]int, 0, c.Len()), make([]bool, c.Len())
	for rank := range long {
		for _, i := range [...]int{long[rank], near[rank]} {
			if !isListed[i] {
				order, isListed[i] = append(order, i), true
			}
		}
	}
	return order
}

// sorted returns the indexes of the regular centers in ascending order of a score.
func (c *Centers) sorted(score func(i int) float32) []int {
	keys := make([]uint64, c.Regular()) // sorting plain numbers is several times as fast as sorting with a function
	for i := range keys {
		bits := math.Float32bits(score(i))
		keys[i] = uint64(bits^(uint32(int32(bits)>>31)|1<<31))<<32 | uint64(i)
	}
	slices.Sort(keys)
	order := make([]int, len(keys))
	for i, key := range keys {
		order[i] = int(uint32(key))
	}
	return order
}

// likelyProduct returns a guess of the largest dot product of a query of length 1 with a vector of a cluster. The product with the
// center does not suffice, because a long vector can have the largest product although its direction is not the best.
func likelyProduct(withCenter, centerLength, longest float32) float32 {
	const spread = 0.1 // by which the cosine of a vector may exceed that of its center
	if withCenter > 0 && centerLength > 0 {
		withCenter = withCenter / centerLength * longest
	}
	return withCenter + spread*longest
}

// Spread returns a number that grows with the distance of a code's vector from its center. The errors of estimates are proportional to it.
func Spread(code []uint64) float32 {
	_, factor := unpair(code[0])
	return factor
}
