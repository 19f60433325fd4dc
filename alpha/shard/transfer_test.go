package shard

import (
	"bytes"
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/seed"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/raftgroup/fsm"
	"dragg/storage"
	"dragg/storage/memkv"
)

// replica opens another replica of the group on an engine, without applying the log.
func replica(t testing.TB, e storage.Engine) *testShard {
	t.Helper()
	s, err := Open(Config{Group: 1, Sizes: smallSizes}, e)
	if err != nil {
		t.Fatal(err)
	}
	return &testShard{t: t, s: s, engine: e}
}

// follow applies the entries of log that the replica has not applied.
func (r *testShard) follow(log [][]byte) {
	r.t.Helper()
	for i := int(r.s.log.applied); i < len(log); i++ {
		if _, err := r.s.Apply([]fsm.Command{{Index: uint64(i + 1), Data: log[i]}}); err != nil {
			r.t.Fatal(err)
		}
	}
}

// snapshot returns a snapshot of the replica. It calls onWrite before each write to the stream.
func (r *testShard) snapshot(onWrite func()) (desc, stream []byte) {
	r.t.Helper()
	desc, err := r.s.Snapshot()
	if err != nil {
		r.t.Fatal(err)
	}
	return desc, r.stream(desc, onWrite)
}

func (r *testShard) stream(desc []byte, onWrite func()) []byte {
	r.t.Helper()
	w := &hookedWriter{before: onWrite}
	if err := r.s.WriteSnapshot(r.t.Context(), desc, nil, w); err != nil {
		r.t.Fatal(err)
	}
	return w.Bytes()
}

// hookedWriter is a buffer that calls a function before each write.
type hookedWriter struct {
	bytes.Buffer
	before func()
}

func (h *hookedWriter) Write(p []byte) (int, error) {
	if h.before != nil {
		h.before()
	}
	return h.Buffer.Write(p)
}

func (r *testShard) restore(desc, stream []byte) {
	r.t.Helper()
	if err := r.s.Restore(r.t.Context(), desc, bytes.NewReader(stream)); err != nil {
		r.t.Fatal(err)
	}
}

// splitSmallLists gives the shard a posting store that splits small lists.
func (r *testShard) splitSmallLists() {
	r.s.store = posting.NewStore(r.engine, posting.Config{
		SplitBytes: 24, OldestReader: func() graph.Timestamp { return graph.Timestamp(r.s.horizon.oldestReaderTs.Load()) },
	})
}

// rollup rolls up every list.
func (r *testShard) rollup() {
	r.t.Helper()
	reader := r.engine.ReaderAt(graph.MaxTimestamp)
	defer reader.Close()
	it := reader.Scan(keys.Prefix(1), nil)
	var all [][]byte
	for it.Next() {
		if keys.KindOf(it.Key()) != keys.KindPart {
			all = append(all, bytes.Clone(it.Key()))
		}
	}
	if err := errors.Join(it.Close(), r.s.store.Rollup(r.t.Context(), all...)); err != nil {
		r.t.Fatal(err)
	}
}

// age advances the time. After several calls, the current watermark becomes the horizon.
func (r *testShard) age(now *time.Time) {
	*now = now.Add(time.Second)
	r.s.publishOldestReader()
	r.s.horizon.advance(*now, r.s.Watermark(), 3*time.Second, graph.MaxTimestamp)
}

// TestSnapshotDuringAllChanges sends a snapshot while the source commits, rolls up, splits and joins lists, and discards versions.
// Two streams of one capture must be equal. The receiver, which had another state, must equal a replica that applied only the
// log, at every timestamp from the horizon on. This must hold after the rest of the log and after a rollup of all lists, too.
func TestSnapshotDuringAllChanges(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	moved, split := 0, 0
	for _, seed := range seed.Series(t, seed.Rounds(4, 40)) {
		rng := rand.New(rand.NewPCG(seed, 4))
		r := newRig(t, memkv.New(memkv.Config{}), fullSchema)
		r.splitSmallLists()
		r.s.cfg.Sizes = Sizes{}.withDefaults() // few large frames, because the source is changed before each frame
		now := time.Unix(0, 0)
		other := randomLog(t, seed+20, 40)
		busy := func(n int) {
			for range n {
				var text []string
				for range 1 + rng.IntN(3) {
					text = append(text, randomEdge(rng))
				}
				for i := rng.IntN(30); i > 0; i-- { // make lists large, and small again
					text = append(text, []string{"", "del "}[rng.IntN(2)]+fmt.Sprintf("%d knows %d", 1+rng.IntN(2), 10+rng.IntN(60)))
				}
				r.do(strings.Join(slices.Compact(text), ";"))
				switch rng.IntN(3) {
				case 0:
					r.age(&now)
				case 1:
					r.rollup()
				}
			}
		}
		busy(30)
		if err := r.write(r.begin(), "3 name pending; 3 knows 4"); err != nil {
			t.Fatal(err)
		}
		if seed%2 == 0 {
			if err := r.write(r.ts, "4 name more"); err != nil {
				t.Fatal(err)
			}
		}
		r.age(&now)
		desc, stream := r.snapshot(func() {
			busy(3)
			if seed%4 == 3 { // newer snapshots discard versions that this one does not need
				for range 5 {
					r.age(&now)
				}
				if _, err := r.s.Snapshot(); err != nil {
					t.Fatal(err)
				}
			}
		})
		d, err := decodeDescriptor(desc)
		if err != nil {
			t.Fatal(err)
		}
		if d.horizon > 0 {
			moved++
		}
		if bytes.Contains(stream, []byte{0, 6, 1}) {
			split++
		}
		if seed%4 != 3 {
			if again := r.stream(desc, func() { busy(1) }); !bytes.Equal(stream, again) {
				t.Errorf("seed %d: two streams of one capture differ", seed)
			}
		}
		straight := replica(t, memkv.New(memkv.Config{})) // keeps every version
		straight.follow(r.log)
		next := replica(t, other.engine)
		next.s = other.s
		floor := max(d.horizon, other.s.horizon.discardedBelow())
		next.splitSmallLists()
		for uid := range graph.UID(7) { // fill the cache with the old state
			next.value(next.s.Watermark(), "name", uid)
		}
		next.restore(desc, stream)
		for uid := range graph.UID(7) {
			if got, want := next.value(d.watermark, "name", uid), straight.value(d.watermark, "name", uid); got != want {
				t.Errorf("seed %d: name of node %d is %q, want %q", seed, uid, got, want)
			}
		}
		check := func(situation string, from, upTo graph.Timestamp) {
			t.Helper()
			for ts := from; ts <= upTo; ts++ {
				if got, want := next.show(ts), straight.show(ts); got != want {
					t.Fatalf("seed %d, horizon %d, bound %d, %s, at %d:\n%s\nwant\n%s", seed, d.horizon, d.watermark, situation, ts, got, want)
				}
			}
		}
		check("after the restore", floor, d.watermark)
		next.follow(r.log)
		check("after the rest of the log", floor, r.ts)
		if _, err := next.runTask(d.horizon-1, task.Task{Kind: task.Values, Predicate: graph.Pred("name"), Frontier: []graph.UID{1}}); d.horizon > 0 &&
			fault.ClassOf(err) != fault.Aborted {
			t.Errorf("seed %d: reader below the horizon: error %v, want class Aborted", seed, err)
		}
		next.s.publishOldestReader()
		next.rollup()
		check("after a rollup", floor, r.ts)
		if got, want := recordOf(t, next.s).String(), recordOf(t, r.s); len(want.Pending) != len(next.s.pending.txns) {
			t.Errorf("seed %d: wrong number of pending transactions; record %s", seed, got)
		}
	}
	if moved < 3 || split < 2 {
		t.Errorf("test too weak: the horizon advanced in %d of 4 runs, lists were split in %d", moved, split)
	}
}

// TestExportResumes checks that an export that begins at any list returns the same changes as the rest of a complete export.
func TestExportResumes(t *testing.T) {
	r := randomLog(t, 5, 120)
	c := r.s.capture()
	for _, e := range c.copies {
		var all []storage.Op
		collect := func(into *[]storage.Op) func(storage.Op) error {
			return func(op storage.Op) error { *into = append(*into, op); return nil }
		}
		if err := r.s.store.Export(t.Context(), e, collect(&all)); err != nil {
			t.Fatal(err)
		}
		for i := range all {
			if i > 0 && bytes.Equal(all[i].Key, all[i-1].Key) {
				continue
			}
			var rest []storage.Op
			e.From = all[i].Key
			if err := r.s.store.Export(t.Context(), e, collect(&rest)); err != nil {
				t.Fatal(err)
			}
			if fmt.Sprint(rest) != fmt.Sprint(all[i:]) {
				t.Fatalf("export from key %x: %d changes, want %d", e.From, len(rest), len(all)-i)
			}
		}
	}
}

// TestDropWhileSending checks that a tablet copy dropped during a transfer is still sent. A snapshot whose copies were deleted
// must return fsm.ErrSnapshotDiscarded.
func TestDropWhileSending(t *testing.T) {
	r := newRig(t, memkv.New(memkv.Config{}), fullSchema)
	for i := range 20 {
		r.do(fmt.Sprintf("%d name v%d; %d age %d", i+1, i, i+1, i))
	}
	want := r.show(r.ts)
	desc, stream := r.snapshot(func() {
		if _, ok := r.s.State().TabletInZero(graph.Pred("name")); ok {
			r.change(&pb.AlterRequest{Predicates: []*pb.PredicateChange{{Predicate: "name", Force: true}}})
		}
		if err := r.s.deleteRetired(t.Context()); err != nil {
			t.Error(err)
		}
	})
	next := replica(t, memkv.New(memkv.Config{}))
	next.restore(desc, stream)
	if got := next.show(r.ts); got != want {
		t.Errorf("restored state\n%s\nwant\n%s", got, want)
	}
	next.follow(r.log)
	if got, want := next.show(r.ts), r.show(r.ts); got != want || strings.Contains(got, "name") {
		t.Errorf("state after the drop\n%s\nwant\n%s", got, want)
	}
	if len(r.s.RetiredCopies()) != 1 {
		t.Fatal("a copy was deleted while it was being sent")
	}
	if err := r.s.deleteRetired(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err := r.s.WriteSnapshot(t.Context(), desc, nil, new(bytes.Buffer)); !errors.Is(err, fsm.ErrSnapshotDiscarded) {
		t.Errorf("snapshot with a deleted copy: error %v, want ErrSnapshotDiscarded", err)
	}
	desc, _ = r.snapshot(nil)
	r.do("1 age 9")
	if _, err := r.s.Snapshot(); err != nil {
		t.Fatal(err)
	}
	if err := r.s.WriteSnapshot(t.Context(), desc, nil, new(bytes.Buffer)); !errors.Is(err, fsm.ErrSnapshotDiscarded) {
		t.Errorf("old snapshot: error %v, want ErrSnapshotDiscarded", err)
	}
}

// failingStaging is a failingEngine whose Persist fails, too.
type failingStaging struct {
	failingEngine
	next storage.Staging
}

func (e failingStaging) Append(ctx context.Context, op storage.Op) error {
	return e.next.(storage.Appender).Append(ctx, op)
}

func (e failingStaging) Persist(ctx context.Context, note []byte) error {
	if *e.remaining--; *e.remaining < 0 {
		return errDies
	}
	return e.next.Persist(ctx, note)
}

// TestGoldenStream compares a stream with docs/format/snapshots.md.
func TestGoldenStream(t *testing.T) {
	s, err := Open(Config{Group: 1}, memkv.New(memkv.Config{}))
	if err != nil {
		t.Fatal(err)
	}
	desc, err := s.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	f := newFrameWriter(&out)
	if err := f.writeFrame(frameHead, 0, desc); err != nil {
		t.Fatal(err)
	}
	for _, op := range []storage.Op{
		{Key: []byte("abc"), Value: []byte("x"), Ts: 300},
		{Key: []byte("abd"), Value: []byte("yz"), Ts: 5, Complete: true, RolledUp: true},
	} {
		if err := f.addChange(op); err != nil {
			t.Fatal(err)
		}
	}
	if err := f.writeEnd(); err != nil {
		t.Fatal(err)
	}
	const want = "48" + "00000000" + "00000000" + "00000028" + "dcfd6473" + // descriptor
		"445241474753" + "0002" + "00000001" + "0000000000000000" + "0000000000000000" + "0000000000000000" + "6500fd00" +
		"44" + "00000001" + "00000002" + "00000012" + "d36f5bed" + // changes
		"00" + "ac02" + "00" + "03616263" + "0178" +
		"05" + "05" + "02" + "0164" + "02797a" +
		"45" + "00000002" + "00000000" + "00000014" + "27501fa2" + // totals
		"00000002" + "0000000000000002" + "0000000000000012"
	if got := hex.EncodeToString(out.Bytes()); got != want {
		t.Errorf("stream\n%s\nwant\n%s", got, want)
	}
}

// FuzzRestore checks that Restore refuses every stream except the original one, without a panic and without excessive memory.
func FuzzRestore(f *testing.F) {
	source := newRig(f, memkv.New(memkv.Config{}), fullSchema)
	source.do("1 name ada; 1 knows 2; 2 boss 1")
	desc, stream := source.snapshot(nil)
	f.Add(desc, stream)
	f.Add(desc, stream[:len(stream)-3])
	f.Fuzz(func(t *testing.T, d, b []byte) {
		next := replica(t, memkv.New(memkv.Config{}))
		err := next.s.Restore(t.Context(), d, bytes.NewReader(b))
		if err == nil && bytes.Equal(d, desc) && !bytes.Equal(b, stream) {
			t.Error("a modified stream was accepted")
		}
	})
}
