package scale

import (
	"context"
	"fmt"
	"hash/fnv"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"dragg/cluster"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/protos/pb"
	"dragg/schema"
)

const (
	replicas = 3
	// Intervals of a real group's leader; see package alpha/leader.
	reportInterval       = 500 * time.Millisecond
	reportsPerLoadReport = 8
	// copyBytesPerSecond is the speed at which a group receives a tablet: the default of --move-rate.
	copyBytesPerSecond = 64 << 20
	// meanTabletBytes is the mean size of a tablet.
	meanTabletBytes = 200 << 20
)

// modelCluster is a Zero with modelled groups of Alphas.
type modelCluster struct {
	ctx    context.Context // ends all groups
	zero   cluster.Zero
	wg     sync.WaitGroup
	groups []*group
	// streamBytes is the size of all batches that the groups have received.
	streamBytes atomic.Int64
	// streamBatches is the number of these batches.
	streamBatches atomic.Int64

	movesMu   sync.Mutex
	moves     int // guarded by movesMu; number of tablets that are being copied
	peakMoves int // guarded by movesMu; the maximum of moves so far
}

// group models the Alphas of a group.
type group struct {
	c  *modelCluster
	id uint32

	mu      sync.Mutex
	nodes   []uint64              // guarded by mu; the first one leads
	down    map[uint64]bool       // guarded by mu; nodes that do not respond
	seq     uint64                // guarded by mu; last received event
	tablets map[uint64]*pb.Tablet // guarded by mu; tablets of this group, by incarnation
	moves   map[uint64]bool       // guarded by mu; moves to this group that are in progress
}

// newModelCluster returns a cluster without groups. The groups end with ctx.
func newModelCluster(ctx context.Context, zero cluster.Zero) *modelCluster {
	return &modelCluster{ctx: ctx, zero: zero}
}

// addGroups adds and starts n groups.
func (c *modelCluster) addGroups(n int) error {
	for range n {
		g, err := c.addGroup()
		if err != nil {
			return err
		}
		g.start()
	}
	return nil
}

// addGroup adds a group whose Alphas have joined, but do not run until start.
func (c *modelCluster) addGroup() (*group, error) {
	g := &group{
		c: c, id: uint32(len(c.groups) + 1), down: map[uint64]bool{}, tablets: map[uint64]*pb.Tablet{}, moves: map[uint64]bool{},
	}
	for range replicas {
		if err := g.addNode(); err != nil {
			return nil, err
		}
	}
	c.groups = append(c.groups, g)
	return g, nil
}

func (g *group) start() {
	g.c.wg.Go(g.receiveEvents)
	g.c.wg.Go(g.report)
}

// wait waits until all groups have ended.
func (c *modelCluster) wait() { c.wg.Wait() }

// countMoves changes the number of tablets that are being copied.
func (c *modelCluster) countMoves(change int) {
	c.movesMu.Lock()
	defer c.movesMu.Unlock()
	c.moves += change
	c.peakMoves = max(c.peakMoves, c.moves)
}

// mostMoves returns the highest number of tablets that were copied at the same time.
func (c *modelCluster) mostMoves() int {
	c.movesMu.Lock()
	defer c.movesMu.Unlock()
	return c.peakMoves
}

// addNode adds an Alpha to the group.
func (g *group) addNode() error {
	g.mu.Lock()
	defer g.mu.Unlock()
	nonce := uint64(g.id)<<32 + uint64(len(g.nodes)) + 1
	r, err := g.c.zero.JoinAlpha(g.c.ctx, &pb.JoinRequest{Address: fmt.Sprintf("alpha-%d:7080", nonce), Group: g.id, Nonce: nonce})
	if err != nil {
		return err
	}
	g.nodes = append(g.nodes, r.NodeId)
	return nil
}

// addTablets creates the predicates from first to last, exclusive, in one schema change.
func (c *modelCluster) addTablets(first, last int) error {
	a := &pb.AlterRequest{}
	for i := first; i < last; i++ {
		a.Predicates = append(a.Predicates, definition(i))
	}
	r, err := c.zero.ChangeSchema(c.ctx, a)
	if err == nil && r.Stale {
		err = fmt.Errorf("predicate %s exists", r.StalePredicate)
	}
	return err
}

func definition(i int) *pb.PredicateChange {
	def := &schema.Predicate{Name: graph.Pred(fmt.Sprintf("some.predicate.%d", i)), Type: types.String}
	return &pb.PredicateChange{Predicate: def.Name.Name, Schema: def.AppendBinary(nil)}
}

// commit commits n transactions, one after the other, each in one group.
func (c *modelCluster) commit(n int) error {
	for i := range n {
		ts, _, err := c.zero.Timestamps(c.ctx, 1)
		if err != nil {
			return err
		}
		r := &pb.CommitRequest{StartTs: uint64(ts), Keys: []uint64{uint64(i)}, Groups: []uint32{uint32(i%len(c.groups) + 1)}}
		if _, err := c.zero.Commit(c.ctx, r); err != nil {
			return err
		}
		time.Sleep(time.Millisecond)
	}
	return nil
}

// bytesOf returns the size of a tablet's data. Sizes are uniformly distributed up to twice the mean.
func bytesOf(t *pb.Tablet) int64 {
	h := fnv.New32a()
	h.Write([]byte(t.Predicate))
	return 2 * meanTabletBytes * int64(h.Sum32()%1000) / 1000
}

// receiveEvents models the leader of the group, which replicates the events and begins the moves.
func (g *group) receiveEvents() {
	for g.c.ctx.Err() == nil {
		g.mu.Lock()
		seq := g.seq
		g.mu.Unlock()
		_ = g.c.zero.Stream(g.c.ctx, graph.GroupID(g.id), seq, func(b *pb.StreamBatch) error {
			g.c.streamBytes.Add(int64(proto.Size(b)))
			g.c.streamBatches.Add(1)
			g.apply(b)
			return g.c.ctx.Err()
		}) // the next iteration connects again
		_ = sleep(g.c.ctx, time.Second)
	}
}

func (g *group) apply(b *pb.StreamBatch) {
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, e := range b.Events {
		g.seq = e.Seq
		if e.TabletSet == nil {
			continue
		}
		t := e.TabletSet.Tablet
		for _, p := range t.PreviousCopies {
			delete(g.tablets, p.Incarnation)
		}
		if t.Group == g.id {
			g.tablets[t.Incarnation] = t
		}
		if m := t.Move; m.GetTo() == g.id && !g.moves[m.Id] {
			g.moves[m.Id] = true
			g.c.wg.Go(func() { g.receiveTablet(t) })
		}
	}
}

// receiveTablet models the move of a tablet to this group.
func (g *group) receiveTablet(t *pb.Tablet) {
	g.c.countMoves(1)
	defer g.c.countMoves(-1)
	defer func() {
		g.mu.Lock()
		defer g.mu.Unlock()
		delete(g.moves, t.Move.Id)
	}()
	if sleep(g.c.ctx, time.Second+time.Duration(bytesOf(t))*time.Second/copyBytesPerSecond) != nil {
		return
	}
	step := &pb.MoveStep{Predicate: t.Predicate, Id: t.Move.Id, Kind: pb.MoveKind_MOVE_FENCE}
	r, err := g.c.zero.Move(g.c.ctx, step)
	if err != nil {
		return // the move has ended
	}
	_ = sleep(g.c.ctx, 50*time.Millisecond)
	step.Kind, step.Epoch, step.Source, step.Destination = pb.MoveKind_MOVE_CUTOVER, r.Tablet.Epoch, &pb.Digest{}, &pb.Digest{}
	_, _ = g.c.zero.Move(g.c.ctx, step) // Zero has lifted the fence if this fails
}

// report models the reports and acknowledgements of the group's leader.
func (g *group) report() {
	for round := int(g.id); ; round++ {
		r, ack := g.nextReport(round%reportsPerLoadReport == 0)
		if g.hasQuorum() {
			_ = g.c.zero.Report(g.c.ctx, r)        // the next report contains the same data
			_ = g.c.zero.Acknowledge(g.c.ctx, ack) // the next acknowledgement covers these events, too
		}
		if sleep(g.c.ctx, reportInterval) != nil {
			return
		}
	}
}

func (g *group) nextReport(withLoads bool) (*pb.GroupReport, *pb.StreamAck) {
	g.mu.Lock()
	defer g.mu.Unlock()
	r := &pb.GroupReport{Group: g.id, Leader: g.nodes[0]}
	for m := range g.moves {
		r.Moves = append(r.Moves, &pb.MoveProgress{Id: m})
	}
	for n := range g.down {
		r.Unresponsive = append(r.Unresponsive, n)
	}
	if withLoads {
		for id, t := range g.tablets {
			r.Tablets = append(r.Tablets, &pb.TabletLoad{Incarnation: id, Bytes: bytesOf(t)})
		}
	}
	return r, &pb.StreamAck{Group: g.id, Seq: g.seq, Leader: g.nodes[0]}
}

// setDown stops or starts a node of the group.
func (g *group) setDown(node int, down bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if down {
		g.down[g.nodes[node]] = true
	} else {
		delete(g.down, g.nodes[node])
	}
}

func (g *group) hasQuorum() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return 2*len(g.down) < len(g.nodes)
}

// bytes returns the size of the group's data.
func (g *group) bytes() (sum int64) {
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, t := range g.tablets {
		sum += bytesOf(t)
	}
	return sum
}

func sleep(ctx context.Context, d time.Duration) error {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-t.C:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
