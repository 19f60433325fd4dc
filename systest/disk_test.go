//go:build systest

package systest

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"golang.org/x/sys/unix"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"dragg/internal/await"
	"dragg/internal/seed"
)

// smallDisk mounts a file system of the given size.
func smallDisk(t *testing.T, bytes int64) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "disk")
	if err := os.Mkdir(dir, 0o755); err != nil {
		t.Fatal(err)
	}
	err := unix.Mount("tmpfs", dir, "tmpfs", 0, fmt.Sprintf("size=%d", bytes))
	if errors.Is(err, unix.EPERM) || errors.Is(err, unix.EACCES) {
		t.Skipf("mount needs root: %v", err)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := unix.Unmount(dir, unix.MNT_DETACH); err != nil {
			t.Error(err)
		}
	})
	return dir
}

func freeBytes(t testing.TB, dir string) int64 {
	t.Helper()
	var st unix.Statfs_t
	if err := unix.Statfs(dir, &st); err != nil {
		t.Fatal(err)
	}
	return int64(st.Bavail) * st.Bsize
}

// filler creates a file that leaves only the given number of bytes free. remove deletes it.
func filler(t testing.TB, dir, name string, remaining int64) (remove func()) {
	t.Helper()
	path := filepath.Join(dir, name)
	f, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	if n := freeBytes(t, dir) - remaining; n > 0 {
		if err := unix.Fallocate(int(f.Fd()), 0, 0, n); err != nil {
			t.Fatal(err)
		}
	}
	if err := f.Close(); err != nil {
		t.Fatal(err)
	}
	return func() {
		t.Helper()
		if err := os.Remove(path); err != nil {
			t.Fatal(err)
		}
	}
}

// blobs contains the checksums of acknowledged large values, which fill a disk.
type blobs struct{ sums map[string][32]byte } // checksums by uid

// blobBytes is the size of a value.
const blobBytes = 256 << 10

func (b *blobs) write(ctx context.Context, c *Client, rng *rand.Rand) error {
	raw := make([]byte, blobBytes*3/4)
	for i := range raw {
		raw[i] = byte(rng.Uint32())
	}
	text := base64.StdEncoding.EncodeToString(raw)
	resp, err := c.NewTxn().Mutate(ctx, &api.Mutation{SetNquads: []byte(`_:b <blob> "` + text + `" .`), CommitNow: true})
	if err == nil {
		b.sums[resp.Uids["b"]] = sha256.Sum256([]byte(text))
	}
	return err
}

// verify checks that every value can be read unchanged.
func (b *blobs) verify(ctx context.Context, c *Client) error {
	for uid, sum := range b.sums {
		resp, err := c.NewReadOnlyTxn().Query(ctx, `{ q(func: uid(`+uid+`)) { blob } }`)
		if err != nil {
			return err
		}
		var out struct{ Q []struct{ Blob string } }
		if err := json.Unmarshal(resp.Json, &out); err != nil {
			return err
		}
		if len(out.Q) != 1 || sha256.Sum256([]byte(out.Q[0].Blob)) != sum {
			return fmt.Errorf("acknowledged blob %s is lost or changed", uid)
		}
	}
	return nil
}

// isFull reports whether the server rejected a write with an error that names the full disk.
func isFull(err error) bool {
	return status.Code(err) == codes.ResourceExhausted && strings.Contains(err.Error(), "disk") && strings.Contains(err.Error(), "full")
}

// fullDisk is the state of TestFullDisk.
type fullDisk struct {
	t       *testing.T
	dir     string
	d       *Dragg
	batches *batches
	blobs   *blobs
	rng     *rand.Rand
}

// fill writes until the disk is full and 20 writes were rejected for this reason. No other error may occur.
func (f *fullDisk) fill(c *Client) {
	f.t.Helper()
	var seen failures
	stop, err := f.batches.run(f.d, 2, seen.add)
	if err != nil {
		f.t.Fatal(err)
	}
	refused := 0
	for deadline := time.Now().Add(await.Limit); refused < 20; {
		err := f.blobs.write(context.Background(), c, f.rng)
		switch {
		case isFull(err):
			refused++
			time.Sleep(20 * time.Millisecond)
		case err != nil:
			f.t.Fatalf("after %d blobs: %v", len(f.blobs.sums), err)
		case time.Now().After(deadline):
			f.t.Fatalf("the disk is not full after %d blobs: %d MiB free", len(f.blobs.sums), freeBytes(f.t, f.dir)>>20)
		}
	}
	stop()
	for text := range seen.take() {
		if !strings.Contains(text, "disk") || !strings.Contains(text, "full") {
			f.t.Errorf("unexpected error of a writer: %s", text)
		}
	}
}

// check verifies all data. If hasSpace is false, it also verifies that the server rejects writes because the disk is full.
func (f *fullDisk) check(c *Client, hasSpace bool) {
	f.t.Helper()
	ctx := context.Background()
	if err := errors.Join(f.batches.verify(ctx, c), f.blobs.verify(ctx, c)); err != nil {
		f.t.Fatal(err)
	}
	if hasSpace {
		return
	}
	for what, err := range map[string]error{
		"a mutation":      f.batches.write(ctx, c, f.rng),
		"a schema change": c.Alter(ctx, &api.Operation{Schema: "other: string @index(exact) ."}),
	} {
		if !isFull(err) {
			f.t.Errorf("%s on a full disk: %v", what, err)
		}
	}
	// Operations that only delete data are allowed.
	if err := c.Alter(ctx, &api.Operation{DropAttr: "nothing.of.this.name"}); err != nil {
		f.t.Errorf("drop on a full disk: %v", err)
	}
}

// fillDisk creates a file that leaves only the given number of bytes free. It first waits until compactions and log segments of
// the server no longer change the free space.
func (f *fullDisk) fillDisk(name string, bytes int64) (remove func()) {
	f.t.Helper()
	for last, calm := int64(0), 0; calm < 15; time.Sleep(100 * time.Millisecond) {
		free := freeBytes(f.t, f.dir)
		if calm++; free != last {
			last, calm = free, 0
		}
	}
	return filler(f.t, f.dir, name, bytes)
}

func (f *fullDisk) kill() {
	f.t.Helper()
	if err := f.d.Kill(); err != nil {
		f.t.Fatal(err)
	}
}

// startOn starts a server with its data on the given disk.
func startOn(t *testing.T, disk string) *Dragg {
	t.Helper()
	bin, err := Binary(1)
	if err != nil {
		t.Fatal(err)
	}
	d := &Dragg{Bin: bin, Data: filepath.Join(disk, "data"), Args: []string{"--disk-reserve", "128MiB", "--memory-limit", "768MiB"}}
	startConfigured(t, d)
	logOnFailure(t, d)
	return d
}

// A full disk only makes writes fail, with a clear error. Reads continue, no acknowledged data is lost, and the server uses free
// space again without a restart. The server can also restart on a full disk. The disk is filled first by the server itself, then by
// another file.
func TestFullDisk(t *testing.T) {
	t.Parallel()
	dir := smallDisk(t, 640<<20)
	d := startOn(t, dir)
	ctx := context.Background()
	c := connect(t, d)
	f := &fullDisk{t: t, dir: dir, d: d, blobs: &blobs{sums: map[string][32]byte{}}, rng: seed.Rand(t)}
	var err error
	if f.batches, err = newBatches(ctx, c); err != nil {
		t.Fatal(err)
	}
	giveBack := filler(t, dir, "somebody.else", 300<<20)
	f.fill(c)
	t.Logf("writes are rejected with %d MiB free, after %d blobs", freeBytes(t, dir)>>20, len(f.blobs.sums))
	f.check(c, true)

	f.kill()
	elapsed := restart(t, d)
	t.Logf("restarted on the full disk in %v", elapsed.Round(time.Millisecond))
	c = connect(t, d)
	f.fillDisk("within.the.reserve", 120<<20)
	f.check(c, false)

	// Another file uses the space that the server had reserved.
	more := f.fillDisk("all.but.a.little", 4<<20)
	f.check(c, false)
	loading := startLive(t, d, "--files", smallLoad(t))
	await.Until(t, "the loader to report the full disk", func() bool { return strings.Contains(loading.output(), "full") })
	f.kill()
	started := make(chan error, 1)
	go func() { started <- d.Start(guarded(t)) }()
	await.Until(t, "the server to log that it waits for free space", func() bool { return strings.Contains(d.Log(), "waiting for free space") })
	more()
	giveBack() // temporarily, because the start may need more space than before
	if err := <-started; err != nil {
		t.Fatal(err)
	}
	giveBack = f.fillDisk("somebody.else", 100<<20)
	c = connect(t, d)
	f.check(c, false)

	pid := d.PID()
	giveBack()
	await.Until(t, "writes to succeed again", func() bool { return f.batches.write(ctx, c, f.rng) == nil })
	loading.wait(t)
	f.check(c, true)
	if d.PID() != pid {
		t.Error("the server was restarted")
	}
	if _, err := d.Stop(); err != nil {
		t.Fatal(err)
	}
	if err := fsckData(d); err != nil {
		t.Fatal(err)
	}
}

// A server can be stopped while its disk is full, and restarted when there is free space.
func TestStopOnFullDisk(t *testing.T) {
	t.Parallel()
	dir := smallDisk(t, 512<<20)
	d := startOn(t, dir)
	ctx := context.Background()
	b, err := newBatches(ctx, connect(t, d))
	if err != nil {
		t.Fatal(err)
	}
	stop, err := b.run(d, 4, nil)
	if err != nil {
		t.Fatal(err)
	}
	b.awaitMore(t, 30)
	giveBack := filler(t, dir, "somebody.else", 30<<20) // interrupts commits, so accepted writes are only in the log
	time.Sleep(300 * time.Millisecond)
	_, err = d.Stop()
	stop()
	if err != nil {
		t.Errorf("stop: %v", err)
	}
	giveBack()
	restart(t, d)
	if err := b.verify(ctx, connect(t, d)); err != nil {
		t.Fatal(err)
	}
}

// startConfigured starts a server that the caller has configured.
func startConfigured(t testing.TB, d *Dragg) {
	t.Helper()
	ctx := guarded(t)
	if err := d.Start(ctx); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = d.Kill() // the test may have stopped it already
		if strings.Contains(d.Log(), "panic") || strings.Contains(d.Log(), "SIGBUS") {
			t.Errorf("the server panicked:\n%s", d.Log())
		}
	})
}

// smallLoad creates a small file for the loader.
func smallLoad(t testing.TB) string {
	t.Helper()
	var lines []string
	for i := range 3000 {
		lines = append(lines, fmt.Sprintf("_:n%d <small> \"%d\" .", i, i))
	}
	path := filepath.Join(t.TempDir(), "small.rdf")
	if err := os.WriteFile(path, []byte(strings.Join(slices.Concat(lines, []string{""}), "\n")), 0o644); err != nil {
		t.Fatal(err)
	}
	return path
}
