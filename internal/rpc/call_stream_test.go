package rpc

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/propagation"
	sdk "go.opentelemetry.io/otel/sdk/trace"
	"google.golang.org/grpc"
	"google.golang.org/grpc/stats"
	"google.golang.org/grpc/test/bufconn"

	"dragg/internal/fault"
	"dragg/internal/simtime"
	"dragg/internal/telemetry"
	"dragg/protos/pb"
)

// echo is a node whose method Inspect does what the field predicate of the request says.
type echo struct {
	pb.UnimplementedPeerServer
	sendTracker
	testing.TB
	server *grpc.Server
	client pb.PeerClient

	unary, messages atomic.Int64 // numbers of unary calls, and of received messages
	ended           chan error   // receives the error of the context of each call that waits
	release         chan struct{}
}

const maxTestMessage = 4 << 20

func (e *echo) Inspect(ctx context.Context, r *pb.InspectRequest) (*pb.InspectReply, error) {
	text := r.Predicate
	switch r.Predicate {
	case "wait":
		select {
		case <-ctx.Done():
			e.ended <- ctx.Err()
			return nil, ctx.Err()
		case <-e.release:
		}
	case "fail":
		return nil, fault.ToPeer(fault.New(fault.Aborted, "as requested"))
	case "panic":
		panic("as requested")
	case "large":
		text = strings.Repeat("0123456789", int(r.MinTs)/10)
	case "deadline":
		deadline, _ := ctx.Deadline()
		text = time.Until(deadline).String()
	case "trace":
		text = telemetry.TraceID(ctx)
	}
	return &pb.InspectReply{Survey: &pb.Survey{Refusal: text}}, nil
}

func (e *echo) HandleRPC(_ context.Context, s stats.RPCStats) {
	if _, ok := s.(*stats.InPayload); ok {
		e.messages.Add(1)
	}
}

// withEcho runs a test whose calls already have a stream, unless the node has none.
func withEcho(t *testing.T, hasStreams bool, test func(e *echo)) {
	simtime.Test(t, func(t *testing.T) {
		e, wire := &echo{TB: t, ended: make(chan error, 1), release: make(chan struct{})}, bufconn.Listen(1<<16)
		e.server = grpc.NewServer(grpc.StatsHandler(e),
			grpc.UnaryInterceptor(func(ctx context.Context, r any, _ *grpc.UnaryServerInfo, next grpc.UnaryHandler) (any, error) {
				e.unary.Add(1)
				return next(ctx, r)
			}))
		if hasStreams {
			pb.RegisterPeerServer(WithCallStreams(e.server, slog.New(slog.DiscardHandler), pb.Peer_Inspect_FullMethodName), e)
		} else {
			pb.RegisterPeerServer(e.server, e)
		}
		go func() { _ = e.server.Serve(wire) }() // this goroutine ends when the server is stopped
		defer e.server.Stop()
		pool := NewPool(Config{
			MaxMessageBytes: maxTestMessage, Dial: func(ctx context.Context, _ string) (net.Conn, error) { return wire.DialContext(ctx) },
		})
		defer pool.Close()
		conn, err := pool.Conn("there")
		if err != nil {
			t.Fatal(err)
		}
		e.client = pb.NewPeerClient(conn)
		e.warmUp()
		test(e)
	})
}

// warmUp opens the stream. That takes a second call on a ready connection, and gRPC may complete the first call before it reports
// the connection as ready.
func (e *echo) warmUp() {
	for range 2 {
		e.expect(e.Context(), "hello", "hello")
		synctest.Wait()
	}
	e.unary.Store(0)
}

func (e *echo) call(ctx context.Context, text string, size uint64) (string, error) {
	reply, err := e.client.Inspect(ctx, &pb.InspectRequest{Predicate: text, MinTs: size})
	return reply.GetSurvey().GetRefusal(), fault.FromPeer(err)
}

func (e *echo) expect(ctx context.Context, text, want string) {
	e.Helper()
	if got, err := e.call(ctx, text, 0); err != nil || got != want {
		e.Errorf("%.20s: got %.20q, %v, want %.20q", text, got, err, want)
	}
}

func (e *echo) expectUnary(want int64) {
	e.Helper()
	if got := e.unary.Swap(0); got != want {
		e.Errorf("%d unary calls, want %d", got, want)
	}
}

// Concurrent calls share messages, and each gets its own reply. Those beyond the limit of a stream are unary.
func TestCallsShareMessages(t *testing.T) {
	withEcho(t, true, func(e *echo) {
		var callers sync.WaitGroup
		e.messages.Store(0)
		for i := range 500 {
			callers.Go(func() { e.expect(e.Context(), strings.Repeat("x", i), strings.Repeat("x", i)) })
		}
		callers.Wait()
		if e.expectUnary(0); e.messages.Load() >= 500 {
			t.Errorf("500 calls took %d messages", e.messages.Load())
		}
		for range maxStreamCalls + 10 {
			callers.Go(func() { e.expect(e.Context(), "wait", "wait") })
		}
		synctest.Wait()
		close(e.release)
		callers.Wait()
		e.expectUnary(10)
	})
}

// A call in a stream has the errors, the deadline, the cancellation and the limits of a unary one.
func TestCallsBehaveAsUnaryOnes(t *testing.T) {
	for _, hasStreams := range []bool{true, false} {
		withEcho(t, hasStreams, func(e *echo) {
			if _, err := e.call(e.Context(), "fail", 0); fault.ClassOf(err) != fault.Aborted || err.Error() != "as requested" {
				t.Errorf("an error of the node: %v", err)
			}
			timed, cancel := context.WithTimeout(e.Context(), 500*time.Millisecond)
			defer cancel()
			e.expect(timed, "deadline", "500ms")
			if _, err := e.call(timed, "wait", 0); <-e.ended == nil || fault.ClassOf(err) != fault.Unknown {
				t.Errorf("a call at its deadline: %v", err)
			}
			canceled, cancel := context.WithCancel(e.Context())
			time.AfterFunc(time.Millisecond, cancel)
			if _, err := e.call(canceled, "wait", 0); !errors.Is(err, context.Canceled) || !errors.Is(<-e.ended, context.Canceled) {
				t.Errorf("a canceled call: %v", err)
			}
			if got, err := e.call(e.Context(), "large", 1_000_000); err != nil || got != strings.Repeat("0123456789", 100_000) {
				t.Errorf("a large reply: %d bytes, %v", len(got), err)
			}
			if _, err := e.call(e.Context(), "large", 2*maxTestMessage); fault.ClassOf(err) != fault.Exhausted {
				t.Errorf("a reply above the limit: %v", err)
			}
			if hasStreams {
				e.expectUnary(0)
				e.expect(e.Context(), strings.Repeat("x", 2*pieceBytes), strings.Repeat("x", 2*pieceBytes))
				e.expectUnary(1)
			}
		})
	}
}

func TestPanicFailsOneCall(t *testing.T) {
	withEcho(t, true, func(e *echo) {
		if _, err := e.call(e.Context(), "panic", 0); err == nil || !strings.Contains(err.Error(), "internal error: as requested") {
			t.Errorf("got %v", err)
		}
		e.expect(e.Context(), "hello", "hello")
		e.expectUnary(0)
	})
}

func TestCallsKeepTheirTrace(t *testing.T) {
	otel.SetTracerProvider(sdk.NewTracerProvider())
	otel.SetTextMapPropagator(propagation.TraceContext{})
	withEcho(t, true, func(e *echo) {
		ctx, end := telemetry.RootSpan(e.Context(), "request")
		defer end(nil)
		if telemetry.TraceID(ctx) == "" {
			t.Fatal("no trace")
		}
		e.expect(ctx, "trace", telemetry.TraceID(ctx))
		e.expect(e.Context(), "trace", "")
		e.expectUnary(0)
	})
}

// If the node crashes, the outcome of a call in flight is unknown. A later call is known not to be executed.
func TestCrashDuringCall(t *testing.T) {
	withEcho(t, true, func(e *echo) {
		time.AfterFunc(time.Millisecond, e.server.Stop)
		if _, err := e.call(e.Context(), "wait", 0); fault.ClassOf(err) != fault.Unknown {
			t.Errorf("the call in flight: %v", err)
		}
		synctest.Wait()
		if _, err := e.call(e.Context(), "hello", 0); fault.ClassOf(err) != fault.Unavailable {
			t.Errorf("a later call: %v", err)
		}
	})
}

// A call that is still queued when the stream fails is never sent.
func TestQueuedCallIsNotSent(t *testing.T) {
	s := &callStream{out: newOutbox(), cancel: func() {}, waiting: map[uint64]*streamCall{}}
	sent, queued := &streamCall{done: make(chan struct{})}, &streamCall{done: make(chan struct{})}
	s.begin(sent, &pb.CallPart{})
	s.markSent(s.out.take())
	s.begin(queued, &pb.CallPart{})
	batch := s.out.take()
	s.fail(errors.New("lost"))
	if fault.ClassOf(fault.FromPeer(sent.err)) != fault.Unknown || !errors.Is(queued.err, errNotCarried) || s.markSent(batch) {
		t.Errorf("the sent call has %v, and the queued one %v", sent.err, queued.err)
	}
}

// A node that stops completes the calls in flight, gets no further ones, and does not wait for the stream.
func TestStopDuringCall(t *testing.T) {
	withEcho(t, true, func(e *echo) {
		var all sync.WaitGroup
		all.Go(func() { e.expect(e.Context(), "wait", "wait") })
		synctest.Wait()
		start := time.Now()
		all.Go(e.server.GracefulStop)
		synctest.Wait()
		if _, err := e.call(e.Context(), "hello", 0); fault.ClassOf(err) != fault.Unavailable {
			t.Errorf("a call after the stop has begun: %v", err)
		}
		close(e.release)
		if all.Wait(); time.Since(start) >= idleInterval {
			t.Error("the node has waited for the stream")
		}
	})
}

// An idle stream ends, and further calls open a new one.
func TestIdleStream(t *testing.T) {
	withEcho(t, true, func(e *echo) {
		e.expect(e.Context(), "hello", "hello")
		time.Sleep(3 * idleInterval)
		e.expect(e.Context(), "hello", "hello")
		e.expectUnary(1)
		e.warmUp()
		e.expect(e.Context(), "hello", "hello")
		e.expectUnary(0)
	})
}

// A small reply passes the large ones that were queued before it.
func TestLargeRepliesHoldUpNothing(t *testing.T) {
	o := newOutbox()
	for id, size := range []int{100 * pieceBytes, 100 * pieceBytes, 10} {
		o.add(&pb.CallPart{Id: uint64(id), Message: make([]byte, size)})
	}
	bytes := 0
	for batch := o.take(); len(batch) > 0; batch = o.take() {
		for _, p := range batch {
			if p.Id == 2 && bytes > 2*pieceBytes {
				t.Errorf("the small reply follows %d bytes", bytes)
			}
			bytes += len(p.Message)
		}
	}
	if bytes != 200*pieceBytes+10 {
		t.Errorf("%d bytes were sent", bytes)
	}
}
