package site

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"golang.org/x/sync/semaphore"

	"dragg/alpha/alter"
	"dragg/alpha/changes"
	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/alpha/txn"
	"dragg/cluster"
	"dragg/cluster/topology"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/internal/retry"
	"dragg/internal/rpc"
	"dragg/internal/sleep"
	"dragg/posting"
	"dragg/protos/pb"
	"dragg/schema"
)

// Zero is the part of the coordinator that an Exchange uses.
type Zero interface {
	State(ctx context.Context) (*pb.ZeroState, error)
	SetFollower(ctx context.Context, c *pb.FollowerChange) (*pb.Follower, error)
}

// Config has the dependencies of an Exchange.
type Config struct {
	Cluster string        // id of this cluster
	Group   graph.GroupID // group of this node
	Zero    Zero
	Shard   *shard.Shard
	Peers   *peers.Peers
	Changes *changes.Source
	Txns    *txn.Executor
	Alterer *alter.Alterer
	Pool    *rpc.Pool // connections to the other sites
	// Active, if it is not nil, reports whether this node must run the links.
	Active     func() bool
	Leases     *Leases // receives the lease of a home; may be nil
	Timestamps *cluster.TimestampBatcher
	// CompareInterval is the pause between two comparisons of all data with a neighbor. If it is not positive, there are none.
	CompareInterval time.Duration
	Logger          *slog.Logger
}

// Exchange runs the links to other sites, and serves their requests.
type Exchange struct {
	cfg Config

	// merging is held by transactions that read and then write the state of this site.
	merging   *semaphore.Weighted
	conflicts conflictLog
	// unresolved contains the conflicts that a resolver has to decide.
	unresolved chan posting.LostWrite

	mu    sync.Mutex
	links []*link // running links; guarded by mu
}

// New returns an Exchange. It has no links until Run is called.
func New(c Config) *Exchange {
	c.Leases = cmp.Or(c.Leases, NewLeases(c.Shard, c.Peers, c.Timestamps))
	if c.Alterer != nil {
		c.Alterer = c.Alterer.ForOtherSites()
	}
	if c.Active == nil {
		c.Active = func() bool { return c.Pool != nil }
	}
	return &Exchange{cfg: c, merging: semaphore.NewWeighted(1), unresolved: make(chan posting.LostWrite, maxUnresolved)}
}

const (
	checkInterval = 250 * time.Millisecond // interval at which Run checks whether the topology has changed
	// reportInterval is the interval at which this site reports to Zero which history the other sites no longer need.
	reportInterval = 2 * time.Second
	retryDelay     = time.Second
	// failuresBeforeWarning is the number of attempts after which a failure is logged. While the sites start, a few attempts fail.
	failuresBeforeWarning = 5
)

// Run runs the links until ctx ends. Only one node of the cluster may run them. It restarts them when the topology changes.
func (x *Exchange) Run(ctx context.Context) error {
	for {
		own := x.cfg.Shard.State().Site()
		if own != nil && x.cfg.Active() {
			running, stop := context.WithCancel(ctx)
			var all sync.WaitGroup
			all.Go(func() { x.runLinks(running, own) })
			for sleep.For(ctx, checkInterval) == nil && x.cfg.Active() {
				if now := x.cfg.Shard.State().Site(); now.Topology.Version != own.Topology.Version || now.JoinedTs != own.JoinedTs {
					break
				}
			}
			stop()
			all.Wait()
			x.mu.Lock()
			x.links = nil // their metrics would be outdated
			x.mu.Unlock()
		}
		if err := sleep.For(ctx, checkInterval); err != nil {
			return err
		}
	}
}

// runLinks exchanges changes with all neighbors until ctx ends. A site that has not joined first copies the data of a neighbor.
func (x *Exchange) runLinks(ctx context.Context, own *pb.OwnSite) {
	id := graph.SiteID(own.Id)
	var links []*link
	for _, s := range topology.Neighbors(own.Topology, id) {
		links = append(links, &link{Exchange: x, own: own, id: id, peer: s, lg: x.cfg.Logger.With("site", s.Name)})
	}
	x.mu.Lock()
	x.links = links
	x.mu.Unlock()
	var all sync.WaitGroup
	defer all.Wait()
	if own.JoinedTs == 0 {
		all.Go(func() { x.join(ctx, own, links) })
		return
	}
	keepTrying(ctx, x.cfg.Logger, "publishing the state of this site", func() error { return x.publish(ctx, own) })
	for _, l := range links {
		all.Go(func() { l.run(ctx) })
		all.Go(func() { compareRegularly(ctx, l, len(links)) })
	}
	all.Go(func() { x.publishFormat(ctx, id) })
	all.Go(func() { x.publishConflicts(ctx, own) })
	all.Go(func() { x.resolveConflicts(ctx, own) })
	all.Go(func() { x.dropPredicates(ctx, own) })
	all.Go(func() { x.watchHomes(ctx, own, links) })
	all.Go(func() { x.removeLeaving(ctx, own) })
	all.Go(func() {
		if sleep.For(ctx, checkInterval) == nil {
			_ = x.reportPositions(ctx, own) // an operator may wait for the first greetings; the next report follows in any case
		}
		x.repeat(ctx, reportInterval, "reporting the positions of the other sites", func() error { return x.reportPositions(ctx, own) })
	})
}

// repeat calls fn at an interval until ctx ends. It only logs errors, because the next call tries again.
func (x *Exchange) repeat(ctx context.Context, interval time.Duration, what string, fn func() error) {
	for sleep.For(ctx, interval) == nil {
		if err := fn(); err != nil && ctx.Err() == nil {
			x.cfg.Logger.Debug(what+" failed", "err", err)
		}
	}
}

// keepTrying calls fn until it succeeds or ctx ends.
func keepTrying(ctx context.Context, lg *slog.Logger, what string, fn func() error) {
	_ = retry.Policy{Delay: retryDelay}.Do(ctx, func(a *retry.Attempt) error { // fails only when ctx ends
		err := fn()
		if err != nil && ctx.Err() == nil && (a.Failures+1)%failuresBeforeWarning == 0 {
			lg.Warn(what+" failed and is tried again", "err", err)
		}
		return err
	})
}

// reportPositions reports to Zero, for each other site, the timestamp up to which the site no longer needs the history of this
// cluster; see neededFrom.
func (x *Exchange) reportPositions(ctx context.Context, own *pb.OwnSite) error {
	states, err := x.states(ctx, own.Topology)
	if err != nil {
		return err
	}
	report := newProblems(x, own, states)
	var failed error
	for _, s := range own.Topology.Sites {
		id := graph.SiteID(s.Id)
		if s.Removed || s.Id == own.Id {
			continue
		}
		position := neededFrom(states, id, graph.SiteID(own.Id))
		if states[id] != nil {
			// The history may be incomplete, because another site was away for too long. The site s only needs what it has not received.
			if has, err := x.hasHistory(ctx, position); err == nil && !has {
				position = states[id].Has[graph.SiteID(own.Id)]
			}
		}
		progress, err := x.progressOf(ctx, own, id, states)
		if err == nil {
			_, err = x.cfg.Zero.SetFollower(ctx, &pb.FollowerChange{MustExist: true, SetError: true, Follower: &pb.Follower{
				Name: topology.Follower(s), Position: uint64(position), Site: progress,
				Error: report.of(id),
			}})
		}
		failed = errors.Join(failed, err)
	}
	return errors.Join(failed, report.publish(ctx))
}

// neededFrom returns the timestamp from which the site own must keep its history for the site id. This is the lowest timestamp up
// to which one of the two has received the commits of any other site.
func neededFrom(states map[graph.SiteID]*State, id, own graph.SiteID) graph.Timestamp {
	low := graph.MaxTimestamp
	for _, owner := range []graph.SiteID{id, own} {
		if states[owner] == nil {
			return 0
		}
		for other := range states {
			if other != owner {
				low = min(low, states[owner].Has[other])
			}
		}
	}
	return low
}

// states returns the states of all sites that have joined and were not removed, as this site knows them.
func (x *Exchange) states(ctx context.Context, t *pb.Topology) (map[graph.SiteID]*State, error) {
	var ids []graph.SiteID
	for _, s := range t.Sites {
		if !s.Removed {
			ids = append(ids, graph.SiteID(s.Id))
		}
	}
	return x.readStates(ctx, x.cfg.Shard.Watermark(), ids...)
}

// linkTo returns the link to a site, or nil if the site is no neighbor.
func (x *Exchange) linkTo(id graph.SiteID) *link {
	x.mu.Lock()
	defer x.mu.Unlock()
	for _, l := range x.links {
		if l.peer.Id == uint32(id) {
			return l
		}
	}
	return nil
}

// progressOf returns the progress of the exchange with another site.
func (x *Exchange) progressOf(
	ctx context.Context, own *pb.OwnSite, id graph.SiteID, states map[graph.SiteID]*State,
) (*pb.SiteProgress, error) {
	p, self := &pb.SiteProgress{}, graph.SiteID(own.Id)
	if s := states[self]; s != nil {
		p.Received = uint64(s.Has[id])
	}
	if l := x.linkTo(id); l != nil {
		l.mu.Lock()
		p.Merged, p.Lost = uint64(l.merged), uint64(l.lost)
		if l.greeted {
			p.Topology = l.own.Topology.Version
		}
		l.mu.Unlock()
	}
	other := states[id]
	if other == nil { // it has not joined
		return p, nil
	}
	c := comparisonWith(own, id, states)
	p.Equal, p.Differing, p.Uncompared = uint64(c.Equal), c.Differing, c.Uncompared
	p.Sent, p.Topology = uint64(other.Has[self]), max(p.Topology, other.Topology)
	if time.Since(other.Has[self].Time()) < quietInterval {
		return p, nil
	}
	head := x.cfg.Shard.Watermark()
	edges, upto, err := x.cfg.Changes.Writes(ctx, max(other.Has[self], graph.Timestamp(own.JoinedTs)), head)
	if fault.ClassOf(err) == fault.Aborted { // the history is no longer kept; the other site reports this error
		return p, nil
	}
	now := x.cfg.Shard.State().Schema()
	for _, e := range edges {
		stamp := graph.Stamp{Ts: graph.Timestamp(e.StampTs), Site: graph.SiteID(e.StampSite)}
		if e.Predicate != schema.SiteState && isShared(own.Topology, now, predicateOf(e)) && !other.Has.covers(stamp) {
			p.Waiting++
		}
	}
	p.MoreWaiting = upto < head
	return p, err
}
