package vectorcode

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"dragg/internal/seed"
	"dragg/schema"
)

// quarters returns numbers whose sums and products need no rounding, so that the order of the operations does not matter.
func quarters(rng *rand.Rand, n int) []float32 {
	v := make([]float32, n+1)[1:] // not aligned
	for i := range v {
		v[i] = float32(rng.IntN(33)-16) / 4
	}
	return v
}

// TestKernelsAgreeWithPlainTwins compares the functions for this processor with those in plain Go.
func TestKernelsAgreeWithPlainTwins(t *testing.T) {
	rng := seed.Rand(t)
	for range 200 {
		groups := 1 + rng.IntN(9)
		n := groups * groupBits
		v, center, weight, threshold := quarters(rng, n), quarters(rng, n), float32(rng.IntN(5)-2)/2, float32(rng.IntN(16))/4
		if got, want := product(v, center), plainProduct(v, center); got != want {
			t.Fatalf("%d components: got the product %v, want %v", n, got, want)
		}
		if got, want := square(v, center, weight), plainSquare(v, center, weight); got != want {
			t.Fatalf("%d components: got the square %v, want %v", n, got, want)
		}
		gotGroups, wantGroups := make([]queryGroup, groups+1), make([]queryGroup, groups+1) // the last one must not change
		got, want := quantize(v, center, weight, threshold, gotGroups[:groups]), plainQuantize(v, center, weight, threshold, wantGroups[:groups])
		if got != want || !slices.Equal(gotGroups, wantGroups) {
			t.Fatalf("%d components: got the sum %v and the groups %x, want %v and %x", n, got, gotGroups, want, wantGroups)
		}
		gotMixed, wantMixed := make([]float32, n+1), make([]float32, n+1)
		mix(gotMixed[:n], v, center)
		plainMix(wantMixed[:n], v, center)
		if !slices.Equal(gotMixed, wantMixed) {
			t.Fatalf("%d components: got the mix %v, want %v", n, gotMixed, wantMixed)
		}
		q, codes := randomCodes(rng, schema.Metric(rng.IntN(3)), n, rng.IntN(10))
		gotEstimates, wantEstimates := make([]float32, 11), make([]float32, 11)
		q.Estimates(codes, gotEstimates[:len(codes)/q.coder.Words()])
		plainEstimates(q, codes, wantEstimates[:len(codes)/q.coder.Words()])
		if !slices.Equal(gotEstimates, wantEstimates) {
			t.Fatalf("%d components: got the estimates %v, want %v", n, gotEstimates, wantEstimates)
		}
	}
}

// randomCodes returns a query and n codes.
func randomCodes(rng *rand.Rand, metric schema.Metric, dims, n int) (q *Query, codes []uint64) {
	c := NewCoder(metric, [][]float32{quarters(rng, dims), quarters(rng, dims)})
	for range n {
		codes = c.AppendCode(codes, quarters(rng, dims))
	}
	return c.Query(quarters(rng, dims)), codes
}

func BenchmarkKernels(b *testing.B) {
	rng := rand.New(rand.NewPCG(1, 1))
	v, center, dst, groups := quarters(rng, 384), quarters(rng, 384), make([]float32, 384), make([]queryGroup, 2)
	q, codes := randomCodes(rng, schema.Euclidean, 384, len(dst))
	for _, k := range []struct {
		name string
		run  func()
	}{
		{"product", func() { product(v, center) }},
		{"product/plain", func() { plainProduct(v, center) }},
		{"square", func() { square(v, center, 1) }},
		{"square/plain", func() { plainSquare(v, center, 1) }},
		{"quantize", func() { quantize(v, center, 1, math.Pi, groups) }},
		{"quantize/plain", func() { plainQuantize(v, center, 1, math.Pi, groups) }},
		{"estimates", func() { estimates(q, codes, dst) }},
		{"estimates/plain", func() { plainEstimates(q, codes, dst) }},
		{"mix", func() { mix(dst, v, center) }},
		{"mix/plain", func() { plainMix(dst, v, center) }},
	} {
		b.Run(k.name, func(b *testing.B) {
			for b.Loop() {
				k.run()
			}
		})
	}
}
