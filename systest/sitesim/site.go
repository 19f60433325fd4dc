package sitesim

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc"
	"google.golang.org/grpc/keepalive"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/server"
	"dragg/alpha/txn"
	"dragg/cluster/rpc"
	"dragg/graph"
	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/storage/memkv"
	"dragg/zero"
)

// site is a cluster of one Zero and two groups of one Alpha.
type site struct {
	*testing.T
	net              *network
	id               graph.SiteID
	dir              string
	skew             time.Duration // deviation of its clock
	hasAccessControl bool          // the cluster has access control

	mu       sync.Mutex
	requests int // number of requests of clients; guarded by mu
	zero     *zero.Server
	alphas   [groups]*alphaNode // nil while the node is down; guarded by mu

	engines [groups]*memkv.Engine
	stops   [1 + groups]func() // stop the Zero and the Alphas
}

const groups = 2

// alphaNode is a running Alpha.
type alphaNode struct {
	*alpha.Node
	clients api.DgraphServer
}

func (s *site) name() string { return fmt.Sprintf("s%d", s.id) }

// address returns the address of an Alpha for other nodes.
func (s *site) address(group int) string {
	return fmt.Sprintf("alpha%d.%s.test:7080", group+1, s.name())
}

func (s *site) logger(node string) *slog.Logger {
	if !testing.Verbose() {
		return slog.New(slog.DiscardHandler)
	}
	return slog.New(slog.NewTextHandler(s.Output(), nil)).With("site", s.id, "at", node)
}

func (s *site) startZero() {
	s.Helper()
	z, err := zero.Open(s.Context(), zero.Config{
		Dir: filepath.Join(s.dir, s.name(), "zero"), Clock: func() time.Time { return time.Now().Add(s.skew) }, RebalanceInterval: -1,
		Logger: s.logger("zero"),
	})
	if err != nil {
		s.Fatal(err)
	}
	ctx, cancel := context.WithCancel(s.Context())
	done := make(chan error, 1)
	go func() { done <- z.Run(ctx) }()
	s.zero = z
	s.stops[0] = func() {
		cancel()
		if err := <-done; err != nil {
			s.Errorf("Zero of %s: %v", s.name(), err)
		}
	}
	<-z.Ready()
}

func (s *site) startAlpha(group int) {
	s.Helper()
	pool := rpc.NewPool(rpc.Config{Dial: s.net.dial(s.id)})
	n, err := alpha.Open(s.Context(), alpha.Config{
		Dir: filepath.Join(s.dir, s.address(group)), Engine: s.engines[group], Address: s.address(group), Group: uint32(group + 1),
		Pool: pool, SitePool: pool, CompareInterval: -1, Logger: s.logger(fmt.Sprint("alpha", group+1)), TxnAbortAfter: 5 * time.Second,
		MaxHistoryDisk: 100, Access: s.hasAccessControl,
	}, s.zero)
	if err != nil {
		s.Fatal(err)
	}
	ctx, cancel := context.WithCancel(s.Context())
	done := make(chan error, 2)
	go func() { done <- n.Run(ctx) }()
	g := grpc.NewServer(grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: time.Second, PermitWithoutStream: true}))
	n.RegisterPeer(g)
	l := s.net.listen(s.id, s.address(group))
	go func() { done <- g.Serve(l) }()
	s.setAlpha(group, &alphaNode{n, server.NewService(n.Server())})
	s.stops[1+group] = func() {
		s.setAlpha(group, nil)
		cancel()
		g.Stop()
		<-done // after a crash, the node fails
		<-done
		if err := pool.Close(); err != nil {
			s.Error(err)
		}
	}
}

func (s *site) setAlpha(group int, n *alphaNode) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.alphas[group] = n
}

func (s *site) start() {
	s.Helper()
	s.startZero()
	for g := range groups {
		s.engines[g] = memkv.New(memkv.Config{Crashable: true})
		s.startAlpha(g)
	}
	s.awaitReady()
}

func (s *site) awaitReady() {
	for _, a := range s.alphas {
		await.Until(s.T, "a ready Alpha", a.Ready)
	}
}

func (s *site) stop() {
	for i := groups; i >= 0; i-- {
		s.stops[i]()
	}
}

// crash stops an Alpha, which loses unsynced data, and starts it again after a while.
func (s *site) crash(rng *rand.Rand) {
	s.Helper()
	g := rng.IntN(groups)
	loss := []memkv.Loss{memkv.LoseNothing, memkv.LoseSuffix, memkv.LoseAny, memkv.LoseAll, memkv.LoseAnyOps}[rng.IntN(5)]
	next := s.engines[g].Crash(loss, rng.Uint64())
	s.stops[1+g]()
	s.engines[g] = next
	time.Sleep(time.Duration(rng.IntN(1000)) * time.Millisecond)
	s.startAlpha(g)
}

var errDown = errors.New("the node is down")

// query sends a request to the next Alpha, with all permissions.
func (s *site) query(ctx context.Context, r *api.Request) (*api.Response, error) {
	s.mu.Lock()
	a := s.alphas[s.requests%groups]
	s.requests++
	s.mu.Unlock()
	if a == nil {
		return nil, errDown
	}
	resp, err := a.Executor().Execute(ctx, access.System(0), r, txn.Options{})
	return resp, fault.ToGRPC(err)
}

// retry repeats a function until it succeeds, and returns its result.
func retry[T any](t *testing.T, what string, fn func() (T, error)) (v T) {
	t.Helper()
	await.Until(t, what, func() (err error) {
		v, err = fn()
		return err
	})
	return v
}
