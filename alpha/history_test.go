package alpha

import (
	"context"
	"math"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/internal/simtime"
	"dragg/systest/history"
)

// The results of random concurrent transactions must be possible under strong snapshot isolation, for every kind of index. A
// transaction must also see its own writes. The test requires a minimum number of commits, conflicts and queries of each kind.
func TestHistoryIsSnapshotIsolation(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w := &workload{nodes: 7, leavesOpen: true}
		w.n = testConfig{onDisk: true, cfg: Config{TxnAbortAfter: 2 * time.Second}}.start(t)
		r := w.run(t, 8, 60)
		t.Log(r, w.actionCounts)
		if len(r.Violations) > 0 {
			t.Error(r)
		}
		if r.Committed < 100 || r.Failed < 20 || r.Unknown > 0 || r.Own < 15 {
			t.Errorf("too few transactions: %v", r)
		}
		for _, what := range []string{
			"commit now", "discarded", "abandoned", "read only", "best effort", "node", "eq", "eq upsert", "range", "between", "has",
			"count", "element", "uid_in",
		} {
			if w.actionCounts[what] < 3 {
				t.Errorf("%s occurred %d times", what, w.actionCounts[what])
			}
		}
		await.Until(t, "abandoned transactions to be aborted", func() bool { n, _ := w.n.shard.PendingStats(); return n == 0 })
	})
}

// While indexes, reverse edges and counts are dropped and built again, queries may fail if an index is missing, but their
// results must not be wrong.
func TestHistoryWhileIndexesAreBuilt(t *testing.T) {
	w := &workload{nodes: 5, allowFailures: true}
	w.n = testConfig{}.start(t)
	ctx, cancel := context.WithTimeout(context.Background(), await.Limit)
	defer cancel()
	w.prepare(t, ctx)
	done, built := make(chan struct{}), atomic.Int64{}
	var altering sync.WaitGroup
	altering.Go(func() {
		for {
			for _, text := range []string{"name: string .\nage: int .\nknows: [uid] .", workloadSchema} {
				select {
				case <-done:
					return
				case <-time.After(15 * time.Millisecond):
				}
				err := w.n.txns.Alter(ctx, access.System(0), &api.Operation{Schema: text})
				if err != nil && fault.ClassOf(err) != fault.Unavailable {
					t.Error(err)
				}
				if err == nil {
					built.Add(1)
				}
			}
		}
	})
	for few := true; few && ctx.Err() == nil; few = built.Load() < 6 {
		w.clients(t, 6, 100)
	}
	close(done)
	altering.Wait()
	w.n.alter(t, workloadSchema)
	w.allowFailures = false
	r := w.check(t)
	t.Log(r, w.actionCounts, built.Load(), "schema changes")
	if len(r.Violations) > 0 {
		t.Error(r)
	}
	if r.Committed < 60 || built.Load() < 6 || w.actionCounts["eq"] < 3 || w.actionCounts["count"] < 3 {
		t.Errorf("too few transactions: %v, %d schema changes", r, built.Load())
	}
}

// After restarts during the workload, no acknowledged write may be lost, and no other write may appear.
func TestHistoryAcrossRestarts(t *testing.T) {
	w := &workload{nodes: 5, leavesOpen: true}
	p := testConfig{dir: t.TempDir(), onDisk: true, cfg: Config{TxnAbortAfter: time.Minute}}
	w.n = p.start(t)
	ctx, cancel := context.WithTimeout(context.Background(), await.Limit)
	defer cancel()
	w.prepare(t, ctx)
	for life := range 3 {
		if life > 0 {
			w.n = p.start(t)
		}
		runCtx, stop := context.WithCancel(ctx)
		w.ctx, w.allowFailures = runCtx, true
		var stopping sync.WaitGroup
		before := w.count(string(history.OK))
		stopping.Go(func() {
			if err := await.Poll("40 more commits", func() bool { return w.count(string(history.OK)) >= before+40 }); err != nil {
				t.Error(err)
			}
			w.n.kill()
			stop()
		})
		w.clients(t, 6, math.MaxInt) // until the restart
		stopping.Wait()
	}
	w.n, w.ctx, w.allowFailures = p.start(t), ctx, false
	w.clients(t, 4, 20)
	r := w.check(t)
	t.Log(r, w.actionCounts)
	if len(r.Violations) > 0 {
		t.Error(r)
	}
	if r.Committed < 40 || w.actionCounts[string(history.Unknown)] == 0 {
		t.Errorf("too few transactions: %v", r)
	}
}
