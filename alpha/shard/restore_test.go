package shard

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"dragg/alpha/lookup"
	"dragg/graph"
	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/internal/seed"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/schema"
	"dragg/storage"
	"dragg/storage/badgerkv"
	"dragg/storage/memkv"
)

// crashingEngine simulates a process that dies after the given number of steps of a Restore.
type crashingEngine struct {
	storage.Engine
	remaining *int
}

func (e crashingEngine) Replace(ctx context.Context, note []byte, fill func(storage.Staging) error) error {
	err := e.Engine.Replace(ctx, note, func(next storage.Staging) error {
		if err := fill(failingStaging{failingEngine{next, e.remaining}, next}); err != nil {
			return err
		}
		if *e.remaining--; *e.remaining < 0 {
			return errDies
		}
		return nil
	})
	if *e.remaining--; err == nil && *e.remaining < 0 {
		return errDies // the engine's contents were replaced, but the caller does not know
	}
	return err
}

// DiscardStaged fails if the process has died.
func (e crashingEngine) DiscardStaged() error {
	if *e.remaining < 0 {
		return errDies
	}
	return e.Engine.DiscardStaged()
}

// TestCrashWithinARestore crashes at each step of a Restore and loses any part of the data that was not synced. The replica
// must have the old or the new state, and must recover from the log or from a resumed transfer.
func TestCrashWithinARestore(t *testing.T) {
	source := randomLog(t, 9, 120)
	desc, stream := source.snapshot(nil)
	old, changed, resumed := 0, 0, 0
	for step, whole := 0, 0; whole < 4; step++ {
		whole = 0
		for run, seed := range seed.Series(t, 4) {
			engine, left := memkv.New(memkv.Config{Crashable: true}), 1<<30
			next := replica(t, crashingEngine{engine, &left})
			next.follow(source.log[:40])
			if seed%2 == 0 {
				if _, err := next.s.Snapshot(); err != nil {
					t.Fatal(err)
				}
			}
			left = step
			err := next.s.Restore(t.Context(), desc, bytes.NewReader(stream))
			if err != nil && !errors.Is(err, errDies) {
				t.Fatal(err)
			}
			if err == nil {
				whole++
			}
			next = replica(t, engine.Crash(memkv.LoseAny, seed))
			switch next.s.Durable() {
			case 120:
				changed++
			default:
				old++
			}
			if err == nil && next.s.Durable() != uint64(len(source.log)) {
				t.Fatalf("step %d: Restore succeeded, but the state is durable only up to entry %d", step, next.s.Durable())
			}
			if after := next.s.ResumePoint(desc); after != nil && run > 0 {
				resumed++
				next.restore(desc, rest(t, source.s, desc, after))
			}
			next.follow(source.log)
			if got, want := dump(t, next.s), dump(t, source.s); !bytes.Equal(got, want) {
				t.Fatalf("step %d, seed %d: state after the crash\n%s\nwant\n%s", step, seed, got, want)
			}
		}
	}
	if old == 0 || changed == 0 || resumed == 0 {
		t.Errorf("test too weak: %d crashes left the old state, %d the new one; %d transfers were resumed", old, changed, resumed)
	}
}

// TestRestoreUnderReaders runs readers, waiting callers and maintenance during several restores. Readers must get consistent
// results or a retryable error. Run it with the race detector.
func TestRestoreUnderReaders(t *testing.T) {
	source := newRig(t, memkv.New(memkv.Config{}), fullSchema)
	for i := range 60 {
		source.do(fmt.Sprintf("1 name v%d; 2 name v%d", i, i))
	}
	middle := source.ts
	for i := range 60 {
		source.do(fmt.Sprintf("1 name w%d; 2 name w%d", i, i))
	}
	desc, stream := source.snapshot(nil)
	uncached, err := Open(Config{Group: 1, CacheBytes: -1}, memkv.New(memkv.Config{}))
	if err != nil {
		t.Fatal(err)
	}
	next := &testShard{t: t, s: uncached}
	next.follow(source.log[:len(source.log)-50])
	ctx, stop := context.WithCancel(t.Context())
	maintained := make(chan error, 1)
	go func() {
		maintained <- next.s.Maintain(ctx, func() bool { return true }, func(context.Context, *pb.Tablet, *schema.Predicate) error { return nil })
	}()
	var readers sync.WaitGroup
	for range 3 {
		readers.Go(func() {
			for ctx.Err() == nil {
				x := task.Task{Kind: task.Values, Predicate: graph.Pred("name"), Frontier: []graph.UID{1, 2}}
				res, err := next.s.Reader(middle, true, new(lookup.Scratch)).Run(ctx, middle, []task.Task{x})
				if err != nil && ctx.Err() == nil && fault.ClassOf(err) != fault.Unavailable {
					t.Errorf("reader: %v", err)
					return
				}
				if err == nil && (len(res[0].Values) != 2 || res[0].Values[0].Text() != res[0].Values[1].Text()) {
					t.Errorf("reader at %d got inconsistent values %v", middle, res[0].Values)
					return
				}
			}
		})
	}
	waited := make(chan error, 1)
	go func() {
		for {
			err := next.s.WaitTimestamp(ctx, source.ts)
			if err == nil || fault.ClassOf(err) != fault.Unavailable || ctx.Err() != nil {
				waited <- err
				return
			}
		}
	}()
	for range 5 {
		next.restore(desc, stream)
	}
	if err := <-waited; err != nil {
		t.Errorf("WaitTimestamp for the newest commit: %v", err)
	}
	stop()
	readers.Wait()
	if err := <-maintained; err != nil {
		t.Error(err)
	}
}

// TestRestoreWaitsForReaders checks that a running reader sees the old state to its end. The reader stops between two lists
// until Restore closes the gate.
func TestRestoreWaitsForReaders(t *testing.T) {
	source, now := newRig(t, memkv.New(memkv.Config{}), fullSchema), time.Unix(0, 0)
	source.do("1 name old; 2 name old")
	ts := source.ts
	behind := len(source.log)
	source.do("1 name new; 2 name new")
	for range 5 {
		source.age(&now)
	}
	desc, stream := source.snapshot(nil)
	var fn func()
	next := replica(t, readHook{memkv.New(memkv.Config{}), &fn})
	next.follow(source.log[:behind])
	restored, opened := make(chan error, 1), 0
	fn = func() {
		if opened++; opened != 2 {
			return
		}
		go func() { restored <- next.s.Restore(t.Context(), desc, bytes.NewReader(stream)) }()
		await.Until(t, "the end of the stream", func() bool {
			next.s.gate.mu.Lock()
			defer next.s.gate.mu.Unlock()
			return next.s.gate.closed || len(restored) > 0
		})
	}
	x := task.Task{Kind: task.Values, Predicate: graph.Pred("name"), Frontier: []graph.UID{1, 2}}
	res, err := next.s.Reader(0, true, new(lookup.Scratch)).Run(t.Context(), ts, []task.Task{x})
	if err != nil || len(res[0].Values) != 2 || res[0].Values[1].Text() != "old" {
		t.Errorf("running reader: got %v, error %v, want the old values", res, err)
	}
	if err := <-restored; err != nil || opened < 2 {
		t.Fatal(err, opened)
	}
	fn = nil
	if _, err := next.s.Reader(0, true, new(lookup.Scratch)).Run(t.Context(), ts, []task.Task{x}); fault.ClassOf(err) != fault.Aborted {
		t.Errorf("reader below the new horizon: error %v, want class Aborted", err)
	}
	if got := next.value(source.ts, "name", 2); got != "new" {
		t.Errorf("value in the new state is %q, want \"new\"", got)
	}
}

// syncHook calls a function at each Sync.
type syncHook struct {
	storage.Engine
	fn *func()
}

func (e syncHook) Sync(ctx context.Context) error {
	if fn := *e.fn; fn != nil {
		fn()
	}
	return e.Engine.Sync(ctx)
}

// TestRestoreAtTheEndOfABuild begins a Restore at the last step of an index build, several times, because the two race. The
// build of the old state must not count as complete in the new state.
func TestRestoreAtTheEndOfABuild(t *testing.T) {
	p := newPair(t, "name: string .")
	p.do("1 name ada")
	p.alter("name: string @index(exact) .", "exact")
	desc, stream := p.snapshot(nil) // the snapshot of a replica without the index
	for range 50 {
		var fn func()
		next := replica(t, syncHook{memkv.New(memkv.Config{}), &fn})
		next.follow(p.log)
		restored := make(chan error, 1)
		fn = func() {
			fn = nil
			go func() { restored <- next.s.Restore(t.Context(), desc, bytes.NewReader(stream)) }()
			await.Until(t, "the end of the stream", func() bool {
				next.s.gate.mu.Lock()
				defer next.s.gate.mu.Unlock()
				return next.s.gate.closed || len(restored) > 0
			})
		}
		built := next.s.indexBuilder.buildNext(t.Context(), next.s.indexBuilder.nextUnbuilt())
		if err := <-restored; err != nil || built != nil && !errors.Is(built, errRestoreInProgress) {
			t.Fatal(err, built)
		}
		if next.s.indexBuilder.nextUnbuilt() == nil {
			t.Fatal("an index built in the old state counts as complete in the new state")
		}
	}
}

// TestRestoreOnDisk restores into an engine on disk, which contains old copies, and opens it again.
func TestRestoreOnDisk(t *testing.T) {
	dir := t.TempDir()
	open := func() storage.Engine {
		e, err := badgerkv.Open(dir, badgerkv.Config{MemoryBytes: 64 << 20, ReserveBytes: 1})
		if err != nil {
			t.Fatal(err)
		}
		return e
	}
	source := randomLog(t, 11, 150)
	desc, stream := source.snapshot(nil)
	next := replica(t, open())
	next.follow(source.log[:100])
	for range 2 {
		next.restore(desc, stream)
		next.s.publishOldestReader()
		next.rollup()
		if err := next.engine.Close(); err != nil {
			t.Fatal(err)
		}
		next = replica(t, open())
		if got, want := next.show(source.ts), source.show(source.ts); got != want {
			t.Fatalf("state on disk\n%s\nwant\n%s", got, want)
		}
	}
	if err := next.engine.Close(); err != nil {
		t.Fatal(err)
	}
}
