package alpha

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/alpha/shard"
	"dragg/alpha/txn"
	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/await"
	"dragg/raftgroup"
	"dragg/storage"
	"dragg/storage/badgerkv"
	"dragg/storage/memkv"
	"dragg/zero"
)

// inProcess is a complete database: a Zero and an Alpha with real Raft logs. They call each other directly, without a network.
type inProcess struct {
	*Node
	zero *zero.Server
	// kill stops both nodes. Their directories remain.
	kill func()
}

// testConfig has the settings of a test database.
type testConfig struct {
	dir          string                              // directory of the database; by default a new temporary one
	cfg          Config                              // Dir is set by start
	wrapZero     func(cluster.Zero) cluster.Zero     // wraps the Zero that the Alpha calls
	wrapEngine   func(storage.Engine) storage.Engine // wraps the engine of the shard
	onDisk       bool                                // stores posting lists on disk instead of in memory
	withoutCache bool                                // disables the cache of decoded lists

	zeroCfg zero.Config // Dir is set by start
}

// start runs a database until the test ends.
func (p testConfig) start(t testing.TB) *inProcess {
	t.Helper()
	if p.dir == "" {
		p.dir = t.TempDir()
	}
	p.zeroCfg.Dir = filepath.Join(p.dir, "zero")
	z, err := zero.Open(context.Background(), p.zeroCfg)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 2)
	go func() { ended <- z.Run(ctx) }()
	var seen cluster.Zero = z
	if p.wrapZero != nil {
		seen = p.wrapZero(z)
	}
	p.cfg.Dir = filepath.Join(p.dir, "alpha")
	n, err := p.open(ctx, seen)
	if err != nil {
		t.Fatal(err)
	}
	go func() { ended <- n.Run(ctx) }()
	stopped := false
	kill := func() {
		if stopped {
			return
		}
		stopped = true
		cancel()
		if err := errors.Join(<-ended, <-ended); err != nil {
			t.Error(err)
		}
	}
	t.Cleanup(kill)
	await.Until(t, "the node to be ready", n.peers.Ready)
	return &inProcess{Node: n, zero: z, kill: kill}
}

// open is like Open, but uses the engine that p selects.
func (p testConfig) open(ctx context.Context, z cluster.Zero) (*Node, error) {
	if p.onDisk && p.wrapEngine == nil {
		return Open(ctx, p.cfg, z)
	}
	n := newNode(ctx, p.cfg, z)
	if err := os.MkdirAll(p.cfg.Dir, 0o700); err != nil {
		return nil, err
	}
	if err := n.join(ctx); err != nil {
		return nil, err
	}
	n.engine = memkv.New(memkv.Config{})
	var err error
	if p.onDisk {
		if n.engine, err = badgerkv.Open(filepath.Join(p.cfg.Dir, "p"), badgerkv.Config{}); err != nil {
			return nil, err
		}
	}
	if p.wrapEngine != nil {
		n.engine = p.wrapEngine(n.engine)
	}
	cfg := shard.Config{Group: n.group, Horizon: p.cfg.TxnAbortAfter, Logger: n.lg}
	if p.withoutCache {
		cfg.CacheBytes = -1
	}
	n.shard, err = shard.Open(cfg, n.engine)
	if err != nil {
		return nil, err
	}
	n.raft, err = raftgroup.Open(raftgroup.Config{
		Dir: n.walDir(), Identity: n.id, OnStatus: n.signalStatus,
	}, n.shard)
	if err != nil {
		return nil, err
	}
	n.build()
	return n, n.cfg.Metrics.Register(n.metrics(), n.raft.Metrics())
}

func (p *inProcess) alter(t testing.TB, schema string) {
	t.Helper()
	if err := p.txns.Alter(context.Background(), access.System(0), &api.Operation{Schema: schema}); err != nil {
		t.Fatal(err)
	}
}

// query runs a query in a new transaction.
func (p *inProcess) query(t testing.TB, query string) string {
	t.Helper()
	resp, err := p.txns.Execute(context.Background(), access.System(0), &api.Request{Query: query, ReadOnly: true}, txn.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return string(resp.Json)
}

// set commits N-Quads in a new transaction.
func (p *inProcess) set(t testing.TB, nquads string) {
	t.Helper()
	if _, err := p.txns.Execute(context.Background(), access.System(0), setting(0, nquads, true), txn.Options{}); err != nil {
		t.Fatal(err)
	}
}

func setting(start uint64, nquads string, commit bool) *api.Request {
	return &api.Request{StartTs: start, Mutations: []*api.Mutation{{SetNquads: []byte(nquads)}}, CommitNow: commit}
}

// leaseUIDs leases the uids up to n, so that the test can write to them.
func (p *inProcess) leaseUIDs(t testing.TB, n uint64) {
	t.Helper()
	if _, err := p.zero.LeaseUIDs(context.Background(), n); err != nil {
		t.Fatal(err)
	}
	await.Until(t, "the lease to be known", func() bool { return p.shard.State().FirstUnleasedUID() > graph.UID(n) })
}

func unmarshal(t testing.TB, raw []byte, into any) {
	t.Helper()
	if err := json.Unmarshal(raw, into); err != nil {
		t.Fatalf("%s: %v", raw, err)
	}
}
