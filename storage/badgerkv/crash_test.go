package badgerkv

// Tests of killed processes and full disks.

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"golang.org/x/sys/unix"

	"dragg/graph"
	"dragg/internal/seed"
	"dragg/storage"
)

func smallConfig() Config { return Config{MemoryBytes: 64 << 20, ReserveBytes: 1} }

func openIn(t *testing.T, dir string, cfg Config) *Engine {
	t.Helper()
	e, err := Open(dir, cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := e.Close(); err != nil {
			t.Error(err)
		}
	})
	return e
}

func has(t *testing.T, e storage.Engine, key string, ts graph.Timestamp) bool {
	t.Helper()
	r := e.ReaderAt(ts)
	defer r.Close()
	err := r.Versions([]byte(key), func(graph.Timestamp, storage.Version) bool { return true })
	if err != nil && !errors.Is(err, storage.ErrNotFound) {
		t.Fatal(err)
	}
	return err == nil
}

// manyTimestamps returns a batch that Badger does not store atomically, because it has several timestamps.
func manyTimestamps(n int) []storage.Op {
	var ops []storage.Op
	for i := range n {
		op := storage.Op{Key: fmt.Appendf(nil, "k%d", i), Value: []byte("v"), Ts: graph.Timestamp(1 + i%3)}
		op.Complete, op.Delete, op.RolledUp = i%5 < 2, i%5 == 1, i%10 == 0
		ops = append(ops, op)
	}
	return ops
}

// TestJournalFinishesBatches simulates processes that are killed after they have written the journal.
func TestJournalFinishesBatches(t *testing.T) {
	dir := t.TempDir()
	killed := errors.New("killed")
	ops := manyTimestamps(100)
	collect := func(j *[]storage.Op) func([]storage.Op) error {
		return func(ops []storage.Op) error {
			*j = append(*j, ops...)
			return nil
		}
	}
	var got []storage.Op
	open := func() *journal {
		t.Helper()
		got = nil
		j, err := openJournal(dir, nil, collect(&got))
		if err != nil {
			t.Fatal(err)
		}
		return j
	}
	stop := func(j *journal) {
		t.Helper()
		if err := j.close(); err != nil {
			t.Fatal(err)
		}
	}
	j := open()
	if err := j.write(ops, func([]storage.Op) error { return nil }); err != nil {
		t.Fatal(err)
	}
	stop(j)
	if j = open(); len(got) != 0 {
		t.Errorf("%d changes of a complete batch were repeated", len(got))
	}
	if err := j.write(ops, func([]storage.Op) error { return killed }); !errors.Is(err, killed) {
		t.Fatal(err)
	}
	stop(j)
	same := func(a, b storage.Op) bool {
		return bytes.Equal(a.Key, b.Key) && bytes.Equal(a.Value, b.Value) && a.Ts == b.Ts &&
			a.Complete == b.Complete && a.Delete == b.Delete && a.RolledUp == b.RolledUp
	}
	if j = open(); !slices.EqualFunc(got, ops, same) {
		t.Errorf("%d of %d changes of an incomplete batch were repeated, want all", len(got), len(ops))
	}
	if err := j.write(ops, func([]storage.Op) error { return killed }); !errors.Is(err, killed) {
		t.Fatal(err)
	}
	stop(j)
	damage(t, dir, 8) // changes the boot id, as after a reboot
	if j = open(); len(got) != 0 {
		t.Error("a batch from before a reboot was repeated")
	}
	if err := j.write(ops, func([]storage.Op) error { return killed }); !errors.Is(err, killed) {
		t.Fatal(err)
	}
	stop(j)
	damage(t, dir, journalHeader+20) // an incomplete write
	if j = open(); len(got) != 0 {
		t.Error("an incomplete journal entry was repeated")
	}
	stop(j)
}

// damage changes a byte of every journal file that contains a batch.
func damage(t *testing.T, dir string, at int) {
	t.Helper()
	names, err := filepath.Glob(filepath.Join(dir, "*.journal"))
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range names {
		b, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		if len(b) > at {
			b[at] ^= 0x55
		}
		if err := os.WriteFile(name, b, 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// TestKilled opens a copy of a running engine's files, as after a kill, with a partially stored batch.
func TestKilled(t *testing.T) {
	dir := t.TempDir()
	e := openIn(t, dir, smallConfig())
	if err := e.Write(t.Context(), &storage.Batch{Ops: manyTimestamps(20)}); err != nil {
		t.Fatal(err)
	}
	half := []storage.Op{{Key: []byte("x"), Value: []byte("1"), Ts: 7}, {Key: []byte("y"), Value: []byte("1"), Ts: 8}}
	killed := errors.New("killed")
	err := e.cur.Load().journal.write(half, func(ops []storage.Op) error {
		return errors.Join(e.cur.Load().writeOps(ops[:1]), killed)
	})
	if !errors.Is(err, killed) {
		t.Fatal(err)
	}
	copied := copyTree(t, dir)
	next := openIn(t, copied, smallConfig())
	for _, key := range []string{"x", "y", "k2", "k19"} {
		if !has(t, next, key, 9) {
			t.Errorf("key %s was lost", key)
		}
	}
}

// TestLessMemoryAfterAKill opens the files of a killed process with less memory than it had. The existing memtables are larger
// than the configured size.
func TestLessMemoryAfterAKill(t *testing.T) {
	dir := t.TempDir()
	large, small := Config{MemoryBytes: 1 << 30, ReserveBytes: 1}, smallConfig()
	e := openIn(t, dir, large)
	const keys = 50_000 // about 150 bytes each: more than a small memtable, less than a large one
	for i := 0; i < keys; i += 1000 {
		b := storage.Batch{}
		for k := range 1000 {
			b.Set(fmt.Appendf(nil, "key-%08d", i+k), bytes.Repeat([]byte("v"), 50), 1)
		}
		if err := e.Write(t.Context(), &b); err != nil {
			t.Fatal(err)
		}
	}
	copied := copyTree(t, dir)
	next, err := Open(copied, small)
	if err != nil {
		t.Fatal(err)
	}
	if last := fmt.Sprintf("key-%08d", keys-1); !has(t, next, last, 9) {
		t.Errorf("key %s was lost", last)
	}
	if err := next.Close(); err != nil {
		t.Fatal(err)
	}
	if size, err := memtableBytes(copied, small.memtable()); err != nil || size != small.memtable() {
		t.Errorf("memtables have %d bytes after a clean stop, want the configured %d; error %v", size, small.memtable(), err)
	}
}

// TestSyncWhileRotating calls Sync while memtables rotate, are flushed and deleted.
func TestSyncWhileRotating(t *testing.T) {
	e := openIn(t, t.TempDir(), smallConfig())
	value := bytes.Repeat([]byte("v"), 32<<10)
	for i := range 600 {
		b := storage.Batch{}
		b.Set(fmt.Appendf(nil, "k%d", i), value, graph.Timestamp(i+1))
		if err := e.Write(t.Context(), &b); err != nil {
			t.Fatal(err)
		}
		if i%30 == 0 {
			if err := e.Sync(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
	}
}

// TestFullDisk fills a small file system. Writes fail before it is full, reads continue, and writes succeed again after space
// was freed.
func TestFullDisk(t *testing.T) {
	dir := t.TempDir()
	if err := unix.Mount("tmpfs", dir, "tmpfs", 0, "size=256m"); err != nil {
		t.Skipf("cannot mount a file system: %v", err)
	}
	defer func() {
		if err := unix.Unmount(dir, unix.MNT_DETACH); err != nil {
			t.Error(err)
		}
	}()
	e, err := Open(filepath.Join(dir, "store"), Config{MemoryBytes: 64 << 20, ReserveBytes: 32 << 20})
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := e.Close(); err != nil {
			t.Error(err)
		}
	}()
	filler := filepath.Join(dir, "filler")
	// The file is larger than the space that compactions may need for the memtables that exist when the write fails.
	if err := os.WriteFile(filler, make([]byte, 128<<20), 0o644); err != nil {
		t.Fatal(err)
	}
	value := make([]byte, 64<<10)
	rng := seed.Rand(t)
	stored := 0
	for ; stored < 4000; stored++ {
		b := storage.Batch{}
		for i := 0; i < len(value); i += 8 { // incompressible data
			binary.LittleEndian.PutUint64(value[i:], rng.Uint64())
		}
		b.Set(fmt.Appendf(nil, "k%d", stored), bytes.Clone(value), graph.Timestamp(stored+1))
		if err = e.Write(t.Context(), &b); err != nil {
			break
		}
	}
	if !errors.Is(err, storage.ErrFull) || stored == 0 {
		t.Fatalf("after %d writes: error %v, want ErrFull", stored, err)
	}
	last := fmt.Sprintf("k%d", stored-1)
	if !has(t, e, last, graph.MaxTimestamp) || has(t, e, fmt.Sprintf("k%d", stored), graph.MaxTimestamp) {
		t.Error("the rejected write is present, or the last accepted one is missing")
	}
	if err := os.Remove(filler); err != nil {
		t.Fatal(err)
	}
	b := storage.Batch{}
	b.Set([]byte("again"), value, graph.Timestamp(stored+2))
	if err := e.Write(t.Context(), &b); err != nil {
		t.Errorf("write after space was freed: %v", err)
	}
}

// OpenBytes returns zero for a new store, and at least the size of the remaining memtables after a kill.
func TestOpenBytes(t *testing.T) {
	dir := t.TempDir()
	if n, err := OpenBytes(dir); n != 0 || err != nil {
		t.Errorf("OpenBytes of an empty directory: %d, error %v", n, err)
	}
	e, err := Open(dir, smallConfig())
	if err != nil {
		t.Fatal(err)
	}
	for i := range 20 {
		b := storage.Batch{}
		b.Set(fmt.Appendf(nil, "k%d", i), bytes.Repeat([]byte("v"), 100<<10), graph.Timestamp(i+1))
		if err := e.Write(t.Context(), &b); err != nil {
			t.Fatal(err)
		}
	}
	copied := copyTree(t, dir)
	if n, err := OpenBytes(copied); n < 2_000_000 || n > 8<<20 || err != nil {
		t.Errorf("OpenBytes after a kill: %d, error %v", n, err)
	}
	if err := e.Close(); err != nil {
		t.Fatal(err)
	}
	if n, err := OpenBytes(dir); n == 0 || n > 1<<20 || err != nil {
		t.Errorf("OpenBytes after a clean stop, with one compressed table: %d, error %v", n, err)
	}
}
