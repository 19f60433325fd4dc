package rpc

import (
	"context"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/grpc/test/bufconn"
	"google.golang.org/protobuf/types/known/emptypb"

	"dragg/internal/await"
	"dragg/internal/fault"
	"dragg/internal/simtime"
)

const (
	workMethod = "/test.Node/Work" // takes the time node.busy
	feedMethod = "/test.Node/Feed" // opens a stream that never ends
)

// node is a peer whose workMethod takes the time in the field busy. While it is frozen, it does not respond to anything.
type node struct {
	*Pool
	frozen atomic.Bool
	busy   time.Duration
}

func startNode(t *testing.T, busy time.Duration) *node {
	t.Helper()
	n := &node{busy: busy}
	wire := bufconn.Listen(1 << 16)
	s := grpc.NewServer(grpc.UnknownServiceHandler(func(_ any, in grpc.ServerStream) error {
		ctx := in.Context()
		for ctx.Err() == nil && n.frozen.Load() {
			time.Sleep(time.Millisecond)
		}
		switch method, _ := grpc.MethodFromServerStream(in); method {
		case workMethod:
			time.Sleep(n.busy)
			return in.SendMsg(&emptypb.Empty{})
		case feedMethod:
			if err := in.SendMsg(&emptypb.Empty{}); err != nil {
				return err
			}
			<-ctx.Done()
			return ctx.Err()
		}
		return status.Error(codes.Unimplemented, "unknown health service")
	}))
	go func() { _ = s.Serve(wire) }() // this goroutine ends when the server is stopped
	n.Pool = NewPool(Config{
		ProbeTimeout: 200 * time.Millisecond,
		Dial:         func(ctx context.Context, _ string) (net.Conn, error) { return wire.DialContext(ctx) },
	})
	t.Cleanup(func() {
		if err := n.Close(); err != nil {
			t.Error(err)
		}
		s.Stop()
	})
	return n
}

func (n *node) conn(t *testing.T) *grpc.ClientConn {
	t.Helper()
	c, err := n.Conn("there")
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func (n *node) work(t *testing.T) error {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
	defer cancel()
	return n.conn(t).Invoke(ctx, workMethod, &emptypb.Empty{}, &emptypb.Empty{})
}

func (n *node) feed(t *testing.T) grpc.ClientStream {
	t.Helper()
	in, err := n.conn(t).NewStream(t.Context(), &grpc.StreamDesc{ServerStreams: true}, feedMethod)
	if err == nil {
		err = in.SendMsg(&emptypb.Empty{})
	}
	if err == nil {
		err = in.RecvMsg(&emptypb.Empty{})
	}
	if err != nil {
		t.Fatal(err)
	}
	return in
}

// If a node freezes, its calls and streams fail soon with code Unavailable, and later ones fail immediately. Calls succeed
// again after the node resumes.
func TestFrozenNode(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		n := startNode(t, 0)
		in := n.feed(t)
		n.frozen.Store(true)
		if err := n.work(t); status.Code(err) != codes.Unavailable || fault.ClassOf(fault.FromPeer(err)) != fault.Unknown {
			t.Errorf("a call: %v", err)
		}
		if err := in.RecvMsg(&emptypb.Empty{}); status.Code(err) != codes.Unavailable {
			t.Errorf("a stream: %v", err)
		}
		start := time.Now()
		if err := n.work(t); fault.ClassOf(fault.FromPeer(err)) != fault.Unavailable || time.Since(start) > 0 {
			t.Errorf("a later call: %v after %v", err, time.Since(start))
		}
		if _, err := n.conn(t).NewStream(t.Context(), &grpc.StreamDesc{ServerStreams: true}, feedMethod); status.Code(err) != codes.Unavailable {
			t.Errorf("a later stream: %v", err)
		}
		n.frozen.Store(false)
		await.Until(t, "calls succeed after the node resumed", func() error { return n.work(t) })
		n.feed(t)
	})
}

// Calls to a slow node are not canceled, because it responds to probes. An idle stream is not canceled either.
func TestSlowNode(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		n := startNode(t, time.Second)
		in := n.feed(t)
		if err := n.work(t); err != nil {
			t.Error(err)
		}
		ended := make(chan error, 1)
		go func() { ended <- in.RecvMsg(&emptypb.Empty{}) }() // this goroutine ends when the pool is closed
		select {
		case err := <-ended:
			t.Errorf("the stream ended: %v", err)
		case <-time.After(500 * time.Millisecond):
		}
	})
}

// The pool stops probing a node when no calls to it are in flight.
func TestProbingStops(t *testing.T) {
	simtime.Test(t, func(t *testing.T) {
		n := startNode(t, 0)
		if err := n.work(t); err != nil {
			t.Fatal(err)
		}
		l := n.conns["there"]
		await.Until(t, "the probes stop", func() bool {
			l.mu.Lock()
			defer l.mu.Unlock()
			return !l.probing
		})
	})
}
