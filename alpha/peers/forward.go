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
	reply, err := callGroup(ctx, p, graph.GroupID(r.Group), writes, func(ctx context.Context, c pb.PeerClient) (*pb.ForwardedReply, error) {
		return c.Execute(ctx, r)
	})
	if fault.ClassOf(err) == fault.Disabled {
		until.Store(time.Now().Add(upgradePause).UnixNano())
		return declined, nil
	}
	return reply, err
}

// ForwardedFunc executes a request that another Alpha has forwarded.
type ForwardedFunc func(context.Context, *pb.ForwardedRequest) *pb.ForwardedReply

// NewForwardingService is like NewService, but the service also accepts forwarded requests.
func NewForwardingService(p *Peers, execute ForwardedFunc) pb.PeerServer {
	return &forwardingService{peerService{peers: p}, execute}
}

type forwardingService struct {
	peerService
	execute ForwardedFunc
}

// Execute implements pb.PeerServer.
func (s *forwardingService) Execute(ctx context.Context, r *pb.ForwardedRequest) (*pb.ForwardedReply, error) {
	if r.Group != uint32(s.peers.group) || !s.peers.Ready() {
		return nil, fault.ToPeer(ErrNotReady)
	}
	return s.execute(ctx, r), nil
}
