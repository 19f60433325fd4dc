package shard

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/fault"
	"dragg/internal/seed"
	"dragg/posting/keys"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/schema"
	"dragg/storage"
	"dragg/storage/memkv"
)

const (
	bareSchema = `
		name: string .
		nick: [string] .
		age: int .
		knows: [uid] .
		boss: uid .
	`
	fullSchema = randomSchema
)

// writeHook calls a function before each write.
type writeHook struct {
	storage.Engine
	busy *atomic.Bool
	fn   *func()
}

// Write calls fn, unless fn itself is writing.
func (e writeHook) Write(ctx context.Context, b *storage.Batch) error {
	if *e.fn != nil && e.busy.CompareAndSwap(false, true) {
		(*e.fn)()
		e.busy.Store(false)
	}
	return e.Engine.Write(ctx, b)
}

// addIndexes changes the schema to fullSchema. Like an Alpha, it lists in Building the keys that must be built.
func (r *testShard) addIndexes(t testing.TB) {
	t.Helper()
	u, err := schema.Parse(fullSchema)
	if err != nil {
		t.Fatal(err)
	}
	a := &pb.AlterRequest{}
	for _, def := range u.Predicates {
		def.Building = def.TokenizerNames()
		if def.Reverse {
			def.Building = append(def.Building, schema.BuildingReverse)
		}
		if def.Count {
			def.Building = append(def.Building, schema.BuildingCount)
		}
		a.Predicates = append(a.Predicates, &pb.PredicateChange{Predicate: def.Name.Name, Schema: def.AppendBinary(nil), Force: true})
	}
	r.change(a)
}

// buildAll runs index builds until none is pending. It calls onStored, unless it is nil, after a build is stored and before it
// is reported.
func (r *testShard) buildAll(t testing.TB, onStored func()) {
	t.Helper()
	done := func(ctx context.Context, x *pb.Tablet, def *schema.Predicate) error {
		if onStored != nil {
			onStored()
		}
		return r.built(ctx, x, def)
	}
	for x := r.s.indexBuilder.nextUnbuilt(); x != nil; x = r.s.indexBuilder.nextUnbuilt() {
		if err := buildTablet(t.Context(), r.s, x, done); err != nil {
			t.Fatal(err)
		}
	}
}

// TestBuildDuringCommits builds indexes while commits arrive, and compares these indexes with indexes that existed from the
// start. Commits arrive before, between and after the writes of each build. The test removes and builds the indexes several
// times, so that later builds find stale entries of earlier ones.
func TestBuildDuringCommits(t *testing.T) {
	for _, seed := range seed.Series(t, 6) {
		rng := rand.New(rand.NewPCG(seed, 1))
		var fn func()
		engine := writeHook{memkv.New(memkv.Config{}), new(atomic.Bool), &fn}
		r, other := newRig(t, engine, bareSchema), newRig(t, memkv.New(memkv.Config{}), fullSchema)
		commits := func(n int) {
			defer engine.busy.Store(engine.busy.Swap(true)) // do not call the hook for the writes of commits
			for range n {
				var text []string
				for range 1 + rng.IntN(3) {
					text = append(text, randomEdge(rng))
				}
				r.do(strings.Join(text, ";"))
				other.do(strings.Join(text, ";"))
			}
		}
		for round := range 3 {
			commits(40)
			r.addIndexes(t)
			commits(5)
			fn = func() { commits(2) }
			r.buildAll(t, func() { commits(2) })
			fn = nil
			if got, want := r.show(r.ts), other.show(other.ts); got != want {
				t.Fatalf("seed %d, round %d: index built later\n%s\nindex from the start\n%s", seed, round, got, want)
			}
			commits(20)
			if got, want := r.show(r.ts), other.show(other.ts); got != want {
				t.Fatalf("seed %d, round %d, after more commits: index built later\n%s\nindex from the start\n%s", seed, round, got, want)
			}
			if round < 2 {
				r.alter(bareSchema) // removes the indexes, but their keys remain on disk
			}
		}
	}
}

// While an index is built, IndexBuilds lists every unfinished predicate, with the progress of the one that is being built.
func TestIndexBuilds(t *testing.T) {
	var during []IndexBuild
	var fn func()
	r := newRig(t, writeHook{memkv.New(memkv.Config{}), new(atomic.Bool), &fn}, bareSchema)
	for i := range 50 {
		r.do(fmt.Sprintf("%d name n%d; %d age %d", i+1, i, i+1, i))
	}
	r.addIndexes(t)
	fn = func() { during = r.s.IndexBuilds() }
	tablet := r.s.State().tablets[graph.Pred("name")]
	if err := buildTablet(t.Context(), r.s, tablet, r.built); err != nil {
		t.Fatal(err)
	}
	fn = nil
	r.buildAll(t, nil)
	if left := r.s.IndexBuilds(); len(left) > 0 {
		t.Errorf("after all builds: %+v", left)
	}
	at := slices.IndexFunc(during, func(b IndexBuild) bool { return b.Predicate == graph.Pred("name") })
	if len(during) < 3 || at < 0 || len(during[at].Indexes) == 0 || during[0].Predicate != graph.Pred("age") || during[0].Done != 0 {
		t.Errorf("during the build of name: %+v", during)
	}
}

// TestOldSnapshotsCannotUseNewIndexes checks that an index returns an error, not an empty result, to a snapshot older than the
// index build.
func TestOldSnapshotsCannotUseNewIndexes(t *testing.T) {
	r := newRig(t, crashable(), bareSchema)
	r.do("1 name v1; 1 knows 2")
	old := r.do("2 name v1; 2 knows 3")
	tasks := map[string]task.Task{
		"exact":         {Kind: task.Match, Root: true, Predicate: graph.Pred("name"), Func: task.Func{Name: task.Eq, Args: []string{"v1"}}},
		"term":          {Kind: task.Match, Root: true, Predicate: graph.Pred("name"), Func: task.Func{Name: task.AllOfTerms, Args: []string{"v1"}}},
		"reverse":       {Kind: task.Edges, Predicate: graph.Pred("knows"), Reverse: true, Frontier: []graph.UID{2}},
		"count":         {Kind: task.Match, Root: true, Predicate: graph.Pred("knows"), Func: task.Func{Name: task.Eq, Count: true, Args: []string{"1"}}},
		"reverse count": {Kind: task.Match, Root: true, Predicate: graph.Pred("knows"), Reverse: true, Func: task.Func{Name: task.Eq, Count: true, Args: []string{"1"}}},
	}
	refused := func(situation string, ts graph.Timestamp) {
		t.Helper()
		for name, q := range tasks {
			if res, err := r.runTask(ts, q); err == nil {
				t.Errorf("%s: the %s task returned %+v, want an error", situation, name, res)
			}
		}
	}
	refused("without an index", old)
	r.do("3 name v1")
	r.addIndexes(t)
	refused("during the build", old)
	refused("during the build", r.ts)
	for x := r.s.indexBuilder.nextUnbuilt(); x != nil; x = r.s.indexBuilder.nextUnbuilt() {
		if err := buildTablet(t.Context(), r.s, x, r.built); err != nil {
			t.Fatal(err)
		}
		refused("between two stages of the build", old)
	}
	answered := func(situation string) {
		t.Helper()
		for name, q := range tasks {
			if res, err := r.runTask(r.ts, q); err != nil || res.Set.Len()+len(res.Targets) == 0 {
				t.Errorf("%s: the %s task returned %+v, error %v", situation, name, res, err)
			}
		}
		refused(situation, old)
	}
	r.do("4 name v2")
	answered("built")
	if _, err := r.s.Snapshot(); err != nil {
		t.Fatal(err)
	}
	r.crash(memkv.LoseAll, 1)
	answered("after a restart")
	r.alter(fullSchema) // changes nothing
	answered("after an alter that builds nothing")
}

// TestInterruptedBuildIsRepeated checks that a build completes after a crash or after a failed report to Zero.
func TestInterruptedBuildIsRepeated(t *testing.T) {
	for _, loss := range []memkv.Loss{memkv.LoseNothing, memkv.LoseAny, memkv.LoseAll} {
		r := newRig(t, crashable(), bareSchema)
		r.do("1 name v1; 2 name v2; 1 knows 2; 2 knows 3")
		r.addIndexes(t)
		if err := buildTablet(t.Context(), r.s, r.s.indexBuilder.nextUnbuilt(), func(context.Context, *pb.Tablet, *schema.Predicate) error {
			return errDies
		}); !errors.Is(err, errDies) {
			t.Fatalf("build with a failed report: error %v, want errDies", err)
		}
		r.do("1 name v3; del 2 knows 3")
		r.crash(loss, 7)
		var failed atomic.Int64
		r.maintain(t, func(ctx context.Context, x *pb.Tablet, def *schema.Predicate) error {
			if failed.Add(1) == 1 {
				return fault.New(fault.Unavailable, "Zero is unavailable")
			}
			return r.built(ctx, x, def)
		})
		for _, pred := range []string{"name", "knows", "boss"} {
			if err := r.s.WaitBuilt(t.Context(), graph.Pred(pred)); err != nil {
				t.Fatal(err)
			}
		}
		for value, want := range map[string][]graph.UID{"v1": nil, "v2": {2}, "v3": {1}} {
			if got, err := r.eq(r.ts, "name", value); err != nil || !slices.Equal(got, want) {
				t.Errorf("loss %d: the index returns for %s %v, error %v; want %v", loss, value, got, err, want)
			}
		}
	}
}

// readHook calls a function before it opens a reader.
type readHook struct {
	storage.Engine
	fn *func()
}

func (e readHook) ReaderAt(ts graph.Timestamp) storage.Reader {
	if fn := *e.fn; fn != nil {
		fn()
	}
	return e.Engine.ReaderAt(ts)
}

// TestTabletChangesDuringABuild changes the tablet after an index build has read the data and before it writes. The build must
// not count as complete, and no keys of a dropped copy may remain.
func TestTabletChangesDuringABuild(t *testing.T) {
	for name, change := range map[string]func(r *testShard){
		"altered": func(r *testShard) { r.alter("name: string @index(hash) .", "hash") },
		"dropped": func(r *testShard) {
			r.change(&pb.AlterRequest{Predicates: []*pb.PredicateChange{{Predicate: "name", Force: true}}})
		},
		"emptied": func(r *testShard) { r.change(&pb.AlterRequest{DropData: true}) },
	} {
		t.Run(name, func(t *testing.T) {
			var fn func()
			engine := readHook{memkv.New(memkv.Config{}), &fn}
			r := newRig(t, engine, "name: string .")
			for i := range 20 {
				r.do(fmt.Sprintf("%d name v%d", i+1, i))
			}
			r.alter("name: string @index(exact) .", "exact")
			x, opened := r.s.indexBuilder.nextUnbuilt(), 0
			fn = func() {
				if opened++; opened != 2 { // the first reader reads the data; the change comes before the second one
					return
				}
				change(r)
				if err := r.s.deleteRetired(t.Context()); err != nil {
					t.Error(err)
				}
			}
			err := buildTablet(t.Context(), r.s, x, func(context.Context, *pb.Tablet, *schema.Predicate) error {
				t.Error("an outdated build was reported")
				return nil
			})
			fn = nil
			if err != nil || opened < 2 {
				t.Errorf("build: error %v, %d readers opened", err, opened)
			}
			if n := stored(t, engine, x.incarnation()); n > 0 && name != "altered" {
				t.Errorf("%d keys of the dropped copy remain", n)
			}
		})
	}
}

func TestWaitBuilt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, crashable(), "name: string .\nage: int .")
		r.do("1 name x")
		r.alter("name: string @index(exact) .", "exact")
		r.alter("age: int @index(int) .", "int")
		ctx, cancel := context.WithTimeout(t.Context(), 5*time.Millisecond)
		defer cancel()
		if err := r.s.WaitBuilt(ctx, graph.Pred("name")); fault.ClassOf(err) != fault.Unavailable {
			t.Errorf("WaitBuilt during a build: error %v, want class Unavailable", err)
		}
		done := make(chan error, 2)
		for _, p := range []string{"name", "age"} {
			go func() { done <- r.s.WaitBuilt(context.Background(), graph.Pred(p)) }()
		}
		r.change(&pb.AlterRequest{Predicates: []*pb.PredicateChange{{Predicate: "age", Force: true}}})
		r.buildAll(t, nil)
		for range 2 {
			if err := <-done; err != nil {
				t.Error(err)
			}
		}
	})
}

func TestDataChecks(t *testing.T) {
	r := newRig(t, crashable(), "name: string .\nknows: [uid] .\nempty: string .")
	r.do("1 name 42; 2 name 17; 1 knows 2")
	r.do("5 empty x")
	r.do("clear 5 empty")
	for pred, want := range map[string]bool{"name": true, "knows": true, "empty": false, "unknown": false} {
		if got, err := r.s.HasData(graph.Pred(pred)); err != nil || got != want {
			t.Errorf("HasData(%s) = %v, %v", pred, got, err)
		}
	}
	check := func(text string) error {
		t.Helper()
		u, err := schema.Parse(text)
		if err != nil {
			t.Fatal(err)
		}
		return r.s.CheckValues(t.Context(), u.Predicates[0], 0)
	}
	if err := check("name: int ."); err != nil {
		t.Errorf("string values that are numbers do not convert to int: %v", err)
	}
	r.do("0x1f name ada")
	if err := check("name: int ."); fault.ClassOf(err) != fault.Invalid || !strings.Contains(err.Error(), "0x1f") {
		t.Errorf("conversion of a name to int: error %v, want one that names node 0x1f", err)
	}
	r.do("2 name 18")
	if err := r.s.CheckValues(t.Context(), &schema.Predicate{Name: graph.Pred("name"), Type: types.Int}, r.s.Watermark()-1); err != nil {
		t.Errorf("check of the values changed after the name: %v", err)
	}
	for _, text := range []string{"name: default .", "unknown: int .", "knows: uid ."} {
		if err := check(text); err != nil {
			t.Errorf("%s: %v", text, err)
		}
	}
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	if err := r.s.CheckValues(ended, &schema.Predicate{Name: graph.Pred("name")}, 0); !errors.Is(err, context.Canceled) {
		t.Errorf("check with a canceled context: %v", err)
	}
}

func TestCopies(t *testing.T) {
	r := newRig(t, crashable(), "b: string .\na: [uid] .")
	copies := r.s.State().Copies()
	if len(copies) != 2 || copies[0].Incarnation >= copies[1].Incarnation || len(r.s.State().Tablets()) != 2 {
		t.Errorf("unexpected copies %v", copies)
	}
	r.do("1 b x")
	for _, c := range copies {
		want := 0
		if c.Predicate.Name.Name == "b" {
			want = 1
		}
		if n := stored(t, r.engine, c.Incarnation); n != want {
			t.Errorf("predicate %s has %d keys, want %d", c.Predicate.Name, n, want)
		}
	}
	if n := stored(t, r.engine, keys.IncarnationOf(keys.Meta("x"))); n != 0 {
		t.Errorf("%d records exist before the first checkpoint", n)
	}
}
