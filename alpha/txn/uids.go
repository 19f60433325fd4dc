package txn

import (
	"context"
	"fmt"
	"strconv"
	"sync"
	"sync/atomic"

	"github.com/dgraph-io/dgo/v250/protos/api"

	"dragg/alpha/access"
	"dragg/cluster"
	"dragg/cluster/topology"
	"dragg/graph"
	"dragg/internal/fault"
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
func (p *uidPool) check(ctx context.Context, r *replica, u graph.UID) error {
	state := r.shard.State()
	if u < state.FirstUnleasedUID() || isUIDOfOtherSite(state.Site(), u) {
		return nil
	}
	if known := p.reserved.Load(); known != nil && known.Contains(u) {
		return nil
	}
	st, err := r.zero.State(ctx)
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

// blankNamer numbers the blank nodes of JSON objects without a uid.
type blankNamer struct {
	node int64 // differs between nodes and their starts
	last atomic.Uint64
}

// next returns a name dg.<node>.<n> for a new blank node (docs/dql-facts.md, fact 102).
func (b *blankNamer) next() string {
	return "dg." + strconv.FormatInt(b.node, 10) + "." + strconv.FormatUint(b.last.Add(1), 10)
}

// Allocate allocates n ids for a user, and returns the first.
func (e *Executor) Allocate(ctx context.Context, identity access.Identity, kind api.LeaseType, n uint64) (uint64, error) {
	permit, most := (*access.User).RequireSuperadmin, uint64(maxAllocate)
	switch kind {
	case api.LeaseType_UID:
		permit = (*access.User).RequireGuardian // programs that load files need uids in every namespace
	case api.LeaseType_TS:
		most = maxAllocateTimestamps
	}
	user, err := e.Authenticate(ctx, identity)
	if err != nil {
		return 0, err
	}
	if err := permit(user); err != nil {
		return 0, err
	}
	if n == 0 || n > most {
		return 0, fault.New(fault.Invalid, "cannot allocate %d ids: the number must be from 1 to %d", n, most)
	}
	switch kind {
	case api.LeaseType_UID:
		uid, err := e.zero.LeaseUIDs(ctx, n)
		return uint64(uid), err
	case api.LeaseType_TS:
		ts, _, err := e.zero.Timestamps(ctx, uint32(n))
		return uint64(ts), err
	}
	return 0, fault.New(fault.Disabled, "ids of namespaces cannot be allocated in advance: create each namespace with CreateNamespace")
}

// Maximum number of ids that one request can allocate.
const (
	maxAllocate           = 1 << 32
	maxAllocateTimestamps = 1 << 16
)
