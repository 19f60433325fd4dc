package site

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"dragg/alpha/txn"
	"dragg/cluster/topology"
	"dragg/graph"
	"dragg/graph/types"
	"dragg/protos/pb"
	"dragg/query/task"
	"dragg/schema"
)

const (
	// unreachableAfter is the time after which a site counts as unreachable. It is longer than leaseDuration.
	unreachableAfter = 10 * time.Second
	failoverInterval = time.Second
)

func hasHomes(t *pb.Topology) bool { return t.Home != 0 || len(t.Homes) > 0 }

// watchHomes moves the home of predicates to another site if a majority of the sites does not reach the present one. Each site publishes
// which sites it does not reach. The site that has the most recent changes of the old home becomes the new one. watchHomes also keeps the
// lease of this site.
func (x *Exchange) watchHomes(ctx context.Context, own *pb.OwnSite, links []*link) {
	if !hasHomes(own.Topology) {
		return
	}
	k := newLeaseKeeper(x, own, links)
	x.cfg.Leases.keeper.Store(k)
	defer x.cfg.Leases.keeper.Store(nil)
	var running sync.WaitGroup
	defer running.Wait()
	running.Go(func() { k.run(ctx) })
	x.repeat(ctx, failoverInterval, "checking the homes of predicates", func() error {
		return errors.Join(x.setIsolated(ctx, k), x.checkHomes(ctx, own, k.unreachable()))
	})
}

func (x *Exchange) checkHomes(ctx context.Context, own *pb.OwnSite, unreachable []graph.SiteID) error {
	published, err := x.readUnreachable(ctx, own.Topology)
	if err != nil {
		return err
	}
	self := graph.SiteID(own.Id)
	if !slices.Equal(unreachable, published[self]) {
		published[self] = unreachable
		if err := x.publishUnreachable(ctx, self, unreachable); err != nil {
			return err
		}
	}
	states, err := x.states(ctx, own.Topology)
	if err != nil {
		return err
	}
	next := proto.CloneOf(own)
	for _, home := range unreachable {
		if heir(own.Topology, states, published, home) == self && replaceHome(next.Topology, uint32(home), own.Id) {
			x.cfg.Logger.Warn("a majority of the sites does not reach the home of some predicates, which moves here",
				"home", topology.Find(own.Topology, home).GetName())
		}
	}
	if proto.Equal(next, own) {
		return nil
	}
	next.Topology.Version = topology.NextVersion(own.Topology)
	return x.cfg.Alterer.ChangeSite(ctx, next)
}

// setIsolated records whether this site is a home without a lease. Writes of its predicates then fail without waiting for one.
func (x *Exchange) setIsolated(ctx context.Context, k *leaseKeeper) error {
	own := x.cfg.Shard.State().Site()
	isolated := k.isNeeded && k.lease().End == 0
	if isolated == own.Isolated || isolated && time.Since(k.started) < leaseWait {
		return nil
	}
	x.cfg.Logger.Info("the connection to a majority of the sites has changed", "isolated", isolated)
	next := proto.CloneOf(own)
	next.Isolated = isolated
	return x.cfg.Alterer.ChangeSite(ctx, next)
}

// replaceHome replaces a home, and reports whether the topology has changed.
func replaceHome(t *pb.Topology, old, id uint32) (changed bool) {
	if t.Home == old {
		t.Home, changed = id, true
	}
	for p, home := range t.Homes {
		if home == old {
			t.Homes[p], changed = id, true
		}
	}
	return changed
}

// heir returns the site that replaces an unreachable home. It returns 0 unless a majority of the sites does not reach the home.
// published contains the sites that each site does not reach.
func heir(
	t *pb.Topology, states map[graph.SiteID]*State, published map[graph.SiteID][]graph.SiteID, home graph.SiteID,
) (best graph.SiteID) {
	votes := 0
	for _, s := range t.Sites {
		id := graph.SiteID(s.Id)
		if s.Removed || s.Leaving || id == home || states[id] == nil || !slices.Contains(published[id], home) {
			continue
		}
		votes++
		if best == 0 || states[id].Has[home] > states[best].Has[home] {
			best = id
		}
	}
	if votes < topology.Majority(t) {
		return 0
	}
	return best
}

// publishUnreachable stores the list of the sites that this site does not reach. The other sites receive the list immediately, like
// data.
func (x *Exchange) publishUnreachable(ctx context.Context, id graph.SiteID, sites []graph.SiteID) error {
	text, err := json.Marshal(sites)
	if err != nil {
		return err
	}
	e := graph.Edge{Subject: id.FirstUID(), Predicate: graph.Pred(schema.SiteUnreachable), Value: types.OfString(string(text))}
	build := func(context.Context, graph.Timestamp, task.Runner) ([]graph.Edge, error) { return []graph.Edge{e}, nil }
	_, err = x.cfg.Txns.Merge(ctx, txn.MergeOptions{}, build)
	return err
}

// readUnreachable returns the sites that each site does not reach.
func (x *Exchange) readUnreachable(ctx context.Context, t *pb.Topology) (map[graph.SiteID][]graph.SiteID, error) {
	out := map[graph.SiteID][]graph.SiteID{}
	var ids []graph.SiteID
	for _, s := range t.Sites {
		ids = append(ids, graph.SiteID(s.Id))
	}
	texts, err := x.readTexts(ctx, x.cfg.Shard.Watermark(), schema.SiteUnreachable, ids...)
	for id, text := range texts {
		var sites []graph.SiteID
		if err := json.Unmarshal([]byte(text), &sites); err != nil {
			return nil, fmt.Errorf("unreachable sites of site %d: %w", id, err)
		}
		out[id] = sites
	}
	return out, err
}
