package site

import (
	"context"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"dragg/alpha/txn"
	"dragg/graph"
	"dragg/protos/pb"
	"dragg/query/task"
)

// statesInterval is the interval at which a site checks whether the others are ready for the next step of a common operation.
const statesInterval = 500 * time.Millisecond

// Every site ends a drop and a removal by itself, and may not know the newest topology yet. So it only adds one of these steps to the
// version. With the time as its version, it would undo what an operator or a failover has changed at another site a moment before.
const (
	dropEnded    = 1
	removalEnded = 2
)

// dropPredicates drops the predicates in Topology.Dropping at this site, once every site refuses writes to them. When all sites have
// dropped them, it removes them from the topology.
func (x *Exchange) dropPredicates(ctx context.Context, own *pb.OwnSite) {
	if len(own.Topology.Dropping) > 0 {
		x.repeat(ctx, statesInterval, "dropping predicates at all sites", func() error { return x.dropOnce(ctx, own) })
	}
}

func (x *Exchange) dropOnce(ctx context.Context, own *pb.OwnSite) error {
	states, err := x.states(ctx, own.Topology)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(own.Topology.Sites, func(s *pb.Site) bool { return !s.Removed && states[graph.SiteID(s.Id)] == nil }) {
		return nil // a site that joins may have copied the predicates
	}
	haveAll := true
	for _, s := range states {
		if s.Topology < own.Topology.Version {
			return nil // a site with an older topology may still accept writes
		}
		haveAll = haveAll && s.Dropped == own.Topology.DroppingSince
	}
	id := graph.SiteID(own.Id)
	if s := states[id]; s == nil || s.Dropped != own.Topology.DroppingSince {
		if err := x.cfg.Alterer.DropAtSite(ctx, own); err != nil {
			return err
		}
		return x.changeState(ctx, id, func(s *State) { s.Dropped = own.Topology.DroppingSince })
	}
	if !haveAll {
		return nil
	}
	next := proto.CloneOf(own)
	next.Topology.Dropping = nil
	next.Topology.Version = own.Topology.Version + dropEnded
	x.cfg.Logger.Info("all sites have dropped the predicates", "predicates", own.Topology.Dropping)
	return x.cfg.Alterer.ChangeSite(ctx, next)
}

// changeState changes the state that this site publishes.
func (x *Exchange) changeState(ctx context.Context, id graph.SiteID, change func(*State)) error {
	if err := x.merging.Acquire(ctx, 1); err != nil {
		return err
	}
	defer x.merging.Release(1)
	build := func(ctx context.Context, ts graph.Timestamp, snapshot task.Runner) ([]graph.Edge, error) {
		states, err := readStates(ctx, ts, snapshot, id)
		if err != nil || states[id] == nil {
			return nil, err
		}
		change(states[id])
		e, err := states[id].edge(id)
		return []graph.Edge{e}, err
	}
	_, err := x.cfg.Txns.Merge(ctx, txn.MergeOptions{}, build)
	return err
}
