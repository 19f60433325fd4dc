package posting_test

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/seed"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/posting/uidset"
	"dragg/schema"
	"dragg/storage/memkv"
)

// scanVectors reads the vectors of a view from posting lists.
func scanVectors(t *testing.T, v *posting.View, inc graph.Incarnation) map[graph.UID][]float32 {
	t.Helper()
	out := map[graph.UID][]float32{}
	prefix := keys.DataPrefix(inc)
	it := v.Scan(prefix, keys.PrefixEnd(prefix))
	for it.Next() {
		l, err := it.List()
		if err != nil {
			t.Fatal(err)
		}
		x, ok, err := l.Value("")
		if err != nil {
			t.Fatal(err)
		}
		if ok {
			out[keys.UID(it.Key())] = x.Vector()
		}
	}
	if err := it.Close(); err != nil {
		t.Fatal(err)
	}
	return out
}

func randomVector(rng *rand.Rand) []float32 {
	v := make([]float32, 8)
	for i := range v {
		v[i] = float32(rng.NormFloat64())
	}
	return v
}

func setVector(node int, v []float32) string {
	return fmt.Sprintf(`set %d "%s"`, node, types.OfVector(v).Text())
}

// checkVectors compares the vector index with the posting lists of a view. Both must have the same graph nodes, and a search for a vector
// must find its graph node. It returns false if the view has no index.
func checkVectors(t *testing.T, v *posting.View, inc graph.Incarnation) bool {
	t.Helper()
	x, err := v.Vectors(t.Context(), inc, schema.Euclidean)
	if err != nil {
		t.Fatal(err)
	}
	if x == nil {
		return false
	}
	want := scanVectors(t, v, inc)
	nodes := slices.Sorted(maps.Keys(want))
	if got := x.Nodes(); !slices.Equal(got, nodes) {
		t.Fatalf("at %d: the index has %d graph nodes, want %d; missing: %v; not expected: %v", v.ReadTs(), len(got), len(nodes),
			uidset.Difference(nil, nodes, got), uidset.Difference(nil, got, nodes))
	}
	for i := int(v.ReadTs() % 10); i < len(nodes); i += 10 {
		u := nodes[i]
		among := [][]graph.UID{nil, nodes, {u}}[i/10%3]
		near := x.Nearest(x.Coder().Query(want[u]), among, 10)
		if !slices.ContainsFunc(near, func(c posting.VectorCandidate) bool { return c.Node == u && c.MinDistance < 0.2 }) {
			t.Fatalf("at %d: the nearest to the vector of %s are %v", v.ReadTs(), u, near)
		}
	}
	return true
}

// TestVectorsDuringCommits compares the vector index with posting lists during commits. Many versions of each vector are written, so that
// old ones are removed. The readers have the newest timestamp or an older one.
func TestVectorsDuringCommits(t *testing.T) {
	w := newTestStore(t, "v: float32vector @index(hnsw) .")
	_, inc := w.pred("v")
	var flushed, oldest atomic.Uint64
	w.store = posting.NewStore(memkv.New(memkv.Config{}), posting.Config{
		OldestReader: func() graph.Timestamp { return graph.Timestamp(oldest.Load()) },
	})
	rng := seed.Stream(t, 0)
	for i := range 300 {
		w.mutate("v", setVector(2*i+1, randomVector(rng)))
	}
	flushed.Store(uint64(w.nowTs))
	done := make(chan struct{})
	go func() {
		defer close(done)
		for range 2500 {
			node := 1 + rng.IntN(600)
			if rng.IntN(4) == 0 {
				w.mutate("v", fmt.Sprintf("star %d", node))
			} else {
				w.mutate("v", setVector(node, randomVector(rng)))
			}
			flushed.Store(uint64(w.nowTs))
		}
	}()
	used, readers := 0, seed.Stream(t, 1)
	for running := true; running; {
		select {
		case <-done:
			running = false
		default:
		}
		ts := flushed.Load()
		oldest.Store(ts - 50)
		if readers.IntN(3) == 0 {
			ts -= readers.Uint64N(50)
		}
		view := w.store.View(graph.Timestamp(ts), nil)
		if checkVectors(t, view, inc) {
			used++
		}
		view.Close()
	}
	if used < 10 {
		t.Errorf("the index was used only %d times", used)
	}
}

// TestVectorsOfManyNodes fills, empties and refills blocks of the index.
func TestVectorsOfManyNodes(t *testing.T) {
	w := newTestStore(t, "v: float32vector @index(hnsw) .")
	_, inc := w.pred("v")
	w.store = posting.NewStore(memkv.New(memkv.Config{}), posting.Config{OldestReader: func() graph.Timestamp { return w.nowTs }})
	rng := seed.Rand(t)
	change := func(statement func(node int) string) {
		var all []string
		for _, i := range rng.Perm(2500) {
			all = append(all, statement(i+1))
		}
		for part := range slices.Chunk(all, 500) {
			w.mutate("v", part...)
		}
		view := w.store.View(w.nowTs, nil)
		defer view.Close()
		x, err := view.Vectors(t.Context(), inc, schema.Euclidean)
		if err != nil || x == nil {
			t.Fatalf("got index %v, error %v", x, err)
		}
		want := slices.Sorted(maps.Keys(scanVectors(t, view, inc)))
		if got := x.Nodes(); !slices.Equal(got, want) {
			t.Fatalf("the index has %d graph nodes, want %d", len(got), len(want))
		}
	}
	set := func(node int) string { return setVector(node, randomVector(rng)) }
	change(set)
	change(func(node int) string { return fmt.Sprintf("star %d", node) })
	change(set)
}

// TestLoadVectorsOfGrownTablet checks that the index gets new centers while most vectors are added, and commits and searches continue.
func TestLoadVectorsOfGrownTablet(t *testing.T) {
	w := newTestStore(t, "v: float32vector @index(hnsw) .")
	_, inc := w.pred("v")
	rng := seed.Rand(t)
	write := func(from, to int) {
		for i := from; i < to; i += 10 {
			var all []string
			for j := i; j < i+10; j++ {
				all = append(all, setVector(j, randomVector(rng)))
			}
			w.mutate("v", append(all, fmt.Sprintf("star %d", 1+rng.IntN(i)))...)
			if i > 200 && i%200 == 1 {
				view := w.store.View(w.nowTs-3, nil)
				if !checkVectors(t, view, inc) {
					t.Errorf("there is no index at %d, after the last commit at %d", view.ReadTs(), w.nowTs)
				}
				view.Close()
			}
		}
	}
	write(1, 201)
	if err := w.store.LoadVectors(t.Context(), inc, schema.Euclidean); err != nil {
		t.Fatal(err)
	}
	stop, stopped := make(chan struct{}), make(chan error)
	go func() {
		for {
			select {
			case <-stop:
				stopped <- nil
				return
			default:
			}
			if err := w.store.LoadVectors(context.Background(), inc, schema.Euclidean); err != nil {
				stopped <- err
				return
			}
		}
	}()
	write(201, 2201)
	close(stop)
	if err := <-stopped; err != nil {
		t.Fatal(err)
	}
	view := w.store.View(w.nowTs, nil)
	defer view.Close()
	if !checkVectors(t, view, inc) {
		t.Error("there is no index")
	}
}

// TestVectorsAfterDirectWrites checks that a store finds vectors that another store has written, as after a move or a restart.
func TestVectorsAfterDirectWrites(t *testing.T) {
	w := newTestStore(t, "v: float32vector @index(hnsw) .")
	_, inc := w.pred("v")
	e := memkv.New(memkv.Config{})
	first, second := posting.NewStore(e, posting.Config{}), posting.NewStore(e, posting.Config{})
	rng := seed.Rand(t)
	for range 3 {
		w.store = second
		for range 300 {
			w.mutate("v", setVector(1+rng.IntN(1000), randomVector(rng)), fmt.Sprintf("star %d", 1+rng.IntN(1000)))
		}
		first.EvictCopy(inc)
		for _, s := range []*posting.Store{first, second, posting.NewStore(e, posting.Config{})} {
			view := s.View(w.nowTs, nil)
			if !checkVectors(t, view, inc) {
				t.Error("there is no index")
			}
			view.Close()
		}
	}
}

// TestLoadVectorsContinues checks that a search reuses the vectors that an earlier, canceled search has read.
func TestLoadVectorsContinues(t *testing.T) {
	w := newTestStore(t, "v: float32vector @index(hnsw) .")
	_, inc := w.pred("v")
	rng := seed.Rand(t)
	for i := range 400 {
		w.mutate("v", setVector(i+1, randomVector(rng)))
	}
	for steps := 0; ; steps++ {
		view := w.store.View(w.nowTs, nil)
		ctx := &limitedContext{Context: t.Context(), checks: 600} // the sample needs 400 checks
		x, err := view.Vectors(ctx, inc, schema.Euclidean)
		view.Close()
		if err == nil && x != nil {
			if steps == 0 {
				t.Error("the load was not interrupted")
			}
			break
		}
		if steps == 5 {
			t.Fatalf("no progress: %v", err)
		}
		w.mutate("v", setVector(1+rng.IntN(400), randomVector(rng)), fmt.Sprintf("star %d", 1+rng.IntN(400)))
	}
	view := w.store.View(w.nowTs, nil)
	defer view.Close()
	if !checkVectors(t, view, inc) {
		t.Error("there is no index")
	}
}

// limitedContext is canceled after a number of checks.
type limitedContext struct {
	context.Context
	checks int
}

func (c *limitedContext) Err() error {
	if c.checks--; c.checks < 0 {
		return context.Canceled
	}
	return nil
}

// TestVectorsBeyondMemory checks that there is no index if it exceeds the limit, from the start or later.
func TestVectorsBeyondMemory(t *testing.T) {
	rng := seed.Rand(t)
	for _, limit := range []int64{100, 80 * 1000} {
		w := newTestStore(t, "v: float32vector @index(hnsw) .")
		_, inc := w.pred("v")
		w.store = posting.NewStore(memkv.New(memkv.Config{}), posting.Config{VectorBytes: limit})
		var got []string
		for i := range 5 {
			var all []string
			for j := range 500 {
				all = append(all, setVector(500*i+j+1, randomVector(rng)))
			}
			w.mutate("v", all...)
			view := w.store.View(w.nowTs, nil)
			got = append(got, fmt.Sprint(checkVectors(t, view, inc)))
			view.Close()
		}
		if all := strings.Join(got, " "); got[0] != fmt.Sprint(limit > 100) || got[4] != "false" {
			t.Errorf("limit %d: the index exists: %s", limit, all)
		}
	}
}
