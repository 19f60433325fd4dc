package site

import (
	"context"
	"fmt"
	"hash/fnv"
	"slices"
	"sync"
	"time"

	"dragg/cluster/topology"
	"dragg/graph"
	"dragg/protos/pb"
)

const (
	probeInterval = time.Second
	probeTimeout  = 3 * time.Second
	// leaseDuration is the time for which the confirmation of a neighbor counts, from the beginning of its probe.
	leaseDuration = 5 * time.Second
	// handoverDelay is the time after which the lease of a former home has ended. After an election, timestamps can be ahead of the clock
	// by more than a second.
	handoverDelay    = leaseDuration + 2*time.Second
	handoverInterval = 100 * time.Millisecond // interval at which a new home checks whether it may begin
)

// leaseKeeper probes the neighbors under one topology. The probes show which sites are unreachable, independently of merges, and they
// obtain the lease of a home.
//
// A neighbor confirms the home if it has no newer topology. The home holds the lease while the sites without a recent confirmation are
// no majority. The neighbor promises nothing and stores nothing. Instead, a new home waits for the handover: until all sites have
// its topology, or until a majority has had it for handoverDelay. The former home then has stopped, or its lease has ended.
type leaseKeeper struct {
	x        *Exchange
	own      *pb.OwnSite
	isNeeded bool // this site needs a lease
	started  time.Time

	mu           sync.Mutex
	neighbors    []*neighbor // their fields are guarded by mu
	isHandedOver bool        // guarded by mu
}

// neighbor contains the results of the probes of a site.
type neighbor struct {
	site         *pb.Site
	failingSince time.Time       // time of the first failure after the last response; zero if there was none
	confirmedTs  graph.Timestamp // timestamp of this site from before the last confirmation
	confirmedAt  time.Time       // the same moment on the monotonic clock, in case the clock of Zero is set back
}

func newLeaseKeeper(x *Exchange, own *pb.OwnSite, links []*link) *leaseKeeper {
	k := &leaseKeeper{x: x, own: own, isNeeded: topology.NeedsLease(own.Topology, graph.SiteID(own.Id)), started: time.Now()}
	for _, l := range links {
		k.neighbors = append(k.neighbors, &neighbor{site: l.peer})
	}
	return k
}

// run probes every address of every neighbor until ctx ends.
func (k *leaseKeeper) run(ctx context.Context) {
	var all sync.WaitGroup
	defer all.Wait()
	for _, n := range k.neighbors {
		for _, address := range n.site.Addresses {
			all.Go(func() {
				probe := func() error { return k.probe(ctx, n, address) }
				_ = probe() // the next probe logs an error that persists
				k.x.repeat(ctx, probeInterval, "probing a site", probe)
			})
		}
	}
	if k.isNeeded {
		k.awaitHandover(ctx)
	}
}

// probe requests the topology from one Alpha of a neighbor. A greeting without a receiver has no other effect, in every version.
func (k *leaseKeeper) probe(ctx context.Context, n *neighbor, address string) error {
	began, ts := time.Now(), graph.Timestamp(0)
	if k.isNeeded {
		now, err := k.x.cfg.Timestamps.Next(ctx)
		if err != nil {
			return err
		}
		ts = now.Ts
	}
	reply, err := k.greet(ctx, n.site, address)
	k.mu.Lock()
	switch {
	case err == nil:
		n.failingSince = time.Time{}
	case n.failingSince.IsZero():
		n.failingSince = time.Now()
	}
	if err == nil && !reply.Stale && reply.Topology.GetVersion() <= k.own.Topology.Version && ts > n.confirmedTs {
		n.confirmedTs, n.confirmedAt = ts, began
	}
	k.mu.Unlock()
	if err != nil || reply.Topology == nil {
		return err
	}
	return k.x.adopt(ctx, reply.Topology)
}

// greet returns the response of a site, or an error if none arrives or another cluster responds.
func (k *leaseKeeper) greet(ctx context.Context, s *pb.Site, address string) (*pb.Greeting, error) {
	conn, err := k.x.cfg.Pool.Conn(address)
	if err != nil {
		return nil, err
	}
	limited, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	reply, err := pb.NewSiteExchangeClient(conn).Greet(limited, &pb.Greeting{Cluster: k.x.cfg.Cluster, Site: k.own.Id, Newest: k.isNeeded})
	if err != nil {
		return nil, err
	}
	// A cluster that is no site yet counts only until the site has joined.
	id := graph.SiteID(s.Id)
	states, err := k.x.readStates(limited, k.x.cfg.Shard.Watermark(), id)
	known := states[id]
	isSite := reply.Site == s.Id && (known == nil || known.Cluster == reply.Cluster)
	if isSite || reply.Site == 0 && known == nil && err == nil {
		return reply, nil
	}
	return nil, fmt.Errorf("another cluster than that of site %s responds at %s", s.Name, address)
}

// awaitHandover returns when no former home can write, or when ctx ends.
func (k *leaseKeeper) awaitHandover(ctx context.Context) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	t, id := k.own.Topology, graph.SiteID(k.own.Id)
	var majoritySince time.Time
	k.x.repeat(ctx, handoverInterval, "waiting for the former homes", func() error {
		states, err := k.x.states(ctx, t)
		if err != nil || states[id] == nil {
			return err
		}
		if states[id].Homes != homesOf(t) {
			informed, others := countInformed(t, states)
			if majoritySince.IsZero() && informed >= topology.Majority(t) {
				majoritySince = time.Now()
			}
			if others > 0 && (majoritySince.IsZero() || time.Since(majoritySince) < handoverDelay) {
				return nil
			}
			if err := k.x.changeState(ctx, id, func(s *State) { s.Homes = homesOf(t) }); err != nil {
				return err
			}
		}
		k.mu.Lock()
		defer k.mu.Unlock()
		k.isHandedOver = true
		stop()
		return nil
	})
}

// countInformed returns the number of sites that take writes and have the topology t, and the number of those with an older one. The
// state of a site arrives after all its earlier writes.
func countInformed(t *pb.Topology, states map[graph.SiteID]*State) (informed, others int) {
	for id, s := range states {
		switch {
		case s.Topology < t.Version:
			others++
		case !topology.Find(t, id).Leaving:
			informed++
		}
	}
	return informed, others
}

// homesOf returns a fingerprint of the homes of a topology. It includes the version: between two versions with the same homes, there may
// be one with another home, which this site has never seen.
func homesOf(t *pb.Topology) uint64 {
	h := fnv.New64a()
	_, _ = h.Write(fmt.Append(nil, t.Version, t.Home, t.Homes)) // never fails; maps are printed in the order of their keys
	return h.Sum64()
}

// lease returns the lease of this site. Its end is 0 if there is none.
func (k *leaseKeeper) lease() *pb.HomeLease {
	k.mu.Lock()
	defer k.mu.Unlock()
	var ends []graph.Timestamp
	for _, n := range k.neighbors {
		switch {
		case n.site.Leaving: // it does not vote
		case time.Since(n.confirmedAt) < leaseDuration:
			ends = append(ends, n.confirmedTs+graph.Timestamp(leaseDuration.Microseconds()))
		default:
			ends = append(ends, 0)
		}
	}
	lease := &pb.HomeLease{Topology: k.own.Topology.Version}
	if k.isHandedOver {
		slices.Sort(ends)
		lease.End = uint64(ends[topology.Majority(k.own.Topology)-1])
	}
	return lease
}

// unreachable returns the neighbors that have not responded for unreachableAfter, in ascending order.
func (k *leaseKeeper) unreachable() []graph.SiteID {
	k.mu.Lock()
	defer k.mu.Unlock()
	out := []graph.SiteID{}
	for _, n := range k.neighbors {
		if !n.failingSince.IsZero() && time.Since(n.failingSince) > unreachableAfter {
			out = append(out, graph.SiteID(n.site.Id))
		}
	}
	slices.Sort(out)
	return out
}
