package raftgroup

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/internal/seed"
	"dragg/raftgroup/raftlog"
)

// tickInterval is the length of a tick in the tested groups. An election starts after 20 to 40 ms without a leader.
const tickInterval = 2 * time.Millisecond

// cluster is a Raft group whose members are connected by a simulated network.
type cluster struct {
	t       testing.TB
	cfg     Config // configuration that all members share
	ctx     context.Context
	mu      sync.Mutex
	nodes   map[uint64]*node // running members; guarded by mu
	disks   map[uint64]*counterState
	dirs    map[uint64]string
	links   map[[2]uint64]link      // faults of each connection, by sender and receiver; guarded by mu
	streams map[*io.PipeWriter]bool // transfers of Raft snapshots in progress; guarded by mu
	common  link                    // faults that all connections have; guarded by mu
	rng     *rand.Rand              // guarded by mu
	latency time.Duration           // time that every message takes
	queue   [][]byte                // messages in flight on links without a delay, in the order of their arrival; guarded by mu
	network sync.WaitGroup          // counts the messages and the transfers of Raft snapshots in flight
	writers uint64                  // guarded by mu
	cancel  context.CancelFunc

	appendMessages atomic.Int64 // number of appends and of their responses
}

// link describes the faults of a connection.
type link struct {
	cut           bool
	drop, repeat  float64 // probabilities that a message is lost, and that it arrives twice
	delay, jitter time.Duration
	dropSnapshots bool
}

type node struct {
	*Group
	id      uint64
	machine *counters
	cancel  context.CancelFunc
	done    chan struct{}
	err     error // error of Run; valid after done is closed
}

// newCluster starts a group with the members 1 to n. A test must call it in simulated time.
func newCluster(t testing.TB, n int, cfg Config) *cluster {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	c := &cluster{
		t: t, cfg: cfg, ctx: ctx, cancel: cancel, nodes: map[uint64]*node{}, disks: map[uint64]*counterState{}, dirs: map[uint64]string{},
		links: map[[2]uint64]link{}, streams: map[*io.PipeWriter]bool{}, rng: seed.Rand(t),
	}
	def(&c.cfg.TickInterval, tickInterval)
	if _, isBenchmark := t.(*testing.B); !isBenchmark {
		c.latency = c.cfg.TickInterval / 4 // without a latency, busy writers would keep simulated time from advancing
	}
	def(&c.cfg.RetainedLogBytes, 64<<10)
	def(&c.cfg.MaxDeferredLogBytes, 512<<10)
	for i := range n {
		c.cfg.Members = append(c.cfg.Members, uint64(i+1))
	}
	for _, id := range c.cfg.Members {
		c.start(id)
	}
	t.Cleanup(c.close)
	return c
}

func (c *cluster) close() {
	for _, id := range c.running() {
		c.stop(id)
	}
	c.cancel()
	c.network.Wait()
}

// start starts a member with the data that it has stored before. If the member is not one of the first n, it waits until the
// group adds it.
func (c *cluster) start(id uint64) *node {
	c.t.Helper()
	n := c.tryStart(id)
	if n == nil {
		c.t.Fatalf("member %d did not start, because it was removed", id)
	}
	return n
}

// tryStart is like start, but returns nil if the member's log shows that it was removed from the group.
func (c *cluster) tryStart(id uint64) *node {
	c.t.Helper()
	cfg := c.cfg
	if !slices.Contains(cfg.Members, id) {
		cfg.Members, cfg.Join = nil, true
	}
	if c.dirs[id] == "" {
		c.dirs[id], c.disks[id] = filepath.Join(c.t.TempDir(), fmt.Sprint(id)), &counterState{}
	}
	cfg.Dir, cfg.Identity = c.dirs[id], raftlog.Identity{Cluster: "c", Group: 1, Node: id}
	cfg.Transport, cfg.Fetch = sender{c, id}, func(ctx context.Context, from uint64, desc, resumePoint []byte) (io.ReadCloser, error) {
		return c.fetch(ctx, id, from, desc, resumePoint)
	}
	m := openCounters(c.disks[id])
	g, err := Open(cfg, m)
	if errors.Is(err, ErrRemoved) {
		return nil
	}
	if err != nil {
		c.t.Fatalf("member %d did not start: %v", id, err)
	}
	ctx, cancel := context.WithCancel(c.ctx)
	n := &node{Group: g, id: id, machine: m, cancel: cancel, done: make(chan struct{})}
	go func() {
		n.err = g.Run(ctx)
		c.mu.Lock()
		delete(c.nodes, id)
		c.mu.Unlock()
		close(n.done)
	}()
	c.mu.Lock()
	defer c.mu.Unlock()
	c.nodes[id] = n
	return n
}

// stop stops a member. The state that its machine has not made durable is lost.
func (c *cluster) stop(id uint64) {
	n := c.node(id)
	if n == nil {
		return
	}
	n.cancel()
	<-n.done
	if n.err != nil && !errors.Is(n.err, ErrRemoved) {
		c.t.Errorf("member %d stopped with error %v", id, n.err)
	}
	if n.machine.wrong != nil {
		c.t.Errorf("member %d applied unexpected entries: %v", id, n.machine.wrong)
	}
}

func (c *cluster) node(id uint64) *node {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.nodes[id]
}

// running returns the ids of the members that are running.
func (c *cluster) running() []uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Sorted(maps.Keys(c.nodes))
}

type sender struct {
	c    *cluster
	from uint64
}

func (s sender) Send(msgs []*raftpb.Message) {
	for _, m := range msgs {
		s.c.send(s.from, m)
	}
}

func (c *cluster) send(from uint64, m *raftpb.Message) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if m.GetType() == raftpb.MsgApp || m.GetType() == raftpb.MsgAppResp {
		c.appendMessages.Add(1)
	}
	l := c.links[[2]uint64{from, m.GetTo()}]
	if c.ctx.Err() != nil || l.cut || c.rng.Float64() < l.drop+c.common.drop || l.dropSnapshots && m.GetType() == raftpb.MsgSnap {
		return
	}
	times := 1
	if c.rng.Float64() < l.repeat+c.common.repeat {
		times = 2
	}
	for range times {
		delay := l.delay + c.common.delay
		if j := l.jitter + c.common.jitter; j > 0 {
			delay += time.Duration(c.rng.Int64N(int64(j)))
		}
		b, err := proto.Marshal(m)
		if err != nil {
			c.t.Error(err)
			return
		}
		c.carry(b, delay)
	}
}

// carry delivers a message after the latency and an additional delay. Messages without a delay keep their order. The caller holds mu.
func (c *cluster) carry(b []byte, delay time.Duration) {
	if c.latency+delay == 0 {
		c.deliver(b)
		return
	}
	if delay == 0 {
		c.queue = append(c.queue, b)
	}
	c.network.Add(1)
	time.AfterFunc(c.latency+delay, func() {
		defer c.network.Done()
		c.mu.Lock()
		defer c.mu.Unlock()
		if delay == 0 { // timers that are due together run in any order
			b, c.queue = c.queue[0], c.queue[1:]
		}
		c.deliver(b)
	})
}

// deliver passes a message to its receiver. It drops the message if the link is cut or the inbox is full. The caller holds mu.
func (c *cluster) deliver(b []byte) {
	m := &raftpb.Message{}
	if err := proto.Unmarshal(b, m); err != nil {
		c.t.Error(err)
		return
	}
	to := c.nodes[m.GetTo()]
	if to == nil || c.links[[2]uint64{m.GetFrom(), m.GetTo()}].cut {
		return
	}
	now, cancel := context.WithCancel(c.ctx)
	cancel()
	if err := to.Step(now, m); err != nil && fault.ClassOf(err) == fault.Invalid {
		c.t.Error(err)
	}
}

// fetch transfers a Raft snapshot over the simulated network.
func (c *cluster) fetch(ctx context.Context, to, from uint64, desc, resumePoint []byte) (io.ReadCloser, error) {
	c.mu.Lock()
	source, cut := c.nodes[from], c.links[[2]uint64{from, to}].cut
	c.mu.Unlock()
	if source == nil || cut {
		return nil, errors.New("the source cannot be reached")
	}
	r, w := io.Pipe()
	ctx, cancel := context.WithCancel(ctx)
	c.mu.Lock()
	c.streams[w] = true
	c.mu.Unlock()
	c.network.Go(func() {
		defer cancel()
		defer func() { c.mu.Lock(); defer c.mu.Unlock(); delete(c.streams, w) }()
		if err := source.WriteSnapshot(ctx, desc, resumePoint, w); err != nil {
			w.CloseWithError(err)
			return
		}
		w.Close()
	})
	return r, nil
}

// disconnect disconnects a member from others, in both directions.
func (c *cluster) disconnect(id uint64, others ...uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, o := range others {
		c.links[[2]uint64{id, o}], c.links[[2]uint64{o, id}] = link{cut: true}, link{cut: true}
	}
}

// isolate disconnects a member from all others.
func (c *cluster) isolate(id uint64) {
	var others []uint64
	for o := range uint64(12) {
		if o != id {
			others = append(others, o)
		}
	}
	c.disconnect(id, others...)
}

func (c *cluster) heal() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.links, c.common = map[[2]uint64]link{}, link{}
}

func (c *cluster) everyLink(l link) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.common = l
}

// await is await.Until, and adds the status of the members to a failure.
func (c *cluster) await(event string, cond func() bool) {
	c.t.Helper()
	if err := await.Poll(event, cond); err != nil {
		c.t.Fatalf("%v\n%s", err, c.describe())
	}
}

// awaitEnd waits until a member has stopped without a call of stop.
func (c *cluster) awaitEnd(n *node) {
	c.t.Helper()
	c.await(fmt.Sprintf("member %d stops", n.id), func() bool {
		select {
		case <-n.done:
			return true
		default:
			return false
		}
	})
}

func (c *cluster) describe() string {
	var b bytes.Buffer
	for _, id := range c.running() {
		if n := c.node(id); n != nil {
			total, h := n.machine.sum()
			fmt.Fprintf(&b, "member %d: %+v total %d hash %x\n", id, n.Status(), total, h[:4])
		}
	}
	return b.String()
}

// awaitLeader waits until the group has a leader that is not in excluded, and returns it.
func (c *cluster) awaitLeader(excluded ...uint64) *node {
	c.t.Helper()
	var found *node
	c.await("a leader", func() bool {
		found = nil
		for _, id := range c.running() {
			n := c.node(id)
			if n == nil || slices.Contains(excluded, id) {
				continue
			}
			if s := n.Status(); s.IsLeader && (found == nil || s.Term > found.Status().Term) {
				found = n
			}
		}
		return found != nil
	})
	return found
}

// change requests a membership change from the leader. If it fails for a temporary reason, change repeats it.
func (c *cluster) change(changes ...*raftpb.ConfChangeSingle) {
	c.t.Helper()
	var err error
	c.await("a change of the members", func() bool {
		ctx, cancel := context.WithTimeout(c.ctx, 5*time.Second)
		defer cancel()
		err = c.awaitLeader().ChangeMembers(ctx, &raftpb.ConfChangeV2{Changes: changes})
		if err != nil && fault.ClassOf(err) != fault.Unavailable {
			c.t.Fatalf("member change: %v", err)
		}
		return err == nil
	})
}

func addLearner(id uint64) *raftpb.ConfChangeSingle {
	return &raftpb.ConfChangeSingle{Type: raftpb.ConfChangeAddLearnerNode.Enum(), NodeId: &id}
}

func addVoter(id uint64) *raftpb.ConfChangeSingle {
	return &raftpb.ConfChangeSingle{Type: raftpb.ConfChangeAddNode.Enum(), NodeId: &id}
}

func remove(id uint64) *raftpb.ConfChangeSingle {
	return &raftpb.ConfChangeSingle{Type: raftpb.ConfChangeRemoveNode.Enum(), NodeId: &id}
}

var errCut = errors.New("the connection was cut")

// breakStreams interrupts all transfers of Raft snapshots, and returns their number.
func (c *cluster) breakStreams() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	for w := range c.streams {
		w.CloseWithError(errCut)
	}
	return len(c.streams)
}
