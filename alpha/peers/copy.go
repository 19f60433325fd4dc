package peers

import (
	"context"
	"errors"
	"io"

	"dragg/alpha/move"
	"dragg/alpha/shard"
	"dragg/graph"
	"dragg/internal/fault"
	"dragg/posting"
	"dragg/protos/pb"
)

// tabletSource copies tablets from other groups, and the parts of a join from this replica.
type tabletSource struct{ peers *Peers }

var _ move.Source = tabletSource{}

// NewTabletSource returns a source of the tablets of other groups.
func (p *Peers) NewTabletSource() move.Source { return tabletSource{p} }

// Copy implements move.Source.
func (s tabletSource) Copy(ctx context.Context, from graph.GroupID, part shard.CopyRange, visit func(*pb.CopyChunk) error) error {
	if part.IsJoinSource {
		return s.peers.shard.Copy(ctx, part, visit)
	}
	_, err := callGroup(ctx, s.peers, from, true, func(ctx context.Context, c pb.PeerClient) (struct{}, error) {
		return struct{}{}, copyFrom(ctx, c, copyRequest(from, part), visit)
	})
	return err
}

// Digest implements move.Source.
func (s tabletSource) Digest(ctx context.Context, from graph.GroupID, part shard.CopyRange) (posting.Digest, error) {
	if part.IsJoinSource {
		return s.peers.shard.Digest(ctx, part)
	}
	r, err := callGroup(ctx, s.peers, from, false, func(ctx context.Context, c pb.PeerClient) (*pb.CopyDigest, error) {
		return c.Digest(ctx, copyRequest(from, part))
	})
	return move.DecodeDigest(r.GetDigest()), err
}

func copyFrom(ctx context.Context, c pb.PeerClient, r *pb.CopyRequest, visit func(*pb.CopyChunk) error) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	in, err := c.Copy(ctx, r)
	for err == nil {
		var chunk *pb.CopyChunk
		if chunk, err = in.Recv(); err != nil {
			break
		}
		if err := visit(chunk); err != nil || len(chunk.Next) == 0 {
			return err
		}
	}
	if errors.Is(err, io.EOF) {
		return fault.New(fault.Unavailable, "the connection closed during the copy")
	}
	return err
}

// MemberDigest returns the digest of a predicate at ts as computed by member m of the local group.
func (p *Peers) MemberDigest(ctx context.Context, m *pb.Member, pred graph.Predicate, ts graph.Timestamp) (posting.Digest, error) {
	r, err := callPeer(ctx, p, m.Address, func(ctx context.Context, c pb.PeerClient) (*pb.CopyDigest, error) {
		return c.Digest(ctx, copyRequest(p.group, shard.CopyRange{Predicate: pred, Upto: ts}))
	})
	if err != nil {
		return posting.Digest{}, fault.Wrap(fault.Unavailable, err)
	}
	return move.DecodeDigest(r.GetDigest()), nil
}

func copyRequest(group graph.GroupID, part shard.CopyRange) *pb.CopyRequest {
	return &pb.CopyRequest{
		Group: uint32(group), Namespace: uint64(part.Predicate.Namespace), Predicate: part.Predicate.Name, Move: part.Copy,
		Since: uint64(part.Since), Upto: uint64(part.Upto), From: part.From,
	}
}
