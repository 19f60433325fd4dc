package posting_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/seed"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/storage/memkv"
)

const rowsSchema = "n: int .\nname: string @lang .\ntags: [string] .\nfriend: [uid] @reverse ."

// rowNodes returns graph nodes in ascending order: dense ones, also at the end of all uids, and sparse ones between them.
func rowNodes(rnd *rand.Rand) (nodes []graph.UID) {
	for u := graph.UID(900); u < 3200; u += graph.UID(1 + rnd.IntN(12)) {
		nodes = append(nodes, u)
	}
	for u := graph.UID(5000); u < 30_000; u += graph.UID(1 + rnd.IntN(3000)) {
		nodes = append(nodes, u)
	}
	for u := range graph.UID(150) {
		nodes = append(nodes, graph.MaxUID-149+u)
	}
	return nodes
}

// randomRows returns n changes of a predicate of rowsSchema. A few make a list too large for a stripe.
func randomRows(rnd *rand.Rand, name string, nodes []graph.UID, n int) string {
	var lines []string
	for range n {
		node, object := nodes[rnd.IntN(len(nodes))], fmt.Sprint(rnd.IntN(4))
		switch {
		case name == "friend":
			object = fmt.Sprint(uint64(nodes[rnd.IntN(len(nodes))]))
			for i := 300 * (rnd.IntN(200) / 199); i > 0; i-- {
				lines = append(lines, fmt.Sprintf("set %d %d", node, 100_000+i))
			}
		case name == "n":
			object = fmt.Sprint(int64(rnd.Uint64()) >> rnd.IntN(64))
		case name == "name":
			object = strings.Repeat("x", 1+5000*(rnd.IntN(50)/49)) + object + []string{"", "", "@de"}[rnd.IntN(3)]
		}
		op := []string{"set", "set", "set", "set", "del", "star"}[rnd.IntN(6)]
		if op == "set" && rnd.IntN(4) == 0 {
			object += " w=1"
		}
		lines = append(lines, fmt.Sprintf("%s %d %s", op, node, object))
	}
	return strings.Join(lines, ";")
}

// checkRows compares Rows, RowBatch and EachRow with View.List.
func checkRows(t *testing.T, v *posting.View, c posting.Column, isValues bool, nodes []graph.UID, after graph.UID) {
	t.Helper()
	text := func(l posting.List) string {
		if c.OnlyLengths {
			return fmt.Sprint(l.Len())
		}
		if c.OnlyUIDs {
			return fmt.Sprint(l.Len(), l.UIDs().Slice())
		}
		return listText(t, l, isValues)
	}
	var want, got []string
	var batch *posting.Batch
	rows := v.Rows(c, nodes)
	for i, u := range nodes {
		key := keys.Data(c.Incarnation, u)
		if c.Reverse {
			key = keys.Reverse(c.Incarnation, u)
		}
		l, err := v.List(key)
		dense, ok, rowErr := rows.List(i)
		if err != nil || rowErr != nil || ok && text(dense) != text(l) {
			t.Fatalf("%+v of %s at %d: got %s, want %s; %v, %v", c, u, v.ReadTs(), text(dense), text(l), rowErr, err)
		}
		checkShortcuts(t, rows, i, l)
		if i%50 == 0 {
			if batch, err = v.RowBatch(c, nodes[i:min(i+50, len(nodes))]); err != nil {
				t.Fatal(err)
			}
		}
		if sparse, err := batch.List(i % 50); err != nil || text(sparse) != text(l) {
			t.Fatalf("%+v of %s at %d: a batch has %s, want %s; %v", c, u, v.ReadTs(), text(sparse), text(l), err)
		}
		if u > after && !l.IsEmpty() {
			want = append(want, fmt.Sprint(u, text(l)))
		}
	}
	var wantNodes, gotNodes []graph.UID
	err := v.EachRow(c, after, func(u graph.UID, l posting.List) error {
		if wantNodes = append(wantNodes, u); u < 100_000 || u > 101_000 { // other targets of large lists
			got = append(got, fmt.Sprint(u, text(l)))
		}
		return nil
	})
	if err != nil || !slices.Equal(got, want) {
		t.Fatalf("%+v after %s at %d: %d rows, want %d; %v", c, after, v.ReadTs(), len(got), len(want), err)
	}
	err = v.EachNode(c, after, func(u graph.UID) error {
		gotNodes = append(gotNodes, u)
		return nil
	})
	if err != nil || !slices.Equal(gotNodes, wantNodes) {
		t.Fatalf("%+v after %s at %d: %d nodes, want %d; %v", c, after, v.ReadTs(), len(gotNodes), len(wantNodes), err)
	}
	if n, err := v.CountNodes(t.Context(), c); err != nil || after == 0 && n != len(wantNodes) {
		t.Fatalf("%+v at %d: a count of %d nodes, want %d; %v", c, v.ReadTs(), n, len(wantNodes), err)
	}
}

// checkShortcuts compares what the shortcuts of rows return for graph node i, if anything, with its list.
func checkShortcuts(t *testing.T, rows *posting.Rows, i int, l posting.List) {
	t.Helper()
	var targets [][]graph.UID
	if rows.EachUIDs(i, func(uids []graph.UID) { targets = append(targets, uids) }) > 0 && !slices.Equal(targets[0], l.UIDs().Slice()) {
		t.Fatalf("row %d has the targets %v, want %v", i, targets[0], l.UIDs().Slice())
	}
	for _, typ := range []types.ID{types.Int, types.String} {
		values, ends := rows.AppendValues(i, typ, nil, nil)
		if len(ends) == 0 {
			continue
		}
		if want, _, _ := l.Value(""); int(ends[0]) != l.Len() || ends[0] == 1 && !types.Equal(values[0], want) {
			t.Fatalf("row %d has %d values, want %s", i, ends[0], want.Text())
		}
	}
}

// Stripes show the same lists as single reads: between commits and rollups, in old snapshots, with pending changes, and if they are
// evicted all the time.
func TestStripesAgreeWithLists(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	for i, cacheBytes := range []int64{0, 30_000} {
		rnd := rand.New(rand.NewPCG(seed.Of(t), uint64(i)))
		w, nodes, oldest := newTestStore(t, rowsSchema), rowNodes(rnd), graph.Timestamp(0)
		w.store = posting.NewStore(memkv.New(memkv.Config{}), posting.Config{
			CacheBytes: cacheBytes, SplitBytes: 200, OldestReader: func() graph.Timestamp { return oldest },
		})
		for range 100 {
			name := []string{"n", "name", "tags", "friend", "friend"}[rnd.IntN(5)]
			p, inc := w.pred(name)
			w.mutate(name, randomRows(rnd, name, nodes, []int{1, 10, 300}[rnd.IntN(3)]))
			if rnd.IntN(10) == 0 {
				oldest += graph.Timestamp(rnd.IntN(int(w.nowTs - oldest)))
				w.store.SetDiscardTs(oldest)
				for _, u := range nodes {
					if err := w.store.Rollup(t.Context(), keys.Data(inc, u)); err != nil {
						t.Fatal(err)
					}
				}
			}
			if rnd.IntN(2) == 0 {
				warm(t, w.store)
			}
			ts, own := max(oldest, w.nowTs-min(w.nowTs, graph.Timestamp(rnd.IntN(2)*rnd.IntN(12)))), (*posting.Pending)(nil)
			if rnd.IntN(3) == 0 {
				own = w.derive(ts, nil, name, randomRows(rnd, name, nodes, 20)).Pending
			}
			v := w.store.View(ts, own)
			c := posting.Column{Incarnation: inc, Reverse: p.IsUID() && rnd.IntN(2) == 0, OnlyUIDs: p.IsUID() && rnd.IntN(2) == 0}
			c.OnlyLengths = rnd.IntN(3) == 0
			checkRows(t, v, c, !p.IsUID(), nodes, graph.UID(rnd.IntN(2)*rnd.IntN(4000)))
			v.Close()
		}
		if bytes := w.store.StripeBytes(); bytes == 0 || cacheBytes > 0 && bytes > cacheBytes/2 {
			t.Errorf("the stripes have %d bytes beside a cache of %d", bytes, cacheBytes)
		}
	}
}

// Each commit moves a unit between two graph nodes, so every snapshot has the same sum, whenever its stripes were read.
func TestStripesBesideCommits(t *testing.T) {
	const n = 2500
	w, rnd := newTestStore(t, "n: int ."), rand.New(rand.NewPCG(seed.Of(t), 0))
	_, inc := w.pred("n")
	values, lines := make([]int, n+1), []string{}
	for u := 1; u <= n; u++ {
		lines = append(lines, fmt.Sprintf("set %d 0", u))
	}
	w.mutate("n", strings.Join(lines, ";"))
	var flushed atomic.Uint64
	flushed.Store(uint64(w.nowTs))
	var readers sync.WaitGroup
	for range 3 {
		readers.Go(func() {
			for ts := flushed.Load(); ts != 0; ts = flushed.Load() {
				v, sum, count := w.store.View(graph.Timestamp(ts), nil), int64(0), 0
				err := v.EachRow(posting.Column{Incarnation: inc}, 0, func(_ graph.UID, l posting.List) error {
					x, _, err := l.Value("")
					sum, count = sum+x.Int(), count+1
					return err
				})
				if v.Close(); err != nil || sum != 0 || count != n {
					t.Errorf("at %d: %d values with the sum %d; %v", ts, count, sum, err)
					return
				}
			}
		})
	}
	for range 3000 {
		a, b := 1+rnd.IntN(n/2), n-rnd.IntN(n/2)
		values[a], values[b] = values[a]+1, values[b]-1
		w.mutate("n", fmt.Sprintf("set %d %d; set %d %d", a, values[a], b, values[b]))
		flushed.Store(uint64(w.nowTs))
	}
	flushed.Store(0)
	readers.Wait()
}

// Counts need only the lengths of lists. So they stay in memory, although the edges are several times as large as that of the stripes.
func TestLengthsOfManyEdgesFit(t *testing.T) {
	w, lines := newTestStore(t, "friend: [uid] ."), []string{}
	w.store = posting.NewStore(memkv.New(memkv.Config{}), posting.Config{CacheBytes: 400_000})
	var nodes []graph.UID
	for u := graph.UID(1024); u < 41*1024; u += 16 {
		nodes = append(nodes, u)
		for target := range 30 + u%7 {
			lines = append(lines, fmt.Sprintf("set %d %d", u, 1+target))
		}
	}
	w.mutate("friend", strings.Join(lines, ";"))
	_, inc := w.pred("friend")
	w.store.EvictCopy(inc)
	for scan := range 2 {
		v := w.store.View(w.nowTs, nil)
		rows := v.Rows(posting.Column{Incarnation: inc, OnlyLengths: true}, nodes)
		for i, u := range nodes {
			if l, ok, err := rows.List(i); !ok || err != nil || l.Len() != int(30+u%7) {
				t.Fatalf("%s has %d edges, %v, %v", u, l.Len(), ok, err)
			}
		}
		if scan == 1 && v.CacheHits() != len(nodes) {
			t.Errorf("the second scan finds %d of %d lists in memory", v.CacheHits(), len(nodes))
		}
		v.Close()
	}
}

// A scan reads each stripe once, and leaves the cache of lists alone.
func TestScanKeepsTheWorkingSet(t *testing.T) {
	w, lines := newTestStore(t, "n: int ."), []string{}
	var nodes []graph.UID
	for u := graph.UID(1024); u < 4096; u++ {
		nodes, lines = append(nodes, u), append(lines, fmt.Sprintf("set %d 7", u))
	}
	w.mutate("n", strings.Join(lines, ";"))
	_, inc := w.pred("n")
	w.store.EvictCopy(inc)
	for _, wantHits := range []int{0, len(nodes)} {
		v := w.store.View(w.nowTs, nil)
		rows := v.Rows(posting.Column{Incarnation: inc}, nodes)
		for i := range nodes {
			if l, ok, err := rows.List(i); !ok || err != nil || l.Len() != 1 {
				t.Fatalf("row %d: %d values, %v, %v", i, l.Len(), ok, err)
			}
		}
		if lists, _, _, _ := w.store.CacheStats(); v.CacheHits() != wantHits || lists != 0 {
			t.Errorf("%d hits and %d cached lists, want %d and none", v.CacheHits(), lists, wantHits)
		}
		v.Close()
	}
	if w.store.EvictCopy(inc); w.store.StripeBytes() != 0 {
		t.Error("an evicted copy still has stripes")
	}
}
