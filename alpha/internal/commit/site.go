package commit

import (
	"context"
	"slices"

	"dragg/alpha/peers"
	"dragg/alpha/shard"
	"dragg/cluster"
	"dragg/cluster/topology"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/schema"
)

// HomeLease returns the last timestamp at which this site may commit as a home under the topology of own, or an error if it has no lease.
type HomeLease func(ctx context.Context, own *pb.OwnSite) (graph.Timestamp, error)

// siteRules decides which predicates the clients of this site may write.
type siteRules struct {
	shard      *shard.Shard
	timestamps *cluster.TimestampBatcher
	lease      HomeLease
}

// checkEdges implements Committer.CheckHomes.
func (s *siteRules) checkEdges(ctx context.Context, maxCommitTs graph.Timestamp, steps [][]graph.Edge) (graph.Timestamp, error) {
	if s.shard.State().Site() == nil {
		return 0, nil
	}
	// The topology must be at least as new as the request. Zero aborts older transactions of a site that leaves.
	if err := s.shard.WaitTimestamp(ctx, maxCommitTs); err != nil {
		return 0, err
	}
	own := s.shard.State().Site()
	switch site := topology.Find(own.Topology, graph.SiteID(own.Id)); {
	case site.GetRemoved():
		return 0, fault.New(fault.Invalid, "this site was removed, so no other one would receive the change: use another site")
	case site.GetLeaving():
		return 0, fault.New(fault.Invalid, "this site is being removed: use another site")
	case !hasRules(own):
		return 0, nil
	}
	return s.checkPredicates(ctx, own, predicatesWithHome(steps))
}

// belongsToSite reports whether a predicate describes users, permissions or the GraphQL API. Each site has its own, so they have no home.
func belongsToSite(p graph.Predicate) bool {
	return schema.IsReserved(p.Name) && p.Name != schema.TypePredicate && !schema.IsInternal(p.Name) && !schema.IsCompanion(p.Name)
}

// predicatesWithHome returns the predicates of edges, without those that belong to the site, and without the types of their graph nodes.
func predicatesWithHome(steps [][]graph.Edge) (predicates []graph.Predicate) {
	ofSite := map[graph.UID]bool{}
	for _, edges := range steps {
		for i := range edges {
			if belongsToSite(edges[i].Predicate) {
				ofSite[edges[i].Subject] = true
			}
		}
	}
	for _, edges := range steps {
		for i := range edges {
			p := edges[i].Predicate
			if !belongsToSite(p) && (p.Name != schema.TypePredicate || !ofSite[edges[i].Subject]) && !slices.Contains(predicates, p) {
				predicates = append(predicates, p)
			}
		}
	}
	return predicates
}

// checkPending is like checkEdges, for the pending changes of a transaction. Since they were written, the home of a predicate may have
// moved, and the lease may have ended.
func (s *siteRules) checkPending(ctx context.Context, w peers.WriteSet) (graph.Timestamp, error) {
	if len(w.Epochs) == 0 || s.shard.State().Site() == nil {
		return 0, nil
	}
	if !hasRules(s.shard.State().Site()) {
		return 0, nil
	}
	start, err := s.timestamps.Next(ctx)
	if err != nil {
		return 0, err
	}
	if err := s.shard.WaitTimestamp(ctx, start.MaxCommitTs); err != nil {
		return 0, err
	}
	st := s.shard.State()
	predicates, ok := st.PredicatesAt(w.Epochs)
	if !ok {
		return 0, abortError(pb.AbortReason_STALE_TABLET)
	}
	// A merge predicate is only written together with its predicate, which determines the home.
	// Types may be those of users; checkEdges has told them apart.
	hasOwn := slices.ContainsFunc(predicates, belongsToSite)
	predicates = slices.DeleteFunc(predicates, func(p graph.Predicate) bool {
		return schema.IsInternal(p.Name) || belongsToSite(p) || hasOwn && p.Name == schema.TypePredicate
	})
	end, err := s.checkPredicates(ctx, st.Site(), predicates)
	if err != nil {
		return 0, fault.New(fault.Aborted, "%s: %w", err.Error(), ErrAborted)
	}
	return end, nil
}

// hasRules reports whether a topology restricts the writes of any predicate.
func hasRules(own *pb.OwnSite) bool {
	return own.Topology.Home != 0 || len(own.Topology.Homes)+len(own.Topology.Dropping) > 0
}

// checkPredicates returns an error if the sites are dropping one of the predicates, if its home is another site, or if its home is this
// site and has no lease. Otherwise, it returns the end of the lease, or 0 if the predicates need none.
func (s *siteRules) checkPredicates(ctx context.Context, own *pb.OwnSite, predicates []graph.Predicate) (graph.Timestamp, error) {
	var atHome string
	for _, p := range predicates {
		if p.Namespace != 0 { // other sites do not have it
			continue
		}
		p.Name, _ = schema.Accompanied(p.Name)
		switch home := topology.HomeOf(own.Topology, p.Name); {
		case slices.Contains(own.Topology.Dropping, p.Name):
			return 0, fault.New(fault.Unavailable, "predicate %s is being dropped at all sites: try again when dragg site topology no "+
				"longer lists it", p)
		case home == nil:
		case home.Id != own.Id:
			return 0, fault.New(fault.Invalid, "predicate %s can only be written at its home, site %s (%s)", p, home.Name, home.Addresses)
		default:
			atHome = p.Name
		}
	}
	if atHome == "" || s.lease == nil || !topology.NeedsLease(own.Topology, graph.SiteID(own.Id)) {
		return 0, nil
	}
	end, err := s.lease(ctx, own)
	if now := s.shard.State().Site(); err != nil && now.Topology.Version != own.Topology.Version {
		return s.checkPredicates(ctx, now, predicates)
	}
	if err != nil {
		return 0, fault.New(fault.Unavailable, "predicate %s cannot be written now: %s", atHome, err.Error())
	}
	return end, nil
}
