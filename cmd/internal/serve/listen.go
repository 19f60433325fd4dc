package serve

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"syscall"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/grpc"
	_ "google.golang.org/grpc/encoding/gzip" // lets clients send compressed requests
	"google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/reflection"

	"dragg/cmd/internal/cli"
	"dragg/internal/rpc"
	"dragg/internal/telemetry"
)

// stopTimeout is the time in which requests in flight can finish when the process stops.
const stopTimeout = time.Second

// CheckPortsFree returns an error if one of the ports cannot be opened. It is called before a node joins the cluster. Otherwise
// the cluster would get a member that does not respond.
func CheckPortsFree(addresses ...string) error {
	for _, address := range addresses {
		on, err := net.Listen("tcp", address)
		if err == nil {
			err = on.Close()
		}
		if err != nil {
			return portError(address, err)
		}
	}
	return nil
}

// portError returns the error for a port that cannot be opened.
func portError(address string, err error) error {
	_, port, _ := net.SplitHostPort(address)
	if errors.Is(err, syscall.EADDRINUSE) {
		return fmt.Errorf("port %s is taken by another process; shift all ports with --port-offset: %w", port, err)
	}
	return fmt.Errorf("cannot open port %s (--port-offset shifts all ports): %w", port, err)
}

// listeners contains the open ports of a process and the functions that serve them.
type listeners struct {
	lg    *slog.Logger
	serve []func(ctx context.Context) error
	open  []net.Listener
}

// listen opens a port. The method run later calls serve for it.
func (l *listeners) listen(name, address string, serve func(ctx context.Context, listener net.Listener) error) error {
	on, err := net.Listen("tcp", address)
	if err != nil {
		return fmt.Errorf("%s: %w", name, portError(address, err))
	}
	l.add(name, on, serve)
	return nil
}

// add adds an open port.
func (l *listeners) add(name string, on net.Listener, serve func(ctx context.Context, listener net.Listener) error) {
	l.open = append(l.open, on)
	l.serve = append(l.serve, func(ctx context.Context) error {
		l.lg.Info("serving", "service", name, "address", on.Addr().String())
		return serve(ctx, on)
	})
}

// run serves all open ports until ctx ends.
func (l *listeners) run(ctx context.Context) error {
	eg, ctx := errgroup.WithContext(ctx)
	for _, serve := range l.serve {
		eg.Go(func() error { return serve(ctx) })
	}
	return eg.Wait()
}

// close closes the ports. Call it only if run was not called.
func (l *listeners) close() error {
	var errs []error
	for _, on := range l.open {
		errs = append(errs, on.Close())
	}
	return errors.Join(errs...)
}

// httpOn returns a function that serves h on a port until ctx ends. The security flags determine which clients are admitted.
func (f *Flags) httpOn(h http.Handler) func(ctx context.Context, listener net.Listener) error {
	if f.isTraced() {
		h = telemetry.Handler(h)
	}
	return HTTPOn(f.Security.webGuard().Protect(h), f.Security.clientTLS())
}

// HTTPOn returns a function that serves h on a port until ctx ends. It uses TLS unless secure is nil.
func HTTPOn(h http.Handler, secure *tls.Config) func(ctx context.Context, listener net.Listener) error {
	return func(ctx context.Context, listener net.Listener) error {
		s := &http.Server{
			Handler: requireSteadyBodies(h), ReadHeaderTimeout: 5 * time.Second, IdleTimeout: 2 * time.Minute, MaxHeaderBytes: 64 << 10,
		}
		failed := make(chan error, 1)
		go func() { // this goroutine ends after Shutdown or Close below
			if secure == nil {
				failed <- s.Serve(listener)
				return
			}
			s.TLSConfig = secure
			failed <- s.ServeTLS(listener, "", "")
		}()
		select {
		case err := <-failed:
			return err
		case <-ctx.Done():
		}
		stopping, cancel := context.WithTimeout(context.WithoutCancel(ctx), stopTimeout)
		defer cancel()
		if s.Shutdown(stopping) != nil {
			return s.Close()
		}
		return nil
	}
}

// streamWorkers is the number of goroutines that are reused for gRPC calls. If more calls run concurrently, they run in new
// goroutines. A reused goroutine is faster: its stack already has the size that queries need, and growing a stack takes a
// quarter of the time of a small query.
const streamWorkers = 64

// windowBytes is the initial flow-control window of a connection and of a stream. Without a fixed size, gRPC would send a ping
// with every request to measure the connection, which doubles the cost of small requests on both sides. For a larger request,
// the window grows as soon as its length is known.
const windowBytes = 1 << 20

// grpcOptions returns the options that all gRPC servers share.
func grpcOptions(lg *slog.Logger, requestBytes int, secure *tls.Config) []grpc.ServerOption {
	return []grpc.ServerOption{
		grpc.MaxRecvMsgSize(requestBytes),
		grpc.MaxConcurrentStreams(1024),
		grpc.NumStreamWorkers(streamWorkers),
		withTLS(secure),
		grpc.StaticStreamWindowSize(windowBytes),
		grpc.StaticConnWindowSize(windowBytes),
		grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: 10 * time.Second, PermitWithoutStream: true}),
		grpc.UnaryInterceptor(recovering(lg)),
		grpc.StreamInterceptor(recoveringStream(lg)),
	}
}

// recovering returns an interceptor that converts a panic in a request to an error of that request and logs it.
func recovering(lg *slog.Logger) grpc.UnaryServerInterceptor {
	return func(ctx context.Context, req any, info *grpc.UnaryServerInfo, next grpc.UnaryHandler) (resp any, err error) {
		defer rpc.Recover(lg, info.FullMethod, &err)
		return next(ctx, req)
	}
}

// recoveringStream is like recovering, for streams.
func recoveringStream(lg *slog.Logger) grpc.StreamServerInterceptor {
	return func(srv any, stream grpc.ServerStream, info *grpc.StreamServerInfo, next grpc.StreamHandler) (err error) {
		defer rpc.Recover(lg, info.FullMethod, &err)
		return next(srv, stream)
	}
}

// grpcOn returns a function that serves s on a port until ctx ends. It adds the gRPC services for health checks and reflection.
// ready determines the reported health.
func grpcOn(s *grpc.Server, ready func() bool) func(ctx context.Context, listener net.Listener) error {
	h := rpc.NewHealthServer(cli.Version())
	grpc_health_v1.RegisterHealthServer(s, h)
	reflection.Register(s)
	return func(ctx context.Context, listener net.Listener) error {
		failed := make(chan error, 1)
		go func() { failed <- s.Serve(listener) }() // this goroutine ends after Stop below
		ticker := time.NewTicker(500 * time.Millisecond)
		defer ticker.Stop()
		for {
			state := grpc_health_v1.HealthCheckResponse_NOT_SERVING
			if ready() {
				state = grpc_health_v1.HealthCheckResponse_SERVING
			}
			h.SetServingStatus("", state)
			select {
			case err := <-failed:
				return err
			case <-ticker.C:
			case <-ctx.Done():
				h.Shutdown()
				stopGracefully(s)
				return nil
			}
		}
	}
}

func stopGracefully(s *grpc.Server) {
	done := make(chan struct{})
	go func() { s.GracefulStop(); close(done) }() // this goroutine ends after Stop at the latest
	select {
	case <-done:
	case <-time.After(stopTimeout):
		s.Stop()
		<-done
	}
}
