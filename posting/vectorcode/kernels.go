package vectorcode

import "math"

// The functions of this file are the plain twins of those in kernels_amd64.s. The slices of numbers have the same length, a multiple of
// groupBits.

// plainProduct returns the dot product of v and center.
func plainProduct(v, center []float32) float32 {
	var s0, s1, s2, s3 float32
	for ; len(v) >= 4 && len(center) >= 4; v, center = v[4:], center[4:] {
		s0, s1, s2, s3 = s0+v[0]*center[0], s1+v[1]*center[1], s2+v[2]*center[2], s3+v[3]*center[3]
	}
	return s0 + s1 + s2 + s3
}

// plainSquare returns the squared length of v - weight·center.
func plainSquare(v, center []float32, weight float32) float32 {
	var s0, s1, s2, s3 float32
	for ; len(v) >= 4 && len(center) >= 4; v, center = v[4:], center[4:] {
		d0, d1, d2, d3 := v[0]-weight*center[0], v[1]-weight*center[1], v[2]-weight*center[2], v[3]-weight*center[3]
		s0, s1, s2, s3 = s0+d0*d0, s1+d1*d1, s2+d2*d2, s3+d3*d3
	}
	return s0 + s1 + s2 + s3
}

// plainQuantize writes the signs of v - weight·center to groups, and which components are larger than threshold. It returns the sum of the
// absolute values, in which the large ones count three times.
func plainQuantize(v, center []float32, weight, threshold float32, groups []queryGroup) (sum float32) {
	for word := range len(groups) * groupWords {
		a, b := (*[64]float32)(v[64*word:]), (*[64]float32)(center[64*word:])
		var signs, large uint64
		for i := 63; i >= 0; i-- {
			x := a[i] - weight*b[i]
			size := math.Float32frombits(math.Float32bits(x) &^ (1 << 31))
			isLarge := signBit(threshold - size) // without a branch, which the processor could not predict
			signs, large = signs<<1|signBit(x), large<<1|isLarge
			sum += size * float32(1+2*int32(isLarge))
		}
		g := &groups[word/groupWords]
		g.signs[word%groupWords], g.large[word%groupWords] = signs, large
	}
	return sum
}

// plainMix writes the products of v and signs to dst, and applies a Hadamard transform to each block of them.
func plainMix(dst, v, signs []float32) {
	for i, sign := range signs {
		dst[i] = v[i] * sign
	}
	for ; len(dst) > 0; dst = dst[block:] {
		b := (*[block]float32)(dst)
		for h := 1; h < block; h *= 2 {
			for i := 0; i < block; i += 2 * h {
				for j := i; j < i+h; j++ {
					x, y := b[j&(block-1)], b[(j+h)&(block-1)]
					b[j&(block-1)], b[(j+h)&(block-1)] = x+y, x-y
				}
			}
		}
	}
}

// plainEstimates writes the estimates for consecutive codes to out.
func plainEstimates(q *Query, codes []uint64, out []float32) {
	words := q.coder.Words()
	for i := range out {
		out[i] = q.Estimate(codes[i*words:])
	}
}
