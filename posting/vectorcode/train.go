package vectorcode

import (
	"cmp"
	"slices"

	"dragg/schema"
)

// maxTrainedLength is the length above which a scaled vector affects no center for dot products. Its product with other long vectors would
// overflow.
const maxTrainedLength = 1e6

// Sampler calls visit with about n vectors, which it chooses at random. Each call chooses other vectors.
type Sampler func(n int, visit func(v []float32)) error

// Train returns up to n centers for the vectors of sample, or nil if there are no suitable vectors. The method is k-means with a new sample
// in each round, so that it keeps no vectors in memory.
func (c *Coder) Train(n int, sample Sampler) (*Centers, error) {
	var p Point
	each := func(n int, visit func()) error {
		return sample(n, func(v []float32) {
			if len(v) != c.dims {
				return
			}
			c.Rotate(&p, v)
			if c.metric != schema.DotProduct || p.length <= maxTrainedLength {
				visit()
			}
		})
	}
	first := make([]float32, 0, n*len(c.center))
	err := each(n, func() {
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
		if err := each(size*n, func() { r.add(centers.Nearest(&p), p.v) }); err != nil {
			return nil, err
		}
		if i < len(rounds)-1 {
			r.balance()
		}
		centers = newCenters(c, r.means)
	}
	return centers, nil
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
