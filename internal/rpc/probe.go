package rpc

import (
	"context"
	"errors"
	"sync"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/status"

	"dragg/internal/fault"
)

// peerConn is the connection to one peer. While calls are in flight, it sends a probe to the peer once per second. If the
// peer's process is frozen or the network drops all packets, the connection remains open, and gRPC's keepalive may notice this
// only after keepaliveTime and keepaliveWait.
//
// If a probe times out, the calls in flight fail as if the connection was closed. New calls fail immediately until the peer
// responds to a probe again. A peer that is merely slow still responds to probes.
type peerConn struct {
	conn *grpc.ClientConn
	pool *Pool

	mu           sync.Mutex
	calls        map[*call]struct{} // calls in flight; guarded by mu
	probing      bool               // a goroutine runs probe; guarded by mu
	unresponsive bool               // the last probe timed out; guarded by mu
}

// call is a call in flight.
type call struct{ cancel context.CancelCauseFunc }

// probeInterval is the time between two probes while calls are in flight.
const probeInterval = time.Second

var errUnresponsive = errors.New("the node is unresponsive")

// beginCall registers a call in flight. The caller must call end when the call has ended.
func (l *peerConn) beginCall(ctx context.Context) (_ context.Context, end func(), err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.unresponsive {
		return nil, nil, fault.ToPeer(fault.Wrap(fault.Unavailable, errUnresponsive)) // nothing was sent, so the call was not executed
	}
	ctx, cancel := context.WithCancelCause(ctx)
	c := &call{cancel}
	l.calls[c] = struct{}{}
	if !l.probing {
		l.probing = l.pool.start(l.probe)
	}
	return ctx, func() {
		cancel(nil)
		l.mu.Lock()
		defer l.mu.Unlock()
		delete(l.calls, c)
	}, nil
}

// probe sends probes to the peer until no calls are in flight and the peer is responsive.
func (l *peerConn) probe(ctx context.Context) {
	ticker := time.NewTicker(min(probeInterval, l.pool.probeTimeout))
	defer ticker.Stop()
	for {
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return
		}
		l.mu.Lock()
		if len(l.calls) == 0 && !l.unresponsive {
			l.probing = false
			l.mu.Unlock()
			return
		}
		l.mu.Unlock()
		l.setResponsive(l.check(ctx))
	}
}

// check sends a probe and returns false if the probe times out. Any response counts, even an error. It also returns true if the
// connection is closed, because gRPC then fails the calls itself.
func (l *peerConn) check(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, l.pool.probeTimeout)
	defer cancel()
	_, err := grpc_health_v1.NewHealthClient(l.conn).Check(ctx, &grpc_health_v1.HealthCheckRequest{})
	return status.Code(err) != codes.DeadlineExceeded
}

// setResponsive stores the result of a probe. If the peer is unresponsive, it cancels the calls in flight.
func (l *peerConn) setResponsive(responsive bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.unresponsive = !responsive
	if responsive {
		return
	}
	for c := range l.calls {
		c.cancel(errUnresponsive)
		delete(l.calls, c)
	}
}

// callError returns err, or an error with code Unavailable if the call was canceled because the peer was unresponsive.
func callError(ctx context.Context, err error) error {
	if err != nil && errors.Is(context.Cause(ctx), errUnresponsive) {
		return status.Error(codes.Unavailable, errUnresponsive.Error())
	}
	return err
}

func (l *peerConn) unary(
	ctx context.Context, method string, req, reply any, conn *grpc.ClientConn, invoker grpc.UnaryInvoker, opts ...grpc.CallOption,
) error {
	if method == grpc_health_v1.Health_Check_FullMethodName {
		return invoker(ctx, method, req, reply, conn, opts...)
	}
	ctx, end, err := l.beginCall(ctx)
	if err != nil {
		return err
	}
	defer end()
	return callError(ctx, invoker(ctx, method, req, reply, conn, opts...))
}

func (l *peerConn) stream(
	ctx context.Context, desc *grpc.StreamDesc, conn *grpc.ClientConn, method string, open grpc.Streamer, opts ...grpc.CallOption,
) (grpc.ClientStream, error) {
	ctx, end, err := l.beginCall(ctx)
	if err != nil {
		return nil, err
	}
	s, err := open(ctx, desc, conn, method, opts...)
	if err != nil {
		end()
		return nil, callError(ctx, err)
	}
	context.AfterFunc(s.Context(), end)
	return &watchedStream{s, ctx}, nil
}

// watchedStream is a stream whose errors are converted by callError.
type watchedStream struct {
	grpc.ClientStream
	ctx context.Context
}

// RecvMsg implements grpc.ClientStream.
func (w *watchedStream) RecvMsg(m any) error { return callError(w.ctx, w.ClientStream.RecvMsg(m)) }

// SendMsg implements grpc.ClientStream.
func (w *watchedStream) SendMsg(m any) error { return callError(w.ctx, w.ClientStream.SendMsg(m)) }
