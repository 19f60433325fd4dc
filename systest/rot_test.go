//go:build systest && linux

package systest

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"dragg/internal/seed"
)

var rotRounds = flag.Int("rot", seed.Rounds(1, 6), "number of bits to flip, one at a time")

// A flipped bit on disk never leads to wrong data or lost transactions. The test flips one bit in a copy of the data of a
// killed server. The server must then refuse to start, or have all data.
func TestBitRot(t *testing.T) {
	t.Parallel()
	t.Run("plain", func(t *testing.T) { testBitRot(t) })
	t.Run("encrypted", func(t *testing.T) { testBitRot(t, "--encryption-key", newKeyFile(t)) })
}

func testBitRot(t *testing.T, args ...string) {
	t.Helper()
	d := start(t, args...)
	ctx := t.Context()
	b, err := newBatches(ctx, connect(t, d))
	if err != nil {
		t.Fatal(err)
	}
	rng := seed.Rand(t)
	large := &blobs{sums: map[string][32]byte{}}
	for part := range 2 { // the first part of the data is in tables of the storage engine, the second in its log
		if part == 1 {
			restart(t, d)
		}
		c := connect(t, d)
		for range 30 {
			if err := errors.Join(b.write(ctx, c, rng), large.write(ctx, c, rng)); err != nil {
				t.Fatal(err)
			}
		}
		if part == 0 {
			_, err = d.Stop()
		} else {
			err = d.Kill()
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	files := filesOf(t, d.Data)
	for range *rotRounds {
		rot(t, d, files[rng.IntN(len(files))], rng, b, large)
	}
}

// filesOf returns the relative paths of all files in a directory that do not consist only of zeros.
func filesOf(t *testing.T, dir string) (files []string) {
	t.Helper()
	err := filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err != nil || !e.Type().IsRegular() || e.Name() == "LOCK" {
			return err
		}
		text, err := os.ReadFile(path)
		if len(bytes.Trim(text, "\x00")) > 0 {
			files = append(files, strings.TrimPrefix(path, dir+"/"))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// flipBit flips a random bit in a nonzero byte of a file and returns its offset. It leaves zero bytes alone, because they may be
// unused. With a probability of 50% the byte is near the end, where the error resembles an interrupted write.
func flipBit(path string, rng *rand.Rand) (offset int, err error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return 0, err
	}
	used := len(bytes.TrimRight(text, "\x00"))
	from := 0
	if rng.IntN(2) == 0 {
		from = max(0, used-100)
	}
	for offset = from; text[offset] == 0 || offset == from; {
		offset = from + rng.IntN(used-from)
	}
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return 0, err
	}
	_, err = f.WriteAt([]byte{text[offset] ^ 1<<rng.IntN(8)}, int64(offset))
	return offset, errors.Join(err, f.Close())
}

// rot starts a server with a copy of the data in which one bit is flipped.
func rot(t *testing.T, d *Dragg, file string, rng *rand.Rand, b *batches, large *blobs) {
	t.Helper()
	dir := t.TempDir()
	if out, err := exec.Command("cp", "-a", "--sparse=always", d.Data, dir).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	data := filepath.Join(dir, filepath.Base(d.Data))
	at, err := flipBit(filepath.Join(data, file), rng)
	if err != nil {
		t.Fatal(err)
	}
	place := fmt.Sprintf("byte %d of %s", at, file)
	ctx := guarded(t)
	other := &Dragg{Bin: d.Bin, Data: data, Args: d.Args}
	err = other.Start(ctx)
	defer func() { _ = other.Kill() }() // the server may have ended
	if err != nil {
		t.Logf("%s: the server refuses to start: %s", place, lastLine(other.Log()))
		if ctx.Err() != nil || strings.Contains(other.Log(), "panic") {
			t.Errorf("%s: %v", place, err)
		}
		return
	}
	c, err := other.Client()
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	if err := b.verify(ctx, c); err != nil {
		t.Errorf("%s: %.300v", place, err)
	} else if err := large.verify(ctx, c); err != nil {
		t.Errorf("%s: %.300v", place, err)
	} else {
		t.Logf("%s: no data lost", place)
	}
}
