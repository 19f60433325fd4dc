package posting_test

import (
	"bytes"
	"fmt"
	"testing"

	"dragg/graph"
	"dragg/internal/seed"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/posting/record"
	"dragg/storage"
	"dragg/storage/memkv"
)

// transferredCopy is a tablet copy that a test transfers to another engine, in rounds.
type transferredCopy struct {
	t      *testing.T
	from   *runner
	inc    graph.Incarnation // incarnation of the source
	to     graph.Incarnation
	base   graph.Timestamp
	maxTs  graph.Timestamp // 0 before the first round
	engine storage.Engine
	store  *posting.Store
	digest posting.Digest // sum of the digests of all rounds
}

func (c *transferredCopy) export(s *posting.Store, inc graph.Incarnation, sinceTs, maxTs graph.Timestamp) (ops []storage.Op, digest posting.Digest) {
	c.t.Helper()
	opts := posting.ExportOptions{Incarnation: inc, Floor: c.base, DerivedFloor: c.base, Since: sinceTs, MaxTs: maxTs}
	err := s.Export(c.t.Context(), opts, func(op storage.Op) error {
		ops = append(ops, op)
		digest.Add(op)
		return nil
	})
	if err != nil {
		c.t.Fatal(err)
	}
	return ops, digest
}

// round transfers the changes since the last round.
func (c *transferredCopy) round(maxTs graph.Timestamp) {
	c.t.Helper()
	ops, digest := c.export(c.from.store, c.inc, c.maxTs, maxTs)
	b := &storage.Batch{}
	for _, op := range ops {
		b.Ops = append(b.Ops, op) // for check, which reads the incarnation of the source
		op.Key = bytes.Clone(op.Key)
		keys.SetIncarnation(op.Key, c.to)
		b.Ops = append(b.Ops, op)
	}
	if err := c.engine.Write(c.t.Context(), b); err != nil {
		c.t.Fatal(err)
	}
	c.store.EvictCopy(c.inc) // required after writing to the engine directly
	if _, got := c.export(c.store, c.to, c.maxTs, maxTs); got != digest {
		c.t.Errorf("round up to %d: digest of the copy is %v, of the source %v", maxTs, got, digest)
	}
	c.digest.AddDigest(digest)
	c.maxTs = maxTs
}

// TestCopyInRounds transfers tablets in rounds during commits, rollups and splits. The digests of the rounds must add up to the
// digest of the whole copy, and reads of the copy must match the model.
func TestCopyInRounds(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds")
	}
	for _, cfg := range configs() {
		t.Run(cfg.name, func(t *testing.T) {
			rng := seed.Rand(t)
			h := makeHistory(t, seed.Of(t), 160)
			r := &runner{t: t, h: h, c: cfg}
			r.c.reopenEvery, r.c.discards = 0, false // the engine must keep the versions that later rounds transfer
			var all []*transferredCopy
			r.afterTxn = func(i int) {
				now := h.txns[i].commitTs
				if i == 60 || i == 61 || len(all) == 0 && i > 60 {
					for inc := range h.ps {
						e := memkv.New(memkv.Config{})
						all = append(all, &transferredCopy{
							t: t, from: r, inc: graph.Incarnation(inc + 1), to: graph.Incarnation(inc + 100), base: now, engine: e,
							store: posting.NewStore(e, posting.Config{SplitBytes: cfg.posting.SplitBytes}),
						})
					}
				}
				for _, c := range all {
					if c.maxTs == 0 || rng.IntN(4) == 0 {
						c.round(now)
					}
				}
				if i < 150 || len(all) == 0 || i%r.c.commitsPerFlush != 0 && i < 155 {
					return
				}
				for _, c := range all {
					c.round(now)
					if _, whole := c.export(c.store, c.to, 0, now); whole != c.digest {
						t.Errorf("incarnation %d: digest of the rounds is %v, of the whole copy %v", c.inc, c.digest, whole)
					}
					if _, whole := c.export(r.store, c.inc, 0, now); whole != c.digest {
						t.Errorf("incarnation %d: digest of the rounds is %v, of the source %v", c.inc, c.digest, whole)
					}
					for range 3 {
						ts := c.base + graph.Timestamp(rng.Uint64N(uint64(now-c.base)+1))
						v := c.store.View(ts, nil)
						check(t, v, h.ps[c.inc-1], c.inc, h.graphAt(ts))
						v.Close()
					}
				}
			}
			r.run()
			if len(all) == 0 || all[0].digest.Changes == 0 {
				t.Error("no changes were copied")
			}
		})
	}
}

// TestDigest checks that a digest does not depend on the order of changes or the incarnation, but on everything else.
func TestDigest(t *testing.T) {
	op := storage.Op{Key: keys.Data(7, 3), Value: []byte("v"), Ts: 5, Complete: true}
	other := op
	other.Key = keys.Data(8, 3)
	digest := func(ops ...storage.Op) (d posting.Digest) {
		for _, op := range ops {
			d.Add(op)
		}
		return d
	}
	if digest(op) != digest(other) {
		t.Error("the digest depends on the incarnation")
	}
	second := storage.Op{Key: keys.Data(7, 4), Value: []byte("w"), Ts: 5}
	if digest(op, second) != digest(second, op) {
		t.Error("the digest depends on the order")
	}
	for i, change := range []func(*storage.Op){
		func(o *storage.Op) { o.Key = keys.Data(7, 2) },
		func(o *storage.Op) { o.Value = []byte("x") },
		func(o *storage.Op) { o.Ts = 6 },
		func(o *storage.Op) { o.Complete = false },
		func(o *storage.Op) { o.Delete = true },
		func(o *storage.Op) { o.Key, o.Value = append(bytes.Clone(o.Key), 'v'), nil },
	} {
		changed := op
		change(&changed)
		if digest(changed) == digest(op) {
			t.Errorf("change %d does not change the digest", i)
		}
	}
	if fmt.Sprint(digest(op, op)) == fmt.Sprint(digest()) {
		t.Error("adding a change twice gives the empty digest")
	}
}

// The middle of a tablet copy divides its graph nodes about evenly.
func TestMiddle(t *testing.T) {
	e := memkv.New(memkv.Config{})
	s := posting.NewStore(e, posting.Config{})
	for _, n := range []int{0, 1, 2, 1000, 5000} {
		inc := graph.Incarnation(n + 1)
		b := &storage.Batch{}
		for i := range n {
			b.SetComplete(keys.Data(inc, graph.UID(10*i+10)), record.Empty(), 1)
		}
		if err := e.Write(t.Context(), b); err != nil {
			t.Fatal(err)
		}
		middle, err := s.Middle(t.Context(), inc)
		if want := graph.UID(10 * (n/2 + 1)); err != nil || n == 0 && middle != 0 || n > 0 && max(middle, want)-min(middle, want) > graph.UID(n/10) {
			t.Errorf("%d nodes: got %s, %v; want about %s", n, middle, err, want)
		}
	}
}
