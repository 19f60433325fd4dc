package zero

import (
	"context"
	"sync"
	"time"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// leaseTimestamps is the number of timestamps that the leader leases at a time: those of one second. After a restart, the
// unused ones are skipped, so a new leader is at most about a second ahead of the clock.
const leaseTimestamps = 1_000_000

// errNoLeader is returned by a Zero that is not the leader, or does not serve requests yet.
var errNoLeader = fault.New(fault.Unavailable, "this Zero is not the leader; try again")

// timestampAllocator allocates timestamps on the leader. On other nodes, it returns errNoLeader.
//
// Timestamps are ascending and follow the clock of the leader, in microseconds since 1970. If the clock has not advanced, or
// was set back, the next timestamp is the previous one plus one.
type timestampAllocator struct {
	*replica
	clock func() time.Time

	mu          sync.Mutex
	term        uint64 // guarded by mu
	next        uint64 // next timestamp, 0 if this node is not the leader; guarded by mu
	leaseEnd    uint64 // end of the leased timestamps, exclusive; guarded by mu
	maxCommitTs uint64 // highest allocated commit timestamp; guarded by mu

	leaseMu sync.Mutex // held while the lease is extended, so that concurrent callers extend it only once
}

// startTerm starts a term as the leader. The timestamps from next to leaseEnd-1 are leased, and every commit timestamp below next
// is decided.
func (c *timestampAllocator) startTerm(term, next, leaseEnd uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.term, c.next, c.leaseEnd, c.maxCommitTs = term, next, leaseEnd, next-1
}

// termInUse returns the term of the current lease.
func (c *timestampAllocator) termInUse() uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.term
}

func (c *timestampAllocator) endTerm() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.next, c.leaseEnd = 0, 0
}

// tryAllocate allocates n timestamps, for commits if commits is set. maxCommitTs is the highest commit timestamp that was allocated
// before. ok is false if the lease must be extended first.
func (c *timestampAllocator) tryAllocate(n uint64, commits bool) (first, maxCommitTs uint64, ok bool, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.next == 0 {
		return 0, 0, false, errNoLeader
	}
	c.next = max(c.next, uint64(c.clock().UnixMicro()))
	if c.next+n > c.leaseEnd {
		return 0, 0, false, nil
	}
	first, maxCommitTs = c.next, c.maxCommitTs
	c.next += n
	if commits {
		c.maxCommitTs = c.next - 1
	}
	return first, maxCommitTs, true, nil
}

// mayHaveAllocated reports whether ts may have been allocated. On a node that is not the leader, it returns true, because it
// does not know.
func (c *timestampAllocator) mayHaveAllocated(ts uint64) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.next == 0 || ts < c.next
}

// hasAllocated reports whether this node leads in the given term, and ts is from this term or an earlier one.
func (c *timestampAllocator) hasAllocated(term, ts uint64) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.term == term && ts < min(c.next, c.leaseEnd) // next follows the clock even if the lease can no longer be extended
}

// allocatedAbove reports whether a commit timestamp above ts was allocated in this term.
func (c *timestampAllocator) allocatedAbove(ts uint64) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.next != 0 && c.maxCommitTs > ts
}

// newestCommitTs returns the highest commit timestamp that was allocated.
func (c *timestampAllocator) newestCommitTs() uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.maxCommitTs
}

// setLeaseEnd sets the new end of the lease. It must be called after the lease was replicated.
func (c *timestampAllocator) setLeaseEnd(leaseEnd uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.next != 0 {
		c.leaseEnd = max(c.leaseEnd, leaseEnd)
	}
}

// nextLease returns the new end of the lease, or 0 if the current lease is sufficient for n more timestamps.
func (c *timestampAllocator) nextLease(n uint64) uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.next == 0 || c.next+n <= c.leaseEnd {
		return 0
	}
	return max(c.leaseEnd, c.next) + n + leaseTimestamps
}

// ahead returns by how much the next timestamp is ahead of the clock.
func (c *timestampAllocator) ahead() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.next == 0 {
		return 0
	}
	return max(0, time.UnixMicro(int64(c.next)).Sub(c.clock()))
}

// allocate allocates n timestamps like tryAllocate, and extends the lease if necessary.
func (c *timestampAllocator) allocate(ctx context.Context, n uint64, commits bool) (first, maxCommitTs graph.Timestamp, err error) {
	for {
		f, a, ok, err := c.tryAllocate(n, commits)
		if ok || err != nil {
			return graph.Timestamp(f), graph.Timestamp(a), err
		}
		if err := c.extendLease(ctx, n); err != nil {
			return 0, 0, err
		}
	}
}

func (c *timestampAllocator) extendLease(ctx context.Context, n uint64) error {
	c.leaseMu.Lock()
	defer c.leaseMu.Unlock()
	leaseEnd := c.nextLease(n)
	if leaseEnd == 0 {
		return nil // another goroutine has extended the lease, or the term has ended
	}
	if _, err := c.propose(ctx, &pb.ZeroEntry{Lease: &pb.Lease{TsBound: leaseEnd}}); err != nil {
		return err
	}
	c.setLeaseEnd(leaseEnd)
	return nil
}

// Timestamps implements cluster.Allocator.
//
// A former leader may not know that another Zero has replaced it. It would then allocate start timestamps below existing
// commits. So a quorum must confirm the leadership after the request has arrived.
func (s *Server) Timestamps(ctx context.Context, n uint32) (first, maxCommitTs graph.Timestamp, err error) {
	term := s.timestamps.termInUse()
	first, maxCommitTs, err = s.timestamps.allocate(ctx, uint64(n), false)
	if err == nil {
		err = s.confirmLeadership(ctx, term)
	}
	return first, maxCommitTs, err
}

// timestampHistory records which timestamp was current at which time.
type timestampHistory struct {
	delay      time.Duration
	entries    []timedTimestamp
	lastResult uint64
}

type timedTimestamp struct {
	time time.Time
	ts   uint64
}

// record records that ts is the current timestamp. It returns the timestamp that was current about h.delay ago, or 0 if that has
// not changed since the last call.
func (h *timestampHistory) record(now time.Time, ts uint64) uint64 {
	if n := len(h.entries); n == 0 || now.Sub(h.entries[n-1].time) >= h.delay/16 {
		h.entries = append(h.entries, timedTimestamp{now, ts})
	}
	result := uint64(0)
	for len(h.entries) > 0 && now.Sub(h.entries[0].time) >= h.delay {
		result = h.entries[0].ts
		h.entries = h.entries[1:]
	}
	if result <= h.lastResult {
		return 0
	}
	h.lastResult = result
	return result
}
