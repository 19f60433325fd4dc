package zero

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/test/bufconn"

	"dragg/cluster"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/internal/rpc"
	"dragg/internal/simtime"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
	"dragg/raftgroup/raftlog"
)

// testZeros contains the Zeros of a test on a simulated network. The test must run in simulated time.
type testZeros struct {
	t     *testing.T
	dirs  map[uint64]string
	zeros map[uint64]string // addresses by id

	failingID uint64 // id of the Zero whose Run is expected to return an error
	failure   error  // result of Run of the last killed Zero

	mu        sync.Mutex
	listeners map[string]*bufconn.Listener // listeners of the running nodes by address; guarded by mu
}

func newTestZeros(t *testing.T, n uint64) *testZeros {
	w := &testZeros{t: t, dirs: map[uint64]string{}, zeros: map[uint64]string{}, listeners: map[string]*bufconn.Listener{}}
	for id := uint64(1); id <= n; id++ {
		w.dirs[id], w.zeros[id] = t.TempDir(), fmt.Sprintf("zero%d", id)
	}
	return w
}

func (w *testZeros) dial(ctx context.Context, address string) (net.Conn, error) {
	w.mu.Lock()
	wire := w.listeners[address]
	w.mu.Unlock()
	if wire == nil {
		return nil, errors.New("nobody there")
	}
	c, err := wire.DialContext(ctx)
	if err != nil {
		return nil, err
	}
	return simtime.Delay(c, time.Millisecond), nil
}

// running is a running Zero.
type running struct {
	*Server
	kill func() // makes the Zero unreachable and stops it
}

// start starts a Zero. Its clock is correct, an hour fast or an hour slow, depending on the id.
func (w *testZeros) start(id uint64) *running {
	w.t.Helper()
	clock := func() time.Time { return time.Now().Add([]time.Duration{0, time.Hour, -time.Hour}[id%3]) }
	ctx, cancel := context.WithCancel(context.Background())
	pool := rpc.NewPool(rpc.Config{Dial: w.dial})
	s, err := Open(ctx, Config{
		Dir: w.dirs[id], My: w.zeros[id], ID: id, Zeros: w.zeros, Replicas: 3, Pool: pool, TickInterval: 20 * time.Millisecond,
		Clock: clock,
	})
	if err != nil {
		w.t.Fatal(err)
	}
	server, wire := grpc.NewServer(), bufconn.Listen(1<<20)
	s.Register(server)
	w.mu.Lock()
	w.listeners[w.zeros[id]] = wire
	w.mu.Unlock()
	ended := make(chan error, 1)
	go func() { ended <- s.Run(ctx) }()
	go func() { _ = server.Serve(wire) }() // this goroutine ends after kill
	kill := sync.OnceFunc(func() {
		w.mu.Lock()
		delete(w.listeners, w.zeros[id])
		w.mu.Unlock()
		server.Stop()
		cancel()
		err := errors.Join(<-ended, pool.Close())
		if err != nil && id != w.failingID {
			w.t.Error(err)
		}
		w.failure = err
	})
	w.t.Cleanup(kill)
	return &running{s, kill}
}

// pool returns connections on the simulated network.
func (w *testZeros) pool() *rpc.Pool {
	pool := rpc.NewPool(rpc.Config{Dial: w.dial})
	w.t.Cleanup(func() {
		if err := pool.Close(); err != nil {
			w.t.Error(err)
		}
	})
	return pool
}

// client returns a client for all Zeros, as an Alpha uses it.
func (w *testZeros) client(timeout time.Duration) *cluster.Client {
	var addresses []string
	for id := range uint64(len(w.zeros)) {
		addresses = append(addresses, w.zeros[id+1])
	}
	return cluster.NewClient(cluster.ClientConfig{Addresses: addresses, Pool: w.pool(), LeaderTimeout: timeout})
}

// startAll starts all Zeros concurrently, because Open waits until the first Zero has named the cluster.
func (w *testZeros) startAll() map[uint64]*running {
	var mu sync.Mutex
	all := map[uint64]*running{}
	var starting sync.WaitGroup
	for id := range w.zeros {
		starting.Go(func() {
			r := w.start(id)
			mu.Lock()
			defer mu.Unlock()
			all[id] = r
		})
	}
	starting.Wait()
	await.Until(w.t, "a leader that knows the versions of all Zeros", func() bool {
		return slices.ContainsFunc(slices.Collect(maps.Values(all)), func(r *running) bool {
			return r.IsLeader() && r.group.LogFormat() == fsm.LogFormat
		})
	})
	return all
}

func leaderOf(t *testing.T, all map[uint64]*running) (leader uint64) {
	t.Helper()
	await.Until(t, "a Zero leads", func() bool {
		for id, r := range all {
			if r.IsLeader() {
				leader = id
			}
		}
		return leader != 0
	})
	return leader
}

// Event streams end when their Zero loses the leadership, and a follower starts none. A follower may lag without knowing it, and
// the readers of a group would wait for the missing events. The test transfers the leadership while a stream is open.
func TestStreamEndsWithTheLeadership(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w := newTestZeros(t, 3)
		all := w.startAll()
		leader := leaderOf(t, all)
		streaming, ended := make(chan struct{}), make(chan error, 1)
		begun := sync.OnceFunc(func() { close(streaming) })
		go func() {
			ended <- all[leader].Stream(t.Context(), 1, 0, func(*pb.StreamBatch) error { begun(); return nil })
		}()
		select {
		case <-streaming:
		case err := <-ended:
			t.Fatal(err)
		}
		// The transfer fails until the leader has received messages from the others.
		await.Until(t, "the transfer", func() error { return all[leader].group.TransferLeadership(t.Context(), 0) })
		select {
		case err := <-ended:
			if fault.ClassOf(err) != fault.Unavailable {
				t.Errorf("the event stream ended with %v, want class Unavailable", err)
			}
		case <-time.After(10 * time.Second):
			t.Error("the event stream of a former leader did not end")
		}
		next := leaderOf(t, all)
		for id, z := range all {
			err := z.Stream(t.Context(), 1, 0, func(*pb.StreamBatch) error { return errEnough })
			if id == next && !errors.Is(err, errEnough) || id != next && fault.ClassOf(err) != fault.Unavailable {
				t.Errorf("event stream of Zero %d while Zero %d leads: unexpected error %v", id, next, err)
			}
		}
	})
}

var errEnough = errors.New("enough")

// define creates a predicate in group 1 and returns its epoch.
func define(ctx context.Context, t *testing.T, c *cluster.Client) uint64 {
	t.Helper()
	r, err := c.ChangeSchema(ctx, &pb.AlterRequest{Predicates: []*pb.PredicateChange{{Predicate: "p", Schema: definitionOf(types.String), Group: 1}}})
	if err != nil {
		t.Fatal(err)
	}
	return r.Tablets[0].Epoch
}

// If the leader of three Zeros is stopped repeatedly, timestamps remain unique and higher than acknowledged commits, decisions
// remain, and conflicts are still detected. Two clients allocate timestamps and commit while the test restarts the leader.
func TestLeaderFailover(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w := newTestZeros(t, 3)
		all := w.startAll()
		first := leaderOf(t, all)
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		c := w.client(20 * time.Second)
		epoch := define(ctx, t, c)
		var mu sync.Mutex
		// start timestamps that were allocated, and commit timestamps by start timestamp
		starts, commits := map[graph.Timestamp]bool{}, map[uint64]uint64{}
		var newest uint64 // highest acknowledged commit timestamp
		done := make(chan struct{})
		var clients sync.WaitGroup
		for range 2 {
			clients.Go(func() {
				for {
					select {
					case <-done:
						return
					default:
					}
					mu.Lock()
					acked := newest
					mu.Unlock()
					ts, maxCommitTs, err := c.Timestamps(ctx, 1)
					if err != nil {
						t.Error("allocating a timestamp:", err)
						return
					}
					mu.Lock()
					if starts[ts] || uint64(ts) <= acked || uint64(maxCommitTs) < acked {
						t.Errorf("start timestamp %d (repeated: %v) with maxCommitTs %d, although the commit at %d was acknowledged", ts, starts[ts], maxCommitTs, acked)
					}
					starts[ts] = true
					mu.Unlock()
					v, err := c.Commit(ctx, &pb.CommitRequest{StartTs: uint64(ts), Keys: []uint64{uint64(ts)}, Epochs: []uint64{epoch}, Groups: []uint32{1}})
					if err != nil {
						t.Error("committing:", err)
						return
					}
					if v.CommitTs != 0 {
						mu.Lock()
						commits[uint64(ts)], newest = v.CommitTs, max(newest, v.CommitTs)
						mu.Unlock()
					}
				}
			})
		}
		leader := first
		for i := range 3 {
			await.Until(t, "40 more commits", func() bool {
				mu.Lock()
				defer mu.Unlock()
				return len(commits) >= 40*(i+1)
			})
			all[leader].kill()
			old := leader
			delete(all, old)
			leader = leaderOf(t, all)
			time.Sleep(100 * time.Millisecond)
			all[old] = w.start(old)
		}
		close(done)
		clients.Wait()
		if len(commits) < 100 {
			t.Errorf("test too weak: only %d commits", len(commits))
		}
		seen := map[uint64]bool{}
		for start, commit := range commits {
			got, known, err := c.Outcome(ctx, graph.Timestamp(start))
			if err != nil || !known || uint64(got) != commit || seen[commit] {
				t.Fatalf("transaction %d committed at %d, but its outcome is now %d, known %v, error %v (repeated: %v)", start, commit, got, known, err, seen[commit])
			}
			seen[commit] = true
		}
		st, err := c.State(ctx)
		if err != nil || st.Replicas != 3 || len(st.Members) != 3 || st.Leaders[0] == 0 {
			t.Errorf("unexpected state %v, error %v", st, err)
		}
		t.Logf("%d timestamps and %d commits under three leaders", len(starts), len(commits))
	})
}

// An Alpha whose address list contains only followers finds the leader. The leader may have joined later and be in no list. The
// test uses a client that knows one follower.
func TestLeaderIsFoundThroughOthers(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w := newTestZeros(t, 3)
		all := w.startAll()
		leader := leaderOf(t, all)
		for id := range w.zeros {
			if id == leader {
				continue
			}
			c := cluster.NewClient(cluster.ClientConfig{Addresses: []string{w.zeros[id]}, Pool: w.pool(), LeaderTimeout: time.Second})
			p := cluster.Retrier{Peer: "the leader", Logger: slog.New(slog.DiscardHandler)}
			ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
			defer cancel()
			if err := p.Do(ctx, func(ctx context.Context) error { _, err := c.State(ctx); return err }); err != nil {
				t.Errorf("request through Zero %d while Zero %d leads: %v", id, leader, err)
			}
		}
	})
}

// A single Zero of three allocates no timestamps and commits no transactions while the others are down.
func TestMinorityDecidesNothing(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w := newTestZeros(t, 3)
		all := w.startAll()
		leader := leaderOf(t, all)
		for id, r := range all {
			if id != leader {
				r.kill()
			}
		}
		// The others could have elected a leader, which has allocated this timestamp.
		_, err := all[leader].Commit(t.Context(), &pb.CommitRequest{StartTs: 1 << 52})
		if class := fault.ClassOf(err); class != fault.Unavailable && class != fault.Unknown {
			t.Errorf("commit of a transaction of another leader: error %v, want class Unavailable", err)
		}
		c := w.client(300 * time.Millisecond)
		if ts, _, err := c.Timestamps(t.Context(), 1); fault.ClassOf(err) != fault.Unavailable {
			t.Errorf("timestamp request without a quorum: got %d, error %v, want class Unavailable", ts, err)
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		v, err := c.Commit(ctx, &pb.CommitRequest{StartTs: 1})
		if class := fault.ClassOf(err); err == nil || class != fault.Unknown && class != fault.Unavailable {
			t.Errorf("commit request without a quorum: reply %v, error %v", v, err)
		}
	})
}

// If the first Zero has lost its log, it does not create a new cluster while the others are running.
func TestLostFirstZero(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w := newTestZeros(t, 3)
		all := w.startAll()
		leaderOf(t, all)
		all[1].kill()
		w.dirs[1] = t.TempDir()
		pool := rpc.NewPool(rpc.Config{Dial: w.dial})
		defer func() {
			if err := pool.Close(); err != nil {
				t.Error(err)
			}
		}()
		_, err := Open(t.Context(), Config{Dir: w.dirs[1], ID: 1, Zeros: w.zeros, Pool: pool})
		if fault.ClassOf(err) != fault.Invalid {
			t.Errorf("Open created a new cluster: error %v, want class Invalid", err)
		}
	})
}

// awaitStarted waits until the replicated state contains that each Zero has a log.
func (w *testZeros) awaitStarted(all map[uint64]*running) {
	w.t.Helper()
	await.Until(w.t, "every Zero has reported its start", func() bool {
		started := 0
		for _, r := range all {
			for _, m := range r.machine.Members() {
				if m.Group == 0 && m.Started {
					started++
				}
			}
		}
		return started == len(all)*len(w.zeros)
	})
}

// A stopped Zero is listed as unresponsive until it runs again.
func TestUnresponsiveZero(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w := newTestZeros(t, 3)
		all := w.startAll()
		leader := leaderOf(t, all)
		w.awaitStarted(all)
		expect := func(want ...uint64) {
			t.Helper()
			await.Until(t, "the list of unresponsive Zeros", func() error {
				st, err := all[leader].State(t.Context())
				if err != nil {
					t.Fatal(err)
				}
				var got []uint64
				for _, m := range st.Unresponsive {
					got = append(got, m.Id)
				}
				if !slices.Equal(got, want) {
					return fmt.Errorf("got %v, want %v", got, want)
				}
				return nil
			})
		}
		expect()
		other := leader%3 + 1
		all[other].kill()
		expect(other)
		alive := 6 - leader - other
		if _, err := all[leader].RemoveMember(t.Context(), &pb.RemoveNodeRequest{Id: alive}); fault.ClassOf(err) != fault.Conflict {
			t.Errorf("removal of one of the last two responsive Zeros: error %v, want class Conflict", err)
		}
		all[other] = w.start(other)
		expect()
	})
}

// A Zero that has lost its log cannot return with the same id. It could vote twice in a term, and it lacks entries that it has
// acknowledged. The test empties the directory of a follower other than the first Zero.
func TestLostZero(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w := newTestZeros(t, 3)
		all := w.startAll()
		leaderOf(t, all)
		w.awaitStarted(all)
		all[2].kill()
		_, err := Open(t.Context(), Config{Dir: t.TempDir(), My: w.zeros[2], ID: 2, Zeros: w.zeros, Pool: w.pool()})
		if fault.ClassOf(err) != fault.Invalid || !strings.Contains(err.Error(), "remove it from the cluster") {
			t.Errorf("Open without the data of a member: unexpected error %v", err)
		}
	})
}

// All Zeros stop, and the first one, which names new clusters, loses its directory and restarts before the others. The others
// still continue the old cluster.
func TestLostZeroStartsFirst(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w := newTestZeros(t, 3)
		all := w.startAll()
		leaderOf(t, all)
		w.awaitStarted(all)
		for _, z := range all {
			z.kill()
		}
		w.dirs[1], w.failingID = t.TempDir(), 1
		lost := w.start(1)
		others := map[uint64]*running{}
		for id := uint64(2); id <= 3; id++ {
			others[id] = w.start(id)
		}
		leaderOf(t, others)
		select {
		case <-lost.commits.stopped:
		case <-time.After(20 * time.Second):
			t.Error("the Zero without its data did not stop")
		}
		lost.kill()
		if fault.ClassOf(w.failure) != fault.Invalid || !strings.Contains(w.failure.Error(), "remove it from the cluster") {
			t.Errorf("the Zero without its data stopped with unexpected error %v", w.failure)
		}
	})
}

// A follower can be moved to another machine with its directory, and the others then use its new address. The test moves two
// followers, so that the second needs the first for a quorum.
func TestZeroChangesItsAddress(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w := newTestZeros(t, 3)
		all := w.startAll()
		leader := leaderOf(t, all)
		w.awaitStarted(all)
		for id := range maps.Clone(w.zeros) {
			if id == leader {
				continue
			}
			all[id].kill()
			w.zeros = maps.Clone(w.zeros)
			w.zeros[id] = fmt.Sprintf("moved%d", id)
			all[id] = w.start(id)
			await.Until(t, fmt.Sprintf("Zero %d is reachable at its new address", id), all[id].Healthy)
		}
		st, err := w.client(20 * time.Second).State(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range st.Members {
			if m.Address != w.zeros[m.Id] {
				t.Errorf("member %v has the wrong address, want %s", m, w.zeros[m.Id])
			}
		}
	})
}

// A Zero returns an error if its directory belongs to another Zero or cluster.
func TestDirectoryOfAnotherZero(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w, o := newTestZeros(t, 3), newTestZeros(t, 3)
		all, others := w.startAll(), o.startAll()
		leaderOf(t, all)
		leaderOf(t, others)
		all[3].kill()
		others[3].kill()
		log := raftlog.Identity{Cluster: "c", Group: 2, Node: 5}
		alphas := t.TempDir()
		l, _, err := raftlog.Create(filepath.Join(alphas, "wal"), log, nil, raftlog.Checkpoint{})
		if err == nil {
			err = l.Close()
		}
		if err != nil {
			t.Fatal(err)
		}
		for _, c := range []struct {
			name, dir string
			id        uint64
			want      string
		}{
			{"other Zero", w.dirs[3], 2, "holds the log of Zero 3, not of Zero 2"},
			{"other cluster", o.dirs[3], 3, "the other Zeros belong to"},
			{"Alpha", alphas, 3, "holds the log of Alpha 5 of group 2"},
		} {
			_, err := Open(t.Context(), Config{Dir: c.dir, My: w.zeros[c.id], ID: c.id, Zeros: w.zeros, Pool: w.pool()})
			if fault.ClassOf(err) != fault.Invalid || !strings.Contains(err.Error(), c.want) {
				t.Errorf("%s: %v, want %s", c.name, err, c.want)
			}
		}
	})
}

// A change of the leading Zero does not abort transactions (docs/dql-facts.md, fact 129). The log contains all decisions, so
// the new leader detects the same conflicts.
func TestFact129TransactionsSurviveALeader(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		w := newTestZeros(t, 3)
		all := w.startAll()
		leader := leaderOf(t, all)
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		c := w.client(20 * time.Second)
		epoch := define(ctx, t, c)
		first, _, err := c.Timestamps(ctx, 3)
		if err != nil {
			t.Fatal(err)
		}
		commit := func(startTs graph.Timestamp, key uint64) *pb.CommitReply {
			v, err := c.Commit(ctx, &pb.CommitRequest{
				StartTs: uint64(startTs), Keys: []uint64{key}, Epochs: []uint64{epoch}, Groups: []uint32{1},
			})
			if err != nil {
				t.Fatal(err)
			}
			return v
		}
		if v := commit(first, 7); v.CommitTs == 0 {
			t.Fatalf("commit before the change of leader: reply %v", v)
		}
		all[leader].kill()
		delete(all, leader)
		leaderOf(t, all)
		if v := commit(first+1, 8); v.CommitTs == 0 {
			t.Errorf("transaction from the previous term without a conflict: reply %v, want a commit", v)
		}
		if v := commit(first+2, 7); v.CommitTs != 0 {
			t.Errorf("transaction from the previous term with a conflict: reply %v, want an abort", v)
		}
	})
}
