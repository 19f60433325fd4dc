package sitesim

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/dgraph-io/dgo/v250/protos/api"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/keepalive"

	"dragg/alpha"
	"dragg/alpha/access"
	"dragg/alpha/server"
	"dragg/alpha/txn"
	"dragg/graph"
	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/internal/rpc"
	"dragg/protos/pb"
	"dragg/storage/memkv"
	"dragg/zero"
)

// site is a cluster of one Zero and two groups of one Alpha.
type site struct {
	*testing.T
	net              *network
	id               graph.SiteID
	dir              string
	skew             time.Duration       // deviation of its clock
	hasAccessControl bool                // the cluster has access control
	configure        func(*alpha.Config) // changes the settings of its Alphas, unless it is nil

	addresses []string // of its Alphas for other sites, if they are other processes

	mayDiffer atomic.Bool // the test has planted a difference between the sites
	// delaysCommit delays the next commit request that has a lease, by most of the lease.
	delaysCommit atomic.Bool
	// hasConflicts makes Zero abort all merges of data, and other transactions that write several predicates.
	hasConflicts atomic.Bool
	// losesAborts makes the aborts of Alphas fail, as if these had stopped before.
	losesAborts atomic.Bool

	mu       sync.Mutex
	requests int // number of requests of clients; guarded by mu
	zero     *zero.Server
	control  zeroControl        // the Zero, also if it is another process
	alphas   [groups]*alphaNode // nil while the node is down; guarded by mu

	engines  [groups]*memkv.Engine
	replaced [groups]int        // number of times that the node of each group was replaced
	stops    [1 + groups]func() // stop the Zero and the Alphas
}

const groups = 2

// zeroControl is what operators use of a Zero.
type zeroControl interface {
	State(context.Context) (*pb.ZeroState, error)
	Move(context.Context, *pb.MoveStep) (*pb.MoveReply, error)
	Handler() http.Handler
}

// alphaNode is a running Alpha.
type alphaNode struct {
	*alpha.Node
	clients api.DgraphServer
	conn    *grpc.ClientConn // connection of clients
	ended   chan struct{}    // closed when the node has ended
}

func (s *site) name() string { return fmt.Sprintf("s%d", s.id) }

// nodeAddress returns the address of the present Alpha of a group within its site.
func (s *site) nodeAddress(group int) string {
	return fmt.Sprintf("node%d.%s", s.replaced[group], s.address(group))
}

// address returns the address of an Alpha for other sites.
func (s *site) address(group int) string {
	if s.addresses != nil {
		return s.addresses[group]
	}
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
		Replicas: 3, Logger: s.logger("zero"),
	})
	if err != nil {
		s.Fatal(err)
	}
	ctx, cancel := context.WithCancel(s.Context())
	done := make(chan error, 1)
	go func() { done <- z.Run(ctx) }()
	s.zero, s.control = z, z
	s.stops[0] = sync.OnceFunc(func() {
		cancel()
		if err := <-done; err != nil {
			s.Errorf("Zero of %s: %v", s.name(), err)
		}
	})
	<-z.Ready()
}

func (s *site) startAlpha(group int) {
	s.Helper()
	pool := rpc.NewPool(rpc.Config{Dial: s.net.dial(s.id)})
	cfg := alpha.Config{
		Dir: filepath.Join(s.dir, s.nodeAddress(group)), Engine: s.engines[group], Address: s.nodeAddress(group), Group: uint32(group + 1),
		Pool: pool, SitePool: pool, CompareInterval: 2 * time.Second, TxnAbortAfter: 5 * time.Second,
		Logger:         slog.New(slog.NewMultiHandler(s.logger(fmt.Sprint("alpha", group+1)).Handler(), differenceWatcher{s})),
		MaxHistoryDisk: 100, Access: s.hasAccessControl,
	}
	if s.configure != nil {
		s.configure(&cfg)
	}
	n, err := alpha.Open(s.Context(), cfg, conflictingZero{s.zero, s})
	if err != nil {
		s.Fatal(err)
	}
	ctx, cancel := context.WithCancel(s.Context())
	a := &alphaNode{Node: n, clients: server.NewService(n.Server()), ended: make(chan struct{})}
	var running sync.WaitGroup
	running.Go(func() {
		_ = n.Run(ctx) // after a crash or its removal, the node fails
		close(a.ended)
	})
	peers := grpc.NewServer(grpc.MaxRecvMsgSize(messageBytes),
		grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: time.Second, PermitWithoutStream: true}))
	n.RegisterPeer(peers)
	clients := grpc.NewServer(n.Server().ServerOptions()...)
	n.Server().Register(clients)
	clientAddress := "clients." + cfg.Address
	for address, g := range map[string]*grpc.Server{cfg.Address: peers, s.address(group): peers, clientAddress: clients} {
		l := s.net.listen(s.id, address)
		running.Go(func() { _ = g.Serve(l) }) // fails if the server has stopped already
	}
	a.conn, err = grpc.NewClient("passthrough:///"+clientAddress, grpc.WithContextDialer(s.net.dial(s.id)),
		grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(messageBytes)))
	if err != nil {
		s.Fatal(err)
	}
	s.setAlpha(group, a)
	s.stops[1+group] = sync.OnceFunc(func() {
		s.mu.Lock()
		if s.alphas[group] == a {
			s.alphas[group] = nil
		}
		s.mu.Unlock()
		cancel()
		peers.Stop()
		clients.Stop()
		running.Wait()
		if err := errors.Join(pool.Close(), a.conn.Close()); err != nil {
			s.Error(err)
		}
	})
}

// conflictingZero implements site.hasConflicts, site.losesAborts and site.delaysCommit.
type conflictingZero struct {
	*zero.Server
	site *site
}

func (z conflictingZero) Commit(ctx context.Context, r *pb.CommitRequest) (*pb.CommitReply, error) {
	if r.Abort && z.site.losesAborts.Load() {
		return nil, errDown
	}
	if z.site.hasConflicts.Load() && len(r.Epochs) > 1 {
		r = &pb.CommitRequest{StartTs: r.StartTs, Groups: r.Groups, Abort: true}
	}
	if r.LeaseEnd != 0 && z.site.delaysCommit.CompareAndSwap(true, false) {
		time.Sleep(3500 * time.Millisecond)
	}
	return z.Server.Commit(ctx, r)
}

func (z conflictingZero) CommitAsync(r *pb.CommitRequest, f func(*pb.CommitReply, error)) bool {
	return !z.site.delaysCommit.Load() && z.Server.CommitAsync(r, f)
}

// messageBytes is the maximum size of a message that a client or a node receives, as in the programs.
const messageBytes = 256 << 20

// client returns a connection to the next Alpha, which must be running.
func (s *site) client() *grpc.ClientConn {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.requests++
	return s.alphas[s.requests%groups].conn
}

// state returns the state of the Zero.
func (s *site) state() *pb.ZeroState {
	return retry(s.T, "the state of "+s.name(), func() (*pb.ZeroState, error) { return s.control.State(s.Context()) })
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

// restart stops all nodes, whose Alphas lose unsynced data, and starts them again.
func (s *site) restart() {
	s.Helper()
	for g := range groups {
		s.engines[g] = s.engines[g].Crash(memkv.LoseAll, 0)
	}
	s.stop()
	s.startZero()
	for g := range groups {
		s.startAlpha(g)
	}
	s.awaitReady()
}

// replace adds a node to a group, and removes the old one as soon as Zero permits it.
func (s *site) replace(group int) {
	s.Helper()
	old, stop, members := s.alphas[group], s.stops[1+group], s.state().Members
	defer stop()
	id := members[slices.IndexFunc(members, func(m *pb.Member) bool { return m.Address == s.nodeAddress(group) })].Id
	s.replaced[group]++
	s.engines[group] = memkv.New(memkv.Config{Crashable: true})
	s.startAlpha(group)
	retry(s.T, "removing a node", func() (*pb.RemoveReply, error) {
		return s.zero.RemoveMember(s.Context(), &pb.RemoveNodeRequest{Id: id, Group: uint32(group + 1)})
	})
	await.Until(s.T, "the end of the removed node", func() bool {
		select {
		case <-old.ended:
			return true
		default:
			return false
		}
	})
	s.awaitReady()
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
