package badgerkv

import (
	"bytes"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"dragg/graph"
	"dragg/storage"
	"dragg/storage/keyring"
	"dragg/storage/memkv"
)

// sortedLists returns the versions of random keys in the order of Append. They fill several tables, and some have large values.
func sortedLists(rng *rand.Rand) (lists [][]storage.Op) {
	for i := range 3000 {
		var list []storage.Op
		for ts := graph.Timestamp(1 + rng.IntN(4)); ts > 0; ts-- {
			op := storage.Op{Key: fmt.Appendf(nil, "k%05d", i), Ts: ts, Complete: rng.IntN(3) == 0}
			op.RolledUp, op.Delete = op.Complete && rng.IntN(2) == 0, op.Complete && rng.IntN(3) == 0
			size := rng.IntN(1500)
			if rng.IntN(1000) == 0 {
				size += valueThreshold
			}
			for !op.Delete && len(op.Value) < size {
				op.Value = fmt.Appendf(op.Value, "%x", rng.Uint64())
			}
			list = append(list, op)
		}
		lists = append(lists, list)
	}
	return lists
}

// history describes all versions of all keys.
func history(t *testing.T, e storage.Engine) (lines []string) {
	t.Helper()
	r := e.ReaderAt(graph.MaxTimestamp)
	defer r.Close()
	it := r.History(nil, nil, 0)
	var err error
	for err == nil && it.Next() {
		err = it.Versions(func(ts graph.Timestamp, v storage.Version) bool {
			lines = append(lines, fmt.Sprint(string(it.Key()), ts, v.Complete, v.Deleted, v.RolledUp, crc32.ChecksumIEEE(v.Value)))
			return true
		})
	}
	if err := errors.Join(err, it.Close()); err != nil {
		t.Fatal(err)
	}
	return lines
}

// Appended changes give the same store as written ones, although the process is killed twice, and other keys are written between them.
func TestAppendAgreesWithWrite(t *testing.T) {
	for name, keys := range map[string]*keyring.Keyring{"plain": nil, "encrypted": newKeys(t)} {
		t.Run(name, func(t *testing.T) {
			lists, twin := sortedLists(rand.New(rand.NewPCG(1, 2))), memkv.New(memkv.Config{})
			dir, cfg := t.TempDir(), smallConfig()
			cfg.Keys = keys
			for i, list := range lists {
				if i%10 == 0 {
					set(t, twin, string(list[0].Key)+"-written", 1)
				}
				if err := twin.Write(t.Context(), &storage.Batch{Ops: list}); err != nil {
					t.Fatal(err)
				}
			}
			var e *Engine
			for _, step := range []struct{ from, persist, kill int }{{0, 500, 1700}, {500, 600, 610}, {600, 2900, -1}} {
				e = openIn(t, dir, cfg)
				err := e.Replace(t.Context(), e.StagedNote(), func(next storage.Staging) (err error) {
					for i := step.from; i < len(lists) && err == nil; i++ {
						switch i {
						case step.persist:
							err = next.Persist(t.Context(), fmt.Append(nil, i))
						case step.kill:
							dir = copyTree(t, dir)
							return io.EOF
						}
						if i%10 == 0 {
							set(t, next, string(lists[i][0].Key)+"-written", 1)
						}
						for _, op := range lists[i] {
							err = errors.Join(err, next.(storage.Appender).Append(t.Context(), op))
						}
					}
					return err
				})
				if err != nil && !errors.Is(err, io.EOF) {
					t.Fatal(err)
				}
			}
			e.work.Wait()
			if last := e.cur.Load().db.Levels()[levels-1]; last.NumTables < 4 {
				t.Errorf("the last level has %d tables, want the sorted ones", last.NumTables)
			}
			want := history(t, twin)
			for _, e := range []*Engine{e, openIn(t, copyTree(t, dir), cfg)} {
				if got := history(t, e); !slices.Equal(got, want) {
					t.Errorf("the store has %d versions, which differ from the %d written ones", len(got), len(want))
				}
			}
		})
	}
}

func TestAppendRefusesDisorder(t *testing.T) {
	first := storage.Op{Key: []byte("b"), Ts: 5}
	for _, e := range []storage.Engine{openIn(t, t.TempDir(), smallConfig()), memkv.New(memkv.Config{})} {
		for _, second := range []storage.Op{
			first, {Key: []byte("a"), Ts: 1}, {Key: first.Key, Ts: 6}, {Key: first.Key, Ts: 5, Complete: true, RolledUp: true},
		} {
			err := e.Replace(t.Context(), nil, func(next storage.Staging) error {
				return errors.Join(next.(storage.Appender).Append(t.Context(), first), next.(storage.Appender).Append(t.Context(), second))
			})
			if !errors.Is(err, storage.ErrNotSorted) {
				t.Errorf("%T: %+v after %+v: error %v, want ErrNotSorted", e, second, first, err)
			}
		}
	}
}

// A Replace does not continue with a sorted table that is damaged or missing.
func TestDamagedSortedTable(t *testing.T) {
	for name, damage := range map[string]func(string) error{
		"missing": os.Remove,
		"changed": func(name string) error {
			b, err := os.ReadFile(name)
			return errors.Join(err, os.WriteFile(name, bytes.Replace(b, []byte("value"), []byte("other"), 1), 0o600))
		},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			e := openIn(t, dir, smallConfig())
			err := e.Replace(t.Context(), nil, func(next storage.Staging) error {
				err := next.(storage.Appender).Append(t.Context(), storage.Op{Key: []byte("k"), Value: []byte("value"), Ts: 1})
				return errors.Join(err, next.Persist(t.Context(), []byte("note")), io.EOF)
			})
			if err := errors.Join(err, damage(filepath.Join(generationDir(dir, 1), sortedDir, "000001.sst"))); err.Error() != io.EOF.Error() {
				t.Fatal(err)
			}
			if err := e.Replace(t.Context(), []byte("note"), nil); !errors.Is(err, storage.ErrNotStaged) || len(folders(t, dir)) > 0 {
				t.Errorf("error %v, want ErrNotStaged; directories %v", err, folders(t, dir))
			}
		})
	}
}

// If the disk becomes full while a table is written, the engine keeps its content, records no progress, and can be replaced later.
func TestFullDiskDuringSortedTable(t *testing.T) {
	if _, err := os.Stat("/dev/full"); err != nil {
		t.Skip("this system has no device that is always full")
	}
	for _, persists := range []bool{false, true} {
		dir := t.TempDir()
		e := openIn(t, dir, smallConfig())
		set(t, e, "old", 1)
		old := history(t, e)
		fill := func(next storage.Staging) error {
			err := next.(storage.Appender).Append(t.Context(), storage.Op{Key: []byte("new"), Value: []byte("value"), Ts: 1})
			if err != nil || !persists {
				return err
			}
			return next.Persist(t.Context(), []byte("note"))
		}
		err := e.Replace(t.Context(), nil, func(next storage.Staging) error {
			return errors.Join(os.Symlink("/dev/full", next.(*staging).tables.name(1)), fill(next))
		})
		if !errors.Is(err, storage.ErrFull) || !slices.Equal(history(t, e), old) || e.StagedNote() != nil || len(folders(t, dir)) > 0 {
			t.Errorf("error %v, want ErrFull; content %v, note %q, directories %v", err, history(t, e), e.StagedNote(), folders(t, dir))
		}
		if err := e.Replace(t.Context(), nil, fill); err != nil || slices.Equal(history(t, e), old) {
			t.Errorf("the second attempt: content %v, error %v", history(t, e), err)
		}
	}
}
