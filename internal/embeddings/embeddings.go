// Package embeddings makes vectors like those of texts, for tests and benchmarks.
//
// It combines the embeddings of 165 passages of documentation, which the file texts.bin contains: 384 components each, as signed bytes.
// The passages are from Dragg's guides, as in examples/docs-search. The model all-MiniLM-L6-v2 made the embeddings.
package embeddings

import (
	_ "embed"
	"math"
	"math/rand/v2"
)

// Dims is the number of components of each vector.
const Dims = 384

//go:embed texts.bin
var texts []byte

// Maker makes vectors of length 1 around topics. It may be used concurrently.
type Maker struct {
	texts  [][]float32
	topics [][]float32
}

// NewMaker returns a Maker with the given number of topics.
func NewMaker(topics int, seed uint64) *Maker {
	m := &Maker{}
	for i := 0; i < len(texts); i += Dims {
		v := make([]float32, Dims)
		for j, b := range texts[i : i+Dims] {
			v[j] = float32(int8(b))
		}
		m.texts = append(m.texts, normalize(v))
	}
	rng := rand.New(rand.NewPCG(seed, 0))
	for range topics {
		m.topics = append(m.topics, m.vary(m.texts[rng.IntN(len(m.texts))], 0.7, rng))
	}
	return m
}

// Vector returns a new vector near a random topic.
func (m *Maker) Vector(rng *rand.Rand) []float32 {
	return m.vary(m.topics[rng.IntN(len(m.topics))], 0.5+0.5*rng.Float32(), rng)
}

// vary returns a vector at the given distance from v, before it is normalized. The difference from v is a random sum of differences
// between texts, plus a little noise, so that the vectors are distributed like those of real texts.
func (m *Maker) vary(v []float32, distance float32, rng *rand.Rand) []float32 {
	change := make([]float32, Dims)
	for range 8 {
		a, b, f := m.texts[rng.IntN(len(m.texts))], m.texts[rng.IntN(len(m.texts))], float32(rng.NormFloat64())
		for i := range change {
			change[i] += f * (a[i] - b[i])
		}
	}
	normalize(change)
	const noise = 0.1 / 19.6 // 19.6 is the square root of Dims
	for i, x := range v {
		change[i] = x + distance*(change[i]+noise*float32(rng.NormFloat64()))
	}
	return normalize(change)
}

func normalize(v []float32) []float32 {
	square := 0.0
	for _, x := range v {
		square += float64(x) * float64(x)
	}
	for i := range v {
		v[i] /= float32(math.Sqrt(square))
	}
	return v
}
