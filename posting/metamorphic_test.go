package posting_test

// These tests run one random history of concurrent transactions under many configurations of engine, cache, rollups and splits.
// Every configuration must match a naive model at many timestamps, and all must derive the same bytes.

import (
	"bytes"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"dragg/graph"
	"dragg/internal/seed"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/schema"
	"dragg/storage"
	"dragg/storage/badgerkv"
	"dragg/storage/memkv"
)

// txn is one transaction of a history.
type txn struct {
	startTs, commitTs graph.Timestamp
	mutations         []mutation
	ops               []modelOp // changes for the model
}

type mutation struct {
	inc   graph.Incarnation
	edges []graph.Edge
}

// history contains random transactions in the order of their commits, and the graph after each.
type history struct {
	ps     []*schema.Predicate
	txns   []txn
	graphs []model // graphs[i] is the graph after i commits
}

// makeHistory returns a random history. Up to ten other transactions commit between the start and the commit of a transaction.
// The runner decides which of them conflict.
func makeHistory(t testing.TB, seed uint64, n int) *history {
	h := &history{ps: predicates(t)}
	rng := rand.New(rand.NewPCG(seed, 7))
	ts := graph.Timestamp(1)
	for range n {
		ts += 1 + graph.Timestamp(rng.IntN(3))
		back := graph.Timestamp(rng.IntN(12))
		x := txn{startTs: max(1, ts-min(back, ts)), commitTs: ts}
		if x.startTs == x.commitTs {
			x.startTs--
		}
		for range 1 + rng.IntN(3) {
			i := rng.IntN(len(h.ps))
			x.mutations = append(x.mutations, mutation{inc: graph.Incarnation(i + 1), edges: randomEdges(rng, h.ps[i])})
		}
		h.txns = append(h.txns, x)
	}
	return h
}

// graphAt returns the newest graph at or below ts.
func (h *history) graphAt(ts graph.Timestamp) model {
	i := 0
	for i < len(h.graphs)-1 && h.txns[i].commitTs <= ts {
		i++
	}
	return h.graphs[i]
}

// config is a configuration that a history runs under.
type config struct {
	name            string
	disk            bool
	posting         posting.Config
	rollupEvery     int // number of commits between rollups of all keys
	commitsPerFlush int // number of commits per batch
	reopenEvery     int // number of commits after which the store is reopened
	readerLag       int // number of commits by which the oldest reader lags, at least 8
	discards        bool
	checkEvery      int
}

func configs() []config {
	return []config{
		{name: "plain", commitsPerFlush: 1, checkEvery: 1},
		{name: "no cache", posting: posting.Config{CacheBytes: -1}, commitsPerFlush: 1, checkEvery: 5},
		{name: "tiny cache", posting: posting.Config{CacheBytes: 64 * 400}, commitsPerFlush: 3, checkEvery: 3},
		{name: "rollups", rollupEvery: 2, commitsPerFlush: 1, checkEvery: 3},
		{name: "lagging rollups", rollupEvery: 3, readerLag: 10, commitsPerFlush: 4, checkEvery: 4},
		{name: "split", posting: posting.Config{SplitBytes: 24}, rollupEvery: 3, commitsPerFlush: 2, checkEvery: 3},
		{
			name: "split, no cache", posting: posting.Config{SplitBytes: 16, CacheBytes: -1}, rollupEvery: 4, readerLag: 4,
			commitsPerFlush: 1, checkEvery: 7,
		},
		{name: "reopen", reopenEvery: 5, rollupEvery: 7, commitsPerFlush: 1, checkEvery: 4},
		{name: "discards", rollupEvery: 3, readerLag: 6, discards: true, commitsPerFlush: 2, checkEvery: 3},
		{
			name: "disk", disk: true, posting: posting.Config{SplitBytes: 32}, rollupEvery: 9, commitsPerFlush: 3, reopenEvery: 50,
			checkEvery: 11,
		},
	}
}

// runner runs a history under a configuration.
type runner struct {
	t      *testing.T
	h      *history
	c      config
	engine storage.Engine
	store  *posting.Store
	oldest graph.Timestamp
	// locks holds the last commit of each conflict key, like Zero.
	locks        map[graph.ConflictKey]graph.Timestamp
	derived      []byte // changes and conflict keys of all transactions
	aborts       int
	afterTxn     func(i int)      // if set, called after transaction i, when all changes are flushed
	discardLimit *graph.Timestamp // if set, versions above it are not discarded
}

func (r *runner) open() {
	cfg := r.c.posting
	cfg.OldestReader = func() graph.Timestamp { return r.oldest }
	r.store = posting.NewStore(r.engine, cfg)
}

func (r *runner) run() {
	r.locks = make(map[graph.ConflictKey]graph.Timestamp)
	if r.c.disk {
		e, err := badgerkv.Open(r.t.TempDir(), badgerkv.Config{MemoryBytes: 64 << 20, ReserveBytes: 1})
		if err != nil {
			r.t.Fatal(err)
		}
		r.engine = e
	} else {
		r.engine = memkv.New(memkv.Config{})
	}
	defer func() {
		if err := r.engine.Close(); err != nil {
			r.t.Error(err)
		}
	}()
	r.open()
	rng := seed.Stream(r.t, 1)
	r.h.graphs = []model{{}}
	c := r.store.NewCommitter()
	waiting := 0
	for i := range r.h.txns {
		x := &r.h.txns[i]
		if waiting > 0 && x.startTs >= r.h.txns[i-waiting].commitTs {
			r.flush(c) // the snapshot of the transaction must be complete
			waiting = 0
		}
		pending, keys := r.derive(x)
		next := r.h.graphs[i].clone()
		if r.conflicts(x, keys) {
			r.aborts++
		} else {
			next.apply(x.ops)
			if err := c.Commit(x.commitTs, pending, schemaOf(r.h.ps)); err != nil {
				r.t.Fatal(err)
			}
		}
		r.h.graphs = append(r.h.graphs, next)
		if waiting++; waiting == r.c.commitsPerFlush {
			r.flush(c)
			waiting = 0
		}
		if waiting == 0 {
			r.upkeep(rng, i)
			c = r.store.NewCommitter()
		}
		if r.t.Failed() {
			r.t.Fatalf("check failed after transaction %d at %d", i, x.commitTs)
		}
	}
	r.flush(c)
}

func (r *runner) flush(c *posting.Committer) {
	r.t.Helper()
	if err := c.Flush(r.t.Context()); err != nil {
		r.t.Fatal(err)
	}
}

// derive derives the mutations of a transaction at its start timestamp, and checks that the transaction sees its own changes.
func (r *runner) derive(x *txn) (*posting.Pending, []graph.ConflictKey) {
	own := r.h.graphAt(x.startTs).clone()
	x.ops = nil
	pending := &posting.Pending{}
	var conflicts []graph.ConflictKey
	for i, m := range x.mutations {
		p := r.h.ps[m.inc-1]
		v := r.store.View(x.startTs, pending)
		d, err := posting.Derive(v, p, m.inc, m.edges)
		if err != nil {
			r.t.Fatal(err)
		}
		v.Close()
		ops := own.mutate(p, m.inc, m.edges)
		own.apply(ops)
		x.ops = append(x.ops, ops...)
		conflicts = append(conflicts, d.Conflicts...)
		if pending, err = pending.Merge(d.Pending); err != nil {
			r.t.Fatal(err)
		}
		if i == len(x.mutations)-1 {
			r.checkOwn(x.startTs, pending, p, m.inc, own)
		}
	}
	raw := pending.AppendBinary(nil)
	r.derived = fmt.Appendf(append(r.derived, raw...), "%x\n", conflicts)
	decoded, err := posting.DecodePending(raw)
	if err != nil {
		r.t.Fatal(err)
	}
	return decoded, conflicts
}

// checkOwn compares the view of a transaction, which includes its own changes, with the model. It ignores counts, which are derived at
// commit.
func (r *runner) checkOwn(
	ts graph.Timestamp, pending *posting.Pending, p *schema.Predicate, inc graph.Incarnation, own model,
) {
	r.t.Helper()
	counted := *p
	counted.Count = false
	v := r.store.View(ts, pending)
	defer v.Close()
	want := own.lists(&counted, inc)
	it := v.Scan(keys.Prefix(inc), keys.CountPrefix(inc, false))
	got := 0
	for it.Next() {
		l, err := it.List()
		if err != nil {
			r.t.Fatal(err)
		}
		values := keys.KindOf(it.Key()) == keys.KindData && !p.IsUID()
		if s := listText(r.t, l, values); s != want[string(it.Key())] {
			r.t.Errorf("own changes of %s, key %s: got %q, want %q", p.Name, describe(string(it.Key())), s, want[string(it.Key())])
		}
		got++
	}
	if err := it.Close(); err != nil {
		r.t.Fatal(err)
	}
	if got != len(want) {
		r.t.Errorf("own changes of %s: got %d lists, want %d", p.Name, got, len(want))
	}
}

func (r *runner) conflicts(x *txn, keys []graph.ConflictKey) bool {
	for _, k := range keys {
		if r.locks[k] > x.startTs {
			return true
		}
	}
	for _, k := range keys {
		r.locks[k] = x.commitTs
	}
	return false
}

// upkeep reopens the store, rolls up lists and discards versions as configured, and compares the store with the model.
func (r *runner) upkeep(rng *rand.Rand, i int) {
	now := r.h.txns[i].commitTs
	if delay := i - max(r.c.readerLag, 8); delay >= 0 {
		r.oldest = r.h.txns[delay].commitTs
	}
	if r.c.reopenEvery > 0 && i%r.c.reopenEvery == 0 {
		r.open()
	}
	if r.c.rollupEvery > 0 && i%r.c.rollupEvery == 0 {
		r.rollup()
	}
	if r.c.discards {
		if r.discardLimit != nil {
			r.store.SetDiscardTs(min(r.oldest, *r.discardLimit))
		} else {
			r.store.SetDiscardTs(r.oldest)
		}
	}
	if r.afterTxn != nil {
		r.afterTxn(i)
	}
	if i%r.c.checkEvery != 0 {
		return
	}
	low := graph.Timestamp(1)
	if r.c.discards {
		low = max(low, r.oldest)
	}
	for _, ts := range []graph.Timestamp{now, max(low, now-min(now, 1)), low + graph.Timestamp(rng.Uint64N(uint64(now-low)+1))} {
		inc := graph.Incarnation(1 + rng.IntN(len(r.h.ps)))
		v := r.store.View(ts, nil)
		check(r.t, v, r.h.ps[inc-1], inc, r.h.graphAt(ts))
		v.Close()
	}
}

// rollup rolls up all keys.
func (r *runner) rollup() {
	all := r.allKeys()
	if err := r.store.Rollup(r.t.Context(), all...); err != nil {
		r.t.Fatal(err)
	}
}

func (r *runner) allKeys() (all [][]byte) {
	rd := r.engine.ReaderAt(graph.MaxTimestamp)
	defer rd.Close()
	it := rd.Scan(nil, nil)
	for it.Next() {
		if keys.KindOf(it.Key()) != keys.KindPart {
			all = append(all, bytes.Clone(it.Key()))
		}
	}
	if err := it.Close(); err != nil {
		r.t.Fatal(err)
	}
	return all
}

func TestMetamorphic(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	const txns = 400
	var first []byte
	for _, c := range configs() {
		t.Run(c.name, func(t *testing.T) {
			r := &runner{t: t, h: makeHistory(t, seed.Of(t), txns), c: c}
			r.run()
			if first == nil {
				first = r.derived
			} else if !bytes.Equal(first, r.derived) {
				t.Error("derived bytes differ from the first configuration")
			}
			if r.aborts == 0 || r.aborts > txns*3/4 {
				t.Errorf("%d of %d transactions conflict", r.aborts, txns)
			}
		})
	}
}

// recorder is an engine that records the written changes.
type recorder struct {
	storage.Engine
	ops []storage.Op
}

func (r *recorder) Write(ctx context.Context, b *storage.Batch) error {
	r.ops = append(r.ops, slices.Clone(b.Ops)...)
	return r.Engine.Write(ctx, b)
}

// TestReplay commits a history, rolls it up, and commits its second half again. The replay must write the same bytes, although
// the store contains newer versions.
func TestReplay(t *testing.T) {
	for _, c := range []struct {
		cache int64
		rolls int // index of the transaction up to which the store is rolled up before the replay
	}{{1 << 20, 199}, {-1, 199}, {1 << 20, 150}, {1 << 20, 0}, {-1, 0}} {
		cache := c.cache
		h := makeHistory(t, seed.Of(t), 200)
		rec := &recorder{Engine: memkv.New(memkv.Config{})}
		commit := func(s *posting.Store, x *txn, p *posting.Pending) {
			t.Helper()
			c := s.NewCommitter()
			if err := c.Commit(x.commitTs, p, schemaOf(h.ps)); err != nil {
				t.Fatal(err)
			}
			if err := c.Flush(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
		var oldest graph.Timestamp
		s := posting.NewStore(rec, posting.Config{
			CacheBytes: cache, OldestReader: func() graph.Timestamp { return oldest },
		})
		var pendings []*posting.Pending
		half := 0
		for i := range h.txns {
			x := &h.txns[i]
			var all *posting.Pending
			for _, m := range x.mutations {
				v := s.View(x.commitTs-1, all) // one transaction after the other, without conflicts
				d, err := posting.Derive(v, h.ps[m.inc-1], m.inc, m.edges)
				if err != nil {
					t.Fatal(err)
				}
				if all, err = all.Merge(d.Pending); err != nil {
					t.Fatal(err)
				}
			}
			pendings = append(pendings, all)
			if i == len(h.txns)/2 {
				half = len(rec.ops)
			}
			commit(s, x, all)
		}
		want := slices.Clone(rec.ops[half:])
		oldest = h.txns[c.rolls].commitTs
		r := &runner{t: t, h: h, engine: rec, store: s}
		r.rollup()
		rec.ops = nil
		s = posting.NewStore(rec, posting.Config{CacheBytes: cache})
		c := s.NewCommitter()
		for i := len(h.txns) / 2; i < len(h.txns); i++ {
			if err := c.Commit(h.txns[i].commitTs, pendings[i], schemaOf(h.ps)); err != nil {
				t.Fatal(err)
			}
			if i%3 == 0 { // flush at other commits than before; this must not change the written bytes
				if err := c.Flush(t.Context()); err != nil {
					t.Fatal(err)
				}
			}
		}
		if err := c.Flush(t.Context()); err != nil {
			t.Fatal(err)
		}
		same := func(a, b storage.Op) bool {
			return a.Ts == b.Ts && bytes.Equal(a.Key, b.Key) && bytes.Equal(a.Value, b.Value) && a.Complete == b.Complete
		}
		if !slices.EqualFunc(rec.ops, want, same) {
			t.Errorf("cache %d: the replay wrote %d changes that differ from the original %d", cache, len(rec.ops), len(want))
		}
	}
}
