package leader

import (
	"context"
	"time"

	"dragg/cluster"
	"dragg/internal/fault"
	"dragg/internal/sleep"
	"dragg/protos/pb"
	"dragg/raftgroup/fsm"
)

// streamInterval is the time between two batches of events from Zero, so that a batch contains several events. If a request
// waits for an event, the next batch is requested immediately.
const streamInterval = 5 * time.Millisecond

// ackInterval is the interval between acknowledgements to Zero.
const ackInterval = 500 * time.Millisecond

// replicateStream replicates Zero's event stream to the group until ctx ends. It reconnects after every failure of Zero.
func (l *Leader) replicateStream(ctx context.Context) error {
	p := cluster.Retrier{Peer: l.cfg.ZeroName, Logger: l.lg}
	stream := l.zero.Stream
	if z, ok := l.zero.(cluster.DemandStream); ok {
		stream = z.StreamOnDemand
	}
	for ctx.Err() == nil {
		var sinceSeq uint64
		err := p.DoStream(ctx, func(ctx context.Context, onConnected func()) error {
			sinceSeq = l.shard.State().Seq()
			err := stream(ctx, l.group, sinceSeq, func(b *pb.StreamBatch) error {
				onConnected()
				if err := l.shard.ProposeEvents(ctx, b); err != nil {
					return err
				}
				return l.shard.WaitForDemand(ctx, streamInterval)
			})
			if ctx.Err() == nil && fault.ClassOf(err) == fault.Internal {
				return fault.New(fault.Unavailable, "the event stream from Zero ended: %w", err)
			}
			return err
		})
		if err != nil && ctx.Err() == nil && !l.wasBehind(ctx, sinceSeq) {
			return err
		}
	}
	return ctx.Err()
}

// wasBehind reports whether this member requested events that Zero has deleted, because another leader had acknowledged them. It
// was behind if a quorum does not confirm that this member leads, or if this replica has applied more events in the meantime.
func (l *Leader) wasBehind(ctx context.Context, sinceSeq uint64) bool {
	if _, err := l.raft.ReadIndex(ctx); err != nil {
		return sleep.For(ctx, moveRetry) == nil
	}
	return l.shard.State().Seq() > sinceSeq
}

// acknowledge reports to Zero the last applied event, so that Zero can delete the events up to it. It first makes these
// events durable in the group's log.
func (l *Leader) acknowledge(ctx context.Context) error {
	ticker := time.NewTicker(ackInterval)
	defer ticker.Stop()
	var acknowledged uint64
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-ticker.C:
		}
		seq := l.shard.State().Seq()
		if seq == acknowledged {
			continue
		}
		if err := l.raft.Flush(); err != nil {
			return err
		}
		if err := l.zero.Acknowledge(ctx, &pb.StreamAck{Group: uint32(l.group), Seq: seq, Leader: l.id.Node}); err != nil {
			continue // the next acknowledgement covers these events, too
		}
		acknowledged = seq
	}
}

// demandInterval is the time between two reports of demand. Each lasts more than twice as long.
const demandInterval = 400 * time.Millisecond

// ReportDemand tells Zero while this replica has readers, so that the group gets each commit at once. Every member must run it. The leader
// also reports for members whose version does not.
func (l *Leader) ReportDemand(ctx context.Context) error {
	z, ok := l.zero.(cluster.DemandStream)
	if !ok {
		return nil
	}
	ticker := time.NewTicker(demandInterval)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-l.shard.Readers():
		case <-ticker.C:
			if !l.peers.IsLeader() || l.raft.LogFormat() > fsm.SplitFormat {
				continue
			}
		}
		_ = z.Demand(ctx, l.group) // without it, readers only wait longer
		if err := sleep.For(ctx, demandInterval); err != nil {
			return err
		}
	}
}
