package lookup

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"sync"
	"syscall"
	"testing"
	"time"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/embeddings"
	"dragg/posting"
	"dragg/query/task"
	"dragg/schema"
	"dragg/storage/memkv"
)

var million = flag.Bool("million", false, "benchmark searches among a million vectors, which takes 10 GB of memory")

// vectorStore contains n vectors like those of texts.
type vectorStore struct {
	*testStore
	metric  string // also the name of the predicate
	maker   *embeddings.Maker
	rng     *rand.Rand
	vectors [][]float32     // vectors of the graph nodes, starting with uid 1
	k       int             // number of neighbors of a search
	readTs  graph.Timestamp // snapshot of searches, or 0 for the newest
	mu      sync.Mutex
}

func newVectorStore(t testing.TB, n int) *vectorStore {
	w := &vectorStore{testStore: newTestStore(t, vectorSchema), maker: embeddings.NewMaker(2000, 1), rng: rand.New(rand.NewPCG(1, 2))}
	w.store = posting.NewStore(memkv.New(memkv.Config{}), posting.Config{
		CacheBytes: 4 << 30, OldestReader: func() graph.Timestamp { return w.oldest() },
	})
	w.metric, w.k = "cosine", 10
	w.grow(n, w.maker.Vector)
	return w
}

// grow adds vectors from the source until there are n.
func (w *vectorStore) grow(n int, source func(*rand.Rand) []float32) {
	before := len(w.vectors)
	w.vectors = append(w.vectors, make([][]float32, n-before)...)
	for nodes := range slices.Chunk(upTo(n)[before:], 1000) {
		w.replaceBy(nodes, source)
	}
}

// maintain does the background work of an Alpha.
func (w *vectorStore) maintain() {
	def, _ := w.schema.Predicate(graph.Pred(w.metric))
	if err := w.store.LoadVectors(w.t.Context(), w.incs[def.Name], def.Vector.Metric()); err != nil {
		w.t.Fatal(err)
	}
}

// replace gives graph nodes new vectors in one commit.
func (w *vectorStore) replace(nodes []graph.UID) { w.replaceBy(nodes, w.maker.Vector) }

// replaceBy is like replace, with vectors from the source. If the source returns nil, the vector is deleted.
func (w *vectorStore) replaceBy(nodes []graph.UID, source func(*rand.Rand) []float32) {
	def, _ := w.schema.Predicate(graph.Pred(w.metric))
	edges := make([]graph.Edge, len(nodes))
	for i, u := range nodes {
		v := source(w.rng)
		w.vectors[u-1] = v
		edges[i] = graph.Edge{Subject: u, Predicate: def.Name, Op: graph.DeleteAll}
		if v != nil {
			edges[i].Op, edges[i].Value = graph.Set, types.OfVector(v)
		}
	}
	view := w.store.View(w.ts, nil)
	defer view.Close()
	d, err := posting.Derive(view, def, w.incs[def.Name], edges)
	if err != nil {
		w.t.Fatal(err)
	}
	c := w.store.NewCommitter()
	err = c.Commit(w.ts+1, d.Pending, func(graph.Incarnation) *schema.Predicate { return def })
	if err == nil {
		err = c.Flush(context.Background())
	}
	if err != nil {
		w.t.Fatal(err)
	}
	w.mu.Lock()
	w.ts++
	w.mu.Unlock()
}

func (w *vectorStore) oldest() graph.Timestamp {
	w.mu.Lock()
	defer w.mu.Unlock()
	return max(w.ts, 100) - 100
}

// search returns the k nearest and the number of vectors that were read.
func (w *vectorStore) search(query []float32, among []graph.UID) (nodes []graph.UID, read int) {
	w.mu.Lock()
	view := w.store.View(cmp.Or(w.readTs, w.ts), nil)
	w.mu.Unlock()
	defer view.Close()
	k := task.Task{
		Kind: task.Nearest, Predicate: graph.Pred(w.metric), Root: among == nil, Frontier: among,
		Search: &task.VectorSearch{K: w.k, MaxDistance: math.Inf(1), Vector: query},
	}
	res, err := Run(context.Background(), new(Scratch), view, w, []task.Task{k})
	if err != nil {
		w.t.Fatal(err)
	}
	return res[0].Targets, res[0].Lists
}

// everyNth returns every n-th graph node, or nil if n is 1.
func (w *vectorStore) everyNth(n int) (nodes []graph.UID) {
	for u := n; u <= len(w.vectors) && n > 1; u += n {
		nodes = append(nodes, graph.UID(u))
	}
	return nodes
}

// measure returns the share of the 10 nearest that searches among every n-th graph node find, and how many vectors each search reads.
func (w *vectorStore) measure(searches, n int) (recall float64, read int) {
	among, missed := w.everyNth(n), 0
	for range searches {
		q := w.maker.Vector(w.rng)
		got, lists := w.search(q, among)
		read += lists
		farthest := -1.0
		for _, u := range got {
			farthest = max(farthest, 1-dot(q, w.vectors[u-1]))
		}
		for i := n - 1; i < len(w.vectors); i += n {
			if 1-dot(q, w.vectors[i]) < farthest && !slices.Contains(got, graph.UID(i+1)) {
				missed++
			}
		}
	}
	return 1 - float64(missed)/float64(10*searches), read / searches
}

func processorTime() time.Duration {
	var u syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &u)
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

// BenchmarkNearest searches while 500 vectors a second are replaced.
func BenchmarkNearest(b *testing.B) {
	n := 100_000
	if *million {
		n = 1_000_000
	}
	w := newVectorStore(b, n)
	used := processorTime()
	w.search(w.maker.Vector(w.rng), nil)
	loaded := float64(n) / (processorTime() - used).Seconds()
	used = processorTime()
	w.maintain()
	clustered := float64(n) / (processorTime() - used).Seconds()
	for _, step := range []int{1, 10, 100} {
		b.Run(fmt.Sprintf("part=%d", step), func(b *testing.B) {
			among := w.everyNth(step)
			queries := make([][]float32, 1000)
			for i := range queries {
				queries[i] = w.maker.Vector(w.rng)
			}
			stop, stopped := make(chan struct{}), make(chan struct{})
			go func() {
				defer close(stopped)
				ticker := time.NewTicker(10 * time.Millisecond)
				defer ticker.Stop()
				for {
					select {
					case <-stop:
						return
					case <-ticker.C:
						nodes := make([]graph.UID, 5)
						for i := range nodes {
							nodes[i] = graph.UID(1 + w.rng.IntN(n))
						}
						slices.Sort(nodes)
						w.replace(slices.Compact(nodes))
					}
				}
			}()
			var times []time.Duration
			used := processorTime()
			for b.Loop() {
				started := time.Now()
				w.search(queries[len(times)%len(queries)], among)
				times = append(times, time.Since(started))
			}
			used = processorTime() - used
			close(stop)
			<-stopped
			slices.Sort(times)
			b.ReportMetric(float64(times[len(times)/2])/1e6, "p50-ms")
			b.ReportMetric(float64(times[len(times)*99/100])/1e6, "p99-ms")
			b.ReportMetric(float64(used)/float64(len(times))/1e6, "cpu-ms/op")
			recall, read := w.measure(20, step)
			b.ReportMetric(recall, "recall")
			b.ReportMetric(float64(read), "read")
			b.ReportMetric(loaded, "loaded/cpu-s")
			b.ReportMetric(clustered, "clustered/cpu-s")
		})
	}
}
