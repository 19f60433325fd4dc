package alpha

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc/codes"

	"dragg/alpha/access"
	"dragg/alpha/txn"
	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/internal/simtime"
)

// withoutTimestamps is a Zero that returns no timestamps while unavailable is true.
type withoutTimestamps struct {
	cluster.Zero
	unavailable *atomic.Bool
}

func (z withoutTimestamps) Timestamps(ctx context.Context, n uint32) (first, maxCommitTs graph.Timestamp, err error) {
	if z.unavailable.Load() {
		return 0, 0, fault.New(fault.Unavailable, "no response")
	}
	return z.Zero.Timestamps(ctx, n)
}

// A best-effort read succeeds while Zero does not respond.
func TestBestEffortNeedsNoZero(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		var off atomic.Bool
		n := testConfig{wrapZero: func(z cluster.Zero) cluster.Zero { return withoutTimestamps{z, &off} }}.start(t)
		n.alter(t, "name: string .")
		n.leaseUIDs(t, 10)
		n.set(t, `<1> <name> "x" .`)
		n.query(t, `{q(func: uid(1)) {name}}`)
		off.Store(true)
		req := &api.Request{Query: `{q(func: uid(1)) {name}}`, ReadOnly: true}
		_, err := n.txns.Execute(context.Background(), access.System(0), req, txn.Options{})
		wantCode(t, "an ordinary query", err, codes.Unavailable, "no response")
		req.BestEffort = true
		resp, err := n.txns.Execute(context.Background(), access.System(0), req, txn.Options{})
		if err != nil || string(resp.Json) != `{"q":[{"name":"x"}]}` {
			t.Errorf("best effort: %s %v", resp.GetJson(), err)
		}
	})
}

// The best-effort reads of a transaction use one snapshot, without Zero. If the replica has not reached the snapshot yet, they wait.
func TestBestEffortKeepsItsSnapshot(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		var off atomic.Bool
		n := testConfig{wrapZero: func(z cluster.Zero) cluster.Zero { return withoutTimestamps{z, &off} }}.start(t)
		n.alter(t, "name: string .")
		n.leaseUIDs(t, 10)
		n.set(t, `<1> <name> "old" .`)
		read := func(startTs uint64, bestEffort bool, want string) uint64 {
			t.Helper()
			req := &api.Request{Query: `{q(func: uid(1)) {name}}`, ReadOnly: true, BestEffort: bestEffort, StartTs: startTs}
			resp, err := n.txns.Execute(t.Context(), access.System(0), req, txn.Options{})
			if err != nil {
				t.Fatal(err)
			}
			if ts := resp.Txn.StartTs; string(resp.Json) != `{"q":[{"name":"`+want+`"}]}` || startTs != 0 && ts != startTs {
				t.Errorf("read at %d: %s at %d, want %q", startTs, resp.Json, ts, want)
			}
			return resp.Txn.StartTs
		}
		read(0, false, "old") // now the replica has applied the commit
		first := read(0, true, "old")
		n.set(t, `<1> <name> "new" .`)
		newest := read(0, false, "new")
		read(newest, true, "new") // no commit has followed, so the replica has not reached this timestamp
		off.Store(true)
		read(first, true, "old")
	})
}

// After Zero has failed, best-effort reads succeed until the replica may have reached the maximum staleness. Then they fail,
// and the node is not ready, until Zero responds again. In an idle cluster with a Zero, they always succeed.
func TestBestEffortIsBounded(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		var off atomic.Bool
		const bound = time.Second
		n := testConfig{wrapZero: func(z cluster.Zero) cluster.Zero { return withoutTimestamps{z, &off} }, cfg: Config{MaxStaleness: bound}}.start(t)
		n.alter(t, "name: string .")
		n.leaseUIDs(t, 10)
		n.set(t, `<1> <name> "x" .`)
		req := &api.Request{Query: `{q(func: uid(1)) {name}}`, ReadOnly: true, BestEffort: true}
		n.query(t, req.Query) // now the replica is known to have every commit
		answered := func() error {
			resp, err := n.txns.Execute(t.Context(), access.System(0), req, txn.Options{})
			if err == nil && string(resp.Json) != `{"q":[{"name":"x"}]}` {
				t.Errorf("best effort: %s", resp.Json)
			}
			return err
		}
		for start := time.Now(); time.Since(start) < 2*bound; time.Sleep(50 * time.Millisecond) {
			if err := answered(); err != nil {
				t.Fatalf("at rest: %v", err)
			}
		}
		off.Store(true)
		away := time.Now()
		var err error
		await.Until(t, "a best-effort read to fail", func() bool { err = answered(); return err != nil })
		elapsed := time.Since(away)
		wantCode(t, "a best-effort read beyond the bound", err, codes.Unavailable, "--max-staleness")
		if elapsed > bound+200*time.Millisecond || elapsed < bound/2 {
			t.Errorf("best-effort reads succeeded for %v without Zero, the limit is %v", elapsed, bound)
		}
		if r := n.Readiness(); r.Ready() {
			t.Error("the node is ready although it refuses best-effort reads")
		}
		off.Store(false)
		await.Until(t, "best-effort reads to be answered again", func() bool { return answered() == nil })
	})
}
