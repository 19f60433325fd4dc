package vectorcode

import (
	"math/rand/v2"
)

// block is the number of components that one Hadamard transform mixes. It equals the number of bits in a word of a code.
const block = 64

// rotationRounds is the number of rounds after which each component depends on all others.
const rotationRounds = 3

// rotation is a random orthogonal map. Each round negates some components, applies a Hadamard transform to each block, and permutes the
// components.
type rotation struct {
	signs [rotationRounds][]float32
	order [rotationRounds][]int32
}

// newRotation returns a rotation of vectors with n components, a multiple of block. It depends only on n.
func newRotation(n int) *rotation {
	r := &rotation{}
	rng := rand.New(rand.NewPCG(1, uint64(n)))
	for round := range rotationRounds {
		r.signs[round], r.order[round] = make([]float32, n), make([]int32, n)
		for i, at := range rng.Perm(n) {
			r.signs[round][i] = (2*float32(rng.IntN(2)) - 1) / 8 // divided by √block, because the transform multiplies lengths by it
			r.order[round][i] = int32(at)
		}
	}
	return r
}

// rotate rotates v in place. buf has the same length.
func (r *rotation) rotate(v, buf []float32) {
	for round := range rotationRounds {
		mix(buf, v, r.signs[round])
		for i, at := range r.order[round] {
			v[i] = buf[at]
		}
	}
}
