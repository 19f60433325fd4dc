package posting_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"dragg/graph"
	"dragg/internal/seed"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/storage"
	"dragg/storage/memkv"
)

// countedEngine counts its readers.
type countedEngine struct {
	storage.Engine
	readers atomic.Int64
}

func (e *countedEngine) ReaderAt(ts graph.Timestamp) storage.Reader {
	e.readers.Add(1)
	return e.Engine.ReaderAt(ts)
}

func newCountedStore(t *testing.T, schema string, cacheBytes int64) (*testStore, *countedEngine) {
	t.Helper()
	w, e := newTestStore(t, schema), &countedEngine{Engine: memkv.New(memkv.Config{})}
	w.store = posting.NewStore(e, posting.Config{CacheBytes: cacheBytes})
	return w, e
}

func warm(tb testing.TB, s *posting.Store) {
	tb.Helper()
	if err := s.Warm(tb.Context()); err != nil {
		tb.Fatal(err)
	}
}

// keepWarming warms s like a server, until the returned function is called.
func keepWarming(tb testing.TB, s *posting.Store) (stop func()) {
	ctx, cancel := context.WithCancel(tb.Context())
	var running sync.WaitGroup
	running.Go(func() {
		for s.AwaitWarming(ctx) {
			if err := s.Warm(ctx); err != nil {
				tb.Error(err)
			}
		}
	})
	return func() {
		cancel()
		running.Wait()
	}
}

// eachOfBatches visits the lists of graph nodes, which it reads with RowBatch.
func eachOfBatches(v *posting.View, c posting.Column, nodes []graph.UID, visit func(graph.UID, posting.List)) error {
	for some := range slices.Chunk(nodes, posting.MaxBatchLists) {
		b, err := v.RowBatch(c, some)
		if err != nil {
			return err
		}
		for i, u := range some {
			l, err := b.List(i)
			if err != nil {
				return err
			}
			visit(u, l)
		}
	}
	return nil
}

// missesOf reads the lists of graph nodes, and returns how many of them came from disk.
func (w *testStore) missesOf(t *testing.T, name string, nodes []graph.UID) int {
	t.Helper()
	_, inc := w.pred(name)
	v := w.store.View(w.nowTs, nil)
	defer v.Close()
	if err := eachOfBatches(v, posting.Column{Incarnation: inc}, nodes, func(graph.UID, posting.List) {}); err != nil {
		t.Fatal(err)
	}
	return v.Lists() - v.CacheHits()
}

// uidsBetween returns every step-th uid in [from, to).
func uidsBetween(from, to, step graph.UID) (nodes []graph.UID) {
	for u := from; u < to; u += step {
		nodes = append(nodes, u)
	}
	return nodes
}

func (w *testStore) setAll(name, value string, nodes []graph.UID) {
	var lines []string
	for _, u := range nodes {
		lines = append(lines, fmt.Sprintf("set %d %s", u, value))
	}
	w.mutate(name, strings.Join(lines, ";"))
	_, inc := w.pred(name)
	w.store.EvictCopy(inc)
}

// After a few misses, the other lists of their stripes are in memory, also the empty ones. Only changed lists are read from disk again.
func TestMissesWarmTheirNeighbors(t *testing.T) {
	w, _ := newCountedStore(t, "n: int .", 0)
	w.setAll("n", "7", uidsBetween(1, 4096, 2))
	w.missesOf(t, "n", uidsBetween(1, 4096, 500))
	if warm(t, w.store); w.store.StripeBytes() != 0 {
		t.Error("a few misses have loaded stripes")
	}
	for range 2 {
		w.missesOf(t, "n", uidsBetween(2, 4096, 100))
		w.missesOf(t, "n", uidsBetween(3, 4096, 100))
	}
	warm(t, w.store)
	w.mutate("n", "set 2000 8")
	if got := w.missesOf(t, "n", uidsBetween(1, 4096, 1)); got > 1 {
		t.Errorf("%d lists came from disk, want at most the changed one", got)
	}
}

// If the stripes do not fit, few of them are replaced, but they follow the readers to other data.
func TestFullStripesChangeSlowly(t *testing.T) {
	const cacheBytes, end = 40_000, 100 * 1024
	w, e := newCountedStore(t, "n: int .", cacheBytes)
	w.setAll("n", "7", uidsBetween(1, end, 16))
	rnd := rand.New(rand.NewPCG(seed.Of(t), 0))
	read := func(below, times int) (misses int, loads int64) {
		for range times {
			misses += w.missesOf(t, "n", []graph.UID{graph.UID(1 + rnd.IntN(below-1))})
			before := e.readers.Load()
			warm(t, w.store)
			loads += e.readers.Load() - before
		}
		return misses, loads
	}
	read(end, 1000)
	if misses, loads := read(end, 10_000); loads == 0 || loads > int64(misses/100) {
		t.Errorf("%d misses have loaded %d stripes", misses, loads)
	}
	read(5*1024, 20_000)
	if misses, _ := read(5*1024, 1000); misses > 0 {
		t.Errorf("%d misses in five stripes that are read all the time", misses)
	}
	if _, lists, _, _ := w.store.CacheStats(); lists+w.store.StripeBytes() > cacheBytes/2*3 {
		t.Errorf("lists have %d bytes and stripes %d", lists, w.store.StripeBytes())
	}
}

// Large values are not read on speculation again and again.
func TestLargeValuesAreNotWarmed(t *testing.T) {
	w, e := newCountedStore(t, "text: string .", 0)
	w.setAll("text", strings.Repeat("x", 40_000), uidsBetween(1, 2048, 32))
	w.missesOf(t, "text", uidsBetween(2, 2048, 8))
	before := e.readers.Load()
	warm(t, w.store)
	if loads := e.readers.Load() - before; loads != 1 || w.store.StripeBytes() != 0 {
		t.Errorf("%d attempts have left %d bytes of stripes, want one and none", loads, w.store.StripeBytes())
	}
}

// After a load of edges in random order, the first readers find them without the engine.
func TestLoadLeavesItsEdgesInMemory(t *testing.T) {
	const n = 2000
	w, e := newCountedStore(t, "friend: [uid] @reverse .", 0)
	rnd := rand.New(rand.NewPCG(seed.Of(t), 0))
	for range 20 {
		edges := make([]graph.Edge, 500)
		for i := range edges {
			edges[i] = graph.Edge{Subject: graph.UID(1 + rnd.IntN(n)), Object: graph.UID(1 + rnd.IntN(n))}
		}
		w.commitEdges(t, "friend", edges)
		warm(t, w.store)
	}
	_, inc := w.pred("friend")
	nodes := uidsBetween(1, n+1, 1)
	for _, reverse := range []bool{false, true} {
		v, c := w.store.View(w.nowTs, nil), posting.Column{Incarnation: inc, Reverse: reverse, OnlyUIDs: true}
		rows, before := v.Rows(c, nodes), e.readers.Load()
		if err := eachOfBatches(v, c, uidsBetween(1, 1000, 100), func(graph.UID, posting.List) {}); err != nil {
			t.Fatal(err)
		}
		for i := range nodes {
			if _, ok, err := rows.List(i); !ok || err != nil {
				t.Fatal(ok, err)
			}
		}
		if reads := e.readers.Load() - before; reads != 0 {
			t.Errorf("%+v: %d reads of the engine", c, reads)
		}
		checkRows(t, v, c, false, nodes, 0)
		v.Close()
	}
}

// Stripes that are only ever renewed from their logs show the same lists as the engine, also in older snapshots.
func TestMergedStripesAgreeWithLists(t *testing.T) {
	rnd := rand.New(rand.NewPCG(seed.Of(t), 0))
	w, _ := newCountedStore(t, rowsSchema, 0)
	nodes := uidsBetween(900, 1200, 1)
	for _, name := range []string{"n", "name", "tags", "friend"} {
		p, inc := w.pred(name)
		for range seed.Rounds(15, 300) {
			for range 1 + rnd.IntN(3) {
				w.mutate(name, randomRows(rnd, name, nodes, []int{10, 300}[rnd.IntN(2)]))
			}
			v := w.store.View(w.nowTs, nil)
			if rnd.IntN(2) == 0 {
				w.mutate(name, randomRows(rnd, name, nodes, 5))
			}
			warm(t, w.store)
			c := posting.Column{Incarnation: inc, Reverse: p.IsUID() && rnd.IntN(2) == 0, OnlyUIDs: p.IsUID() && rnd.IntN(2) == 0}
			checkRows(t, v, c, !p.IsUID(), nodes, 0)
			v.Close()
		}
	}
}

// Each commit moves an edge to another graph node. Readers find the edges of their snapshot while stripes are loaded, merged and evicted.
func TestWarmingBesideCommits(t *testing.T) {
	const n, edges = 3000, 300
	w, _ := newCountedStore(t, "friend: [uid] .", 100_000)
	defer keepWarming(t, w.store)()
	rnd, owners := rand.New(rand.NewPCG(seed.Of(t), 0)), make([]int, edges)
	nodes := uidsBetween(1, n, 10)
	var lines []string
	for i := range owners {
		owners[i] = int(nodes[rnd.IntN(len(nodes))])
		lines = append(lines, fmt.Sprintf("set %d %d", owners[i], 1+i))
	}
	w.mutate("friend", strings.Join(lines, ";"))
	_, inc := w.pred("friend")
	var flushed atomic.Uint64
	flushed.Store(uint64(w.nowTs))
	var readers sync.WaitGroup
	for range 2 {
		readers.Go(func() {
			for ts := flushed.Load(); ts != 0; ts = flushed.Load() {
				v, count := w.store.View(graph.Timestamp(ts), nil), 0
				err := eachOfBatches(v, posting.Column{Incarnation: inc, OnlyUIDs: true}, nodes, func(u graph.UID, l posting.List) {
					count += l.Len()
					if want, err := v.List(keys.Data(inc, u)); err != nil || !slices.Equal(l.UIDs().Slice(), want.UIDs().Slice()) {
						t.Errorf("%s at %d: got %v, want %v; %v", u, ts, l.UIDs().Slice(), want.UIDs().Slice(), err)
					}
				})
				if v.Close(); err != nil || count != edges {
					t.Errorf("at %d: %d edges; %v", ts, count, err)
					return
				}
			}
		})
	}
	for round := range seed.Rounds(5000, 100_000) {
		i, to := rnd.IntN(edges), int(nodes[rnd.IntN(len(nodes))])
		if to != owners[i] {
			w.mutate("friend", fmt.Sprintf("del %d %d; set %d %[2]d", owners[i], 1+i, to))
			owners[i] = to
		}
		if flushed.Store(uint64(w.nowTs)); round%1000 == 999 {
			w.store.EvictCopy(inc)
		}
	}
	flushed.Store(0)
	readers.Wait()
}

// Lists that only grow are merged by a shortcut. They agree with the engine, also when they become too long for a stripe.
func TestGrowingListsAgreeWithLists(t *testing.T) {
	w, _ := newCountedStore(t, "friend: [uid] .", 0)
	rnd, nodes := rand.New(rand.NewPCG(seed.Of(t), 0)), uidsBetween(1, 200, 1)
	_, inc := w.pred("friend")
	for range 12 {
		edges := make([]graph.Edge, 2000)
		for i := range edges {
			edges[i] = graph.Edge{Subject: nodes[rnd.IntN(1+rnd.IntN(1+rnd.IntN(len(nodes))))], Object: graph.UID(1 + rnd.IntN(20_000))}
		}
		w.commitEdges(t, "friend", edges)
		warm(t, w.store)
		v := w.store.View(w.nowTs, nil)
		checkRows(t, v, posting.Column{Incarnation: inc, OnlyUIDs: true}, false, nodes, 0)
		v.Close()
	}
}
