package sim

import (
	"context"
	"log/slog"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"dragg/alpha/lookup"
	"dragg/alpha/move"
	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/posting"
	"dragg/posting/keys"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/storage/memkv"
)

// alpha is the state of an Alpha process: a shard and an engine that can lose unsynced data.
type alpha struct {
	*shard.Writer
	group  graph.GroupID
	engine *memkv.Engine
	skew   time.Duration // deviation of its clock
	// writing contains the transactions with a running prewrite. The shard's own lock for them would block the whole simulation.
	writing map[graph.Timestamp]bool
}

// proposer proposes commands of a node to its group.
type proposer struct {
	g *group
	n *node
}

// ProposeWithContinuation implements shard.Proposer.
func (p proposer) ProposeWithContinuation(_ context.Context, cmd []byte, _ func(any, func(any)) bool) (any, error) {
	return p.g.propose(p.n, cmd)
}

func (c *cluster) openAlpha(n *node) error {
	a := n.alpha
	if a.Writer != nil {
		loss := []memkv.Loss{memkv.LoseNothing, memkv.LoseSuffix, memkv.LoseAny, memkv.LoseAll}[c.w.rng.IntN(4)]
		a.engine = a.engine.Crash(loss, c.w.rng.Uint64())
	}
	s, err := shard.Open(shard.Config{
		Group: a.group, CacheBytes: c.consts.cacheBytes, Horizon: c.consts.horizon, Sizes: c.consts.sizes,
	}, a.engine)
	if err != nil {
		return err
	}
	a.Writer, n.machine, a.writing = s.Writer(proposer{n.g, n}), s, map[graph.Timestamp]bool{}
	return nil
}

// leadAlpha starts the background tasks of a group's leader.
func (c *cluster) leadAlpha(n *node, term int) {
	life := n.startCount
	leads := func() bool { return n.startCount == life && n.g.leads(n, term) }
	c.w.start(n.name+" follows Zero", func(t *fiber) { c.follow(t, n, leads) })
	c.w.start(n.name+" receives tablets", func(t *fiber) { c.receive(t, n, leads) })
	c.w.start(n.name+" reaps", func(t *fiber) { c.reap(t, n, leads) })
}

// follow replicates Zero's event stream in the group.
func (c *cluster) follow(t *fiber, n *node, isLeader func() bool) {
	for isLeader() {
		z := c.zeros.members[c.w.rng.IntN(len(c.zeros.members))]
		for isLeader() {
			var b *pb.StreamBatch
			err := c.w.call(t, n, z, false, func(*fiber) (err error) {
				b, _, err = z.zero.EventsAfter(n.alpha.group, n.alpha.State().Seq())
				return err
			})
			if err != nil {
				break // retries with another Zero
			}
			if len(b.Events) == 0 && graph.Timestamp(b.Watermark) <= n.alpha.State().Watermark() {
				t.sleep(c.w.between(shortDelay, longDelay))
				if c.w.chance(10) {
					break
				}
				continue
			}
			if len(b.Events) > 3 && c.w.chance(3) { // proposes only a part of the batch
				b = &pb.StreamBatch{Events: b.Events[:2]}
			}
			if c.planted(bugLostDecision) && c.w.chance(20) {
				b = withoutDecision(b)
			}
			if err := n.alpha.ProposeEvents(c.ctx, b); err != nil {
				break
			}
		}
		t.sleep(longDelay)
	}
}

// withoutDecision returns a copy of a batch without its first decision, to inject bugLostDecision.
func withoutDecision(b *pb.StreamBatch) *pb.StreamBatch {
	b = proto.CloneOf(b)
	for _, e := range b.Events {
		if e.Decision != nil {
			e.Decision = nil
			break
		}
	}
	return b
}

// receive runs the moves of tablets to the group.
func (c *cluster) receive(t *fiber, n *node, isLeader func() bool) {
	cfg := move.Config{
		Group: n.alpha.group, Destination: destination{n.alpha, t, isLeader}, Source: source{c, n, t}, Zero: zeroClient{c, n, t},
		OldestSnapshot: n.alpha.OldestSnapshot,
		Throttle:       func(context.Context, int) error { return nil },
		Now:            func() time.Time { return time.Unix(0, int64(c.w.now)) },
		OnProgress:     func(move.Progress) {}, Logger: slog.New(slog.DiscardHandler),
	}
	for isLeader() {
		for _, in := range n.alpha.Incoming() {
			if !isLeader() {
				return
			}
			if err := move.Receive(c.ctx, cfg, in); err != nil {
				c.counts["interrupted moves"]++
				t.sleep(10 * longDelay)
			}
		}
		t.sleep(longDelay)
	}
}

// reap aborts transactions without recent activity.
func (c *cluster) reap(t *fiber, n *node, isLeader func() bool) {
	for isLeader() {
		t.sleep(200 * time.Millisecond)
		if !isLeader() {
			return
		}
		now := time.Unix(0, int64(c.w.now))
		for _, startTs := range n.alpha.IdleTxns(now, time.Second) {
			w, ok, err := n.alpha.CloseTxn(c.ctx, startTs, 0)
			if err != nil || !ok {
				continue
			}
			_ = c.zeroCall(t, n, true, func(_ *fiber, z *node) error {
				_, err := c.commit(z, &pb.CommitRequest{
					StartTs: uint64(startTs), Keys: w.Keys, Epochs: w.Epochs, Groups: []uint32{uint32(n.alpha.group)}, Abort: true,
				})
				return err
			}) // the next iteration retries
		}
	}
}

// destination is the receiving side of a move.
type destination struct {
	*alpha
	t     *fiber
	leads func() bool
}

func (h destination) WaitTimestamp(_ context.Context, ts graph.Timestamp) error {
	return h.await(func() bool { return h.State().Watermark() >= ts })
}

func (h destination) WaitSeq(_ context.Context, seq uint64) error {
	return h.await(func() bool { return h.State().Seq() >= seq })
}

func (h destination) await(condition func() bool) error {
	if !h.t.wait(2*time.Second, func() bool { return condition() || !h.leads() }) || !h.leads() {
		return fault.New(fault.Unavailable, "replica did not catch up")
	}
	return nil
}

func (h destination) Digest(ctx context.Context, part shard.CopyRange) (posting.Digest, error) {
	if err := h.WaitTimestamp(ctx, part.Upto); err != nil {
		return posting.Digest{}, err
	}
	return h.alpha.Digest(ctx, part)
}

// source is the sending side of a move.
type source struct {
	c *cluster
	n *node
	t *fiber
}

func (s source) Copy(ctx context.Context, from graph.GroupID, part shard.CopyRange, each func(*pb.CopyChunk) error) error {
	n := s.c.anyOf(from)
	return s.c.w.call(s.t, s.n, n, false, func(t *fiber) error {
		life := n.startCount
		if !t.wait(callTimeout, func() bool { return n.alpha.State().Watermark() >= part.Upto || n.startCount != life }) || n.startCount != life {
			return errUnreachable
		}
		return n.alpha.Copy(ctx, part, func(chunk *pb.CopyChunk) error {
			t.sleep(s.c.w.between(shortDelay, longDelay))
			if n.startCount != life || !s.c.w.reaches(n, s.n) {
				return errResponseLost
			}
			if s.c.planted(bugLastChunk) && len(chunk.Next) == 0 && chunk.Count > 1 {
				chunk = &pb.CopyChunk{}
			}
			if s.c.planted(bugEmptyUpperPart) && s.isUpperPart(part.Copy) {
				chunk = &pb.CopyChunk{Next: chunk.Next}
			}
			return each(chunk)
		})
	})
}

// isUpperPart reports whether a copy receives the upper part of a split.
func (s source) isUpperPart(id uint64) bool {
	return slices.ContainsFunc(s.n.alpha.Incoming(), func(in shard.IncomingTablet) bool { return in.Copy == id && in.Move.Id != id })
}

func (s source) Digest(ctx context.Context, from graph.GroupID, part shard.CopyRange) (d posting.Digest, err error) {
	n := s.c.anyOf(from)
	err = s.c.w.call(s.t, s.n, n, false, func(t *fiber) (err error) {
		life := n.startCount
		if !t.wait(callTimeout, func() bool { return n.alpha.State().Watermark() >= part.Upto || n.startCount != life }) || n.startCount != life {
			return errUnreachable
		}
		d, err = n.alpha.Digest(ctx, part)
		return err
	})
	return d, err
}

// zeroClient sends the steps of moves to Zero.
type zeroClient struct {
	c *cluster
	n *node
	t *fiber
}

func (z zeroClient) Move(_ context.Context, m *pb.MoveStep) (reply *pb.MoveReply, err error) {
	err = z.c.zeroCall(z.t, z.n, true, func(_ *fiber, leader *node) error {
		r, err := z.c.move(leader, m)
		if err == nil { // a repeated call may fail although the first succeeded
			reply = r
		}
		return err
	})
	return reply, err
}

// rollup rolls up a random third of a node's lists.
func (c *cluster) rollup(n *node) {
	r := n.alpha.engine.ReaderAt(graph.MaxTimestamp)
	it := r.Scan(keys.Prefix(1), nil)
	var due [][]byte
	for it.Next() {
		if keys.KindOf(it.Key()) != keys.KindPart && c.w.chance(3) {
			due = append(due, append([]byte{}, it.Key()...))
		}
	}
	if err := it.Close(); err != nil {
		c.w.fail("%s: %w", n.name, err)
	}
	r.Close()
	if err := n.alpha.Store().Rollup(c.ctx, due...); err != nil {
		c.w.fail("%s: rollup: %w", n.name, err)
	}
}

// read runs tasks on a node.
func (c *cluster) read(t *fiber, n *node, ts, maxCommitTs graph.Timestamp, batch []task.Task) ([]task.Result, error) {
	life := n.startCount
	applied := func() bool { return n.alpha.State().Watermark() >= maxCommitTs || n.startCount != life }
	if !c.planted(bugNoWait) && (!t.wait(callTimeout, applied) || n.startCount != life) {
		return nil, errUnreachable
	}
	if c.planted(bugNoWait) {
		maxCommitTs = 0
	}
	c.w.trace("%s reads at %d, watermark %d, event %d", n.name, ts, n.alpha.State().Watermark(), n.alpha.State().Seq())
	return n.alpha.Reader(maxCommitTs, true, new(lookup.Scratch)).Run(c.ctx, ts, batch)
}
