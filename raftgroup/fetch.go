package raftgroup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"dragg/internal/fault"
)

// restore replaces the machine's state by the Raft snapshot that m offers, and then reports the result to the stepper. While it
// runs, no entries are applied, but the member continues to respond to other messages. After a failure, the member continues
// with its old state, and the leader offers a snapshot again.
func (g *Group) restore(ctx context.Context, m *raftpb.Message) error {
	index := m.GetSnapshot().GetMetadata().GetIndex()
	var err error
	if g.applied.Load() < index {
		if err = g.fetch(ctx, m); err == nil && g.machine.Durable() < index {
			err = fmt.Errorf("the restored state covers the log only up to %d", g.machine.Durable())
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err != nil {
			g.instruments.restoreFailed.Add(1)
			g.cfg.Logger.Warn("restoring a snapshot failed; the leader will send it again", "from", m.GetFrom(), "index", index, "err", err)
		} else {
			g.instruments.restored.Add(1)
			g.proposals.failUnknown(termCommitted, errInSnapshot)
			g.applied.advance(g.machine.Durable())
		}
	}
	return g.call(ctx, func() { g.stepper.snapshotFetched(err == nil) })
}

// fetch transfers the Raft snapshot that m offers into the machine. If possible, it continues an interrupted transfer.
func (g *Group) fetch(ctx context.Context, m *raftpb.Message) error {
	if g.cfg.Fetch == nil {
		return fault.New(fault.Disabled, "this member cannot fetch snapshots")
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	limit := transferStallTicks * g.cfg.TickInterval
	watch := time.AfterFunc(limit, func() { cancel(errTransferStalled) })
	defer watch.Stop()
	from, desc := m.GetFrom(), m.GetSnapshot().GetData()
	after := g.machine.ResumePoint(desc)
	g.cfg.Logger.Info("fetching a snapshot", "index", m.GetSnapshot().GetMetadata().GetIndex(), "from", from, "resumed", len(after) > 0)
	body, err := g.cfg.Fetch(ctx, from, desc, after)
	if err != nil {
		return err
	}
	if len(after) > 0 {
		g.instruments.resumed.Add(1)
	}
	src := &transferReader{body: body, watch: watch, limit: limit, ctx: ctx, bytes: &g.instruments.receivedBytes}
	defer context.AfterFunc(ctx, src.close)()
	defer src.close()
	watch.Stop()
	g.machineLock <- struct{}{}
	defer func() { <-g.machineLock }()
	return g.machine.Restore(ctx, desc, src)
}

// transferStallTicks is the time without data after which a transfer is canceled.
const transferStallTicks = 10 * electionTicks

var errTransferStalled = errors.New("the transfer of the snapshot stalled")

// transferReader reads the data of a Raft snapshot. It cancels the transfer if a read takes too long.
type transferReader struct {
	ctx    context.Context // context of the transfer; the cause of its cancellation is the reason for a failed read
	body   io.ReadCloser
	watch  *time.Timer
	limit  time.Duration
	bytes  *atomic.Int64 // number of bytes received in all transfers
	closed sync.Once
}

// Read implements io.Reader.
func (s *transferReader) Read(p []byte) (int, error) {
	s.watch.Reset(s.limit)
	defer s.watch.Stop()
	n, err := s.body.Read(p)
	s.bytes.Add(int64(n))
	if err != nil && s.ctx.Err() != nil {
		return n, context.Cause(s.ctx)
	}
	return n, err
}

// close ends the transfer. Its error does not matter, because the data is complete if no read has failed.
func (s *transferReader) close() { s.closed.Do(func() { _ = s.body.Close() }) }
