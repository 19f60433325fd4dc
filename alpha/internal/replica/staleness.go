package replica

import (
	"context"
	"sync/atomic"
	"time"

	"dragg/internal/fault"
)

// Staleness tracks the age of this replica's data. Best-effort reads use the replica without a call to other nodes, and fail if
// the data may be too old.
type Staleness struct {
	replica   *Replica
	limit     time.Duration // maximum age; negative for no limit
	base      time.Time
	currentAt atomic.Int64 // the replica has every commit that was acknowledged before this time, in nanoseconds since base
}

// NewStaleness returns the tracker for a replica. limit is the maximum age for best-effort reads; negative for no limit.
func NewStaleness(r *Replica, limit time.Duration) *Staleness {
	return &Staleness{replica: r, limit: limit, base: time.Now()}
}

// markCurrent records that this replica has applied every commit that was acknowledged before the time requestTime.
func (s *Staleness) markCurrent(requestTime time.Time) {
	at := int64(requestTime.Sub(s.base))
	for old := s.currentAt.Load(); at > old && !s.currentAt.CompareAndSwap(old, at); old = s.currentAt.Load() {
	}
}

// Age returns the time since this replica was last known to have every acknowledged commit.
func (s *Staleness) Age() time.Duration {
	return time.Since(s.base) - time.Duration(s.currentAt.Load())
}

// Check returns an error of class fault.Unavailable if best-effort reads fail, because the data may be older than the limit.
func (s *Staleness) Check() error {
	age := s.Age()
	if s.limit < 0 || age <= s.limit {
		return nil
	}
	return fault.New(fault.Unavailable, "the data of this replica may be %v old, above the limit of %v for best-effort reads "+
		"(--max-staleness); retry later or on another node", age.Round(100*time.Millisecond), s.limit)
}

// CatchUp waits until this replica has every commit that was acknowledged before the call.
func (s *Staleness) CatchUp(ctx context.Context) error {
	requested := time.Now()
	start, err := s.replica.Timestamps.Next(ctx)
	if err != nil {
		return err
	}
	if err := s.replica.Shard.WaitTimestamp(ctx, start.MaxCommitTs); err != nil {
		return err
	}
	s.markCurrent(requested)
	return nil
}

// The replica's staleness is measured probesPerBound times within the limit for best-effort reads, at an interval between
// minProbeInterval and maxProbeInterval.
const (
	probesPerBound   = 8
	maxProbeInterval = 5 * time.Second
	minProbeInterval = 100 * time.Millisecond
	// probeTimeout limits one measurement.
	probeTimeout = 2 * time.Second
)

func (s *Staleness) probeInterval() time.Duration {
	if s.limit > 0 {
		return min(max(s.limit/probesPerBound, minProbeInterval), maxProbeInterval)
	}
	return maxProbeInterval
}

// Lag returns the time for which a measurement is overdue. Unlike Age, it does not grow between the measurements of a current replica.
func (s *Staleness) Lag() time.Duration { return max(0, s.Age()-s.probeInterval()) }

// Watch periodically measures whether this replica has every acknowledged commit. Like a strong read, it gets the
// highest commit timestamp from a quorum of the Zeros and waits until the replica has applied that commit. So a replica that is
// cut off from its leader or from Zero detects that its data is old. The replicas of an idle cluster stay current.
func (s *Staleness) Watch(ctx context.Context) error {
	ticker := time.NewTicker(s.probeInterval())
	defer ticker.Stop()
	for refused := false; ; {
		s.probe(ctx)
		if err := s.Check(); (err != nil) != refused && s.replica.Peers.Ready() && ctx.Err() == nil {
			if refused = err != nil; refused {
				s.replica.Logger.Warn("refusing best-effort reads", "reason", err)
			} else {
				s.replica.Logger.Info("serving best-effort reads again")
			}
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-ticker.C:
		}
	}
}

// probe makes one measurement. It does not share a timestamp request with client requests, because the short timeout of
// the measurement would also cancel the client requests.
func (s *Staleness) probe(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	requested := time.Now()
	_, maxCommitTs, err := s.replica.Zero.Timestamps(ctx, 1)
	if err == nil {
		err = s.replica.Shard.WaitTimestamp(ctx, maxCommitTs)
	}
	if err == nil {
		s.markCurrent(requested)
	}
}
