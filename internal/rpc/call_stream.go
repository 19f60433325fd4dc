package rpc

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	spb "google.golang.org/genproto/googleapis/rpc/status"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"dragg/internal/telemetry"
	"dragg/protos/pb"
)

// maxStreamCalls is the maximum number of calls in flight in a call stream.
const maxStreamCalls = 1024

// errNotCarried means that a call stream has not sent a call, so that it can be made as a unary call.
var errNotCarried = errors.New("the call stream has not sent the call")

// callStream is the client's end of a stream that carries many calls. It is safe for concurrent use.
type callStream struct {
	methods       []string // those that the server accepts
	maxReplyBytes int
	out           *outbox
	cancel        context.CancelFunc // ends the stream

	mu       sync.Mutex
	waiting  map[uint64]*streamCall // guarded by mu
	lastID   uint64                 // guarded by mu
	lastSent uint64                 // calls with higher ids have not left this process; guarded by mu
	retired  bool                   // no further calls are accepted; guarded by mu
}

// streamCall is a call in flight. Its fields are final when done is closed.
type streamCall struct {
	done   chan struct{}
	reply  []byte
	failed bool  // reply is a status
	err    error // the call has no reply
}

// invoke makes a call. Its errors are those of a unary call, or errNotCarried.
func (s *callStream) invoke(ctx context.Context, method string, request, reply proto.Message) (err error) {
	index := slices.Index(s.methods, method)
	if index < 0 || ctx.Err() != nil || proto.Size(request) > pieceBytes { // a large request would delay small ones
		return errNotCarried
	}
	part := &pb.CallPart{Method: uint32(index)}
	if part.Message, err = (proto.MarshalOptions{UseCachedSize: true}).Marshal(request); err != nil {
		return status.Errorf(codes.Internal, "encoding the request: %v", err)
	}
	if deadline, ok := ctx.Deadline(); ok {
		part.TimeoutNs = max(1, int64(time.Until(deadline)))
	}
	var endSpan func(error)
	part.Trace, endSpan = telemetry.CallSpan(ctx, method)
	defer func() { endSpan(err) }()
	c := &streamCall{done: make(chan struct{})}
	id, ok := s.begin(c, part)
	if !ok {
		return errNotCarried
	}
	select {
	case <-c.done:
		return c.decode(reply)
	case <-ctx.Done():
		s.mu.Lock()
		defer s.mu.Unlock()
		s.abandon(id, ctx.Err())
		return status.FromContextError(ctx.Err()).Err()
	}
}

// begin queues the request of a call. Requests are queued in the order of their ids.
func (s *callStream) begin(c *streamCall, request *pb.CallPart) (id uint64, ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.retired || len(s.waiting) >= maxStreamCalls || s.lastID-s.lastSent >= maxStreamCalls {
		return 0, false
	}
	s.lastID++
	s.waiting[s.lastID], request.Id = c, s.lastID
	s.out.add(request)
	return s.lastID, true
}

// decode returns the result of a call that is done.
func (c *streamCall) decode(reply proto.Message) error {
	if c.err != nil {
		return c.err
	}
	var failure spb.Status
	if c.failed {
		reply = &failure
	}
	if err := proto.Unmarshal(c.reply, reply); err != nil {
		return status.Errorf(codes.Internal, "decoding the reply: %v", err)
	}
	return status.ErrorProto(&failure)
}

// complete ends a call. The caller holds mu.
func (s *callStream) complete(id uint64, err error) {
	c := s.waiting[id]
	delete(s.waiting, id)
	c.err = err
	close(c.done)
	if s.retired && len(s.waiting) == 0 {
		s.cancel()
	}
}

// abandon ends a call that is still in flight, and cancels it in the server. The caller holds mu.
func (s *callStream) abandon(id uint64, err error) {
	if s.waiting[id] != nil {
		s.out.add(&pb.CallPart{Id: id, Cancel: true})
		s.complete(id, err)
	}
}

// run sends requests and receives replies until the stream ends. Then it fails the calls in flight.
func (s *callStream) run(ctx context.Context, stream grpc.BidiStreamingClient[pb.CallBatch, pb.CallBatch]) {
	var sender sync.WaitGroup
	defer sender.Wait()
	sender.Go(func() {
		_ = s.out.run(ctx, func(parts []*pb.CallPart) error { // Recv returns the cause of a failure
			if !s.markSent(parts) {
				return errNotCarried
			}
			return stream.Send(&pb.CallBatch{Parts: parts})
		})
	})
	for {
		batch, err := stream.Recv()
		if err != nil {
			s.fail(err)
			return
		}
		s.receive(batch.Parts)
	}
}

// markSent records that the requests may be executed. It returns false if they must not be sent, because the stream has failed.
func (s *callStream) markSent(parts []*pb.CallPart) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, p := range parts {
		s.lastSent = max(s.lastSent, p.Id)
	}
	return !s.retired || len(s.waiting) > 0
}

// receive passes replies to their calls.
func (s *callStream) receive(parts []*pb.CallPart) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, p := range parts {
		c := s.waiting[p.Id]
		switch {
		case c == nil: // the caller has given up
			continue
		case len(c.reply)+len(p.Message) > s.maxReplyBytes:
			s.abandon(p.Id, status.Errorf(codes.ResourceExhausted, "received message larger than max (%d bytes)", s.maxReplyBytes))
			continue
		case c.reply == nil:
			c.reply = p.Message
		default:
			c.reply = append(c.reply, p.Message...)
		}
		if c.failed = p.Failed; !p.More {
			s.complete(p.Id, nil)
		}
	}
}

// fail ends all calls after the stream has ended. Whatever ended the stream, the outcome of a call that was sent is unknown.
func (s *callStream) fail(cause error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.retired = true
	s.cancel()
	lost := status.Error(codes.Unavailable, status.Convert(cause).Message())
	for id := range s.waiting {
		if id > s.lastSent {
			s.complete(id, errNotCarried)
		} else {
			s.complete(id, lost)
		}
	}
}

// retire ends the stream after the calls in flight.
func (s *callStream) retire() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.retired = true; len(s.waiting) == 0 {
		s.cancel()
	}
}

// calls returns the number of calls so far.
func (s *callStream) calls() uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.lastID
}
