package posting_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"testing"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/seed"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/storage/memkv"
)

// rangePrefixes returns the prefixes of the key ranges that can have key sets.
func rangePrefixes(w *testStore) map[string][]byte {
	p, inc := w.pred("age")
	_, friend := w.pred("friend")
	return map[string][]byte{
		"tokens": keys.IndexLangPrefix(inc, p.Index[0].ID(), ""), "counts": keys.CountPrefix(friend, false),
		"reverse counts": keys.CountPrefix(friend, true),
	}
}

const keySetSchema = "age: int @index(int) .\nfriend: [uid] @reverse @count ."

// checkKeys compares the results of Keys and KeysDescending with a scan.
func checkKeys(t *testing.T, v *posting.View, prefix []byte, rng *rand.Rand) {
	t.Helper()
	from, to := prefix, keys.PrefixEnd(prefix)
	if rng.IntN(2) == 0 {
		from = append(slices.Clip(prefix), byte(rng.IntN(256)), byte(rng.IntN(256)))
	}
	if rng.IntN(2) == 0 {
		to = append(slices.Clip(from), byte(rng.IntN(256)))
	}
	got, ok, err := v.Keys(t.Context(), from, to)
	if err != nil || !ok {
		t.Fatal(ok, err)
	}
	if !slices.IsSorted(got) || len(slices.Compact(slices.Clone(got))) != len(got) {
		t.Fatalf("Keys are not in ascending order: %x", got)
	}
	var down []string
	most := rng.IntN(20)
	err = v.KeysDescending(from, to, func(key []byte) (bool, error) {
		down = append(down, string(key))
		return most == 0 || len(down) < most, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if most > 0 && len(down) > most {
		t.Fatalf("visited %d keys, want at most %d", len(down), most)
	}
	slices.Reverse(down)
	if !slices.IsSorted(down) || len(slices.Compact(slices.Clone(down))) != len(down) {
		t.Fatalf("the keys of KeysDescending are not in descending order: %x", down)
	}
	it := v.Scan(from, to)
	for it.Next() {
		key := string(it.Key())
		if _, found := slices.BinarySearch(got, key); !found {
			t.Fatalf("at %d: Keys lacks %x: %x", v.ReadTs(), key, got)
		}
		if _, found := slices.BinarySearch(down, key); !found && (most == 0 || len(down) < most || key > down[0]) {
			t.Fatalf("at %d: KeysDescending lacks %x: %x", v.ReadTs(), key, down)
		}
	}
	if err := it.Close(); err != nil {
		t.Fatal(err)
	}
	for _, key := range append(down, got...) {
		if key < string(from) || to != nil && key >= string(to) {
			t.Fatalf("key %x is outside of %x to %x", key, from, to)
		}
	}
}

// TestKeysAgreeWithScan checks that Keys returns at least the keys of a scan, at random timestamps between random commits,
// and with uncommitted changes.
func TestKeysAgreeWithScan(t *testing.T) {
	rng := seed.Rand(t)
	for range 20 {
		w := newTestStore(t, keySetSchema)
		for range 60 {
			pred, text := "age", fmt.Sprintf(`set %d "%d"`, 1+rng.IntN(20), rng.IntN(40)-9)
			switch rng.IntN(4) {
			case 0:
				text = fmt.Sprintf("star %d", 1+rng.IntN(20))
			case 1, 2:
				pred, text = "friend", fmt.Sprintf("set %d %d", 1+rng.IntN(9), 1+rng.IntN(9))
			}
			if rng.IntN(3) == 0 {
				ownChanges := w.derive(w.nowTs, nil, pred, text).Pending
				for _, prefix := range rangePrefixes(w) {
					checkKeys(t, w.store.View(w.nowTs, ownChanges), prefix, rng)
				}
				continue
			}
			w.mutate(pred, text)
			for _, prefix := range rangePrefixes(w) {
				if rng.IntN(4) == 0 {
					checkKeys(t, w.store.View(1+graph.Timestamp(rng.Uint64N(uint64(w.nowTs))), nil), prefix, rng)
				}
			}
		}
	}
}

// TestKeysDuringCommits checks that a key set that is loaded during commits contains their keys. It drops the key set
// periodically.
func TestKeysDuringCommits(t *testing.T) {
	w := newTestStore(t, keySetSchema)
	p, inc := w.pred("age")
	prefix := keys.IndexLangPrefix(inc, p.Index[0].ID(), "")
	var flushed atomic.Uint64
	done := make(chan struct{})
	go func() {
		defer close(done)
		for i := range 1500 {
			w.mutate("age", fmt.Sprintf(`set %d "%d"`, i+1, i))
			flushed.Store(uint64(w.nowTs))
		}
	}()
	for running, rounds := true, 0; running; rounds++ {
		select {
		case <-done:
			running = false
		default:
		}
		n := flushed.Load()
		list, ok, err := w.store.View(graph.Timestamp(n), nil).Keys(t.Context(), prefix, keys.PrefixEnd(prefix))
		if err != nil || !ok || uint64(len(list)) < n {
			t.Errorf("at %d: got %d keys, ok %v, error %v", n, len(list), ok, err)
			break
		}
		if rounds%20 == 0 {
			w.store.EvictCopy(inc)
		}
	}
	<-done
}

// TestKeysOfLargeRange checks that Keys reports ok = false for a range with too many keys, whether it grows or is large from
// the start. It also cancels a call while it loads the key set.
func TestKeysOfLargeRange(t *testing.T) {
	const large = 4096 // maxKeySet
	w := newTestStore(t, keySetSchema)
	p, inc := w.pred("age")
	prefix := keys.IndexLangPrefix(inc, p.Index[0].ID(), "")
	ages := func(from, to int) {
		var edges []graph.Edge
		for i := from; i < to; i++ {
			edges = append(edges, graph.Edge{Subject: graph.UID(i + 1), Predicate: p.Name, Value: types.OfInt(int64(i))})
		}
		w.commitEdges(t, "age", edges)
	}
	known := func(want bool) {
		t.Helper()
		if _, ok, err := w.store.View(w.nowTs, nil).Keys(t.Context(), prefix, keys.PrefixEnd(prefix)); ok != want || err != nil {
			t.Errorf("got ok = %v, want %v; error %v", ok, want, err)
		}
	}
	ages(0, large)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, _, err := w.store.View(w.nowTs, nil).Keys(ctx, prefix, keys.PrefixEnd(prefix)); !errors.Is(err, context.Canceled) {
		t.Errorf("canceled call: got error %v", err)
	}
	known(true)
	ages(large, large+1)
	known(false)
	w.store.EvictCopy(inc)
	known(false)
	_, other := w.pred("friend")
	if _, ok, err := w.store.View(w.nowTs, nil).Keys(t.Context(), keys.Data(other, 1), nil); ok || err != nil {
		t.Errorf("data keys: got ok = %v, error %v", ok, err)
	}
	w.store = posting.NewStore(memkv.New(memkv.Config{}), posting.Config{CacheBytes: -1})
	known(false)
}
