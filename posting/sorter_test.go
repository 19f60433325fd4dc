package posting

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"dragg/internal/seed"
	"dragg/posting/keys"
)

// The sorter returns entries in the order of key and id. Of several entries for an element, the one that was added last comes first. Some
// keys are prefixes of others or contain zero bytes, and there are several kinds. One sorter writes runs to files.
func TestSorter(t *testing.T) {
	r := seed.Rand(t)
	for _, limit := range []int{0, 300 << 10} {
		s := &sorter{dir: t.TempDir(), maxBytes: limit}
		var want []indexEntry
		for i := range 20_000 {
			key := keys.Count(7, i%2 == 0, uint32(r.IntN(5)))
			if i%3 > 0 {
				key = keys.Index(7, 1, "", strings.Repeat("long", r.IntN(9))+strings.Repeat("\x00", r.IntN(9))+fmt.Sprint(r.IntN(9)))
			}
			e := indexEntry{key: key, id: uint64(r.IntN(9)) << r.IntN(50), payload: fmt.Append(nil, i)}
			want = append(want, e)
			if err := s.add(e.key, e.id, e.payload); err != nil {
				t.Fatal(err)
			}
		}
		slices.Reverse(want)
		slices.SortStableFunc(want, func(a, b indexEntry) int { return cmp.Or(bytes.Compare(a.key, b.key), cmp.Compare(a.id, b.id)) })
		i := 0
		for e, err := range s.all() {
			if err != nil {
				t.Fatal(err)
			}
			if !bytes.Equal(e.key, want[i].key) || e.id != want[i].id || !bytes.Equal(e.payload, want[i].payload) {
				t.Fatalf("limit %d: entry %d is %x %d %s, want %x %d %s", limit, i, e.key, e.id, e.payload, want[i].key, want[i].id, want[i].payload)
			}
			i++
		}
		if i != len(want) || (len(s.files) > 0) != (limit > 0) {
			t.Errorf("limit %d: %d entries of %d, %d files", limit, i, len(want), len(s.files))
		}
		if err := s.close(); err != nil {
			t.Error(err)
		}
	}
}
