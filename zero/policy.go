package zero

import (
	"context"
	"time"

	"dragg/cluster/placement"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// defaultInterval is the default time between two moves that balance the groups.
const defaultInterval = 8 * time.Minute

// defaultPolicy returns the policy from the command line. It applies until an operator sets another one.
func defaultPolicy(interval time.Duration) *pb.RebalancePolicy {
	off := interval < 0
	if off {
		interval = defaultInterval // rebalancing is off; this interval applies if an operator enables it
	}
	return &pb.RebalancePolicy{
		Off: off, IntervalMs: uint64(interval / time.Millisecond),
		MinGain: uint32(placement.DefaultPolicy.MinGain), MinBytes: placement.DefaultPolicy.MinBytes,
	}
}

// Limits of the time between two moves.
const (
	minInterval = time.Second
	maxInterval = 1000 * time.Hour
)

// SetPolicy implements cluster.Catalog.
func (s *Server) SetPolicy(ctx context.Context, p *pb.RebalancePolicy) error {
	switch {
	case p.MinGain > 1000:
		return fault.New(fault.Invalid, "min_gain: must be 0 to 1000 thousandths of the total weight, not %d", p.MinGain)
	case p.MinBytes < 0:
		return fault.New(fault.Invalid, "min_bytes: must not be negative, but is %d", p.MinBytes)
	case p.MaxMoves > placement.MaxPlanMoves:
		return fault.New(fault.Invalid, "max_moves: must be 1 to %d, not %d", placement.MaxPlanMoves, p.MaxMoves)
	case p.IntervalMs < uint64(minInterval/time.Millisecond), p.IntervalMs > uint64(maxInterval/time.Millisecond):
		return fault.New(fault.Invalid, "interval_ms: must be between %d and %d, not %d",
			minInterval/time.Millisecond, maxInterval/time.Millisecond, p.IntervalMs)
	}
	if _, err := s.propose(ctx, &pb.ZeroEntry{Policy: p}); err != nil {
		return err
	}
	s.lg.Info("rebalancing policy changed",
		"off", p.Off, "interval_ms", p.IntervalMs, "min_gain", p.MinGain, "min_bytes", p.MinBytes,
		"split", p.Split, "together", !p.Apart, "max_moves", placement.MaxMovesOf(p))
	return nil
}

// SetDrain implements cluster.Catalog.
func (s *Server) SetDrain(ctx context.Context, d *pb.DrainRequest) (*pb.RemoveReply, error) {
	res, err := s.propose(ctx, &pb.ZeroEntry{Drain: d})
	if err != nil {
		return nil, err
	}
	s.lg.Info("draining of a node changed", "drained", d.Id, "drained_group", d.Group, "draining", d.Draining)
	return res.(*pb.RemoveReply), nil
}
