package site

import (
	"context"
	"slices"

	"google.golang.org/protobuf/proto"

	"dragg/cluster/topology"
	"dragg/graph"
	"dragg/protos/pb"
)

func isLeaving(t *pb.Topology) bool {
	return slices.ContainsFunc(t.Sites, func(s *pb.Site) bool { return s.Leaving && !s.Removed })
}

// removeLeaving removes the sites that are leaving, as soon as the others have all their changes.
func (x *Exchange) removeLeaving(ctx context.Context, own *pb.OwnSite) {
	if !isLeaving(own.Topology) || topology.Find(own.Topology, graph.SiteID(own.Id)).Leaving {
		return
	}
	last := Vector{} // for each site that no longer takes writes, a timestamp after its last write
	x.repeat(ctx, statesInterval, "removing a site", func() error { return x.removeComplete(ctx, own, last) })
}

func (x *Exchange) removeComplete(ctx context.Context, own *pb.OwnSite, last Vector) error {
	states, err := x.states(ctx, own.Topology)
	if err != nil {
		return err
	}
	next := proto.CloneOf(own)
	for _, s := range next.Topology.Sites {
		id := graph.SiteID(s.Id)
		if state := states[id]; s.Leaving && last[id] == 0 && state != nil && state.Topology >= own.Topology.Version {
			last[id] = state.Has[id]
		}
		if !s.Leaving || s.Removed || last[id] == 0 {
			continue
		}
		complete := true
		for _, other := range own.Topology.Sites {
			if state := states[graph.SiteID(other.Id)]; !other.Leaving && state != nil {
				complete = complete && state.Has[id] >= last[id]
			}
		}
		if complete {
			s.Leaving, s.Removed = false, true
			x.cfg.Logger.Info("a site has left, and the others have all its changes", "site", s.Name)
		}
	}
	if proto.Equal(next, own) {
		return nil
	}
	next.Topology.Version = own.Topology.Version + removalEnded
	return x.cfg.Alterer.ChangeSite(ctx, next)
}
