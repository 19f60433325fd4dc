package lookup

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"dragg/graph"
	"dragg/internal/embeddings"
	"dragg/internal/seed"
	"dragg/posting"
	"dragg/query/task"
)

const vectorSchema = `euclidean: float32vector @index(hnsw) .
	cosine: float32vector @index(hnsw(metric: "cosine")) .
	dotproduct: float32vector @index(hnsw(metric: "dotproduct")) .`

// naiveNeighbors compares all vectors in 64-bit numbers. It returns the neighbors, the nearest first, and their distances.
func naiveNeighbors(metric string, vectors map[graph.UID][]float32, search task.VectorSearch) ([]graph.UID, map[graph.UID]float64) {
	distances := map[graph.UID]float64{}
	var nodes []graph.UID
	for u, v := range vectors {
		q, d := search.Vector, 0.0
		switch metric {
		case "euclidean":
			for i := range v {
				d += float64(v[i]-q[i]) * float64(v[i]-q[i])
			}
			d = math.Sqrt(d)
		case "cosine":
			d = 1 - dot(v, q)/math.Sqrt(dot(v, v)*dot(q, q))
		default:
			d = -dot(v, q)
		}
		if d <= search.MaxDistance || metric == "dotproduct" {
			distances[u] = d
			nodes = append(nodes, u)
		}
	}
	slices.SortFunc(nodes, func(a, b graph.UID) int {
		if d := distances[a] - distances[b]; math.Abs(d) > 1e-12 {
			return int(math.Copysign(1, d))
		}
		return int(a) - int(b)
	})
	return nodes[:min(search.K, len(nodes))], distances
}

// TestNearest compares searches with a naive implementation, while vectors are added, changed and deleted. A search covers all graph nodes
// or only some of them, and sometimes includes the pending changes of a transaction. Searches without the vector index are exact. The
// others may miss one in a hundred neighbors, but find only the vectors of their snapshot.
func TestNearest(t *testing.T) {
	for _, metric := range []string{"euclidean", "cosine", "dotproduct"} {
		t.Run(metric, func(t *testing.T) {
			rng := seed.Rand(t)
			w := newTestStore(t, vectorSchema)
			stored := map[graph.UID][]float32{}
			wanted, missed := 0, 0
			change := func(vectors map[graph.UID][]float32, n int) (quads string) {
				for _, i := range rng.Perm(900)[:n] {
					u := graph.UID(i + 1)
					if rng.IntN(6) == 0 {
						delete(vectors, u)
						quads += fmt.Sprintf("-%d %s *\n", u, metric)
						continue
					}
					v := make([]float32, 11)
					for i := range v {
						v[i] = float32(rng.IntN(21)-10) / 10
					}
					v[0] += 1.5 // no vector of zeros
					vectors[u] = v
					quads += fmt.Sprintf("%d %s \"%v\"\n", u, metric, v)
				}
				return quads
			}
			w.set(change(stored, 700))
			for range 60 {
				for range rng.IntN(3) {
					w.set(change(stored, 1+rng.IntN(60)))
				}
				visible, own := stored, (*posting.Pending)(nil)
				if rng.IntN(3) == 0 {
					visible = map[graph.UID][]float32{}
					for u, v := range stored {
						visible[u] = v
					}
					own = w.pending(nil, change(visible, 5))
				}
				search := task.VectorSearch{K: 1 + rng.IntN(30), MaxDistance: math.Inf(1)}
				for range 11 {
					search.Vector = append(search.Vector, rng.Float32()*2-1)
				}
				if rng.IntN(3) == 0 {
					search.MaxDistance = rng.Float64() * 3
				}
				k := task.Task{Kind: task.Nearest, Predicate: graph.Pred(metric), Root: true, Search: &search}
				if rng.IntN(2) == 0 {
					k.Root = false
					part := map[graph.UID][]float32{}
					for _, u := range upTo(900) {
						if rng.IntN(3) > 0 {
							k.Frontier = append(k.Frontier, u)
							if v := visible[u]; v != nil {
								part[u] = v
							}
						}
					}
					visible = part
				}
				want, distances := naiveNeighbors(metric, visible, search)
				if exact := w.exactNeighbors(own, k); !slices.Equal(exact, want) {
					t.Fatalf("at %d: the exact search found %v, want %v", w.ts, exact, want)
				}
				res, err := w.run(own, k)
				if err != nil {
					t.Fatal(err)
				}
				got, last := res[0].Targets, math.Inf(-1)
				for i, u := range got {
					d, isVisible := distances[u]
					if slices.Contains(got[:i], u) {
						t.Fatalf("at %d: %s was found twice", w.ts, u)
					}
					if !isVisible || math.Abs(d-res[0].Values[i].Float()) > 1e-6 || d < last-1e-6 {
						t.Fatalf("at %d: got %s at distance %v, want %v, after %v", w.ts, u, res[0].Values[i].Float(), d, last)
					}
					last = d
				}
				wanted += len(want)
				for _, u := range want {
					if !slices.Contains(got, u) {
						missed++
					}
				}
			}
			if missed > wanted/100 {
				t.Errorf("%d of %d neighbors were missed", missed, wanted)
			}
		})
	}
}

// exactNeighbors executes a task of kind Nearest without the vector index.
func (w *testStore) exactNeighbors(own *posting.Pending, k task.Task) []graph.UID {
	view := w.store.View(w.ts, own)
	defer view.Close()
	p, _ := w.Tablet(k.Predicate)
	s := newVectorSearch(p.Vector.Metric(), k.Search, k.Search.Vector)
	if err := new(Scratch).newRunner(view).compareAll(w.t.Context(), &k, p, s); err != nil {
		w.t.Fatal(err)
	}
	res, err := s.result(false)
	if err != nil {
		w.t.Fatal(err)
	}
	return res.Targets
}

// A search finds almost all neighbors, and reads few vectors, with and without a filter. The vectors are like those of texts. The test then
// replaces all of them.
func TestNearestOfTexts(t *testing.T) {
	w := newVectorStore(t, 10_000)
	w.maintain()
	for _, round := range []string{"at first", "after all were replaced"} {
		for _, part := range []int{1, 10, 100} {
			recall, read := w.measure(50, part)
			if recall < 0.99 || read > 250 {
				t.Errorf("%s, one in %d: found %.3f of the neighbors and read %d vectors a search", round, part, recall, read)
			}
		}
		w.maker = embeddings.NewMaker(2000, 2)
		for part := range slices.Chunk(upTo(len(w.vectors)), 1000) {
			w.replace(part)
		}
	}
}

// TestNearestOfRandomNumbers checks searches that need more candidates, because the codes say little about the order of such vectors.
func TestNearestOfRandomNumbers(t *testing.T) {
	w, rng := newTestStore(t, vectorSchema), seed.Rand(t)
	var quads strings.Builder
	vectors := map[graph.UID][]float32{}
	random := func() []float32 {
		v := make([]float32, 3)
		for i := range v {
			v[i] = float32(rng.NormFloat64())
		}
		return v
	}
	for _, u := range upTo(5000) {
		vectors[u] = random()
		fmt.Fprintf(&quads, "%d euclidean \"%v\"\n", u, vectors[u])
	}
	w.set(quads.String())
	all := task.VectorSearch{K: math.MaxInt32, MaxDistance: math.Inf(1), Vector: random()}
	res, err := w.run(nil, task.Task{Kind: task.Nearest, Predicate: graph.Pred("euclidean"), Root: true, Search: &all})
	if want, _ := naiveNeighbors("euclidean", vectors, all); err != nil || !slices.Equal(res[0].Targets, want) {
		t.Errorf("a search for all vectors: %v", err)
	}
	missed := 0
	for range 100 {
		search := task.VectorSearch{K: 10, MaxDistance: math.Inf(1), Vector: random()}
		res, err := w.run(nil, task.Task{Kind: task.Nearest, Predicate: graph.Pred("euclidean"), Root: true, Search: &search})
		if err != nil {
			t.Fatal(err)
		}
		got := res[0].Targets
		if distinct := slices.Compact(slices.Sorted(slices.Values(got))); len(distinct) != 10 {
			t.Fatalf("got %v, want 10 different graph nodes", got)
		}
		want, _ := naiveNeighbors("euclidean", vectors, search)
		for _, u := range want {
			if !slices.Contains(got, u) {
				missed++
			}
		}
	}
	if missed > 10 {
		t.Errorf("%d of 1,000 neighbors were missed", missed)
	}
}

// TestNearestWithLongVectors checks that a search finds the neighbors if some vectors are much longer than the others, for example because
// of an error in the program that has computed them. The square of a length of 1e25 exceeds a 32-bit number.
func TestNearestWithLongVectors(t *testing.T) {
	for _, tt := range []struct {
		metric string
		long   int // number of long vectors
		length float64
	}{{"euclidean", 1, 1e5}, {"dotproduct", 1, 1e5}, {"euclidean", 3300, 1e25}, {"dotproduct", 3300, 1e25}} {
		w, rng := newTestStore(t, vectorSchema), seed.Rand(t)
		random := func(length float64) []float32 {
			v := make([]float32, 20)
			for i := range v {
				v[i] = float32(length * (rng.NormFloat64() + 1) / 6)
			}
			return v
		}
		vectors, quads := map[graph.UID][]float32{}, []byte(nil)
		for i, u := range rng.Perm(tt.long + 4000) {
			length := 1.0
			if i < tt.long {
				length = tt.length
			}
			vectors[graph.UID(u+1)] = random(length)
		}
		if tt.long == 1 {
			vectors[1] = random(tt.length) // the center of the codes depends on the first vectors
		}
		for u, v := range vectors {
			quads = fmt.Appendf(quads, "%d %s \"%v\"\n", u, tt.metric, v)
		}
		w.set(string(quads))
		missed := 0
		for range 20 {
			search := task.VectorSearch{K: 10, MaxDistance: math.Inf(1), Vector: random(1)}
			res, err := w.run(nil, task.Task{Kind: task.Nearest, Predicate: graph.Pred(tt.metric), Root: true, Search: &search})
			if err != nil {
				t.Fatal(err)
			}
			want, _ := naiveNeighbors(tt.metric, vectors, search)
			for _, u := range want {
				if !slices.Contains(res[0].Targets, u) {
					missed++
				}
			}
		}
		if missed > 2 {
			t.Errorf("%s, %d vectors of length %v: %d of 200 neighbors were missed", tt.metric, tt.long, tt.length, missed)
		}
	}
}

// TestNearestOfOtherLength checks searches with a vector of another length, and after all vectors were replaced by longer ones.
func TestNearestOfOtherLength(t *testing.T) {
	w := newTestStore(t, vectorSchema)
	set := func(vector string) {
		var quads strings.Builder
		for i := range 1000 {
			fmt.Fprintf(&quads, "%d cosine %s\n", i+1, fmt.Sprintf(vector, i))
		}
		w.set(quads.String())
	}
	search := func(query ...float32) string {
		res, err := w.run(nil, task.Task{
			Kind: task.Nearest, Predicate: graph.Pred("cosine"), Root: true, Search: &task.VectorSearch{K: 1, MaxDistance: 3, Vector: query},
		})
		if err != nil {
			return err.Error()
		}
		return uidText(res[0].Targets)
	}
	const other = "can not compute cosine distance on vectors of different lengths"
	for _, step := range []struct{ vector, short, long string }{
		{`"[%d, 1]"`, "1", other},
		{`"[%d, 2, 2]"`, other, "1"},
	} {
		set(step.vector)
		if got := search(0, 1); got != step.short {
			t.Errorf("vectors %s, search with 2 components: got %s, want %s", step.vector, got, step.short)
		}
		if got := search(0, 1, 1); got != step.long {
			t.Errorf("vectors %s, search with 3 components: got %s, want %s", step.vector, got, step.long)
		}
	}
}

// TestNearestOfHugeNumbers checks that searches find vectors whose products overflow or vanish in 32-bit numbers.
func TestNearestOfHugeNumbers(t *testing.T) {
	for _, scale := range []string{"e-30", "e-15", "", "e15", "e30"} {
		for _, metric := range []string{"euclidean", "cosine", "dotproduct"} {
			w := newTestStore(t, vectorSchema)
			var quads strings.Builder
			for i := range 1000 {
				angle := float64(i) / 200
				fmt.Fprintf(&quads, "%d %s \"[%f%s, %f%s]\"\n", i+1, metric, math.Cos(angle), scale, math.Sin(angle), scale)
			}
			w.set(quads.String())
			res, err := w.run(nil, task.Task{
				Kind: task.Nearest, Predicate: graph.Pred(metric), Root: true, Search: &task.VectorSearch{K: 1, MaxDistance: math.Inf(1), Node: 400},
			})
			if err != nil {
				t.Fatal(err)
			}
			if got := uidText(res[0].Targets); got != "400" {
				t.Errorf("%s, numbers with %q: got %s, want 400", metric, scale, got)
			}
		}
	}
}
