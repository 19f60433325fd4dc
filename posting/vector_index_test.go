package posting

import (
	"context"
	"errors"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/seed"
	"dragg/posting/vectorcode"
	"dragg/schema"
	"dragg/storage/memkv"
)

// vectorModel is a store with one predicate of vectors, and a naive copy of all their versions.
type vectorModel struct {
	t     *testing.T
	rng   *rand.Rand
	store *Store
	def   *schema.Predicate

	mu       sync.Mutex
	ts       graph.Timestamp           // guarded by mu, as are the fields below
	oldest   graph.Timestamp           // result of Config.OldestReader
	versions []map[graph.UID][]float32 // changes by timestamp; nil for a deletion
}

const modelCopy = graph.Incarnation(7)

func newVectorModel(t *testing.T, vectorBytes int64) *vectorModel {
	m := &vectorModel{t: t, rng: seed.Rand(t), versions: make([]map[graph.UID][]float32, 1)}
	m.def = &schema.Predicate{Name: graph.Pred("v"), Type: types.Vector}
	m.store = NewStore(memkv.New(memkv.Config{}), Config{VectorBytes: vectorBytes, OldestReader: func() graph.Timestamp {
		m.mu.Lock()
		defer m.mu.Unlock()
		return m.oldest
	}})
	return m
}

// write commits vectors around a center for n graph nodes, from first on. It deletes a share of them instead.
func (m *vectorModel) write(first, n int, center float32, deleted float64) {
	changes := map[graph.UID][]float32{}
	var edges []graph.Edge
	for u := graph.UID(first); u < graph.UID(first+n); u++ {
		e := graph.Edge{Subject: u, Predicate: m.def.Name, Op: graph.DeleteAll}
		changes[u] = nil
		if m.rng.Float64() >= deleted {
			for range 6 {
				changes[u] = append(changes[u], center+float32(m.rng.NormFloat64()))
			}
			e.Op, e.Value = graph.Set, types.OfVector(changes[u])
		}
		edges = append(edges, e)
	}
	view := m.store.View(m.ts, nil)
	defer view.Close()
	d, err := Derive(view, m.def, modelCopy, edges)
	if err == nil {
		c := m.store.NewCommitter()
		err = errors.Join(c.Commit(m.ts+1, d.Pending, func(graph.Incarnation) *schema.Predicate { return m.def }), c.Flush(m.t.Context()))
	}
	if err != nil {
		m.t.Error(err)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.ts, m.versions = m.ts+1, append(m.versions, changes)
}

func (m *vectorModel) maintain() {
	if err := m.store.LoadVectors(m.t.Context(), modelCopy, schema.Euclidean); err != nil {
		m.t.Error(err)
	}
}

func (m *vectorModel) index() *vectorIndex { return m.store.vectors.find(modelCopy) }

// check compares the index with the model, age commits ago. The index must have one code for each vector. The method computes some of
// the codes again. It also declares that no reader is older.
func (m *vectorModel) check(rng *rand.Rand, age graph.Timestamp) {
	m.t.Helper()
	m.mu.Lock()
	m.oldest = max(1, m.oldest, m.ts-min(m.ts, age))
	ts, versions := m.oldest, m.versions[:m.oldest+1]
	m.mu.Unlock()
	want := map[graph.UID][]float32{}
	for _, changes := range versions {
		maps.Copy(want, changes)
	}
	maps.DeleteFunc(want, func(_ graph.UID, v []float32) bool { return v == nil })
	nodes, x := slices.Sorted(maps.Keys(want)), m.index().at(ts)
	if x == nil {
		m.t.Fatalf("there is no index at %d", ts)
	}
	if got := x.Nodes(); !slices.Equal(got, nodes) {
		m.t.Fatalf("at %d: the directory has %d graph nodes, want %d", ts, len(got), len(nodes))
	}
	var got []graph.UID
	for _, c := range x.Nearest(x.Coder().Query(make([]float32, 6)), nil, len(nodes)+1) {
		got = append(got, c.Node)
	}
	slices.Sort(got)
	if !slices.Equal(got, nodes) {
		m.t.Fatalf("at %d: the clusters have %d codes, want %d", ts, len(got), len(nodes))
	}
	x.index.moveMu.RLock()
	defer x.index.moveMu.RUnlock()
	var p vectorcode.Point
	for _, g := range *x.index.clusterings.Load() {
		for i := range g.clusters {
			for _, b := range g.clusters[i].loadBlocks() {
				b.mu.RLock()
				for row := rng.IntN(20); row < len(b.nodes); row += 20 {
					if u := b.nodes[row]; b.isVisible(row, ts) {
						x.Coder().Rotate(&p, want[u])
						if !slices.Equal(b.code(row), b.cluster.appendCode(nil, &p)) {
							m.t.Errorf("at %d: the code of %s is not that of its vector", ts, u)
						}
					}
				}
				b.mu.RUnlock()
			}
		}
	}
}

// checkBytes compares the running total of the memory with the sum of the parts.
func (m *vectorModel) checkBytes() {
	m.t.Helper()
	x, want := m.index(), int64(0)
	for _, p := range *x.directory.pages.Load() {
		want += p.bytes()
	}
	for _, g := range *x.clusterings.Load() {
		want += g.bytes()
		for i := range g.clusters {
			for _, b := range g.clusters[i].loadBlocks() {
				want += b.bytes()
			}
		}
	}
	if got := x.bytes.Load(); got != want {
		m.t.Errorf("the index counts %d bytes, and has %d", got, want)
	}
}

// TestClustersDuringCommits compares snapshots with the model while commits move the vectors to new regions, and codes move to new
// clusters.
func TestClustersDuringCommits(t *testing.T) {
	const nodes = 6000
	m := newVectorModel(t, 0)
	m.write(1, nodes, 0, 0)
	m.maintain()
	first, rounds := m.index().newest(), seed.Rounds(150, 1500)
	if testing.Short() {
		rounds = 50
	}
	ctx, stop := context.WithCancel(t.Context())
	var running sync.WaitGroup
	defer running.Wait()
	defer stop()
	commits := make(chan struct{}, 1)
	running.Go(func() {
		defer close(commits)
		for i := 0; i < rounds && ctx.Err() == nil; i++ {
			m.write(1+m.rng.IntN(nodes), 100, float32(i/30*4), 0.1)
			commits <- struct{}{}
		}
	})
	running.Go(func() {
		for range commits {
			running.Go(m.maintain)
		}
		stop()
	})
	rng := seed.Stream(t, 1)
	for ctx.Err() == nil {
		m.check(rng, graph.Timestamp(rng.IntN(10)))
	}
	running.Wait()
	m.check(rng, 0)
	for range 4 {
		m.maintain()
	}
	m.check(rng, 0)
	m.checkBytes()
	if all := *m.index().clusterings.Load(); len(all) != 1 || all[0] == first || len(all[0].clusters) < minScannedClusters {
		t.Errorf("there are %d clusterings, and the first has %d clusters; want one that is new", len(all), len(all[0].clusters))
	}
}

// TestClustersAfterInterruption cancels the clustering at later and later steps, and commits in between.
func TestClustersAfterInterruption(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds in one goroutine")
	}
	m := newVectorModel(t, 0)
	m.write(1, 5000, 0, 0)
	if _, err := m.store.vectorIndex(t.Context(), modelCopy, schema.Euclidean); err != nil {
		t.Fatal(err)
	}
	wasMoving := false
	for checks := 1000; m.store.LoadVectors(&countedContext{t.Context(), checks}, modelCopy, schema.Euclidean) != nil; checks += 1000 {
		wasMoving = wasMoving || m.index().clusterState().isMoving
		m.write(1+m.rng.IntN(5000), 20, 0, 0.2)
		m.check(m.rng, 1)
	}
	m.check(m.rng, 0)
	if state := m.index().clusterState(); !wasMoving || state.isMoving || !state.fits {
		t.Errorf("interrupted while codes moved: %v; at the end: %+v", wasMoving, state)
	}
}

// countedContext is canceled after a number of checks.
type countedContext struct {
	context.Context
	checks int
}

func (c *countedContext) Err() error {
	if c.checks--; c.checks < 0 {
		return context.Canceled
	}
	return nil
}

// watchedContext calls a function at each check.
type watchedContext struct {
	context.Context
	watch func()
}

func (c watchedContext) Err() error {
	c.watch()
	return nil
}

// TestClustersKeepToMemory checks that an index keeps its clusters and reports it if new ones could exceed the limit. With one more byte,
// it gets them, and stays within the limit while the codes move.
func TestClustersKeepToMemory(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds in one goroutine")
	}
	const nodes = 6000
	m := newVectorModel(t, 0)
	m.write(1, nodes, 0, 0)
	if _, err := m.store.vectorIndex(t.Context(), modelCopy, schema.Euclidean); err != nil {
		t.Fatal(err)
	}
	for round := range 2 {
		x, all := m.index(), m.store.vectors
		before := x.newest()
		all.maxBytes = x.bytes.Load() + x.reclusterBytes(wantedClusters(nodes)) - 1
		m.maintain()
		if err := m.store.CheckVectorMemory(modelCopy); x.newest() != before || !errors.Is(err, errNoMemoryForClusters) {
			t.Errorf("round %d, without memory: the clusters are new: %v; the shortage is: %v", round, x.newest() != before, err)
		}
		all.maxBytes = x.bytes.Load() + x.reclusterBytes(wantedClusters(nodes))
		least := all.freeBytes()
		err := m.store.LoadVectors(watchedContext{t.Context(), func() { least = min(least, all.freeBytes()) }}, modelCopy, schema.Euclidean)
		if err = errors.Join(err, m.store.CheckVectorMemory(modelCopy)); err != nil || x.newest() == before || least < 0 {
			t.Errorf("round %d: the clusters are new: %v; %d bytes stayed free; error %v", round, x.newest() != before, least, err)
		}
		m.write(1, nodes/20, 50, 0)
		m.check(m.rng, 0)
	}
}

// TestOldVersionsYieldToMemory checks that the versions for an old reader are dropped if they would exceed the limit, and that the index
// is cleared only if the current codes do.
func TestOldVersionsYieldToMemory(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds in one goroutine")
	}
	const nodes = 2000
	m := newVectorModel(t, 130*nodes)
	m.write(1, nodes, 0, 0)
	m.maintain()
	m.check(m.rng, 0)
	for i := range 30 {
		m.write(1+i%10*nodes/10, nodes/10, 0, 0)
		if free := m.store.vectors.freeBytes(); free < 0 {
			t.Fatalf("the index exceeds its limit by %d bytes", -free)
		}
	}
	if m.index().at(1) != nil {
		t.Error("the index serves a snapshot whose versions it has dropped")
	}
	m.check(m.rng, 0)
	m.checkBytes()
	m.write(nodes+1, nodes, 0, 0)
	if err := m.store.CheckVectorMemory(modelCopy); !errors.Is(err, errNoMemoryForCodes) || m.index().at(m.ts) != nil {
		t.Errorf("with twice the vectors, the shortage is: %v", err)
	}
}

func TestDeletedVectorsFreeMemory(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds in one goroutine")
	}
	const nodes = 6000
	m := newVectorModel(t, 0)
	m.write(1, nodes, 0, 0)
	m.maintain()
	full := m.index().bytes.Load()
	m.write(1, nodes*9/10, 0, 1)
	m.check(m.rng, 0)
	for range 3 {
		m.maintain()
	}
	m.check(m.rng, 0)
	m.checkBytes()
	if rest := m.index().bytes.Load(); rest > full/6 {
		t.Errorf("a tenth of the vectors takes %d of %d bytes", rest, full)
	}
}

// TestNodeFilter compares filters for dense and scattered uids with a binary search.
func TestNodeFilter(t *testing.T) {
	rng := seed.Rand(t)
	for range 300 {
		first, size := rng.Uint64()>>(1+rng.IntN(63)), uint64(1)<<rng.IntN(64)
		var all, list []graph.UID
		for i := range 1 + rng.IntN(3000) {
			all = append(all, graph.UID(first+rng.Uint64N(size)))
			if i == 0 || rng.IntN(20) == 0 {
				list = append(list, all[i])
			}
		}
		slices.Sort(list)
		f := newNodeFilter(slices.Compact(slices.Clone(list)))
		for i, u := range all {
			if _, want := slices.BinarySearch(list, u); (f.next(all, i) == i) != want {
				t.Fatalf("%s is in the list %v: %v, but the filter disagrees", u, list, want)
			}
		}
	}
}

func TestSelectNearest(t *testing.T) {
	rng := seed.Rand(t)
	for range 1000 {
		all := make([]VectorCandidate, 1+rng.IntN(50))
		for i, rank := range rng.Perm(len(all)) {
			all[i] = VectorCandidate{Node: graph.UID(rank), estimate: float32(rank / 3)}
		}
		n := 1 + rng.IntN(len(all))
		selectNearest(all, n)
		if last := graph.UID(n - 1); all[last].Node != last || slices.ContainsFunc(all[:n], func(c VectorCandidate) bool { return c.Node > last }) {
			t.Fatalf("the first %d of %v are not the nearest", n, all)
		}
	}
}
