package posting_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"dragg/graph"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/storage"
	"dragg/storage/memkv"
)

// stored returns the timestamps of the versions of a key on disk. Complete versions have the suffix "!".
func stored(t *testing.T, e storage.Engine, key []byte) (out []string) {
	t.Helper()
	r := e.ReaderAt(graph.MaxTimestamp)
	defer r.Close()
	err := r.Versions(key, func(ts graph.Timestamp, v storage.Version) bool {
		s := fmt.Sprint(ts)
		if v.Complete {
			s += "!"
		}
		out = append(out, s)
		return true
	})
	if err != nil && !errors.Is(err, storage.ErrNotFound) {
		t.Fatal(err)
	}
	return out
}

func TestRollupStaysBelowReaders(t *testing.T) {
	e := memkv.New(memkv.Config{})
	w := newTestStore(t, "friend: [uid] .\nname: string @index(exact) .")
	var oldest graph.Timestamp
	w.store = posting.NewStore(e, posting.Config{OldestReader: func() graph.Timestamp { return oldest }})
	for i := range 6 {
		w.mutate("friend", fmt.Sprintf("set 1 %d", i+10))
	}
	_, inc := w.pred("friend")
	key := keys.Data(inc, 1)
	for _, c := range []struct {
		oldest graph.Timestamp
		want   string
	}{{0, "6 5 4 3 2 1"}, {3, "6 5 4 3!"}, {4, "6 5 4!"}, {9, "6!"}} {
		oldest = c.oldest
		if err := w.store.Rollup(t.Context(), key); err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(stored(t, e, key), " "); got != c.want {
			t.Errorf("rollup up to %d: got versions %s, want %s", c.oldest, got, c.want)
		}
	}
	// An empty list is deleted, but only at or below the discard timestamp.
	w.mutate("name", "set 1 x", "star 1")
	name, _ := w.pred("name")
	_, inc = w.pred("name")
	token := keys.Index(inc, name.Index[0].ID(), "", "x")
	oldest = w.nowTs
	for _, want := range []string{fmt.Sprint(w.nowTs, "!"), ""} {
		if err := w.store.Rollup(t.Context(), token); err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(stored(t, e, token), " "); strings.ReplaceAll(want, " ", "") != got {
			t.Errorf("empty list: got versions %q, want %q", got, want)
		}
		w.store.SetDiscardTs(w.nowTs)
	}
	w.want("name", nil)
}

func TestRetire(t *testing.T) {
	e := memkv.New(memkv.Config{})
	w := newTestStore(t, "friend: [uid] .")
	w.store = posting.NewStore(e, posting.Config{OldestReader: func() graph.Timestamp { return w.nowTs }})
	w.mutate("friend", "set 1 2", "set 1 3")
	w.want("friend", nil, "0x1: 0x2 0x3")
	_, inc := w.pred("friend")
	w.store.RetireCopy(inc)
	if err := e.DeletePrefix(t.Context(), keys.Prefix(inc)); err != nil {
		t.Fatal(err)
	}
	if err := w.store.Rollup(t.Context(), keys.Data(inc, 1)); err != nil {
		t.Fatal(err)
	}
	v := w.store.View(w.nowTs, nil)
	defer v.Close()
	if l, err := v.List(keys.Data(inc, 1)); err != nil || !l.IsEmpty() {
		t.Errorf("list of a retired copy: got %v, %v", l.UIDs().Slice(), err)
	}
	if lists, _, _, _ := w.store.CacheStats(); lists != 1 { // the list that the view has read
		t.Errorf("got %d lists in the cache, want 1", lists)
	}
}

// TestFullDisk checks that a failed Flush stores and caches nothing, and that it can be repeated.
func TestFullDisk(t *testing.T) {
	e := memkv.New(memkv.Config{})
	w := newTestStore(t, "friend: [uid] @count .")
	w.store = posting.NewStore(e, posting.Config{})
	w.mutate("friend", "set 1 2")
	w.want("friend", nil, "0x1: 0x2", "count 1: 0x1")
	d := w.derive(w.nowTs, nil, "friend", "set 1 3")
	c := w.store.NewCommitter()
	if err := c.Commit(2, d.Pending, schemaOf(w.ps)); err != nil {
		t.Fatal(err)
	}
	e.SetFull(true)
	mark := storage.Op{Key: keys.Meta("applied"), Value: []byte("2"), Ts: 2}
	if err := c.Flush(t.Context(), mark); !errors.Is(err, storage.ErrFull) {
		t.Fatalf("flush on a full disk: got error %v", err)
	}
	w.nowTs = 5
	w.want("friend", nil, "0x1: 0x2", "count 1: 0x1")
	e.SetFull(false)
	if err := c.Flush(t.Context(), mark); err != nil {
		t.Fatal(err)
	}
	w.want("friend", nil, "0x1: 0x2 0x3", "count 2: 0x1")
	if got := stored(t, e, keys.Meta("applied")); len(got) != 1 {
		t.Errorf("record of the caller: got versions %v, want one", got)
	}
}

// TestScanOverOwnWrites scans keys that are on disk, pending, or both.
func TestScanOverOwnWrites(t *testing.T) {
	w := newTestStore(t, "friend: [uid] .")
	w.mutate("friend", "set 2 1; set 4 1; set 6 1; set 8 1")
	ownChanges := w.derive(w.nowTs, nil, "friend", "set 1 9; set 4 9; star 6; set 7 9; del 9 1").Pending
	_, inc := w.pred("friend")
	v := w.store.View(w.nowTs, ownChanges)
	defer v.Close()
	walk := func(from, to graph.UID, seeks map[graph.UID]graph.UID) (got []graph.UID) {
		it := v.Scan(keys.Data(inc, from), keys.Data(inc, to))
		for it.Next() {
			u := keys.UID(it.Key())
			got = append(got, u)
			l, err := it.List()
			if err != nil || u == 4 && l.Len() != 2 || u != 4 && l.Len() != 1 {
				t.Errorf("list of %s: %v, %v", u, l.UIDs().Slice(), err)
			}
			if next, ok := seeks[u]; ok {
				it.SeekGE(keys.Data(inc, next))
			}
		}
		if err := it.Close(); err != nil {
			t.Fatal(err)
		}
		return got
	}
	for _, c := range []struct {
		from, to graph.UID
		seeks    map[graph.UID]graph.UID
		want     []graph.UID
	}{
		{0, 99, nil, []graph.UID{1, 2, 4, 7, 8}},
		{2, 8, nil, []graph.UID{2, 4, 7}},
		{0, 99, map[graph.UID]graph.UID{1: 3, 4: 8}, []graph.UID{1, 4, 8}},
		{0, 99, map[graph.UID]graph.UID{1: 7}, []graph.UID{1, 7, 8}},
		{0, 99, map[graph.UID]graph.UID{2: 1, 4: 5}, []graph.UID{1, 2, 4, 7, 8}},
		{0, 8, map[graph.UID]graph.UID{2: 50}, []graph.UID{1, 2}},
	} {
		if got := walk(c.from, c.to, c.seeks); !slices.Equal(got, c.want) {
			t.Errorf("scan of [%s, %s) with seeks %v: got %v, want %v", c.from, c.to, c.seeks, got, c.want)
		}
	}
}

func TestCommitsMustAscend(t *testing.T) {
	w := newTestStore(t, "friend: [uid] .")
	c := w.store.NewCommitter()
	p := w.derive(0, nil, "friend", "set 1 2").Pending
	if err := c.Commit(5, p, schemaOf(w.ps)); err != nil {
		t.Fatal(err)
	}
	if err := c.Commit(5, p, schemaOf(w.ps)); err == nil {
		t.Error("a second commit at the same timestamp was accepted")
	}
}

// TestCacheHits checks the number of cache hits of a first and a second view, with and without a cache.
func TestCacheHits(t *testing.T) {
	for _, c := range []struct {
		cacheBytes int64
		hits       []int // per view
	}{{1 << 20, []int{0, 2}}, {-1, []int{0, 0}}} {
		e := memkv.New(memkv.Config{})
		w := newTestStore(t, "friend: [uid] .")
		w.store = posting.NewStore(e, posting.Config{CacheBytes: c.cacheBytes})
		w.mutate("friend", "set 1 2", "set 2 3")
		w.store = posting.NewStore(e, posting.Config{CacheBytes: c.cacheBytes}) // a new store has an empty cache
		_, inc := w.pred("friend")
		for i, want := range c.hits {
			v := w.store.View(w.nowTs, nil)
			for uid := range graph.UID(2) {
				if l, err := v.List(keys.Data(inc, uid+1)); err != nil || l.IsEmpty() {
					t.Fatal(l, err)
				}
			}
			if v.Lists() != 2 || v.CacheHits() != want {
				t.Errorf("cache of %d bytes, view %d: got %d lists and %d hits, want %d hits", c.cacheBytes, i, v.Lists(), v.CacheHits(), want)
			}
			v.Close()
		}
	}
}

// A list that was written in large ascending pieces is cached as one set, and each snapshot still has only its own pieces.
func TestContinuedList(t *testing.T) {
	const piece = 5000
	w := newTestStore(t, "friend: [uid] .")
	for i, head := range []string{"star 1", "set 1 5001", "set 1 10001", "del 1 7"} {
		lines := []string{head}
		for u := range piece {
			lines = append(lines, fmt.Sprintf("set 1 %d", 1+i*piece+u))
		}
		w.mutate("friend", strings.Join(lines, ";"))
	}
	_, inc := w.pred("friend")
	for _, ts := range []graph.Timestamp{3, 1, 4, 2, 3} {
		if ts == 3 {
			w.store.EvictCopy(inc)
		}
		l, err := w.store.View(ts, nil).List(keys.Data(inc, 1))
		if want := int(ts)*piece - int(ts/4); err != nil || l.Len() != want || l.UIDs().Len() != want || l.Contains(7) == (ts == 4) {
			t.Errorf("at %d: %d elements, want %d; %v", ts, l.Len(), want, err)
		}
	}
	if _, bytes, _, _ := w.store.CacheStats(); bytes > 2*piece*40 {
		t.Errorf("the list takes %d bytes, as if its first pieces were changes", bytes)
	}
}
