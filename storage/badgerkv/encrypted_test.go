package badgerkv

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"dragg/graph"
	"dragg/storage"
	"dragg/storage/keyring"
)

// newKeys returns a new keyring.
func newKeys(t testing.TB) *keyring.Keyring {
	t.Helper()
	file := filepath.Join(t.TempDir(), "operator.key")
	if err := os.WriteFile(file, make([]byte, 32), 0o600); err != nil {
		t.Fatal(err)
	}
	keys, err := keyring.Open(t.TempDir(), file)
	if err != nil {
		t.Fatal(err)
	}
	return keys
}

// filesWith returns the files below dir that contain word.
func filesWith(t *testing.T, dir, word string) (names []string) {
	t.Helper()
	err := filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		f, err := os.Open(path)
		if err != nil {
			return err
		}
		err = eachExtent(f, func(_ int64, data io.Reader) error {
			b, err := io.ReadAll(data)
			if bytes.Contains(b, []byte(word)) {
				names = append(names, path)
			}
			return err
		})
		return errors.Join(err, f.Close())
	})
	if err != nil {
		t.Fatal(err)
	}
	return names
}

// No file of an encrypted store contains a key, a value or a note in plain text: memtables, tables, the value log, the journal, and
// the store that Replace fills. A plain store does contain them.
func TestEncryptedFiles(t *testing.T) {
	const word = "distinctive"
	for name, keys := range map[string]*keyring.Keyring{"plain": nil, "encrypted": newKeys(t)} {
		t.Run(name, func(t *testing.T) {
			dir, cfg := t.TempDir(), smallConfig()
			cfg.Keys = keys
			check := func(place string) {
				t.Helper()
				if found := filesWith(t, dir, word); (len(found) > 0) != (keys == nil) {
					t.Errorf("%s: these files contain the word: %v", place, found)
				}
			}
			e, err := Open(dir, cfg)
			if err != nil {
				t.Fatal(err)
			}
			b := &storage.Batch{}
			b.SetComplete([]byte(word), []byte(word), 1)
			b.SetComplete([]byte("other"), []byte(word), 2) // two timestamps need the journal
			b.SetComplete([]byte("large"), bytes.Repeat([]byte(word), 100_000), 3)
			if err := errors.Join(e.Write(t.Context(), b), e.Sync(t.Context())); err != nil {
				t.Fatal(err)
			}
			check("memtable")
			if err := e.Close(); err != nil {
				t.Fatal(err)
			}
			if e, err = Open(dir, cfg); err != nil {
				t.Fatal(err)
			}
			check("table")
			stop := errors.New("stop")
			err = e.Replace(t.Context(), nil, func(s storage.Staging) error {
				b := &storage.Batch{}
				b.SetComplete([]byte(word), []byte("value"), 1)
				sorted := s.(storage.Appender).Append(t.Context(), storage.Op{Key: []byte(word + "2"), Value: []byte(word), Ts: 1})
				return errors.Join(sorted, s.Write(t.Context(), b), s.Persist(t.Context(), []byte(word)), stop)
			})
			if !errors.Is(err, stop) {
				t.Fatal(err)
			}
			check("staged")
			if err := e.Close(); err != nil {
				t.Fatal(err)
			}
			if e, err = Open(dir, cfg); err != nil {
				t.Fatal(err)
			}
			if string(e.StagedNote()) != word {
				t.Errorf("the note of the staged data is %q", e.StagedNote())
			}
			if err := e.Replace(t.Context(), []byte(word), func(storage.Staging) error { return nil }); err != nil {
				t.Fatal(err)
			}
			r := e.ReaderAt(graph.MaxTimestamp)
			var got []byte
			err = r.Versions([]byte(word), func(_ graph.Timestamp, v storage.Version) bool {
				got = bytes.Clone(v.Value)
				return false
			})
			r.Close()
			if string(got) != "value" || err != nil || !has(t, e, word+"2", 9) {
				t.Errorf("the replaced store has the value %q, error %v", got, err)
			}
			if err := e.Close(); err != nil {
				t.Fatal(err)
			}
		})
	}
}

// A killed process leaves an encrypted batch in the journal, which the next process completes.
func TestEncryptedJournal(t *testing.T) {
	dir, keys, killed := t.TempDir(), newKeys(t), errors.New("killed")
	var got []storage.Op
	open := func() *journal {
		j, err := openJournal(dir, keys, func(ops []storage.Op) error {
			got = ops
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
		return j
	}
	j := open()
	ops := []storage.Op{{Key: []byte("distinctive key"), Value: []byte("value"), Ts: 7}}
	if err := j.write(ops, func([]storage.Op) error { return killed }); !errors.Is(err, killed) {
		t.Fatal(err)
	}
	if err := j.close(); err != nil {
		t.Fatal(err)
	}
	if found := filesWith(t, dir, "distinctive"); len(found) > 0 {
		t.Errorf("%v contain the key", found)
	}
	if err := open().close(); err != nil {
		t.Fatal(err)
	}
	if len(got) != 1 || string(got[0].Key) != "distinctive key" || got[0].Ts != 7 {
		t.Errorf("the next process completes %v", got)
	}
}

// Flipped bits in the tables and the key registry of an encrypted store are detected.
func TestDamagedEncryptedTable(t *testing.T) {
	dir, cfg := t.TempDir(), Config{Keys: newKeys(t)}
	e, err := Open(dir, cfg)
	if err != nil {
		t.Fatal(err)
	}
	for i := range 500 {
		set(t, e, fmt.Sprintf("key %d", i), 1)
	}
	if err := e.Close(); err != nil {
		t.Fatal(err)
	}
	names, err := filepath.Glob(filepath.Join(dir, "*.sst"))
	if err != nil || len(names) != 1 {
		t.Fatal(names, err)
	}
	key := cfg.Keys.EngineKey()
	if err := verifyTables(dir, key); err != nil {
		t.Fatal(err)
	}
	for _, name := range append(names, filepath.Join(dir, "KEYREGISTRY")) {
		whole, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		for at := 0; at < len(whole); at += max(1, len(whole)/100) {
			broken := bytes.Clone(whole)
			broken[at] ^= 1
			if err := os.WriteFile(name, broken, 0o600); err != nil {
				t.Fatal(err)
			}
			if err := verifyTables(dir, key); !errors.Is(err, storage.ErrDamaged) || !strings.Contains(err.Error(), dir) {
				t.Errorf("byte %d of %d of %s damaged: error %v, want ErrDamaged", at, len(whole), name, err)
			}
		}
		if err := os.WriteFile(name, whole, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if e, err = Open(dir, cfg); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(e.Sync(context.Background()), e.Close()); err != nil {
		t.Error(err)
	}
}

// Flipped bits in the headers of an encrypted memtable file and value log are detected, although Badger has no checksum for them.
func TestDamagedLogHeader(t *testing.T) {
	dir, cfg := t.TempDir(), Config{Keys: newKeys(t)}
	e, err := Open(dir, cfg)
	if err != nil {
		t.Fatal(err)
	}
	b := &storage.Batch{}
	b.SetComplete([]byte("key"), bytes.Repeat([]byte("x"), 2*valueThreshold), 5)
	if err := errors.Join(e.Write(t.Context(), b), e.Sync(t.Context())); err != nil {
		t.Fatal(err)
	}
	killed := copyTree(t, dir)
	if err := e.Close(); err != nil {
		t.Fatal(err)
	}
	key := cfg.Keys.EngineKey()
	if err := verifyTables(killed, key); err != nil {
		t.Fatal(err)
	}
	for _, pattern := range []string{"*.mem", "*.vlog"} {
		names, err := filepath.Glob(filepath.Join(killed, pattern))
		if err != nil || len(names) != 1 {
			t.Fatal(names, err)
		}
		f, err := os.OpenFile(names[0], os.O_RDWR, 0)
		if err != nil {
			t.Fatal(err)
		}
		missed := 0
		for bit := range 8 * logHeaderBytes {
			one := make([]byte, 1)
			flip := func() {
				_, err1 := f.ReadAt(one, int64(bit/8))
				one[0] ^= 1 << (bit % 8)
				_, err2 := f.WriteAt(one, int64(bit/8))
				if err := errors.Join(err1, err2); err != nil {
					t.Fatal(err)
				}
			}
			flip()
			if err := verifyTables(killed, key); !errors.Is(err, storage.ErrDamaged) {
				missed++
			}
			flip()
		}
		if missed > 2 { // a flipped bit stays undetected with a probability of 1 in 2048
			t.Errorf("%d of %d flipped bits in %s were not detected", missed, 8*logHeaderBytes, names[0])
		}
		if err := f.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

// BenchmarkEncryptedReads reads random keys from the tables of a plain and of an encrypted store, with far more data than the caches
// hold.
func BenchmarkEncryptedReads(b *testing.B) {
	const keys = 1_000_000
	for name, ring := range map[string]*keyring.Keyring{"plain": nil, "encrypted": newKeys(b)} {
		b.Run(name, func(b *testing.B) {
			dir, cfg := b.TempDir(), Config{ReserveBytes: 1, Keys: ring}
			e, err := Open(dir, cfg)
			if err != nil {
				b.Fatal(err)
			}
			random := rand.NewChaCha8([32]byte{})
			for i := 0; i < keys; {
				var batch storage.Batch
				for range 10_000 {
					value := make([]byte, 100)
					_, _ = random.Read(value)
					batch.SetComplete(fmt.Appendf(nil, "key%09d", i), value, 1)
					i++
				}
				if err := e.Write(b.Context(), &batch); err != nil {
					b.Fatal(err)
				}
			}
			if err := e.Close(); err != nil {
				b.Fatal(err)
			}
			if e, err = Open(dir, cfg); err != nil {
				b.Fatal(err)
			}
			i := 0
			b.ReportAllocs()
			for b.Loop() {
				i++
				r := e.ReaderAt(5)
				err := r.Versions(fmt.Appendf(nil, "key%09d", i*7919%keys), func(graph.Timestamp, storage.Version) bool { return true })
				if err != nil {
					b.Fatal(err)
				}
				r.Close()
			}
			if err := e.Close(); err != nil {
				b.Fatal(err)
			}
		})
	}
}
