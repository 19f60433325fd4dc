package vectorcode

import "golang.org/x/sys/cpu"

func hasAVX2() bool { return cpu.X86.HasAVX2 && cpu.X86.HasFMA && cpu.X86.HasPOPCNT }

func product(v, center []float32) float32 {
	if !hasAVX2() {
		return plainProduct(v, center)
	}
	return productAVX2(&v[0], &center[:len(v)][0], len(v))
}

func square(v, center []float32, weight float32) float32 {
	if !hasAVX2() {
		return plainSquare(v, center, weight)
	}
	return squareAVX2(&v[0], &center[:len(v)][0], len(v), weight)
}

func quantize(v, center []float32, weight, threshold float32, groups []queryGroup) float32 {
	if !hasAVX2() {
		return plainQuantize(v, center, weight, threshold, groups)
	}
	n := len(groups) * groupBits
	return quantizeAVX2(&v[:n][0], &center[:n][0], &groups[0], len(groups), weight, threshold)
}

func mix(dst, v, signs []float32) {
	if !hasAVX2() {
		plainMix(dst, v, signs)
		return
	}
	mixAVX2(&dst[:len(signs)][0], &v[:len(signs)][0], &signs[0], len(signs))
}

func estimates(q *Query, codes []uint64, out []float32) {
	if !hasAVX2() || len(out) == 0 {
		plainEstimates(q, codes, out)
		return
	}
	estimatesAVX2(&codes[0], &out[0], len(out), &q.groups[0], len(q.groups), q.weight, q.far, q.slope, q.shift)
}

//go:noescape
func estimatesAVX2(codes *uint64, out *float32, n int, groups *queryGroup, nGroups int, weight, far, slope, shift float32)

//go:noescape
func mixAVX2(dst, v, signs *float32, n int)

//go:noescape
func productAVX2(v, center *float32, n int) float32

//go:noescape
func squareAVX2(v, center *float32, n int, weight float32) float32

//go:noescape
func quantizeAVX2(v, center *float32, groups *queryGroup, n int, weight, threshold float32) float32
