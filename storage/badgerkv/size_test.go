package badgerkv

import (
	"encoding/binary"
	"testing"

	"dragg/internal/seed"
	"dragg/storage"
	"dragg/storage/keyring"
)

// The sizes of many small prefixes, a large one and one with large values are each about right, and add up to the files of the
// store: in a memtable, in a table that all of them share, and in both.
func TestSizes(t *testing.T) {
	for name, keys := range map[string]*keyring.Keyring{"plain": nil, "encrypted": newKeys(t)} {
		t.Run(name, func(t *testing.T) {
			dir, cfg, rng := t.TempDir(), Config{Keys: keys}, seed.Rand(t)
			e, err := Open(dir, cfg)
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = e.Close() }()
			prefix := func(n uint64) []byte { return binary.BigEndian.AppendUint64(nil, n) }
			want := map[uint64]int64{}
			write := func(n uint64, values, size int) {
				for range values {
					op := storage.Op{Key: binary.BigEndian.AppendUint64(prefix(n), rng.Uint64()), Value: make([]byte, size), Ts: 1}
					for i := range op.Value {
						op.Value[i] = byte(rng.Uint32())
					}
					if err := e.Write(t.Context(), &storage.Batch{Ops: []storage.Op{op}}); err != nil {
						t.Fatal(err)
					}
					want[n] += int64(len(op.Key) + size)
				}
			}
			check := func(when string) {
				sum := int64(0)
				for n, bytes := range want {
					got := e.Size(prefix(n))
					if sum += got; got < bytes*3/4 || got > bytes*5/4+100 {
						t.Errorf("%s: prefix %d has the size %d, want about %d", when, n, got, bytes)
					}
				}
				st, err := e.Stats()
				if files := st.TableBytes + st.ValueLogBytes; err != nil || when == "in a table" && (sum < files*3/4 || sum > files*5/4) {
					t.Errorf("%s: the sizes add up to %d, the files to %d; error %v", when, sum, files, err)
				}
			}
			for n := range uint64(100) {
				write(1+n, 1, 1)
			}
			write(50, 3000, 1000)
			write(60, 5, 1<<20)
			check("in a memtable")
			if err := e.Close(); err != nil {
				t.Fatal(err)
			}
			if e, err = Open(dir, cfg); err != nil {
				t.Fatal(err)
			}
			check("in a table")
			write(70, 1000, 1000)
			check("in both")
		})
	}
}
