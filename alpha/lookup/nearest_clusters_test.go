package lookup

import (
	"cmp"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"dragg/graph"
	"dragg/internal/seed"
	"dragg/query/task"
)

// region makes vectors in overlapping groups, which vary in a few directions, as embeddings do.
type region struct {
	middle             []float32
	groups, directions [][]float32
}

const regionDims = 48

func normalVector(rng *rand.Rand, n int, deviation float64) []float32 {
	v := make([]float32, n)
	for i := range v {
		v[i] = float32(deviation * rng.NormFloat64())
	}
	return v
}

// newRegion returns a region whose distance from the origin is about the given multiple of its radius.
func newRegion(rng *rand.Rand, distance float64) *region {
	const directions = 8
	r := &region{middle: normalVector(rng, regionDims, 6*distance)}
	for range directions {
		r.directions = append(r.directions, normalVector(rng, regionDims, 1))
	}
	for range 100 {
		r.groups = append(r.groups, normalVector(rng, directions, 2))
	}
	return r
}

func (r *region) vector(rng *rand.Rand) []float32 {
	v, group := normalVector(rng, regionDims, 0.2), r.groups[rng.IntN(len(r.groups))]
	for j, direction := range r.directions {
		f := group[j] + float32(0.6*rng.NormFloat64())
		for i := range v {
			v[i] += f*direction[i] + r.middle[i]/float32(len(r.directions))
		}
	}
	return v
}

// clusteredStore compares searches with an exact search.
type clusteredStore struct {
	*vectorStore
	t *testing.T
}

func newClusteredStore(t *testing.T, metric string) clusteredStore {
	w := newVectorStore(t, 0)
	w.metric, w.rng = metric, seed.Rand(t)
	return clusteredStore{w, t}
}

// check searches for vectors from the source. It returns the share of the codes that a search scans, and the number of vectors that it
// reads.
func (w clusteredStore) check(step string, source func(*rand.Rand) []float32, among []graph.UID) (scanned float64, read int) {
	w.t.Helper()
	const searches = 30
	view := w.store.View(cmp.Or(w.readTs, w.ts), nil)
	defer view.Close()
	p, _ := w.Tablet(graph.Pred(w.metric))
	index, err := view.Vectors(w.t.Context(), p.Incarnation, p.Vector.Metric())
	if err != nil || index == nil {
		w.t.Fatalf("%s: got the index %v, error %v", step, index, err)
	}
	nodes, missed := among, 0
	if among == nil {
		nodes = upTo(len(w.vectors))
	}
	for range searches {
		query := source(w.rng)
		exact := newVectorSearch(p.Vector.Metric(), &task.VectorSearch{K: w.k, MaxDistance: math.Inf(1)}, query)
		for _, u := range nodes {
			exact.add(u, w.vectors[u-1])
		}
		got, lists := w.search(query, among)
		for _, n := range exact.best {
			if !slices.Contains(got, n.uid) {
				missed++
			}
		}
		read += lists
		index.Nearest(index.Coder().Query(query), among, minCandidates)
	}
	scanned, read = float64(index.Scanned())/searches/float64(len(w.vectors)), read/searches
	w.t.Logf("%s: missed %d, scanned %.2f, read %d", step, missed, scanned, read)
	if missed > w.k*searches*3/100 {
		w.t.Errorf("%s: missed %d of %d neighbors", step, missed, w.k*searches)
	}
	return scanned, read
}

// TestNearestInClusters checks that searches scan a part of the codes, and find the neighbors while a predicate grows from empty, moves
// to other regions and shrinks. They must find them before the clusters are renewed, too.
func TestNearestInClusters(t *testing.T) {
	w := newClusteredStore(t, "euclidean")
	n := seed.Rounds(16_000, 100_000)
	checkFast := func(step string, r *region) {
		t.Helper()
		w.maintain()
		if scanned, read := w.check(step, r.vector, nil); scanned > 0.45 || read > 60 {
			t.Errorf("%s: a search scans %.2f of the codes and reads %d vectors", step, scanned, read)
		}
	}
	first := newRegion(w.rng, 0)
	for _, size := range []int{200, n / 4, n} {
		w.grow(size, first.vector)
		w.check("grown", first.vector, nil)
		w.maintain()
	}
	checkFast("at first", first)
	w.k = 100
	w.check("many neighbors", first.vector, nil)
	w.k = 10

	// The nearest clusters of most queries have no match for a filter that selects one end of the region.
	byPlace := upTo(n)
	slices.SortFunc(byPlace, func(a, b graph.UID) int { return cmp.Compare(w.vectors[a-1][0], w.vectors[b-1][0]) })
	for _, among := range [][]graph.UID{w.everyNth(2), w.everyNth(n / 600), byPlace[:600], byPlace[:n/3], append(w.everyNth(n/50), byPlace[:600]...)} {
		w.check("with a filter", first.vector, slices.Compact(slices.Sorted(slices.Values(among))))
	}

	oldTs, oldVectors := w.ts, slices.Clone(w.vectors)
	for i, distance := range []float64{1, 30} {
		next := newRegion(w.rng, distance)
		w.replaceBy(upTo(n)[i*n/8:(i+1)*n/8], next.vector)
		w.check("in a new region", next.vector, nil)
		checkFast("in a new region with new clusters", next)
		w.check("in the first region", first.vector, nil)
	}

	w.readTs, w.vectors, oldVectors = oldTs, oldVectors, w.vectors
	w.check("in a snapshot from before the new clusters", first.vector, nil)
	w.readTs, w.vectors = 0, oldVectors

	// Most queries are now in clusters that are empty or almost so.
	w.replaceBy(slices.Sorted(slices.Values(byPlace[:n*2/3])), func(*rand.Rand) []float32 { return nil })
	w.check("after deletions", first.vector, nil)
	w.maintain()
	w.check("after deletions, with new clusters", first.vector, nil)
}

// TestNearestWithoutStructure checks that searches scan more, instead of finding less, if clusters say little about the neighbors.
func TestNearestWithoutStructure(t *testing.T) {
	w := newClusteredStore(t, "cosine")
	source := func(rng *rand.Rand) []float32 { return normalVector(rng, 128, 1) }
	w.grow(seed.Rounds(8000, 50_000), source)
	w.maintain()
	w.check("random numbers", source, nil)
}

// TestNearestByProductInClusters checks searches for the largest product, among vectors of very different lengths.
func TestNearestByProductInClusters(t *testing.T) {
	w := newClusteredStore(t, "dotproduct")
	r := newRegion(w.rng, 0.2)
	scaled := func(spread float64) func(*rand.Rand) []float32 {
		return func(rng *rand.Rand) []float32 {
			v, f := r.vector(rng), float32(math.Exp(spread*rng.NormFloat64()))
			for i := range v {
				v[i] *= f
			}
			return v
		}
	}
	n := seed.Rounds(12_000, 50_000)
	w.grow(n, scaled(0.3))
	w.maintain()
	w.check("similar lengths", scaled(5), nil)
	w.grow(n+100, scaled(2))
	w.check("some long vectors", scaled(5), nil)
}

// TestNearestOutsideClusters checks that searches find vectors that are far from all groups of vectors, although the queries are only
// roughly like them. Some were there when the clusters were found, and the others are too few to cause new clusters.
func TestNearestOutsideClusters(t *testing.T) {
	const dims, alone = 128, 60
	for _, spread := range []float64{0.2, 0.8} {
		w := newClusteredStore(t, "cosine")
		var groups [][]float32
		for range 30 {
			groups = append(groups, normalVector(w.rng, dims, 1))
		}
		near := func(others [][]float32, deviation float64) func(*rand.Rand) []float32 {
			return func(rng *rand.Rand) []float32 {
				v := normalVector(rng, dims, deviation)
				for i, x := range others[rng.IntN(len(others))] {
					v[i] += x
				}
				return v
			}
		}
		anywhere := func(rng *rand.Rand) []float32 { return normalVector(rng, dims, 1) }
		n := seed.Rounds(16_000, 50_000)
		w.grow(alone, anywhere)
		w.grow(n, near(groups, spread))
		w.maintain()
		w.grow(n+alone, anywhere)
		w.k = 1
		w.check("old vectors on their own", near(w.vectors[:alone], 1.3), nil)
		w.check("new vectors on their own", near(w.vectors[n:], 1.3), nil)
	}
}
