package rpc

import (
	"context"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/connectivity"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"dragg/internal/sleep"
	"dragg/protos/pb"
)

const (
	// busyInterval is the time within which a second call opens a call stream.
	busyInterval = 200 * time.Millisecond
	// idleInterval is the time without calls after which a call stream ends, so that an idle peer is not probed.
	idleInterval = 5 * time.Second
	// upgradeInterval is the time between two attempts to open a call stream to a node whose version has none.
	upgradeInterval = 30 * time.Second
)

// callStreamer keeps a call stream to one peer open while there are calls for it. No call waits for a stream: without one, it is made as a
// unary call.
type callStreamer struct {
	pool    *Pool
	current atomic.Pointer[callStream] // nil if no stream accepts calls

	mu       sync.Mutex
	lastCall time.Time // time of the last call without a stream; guarded by mu
	active   bool      // a goroutine runs keep; guarded by mu
}

// invoke is an interceptor that sends calls in the call stream if possible.
func (c *callStreamer) invoke(
	ctx context.Context, method string, request, reply any, conn *grpc.ClientConn, invoker grpc.UnaryInvoker, opts ...grpc.CallOption,
) error {
	if s := c.current.Load(); s != nil {
		//nolint:errorlint // the error is never wrapped
		if err := s.invoke(ctx, method, request.(proto.Message), reply.(proto.Message)); err != errNotCarried {
			return err
		}
	} else if strings.HasPrefix(method, "/dragg.Peer") || strings.HasPrefix(method, "/dragg.Zero") {
		c.openIfBusy(conn)
	}
	return invoker(ctx, method, request, reply, conn, opts...)
}

func (c *callStreamer) openIfBusy(conn *grpc.ClientConn) {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := time.Now()
	if !c.active && now.Sub(c.lastCall) < busyInterval && conn.GetState() == connectivity.Ready {
		c.active = c.pool.start(func(ctx context.Context) {
			c.keep(ctx, conn)
			c.mu.Lock()
			defer c.mu.Unlock()
			c.active = false
		})
	}
	c.lastCall = now
}

// keep opens a stream, and returns when it accepts no more calls.
func (c *callStreamer) keep(poolCtx context.Context, conn *grpc.ClientConn) {
	ctx, cancel := context.WithCancel(poolCtx)
	stream, err := pb.NewCallsClient(conn).Exchange(ctx)
	var greeting *pb.CallBatch
	if err == nil {
		greeting, err = stream.Recv()
	}
	if err != nil {
		cancel()
		if status.Code(err) == codes.Unimplemented {
			_ = sleep.For(poolCtx, upgradeInterval) // fails if the pool is closed
		}
		return
	}
	s := &callStream{
		methods: greeting.Methods, maxReplyBytes: c.pool.maxMessageBytes, out: newOutbox(), cancel: cancel, waiting: map[uint64]*streamCall{},
	}
	defer s.retire()
	if !c.pool.start(func(context.Context) { s.run(ctx, stream) }) {
		return
	}
	c.current.Store(s)
	defer c.current.Store(nil)
	// A server that stops announces this, which changes the state of the connection. It still completes the calls in flight.
	for before := uint64(0); ; before = s.calls() {
		waiting, stop := context.WithTimeout(ctx, idleInterval)
		changed := conn.WaitForStateChange(waiting, connectivity.Ready)
		stop()
		if changed || ctx.Err() != nil || s.calls() == before {
			return
		}
	}
}
