package bolt

import (
	"context"
	"slices"
	"sync"

	"dragg/internal/rpc"
	"dragg/protos/pb"
	"dragg/raftgroup/raftlog"
)

// Peers reaches the other Alphas of the cluster.
type Peers struct {
	ID      raftlog.Identity // of this Alpha
	Members func() []*pb.Member
	Pool    *rpc.Pool // nil if the node has no connections to others
}

// addresses returns the advertised addresses of the other Alphas that serve clients and respond before ctx ends.
func (p *Peers) addresses(ctx context.Context) []string {
	if p.Pool == nil {
		return nil
	}
	members := p.Members()
	found := make([]string, len(members))
	var calls sync.WaitGroup
	for i, m := range members {
		if m.Group != 0 && m.Id != p.ID.Node {
			calls.Go(func() { found[i] = p.addressOf(ctx, m) })
		}
	}
	calls.Wait()
	return slices.DeleteFunc(found, func(address string) bool { return address == "" })
}

// addressOf returns the advertised address of an Alpha, or "".
func (p *Peers) addressOf(ctx context.Context, m *pb.Member) string {
	conn, err := p.Pool.Conn(m.Address)
	if err != nil {
		return ""
	}
	reply, err := pb.NewBoltPortClient(conn).Address(ctx, &pb.BoltAddressRequest{})
	if err != nil || reply.ClusterId != p.ID.Cluster { // a node of another cluster may have taken the address
		return ""
	}
	return reply.Address
}

// NewPortService returns the service from which other Alphas request the advertised address.
func NewPortService(s *Server) pb.BoltPortServer { return &portService{server: s} }

type portService struct {
	pb.UnimplementedBoltPortServer
	server *Server
}

// Address implements pb.BoltPortServer.
func (s *portService) Address(context.Context, *pb.BoltAddressRequest) (*pb.BoltAddress, error) {
	return &pb.BoltAddress{ClusterId: s.server.cfg.Peers.ID.Cluster, Address: s.server.advertised()}, nil
}
