package peers

import (
	"context"
	"sync/atomic"
	"time"

	"dragg/graph"
	"dragg/internal/fault"
	"dragg/protos/pb"
)

// upgradePause is the time for which a group gets no forwarded requests after one of its members did not know them.
const upgradePause = 30 * time.Second

// olderGroups contains, for each group, the Unix time in nanoseconds until which it gets no forwarded requests.
type olderGroups [1 + graph.MaxGroups]atomic.Int64

// Forward sends a request of a client to a member of another group. If the request writes, it is executed at most once. The reply is
// declined if the group runs an older version.
func (p *Peers) Forward(ctx context.Context, r *pb.ForwardedRequest, writes bool) (*pb.ForwardedReply, error) {
	declined, until := &pb.ForwardedReply{Declined: true}, &p.olderGroups[r.Group]
	if t := until.Load(); t != 0 && time.Now().UnixNano() < t {
		return declined, nil
	}
	reply, err := callMembers(ctx, p, graph.GroupID(r.Group), writes, func(ctx context.Context, address string) (*pb.ForwardedReply, error) {
		conn, err := p.pool.Conn(address)
		if err != nil {
			return nil, fault.Wrap(fault.Unavailable, err)
		}
		reply, err := pb.NewPeerRequestsClient(conn).Execute(ctx, r)
		return reply, fault.FromPeer(err)
	})
	if fault.ClassOf(err) == fault.Disabled {
		until.Store(time.Now().Add(upgradePause).UnixNano())
		return declined, nil
	}
	return reply, err
}

// NewRequestService returns the service for forwarded requests, which it passes to execute.
func NewRequestService(p *Peers, execute func(context.Context, *pb.ForwardedRequest) *pb.ForwardedReply) pb.PeerRequestsServer {
	return &requestService{peers: p, execute: execute}
}

type requestService struct {
	pb.UnimplementedPeerRequestsServer
	peers   *Peers
	execute func(context.Context, *pb.ForwardedRequest) *pb.ForwardedReply
}

// Execute implements pb.PeerRequestsServer.
func (s *requestService) Execute(ctx context.Context, r *pb.ForwardedRequest) (*pb.ForwardedReply, error) {
	if r.Group != uint32(s.peers.group) || !s.peers.Ready() {
		return nil, fault.ToPeer(ErrNotReady)
	}
	return s.execute(ctx, r), nil
}
