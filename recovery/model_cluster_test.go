package recovery

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/test/bufconn"

	"dragg/alpha"
	"dragg/internal/await"
	"dragg/internal/rpc"
	"dragg/protos/pb"
	"dragg/zero"
)

// testCluster is a Zero and Alphas in this process, with their data on disk.
type testCluster struct {
	*testing.T
	dir       string
	history   time.Duration
	listeners sync.Map // *bufconn.Listener by address
	zero      *zero.Server
	stopZero  func()
	alphas    []*testAlpha
}

// testAlpha is an Alpha that runs or has stopped.
type testAlpha struct {
	*alpha.Node
	name      string
	group     uint32
	stop      func()
	isStopped bool
	moment    int // index of the last moment of the model before it stopped
}

var discard = slog.New(slog.DiscardHandler)

func startCluster(t *testing.T, history time.Duration) *testCluster {
	t.Helper()
	c := &testCluster{T: t, dir: t.TempDir(), history: history}
	var err error
	c.zero, err = zero.Open(t.Context(), zero.Config{Dir: filepath.Join(c.dir, "zero"), RebalanceInterval: -1, Replicas: 3, Logger: discard})
	c.must(err)
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() {
		if err := c.zero.Run(ctx); err != nil {
			t.Error(err)
		}
	})
	c.stopZero = func() {
		cancel()
		running.Wait()
	}
	t.Cleanup(c.stop)
	<-c.zero.Ready()
	return c
}

func (c *testCluster) must(err error) {
	c.Helper()
	if err != nil {
		c.Fatal(err)
	}
}

func (c *testCluster) stop() {
	for _, a := range c.alphas {
		a.stop()
	}
	c.stopZero()
}

func (c *testCluster) dial(ctx context.Context, address string) (net.Conn, error) {
	l, ok := c.listeners.Load(address)
	if !ok {
		return nil, errors.New("unreachable")
	}
	return l.(*bufconn.Listener).DialContext(ctx)
}

// addAlpha starts a new member of a group.
func (c *testCluster) addAlpha(group uint32, isLearner bool) *testAlpha {
	c.Helper()
	return c.startAlpha(fmt.Sprintf("group%d-node%d", group, len(c.alphas)+1), group, isLearner)
}

func (c *testCluster) startAlpha(name string, group uint32, isLearner bool) *testAlpha {
	c.Helper()
	a := &testAlpha{name: name, group: group}
	pool := rpc.NewPool(rpc.Config{Dial: c.dial})
	var err error
	a.Node, err = alpha.Open(c.Context(), alpha.Config{
		Dir: filepath.Join(c.dir, a.name), Address: a.name + ":7080", Group: group, Learner: isLearner, Pool: pool, TxnAbortAfter: c.history,
		CompareInterval: -1, MemoryBytes: 128 << 20, Logger: discard,
	}, c.zero)
	c.must(err)
	peers := grpc.NewServer(grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: time.Second, PermitWithoutStream: true}))
	a.RegisterPeer(peers)
	l := bufconn.Listen(1 << 20)
	c.listeners.Store(a.name+":7080", l)
	ctx, cancel := context.WithCancel(c.Context())
	var running sync.WaitGroup
	running.Go(func() { _ = a.Run(ctx) })     // fails after its removal
	running.Go(func() { _ = peers.Serve(l) }) // fails if the server has stopped already
	a.stop = sync.OnceFunc(func() {
		a.isStopped = true
		cancel()
		peers.Stop()
		running.Wait()
		if err := pool.Close(); err != nil {
			c.Error(err)
		}
	})
	c.alphas = append(c.alphas, a)
	await.Until(c.T, "a ready Alpha", a.Ready)
	return a
}

func (c *testCluster) state() *pb.ZeroState {
	c.Helper()
	st, err := c.zero.State(c.Context())
	c.must(err)
	return st
}

// remove removes an Alpha from the cluster, as soon as Zero permits it.
func (c *testCluster) remove(a *testAlpha) {
	c.Helper()
	members := c.state().Members
	id := members[slices.IndexFunc(members, func(m *pb.Member) bool { return m.Address == a.name+":7080" })].Id
	await.Until(c.T, "the removal of a node", func() error {
		_, err := c.zero.RemoveMember(c.Context(), &pb.RemoveNodeRequest{Id: id, Group: a.group})
		return err
	})
}

// catchUp waits until the running Alphas have all commits.
func (c *testCluster) catchUp() {
	c.Helper()
	for _, a := range c.alphas {
		if !a.isStopped {
			await.Until(c.T, a.name+" catches up", func() error { return a.Executor().CatchUp(c.Context()) })
		}
	}
}
