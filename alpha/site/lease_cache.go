package site

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/cluster"
	"dragg/graph"
	"dragg/internal/sleep"
	"dragg/protos/pb"
)

const (
	// leaseWait is the time for which a write waits for a lease, such as after a restart or a change of the topology.
	leaseWait         = 5 * time.Second
	leasePollInterval = 50 * time.Millisecond
	// leaseCacheAge is the time for which an Alpha uses a lease without requesting it again.
	leaseCacheAge = 500 * time.Millisecond
)

// Leases gives the writes of this node the lease of the site as a home. It is safe for concurrent use.
type Leases struct {
	shard      *shard.Shard
	peers      *peers.Peers
	timestamps *cluster.TimestampBatcher

	// keeper obtains the lease while this node runs the links of a topology with homes; otherwise, it is nil.
	keeper atomic.Pointer[leaseKeeper]
	last   atomic.Pointer[cachedLease] // last lease that this node has received; may be nil
}

// NewLeases returns the Leases of a node.
func NewLeases(s *shard.Shard, p *peers.Peers, timestamps *cluster.TimestampBatcher) *Leases {
	return &Leases{shard: s, peers: p, timestamps: timestamps}
}

// cachedLease is a lease that an Alpha has received from the leader of the first group.
type cachedLease struct {
	*pb.HomeLease
	requested time.Time
}

var errNoLease = errors.New("its home, this site, has no recent confirmation by a majority of the sites, and another one may replace it: " +
	"try again; dragg site status shows the connections")

// HomeLease implements txn.HomeLease.
func (x *Leases) HomeLease(ctx context.Context, own *pb.OwnSite) (graph.Timestamp, error) {
	isValid := func(l *cachedLease) bool {
		return l != nil && l.Topology == own.Topology.Version && time.Since(l.requested) < leaseCacheAge &&
			graph.Timestamp(l.End) > x.timestamps.Newest()
	}
	if l := x.last.Load(); isValid(l) {
		return graph.Timestamp(l.End), nil
	}
	ctx, cancel := context.WithTimeout(ctx, leaseWait)
	defer cancel()
	for {
		lease, err := x.requestLease(ctx, own)
		if l := (&cachedLease{lease, time.Now()}); err == nil && isValid(l) {
			x.last.Store(l)
			return graph.Timestamp(l.End), nil
		}
		now := x.shard.State().Site()
		if now.Isolated || now.Topology.Version != own.Topology.Version || sleep.For(ctx, leasePollInterval) != nil {
			return 0, errNoLease
		}
	}
}

// requestLease returns the lease that the leader of the first group has.
func (x *Leases) requestLease(ctx context.Context, own *pb.OwnSite) (*pb.HomeLease, error) {
	if k := x.keeper.Load(); k != nil {
		return k.lease(), nil
	}
	first := graph.GroupID(slices.Min(x.peers.AllGroups()))
	hasOldMember, members, calls := false, len(x.peers.MembersOf(first)), 0
	return peers.CallSitePeer(ctx, x.peers, first, func(ctx context.Context, c pb.SitePeerClient) (*pb.HomeLease, error) {
		lease, err := c.Lease(ctx, &pb.HomeLeaseRequest{})
		calls++
		hasOldMember = hasOldMember || status.Code(err) == codes.Unimplemented
		switch {
		case err == nil:
			return lease, nil
		case calls < members:
			return nil, peers.ErrNotReady
		case hasOldMember && !x.shard.State().Site().Isolated:
			// The leader runs a version without leases, which only reports whether the site is isolated.
			return &pb.HomeLease{Topology: own.Topology.Version, End: uint64(graph.MaxTimestamp)}, nil
		}
		return &pb.HomeLease{}, nil
	})
}
