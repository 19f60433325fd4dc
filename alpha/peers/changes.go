package peers

import (
	"context"
	"errors"
	"slices"

	"dragg/alpha/shard"
	"dragg/cluster/wire"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// GroupChanges is the response of one group to Changes.
type GroupChanges struct {
	Changes []*pb.Change
	Upto    graph.Timestamp // the changes are complete up to this timestamp
}

// Changes returns what the commits above sinceTs, up to maxTs, changed in the tablets of a group; see shard.ReadChanges.
func (p *Peers) Changes(
	ctx context.Context, group graph.GroupID, sinceTs, maxTs graph.Timestamp, o shard.ChangeOptions,
) (all GroupChanges, err error) {
	if group == p.group {
		all.Changes, all.Upto, err = p.shard.ReadChanges(ctx, sinceTs, maxTs, o)
		return all, err
	}
	return callGroup(ctx, p, group, false, func(ctx context.Context, c pb.PeerClient) (all GroupChanges, err error) {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		in, err := c.Changes(ctx, &pb.GroupChangesRequest{
			Group: uint32(group), After: uint64(sinceTs), Upto: uint64(maxTs), MaxBytes: uint64(o.MaxBytes), Edges: o.Edges,
			Writes: o.Writes,
		})
		if err != nil {
			return all, err
		}
		for {
			list, err := in.Recv()
			if err != nil {
				return all, fault.Wrap(fault.Unavailable, err) // the stream ended before its last part
			}
			if all.Changes = append(all.Changes, list.Changes...); list.Upto != 0 {
				all.Upto = graph.Timestamp(list.Upto)
				return all, nil
			}
		}
	})
}

// Changes implements pb.PeerServer.
func (s *peerService) Changes(r *pb.GroupChangesRequest, out pb.Peer_ChangesServer) error {
	if r.Group != uint32(s.peers.group) || !s.peers.Ready() {
		return fault.ToPeer(ErrNotReady)
	}
	all, maxTs, err := s.peers.shard.ReadChanges(out.Context(), graph.Timestamp(r.After), graph.Timestamp(r.Upto),
		shard.ChangeOptions{MaxBytes: int(r.MaxBytes), Edges: r.Edges, Writes: r.Writes})
	if err != nil {
		return fault.ToPeer(err)
	}
	for part := range wire.Pieces(all) {
		if err := out.Send(&pb.ChangeList{Changes: part}); err != nil {
			return err
		}
	}
	return out.Send(&pb.ChangeList{Upto: uint64(maxTs)})
}

// SchemaChanges returns the changes of predicates and types above sinceTs, up to maxTs. If this group is too new to have all of them,
// it asks the oldest group.
func (p *Peers) SchemaChanges(ctx context.Context, sinceTs, maxTs graph.Timestamp) ([]*pb.SchemaChange, error) {
	list, err := p.shard.ReadSchemaChanges(ctx, sinceTs, maxTs)
	oldest := graph.GroupID(slices.Min(p.AllGroups()))
	if fault.ClassOf(err) != fault.Aborted || oldest == p.group {
		return list, err
	}
	return callGroup(ctx, p, oldest, false, func(ctx context.Context, c pb.PeerClient) (all []*pb.SchemaChange, err error) {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		in, err := c.SchemaChanges(ctx, &pb.GroupChangesRequest{Group: uint32(oldest), After: uint64(sinceTs), Upto: uint64(maxTs)})
		for err == nil {
			var part *pb.ChangeList
			if part, err = in.Recv(); err != nil {
				break
			}
			if all = append(all, part.Schema...); part.Upto != 0 {
				return all, nil
			}
		}
		return nil, err
	})
}

// SchemaChanges implements pb.PeerServer.
func (s *peerService) SchemaChanges(r *pb.GroupChangesRequest, out pb.Peer_SchemaChangesServer) error {
	if r.Group != uint32(s.peers.group) || !s.peers.Ready() {
		return fault.ToPeer(ErrNotReady)
	}
	all, err := s.peers.shard.ReadSchemaChanges(out.Context(), graph.Timestamp(r.After), graph.Timestamp(r.Upto))
	if err != nil {
		return fault.ToPeer(err)
	}
	for part := range wire.Pieces(all) {
		if err := out.Send(&pb.ChangeList{Schema: part}); err != nil {
			return err
		}
	}
	return out.Send(&pb.ChangeList{Upto: r.Upto})
}

// Contents sends all data of a group's tablets as of a timestamp; see shard.ReadContents.
func (p *Peers) Contents(ctx context.Context, group graph.GroupID, ts graph.Timestamp, from []byte, send shard.ContentsSender) error {
	if group == p.group {
		return p.shard.ReadContents(ctx, ts, from, send)
	}
	return p.remoteContents(ctx, group, ts, from, false, func(list *pb.ChangeList) error { return send(list.Changes, list.Last) })
}

// Blocks is like Contents, but sends blocks; see shard.ReadBlocks. A member that runs an earlier version sends changes instead.
func (p *Peers) Blocks(ctx context.Context, group graph.GroupID, ts graph.Timestamp, from []byte, send func(*pb.ChangeList) error) error {
	if group == p.group {
		return p.shard.ReadBlocks(ctx, ts, from, send)
	}
	return p.remoteContents(ctx, group, ts, from, true, send)
}

// remoteContents requests the data of another group.
func (p *Peers) remoteContents(
	ctx context.Context, group graph.GroupID, ts graph.Timestamp, from []byte, acceptsBlocks bool, send func(*pb.ChangeList) error,
) error {
	var sendErr error // not returned to callGroup, which might repeat the call
	_, err := callGroup(ctx, p, group, false, func(ctx context.Context, c pb.PeerClient) (struct{}, error) {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		in, err := c.Contents(ctx, &pb.ContentsRequest{Group: uint32(group), At: uint64(ts), From: from, Blocks: acceptsBlocks})
		for err == nil {
			var list *pb.ChangeList
			if list, err = in.Recv(); err != nil {
				break
			}
			if sendErr = send(list); sendErr != nil || list.Upto != 0 {
				return struct{}{}, nil
			}
			if len(list.Last) > 0 {
				from = list.Last
			}
		}
		return struct{}{}, err
	})
	return errors.Join(err, sendErr)
}

// Contents implements pb.PeerServer.
func (s *peerService) Contents(r *pb.ContentsRequest, out pb.Peer_ContentsServer) error {
	if r.Group != uint32(s.peers.group) || !s.peers.Ready() {
		return fault.ToPeer(ErrNotReady)
	}
	var err error
	if r.Blocks {
		err = s.peers.shard.ReadBlocks(out.Context(), graph.Timestamp(r.At), r.From, out.Send)
	} else {
		err = s.peers.shard.ReadContents(out.Context(), graph.Timestamp(r.At), r.From, func(list []*pb.Change, last []byte) error {
			return out.Send(&pb.ChangeList{Changes: list, Last: last})
		})
	}
	if err != nil {
		return fault.ToPeer(err)
	}
	return out.Send(&pb.ChangeList{Upto: r.At})
}
