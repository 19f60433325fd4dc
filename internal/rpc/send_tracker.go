package rpc

import (
	"context"
	"strings"
	"sync/atomic"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/stats"
	"google.golang.org/grpc/status"

	"dragg/internal/fault"
)

// If a connection is lost during a call, the call may have been executed. But if the call was never sent, it can safely be
// repeated on another node. gRPC returns the same code in both cases, so sendTracker records whether the headers were sent.

type sentKey struct{}

// sendTracker records for each call whether its headers were sent.
type sendTracker struct{}

var _ stats.Handler = sendTracker{}

// TagRPC implements stats.Handler.
func (sendTracker) TagRPC(ctx context.Context, _ *stats.RPCTagInfo) context.Context { return ctx }

// HandleRPC implements stats.Handler.
func (sendTracker) HandleRPC(ctx context.Context, s stats.RPCStats) {
	if _, ok := s.(*stats.OutHeader); !ok {
		return
	}
	if sent, ok := ctx.Value(sentKey{}).(*atomic.Bool); ok {
		sent.Store(true)
	}
}

// TagConn implements stats.Handler.
func (sendTracker) TagConn(ctx context.Context, _ *stats.ConnTagInfo) context.Context { return ctx }

// HandleConn implements stats.Handler.
func (sendTracker) HandleConn(context.Context, stats.ConnStats) {}

// classifyUnsent is an interceptor that returns an error of class fault.Unavailable if the call was never sent.
func classifyUnsent(
	ctx context.Context, method string, req, reply any, cc *grpc.ClientConn, invoker grpc.UnaryInvoker, opts ...grpc.CallOption,
) error {
	sent := &atomic.Bool{}
	err := invoker(context.WithValue(ctx, sentKey{}, sent), method, req, reply, cc, opts...)
	if status.Code(err) != codes.Unavailable || sent.Load() {
		return err
	}
	address := strings.TrimPrefix(cc.Target(), scheme)
	return fault.ToPeer(fault.New(fault.Unavailable, "cannot reach %s: %s", address, status.Convert(err).Message()))
}
