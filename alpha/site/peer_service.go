package site

import (
	"context"

	"google.golang.org/grpc"

	"dragg/alpha/peers"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// peerService serves the other Alphas of this site.
type peerService struct {
	pb.UnimplementedSitePeerServer
	x *Exchange
}

// RegisterPeer adds the service for the other Alphas of this site to a gRPC server.
func (x *Exchange) RegisterPeer(r grpc.ServiceRegistrar) {
	pb.RegisterSitePeerServer(r, &peerService{x: x})
}

// Lease implements pb.SitePeerServer.
func (s *peerService) Lease(context.Context, *pb.HomeLeaseRequest) (*pb.HomeLease, error) {
	if k := s.x.cfg.Leases.keeper.Load(); k != nil {
		return k.lease(), nil
	}
	if s.x.cfg.Peers.IsLeader() { // its links are starting
		return &pb.HomeLease{}, nil
	}
	return nil, fault.ToPeer(fault.New(fault.Unavailable, "this Alpha does not run the links to other sites"))
}

// Digest implements pb.SitePeerServer.
func (s *peerService) Digest(ctx context.Context, r *pb.SiteDigestRequest) (*pb.SiteDigest, error) {
	if r.Group != uint32(s.x.cfg.Group) {
		return nil, fault.ToPeer(peers.ErrNotReady)
	}
	d, err := sharedData{&s.x.cfg}.groupDigest(ctx, r)
	return d, fault.ToPeer(err)
}
