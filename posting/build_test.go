package posting_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"dragg/graph"
	"dragg/internal/seed"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/schema"
	"dragg/schema/tok"
	"dragg/storage/memkv"
)

// withoutIndexes returns copies of the predicates without indexes, @reverse and @count.
func withoutIndexes(ps []*schema.Predicate) (out []*schema.Predicate) {
	for _, p := range ps {
		q := *p
		q.Index, q.Reverse, q.Count = nil, false, false
		out = append(out, &q)
	}
	return out
}

func TestBuildIndex(t *testing.T) {
	for _, c := range []struct {
		name  string
		build posting.BuildOptions
		cfg   posting.Config
	}{
		{"in memory", posting.BuildOptions{}, posting.Config{}},
		{"spilled and split", posting.BuildOptions{MemoryBytes: 500}, posting.Config{SplitBytes: 24}},
		{"concurrent", posting.BuildOptions{MemoryBytes: 1500, Workers: 3}, posting.Config{SplitBytes: 24}},
		{"no cache", posting.BuildOptions{MemoryBytes: 2000}, posting.Config{CacheBytes: -1}},
	} {
		t.Run(c.name, func(t *testing.T) { testBuildIndex(t, c.build, c.cfg) })
	}
}

func testBuildIndex(t *testing.T, opts posting.BuildOptions, cfg posting.Config) {
	engine := memkv.New(memkv.Config{})
	full := predicates(t)
	var oldest graph.Timestamp
	cfg.OldestReader = func() graph.Timestamp { return oldest }
	r := &runner{t: t, h: &history{ps: full}, engine: engine, store: posting.NewStore(engine, cfg)}
	rng := seed.Rand(t)
	now := graph.Timestamp(0)
	graphs := map[graph.Timestamp]model{0: {}}
	commits := func(n int, ps []*schema.Predicate) {
		t.Helper()
		for range n {
			i := rng.IntN(len(ps))
			inc, edges := graph.Incarnation(i+1), randomEdges(rng, ps[i])
			v := r.store.View(now, nil)
			d, err := posting.Derive(v, ps[i], inc, edges)
			if err != nil {
				t.Fatal(err)
			}
			next := graphs[now].clone()
			next.apply(next.mutate(ps[i], inc, edges))
			now++
			graphs[now] = next
			cm := r.store.NewCommitter()
			if err := cm.Commit(now, d.Pending, schemaOf(ps)); err != nil {
				t.Fatal(err)
			}
			r.flush(cm)
		}
	}
	commits(100, full)                 // adds index entries
	commits(200, withoutIndexes(full)) // changes the data but not the index, so that index entries become stale
	oldest = now
	r.rollup()
	ts := now
	building := make([]*schema.Predicate, len(full))
	for i, p := range full {
		q := *p
		for _, k := range p.Index {
			q.Building = append(q.Building, tok.BuildName(k))
		}
		if p.Reverse {
			q.Building = append(q.Building, schema.BuildingReverse)
		}
		if p.Count {
			q.Building = append(q.Building, schema.BuildingCount)
		}
		building[i] = &q
	}
	stage := func(fail bool) {
		t.Helper()
		engine.SetFull(fail)
		defer engine.SetFull(false)
		failed := false
		for i, p := range building {
			b, done := posting.NextBuild(p)
			b.TempDir, b.MemoryBytes, b.Workers = t.TempDir(), opts.MemoryBytes, opts.Workers
			err := r.store.BuildIndex(t.Context(), ts, p, graph.Incarnation(i+1), b)
			if err != nil && !fail {
				t.Fatalf("%s: build %v: %v", p.Name, done, err)
			}
			failed = failed || err != nil
		}
		if fail && !failed {
			t.Fatal("all builds succeeded on a full disk")
		}
	}
	next := func() {
		for i, p := range building {
			_, done := posting.NextBuild(p)
			q := *p
			q.Building = slices.DeleteFunc(slices.Clone(p.Building), func(name string) bool {
				return slices.Contains(done, name)
			})
			building[i] = &q
		}
	}
	commits(60, building) // these commits maintain the derived keys, but those of older data are missing
	stage(true)
	commits(10, building)
	stage(false)
	stage(false) // repeated, as after a crash
	next()
	ts = now
	commits(60, building)
	stage(false)
	next()
	for _, p := range building {
		if len(p.Building) > 0 {
			t.Fatalf("%s: builds are missing: %v", p.Name, p.Building)
		}
	}
	verify := func(kind string) {
		t.Helper()
		for _, ts := range []graph.Timestamp{ts, ts + 1, ts + 30, now} {
			for i, p := range full {
				v := r.store.View(ts, nil)
				check(t, v, p, graph.Incarnation(i+1), graphs[ts])
				v.Close()
			}
			if t.Failed() {
				t.Fatalf("%s: check failed at %d", kind, ts)
			}
		}
	}
	verify("built")
	commits(60, full)
	oldest = ts + 20
	r.rollup()
	ts += 20
	verify("rolled up")
}

// TestBuildDelaysRollups checks that rollups do not pass the timestamp of a running index build. A complete version above this
// timestamp would hide the lists that the build writes.
func TestBuildDelaysRollups(t *testing.T) {
	w := newTestStore(t, "friend: [uid] @reverse .")
	w.store = posting.NewStore(memkv.New(memkv.Config{}), posting.Config{OldestReader: func() graph.Timestamp { return w.nowTs }})
	plain := withoutIndexes(w.ps)
	withReverse := w.ps
	w.ps = plain
	w.mutate("friend", "set 1 5; set 2 5")
	ts := w.nowTs
	w.ps = withReverse
	w.mutate("friend", "set 3 5", "set 4 5")
	p, inc := w.pred("friend")
	err := w.store.BuildIndex(t.Context(), ts, p, inc, posting.BuildOptions{Reverse: true, Progress: func(posting.BuildProgress) {
		if err := w.store.Rollup(t.Context(), keys.Reverse(inc, 5)); err != nil {
			t.Error(err)
		}
	}})
	if err != nil {
		t.Fatal(err)
	}
	got := w.show("friend", nil)
	if !slices.Contains(got, "~0x5: 0x1 0x2 0x3 0x4") {
		t.Errorf("after a build with concurrent rollups: got %q", got)
	}
}

// The progress of a build grows from 0 to 1. The test builds counts in both directions, which takes two passes.
func TestBuildProgress(t *testing.T) {
	w := newTestStore(t, "friend: [uid] @reverse @count .")
	for uid := 1; uid <= 3000; uid += 50 {
		var text []string
		for i := range 50 {
			text = append(text, fmt.Sprintf("set %d %d", uid+i, uid+i+1))
		}
		w.mutate("friend", strings.Join(text, "; "))
	}
	p, inc := w.pred("friend")
	var all []float64
	err := w.store.BuildIndex(t.Context(), w.nowTs, p, inc, posting.BuildOptions{Count: true, MaxUID: 3000, Progress: func(p posting.BuildProgress) {
		all = append(all, p.Done)
	}})
	if err != nil || len(all) < 6 || !slices.IsSorted(all) || all[0] < 0.05 || all[0] > 0.25 || all[len(all)-1] < 0.95 || all[len(all)-1] > 1 {
		t.Errorf("progress %v, error %v", all, err)
	}
}

func TestBuildTooLarge(t *testing.T) {
	w := newTestStore(t, "name: string @index(exact) .")
	withIndex := w.ps
	w.ps = withoutIndexes(w.ps)
	w.mutate("name", "set 77 "+strings.Repeat("k", 65_000))
	w.ps = withIndex
	p, inc := w.pred("name")
	err := w.store.BuildIndex(t.Context(), w.nowTs, p, inc, posting.BuildOptions{Tokenizers: p.Index})
	if !errors.Is(err, tok.ErrTooLarge) || !strings.Contains(err.Error(), "0x4d") {
		t.Errorf("value too long for an index: got error %v", err)
	}
}
