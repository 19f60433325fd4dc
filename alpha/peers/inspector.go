package peers

import (
	"context"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
	"dragg/schema"
)

// Inspector examines the data of predicates in any group before their definitions change.
type Inspector struct {
	peers       *Peers
	maxCommitTs graph.Timestamp // the highest commit that the inspected data contains
	sinceTs     graph.Timestamp // only graph nodes that changed after this timestamp are checked; 0 for all
}

// NewInspector returns an Inspector of the data up to maxCommitTs. CheckValues skips graph nodes that have not changed after
// sinceTs.
func (p *Peers) NewInspector(maxCommitTs, sinceTs graph.Timestamp) Inspector {
	return Inspector{peers: p, maxCommitTs: maxCommitTs, sinceTs: sinceTs}
}

// HasData reports whether any graph node has a value or an edge of p.
func (i Inspector) HasData(ctx context.Context, p graph.Predicate) (bool, error) {
	if group, ok := i.peers.shard.State().Route(p, graph.MaxTimestamp); ok && group != i.peers.group {
		r, err := i.inspectGroup(ctx, group, &pb.InspectRequest{Namespace: uint64(p.Namespace), Predicate: p.Name})
		return r.GetHasData(), err
	}
	if err := i.peers.shard.WaitTimestamp(ctx, i.maxCommitTs); err != nil {
		return false, err
	}
	return i.peers.shard.HasData(p)
}

// CheckValues returns an error if a stored value does not fit the new definition.
func (i Inspector) CheckValues(ctx context.Context, def *schema.Predicate) error {
	if group, ok := i.peers.shard.State().Route(def.Name, graph.MaxTimestamp); ok && group != i.peers.group {
		_, err := i.inspectGroup(ctx, group, &pb.InspectRequest{
			Namespace: uint64(def.Name.Namespace), Predicate: def.Name.Name, ConvertTo: def.AppendBinary(nil),
			Since: uint64(i.sinceTs),
		})
		return err
	}
	if err := i.peers.shard.WaitTimestamp(ctx, i.maxCommitTs); err != nil {
		return err
	}
	return i.peers.shard.CheckValues(ctx, def, i.sinceTs)
}

// Survey counts the data of a predicate, and checks whether it permits the new definition.
func (i Inspector) Survey(ctx context.Context, def *schema.Predicate) (*pb.Survey, error) {
	if group, ok := i.peers.shard.State().Route(def.Name, graph.MaxTimestamp); ok && group != i.peers.group {
		r, err := i.inspectGroup(ctx, group, &pb.InspectRequest{
			Namespace: uint64(def.Name.Namespace), Predicate: def.Name.Name, ConvertTo: def.AppendBinary(nil), Survey: true,
		})
		if err == nil && r.Survey == nil {
			err = fault.New(fault.Disabled, "group %d runs an older version, which cannot preview schema changes: upgrade its nodes", group)
		}
		return r.GetSurvey(), err
	}
	if err := i.peers.shard.WaitTimestamp(ctx, i.maxCommitTs); err != nil {
		return nil, err
	}
	return i.peers.shard.Survey(ctx, def)
}

func (i Inspector) inspectGroup(ctx context.Context, group graph.GroupID, r *pb.InspectRequest) (*pb.InspectReply, error) {
	r.Group, r.MinTs = uint32(group), uint64(i.maxCommitTs)
	return callGroup(ctx, i.peers, group, false, func(ctx context.Context, c pb.PeerClient) (*pb.InspectReply, error) {
		return c.Inspect(ctx, r)
	})
}
