package posting_test

import (
	"math/rand/v2"
	"testing"

	"dragg/graph"
	"dragg/internal/seed"
	"dragg/posting/keys"
)

// readRandom reads n random graph nodes below end one by one, and returns the misses. The caches must keep to their common limit.
func (w *testStore) readRandom(t *testing.T, rnd *rand.Rand, end, n int, cacheBytes int64) (misses int) {
	t.Helper()
	for range n {
		misses += w.missesOf(t, "n", []graph.UID{graph.UID(1 + rnd.IntN(end-1))})
		warm(t, w.store)
		if _, lists, _, _ := w.store.CacheStats(); lists+w.store.StripeBytes() > cacheBytes/2*3 {
			t.Fatalf("lists have %d bytes and stripes %d", lists, w.store.StripeBytes())
		}
	}
	return misses
}

// Stripes that exceed their own memory borrow from the cache of lists, and return the memory when readers miss other lists.
func TestStripesBorrowAndRepay(t *testing.T) {
	const cacheBytes, end = 250_000, 30 * 1024
	w, _ := newCountedStore(t, "n: int .", cacheBytes)
	w.setAll("n", "7", uidsBetween(1, end, 1))
	rnd := rand.New(rand.NewPCG(seed.Of(t), 0))
	w.readRandom(t, rnd, end, 10_000, cacheBytes)
	if misses := w.readRandom(t, rnd, end, 1000, cacheBytes); misses > 0 || w.store.StripeBytes() <= cacheBytes/2 {
		t.Errorf("%d misses with %d bytes of stripes, want none with more than %d", misses, w.store.StripeBytes(), cacheBytes/2)
	}
	_, inc := w.pred("n")
	v := w.store.View(w.nowTs, nil)
	defer v.Close()
	for _, u := range uidsBetween(1, end, 3) {
		if _, err := v.List(keys.Data(inc, u)); err != nil {
			t.Fatal(err)
		}
	}
	if bytes := w.store.StripeBytes(); bytes > cacheBytes/2 {
		t.Errorf("the stripes have kept %d bytes", bytes)
	}
}

// If readers miss far more stripes than could fit, the cache of lists keeps its memory: it is the better form for scattered graph nodes.
func TestScatteredMissesBorrowLittle(t *testing.T) {
	const cacheBytes, end = 250_000, 5000 * 1024
	w, _ := newCountedStore(t, "n: int .", cacheBytes)
	w.setAll("n", "7", uidsBetween(1, end, 1024))
	w.readRandom(t, rand.New(rand.NewPCG(seed.Of(t), 0)), end, 15_000, cacheBytes)
	if bytes := w.store.StripeBytes(); bytes > cacheBytes/8*5 {
		t.Errorf("the stripes have %d bytes", bytes)
	}
}
