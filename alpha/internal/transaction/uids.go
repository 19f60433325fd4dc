package transaction

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"

	"dragg/alpha/internal/replica"
	"dragg/cluster"
	"dragg/cluster/topology"
	"dragg/graph"
	"dragg/protos/pb"
)

// leaseUIDs is the number of uids in one lease. If the node restarts, the remaining uids of its lease are never used.
const leaseUIDs = 10_000

// uidPool allocates uids from leases.
type uidPool struct {
	allocator cluster.Allocator
	minUID    func() graph.UID                // returns the uid below which no uid may be allocated
	reserved  atomic.Pointer[graph.UIDBounds] // uids of other ranges that Zero is known to have reserved; nil before the first request

	mu   sync.Mutex
	next graph.UID // guarded by mu
	end  graph.UID // guarded by mu; exclusive
}

// allocate returns the first of n consecutive new uids.
func (p *uidPool) allocate(ctx context.Context, n int) (graph.UID, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if uint64(p.end-p.next) < uint64(n) || p.next < p.minUID() {
		first, err := p.allocator.LeaseUIDs(ctx, uint64(max(n, leaseUIDs)))
		if err != nil {
			return 0, fmt.Errorf("leasing uids: %w", err)
		}
		p.next, p.end = first, first+graph.UID(max(n, leaseUIDs))
	}
	first := p.next
	p.next += graph.UID(n)
	return first, nil
}

// check returns an error for a uid that was never leased. Such a uid would later collide with a new graph node.
func (p *uidPool) check(ctx context.Context, r *replica.Replica, u graph.UID) error {
	state := r.Shard.State()
	if u < state.FirstUnleasedUID() || isUIDOfOtherSite(state.Site(), u) {
		return nil
	}
	if known := p.reserved.Load(); known != nil && known.Contains(u) {
		return nil
	}
	st, err := r.Zero.State(ctx)
	if err != nil {
		return err
	}
	reserved := graph.UIDBounds(st.UidBounds)
	p.reserved.Store(&reserved)
	if uint64(u) >= st.UidBound && !reserved.Contains(u) {
		return fmt.Errorf("Uid: [%d] cannot be greater than lease: [%d]; lease more with /assign?what=uids",
			uint64(u), st.UidBound-1)
	}
	return nil
}

// isUIDOfOtherSite reports whether another site has leased u, or may have.
func isUIDOfOtherSite(own *pb.OwnSite, u graph.UID) bool {
	site := u.Site()
	return own != nil && uint32(site) != own.Id && u != site.FirstUID() && topology.Find(own.Topology, site) != nil
}
