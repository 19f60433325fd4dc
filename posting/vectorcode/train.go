package vectorcode

import (
	"cmp"
	"slices"
	"sort"

	"dragg/schema"
)

// maxTrainedLength is the length above which a scaled vector affects no center for dot products. Its product with other long vectors would
// overflow.
const maxTrainedLength = 1e6

// Sampler calls visit with about n vectors, which it chooses at random. Each call chooses other vectors.
type Sampler func(n int, visit func(v []float32)) error

// Train returns up to n centers for the vectors of sample, and a few more for strays. It returns nil if there are no suitable vectors.
func (c *Coder) Train(n int, sample Sampler) (*Centers, error) {
	var p Point
	each := func(n int, visit func(*Point)) error {
		return sample(n, func(v []float32) {
			if len(v) != c.dims {
				return
			}
			c.Rotate(&p, v)
			if c.metric != schema.DotProduct || p.length <= maxTrainedLength {
				visit(&p)
			}
		})
	}
	centers, err := c.kMeans(n, each)
	if err != nil || centers == nil {
		return nil, err
	}
	wide, err := c.kMeans(min(maxWideCenters, 1+n/4), each)
	if err != nil || wide == nil {
		return nil, err
	}
	var squares []float32 // of a new sample, because the centers are nearer to the vectors that have formed them
	err = each(reachSample, func(p *Point) {
		_, least := centers.nearest(p)
		squares = append(squares, least)
	})
	if err != nil || len(squares) == 0 {
		return nil, err
	}
	centers.addStrays(wide, squares)
	return centers, nil
}

// kMeans returns up to n centers, or nil if there are no vectors. Each round takes a new sample, so that no vectors stay in memory.
func (c *Coder) kMeans(n int, each func(n int, visit func(*Point)) error) (*Centers, error) {
	first := make([]float32, 0, n*len(c.center))
	err := each(n, func(p *Point) {
		if len(first) < cap(first) {
			first = append(first, p.v...)
		}
	})
	if err != nil || len(first) == 0 {
		return nil, err
	}
	centers := newCenters(c, first)
	rounds := []int{6, 8, 10, 12, 24} // sampled vectors for each center
	for i, size := range rounds {
		r := newRound(centers)
		if err := each(size*n, func(p *Point) { r.add(centers.Nearest(p), p.v) }); err != nil {
			return nil, err
		}
		if i < len(rounds)-1 {
			r.balance()
		}
		centers = newCenters(c, r.means)
	}
	return centers, nil
}

const (
	// maxWideCenters is the number of centers for strays. With a single one, their codes would be imprecise if the vectors have distant parts.
	maxWideCenters = 32
	// reachSample is the number of vectors from which Train estimates the usual distance from the nearest center.
	reachSample = 2048
	// A vector is a stray if its squared distance from the nearest center exceeds reachFactor times the median, or is among the largest, which
	// are one of rareShare. The second rule is for wide clusters, where even a vector of a new topic is not much farther than the others.
	reachFactor = 2
	rareShare   = 64
)

// addStrays adds the centers for strays. squares contains the squared distances of a sample from their nearest centers.
func (c *Centers) addStrays(wide *Centers, squares []float32) {
	slices.Sort(squares)
	n := len(squares)
	c.reach = min(reachFactor*squares[n/2], squares[n-1-n/rareShare])
	within := sort.Search(n, func(i int) bool { return squares[i] > c.reach })
	c.strayShare = float32(n-within) / float32(n)
	c.all, c.squares = slices.Concat(c.all, wide.all), slices.Concat(c.squares, wide.squares)
}

// round computes the means of the vectors that are nearest to each center.
type round struct {
	old    *Centers
	means  []float32
	counts []int
}

func newRound(old *Centers) *round {
	return &round{old: old, means: slices.Clone(old.all), counts: make([]int, old.Len())}
}

func (r *round) mean(i int) []float32 { return r.means[i*len(r.old.mean) : (i+1)*len(r.old.mean)] }

func (r *round) add(i int, v []float32) {
	r.counts[i]++
	mean, weight := r.mean(i), 1/float32(r.counts[i]+1) // the old center counts as one vector
	for j, x := range v[:len(mean)] {
		mean[j] += weight * (x - mean[j])
	}
}

// balance uses the centers of the smallest clusters to divide the largest ones. Without it, a few centers near the middle of all vectors
// would attract most of them.
func (r *round) balance() {
	const (
		minRatio = 5   // of the sizes of two clusters, for the smaller one to be given up
		offset   = 0.1 // of the two new centers from the mean, as a share of its last move
	)
	order := make([]int, len(r.counts))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(r.counts[a], r.counts[b]) })
	for i := range len(order) / 2 {
		small, large := order[i], order[len(order)-1-i]
		if r.counts[large] < minRatio*(r.counts[small]+1) {
			return
		}
		a, b := r.mean(large), r.mean(small)
		for j, before := range r.old.at(large) {
			d := offset * (a[j] - before)
			a[j], b[j] = a[j]+d, a[j]-d
		}
	}
}
