package rpc

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"runtime/debug"
	"slices"
	"sync"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"dragg/internal/telemetry"
	"dragg/protos/pb"
)

// callServer serves call streams with unary methods of other services.
type callServer struct {
	pb.UnimplementedCallsServer
	server   grpc.ServiceRegistrar
	selected []string // full names of the methods that streams may carry
	lg       *slog.Logger

	names    []string // those of the selected methods that are registered
	handlers []func(ctx context.Context, decode func(any) error) (any, error)
}

// WithCallStreams adds call streams to a gRPC server. They carry the methods with the given full names, whose services must be added
// through the result. Calls in a stream have no metadata and pass no interceptors.
func WithCallStreams(r grpc.ServiceRegistrar, lg *slog.Logger, methods ...string) grpc.ServiceRegistrar {
	s := &callServer{server: r, selected: methods, lg: lg}
	pb.RegisterCallsServer(r, s)
	return s
}

// RegisterService implements grpc.ServiceRegistrar.
func (s *callServer) RegisterService(desc *grpc.ServiceDesc, service any) {
	s.server.RegisterService(desc, service)
	for _, m := range desc.Methods {
		if name := "/" + desc.ServiceName + "/" + m.MethodName; slices.Contains(s.selected, name) {
			s.names = append(s.names, name)
			s.handlers = append(s.handlers, func(ctx context.Context, decode func(any) error) (any, error) {
				return m.Handler(service, ctx, decode, nil)
			})
		}
	}
}

// Exchange implements pb.CallsServer.
func (s *callServer) Exchange(stream grpc.BidiStreamingServer[pb.CallBatch, pb.CallBatch]) error {
	if err := stream.Send(&pb.CallBatch{Methods: s.names}); err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(telemetry.Untraced(stream.Context()))
	var goroutines sync.WaitGroup
	x := &servedStream{
		server: s, out: newOutbox(), slots: make(chan struct{}, maxStreamCalls), workers: newWorkers(ctx, goroutines.Go),
		running: map[uint64]context.CancelFunc{},
	}
	defer goroutines.Wait()
	defer cancel()
	goroutines.Go(func() {
		defer cancel()
		_ = x.out.run(ctx, func(parts []*pb.CallPart) error { // Recv returns the cause of a failure
			x.releaseSlots(parts)
			return stream.Send(&pb.CallBatch{Parts: parts})
		})
	})
	for {
		batch, err := stream.Recv()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		for _, p := range batch.Parts {
			if err := x.receive(ctx, p); err != nil {
				return err
			}
		}
	}
}

// servedStream is the server's end of a call stream.
type servedStream struct {
	server  *callServer
	out     *outbox
	slots   chan struct{} // has an element for each call whose reply is not sent yet
	workers *workers

	mu      sync.Mutex
	running map[uint64]context.CancelFunc // guarded by mu
}

// receive starts or cancels a call. It waits while the stream has its maximum number of calls.
func (x *servedStream) receive(ctx context.Context, p *pb.CallPart) error {
	if p.Cancel {
		x.mu.Lock()
		defer x.mu.Unlock()
		if cancel := x.running[p.Id]; cancel != nil {
			cancel()
		}
		return nil
	}
	select {
	case x.slots <- struct{}{}:
	case <-ctx.Done():
		return ctx.Err()
	}
	call, cancel := contextOf(ctx, p)
	x.mu.Lock()
	x.running[p.Id] = cancel
	x.mu.Unlock()
	x.workers.run(func() {
		defer cancel()
		x.serve(call, p)
	})
	return nil
}

func contextOf(ctx context.Context, request *pb.CallPart) (context.Context, context.CancelFunc) {
	if request.TimeoutNs > 0 {
		return context.WithTimeout(ctx, time.Duration(request.TimeoutNs))
	}
	return context.WithCancel(ctx)
}

// serve executes a call and queues its reply.
func (x *servedStream) serve(ctx context.Context, request *pb.CallPart) {
	reply := &pb.CallPart{Id: request.Id}
	var err error
	if reply.Message, err = x.server.execute(ctx, request); err != nil {
		failure, ok := status.FromError(err)
		if !ok {
			failure = status.FromContextError(err)
		}
		reply.Failed = true
		if reply.Message, err = proto.Marshal(failure.Proto()); err != nil { // the text is not valid UTF-8
			reply.Message, _ = proto.Marshal(status.Newf(codes.Internal, "%q", failure.Message()).Proto())
		}
	}
	x.mu.Lock()
	delete(x.running, reply.Id)
	x.mu.Unlock()
	x.out.add(reply)
}

// releaseSlots admits a further call for each reply that ends with one of the parts.
func (x *servedStream) releaseSlots(parts []*pb.CallPart) {
	for _, p := range parts {
		if !p.More {
			<-x.slots
		}
	}
}

// execute calls the method of a request, and returns the encoded reply.
func (s *callServer) execute(ctx context.Context, request *pb.CallPart) (reply []byte, err error) {
	if request.Method >= uint32(len(s.handlers)) {
		return nil, status.Errorf(codes.Unimplemented, "unknown method %d", request.Method)
	}
	name := s.names[request.Method]
	ctx, endSpan := telemetry.ServeSpan(ctx, name, request.Trace)
	defer func() { endSpan(err) }()
	defer Recover(s.lg, name, &err)
	decode := func(m any) error { return proto.Unmarshal(request.Message, m.(proto.Message)) }
	m, err := s.handlers[request.Method](ctx, decode)
	if err != nil {
		return nil, err
	}
	return proto.Marshal(m.(proto.Message))
}

// Recover converts a panic to an error and logs it. The handler of a call must defer it.
func Recover(lg *slog.Logger, method string, err *error) {
	if p := recover(); p != nil {
		lg.Error("request panicked; this is a bug, please report it", "method", method, "panic", p, "stack", string(debug.Stack()))
		*err = status.Errorf(codes.Internal, "internal error: %v", p)
	}
}
