package sim

import (
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/turn"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
	"dragg/schema"
	"dragg/zero/state"
)

// zero is the in-memory state of a Zero process.
type zero struct {
	*state.Machine
	dir string
	// State of a leader: timestamps in [next, bound) are leased. maxCommitTs is the highest timestamp allocated for a commit or
	// another change.
	term, next, bound, maxCommitTs uint64
	firstTs                        uint64 // first timestamp of the term
	turns                          turn.Table
}

// openZero opens a Zero's state machine from its last snapshot.
func (c *cluster) openZero(n *node) error {
	m, err := state.Open(n.zero.dir, nil, c.consts.oracle)
	if err != nil {
		return err
	}
	m.BatchEvents = c.consts.events
	n.zero = &zero{Machine: m, dir: n.zero.dir}
	n.machine = m
	return nil
}

// leadZero starts a term. All entries of earlier terms must have been applied.
func (c *cluster) leadZero(n *node, term int) {
	bound, _, _ := n.zero.Bounds()
	limit := uint64(bound) + timestampLease
	if _, err := c.toZero(n, &pb.ZeroEntry{Term: &pb.Term{TsBound: limit}}); err != nil || !c.zeros.leads(n, term) {
		return
	}
	z := n.zero
	z.term, z.next, z.bound, z.maxCommitTs, z.firstTs = uint64(term), uint64(bound), limit, uint64(bound)-1, uint64(bound)
	z.turns.Reset(bound)
	life := n.startCount
	c.w.start("move guard", func(t *fiber) { c.guard(t, n, life, term) })
}

const timestampLease = 200

// toZero proposes an entry to the Zeros.
func (c *cluster) toZero(n *node, e *pb.ZeroEntry) (any, error) {
	b, err := proto.Marshal(e)
	if err != nil {
		return nil, err
	}
	res, err := c.zeros.propose(n, b)
	if err != nil {
		return nil, err
	}
	if refused, ok := res.(error); ok {
		return nil, refused
	}
	if c.plan.Removals && e.Commits == nil {
		c.checkOwners(n)
	}
	return res, nil
}

// allocateTimestamp allocates a timestamp. commits specifies that it is for a commit or another change. maxCommitTs is the highest
// timestamp that was previously allocated for such a change.
func (c *cluster) allocateTimestamp(n *node, commits bool) (ts, maxCommitTs graph.Timestamp, err error) {
	z := n.zero
	if z.next == 0 || !c.zeros.leads(n, int(z.term)) && c.w.chance(2) { // a deposed leader may not know its successor yet
		return 0, 0, errNotLeading
	}
	if z.next >= z.bound {
		limit := z.bound + timestampLease
		if _, err := c.toZero(n, &pb.ZeroEntry{Lease: &pb.Lease{TsBound: limit}}); err != nil {
			return 0, 0, err
		}
		z.bound = max(z.bound, limit)
	}
	ts, maxCommitTs = graph.Timestamp(z.next), graph.Timestamp(z.maxCommitTs)
	z.next++
	if commits {
		z.maxCommitTs = uint64(ts)
	}
	return ts, maxCommitTs, nil
}

// startTimestamp allocates a start timestamp. It then checks that the node is still the leader with a quorum.
func (c *cluster) startTimestamp(t *fiber, n *node) (ts, maxCommitTs graph.Timestamp, err error) {
	term := int(n.zero.term)
	if ts, maxCommitTs, err = c.allocateTimestamp(n, false); err != nil {
		return 0, 0, err
	}
	t.sleep(c.w.between(shortDelay, longDelay))
	if !c.planted(bugUnconfirmed) && (!c.zeros.leads(n, term) || !c.zeros.quorum(n)) {
		return 0, 0, errNotLeading
	}
	return ts, maxCommitTs, nil
}

// commit requests the decision on a transaction from the leader.
func (c *cluster) commit(n *node, r *pb.CommitRequest) (*pb.CommitReply, error) {
	ts, _, err := c.allocateTimestamp(n, true)
	if err != nil {
		return nil, fault.Wrap(fault.Unavailable, err)
	}
	if r.StartTs >= uint64(ts) { // like zero.Server.Commit: this leader was replaced and does not know newer timestamps
		return nil, errNotLeading
	}
	r = proto.CloneOf(r)
	r.CommitTs = uint64(ts)
	if c.planted(bugNoEpochs) {
		r.Epochs = nil
	}
	r.Epochs = slices.DeleteFunc(r.Epochs, func(e uint64) bool { return slices.Contains(c.ignoredEpochs, e) })
	if c.planted(bugLostConflicts) && r.StartTs < n.zero.firstTs {
		r.Keys = nil
	}
	if !r.Abort && !n.zero.turns.Close(graph.Timestamp(r.StartTs), r.Turn, r.Groups) {
		r.Keys, r.Epochs = nil, []uint64{endedEpoch}
	}
	r.Turn = 0 // the log has no turns
	res, err := c.toZero(n, &pb.ZeroEntry{Commits: &pb.CommitBatch{Requests: []*pb.CommitRequest{r}}})
	if err != nil {
		return nil, err
	}
	n.zero.turns.Remove(graph.Timestamp(r.StartTs))
	reply := res.([]*pb.CommitReply)[0]
	c.w.trace("%s: decision on %d: %v", n.name, r.StartTs, reply)
	return reply, nil
}

// move executes one step of a move at the leader.
func (c *cluster) move(n *node, m *pb.MoveStep) (*pb.MoveReply, error) {
	ts, _, err := c.allocateTimestamp(n, true)
	if err != nil {
		return nil, err
	}
	m = proto.CloneOf(m)
	m.Ts = uint64(ts)
	before := n.zero.Tablet(graph.Pred(m.Predicate)).GetMove()
	if c.planted(bugLastChunk) || c.planted(bugEmptyUpperPart) {
		m.Destination = m.Source
	}
	res, err := c.toZero(n, &pb.ZeroEntry{Move: m, Format: fsm.RecheckFormat})
	if err != nil {
		return nil, err
	}
	reply := res.(*pb.MoveReply)
	c.w.trace("%s: %v at %d: %v", n.name, m.Kind, m.Ts, reply.Tablet)
	if m.Kind == pb.MoveKind_MOVE_FENCE && c.planted(bugAllocatedFence) {
		reply = proto.CloneOf(reply)
		reply.Tablet.Move.Fence = min(reply.Tablet.Move.Fence, m.Ts)
	}
	if m.Kind == pb.MoveKind_MOVE_CUTOVER && reply.Tablet.Incarnation == m.Id {
		c.counts[kindOf(before)+" completed"]++
	}
	if at := reply.Tablet.Move.GetJoinAt(); at != 0 && c.planted(bugUnfencedUpperPart) {
		upper := n.zero.Tablet(graph.Pred(schema.PartName(m.Predicate, graph.UID(at))))
		c.ignoredEpochs = append(c.ignoredEpochs, upper.GetEpoch())
	}
	return reply, nil
}

// alter executes a schema change at the leader.
func (c *cluster) alter(n *node, a *pb.AlterRequest) error {
	ts, _, err := c.allocateTimestamp(n, true)
	if err != nil {
		return err
	}
	a = proto.CloneOf(a)
	a.Ts, a.AtMs = uint64(ts), c.w.now.Milliseconds()
	_, err = c.toZero(n, &pb.ZeroEntry{Alter: a})
	c.w.trace("%s: schema change %d at %d: %v", n.name, a.RequestId, a.Ts, err)
	return err
}

// guard removes the fences of moves that take too long. At random, it also removes a fence too early or aborts a move, to test
// these cases.
func (c *cluster) guard(t *fiber, n *node, startCount, term int) {
	since := map[uint64]time.Duration{}
	for n.startCount == startCount && c.zeros.leads(n, term) {
		for _, tb := range n.zero.MovingTablets() {
			step := &pb.MoveStep{Predicate: tb.Predicate, Id: tb.Move.Id, Epoch: tb.Epoch, Kind: pb.MoveKind_MOVE_UNFENCE}
			if tb.Move.Fence != 0 && since[tb.Epoch] == 0 {
				since[tb.Epoch] = c.w.now
			}
			late := tb.Move.Fence != 0 && c.w.now-since[tb.Epoch] > time.Second
			if !late && (c.w.faultsEnded || !c.w.chance(60)) {
				continue
			}
			if c.w.chance(4) && !c.w.faultsEnded {
				step.Kind = pb.MoveKind_MOVE_ABORT
			}
			if _, err := c.move(n, step); err == nil {
				c.counts["moves unfenced or aborted"]++
			}
		}
		t.sleep(50 * time.Millisecond)
	}
}

// decidedAt records the timestamp up to which all transactions were decided at a certain time.
type decidedAt struct {
	at time.Duration
	ts uint64
}

// discardEvents discards the events that the groups have applied, like Zero's housekeeping.
func (c *cluster) discardEvents() {
	n := c.zeros.leader
	if n == nil || n.zero.next == 0 {
		return
	}
	b := &pb.CommitBatch{}
	for _, g := range c.groups {
		if l := g.leader; l != nil {
			b.Acks = append(b.Acks, &pb.StreamAck{Group: uint32(l.alpha.group), Seq: l.alpha.State().Seq()})
		}
	}
	// Snapshots older than twice the horizon are no longer read, regardless of the clocks of the Alphas.
	_, _, decided := n.zero.Bounds()
	c.decided = append(c.decided, decidedAt{c.w.now, uint64(decided)})
	for len(c.decided) > 0 && c.w.now-c.decided[0].at > 2*c.consts.horizon {
		b.DiscardBelow, c.decided = c.decided[0].ts, c.decided[1:]
	}
	c.w.start("housekeeping", func(*fiber) {
		_, _ = c.toZero(n, &pb.ZeroEntry{Commits: b}) // the next call acknowledges more
	})
}
