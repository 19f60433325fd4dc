package shard

// Tests of interrupted and resumed transfers.

import (
	"bytes"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"dragg/graph"
	"dragg/internal/seed"
	"dragg/posting/keys"
	"dragg/storage"
	"dragg/storage/badgerkv"
	"dragg/storage/memkv"
)

// rest returns the stream for a receiver with the given resume point.
func rest(t testing.TB, source *Shard, desc, point []byte) []byte {
	t.Helper()
	var out bytes.Buffer
	if err := source.WriteSnapshot(t.Context(), desc, point, &out); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

// broken returns a stream that fails after b.
func broken(b []byte) io.Reader {
	return io.MultiReader(bytes.NewReader(b), readerFunc(func([]byte) (int, error) { return 0, errors.New("connection lost") }))
}

type readerFunc func([]byte) (int, error)

func (f readerFunc) Read(p []byte) (int, error) { return f(p) }

// framePosition is a frame and its end in the stream.
type framePosition struct {
	frame
	end int
}

// decodeFrames decodes the frames of a stream.
func decodeFrames(t testing.TB, stream []byte) (out []framePosition) {
	t.Helper()
	f := &frameReader{r: bytes.NewReader(stream)}
	for int(f.offset) < len(stream) {
		got, err := f.next()
		if err != nil {
			t.Fatal(err)
		}
		out = append(out, framePosition{got, int(f.offset)})
	}
	return out
}

// data returns the payloads of the frames with changes.
func data(all []framePosition) (out [][]byte) {
	for _, f := range all {
		if f.kind == frameData {
			out = append(out, f.payload)
		}
	}
	return out
}

// everything returns every version of every key in an engine.
func everything(t testing.TB, e storage.Engine) string {
	t.Helper()
	r := e.ReaderAt(graph.MaxTimestamp)
	defer r.Close()
	var out strings.Builder
	it := r.History(nil, nil, 0)
	for it.Next() {
		fmt.Fprintf(&out, "%x", it.Key())
		if err := it.Versions(func(ts graph.Timestamp, v storage.Version) bool {
			fmt.Fprintf(&out, " %d %x %v %v %v", ts, v.Value, v.Complete, v.Deleted, v.RolledUp)
			return true
		}); err != nil {
			t.Fatal(err)
		}
		out.WriteByte('\n')
	}
	if err := it.Close(); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

// TestResumeAtEveryFrame interrupts a transfer at and within each frame, while the source commits, rolls up and discards versions.
// The resumed stream must contain exactly the missing frames, and the result must equal that of an uninterrupted transfer. Before
// the transfer is complete, the old state must not change.
func TestResumeAtEveryFrame(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	for _, seed := range seed.Series(t, seed.Rounds(1, 10)) {
		r := newRig(t, memkv.New(memkv.Config{}), fullSchema)
		r.splitSmallLists()
		rng, now := rand.New(rand.NewPCG(seed, 9)), time.Unix(0, 0)
		busy := func(n int) {
			for range n {
				text := randomEdge(rng)
				for i := rng.IntN(30); i > 0; i-- {
					text += []string{"; ", "; del "}[rng.IntN(2)] + fmt.Sprintf("%d knows %d", 1+rng.IntN(2), 10+rng.IntN(60))
				}
				r.do(text)
				switch rng.IntN(3) {
				case 0:
					r.age(&now)
				case 1:
					r.rollup()
				}
			}
		}
		busy(40)
		desc, stream := r.snapshot(nil)
		whole := decodeFrames(t, stream)
		if n := len(data(whole)); n < 5 {
			t.Fatalf("test too weak: the snapshot has only %d frames of changes", n)
		}
		other := replica(t, memkv.New(memkv.Config{}))
		other.restore(desc, stream)
		want := everything(t, other.engine)
		source := randomLog(t, seed+40, 30)
		for i, at := range whole[:len(whole)-1] {
			for _, cut := range []int{at.end, at.end + 1, (at.end + whole[i+1].end) / 2, whole[i+1].end - 1} {
				next := replica(t, memkv.New(memkv.Config{}))
				next.follow(source.log)
				before := everything(t, next.engine)
				if err := next.s.Restore(t.Context(), desc, broken(stream[:cut])); !errors.Is(err, errStreamBroken) {
					t.Fatalf("cut after %d bytes: error %v, want errStreamBroken", cut, err)
				}
				if everything(t, next.engine) != before {
					t.Fatal("an interrupted Restore changed the old state")
				}
				arrived := 0 // number of frames with changes that have arrived
				var last []byte
				for n, f := range whole[:i+1] {
					if f.kind == frameResumePoint {
						arrived, last = len(data(whole[:n])), f.payload
					}
				}
				after := next.s.ResumePoint(desc)
				if !bytes.Equal(after, last) {
					t.Fatalf("cut after %d bytes: resume point %x, want %x", cut, after, last)
				}
				if i%7 == 0 {
					busy(1)
				}
				stream := rest(t, r.s, desc, after)
				if got, want := data(decodeFrames(t, stream)), data(whole)[arrived:]; !slices.EqualFunc(got, want, bytes.Equal) {
					t.Fatalf("cut after %d bytes: %d frames were sent, want the last %d of %d", cut, len(got), len(want), len(data(whole)))
				}
				next.restore(desc, stream)
				if got := everything(t, next.engine); got != want {
					t.Fatalf("cut after %d bytes: restored state\n%s\nwant\n%s", cut, got, want)
				}
				if next.s.ResumePoint(desc) != nil || next.engine.StagedNote() != nil {
					t.Fatal("a partial snapshot remains after a complete Restore")
				}
			}
		}
	}
}

// TestResumeOfAnotherCapture checks that parts of two captures are never combined, even if their descriptors are equal. An index
// build on the source changes the capture but not the descriptor. In this case, the source must send everything. The receiver must
// refuse a forged stream that resumes another capture or at another position.
func TestResumeOfAnotherCapture(t *testing.T) {
	p := newPair(t, "name: string .")
	for i := range 30 {
		p.do(fmt.Sprintf("%d name v%d", i+1, i))
	}
	p.alter("name: string @index(exact) .", "exact")
	p.catchUp()
	desc, stream := p.follower.snapshot(nil)
	if !p.build(t, p.follower) {
		t.Fatal("no index was pending")
	}
	desc2, stream2 := p.follower.snapshot(nil)
	if !bytes.Equal(desc, desc2) || bytes.Equal(stream, stream2) {
		t.Fatalf("test too weak: descriptors %x and %x must be equal, and the streams must differ", desc, desc2)
	}
	whole, whole2 := decodeFrames(t, stream), decodeFrames(t, stream2)
	mark := slices.IndexFunc(whole, func(f framePosition) bool { return f.kind == frameResumePoint })
	cut := func() *testShard {
		t.Helper()
		next := replica(t, memkv.New(memkv.Config{}))
		if err := next.s.Restore(t.Context(), desc, broken(stream[:whole[mark+1].end])); err == nil || next.s.ResumePoint(desc) == nil {
			t.Fatal(err)
		}
		return next
	}
	next := cut()
	if got := rest(t, p.follower.s, desc, next.s.ResumePoint(desc)); !bytes.Equal(got, stream2) {
		t.Errorf("%d bytes were sent to a receiver with a part of another capture, want all %d bytes", len(got), len(stream2))
	}
	next.restore(desc, stream2)
	twin := replica(t, memkv.New(memkv.Config{}))
	twin.restore(desc, stream2)
	if everything(t, next.engine) != everything(t, twin.engine) {
		t.Error("data of the other capture remain")
	}
	other, err := decodeResumePoint(whole[mark].payload)
	if err != nil {
		t.Fatal(err)
	}
	other.changes++
	for what, c := range map[string]struct {
		at     []byte
		record []framePosition
	}{
		"record of another capture": {whole[mark].payload, whole2}, "another resume point": {other.appendBinary(nil), whole}, "malformed resume point": {[]byte("x"), whole},
	} {
		next := cut()
		var forged bytes.Buffer
		f := newFrameWriter(&forged)
		err := errors.Join(f.writeFrame(frameHead, 0, desc), f.writeFrame(frameResumePoint, 0, c.at))
		for _, m := range c.record {
			if m.kind == frameRecord {
				err = errors.Join(err, f.writeFrame(frameRecord, 0, m.payload))
			}
		}
		for _, d := range whole[mark+1:] {
			err = errors.Join(err, f.writeFrame(d.kind, d.count, d.payload))
		}
		if err != nil {
			t.Fatal(err)
		}
		if err := next.s.Restore(t.Context(), desc, &forged); err == nil || errors.Is(err, errStreamBroken) || !strings.Contains(err.Error(), "resume") {
			t.Errorf("%s: %v", what, err)
		}
		if next.engine.StagedNote() != nil {
			t.Errorf("%s: the partial snapshot remains", what)
		}
	}
}

// TestPartialTransferIsDeleted checks when a partial snapshot is deleted: after the replica has applied the same entries from the
// log, when another snapshot arrives, when the disk is full, or when the stream is malformed.
func TestPartialTransferIsDeleted(t *testing.T) {
	source := randomLog(t, 3, 100)
	desc2, stream2 := source.snapshot(nil)
	source.do("1 name later")
	desc, stream := source.snapshot(nil)
	d, err := decodeDescriptor(desc)
	if err != nil {
		t.Fatal(err)
	}
	for what, c := range map[string]struct {
		then  func(r *testShard)
		stays bool
	}{
		"a checkpoint far behind": {func(r *testShard) {
			r.follow(source.log[:d.applied/2])
			if _, err := r.s.Snapshot(); err != nil {
				t.Error(err)
			}
		}, true},
		"the log": {func(r *testShard) {
			r.follow(source.log[:d.applied])
			if _, err := r.s.Snapshot(); err != nil {
				t.Error(err)
			}
		}, false},
		"a broken connection": {func(r *testShard) {
			if err := r.s.Restore(t.Context(), desc, broken(nil)); err == nil {
				t.Error("Restore succeeded with an empty stream")
			}
		}, true},
		"another state": {func(r *testShard) { r.restore(desc2, stream2) }, false},
		"another state that breaks off": {func(r *testShard) {
			if err := r.s.Restore(t.Context(), desc2, broken(stream2[:decodeFrames(t, stream2)[2].end])); err == nil {
				t.Error("Restore succeeded with an incomplete stream")
			}
		}, false},
		"a full disk": {func(r *testShard) {
			r.engine.(*memkv.Engine).SetFull(true)
			if err := r.s.Restore(t.Context(), desc, bytes.NewReader(stream)); !errors.Is(err, storage.ErrFull) {
				t.Error(err)
			}
		}, false},
		"too much": {func(r *testShard) {
			if err := r.s.Restore(t.Context(), desc, bytes.NewReader(append(slices.Clone(stream), 0))); err == nil {
				t.Error("Restore accepted data after the last frame")
			}
		}, false},
	} {
		next := replica(t, memkv.New(memkv.Config{}))
		if err := next.s.Restore(t.Context(), desc, broken(stream[:len(stream)*3/4])); err == nil || next.s.ResumePoint(desc) == nil {
			t.Fatal(err)
		}
		c.then(next)
		if stays := next.engine.StagedNote() != nil; stays != c.stays {
			t.Errorf("%s: partial snapshot kept: %v, want %v", what, stays, c.stays)
		}
	}
}

// TestResumeOnDisk resumes a transfer into an engine on disk, which is closed and opened again after each interruption.
func TestResumeOnDisk(t *testing.T) {
	dir := t.TempDir()
	var engine storage.Engine
	open := func() *testShard {
		t.Helper()
		e, err := badgerkv.Open(dir, badgerkv.Config{MemoryBytes: 64 << 20, ReserveBytes: 1})
		if err != nil {
			t.Fatal(err)
		}
		engine = e
		return replica(t, e)
	}
	source := randomLog(t, 12, 50)
	for i := range 200 {
		source.do(fmt.Sprintf("%d name v%d; %d knows %d", i+1, i, i+1, i+2))
	}
	desc, stream := source.snapshot(nil)
	next := open()
	next.follow(source.log[:50])
	if _, err := next.s.Snapshot(); err != nil {
		t.Fatal(err)
	}
	other := replica(t, memkv.New(memkv.Config{}))
	other.restore(desc, stream)
	was := 1 << 30
	for range 4 {
		part := rest(t, source.s, desc, next.s.ResumePoint(desc))
		if len(part) >= was {
			t.Errorf("%d bytes remain to be sent, want fewer than %d", len(part), was)
		}
		was = len(part)
		if err := next.s.Restore(t.Context(), desc, broken(part[:len(part)/2])); err == nil {
			t.Fatal("Restore succeeded with half of the stream")
		}
		if err := engine.Close(); err != nil {
			t.Fatal(err)
		}
		next = open()
	}
	next.restore(desc, rest(t, source.s, desc, next.s.ResumePoint(desc)))
	for range 2 {
		if got, want := everything(t, next.engine), everything(t, other.engine); got != want {
			t.Fatalf("state on disk\n%s\nwant\n%s", got, want)
		}
		if err := engine.Close(); err != nil {
			t.Fatal(err)
		}
		next = open()
	}
	if err := engine.Close(); err != nil {
		t.Fatal(err)
	}
}

// TestGoldenPosition compares a resume point with docs/format/snapshots.md, and checks that damage is detected.
func TestGoldenPosition(t *testing.T) {
	p := resumePoint{captureID{0xaa, 15: 0xbb}, 2, 300, keys.Prefix(7)}
	b := p.appendBinary([]byte("note"))[4:]
	const want = "aa0000000000000000000000000000bb" + "0000000000000002" + "000000000000012c" + "89293fe4" + "0000000000000007"
	if got := hex.EncodeToString(b); got != want {
		t.Errorf("encoded resume point %s, want %s", got, want)
	}
	p.key = keys.Meta("x")
	b = p.appendBinary(nil)
	if got, err := decodeResumePoint(b); err != nil || !bytes.Equal(got.appendBinary(nil), b) {
		t.Errorf("decoded resume point %v, error %v", got, err)
	}
	for i := range b {
		for _, bad := range [][]byte{b[:i], append(bytes.Clone(b[:i]), append([]byte{b[i] ^ 4}, b[i+1:]...)...)} {
			if _, err := decodeResumePoint(bad); err == nil {
				t.Errorf("damaged resume point %x was accepted", bad)
			}
		}
	}
}
