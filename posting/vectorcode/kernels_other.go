//go:build !amd64

package vectorcode

func product(v, center []float32) float32 { return plainProduct(v, center) }

func square(v, center []float32, weight float32) float32 { return plainSquare(v, center, weight) }

func quantize(v, center []float32, weight, threshold float32, groups []queryGroup) float32 {
	return plainQuantize(v, center, weight, threshold, groups)
}

func mix(dst, v, signs []float32) { plainMix(dst, v, signs) }

func estimates(q *Query, codes []uint64, out []float32) { plainEstimates(q, codes, out) }
