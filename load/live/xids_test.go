package live

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"dragg/internal/seed"
)

// After a crash, all flushed ids are found, and an incomplete last block is removed, so that the next run can append. The test
// truncates the log at every byte.
func TestTornTail(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	next := uint64(1)
	lease := func(_ context.Context, n uint64) (uint64, error) { next += n; return next - n, nil }
	dir := t.TempDir()
	x, err := openXIDs(dir, lease)
	if err != nil {
		t.Fatal(err)
	}
	var sizes []int64 // size after each flush
	for i := range 4 {
		for j := range 3 {
			if _, err := x.uid(t.Context(), fmt.Appendf(nil, "id %d.%d", i, j)); err != nil {
				t.Fatal(err)
			}
		}
		if err := x.flush(); err != nil {
			t.Fatal(err)
		}
		info, err := os.Stat(filepath.Join(dir, "xids.log"))
		if err != nil {
			t.Fatal(err)
		}
		sizes = append(sizes, info.Size())
	}
	if err := x.close(); err != nil {
		t.Fatal(err)
	}
	whole, err := os.ReadFile(filepath.Join(dir, "xids.log"))
	if err != nil {
		t.Fatal(err)
	}
	for cut := 0; cut <= len(whole); cut++ {
		for _, tail := range []string{"", "\xff\xff\xff\xff", strings.Repeat("\x00", 40)} {
			dir := t.TempDir()
			path := filepath.Join(dir, "xids.log")
			if err := os.WriteFile(path, append(slices.Clone(whole[:cut]), tail...), 0o644); err != nil {
				t.Fatal(err)
			}
			y, err := openXIDs(dir, lease)
			if err != nil {
				t.Fatalf("cut at %d: %v", cut, err)
			}
			known := 0
			for _, size := range sizes {
				if int64(cut) >= size {
					known += 3
				}
			}
			if y.ids.len != known {
				t.Fatalf("cut at %d, tail %q: %d ids are known, %d were flushed", cut, tail, y.ids.len, known)
			}
			if _, err := y.uid(t.Context(), []byte("new")); err != nil {
				t.Fatal(err)
			}
			if err := y.close(); err != nil {
				t.Fatal(err)
			}
			z, err := openXIDs(dir, lease)
			if err != nil || z.ids.len != known+1 || z.ids.get([]byte("new")) != y.ids.get([]byte("new")) {
				t.Fatalf("cut at %d: after appending %d ids, %v", cut, z.ids.len, err)
			}
			if err := z.close(); err != nil {
				t.Fatal(err)
			}
		}
	}
}

// Opening a directory with arbitrary content does not panic.
func FuzzXIDs(f *testing.F) {
	f.Add([]byte{0, 0, 0, 1, 0, 0, 0, 0, 7}, []byte(`{"a.rdf":{"line":7}}`))
	f.Fuzz(func(t *testing.T, log, progress []byte) {
		dir := t.TempDir()
		if os.WriteFile(filepath.Join(dir, "xids.log"), log, 0o644) != nil || os.WriteFile(filepath.Join(dir, "progress.json"), progress, 0o644) != nil {
			t.Fatal("cannot write the files")
		}
		x, err := openXIDs(dir, nil)
		if err == nil {
			err = x.close()
		}
		_ = err // errors are expected; the test looks for panics
	})
}

// A file is loaded up to a line only if that line and all previous ones are loaded. Lines begin in order and end in random
// order; the test compares the tracker with a simple count.
func TestTrackerAgreesWithANaiveCount(t *testing.T) {
	for _, seed := range seed.Series(t, 100) {
		rng := rand.New(rand.NewPCG(seed, 1))
		tr, open, begun := newTracker(), []int{}, 0
		left := map[int]int{}
		for range 200 {
			if rng.IntN(2) == 0 {
				begun += 1 + rng.IntN(2) // some lines have no statement
				n := 1 + rng.IntN(3)
				tr.begin("f", begun, n)
				left[begun] = n
				for range n {
					open = append(open, begun)
				}
			} else if len(open) > 0 {
				i := rng.IntN(len(open))
				tr.end("f", open[i])
				if left[open[i]]--; left[open[i]] == 0 {
					delete(left, open[i])
				}
				open = slices.Delete(open, i, i+1)
			}
			got := tr.loadedLines(map[string]int{"f": 3, "g": 9})
			for line := range left {
				if got["f"] >= line && line > 3 {
					t.Fatalf("seed %d: loaded up to %d, but %d is not in", seed, got["f"], line)
				}
			}
			if len(left) == 0 && begun > 3 && got["f"] != begun || got["g"] != 9 {
				t.Fatalf("seed %d: all lines up to %d are loaded, but the tracker reports %v", seed, begun, got)
			}
		}
	}
}
