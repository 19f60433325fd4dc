package cache

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"dragg/graph"
	"dragg/internal/seed"
	"dragg/posting/mvcc"
	"dragg/posting/record"
)

// randomElements returns edges, values, or edges of which some have facets.
func randomElements(rng *rand.Rand) []record.Element {
	var elems []record.Element
	payloadForm := rng.IntN(3)
	id := uint64(rng.IntN(2))
	for range rng.IntN(1 << rng.IntN(8)) {
		e := record.Element{ID: id}
		if payloadForm == record.PayloadsAll || payloadForm == record.PayloadsSome && rng.IntN(3) == 0 {
			e.Payload = bytes.Repeat([]byte{byte(id)}, 1+rng.IntN(1<<rng.IntN(6)))
		}
		elems = append(elems, e)
		id += 1 + rng.Uint64N(1<<rng.IntN(50))
	}
	return elems
}

// TestPackedListKeepsContent packs random lists and checks that every accessor returns the same as before.
func TestPackedListKeepsContent(t *testing.T) {
	rng := seed.Rand(t)
	for range 3000 {
		elems := randomElements(rng)
		st := mvcc.NewState(record.NewContent(elems), graph.Timestamp(rng.Uint64N(1<<40)))
		key := string(bytes.Repeat([]byte{'k'}, rng.IntN(40)))
		var ch mvcc.DeltaChain
		if rng.IntN(2) == 0 {
			ch = mvcc.DeltaChain{Records: 1 + rng.IntN(9), Ops: rng.IntN(99), Unmergeable: rng.IntN(9)}
		}
		if packable(st, key, 0) != st {
			if st.Elements <= maxPackedIDs && st.ContentBytes <= maxPackedBytes {
				t.Fatalf("a list of %d elements and %d bytes cannot be packed", st.Elements, st.ContentBytes)
			}
			continue
		}
		var a arena
		a.put(5, "before", mvcc.NewState(record.Content{}, 1), mvcc.DeltaChain{})
		p := a.put(7, key, st, ch)
		if a.put(9, "after", mvcc.NewState(record.Content{}, 1), mvcc.DeltaChain{}); len(p) != packedSize(st, key, ch) || !a.find(7, []byte(key)).hasKey([]byte(key)) {
			t.Fatalf("packed size is %d bytes, want %d", len(p), packedSize(st, key, ch))
		}
		checkPacked(t, p, st, key, ch)
		if got := p.unpack(); got.From != st.From || got.Last != st.Last || got.Elements != st.Elements || got.ContentBytes != st.ContentBytes {
			t.Fatalf("unpacked as %+v, want %+v", got, st)
		} else if !slices.EqualFunc(elementsOf(newest(got).Each), elementsOf(newest(st).Each), sameElement) {
			t.Fatalf("unpacked as %v", elementsOf(newest(got).Each))
		}
	}
}

func checkPacked(t *testing.T, p packed, st *mvcc.State, key string, ch mvcc.DeltaChain) {
	t.Helper()
	if p.len() != st.Elements || p.validFrom() != st.From || string(p.key()) != key || p.payloadForm() != newest(st).PayloadForm() || p.chain() != ch {
		t.Fatalf("packed list: %d elements from %d, key %q, payloads %d, chain %v", p.len(), p.validFrom(), p.key(), p.payloadForm(), p.chain())
	}
	want := elementsOf(newest(st).Each)
	if got := elementsOf(p.each); !slices.EqualFunc(got, want, sameElement) {
		t.Fatalf("got %v, want %v", got, want)
	}
	if !slices.Equal(p.set().Slice(), newest(st).Set().Slice()) {
		t.Fatalf("got ids %v", p.ids())
	}
	for _, e := range want {
		for _, id := range []uint64{e.ID, e.ID + 1, e.ID - 1} {
			payload, ok := p.get(id)
			if wantPay, wantOK := newest(st).Get(id); ok != wantOK || !bytes.Equal(payload, wantPay) || (payload == nil) != (wantPay == nil) {
				t.Fatalf("element %d: %q %v, want %q %v", id, payload, ok, wantPay, wantOK)
			}
		}
	}
	if p.unmark() || p.key() == nil {
		t.Fatal("a new list is marked")
	}
	if p.mark(); !p.unmark() || p.unmark() {
		t.Fatal("unmark does not clear the mark")
	}
}

func elementsOf(each func(func(record.Element) bool)) (out []record.Element) {
	each(func(e record.Element) bool { out = append(out, e); return true })
	return out
}

func sameElement(a, b record.Element) bool { return a.ID == b.ID && bytes.Equal(a.Payload, b.Payload) }

// TestArenaAgreesWithMap compares an arena with a map after random calls. Half of the rounds use hashes with many collisions, and the
// segment numbers overflow. Lists that were used since the last eviction must survive the next one.
func TestArenaAgreesWithMap(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds in one goroutine")
	}
	rng := seed.Rand(t)
	salt := rng.Uint64()
	mix := func(key []byte) uint64 {
		sum := sha256.Sum256(key)
		return binary.BigEndian.Uint64(sum[:]) ^ salt
	}
	for round := range 30 {
		hash := mix
		a := arena{firstNumber: ^uint32(0) - 5}
		if round%2 == 0 {
			hash = func(key []byte) uint64 { return mix(key) >> 58 << 32 }
			a.firstNumber = 1<<segmentBits - 5
		}
		twin := map[string]*mvcc.State{}
		marked := map[string]bool{}
		for range 3000 {
			key := fmt.Sprint("key ", rng.IntN(400))
			h := hash([]byte(key))
			held := a.find(h, []byte(key))
			if (held != nil) != (twin[key] != nil) {
				t.Fatalf("%s: list found = %v", key, held != nil)
			}
			switch rng.IntN(8) {
			case 0:
				if held != nil {
					a.remove(h, []byte(key))
					delete(twin, key)
				}
			case 1, 2, 3:
				if st := mvcc.NewState(record.NewContent(randomElements(rng)), 9); packable(st, key, 0) != nil {
					a.put(h, key, st, mvcc.DeltaChain{})
					twin[key] = st
					delete(marked, key)
				}
			case 4, 5, 6:
				if held != nil {
					held.mark()
					marked[key] = true
					checkPackedContent(t, held, twin[key])
				}
			case 7:
				if rng.IntN(20) == 0 {
					a.evict(hash)
					removeEvicted(t, &a, twin, marked, hash)
				}
			}
		}
		for range 2 * len(a.segments) {
			a.compact(hash)
		}
		live := int64(0)
		for key, st := range twin {
			p := a.find(hash([]byte(key)), []byte(key))
			checkPackedContent(t, p, st)
			live += int64(len(p))
		}
		capacity := int64(0)
		for _, seg := range a.segments {
			capacity += int64(len(seg.mem))
		}
		if a.capacity != capacity || a.live != live || a.len() != len(twin) {
			t.Fatalf("%d lists in %d bytes, %d of them live, want %d in %d, %d", a.len(), a.capacity, a.live, len(twin), capacity, live)
		}
		if most := live/2*3 + 4*maxSegment; capacity > most {
			t.Fatalf("%d bytes after compact, want at most %d", capacity, most)
		}
		for range len(a.segments) + 2*len(twin) + 2 { // twice, because the first pass only clears the marks
			a.evict(hash)
		}
		if a.len() > 0 || a.bytes() != 0 || a.live != 0 {
			t.Fatalf("%d lists in %d bytes are left after evicting all", a.len(), a.bytes())
		}
	}
}

func checkPackedContent(t *testing.T, p packed, st *mvcc.State) {
	t.Helper()
	if !slices.EqualFunc(elementsOf(p.each), elementsOf(newest(st).Each), sameElement) {
		t.Fatalf("%q holds %v, want %v", p.key(), elementsOf(p.each), elementsOf(newest(st).Each))
	}
}

// removeEvicted removes from twin the lists that the arena no longer holds, and checks that none of them was marked as used. twin is
// the map that the arena is compared with.
func removeEvicted(t *testing.T, a *arena, twin map[string]*mvcc.State, marked map[string]bool, hash func([]byte) uint64) {
	t.Helper()
	for key := range twin {
		if a.find(hash([]byte(key)), []byte(key)) != nil {
			continue
		}
		if marked[key] {
			t.Fatalf("%s was evicted although it was used", key)
		}
		delete(twin, key)
	}
	a.table.each(func(_ int, addr address) { // the test cannot know which marks the eviction has cleared, so it clears all
		a.get(addr).unmark()
	})
	clear(marked)
}

// newest returns the content of a state after its last change.
func newest(st *mvcc.State) *record.Content {
	c := st.Content(st.Last)
	return &c
}
