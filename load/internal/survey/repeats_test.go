package survey

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"dragg/internal/seed"
)

// The counts equal those of a map: in memory, with blocks in a file, and with buckets that are too large for one comparison.
func TestRepeatsEqualAMap(t *testing.T) {
	random, dir := seed.Rand(t), t.TempDir()
	for _, r := range []*repeats{{maxKeys: maxKeys}, {blockBytes: 8 * entryBytes, maxKeys: maxKeys}, {blockBytes: 8 * entryBytes, maxKeys: 20}} {
		r.dir = dir
		keys := make([]uint64, 3000)
		for i := range keys {
			keys[i] = random.Uint64()
		}
		var all [3]series
		var want [3]int
		values := map[seriesKey]uint64{}
		for range 2 { // statements may follow a count
			for range 10_000 {
				k, value := seriesKey{keys[random.IntN(len(keys))], random.Uint64N(3)}, random.Uint64N(2)
				if previous, ok := values[k]; ok && previous != value {
					want[k.series]++
				}
				values[k] = value
				r.add(&all[k.series], k.key, value)
			}
			if err := r.count(); err != nil || want != [3]int{all[0].replaced, all[1].replaced, all[2].replaced} {
				t.Errorf("blocks of %d bytes, %d keys: got %+v, %v, want %v", r.blockBytes, r.maxKeys, all, err, want)
			}
		}
		if (r.size > 0) != (r.blockBytes > 0) {
			t.Errorf("blocks of %d bytes: the file has %d bytes", r.blockBytes, r.size)
		}
		if err := r.close(); err != nil {
			t.Error(err)
		}
	}
	if left, err := os.ReadDir(dir); err != nil || len(left) > 0 {
		t.Errorf("files remain: %v, %v", left, err)
	}
}

// A check that cannot write its file fails, instead of missing statements.
func TestRepeatsWithoutAFile(t *testing.T) {
	r := &repeats{dir: filepath.Join(t.TempDir(), "missing"), blockBytes: entryBytes, maxKeys: maxKeys}
	r.add(&series{}, 1, 1)
	if err := r.count(); err == nil || !strings.Contains(err.Error(), r.dir) {
		t.Errorf("got %v", err)
	}
}
