package shard

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"dragg/alpha/lookup"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/internal/seed"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/raftgroup/fsm"
	"dragg/schema"
	"dragg/storage"
	"dragg/storage/memkv"
)

func crashable() *memkv.Engine { return memkv.New(memkv.Config{Crashable: true}) }

func aborted(t *testing.T, what string, err error) {
	t.Helper()
	if fault.ClassOf(err) != fault.Aborted {
		t.Errorf("%s: error %v, want class Aborted", what, err)
	}
}

// TestStreamIsGapFree checks that known events are skipped, and that a gap is refused without any effect.
func TestStreamIsGapFree(t *testing.T) {
	r := newRig(t, crashable(), "name: string .")
	startTs := r.begin()
	if err := r.write(startTs, "1 name x"); err != nil {
		t.Fatal(err)
	}
	before := dump(t, r.s)
	gap := &pb.StreamBatch{
		Events: []*pb.Event{
			{Seq: r.s.State().Seq(), Decision: &pb.Decision{StartTs: uint64(startTs), CommitTs: 99}},
			{Seq: r.s.State().Seq() + 2, Decision: &pb.Decision{StartTs: uint64(startTs), CommitTs: 100}},
		},
		Watermark: 200,
	}
	if err := r.s.ProposeEvents(t.Context(), gap); fault.ClassOf(err) != fault.Internal {
		t.Errorf("event stream with a gap: error %v, want class Internal", err)
	}
	if got := dump(t, r.s); string(got) != string(before) {
		t.Errorf("a refused event stream changed the state:\n%s\nbefore\n%s", got, before)
	}
	r.end(startTs, false)
	r.deliver()
	r.deliver()
	old, _, err := r.zero.EventsAfter(1, 0)
	if err != nil {
		t.Fatal(err)
	}
	before = dump(t, r.s)
	if err := r.s.ProposeEvents(t.Context(), old); err != nil {
		t.Fatal(err)
	}
	if got := dump(t, r.s); string(got) != string(before) {
		t.Error("repeated events changed the state")
	}
	if err := r.s.ProposeEvents(t.Context(), &pb.StreamBatch{Watermark: 1}); err != nil || r.s.Watermark() == 1 {
		t.Errorf("watermark after an older one is %d, error %v", r.s.Watermark(), err)
	}
}

// TestReadersWait checks that readers wait for the decisions that they need, or until their context ends.
func TestReadersWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, crashable(), "name: string .")
		startTs := r.begin()
		if err := r.write(startTs, "1 name x"); err != nil {
			t.Fatal(err)
		}
		commitTs := graph.Timestamp(r.end(startTs, false).CommitTs)
		read := func(ctx context.Context) (string, error) {
			res, err := r.s.Reader(commitTs, true, new(lookup.Scratch)).Run(ctx, commitTs+1, []task.Task{{Kind: task.Values, Predicate: graph.Pred("name"), Frontier: []graph.UID{1}}})
			if err != nil {
				return "", err
			}
			return res[0].Values[0].Text(), nil
		}
		short, cancel := context.WithTimeout(t.Context(), 5*time.Millisecond)
		defer cancel()
		if _, err := read(short); fault.ClassOf(err) != fault.Unavailable || !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("reader without the decision: error %v, want class Unavailable", err)
		}
		done := make(chan string, 1)
		go func() {
			got, err := read(context.Background())
			if err != nil {
				got = err.Error()
			}
			done <- got
		}()
		r.deliver()
		if got := <-done; got != "x" {
			t.Errorf("the reader got %q, want \"x\"", got)
		}
		if err := r.s.WaitSeq(t.Context(), r.s.State().Seq()); err != nil {
			t.Error(err)
		}
		if err := r.s.WaitSeq(short, r.s.State().Seq()+1); fault.ClassOf(err) != fault.Unavailable {
			t.Errorf("WaitSeq for a missing event: error %v, want class Unavailable", err)
		}
	})
}

// stored returns the number of keys that the engine has for a tablet copy.
func stored(t *testing.T, e storage.Engine, inc graph.Incarnation) int {
	t.Helper()
	v := e.ReaderAt(graph.MaxTimestamp)
	defer v.Close()
	it := v.Scan(keys.Prefix(inc), keys.PrefixEnd(keys.Prefix(inc)))
	n := 0
	for it.Next() {
		n++
	}
	if err := it.Close(); err != nil {
		t.Fatal(err)
	}
	return n
}

// maintain runs the shard's background work until stop is called or the test ends.
func (r *testShard) maintain(t *testing.T, onBuilt OnIndexBuilt) (stop func()) {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	s := r.s
	go func() { ended <- s.Maintain(ctx, func() bool { return true }, onBuilt) }()
	stopped := false
	stop = func() {
		if !stopped {
			stopped = true
			cancel()
			if err := <-ended; err != nil {
				t.Error(err)
			}
		}
	}
	t.Cleanup(stop)
	return stop
}

// TestDroppedCopiesAreDeleted checks that the data of dropped copies are deleted, even after a crash, and that other copies
// remain.
func TestDroppedCopiesAreDeleted(t *testing.T) {
	r := newRig(t, crashable(), "name: string @index(exact) .\nage: int .")
	r.do("1 name x; 2 name y; 1 age 7")
	old := map[string]graph.Incarnation{}
	for _, c := range r.s.State().Copies() {
		old[c.Predicate.Name.Name] = c.Incarnation
	}
	r.change(&pb.AlterRequest{Predicates: []*pb.PredicateChange{{Predicate: "name", Force: true}}})
	r.alter("name: string @index(exact) .")
	r.do("3 name z")
	if _, err := r.s.Snapshot(); err != nil {
		t.Fatal(err)
	}
	r.crash(memkv.LoseAll, 1)
	if stored(t, r.engine, old["name"]) == 0 || len(r.s.RetiredCopies()) != 1 {
		t.Fatal("test too weak: there is no copy to delete")
	}
	stop := r.maintain(t, nil)
	await.Until(t, "the deletion", func() bool { return stored(t, r.engine, old["name"]) == 0 && len(r.s.RetiredCopies()) == 0 })
	stop()
	if r.value(r.ts, "name", 3) != "z" || r.value(r.ts, "age", 1) != "7" || r.value(r.ts, "name", 1) != "" {
		t.Errorf("unexpected values after the deletion:\n%s", r.show(r.ts))
	}
}

// slowWrites delays each write until a deletion has finished, or for 100 ms.
type slowWrites struct {
	storage.Engine
	deleted chan struct{}
}

func (e slowWrites) Write(ctx context.Context, b *storage.Batch) error {
	select {
	case <-e.deleted:
	case <-time.After(100 * time.Millisecond):
	}
	return e.Engine.Write(ctx, b)
}

func (e slowWrites) DeletePrefix(ctx context.Context, prefix []byte) error {
	err := e.Engine.DeletePrefix(ctx, prefix)
	e.deleted <- struct{}{}
	return err
}

// TestDropInTheBatchOfACommit applies a commit and the drop of its predicate in one batch. The commit must not write after the
// data of the copy were deleted.
func TestDropInTheBatchOfACommit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, memkv.New(memkv.Config{}), "name: string .")
		startTs := r.begin()
		if err := r.write(startTs, "1 name x"); err != nil {
			t.Fatal(err)
		}
		inc := r.s.State().Copies()[0].Incarnation
		r.end(startTs, false)
		r.entry(&pb.ZeroEntry{Alter: &pb.AlterRequest{Predicates: []*pb.PredicateChange{{Predicate: "name", Force: true}}}})
		r.engine = slowWrites{r.engine, make(chan struct{}, 8)}
		r.open()
		r.maintain(t, nil)
		b, _, err := r.zero.EventsAfter(1, r.s.State().Seq())
		if err != nil {
			t.Fatal(err)
		}
		data, err := proto.Marshal(&pb.GroupEntry{Stream: b})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := r.s.Apply([]fsm.Command{{Index: 100, Data: data}}); err != nil {
			t.Fatal(err)
		}
		await.Until(t, "the deletion", func() bool { return len(r.s.RetiredCopies()) == 0 })
		if n := stored(t, r.engine, inc); n > 0 {
			t.Errorf("%d keys of the dropped copy remain", n)
		}
	})
}

// TestFullDisk checks that commits wait while the disk is full, that reads continue, and that nothing is lost.
func TestFullDisk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		engine := crashable()
		r := newRig(t, engine, "name: string .")
		r.do("1 name x")
		startTs := r.begin()
		if err := r.write(startTs, "1 name y"); err != nil {
			t.Fatal(err)
		}
		reply := r.end(startTs, false)
		engine.SetFull(true)
		done := make(chan struct{})
		go func() { r.deliver(); close(done) }()
		for range 20 {
			if got := r.value(startTs-1, "name", 1); got != "x" {
				t.Fatalf("value read while the disk is full is %q, want \"x\"", got)
			}
			time.Sleep(time.Millisecond)
		}
		select {
		case <-done:
			t.Error("the commit did not wait for free space")
		default:
		}
		engine.SetFull(false)
		<-done
		if got := r.value(graph.Timestamp(reply.CommitTs), "name", 1); got != "y" {
			t.Errorf("value after space was freed is %q, want \"y\"", got)
		}
	})
}

// TestCheckpointOnAFullDisk checks that a checkpoint on a full disk returns an error of class fault.Exhausted, and later
// succeeds.
func TestCheckpointOnAFullDisk(t *testing.T) {
	engine := crashable()
	r := newRig(t, engine, "name: string .")
	r.do("1 name x")
	engine.SetFull(true)
	if _, err := r.s.Snapshot(); fault.ClassOf(err) != fault.Exhausted || !errors.Is(err, storage.ErrFull) {
		t.Errorf("unexpected result of the checkpoint: %v", err)
	}
	if d := r.s.Durable(); d != 0 {
		t.Errorf("state is durable up to entry %d, want 0", d)
	}
	engine.SetFull(false)
	if _, err := r.s.Snapshot(); err != nil || r.s.Durable() != uint64(len(r.log)) {
		t.Errorf("checkpoint after space was freed: error %v, durable up to entry %d", err, r.s.Durable())
	}
}

func TestFailingDisk(t *testing.T) {
	engine := crashable()
	r := newRig(t, engine, "name: string .")
	startTs := r.begin()
	if err := r.write(startTs, "1 name x"); err != nil {
		t.Fatal(err)
	}
	r.end(startTs, false)
	broken := errors.New("input/output error")
	engine.SetFailure(broken)
	b, _, err := r.zero.EventsAfter(1, r.s.State().Seq())
	if err != nil {
		t.Fatal(err)
	}
	if err := r.s.ProposeEvents(t.Context(), b); !errors.Is(err, broken) {
		t.Errorf("commit on a failing disk: %v", err)
	}
	if _, err := r.s.Snapshot(); !errors.Is(err, broken) {
		t.Errorf("unexpected result of the checkpoint: %v", err)
	}
}

// TestDamagedRecord checks that a shard with a damaged record does not open, in particular not as an empty one.
func TestDamagedRecord(t *testing.T) {
	for name, damage := range map[string]storage.Op{
		"a chunk is lost":    {Key: chunkKey(1, 1), Ts: metaTs, Delete: true},
		"a chunk is changed": {Key: chunkKey(1, 1), Ts: metaTs, Value: []byte("x"), Complete: true},
		"the head is short":  {Key: keys.Meta(metaName), Ts: metaTs, Value: []byte("x"), Complete: true},
	} {
		r := newRig(t, crashable(), "name: string .")
		if _, err := r.s.Snapshot(); err != nil {
			t.Fatal(err)
		}
		if err := r.engine.Write(t.Context(), &storage.Batch{Ops: []storage.Op{damage}}); err != nil {
			t.Fatal(err)
		}
		if _, err := Open(Config{}, r.engine); err == nil {
			t.Errorf("%s: Open accepted the damaged record", name)
		}
	}
}

// TestHorizon checks that readers and writers below the horizon are refused, and that the versions of a running reader are
// kept.
func TestHorizon(t *testing.T) {
	r := newRig(t, crashable(), "name: string .")
	old := r.do("1 name a")
	r.do("1 name b")
	now := time.Now()
	if err := r.s.horizon.enter(old); err != nil {
		t.Fatal(err)
	}
	r.s.horizon.advance(now, r.s.Watermark(), time.Minute, graph.MaxTimestamp)
	r.s.horizon.advance(now.Add(2*time.Minute), r.s.Watermark(), time.Minute, graph.MaxTimestamp)
	r.s.publishOldestReader()
	if _, err := r.runTask(old, task.Task{Kind: task.Values, Predicate: graph.Pred("name"), Frontier: []graph.UID{1}}); err == nil {
		t.Error("a read below the horizon succeeded")
	} else {
		aborted(t, "a read below the horizon", err)
	}
	aborted(t, "a write below the horizon", r.write(old-1, "1 name late"))
	if _, err := r.s.Snapshot(); err != nil {
		t.Fatal(err)
	}
	v := r.s.store.View(old, nil)
	l, err := v.List(keys.Data(r.s.State().Copies()[0].Incarnation, 1))
	v.Close()
	if err != nil || l.Len() != 1 {
		t.Errorf("a running reader found %d values, error %v, want 1 value", l.Len(), err)
	}
	r.s.horizon.leave(old)
	if got := r.value(r.ts, "name", 1); got != "b" {
		t.Errorf("newest value is %q, want \"b\"", got)
	}
}

// A replica that receives many changes of predicates and types in one batch has the same schema as one that receives them one by one.
func TestSchemaChangesInOneBatch(t *testing.T) {
	for _, seed := range seed.Series(t, 30) {
		rng := rand.New(rand.NewPCG(seed, 7))
		r := newRig(t, memkv.New(memkv.Config{}), "")
		for range 20 {
			name := fmt.Sprintf("p%d", rng.IntN(4))
			ch := &pb.PredicateChange{Predicate: name, Force: true, Group: uint32(1 + rng.IntN(2))}
			kind := &pb.TypeChange{Name: name}
			if rng.IntN(3) > 0 {
				ch.Schema = (&schema.Predicate{Name: graph.Pred(name), Type: []types.ID{types.String, types.Int, types.Bool}[rng.IntN(3)]}).AppendBinary(nil)
				kind.Definition = (&schema.Type{Name: name, Fields: []string{fmt.Sprint("f", rng.IntN(9))}}).AppendBinary(nil)
			}
			r.change(&pb.AlterRequest{Predicates: []*pb.PredicateChange{ch}, Types: []*pb.TypeChange{kind}})
		}
		want := r.s.State()
		r.engine, r.log = memkv.New(memkv.Config{}), nil
		r.open()
		r.deliver()
		got := r.s.State()
		if got.Schema().Text() != want.Schema().Text() || got.Seq() != want.Seq() || len(got.Tablets()) != len(want.Tablets()) {
			t.Errorf("seed %d: in one batch:\n%s\none by one:\n%s", seed, got.Schema().Text(), want.Schema().Text())
		}
		a, _ := got.SchemaChanges(0, graph.MaxTimestamp-1)
		if b, _ := want.SchemaChanges(0, graph.MaxTimestamp-1); len(a) != len(b) {
			t.Errorf("seed %d: %d changes in the history, want %d", seed, len(a), len(b))
		}
	}
}

// A replica that has discarded versions refuses the merges that need them, also after a restart.
func TestMergeNeedsDiscardedVersions(t *testing.T) {
	r := newRig(t, crashable(), "name: string .")
	r.change(&pb.AlterRequest{Site: &pb.OwnSite{Id: 1, JoinedTs: 1, Topology: &pb.Topology{Sites: []*pb.Site{{Id: 1}, {Id: 2}}}}})
	first := r.do("1 name a")
	deleted := r.do("del 1 name a")
	r.do("2 name b")
	merge := func() error {
		e := r.edges("1 name late")[0]
		e.Stamp = graph.Stamp{Ts: first, Site: 2}
		_, err := r.s.Prewrite(t.Context(), PrewriteRequest{StartTs: r.begin(), Steps: [][]graph.Edge{{e}}, SeenTs: first})
		return err
	}
	if err := merge(); err != nil {
		t.Errorf("with all versions: %v", err)
	}
	now := time.Now()
	r.s.horizon.advance(now, r.s.Watermark(), time.Minute, graph.MaxTimestamp)
	r.s.horizon.advance(now.Add(2*time.Minute), r.s.Watermark(), time.Minute, graph.MaxTimestamp)
	r.s.publishOldestReader()
	if _, err := r.s.Snapshot(); err != nil {
		t.Fatal(err)
	}
	if got := r.s.horizon.discardedBelow(); got <= deleted {
		t.Fatalf("versions below %d were discarded, but the value was deleted at %d", got, deleted)
	}
	for _, when := range []string{"before", "after"} {
		if err := merge(); err == nil || !strings.Contains(err.Error(), posting.ErrDiscarded.Error()) {
			t.Errorf("%s a restart: %v", when, err)
		}
		r.crash(memkv.LoseAll, 1)
	}
}
