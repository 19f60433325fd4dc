package leader

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"dragg/alpha/move"
	"dragg/alpha/shard"
	"dragg/internal/fault"
	"dragg/internal/sleep"
	"dragg/protos/pb"
)

const (
	// moveInterval is the interval at which the leader checks for tablets that move to its group.
	moveInterval = 200 * time.Millisecond
	// moveRetry is the delay after a failed step of a move.
	moveRetry = 300 * time.Millisecond
)

// receiveTablets receives the tablets that move to this group, one after the other, while this member leads.
func (l *Leader) receiveTablets(ctx context.Context) error {
	ticker := time.NewTicker(moveInterval)
	defer ticker.Stop()
	limiter := rate.NewLimiter(rate.Limit(l.cfg.MoveBytesPerSecond), l.cfg.MoveBytesPerSecond)
	cfg := move.Config{
		Group: l.group, Destination: l.shard, Source: l.peers.NewTabletSource(), Zero: l.zero, Now: time.Now,
		OldestSnapshot: l.shard.OldestSnapshot, IsConcurrent: true,
		OnProgress: l.updateMoveProgress, Logger: l.lg,
		Throttle: func(ctx context.Context, bytes int) error { return limiter.WaitN(ctx, min(bytes, limiter.Burst())) },
	}
	defer l.moves.reset()
	for {
		incoming := l.shard.Incoming()
		l.moves.retainActive(incoming)
		for _, tablet := range incoming {
			if tablet.Copy != tablet.Move.Id {
				continue // the upper part of a split, which is received together with the lower one
			}
			err := move.Receive(ctx, cfg, tablet)
			if ctx.Err() != nil {
				return ctx.Err()
			}
			if err != nil && fault.ClassOf(err) != fault.Aborted { // the end of an aborted move arrives soon in the event stream
				l.lg.Warn("a step of a tablet move failed; retrying", "predicate", tablet.Predicate.String(), "move", tablet.Move.Id, "err", err)
			}
			if err != nil && sleep.For(ctx, moveRetry) != nil {
				return ctx.Err()
			}
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-ticker.C:
		}
	}
}

// updateMoveProgress records the progress of a move to this group.
func (l *Leader) updateMoveProgress(m move.Progress) {
	l.moveMetrics.receivedBytes.Add(l.moves.update(m))
	if m.Fenced > 0 {
		l.moveMetrics.fences.Observe(m.Fenced.Seconds())
	}
}

// moveProgress holds the progress of the moves to this group, for operators.
type moveProgress struct {
	mu    sync.Mutex
	moves map[uint64]move.Progress // guarded by mu
}

// update records the progress of a move and returns the number of bytes received since the last call.
func (p *moveProgress) update(m move.Progress) (receivedBytes int64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.moves == nil {
		p.moves = map[uint64]move.Progress{}
	}
	oldBytes := p.moves[m.Move].Bytes
	if m.Bytes < oldBytes { // a new attempt began and counts from 0
		oldBytes = 0
	}
	p.moves[m.Move] = m
	return m.Bytes - oldBytes
}

// list returns the progress of the moves. It includes those that wait for earlier ones, because Zero aborts a move without reports.
func (p *moveProgress) list(incoming []shard.IncomingTablet) (out []*pb.MoveProgress) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, m := range p.moves {
		out = append(out, &pb.MoveProgress{Id: m.Move, Step: m.Step, Bytes: m.Bytes})
	}
	for _, t := range incoming {
		if _, hasBegun := p.moves[t.Move.Id]; !hasBegun && t.Copy == t.Move.Id {
			out = append(out, &pb.MoveProgress{Id: t.Move.Id, Step: "wait"})
		}
	}
	return out
}

// retainActive deletes the progress of ended moves.
func (p *moveProgress) retainActive(incoming []shard.IncomingTablet) {
	p.mu.Lock()
	defer p.mu.Unlock()
	maps.DeleteFunc(p.moves, func(id uint64, _ move.Progress) bool {
		return !slices.ContainsFunc(incoming, func(tablet shard.IncomingTablet) bool { return tablet.Move.Id == id })
	})
}

func (p *moveProgress) reset() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.moves = nil
}
