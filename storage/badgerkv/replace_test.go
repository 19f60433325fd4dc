package badgerkv

// Tests of interrupted calls of Replace, and of readers that are open during a Replace.

import (
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"golang.org/x/sys/unix"

	"dragg/graph"
	"dragg/storage"
)

func set(t *testing.T, e storage.Engine, key string, ts graph.Timestamp) {
	t.Helper()
	if err := e.Write(t.Context(), &storage.Batch{Ops: []storage.Op{{Key: []byte(key), Value: []byte("v"), Ts: ts}}}); err != nil {
		t.Fatal(err)
	}
}

// copyTree copies a directory with its subdirectories and preserves holes. The copy is in the state that a kill would leave.
func copyTree(t *testing.T, from string) string {
	t.Helper()
	to := t.TempDir()
	err := filepath.WalkDir(from, func(name string, d fs.DirEntry, err error) error {
		target := filepath.Join(to, name[len(from):])
		if err != nil || d.IsDir() {
			return errors.Join(err, os.MkdirAll(target, 0o755))
		}
		return copySparse(name, target)
	})
	if err != nil {
		t.Fatal(err)
	}
	return to
}

func copySparse(from, to string) error {
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	out, err := os.Create(to)
	if err != nil {
		return errors.Join(err, in.Close())
	}
	size, err := in.Seek(0, io.SeekEnd)
	if err == nil {
		err = out.Truncate(size)
	}
	if err == nil {
		err = eachExtent(in, func(at int64, data io.Reader) error {
			_, err := io.Copy(io.NewOffsetWriter(out, at), data)
			return err
		})
	}
	return errors.Join(err, in.Close(), out.Close())
}

// eachExtent calls visit for the parts of a file that are not holes. Badger's files are mostly holes, of hundreds of megabytes.
func eachExtent(f *os.File, visit func(at int64, data io.Reader) error) error {
	for end := int64(0); ; {
		at, err := unix.Seek(int(f.Fd()), end, unix.SEEK_DATA)
		if errors.Is(err, unix.ENXIO) {
			return nil // no more data
		}
		if err == nil {
			end, err = unix.Seek(int(f.Fd()), at, unix.SEEK_HOLE)
		}
		if err == nil {
			err = visit(at, io.NewSectionReader(f, at, end-at))
		}
		if err != nil {
			return err
		}
	}
}

func folders(t *testing.T, dir string) []string {
	t.Helper()
	names, err := filepath.Glob(filepath.Join(dir, contentPrefix+"*"))
	if err != nil {
		t.Fatal(err)
	}
	return names
}

func TestKilledDuringReplace(t *testing.T) {
	dir := t.TempDir()
	e := openIn(t, dir, smallConfig())
	set(t, e, "old", 1)
	var amid, before string
	r := e.ReaderAt(9) // keeps the old generation open
	for range 2 {
		err := e.Replace(t.Context(), nil, func(next storage.Staging) error {
			set(t, next, "new", 1)
			if amid == "" {
				amid = copyTree(t, dir)
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
		if before == "" {
			before = copyTree(t, dir) // the old generation still exists
		}
	}
	for what, c := range map[string]struct {
		dir     string
		old     bool
		folders int
	}{"amid the filling": {amid, true, 0}, "before the old content was removed": {before, false, 1}} {
		t.Run(what, func(t *testing.T) {
			next := openIn(t, c.dir, smallConfig())
			if has(t, next, "old", 9) != c.old || has(t, next, "new", 9) == c.old || len(folders(t, c.dir)) != c.folders {
				t.Errorf("killed %s: old %v, new %v, folders %v", what, has(t, next, "old", 9), has(t, next, "new", 9), folders(t, c.dir))
			}
		})
	}
	if err := r.Versions([]byte("old"), func(graph.Timestamp, storage.Version) bool { return true }); err != nil {
		t.Errorf("read of the old content: %v", err)
	}
	r.Close()
	e.work.Wait()
	if left := folders(t, dir); len(left) != 1 {
		t.Errorf("directories %v remain, want one", left)
	}
	if mem, err := filepath.Glob(filepath.Join(dir, "*.mem")); err != nil || len(mem) > 0 {
		t.Errorf("memtables %v of the first content remain, error %v", mem, err)
	}
	if n, err := OpenBytes(dir); err != nil || n == 0 {
		t.Errorf("OpenBytes returned %d, error %v", n, err)
	}
}

// After a kill at any moment, the store has the old content, and the staged data matches its note. The test copies the
// directory at each step of a Replace that persists data, fails and continues.
func TestKilledWhileStaging(t *testing.T) {
	dir := t.TempDir()
	e := openIn(t, dir, smallConfig())
	set(t, e, "old", 1)
	type moment struct{ dir, kept, has, old string }
	var moments []moment
	note := func(next storage.Staging, text string) {
		t.Helper()
		if err := next.Persist(t.Context(), []byte(text)); err != nil {
			t.Fatal(err)
		}
	}
	at := func(keepStaged, has, old string) {
		moments = append(moments, moment{copyTree(t, dir), keepStaged, has, old})
	}
	err := e.Replace(t.Context(), nil, func(next storage.Staging) error {
		set(t, next, "a", 1)
		at("", "", "old")
		note(next, "1")
		at("1", "a", "old")
		set(t, next, "b", 1)
		note(next, "2")
		at("2", "b", "old")
		return io.ErrUnexpectedEOF
	})
	if !errors.Is(err, io.ErrUnexpectedEOF) {
		t.Fatal(err)
	}
	at("2", "b", "old")
	r := e.ReaderAt(9) // keeps the old generation open, so that the directory does not change
	defer r.Close()
	err = e.Replace(t.Context(), []byte("2"), func(next storage.Staging) error {
		at("2", "b", "old")
		set(t, next, "c", 1)
		note(next, "3")
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	at("", "", "c")
	for i, m := range moments {
		next := openIn(t, m.dir, smallConfig())
		if got := string(next.StagedNote()); got != m.kept || !has(t, next, m.old, 9) {
			t.Errorf("state %d: staged note %q, want %q", i, got, m.kept)
		}
		if m.kept == "" {
			continue
		}
		if err := next.Replace(t.Context(), next.StagedNote(), func(next storage.Staging) error {
			if !has(t, next, m.has, 9) {
				t.Errorf("state %d: key %q is missing", i, m.has)
			}
			return nil
		}); err != nil {
			t.Errorf("state %d: Replace: %v", i, err)
		}
	}
}

// Staged data is deleted if its note is damaged or belongs to another generation.
func TestDamagedStagedData(t *testing.T) {
	golden := "44524147474b" + "0002" + "f37a167b" + "0000000000000001" + "00000002" + "616263"
	if got := hex.EncodeToString(encodeStaged(stagedData{1, 2, []byte("abc")})); got != golden {
		t.Errorf("encoded file is %s, want %s", got, golden)
	}
	good := encodeStaged(stagedData{1, 2, []byte("abc")})
	bad := map[string][]byte{"empty": {}, "cut off": good[:len(good)-1], "head": good[:8]}
	bad["of another content"] = encodeStaged(stagedData{7, 2, []byte("abc")})
	bad["of version 1"], _ = hex.DecodeString("44524147474b" + "0001" + "21bb808d" + "0000000000000001" + "616263")
	for i := range good {
		b := slices.Clone(good)
		b[i] ^= 1
		bad[fmt.Sprint("byte ", i)] = b
	}
	for what, b := range bad {
		t.Run(what, func(t *testing.T) {
			dir := t.TempDir()
			if err := errors.Join(os.Mkdir(generationDir(dir, 1), 0o700), os.WriteFile(filepath.Join(dir, stagedName), b, 0o600)); err != nil {
				t.Fatal(err)
			}
			e := openIn(t, dir, smallConfig())
			if _, err := os.Stat(filepath.Join(dir, stagedName)); e.StagedNote() != nil || len(folders(t, dir)) > 0 || !errors.Is(err, os.ErrNotExist) {
				t.Errorf("%s: kept %q, folders %v", what, e.StagedNote(), folders(t, dir))
			}
		})
	}
	// Staged data that cannot be opened is deleted by the next Replace.
	dir := t.TempDir()
	folder := generationDir(dir, 1)
	if err := errors.Join(os.Mkdir(folder, 0o700), os.WriteFile(filepath.Join(dir, stagedName), good, 0o600),
		os.WriteFile(filepath.Join(folder, "MANIFEST"), []byte("garbage"), 0o600)); err != nil {
		t.Fatal(err)
	}
	e := openIn(t, dir, smallConfig())
	if err := e.Replace(t.Context(), []byte("abc"), nil); !errors.Is(err, storage.ErrNotStaged) || e.StagedNote() != nil || len(folders(t, dir)) > 0 {
		t.Errorf("Replace of missing data: error %v, want ErrNotStaged; staged note %q, directories %v", err, e.StagedNote(), folders(t, dir))
	}
}

func TestDamagedCurrent(t *testing.T) {
	for _, text := range []string{"", "x", "0", "-1", "7\n"} {
		t.Run(fmt.Sprintf("%q", text), func(t *testing.T) {
			dir := t.TempDir()
			if err := os.WriteFile(filepath.Join(dir, currentName), []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
			if _, err := Open(dir, smallConfig()); err == nil {
				t.Errorf("a store whose current content is %q was opened", text)
			}
		})
	}
}
