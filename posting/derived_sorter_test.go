package posting

import (
	"bytes"
	"fmt"
	"slices"
	"testing"

	"dragg/internal/seed"
	"dragg/posting/keys"
)

// TestDerivedSorter adds uids to many keys, of which some are frequent, and some uids repeatedly. It compares the result with sorted
// sets. There are more keys than groups, so that a key has several groups, and a repeated uid can be in two of them. One sorter writes
// runs to files.
func TestDerivedSorter(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds in one goroutine")
	}
	rng := seed.Rand(t)
	for _, limit := range []int{0, 500 << 10} {
		s := &derivedSorter{sorter: sorter{dir: t.TempDir(), maxBytes: limit}}
		want := map[string][]uint64{}
		add := func(key []byte, uid uint64) {
			if err := s.addUID(key, uid); err != nil {
				t.Fatal(err)
			}
			if uids := want[string(key)]; len(uids) == 0 || uids[len(uids)-1] < uid {
				want[string(key)] = append(uids, uid)
			}
		}
		for uid := uint64(1); uid < 1<<40; uid += 1 + rng.Uint64N(1<<rng.IntN(30)) {
			for range rng.IntN(9) {
				add(keys.Index(7, 1, "", fmt.Sprint(rng.IntN(1<<rng.IntN(18)))), uid)
			}
			add(keys.Count(7, false, uint32(rng.IntN(3))), uid)
			reverse := keys.Reverse(7, 5)
			if err := s.add(reverse, uid, []byte{1}); err != nil {
				t.Fatal(err)
			}
			want[string(reverse)] = append(want[string(reverse)], uid)
		}
		got, last := map[string][]uint64{}, []byte(nil)
		for e, err := range s.all() {
			if err != nil {
				t.Fatal(err)
			}
			if bytes.Compare(last, e.key) > 0 {
				t.Fatalf("key %x after %x", e.key, last)
			}
			if last = append(last[:0], e.key...); (len(e.payload) > 0) != (keys.KindOf(e.key) == keys.KindReverse) {
				t.Fatalf("key %x has the payload %x", e.key, e.payload)
			}
			got[string(e.key)] = append(got[string(e.key)], e.id)
		}
		if len(got) != len(want) || len(want) < 2*maxGroups || (len(s.files) > 0) != (limit > 0) {
			t.Errorf("%d keys, want %d; %d files", len(got), len(want), len(s.files))
		}
		for key, uids := range want {
			if !slices.Equal(got[key], uids) {
				t.Fatalf("key %x has the uids %d, want %d", key, got[key], uids)
			}
		}
		if err := s.close(); err != nil {
			t.Error(err)
		}
	}
}
